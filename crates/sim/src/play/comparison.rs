//! Two runs at one moment: the current branch, and a compared one.
//!
//! Both have the same seed and the same actions, and differ in settings. The timeline's methods work on the current
//! run, so the compared one takes its place for as long as it is moved or changed.

use crate::action::{Action, CallerAction};
use crate::client::request::ClientOperation;
use crate::cluster::refusal::Refusal;
use crate::play::branch::{Branch, BranchId, ComparedPosition};
use crate::play::run::{Run, Script, TimedAction};
use crate::play::timeline::{ActionError, Timeline};
use crate::play::world::World;
use crate::settings::setting::{Mutability, Setting, SettingValue};
use crate::time::Time;
use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use core::mem;
use raft::RequestId;

impl Timeline {
    /// Starts a compared run, with other settings from the beginning of this microsecond, or from that of the
    /// run. It keeps the seed and all actions, future ones too, unless they change these settings. It replaces
    /// an earlier compared run.
    ///
    /// # Errors
    /// There are too many branches, or a setting cannot change while the cluster runs.
    pub fn compare(
        &mut self,
        changes: &[(&'static Setting, SettingValue)],
        from_start: bool,
    ) -> Result<(), ActionError> {
        let original = self.branch().script();
        if from_start || self.now() == Time::ZERO {
            let branch = Branch::new(original.with_settings(changes, None));
            let id = self.add(branch)?;
            self.set_compared(id);
            return Ok(());
        }

        for (setting, _) in changes {
            if setting.mutability == Mutability::NewRun {
                return Err(ActionError::Refused(Refusal::OnlyForANewRun(setting)));
            }
        }

        let script = original.with_settings(changes, Some(self.now()));
        self.compared = Some(Box::new(self.branch_before_now(script)?));
        self.advance_compared(usize::MAX);
        Ok(())
    }

    /// Adds a branch that shares all records before this microsecond, and returns the position at its fork. The
    /// current run stays where it is.
    fn branch_before_now(&mut self, script: Script) -> Result<ComparedPosition, ActionError> {
        let present_run = self.run.clone();
        let present_records = self.recent.clone();

        self.seek(Time(self.now().0 - 1));
        let branch = self.branch_from_here(script);
        let run = mem::replace(&mut self.run, present_run);
        let recent = mem::replace(&mut self.recent, present_records);

        Ok(ComparedPosition { current: self.add(branch)?, run, recent })
    }

    /// Compares the current branch with an existing one. Nothing happens if they are the same, or there is no
    /// such branch.
    pub fn set_compared(&mut self, other: BranchId) {
        if other == self.current() {
            return;
        }
        let Some(branch) = self.branches().get(other.0) else { return };

        let run = Run::new(branch.script());
        let position = ComparedPosition { current: other, run, recent: VecDeque::new() };
        self.compared = Some(Box::new(position));
        self.advance_compared(usize::MAX);
    }

    /// Ends the comparison. The compared run's branch stays.
    pub fn end_comparison(&mut self) {
        self.compared = None;
    }

    /// The compared branch, and its world.
    #[must_use]
    pub fn compared(&self) -> Option<(BranchId, &World)> {
        self.compared.as_ref().map(|compared| (compared.current, compared.run.world()))
    }

    /// Exchanges the current run and the compared one.
    pub fn swap_compared(&mut self) {
        if let Some(compared) = &mut self.compared {
            mem::swap(&mut self.current, &mut compared.current);
            mem::swap(&mut self.run, &mut compared.run);
            mem::swap(&mut self.recent, &mut compared.recent);
        }
    }

    /// Calls `work` with the compared run as the current one, and exchanges them again. None without a comparison.
    fn with_compared<T>(&mut self, work: impl FnOnce(&mut Self) -> T) -> Option<T> {
        self.compared.as_ref()?;

        self.swap_compared();
        let result = work(self);
        self.swap_compared();
        Some(result)
    }

    /// Moves the compared run to this moment, over at most `max` records. True if it arrived, or if there is none.
    pub fn advance_compared(&mut self, max: usize) -> bool {
        let now = self.now();
        self.with_compared(|other| other.now() == now || other.seek_within(now, u64::MAX, max))
            .unwrap_or(true)
    }

    /// Repeats this run's last action in the compared run, at the same moment. An action that is impossible
    /// there is skipped, and [`History::skipped_actions`](crate::History::skipped_actions) lists it.
    ///
    /// # Errors
    /// There are too many branches; then nothing changed.
    pub fn repeat_in_compared(&mut self) -> Result<(), ActionError> {
        let Some(last) = self.past_actions().last().cloned() else { return Ok(()) };

        // The compared run loses its future actions if this one did.
        let keeps_future = !self.future_actions().is_empty();
        self.with_compared(|other| other.repeat(last, keeps_future)).unwrap_or(Ok(()))
    }

    fn repeat(&mut self, timed: TimedAction, keeps_future: bool) -> Result<(), ActionError> {
        self.rewind_to((timed.at, timed.events_before));
        let future = if keeps_future { self.future_actions().to_vec() } else { Vec::new() };

        // In manual mode, only an action advances the time.
        let is_manual_step =
            self.world().settings().manual && self.now() < timed.at && future.is_empty();
        let step_time = if is_manual_step { Some(timed.at) } else { None };
        self.act_before(timed.action, step_time, future)
    }

    /// The past actions that name a request by a number which stands for another request in the compared run.
    /// A session's registration, for example, takes a number in only one of the runs.
    pub fn renumbered(&self) -> impl Iterator<Item = &TimedAction> {
        self.past_actions().iter().filter(|timed| self.names_other_request(&timed.action))
    }

    fn names_other_request(&self, action: &Action) -> bool {
        let Action::Caller(CallerAction::Retry(id, _) | CallerAction::Unwatch(id)) = action else {
            return false;
        };
        let Some((_, other)) = self.compared() else { return false };

        match (operation_of(self.world(), *id), operation_of(other, *id)) {
            (Some(ours), Some(theirs)) => ours != theirs,
            (None, _) | (_, None) => false,
        }
    }

    /// The actions up to the current moment.
    fn past_actions(&self) -> &[TimedAction] {
        &self.branch().script().actions[..self.run.actions_done()]
    }
}

/// The operation of a completed or pending request.
fn operation_of(world: &World, id: RequestId) -> Option<&ClientOperation> {
    let request =
        world.completed_from(0).chain(world.pending()).find(|request| request.id == id)?;
    Some(&request.operation)
}
