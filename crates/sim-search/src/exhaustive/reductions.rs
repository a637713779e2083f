//! The reductions by which a search avoids states that can show nothing new.

use crate::exhaustive::bounds::{Bound, Bounds};
use raft::Rule;
use sim::Settings;

/// The reductions of a search. Each keeps the reachable logs and commit indexes, and a shortest path.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Reductions {
    /// True if fields that no step reads are cleared.
    pub forgets: bool,
    /// True if a state is skipped when the same servers were seen with more messages and more events left.
    pub covers: bool,
    /// True if denied votes, late votes and messages from earlier terms are dropped. For requests this is
    /// an assumption, which every answer states: the rejection of one can make its sender step down or resend. With
    /// stickiness they are kept.
    pub prunes: bool,
    /// True if steps come in the order of their resulting terms. Any run can be sorted so, because a server's term
    /// never falls and a message is sent in its own term. Servers left behind keep only log and commit index.
    ///
    /// Writes that are unfinished at the start complete or are lost before the first new term. A server with a stalled
    /// disk neither votes nor acknowledges, so doing that earlier takes nothing from a run.
    pub orders: bool,
    /// True if only one of several interchangeable servers takes the next step.
    pub is_symmetric: bool,
}

impl Reductions {
    /// The reductions that are sound with these settings and bounds.
    #[must_use]
    pub fn sound(settings: &Settings, bounds: Bounds) -> Self {
        let config = &settings.raft;
        // A crash can lower a term that is not on disk, and a stale pre-vote counts if it is taken for a vote.
        let prunes = bounds[Bound::Stalls] == 0 && !config.off.contains(Rule::PreVoteIsNoVote);
        // With these two, a server's answer depends on who contacted it in an earlier term.
        let orders = prunes && !config.pre_vote && !config.stickiness;
        // Without these rules, the core's choice depends on the servers' numbers.
        let uses_numbers =
            config.off.contains(Rule::Commits) || config.off.contains(Rule::KeepsVote);
        Self { forgets: true, covers: true, prunes, orders, is_symmetric: orders && !uses_numbers }
    }
}

/// True if votes, acknowledgements and the leader's own replica all wait for the disk.
pub(super) fn waits_for_disk(settings: &Settings) -> bool {
    let rules = [Rule::VoteOnDisk, Rule::EntriesOnDisk, Rule::CountsItself];
    !rules.into_iter().any(|rule| settings.raft.off.contains(rule))
}
