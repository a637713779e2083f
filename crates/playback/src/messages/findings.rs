//! The symptoms in an imported log, in sentences.

use super::quote::{Nouns, Quoted, range};
use log_reader::{Exit, Finding, Outage, OutageStart, Symptom, Trace};
use scenario::typography::{comma, join};
use scenario::{Language, key, rows, text};

/// The server that reports a finding, as the subject of a sentence.
pub(super) fn reporter(finding: &Finding, nouns: &Nouns<'_>) -> String {
    let language = nouns.language;
    let name = finding.reporter.as_deref();
    name.map_or_else(|| text!(language, "finding-server").to_owned(), |it| nouns.noun(it))
}

/// The sentence about the event that started a period.
pub(super) fn opening(trace: &Trace, outage: &Outage, nouns: &Nouns<'_>) -> String {
    let language = nouns.language;
    let server = nouns.server(trace, outage.server);
    match outage.start_event {
        OutageStart::SteppedDown => text!(language, "opening-stepped-down", server = server),
        OutageStart::Stopped => text!(language, "opening-stopped", server = server),
        OutageStart::Election => text!(language, "opening-election", server = server),
        OutageStart::TimedOut => text!(language, "opening-timed-out", server = server),
        OutageStart::NewTerm => text!(language, "opening-new-term", server = server),
    }
}

/// The sentence about a finding.
#[must_use]
pub fn sentence(finding: &Finding, nouns: &Nouns<'_>) -> String {
    sentence_for(finding, finding.peer.as_deref().map(|it| nouns.noun(it)), nouns)
}

/// The sentence about a finding, with these words for its peer.
pub(super) fn sentence_for(finding: &Finding, peer: Option<String>, nouns: &Nouns<'_>) -> String {
    let language = nouns.language;
    let symptom = finding.symptom;
    let server = reporter(finding, nouns);
    let is_named = peer.is_some();
    let peer = peer.unwrap_or_else(|| text!(language, "finding-peer").to_owned());
    // A refusal with a reason reads the same, whether the voter or the candidate has logged it.
    let (symptom, server, peer) = if symptom == Symptom::DeniedLog {
        (Symptom::RejectedLog, peer, server)
    } else if symptom == Symptom::DeniedLeader && is_named {
        (Symptom::RejectedLeader, peer, server)
    } else {
        (symptom, server, peer)
    };
    if let Some(leader) = &finding.leader {
        let leader = nouns.noun(leader);
        return text!(language, "finding-follows", server = server, peer = peer, leader = leader);
    }
    if (symptom, finding.count) == (Symptom::VoteRequested, 1) {
        return text!(language, "finding-unanswered", server = server, peer = peer);
    }
    if let Some(exit) = finding.exit {
        let line = match exit {
            Exit::Inferred => key!("finding-perhaps-replaced"),
            Exit::Reboot => key!("finding-rebooted"),
            Exit::Clean => key!("finding.stop"),
            Exit::Failed => key!("finding-failed"),
            Exit::Killed => key!("finding-killed"),
            Exit::OutOfMemory => key!("finding-out-of-memory"),
        };
        return language.format(line, &[("server", &server)]);
    }
    if symptom == Symptom::Stop && finding.is_free_form {
        return text!(language, "finding-down", server = server);
    }
    if finding.lost_leader().is_some() {
        return text!(language, "finding-lost-named", server = server, leader = peer);
    }
    let text = language.part(rows!("finding"), symptom.id(), 0);
    let text =
        scenario::fill(text, &[("server", &server), ("peer", &peer), ("count", &finding.count)]);
    with_errors(text, &[finding], language)
}

/// Appends the errors that the lines of these findings state.
pub(super) fn with_errors(text: String, findings: &[&Finding], language: Language) -> String {
    let mut errors: Vec<&str> = Vec::new();
    for error in findings.iter().filter_map(|it| it.error) {
        let name = language.part(rows!("connection-error"), error.id(), 0);
        errors.extend((!errors.contains(&name)).then_some(name));
    }
    if errors.is_empty() {
        return text;
    }
    join([text, text!(language, "finding-error", errors = errors.join(comma(language)))])
}

/// The sentence about a finding, with the number and the time range of its lines, and the first of them.
pub(super) fn quoted(trace: &Trace, finding: &Finding, nouns: &Nouns<'_>) -> Quoted {
    let language = nouns.language;
    let mut text = sentence(finding, nouns);
    if 1 < finding.count {
        let [from, to] = range(trace, finding.quote.line, finding.last.line, language);
        let count = finding.count;
        text =
            text!(language, "finding-times", sentence = text, count = count, from = from, to = to);
    }
    let is_back = finding.symptom == Symptom::Unreachable && finding.is_over;
    if is_back && let Some(peer) = finding.peer.as_deref() {
        text = join([text, text!(language, "finding-back", peer = nouns.noun(peer))]);
    }
    Quoted::of(trace, text, finding.quote, language)
}

/// The `max` most important findings in the order of time, and the sentence about the others.
pub(super) fn select(
    mut all: Vec<&Finding>,
    max: usize,
    language: Language,
) -> (Vec<&Finding>, Vec<String>) {
    sim::sort_by_key(&mut all, |it| it.symptom.rank());
    let omitted = all.len().saturating_sub(max);
    all.truncate(max);
    sim::sort_by_key(&mut all, |it| (it.quote.time, it.quote.line));
    (all, Vec::from_iter((0 < omitted).then(|| text!(language, "outage-more", count = omitted))))
}
