//! The evidence below the code: what a server knew, the faults of the run, and the rule.

use crate::report::{Blame, Outcome, Report};
use crate::state::Workshop;
use crate::texts::row;
use raft::Rule;
use scenario::internal::HANDLERS;
use scenario::{Language, say};

/// The evidence for a failure. Parts that it does not have are empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Proof {
    /// The heading of the values.
    pub title: String,
    /// The names that the code could have used, each with its value and its meaning, which may be empty.
    pub values: Vec<[String; 3]>,
    /// The engine's words about a mistake.
    pub error: String,
    /// The misspelt line, and the corrected one.
    pub correction: Option<[String; 2]>,
    /// The heading of the faults of a run that the search found, and those faults.
    pub faults: Option<(String, Vec<String>)>,
    /// The number of actions in some of the longer runs that failed, the longest first.
    pub longer: Vec<u32>,
    /// The rule with its section, and its sentence in English.
    pub rule: Option<(String, &'static str)>,
    /// The blamed handler of the whole server, with the line.
    pub handlers: Vec<(&'static str, Option<u32>)>,
}

/// The most longer runs that are drawn.
const MAX_LONGER: usize = 3;

impl Proof {
    pub(crate) fn of(workshop: &Workshop, report: &Report, language: Language) -> Self {
        let blame = &report.blame;
        if let Outcome::Error(kind, text) = &report.outcome {
            let correction = workshop.corrected().and_then(|code| {
                let (old, new) =
                    workshop.code.lines().zip(code.lines()).find(|(old, new)| old != new)?;
                Some([old, new].map(|line| line.trim().to_owned()))
            });
            let is_said = correction.is_some() || kind == "loop";
            return Self {
                error: if is_said { String::new() } else { text.clone() },
                correction,
                ..Self::default()
            };
        }
        let found = report.lengths.first().zip(workshop.replay.as_ref());
        let faults = found.map(|(before, replay)| {
            let acts = &replay.play.timeline().branch().script().acts;
            let title = say!(language, "exercise.faults", before = before, n = acts.len());
            (title, acts.iter().map(|timed| scenario::mark(&timed.act, language)).collect())
        });
        let longer = report.lengths.split_last().map_or(&[][..], |(_, longer)| longer);
        let named = |rule: Rule| {
            format!(
                "{} {} ({})",
                say!(language, "exercise.rule").to_owned(),
                rule.id(),
                rule.section().replace("thesis", scenario::say!(language, "thesis"))
            )
        };
        Self {
            title: say!(language, "exercise.knew", server = format!("S{}", blame.server)),
            values: values(blame, language),
            longer: longer.iter().copied().step_by(longer.len() / MAX_LONGER + 1).collect(),
            faults,
            rule: Rule::from_id(&blame.rule).map(|rule| (named(rule), rule.sentence())),
            handlers: HANDLERS
                .into_iter()
                .filter(|it| workshop.exercise.is_whole() && *it == blame.handler)
                .map(|it| (it, Some(blame.line)))
                .collect(),
            ..Self::default()
        }
    }
}

/// The values that matter for a known mistake; all of them for another.
fn values(blame: &Blame, language: Language) -> Vec<[String; 3]> {
    let names = match blame.key.as_str() {
        "twice" | "forgot" => "candidate this.votedFor",
        "lacks" => "lastLogIndex lastLogTerm this.log",
        "cuts" => "prevLogIndex entries this.log",
        "unchecked" => "prevLogIndex prevLogTerm this.log",
        "old-term" => "this.currentTerm this.log",
        _ => "",
    };
    let is_vote = blame.knew.iter().any(|(name, _)| name == "lastLogTerm");
    let value = |(name, value): &(String, String)| {
        let name = if name == "from" && is_vote { "candidate" } else { name };
        let is_shown =
            names.is_empty() && value != "undefined" || names.split(' ').any(|it| it == name);
        let value = value.replace("\"term\":", "term: ").replace("\"command\":", "command: ");
        let key = if name == "this.votedFor" && value == "null" { &blame.key } else { name };
        let means = || {
            if names.is_empty() || name == "this.log" {
                String::new()
            } else {
                row(language, &format!("means-{key}"))
            }
        };
        is_shown.then(|| [name.to_owned(), value.replace(',', ", "), means()])
    };
    blame.knew.iter().filter_map(value).collect()
}
