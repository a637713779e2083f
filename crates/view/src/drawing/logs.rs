//! The log table: a row for each server, and a cell for each index.

use super::icons;
use super::mark::Mark;
use super::paint::{Colour, Font};
use super::shape::Shape;
use crate::frame::details::PanelDetails;
use crate::frame::overwritten::OverwrittenCell;
use crate::frame::pins::PinnedVariable;
use crate::frame::table::{
    COMMAND_PADDING, COMMAND_SIZE, GAP, SideColumn, Stack, TRACE_SIZE, Table,
};
use crate::frame::{Cell, Concern, LogRow};
use crate::geometry::folds::LogColumn;
use crate::geometry::{Point, code_width};
use core::ops::Range;
use raft::{Index, LogPosition, NodeId, Term};
use scenario::internal::typography::join;
use scenario::{Language, say};
use sim::RoleKind;

/// The text in place of a missing value.
const NONE: &str = "–";
/// The text in place of folded entries.
const MORE: &str = "···";

/// A server's row.
#[derive(Clone, Debug, PartialEq)]
pub struct RowDrawing {
    /// The server.
    pub id: NodeId,
    /// Its role. The entries of a server that is down are paler.
    pub role: RoleKind,
    /// The sign of that role, with its name as the title.
    pub sign: Shape,
    /// The cells, which cover all indexes.
    pub cells: Vec<CellDrawing>,
    /// A value for each side column.
    pub values: Vec<SideValue>,
}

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
    /// No border: the log has no entry here.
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
    /// The command that the cell had before, struck through, or a red corner if it is empty. The
    /// number is the event of the story that a click explains.
    Overwritten(String, Option<usize>),
    /// The command. A renderer ends it with an ellipsis if it does not fit.
    Command(String),
    /// The term, in the corner.
    Term,
    /// The term alone, in the middle.
    OnlyTerm,
    /// The leader's `nextIndex` or `matchIndex`.
    Pointer(Pointer),
    /// A frame, and the number of a step towards a violation.
    Step(Concern),
}

/// A sign that points at one index.
#[derive(Clone, Debug, PartialEq)]
pub struct Pointer {
    /// The sign, with its meaning as the title.
    pub shape: Shape,
    /// The position, in shares of the cell's width and height.
    pub place: Point,
}

/// A value right of the entries.
#[derive(Clone, Debug, PartialEq)]
pub struct SideValue {
    /// The column.
    pub column: SideColumn,
    /// The value. A renderer ends a store with an ellipsis if it does not fit.
    pub text: String,
    /// The value that the previewed message would give it.
    pub next: Option<String>,
    /// True if the server has lost the value in a crash.
    pub is_lost: bool,
}

/// The log table, from which the renderers take its headings and rows.
#[derive(Clone, Copy, Debug)]
pub struct LogsDrawing<'a> {
    /// The columns and their entries.
    pub table: &'a Table,
    /// The values that the frame lacks.
    pub details: &'a PanelDetails,
    /// The pinned variables.
    pub pinned: &'a [PinnedVariable],
    /// True if the leader's `nextIndex` and `matchIndex` are marked.
    pub shows_progress: bool,
    /// The language.
    pub language: Language,
}

