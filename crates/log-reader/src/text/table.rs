//! CSV and TSV tables, rewritten as lines of a log.

use crate::text::field::Field;
use crate::text::words::offset_in;
use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;
use core::iter;
use core::str::Lines;
use csv_core::{ReadFieldResult, Reader, ReaderBuilder};

/// The names of the columns and labels that identify a line's writer.
pub(super) const SOURCES: [&str; 6] =
    ["pod", "container", "container_name", "instance", "host", "hostname"];

/// A table with a name for each column, as viewers of logs and spreadsheets export it.
#[derive(Clone, Debug)]
pub(super) struct Table {
    rows: Box<RowReader>,
    names: Vec<String>,
    /// The number of lines above the names that are still to be skipped.
    titles: usize,
}

impl Table {
    /// Recognizes a table by the known column names in one of its first `max_lines` lines.
    pub(super) fn of(text: &str, max_lines: usize) -> Option<Self> {
        let filled_lines = text.lines().enumerate().filter(|(_, line)| !line.trim().is_empty());
        for (number, line) in filled_lines.take(max_lines) {
            if line.bytes().any(|byte| byte.is_ascii_digit()) {
                continue;
            }

            for separator in *b",;\t" {
                let mut reader = RowReader::new(separator);
                let Some(names) = reader.read_line(line, "".lines()) else { continue };
                if !are_column_names(&names) {
                    continue;
                }

                // Titles may stand above the names, but a row follows them.
                let mut lines = text.lines();
                lines.nth(number);
                let next_rows =
                    iter::from_fn(|| Some(reader.read_line(lines.next()?, lines.clone())));
                let has_row = next_rows.flatten().take(3).any(|row| row.len() == names.len());

                // In a followed file, the first row may be unfinished.
                let table =
                    Self { rows: Box::new(RowReader::new(separator)), names, titles: number };
                let (_, rest) = text[offset_in(text, line)..].split_once('\n').unwrap_or_default();
                if has_row || table.unfinished_row(rest) == Some(0) {
                    return Some(table);
                }
            }
        }
        None
    }

    /// Notes that this many lines were read before the table was recognized.
    pub(super) const fn skip_titles(&mut self, lines: usize) {
        self.titles = self.titles.saturating_sub(lines);
    }

    /// The offset of the last row, if one of its cells opens a quote that is still to be closed. A quote before a
    /// complete row is no such one: its own row was truncated.
    pub(super) fn unfinished_row(&self, text: &str) -> Option<usize> {
        let separator = char::from(self.rows.separator);
        let mut start = None;
        let mut is_quoted = false;
        for line in text.split_inclusive('\n') {
            let is_row = line.split(separator).count() >= self.names.len();
            let toggles = line.matches('"').count() % 2 == 1;
            if is_quoted && is_row && !toggles {
                is_quoted = false;
            }
            if !is_quoted {
                start = Some(offset_in(text, line));
            }
            is_quoted ^= toggles;
        }
        if is_quoted { start } else { None }
    }

    /// Rewrites the next line as its message with the writer and the time before it, or else as an object.
    /// A title, a header and a line that does not end its row become empty lines.
    pub(super) fn rewrite(&mut self, line: &str, later: Lines) -> String {
        let is_title = self.titles > 0;
        self.titles = self.titles.saturating_sub(1);
        if is_title {
            return String::new();
        }

        let Some(cells) = self.rows.read_line(line, later) else { return String::new() };
        let names = self.names.iter().map(String::as_str);
        let row: Vec<(&str, &str)> = names.zip(cells.iter().map(String::as_str)).collect();

        let is_header = row.iter().all(|(name, cell)| name == cell);
        if is_header {
            return String::new();
        }
        let Some(message) = column(&row, is_message) else { return as_object(&row) };

        let source = column(&row, is_source).map(|source| source + " | ").unwrap_or_default();
        let time = column(&row, is_time).map(|time| time + " ").unwrap_or_default();
        source + &time + &message
    }
}

