//! Mistakes in a scenario's text.

use crate::language::Language;
use crate::language::phrase::{Mismatch, Phrase, phrase};
use alloc::boxed::Box;
use alloc::format;
use alloc::string::{String, ToString};
use core::fmt;

/// A mistake in a scenario's text, with its place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseError {
    /// The line, from 1.
    pub line: u32,
    /// The character in the line, from 1.
    pub column: u32,
    details: Box<ErrorDetails>,
}

/// The effect of a warning on `render --strict`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Severity {
    /// The command fails.
    Strict,
    /// The command prints it and succeeds, because a release accepted such texts.
    Advisory,
}

/// The large parts of an error. They are boxed, so that a `Result` stays small.
#[derive(Clone, Debug, PartialEq, Eq)]
struct ErrorDetails {
    mismatch: Mismatch,
    correction: Option<Correction>,
}

/// An edit of one line: `length` characters from `column` on are replaced by `with`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Correction {
    /// The first character to replace, from 1.
    pub column: u32,
    /// The number of characters to replace.
    pub length: u32,
    /// The replacement.
    pub replacement: String,
}

impl ParseError {
    /// The longest word that is quoted in full, in characters.
    const MAX_QUOTE: usize = 40;

    pub(crate) fn new(line: u32, column: u32, expected: Phrase, found: Phrase) -> Self {
        Self {
            line,
            column,
            details: Box::new(ErrorDetails {
                mismatch: Mismatch { expected, found, hint: None },
                correction: None,
            }),
        }
    }

    /// A word in quotation marks, cut after [`ParseError::MAX_QUOTE`] characters.
    pub(crate) fn quote(word: &str) -> Phrase {
        match word.char_indices().nth(Self::MAX_QUOTE) {
            None => phrase!("found-word", word = word),
            Some((end, _)) => phrase!("found-word", word = format!("{}…", &word[..end])),
        }
    }

    pub(crate) fn with_hint(mut self, hint: Phrase) -> Self {
        self.details.mismatch.hint = Some(hint);
        self
    }

    pub(crate) fn with_expected(mut self, expected: Phrase) -> Self {
        self.details.mismatch.expected = expected;
        self
    }

    pub(crate) fn with_found(mut self, found: Phrase) -> Self {
        self.details.mismatch.found = found;
        self
    }

    pub(crate) fn with_correction(mut self, correction: Correction) -> Self {
        self.details.correction = Some(correction);
        self
    }

    pub(crate) fn without_correction(mut self) -> Self {
        self.details.correction = None;
        self
    }

    pub(crate) fn into_mismatch(self) -> Mismatch {
        self.details.mismatch
    }

    /// The word that was found, unless that was something else, such as the end of the line.
    pub(crate) fn found_word(&self) -> Option<&str> {
        self.details.mismatch.found.value_in(crate::key!("found-word"), "word")
    }

    pub(crate) fn has_hint(&self) -> bool {
        self.details.mismatch.hint.is_some()
    }

    /// The expectation.
    #[must_use]
    pub fn expected(&self, language: Language) -> String {
        self.details.mismatch.expected.text(language)
    }

    /// The text that was found: a quoted word, or "the end of the line".
    #[must_use]
    pub fn found(&self, language: Language) -> String {
        self.details.mismatch.found.text(language)
    }

    /// The edit that corrects the mistake, if one is known.
    #[must_use]
    pub fn correction(&self) -> Option<&Correction> {
        self.details.correction.as_ref()
    }

    /// The mistake as one sentence without its place.
    #[must_use]
    pub fn text(&self, language: Language) -> String {
        let Mismatch { expected, found, .. } = &self.details.mismatch;
        let expected = expected.text(language);
        let found = found.text(language);
        crate::text!(language, "error-text", expected = expected, found = found)
    }

    /// A guess at the intended text.
    #[must_use]
    pub fn hint(&self, language: Language) -> Option<String> {
        self.details.mismatch.hint.as_ref().map(|hint| hint.text(language))
    }

    /// Place, sentence and hint: `line 7, column 12: expected …`.
    #[must_use]
    pub fn full_text(&self, language: Language) -> String {
        let location = crate::text!(language, "error-at", line = self.line, column = self.column);
        format!("{location}: {}", self.text_with_hint(language))
    }

    /// The same without the place: `expected …, found … (…)`.
    #[must_use]
    pub fn text_with_hint(&self, language: Language) -> String {
        let hint = self.hint(language).map(|hint| format!(" ({hint})")).unwrap_or_default();
        format!("{}{hint}", self.details.mismatch.text(language))
    }

    /// The text with the mistake corrected; nothing if no correction is known.
    #[must_use]
    pub fn correct(&self, text: &str) -> Option<String> {
        let Correction { column, length, replacement: with } = self.correction()?;
        let mut corrected = String::with_capacity(text.len() + with.len());
        for (line, number) in text.split_inclusive('\n').zip(1..) {
            if number != self.line {
                corrected.push_str(line);
                continue;
            }
            let start = *column as usize - 1;
            corrected.extend(line.chars().take(start));
            corrected.push_str(with);
            corrected.extend(line.chars().skip(start + *length as usize));
        }
        Some(if text.is_empty() { with.to_string() } else { corrected })
    }
}

impl fmt::Display for ParseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.full_text(Language::ENGLISH))
    }
}

impl core::error::Error for ParseError {}
