//! Changes to a timeline's script: actions, Undo, and the branches that they start.

use super::{ActionError, Timeline, is_at_or_before};
use crate::action::Action;
use crate::cluster::manual::MANUAL_STEP;
use crate::play::branch::{Branch, BranchId};
use crate::play::observer::Observer;
use crate::play::run::{Script, TimedAction};
use crate::records::mark::Mark;
use crate::time::Time;
use alloc::vec::Vec;

impl Timeline {
    /// Performs an action now, or in manual mode as the next step. In the past it starts a branch, and
    /// the old one stays.
    ///
    /// # Errors
    /// The action is refused, or there are too many branches; then nothing changed.
    pub fn act(&mut self, action: impl Into<Action>) -> Result<(), ActionError> {
        let action = action.into();
        self.world().allows(&action).map_err(ActionError::Refused)?;
        self.act_unchecked(action)
    }

    /// Like [`Timeline::act`], but an impossible action enters the script too. It changes nothing.
    pub(crate) fn act_unchecked(&mut self, action: Action) -> Result<(), ActionError> {
        let step_time =
            if self.world().settings().manual { Some(self.now() + MANUAL_STEP) } else { None };
        self.act_before(action, step_time, Vec::new())
    }

    /// Performs an action now, and keeps the script's later actions. In the past it starts a branch, and
    /// the old one stays.
    ///
    /// # Errors
    /// The action is refused, or there are too many branches; then nothing changed.
    pub fn insert_action(&mut self, action: impl Into<Action>) -> Result<(), ActionError> {
        let action = action.into();
        self.world().allows(&action).map_err(ActionError::Refused)?;
        self.act_before(action, None, self.future_actions().to_vec())
    }

    /// The actions of the script that have not been performed yet.
    pub(crate) fn future_actions(&self) -> &[TimedAction] {
        self.branch().script.actions.get(self.run.actions_done()..).unwrap_or_default()
    }

    /// Replaces the rest of the script with `act` and then `later`, and plays `act`. That happens now,
    /// or at the time of a manual step.
    pub(crate) fn act_before(
        &mut self,
        action: Action,
        step_time: Option<Time>,
        later: Vec<TimedAction>,
    ) -> Result<(), ActionError> {
        let (at, after) = match step_time {
            Some(time) => (time, 0),
            None => self.run.moment(),
        };

        // A new branch preserves whatever this action would overwrite.
        let branch = self.branch();
        let overwrites_history = self.record() < branch.last_record || self.now() < branch.end;
        let drops_actions = later.is_empty() && !self.future_actions().is_empty();
        if overwrites_history || drops_actions {
            self.branch_off()?;
        }

        let done = self.run.actions_done();
        let actions = &mut self.branches[self.current.0].script.actions;
        actions.truncate(done);
        actions.push(TimedAction { at, events_before: after, action });
        actions.extend(later);

        // The last step's disk writes may come first.
        while self.run.actions_done() == done && self.advance(at).is_some() {}
        Ok(())
    }

    /// Goes back to `moment`, if the run is later. At the end of a branch what came after it is
    /// forgotten, so that an action there needs no new branch.
    pub(crate) fn rewind_to(&mut self, moment: (Time, u32)) {
        if self.run.moment() <= moment {
            return;
        }

        let was_past = self.is_past();
        let (at, _) = moment;
        self.load_keyframe(|run| run.world().now() < at, true);

        loop {
            let next_action = self.branch().script.actions.get(self.run.actions_done());
            let is_action_due = next_action
                .is_some_and(|next_action| (next_action.at, next_action.events_before) <= moment);
            let is_event_due = self.run.moment() < moment
                && self.run.world().next_at().is_some_and(|next| next <= at);
            if !(is_action_due || is_event_due) || self.advance(at).is_none() {
                break;
            }
        }

        let script = self.branch().script.clone();
        self.run.wait(&script, at);
        if !was_past {
            let Branch { parent, shared, .. } = *self.branch();
            let truncated = self.branch_from_here(script);
            self.branches[self.current.0] = Branch { parent, shared, ..truncated };
        }
    }

    /// The number of the record of the script's action at this position, if it has been performed.
    pub(crate) fn record_of_action(&self, position: usize) -> Option<u64> {
        let script = &self.branch().script;
        let mut run = self.run_at_keyframe_before(script.actions.get(position)?.at);
        while run.actions_done() <= position {
            run.step(script, self.now())?;
        }
        Some(run.world().record().number)
    }

