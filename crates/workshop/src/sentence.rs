//! The headline and the sentence of an exercise. Servers, terms and lines come from the run.

use crate::dots::Dots;
use crate::report::{Outcome, Report};
use crate::state::{Phase, Workshop};
use crate::texts::{say, text};
use core::fmt::Display;
use raft::Rule;
use scenario::Language;
use sim::Property;

/// The headline, what happened, why it matters, and the words of the button, between ` | `.
pub(crate) fn sentence(workshop: &Workshop, language: Language) -> String {
    let (name, count) = (workshop.exercise.name, workshop.hunt.dots.count);
    let counted = |key| {
        say(language, key, &[("n", &grouped(count)), ("number", &grouped(workshop.hunt.watched))])
    };
    match &workshop.phase {
        Phase::Write if workshop.code == workshop.exercise.template => {
            text(language, &format!("write-{name}"))
        }
        Phase::Write => text(language, "changed"),
        Phase::Searches if workshop.hunt.faults.is_some() => text(language, "shortens"),
        Phase::Searches => counted("search"),
        Phase::Holds if count < Dots::ENOUGH => counted("stopped"),
        Phase::Holds => counted("holds"),
        Phase::Shows(report) if report.outcome == Outcome::Holds && 0 < count => counted("watch"),
        Phase::Shows(report) if !workshop.is_moving() => result(workshop, report, language),
        Phase::Shows(_) | Phase::Tries => text(language, "plays"),
    }
}

fn result(workshop: &Workshop, report: &Report, language: Language) -> String {
    let (blame, reel) = (&report.blame, workshop.reel.as_ref());
    let (leader, broken) = reel.map_or((None, None), |reel| reel.result);
    let (bracket_key, bracket) = unmatched_bracket(&workshop.tried).unwrap_or(("error", ""));
    let chose_leader = matches!(report.answers[..], [(_, first, _, true), (.., false)] if leader == raft::NodeId::new(first));
    let key = match &report.outcome {
        Outcome::Holds
            if workshop.exercise.name == "1"
                && reel.is_some_and(|it| it.is_first)
                && chose_leader =>
        {
            "chose".into()
        }
        Outcome::Holds if leader.is_some() && reel.is_some_and(|it| it.is_first) => {
            format!("works-{}", workshop.exercise.name)
        }
        Outcome::Holds => "works".into(),
        Outcome::Error(kind, _)
            if ["loop", "limit", "flood", "silence", "unsteady", "unsupported"]
                .contains(&kind.as_str()) =>
        {
            kind.clone()
        }
        Outcome::Error(..) if report.correction().is_some() => "misspelt".into(),
        Outcome::Error(..) if blame.server == 0 => bracket_key.into(),
        Outcome::Error(..) => "error".into(),
        Outcome::Stuck(key) => key.clone(),
        Outcome::Broken if blame.key.is_empty() || blame.line == 0 => "broken".into(),
        Outcome::Broken => blame.key.clone(),
    };
    let name = |number: u8| format!("S{number}");
    let candidate = |place: usize| name(report.answers.get(place).map_or(0, |it| it.1));
    let (wrong, right) = report.correction().unwrap_or_default();
    let place: [(&str, &dyn Display); 2] = [("server", &name(blame.server)), ("line", &blame.line)];
    let stopped = match (blame.server, blame.line) {
        (_, 0) => "stopped-somewhere",
        (0, _) => "unread-at",
        _ => "stopped-at",
    };
    let differs = match Rule::from_id(&blame.rule) {
        None => "differs-nowhere",
        Some(_) => "differs",
    };
    let has_two = broken.is_some_and(|it| it.property == Property::ElectionSafety);
    let values: [(&str, &dyn Display); 13] = [
        ("bracket", &bracket),
        ("voter", &name(report.answers.first().map_or(0, |it| it.0))),
        ("leader", &name(leader.map_or(0, raft::NodeId::number))),
        ("first", &candidate(0)),
        ("second", &candidate(1)),
        ("term", &broken.map_or(0, |it| it.term.0)),
        ("two", &text(language, if has_two { "two-leaders" } else { "two-votes" })),
        ("property", &broken.map_or("", |it| language.part("property", it.property.id(), 0))),
        (
            "violation",
            &broken.map(|it| scenario::explain_violation(&it, language)).unwrap_or_default(),
        ),
        ("stopped", &say(language, stopped, &place)),
        ("differs", &say(language, differs, &place)),
        ("wrong", &wrong),
        ("right", &right),
    ];
    say(language, &key, &[&values[..], &place].concat())
}

/// The key of the text for a closing bracket that is missing or surplus, and that bracket.
fn unmatched_bracket(code: &str) -> Option<(&'static str, &'static str)> {
    let count = |sign: &str| own::tokens::tokens(code).filter(|(_, it)| *it == sign).count();
    let mut pairs = [["(", ")"], ["{", "}"], ["[", "]"]].into_iter();
    let [opens, closes] = pairs.find(|[opens, closes]| count(opens) != count(closes))?;
    Some((if count(closes) < count(opens) { "bracket" } else { "surplus-bracket" }, closes))
}

/// `3,412`.
fn grouped(count: usize) -> String {
    if count < 1_000 {
        count.to_string()
    } else {
        format!("{},{:03}", count / 1_000, count % 1_000)
    }
}
