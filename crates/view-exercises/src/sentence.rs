//! The headline and the sentence of an exercise. Servers, terms and lines come from the run.

use crate::dots::Dots;
use crate::report::{Blame, Outcome, Report};
use crate::state::{ExerciseState, Phase};
use crate::texts::row;
use core::fmt::Display;
use playback::messages::search::grouped;
use raft::Rule;
use scenario::{Language, Line, fill, key, rows, text};
use sim::Property;
use std::cmp::Ordering;

/// The headline, what happened, why it matters, and the words of the button, between ` | `.
pub(crate) fn sentence(state: &ExerciseState, language: Language) -> String {
    let name = state.exercise.name;
    let passed_clusters = state.search.dots.count;
    let is_shrinking = state.search.faults.is_some();
    let counted = |key| {
        let watched_cluster = grouped(state.search.watched);
        language.format(key, &[("n", &grouped(passed_clusters)), ("number", &watched_cluster)])
    };

    match &state.phase {
        Phase::Editing if state.code == state.exercise.template => {
            row(language, &format!("write-{name}"))
        }
        Phase::Editing => text!(language, "exercise.changed").to_owned(),
        Phase::Searching if is_shrinking => text!(language, "exercise.shortens").to_owned(),
        Phase::Searching => counted(key!("exercise.search")),
        Phase::Passed if passed_clusters < Dots::ENOUGH => counted(key!("exercise.stopped")),
        Phase::Passed => counted(key!("exercise.holds")),
        Phase::Showing(report) if report.outcome == Outcome::Passed && passed_clusters > 0 => {
            counted(key!("exercise.watch"))
        }
        Phase::Showing(report) if !state.is_moving() => result_text(state, report, language),
        Phase::Showing(_) | Phase::Running => text!(language, "exercise.plays").to_owned(),
    }
}

/// The text for a finished run, with its placeholders filled in.
fn result_text(state: &ExerciseState, report: &Report, language: Language) -> String {
    let (load_error_key, bracket) =
        unmatched_bracket(&state.tried_code).unwrap_or((key!("exercise.error"), ""));
    let template = outcome_template(state, report, load_error_key, language);

    // A template uses only the placeholders that its outcome has, so the others may get any value.
    let replay = state.replay.as_ref();
    let leader = replay.and_then(|replay| replay.leader).map_or(0, raft::NodeId::number);
    let first_reply = report.answers.first().copied().unwrap_or_default();
    let second_reply = report.answers.get(1).copied().unwrap_or_default();
    let (misspelt, intended) = report.correction().unwrap_or_default();

    let mut term = 0;
    let mut property = "";
    let mut explanation = String::new();
    let mut consequence = key!("exercise.two-votes");
    if let Some(violation) = replay.and_then(|replay| replay.violation) {
        term = violation.term.0;
        property = language.part(rows!("property"), violation.property.id(), 0);
        explanation = scenario::explain_violation(&violation, language);
        if violation.property == Property::ElectionSafety {
            consequence = key!("exercise.two-leaders");
        }
    }

    let blame = &report.blame;
    let location: [(&str, &dyn Display); 2] =
        [("server", &server_name(blame.server)), ("line", &blame.line)];
    let values: [(&str, &dyn Display); 13] = [
        ("bracket", &bracket),
        ("voter", &server_name(first_reply.voter)),
        ("leader", &server_name(leader)),
        ("first", &server_name(first_reply.candidate)),
        ("second", &server_name(second_reply.candidate)),
        ("term", &term),
        ("two", &language.text(consequence)),
        ("property", &property),
        ("violation", &explanation),
        ("stopped", &language.format(error_location(blame), &location)),
        ("differs", &language.format(difference_location(blame), &location)),
        ("wrong", &misspelt),
        ("right", &intended),
    ];
    fill(&template, &[&values[..], &location].concat())
}

fn server_name(number: u8) -> String {
    format!("S{number}")
}

/// The sentence that says where the code threw an error. Line 0 is an unknown line, and server 0 means that
/// the code failed before any server started.
fn error_location(blame: &Blame) -> Line {
    if blame.line == 0 {
        key!("exercise.stopped-somewhere")
    } else if blame.server == 0 {
        key!("exercise.unread-at")
    } else {
        key!("exercise.stopped-at")
    }
}

/// The sentence that says where the code differs from the reference server, if a rule is to blame.
fn difference_location(blame: &Blame) -> Line {
    match Rule::from_id(&blame.rule) {
        Some(_) => key!("exercise.differs"),
        None => key!("exercise.differs-nowhere"),
    }
}

/// The text for the outcome of a run, with its placeholders. `load_error_key` selects the text for code that does not load.
fn outcome_template(
    state: &ExerciseState,
    report: &Report,
    load_error_key: Line,
    language: Language,
) -> String {
    let blame = &report.blame;
    let replay = state.replay.as_ref();
    let leader = replay.and_then(|replay| replay.leader);
    // The first exercise is about a voter that grants one candidate its vote, and denies the other.
    let has_elected_first = match report.answers[..] {
        [first, second] if first.is_granted && !second.is_granted => {
            leader == raft::NodeId::new(first.candidate)
        }
        _ => false,
    };
    let is_first_run = replay.is_some_and(|replay| replay.is_first);

    let translate = |line| language.text(line).to_owned();
    match &report.outcome {
        Outcome::Passed if state.exercise.name == "1" && is_first_run && has_elected_first => {
            translate(key!("exercise.chose"))
        }
        Outcome::Passed if leader.is_some() && is_first_run => {
            row(language, &format!("works-{}", state.exercise.name))
        }
        Outcome::Passed => translate(key!("exercise.works")),
        Outcome::Error(kind, _)
            if ["loop", "limit", "flood", "silence", "unsteady", "unsupported"]
                .contains(&kind.as_str()) =>
        {
            row(language, kind)
        }
        Outcome::Error(..) if report.correction().is_some() => translate(key!("exercise.misspelt")),
        Outcome::Error(..) if blame.server == 0 => translate(load_error_key),
        Outcome::Error(..) => translate(key!("exercise.error")),
        Outcome::Stuck(key) => row(language, key),
        Outcome::Violated if blame.key.is_empty() || blame.line == 0 => {
            translate(key!("exercise.broken"))
        }
        Outcome::Violated if reads_unrecorded_vote(&state.code, blame) => {
            translate(key!("exercise.unrecorded"))
        }
        Outcome::Violated => row(language, &blame.key),
    }
}

/// True if the line that granted a second vote did check `votedFor`, and found that no vote was recorded.
fn reads_unrecorded_vote(code: &str, blame: &Blame) -> bool {
    let line = code.lines().nth(blame.line.saturating_sub(1) as usize).unwrap_or_default();
    let reads_vote = sim_user_server::tokens::tokens(line).any(|(_, token)| token == "votedFor");
    let is_null = blame.knew.iter().any(|(name, value)| name == "this.votedFor" && value == "null");
    blame.key == "twice" && reads_vote && is_null
}

/// The key of the text for a closing bracket that is missing or surplus, and that bracket.
fn unmatched_bracket(code: &str) -> Option<(Line, &'static str)> {
    let count = |sign: &str| {
        sim_user_server::tokens::tokens(code).filter(|(_, token)| *token == sign).count()
    };
    for (opening, closing) in [("(", ")"), ("{", "}"), ("[", "]")] {
        match count(closing).cmp(&count(opening)) {
            Ordering::Less => return Some((key!("exercise.bracket"), closing)),
            Ordering::Greater => return Some((key!("exercise.surplus-bracket"), closing)),
            Ordering::Equal => {}
        }
    }
    None
}
