//! The goal of a question, as a condition on the records of a random run.

use crate::exhaustive::goal::{Goal, restores};
use raft::{Entry, Index, Log, LogPosition, NodeSet, StableHash, Term};
use sim::internal::stay_down;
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

fn operation(entry: &Entry) -> u64 {
    let mut hash = 0_u64;
    Entry { term: Term(0), ..entry.clone() }
        .words(&mut |word| hash = hash.wrapping_mul(0x100_0000_01b3) ^ word);
    hash
}

impl Target {
    pub(crate) fn new(goal: Goal, world: &World) -> Self {
        let mut target = Self {
            goal,
            record: world.record().number,
            down: stay_down(world),
            last: LogPosition::default(),
            operation: None,
        };
        match goal {
            Goal::Violation(_) => {}
            Goal::Loss(LogPosition { index, term }) => {
                let mut entries =
                    world.servers().iter().filter_map(|it| it.node().log().entry(index));
                target.operation = entries
                    .find(|it| it.term == term && world.settings().raft.paxos)
                    .map(operation);
            }
            Goal::Election(id) => {
                target.last =
                    world.server(id).map(|it| it.node().log().last_position()).unwrap_or_default()
            }
        }
        target
    }

    /// The violation that the last record shows, if one is the goal.
    pub(crate) fn violation(&self, world: &World) -> Option<Violation> {
        let Goal::Violation(wanted) = self.goal else { return None };
        let counts = |it: &&Violation| {
            wanted.map_or(!it.property.is_of_time(), |wanted| wanted == it.property)
        };
        world.record().followed.violations.iter().find(counts).copied()
    }

    /// True if a message can still bring the entry back: one in flight, or one that waits at a frozen server.
    fn may_return(&self, world: &World, position: LogPosition) -> bool {
        let is_entry = |index: Index, entry: &Entry| {
            let is_same = match self.operation {
                Some(wanted) => operation(entry) == wanted,
                None => entry.term == position.term,
            };
            index == position.index && is_same
        };
        world.servers().iter().any(Server::is_frozen)
            || world.messages().any(|it| restores(world, &it.message, position, &is_entry))
    }

    /// True if the last record reaches the goal.
    pub(crate) fn is_reached(&self, world: &World) -> bool {
        let record = world.record();
        self.record < record.number
            && match self.goal {
                Goal::Violation(_) => self.violation(world).is_some(),
                Goal::Loss(LogPosition { index, term }) => {
                    // A snapshot may hold the entry.
                    let has = |log: &Log| match self.operation {
                        Some(wanted) => log.entry(index).is_some_and(|it| operation(it) == wanted),
                        None => log.holds(index, term),
                    };
                    let mut up =
                        world.servers().iter().filter(|it| !self.down.contains(it.node().id()));
                    !up.any(|it| has(it.node().log()) || has(&it.disk().durable().log))
                        && !self.may_return(world, LogPosition { index, term })
                }
                Goal::Election(id) => {
                    let won = record
                        .followed
                        .change
                        .filter(|it| it.server == id && it.to == RoleKind::Leader);
                    won.zip(world.server(id)).is_some_and(|(won, server)| {
                        let log = server.node().log();
                        let end = log
                            .last_not_after(log.last_index(), Term(won.term.0.saturating_sub(1)));
                        // In Paxos the winner has already replaced its log.
                        world.settings().raft.paxos
                            || end == self.last.index && log.holds(end, self.last.term)
                    })
                }
            }
    }
}
