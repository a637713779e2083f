//! Check-quorum (thesis §6.2): a leader that cannot reach a majority steps down, so that its clients look elsewhere.
//!
//! Invariant: `Leader::recent_active` holds the servers that responded since the last check.

use crate::io::{Effect, Out, Timer};
use crate::node::Node;
use crate::node::role::Role;
use crate::quorum::VoteResult;
use crate::rule::{Fired, Rule};
use crate::types::node_set::NodeSet;

impl Node {
    /// Steps down unless a majority has responded since the last election timeout.
    pub(crate) fn check_quorum(&mut self, out: &mut impl Out) {
        if !self.config.check_quorum {
            return;
        }
        let term = self.current_term();
        let quorum = self.quorum();
        let Role::Leader(leader) = &mut self.role else { return };
        let mut active = core::mem::take(&mut leader.recent_active);
        active.insert(self.id);
        if quorum.vote_result(active, NodeSet::EMPTY) == VoteResult::Won {
            out.effect(Effect::Reset(Timer::Election));
        } else {
            let heard = active.and(quorum.voters).len() as u32;
            quorum.report_quorum_counts(Rule::LosesQuorum, active, heard, out);
            out.fired(Fired::LosesQuorum { term, heard, needed: quorum.majority() });
            self.become_follower(None, out);
        }
    }
}
