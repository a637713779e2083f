//! The event and the line to which a failure goes back.

use crate::report::{Blame, Reply};
use own::Trail;
use raft::{Body, NodeId, Rule, Term};
use sim::{Deviation, MessageKind, Property, Record, Script, Standing, Violation};

/// The events of a run that may explain a failure.
#[derive(Clone, Debug, Default)]
pub(crate) struct Evidence {
    /// The answers in which Raft differs, each with its record and its server.
    deviations: Vec<(u64, NodeId, Deviation)>,
    /// The requests for votes that arrived.
    ballots: Vec<Ballot>,
    /// The crashes, each with its record.
    crashes: Vec<(u64, NodeId)>,
}

#[derive(Clone, Copy, Debug)]
struct Ballot {
    record: u64,
    voter: NodeId,
    candidate: NodeId,
    term: Term,
    /// True for yes; none until the answer has left.
    answer: Option<bool>,
}

/// Voter, candidate, term, and true for yes.
type Answers = Vec<(u8, u8, u64, bool)>;

/// The suspected event: the key of its story, its record, its server, the part that differs, and the rule.
struct Suspect(&'static str, u64, NodeId, &'static str, Rule);

impl Evidence {
    pub(crate) fn add(&mut self, record: &Record) {
        let followed = &record.followed;
        if let Some((server, deviation)) = followed.server.zip(followed.deviation.clone()) {
            self.deviations.push((record.number, server, deviation));
        }
        if let Some(change) = followed.change.as_ref().filter(|it| it.to == Standing::Down) {
            self.crashes.push((record.number, change.server));
        }
        if let Some(asks) = followed
            .message
            .as_ref()
            .filter(|it| matches!(it.body, Body::RequestVoteRequest { .. }))
        {
            self.ballots.push(Ballot {
                record: record.number,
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
            let is_it = |it: &&mut Ballot| {
                (it.voter, it.candidate, it.term, it.answer)
                    == (sent.id.from, sent.id.to, sent.term, None)
            };
            if let Some(ballot) = self.ballots.iter_mut().rfind(is_it) {
                ballot.answer = Some(sent.kind == MessageKind::Vote);
            }
        }
    }

    /// The functions that answered otherwise than Raft, each once, with its line.
    pub(crate) fn differs(&self) -> impl Iterator<Item = (String, u32)> {
        let mut seen = Vec::new();
        self.deviations.iter().filter_map(move |(.., it)| {
            let is_new = !seen.contains(&&it.handler);
            seen.extend(is_new.then_some(&it.handler));
            is_new.then(|| (it.handler.clone(), it.line))
        })
    }

    /// True if Raft differs in more than its timer and its disk, which keep nobody from going on.
    pub(crate) fn has_other_answer(&self) -> bool {
        self.deviations.iter().any(|it| !["election timer", "disk"].contains(&it.2.what))
    }

    /// The first two answers of one voter to different candidates of a term that fit this test.
    fn pair(&self, fits: impl Fn(&Ballot) -> bool) -> Option<[Ballot; 2]> {
        let ballots = || self.ballots.iter().filter(|it| fits(it));
        ballots().find_map(|second| {
            let is_rival = |it: &&Ballot| {
                (it.voter, it.term) == (second.voter, second.term)
                    && it.candidate != second.candidate
                    && it.record < second.record
            };
            Some([*ballots().find(is_rival)?, *second])
        })
    }

    /// The answers of a voter that had two candidates to choose from.
    pub(crate) fn deciding_answers(&self) -> Answers {
        self.pair(|it| it.answer.is_some()).map_or(Vec::new(), |pair| answers(&pair))
    }

    /// The lines that gave those answers.
    pub(crate) fn replies(&self, code: &str, script: &Script) -> Vec<Reply> {
        let reply = |Ballot { record, candidate, answer, .. }| {
            let line = *Trail::of(code, script, record, "answer")?.lines.last()?;
            Some(Reply { record, line, candidate: candidate.number(), is_yes: answer? })
        };
        self.pair(|it| it.answer.is_some()).into_iter().flatten().filter_map(reply).collect()
    }

    /// The event that led to this violation, or to a cluster that is stuck; and the votes that show it.
    pub(crate) fn blame(
        &self,
        violation: Option<Violation>,
        code: &str,
        script: &Script,
    ) -> (Blame, Answers) {
        let of_votes = violation.and_then(|violation| self.of_votes(&violation));
        let is_safety = violation.is_some_and(|it| !it.property.is_of_time());
        let Some((Suspect(key, record, server, what, rule), answers)) =
            of_votes.or_else(|| Some((self.of_deviations(is_safety)?, Vec::new())))
        else {
            return Default::default();
        };
        let Trail { lines, changed, knew } =
            Trail::of(code, script, record, what).unwrap_or_default();
        let line = if what == "disk" {
            let mut lines = code.lines().zip(1..);
            lines
                .find(|(line, _)| line.trim_start().starts_with("memory"))
                .map(|(_, number)| number)
        } else {
            changed.or(lines.last().copied())
        };
        let of_handler = self.deviations.iter().find(|it| it.0 == record).map_or(0, |it| it.2.line);
        let (key, rule) = (key.to_owned(), rule.id().to_owned());
        (
            Blame { key, server: server.number(), line: line.unwrap_or(of_handler), rule, knew },
            answers,
        )
    }

    /// A vote that was given twice, or to the leader that lacks a committed entry.
    fn of_votes(&self, violation: &Violation) -> Option<(Suspect, Answers)> {
        let is_yes = |it: &Ballot| it.answer == Some(true) && it.term == violation.term;
        if violation.property == Property::LeaderCompleteness {
            let is_wrong = |it: &&Ballot| {
                let refuses = |(at, _, raft): &(u64, NodeId, Deviation)| {
                    (*at, raft.what, raft.rule) == (it.record, "answer", Rule::LogNotUpToDate)
                };
                is_yes(it)
                    && it.candidate == violation.server
                    && self.deviations.iter().any(refuses)
            };
            let it = *self.ballots.iter().find(is_wrong)?;
            return Some((
                Suspect("lacks", it.record, it.voter, "answer", Rule::LogNotUpToDate),
                answers(&[it]),
            ));
        }
        if ![Property::ElectionSafety, Property::OneVotePerTerm].contains(&violation.property) {
            return None;
        }
        let pair @ [first, Ballot { record, voter, .. }] = self.pair(is_yes)?;
        let crashed =
            self.crashes.iter().any(|(at, id)| *id == voter && (first.record..record).contains(at));
        let suspect = if crashed && self.deviations.iter().any(|it| it.2.what == "disk") {
            Suspect("forgot", record, voter, "disk", Rule::WaitsForDisk)
        } else {
            Suspect("twice", record, voter, "answer", Rule::VotedForAnother)
        };
        Some((suspect, answers(&pair)))
    }

    /// The last event of the kind in which Raft differed first. Differences that are safe come last: the
    /// timer, a refused vote, and a disk in a run without a crash.
    fn of_deviations(&self, is_safety: bool) -> Option<Suspect> {
        let harm = |it: &Deviation| match it.what {
            "election timer" => 2,
            "disk" if self.crashes.is_empty() || !is_safety => 3,
            "answer" if is_safety && it.rule == Rule::GrantsVote => 2,
            "disk" | "votedFor" => 1,
            _ => 0,
        };
        let first = self.deviations.iter().map(|it| &it.2).min_by_key(|it| harm(it))?;
        let (record, server, it) = self
            .deviations
            .iter()
            .rfind(|it| (it.2.what, it.2.rule) == (first.what, first.rule))?;
        let stories = [
            ("log", Rule::HasEntries, "cuts"),
            ("answer", Rule::RefusesEntries, "unchecked"),
            ("commitIndex", Rule::OldTermNotCounted, "old-term"),
        ];
        let story = stories
            .into_iter()
            .find(|(what, rule, _)| is_safety && (*what, *rule) == (it.what, it.rule));
        Some(Suspect(story.map_or("", |it| it.2), *record, *server, it.what, it.rule))
    }
}

fn answers(ballots: &[Ballot]) -> Answers {
    ballots
        .iter()
        .map(|it| (it.voter.number(), it.candidate.number(), it.term.0, it.answer == Some(true)))
        .collect()
}