impl LogsDrawing<'_> {
    /// The heading of a column of entries: `7`, `6–14`, or as much of a range as fits.
    #[must_use]
    pub fn index_heading(&self, LogColumn { first, last }: LogColumn) -> String {
        if first == last {
            return first.to_string();
        }
        let mut headings = [format!("{first}–{last}"), format!("{first}–")].into_iter();
        headings
            .find(|text| code_width(text, 11.0) + GAP <= self.table.widths.slot)
            .unwrap_or(MORE.into())
    }

    /// The heading of a side column.
    #[must_use]
    pub fn heading(&self, column: SideColumn) -> &str {
        match column {
            SideColumn::Commit => say!(self.language, "commit"),
            SideColumn::Store => say!(self.language, "store"),
            SideColumn::Pinned(position, _) => self.pinned.get(position).map_or("", |it| &it.name),
        }
    }

    /// The term of the newest leader, whose colour `nextIndex` and `matchIndex` have.
    #[must_use]
    pub fn leader_term(&self) -> Term {
        let leaders = self.table.logs.rows.iter().filter(|row| row.standing == RoleKind::Leader);
        leaders.map(|row| row.term).max().unwrap_or_default()
    }

    /// The number of columns up to the last index that a server knows to be committed. Separate
    /// clusters have no such index in common.
    #[must_use]
    pub fn committed_columns(&self) -> usize {
        if !self.details.clusters.is_empty() {
            return 0;
        }

        let states = self.table.logs.rows.iter().filter_map(|row| row.volatile.as_ref());
        let commit_index = states.map(|state| state.commit.0).max().unwrap_or_default();
        self.table.columns.partition_point(|column| column.last <= commit_index)
    }

    /// The rows.
    #[must_use]
    pub fn rows(&self) -> Vec<RowDrawing> {
        let rows = self.table.logs.rows.iter().enumerate().map(|(position, row)| RowDrawing {
            id: row.id,
            role: row.standing,
            sign: self.sign(row),
            cells: self.cells(row),
            values: self
                .table
                .widths
                .side
                .iter()
                .map(|(column, _)| self.value(position, *column))
                .collect(),
        });
        rows.collect()
    }

    fn sign(&self, row: &LogRow) -> Shape {
        if self.details.gaps.role.contains(row.id) {
            let sign =
                Shape::text("?", Point::new(0.0, 5.0), Font::new(15.0).bold(), Colour::Muted);
            return sign.titled(self.language.part("standing", "unknown", 0));
        }
        icons::role(row.standing, row.term).titled(self.language.part(
            "standing",
            row.standing.id(),
            0,
        ))
    }

    fn cells(&self, row: &LogRow) -> Vec<CellDrawing> {
        let mut cells = Vec::new();
        let mut compacted = 0;
        if let Some(last) = row.snapshot {
            // A stack that has entries after the snapshot stays a stack.
            let columns = self.table.columns.iter().zip(&row.cells);
            compacted =
                columns.take_while(|(it, cell)| it.first <= last.index.0 && cell.is_none()).count();
            if compacted > 0 {
                cells.push(self.snapshot(last, 0..compacted));
            }
        }

        for (column, entry) in row.cells.iter().enumerate().skip(compacted) {
            let columns = column..column + 1;
            cells.push(match entry {
                Some(entry) => match self.stack_at(row.id, column) {
                    Some(stack) => self.stack(stack, entry, column),
                    None => self.entry(entry, columns),
                },
                None => CellDrawing {
                    columns,
                    term: Term(0),
                    title: String::new(),
                    marks: vec![CellMark::Empty],
                },
            });
        }

        for old in self.table.overwritten.iter().filter(|old| old.server == row.id) {
            let column = self.table.column_of(old.index);
            if let Some(cell) = cells.iter_mut().find(|cell| Some(cell.columns.start) == column) {
                self.add_trace(cell, old);
            }
        }

        if self.shows_progress {
            let next = Shape::path("M0-3.5 4 3H-4Z").marked(Mark::NextIndex);
            let matched = Shape::path("M0-3.5 3.5 0 0 3.5-3.5 0Z").marked(Mark::MatchIndex);
            self.point_at(
                &mut cells,
                row.next_index,
                next.titled(say!(self.language, "legend-next")),
            );
            self.point_at(
                &mut cells,
                row.match_index,
                matched.titled(say!(self.language, "legend-match")),
            );
        }
        if let Some((index, concern)) = row.concern
            && let Some(column) = self.table.column_of(index)
            && let Some(cell) = cells.iter_mut().find(|cell| cell.columns.contains(&column))
        {
            cell.marks.push(CellMark::Step(concern));
        }
        cells
    }

    /// Shows the old command above the new one if it fits whole beside the term.
    fn add_trace(&self, cell: &mut CellDrawing, old: &OverwrittenCell) {
        let needed =
            code_width(&format!("{}{}", old.label, cell.term), TRACE_SIZE) + COMMAND_PADDING;
        let has_room = !self.table.widths.is_compact
            && !cell.marks.contains(&CellMark::OnlyTerm)
            && needed <= self.width(cell.columns.clone());
        let label = if has_room { old.label.clone() } else { String::new() };
        cell.marks.push(CellMark::Overwritten(label, old.event));

        if !cell.title.is_empty() {
            cell.title.push('\n');
        }
        cell.title.push_str(&join([&old.label, say!(self.language, "story-trace")]));
    }

    fn width(&self, columns: Range<usize>) -> f64 {
        self.table.widths.slot * columns.len() as f64
    }

    /// True if a cell over these columns shows this text whole.
    #[must_use]
    pub fn fits(&self, text: &str, columns: Range<usize>) -> bool {
        code_width(text, COMMAND_SIZE) + COMMAND_PADDING <= self.width(columns)
    }

    /// Puts a sign in the column of its index, also within a snapshot. On the lower edge it hides no text.
    fn point_at(&self, cells: &mut [CellDrawing], index: Option<Index>, sign: Shape) {
        let Some(column) = index.and_then(|index| self.table.column_of(index)) else { return };
        let Some(cell) = cells.iter_mut().find(|cell| cell.columns.contains(&column)) else {
            return;
        };

        let middle = self.width(cell.columns.start..column) + self.table.widths.slot / 2.0;
        let y = if cell.marks.contains(&CellMark::Empty) { 0.5 } else { 1.0 };
        cell.marks.push(CellMark::Pointer(Pointer {
            shape: sign.fill(Colour::Solid(self.leader_term())),
            place: Point::new(middle / self.width(cell.columns.clone()), y),
        }));
    }

    fn snapshot(&self, last: LogPosition, columns: Range<usize>) -> CellDrawing {
        // A part of an index would read as another, so a narrow cell has only its stripes.
        let mut range = format!("1–{}", last.index);
        if !self.fits(&range, columns.clone()) {
            range.clear();
        }

        let mut marks = vec![CellMark::Snapshot(range)];
        if !self.table.widths.is_compact {
            marks.push(CellMark::Term);
        }
        let title = say!(self.language, "compacted", index = last.index, term = last.term);
        CellDrawing { columns, term: last.term, title, marks }
    }

    fn stack_at(&self, server: NodeId, position: usize) -> Option<&Stack> {
        let column = self.table.columns[position];
        self.table.stacks.iter().find(|it| it.server == server && column.contains(it.held.last))
    }

    /// Several entries, with the state of the last. They have a term only if they share it.
    fn stack(&self, stack: &Stack, last_entry: &Cell, position: usize) -> CellDrawing {
        let LogColumn { first, last } = stack.held;
        let mut cell = self.entry(last_entry, position..position + 1);
        cell.title =
            say!(self.language, "logs-stack", first = first, last = last, entry = cell.title);
        cell.marks.retain(|mark| {
            matches!(mark, CellMark::Committed | CellMark::Unsynced | CellMark::Conflicting)
        });

        let mut text = MORE.to_owned();
        if last < self.table.columns[position].last {
            let ends = [say!(self.language, "logs-to", index = last), format!("–{last}")];
            text = ends.into_iter().find(|end| self.fits(end, 0..1)).unwrap_or(text);
        }
        cell.marks.push(CellMark::Stack(text));

        if stack.first_term == Some(cell.term) {
            cell.marks.push(CellMark::Term);
        } else {
            cell.term = Term(0);
        }
        cell
    }

    fn entry(&self, entry: &Cell, columns: Range<usize>) -> CellDrawing {
        let language = self.language;
        let term = say!(language, "term", term = entry.term.0);
        let mut words = vec![entry.label.as_str(), &term];
        if !entry.is_committed {
            words.push(say!(language, "uncommitted"));
        }

        let mut marks = Vec::new();
        for (applies, mark, word) in [
            (entry.is_committed, CellMark::Committed, say!(language, "committed")),
            (!entry.is_durable, CellMark::Unsynced, say!(language, "not-durable")),
            (entry.conflicts, CellMark::Conflicting, say!(language, "conflicts")),
            (entry.is_corrupt, CellMark::Corrupt, say!(language, "mark.disk-corrupt")),
            (entry.is_configuration, CellMark::Configuration, ""),
        ] {
            if applies {
                marks.push(mark);
                words.push(word);
            }
        }
        words.retain(|word| !word.is_empty());

        if self.table.widths.is_compact || entry.label.is_empty() {
            marks.push(CellMark::OnlyTerm);
        } else {
            marks.extend([CellMark::Command(entry.label.clone()), CellMark::Term]);
        }
        CellDrawing { columns, term: entry.term, title: words.join(", "), marks }
    }

    fn value(&self, position: usize, column: SideColumn) -> SideValue {
        let row = &self.table.logs.rows[position];
        let gaps = self.details.gaps;
        let mut value = SideValue { column, text: NONE.to_owned(), next: None, is_lost: false };
        match (column, &row.volatile) {
            (SideColumn::Pinned(variable, _), _) => {
                let pinned = self.pinned.get(variable).and_then(|it| it.values.get(position));
                (value.text, value.next) = pinned.cloned().unwrap_or_default();
            }
            (_, None) => value.is_lost = !gaps.role.contains(row.id),
            (SideColumn::Commit, _) if gaps.commit.contains(row.id) => {}
            (SideColumn::Commit, Some(state)) => value.text = state.commit.0.to_string(),
            (SideColumn::Store, Some(state)) => value.text.clone_from(&state.store),
        }
        value
    }
}
