//! The goal of a question, as a condition on the records of a random run.

use crate::exhaustive::goal::{Goal, restores};
use raft::{Entry, Index, Log, LogPosition, NodeId, NodeSet, StableHash, Term};
use sim::{RoleKind, Server, Violation, World};

/// A goal, with the facts of the moment at which it was asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Target {
    goal: Goal,
    /// The number of the moment's record.
    record: u64,
    down: NodeSet,
    /// The end of the log with which a server must be elected.
    last: LogPosition,
    /// In Paxos, the operation of the entry that must be lost, because a later leader gives it another term.
    operation: Option<u64>,
}

/// A hash of an entry without its term.
fn operation(entry: &Entry) -> u64 {
    let mut hash = 0_u64;
    Entry { term: Term(0), ..entry.clone() }
        .words(&mut |word| hash = hash.wrapping_mul(0x100_0000_01b3) ^ word);
    hash
}

impl Target {
    /// The target for a goal that is asked about this world.
    pub(crate) fn new(goal: Goal, world: &World) -> Self {
        let mut target = Self {
            goal,
            record: world.record().number,
            down: world.stay_down(),
            last: LogPosition::default(),
            operation: None,
        };

        match goal {
            Goal::Violation(_) => {}
            Goal::Loss(LogPosition { index, term }) => {
                if world.settings().raft.paxos {
                    let mut entries = world
                        .servers()
                        .iter()
                        .filter_map(|server| server.node().log().entry(index));
                    target.operation = entries.find(|entry| entry.term == term).map(operation);
                }
            }
            Goal::Election(id) => {
                if let Some(server) = world.server(id) {
                    target.last = server.node().log().last_position();
                }
            }
        }
        target
    }

    /// The violation that the last record shows, if one is the goal.
    pub(crate) fn violation(&self, world: &World) -> Option<Violation> {
        let Goal::Violation(expected) = self.goal else { return None };
        let counts = |violation: &&Violation| {
            expected.map_or(!violation.property.is_liveness(), |expected| {
                expected == violation.property
            })
        };
        world.record().consequences.violations.iter().find(counts).copied()
    }

    /// True if a message can still bring the entry back: one in flight, or one that waits at a frozen server.
    fn may_return(&self, world: &World, position: LogPosition) -> bool {
        let is_entry = |index: Index, entry: &Entry| {
            let is_same = match self.operation {
                Some(expected) => operation(entry) == expected,
                None => entry.term == position.term,
            };
            index == position.index && is_same
        };

        world.servers().iter().any(Server::is_frozen)
            || world
                .messages_unordered()
                .any(|flight| restores(world, &flight.message, position, &is_entry))
    }

    /// True if the last record reaches the goal.
    pub(crate) fn is_reached(&self, world: &World) -> bool {
        if world.record().number <= self.record {
            return false;
        }

        match self.goal {
            Goal::Violation(_) => self.violation(world).is_some(),
            Goal::Loss(position) => {
                !self.is_stored(world, position) && !self.may_return(world, position)
            }
            Goal::Election(id) => self.has_just_won(world, id),
        }
    }

    /// True if a server that does not stay down has the entry, in memory or on disk.
    fn is_stored(&self, world: &World, position: LogPosition) -> bool {
        // A snapshot may hold the entry.
        let has_entry = |log: &Log| match self.operation {
            Some(expected) => {
                log.entry(position.index).is_some_and(|entry| operation(entry) == expected)
            }
            None => log.contains(position.index, position.term),
        };

        let mut up =
            world.servers().iter().filter(|server| !self.down.contains(server.node().id()));
        up.any(|server| has_entry(server.node().log()) || has_entry(&server.disk().durable().log))
    }

    /// True if the last record elected this server, with the log that it had at the question.
    fn has_just_won(&self, world: &World, id: NodeId) -> bool {
        let Some(change) = world.record().consequences.role_change else { return false };
        let Some(server) = world.server(id) else { return false };
        if change.server != id || change.to != RoleKind::Leader {
            return false;
        }

        // In Paxos the winner has already replaced its log.
        if world.settings().raft.paxos {
            return true;
        }

        // The entries of the new term, such as its no-op, do not count.
        let log = server.node().log();
        let end = log.last_not_after(log.last_index(), Term(change.term.0.saturating_sub(1)));
        end == self.last.index && log.contains(end, self.last.term)
    }
}
