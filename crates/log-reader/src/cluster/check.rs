//! Checks the properties of Raft against the lines of a log.
//!
//! Each check relies on the order of one server's own lines, or on no order at all, so clock skew cannot cause a
//! violation. A check uses only values whose source is known; see [`Proof`].

use super::violation::{Cause, Evidence, Fact, LogViolation, Suspect};
use crate::cluster::entries::{Entries, EntryId};
use crate::cluster::leaders::ByTerm;
use crate::cluster::proof::{Proof, Support};
use crate::cluster::state::{State, StateAt};
use crate::line::report::LineKind;
use alloc::vec::Vec;
use litemap::LiteMap;
use raft::{Index, NodeId, Term};
use sim::{Property, RoleKind, Violation, sort_by_key};

/// A committed entry.
#[derive(Clone, Copy, Debug)]
struct Committed {
    entry: EntryId,
    /// The term in which the first server learned of it, and its record.
    term: Term,
    record: u64,
    server: NodeId,
    /// The source of that server's log.
    log: Support,
}

/// The first leader of a term, or the first vote of a server in it.
#[derive(Clone, Copy, Debug)]
struct First {
    server: NodeId,
    record: u64,
    /// The source of the term.
    term: Support,
}

/// The properties, and what they have seen so far.
#[derive(Clone, Debug, Default)]
pub(crate) struct Checks {
    /// The first vote of each server in each term, and the first leader under `None`.
    firsts: Vec<First>,
    /// The index of each in `firsts`.
    first_indexes: ByTerm,
    /// The committed entries; the first has index 1.
    committed: Vec<Committed>,
    /// The last start of each server.
    starts: LiteMap<NodeId, u64>,
    /// True if leaders are elected as in Paxos: a new leader gives the entries that it finds its own
    /// term, so terms do not tell whether two entries are equal.
    is_paxos: bool,
    /// The violations of the last record, with the assumptions about their values.
    pub(crate) found: Vec<Suspect>,
    /// The properties for which the log has enough data.
    pub(crate) checked_properties: Vec<Property>,
}

impl Checks {
    pub(crate) fn of(is_paxos: bool) -> Self {
        Self { is_paxos, ..Self::default() }
    }

    /// Checks a server's new state. `before` is the one before it, with its record.
    pub(crate) fn check(
        &mut self,
        entries: &Entries,
        before: Option<&StateAt>,
        now: &StateAt,
        proof: &Proof,
        line_kind: LineKind,
    ) {
        if now.starts {
            self.starts.insert(now.server, now.record);
        }

        if let Some(term_support) = proof.leads {
            self.check_election_safety(now, term_support, line_kind);
        }
        if let Some(term_support) = proof.vote {
            self.check_one_vote(now, term_support);
        }

        let old = before.map_or(State::UNKNOWN, |before| before.state);
        self.check_monotonicity(&old, now, proof);
        if self.is_paxos {
            return;
        }

        let Some(log_support) = proof.log else { return };
        if let Some(source) = proof.leader_log {
            self.check_append_only(entries, &old, source, now);
        }
        self.check_log_matching(entries, &old, now);
        self.check_state_machine_safety(entries, &old, now, log_support);
        self.check_leader_completeness(entries, &old, now, log_support);
    }

    fn mark_checked(&mut self, property: Property) {
        if !self.checked_properties.contains(&property) {
            self.checked_properties.push(property);
        }
    }

    /// Notes a violation. `sources` are the lines that state the values which the evidence relies on.
    fn report(
        &mut self,
        violation: Violation,
        evidence: &[Option<(u64, Fact)>],
        sources: &[(Support, Fact)],
        cause: Option<Cause>,
    ) {
        let mut all: Vec<Evidence> = Vec::new();
        let stated = sources.iter().map(|(source, fact)| (source.record, *fact));
        for (record, fact) in evidence.iter().copied().flatten().chain(stated) {
            if all.iter().all(|known| known.record != record) {
                all.push(Evidence { record, fact });
            }
        }
        sort_by_key(&mut all, |evidence| evidence.record);

        let mut assumptions = Vec::new();
        for assumption in sources.iter().flat_map(|(source, _)| source.assumptions()) {
            if !assumptions.contains(&assumption) {
                assumptions.push(assumption);
            }
        }

        self.found.push(Suspect {
            violation: LogViolation { violation, evidence: all, cause },
            assumptions,
        });
    }