    /// The last action up to this moment, with its record and its time.
    #[must_use]
    pub fn last_action(&self) -> Option<(&Action, u64, Time)> {
        self.actions_newest_first().next()
    }

    /// The actions up to this moment, from the last one back.
    fn actions_newest_first(&self) -> impl Iterator<Item = (&Action, u64, Time)> {
        let markers = self.branch().history().markers();
        let past = markers.partition_point(|marker| marker.record <= self.record());
        markers[..past].iter().rev().filter_map(|marker| match &marker.mark {
            Mark::Action(action) => Some((action, marker.record, marker.time)),
            Mark::RandomFault(_) | Mark::Election(..) | Mark::Commit(_) | Mark::Violation(_) => {
                None
            }
        })
    }

    /// Undoes the actions from this record on: goes to the moment before them, on the branch that it
    /// left, or on a new one. The old branch stays. After a changed setting, the actions to come stay too.
    ///
    /// # Errors
    /// There are too many branches already; then nothing changed.
    pub fn undo_actions(&mut self, from: u64) -> Result<(), ActionError> {
        let undone: Vec<_> =
            self.actions_newest_first().take_while(|(_, record, _)| *record >= from).collect();
        let Some(&(_, first_record, mut time)) = undone.last() else { return Ok(()) };
        let previous_record = first_record - 1;
        let steps = &self.branch().history().steps;
        let is_step = steps.iter().any(|(_, record, ..)| *record == first_record);

        let are_settings = undone.iter().all(|(action, ..)| matches!(action, Action::Setting(_)));
        let later = if are_settings { self.future_actions().to_vec() } else { Vec::new() };

        // If these actions started the branch, its parent is already the run without them.
        let fork = self.branch().parent.filter(|(_, fork_time, fork_record)| {
            *fork_record == previous_record && (is_step || *fork_time == time)
        });
        if let Some((parent, ..)) = fork {
            self.current = parent;
        } else if self.branches.len() >= Self::MAX_BRANCHES {
            return Err(ActionError::TooManyBranches);
        }

        if is_step {
            self.seek_record(previous_record);
            time = self.now();
        }
        self.seek_moment(time, previous_record);
        if fork.is_some() { Ok(()) } else { self.branch_off_before(later) }
    }

    /// Starts a branch now, on which these actions are to come.
    pub(crate) fn branch_off_before(&mut self, later: Vec<TimedAction>) -> Result<(), ActionError> {
        self.branch_off()?;
        self.branches[self.current.0].script.actions.extend(later);
        Ok(())
    }

    /// True if more has happened after this moment, or the script has more actions.
    fn is_past(&self) -> bool {
        let branch = self.branch();
        self.run.actions_done() < branch.script.actions.len()
            || self.record() < branch.last_record
            || self.now() < branch.end
    }

    fn branch_off(&mut self) -> Result<(), ActionError> {
        self.branch_to(self.script_so_far())
    }

    /// The script of the current branch without the actions after this moment.
    #[must_use]
    pub fn script_so_far(&self) -> Script {
        let mut script = self.branch().script.clone();
        script.actions.truncate(self.run.actions_done());
        script
    }

    /// Switches to a new branch with this script, which must continue [`Self::script_so_far`].
    ///
    /// # Errors
    /// There are too many branches; then nothing has changed.
    pub fn branch_to(&mut self, script: Script) -> Result<(), ActionError> {
        self.current = self.add(self.branch_from_here(script))?;
        Ok(())
    }

    /// A branch that leaves this one now. Its script has the same actions up to now.
    pub(crate) fn branch_from_here(&self, script: Script) -> Branch {
        let now = self.now();
        let record = self.record();
        let old = self.branch();
        let past_keyframes =
            old.keyframes.iter().take_while(|keyframe| is_at_or_before(&keyframe.run, now, record));

        Branch {
            parent: Some((self.current, now, record)),
            shared: self.run.actions_done(),
            script,
            keyframes: past_keyframes.cloned().collect(),
            interval: old.interval,
            history: old.history.up_to(
                record,
                self.world().messages_unordered(),
                self.world().settings().manual,
            ),
            observer: Observer::new(self.world()),
            end: now,
            last_record: record,
        }
    }

    pub(crate) fn add(&mut self, branch: Branch) -> Result<BranchId, ActionError> {
        if self.branches.len() >= Self::MAX_BRANCHES {
            return Err(ActionError::TooManyBranches);
        }
        self.branches.push(branch);
        Ok(BranchId(self.branches.len() - 1))
    }
}
