//! Chooses the difference that caused a failure.
//!
//! Many differences are harmless, and a server may have several bugs. So a difference counts only if it
//! is of a kind that can violate the property, in the same term or at the same entry.

use crate::host::difference::{Difference, Part};
use raft::{Body, Index, NodeId, Rule, Term, Timer};
use sim::{Event, MessageKind, Property, Record, RoleKind, Time, Violation, WorldInput};

/// A difference, with its record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Suspect {
    /// The number of the record.
    pub record: u64,
    /// The time of the record.
    pub time: Time,
    /// The difference.
    pub difference: Difference,
}

/// A delivered RequestVote, with its answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ballot {
    /// The record in which it arrived.
    pub record: u64,
    time: Time,
    /// The receiver.
    pub voter: NodeId,
    /// The sender.
    pub candidate: NodeId,
    /// The candidate's term.
    pub term: Term,
    /// True if the vote was granted; none until the reply has been sent.
    pub answer: Option<bool>,
}

/// The events of a run that may explain a failure.
#[derive(Clone, Debug, Default)]
pub(super) struct Evidence {
    pub(super) suspects: Vec<Suspect>,
    /// The timers that have fired, each with its record.
    pub(super) timeouts: Vec<(u64, NodeId, Timer)>,
    ballots: Vec<Ballot>,
    crashes: Vec<(u64, NodeId)>,
}

impl Evidence {
    /// Notes a record with the differences of its event.
    pub(super) fn add(&mut self, record: &Record, differences: Vec<Difference>) {
        for difference in differences {
            self.suspects.push(Suspect { record: record.number, time: record.time, difference });
        }

        if let WorldInput::Event(Event::Timeout(server, timer)) = record.input {
            self.timeouts.push((record.number, server, timer));
        }
        if let Some(change) = record.consequences.role_change
            && change.to == RoleKind::Down
        {
            self.crashes.push((record.number, change.server));
        }
        self.add_ballots(record);
    }

    /// Notes the RequestVote that a record delivers, and the answers that it sends.
    fn add_ballots(&mut self, record: &Record) {
        let consequences = &record.consequences;
        if let Some(request) = &consequences.message
            && consequences.server.is_some()
            && matches!(request.body, Body::RequestVoteRequest { .. })
        {
            self.ballots.push(Ballot {
                record: record.number,
                time: record.time,
                voter: request.to,
                candidate: request.from,
                term: request.term,
                answer: None,
            });
        }

        for reply in &consequences.sent {
            if !matches!(reply.kind, MessageKind::Vote | MessageKind::VoteDenial) {
                continue;
            }

            let mut unanswered = self.ballots.iter_mut().filter(|ballot| ballot.answer.is_none());
            let answered = unanswered.rfind(|ballot| {
                ballot.voter == reply.id.from
                    && ballot.candidate == reply.id.to
                    && ballot.term == reply.term
            });
            if let Some(ballot) = answered {
                ballot.answer = Some(reply.kind == MessageKind::Vote);
            }
        }
    }

    /// The first two ballots that pass `fits` and went to one voter from different candidates of a term.
    pub(super) fn rival_ballots(&self, fits: impl Fn(&Ballot) -> bool) -> Option<[Ballot; 2]> {
        let ballots: Vec<Ballot> = self.ballots.iter().copied().filter(fits).collect();
        for (index, second) in ballots.iter().enumerate() {
            let rival = ballots[..index].iter().find(|first| {
                first.voter == second.voter
                    && first.term == second.term
                    && first.candidate != second.candidate
            });
            if let Some(first) = rival {
                return Some([*first, *second]);
            }
        }
        None
    }

    /// The suspects in which a server did something that Raft forbids, and that pass `fits`.
    fn forbidden(
        &self,
        fits: impl Fn(&Difference) -> bool,
    ) -> impl DoubleEndedIterator<Item = Suspect> {
        self.suspects
            .iter()
            .filter(move |suspect| suspect.difference.is_unsafe && fits(&suspect.difference))
            .copied()
    }

