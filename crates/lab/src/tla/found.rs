//! The variables of raft.tla, as the servers of a run have them.

use super::spec::{Entry, Id, Server, State};
use crate::Outcome;
use raft::{Index, NodeId, Payload};
use sim::{RoleKind, World};

/// The variables of a server in the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Found {
    pub(super) term: u64,
    pub(super) state: State,
    pub(super) voted_for: Option<Id>,
    pub(super) log: Vec<Entry>,
    pub(super) commit: usize,
}

impl Found {
    /// True if the specification gives the same.
    pub(super) fn is(&self, server: &Server) -> bool {
        self.difference(server).is_none()
    }

    /// The first difference, as a sentence.
    pub(super) fn difference(&self, server: &Server) -> Option<String> {
        let describe = |what: &str, spec: String, run: String| {
            Some(format!("there {what} is {spec}, in the run {run}"))
        };
        if self.term != server.term {
            return describe(
                "the term",
                (server.term - 1).to_string(),
                (self.term - 1).to_string(),
            );
        }
        if self.state != server.state {
            return describe(
                "the state",
                format!("{:?}", server.state),
                format!("{:?}", self.state),
            );
        }
        if self.voted_for != server.voted_for {
            let name =
                |vote: Option<Id>| vote.map_or("none".to_owned(), |id| format!("S{}", id + 1));
            return describe("the vote", name(server.voted_for), name(self.voted_for));
        }
        if self.log != server.log {
            let terms = |log: &[Entry]| {
                let terms: Vec<String> = log.iter().map(|it| (it.term - 1).to_string()).collect();
                format!("[{}]", terms.join(" "))
            };
            return describe("the log", terms(&server.log), terms(&self.log));
        }
        if self.commit != server.known {
            return describe("the commit index", server.known.to_string(), self.commit.to_string());
        }
        None
    }
}

/// The reader of a run's servers.
#[derive(Debug, Default)]
pub(super) struct Reader {
    /// The payloads of entries. `Value` is their number here plus one; a no-op is 0.
    commands: Vec<Payload>,
}

impl Reader {
    /// The variables of the server `i`.
    pub(super) fn found(&mut self, world: &World, i: Id) -> Outcome<Found> {
        let server = world.servers().get(i).ok_or("it has three servers")?;
        let node = server.node();
        if node.log().compacted().index != Index::ZERO {
            return Err("it has no snapshots".to_owned());
        }
        let mut log = Vec::new();
        for (_, entry) in node.log().iter_from(Index(1)) {
            log.push(Entry { term: entry.term.0 + 1, value: self.value(&entry.payload)? });
        }
        let is_down = server.standing() == RoleKind::Down;
        Ok(Found {
            term: node.current_term().0 + 1,
            state: match server.standing() {
                RoleKind::Down | RoleKind::Follower => State::Follower,
                RoleKind::Candidate => State::Candidate,
                RoleKind::Leader => State::Leader,
                RoleKind::Learner | RoleKind::PreCandidate => {
                    return Err("it has no such role".to_owned());
                }
            },
            voted_for: node.voted_for().map(place),
            log,
            commit: if is_down { 0 } else { index(node.commit_index()) },
        })
    }

    fn value(&mut self, payload: &Payload) -> Outcome<usize> {
        match payload {
            Payload::Noop => Ok(0),
            Payload::Configuration(_) => Err("its members never change".to_owned()),
            Payload::Command(_) => {
                let known = self.commands.iter().position(|it| it == payload);
                Ok(1 + known.unwrap_or_else(|| {
                    self.commands.push(payload.clone());
                    self.commands.len() - 1
                }))
            }
        }
    }
}

pub(super) fn place(id: NodeId) -> Id {
    usize::from(id.number()) - 1
}

pub(super) fn index(index: Index) -> usize {
    usize::try_from(index.0).unwrap_or(usize::MAX)
}
