//! The reasons why a server does not run.

use std::fmt;

/// The reason why a server was refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoadError {
    /// The kind, as a short name.
    pub kind: &'static str,
    /// The line, from 1; 0 if it is unknown.
    pub line: u32,
    /// The mistake, and how to correct it.
    pub message: String,
}

impl LoadError {
    pub(crate) fn new(kind: &'static str, text: String) -> Self {
        Self { kind, line: 0, message: text }
    }
}

impl fmt::Display for LoadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.line > 0 {
            write!(f, "line {}: ", self.line)?;
        }
        f.write_str(&self.message)
    }
}

impl std::error::Error for LoadError {}
