//! A script, and a run that plays it.

use crate::action::Action;
use crate::play::world::World;
use crate::records::record::Record;
use crate::settings::setting::Setting;
use crate::settings::values::Settings;
use crate::time::Time;
use alloc::vec::Vec;
use raft::{NodeId, NodeSet};

/// All that the user decided. The rest follows from the seed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Script {
    /// The cluster's settings.
    pub settings: Settings,
    /// Every draw follows from it.
    pub seed: u64,
    /// The actions, ordered by time.
    pub actions: Vec<TimedAction>,
}

impl Script {
    /// The servers of the start, and those that an action adds.
    #[must_use]
    pub fn all_servers(&self) -> NodeSet {
        let joined = self.actions.iter().filter_map(|timed| timed.action.joining_server());
        NodeSet::first(joined.map(NodeId::number).fold(self.settings.servers, u8::max))
    }

    /// True if both differ at most in [`Setting::corrections`], as a stored run and its text do.
    #[must_use]
    pub fn is_same_but_for_corrections(&self, other: &Self) -> bool {
        let mut settings = self.settings;
        for setting in Setting::corrections() {
            setting.set(&mut settings, setting.get(&other.settings));
        }
        settings == other.settings && self.seed == other.seed && self.actions == other.actions
    }
}

/// An action with its time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimedAction {
    /// The time.
    pub at: Time,
    /// The number of events at exactly that microsecond that come first; usually 0. The user who
    /// steps through them can act between two.
    pub events_before: u32,
    /// The action.
    pub action: Action,
}

impl Script {
    /// Adds the action where its moment puts it, after those of the same moment.
    pub fn insert(&mut self, timed: TimedAction) {
        let position = self.actions.partition_point(|other| {
            (other.at, other.events_before) <= (timed.at, timed.events_before)
        });
        self.actions.insert(position, timed);
    }
}

/// A world, and how far into the script it is. A copy of it is a moment that can be gone back to.
#[derive(Clone, Debug)]
pub struct Run {
    pub(super) world: World,
    /// The number of actions done so far.
    actions_done: usize,
    /// The number of events that happened at exactly this microsecond.
    ties: u32,
}

impl Run {
    /// The beginning.
    #[must_use]
    pub fn new(script: &Script) -> Self {
        Self { world: World::new(script.settings, script.seed), actions_done: 0, ties: 0 }
    }

    /// The beginning, for a search. Every skipped rule then counts as decisive, which saves a copy of each step.
    #[must_use]
    pub fn for_search(script: &Script) -> Self {
        let mut run = Self::new(script);
        run.world.cluster.verifies_skips = false;
        run
    }

    /// Does the next thing, the script's or the world's own, unless it is later than `until`.
    /// Then the clock shows `until`, and there is no record. A world that
    /// [has too many messages](World::has_too_many_messages) has no further record, and its clock stays.
    pub fn step(&mut self, script: &Script, until: Time) -> Option<&Record> {
        if self.world.has_too_many_messages() {
            return None;
        }

        // Most steps of a long run follow its last action, and need not look at the next event twice.
        let next_action = script.actions.get(self.actions_done);
        let is_first = |timed: &&TimedAction| {
            self.world.next_at().is_none_or(|next_event| self.is_before(timed, next_event))
        };
        match next_action.filter(is_first) {
            Some(timed) => {
                let at = timed.at.max(self.world.now());
                if until < at {
                    return self.wait_until(until);
                }
                self.wait_until(at);
                self.actions_done += 1;
                Some(self.world.step(timed.action.clone()))
            }
            None => match self.world.next().filter(|(at, _)| *at <= until) {
                None => self.wait_until(until),
                Some((at, event)) => {
                    self.wait_until(at);
                    self.ties += 1;
                    Some(self.world.step(event))
                }
            },
        }
    }

    /// Moves the clock to `time`, at most to the next event or action.
    pub(crate) fn wait(&mut self, script: &Script, time: Time) {
        if self.world.has_too_many_messages() {
            return;
        }

        let next_event = self.world.next_at().unwrap_or(Time::NEVER);
        let action = script.actions.get(self.actions_done).map_or(Time::NEVER, |timed| timed.at);
        self.wait_until(time.min(next_event).min(action));
    }

    /// True if the action comes before the world's next event, which is at this time.
    fn is_before(&self, timed: &TimedAction, next_event: Time) -> bool {
        let ties = if self.world.now() == next_event { self.ties } else { 0 };
        timed.at < next_event || timed.at == next_event && timed.events_before <= ties
    }

    /// Moves the clock without a record.
    fn wait_until(&mut self, time: Time) -> Option<&Record> {
        if self.world.now() < time && time != Time::NEVER {
            self.world.wait_until(time);
            self.ties = 0;
        }
        None
    }

    /// The moment at which an action done now takes place.
    #[must_use]
    pub fn moment(&self) -> (Time, u32) {
        (self.world.now(), self.ties)
    }

    /// The current world.
    #[must_use]
    pub const fn world(&self) -> &World {
        &self.world
    }

    pub(crate) fn into_world(self) -> World {
        self.world
    }

    /// The number of actions done so far.
    #[must_use]
    pub const fn actions_done(&self) -> usize {
        self.actions_done
    }
}
