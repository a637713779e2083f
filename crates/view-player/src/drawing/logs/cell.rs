//! A cell of the log table, as a closed list of marks.

use crate::drawing::shape::Shape;
use crate::geometry::Point;
use core::ops::Range;
use raft::Term;

/// An entry, a snapshot or an empty place.
#[derive(Clone, Debug, PartialEq)]
pub struct CellDrawing {
    /// The positions of the columns that it covers.
    pub columns: Range<usize>,
    /// The term, which decides the colour.
    pub term: Term,
    /// The whole command and its state, in words.
    pub title: String,
    /// Everything that differs from a plain box with a dashed border.
    pub marks: Vec<CellMark>,
}

/// A detail of a cell.
#[derive(Clone, Debug, PartialEq)]
pub enum CellMark {
    /// No border: the log has no entries here.
    Empty,
    /// Stripes, and the indexes that a snapshot replaced.
    Snapshot(String),
    /// A double right edge: the cell stands for several entries. The text says where they end, if that is early.
    Stack(String),
    /// A solid border and a fill: the server knows that the entry is committed.
    Committed,
    /// Hatching: the entry is not on disk yet.
    Unsynced,
    /// A thick left edge: the entry holds a configuration.
    Configuration,
    /// A wavy edge: the log differs from the leader's at or before this index.
    Conflicting,
    /// A crack: the entry on disk is corrupt.
    Corrupt,
    /// Words in an empty place: the leader with whose log this one conflicts.
    ConflictNote(String),
    /// A frame: a request or a vote compares this index.
    Compared,
    /// A red frame: the server has refused because of this index.
    Rejected,
    /// A thick frame: a line of the algorithm reads or writes this index.
    Highlight,
    /// The command. A renderer shortens it with `Font::shortened_command` if it does not fit.
    Command(String),
    /// The term above the cell's text, as in Figure 6 of the paper.
    Term,
    /// The term alone, in the middle.
    OnlyTerm,
    /// The tick on a counted copy, or the leader's `matchIndex`.
    Pointer(Pointer),
    /// A frame, and the number of a step towards a violation.
    Involved,
    /// The selected step towards a violation is that of its server.
    Acting,
}

/// A sign that points at one index.
#[derive(Clone, Debug, PartialEq)]
pub struct Pointer {
    /// The sign, with its meaning as the title.
    pub shape: Shape,
    /// The position, in shares of the cell's width and height.
    pub position: Point,
}
