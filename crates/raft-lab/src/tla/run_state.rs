//! The variables of raft.tla, as the servers of a run have them.

use super::spec::{Entry, Id, Server, State};
use crate::Result;
use raft::{Index, NodeId, Payload};
use sim::{RoleKind, World};

/// The variables of a server in the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct RunState {
    pub(super) term: u64,
    pub(super) state: State,
    pub(super) voted_for: Option<Id>,
    pub(super) log: Vec<Entry>,
    pub(super) commit: usize,
}

impl RunState {
    /// True if the specification's server has the same variables.
    pub(super) fn matches(&self, server: &Server) -> bool {
        self.difference(server).is_none()
    }

    /// The first difference, as a sentence.
    pub(super) fn difference(&self, server: &Server) -> Option<String> {
        let (what, spec, run) = if self.term != server.term {
            ("the term", (server.term - 1).to_string(), (self.term - 1).to_string())
        } else if self.state != server.state {
            ("the state", format!("{:?}", server.state), format!("{:?}", self.state))
        } else if self.voted_for != server.voted_for {
            ("the vote", vote_text(server.voted_for), vote_text(self.voted_for))
        } else if self.log != server.log {
            ("the log", log_text(&server.log), log_text(&self.log))
        } else if self.commit != server.highest_commit {
            ("the commit index", server.highest_commit.to_string(), self.commit.to_string())
        } else {
            return None;
        };
        Some(format!("there {what} is {spec}, in the run {run}"))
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
    pub(super) fn read(&mut self, world: &World, i: Id) -> Result<RunState> {
        let server = world.servers().get(i).ok_or("it has three servers")?;
        let node = server.node();
        if node.log().compacted().index != Index::ZERO {
            return Err("it has no snapshots".to_owned());
        }

        let mut log = Vec::new();
        for (_, entry) in node.log().iter_from(Index(1)) {
            log.push(Entry { term: entry.term.0 + 1, value: self.value(&entry.payload)? });
        }

        let is_down = server.role() == RoleKind::Down;
        Ok(RunState {
            term: node.current_term().0 + 1,
            state: match server.role() {
                RoleKind::Down | RoleKind::Follower => State::Follower,
                RoleKind::Candidate => State::Candidate,
                RoleKind::Leader => State::Leader,
                RoleKind::Learner | RoleKind::PreCandidate => {
                    return Err("it has no such role".to_owned());
                }
            },
            voted_for: node.voted_for().map(spec_id),
            log,
            commit: if is_down { 0 } else { index(node.commit_index()) },
        })
    }

    fn value(&mut self, payload: &Payload) -> Result<usize> {
        match payload {
            Payload::Noop => Ok(0),
            Payload::Configuration(_) => Err("its members never change".to_owned()),
            Payload::Command(_) => {
                if let Some(position) = self.commands.iter().position(|known| known == payload) {
                    return Ok(position + 1);
                }
                self.commands.push(payload.clone());
                Ok(self.commands.len())
            }
        }
    }
}

pub(super) fn spec_id(id: NodeId) -> Id {
    usize::from(id.number()) - 1
}

pub(super) fn index(index: Index) -> usize {
    usize::try_from(index.0).unwrap_or(usize::MAX)
}

fn vote_text(vote: Option<Id>) -> String {
    vote.map_or("none".to_owned(), |id| format!("S{}", id + 1))
}

/// The terms of a log as the run counts them. The specification's terms start at 1 instead of 0.
fn log_text(log: &[Entry]) -> String {
    let terms: Vec<String> = log.iter().map(|entry| (entry.term - 1).to_string()).collect();
    format!("[{}]", terms.join(" "))
}
