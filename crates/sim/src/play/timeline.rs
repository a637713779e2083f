//! A script being played: advancing, seeking and switching between its branches.

mod branching;
mod restore;

use crate::cluster::refusal::Refusal;
use crate::play::branch::{Branch, BranchId, ComparedPosition};
use crate::play::observer::Observer;
use crate::play::run::{Run, Script};
use crate::play::world::World;
use crate::records::history::History;
use crate::records::mark::Marker;
use crate::records::record::Record;
use crate::time::Time;
use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The number of lost messages that may take the place of other recent records.
const MAX_RECENT_LOSSES: usize = 4;

/// A script being played.
#[derive(Clone, Debug)]
pub struct Timeline {
    /// Copies share them until one changes, so a copy that is only looked at is cheap.
    branches: Arc<Vec<Branch>>,
    pub(super) current: BranchId,
    pub(super) run: Run,
    pub(super) recent: VecDeque<Record>,
    /// The compared run, while two are compared.
    pub(super) compared: Option<Box<ComparedPosition>>,
}

/// The reason why an action was not accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActionError {
    /// The world does not allow it now.
    Refused(Refusal),
    /// The timeline has [`Timeline::MAX_BRANCHES`] branches already.
    TooManyBranches,
}

impl Timeline {
    /// The maximum number of branches.
    pub const MAX_BRANCHES: usize = 256;
    /// The maximum length of [`Timeline::recent`].
    pub const MAX_RECENT: usize = 16;

    /// The beginning of `script`.
    #[must_use]
    pub fn new(script: Script) -> Self {
        let branch = Branch::new(script);
        let run = Run::new(&branch.script);
        let current = BranchId::default();
        Self {
            branches: Arc::new(alloc::vec![branch]),
            current,
            run,
            recent: VecDeque::new(),
            compared: None,
        }
    }

    /// Plays the next action or event, and adds its record to the branch. If nothing is due by `until`,
    /// it moves the clock there and returns none.
    fn advance(&mut self, until: Time) -> Option<&Record> {
        let branch = &mut Arc::make_mut(&mut self.branches)[self.current.0];
        let was_manual = self.run.world().settings().manual;
        let held_before = self.run.world().cluster.queue.messages.held_count();
        let stepped = self.run.step(&branch.script, until).is_some();
        branch.end = branch.end.max(self.run.world().now());
        if !stepped {
            return None;
        }

        let world = self.run.world();
        let record = world.record();
        match [was_manual, world.settings().manual] {
            [false, false] => branch.history.add_record(record),
            // A resumed server's messages are back in flight, although no record names them.
            modes @ [true, true] if world.cluster.queue.messages.held_count() >= held_before => {
                let changed = record.changed_messages().filter_map(|id| world.message(id));
                branch.history.add_manual_record(record, modes, changed);
            }
            modes => branch.history.add_manual_record(record, modes, world.messages_unordered()),
        }

        if record.is_notable() {
            push_recent(&mut self.recent, record);
        }

        // A record that is played again after a rewind is already in the story.
        if record.number > branch.last_record {
            branch.last_record = record.number;
            branch.observer.observe(world, &mut branch.history);
            branch.save_keyframe_if_due(&self.run, &self.recent);
        }
        Some(record)
    }

    /// Plays on to `time`, for at most `max` records, and stops after a violation. Returns the number
    /// of records played.
    pub fn play_to(&mut self, time: Time, max: usize) -> usize {
        let mut played = 0;
        while played < max
            && let Some(record) = self.advance(time)
        {
            played += 1;
            if !record.consequences.violations.is_empty() {
                break;
            }
        }
        played
    }

    /// Goes to `time`: all that happens up to then has happened.
    pub fn seek(&mut self, time: Time) {
        self.seek_within(time, u64::MAX, usize::MAX);
    }

    /// Moves toward `time`, at most to the record with this number, and over at most `max` records.
    /// True if it arrived; otherwise another call continues.
    pub fn seek_within(&mut self, time: Time, record: u64, max: usize) -> bool {
        let is_back = time < self.now() || record < self.record();
        self.load_keyframe(|run| is_at_or_before(run, time, record), is_back);

        for _ in 0..max {
            if record <= self.record() || self.advance(time).is_none() {
                let branch = &mut Arc::make_mut(&mut self.branches)[self.current.0];
                self.run.wait(&branch.script, time);
                branch.end = branch.end.max(self.run.world().now());
                return true;
            }
        }
        false
    }

    /// Goes to where the record with this number was just made; at most to the last one known.
    pub fn seek_record(&mut self, number: u64) {
        let number = number.min(self.branch().last_record);
        let is_back = number <= self.record();
        self.load_keyframe(|run| run.world().record().number <= number, is_back);
        while self.record() < number && self.advance(Time::NEVER).is_some() {}
    }

    /// Goes to the moment that a link names: after the record with this number, at `time`.
    pub fn seek_moment(&mut self, time: Time, record: u64) {
        self.seek_within(time, record, usize::MAX);
    }

    /// Loads the last keyframe that `is_before_target` accepts. Going forward, it does so only if that
    /// keyframe is ahead of the run.
    fn load_keyframe(&mut self, is_before_target: impl Fn(&Run) -> bool, is_back: bool) {
        let keyframes = &self.branches[self.current.0].keyframes;
        let earlier = keyframes.partition_point(|keyframe| is_before_target(&keyframe.run));
        let keyframe = &keyframes[earlier.saturating_sub(1)];

        if is_back || self.record() < keyframe.run.world().record().number {
            self.run = keyframe.run.clone();
            self.recent = keyframe.recent.clone();
        }
    }

