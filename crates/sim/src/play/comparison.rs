//! Two runs at one moment: the branch that is played, and another one beside it.
//!
//! Both have the same seed and the same actions, and differ in settings. [`Timeline::swap_compared`] plays the
//! other one instead, so that whatever works on a run works on either.

use crate::action::{Action, CallerAction};
use crate::cluster::refusal::Refusal;
use crate::play::branch::{Branch, BranchId, ComparedPosition};
use crate::play::run::{Run, TimedAction};
use crate::play::timeline::{ActionError, Timeline};
use crate::play::world::World;
use crate::settings::setting::{Mutability, Setting, SettingValue};
use crate::time::Time;
use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::vec::Vec;

impl Timeline {
    /// Plays a second run beside this one, with other settings from the beginning of this
    /// microsecond, or from that of the run. It keeps the seed and all actions, those to come too, unless
    /// they change these settings. It replaces a run that is beside this one.
    ///
    /// # Errors
    /// There are too many branches, or a setting cannot change while the cluster runs.
    pub fn compare(
        &mut self,
        changes: &[(&'static Setting, SettingValue)],
        from_start: bool,
    ) -> Result<(), ActionError> {
        let fixed = changes.iter().find(|(setting, _)| setting.mutability == Mutability::NewRun);
        let original = self.branch().script();
        let just_before = if from_start { None } else { self.now().0.checked_sub(1) };
        let (branch, beside) = match just_before {
            None => {
                let branch = Branch::new(original.with_settings(changes, None));
                let run = Run::new(branch.script());
                (branch, (run, VecDeque::new()))
            }
            Some(before) => {
                if let Some((setting, _)) = fixed {
                    return Err(ActionError::Refused(Refusal::OnlyForANewRun(setting)));
                }
                let script = original.with_settings(changes, Some(self.now()));
                let mut run = self.run.clone();
                let mut recent = self.recent.clone();
                self.seek(Time(before));
                let branch = self.branch_from_here(script);
                core::mem::swap(&mut self.run, &mut run);
                core::mem::swap(&mut self.recent, &mut recent);
                (branch, (run, recent))
            }
        };
        let current = self.add(branch)?;
        let (run, recent) = beside;
        self.compared = Some(Box::new(ComparedPosition { current, run, recent }));
        self.advance_compared(usize::MAX);
        Ok(())
    }

    /// Plays two branches that exist already: `other` beside the current one. Nothing happens if they
    /// are the same, or there is no such branch.
    pub fn set_compared(&mut self, other: BranchId) {
        if other == self.current() {
            return;
        }
        let Some(branch) = self.branches().get(other.0) else { return };
        let run = Run::new(branch.script());
        self.compared =
            Some(Box::new(ComparedPosition { current: other, run, recent: VecDeque::new() }));
        self.advance_compared(usize::MAX);
    }

    /// Plays the run that is beside this one, and this one beside it.
    pub fn swap_compared(&mut self) {
        if let Some(compared) = &mut self.compared {
            core::mem::swap(&mut self.current, &mut compared.current);
            core::mem::swap(&mut self.run, &mut compared.run);
            core::mem::swap(&mut self.recent, &mut compared.recent);
        }
    }

    /// Brings the run beside this one to this moment, over at most `max` records. True if it
    /// arrived, or if there is none.
    pub fn advance_compared(&mut self, max: usize) -> bool {
        if self.compared.is_none() {
            return true;
        }
        let now = self.now();
        self.swap_compared();
        let is_there = self.now() == now || self.seek_within(now, u64::MAX, max);
        self.swap_compared();
        is_there
    }

    /// Repeats this run's last action in the run beside it, at the same moment. An action that is impossible
    /// there is left out, and [`History::skipped_actions`](crate::History::left_out) lists it.
    ///
    /// # Errors
    /// There are too many branches; then nothing changed.
    pub fn repeat_in_compared(&mut self) -> Result<(), ActionError> {
        let done = self.run.actions_done();
        let timed = done.checked_sub(1).and_then(|last| self.branch().script().actions.get(last));
        let (Some(timed), true) = (timed.cloned(), self.compared.is_some()) else { return Ok(()) };
        let keeps = !self.future_actions().is_empty();
        self.swap_compared();
        self.rewind_to((timed.at, timed.after));
        let later = if keeps { self.future_actions().to_vec() } else { Vec::new() };
        let is_step = self.world().settings().manual && self.now() < timed.at && later.is_empty();
        let done = self.act_before(timed.action, is_step.then_some(timed.at), later);
        self.swap_compared();
        done
    }

    /// Undoes the last `count` actions before this moment in the run beside this one, whether they were
    /// possible there or not.
    ///
    /// # Errors
    /// There are too many branches; then nothing changed.
    pub fn undo_in_compared(&mut self, count: usize) -> Result<(), ActionError> {
        if self.compared.is_none() {
            return Ok(());
        }
        let keeps = !self.future_actions().is_empty();
        self.swap_compared();
        let left = self.run.actions_done().saturating_sub(count);
        let later = if keeps { self.future_actions().to_vec() } else { Vec::new() };
        let undone = match self.record_of_action(left) {
            Some(record) => {
                self.seek_record(record - 1);
                self.branch_off_before(later)
            }
            None => Ok(()),
        };
        self.swap_compared();
        undone
    }

    /// Plays no run beside this one any more. Its branch stays.
    pub fn end_comparison(&mut self) {
        self.compared = None;
    }

    /// The actions so far that name a request by a number which stands for another request in the run beside this one.
    /// A session's registration, for example, takes a number in only one of the runs.
    pub fn renumbered(&self) -> impl Iterator<Item = &TimedAction> {
        let request = |world: &World, id| {
            let found = world.completed_from(0).chain(world.pending()).find(|it| it.id == id)?;
            Some(found.operation.clone())
        };
        self.branch().script().actions.iter().take(self.run.actions_done()).filter(move |timed| {
            let (
                Action::Caller(CallerAction::Retry(id, _) | CallerAction::Unwatch(id)),
                Some((_, other)),
            ) = (&timed.action, self.compared())
            else {
                return false;
            };
            request(self.world(), *id)
                .zip(request(other, *id))
                .is_some_and(|(one, other)| one != other)
        })
    }

    /// The branch beside this one, and its world.
    #[must_use]
    pub fn compared(&self) -> Option<(BranchId, &World)> {
        self.compared.as_ref().map(|compared| (compared.current, compared.run.world()))
    }
}
