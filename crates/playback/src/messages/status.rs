//! The state of an imported cluster at the end of its log, and the logs that would say more.

use super::findings::{
    findings, list, opening, reporter, sentence, sentence_for, symptoms, with_errors,
};
use super::quote::{named, noun, when};
use raft::NodeId;
use scenario::internal::typography::{comma, join};
use scenario::{Language, say};
use sim::{Span, Time};
use trace::Trace;
use trace::internal::{Details, Finding, Opening, Outage, Status, Symptom};

/// The time before the end of the log in which a symptom is current.
const RECENT: Span = Span::ms(60_000);
/// The time after an election in which its last requests still fail.
const AFTERMATH: Span = Span::ms(2_000);
/// The time before the end of the log in which repeated losses of the leader are counted, and their least number.
const UNSTABLE: (Span, usize) = (Span::ms(300_000), 3);

fn open(trace: &Trace) -> Option<&Outage> {
    trace.outages().last().filter(|it| it.end.is_none())
}

/// The state at the end of the log, and its most telling symptom.
pub(super) fn status(trace: &Trace, language: Language) -> String {
    let open = open(trace);
    let status = trace.status();
    let mut lines = Vec::from([headline(trace, language)]);
    if let Some(refusal) = trace.cut_off() {
        let peers = list(&mut refusals(trace, refusal).filter_map(Finding::refused), language);
        if !peers.is_empty() {
            lines.push(say!(language, "log-status-cut-off", server = peers));
        }
    } else if let Some(open) = open {
        if open.is_partial {
            let server = named(trace, open.server, language);
            let time = when(trace, open.start.line, language);
            lines.push(say!(language, "log-status-partial", server = server, time = time));
        }
        if open.has_gap && status == Status::NoLeader {
            lines.push(say!(language, "log-status-gap").to_owned());
        }
        let lost = lost_leader(open, language);
        let cause = cause(trace, open, language);
        let has_lost = lost.is_some();
        lines.extend(lost.filter(|it| Some(it) != cause.as_ref()));
        if cause.is_none() && status == Status::NoLeader && open.elections == 1 {
            lines.push(say!(language, "log-status-electing").to_owned());
        } else if cause.is_none() && status == Status::NoLeader && 1 < open.elections {
            lines.push(say!(language, "log-status-elections", count = open.elections));
        } else if cause.is_none() && lines.len() == 1 {
            lines.push(opening(trace, open, language));
        }
        lines.extend(cause);
        if let Some(server) = silent_leader(trace, open)
            && !has_lost
            && !open.is_partial
        {
            lines.insert(1, say!(language, "log-status-previous", server = noun(server, language)));
        }
        if let ([(_, server)], Status::NoLeader) = (trace.servers(), status) {
            lines.push(say!(language, "log-status-one-server", server = noun(server, language)));
        }
    } else {
        let current = current(trace);
        // One refused vote says little about the end of the log.
        let is_vote = |it: &Finding| (Symptom::Asked..=Symptom::Denied).contains(&it.symptom);
        let telling = current.iter().filter(|it| 1 < it.count || !is_vote(it));
        let first = telling.min_by_key(|it| it.symptom);
        let summary = first.map(|it| summary(it, &current, language));
        lines.extend(summary.or_else(|| last_change(trace, language)));
    }
    lines.extend(instability(trace, language));
    join(lines)
}

/// The sentence about a cluster that keeps losing its leader.
fn instability(trace: &Trace, language: Language) -> Option<String> {
    let all = trace.outages();
    let recent = &all[all.partition_point(|it| it.start.time + UNSTABLE.0 < trace.end())..];
    // The period before the first leader is no loss of one.
    let losses = if recent.first()?.previous.is_none() { &recent[1..] } else { recent };
    if losses.len() < UNSTABLE.1 {
        return None;
    }
    let time = when(trace, losses.first()?.start.line, language);
    Some(say!(language, "log-status-unstable", count = losses.len(), time = time))
}

