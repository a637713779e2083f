//! The replay of leaders' work on the real core, as steps in manual mode.

use alloc::string::ToString;
use alloc::vec::Vec;
use raft::{Index, Log, NodeId, NodeSet};
use sim::table::Leadership;
use sim::{
    Action, ClientAction, DiskAction, DiskState, LinkAction, MANUAL_STEP, MessageAction, MessageId,
    MessageSelector, RoleKind, Script, Server, ServerAction, ServerFault, SettingValue, Settings,
    Target, Time, TimedAction, Timeline, World, set,
};

/// A run on the real core that shows a claim.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Witness {
    /// The run.
    pub script: Script,
    /// The time at which the steps begin.
    pub start: Time,
    /// The work of each leader, with its real term, and the time at which it is done.
    pub leaderships: Vec<(Time, Leadership)>,
    /// True if the steps switch the leader's no-op off.
    pub skips_noop: bool,
    /// True if the steps limit each message to one entry.
    pub limits_batch: bool,
}

impl Witness {
    /// A run up to its current moment, without further steps.
    pub(super) fn of(timeline: &Timeline) -> Self {
        Self::new(timeline.script_so_far(), timeline.world().now())
    }

    const fn new(script: Script, begins: Time) -> Self {
        Self {
            script,
            start: begins,
            leaderships: Vec::new(),
            skips_noop: false,
            limits_batch: false,
        }
    }
}

/// A world that is steered step by step.
#[derive(Clone, Debug)]
pub struct Driver {
    /// The world after the steps so far.
    pub world: World,
    /// The run so far.
    pub witness: Witness,
    /// For each server, the last term of which it may learn. Empty if there is no limit.
    pub(super) limits: Vec<u64>,
}

/// The most steps of a witness; a scenario can hold no more actions.
const MAX_STEPS: usize = 10_000;
/// The most timeouts that a candidate takes to reach its term.
const MAX_TIMEOUTS: usize = 300;

/// The oldest message in flight on a link.
const fn oldest_message(from: NodeId, to: NodeId) -> MessageId {
    MessageId { from, to, number: 0 }
}

/// True if the server's disk begins no write.
#[must_use]
pub(crate) fn is_disk_blocked(server: &Server) -> bool {
    ServerFault::of(server).into_iter().any(ServerFault::blocks_disk)
}

/// A moment of a run, from which drivers start.
#[derive(Clone, Debug)]
pub struct Origin {
    /// The world at that moment.
    pub world: World,
    /// The script up to that moment.
    script: Script,
    /// The number of events at exactly this time that have happened.
    after: u32,
}

impl Origin {
    /// The current moment of a run.
    #[must_use]
    pub fn of(timeline: &Timeline) -> Self {
        let world = timeline.world().clone();
        let after = timeline.moment().1;
        Self { world, script: timeline.script_so_far(), after }
    }

    /// The start of a run with these settings.
    pub(super) fn new(settings: Settings) -> Self {
        let script = Script { settings, ..Script::default() };
        Self { world: World::new(settings, script.seed), script, after: 0 }
    }

    /// Continues the run in manual mode. That mode completes writes at once, except on the disks of `stalled`, which
    /// stall first.
    #[must_use]
    pub fn drive(self, stalled: NodeSet) -> Option<Driver> {
        let Self { world, script, after } = self;
        let begins = world.now();
        let is_manual = world.settings().manual;
        let witness = Witness::new(script, begins);
        let mut driver = Driver { world, witness, limits: Vec::new() };

        for id in stalled.iter() {
            // A disk that is stalled already refuses the action.
            let action = DiskAction::SetState(id, DiskState::Stalled).into();
            driver.perform(TimedAction { at: begins, events_before: after, action });
        }
        if !is_manual {
            let action = set("manual", SettingValue::Switch(true))?;
            driver.perform(TimedAction { at: begins, events_before: after, action })?;
        }

        driver.settle();
        Some(driver)
    }
}

impl Driver {
    /// Continues a run from its current moment.
    #[must_use]
    pub fn at(timeline: &Timeline) -> Option<Self> {
        Origin::of(timeline).drive(NodeSet::EMPTY)
    }

    /// Runs the events that manual mode does not hold back.
    fn settle(&mut self) {
        while let Some((_, event)) = self.world.next() {
            self.world.step(event);
        }
    }

    /// Performs an action and adds it to the script; none if it is impossible, or the script is full.
    fn perform(&mut self, timed: TimedAction) -> Option<()> {
        let is_full = self.witness.script.actions.len() >= MAX_STEPS;
        if is_full || self.world.allows(&timed.action).is_err() {
            return None;
        }

        self.world.wait_until(timed.at);
        let record = self.world.step(timed.action.clone());
        debug_assert_eq!(record.refusal, None, "{:?} was allowed", timed.action);
        self.witness.script.actions.push(timed);
        Some(())
    }

    /// Takes a step; none, without a change, if it is not possible.
    pub fn step(&mut self, action: impl Into<Action>) -> Option<()> {
        self.perform(TimedAction {
            at: self.world.now() + MANUAL_STEP,
            events_before: 0,
            action: action.into(),
        })?;
        self.settle();
        Some(())
    }

    fn log(&self, id: NodeId) -> Option<&Log> {
        Some(self.world.server(id)?.node().log())
    }

    fn term(&self, id: NodeId) -> u64 {
        self.world.server(id).map_or(0, |server| server.node().current_term().0)
    }

