//! Chooses the difference that caused a failure.
//!
//! Many differences are harmless, and a server may have several bugs. So a difference counts only if it
//! is of a kind that can violate the property, in the same term or at the same entry.

use crate::host::difference::{Difference, Part};
use raft::{Body, Index, NodeId, Rule, Term, Timer};
use sim::{Action, Event, MessageKind, Property, Record, RoleKind, Time, Violation};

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

/// A request for a vote that arrived.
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

fn affects(it: &Difference, index: Index) -> bool {
    it.entries.0 < index && index <= it.entries.1
}

impl Evidence {
    pub(super) fn add(&mut self, record: &Record, differences: Vec<Difference>) {
        if let Action::Event(Event::Timeout(server, timer)) = record.action {
            self.timeouts.push((record.number, server, timer));
        }
        let Record { number: record, time, ref followed, .. } = *record;
        self.suspects.extend(differences.into_iter().map(|difference| Suspect {
            record,
            time,
            difference,
        }));
        if let Some(change) = followed.change.filter(|it| it.to == RoleKind::Down) {
            self.crashes.push((record, change.server));
        }
        if let Some(asks) = followed.message.as_ref()
            && followed.server.is_some()
            && matches!(asks.body, Body::RequestVoteRequest { .. })
        {
            self.ballots.push(Ballot {
                record,
                time,
                voter: asks.to,
                candidate: asks.from,
                term: asks.term,
                answer: None,
            });
        }
        for sent in followed
            .sent
            .iter()
            .filter(|it| matches!(it.kind, MessageKind::Vote | MessageKind::VoteDenial))
        {
            let open = (sent.id.from, sent.id.to, sent.term, None);
            if let Some(ballot) = self
                .ballots
                .iter_mut()
                .rfind(|it| (it.voter, it.candidate, it.term, it.answer) == open)
            {
                ballot.answer = Some(sent.kind == MessageKind::Vote);
            }
        }
    }

    /// The first two answers of one voter to different candidates of a term that pass this test.
    pub(super) fn pair(&self, fits: impl Fn(&Ballot) -> bool) -> Option<[Ballot; 2]> {
        let ballots = || self.ballots.iter().filter(|it| fits(it));
        ballots().find_map(|second| {
            let is_rival = |it: &&Ballot| {
                (it.voter, it.term) == (second.voter, second.term)
                    && it.candidate != second.candidate
            };
            Some([*ballots().take_while(|it| it.record < second.record).find(is_rival)?, *second])
        })
    }

    fn forbidden(
        &self,
        fits: impl Fn(&Difference) -> bool,
    ) -> impl DoubleEndedIterator<Item = Suspect> {
        self.suspects
            .iter()
            .filter(move |it| it.difference.is_unsafe && fits(&it.difference))
            .copied()
    }

    /// The cause of a violation in this record, and the votes that show it.
    pub(super) fn of_violation(
        &self,
        violation: &Violation,
        record: u64,
    ) -> Option<(Suspect, Vec<Ballot>)> {
        let now = |parts: &[Part]| {
            self.forbidden(|it| parts.contains(&it.part)).find(|it| it.record == record)
        };
        let direct = now(&[Part::Answer, Part::Log, Part::Commit]);
        let suspect = match violation.property {
            Property::ElectionSafety | Property::OneVotePerTerm => {
                return self
                    .second_vote(violation)
                    .or_else(|| Some((self.election(violation)?, Vec::new())));
            }
            Property::TermNeverFalls => now(&[Part::Term]),
            Property::CommitNeverFalls => now(&[Part::Commit]),
            Property::LeaderAppendOnly => direct,
            Property::LeaderCompleteness => {
                let mut early =
                    self.forbidden(|it| it.part == Part::Commit && affects(it, violation.index));
                early.next().or_else(|| self.election(violation)).or_else(|| self.entry(violation))
            }
            Property::CommittedIsKept | Property::AcknowledgedIsKept => {
                let volatile = self.forbidden(|it| it.part == Part::Disk("log")).next();
                volatile.or(direct).or_else(|| self.entry(violation))
            }
            Property::LogMatching | Property::StateMachineSafety | Property::IndexesInOrder => {
                direct.or_else(|| self.entry(violation))
            }
            Property::LeaderInTime
            | Property::AgreementInTime
            | Property::ReadsAreCurrent
            | Property::AppliedOnce => None,
        };
        let suspect = self.origin(suspect?, violation.index);
        Some((
            suspect,
            self.ballots.iter().filter(|it| it.record == suspect.record).copied().collect(),
        ))
    }

    /// A vote that a crash removed from the memory of this server.
    fn forgotten(&self, server: NodeId, term: Term, before: u64) -> Option<Suspect> {
        let is_vote = |it: &Difference| matches!(it.part, Part::Disk(field) if field != "log");
        let lost =
            self.forbidden(|it| is_vote(it) && (it.server, it.term) == (server, term)).next()?;
        self.crashes
            .iter()
            .any(|(at, id)| *id == server && (lost.record..before).contains(at))
            .then_some(lost)
    }

