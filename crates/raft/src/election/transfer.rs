//! Leadership transfer (thesis §3.10): a leader brings another server up to date and asks it to start an election
//! at once.
//!
//! Invariant: the leader accepts no command during a transfer, so the target can catch up.

use crate::io::message::Body;
use crate::io::{Effect, Out, Timer};
use crate::node::Node;
use crate::node::role::{Role, Transfer};
use crate::rule::Fired;
use crate::types::{NodeId, Term};

impl Node {
    /// Starts a transfer to `target`. Clients are redirected until it leads or the transfer is
    /// aborted.
    pub(crate) fn start_transfer(&mut self, target: NodeId, out: &mut impl Out) {
        let is_eligible = target != self.id && self.configurations.latest.voters.contains(target);
        let leader = match &mut self.role {
            Role::Leader(leader) if is_eligible && leader.transfer.is_none() => leader,
            Role::Leader(_) | Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_) => {
                out.fired(Fired::RejectsTransfer { target });
                return;
            }
        };

        out.fired(Fired::BeginsTransfer { target });
        let delayed_since =
            if self.config.variants.transfer_delay.0 > 0 { Some(self.now) } else { None };
        leader.transfer = Some(Transfer {
            target,
            has_sent_timeout_now: false,
            has_skipped_timeout: false,
            delayed_since,
        });

        // With check-quorum the timer runs already, and resetting it would delay the check.
        if !self.config.check_quorum {
            out.effect(Effect::Reset(Timer::Election));
        }
        self.maybe_send_timeout_now(out);
    }

    /// Continues a transfer whose delay has passed. Its election timeout starts only now.
    pub(crate) fn maybe_end_transfer_delay(&mut self, out: &mut impl Out) {
        let leader = self.role.expect_leader_mut();
        let Some(transfer) = &mut leader.transfer else { return };
        let Some(since) = transfer.delayed_since else { return };
        if self.now.is_within(self.config.variants.transfer_delay, since) {
            return;
        }

        transfer.delayed_since = None;
        if !self.config.check_quorum {
            out.effect(Effect::Reset(Timer::Election));
        }
        self.maybe_send_timeout_now(out);
    }

    /// Sends TimeoutNow to the target once it has the leader's whole log.
    pub(crate) fn maybe_send_timeout_now(&mut self, out: &mut impl Out) {
        let last_index = self.persistent.log.last_index();
        let leader = self.role.expect_leader_mut();
        let Some(transfer) = &mut leader.transfer else { return };
        if transfer.has_sent_timeout_now || transfer.delayed_since.is_some() {
            return;
        }

        let target = transfer.target;
        let mut peers = leader.peers.iter();
        if peers.any(|peer| peer.id == target && peer.match_index == last_index) {
            transfer.has_sent_timeout_now = true;
            leader.reads.sent_timeout_now = true;
            out.fired(Fired::SendsTimeoutNow { target });
            self.send(target, Body::TimeoutNow, out);
        }
    }

    /// Aborts a transfer after an election timeout. With check-quorum the timer ran before the
    /// transfer began, so the first timeout does not count.
    pub(crate) fn maybe_abort_transfer(&mut self, out: &mut impl Out) {
        let was_timer_running = self.config.check_quorum;
        let leader = self.role.expect_leader_mut();
        let Some(transfer) = &mut leader.transfer else { return };
        if transfer.delayed_since.is_some() {
            return;
        }
        if was_timer_running && !transfer.has_skipped_timeout {
            transfer.has_skipped_timeout = true;
            return;
        }

        out.fired(Fired::AbortsTransfer { target: transfer.target });
        leader.transfer = None;
    }

    /// Handles TimeoutNow: starts an election at once.
    pub(crate) fn on_timeout_now(&mut self, leader: NodeId, term: Term, out: &mut impl Out) {
        let ours = self.current_term();
        if term < ours {
            out.fired(Fired::StaleRequest { ours, theirs: term });
            return;
        }

        match self.role {
            // This server is a candidate or the leader already.
            Role::Candidate(_) | Role::Leader(_) => {}
            Role::Follower(_) | Role::PreCandidate(_) if !self.may_campaign(out) => {
                out.fired(Fired::DoesNotCampaign { term: ours });
            }
            Role::Follower(_) | Role::PreCandidate(_) => {
                out.effect(Effect::Reset(Timer::Election));
                let disrupt = true;
                self.become_candidate(
                    Fired::TimesOutNow { leader, term: ours.next() },
                    disrupt,
                    out,
                );
            }
        }
    }
}
