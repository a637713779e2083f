//! The diagnosis of an imported log, in sentences: its final state and its leaderless periods.

use super::quote::{Quoted, named, noun, when};
use crate::clock::span;
use raft::NodeId;
use scenario::{Language, lessons, say};
use sim::Span;
use trace::Trace;
use trace::internal::{Details, Finding, Opening, Outage, Status, Symptom};

/// The diagnosis of one cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Diagnosis {
    /// The state at the end of the log, in one to three sentences.
    pub status: String,
    /// True if the cluster has no leader at the end.
    pub is_leaderless: bool,
    /// The leaderless periods. Similar ones are listed once.
    pub periods: Vec<Period>,
    /// The sentence about the periods that are not listed.
    pub omitted: Option<String>,
}

/// A period without a leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Period {
    /// The start, the end and the number of elections.
    pub title: String,
    /// The events, each with one line.
    pub findings: Vec<Quoted>,
    /// The name and the title of a related lesson.
    pub lesson: (&'static str, String),
    /// Sentences about the symptoms that are not listed, and about earlier periods with the same symptoms.
    pub notes: Vec<String>,
}

/// The most periods that are listed, and the most events of each.
const MAX_PERIODS: usize = 4;
const MAX_FINDINGS: usize = 8;
/// The most recent periods that are compared. The page does this for every frame.
const MAX_COMPARED: usize = 2_000;

impl Diagnosis {
    /// Describes a cluster, and summarizes repetition.
    #[must_use]
    pub fn of(trace: &Trace, language: Language) -> Self {
        // The first election of a cluster is no outage, unless it had problems.
        let is_plain = |it: &Outage| {
            it.previous.is_none()
                && it.end.is_some()
                && it.elections <= 1
                && findings(it).next().is_none()
        };
        let all = trace.outages();
        let all = &all[usize::from(all.first().is_some_and(is_plain))..];
        // The latest period of each kind, with the number of periods of that kind.
        let mut kinds: Vec<(&Outage, usize)> = Vec::new();
        for outage in all.iter().rev().take(MAX_COMPARED) {
            match kinds.iter_mut().find(|(known, _)| are_alike(known, outage)) {
                Some((_, count)) => *count += 1,
                None => kinds.extend((kinds.len() < MAX_PERIODS).then_some((outage, 1))),
            }
        }
        // The longest period is always listed.
        let longest = all.iter().rev().take(MAX_COMPARED).max_by_key(|it| length(it));
        if let Some(longest) =
            longest.filter(|it| kinds.iter().all(|(known, _)| !are_alike(known, it)))
        {
            kinds.push((longest, 1));
        }
        let omitted = all.len() - kinds.iter().map(|(_, count)| count).sum::<usize>();
        let period = |(outage, count): (&Outage, usize)| {
            let mut period = Period::of(trace, outage, MAX_FINDINGS, language);
            period
                .notes
                .extend((1 < count).then(|| say!(language, "outage-repeats", count = count)));
            period
        };
        Self {
            status: status(trace, language),
            is_leaderless: trace.status() == Status::NoLeader,
            periods: kinds.into_iter().map(period).collect(),
            omitted: (0 < omitted).then(|| say!(language, "outage-omitted", count = omitted)),
        }
    }

    /// Describes a cluster with each of its recent periods, the latest first.
    #[must_use]
    pub fn complete(trace: &Trace, language: Language) -> Self {
        let recent = trace.outages().iter().rev().take(MAX_COMPARED);
        let omitted = trace.outages().len() - recent.len();
        Self {
            periods: recent.map(|it| Period::of(trace, it, usize::MAX, language)).collect(),
            omitted: (0 < omitted).then(|| say!(language, "outage-omitted", count = omitted)),
            ..Self::of(trace, language)
        }
    }
}

/// The findings that are worth a sentence.
pub fn findings(outage: &Outage) -> impl Iterator<Item = &Finding> + Clone {
    outage.findings.iter().filter(|it| {
        let has_reason = |other: &Finding| {
            let is_reason = (Symptom::RejectedLog..Symptom::Rejected).contains(&other.symptom);
            is_reason && other.server == it.server && other.peer.is_none()
        };
        let is_deposed = it.server == Some(outage.server) && outage.opening == Opening::SteppedDown;
        match it.symptom {
            Symptom::Answered
            | Symptom::LostLeader
            | Symptom::Reachable
            | Symptom::Start
            | Symptom::Deleted => false,
            // The last request of an election may be unanswered because it was not needed.
            Symptom::Asked => 1 < it.count,
            Symptom::Unreachable => !it.is_over || outage.end.is_some(),
            // Every follower sees a higher term in every election.
            Symptom::HigherVote | Symptom::HigherTerm => is_deposed || 1 < it.count,
            // Kafka reports each rejection twice, once with its reason.
            Symptom::Rejected => !outage.findings.iter().any(has_reason),
            Symptom::LostQuorum
            | Symptom::NotMember
            | Symptom::Transfer
            | Symptom::Stop
            | Symptom::RejectedLog
            | Symptom::RejectedVoted
            | Symptom::RejectedLeader
            | Symptom::RejectedMember
            | Symptom::Denied => true,
        }
    })
}

