//! The code as a list of cells, one for each handler. Joined by empty lines, they form the file.

/// The names with which a cell begins, after an empty line.
const NAMES: [&str; 3] = ["disk", "notePeer", "heartbeat"];
const SEPARATOR: &str = "\n\n";

/// A part of the file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Cell {
    /// The name with which it begins; empty for the first cell.
    pub(crate) name: &'static str,
    pub(crate) text: String,
    pub(crate) is_open: bool,
}

/// The cells of a file.
#[derive(Debug, Default)]
pub(crate) struct Cells(Vec<Cell>);

impl Cells {
    /// Splits new code into cells, or with `is_whole` keeps it in one. Open cells stay open.
    pub(crate) fn set_code(&mut self, code: &str, is_whole: bool) {
        if !self.0.is_empty() && self.code() == code {
            return;
        }

        let old = core::mem::take(&mut self.0);
        for paragraph in code.split(SEPARATOR) {
            let defined = if is_whole { None } else { defined_name(paragraph) };
            if defined.is_none()
                && let Some(last) = self.0.last_mut()
            {
                last.text.extend([SEPARATOR, paragraph]);
                continue;
            }

            let name = if self.0.is_empty() { "" } else { defined.unwrap_or_default() };
            let is_open = old.iter().any(|cell| cell.name == name && cell.is_open);
            self.0.push(Cell { name, text: paragraph.to_owned(), is_open });
        }

        if !self.0.iter().any(|cell| cell.is_open) {
            // Line 1 is in the first cell.
            self.open(1);
        }
    }

    /// Like [`Self::set_code`], after typing. Every changed cell opens.
    pub(crate) fn retype(&mut self, code: &str, is_whole: bool) {
        let old = self.0.clone();
        self.set_code(code, is_whole);
        for cell in &mut self.0 {
            cell.is_open |= old.iter().all(|previous| previous.text != cell.text);
        }
    }

    /// The whole file.
    pub(crate) fn code(&self) -> String {
        self.0.iter().map(|cell| cell.text.as_str()).collect::<Vec<_>>().join(SEPARATOR)
    }

    /// The cells, each with the number of its first line.
    pub(crate) fn numbered(&self) -> impl Iterator<Item = (u32, &Cell)> {
        self.0.iter().scan(1, |next, cell| {
            let first = *next;
            *next += cell.text.split('\n').count() as u32 + 1;
            Some((first, cell))
        })
    }

    pub(crate) fn get_mut(&mut self, position: usize) -> Option<&mut Cell> {
        self.0.get_mut(position)
    }

    /// True if this text for a cell is a whole file, which the user has pasted into it.
    pub(crate) fn is_file(&self, text: &str) -> bool {
        let ends_like_file = text.trim_end().trim_end_matches(';').ends_with("\n})");
        self.0.len() > 1 && ends_like_file && text.lines().any(|line| line.starts_with("server("))
    }

    /// Opens the cell that contains a line.
    pub(crate) fn open(&mut self, line: u32) {
        let position = self.numbered().skip(1).filter(|(first, _)| *first <= line).count();
        if let Some(cell) = self.0.get_mut(position) {
            cell.is_open = true;
        }
    }

    /// Opens the cell that contains a line, and closes the others.
    pub(crate) fn open_only(&mut self, line: u32) {
        for cell in &mut self.0 {
            cell.is_open = false;
        }
        self.open(line);
    }
}

/// The one of [`NAMES`] that this paragraph defines, and with which a cell therefore begins.
fn defined_name(paragraph: &str) -> Option<&'static str> {
    NAMES.into_iter().find(|name| defines(paragraph, name))
}

/// True if the text begins with the function or the field of this name.
fn defines(text: &str, name: &str) -> bool {
    let rest = text.strip_prefix("  ").and_then(|rest| rest.strip_prefix(name));
    rest.is_some_and(|rest| rest.starts_with(['(', ':']))
}

/// The functions of the reference server that this template leaves out. The others would reveal the solution.
pub(crate) fn provided_code(template: &str) -> String {
    let is_written = |line: &str| {
        let name = line.trim_start().split('(').next().unwrap_or_default();
        defines(line, name) && template.lines().any(|written| defines(written, name))
    };

    let functions =
        sim_user_server::SERVER.trim_end().trim_end_matches("})").split(SEPARATOR).skip(1);
    functions
        .filter(|function| !function.lines().any(is_written))
        .collect::<Vec<_>>()
        .join(SEPARATOR)
}
