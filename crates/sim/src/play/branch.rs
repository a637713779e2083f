//! One course of events: a script, and how far it was played.

use crate::action::Action;
use crate::play::observer::Observer;
use crate::play::run::{Run, Script};
use crate::records::history::History;
use crate::records::record::Record;
use crate::time::Time;
use alloc::collections::VecDeque;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Names a branch; the first is 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BranchId(pub usize);

/// A branch of the run.
#[derive(Clone, Debug)]
pub struct Branch {
    /// From which branch it left, and where: the time, and after which record.
    pub(super) parent: Option<(BranchId, Time, u64)>,
    /// The number of actions that it shares with its parent.
    pub(super) shared: usize,
    pub(super) script: Script,
    pub(super) keyframes: Vec<Arc<Keyframe>>,
    /// The minimum number of records between two keyframes.
    pub(super) interval: u64,
    pub(super) history: History,
    /// The source of that history's story.
    pub(super) observer: Observer,
    /// The farthest moment that was reached, and its record.
    pub(super) end: Time,
    pub(super) last_record: u64,
}

/// A moment from which seeking replays. Branches share those of their common past.
#[derive(Debug)]
pub(super) struct Keyframe {
    pub(super) run: Run,
    /// The notable records up to the moment.
    pub(super) recent: VecDeque<Record>,
}

/// The part of a branch from which it can be replayed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BranchScript {
    /// The actions on this branch.
    pub script: Script,
    /// From which branch it left, and with how many of its actions done.
    pub parent: Option<(BranchId, usize)>,
    /// The farthest moment that was reached, and its record.
    pub end: (Time, u64),
}

/// The position in a branch that is not the current one.
#[derive(Clone, Debug)]
pub(super) struct ComparedPosition {
    pub(super) current: BranchId,
    pub(super) run: Run,
    pub(super) recent: VecDeque<Record>,
}

impl Branch {
    pub(super) fn new(script: Script) -> Self {
        let run = Run::new(&script);
        let mut history = History::starting_with(run.world().servers());
        let observer = Observer::new(run.world());
        history.set_working_leader(run.world().record(), observer.working_leader.current());

        let keyframes = alloc::vec![Arc::new(Keyframe { run, recent: VecDeque::new() })];
        Self {
            parent: None,
            shared: 0,
            script,
            keyframes,
            interval: Self::MIN_INTERVAL,
            history,
            observer,
            end: Time::ZERO,
            last_record: 0,
        }
    }

    /// The most moments kept; when there are more, every other one goes.
    pub const MAX_KEYFRAMES: usize = 256;
    const MIN_INTERVAL: u64 = 256;

    /// Adds a keyframe if one is due.
    pub(super) fn save_keyframe_if_due(&mut self, run: &Run, recent: &VecDeque<Record>) {
        let number = run.world().record().number;
        let last = self.keyframes.last().map_or(0, |last| last.run.world().record().number);
        // A keyframe copies every open request and message in flight, so many of them make keyframes rarer.
        let cluster = &run.world().cluster;
        let copied = cluster.requests.open_count() + cluster.queue.messages.in_flight_count();
        if number < last + self.interval.max(copied as u64) {
            return;
        }
        self.keyframes.push(Arc::new(Keyframe { run: run.clone(), recent: recent.clone() }));
        if Self::MAX_KEYFRAMES < self.keyframes.len() {
            let mut position = 0;
            self.keyframes.retain(|_| {
                position += 1;
                position % 2 == 1
            });
            self.interval *= 2;
        }
    }

    /// From which branch it left, and where: the time, and after which record.
    #[must_use]
    pub const fn parent(&self) -> Option<(BranchId, Time, u64)> {
        self.parent
    }

    /// The actions on this branch.
    #[must_use]
    pub const fn script(&self) -> &Script {
        &self.script
    }

    /// The action with which it left its parent.
    #[must_use]
    pub fn first_action(&self) -> Option<&Action> {
        self.parent.and_then(|_| self.script.actions.get(self.shared)).map(|timed| &timed.action)
    }

    /// The history up to [`Branch::end`].
    #[must_use]
    pub const fn history(&self) -> &History {
        &self.history
    }

    /// The part from which the branch can be replayed.
    #[must_use]
    pub fn save(&self) -> BranchScript {
        let parent = self.parent.map(|(id, ..)| (id, self.shared));
        BranchScript { script: self.script.clone(), parent, end: (self.end, self.last_record) }
    }

    /// The number of keyframes.
    #[must_use]
    pub const fn keyframe_count(&self) -> usize {
        self.keyframes.len()
    }

    /// The farthest moment that was reached.
    #[must_use]
    pub const fn end(&self) -> Time {
        self.end
    }
}