    /// Returns the first leader or vote of a term. A certain one replaces one that needs an assumption.
    fn first_in_term(&mut self, key: (Option<NodeId>, Term), new: First) -> First {
        let index = *self.first_indexes.entry(key).or_insert(self.firsts.len());
        if index == self.firsts.len() {
            self.firsts.push(new);
        }

        let first = &mut self.firsts[index];
        let needs_assumption = first.term.assumptions().next().is_some();
        if needs_assumption && first.server == new.server {
            return core::mem::replace(first, new);
        }
        *first
    }

    /// The start of a server between two of its records, if there was one.
    fn start_between(&self, server: NodeId, from: u64, to: u64) -> Option<(u64, Fact)> {
        let start = self.starts.get(&server).copied()?;
        if from < start && start < to { Some((start, Fact::Starts)) } else { None }
    }

    /// At most one server leads a term, and wins it only once. `term` is the support for the term of this line.
    fn check_election_safety(&mut self, now: &StateAt, term: Support, line_kind: LineKind) {
        self.mark_checked(Property::ElectionSafety);
        let first = self.first_in_term(
            (None, now.state.term),
            First { server: now.server, record: now.record, term },
        );

        // A server that forgot its term can win the same election twice.
        let is_same_server = first.server == now.server;
        let wins_again = is_same_server && line_kind != LineKind::Description;
        let restart = if wins_again {
            self.start_between(now.server, first.record, now.record)
        } else {
            None
        };
        if is_same_server && restart.is_none() {
            return;
        }

        let violation = violation_at(now, Property::ElectionSafety, Some(first.server), Index(0));
        let evidence =
            [Some((first.record, Fact::Leads)), restart, Some((now.record, Fact::Leads))];
        let sources = [first.term, term].map(|source| (source, Fact::InTerm(now.state.term)));
        let cause = if restart.is_some() { Some(Cause::NotOnDisk) } else { None };
        self.report(violation, &evidence, &sources, cause);
    }

    /// A server votes for at most one candidate per term. `term` is the support for the term of this line.
    fn check_one_vote(&mut self, now: &StateAt, term: Support) {
        let Some(vote) = now.state.vote else { return };
        self.mark_checked(Property::OneVotePerTerm);
        let key = (Some(now.server), now.state.term);
        let first = self.first_in_term(key, First { server: vote, record: now.record, term });
        if first.server == vote {
            return;
        }

        let fact_of =
            |vote| if vote == now.server { Fact::Campaigns } else { Fact::VotesFor(vote) };
        let start = self.start_between(now.server, first.record, now.record);
        let cause = if start.is_some() { Cause::NotOnDisk } else { Cause::ForgotVote };
        let evidence =
            [Some((first.record, fact_of(first.server))), start, Some((now.record, fact_of(vote)))];
        let sources = [first.term, term].map(|source| (source, Fact::InTerm(now.state.term)));
        let violation = violation_at(now, Property::OneVotePerTerm, Some(first.server), Index(0));
        self.report(violation, &evidence, &sources, Some(cause));
    }

    /// A server's term, commit index and applied index never fall.
    fn check_monotonicity(&mut self, old: &State, now: &StateAt, proof: &Proof) {
        let new = &now.state;
        if let Some((earlier_term, source)) = proof.term {
            self.mark_checked(Property::MonotonicTerm);
            if new.term < earlier_term {
                let evidence = [Some((now.record, Fact::InTerm(new.term)))];
                let violation = violation_at(now, Property::MonotonicTerm, None, Index(0));
                self.report(violation, &evidence, &[(source, Fact::InTerm(earlier_term))], None);
            }
        }

        let [commit_source, applied_source] = proof.indexes;
        if let Some(source) = commit_source {
            self.check_index_never_falls(now, old.commit, new.commit, source, Fact::Commits);
        }
        if let Some(source) = applied_source {
            self.check_index_never_falls(now, old.applied, new.applied, source, Fact::Applies);
        }
    }

