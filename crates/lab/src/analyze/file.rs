//! A table of logs in a file, as the page's editor reads it.

use crate::Outcome;
use crate::input::Source;
use playback::internal::paste;
use scenario::Language;
use scenario::internal::{NoTable, Pasted, TableReading, read_table};
use sim::{InitialLogs, Script, Settings};

/// The run that starts from the table in a source; none if that holds no table. `reading` counts from 1.
pub(super) fn read(
    source: &Source,
    reading: Option<usize>,
    language: Language,
) -> Outcome<Option<Script>> {
    let is_text = source.file.is_some() || source.name == "-";
    let text =
        scenario::decode(&source.bytes).ok().filter(|it| is_text && !it.contains("raft-scenario"));
    let (name, Some(text)) = (&source.name, text) else { return Ok(None) };
    let rows = match read_table(&text) {
        Pasted::Certain(rows) => rows,
        // Without a separator of cells, it is more likely a damaged link or a scenario.
        Pasted::Refused(NoTable::Empty) if !text.contains([',', '\t', '|']) => return Ok(None),
        Pasted::Refused(why) => return Err(format!("{name}: {}", paste::error(&why, language))),
        Pasted::Uncertain(all) => {
            let show = |(number, it): (usize, &TableReading)| {
                let lines = [format!("--reading {number}"), paste::rows(&it.rows)]
                    .into_iter()
                    .chain(paste::doubts(it, language));
                lines.collect::<Vec<_>>().join("\n").replace('\n', "\n  ")
            };
            let list = || (1..).zip(&all).map(show).collect::<Vec<_>>().join("\n");
            let chosen = reading.and_then(|it| all.get(it.checked_sub(1)?));
            let chosen = chosen.ok_or_else(|| {
                format!(
                    "{name}: this table needs a confirmation; add the option of the correct \
                 reading, or change the text\n{}",
                    list()
                )
            })?;
            for it in &paste::doubts(chosen, language) {
                note!("{name}: {it}");
            }
            chosen.rows.clone()
        }
    };
    let start = InitialLogs::from_rows(&rows).unwrap_or_default();
    let settings =
        Settings { start, servers: rows.len() as u8, manual: true, ..Settings::default() };
    Ok(Some(Script { settings: sim::internal::revised(settings), ..Script::default() }))
}
