//! The simulator's hooks, which inspect and override a server's state. They can violate Raft's guarantees,
//! and may change in any release.

pub use crate::node::back_off::{BackOff, MAX_BACK_OFF};
pub use crate::node::inspect::Inspect;
pub use crate::quorum::quorum_index;

use crate::config::Config;
use crate::io::Out;
use crate::node::Node;
use crate::node::progress::Progress;
use crate::node::role::{Follower, Role};
use crate::quorum::configuration::Configuration;
use crate::rule::RuleSet;
use crate::storage::Persistent;
use crate::storage::durable::Durable;
use crate::types::node_set::NodeSet;
use crate::types::{Index, LocalSpan, LocalTime, NodeId, RequestId, Term};

/// Takes over the no-op and the variants of these settings, without a step.
pub const fn use_variants(node: &mut Node, config: &Config) {
    node.config.leader_noop = config.leader_noop;
    node.config.variants = config.variants;
}

/// The time for which a leader's lease lasts from now; none without a lease.
#[must_use]
pub fn lease_left(node: &Node, now: LocalTime) -> Option<LocalSpan> {
    node.lease_left(now)
}

/// True if a leader is searching for the index up to which this follower's log matches its own.
#[must_use]
pub const fn is_probing(progress: &Progress) -> bool {
    progress.probing
}

/// The state of a leader's back-off from this follower.
#[must_use]
pub const fn back_off(progress: &Progress) -> &BackOff {
    &progress.back_off
}

/// Tells a leader the followers whose hosts refuse its connections now.
pub fn report_refused_connections(node: &mut Node, refusing: NodeSet) {
    let Role::Leader(leader) = &mut node.role else { return };
    for peer in &mut leader.peers {
        peer.back_off.is_connection_refused = refusing.contains(peer.id);
    }
}

/// The request for which a leader has appended the entry at this index, until it is answered.
#[must_use]
pub fn proposal_at(node: &Node, index: Index) -> Option<RequestId> {
    let Role::Leader(leader) = &node.role else { return None };
    leader.proposals.request_at(index)
}

/// Gives a server that has just started a `commitIndex`, and applies its entries up to there.
pub fn start_committed(node: &mut Node, commit_index: Index, out: &mut impl Out) {
    node.commit_index = commit_index.min(node.log().last_index());
    node.apply_committed(out);
}

/// Makes a server that has just started the leader of its term. `nextIndex` is at most one past its log.
pub fn start_as_leader(
    node: &mut Node,
    next_index: &dyn Fn(NodeId) -> Option<Index>,
    out: &mut impl Out,
) {
    let end = node.log().last_index().next();
    node.start_leading(|id| next_index(id).map_or(end, |index| index.clamp(Index(1), end)), out);
}

/// Makes a leader that has just started probe the followers whose `nextIndex` is 1. Their first acknowledgement
/// is for index 0, which otherwise changes nothing, so that no entries would follow it.
pub fn probe_from_start(node: &mut Node) {
    let Role::Leader(leader) = &mut node.role else { return };
    for peer in &mut leader.peers {
        peer.probing = peer.next_index == Index(1);
    }
}

/// The server that catches up with this leader before it becomes a voter.
#[must_use]
pub fn catching_up(node: &Node) -> Option<NodeId> {
    let Role::Leader(leader) = node.role() else { return None };
    leader.catch_up.as_ref().map(|catch_up| catch_up.server)
}

/// The persistent state as the server has it in memory.
#[must_use]
pub const fn persistent(node: &Node) -> &Persistent {
    &node.persistent
}

/// Clears the fields that are read only by explanations or by disabled mechanisms, so that a search can treat
/// more states as equal. It also resets the clock, which must therefore never advance.
pub fn forget_unread(node: &mut Node) {
    let config = node.config;
    node.now = LocalTime(0);
    if !config.pre_vote && !config.stickiness {
        node.last_contact = None;
    }
    node.durable.forget_truncation();

    match &mut node.role {
        Role::Follower(_) => {}
        Role::PreCandidate(candidate) => candidate.tally.denied = NodeSet::EMPTY,
        Role::Candidate(candidate) => candidate.tally.denied = NodeSet::EMPTY,
        Role::Leader(leader) => {
            if !config.check_quorum {
                leader.recent_active = NodeSet::EMPTY;
            }
            if !config.eager_commit {
                for peer in &mut leader.peers {
                    peer.sent_commit = Index::ZERO;
                }
            }
        }
    }
}

/// A follower in `term` with only what this server carries into a later term: its log and its commit index.
#[must_use]
pub fn dormant(node: &Node, term: Term) -> Node {
    let disk = Persistent { current_term: term, voted_for: None, ..node.persistent.clone() };
    let Node { commit_index, last_applied, repairs_losses, .. } = *node;
    Node { commit_index, last_applied, repairs_losses, ..Node::new(node.id, node.config, disk) }
}

/// Replaces the disabled rules without a step, for a copy of a server that shows what a rule decides.
pub const fn set_disabled_rules(node: &mut Node, off: RuleSet) {
    node.config.off = off;
}

/// Makes a candidate win without counting its votes. A step must follow, which sends its first requests.
pub fn force_win(node: &mut Node, out: &mut impl Out) {
    node.become_leader(out);
}

/// Replaces the configuration in use, in memory alone. A step must follow, in which a leader checks for a commit.
pub fn force_members(node: &mut Node, members: NodeSet) {
    node.configurations.latest = Configuration::of(members);
    let next_index = node.log().last_index().next();
    let Role::Leader(leader) = &mut node.role else { return };

    leader.peers.retain(|peer| members.contains(peer.id));
    for id in members.iter().filter(|id| *id != node.id) {
        if let Err(position) = leader.peers.binary_search_by_key(&id, |peer| peer.id) {
            leader.peers.insert(position, Progress::new(id, next_index));
            leader.recent_active.insert(id);
        }
    }
    node.pending.check_commit = true;
}

/// Replaces the term and the vote of a server whose idle disk now has them. A new term makes it forget its leader.
pub fn force_vote(node: &mut Node, term: Term, voted_for: Option<NodeId>, out: &mut impl Out) {
    if term != node.current_term() {
        node.reject_waiting_reads(out);
        node.role = Role::Follower(Follower::default());
        node.last_contact = None;
    }
    node.persistent.current_term = term;
    node.persistent.voted_for = voted_for;

    // The old record would ignore the writes of a lower term, and the server would never acknowledge again.
    node.durable = Durable::of(&node.persistent);
}
