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
        Phase::Write if workshop.code == workshop.exercise.template => {
            row(language, &format!("write-{name}"))
        }
        Phase::Write => say!(language, "exercise.changed").to_owned(),
        Phase::Searches if workshop.search.faults.is_some() => {
            say!(language, "exercise.shortens").to_owned()
        }
        Phase::Searches => counted(key!("exercise.search")),
        Phase::Holds if count < Dots::ENOUGH => counted(key!("exercise.stopped")),
        Phase::Holds => counted(key!("exercise.holds")),
        Phase::Shows(report) if report.outcome == Outcome::Holds && 0 < count => {
            counted(key!("exercise.watch"))
        }
        Phase::Shows(report) if !workshop.is_moving() => result(workshop, report, language),
        Phase::Shows(_) | Phase::Tries => say!(language, "exercise.plays").to_owned(),
    }
}

fn result(workshop: &Workshop, report: &Report, language: Language) -> String {
    let blame = &report.blame;
    let replay = workshop.replay.as_ref();
    let (leader, broken) = replay.map_or((None, None), |replay| replay.result);
    let (bracket_key, bracket) =
        unmatched_bracket(&workshop.tried).unwrap_or((key!("exercise.error"), ""));
    let text = outcome(workshop, report, bracket_key, language);
    let name = |number: u8| format!("S{number}");
    let candidate = |place: usize| name(report.answers.get(place).map_or(0, |it| it.1));
    let (wrong, right) = report.correction().unwrap_or_default();
    let place: [(&str, &dyn Display); 2] = [("server", &name(blame.server)), ("line", &blame.line)];
    let stopped = match (blame.server, blame.line) {
        (_, 0) => key!("exercise.stopped-somewhere"),
        (0, _) => key!("exercise.unread-at"),
        _ => key!("exercise.stopped-at"),
    };
    let differs = match Rule::from_id(&blame.rule) {
        None => key!("exercise.differs-nowhere"),
        Some(_) => key!("exercise.differs"),
    };
    let has_two = broken.is_some_and(|it| it.property == Property::ElectionSafety);
    let values: [(&str, &dyn Display); 13] = [
        ("bracket", &bracket),
        ("voter", &name(report.answers.first().map_or(0, |it| it.0))),
        ("leader", &name(leader.map_or(0, raft::NodeId::number))),
        ("first", &candidate(0)),
        ("second", &candidate(1)),
        ("term", &broken.map_or(0, |it| it.term.0)),
        (
            "two",
            &language.say(if has_two {
                key!("exercise.two-leaders")
            } else {
                key!("exercise.two-votes")
            }),
        ),
        ("property", &broken.map_or("", |it| language.part("property", it.property.id(), 0))),
        (
            "violation",
            &broken.map(|it| scenario::explain_violation(&it, language)).unwrap_or_default(),
        ),
        ("stopped", &language.say_of(stopped, &place)),
        ("differs", &language.say_of(differs, &place)),
        ("wrong", &wrong),
        ("right", &right),
    ];
    fill(&text, &[&values[..], &place].concat())
}

/// The text for the outcome of a run, with its placeholders. `unparsed` is the text for a syntax error.
fn outcome(workshop: &Workshop, report: &Report, unparsed: Line, language: Language) -> String {
    let blame = &report.blame;
    let replay = workshop.replay.as_ref();
    let leader = replay.and_then(|replay| replay.result.0);
    let chose_leader = match report.answers[..] {
        [(_, first, _, true), (.., false)] => leader == raft::NodeId::new(first),
        _ => false,
    };
    let say = |line| language.say(line).to_owned();
    match &report.outcome {
        Outcome::Holds
            if workshop.exercise.name == "1"
                && replay.is_some_and(|it| it.is_first)
                && chose_leader =>
        {
            say(key!("exercise.chose"))
        }
        Outcome::Holds if leader.is_some() && replay.is_some_and(|it| it.is_first) => {
            row(language, &format!("works-{}", workshop.exercise.name))
        }
        Outcome::Holds => say(key!("exercise.works")),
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
        Outcome::Broken if blame.key.is_empty() || blame.line == 0 => say(key!("exercise.broken")),
        Outcome::Broken => row(language, &blame.key),
    }
}

/// The key of the text for a closing bracket that is missing or surplus, and that bracket.
fn unmatched_bracket(code: &str) -> Option<(Line, &'static str)> {
    let count = |sign: &str| own::tokens::tokens(code).filter(|(_, it)| *it == sign).count();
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
