//! A table of logs in a file, as the page's editor reads it.

use crate::Result;
use crate::input::Source;
use log_reader::Trace;
use playback::messages::paste;
use scenario::{Language, Pasted, TableError, TableReading, read_table};
use sim::{InitialLogs, Script, Settings, Time};

/// The run that starts from the table in a source; none if that holds no table. `reading` counts from 1.
pub(super) fn read(
    source: &Source,
    reading: Option<usize>,
    language: Language,
) -> Result<Option<Script>> {
    let is_text = source.file.is_some() || source.name == "-";
    let text = &source.text;
    if !is_text || text.contains("raft-scenario") {
        return Ok(None);
    }

    let name = &source.name;
    let table = read_table(text);
    if !matches!(table, Pasted::Certain(_)) && is_cluster_log(text) {
        return Err(format!(
            "{name}: expected a table of logs or a run, found the log of a cluster; \
             `raft-lab show` reads that"
        ));
    }

    let rows = match table {
        Pasted::Certain(rows) => rows,
        // Without a separator of cells, it is more likely a damaged link or a scenario.
        Pasted::Refused(TableError::Empty) if !text.contains([',', '\t', '|']) => return Ok(None),
        Pasted::Refused(why) => return Err(format!("{name}: {}", paste::error(&why, language))),
        Pasted::Uncertain(readings) => {
            let Some(chosen) = reading.and_then(|number| readings.get(number.checked_sub(1)?))
            else {
                return Err(format!(
                    "{name}: this table needs a confirmation; add the option of the correct \
                     reading, or change the text\n{}",
                    list_readings(&readings, language)
                ));
            };
            for doubt in &paste::doubts(chosen, language) {
                note!("{name}: {doubt}");
            }
            chosen.rows.clone()
        }
    };

    let start = InitialLogs::from_rows(&rows).unwrap_or_default();
    let settings =
        Settings { start, servers: rows.len() as u8, manual: true, ..Settings::default() };
    Ok(Some(Script { settings, ..Script::default() }))
}

/// True if a text has timed lines of a known format, in which servers report their terms.
fn is_cluster_log(text: &str) -> bool {
    let trace = Trace::read(text.to_owned(), &[], None);
    trace.patterns().is_empty() && trace.has_terms() && trace.end() > Time::ZERO
}

/// The possible readings of a table, each indented below the option that chooses it.
fn list_readings(readings: &[TableReading], language: Language) -> String {
    let mut blocks = Vec::new();
    for (number, reading) in (1..).zip(readings) {
        let mut lines = vec![format!("--reading {number}"), paste::rows(&reading.rows)];
        lines.extend(paste::doubts(reading, language));
        blocks.push(lines.join("\n").replace('\n', "\n  "));
    }
    blocks.join("\n")
}
