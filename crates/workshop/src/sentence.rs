//! The headline and the sentence of an exercise. Servers, terms and lines come from the run.

use crate::dots::Dots;
use crate::report::{Outcome, Report};
use crate::state::{Phase, Workshop};
use crate::texts::row;
use core::fmt::Display;
use playback::internal::search::grouped;
use raft::Rule;
use scenario::{Language, Line, fill, key, say};
use sim::Property;

/// The headline, what happened, why it matters, and the words of the button, between ` | `.
pub(crate) fn sentence(workshop: &Workshop, language: Language) -> String {
    let name = workshop.exercise.name;
    let count = workshop.search.dots.count;
    let counted = |key| {
        language
            .say_of(key, &[("n", &grouped(count)), ("number", &grouped(workshop.search.watched))])
    };

    match &workshop.phase {
        Phase::Editing if workshop.code == workshop.exercise.template => {
            row(language, &format!("write-{name}"))
        }
        Phase::Editing => say!(language, "exercise.changed").to_owned(),
        Phase::Searching if workshop.search.faults.is_some() => {
            say!(language, "exercise.shortens").to_owned()
        }
        Phase::Searching => counted(key!("exercise.search")),
        Phase::Passed if count < Dots::ENOUGH => counted(key!("exercise.stopped")),
        Phase::Passed => counted(key!("exercise.holds")),
        Phase::Showing(report) if report.outcome == Outcome::Passed && count > 0 => {
            counted(key!("exercise.watch"))
        }
        Phase::Showing(report) if !workshop.is_moving() => result(workshop, report, language),
        Phase::Showing(_) | Phase::Running => say!(language, "exercise.plays").to_owned(),
    }
}

/// The text for a finished run, with its placeholders filled in.
fn result(workshop: &Workshop, report: &Report, language: Language) -> String {
    let blame = &report.blame;
    let replay = workshop.replay.as_ref();
    let (leader, violation) = replay.map_or((None, None), |replay| replay.result);
    let (bracket_key, bracket) =
        unmatched_bracket(&workshop.tried).unwrap_or((key!("exercise.error"), ""));
    let text = outcome(workshop, report, bracket_key, language);

    let name = |number: u8| format!("S{number}");
    let candidate = |place: usize| name(report.answers.get(place).map_or(0, |answer| answer.1));
    let (wrong, right) = report.correction().unwrap_or_default();
    let location: [(&str, &dyn Display); 2] =
        [("server", &name(blame.server)), ("line", &blame.line)];

    let stopped = match (blame.server, blame.line) {
        (_, 0) => key!("exercise.stopped-somewhere"),
        (0, _) => key!("exercise.unread-at"),
        _ => key!("exercise.stopped-at"),
    };
    let differs = match Rule::from_id(&blame.rule) {
        None => key!("exercise.differs-nowhere"),
        Some(_) => key!("exercise.differs"),
    };
    let has_two = violation.is_some_and(|violation| violation.property == Property::ElectionSafety);

    let values: [(&str, &dyn Display); 13] = [
        ("bracket", &bracket),
        ("voter", &name(report.answers.first().map_or(0, |answer| answer.0))),
        ("leader", &name(leader.map_or(0, raft::NodeId::number))),
        ("first", &candidate(0)),
        ("second", &candidate(1)),
        ("term", &violation.map_or(0, |violation| violation.term.0)),
        (
            "two",
            &language.say(if has_two {
                key!("exercise.two-leaders")
            } else {
                key!("exercise.two-votes")
            }),
        ),
        (
            "property",
            &violation
                .map_or("", |violation| language.part("property", violation.property.id(), 0)),
        ),
        (
            "violation",
            &violation
                .map(|violation| scenario::explain_violation(&violation, language))
                .unwrap_or_default(),
        ),
        ("stopped", &language.say_of(stopped, &location)),
        ("differs", &language.say_of(differs, &location)),
        ("wrong", &wrong),
        ("right", &right),
    ];
    fill(&text, &[&values[..], &location].concat())
}

/// The text for the outcome of a run, with its placeholders. `unparsed` is the text for a syntax error.
fn outcome(workshop: &Workshop, report: &Report, unparsed: Line, language: Language) -> String {
    let blame = &report.blame;
    let replay = workshop.replay.as_ref();
    let leader = replay.and_then(|replay| replay.result.0);
    let has_elected_first = match report.answers[..] {
        [(_, first, _, true), (.., false)] => leader == raft::NodeId::new(first),
        _ => false,
    };

    let say = |line| language.say(line).to_owned();
    match &report.outcome {
        Outcome::Passed
            if workshop.exercise.name == "1"
                && replay.is_some_and(|replay| replay.is_first)
                && has_elected_first =>
        {
            say(key!("exercise.chose"))
        }
        Outcome::Passed if leader.is_some() && replay.is_some_and(|replay| replay.is_first) => {
            row(language, &format!("works-{}", workshop.exercise.name))
        }
        Outcome::Passed => say(key!("exercise.works")),
        Outcome::Error(kind, _)
            if ["loop", "limit", "flood", "silence", "unsteady", "unsupported"]
                .contains(&kind.as_str()) =>
        {
            row(language, kind)
        }
        Outcome::Error(..) if report.correction().is_some() => say(key!("exercise.misspelt")),
        Outcome::Error(..) if blame.server == 0 => say(unparsed),
        Outcome::Error(..) => say(key!("exercise.error")),
        Outcome::Stuck(key) => row(language, key),
        Outcome::Violated if blame.key.is_empty() || blame.line == 0 => {
            say(key!("exercise.broken"))
        }
        Outcome::Violated => row(language, &blame.key),
    }
}

/// The key of the text for a closing bracket that is missing or surplus, and that bracket.
fn unmatched_bracket(code: &str) -> Option<(Line, &'static str)> {
    let count = |sign: &str| own::tokens::tokens(code).filter(|(_, token)| *token == sign).count();
    let mut pairs = [["(", ")"], ["{", "}"], ["[", "]"]].into_iter();
    let [opens, closes] = pairs.find(|[opens, closes]| count(opens) != count(closes))?;
    Some((
        if count(closes) < count(opens) {
            key!("exercise.bracket")
        } else {
            key!("exercise.surplus-bracket")
        },
        closes,
    ))
}
