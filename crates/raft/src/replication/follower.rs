//! The receiver of AppendEntries (Figure 2).
//!
//! Invariant: a follower acknowledges only entries that match the leader's log and are on its disk.

use crate::io::message::{AppendEntries, AppendResult, Body, Conflict};
use crate::io::{Effect, Out, Timer};
use crate::log::Entries;
use crate::node::Node;
use crate::node::pending::Pending;
use crate::node::role::{Acknowledgement, Follower, Role};
use crate::rule::{Fired, Rule};
use crate::types::{Index, LogPosition, NodeId, Term};

impl Node {
    /// Handles AppendEntries. A higher term has already been adopted, in `Node::receive`.
    pub(crate) fn on_append_entries(&mut self, request: AppendEntries, out: &mut impl Out) {
        let AppendEntries { leader, term, previous, entries, leader_commit, round } = request;

        // 1. "Reply false if term < currentTerm" (§5.1).
        if term < self.current_term() && self.enforces_request_term(out) {
            out.fired(Fired::StaleRequest { ours: self.current_term(), theirs: term });
            return self.reject_entries(leader, previous, out);
        }
        let is_following = self.try_follow_leader(leader, out);
        if !is_following {
            return;
        }
        // Responses repeat the round, by which the leader confirms its leadership for reads (thesis §6.4).
        self.record_round(round);

        // 2. "Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm" (§5.3).
        //    A compacted entry counts as a match, because it was committed.
        let ours = self.log().term_at(previous.index);
        let is_consistent = ours == Some(previous.term)
            || self.check_compacted_match(previous, out)
            || self.ignores_previous_term(ours, out);
        if !is_consistent {
            out.fired(Fired::RejectsEntries {
                previous,
                ours,
                last_index: self.log().last_index(),
            });
            return self.reject_entries(leader, previous, out);
        }

        let last_new = Index(previous.index.0.saturating_add(entries.len() as u64));
        if self.config.paxos {
            // Paxos replaces entries in place, instead of steps 3 and 4.
            self.overwrite_entries(previous.index, entries, out);
        } else if let Some(first) = self.find_conflict(previous.index, &entries, out) {
            // 3. "If an existing entry conflicts with a new one (same index but different terms), delete the
            //    existing entry and all that follow it" (§5.3).
            let is_resolved = self.resolve_conflict(first, out);
            if !is_resolved {
                return;
            }
            // 4. "Append any new entries not already in the log".
            let present_count = (first.index.0 - previous.index.next().0) as usize;
            out.fired(Fired::AppendsEntries { first: first.index, last: last_new });
            self.append_as_follower(first.index, entries.without_first(present_count), out);
        } else if !entries.is_empty() {
            out.fired(Fired::HasEntries { last: last_new });
        }

        // 5. "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)".
        //    `commit_limit` is `last_new`, unless this rule is disabled.
        let index = leader_commit.min(self.commit_limit(last_new, leader_commit, out));
        if index > self.commit_index {
            self.commit_index = index;
            out.fired(Fired::LearnsCommit { index });
        }

        // `maybe_send_acknowledgement` replies once the entries are on disk. The match index is `last_new`, unless that
        // rule is disabled.
        let match_index = self.claimed_match_index(last_new, out);
        if let Role::Follower(Follower { following: Some(following), .. }) = &mut self.role {
            following.record_match(match_index);
            // `Fired::WaitsForDisk` reports this index, so it is `last_new` even if a disabled rule has raised the
            // match.
            self.pending.matched = Some(last_new);
        }
    }

    /// Follows the sender of a request in the current term, and resets the election timer (§5.2). False if this
    /// server is itself the leader of that term, which only a disabled rule or a damaged disk can cause.
    pub(crate) fn try_follow_leader(&mut self, leader: NodeId, out: &mut impl Out) -> bool {
        let term = self.current_term();
        match &mut self.role {
            Role::Leader(_) => return false,
            Role::PreCandidate(_) | Role::Candidate(_) => {
                out.fired(Fired::RecognizesLeader { leader, term });
                self.become_follower(Some(leader), out);
            }
            Role::Follower(follower) => {
                let is_new_leader = follower.follow(leader);
                if is_new_leader {
                    out.fired(Fired::FollowsLeader { leader, term });
                }
            }
        }

        self.last_contact = Some((leader, self.now));
        // The term is written before any entry of that term.
        self.persist_term_and_vote(out);
        out.effect(Effect::Reset(Timer::Election));
        true
    }