    /// The cause of a violation in this record, and the votes that show it.
    pub(super) fn of_violation(
        &self,
        violation: &Violation,
        record: u64,
    ) -> Option<(Suspect, Vec<Ballot>)> {
        let mistake_in_record = self.mistake_in(record, &[Part::Answer, Part::Log, Part::Commit]);

        // Each property has its own possible causes. They are tried in order, and the first one that was
        // observed is blamed.
        let suspect = match violation.property {
            Property::ElectionSafety | Property::OneVotePerTerm => {
                return self.of_election(violation);
            }
            Property::MonotonicTerm => self.mistake_in(record, &[Part::Term])?,
            Property::MonotonicCommit => self.mistake_in(record, &[Part::Commit])?,
            Property::LeaderAppendOnly => mistake_in_record?,
            Property::LeaderCompleteness => self
                .early_commit(violation.index)
                .or_else(|| self.election_mistake(violation))
                .or_else(|| self.entry_mistake(violation))?,
            Property::CommitDurability | Property::WriteDurability => self
                .first_unpersisted_entry()
                .or(mistake_in_record)
                .or_else(|| self.entry_mistake(violation))?,
            Property::LogMatching | Property::StateMachineSafety | Property::IndexesInOrder => {
                mistake_in_record.or_else(|| self.entry_mistake(violation))?
            }
            Property::LeaderLiveness
            | Property::ReplicationLiveness
            | Property::LinearizableReads
            | Property::ExactlyOnce => return None,
        };

        let cause = self.origin(suspect, violation.index);
        let ballots = self.ballots.iter().filter(|ballot| ballot.record == cause.record);
        Some((cause, ballots.copied().collect()))
    }

    /// The cause of two leaders or two votes in one term, with the two votes if there are such.
    fn of_election(&self, violation: &Violation) -> Option<(Suspect, Vec<Ballot>)> {
        if let Some(found) = self.second_vote(violation) {
            return Some(found);
        }
        Some((self.election_mistake(violation)?, Vec::new()))
    }

    /// The first mistake of this record in one of these parts.
    fn mistake_in(&self, record: u64, parts: &[Part]) -> Option<Suspect> {
        self.forbidden(|difference| parts.contains(&difference.part))
            .find(|suspect| suspect.record == record)
    }

    /// The first commit of the entry at this index that was not safe.
    fn early_commit(&self, index: Index) -> Option<Suspect> {
        self.forbidden(|difference| difference.part == Part::Commit && affects(difference, index))
            .next()
    }

    /// The first change of a log that is not on disk.
    fn first_unpersisted_entry(&self) -> Option<Suspect> {
        self.forbidden(|difference| difference.part == Part::Disk("log")).next()
    }

    /// A vote that a crash before this record removed from the memory of this server.
    fn forgotten_vote(&self, server: NodeId, term: Term, before: u64) -> Option<Suspect> {
        let mut volatile_votes = self.forbidden(|difference| {
            let is_vote_or_term = matches!(difference.part, Part::Disk(field) if field != "log");
            is_vote_or_term && difference.server == server && difference.term == term
        });
        let vote = volatile_votes.next()?;

        let has_crashed = self
            .crashes
            .iter()
            .any(|(record, id)| *id == server && (vote.record..before).contains(record));
        if has_crashed { Some(vote) } else { None }
    }

    /// A voter that granted two candidates in the term of the violation.
    fn second_vote(&self, violation: &Violation) -> Option<(Suspect, Vec<Ballot>)> {
        let pair = self
            .rival_ballots(|ballot| ballot.answer == Some(true) && ballot.term == violation.term)?;
        let Ballot { record, time, voter, term, .. } = pair[1];

        let difference = if let Some(lost) = self.forgotten_vote(voter, term, record) {
            lost.difference
        } else {
            let is_wrong_vote = |difference: &Difference| {
                matches!(difference.rule, Rule::GrantsVote | Rule::VotedForAnother)
                    && difference.server == voter
                    && difference.term == term
            };
            let found = self.forbidden(is_wrong_vote).next()?.difference;

            // The mistake may be an earlier vote that was not recorded. It is reported as the second one, where it
            // shows.
            let fired = found.fired.filter(|fired| fired.rule() == Rule::VotedForAnother);
            Difference { part: Part::Answer, rule: Rule::VotedForAnother, fired, ..found }
        };
        Some((Suspect { record, time, difference }, pair.into()))
    }

    /// A mistake in the election that the violation is about.
    fn election_mistake(&self, violation: &Violation) -> Option<Suspect> {
        let mut mistakes = self.forbidden(|difference| spoils_election(difference, violation));
        if let Some(cause) = mistakes.next() {
            return Some(self.origin(cause, Index::ZERO));
        }
        if violation.property == Property::LeaderCompleteness {
            return None;
        }

        involved_servers(violation)
            .find_map(|server| self.forgotten_vote(server, violation.term, u64::MAX))
    }