/// True if all cells could be the names of columns, and at least two are known ones.
fn are_column_names(names: &[String]) -> bool {
    let are_words = names.iter().all(|name| name.len() < 40 && !name.contains(['=', '{', '[']));
    let known = names.iter().filter(|name| is_message(name) || Field::named(name).is_some());
    are_words && known.count() >= 2
}

/// The text of a row's first cell whose column is wanted.
fn column(row: &[(&str, &str)], is_wanted: fn(&str) -> bool) -> Option<String> {
    let (_, cell) = row.iter().find(|(name, _)| is_wanted(name))?;
    Some(String::from(*cell))
}

/// A row as a JSON object, without its empty cells.
fn as_object(row: &[(&str, &str)]) -> String {
    let members: Vec<String> = row
        .iter()
        .filter(|(_, cell)| !cell.is_empty())
        .map(|(name, cell)| alloc::format!("\"{name}\":\"{}\"", cell.replace('"', "'")))
        .collect();
    alloc::format!("{{{}}}", members.join(","))
}

fn is_source(name: &str) -> bool {
    SOURCES.iter().any(|known| name.eq_ignore_ascii_case(known))
        || Field::named(name) == Some(Field::Server)
}

fn is_time(name: &str) -> bool {
    Field::named(name) == Some(Field::Time)
}

fn is_message(name: &str) -> bool {
    ["message", "msg", "line", "log", "body", "content", "text", "_raw", "@message"]
        .iter()
        .any(|known| name.eq_ignore_ascii_case(known))
}

/// The rows of a table, which arrives line by line. A quoted cell can span lines.
#[derive(Debug)]
struct RowReader {
    reader: Reader,
    separator: u8,
    /// The complete cells of the current row.
    cells: Vec<String>,
    /// The bytes so far of the cell after them.
    cell: Vec<u8>,
}

/// A clone of `csv_core`'s reader lacks some of its tables, and parses nothing. So this one starts a new reader.
impl Clone for RowReader {
    fn clone(&self) -> Self {
        let mut copy = Self::new(self.separator);
        copy.cells.clone_from(&self.cells);
        copy.cell.clone_from(&self.cell);

        // Between two lines, only a quoted cell can be unfinished.
        if !self.cell.is_empty() {
            copy.reader.read_field(b"\"", &mut [0]);
        }
        copy
    }
}

impl RowReader {
    fn new(separator: u8) -> Self {
        let reader = ReaderBuilder::new().delimiter(separator).build();
        Self { reader, separator, cells: Vec::new(), cell: Vec::new() }
    }

    /// The cells of the row that this line ends, without the quotes and spaces around them.
    /// A quote that none of the `later` lines closes ends with its line, so a truncated row hides no others.
    fn read_line(&mut self, line: &str, later: Lines) -> Option<Vec<String>> {
        let mut is_new_cell = self.cell.is_empty();
        let line = [line, "\n"].concat();
        let mut output = alloc::vec![0; line.len()];
        let mut rest = line.as_bytes();
        while !rest.is_empty() {
            let (result, read, written) = self.reader.read_field(rest, &mut output);
            rest = &rest[read..];
            self.cell.extend_from_slice(&output[..written]);

            let ReadFieldResult::Field { record_end } = result else { continue };
            self.end_cell();
            is_new_cell = true;
            if record_end {
                return Some(core::mem::take(&mut self.cells));
            }
        }

        let opens_quote = is_new_cell && !self.cell.is_empty();
        if !opens_quote || self.is_closed_in(later) {
            return None;
        }
        self.end_cell();
        self.reader.reset();
        Some(core::mem::take(&mut self.cells))
    }

    fn end_cell(&mut self) {
        self.cells.push(String::from_utf8_lossy(&self.cell).trim().into());
        self.cell.clear();
    }

    /// True if the first quote in these lines that is not doubled stands at the end of a cell.
    fn is_closed_in(&self, lines: Lines) -> bool {
        for line in lines {
            if let Some((_, after)) = line.replace("\"\"", "").split_once('"') {
                return after.trim().is_empty() || after.starts_with(char::from(self.separator));
            }
        }
        false
    }
}
