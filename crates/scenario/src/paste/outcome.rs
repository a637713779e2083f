//! The results of reading a text as a table. Lines count from 1.

use alloc::string::String;
use alloc::vec::Vec;
use sim::InitialRow;

/// The meaning of a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Pasted {
    /// The only reading, from S1 on.
    Certain(Vec<InitialRow>),
    /// The readings from which the user chooses, perhaps only one.
    Uncertain(Vec<TableReading>),
    /// The reason why the text is no table.
    Refused(TableError),
}

/// One way to read a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableReading {
    /// The servers, from S1 on.
    pub rows: Vec<InitialRow>,
    /// Everything that it leaves out, guesses or adds.
    pub doubts: Vec<Doubt>,
}

/// A difference between a text and its reading.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// This line may mean something else.
    Unclear(usize),
    /// This part of a line is left out.
    Ignored(usize, String),
    /// The table starts at this index, and the entries before it are added with term 1.
    Padded(usize),
    /// The table starts at this index, which becomes 1.
    Renumbered(usize),
}

/// The reason why a text is no table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TableError {
    /// No log has an entry.
    Empty,
    /// A word that is no term, with its line. An empty word is a gap in a log.
    Word(usize, String),
    /// An index header, on this line, that skips an index.
    Start(usize),
    /// A line that is not about one server: a header with unknown columns, or a variable.
    Row(usize),
    /// A line whose cells do not match the header's.
    Cells(usize),
    /// A line whose `commitIndex` is past its log.
    Commit(usize),
    /// A line with a second leader.
    Leaders(usize),
    /// There are too many servers, entries or commands.
    TooLarge,
}