fn headline(trace: &Trace, language: Language) -> String {
    match (trace.status(), open(trace), trace.cut_off()) {
        (Status::Leader(place), ..) => {
            let leader = &trace.leaders()[place];
            let server = noun(&leader.server, language);
            let time = when(trace, trace.moment(leader.record).map_or(0, |it| it.line), language);
            match leader.term {
                Some(term) => {
                    say!(language, "log-status-leader", server = server, term = term, time = time)
                }
                None => say!(language, "log-status-leader-no-term", server = server, time = time),
            }
        }
        (Status::Followed, _, Some(refusal))
            if refusal.symptom == Symptom::DeniedLeader && refusal.peer.is_none() =>
        {
            say!(language, "log-status-majority").to_owned()
        }
        (Status::Followed, _, Some(refusal)) => {
            let mut witnesses = refusals(trace, refusal).filter_map(Finding::voter);
            let witnesses = list(&mut witnesses, language);
            match refusal.leader.as_deref().map(|it| noun(it, language)) {
                Some(it) => say!(language, "log-status-named", leader = it, servers = witnesses),
                None => say!(language, "log-status-unnamed", servers = witnesses),
            }
        }
        (Status::NoLeader, Some(open), _) => {
            say!(language, "log-status-none", time = when(trace, open.since.line, language))
        }
        (_, Some(open), _) => {
            say!(language, "log-status-unknown", time = when(trace, open.start.line, language))
        }
        (_, None, _) => {
            let named = trace.symptoms().iter().filter_map(|it| Some((it, it.leader.as_deref()?)));
            let Some((it, leader)) = named.max_by_key(|(it, _)| it.last.time) else {
                return say!(language, "log-no-leader").to_owned();
            };
            let server = it.voter().map_or_else(|| reporter(it, language), |it| noun(it, language));
            let time = when(trace, it.last.line, language);
            let leader = noun(leader, language);
            say!(language, "log-status-once", time = time, server = server, leader = leader)
        }
    }
}

/// The recent refusals that name the same leader as this one.
fn refusals<'a>(trace: &'a Trace, one: &'a Finding) -> impl Iterator<Item = &'a Finding> {
    trace.symptoms().iter().filter(|it| {
        (it.symptom, &it.leader) == (one.symptom, &one.leader)
            && one.last.time <= it.last.time + RECENT
    })
}

/// The symptoms that continue at the end of a log without an open period.
fn current(trace: &Trace) -> Vec<&Finding> {
    let elected = trace.leaders().last().and_then(|it| trace.moment(it.record));
    let aftermath = if trace.outages().is_empty() { Span::ms(0) } else { AFTERMATH };
    let since = elected.map_or(Time::ZERO, |it| it.time + aftermath);
    let is_current = |it: &&Finding| {
        let is_recent = elected.is_none() || trace.end() <= it.last.time + RECENT;
        !it.is_over && since <= it.last.time && is_recent
    };
    symptoms(trace).filter(is_current).collect()
}

/// The leader before a period, if no line shows that it stepped down or stopped.
fn silent_leader<'a>(trace: &'a Trace, outage: &Outage) -> Option<&'a str> {
    if outage.opening.is_confirmed() {
        return None;
    }
    let place = outage.previous?;
    Some(&trace.leaders().get(place)?.server)
}

/// The sentence about the leader whose loss began a period, if the line names it.
fn lost_leader(outage: &Outage, language: Language) -> Option<String> {
    let is_start = |it: &&Finding| it.server == Some(outage.server) && it.lost_leader().is_some();
    outage.findings.iter().find(is_start).map(|it| sentence(it, language))
}

