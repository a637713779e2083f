//! Changes to a timeline's script: actions, and the branches that they start.

use super::{ActionError, Timeline, is_at_or_before};
use crate::action::Action;
use crate::cluster::manual::MANUAL_STEP;
use crate::play::branch::{Branch, BranchId};
use crate::play::observer::Observer;
use crate::play::run::{Script, TimedAction};
use crate::time::Time;
use alloc::sync::Arc;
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
        let actions = &mut Arc::make_mut(&mut self.branches)[self.current.0].script.actions;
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
            Arc::make_mut(&mut self.branches)[self.current.0] =
                Branch { parent, shared, ..truncated };
        }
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
        Arc::make_mut(&mut self.branches).push(branch);
        Ok(BranchId(self.branches.len() - 1))
    }
}
