//! The conversion of a reading into the rows of an initial state.

use super::line::{BLANKS, Line, Reading, UNKNOWN};
use super::outcome::{Doubt, NoTable, TableReading};
use super::readings::label;
use super::token::is_among;
use alloc::string::String;
use alloc::vec::Vec;
use sim::{InitialLogs, InitialRow};

fn term(line: &Line<'_>, word: &str, min: u8) -> Result<u8, NoTable> {
    let term = word.trim_start_matches(['T', 't']).parse().ok().filter(|it| min <= *it);
    term.ok_or_else(|| NoTable::Word(line.number, word.into()))
}

fn entry(line: &Line<'_>, cell: &str) -> Result<(u8, String), NoTable> {
    let (word, command) = cell.split_once(':').unwrap_or((cell, ""));
    if !command.is_empty() && !InitialRow::is_command(command) {
        return Err(NoTable::Word(line.number, cell.into()));
    }
    Ok((term(line, word, 1)?, command.into()))
}

/// The row of a line, after `padding` added entries. Indexes in the text count from `first_index`.
fn row(
    line: &Line<'_>,
    (first_index, padding): (usize, usize),
    doubts: &mut Vec<Doubt>,
) -> Result<InitialRow, NoTable> {
    let facts = &line.facts;
    let mut cells = line.cells.clone();
    // A server that is down and shows no log may have any.
    let is_hidden =
        facts.is_down && cells.is_empty() && line.gaps.iter().all(|it| !it.contains('['));
    let is_unknown = is_hidden || !cells.is_empty() && cells.iter().all(|it| is_among(it, UNKNOWN));
    while cells.pop_if(|it| is_unknown || is_among(it, BLANKS)).is_some() {}
    let is_regular = line.is_regular()?;
    let entries: Vec<_> = cells.iter().map(|it| entry(line, it)).collect::<Result<_, _>>()?;
    let is_mixed = entries.iter().any(|it| it.1.is_empty() != entries[0].1.is_empty());
    doubts.extend(line.doubts.iter().cloned());
    doubts.extend(
        (!facts.ignored.is_empty()).then(|| Doubt::Ignored(line.number, facts.ignored.join(" "))),
    );
    doubts.extend(
        (!is_regular || is_mixed || is_hidden || facts.is_guess)
            .then_some(Doubt::Unclear(line.number)),
    );
    let index = |word: &str| {
        let index: usize = word.parse().map_err(|_| NoTable::Word(line.number, word.into()))?;
        Ok(u8::try_from((index.saturating_add(padding + 1)).saturating_sub(first_index))
            .unwrap_or(u8::MAX))
    };
    let added = InitialRow::of(&alloc::vec![1; if is_unknown { 0 } else { padding }]).entries;
    let row = InitialRow {
        label: String::new(),
        entries: [added, entries].concat(),
        term: facts.term.map(|it| term(line, it, 0)).transpose()?,
        commit_index: facts.commit_index.map(index).transpose()?.unwrap_or(0),
        next_index: facts.next_index.map(index).transpose()?,
        is_leader: facts.is_leader,
        is_down: facts.is_down,
        is_unknown,
    };
    if row.entries.len() < row.commit_index.into() {
        Err(NoTable::Commit(line.number))
    } else {
        Ok(row)
    }
}

/// The rows of a reading, with all its doubts.
pub(super) fn table(
    Reading { lines, first_index, mut doubts }: Reading<'_>,
) -> Result<TableReading, NoTable> {
    let longest = lines.iter().map(|it| it.cells.len()).max().unwrap_or(0);
    let padding = Some(first_index.saturating_sub(1))
        .filter(|it| it + longest <= InitialLogs::MAX_ENTRIES)
        .unwrap_or(0);
    let has_indexes =
        lines.iter().any(|it| it.facts.commit_index.or(it.facts.next_index).is_some());
    if 0 < padding {
        doubts.push(Doubt::Padded(first_index));
    } else if 1 < first_index || first_index == 0 && has_indexes {
        doubts.push(Doubt::Renumbered(first_index));
    }
    if let Some(second) = lines.iter().filter(|it| it.facts.is_leader).nth(1) {
        return Err(NoTable::Leaders(second.number));
    }
    let mut rows: Vec<_> = lines
        .iter()
        .map(|it| row(it, (first_index, padding), &mut doubts))
        .collect::<Result<_, _>>()?;
    let last_next = rows.iter().find(|it| it.is_leader).map_or(0, |it| it.entries.len() + 1);
    for (place, (row, line)) in rows.iter_mut().zip(&lines).enumerate() {
        let mut ignore = |text: &str| doubts.push(Doubt::Ignored(line.number, text.into()));
        match label(line, place) {
            label if InitialRow::is_label(&label) => row.label = label,
            label => ignore(&label),
        }
        if row
            .next_index
            .take_if(|it| row.is_leader || !(1..=last_next).contains(&(*it).into()))
            .is_some()
        {
            ignore("nextIndex");
        }
        if row.is_unknown && core::mem::take(&mut row.is_leader) {
            ignore("leader");
        }
    }
    doubts.dedup();
    fitting(rows).map(|rows| TableReading { rows, doubts })
}

/// The rows, if they have an entry and are within the limits.
pub(super) fn fitting(rows: Vec<InitialRow>) -> Result<Vec<InitialRow>, NoTable> {
    if rows.iter().all(|it| it.entries.is_empty()) {
        return Err(NoTable::Empty);
    }
    InitialLogs::from_rows(&rows).map(|_| rows).ok_or(NoTable::TooLarge)
}
