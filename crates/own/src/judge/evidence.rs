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

fn affects(difference: &Difference, index: Index) -> bool {
    difference.entries.0 < index && index <= difference.entries.1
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

        if let Some(change) = followed.change.filter(|change| change.to == RoleKind::Down) {
            self.crashes.push((record, change.server));
        }

        if let Some(request) = followed.message.as_ref()
            && followed.server.is_some()
            && matches!(request.body, Body::RequestVoteRequest { .. })
        {
            self.ballots.push(Ballot {
                record,
                time,
                voter: request.to,
                candidate: request.from,
                term: request.term,
                answer: None,
            });
        }

        let replies = followed
            .sent
            .iter()
            .filter(|sent| matches!(sent.kind, MessageKind::Vote | MessageKind::VoteDenial));
        for sent in replies {
            let is_answered = |ballot: &&mut Ballot| {
                ballot.voter == sent.id.from
                    && ballot.candidate == sent.id.to
                    && ballot.term == sent.term
                    && ballot.answer.is_none()
            };
            if let Some(ballot) = self.ballots.iter_mut().rfind(is_answered) {
                ballot.answer = Some(sent.kind == MessageKind::Vote);
            }
        }
    }

    /// The first two ballots that pass `fits` and went to one voter from different candidates of a term.
    pub(super) fn pair(&self, fits: impl Fn(&Ballot) -> bool) -> Option<[Ballot; 2]> {
        let ballots = || self.ballots.iter().filter(|ballot| fits(ballot));
        ballots().find_map(|second| {
            let is_rival = |ballot: &&Ballot| {
                (ballot.voter, ballot.term) == (second.voter, second.term)
                    && ballot.candidate != second.candidate
            };
            Some([
                *ballots().take_while(|ballot| ballot.record < second.record).find(is_rival)?,
                *second,
            ])
        })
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
        let in_this_record = |parts: &[Part]| {
            self.forbidden(|difference| parts.contains(&difference.part))
                .find(|suspect| suspect.record == record)
        };
        let direct = in_this_record(&[Part::Answer, Part::Log, Part::Commit]);

        let suspect = match violation.property {
            Property::ElectionSafety | Property::OneVotePerTerm => {
                return self
                    .second_vote(violation)
                    .or_else(|| Some((self.election_mistake(violation)?, Vec::new())));
            }
            Property::TermNeverFalls => in_this_record(&[Part::Term]),
            Property::CommitNeverFalls => in_this_record(&[Part::Commit]),
            Property::LeaderAppendOnly => direct,
            Property::LeaderCompleteness => {
                let mut early = self.forbidden(|difference| {
                    difference.part == Part::Commit && affects(difference, violation.index)
                });
                early
                    .next()
                    .or_else(|| self.election_mistake(violation))
                    .or_else(|| self.entry_mistake(violation))
            }
            Property::CommittedIsKept | Property::AcknowledgedIsKept => {
                let volatile =
                    self.forbidden(|difference| difference.part == Part::Disk("log")).next();
                volatile.or(direct).or_else(|| self.entry_mistake(violation))
            }
            Property::LogMatching | Property::StateMachineSafety | Property::IndexesInOrder => {
                direct.or_else(|| self.entry_mistake(violation))
            }
            Property::LeaderInTime
            | Property::AgreementInTime
            | Property::ReadsAreCurrent
            | Property::AppliedOnce => None,
        };

        let suspect = self.origin(suspect?, violation.index);
        Some((
            suspect,
            self.ballots.iter().filter(|ballot| ballot.record == suspect.record).copied().collect(),
        ))
    }

    /// A vote that a crash removed from the memory of this server.
    fn forgotten_vote(&self, server: NodeId, term: Term, before: u64) -> Option<Suspect> {
        let is_vote = |difference: &Difference| matches!(difference.part, Part::Disk(field) if field != "log");
        let lost = self
            .forbidden(|difference| {
                is_vote(difference) && (difference.server, difference.term) == (server, term)
            })
            .next()?;

        self.crashes
            .iter()
            .any(|(at, id)| *id == server && (lost.record..before).contains(at))
            .then_some(lost)
    }

    /// A voter that granted two candidates in the term of the violation.
    fn second_vote(&self, violation: &Violation) -> Option<(Suspect, Vec<Ballot>)> {
        let pair =
            self.pair(|ballot| ballot.answer == Some(true) && ballot.term == violation.term)?;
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
            let fired = found.fired.filter(|fired| fired.rule() == Rule::VotedForAnother);
            Difference { part: Part::Answer, rule: Rule::VotedForAnother, fired, ..found }
        };
        Some((Suspect { record, time, difference }, pair.into()))
    }

    /// A mistake in the election that the violation is about.
    fn election_mistake(&self, violation: &Violation) -> Option<Suspect> {
        let Violation { property, server, other, term, .. } = *violation;
        let is_involved =
            |id| id == server || property == Property::ElectionSafety && Some(id) == other;
        let answers_involved = |difference: &Difference| {
            difference.handler == "requestVote" && difference.peer.is_some_and(is_involved)
        };

        let mut causes = self.forbidden(|difference| {
            difference.term == term
                && match (property, difference.part, difference.rule) {
                    (Property::OneVotePerTerm, Part::Vote | Part::Term, _)
                    | (
                        Property::OneVotePerTerm,
                        Part::Answer,
                        Rule::VotedForAnother | Rule::StaleRequest,
                    ) => difference.server == server && difference.entries.1 == Index::ZERO,
                    (Property::OneVotePerTerm, ..) => false,
                    (Property::LeaderCompleteness, Part::Answer, Rule::LogNotUpToDate) => {
                        answers_involved(difference)
                    }
                    (Property::LeaderCompleteness, Part::Request, Rule::LogNotUpToDate)
                    | (_, Part::Role, _) => is_involved(difference.server),
                    (_, Part::Votes, _) => difference.leads && is_involved(difference.server),
                    (Property::ElectionSafety, Part::Vote | Part::Term, _)
                    | (Property::ElectionSafety, _, Rule::VotedForAnother) => {
                        is_involved(difference.server) || answers_involved(difference)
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
        voters.filter(|id| is_involved(*id)).find_map(|id| self.forgotten_vote(id, term, u64::MAX))
    }

    /// The last mistake with the entry of the violation, unless several kinds of mistake touched it.
    fn entry_mistake(&self, violation: &Violation) -> Option<Suspect> {
        let is_local =
            matches!(violation.property, Property::LogMatching | Property::IndexesInOrder);
        let fits = |difference: &Difference| {
            // A wrong `matchIndex` does harm only through a wrong commit.
            affects(difference, violation.index)
                && difference.part != Part::MatchIndex
                && !(is_local
                    && (difference.server != violation.server || difference.part == Part::Commit))
        };

        let Some(last) = self.forbidden(fits).next_back() else {
            let misleads = |difference: &Difference| {
                difference.part == Part::Sender
                    || difference.part == Part::Request && difference.rule != Rule::LogNotUpToDate
            };
            return self
                .forbidden(|difference| misleads(difference) && difference.term == violation.term)
                .next_back();
        };

        self.forbidden(fits)
            .all(|suspect| suspect.difference.rule == last.difference.rule)
            .then_some(last)
    }

    /// The earlier mistake that misled the suspect, or the suspect itself.
    fn origin(&self, suspect: Suspect, index: Index) -> Suspect {
        let effect = suspect.difference;
        let mut earlier = self.forbidden(|cause| {
            cause.term == effect.term
                && match (effect.part, cause.part) {
                    (Part::Commit, Part::MatchIndex) => {
                        effect.rule == Rule::Commits
                            && cause.server == effect.server
                            && affects(cause, index)
                    }
                    (Part::Role, Part::Votes) => {
                        effect.rule != Rule::RevertsToFollower && cause.server == effect.server
                    }
                    (Part::Log, Part::Request) => {
                        cause.rule == Rule::RefusesEntries && Some(cause.server) == effect.peer
                    }
                    (Part::Log | Part::Commit | Part::Answer, Part::Sender) => {
                        effect.handler == "appendEntries" && Some(cause.server) == effect.peer
                    }
                    _ => false,
                }
        });

        earlier.find(|cause| cause.record <= suspect.record).unwrap_or(suspect)
    }
}
