//! The readings and the errors of a pasted table, in words.

use scenario::{Doubt, Language, TableError, TableReading, text};
use sim::{InitialLogs, InitialRow};

/// A table with one line for each server.
#[must_use]
pub fn rows(rows: &[InitialRow]) -> String {
    let line = |(number, row): (u8, &InitialRow)| {
        let variable = |name: &str, value: Option<u8>| value.map(|it| format!("{name} {it}"));
        let facts = [
            row.is_leader.then(|| "leader".to_owned()),
            row.is_down.then(|| "down".to_owned()),
            variable("currentTerm", row.term),
            variable("commitIndex", Some(row.commit_index).filter(|it| 0 < *it)),
            variable("nextIndex", row.next_index),
        ];
        let facts = facts.into_iter().flatten().collect::<Vec<_>>().join(", ");
        let facts = if facts.is_empty() { facts } else { format!(" ({facts})") };
        let label =
            if row.label.is_empty() { String::new() } else { format!(" “{}”", row.label) };
        let entry = |(term, command): &(u8, String)| {
            if command.is_empty() { format!(" {term}") } else { format!(" {term}:{command}") }
        };
        let log: String =
            if row.is_unknown { " ?".to_owned() } else { row.entries.iter().map(entry).collect() };
        format!("S{number}{label}{facts}:{log}")
    };
    (1..).zip(rows).map(line).collect::<Vec<_>>().join("\n")
}

/// Everything that a reading leaves out, guesses or adds.
#[must_use]
pub fn doubts(reading: &TableReading, language: Language) -> Vec<String> {
    let describe = |doubt: &Doubt| match doubt {
        Doubt::Unclear(line) => text!(language, "table-paste-unclear", line = line),
        Doubt::Ignored(line, text) => {
            text!(language, "table-paste-ignored", line = line, text = text)
        }
        Doubt::Padded(index) => text!(language, "table-paste-padded", index = index),
        Doubt::Renumbered(index) => text!(language, "table-paste-renumbered", index = index),
    };
    reading.doubts.iter().map(describe).collect()
}

/// The reason why a text is no table, and the fix.
#[must_use]
pub fn error(error: &TableError, language: Language) -> String {
    match error {
        TableError::Empty => text!(language, "table-paste-empty").to_owned(),
        TableError::Word(line, word) if word.is_empty() => {
            text!(language, "table-paste-gap", line = line)
        }
        TableError::Word(line, word) => {
            text!(language, "table-paste-word", line = line, word = word)
        }
        TableError::Start(line) => text!(language, "table-paste-start", line = line),
        TableError::Row(line) => text!(language, "table-paste-row", line = line),
        TableError::Cells(line) => text!(language, "table-paste-cells", line = line),
        TableError::Commit(line) => text!(language, "table-paste-commit", line = line),
        TableError::Leaders(line) => text!(language, "table-paste-leaders", line = line),
        TableError::TooLarge => text!(
            language,
            "table-paste-large",
            servers = InitialLogs::MAX_SERVERS,
            entries = InitialLogs::MAX_ENTRIES,
            texts = InitialRow::MAX_TEXTS
        ),
    }
}
