//! Check-quorum (thesis §6.2): a leader that cannot reach a majority steps down, so that its clients look elsewhere.
//!
//! Invariant: `Leader::recent_active` holds the servers that responded since the last check, or with
//! `fast_step_down` after `Leader::quorum_seen_at`.

use crate::io::{Effect, Out, Timer};
use crate::node::Node;
use crate::quorum::VoteResult;
use crate::rule::{Fired, Rule};
use crate::types::LocalTime;
use crate::types::node_set::NodeSet;

impl Node {
    /// Steps down unless a majority has responded since the last election timeout.
    pub(crate) fn check_quorum(&mut self, out: &mut impl Out) {
        if !self.config.check_quorum {
            return;
        }

        let term = self.current_term();
        let quorum = self.quorum();
        let leader = self.role.expect_leader_mut();
        let mut active = core::mem::take(&mut leader.recent_active);
        active.insert(self.id);

        if quorum.vote_result(active, NodeSet::EMPTY) == VoteResult::Won {
            if self.config.variants.fast_step_down {
                self.backdate_quorum_check(active);
            }
            out.effect(Effect::Reset(Timer::Election));
        } else {
            let heard = active.intersection(quorum.voters).len() as u32;
            quorum.report_quorum_counts(Rule::LosesQuorum, active, heard, out);
            out.fired(Fired::LosesQuorum { term, heard, needed: quorum.majority() });
            self.become_follower(None, out);
        }
    }

    /// Lets the next check count from the latest time since which a majority has responded. The servers that
    /// responded after that time stay active.
    fn backdate_quorum_check(&mut self, active: NodeSet) {
        let quorum = self.quorum();
        let now = self.now;
        let leader = self.role.expect_leader_mut();

        // The leader itself counts as heard now, and so does a new voter in its first check.
        let last_response = |id| -> LocalTime {
            let peer = leader.peers.iter().find(|peer| peer.id == id);
            peer.and_then(|peer| peer.responded_at).map_or(now, |at| at.min(now))
        };

        // This finds the latest time at or after which a majority has responded.
        let times_with_quorum = active.iter().map(last_response).filter(|time| {
            let heard_since = active.iter().filter(|id| last_response(*id) >= *time).collect();
            quorum.vote_result(heard_since, NodeSet::EMPTY) == VoteResult::Won
        });
        let seen_at = times_with_quorum.max().unwrap_or(now);

        let still_active = leader
            .peers
            .iter()
            .filter(|peer| peer.responded_at.is_some_and(|at| at > seen_at && at <= now));
        leader.recent_active = still_active.map(|peer| peer.id).collect();

        // The host shortens the election timer by the age of this time.
        leader.quorum_seen_at = Some(seen_at);
    }
}
