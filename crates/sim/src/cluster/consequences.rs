//! The consequences of an action.

use crate::check::violation::Violation;
use crate::client::request::Outcome;
use crate::machine::watch::WatchEvent;
use crate::network::flight::Flight;
use crate::network::message::MessageId;
use crate::program::{Deviation, ProgramError};
use crate::server::role_kind::RoleChange;
use crate::time::Time;
use alloc::vec::Vec;
use raft::{
    Fired, Index, JointCount, Message, Node, NodeId, Persistent, RequestId, Rule, RuleSet, Term,
};

/// A message whose arrival time changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rerouted {
    /// The message.
    pub id: MessageId,
    /// The time at which it leaves the network.
    pub ends_at: Time,
    /// True if it arrives.
    pub arrives: bool,
}

/// The state that a server lost in a crash, because its disk did not have it yet.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Unsynced {
    /// The vote, with its term.
    pub vote: Option<(Term, NodeId)>,
    /// The index of the first entry.
    pub first_entry: Option<Index>,
}

impl Unsynced {
    /// The state that a server has in memory, and not on this disk.
    pub(crate) fn of(node: &Node, disk: &Persistent) -> Self {
        let term = node.current_term();
        let is_vote_synced = disk.current_term == term && disk.voted_for == node.voted_for();
        let vote = if is_vote_synced { None } else { node.voted_for() };

        let log = node.log();
        let indexes = (log.compacted().index.next().0..=log.last_index().0).rev().map(Index);
        let is_unsynced = |index: &Index| disk.log.term_at(*index) != log.term_at(*index);
        let first_entry = indexes.take_while(is_unsynced).last();
        Self { vote: vote.map(|candidate| (term, candidate)), first_entry }
    }
}

/// A circumstance of a step that its fired rules do not show. Those are part of the digest, so they cannot change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Caveat {
    /// A vote or a pre-vote arrived that its receiver already had.
    RepeatedVote,
    /// A follower rejected an index that it had acknowledged, and has lost since.
    LostEntries,
    /// `raft polling` replaced the timeout of leader stickiness.
    Polling,
    /// `raft fast-step-down` replaced the timeout of check-quorum.
    FastStepDown,
}

/// The consequences of an action: fired rules, sent messages, violations.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Consequences {
    /// The server that took a step, if one did.
    pub server: Option<NodeId>,
    /// The message that was delivered, lost or dropped.
    pub message: Option<Message>,
    /// The rules that decided, in order.
    pub rules: Vec<Fired>,
    /// The reasons why those rules alone would give a false explanation.
    pub caveats: Vec<Caveat>,
    /// True if the delivered message is not as its sender wrote it.
    pub is_edited: bool,
    /// The disabled rules that mattered: with one of them on, the same input gives the same state another result.
    pub decisive_rules: RuleSet,
    /// The disabled rules that would matter alone, but cancel each other: the step is that of correct Raft.
    pub cancelled: RuleSet,
    /// The sent messages, with their fates if nobody interferes.
    pub sent: Vec<Flight>,
    /// The messages that an action dropped.
    pub dropped: Vec<MessageId>,
    /// The messages that an action delayed or hastened.
    pub rerouted: Vec<Rerouted>,
    /// The server that found a corrupt entry on its disk when it started.
    pub corrupt: Option<(NodeId, Index)>,
    /// The state that a crash discarded.
    pub unsynced: Unsynced,
    /// The request that a client made.
    pub request: Option<RequestId>,
    /// The session that a client asked for first.
    pub session: Option<RequestId>,
    /// The requests that ended.
    pub completed: Vec<(RequestId, Outcome)>,
    /// The changes reported to watching clients.
    pub watch_events: Vec<(RequestId, WatchEvent)>,
    /// The change of a server's role.
    pub role_change: Option<RoleChange>,
    /// The violations that it caused.
    pub violations: Vec<Violation>,
    /// The sums behind some of the rules, if the rule's own numbers do not explain it.
    pub quorum_counts: Vec<(Rule, JointCount)>,
    /// The error that stopped a user server.
    pub program_error: Option<ProgramError>,
    /// The first deviation of a user server from the built-in Raft.
    pub deviation: Option<Deviation>,
}

impl Consequences {
    /// Clears it for the next action, and keeps the allocations.
    pub(crate) fn clear(&mut self) {
        self.server = None;
        self.message = None;
        self.rules.clear();
        self.caveats.clear();
        self.is_edited = false;
        self.decisive_rules = RuleSet::NONE;
        self.cancelled = RuleSet::NONE;
        self.sent.clear();
        self.dropped.clear();
        self.rerouted.clear();
        self.corrupt = None;
        self.unsynced = Unsynced::default();
        self.request = None;
        self.session = None;
        self.completed.clear();
        self.watch_events.clear();
        self.role_change = None;
        self.violations.clear();
        self.quorum_counts.clear();
        self.program_error = None;
        self.deviation = None;
    }
}