/// The length of a period that has ended.
fn length(outage: &Outage) -> Option<Span> {
    outage.end.map(|(end, _)| end.time.since(outage.start.time))
}

fn are_alike(one: &Outage, other: &Outage) -> bool {
    let covers = |one: &Outage, other: &Outage| {
        findings(one).all(|it| {
            findings(other).any(|other| (it.symptom, &it.peer) == (other.symptom, &other.peer))
        })
    };
    let scale = |it: &Outage| length(it).map(|span| (span.0 / 1_000_000).max(1).ilog10());
    let kind = |it: &Outage| (scale(it), it.is_partial, it.has_gap, 1 < it.elections);
    kind(one) == kind(other) && covers(one, other) && covers(other, one)
}

fn status(trace: &Trace, language: Language) -> String {
    let open = trace.outages().last().filter(|it| it.end.is_none());
    let status = trace.status();
    let mut lines = Vec::from([match (status, open) {
        (Status::Leader(place), _) => {
            let leader = &trace.leaders()[place];
            let (server, line) = (
                noun(&leader.server, language),
                trace.moment(leader.record).map_or(0, |it| it.line),
            );
            let time = when(trace, line, language);
            match leader.term {
                Some(term) => {
                    say!(language, "log-status-leader", server = server, term = term, time = time)
                }
                None => say!(language, "log-status-leader-no-term", server = server, time = time),
            }
        }
        (Status::NoLeader, Some(open)) => {
            say!(language, "log-status-none", time = when(trace, open.start.line, language))
        }
        (Status::Unknown, Some(open)) => {
            say!(language, "log-status-unknown", time = when(trace, open.start.line, language))
        }
        (Status::NoLeader | Status::Unknown, None) => say!(language, "log-no-leader").to_owned(),
    }]);
    if let Some(open) = open {
        if open.is_partial {
            let (server, time) =
                (named(trace, open.server, language), when(trace, open.start.line, language));
            lines.push(say!(language, "log-status-partial", server = server, time = time));
        }
        let cause = cause(trace, open, language);
        if cause.is_none() && status == Status::NoLeader && open.elections == 1 {
            lines.push(say!(language, "log-status-electing").to_owned());
        }
        lines.extend(cause);
        if let ([(_, server)], Status::NoLeader) = (trace.servers(), status) {
            lines.push(say!(language, "log-status-one-server", server = noun(server, language)));
        }
    }
    lines.join(" ")
}

/// The most telling sentence about a period.
fn cause(trace: &Trace, outage: &Outage, language: Language) -> Option<String> {
    let first = findings(outage).min_by_key(|it| (it.symptom, it.quote != outage.shown_by));
    let is_stated = first.is_some_and(|it| it.symptom <= Symptom::NotMember);
    let missing = |(id, _): &(NodeId, String)| {
        let (silent, voters) = silent_voters(outage, *id);
        let (server, peers) = (
            named(trace, *id, language),
            silent.iter().map(|it| noun(it, language)).collect::<Vec<_>>().join(", "),
        );
        (1 < voters && voters - silent.len() <= voters / 2).then(|| {
            say!(language, "finding-no-quorum", server = server, peers = peers, voters = voters)
        })
    };
    let quorum = trace.servers().iter().filter(|_| !is_stated).find_map(missing);
    // The lasting symptoms explain more than the event that ended the last leadership.
    let is_old =
        |it: &Finding| it.quote.time + Span::ms(30_000) < outage.start.time && it.count == 1;
    let lasting = findings(outage).filter(|it| Symptom::Unreachable <= it.symptom && !is_stated);
    let first = lasting.min_by_key(|it| (is_old(it), it.symptom)).or(first);
    quorum.or_else(|| first.map(|it| sentence(trace, it, language)))
}

/// The voters that do not answer a server, and the number of all voters. Vote requests show who they are.
fn silent_voters(outage: &Outage, server: NodeId) -> (Vec<&str>, usize) {
    let own = || outage.findings.iter().filter(|it| it.server == Some(server));
    let mut voters: Vec<&str> = Vec::new();
    for it in own()
        .filter(|it| matches!(it.symptom, Symptom::Asked | Symptom::Answered | Symptom::Denied))
    {
        voters.extend(it.peer.as_deref().filter(|peer| !voters.contains(peer)));
    }
    let count = voters.len() + 1;
    let is_silent = |it: &Finding| {
        it.symptom == Symptom::Asked && 1 < it.count
            || it.symptom == Symptom::Unreachable && !it.is_over
    };
    voters.retain(|peer| own().any(|it| it.peer.as_deref() == Some(peer) && is_silent(it)));
    (voters, count)
}

/// The sentence about a finding.
#[must_use]
pub fn sentence(trace: &Trace, finding: &Finding, language: Language) -> String {
    let server = finding
        .server
        .map_or(say!(language, "finding-server").to_owned(), |it| named(trace, it, language));
    let peer = finding
        .peer
        .as_deref()
        .map_or(say!(language, "finding-peer").to_owned(), |it| noun(it, language));
    let text = language.part("finding", finding.symptom.id(), 0);
    scenario::fill(text, &[("server", &server), ("peer", &peer), ("count", &finding.count)])
}