/// The sentence about the previous leader's failure, if the log ends soon after it was replaced.
fn last_change(trace: &Trace, language: Language) -> Option<String> {
    let outage = trace.outages().last().filter(|it| !it.is_partial)?;
    let (end, place) = outage.end?;
    let previous = outage.previous.and_then(|it| trace.leaders().get(it)).map(|it| &it.server);
    let causes = [
        Symptom::LostQuorum,
        Symptom::Transfer,
        Symptom::Stop,
        Symptom::Slow,
        Symptom::LostLeadership,
    ];
    // A server that steps down was the leader, even if no earlier line says so.
    let stepped_down = (outage.opening == Opening::SteppedDown).then_some(outage.server);
    let is_previous = |it: &&Finding| {
        previous.is_some() && it.reporter.as_ref() == previous
            || stepped_down.is_some() && it.server == stepped_down
    };
    let cause = findings(outage)
        .filter(is_previous)
        .filter(|it| causes.contains(&it.symptom))
        .min_by_key(|it| it.symptom);
    let cause = cause.map(|it| sentence(it, language)).or_else(|| lost_leader(outage, language))?;
    let is_recent = trace.status() == Status::Leader(place) && trace.end() <= end.time + RECENT;
    if !is_recent {
        return None;
    }
    Some(say!(language, "log-status-before", sentence = cause))
}

/// The simultaneous failures of one reporter to reach a named peer.
fn failures<'a>(reporter: Option<&str>, all: &[&'a Finding]) -> Vec<&'a Finding> {
    let is_own = |it: &&Finding| it.reporter.as_deref() == reporter && it.peer.is_some();
    let own = all.iter().copied().filter(|it| it.is_failure()).filter(is_own);
    let latest = own.clone().map(|it| it.quote.time).max().unwrap_or(Time::ZERO);
    own.filter(|it| it.may_last_until(latest)).collect()
}

/// The sentence about a finding. One about a failure or an answer names all peers to which it applies.
fn summary(finding: &Finding, all: &[&Finding], language: Language) -> String {
    let is_single = (finding.symptom, finding.count) == (Symptom::Asked, 1);
    let is_answer = matches!(finding.symptom, Symptom::Denied | Symptom::ErrorResponse);
    if finding.peer.is_some() && (is_single || is_answer) {
        let is_same =
            |it: &&&Finding| (it.symptom, &it.reporter) == (finding.symptom, &finding.reporter);
        let peers =
            list(&mut all.iter().filter(is_same).filter_map(|it| it.peer.as_deref()), language);
        return sentence_for(finding, Some(peers), language);
    }
    let failures = failures(finding.reporter.as_deref(), all);
    if !finding.is_failure() || failures.is_empty() {
        return sentence(finding, language);
    }
    if let [only] = failures[..] {
        return sentence(only, language);
    }
    let server = reporter(finding, language);
    let voters = 2 * failures.len() + 1;
    let peers = list(&mut failures.iter().filter_map(|it| it.peer.as_deref()), language);
    let text =
        say!(language, "finding-no-majority", server = server, peers = peers, voters = voters);
    with_errors(text, &failures, language)
}

/// The sentence that explains a period best. Symptoms are declared in the order of how much they explain.
fn cause(trace: &Trace, outage: &Outage, language: Language) -> Option<String> {
    // A leader that the server had before the period does not explain it.
    let is_own_refusal =
        |it: &Finding| it.symptom == Symptom::RejectedLeader && it.server == Some(outage.server);
    let all: Vec<&Finding> = findings(outage).filter(|it| !is_own_refusal(it)).collect();
    let strongest = all.iter().copied().min_by_key(|it| (it.symptom, it.quote != outage.shown_by));

    // A line that states the cause wins over anything that is inferred.
    if let Some(finding) = strongest {
        let begins_with_stop = finding.quote == outage.shown_by && finding.symptom == Symptom::Stop;
        if finding.symptom <= Symptom::NotMember || begins_with_stop && outage.elections == 0 {
            return Some(summary(finding, &all, language));
        }
    }

    for (id, name) in trace.servers() {
        let (silent, voters) = silent_voters(outage, *id);
        let lacks_majority = 1 < voters && voters - silent.len() <= voters / 2;
        if lacks_majority {
            let server = named(trace, *id, language);
            let peers: Vec<_> = silent.iter().map(|peer| noun(peer, language)).collect();
            let peers = peers.join(comma(language));
            let text = say!(
                language,
                "finding-no-quorum",
                server = server,
                peers = peers,
                voters = voters
            );
            return Some(with_errors(text, &failures(Some(name), &all), language));
        }
    }

    // The lasting symptoms explain more than the event that ended the last leadership.
    let is_lasting =
        |it: &&Finding| (Symptom::Unreachable..=Symptom::NoQuorum).contains(&it.symptom);
    let is_weak = |it: &Finding| {
        let is_old = it.quote.time + Span::ms(30_000) < outage.start.time;
        it.count == 1 && (is_old || it.symptom == Symptom::Asked)
    };
    let lasting = all.iter().copied().filter(is_lasting).min_by_key(|it| (is_weak(it), it.symptom));
    Some(summary(lasting.or(strongest)?, &all, language))
}