    /// The last mistake with the entry of the violation, unless several kinds of mistake touched it.
    fn entry_mistake(&self, violation: &Violation) -> Option<Suspect> {
        let mut mistakes = self.forbidden(|difference| harms_entry(difference, violation));
        if let Some(last) = mistakes.next_back() {
            let is_only_kind =
                mistakes.all(|suspect| suspect.difference.rule == last.difference.rule);
            return if is_only_kind { Some(last) } else { None };
        }

        // The receiver may have been right, and misled by a request.
        self.forbidden(|difference| {
            is_wrong_append_request(difference) && difference.term == violation.term
        })
        .next_back()
    }

    /// The earlier mistake that misled the suspect, or the suspect itself.
    fn origin(&self, suspect: Suspect, index: Index) -> Suspect {
        let mut causes = self.forbidden(|cause| leads_to(cause, &suspect.difference, index));
        causes.find(|cause| cause.record <= suspect.record).unwrap_or(suspect)
    }
}

/// True if a difference concerns the entry at this index.
fn affects(difference: &Difference, index: Index) -> bool {
    index > difference.affects_after && index <= difference.affects_through
}

/// The server that violates a property, and the first leader if there are two.
fn involved_servers(violation: &Violation) -> impl Iterator<Item = NodeId> {
    let rival = if violation.property == Property::ElectionSafety { violation.other } else { None };
    std::iter::once(violation.server).chain(rival)
}

/// True if a difference can have given the election of a violation its wrong result.
fn spoils_election(difference: &Difference, violation: &Violation) -> bool {
    let Difference { part, rule, .. } = *difference;
    if difference.term != violation.term {
        return false;
    }

    let is_by_involved = involved_servers(violation).any(|server| server == difference.server);
    let is_reply_to_involved = difference.handler == "requestVote"
        && involved_servers(violation).any(|server| Some(server) == difference.peer);
    let changes_vote_or_term = matches!(part, Part::Vote | Part::Term);

    if violation.property == Property::OneVotePerTerm {
        let is_wrong_grant =
            part == Part::Answer && matches!(rule, Rule::VotedForAnother | Rule::StaleRequest);

        // Accepting a stale AppendEntries also breaks `StaleRequest`, but is no vote.
        let is_about_entries = difference.affects_through != Index::ZERO;
        return is_by_involved && (changes_vote_or_term || is_wrong_grant) && !is_about_entries;
    }

    // A server that has not won must not lead, whichever property that violates.
    if part == Part::Role {
        return is_by_involved;
    }
    if part == Part::Votes {
        return is_by_involved && difference.leads;
    }

    if violation.property == Property::LeaderCompleteness {
        let concerns_winner = (part == Part::Answer && is_reply_to_involved)
            || (part == Part::Request && is_by_involved);
        return concerns_winner && rule == Rule::LogNotUpToDate;
    }

    // Election Safety remains: a wrong term or vote, by one of the two leaders or in a reply to one.
    (changes_vote_or_term || rule == Rule::VotedForAnother)
        && (is_by_involved || is_reply_to_involved)
}

/// True if a difference can have damaged the entry of a violation.
fn harms_entry(difference: &Difference, violation: &Violation) -> bool {
    // A wrong `matchIndex` does harm only through a wrong commit.
    if !affects(difference, violation.index) || difference.part == Part::MatchIndex {
        return false;
    }

    let is_about_one_log =
        matches!(violation.property, Property::LogMatching | Property::IndexesInOrder);
    let changes_that_log = difference.server == violation.server && difference.part != Part::Commit;
    !is_about_one_log || changes_that_log
}

/// True for an AppendEntries whose sender does not lead, or that misdescribes its log.
fn is_wrong_append_request(difference: &Difference) -> bool {
    difference.part == Part::Sender
        || (difference.part == Part::Request && difference.rule != Rule::LogNotUpToDate)
}

/// True if one mistake can have caused another. `index` is that of the violation.
fn leads_to(cause: &Difference, effect: &Difference, index: Index) -> bool {
    if cause.term != effect.term {
        return false;
    }

    let is_same_server = cause.server == effect.server;
    let is_by_sender = Some(cause.server) == effect.peer;
    match (cause.part, effect.part) {
        (Part::MatchIndex, Part::Commit) => {
            is_same_server && effect.rule == Rule::Commits && affects(cause, index)
        }
        (Part::Votes, Part::Role) => is_same_server && effect.rule != Rule::RevertsToFollower,
        // The request has misdescribed the sender's log, which can corrupt the receiver's.
        (Part::Request, Part::Log) => is_by_sender && cause.rule == Rule::RejectsEntries,
        // The receiver has handled AppendEntries from a server that does not lead the term.
        (Part::Sender, Part::Log | Part::Commit | Part::Answer) => {
            is_by_sender && effect.handler == "appendEntries"
        }
        _ => false,
    }
}
