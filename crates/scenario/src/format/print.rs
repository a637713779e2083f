//! A scenario as text.

use crate::format::default_end::default_end;
use crate::format::parse::{PROGRAM_KEYWORD, TEXT_VERSION};
use crate::language::Language;
use crate::language::text::Text;
use crate::language::typography::breakable;
use crate::model::highlight::Highlight;
use crate::model::lesson::{Choice, Goal, LessonParts, Question};
use crate::model::moment::Moment;
use crate::model::puzzle::Move;
use crate::model::scenario::Scenario;
use crate::syntax::setting::ValueText;
use crate::syntax::value;
use crate::syntax::verb::ActionText;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt;
use sim::{Action, MANUAL_STEP, Setting, Sites, site_folds};

/// The canonical text of a scenario: [`crate::parse`] undoes it.
#[must_use]
pub fn print(scenario: &Scenario) -> String {
    scenario.to_string()
}

/// An action as its line has it, with the site that was chosen for a server that it adds.
#[must_use]
pub fn written_among(action: &Action, sites: &Sites) -> String {
    if let Some(server) = action.joining_server()
        && sites.added().contains(server)
        && let Some(site) = sites.of(server)
    {
        return format!("{} to {site}", ActionText(action));
    }
    ActionText(action).to_string()
}

/// The width at which a note continues on another line. A character outside ASCII counts as two.
const MAX_WIDTH: usize = 96;

impl fmt::Display for Scenario {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "raft-scenario {TEXT_VERSION}")?;
        for language in Language::ALL.iter().copied() {
            if let Some(text) = self.title.get(language) {
                write_line(f, "title", language, text)?;
            }
        }

        write_description(&self.lesson, f)?;
        write_settings(self, f)?;
        write_actions_and_notes(self, f)?;

        if !self.expectations.is_empty() {
            writeln!(f)?;
        }
        for expect in &self.expectations {
            writeln!(f, "expect {}", expect.claim)?;
        }

        if self.end < self.default_end() || self.end != default_end(self) {
            writeln!(f, "\nend {}", self.end)?;
        }
        if !self.program.is_empty() {
            write!(f, "\n{PROGRAM_KEYWORD}\n{}", self.program)?;
        }
        Ok(())
    }
}

/// The lines that a list of lessons shows.
fn write_description(parts: &LessonParts, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    write_wrapped(f, "about", &parts.about)?;
    if parts.minutes > 0 {
        writeln!(f, "minutes {}", parts.minutes)?;
    }
    if !parts.further_reading.is_empty() {
        write_line(f, "see", Language::ENGLISH, &parts.further_reading)?;
    }
    Ok(())
}

/// The servers, the seed, the settings that differ from their defaults, the initial state and the comparison.
fn write_settings(scenario: &Scenario, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let settings = &scenario.script.settings;
    writeln!(f, "servers {}", settings.servers)?;
    writeln!(f, "seed {}", scenario.script.seed)?;

    for setting in Setting::ALL {
        if setting.name != "servers" && !setting.is_default(settings) {
            writeln!(f, "{} {}", setting.name, ValueText(setting.get(settings)))?;
        }
    }

    crate::format::sites::print(&settings.sites, f)?;
    crate::format::initial::print(settings, f)?;
    if let Some(comparison) = scenario.lesson.comparison {
        writeln!(f, "compare {comparison}")?;
    }
    Ok(())
}

/// Actions and notes, ordered by moment. A note follows the actions of its moment.
fn write_actions_and_notes(scenario: &Scenario, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let mut actions = scenario.script.actions.iter().enumerate().peekable();
    // Actions that together affect a whole site are folded into one line.
    let folds = site_folds(&scenario.script, 0..usize::MAX);
    let mut folds = folds.iter().filter(|(_, fold)| fold.is_complete).peekable();
    let mut notes = scenario.notes.iter().peekable();

    // A note has no time of its own: the parser gives it the moment of the last timed line.
    let mut last_moment = Moment::default();
    let mut after_note = true;
    let mut is_manual = scenario.script.settings.manual;

    loop {
        let next_note = notes.peek().map(|note| note.moment);
        let next_action =
            actions.next_if(|(_, timed)| next_note.is_none_or(|note| Moment::from(*timed) <= note));
        if let Some((position, timed)) = next_action {
            let is_step =
                is_manual && Moment::from(timed) == Moment::new(last_moment.at + MANUAL_STEP);
            last_moment = Moment::from(timed);
            is_manual = timed.action.switches_manual().unwrap_or(is_manual);

            let gap = if after_note { "\n" } else { "" };
            let head = if is_step { "step".into() } else { format!("at {last_moment}") };
            if let Some((first, fold)) = folds.next_if(|(first, _)| *first == position) {
                writeln!(f, "{gap}{head} {}", fold.action)?;
                // The line stands for the fold's other actions too.
                while actions.next_if(|(position, _)| *position < first + fold.count).is_some() {}
            } else {
                writeln!(
                    f,
                    "{gap}{head} {}",
                    written_among(&timed.action, &scenario.script.settings.sites)
                )?;
            }
            after_note = false;
        } else if let Some(note) = notes.next() {
            if after_note {
                writeln!(f)?;
            }
            if note.moment > last_moment {
                writeln!(f, "at {}", note.moment)?;
            }
            last_moment = note.moment;

            write_wrapped(f, "note", &note.text)?;
            write_lesson_lines(scenario, note.moment, f)?;
            after_note = true;
        } else {
            return Ok(());
        }
    }
}