/// The voters that do not answer a server, and the number of all voters. Vote requests show who they are.
fn silent_voters(outage: &Outage, server: NodeId) -> (Vec<&str>, usize) {
    let own = || outage.findings.iter().filter(|it| it.server == Some(server));
    let mut voters: Vec<&str> = Vec::new();
    for it in own().filter(|it| it.symptom == Symptom::Asked || it.symptom.is_answer()) {
        voters.extend(it.peer.as_deref().filter(|peer| !voters.contains(peer)));
    }
    // Answers alone show only some of the voters.
    let has_requests = own().any(|it| it.symptom == Symptom::Asked);
    let count = if has_requests { voters.len() + 1 } else { 0 };
    let is_silent = |it: &Finding| it.symptom == Symptom::Asked && 1 < it.count || it.is_failure();
    voters.retain(|peer| own().any(|it| it.peer.as_deref() == Some(peer) && is_silent(it)));
    (voters, count)
}

/// The logs or the log level that would show what this log cannot.
pub(super) fn missing(trace: &Trace, language: Language) -> Option<String> {
    let status = trace.status();
    let open = open(trace);
    let all: Vec<&Finding> = open.map_or_else(|| current(trace), |it| findings(it).collect());
    let is_absent = |name: &&str| trace.servers().iter().all(|(_, known)| known != name);
    let previous = open.and_then(|it| silent_leader(trace, it));
    let failures = all.iter().filter(|it| {
        let is_request = matches!(it.symptom, Symptom::Asked | Symptom::ErrorResponse);
        it.is_failure() || is_request || it.lost_leader().is_some()
    });
    let mut peers = failures.filter_map(|it| it.peer.as_deref()).filter(is_absent).peekable();
    // The leader may be one of these peers under another name.
    let other = previous.filter(|it| peers.peek().is_none() && is_absent(it));
    let peers = list(&mut peers.chain(other), language);
    let named = all.iter().rev().find_map(|it| it.leader.as_deref());
    let has_left = open.is_some_and(|it| it.opening.is_confirmed()) && status == Status::Unknown;
    let leader = if has_left { previous } else { named.or(previous) };
    let leader = leader.map(|it| noun(it, language));
    let logs = match (status, leader) {
        (Status::Leader(_), _) => None,
        (Status::Followed, Some(server)) => {
            Some(say!(language, "log-missing-why", server = server))
        }
        (Status::Unknown, Some(server)) => {
            Some(say!(language, "log-missing-leader", server = server))
        }
        _ if !peers.is_empty() => Some(say!(language, "log-missing-peers", servers = peers)),
        _ if trace.servers().len() == 1 => Some(say!(language, "log-missing-others").to_owned()),
        _ => None,
    };
    let lacks_roles = trace.counts().roles == 0 && !trace.symptoms().is_empty();
    let mut sentences = Vec::from_iter(logs);
    if lacks_roles {
        sentences.push(say!(language, "log-missing-level").to_owned());
    }
    if sentences.is_empty() { None } else { Some(join(sentences)) }
}
