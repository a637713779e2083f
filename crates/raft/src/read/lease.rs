//! Lease reads (thesis §6.4.1): a leader serves reads without a round of heartbeats while its lease is valid.
//!
//! Invariant: the lease ends before any server that confirmed it can vote, if clock drift stays within its bound.

use crate::io::Out;
use crate::node::Node;
use crate::node::role::{Leader, Role};
use crate::rule::Rule;
use crate::types::{LocalSpan, LocalTime};

impl Node {
    /// True if no other server can lead yet. "The lease lasts from the start of the round until an
    /// election timeout later, divided by the bound on clock drift" (thesis §6.4.1): until then no
    /// server that answered grants a vote. Requires leader stickiness.
    pub(super) fn has_lease(&self, out: &mut impl Out) -> bool {
        let reads = &self.role.expect_leader().reads;
        let Some(round_start) = reads.confirmed_at else { return false };
        if !self.config.stickiness || !self.has_committed_in_term() {
            return false;
        }

        // `skips_rule` reports its rule, so it is called only where the rule decides.
        if !self.now.is_within(self.lease_length(), round_start) {
            let is_within_timeout = self.now.is_within(self.config.election_timeout, round_start);
            if !is_within_timeout || !self.config.skips_rule(Rule::LeaseAllowsForDrift, out) {
                return false;
            }
        }
        !reads.sent_timeout_now || self.config.skips_rule(Rule::LeaseEndsWithTransfer, out)
    }

    /// The time for which the lease lasts from now, with all rules; none without a lease.
    pub(crate) fn lease_left(&self, now: LocalTime) -> Option<LocalSpan> {
        let Role::Leader(Leader { reads, .. }) = &self.role else { return None };
        let is_enabled = self.config.lease_reads && self.config.stickiness;
        if !is_enabled || !self.has_committed_in_term() || reads.sent_timeout_now {
            return None;
        }

        let passed = now.0.checked_sub(reads.confirmed_at?.0)?;
        self.lease_length().0.checked_sub(passed).map(LocalSpan)
    }

    /// The election timeout, shortened by the bound on clock drift.
    fn lease_length(&self) -> LocalSpan {
        let LocalSpan(timeout) = self.config.election_timeout;
        let drift = u64::from(self.config.clock_drift_ppm);
        LocalSpan(timeout.saturating_mul(1_000_000) / (1_000_000 + drift))
    }
}