impl Period {
    /// Describes one period with its `max` most important symptoms.
    fn of(trace: &Trace, outage: &Outage, max: usize, language: Language) -> Self {
        let mut all: Vec<&Finding> = findings(outage).collect();
        sim::ascend(&mut all, |it| it.symptom);
        let omitted = all.len().saturating_sub(max);
        all.truncate(max);
        sim::ascend(&mut all, |it| (it.quote.time, it.quote.line));
        let quoted = |it: &&Finding| {
            let mut text = sentence(trace, it, language);
            if 1 < it.count && it.symptom != Symptom::Asked {
                text = say!(language, "finding-times", sentence = text, count = it.count);
            }
            Quoted::of(trace, text, it.quote, language)
        };
        let mut findings: Vec<Quoted> = all.iter().map(quoted).collect();
        if all.iter().all(|it| it.quote.line != outage.shown_by.line) {
            let server = named(trace, outage.server, language);
            let text = match outage.opening {
                Opening::SteppedDown => say!(language, "opening-stepped-down", server = server),
                Opening::Stopped => say!(language, "opening-stopped", server = server),
                Opening::Election => say!(language, "opening-election", server = server),
                Opening::TimedOut => scenario::fill(
                    language.part("finding", Symptom::LostLeader.id(), 0),
                    &[("server", &server)],
                ),
                Opening::NewTerm => say!(language, "opening-new-term", server = server),
            };
            let place = all.partition_point(|it| {
                (it.quote.time, it.quote.line) < (outage.shown_by.time, outage.shown_by.line)
            });
            findings.insert(place, Quoted::of(trace, text, outage.shown_by, language));
        }
        let lesson = lesson(trace, outage);
        let title = lessons::find(lesson).map(|it| it.title(language)).unwrap_or_default();
        Self {
            title: self::title(trace, outage, language),
            findings,
            lesson: (lesson, title),
            notes: (0 < omitted)
                .then(|| say!(language, "outage-more", count = omitted))
                .into_iter()
                .collect(),
        }
    }
}

fn title(trace: &Trace, outage: &Outage, language: Language) -> String {
    let from = when(trace, outage.start.line, language);
    let mut lines = Vec::from([match outage.end {
        Some((end, _)) if outage.has_gap => {
            say!(
                language,
                "outage-between-unknown",
                from = from,
                to = when(trace, end.line, language)
            )
        }
        Some((end, _)) => {
            say!(language, "outage-between", from = from, to = when(trace, end.line, language))
        }
        None => say!(language, "outage-since", from = from),
    }]);
    let end = outage.end.map_or(trace.end(), |(end, _)| end.time);
    if !trace.is_unit_guessed() && !trace.is_timeless() && outage.start.time < end {
        lines.push(span(end.since(outage.start.time)));
    }
    match outage.elections {
        0 => {}
        1 => lines.push(say!(language, "outage-elections.one").to_owned()),
        count => lines.push(say!(language, "outage-elections", count = count)),
    }
    if outage.is_partial || trace.servers().len() == 1 {
        lines.push(say!(
            language,
            "outage-partial",
            server = named(trace, outage.server, language)
        ));
    }
    let first = lines.remove(0);
    if lines.is_empty() { first } else { format!("{first} ({})", lines.join(", ")) }
}

/// The name of the lesson that comes closest to the symptoms.
#[must_use]
pub fn lesson(trace: &Trace, outage: &Outage) -> &'static str {
    let has = |symptom: Symptom| findings(outage).any(|it| it.symptom == symptom);
    let is_stuck = outage.end.is_none() || 1 < outage.elections;
    let is_cut_off = has(Symptom::Unreachable) || has(Symptom::Asked);
    let disrupts = has(Symptom::HigherVote) && has(Symptom::RejectedLog);
    let old = outage.previous.and_then(|place| trace.leaders().get(place));
    let old = old.and_then(|old| trace.moment(old.record)).map(|it| trace.life(it.server));
    let survives = outage.opening != Opening::Stopped
        && old.and_then(<[_]>::last).is_some_and(|last| outage.start.time < last.time);
    let lessons = [
        (has(Symptom::LostQuorum), "cut-off-leader"),
        (has(Symptom::NotMember) || has(Symptom::RejectedMember), "changing-members"),
        (disrupts || has(Symptom::RejectedLeader) || outage.is_partial, "back-from-isolation"),
        (is_stuck && is_cut_off, "majorities"),
        (has(Symptom::RejectedLog), "up-to-date-log"),
        (has(Symptom::RejectedVoted), "split-votes"),
        (outage.opening == Opening::SteppedDown || survives, "newer-leader"),
        (outage.previous.is_some(), "leader-crashes"),
        (1 < outage.elections, "split-votes"),
    ];
    lessons.into_iter().find_map(|(fits, name)| fits.then_some(name)).unwrap_or("clean-election")
}