    /// Compares a commit index or an applied index with the earlier one that `source` states. One property covers both.
    fn check_index_never_falls(
        &mut self,
        now: &StateAt,
        old: Index,
        new: Index,
        source: Support,
        fact: fn(Index) -> Fact,
    ) {
        if old.max(new) == Index(0) {
            return;
        }

        self.mark_checked(Property::MonotonicCommit);
        if new < old {
            let evidence = [Some((now.record, fact(new)))];
            let violation = violation_at(now, Property::MonotonicCommit, None, new);
            self.report(violation, &evidence, &[(source, fact(old))], None);
        }
    }

    /// A leader never overwrites or deletes its entries. `source` is the line that listed its earlier log.
    fn check_append_only(
        &mut self,
        entries: &Entries,
        old: &State,
        source: Support,
        now: &StateAt,
    ) {
        let new = &now.state;
        let still_leads =
            old.role == RoleKind::Leader && new.role == RoleKind::Leader && old.term == new.term;
        if !still_leads || old.log == EntryId::EMPTY {
            return;
        }

        self.mark_checked(Property::LeaderAppendOnly);
        let old_last_index = entries.last(old.log);
        let extends_old_log = entries.up_to(new.log, old_last_index) == old.log;
        if extends_old_log {
            return;
        }

        // An entry that no line has listed has term 0. The loss of such an entry proves nothing.
        let was_last_entry_listed = entries.get(old.log).term != Term(0);
        let new_last_index = entries.last(new.log);
        let index = match entries.first_conflict(old.log, new.log) {
            Some(conflict) => conflict,
            None if new_last_index < old_last_index && was_last_entry_listed => {
                new_last_index.next()
            }
            None => return,
        };

        let evidence = [Some((now.record, entry_fact(entries, new.log, index)))];
        let sources = [(source, entry_fact(entries, old.log, index))];
        let violation = violation_at(now, Property::LeaderAppendOnly, None, index);
        self.report(violation, &evidence, &sources, None);
    }

    /// Two logs with an entry of the same index and term are equal up to that entry.
    ///
    /// New entries are compared with the first that had their index and term. The violation has that index,
    /// and the evidence has the index at which the logs differ.
    fn check_log_matching(&mut self, entries: &Entries, old: &State, now: &StateAt) {
        let log = now.state.log;
        if log == old.log || log == EntryId::EMPTY {
            return;
        }

        self.mark_checked(Property::LogMatching);
        let divergence = entries.first_conflict(old.log, log);
        let unchanged_up_to =
            divergence.map_or(entries.last(old.log), |conflict_index| Index(conflict_index.0 - 1));
        let Some((first_seen, duplicate)) = entries.last_duplicate(log, unchanged_up_to) else {
            return;
        };
        let Some(conflict_index) = entries.first_conflict(first_seen, duplicate) else { return };

        let (server, record) = entries.get(first_seen).holder;
        let terms = [first_seen, log]
            .map(|log| entries.at(log, conflict_index).map(|entry| entries.get(entry).term));
        let evidence = [
            (record, entry_fact(entries, first_seen, conflict_index)),
            (now.record, entry_fact(entries, log, conflict_index)),
        ]
        .map(Some);
        let cause = if terms[0] != terms[1] { Some(Cause::WrongTruncation) } else { None };
        let violation = violation_at(now, Property::LogMatching, server, entries.last(duplicate));
        self.report(violation, &evidence, &[], cause);
    }

