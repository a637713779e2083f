//! Second attempts at a line that fails as written: without full-width characters, and in everyday spellings.

use super::{LineKind, Progress, Reader};
use crate::format::lesson_lines::LessonLine;
use crate::format::puzzle::PuzzleLine;
use crate::language::phrase::phrase;
use crate::syntax::advice::advise;
use crate::syntax::error::{ParseError, Severity};
use crate::syntax::rewrite::{Rewrite, has_ambiguous_groups, narrowings, rewrites};
use crate::syntax::words::{Words, half_width};
use alloc::format;
use core::cell::RefCell;

impl Reader {
    /// Reads a line as it stands, or else with ASCII in the place of the full-width characters in as few of its
    /// first words as possible, so that a key or a value stays as it was typed.
    pub(super) fn read_in_any_width(&mut self, words: &Words<'_>) -> Result<(), ParseError> {
        let has_full_width =
            words.text().chars().any(|character| half_width(character) != character);
        if !has_full_width || self.is_prose(words) {
            return self.read_leniently(words);
        }

        // A failed attempt can change this state, so each one starts from a copy.
        let before = (self.progress.clone(), self.initial.clone(), self.sites.clone());
        let mut result = self.read_leniently(words);
        for narrowed in narrowings(words.text()) {
            if result.is_ok() {
                break;
            }
            (self.progress, self.initial, self.sites) = before.clone();
            result = self.read_leniently(&Words::new(words.line(), &narrowed));
        }
        result
    }

    /// True if the line holds a text for readers, whose characters must stay.
    fn is_prose(&self, words: &Words<'_>) -> bool {
        let head = words.clone().choice(&self.line_keywords, None).ok();
        matches!(
            head,
            Some(
                LineKind::Title
                    | LineKind::Note
                    | LineKind::Require
                    | LineKind::Lesson(_)
                    | LineKind::Button
                    | LineKind::Explain
                    | LineKind::Puzzle(PuzzleLine::Hint)
            )
        )
    }

    /// Reads a line as it is written, or else as an everyday spelling of a valid line.
    fn read_leniently(&mut self, words: &Words<'_>) -> Result<(), ParseError> {
        let before = self.progress.clone();
        let Err(error) = self.read_with_warnings(words.clone()) else { return Ok(()) };
        self.try_rewrites(words, error, before)
    }

    /// Reads a line, and warns if a value may be meant otherwise than it is read.
    fn read_with_warnings(&mut self, words: Words<'_>) -> Result<(), ParseError> {
        let line = words.line();
        let warning = RefCell::new(None);
        self.parse_line(words.warning_into(&warning))?;
        if let Some((warning, severity)) = warning.into_inner() {
            self.leniency_warnings.push((line, warning, severity));
        }
        Ok(())
    }

    /// Tries the rewrites of a line that has failed with `error`. The first valid one is accepted if its meaning is
    /// certain, and is otherwise suggested as the correction.
    fn try_rewrites(
        &mut self,
        words: &Words<'_>,
        error: ParseError,
        before: Progress,
    ) -> Result<(), ParseError> {
        let head = words.clone().choice(&self.line_keywords, None).ok();
        if head == Some(LineKind::Lesson(LessonLine::When)) && !error.has_hint() && error.column > 1
        {
            let examples = "when S1 is down; when S2 is leader; when no leader";
            return Err(error.with_hint(phrase!("hint-examples", examples = examples)));
        }
        if self.is_prose(words)
            || matches!(
                head,
                Some(
                    LineKind::Initial(_)
                        | LineKind::Site
                        | LineKind::RoundTrip
                        | LineKind::Puzzle(_)
                )
            )
        {
            return Err(error);
        }

        let after = self.progress.clone();
        for Rewrite { line, is_certain } in rewrites(words.text()).take(self.rewrites_left) {
            self.rewrites_left -= 1;
            self.progress = before.clone();
            let result = line
                .lines()
                .try_for_each(|text| self.read_with_warnings(Words::new(words.line(), text)));
            if result.is_ok() {
                if has_ambiguous_groups(words.text()) {
                    self.leniency_warnings.push((
                        words.line(),
                        phrase!("warn-read-as", line = line),
                        Severity::Strict,
                    ));
                }
                return if is_certain { Ok(()) } else { Err(words.corrected_line(error, &line)) };
            }
        }
        self.progress = after;

        // After a button, an action without a first word lacks its `do` rather than a time.
        if !self.buttons.is_empty()
            && crate::syntax::verb::parse_action(words.text(), self.servers()).is_ok()
        {
            return Err(words.corrected_line(error, &format!("do {}", words.text().trim())));
        }
        Err(advise(error, words.text()))
    }
}
