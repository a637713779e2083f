//! Parts of error messages that every language can say.

use crate::language::{Language, Line, fill};
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::Display;

/// A line of the language files with its values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Phrase {
    line: Line,
    values: Vec<(&'static str, String)>,
}

impl Phrase {
    pub(crate) const fn new(line: Line, values: Vec<(&'static str, String)>) -> Self {
        Self { line, values }
    }

    /// The value with this name, if this is a phrase of that line.
    pub(crate) fn value_in(&self, line: Line, name: &str) -> Option<&str> {
        if self.line != line {
            return None;
        }
        self.values.iter().find(|(other, _)| *other == name).map(|(_, value)| value.as_str())
    }

    pub(crate) fn text(&self, language: Language) -> String {
        let values: Vec<(&str, &dyn Display)> =
            self.values.iter().map(|(name, value)| (*name, value as &dyn Display)).collect();
        fill(language.text(self.line), &values)
    }
}

/// `phrase!("wants-server", first = S1, last = S5)`; a key that the language files lack does not
/// compile.
macro_rules! phrase {
    ($key:literal $(, $name:ident = $value:expr)* $(,)?) => {
        $crate::language::phrase::Phrase::new(
            $crate::key!($key),
            alloc::vec![$((stringify!($name), alloc::string::ToString::to_string(&$value))),*],
        )
    };
}
pub(crate) use phrase;

/// A mistake: the expectation, the text that was found, and a hint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Mismatch {
    pub(crate) expected: Phrase,
    pub(crate) found: Phrase,
    pub(crate) hint: Option<Phrase>,
}

impl Mismatch {
    /// The mistake, to follow a position: `expected a number from 1 to 25, found "26"`.
    pub(crate) fn text(&self, language: Language) -> String {
        let expected = self.expected.text(language);
        let found = self.found.text(language);
        crate::text!(language, "error", expected = expected, found = found)
    }
}
