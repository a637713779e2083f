//! The editor as plain values: its cells, and the lines that matter now.

use crate::dots::Dots;
use crate::listing::{Line, listing};
use crate::report::{Outcome, Report};
use crate::state::{Phase, Workshop};
use crate::texts::{say, text};
use scenario::Language;

/// A cell of the editor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CellView<'a> {
    /// The event in plain words.
    pub title: String,
    /// The words at the end of the heading; may be empty.
    pub note: String,
    /// The code.
    pub text: &'a str,
    /// The number of its first line in the file.
    pub first: u32,
    /// The coloured lines, each with true if the template has it.
    pub lines: Vec<(Line, bool)>,
    /// A number that grows when a button changes the code: the field's own undo no longer fits then.
    pub edition: u32,
    /// True if the code is shown.
    pub is_open: bool,
}

/// A line that matters now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The number, from 1.
    pub line: u32,
    /// The words at its end; may be empty.
    pub says: String,
    /// The reason.
    pub tone: Tone,
}

/// The reason why a line is marked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// The line answers.
    Answers,
    /// The line did its part.
    Right,
    /// The line made the mistake.
    Wrong,
}

pub(crate) fn cells(workshop: &Workshop, language: Language) -> Vec<CellView<'_>> {
    let exercise = workshop.exercise;
    let is_given =
        |line: &str| !exercise.is_whole() && exercise.template.lines().any(|it| it == line);
    let keeps_vote = |line: &str| {
        let (fields, _) = line.split_once("//").unwrap_or((line, ""));
        fields.starts_with("  disk:") && fields.contains("votedFor:") && !fields.contains("memory")
    };
    let cells = workshop.cells.numbered().map(|(first, cell)| {
        let name = if cell.name.is_empty() { exercise.name } else { cell.name };
        let is_saved = name == "disk" && cell.text.lines().any(keeps_vote);
        CellView {
            title: text(language, &format!("cell-{name}")),
            note: if is_saved { text(language, "on-disk") } else { String::new() },
            text: &cell.text,
            first,
            lines: listing(&cell.text)
                .into_iter()
                .zip(cell.text.split('\n').map(is_given))
                .collect(),
            edition: workshop.edition,
            is_open: cell.is_open,
        }
    });
    cells.collect()
}

pub(crate) fn marks(workshop: &Workshop, language: Language) -> Vec<Mark> {
    if let Some((line, says)) = &workshop.typo {
        return vec![Mark { line: *line, says: says.clone(), tone: Tone::Wrong }];
    }
    match &workshop.phase {
        Phase::Write => will_answer(workshop, language).into_iter().collect(),
        Phase::Shows(_) if workshop.code != workshop.tried => Vec::new(),
        Phase::Shows(report) if workshop.failure().is_some() => {
            blamed(report, language).into_iter().collect()
        }
        Phase::Shows(report) => answered(workshop, report, language),
        Phase::Holds if Dots::ENOUGH <= workshop.hunt.dots.count => corrections(workshop, language),
        Phase::Holds | Phase::Tries | Phase::Searches => Vec::new(),
    }
}

/// The wrong line of the template, before the first run.
fn will_answer(workshop: &Workshop, language: Language) -> Option<Mark> {
    let exercise = Some(workshop.exercise).filter(|it| it.template == workshop.code)?;
    let (before, _) = exercise.template.split_once(exercise.steps().next()?.old)?;
    let says = text(language, &format!("will-{}", exercise.name));
    Some(Mark { line: before.lines().count() as u32 + 1, says, tone: Tone::Answers })
}

fn blamed(Report { blame, answers, .. }: &Report, language: Language) -> Option<Mark> {
    let votes = answers.iter().filter(|_| blame.key != "forgot");
    let votes: Vec<String> = votes.map(|it| vote(it.1, true, language)).collect();
    (0 < blame.line).then(|| Mark { line: blame.line, says: votes.join(", "), tone: Tone::Wrong })
}

/// The lines that have answered the two candidates so far.
fn answered(workshop: &Workshop, report: &Report, language: Language) -> Vec<Mark> {
    let record = workshop.reel.as_ref().filter(|it| it.is_first).map_or(0, |it| it.play.record());
    let has_held = report.outcome == Outcome::Holds && !workshop.is_moving();
    let tone = if has_held { Tone::Right } else { Tone::Answers };
    let mut marks: Vec<Mark> = Vec::new();
    for reply in report.replies.iter().filter(|it| it.record <= record) {
        let says = vote(reply.candidate, reply.is_yes, language);
        match marks.iter_mut().find(|it| it.line == reply.line) {
            Some(mark) => mark.says.extend([", ", &says]),
            None => marks.push(Mark { line: reply.line, says, tone }),
        }
    }
    marks
}

/// The lines of the vote that keep a rule, each by what only it says.
fn corrections(workshop: &Workshop, language: Language) -> Vec<Mark> {
    let mark = |(words, key)| {
        let is_it = |(line, _): &(&str, u32)| line.trim_start().starts_with(words);
        let (_, line) = workshop.code.lines().zip(1..).find(is_it)?;
        Some(Mark { line, says: text(language, key), tone: Tone::Right })
    };
    let rules = [("this.votedFor = candidate", "keeps-vote"), (": lastLogTerm <", "keeps-saved")];
    rules.into_iter().filter_map(mark).collect()
}

fn vote(candidate: u8, is_yes: bool, language: Language) -> String {
    say(language, if is_yes { "yes-to" } else { "no-to" }, &[("server", &format!("S{candidate}"))])
}
