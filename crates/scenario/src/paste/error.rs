//! The errors of a pasted table.

use alloc::string::String;

/// The reason why a text is no table. Lines count from 1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoTable {
    /// No log has an entry.
    Empty,
    /// A word that is no term, with its line.
    Word(usize, String),
    /// An index header, on this line, that does not count from 0 or 1.
    Start(usize),
    /// A line that is not about one server: a header with unknown columns, or a variable.
    Row(usize),
    /// A line whose cells do not match the header's.
    Cells(usize),
    /// There are too many servers or entries.
    TooLarge,
}
