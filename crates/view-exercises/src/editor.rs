//! The editor's view model: its cells and its highlighted lines.

use crate::dots::Dots;
use crate::report::{Outcome, Report};
use crate::state::{Phase, Workshop};
use crate::texts::row;
use scenario::{Language, key, say};

/// The reference of the server API. The editor completes the names that begin its indented lines.
pub const API: &str = include_str!("api.txt");

/// A line, as pieces with their classes. The editor highlights by itself, so there is one plain piece.
pub(crate) type Line = Vec<(&'static str, String)>;

/// A cell of the editor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CellView<'a> {
    /// The event in plain words.
    pub title: String,
    /// The note at the end of the heading; may be empty.
    pub note: String,
    /// The code.
    pub text: &'a str,
    /// The number of its first line in the file.
    pub first: u32,
    /// The lines, each with true if the template has it.
    pub lines: Vec<(Line, bool)>,
    /// A number that grows when something other than typing changes the code.
    pub edition: u32,
    /// True if the code is shown.
    pub is_open: bool,
}

/// A highlighted line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The number, from 1.
    pub line: u32,
    /// The label at its end; may be empty.
    pub says: String,
    /// The reason.
    pub tone: Tone,
}

/// The reason why a line is marked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// The line sends the reply.
    Answers,
    /// The line behaved correctly.
    Right,
    /// The line made the mistake.
    Wrong,
}

/// The sections of the code.
#[must_use]
pub fn cells(workshop: &Workshop, language: Language) -> Vec<CellView<'_>> {
    let exercise = workshop.exercise;

    let mut views = Vec::new();
    for (first, cell) in workshop.cells.numbered() {
        let name = if cell.name.is_empty() { exercise.name } else { cell.name };
        let is_vote_saved = name == "disk" && workshop.keeps_vote;
        let note = if is_vote_saved { say!(language, "exercise.on-disk") } else { "" };

        let mut lines = Vec::new();
        for line in cell.text.split('\n') {
            let is_given =
                !exercise.is_whole() && exercise.template.lines().any(|given| given == line);
            lines.push((vec![("", line.to_owned())], is_given));
        }

        views.push(CellView {
            title: row(language, &format!("cell-{name}")),
            note: note.to_owned(),
            text: &cell.text,
            first,
            lines,
            edition: workshop.edition,
            is_open: cell.is_open,
        });
    }
    views
}

/// The last lines of console output up to the moment that is shown, each with its time and server.
#[must_use]
pub fn console(workshop: &Workshop) -> String {
    const MAX_LINES: usize = 200;
    let Some(replay) = &workshop.replay else { return String::new() };

    let lines = replay.play.timeline().world().console();
    let recent = lines.iter().skip(lines.len().saturating_sub(MAX_LINES));
    recent.map(|line| format!("{} {} › {}\n", line.time, line.server, line.value)).collect()
}

/// The highlighted lines.
#[must_use]
pub fn marks(workshop: &Workshop, language: Language) -> Vec<Mark> {
    if let Some((line, text)) = &workshop.syntax_error {
        return vec![Mark { line: *line, says: text.clone(), tone: Tone::Wrong }];
    }
    match &workshop.phase {
        Phase::Editing => template_mark(workshop, language).into_iter().collect(),
        Phase::Showing(_) if workshop.code != workshop.tried => Vec::new(),
        Phase::Showing(report) if workshop.failure().is_some() => {
            blame_mark(report, language).into_iter().collect()
        }
        Phase::Showing(report) => reply_marks(workshop, report, language),
        Phase::Passed if workshop.search.dots.count >= Dots::ENOUGH => {
            proven_marks(workshop, language)
        }
        Phase::Passed | Phase::Running | Phase::Searching => Vec::new(),
    }
}

/// The wrong line of the template, before the first run.
fn template_mark(workshop: &Workshop, language: Language) -> Option<Mark> {
    let exercise = workshop.exercise;
    if workshop.code != exercise.template {
        return None;
    }

    let (before, _) = exercise.template.split_once(exercise.steps().next()?.old)?;
    let says = row(language, &format!("will-{}", exercise.name));
    Some(Mark { line: before.lines().count() as u32 + 1, says, tone: Tone::Answers })
}

/// The line that made the mistake, labelled with the votes that it granted.
fn blame_mark(Report { blame, answers, .. }: &Report, language: Language) -> Option<Mark> {
    if blame.line == 0 {
        return None;
    }

    let answers = if blame.key == "forgot" { &[] } else { &answers[..] };
    let votes: Vec<String> =
        answers.iter().map(|answer| vote_label(answer.candidate, true, language)).collect();
    let says = votes.join(scenario::typography::comma(language));
    Some(Mark { line: blame.line, says, tone: Tone::Wrong })
}

/// The lines that have answered the two candidates so far.
fn reply_marks(workshop: &Workshop, report: &Report, language: Language) -> Vec<Mark> {
    let shown_record = match &workshop.replay {
        Some(replay) if replay.is_first => replay.play.record(),
        Some(_) | None => 0,
    };
    let has_passed = report.outcome == Outcome::Passed && !workshop.is_moving();
    let tone = if has_passed { Tone::Right } else { Tone::Answers };

    let mut marks: Vec<Mark> = Vec::new();
    for reply in report.replies.iter().filter(|reply| reply.record <= shown_record) {
        let says = vote_label(reply.candidate, reply.is_yes, language);
        match marks.iter_mut().find(|mark| mark.line == reply.line) {
            Some(mark) => mark.says.extend([", ", &says]),
            None => marks.push(Mark { line: reply.line, says, tone }),
        }
    }
    marks
}

/// The lines that were seen to enforce a rule.
fn proven_marks(workshop: &Workshop, language: Language) -> Vec<Mark> {
    let mark = |&(line, key)| Mark { line, says: language.say(key).to_owned(), tone: Tone::Right };
    workshop.search.proven.iter().map(mark).collect()
}

/// The label for a granted or denied vote for this candidate.
fn vote_label(candidate: u8, is_yes: bool, language: Language) -> String {
    let key = if is_yes { key!("exercise.yes-to") } else { key!("exercise.no-to") };
    language.say_of(key, &[("server", &format!("S{candidate}"))])
}