    /// The position of the first of these entries that the log lacks, or has with another term.
    fn find_conflict(
        &self,
        previous: Index,
        entries: &Entries,
        out: &mut impl Out,
    ) -> Option<LogPosition> {
        let compacted = self.log().compacted().index;
        let truncates_all = self.truncates_matching_entries();
        let (index, entry) = entries.after(previous).find(|(index, entry)| {
            *index > compacted && (truncates_all || self.log().term_at(*index) != Some(entry.term))
        })?;

        // The result is `missing`, unless a rule is disabled.
        let missing = LogPosition { index, term: entry.term };
        self.first_written_entry(missing, previous, entries, out)
    }

    /// Truncates the log if it has an entry at the index of a new one. False if that entry is committed, which
    /// means that safety was violated earlier; the request then gets no response.
    fn resolve_conflict(&mut self, new: LogPosition, out: &mut impl Out) -> bool {
        let LogPosition { index, term: theirs } = new;
        let Some(ours) = self.log().term_at(index) else { return true };
        if ours == theirs {
            // Only a server with this rule disabled truncates entries that match.
            out.fired(Fired::SkipsDisabledRule { rule: Rule::HasEntries });
        } else if index <= self.commit_index {
            out.fired(Fired::ConflictsWithCommitted { index, ours, theirs });
            return false;
        }
        self.delete_conflict(index, ours, theirs, out);
        true
    }

    /// Deletes the entry at `index` and all that follow it from the log in memory. The disk loses them with the
    /// next write of entries. A configuration among them is rolled back, unless that rule is disabled.
    pub(crate) fn delete_conflict(
        &mut self,
        index: Index,
        ours: Term,
        theirs: Term,
        out: &mut impl Out,
    ) {
        let last_index = self.log().last_index();
        out.fired(Fired::DeletesConflict { index, ours, theirs, last_index });
        self.persistent.log.delete_from(index);
        self.durable.record_truncation(index.previous(), self.current_term());
        self.roll_back_configuration(index, out);
    }

    /// Appends entries from `first` on. They are written at the end of the step.
    fn append_as_follower(&mut self, first: Index, entries: Entries, out: &mut impl Out) {
        for (index, entry) in entries.after(first.previous()) {
            self.adopt_configuration(index, entry, out);
            self.persistent.log.append(entry.clone());
        }
        self.durable.appended(entries);
    }

    /// Replies false, with a hint for fast backtracking: "The follower can include the term of the conflicting
    /// entry and the first index it stores for that term" (§5.3).
    fn reject_entries(&self, leader: NodeId, previous: LogPosition, out: &mut impl Out) {
        let log = self.log();
        let conflict = match log.term_at(previous.index) {
            Some(term) if previous.index > Index::ZERO => {
                Conflict { term: Some(term), first: log.first_of_term_at(previous.index) }
            }
            Some(_) | None => Conflict { term: None, first: log.last_index().next() },
        };
        self.send_append_response(
            leader,
            AppendResult::Rejected { previous: previous.index, conflict },
            out,
        );
    }

    /// Replies true once the matching entries are on disk (thesis §3.8). During a series of writes, each completed
    /// write is acknowledged.
    ///
    /// A slow disk must not make the follower look dead. So if the leader counts responses, for a read (thesis §6.4)
    /// or for check-quorum (thesis §6.2), the follower replies at once with the index that is on disk. It sends
    /// nothing before the term is on disk.
    #[inline]
    pub(crate) fn maybe_send_acknowledgement(&mut self, pending: Pending, out: &mut impl Out) {
        let term = self.current_term();
        let is_term_durable = self.term_is_durable();
        let leader_counts_responses = self.config.check_quorum || !self.round().is_none();
        let durable_index = self.acknowledgeable_index();
        let Role::Follower(Follower { following: Some(following), .. }) = &mut self.role else {
            return;
        };
        let Some(due) = following.due_acknowledgement(durable_index) else { return };
        let Acknowledgement { match_index, is_fully_durable, is_new } = due;

        let has_partial_progress = pending.write_completed && is_new;
        let is_ready = is_term_durable && (is_fully_durable || has_partial_progress);
        if !is_ready {
            // The reply waits for the disk. Only a request that matched in this step may get an early one.
            let Some(index) = pending.matched else { return };
            out.fired(Fired::WaitsForDisk { term, index });

            let replies_early = is_term_durable && leader_counts_responses;
            if !replies_early {
                return;
            }
        }

        following.record_acknowledgement(due);
        let leader = following.leader;
        out.fired(Fired::Acknowledges { leader, match_index });
        self.report_if_entries_not_durable(match_index, out);
        self.send_append_response(leader, AppendResult::Success { match_index }, out);
    }

    fn send_append_response(&self, leader: NodeId, verdict: AppendResult, out: &mut impl Out) {
        self.send(
            leader,
            Body::AppendEntriesResponse { result: verdict, round: self.round() },
            out,
        );
    }
}