    /// A voter that granted two candidates in the term of the violation.
    fn second_vote(&self, violation: &Violation) -> Option<(Suspect, Vec<Ballot>)> {
        let pair = self.pair(|it| it.answer == Some(true) && it.term == violation.term)?;
        let Ballot { record, time, voter, term, .. } = pair[1];
        let difference =
            self.forgotten(voter, term, record).map(|it| it.difference).or_else(|| {
                let is_it =
                    |it: &Difference| matches!(it.rule, Rule::GrantsVote | Rule::VotedForAnother);
                let found = self
                    .forbidden(|it| is_it(it) && (it.server, it.term) == (voter, term))
                    .next()?
                    .difference;
                let fired = found.fired.filter(|it| it.rule() == Rule::VotedForAnother);
                Some(Difference { part: Part::Answer, rule: Rule::VotedForAnother, fired, ..found })
            })?;
        Some((Suspect { record, time, difference }, pair.into()))
    }

    /// A mistake in the election that the violation is about.
    fn election(&self, violation: &Violation) -> Option<Suspect> {
        let Violation { property, server, other, term, .. } = *violation;
        let is_involved =
            |id| id == server || property == Property::ElectionSafety && Some(id) == other;
        let is_for_it =
            |it: &Difference| it.handler == "requestVote" && it.peer.is_some_and(is_involved);
        let mut causes = self.forbidden(|it| {
            it.term == term
                && match (property, it.part, it.rule) {
                    (Property::OneVotePerTerm, Part::Vote | Part::Term, _)
                    | (
                        Property::OneVotePerTerm,
                        Part::Answer,
                        Rule::VotedForAnother | Rule::StaleRequest,
                    ) => it.server == server && it.entries.1 == Index::ZERO,
                    (Property::OneVotePerTerm, ..) => false,
                    (Property::LeaderCompleteness, Part::Answer, Rule::LogNotUpToDate) => {
                        is_for_it(it)
                    }
                    (Property::LeaderCompleteness, Part::Request, Rule::LogNotUpToDate)
                    | (_, Part::Role, _) => is_involved(it.server),
                    (_, Part::Votes, _) => it.leads && is_involved(it.server),
                    (Property::ElectionSafety, Part::Vote | Part::Term, _)
                    | (Property::ElectionSafety, _, Rule::VotedForAnother) => {
                        is_involved(it.server) || is_for_it(it)
                    }
                    _ => false,
                }
        });
        if let Some(cause) = causes.next() {
            return Some(self.origin(cause, Index::ZERO));
        }
        if property == Property::LeaderCompleteness {
            return None;
        }
        let voters = [Some(server), other].into_iter().flatten();
        voters.filter(|id| is_involved(*id)).find_map(|id| self.forgotten(id, term, u64::MAX))
    }

    /// The last mistake with the entry of the violation, unless several kinds of mistake touched it.
    fn entry(&self, violation: &Violation) -> Option<Suspect> {
        let is_local =
            matches!(violation.property, Property::LogMatching | Property::IndexesInOrder);
        let fits = |it: &Difference| {
            // A wrong `matchIndex` does harm only through a wrong commit.
            affects(it, violation.index)
                && it.part != Part::MatchIndex
                && !(is_local && (it.server != violation.server || it.part == Part::Commit))
        };
        let Some(last) = self.forbidden(fits).next_back() else {
            let misleads = |it: &Difference| {
                it.part == Part::Sender
                    || it.part == Part::Request && it.rule != Rule::LogNotUpToDate
            };
            return self.forbidden(|it| misleads(it) && it.term == violation.term).next_back();
        };
        self.forbidden(fits).all(|it| it.difference.rule == last.difference.rule).then_some(last)
    }

    /// The earlier mistake that misled the suspect, or the suspect itself.
    fn origin(&self, suspect: Suspect, index: Index) -> Suspect {
        let effect = suspect.difference;
        let mut earlier = self.forbidden(|it| {
            it.term == effect.term
                && match (effect.part, it.part) {
                    (Part::Commit, Part::MatchIndex) => {
                        effect.rule == Rule::Commits
                            && it.server == effect.server
                            && affects(it, index)
                    }
                    (Part::Role, Part::Votes) => {
                        effect.rule != Rule::RevertsToFollower && it.server == effect.server
                    }
                    (Part::Log, Part::Request) => {
                        it.rule == Rule::RefusesEntries && Some(it.server) == effect.peer
                    }
                    (Part::Log | Part::Commit | Part::Answer, Part::Sender) => {
                        effect.handler == "appendEntries" && Some(it.server) == effect.peer
                    }
                    _ => false,
                }
        });
        earlier.find(|it| it.record <= suspect.record).unwrap_or(suspect)
    }
}
