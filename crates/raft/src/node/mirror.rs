//! A node that mirrors a server which another program runs, so that panels, checks and expectations can read that
//! server as a `Node`.

use crate::config::Config;
use crate::log::{Entries, Payload};
use crate::node::Node;
use crate::node::configurations::Configurations;
use crate::node::progress::Progress;
use crate::node::role::{Candidate, Follower, Leader, Role, Tally};
use crate::quorum::configuration::Configuration;
use crate::storage::durable::Durable;
use crate::types::node_set::NodeSet;
use crate::types::{Index, NodeId, Term};
use alloc::vec::Vec;

/// The role of such a server, with what can be shown of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExternalRole {
    /// A follower of this leader, if it knows one.
    Follower(Option<NodeId>),
    /// A candidate with these votes.
    Candidate(NodeSet),
    /// A leader, with `nextIndex` and `matchIndex` of each other server.
    Leader(Vec<(NodeId, Index, Index)>),
}

/// The state of such a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExternalState {
    /// `currentTerm`.
    pub term: Term,
    /// `votedFor`.
    pub voted_for: Option<NodeId>,
    /// The entries after this index, if the log changed there.
    pub log: Option<(Index, Entries)>,
    /// The role.
    pub role: ExternalRole,
    /// `commitIndex`.
    pub commit_index: Index,
    /// `lastApplied`.
    pub last_applied: Index,
    /// The last index that is on disk.
    pub durable: Index,
}

impl Node {
    /// Makes this node show the given state.
    pub fn load_external_state(&mut self, shown: ExternalState) {
        self.persistent.current_term = shown.term;
        self.persistent.voted_for = shown.voted_for;
        if let Some((previous, entries)) = shown.log {
            self.load_external_log(previous, &entries);
        }

        self.role = match shown.role {
            ExternalRole::Follower(leader) => Role::Follower(Follower::of(leader)),
            ExternalRole::Candidate(votes) => {
                let tally = Tally { votes, denied: NodeSet::EMPTY };
                Role::Candidate(Candidate { tally, ..Candidate::default() })
            }
            ExternalRole::Leader(others) => {
                let progress = |(id, next_index, match_index)| Progress {
                    match_index,
                    ..Progress::new(id, next_index)
                };
                let peers = others.into_iter().map(progress).collect();
                Role::Leader(Leader { peers, ..Leader::default() })
            }
        };

        self.commit_index = shown.commit_index;
        self.last_applied = shown.last_applied;

        // `Durable::of` counts the whole log as on disk, and the truncation lowers that to the given index.
        self.durable = Durable::of(&self.persistent);
        self.durable.record_truncation(shown.durable, shown.term);
    }

    /// Replaces the entries after `previous`, and reads the configurations again if they may have changed.
    fn load_external_log(&mut self, previous: Index, entries: &Entries) {
        let mut new = entries.as_slice().iter();
        let adds_configuration =
            new.any(|entry| matches!(entry.payload, Payload::Configuration(_)));
        let deletes_configuration = previous < self.configurations.index;

        self.persistent.log.replace_after(previous, entries);
        if adds_configuration || deletes_configuration {
            let first = Configuration::of(self.config.voters);
            self.configurations = Configurations::of(&self.persistent, first);
        }
    }

    /// A node of the built-in Raft in the same state, with all of it on disk. Stepping it shows what Raft would do.
    #[must_use]
    pub fn reference_node(&self) -> Self {
        let mut built_in = self.clone();
        built_in.config = Config::new(self.config.voters);
        built_in.durable = Durable::of(&built_in.persistent);
        built_in
    }
}
