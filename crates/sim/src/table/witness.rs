//! The replay of leaders' work on the real core, as steps in manual mode.

use super::past::Reign;
use crate::act::setting::set;
use crate::act::{Act, ClientAct, DiskAct, LinkAct, MessageAct, ServerAct, Several};
use crate::client::request::Target;
use crate::cluster::manual::STEP;
use crate::network::message::MessageId;
use crate::play::run::{Cue, Script};
use crate::play::timeline::Timeline;
use crate::play::world::World;
use crate::server::disk::DiskState;
use crate::server::standing::Standing;
use crate::settings::setting::Amount;
use crate::time::Time;
use alloc::string::ToString;
use alloc::vec::Vec;
use raft::{Index, Log, NodeId};

/// A run on the real core that shows a claim.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Witness {
    /// The run.
    pub script: Script,
    /// The time at which the steps begin.
    pub begins: Time,
    /// The work of each leader, with its real term, and the time at which it is done.
    pub reigns: Vec<(Time, Reign)>,
    /// True if the steps switch the leader's no-op off.
    pub skips_noop: bool,
    /// True if the steps limit each message to one entry.
    pub limits_batch: bool,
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
const MOST_STEPS: usize = 10_000;
/// The most timeouts that a candidate takes to reach its term.
const MOST_TIMEOUTS: usize = 300;

impl Driver {
    /// Continues a run from its current moment.
    #[must_use]
    pub fn at(timeline: &Timeline) -> Option<Self> {
        Self::new(timeline.world().clone(), timeline.script_so_far(), timeline.moment().1)
    }

    /// Continues a run, whose script ends at this world, in manual mode. `after` counts the events at this time.
    pub(super) fn new(world: World, script: Script, after: u32) -> Option<Self> {
        let begins = world.now();
        let mut driver = Self {
            world,
            witness: Witness {
                script,
                begins,
                reigns: Vec::new(),
                skips_noop: false,
                limits_batch: false,
            },
            limits: Vec::new(),
        };
        if !driver.world.settings().manual {
            driver.perform(Cue { at: begins, after, act: set("manual", Amount::Switch(true))? })?;
        }
        driver.settle();
        Some(driver)
    }

    fn settle(&mut self) {
        while let Some((_, event)) = self.world.next() {
            self.world.step(event);
        }
    }

    fn perform(&mut self, cue: Cue) -> Option<()> {
        self.world
            .allows(&cue.act)
            .ok()
            .filter(|()| self.witness.script.acts.len() < MOST_STEPS)?;
        self.world.wait_until(cue.at);
        self.world.step(cue.act.clone());
        self.witness.script.acts.push(cue);
        self.settle();
        Some(())
    }

    /// Takes a step; none, without a change, if it is not possible.
    pub fn step(&mut self, act: impl Into<Act>) -> Option<()> {
        self.perform(Cue { at: self.world.now() + STEP, after: 0, act: act.into() })
    }

    fn log(&self, id: NodeId) -> Option<&Log> {
        Some(self.world.server(id)?.node().log())
    }

    fn term(&self, id: NodeId) -> u64 {
        self.world.server(id).map_or(0, |it| it.node().current_term().0)
    }

    fn leads(&self, id: NodeId) -> bool {
        self.world.server(id).is_some_and(|it| it.standing() == Standing::Leader)
    }

    /// Heals the network, and starts every server. Steps that change nothing are refused, and so left out.
    pub fn recover(&mut self) {
        self.step(LinkAct::Heal());
        if 0 < self.world.settings().link.loss_ppm {
            set::<Act>("network loss", Amount::Share(0)).and_then(|it| self.step(it));
        }
        for id in self.world.all().iter() {
            self.step(ServerAct::Restart(id));
            self.step(ServerAct::Resume(id));
            if self
                .world
                .server(id)
                .is_some_and(|it| matches!(it.disk().state(), DiskState::Stalled | DiskState::Full))
            {
                self.step(DiskAct::Becomes(id, DiskState::Fine));
            }
        }
    }

    /// Switches the leader's no-op off.
    pub(super) fn skip_noop(&mut self) -> Option<()> {
        self.witness.skips_noop = true;
        self.step(set::<Act>("raft leader-noop", Amount::Switch(false))?)
    }

    /// Plays the work of these leaders, each in its term or else in the next unused one. None if the core does
    /// not follow.
    pub(super) fn play(&mut self, reigns: &[Reign]) -> Option<()> {
        for reign in reigns {
            let length = self.log(reign.leader)?.last_index().0 as usize + reign.appends;
            // With more entries per message, a follower would get more than its prefix.
            let is_partial =
                reign.copies.iter().any(|(_, copied)| *copied < length || reign.appends == 0);
            if is_partial && self.step(set::<Act>("raft batch", Amount::Number(1))?).is_some() {
                self.witness.limits_batch = true;
            }
            let term = self.elect(reign.leader, reign.term)?;
            while (self.log(reign.leader)?.last_index().0 as usize) < length {
                let value = self.log(reign.leader)?.last_index().next().0.to_string();
                self.step(ClientAct::Put("x".into(), value, Target::Server(reign.leader)))?;
            }
            for (follower, copied) in &reign.copies {
                self.copy(reign.leader, *follower, Index(*copied as u64))?;
            }
            self.witness.reigns.push((self.world.now(), Reign { term, ..reign.clone() }));
        }
        Some(())
    }

    /// Elects a server in this term, or in the next unused one if that is later. Returns the term.
    fn elect(&mut self, id: NodeId, term: u64) -> Option<u64> {
        let term = self.world.all().iter().map(|it| self.term(it) + 1).fold(term, u64::max);
        if self.leads(id) {
            self.step(ServerAct::Crash(id))?;
            self.step(ServerAct::Restart(id))?;
        }
        let has_pre_vote = self.world.settings().raft.pre_vote;
        for _ in 0..MOST_TIMEOUTS {
            if term <= self.term(id) + 1 || has_pre_vote {
                break;
            }
            self.step(ServerAct::ElectionTimeout(id))?;
            if self.leads(id) {
                // A single server wins at once.
                self.step(ServerAct::Crash(id))?;
                self.step(ServerAct::Restart(id))?;
            }
        }
        self.step(MessageAct::DropAll(Several::All));
        self.step(ServerAct::ElectionTimeout(id))?;
        for (to, limit) in self.world.all().iter().zip(self.limits.clone()) {
            if limit < term {
                self.step(MessageAct::Drop(MessageId { from: id, to, number: 0 }))?;
            }
        }
        // Requests and replies, twice with a pre-vote.
        for _ in 0..4 {
            if !self.leads(id) {
                self.step(MessageAct::DeliverAll(Several::All))?;
            }
        }
        self.leads(id).then(|| self.term(id))
    }

    /// Exchanges messages until the follower has the leader's entry at this index.
    fn copy(&mut self, leader: NodeId, follower: NodeId, index: Index) -> Option<()> {
        let term = self.log(leader)?.term_at(index)?;
        let oldest = |from, to| MessageAct::Deliver(MessageId { from, to, number: 0 });
        // Each entry takes a request and a reply, and so does each step back.
        for _ in 0..8 * (self.log(leader)?.last_index().0 + 2) {
            if self.log(follower)?.holds(index, term) {
                return Some(());
            }
            self.step(oldest(leader, follower))
                .or_else(|| self.step(oldest(follower, leader)))
                .or_else(|| self.step(ServerAct::HeartbeatTimeout(leader)))?;
        }
        None
    }
}