    /// Two servers never commit different entries at one index. `log` is the support for this server's log.
    fn check_state_machine_safety(
        &mut self,
        entries: &Entries,
        old: &State,
        now: &StateAt,
        log: Support,
    ) {
        let state = &now.state;
        let last_index = entries.last(state.log);
        let commit = state.commit.max(state.applied).min(last_index);
        let old_commit = old.commit.max(old.applied).min(last_index);
        if commit <= old_commit && state.log == old.log {
            return;
        }
        let Some(entry) = entries.at(state.log, commit) else { return };

        self.mark_checked(Property::StateMachineSafety);
        let already_committed = commit.min(Index(self.committed.len() as u64));
        if already_committed > Index(0)
            && let Some(index) =
                entries.first_conflict(self.committed_at(already_committed).entry, entry)
        {
            self.report_conflicting_commit(entries, now, log, index);
            return;
        }

        // This server is the first to commit the remaining entries.
        for index in already_committed.0 + 1..=commit.0 {
            if let Some(entry) = entries.at(state.log, Index(index)) {
                self.committed.push(Committed {
                    entry,
                    term: state.term,
                    record: now.record,
                    server: now.server,
                    log,
                });
            }
        }
    }

    fn committed_at(&self, index: Index) -> Committed {
        self.committed[index.0 as usize - 1]
    }

    /// Reports that a server commits another entry at this index than the first server did.
    fn report_conflicting_commit(
        &mut self,
        entries: &Entries,
        now: &StateAt,
        log: Support,
        index: Index,
    ) {
        let first = self.committed_at(index);
        let theirs = entry_fact(entries, first.entry, index);
        let ours = entry_fact(entries, now.state.log, index);

        // A line that also lists the log is quoted for its entry.
        let first_fact =
            if first.log.record == first.record { theirs } else { Fact::Commits(index) };
        let second_fact = if log.record == now.record { ours } else { Fact::Commits(index) };
        let evidence = [Some((first.record, first_fact)), Some((now.record, second_fact))];

        let violation = violation_at(now, Property::StateMachineSafety, Some(first.server), index);
        self.report(violation, &evidence, &[(first.log, theirs), (log, ours)], None);
    }

    /// A new leader has every entry that was committed in an earlier term.
    fn check_leader_completeness(
        &mut self,
        entries: &Entries,
        old: &State,
        now: &StateAt,
        source: Support,
    ) {
        let log = now.state.log;
        let is_new = old.role != RoleKind::Leader || old.term != now.state.term;
        if now.state.role != RoleKind::Leader || !is_new || log == EntryId::EMPTY {
            return;
        }

        let earlier = self.committed.partition_point(|committed| committed.term < now.state.term);
        let Some(last_committed) = self.committed[..earlier].last().copied() else { return };
        self.mark_checked(Property::LeaderCompleteness);

        let index = match entries.first_conflict(log, last_committed.entry) {
            Some(conflict) => conflict,
            None if entries.last(log) < entries.last(last_committed.entry) => {
                entries.last(log).next()
            }
            None => return,
        };

        let lost = self.committed_at(index);
        let term = entries.get(lost.entry).term;

        // An entry that is older than the term of its commit suggests a commit by counting replicas (§5.4.2).
        let cause = if term < lost.term { Cause::CountedOldTerm } else { Cause::StaleCandidate };
        let ours = entry_fact(entries, log, index);
        let leader_fact = if source.record == now.record { ours } else { Fact::Leads };
        let evidence = [(lost.record, Fact::Commits(index)), (now.record, leader_fact)].map(Some);
        let sources = [(lost.log, Fact::HasEntry(index, term)), (source, ours)];
        let violation = violation_at(now, Property::LeaderCompleteness, Some(lost.server), index);
        self.report(violation, &evidence, &sources, Some(cause));
    }
}

/// A violation by the server of this moment, in its term. `other` is the second server that is involved.
const fn violation_at(
    now: &StateAt,
    property: Property,
    other: Option<NodeId>,
    index: Index,
) -> Violation {
    Violation { property, server: now.server, other, term: now.state.term, index }
}

/// The entry of a log at this index, as a fact.
fn entry_fact(entries: &Entries, log: EntryId, index: Index) -> Fact {
    match entries.at(log, index) {
        Some(entry) => Fact::HasEntry(index, entries.get(entry).term),
        None => Fact::LacksEntry(index),
    }
}
