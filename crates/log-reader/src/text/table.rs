//! CSV and TSV tables, rewritten as lines of a log.

use crate::text::field::Field;
use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;
use csv_core::{ReadFieldResult, Reader, ReaderBuilder};

/// The names of the columns and labels that identify a line's writer.
pub(super) const SOURCES: [&str; 6] =
    ["pod", "container", "container_name", "instance", "host", "hostname"];

/// A table with a name for each column, as viewers of logs and spreadsheets export it.
#[derive(Clone, Debug)]
pub(super) struct Table {
    reader: Box<Reader>,
    names: Vec<String>,
    /// The number of lines above the names that are still to be skipped.
    titles: usize,
}

impl Table {
    /// Recognizes a table by the known column names in one of its first `max_lines` lines.
    pub(super) fn of(text: &str, max_lines: usize) -> Option<Self> {
        let sample: Vec<(usize, &str)> = text
            .lines()
            .enumerate()
            .filter(|(_, line)| !line.trim().is_empty())
            .take(max_lines)
            .collect();

        for (position, &(number, line)) in sample.iter().enumerate() {
            if line.bytes().any(|byte| byte.is_ascii_digit()) {
                continue;
            }

            for separator in *b",;\t" {
                let mut reader = Box::new(ReaderBuilder::new().delimiter(separator).build());
                let names = cells(line, &mut reader);

                // Titles may stand above the names, but a row follows them.
                let mut next_lines = sample.iter().skip(position + 1).take(3);
                if are_column_names(&names)
                    && next_lines.any(|(_, row)| cells(row, &mut reader).len() == names.len())
                {
                    return Some(Self { reader, names, titles: number });
                }
            }
        }
        None
    }

    /// Rewrites the next line as its message with the writer and the time before it, or else as an object.
    /// A title or a header becomes an empty line.
    pub(super) fn rewrite(&mut self, line: &str) -> String {
        let is_title = self.titles > 0;
        self.titles = self.titles.saturating_sub(1);
        if is_title || line.is_empty() {
            return String::new();
        }

        let names = self.names.iter().map(String::as_str);
        let cells = cells(line, &mut self.reader);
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

/// The cells of a row, without the quotes and spaces around them.
fn cells(line: &str, reader: &mut Reader) -> Vec<String> {
    reader.reset();
    let mut cells = Vec::new();
    let mut rest = line.as_bytes();
    let mut cell = alloc::vec![0; line.len() + 1];
    let mut length = 0;
    loop {
        let (result, read, written) = reader.read_field(rest, &mut cell[length..]);
        rest = &rest[read..];
        length += written;
        match result {
            ReadFieldResult::Field { .. } => {
                cells.push(String::from_utf8_lossy(&cell[..length]).trim().into());
                length = 0;
            }
            // The next call has no input, which ends the row.
            ReadFieldResult::InputEmpty => {}
            ReadFieldResult::OutputFull | ReadFieldResult::End => return cells,
        }
    }
}
