//! The log table: a row for each server, and a cell for each index.

pub(crate) mod cell;
pub(crate) mod lanes;

use super::icons;
use super::paint::{Colour, Font};
use super::shape::Shape;
use crate::geometry::logs::LogColumn;
use crate::geometry::logs::rows::RowSize;
use crate::geometry::{Point, code_width};
use crate::panel::logs::LogsPanel;
use crate::panel::logs::table::{COMMAND_PADDING, COMMAND_SIZE, GAP, SideColumn, Stack};
use crate::panel::pins::PinnedVariable;
use crate::panel::{Cell, LogRow};
use cell::{CellDrawing, CellMark, Pointer};
use core::ops::Range;
use lanes::LanesDrawing;
use raft::{Index, LogPosition, NodeId, Term};
use scenario::{Language, rows, text};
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
    pub panel: &'a LogsPanel,
    /// The pinned variables.
    pub pinned: &'a [PinnedVariable],
    /// The lanes, which also mark cells.
    pub lanes: &'a LanesDrawing,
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
            .find(|text| code_width(text, COMMAND_SIZE) + GAP <= self.panel.table.widths.slot)
            .unwrap_or(MORE.into())
    }

    /// The heading of a side column.
    #[must_use]
    pub fn heading(&self, column: SideColumn) -> &str {
        match column {
            SideColumn::Commit => text!(self.language, "commit"),
            SideColumn::Store => text!(self.language, "store"),
            SideColumn::Pinned(position, _) => self.pinned.get(position).map_or("", |it| &it.name),
        }
    }

    /// The size of the rows in a table that takes its height from them.
    #[must_use]
    pub const fn natural_size(&self) -> RowSize {
        RowSize::natural(self.panel.table.rows.len())
    }

    /// The rows.
    #[must_use]
    pub fn rows(&self) -> Vec<RowDrawing> {
        let mut rows = Vec::new();
        for (position, row) in self.panel.table.rows.iter().enumerate() {
            let side = self.panel.table.widths.side.iter();
            rows.push(RowDrawing {
                id: row.id,
                role: row.role,
                sign: self.sign(row),
                cells: self.cells(row),
                values: side.map(|(column, _)| self.value(position, *column)).collect(),
            });
        }
        rows
    }

    fn sign(&self, row: &LogRow) -> Shape {
        if self.panel.unknown_values.role.contains(row.id) {
            let sign = Shape::text("?", Point::new(0.0, 5.0), Font::TEXT.bold(), Colour::Muted);
            return sign.titled(self.language.part(rows!("role"), "unknown", 0));
        }
        icons::role(row.role, row.term).titled(self.language.part(rows!("role"), row.role.id(), 0))
    }

    fn cells(&self, row: &LogRow) -> Vec<CellDrawing> {
        let mut cells = Vec::new();
        let mut compacted = 0;
        if let Some(last) = row.snapshot {
            // A stack that has entries after the snapshot stays a stack.
            let columns = self.panel.table.columns.iter().zip(&row.cells);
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

        for (_, index, mark) in self.lanes.cell_marks.iter().filter(|(id, ..)| *id == row.id) {
            self.add_mark(&mut cells, *index, mark.clone());
        }
        if let Some((index, violation_mark)) = row.violation_mark {
            let mark =
                if violation_mark.number == 0 { CellMark::Acting } else { CellMark::Involved };
            self.add_mark(&mut cells, index, mark);
        }
        for cell in cells.iter_mut().filter(|cell| self.is_highlighted(row.id, cell)) {
            cell.marks.push(CellMark::Highlight);
        }

        join_empty_cells(&mut cells);
        self.add_conflict_note(&mut cells);
        cells
    }

    /// True if a line of the algorithm is about one of the indexes of a cell.
    fn is_highlighted(&self, server: NodeId, cell: &CellDrawing) -> bool {
        let first = self.panel.table.columns[cell.columns.start].first;
        let last = self.panel.table.columns[cell.columns.end - 1].last;
        let mut ranges = self.panel.highlighted_cells.iter();
        ranges.any(|(id, range)| *id == server && range.start().0 <= last && range.end().0 >= first)
    }

    /// Marks the cell of an index. Within a snapshot, a pointer stays in the column of its index.
    fn add_mark(&self, cells: &mut [CellDrawing], index: Index, mut mark: CellMark) {
        let Some(column) = self.panel.table.column_of(index) else { return };
        let Some(cell) = cells.iter_mut().find(|cell| cell.columns.contains(&column)) else {
            return;
        };

        if let CellMark::Pointer(Pointer { position, .. }) = &mut mark {
            position.x =
                (position.x + (column - cell.columns.start) as f64) / cell.columns.len() as f64;
        }
        cell.marks.push(mark);
    }

    /// Explains a wavy edge in the empty place after it.
    fn add_conflict_note(&self, cells: &mut [CellDrawing]) {
        let Some(last) = cells.iter().rposition(|it| it.marks.contains(&CellMark::Conflicting))
        else {
            return;
        };
        let Some(place) = cells[last..].iter_mut().find(|it| it.marks == [CellMark::Empty]) else {
            return;
        };
        let leaders = self.panel.table.rows.iter().filter(|row| row.role == RoleKind::Leader);
        let Some(leader) = leaders.max_by_key(|row| row.term) else { return };

        let space = self.width(place.columns.clone()) - 2.0 * GAP;
        let forms = [
            text!(self.language, "logs-conflicts-with", server = leader.id),
            text!(self.language, "logs-conflict").to_owned(),
        ];
        // These words have many narrow letters.
        let note = forms.into_iter().find(|form| 0.93 * Font::SMALL.width(form) <= space);
        place.marks.extend(note.map(CellMark::ConflictNote));
    }

    fn width(&self, columns: Range<usize>) -> f64 {
        self.panel.table.widths.slot * columns.len() as f64
    }

    /// True if a cell over these columns shows this text whole.
    #[must_use]
    pub fn fits(&self, text: &str, columns: Range<usize>) -> bool {
        code_width(text, COMMAND_SIZE) + COMMAND_PADDING <= self.width(columns)
    }

    /// True if two logs have different entries in this column. A row too low for two lines shows only such commands.
    #[must_use]
    pub fn differs_at(&self, column: usize) -> bool {
        let rows = self.panel.table.rows.iter();
        let mut entries = rows.filter_map(|row| row.cells.get(column)?.as_ref());
        let Some(first) = entries.next() else { return false };
        entries.any(|entry| entry.term != first.term || entry.label != first.label)
    }

    fn snapshot(&self, last: LogPosition, columns: Range<usize>) -> CellDrawing {
        // A part of an index would read as another, so a narrow cell has only its stripes.
        let mut range = format!("1–{}", last.index);
        if !self.fits(&range, columns.clone()) {
            range.clear();
        }

        let mut marks = Vec::new();
        if !self.panel.table.widths.is_compact {
            marks.push(CellMark::Term);
        }
        marks.push(CellMark::Snapshot(range));
        let title = text!(self.language, "compacted", index = last.index, term = last.term);
        CellDrawing { columns, term: last.term, title, marks }
    }

    fn stack_at(&self, server: NodeId, position: usize) -> Option<&Stack> {
        let column = self.panel.table.columns[position];
        self.panel
            .table
            .stacks
            .iter()
            .find(|it| it.server == server && column.contains(it.held.last))
    }

    /// Several entries, with the state of the last. They have a term only if they share it.
    fn stack(&self, stack: &Stack, last_entry: &Cell, position: usize) -> CellDrawing {
        let LogColumn { first, last } = stack.held;
        let mut cell = self.entry(last_entry, position..position + 1);
        cell.title =
            text!(self.language, "logs-stack", first = first, last = last, entry = cell.title);
        cell.marks.retain(|mark| {
            matches!(mark, CellMark::Committed | CellMark::Unsynced | CellMark::Conflicting)
        });

        let mut text = MORE.to_owned();
        if last < self.panel.table.columns[position].last {
            let ends = [text!(self.language, "logs-to", index = last), format!("–{last}")];
            text = ends.into_iter().find(|end| self.fits(end, 0..1)).unwrap_or(text);
        }

        if stack.first_term == Some(cell.term) {
            cell.marks.push(CellMark::Term);
        } else {
            cell.term = Term(0);
        }
        cell.marks.push(CellMark::Stack(text));
        cell
    }

    fn entry(&self, entry: &Cell, columns: Range<usize>) -> CellDrawing {
        let language = self.language;
        let term = text!(language, "term", term = entry.term.0);
        let mut words = vec![entry.label.as_str(), &term];
        if !entry.is_committed {
            words.push(text!(language, "uncommitted"));
        }

        let mut marks = Vec::new();
        for (applies, mark, word) in [
            (entry.is_committed, CellMark::Committed, text!(language, "committed")),
            (!entry.is_durable, CellMark::Unsynced, text!(language, "not-durable")),
            (entry.conflicts, CellMark::Conflicting, text!(language, "conflicts")),
            (entry.is_corrupt, CellMark::Corrupt, text!(language, "mark.disk-corrupt")),
            (entry.is_configuration, CellMark::Configuration, ""),
        ] {
            if applies {
                marks.push(mark);
                words.push(word);
            }
        }
        words.retain(|word| !word.is_empty());

        if self.panel.table.widths.is_compact || entry.label.is_empty() {
            marks.push(CellMark::OnlyTerm);
        } else {
            marks.extend([CellMark::Term, CellMark::Command(entry.label.clone())]);
        }
        CellDrawing { columns, term: entry.term, title: words.join(", "), marks }
    }

    fn value(&self, position: usize, column: SideColumn) -> SideValue {
        let row = &self.panel.table.rows[position];
        let unknown_values = self.panel.unknown_values;
        let mut value = SideValue { column, text: NONE.to_owned(), next: None, is_lost: false };
        match (column, &row.volatile) {
            (SideColumn::Pinned(variable, _), _) => {
                let pinned = self.pinned.get(variable).and_then(|it| it.values.get(position));
                (value.text, value.next) = pinned.cloned().unwrap_or_default();
            }
            (_, None) => value.is_lost = !unknown_values.role.contains(row.id),
            (SideColumn::Commit, _) if unknown_values.commit.contains(row.id) => {}
            (SideColumn::Commit, Some(state)) => value.text = state.commit.0.to_string(),
            (SideColumn::Store, Some(state)) => value.text.clone_from(&state.store),
        }
        value
    }
}

/// Makes one track of neighbouring empty cells.
fn join_empty_cells(cells: &mut Vec<CellDrawing>) {
    cells.dedup_by(|cell, previous| {
        let is_track = cell.marks == [CellMark::Empty] && previous.marks == cell.marks;
        if is_track {
            previous.columns.end = cell.columns.end;
        }
        is_track
    });
}