/// The marks, pins, question and goal that follow the note at a moment.
fn write_lesson_lines(
    scenario: &Scenario,
    moment: Moment,
    f: &mut fmt::Formatter<'_>,
) -> fmt::Result {
    let mut marks = Vec::new();
    let mut pins = Vec::new();
    for mark in scenario.lesson.marks_at(moment) {
        if matches!(mark, Highlight::Pin(_)) {
            pins.push(mark.to_string());
        } else {
            marks.push(mark.to_string());
        }
    }

    for (head, items) in [("mark", marks), ("pin", pins)] {
        if !items.is_empty() {
            writeln!(f, "{head} {}", items.join(", "))?;
        }
    }

    if let Some(question) = scenario.lesson.question_at(moment) {
        write_question(f, question)?;
    }
    if let Some(goal) = scenario.lesson.goal_at(moment) {
        write_wrapped(f, "goal", &goal.text)?;
        write_buttons(f, goal, scenario)?;
        for condition in goal.conditions() {
            writeln!(f, "when {condition}")?;
        }
        write_puzzle(f, goal, scenario)?;
        write_wrapped(f, "then", &goal.explanation)?;
        write_wrong_choices(f, goal, scenario)?;
    }
    Ok(())
}

/// The buttons of the goal. A run that has gone on after it cannot have any, and keeps them as comments.
fn write_buttons(f: &mut fmt::Formatter<'_>, goal: &Goal, scenario: &Scenario) -> fmt::Result {
    let prefix = if scenario.waits_at_goal() { "" } else { "# " };
    for button in &goal.buttons {
        write_unwrapped(f, &format!("{prefix}button"), &button.label)?;
        for action in &button.actions {
            writeln!(f, "{prefix}do {}", written_among(action, &scenario.script.settings.sites))?;
        }
    }
    Ok(())
}

/// The lines of a puzzle, which are comments wherever the buttons are.
fn write_puzzle(f: &mut fmt::Formatter<'_>, goal: &Goal, scenario: &Scenario) -> fmt::Result {
    let Some(puzzle) = &goal.puzzle else { return Ok(()) };
    let prefix = if scenario.waits_at_goal() { "" } else { "# " };

    let kinds: Vec<&str> = puzzle.kinds.iter().map(|kind| kind.id()).collect();
    writeln!(f, "{prefix}moves {}", kinds.join(" "))?;
    for hint in &puzzle.hints {
        write_unwrapped(f, &format!("{prefix}hint"), hint)?;
    }
    writeln!(f, "{prefix}solution {}", Move::list(&puzzle.solution))
}

/// The wrong choices, which are comments wherever the buttons are.
fn write_wrong_choices(
    f: &mut fmt::Formatter<'_>,
    goal: &Goal,
    scenario: &Scenario,
) -> fmt::Result {
    let prefix = if scenario.waits_at_goal() { "" } else { "# " };
    for choice in &goal.wrong_choices {
        for condition in &choice.conditions {
            writeln!(f, "{prefix}if {condition}")?;
        }
        write_wrapped(f, &format!("{prefix}explain"), &choice.text)?;
    }
    Ok(())
}

/// A question with its answers: first the servers and numbers, then the phrases, each in a line.
fn write_question(f: &mut fmt::Formatter<'_>, question: &Question) -> fmt::Result {
    write_wrapped(f, "ask", &question.text)?;
    for (head, is_right) in [("right", true), ("wrong", false)] {
        let answers = question.answers.iter().filter(|answer| answer.is_right == is_right);
        let words: Vec<String> =
            answers.filter_map(|answer| one_word_answer(&answer.choice)).collect();
        if !words.is_empty() {
            writeln!(f, "{head} {}", words.join(" "))?;
        }
    }

    for answer in &question.answers {
        let Choice::Phrase(text) = &answer.choice else { continue };
        let head = if answer.is_right { "right" } else { "wrong" };
        for language in Language::ALL.iter().copied() {
            if let Some(text) = text.get(language) {
                write_line(f, head, language, text)?;
            }
        }
    }
    Ok(())
}

/// An answer in a word; none for a phrase.
fn one_word_answer(choice: &Choice) -> Option<String> {
    Some(match choice {
        Choice::Server(server) => value::with_roles(server.to_string()),
        Choice::Number(number) => number.to_string(),
        Choice::Yes => "yes".into(),
        Choice::No => "no".into(),
        Choice::Phrase(_) => return None,
    })
}

/// A text in all its languages, each in one line, because a further line would start another text.
fn write_unwrapped(f: &mut fmt::Formatter<'_>, head: &str, text: &Text) -> fmt::Result {
    for language in Language::ALL.iter().copied() {
        if let Some(text) = text.get(language) {
            write_line(f, head, language, text)?;
        }
    }
    Ok(())
}

/// A text in all its languages, each in as many lines as it needs.
fn write_wrapped(f: &mut fmt::Formatter<'_>, head: &str, text: &Text) -> fmt::Result {
    for language in Language::ALL.iter().copied() {
        let Some(text) = text.get(language) else { continue };
        let mut rest = text;
        while !rest.is_empty() {
            let (line, remainder) = rest.split_at(line_length(rest));
            write_line(f, head, language, line.trim_end())?;
            rest = remainder;
        }
    }
    Ok(())
}

/// The number of bytes of `text` that fit into one line: whole words, and at least one.
fn line_length(text: &str) -> usize {
    let mut width = 0;
    let mut length = 0;
    for word in breakable(text) {
        width += word.chars().map(|c| if c.is_ascii() { 1 } else { 2 }).sum::<usize>();
        if width > MAX_WIDTH && length > 0 {
            break;
        }
        length += word.len();
    }
    length
}

fn write_line(
    f: &mut fmt::Formatter<'_>,
    head: &str,
    language: Language,
    text: &str,
) -> fmt::Result {
    writeln!(f, "{head} {}{text}", language.prefix(text))
}