    fn leads(&self, id: NodeId) -> bool {
        self.world.server(id).is_some_and(|server| server.role() == RoleKind::Leader)
    }

    /// Heals the network, starts every server that does not stay down, and repairs every disk.
    pub fn recover(&mut self) {
        self.recover_except(NodeSet::EMPTY);
    }

    /// Recovers everything but the disks of `stalled`. Steps that change nothing are refused, and so left out.
    pub fn recover_except(&mut self, stalled: NodeSet) {
        self.step(LinkAction::Heal());
        if self.world.settings().link.loss_ppm > 0
            && let Some(action) = set::<Action>("network loss", SettingValue::Fraction(0))
        {
            self.step(action);
        }

        for id in self.world.all_servers().without(self.world.stay_down()).iter() {
            self.step(ServerAction::Restart(id));
            self.step(ServerAction::Resume(id));
            if !stalled.contains(id) && self.world.server(id).is_some_and(is_disk_blocked) {
                self.step(DiskAction::SetState(id, DiskState::Healthy));
            }
        }
    }

    /// Switches the leader's no-op off.
    pub(super) fn skip_noop(&mut self) -> Option<()> {
        self.witness.skips_noop = true;
        self.step(set::<Action>("raft leader-noop", SettingValue::Switch(false))?)
    }

    /// Plays the work of these leaders, each in its term or else in the next unused one. None if the core does
    /// not follow.
    pub(super) fn play(&mut self, leaderships: &[Leadership]) -> Option<()> {
        for leadership in leaderships {
            self.play_leadership(leadership)?;
        }
        Some(())
    }

    /// Elects one leader, and lets it append, replicate and commit its entries.
    fn play_leadership(&mut self, leadership: &Leadership) -> Option<()> {
        let Leadership { leader, appends, copies, .. } = leadership;
        let length = self.log(*leader)?.last_index().0 as usize + appends;

        // With more entries per message, a follower would get more than its prefix. Without appends, that may be the
        // leader's no-op.
        let is_partial = copies.iter().any(|(_, copied)| *copied < length || *appends == 0);
        if is_partial {
            let is_changed =
                self.step(set::<Action>("raft batch", SettingValue::Number(1))?).is_some();
            self.witness.limits_batch |= is_changed;
        }

        let term = self.elect(*leader, leadership.term)?;
        while (self.log(*leader)?.last_index().0 as usize) < length {
            // Each write has a value of its own, so that conflicting entries look different.
            let value = (self.world.completed() + self.world.pending().count() + 1).to_string();
            self.step(ClientAction::Put("x".into(), value, Target::Server(*leader)))?;
        }

        for (follower, copied) in copies {
            self.copy(*leader, *follower, Index(*copied as u64))?;
        }
        if leadership.commits > 0 {
            for (follower, _) in copies {
                let acknowledgement = oldest_message(*follower, *leader);
                while self.step(MessageAction::Deliver(acknowledgement)).is_some() {}
            }
        }

        self.witness
            .leaderships
            .push((self.world.now(), Leadership { term, ..leadership.clone() }));
        Some(())
    }

    /// Makes a leader a follower, by a crash and a restart.
    fn depose(&mut self, id: NodeId) -> Option<()> {
        if self.leads(id) {
            self.step(ServerAction::Crash(id))?;
            self.step(ServerAction::Restart(id))?;
        }
        Some(())
    }

    /// Elects a server in this term, or in the next unused one if that is later. Returns the term.
    fn elect(&mut self, id: NodeId, term: u64) -> Option<u64> {
        let highest_term = self.world.all_servers().iter().map(|server| self.term(server)).max()?;
        let term = term.max(highest_term + 1);
        self.depose(id)?;

        // Failed elections raise the candidate to the term before. With pre-votes they would not.
        let has_pre_vote = self.world.settings().raft.pre_vote;
        for _ in 0..MAX_TIMEOUTS {
            if self.term(id) + 1 >= term || has_pre_vote {
                break;
            }
            self.step(ServerAction::ElectionTimeout(id))?;
            // A single server wins at once.
            self.depose(id)?;
        }

        // Only the last election's requests arrive, and only at servers that may learn of this term.
        self.step(MessageAction::DropAll(MessageSelector::All));
        self.step(ServerAction::ElectionTimeout(id))?;
        for (to, limit) in self.world.all_servers().iter().zip(self.limits.clone()) {
            if term > limit {
                self.step(MessageAction::Drop(oldest_message(id, to)))?;
            }
        }

        // Requests and replies, twice with a pre-vote.
        for _ in 0..4 {
            if !self.leads(id) {
                self.step(MessageAction::DeliverAll(MessageSelector::All))?;
            }
        }
        if self.leads(id) { Some(self.term(id)) } else { None }
    }

    /// Exchanges messages until the follower has the leader's entry at this index.
    fn copy(&mut self, leader: NodeId, follower: NodeId, index: Index) -> Option<()> {
        let term = self.log(leader)?.term_at(index)?;
        let deliver = |from, to| MessageAction::Deliver(oldest_message(from, to));

        // Each entry takes a request and a reply, and so does each step back.
        for _ in 0..8 * (self.log(leader)?.last_index().0 + 2) {
            if self.log(follower)?.contains(index, term) {
                return Some(());
            }

            // The first of these that is possible: a request arrives, a reply arrives, or the leader sends again.
            self.step(deliver(leader, follower))
                .or_else(|| self.step(deliver(follower, leader)))
                .or_else(|| self.step(ServerAction::HeartbeatTimeout(leader)))?;
        }
        None
    }
}
