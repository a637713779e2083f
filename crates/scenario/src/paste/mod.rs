//! Tables of logs as people write them.
//!
//! A text is loaded at once only if it has one reading, and every word and number in it has a known meaning.
//! Otherwise the user confirms a reading, or gets an error.

mod columns;
mod error;
mod group;
mod label;
mod line;
mod readings;
mod spacing;
#[cfg(test)]
mod tests;

pub use error::NoTable;

use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::String;
use alloc::string::ToString;
use alloc::vec;
use alloc::vec::Vec;
use line::{Line, has_contents};
use readings::{Reading, unnamed};
use sim::InitialLogs;

/// The log and the stated `currentTerm` of each server, from S1 on.
pub type Rows = Vec<(Vec<u8>, Option<u8>)>;

/// The meaning of a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Pasted {
    /// The only reading.
    Certain(Rows),
    /// The readings from which the user chooses, perhaps only one, and the line whose meaning is unclear.
    Uncertain(Vec<Rows>, Option<usize>),
    /// The reason why the text is no table.
    Refused(NoTable),
}

/// Reads a text as a table.
pub fn read(text: &str) -> Pasted {
    if let Some(rows) = of_scenario(text) {
        return fitting(rows).map_or_else(Pasted::Refused, Pasted::Certain);
    }
    let mut text: String = text.replace("\r\n", "\n").chars().map(ordinary).collect();
    // JSON on one line has a log in each list.
    if text.trim_start().starts_with(['[', '{']) && !text.trim().contains('\n') {
        text = text.replace("],", "]\n");
    }
    let (lines, skipped): (Vec<_>, Vec<_>) =
        (1..).zip(text.lines()).partition(|it| has_contents(it.1));
    let named = columns::rows(&lines).map(|it| Ok(vec![Reading { lines: it?, doubt: None }]));
    match named.unwrap_or_else(|| unnamed(&lines, &skipped)) {
        Ok(readings) => choose(readings.into_iter().flat_map(Reading::ordered).flatten()),
        Err(error) => Pasted::Refused(error),
    }
}

/// The ASCII form of a full-width character, a space or a line end.
fn ordinary(it: char) -> char {
    match it {
        '\r' => '\n',
        '\u{a0}' | '\u{3000}' => ' ',
        '、' => ',',
        '！'..='～' => char::from((u32::from(it) - 0xfee0) as u8),
        _ => it,
    }
}

/// The different readings that are tables, or else the first one's error.
fn choose<'a>(readings: impl Iterator<Item = Reading<'a>>) -> Pasted {
    let (mut all, mut error, mut doubts) = (Vec::new(), None, Vec::new());
    for Reading { lines, doubt } in readings {
        match rows(&lines) {
            Ok(rows) => {
                doubts.push(doubt);
                all.extend(Some(rows).filter(|it| !all.contains(it)));
            }
            Err(why) => error = error.or(Some(why)),
        }
    }
    match (all.len(), doubts.into_iter().min().flatten()) {
        (0, _) => Pasted::Refused(error.unwrap_or(NoTable::Empty)),
        (1, None) => Pasted::Certain(all.remove(0)),
        (_, doubt) => Pasted::Uncertain(all, doubt),
    }
}

/// The initial logs of a scenario, or of its `log` and `term` lines alone.
fn of_scenario(text: &str) -> Option<Rows> {
    let is_whole = text.to_ascii_lowercase().contains("servers");
    let headed = |header: &str| crate::format::parse::parse(&format!("{header}{text}")).ok();
    let header = if is_whole { "raft-scenario 1\n" } else { "raft-scenario 1\nservers 9\n" };
    let settings = headed("").or_else(|| headed(header))?.script.settings;
    let start = Some(settings.start).filter(|it| !it.is_empty())?;
    let named =
        settings.all().iter().filter(|id| text.to_ascii_uppercase().contains(&id.to_string()));
    let count = if is_whole || text.contains("raft-scenario") {
        settings.servers
    } else {
        named.last()?.number()
    };
    Some(
        settings
            .all()
            .iter()
            .take(count.into())
            .map(|id| (start.log(id).to_vec(), start.term(id)))
            .collect(),
    )
}

fn rows(lines: &[Line<'_>]) -> Result<Rows, NoTable> {
    let row = |line: &Line<'_>| {
        let term = |word: &str, least: u8| {
            let term = word.trim_start_matches(['T', 't']).parse().ok().filter(|it| least <= *it);
            term.ok_or_else(|| NoTable::Word(line.number, word.to_owned()))
        };
        let stated = line.label.term.map(|it| term(it, 0)).transpose()?;
        Ok((line.words.iter().map(|it| term(it, 1)).collect::<Result<_, _>>()?, stated))
    };
    fitting(lines.iter().map(row).collect::<Result<_, _>>()?)
}

fn fitting(rows: Rows) -> Result<Rows, NoTable> {
    if rows.iter().all(|it| it.0.is_empty()) {
        Err(NoTable::Empty)
    } else if InitialLogs::MAX_SERVERS < rows.len()
        || rows.iter().any(|it| InitialLogs::MAX_ENTRIES < it.0.len())
    {
        Err(NoTable::TooLarge)
    } else {
        Ok(rows)
    }
}
