//! An error in a code block or an element.

use scenario::{ParseError, Severity};

/// An error in a code block or an element.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    /// The line in the block's text, from 1; 0 for its options.
    pub line: usize,
    /// The column, from 1.
    pub column: usize,
    /// The expectation, and the fix if one is known.
    pub message: String,
    /// The effect on `render --strict`, if it is a warning.
    pub severity: Severity,
}

impl Error {
    /// An error about the whole block.
    pub(crate) fn of_block(message: String) -> Vec<Self> {
        vec![Self { line: 0, column: 1, message, severity: Severity::Strict }]
    }

    /// The error as `file:line:column: message`, for a block whose text follows the line `start`.
    #[must_use]
    pub fn located(&self, file: &str, start: usize) -> String {
        format!("{file}:{}:{}: {}", start + self.line, self.column, self.message)
    }
}

impl From<&ParseError> for Error {
    fn from(error: &ParseError) -> Self {
        let message = error.text_with_hint(scenario::Language::ENGLISH);
        Self {
            line: error.line as usize,
            column: error.column as usize,
            message,
            severity: Severity::Strict,
        }
    }
}
