//! The table of an imported log's servers.

use super::quote::{Nouns, when};
use log_reader::Trace;
use log_reader::diagnosis::{ServerRow, servers};
use scenario::typography::{comma, parenthesized};
use scenario::{Language, rows, text};

/// The text in the place of a value that no line states.
const NONE: &str = "–";

/// The heads of the columns, followed by a row for each server.
pub(super) fn table(trace: &Trace, language: Language) -> Vec<[String; 4]> {
    let heads = [
        text!(language, "log-server"),
        text!(language, "log-last-role"),
        text!(language, "log-last-time"),
        text!(language, "log-unreachable-from"),
    ];
    let mut rows = vec![heads.map(str::to_owned)];
    rows.extend(servers(trace).iter().map(|it| cells(trace, it, language)));
    rows
}

fn cells(trace: &Trace, row: &ServerRow<'_>, language: Language) -> [String; 4] {
    let mut name = Nouns::as_logged(language).noun(row.name);
    if !row.aliases.is_empty() {
        name = parenthesized(&name, &row.aliases.join(comma(language)), language);
    }
    let mut parts =
        Vec::from_iter(row.role.map(|it| language.part(rows!("role"), it.id(), 0).to_owned()));
    parts.extend(row.term.map(|it| text!(language, "term", term = it.0)));
    if row.is_gone {
        parts.push(text!(language, "log-then-unknown").to_owned());
    }
    let last = match row.last {
        Some(last) => when(trace, last.line, language),
        None => text!(language, "log-no-lines").to_owned(),
    };
    let or_none = |text: String| if text.is_empty() { NONE.to_owned() } else { text };
    let unreachable_from =
        Nouns::of(trace, language).list(&mut row.unreachable_from.iter().copied());
    [name, or_none(parts.join(comma(language))), last, or_none(unreachable_from)]
}
