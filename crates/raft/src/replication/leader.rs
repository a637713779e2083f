//! The leader's side of replication (Figure 2, "Rules for Servers: Leaders"): commands, heartbeats and responses.
//!
//! Invariant (Leader Append-Only): a leader never overwrites or deletes entries in its log.

use crate::io::message::{AppendResult, Conflict};
use crate::io::{Answer, Effect, Out, Request, Timer};
use crate::log::{Entry, Payload};
use crate::node::Node;
use crate::node::pending::{Appended, Pending};
use crate::node::progress::Progress;
use crate::node::role::{Leader, Role};
use crate::replication::sender::Sender;
use crate::rule::{Fired, Rule};
use crate::types::node_set::NodeSet;
use crate::types::{Index, NodeId, Term};

impl Node {
    /// "If command received from client: append entry to local log". Other servers, and a leader during a
    /// transfer, redirect the client (§8).
    pub(crate) fn propose(&mut self, request: Request, out: &mut impl Out) {
        let index = self.log().last_index().next();
        let term = self.current_term();
        let leader = self.leader_hint();
        let Role::Leader(Leader { proposals, transfer: None, .. }) = &mut self.role else {
            out.fired(Fired::RejectsClient { leader });
            out.effect(Effect::Reply(request.id, Answer::NotLeader { leader }));
            return;
        };

        let entry = Entry { term, payload: Payload::Command(request.command) };
        let limit = self.config.uncommitted_bytes;
        if let Some(bytes) = proposals.would_exceed(entry.bytes(), limit) {
            out.fired(Fired::TooMuchUncommitted { bytes, max: limit });
            out.effect(Effect::Reply(request.id, Answer::Refused));
            return;
        }

        proposals.push(index, request.id, entry.bytes());
        out.fired(Fired::AppendsCommand { index, term });
        self.append_as_leader(entry, out);
    }

    /// Appends the entry with which a new leader commits the entries of earlier terms (§8).
    pub(crate) fn append_noop(&mut self, out: &mut impl Out) {
        let index = self.log().last_index().next();
        let term = self.current_term();
        out.fired(Fired::AppendsNoop { index, term });
        self.append_as_leader(Entry { term, payload: Payload::Noop }, out);
    }

    /// Appends an entry of the leader. It is written at the end of the step, and with `parallel_disk` sent
    /// at the same time (thesis §10.2.1: "the leader can write to its disk in parallel").
    pub(crate) fn append_as_leader(&mut self, entry: Entry, out: &mut impl Out) {
        self.adopt_configuration(self.log().last_index().next(), &entry, out);
        self.persistent.log.append(entry);
        self.pending.send_to = NodeSet::ALL;
    }

    /// "Leaders send periodic heartbeats (AppendEntries RPCs that carry no log entries)" (§5.2).
    pub(crate) fn on_heartbeat_timeout(&mut self, out: &mut impl Out) {
        if matches!(self.role, Role::Leader(_)) {
            out.fired(Fired::SendsHeartbeat { term: self.current_term() });
            out.effect(Effect::Reset(Timer::Heartbeat));
            self.check_catch_up_timeout(out);
            if self.config.lease_reads {
                self.start_round();
            }
            if self.config.variants.back_off {
                self.advance_back_offs();
            }
            self.broadcast_heartbeat(out);
            self.maybe_end_transfer_delay(out);
        }
    }

    /// Makes the attempts that are due. A follower whose back-off ends gets the entries that were held back.
    fn advance_back_offs(&mut self) {
        let leader = self.role.expect_leader_mut();
        for peer in &mut leader.peers {
            let was_sleeping = peer.back_off.is_sleeping();
            peer.back_off.on_heartbeat(self.now);
            if was_sleeping && !peer.back_off.is_sleeping() {
                self.pending.send_to.insert(peer.id);
            }
        }
    }

    /// Sends a heartbeat to every follower.
    pub(crate) fn broadcast_heartbeat(&mut self, out: &mut impl Out) {
        let (sender, leader) = self.split_leader();
        for peer in &mut leader.peers {
            sender.send_heartbeat(peer, out);
        }
    }

    /// Handles a follower's response to AppendEntries.
    pub(crate) fn on_append_entries_response(
        &mut self,
        from: NodeId,
        term: Term,
        verdict: AppendResult,
        out: &mut impl Out,
    ) {
        let repairs_losses = self.repairs_losses;
        let counted_term = self.response_term(term, matches!(self.role, Role::Leader(_)), out);
        let Some((sender, peer)) = self.record_response(from, counted_term) else {
            out.fired(Fired::StaleResponse { from, theirs: term });
            return;
        };

        match verdict {
            // "If successful: update nextIndex and matchIndex for follower".
            AppendResult::Success { match_index } => {
                // A follower can only match what this leader has.
                let match_index = match_index.min(sender.log.last_index());
                let has_match_risen = match_index > peer.match_index;
                if has_match_risen {
                    out.fired(Fired::CountsAcknowledgement { from, match_index });
                }
                sender.config.lower_match_index(peer, match_index, out);

                let may_send_more = peer.record_match(match_index, sender.log.compacted().index);
                self.pending.check_commit |= has_match_risen && match_index > self.commit_index;
                self.pending.acknowledged.insert(from);
                if may_send_more {
                    self.pending.send_to.insert(from);
                }
            }
            AppendResult::Rejected { previous, conflict }
                if repairs_losses && previous == peer.match_index =>
            {
                // The follower rejects an entry that it acknowledged, so it has lost data, which Raft assumes away,
                // or the rejection is old. A lower matchIndex is safe: it only delays commits.
                peer.match_index = Index::ZERO;
                self.retry_after_rejection(from, previous, conflict, out);
            }
            AppendResult::Rejected { previous, .. } if peer.is_stale_rejection(previous) => {
                out.fired(Fired::StaleResponse { from, theirs: term });
            }
            AppendResult::Rejected { previous, conflict } => {
                self.retry_after_rejection(from, previous, conflict, out);
            }
        }
    }

