//! The conversion of a reading into the rows of an initial state.

use super::line::{BLANKS, Line, Reading, UNKNOWN};
use super::outcome::{Doubt, TableError, TableReading};
use super::readings::label;
use super::token::is_among;
use alloc::string::String;
use alloc::vec::Vec;
use sim::{InitialLogs, InitialRow};

/// The relation of the indexes in the text to those of the rows.
#[derive(Clone, Copy)]
struct Numbering {
    /// The index of the text's first column.
    first_index: usize,
    /// The number of entries that are added before that column, so that it keeps its index.
    padding: usize,
}

impl Numbering {
    /// Pads the logs if they then fit. Otherwise they are renumbered from 1.
    fn new(lines: &[Line<'_>], first_index: usize) -> Self {
        let longest = lines.iter().map(|line| line.cells.len()).max().unwrap_or(0);
        let missing = first_index.saturating_sub(1);
        let padding = if missing + longest <= InitialLogs::MAX_ENTRIES { missing } else { 0 };
        Self { first_index, padding }
    }

    /// The doubt that the user must confirm, unless the rows are as written.
    fn doubt(self, lines: &[Line<'_>]) -> Option<Doubt> {
        if self.padding > 0 {
            return Some(Doubt::Padded(self.first_index));
        }

        // Counting from 0 matters only if the text states an index.
        let states_index = lines
            .iter()
            .any(|line| line.facts.commit_index.is_some() || line.facts.next_index.is_some());
        if self.first_index > 1 || (self.first_index == 0 && states_index) {
            return Some(Doubt::Renumbered(self.first_index));
        }
        None
    }

    /// Converts an index of the text. One that is too large becomes `u8::MAX`, which no log reaches.
    fn parse_index(self, line: &Line<'_>, word: &str) -> Result<u8, TableError> {
        let Ok(written) = word.parse::<usize>() else {
            return Err(TableError::Word(line.number, word.into()));
        };
        let index = written.saturating_add(self.padding + 1).saturating_sub(self.first_index);
        Ok(u8::try_from(index).unwrap_or(u8::MAX))
    }
}

/// The rows of a reading, with all its doubts.
pub(super) fn table(reading: Reading<'_>) -> Result<TableReading, TableError> {
    let Reading { lines, first_index, mut doubts } = reading;
    if let Some(second) = lines.iter().filter(|line| line.facts.is_leader).nth(1) {
        return Err(TableError::Leaders(second.number));
    }

    let numbering = Numbering::new(&lines, first_index);
    if let Some(doubt) = numbering.doubt(&lines) {
        doubts.push(doubt);
    }

    let mut rows = Vec::new();
    for line in &lines {
        rows.push(parse_row(line, numbering, &mut doubts)?);
    }

    // Without a leader, no `nextIndex` is valid.
    let leader = rows.iter().find(|row| row.is_leader);
    let max_next_index = leader.map_or(0, |leader| leader.entries.len() + 1);
    for (position, (row, line)) in rows.iter_mut().zip(&lines).enumerate() {
        row.label = label(line, position);
        for ignored in remove_invalid_facts(row, max_next_index) {
            doubts.push(Doubt::Ignored(line.number, ignored));
        }
    }

    doubts.dedup();
    Ok(TableReading { rows: within_limits(rows)?, doubts })
}

/// The rows, if they have an entry and are within the limits.
pub(super) fn within_limits(rows: Vec<InitialRow>) -> Result<Vec<InitialRow>, TableError> {
    if rows.iter().all(|row| row.entries.is_empty()) {
        return Err(TableError::Empty);
    }
    if InitialLogs::from_rows(&rows).is_none() {
        return Err(TableError::TooLarge);
    }
    Ok(rows)
}

/// Parses a line into a row without a label, and adds the line's doubts.
fn parse_row(
    line: &Line<'_>,
    numbering: Numbering,
    doubts: &mut Vec<Doubt>,
) -> Result<InitialRow, TableError> {
    let facts = &line.facts;
    let is_regular = line.is_regular()?;

    // A server that is down and shows no log, not even `[]`, may have any.
    let has_brackets = line.gaps.iter().any(|gap| gap.contains('['));
    let is_hidden = facts.is_down && line.cells.is_empty() && !has_brackets;
    let is_marked_unknown =
        !line.cells.is_empty() && line.cells.iter().all(|cell| is_among(cell, UNKNOWN));
    let is_unknown = is_hidden || is_marked_unknown;

    let mut entries = Vec::new();
    let mut mixes_forms = false;
    if !is_unknown {
        let written = parse_entries(line)?;
        let commands = written.iter().filter(|(_, command)| !command.is_empty()).count();
        mixes_forms = commands > 0 && commands < written.len();
        entries.resize(numbering.padding, (1, String::new()));
        entries.extend(written);
    }

    doubts.extend(line.doubts.iter().cloned());
    if !facts.ignored.is_empty() {
        doubts.push(Doubt::Ignored(line.number, facts.ignored.join(" ")));
    }
    if !is_regular || mixes_forms || is_hidden || facts.is_guess {
        doubts.push(Doubt::Unclear(line.number));
    }

    let term = facts.term.map(|word| parse_term(line, word, 0)).transpose()?;
    let commit_index = match facts.commit_index {
        Some(word) => numbering.parse_index(line, word)?,
        None => 0,
    };
    let next_index = facts.next_index.map(|word| numbering.parse_index(line, word)).transpose()?;
    if usize::from(commit_index) > entries.len() {
        return Err(TableError::Commit(line.number));
    }

    Ok(InitialRow {
        label: String::new(),
        entries,
        term,
        commit_index,
        next_index,
        is_leader: facts.is_leader,
        is_down: facts.is_down,
        is_unknown,
    })
}

/// The term and the command of each cell, up to the last one that is not blank.
fn parse_entries(line: &Line<'_>) -> Result<Vec<(u8, String)>, TableError> {
    let last = line.cells.iter().rposition(|cell| !is_among(cell, BLANKS));
    let count = last.map_or(0, |last| last + 1);

    let mut entries = Vec::new();
    for &cell in &line.cells[..count] {
        let (term, command) = cell.split_once(':').unwrap_or((cell, ""));
        if !command.is_empty() && !InitialRow::is_command(command) {
            return Err(TableError::Word(line.number, cell.into()));
        }
        entries.push((parse_term(line, term, 1)?, command.into()));
    }
    Ok(entries)
}

/// Parses `3` or `T3`.
fn parse_term(line: &Line<'_>, word: &str, min: u8) -> Result<u8, TableError> {
    match word.trim_start_matches(['T', 't']).parse() {
        Ok(term) if term >= min => Ok(term),
        Ok(_) | Err(_) => Err(TableError::Word(line.number, word.into())),
    }
}

/// Removes what an initial state cannot have from a row, and returns the words for it.
fn remove_invalid_facts(row: &mut InitialRow, max_next_index: usize) -> Vec<String> {
    let mut removed = Vec::new();
    if !InitialRow::is_label(&row.label) {
        removed.push(core::mem::take(&mut row.label));
    }

    if let Some(next_index) = row.next_index {
        let is_in_range = (1..=max_next_index).contains(&usize::from(next_index));
        if row.is_leader || !is_in_range {
            row.next_index = None;
            removed.push("nextIndex".into());
        }
    }

    // A leader needs a log to replicate.
    if row.is_leader && row.is_unknown {
        row.is_leader = false;
        removed.push("leader".into());
    }
    removed
}
