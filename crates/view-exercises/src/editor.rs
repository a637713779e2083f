//! The editor's view model: its cells and its highlighted lines.

use crate::dots::Dots;
use crate::report::{Outcome, Report};
use crate::state::{ExerciseState, Phase};
use crate::texts::row;
use scenario::{Language, key, text};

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
    pub revision: u32,
    /// True if the code is shown.
    pub is_open: bool,
}

/// A highlighted line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The number, from 1.
    pub line: u32,
    /// The label at its end; may be empty.
    pub label: String,
    /// The reason.
    pub kind: MarkKind,
}

/// The reason why a line is marked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// The line sends the reply.
    Answers,
    /// The line behaved correctly.
    Right,
    /// The line made the mistake.
    Wrong,
}

/// The sections of the code.
#[must_use]
pub fn cells(state: &ExerciseState, language: Language) -> Vec<CellView<'_>> {
    let exercise = state.exercise;

    let mut views = Vec::new();
    for (first, cell) in state.cells.numbered() {
        let name = if cell.name.is_empty() { exercise.name } else { cell.name };
        let is_vote_saved = name == "disk" && state.keeps_vote;
        let note = if is_vote_saved { text!(language, "exercise.on-disk") } else { "" };

        let mut lines = Vec::new();
        for line in cell.text.split('\n') {
            let is_given =
                !exercise.is_whole_server() && exercise.template.lines().any(|given| given == line);
            lines.push((vec![("", line.to_owned())], is_given));
        }

        views.push(CellView {
            title: row(language, &format!("cell-{name}")),
            note: note.to_owned(),
            text: &cell.text,
            first,
            lines,
            revision: state.revision,
            is_open: cell.is_open,
        });
    }
    views
}

/// The last lines of console output up to the moment that is shown, each with its time and server.
#[must_use]
pub fn console(state: &ExerciseState) -> String {
    const MAX_LINES: usize = 200;
    let Some(replay) = &state.replay else { return String::new() };

    let lines = replay.play.timeline().world().console();
    let recent = lines.iter().skip(lines.len().saturating_sub(MAX_LINES));
    recent.map(|line| format!("{} {} › {}\n", line.time, line.server, line.value)).collect()
}

/// The highlighted lines.
#[must_use]
pub fn marks(state: &ExerciseState, language: Language) -> Vec<Mark> {
    if let Some((line, text)) = &state.syntax_error {
        return vec![Mark { line: *line, label: text.clone(), kind: MarkKind::Wrong }];
    }
    match &state.phase {
        Phase::Editing => template_mark(state, language).into_iter().collect(),
        Phase::Showing(_) if state.code != state.tried_code => Vec::new(),
        Phase::Showing(report) if state.failure().is_some() => {
            blame_mark(report, language).into_iter().collect()
        }
        Phase::Showing(report) => reply_marks(state, report, language),
        Phase::Passed if state.search.dots.count >= Dots::ENOUGH => proven_marks(state, language),
        Phase::Passed | Phase::Running | Phase::Searching => Vec::new(),
    }
}

/// The wrong line of the template, before the first run.
fn template_mark(state: &ExerciseState, language: Language) -> Option<Mark> {
    let exercise = state.exercise;
    if state.code != exercise.template {
        return None;
    }

    let (before, _) = exercise.template.split_once(exercise.steps().next()?.old)?;
    let text = row(language, &format!("will-{}", exercise.name));
    Some(Mark { line: before.lines().count() as u32 + 1, label: text, kind: MarkKind::Answers })
}

/// The line that made the mistake, labelled with the votes that it granted.
fn blame_mark(Report { blame, answers, .. }: &Report, language: Language) -> Option<Mark> {
    if blame.line == 0 {
        return None;
    }

    let answers = if blame.key == "forgot" { &[] } else { &answers[..] };
    let votes: Vec<String> =
        answers.iter().map(|answer| vote_label(answer.candidate, true, language)).collect();
    let text = votes.join(scenario::typography::comma(language));
    Some(Mark { line: blame.line, label: text, kind: MarkKind::Wrong })
}

/// The lines that have answered the two candidates so far.
fn reply_marks(state: &ExerciseState, report: &Report, language: Language) -> Vec<Mark> {
    let shown_record = match &state.replay {
        Some(replay) if replay.is_first => replay.play.record(),
        Some(_) | None => 0,
    };
    let has_passed = report.outcome == Outcome::Passed && !state.is_moving();
    let tone = if has_passed { MarkKind::Right } else { MarkKind::Answers };

    let mut marks: Vec<Mark> = Vec::new();
    for reply in report.replies.iter().filter(|reply| reply.record <= shown_record) {
        let text = vote_label(reply.candidate, reply.is_yes, language);
        match marks.iter_mut().find(|mark| mark.line == reply.line) {
            Some(mark) => mark.label.extend([", ", &text]),
            None => marks.push(Mark { line: reply.line, label: text, kind: tone }),
        }
    }
    marks
}

/// The lines that were seen to enforce a rule.
fn proven_marks(state: &ExerciseState, language: Language) -> Vec<Mark> {
    let mark =
        |&(line, key)| Mark { line, label: language.text(key).to_owned(), kind: MarkKind::Right };
    state.search.proven.iter().map(mark).collect()
}

/// The label for a granted or denied vote for this candidate.
fn vote_label(candidate: u8, is_yes: bool, language: Language) -> String {
    let key = if is_yes { key!("exercise.yes-to") } else { key!("exercise.no-to") };
    language.format(key, &[("server", &format!("S{candidate}"))])
}
