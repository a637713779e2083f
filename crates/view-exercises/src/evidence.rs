//! The evidence below the code: the server's variables, the faults of the run, and the rule.

use crate::report::{Blame, Outcome, Report};
use crate::state::ExerciseState;
use crate::texts::row;
use raft::Rule;
use scenario::{HANDLERS, Language, text};

/// The evidence for a failure. Parts that it does not have are empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Evidence {
    /// The heading of the values.
    pub title: String,
    /// The names that the code could have used, each with its value and its meaning, which may be empty.
    pub values: Vec<[String; 3]>,
    /// The JavaScript engine's error message.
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

/// The maximum number of longer runs that are drawn.
const MAX_LONGER_RUNS: usize = 3;

/// An even sample of the lengths that a run had before it was shortest.
fn longer_runs(lengths: &[u32]) -> Vec<u32> {
    let Some((_, longer)) = lengths.split_last() else { return Vec::new() };
    let step = longer.len() / MAX_LONGER_RUNS + 1;
    longer.iter().copied().step_by(step).collect()
}

impl Evidence {
    pub(crate) fn of(state: &ExerciseState, report: &Report, language: Language) -> Self {
        if let Outcome::Error(kind, message) = &report.outcome {
            return Self::of_error(state, kind, message);
        }

        let blame = &report.blame;
        Self {
            title: text!(language, "exercise.knew", server = format!("S{}", blame.server)),
            values: values(blame, language),
            longer: longer_runs(&report.lengths),
            faults: faults(state, report, language),
            rule: Rule::from_id(&blame.rule)
                .map(|rule| (rule_heading(rule, language), rule.sentence())),
            handlers: HANDLERS
                .into_iter()
                .filter(|handler| state.exercise.is_whole_server() && *handler == blame.handler)
                .map(|handler| (handler, Some(blame.line)))
                .collect(),
            ..Self::default()
        }
    }

    /// The evidence for an exception or a syntax error.
    fn of_error(state: &ExerciseState, kind: &str, message: &str) -> Self {
        let correction = corrected_line(state);
        let is_explained = correction.is_some() || kind == "loop";
        let error = if is_explained { String::new() } else { message.to_owned() };
        Self { error, correction, ..Self::default() }
    }
}

/// The first line that the suggested correction changes, before and after it.
fn corrected_line(state: &ExerciseState) -> Option<[String; 2]> {
    let corrected = state.corrected()?;
    let (old, new) = state.code.lines().zip(corrected.lines()).find(|(old, new)| old != new)?;
    Some([old, new].map(|line| line.trim().to_owned()))
}

/// The heading and the faults of a run that the search has found and shrunk.
fn faults(
    state: &ExerciseState,
    report: &Report,
    language: Language,
) -> Option<(String, Vec<String>)> {
    let original_length = report.lengths.first()?;
    let actions = &state.replay.as_ref()?.play.timeline().branch().script().actions;

    let heading = text!(language, "exercise.faults", before = original_length, n = actions.len());
    Some((heading, actions.iter().map(|timed| scenario::mark(&timed.action, language)).collect()))
}

fn rule_heading(rule: Rule, language: Language) -> String {
    let section = view_player::sources::cited(rule.section(), language);
    format!("{} {} ({section})", text!(language, "exercise.rule"), rule.id())
}

/// The variables that matter for a mistake that the exercises know; none for any other.
fn relevant_names(mistake: &str) -> Option<&'static [&'static str]> {
    match mistake {
        "twice" | "forgot" => Some(&["candidate", "this.votedFor"]),
        "lacks" => Some(&["lastLogIndex", "lastLogTerm", "this.log"]),
        "cuts" => Some(&["prevLogIndex", "entries", "this.log"]),
        "unchecked" => Some(&["prevLogIndex", "prevLogTerm", "this.log"]),
        "old-term" => Some(&["this.currentTerm", "this.log"]),
        _ => None,
    }
}

/// The name, value and meaning of each relevant variable. An unknown mistake has all defined ones, without meanings.
fn values(blame: &Blame, language: Language) -> Vec<[String; 3]> {
    let relevant = relevant_names(&blame.key);
    let is_vote_request = blame.knew.iter().any(|(name, _)| name == "lastLogTerm");

    let mut rows = Vec::new();
    for (name, value) in &blame.knew {
        let name = if name == "from" && is_vote_request { "candidate" } else { name };
        let is_shown = match relevant {
            Some(names) => names.contains(&name),
            None => value != "undefined",
        };
        if !is_shown {
            continue;
        }

        let mut meaning = String::new();
        if relevant.is_some() && name != "this.log" {
            // The mistake decides why a vote is missing: it was never recorded, or it was not persisted.
            let key = if name == "this.votedFor" && value == "null" { &blame.key } else { name };
            meaning = row(language, &format!("means-{key}"));
        }

        let value = value.replace("\"term\":", "term: ").replace("\"command\":", "command: ");
        rows.push([name.to_owned(), value.replace(',', ", "), meaning]);
    }
    rows
}