    /// A copy of the run at the last keyframe up to this record.
    pub(crate) fn run_before(&self, record: u64) -> Run {
        let keyframes = &self.branch().keyframes;
        let earlier =
            keyframes.partition_point(|keyframe| keyframe.run.world().record().number <= record);
        keyframes[earlier.saturating_sub(1)].run.clone()
    }

    /// A copy of the run at the last keyframe before this time.
    pub(crate) fn run_at_keyframe_before(&self, time: Time) -> Run {
        let keyframes = &self.branch().keyframes;
        let earlier = keyframes.partition_point(|keyframe| keyframe.run.world().now() < time);
        keyframes[earlier.saturating_sub(1)].run.clone()
    }

    /// The records of the branch that is played, of times from `from` to `until`: `max` at most, and
    /// none after the farthest moment that was reached.
    #[must_use]
    pub fn records(&self, from: Time, until: Time, max: usize) -> Vec<Record> {
        let branch = self.branch();
        let mut run = self.run_at_keyframe_before(from);

        let mut records = Vec::new();
        while records.len() < max && run.world().record().number < branch.last_record {
            let Some(record) = run.step(&branch.script, until.min(branch.end)) else { break };
            if from <= record.time {
                records.push(record.clone());
            }
        }
        records
    }

    /// Searches for the next mark for which `is_wanted` returns true, up to `horizon`. The run itself
    /// does not move.
    #[must_use]
    pub fn look_ahead(&self, horizon: Time, is_wanted: impl Fn(&Marker) -> bool) -> Option<u64> {
        let mut run = self.run.clone();
        let mut history = History::default();
        let mut observer = Observer::new(run.world());

        while let Some(record) = run.step(&self.branch().script, horizon) {
            let number = record.number;
            observer.observe(run.world(), &mut history);
            let mut new_markers =
                history.markers().iter().rev().take_while(|marker| marker.record == number);
            if new_markers.any(&is_wanted) {
                return Some(number);
            }
        }
        None
    }

    /// Plays up to the record with this number.
    pub fn play_to_record(&mut self, number: u64) {
        while self.record() < number && self.advance(Time::NEVER).is_some() {}
    }

    /// Plays one record, and returns it.
    pub fn step_forward(&mut self) -> &Record {
        self.advance(Time::NEVER);
        self.world().record()
    }

    /// One record back.
    pub fn step_back(&mut self) {
        self.seek_record(self.record().saturating_sub(1));
    }

    /// Switches to another branch, at the current time or at the branch's end.
    pub fn switch(&mut self, to: BranchId) {
        let Some(branch) = self.branches.get(to.0) else { return };
        let time = self.now().min(branch.end);
        self.current = to;
        self.load_keyframe(|run| run.world().now() <= time, true);
        self.seek(time);
    }

    /// The world at this moment.
    #[must_use]
    pub const fn world(&self) -> &World {
        self.run.world()
    }

    /// The current time.
    #[must_use]
    pub const fn now(&self) -> Time {
        self.run.world().now()
    }

    /// The number of the last record.
    #[must_use]
    pub const fn record(&self) -> u64 {
        self.run.world().record().number
    }

    /// The moment at which an action done now takes place: the time, and the number of events before
    /// it at that time.
    #[must_use]
    pub fn moment(&self) -> (Time, u32) {
        self.run.moment()
    }

    /// True if an event or an action at the current time is still to come, so that the time alone names a later moment.
    #[must_use]
    pub fn has_due_step(&self) -> bool {
        let is_action_due =
            self.future_actions().first().is_some_and(|timed| timed.at <= self.now());
        is_action_due || self.world().next_at().is_some_and(|time| time <= self.now())
    }

    /// The number of the script's actions that are done.
    pub const fn actions_done(&self) -> usize {
        self.run.actions_done()
    }

    /// The last notable records up to this moment, the newest last. Older lost messages are left out first.
    pub fn recent(&self) -> impl DoubleEndedIterator<Item = &Record> {
        self.recent.iter()
    }

    /// The branch that is played.
    #[must_use]
    pub fn branch(&self) -> &Branch {
        &self.branches[self.current.0]
    }

    /// The identifier of the current branch.
    #[must_use]
    pub const fn current(&self) -> BranchId {
        self.current
    }

    /// All branches, oldest first.
    #[must_use]
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }
}

/// Adds a record to the recent ones, and evicts one if there are too many.
fn push_recent(recent: &mut VecDeque<Record>, record: &Record) {
    recent.push_back(record.clone());
    if recent.len() <= Timeline::MAX_RECENT {
        return;
    }

    // A partition loses so many messages that they would push out every decision.
    let losses = recent.iter().filter(|record| record.is_loss()).count();
    if losses > MAX_RECENT_LOSSES
        && let Some(oldest_loss) = recent.iter().position(Record::is_loss)
    {
        recent.remove(oldest_loss);
    } else {
        recent.pop_front();
    }
}

/// True if a run has passed neither this time nor this record.
fn is_at_or_before(run: &Run, time: Time, record: u64) -> bool {
    run.world().record().number <= record && run.world().now() <= time
}
