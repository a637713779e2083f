//! The sentences about the end of an imported log. `log-reader` has decided what they say.

use super::findings::{opening, reporter, sentence, sentence_for, with_errors};
use super::quote::{Nouns, when};
use log_reader::diagnosis::{CauseKind, MissingLogs, OutageCause, Rank, open, refusals};
use log_reader::{Finding, Outage, Status, Symptom, Trace, diagnosis};
use scenario::text;
use scenario::typography::join;

/// The state at the end of the log, and its causes.
pub(super) fn status(trace: &Trace, nouns: &Nouns<'_>) -> String {
    let language = nouns.language;
    let causes = diagnosis::causes(trace);
    let mut lines = Vec::from([headline(trace, nouns)]);
    if let Some(refusal) = trace.cut_off() {
        let peers = nouns.list(&mut refusals(trace, refusal).filter_map(Finding::refused));
        if !peers.is_empty() {
            lines.push(text!(language, "log-status-cut-off", server = peers));
        }
    } else if let Some(outage) = open(trace) {
        lines.extend(about_outage(trace, outage, &causes, nouns));
    } else {
        lines.extend(causes.iter().map(|it| cause(it, nouns)));
    }

    let losses = diagnosis::repeated_losses(trace);
    if let Some(first) = losses.first() {
        let time = when(trace, first.start.line, language);
        lines.push(text!(language, "log-status-unstable", count = losses.len(), time = time));
    }
    join(lines)
}

/// The sentences about a leaderless period that continues.
fn about_outage(
    trace: &Trace,
    outage: &Outage,
    causes: &[OutageCause<'_>],
    nouns: &Nouns<'_>,
) -> Vec<String> {
    let language = nouns.language;
    let is_leaderless = trace.is_leaderless();
    let mut lines = Vec::new();
    if outage.is_partial {
        let server = nouns.server(trace, outage.server);
        let time = when(trace, outage.start.line, language);
        lines.push(text!(language, "log-status-partial", server = server, time = time));
    }
    if outage.has_gap && is_leaderless {
        lines.push(text!(language, "log-status-gap").to_owned());
    }
    if !causes.is_empty() {
        lines.extend(causes.iter().map(|it| cause(it, nouns)));
    } else if is_leaderless && outage.elections == 1 {
        lines.push(text!(language, "log-status-electing").to_owned());
    } else if is_leaderless && 1 < outage.elections {
        lines.push(text!(language, "log-status-elections", count = outage.elections));
    } else if lines.is_empty() {
        lines.push(opening(trace, outage, nouns));
    }
    let names_leader = causes.iter().any(|it| it.rank == Rank::LostLeader);
    if let Some(server) = diagnosis::silent_leader(trace, outage)
        && !names_leader
        && !outage.is_partial
    {
        lines.insert(0, text!(language, "log-status-previous", server = nouns.noun(server)));
    }
    if let [(_, server)] = trace.servers()
        && is_leaderless
    {
        lines.push(text!(language, "log-status-one-server", server = nouns.noun(server)));
    }
    lines
}

/// The sentence about a cause.
#[must_use]
pub fn cause(cause: &OutageCause<'_>, nouns: &Nouns<'_>) -> String {
    let language = nouns.language;
    let server = reporter(cause.finding, nouns);
    let peers = nouns.list(&mut cause.peers.iter().copied());
    let text = match cause.kind {
        CauseKind::Stated if peers.is_empty() => sentence(cause.finding, nouns),
        CauseKind::Stated => sentence_for(cause.finding, Some(peers), nouns),
        CauseKind::NoQuorum(voters) => {
            text!(language, "finding-no-quorum", server = server, peers = peers, voters = voters)
        }
        CauseKind::Unreachable => {
            let voters = 2 * cause.peers.len() + 1;
            text!(language, "finding-no-majority", server = server, peers = peers, voters = voters)
        }
    };
    let text = with_errors(text, &cause.failures, language);
    match cause.rank {
        Rank::PastChange => text!(language, "log-status-before", sentence = text),
        Rank::PastInterruption => text!(language, "log-status-later", sentence = text),
        Rank::LostLeader | Rank::Fault | Rank::Majority | Rank::Symptom => text,
    }
}

fn headline(trace: &Trace, nouns: &Nouns<'_>) -> String {
    let language = nouns.language;
    match (trace.status(), open(trace), trace.cut_off()) {
        (Status::Leader(position), ..) => {
            let leader = &trace.leaders()[position];
            let server = nouns.noun(&leader.server);
            let time =
                when(trace, trace.state_at_record(leader.record).map_or(0, |it| it.line), language);
            match leader.term {
                Some(term) => {
                    text!(language, "log-status-leader", server = server, term = term, time = time)
                }
                None => text!(language, "log-status-leader-no-term", server = server, time = time),
            }
        }
        (Status::HasUnseenLeader, _, Some(refusal))
            if refusal.symptom == Symptom::DeniedLeader && refusal.peer.is_none() =>
        {
            text!(language, "log-status-majority").to_owned()
        }
        (Status::HasUnseenLeader, _, Some(refusal)) => {
            let mut witnesses = refusals(trace, refusal).filter_map(Finding::voter);
            let witnesses = nouns.list(&mut witnesses);
            match refusal.leader.as_deref().map(|it| nouns.noun(it)) {
                Some(it) => text!(language, "log-status-named", leader = it, servers = witnesses),
                None => text!(language, "log-status-unnamed", servers = witnesses),
            }
        }
        (Status::NoLeader, Some(open), _) => {
            text!(language, "log-status-none", time = when(trace, open.since.line, language))
        }
        (_, Some(open), _) => {
            text!(language, "log-status-unknown", time = when(trace, open.start.line, language))
        }
        (_, None, _) => {
            let named = trace.symptoms().iter().filter_map(|it| Some((it, it.leader.as_deref()?)));
            let Some((it, leader)) = named.max_by_key(|(it, _)| it.last.time) else {
                return text!(language, "log-no-leader").to_owned();
            };
            let server = it.voter().map_or_else(|| reporter(it, nouns), |it| nouns.noun(it));
            let time = when(trace, it.last.line, language);
            let leader = nouns.noun(leader);
            text!(language, "log-status-once", time = time, server = server, leader = leader)
        }
    }
}

/// The sentences about the logs or the log level that would show what this log cannot.
pub(super) fn missing(trace: &Trace, nouns: &Nouns<'_>) -> Option<String> {
    let language = nouns.language;
    let logs = diagnosis::missing(trace).map(|missing| match missing {
        MissingLogs::DistantLeader(it) => {
            text!(language, "log-missing-why", server = nouns.noun(it))
        }
        MissingLogs::PossibleLeader(it) => {
            text!(language, "log-missing-leader", server = nouns.noun(it))
        }
        MissingLogs::Peers(peers) => {
            text!(language, "log-missing-peers", servers = nouns.list(&mut peers.into_iter()))
        }
        MissingLogs::Others => text!(language, "log-missing-others").to_owned(),
    });
    let mut sentences = Vec::from_iter(logs);
    if diagnosis::lacks_roles(trace) {
        sentences.push(text!(language, "log-missing-level").to_owned());
    }
    if sentences.is_empty() { None } else { Some(join(sentences)) }
}