    /// Marks a follower as active for check-quorum, and returns its progress. None if the response is stale: its
    /// term is older, this server is not the leader, or the sender is not a member.
    #[inline]
    pub(crate) fn record_response(
        &mut self,
        from: NodeId,
        term: Term,
    ) -> Option<(Sender<'_>, &mut Progress)> {
        if term < self.current_term() || !matches!(self.role, Role::Leader(_)) {
            return None;
        }

        let responded_at = if self.config.variants.fast_step_down { Some(self.now) } else { None };
        let (sender, leader) = self.split_leader();
        leader.recent_active.insert(from);
        let peer = leader.peers.iter_mut().find(|peer| peer.id == from)?;
        peer.responded_at = responded_at;
        peer.back_off.on_response();
        Some((sender, peer))
    }

    /// "If AppendEntries fails because of log inconsistency: decrement nextIndex and retry".
    fn retry_after_rejection(
        &mut self,
        follower: NodeId,
        previous: Index,
        conflict: Conflict,
        out: &mut impl Out,
    ) {
        // With `Rule::Backtracks` disabled, the leader retries the same index.
        let is_backtracking_off = self.config.skips_rule(Rule::Backtracks, out);
        let earlier = self.backtrack_index(previous, conflict);
        let (sender, leader) = self.split_leader();
        let peer = leader.peers.iter_mut().find(|peer| peer.id == follower);
        let peer = peer.expect("the response is from a peer");

        let next_index = if is_backtracking_off {
            previous.next()
        } else {
            earlier.max(peer.match_index.next())
        };
        peer.become_probe(next_index, sender.config.batch);
        out.fired(Fired::Backtracks { follower, next_index });
        sender.send_probe(peer, out);

        // A rejection proves no match. With that rule disabled, the leader wrongly counts the entries before the
        // follower's hint as matched.
        if sender.config.skips_rule(Rule::RejectionMatchesNothing, out) {
            let claimed = conflict.first.previous().min(sender.log.last_index());
            peer.match_index = peer.match_index.max(claimed);
            self.pending.check_commit = true;
        }
    }

    /// Ends a leader's step: commits and replicates, and continues a catch-up or a leadership transfer.
    /// `pending` has collected what the step's inputs require, so that a batch needs this only once.
    #[inline]
    pub(crate) fn flush_leader(
        &mut self,
        pending: Pending,
        appended: Appended<'_>,
        out: &mut impl Out,
    ) {
        // Most responses to a heartbeat leave nothing to do.
        if pending.check_commit || pending.start_round || !pending.send_to.is_empty() {
            self.commit_and_broadcast(pending, appended, out);
        }

        // A joining server may have caught up.
        if !pending.acknowledged.is_empty() {
            self.advance_catch_up(pending.acknowledged, out);
        }

        // A follower whose progress has changed is in `send_to`, and may be the target of a transfer.
        if !pending.send_to.is_empty() {
            self.maybe_send_timeout_now(out);
        }
    }

    /// Advances the commit index, and sends each follower its entries, the new round and, with
    /// `eager_commit`, the commit index.
    fn commit_and_broadcast(
        &mut self,
        pending: Pending,
        appended: Appended<'_>,
        out: &mut impl Out,
    ) {
        if pending.check_commit {
            self.advance_commit_index(out);
        }
        if pending.start_round {
            self.start_round();
        }

        let (sender, leader) = self.split_leader();
        for peer in &mut leader.peers {
            if pending.send_to.contains(peer.id) {
                sender.send_entries(peer, appended, out);
            }
            if pending.start_round {
                sender.send_empty_append(peer, out);
            }
            sender.send_commit_index(peer, out);
        }
    }

    /// The `nextIndex` after a rejection of this prevLogIndex: that index itself, which is one less than before. Fast
    /// backtracking skips the whole conflicting term, like etcd's `findConflictByTerm`.
    fn backtrack_index(&self, previous: Index, conflict: Conflict) -> Index {
        if !self.config.fast_backtracking {
            return previous;
        }

        let guess = match conflict.term {
            None => conflict.first,
            // If this log has entries of that term, the logs may agree up to the last of them.
            Some(theirs) => {
                let ours = self.log().last_not_after(previous, theirs);
                if self.log().term_at(ours) == Some(theirs) { ours.next() } else { conflict.first }
            }
        };
        guess.min(previous).max(Index(1))
    }

    /// The server that a client should ask: the leader, or the target of a transfer.
    pub(crate) fn leader_hint(&self) -> Option<NodeId> {
        match &self.role {
            Role::Leader(leader) => leader.transfer.map_or(Some(self.id), |to| Some(to.target)),
            Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_) => self.leader(),
        }
    }
}
