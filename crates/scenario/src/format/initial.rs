//! The lines that give the servers' initial state, such as `log` and `term`.

use crate::format::reading::twice;
use crate::language::phrase::{Phrase, phrase};
use crate::syntax::error::ParseError;
use crate::syntax::words::{Word, Words};
use crate::syntax::{value, verb};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;
use raft::{NodeId, NodeSet};
use sim::internal::InitialRow;
use sim::{InitialLogs, Settings};

/// A kind of line.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum InitialLine {
    Log,
    Term,
    Commit,
    Leader,
    Next,
    Down,
    Label,
}

/// The first word of each kind.
pub(crate) const HEADS: [(&str, InitialLine); 7] = [
    ("log", InitialLine::Log),
    ("term", InitialLine::Term),
    ("commit", InitialLine::Commit),
    ("leader", InitialLine::Leader),
    ("next", InitialLine::Next),
    ("down", InitialLine::Down),
    ("label", InitialLine::Label),
];

/// The word in the place of a log that is not known.
const UNKNOWN: &str = "unknown";

/// The lines that were read so far.
#[derive(Clone, Default)]
pub(crate) struct InitialReader {
    rows: [InitialRow; InitialLogs::MAX_SERVERS],
    /// The server and the kind of each line, with an error at its server and one at its value. Later lines decide
    /// whether those apply.
    given: Vec<(NodeId, InitialLine, [ParseError; 2])>,
}

impl InitialReader {
    /// Reads the rest of a line.
    pub(crate) fn read(
        &mut self,
        kind: InitialLine,
        mut words: Words<'_>,
    ) -> Result<(), ParseError> {
        let row = self.server(kind, &mut words)?;
        let index =
            |words: &mut Words<'_>| words.value(&phrase!("wants-log-index"), value::number::<u8>);
        match kind {
            InitialLine::Log if words.take(UNKNOWN) || words.take("?") => row.is_unknown = true,
            InitialLine::Log => {
                while let Some(word) = words.item() {
                    if row.entries.len() == InitialLogs::MAX_ENTRIES {
                        let error = words.error(
                            Some(word),
                            phrase!("wants-entries", most = InitialLogs::MAX_ENTRIES),
                        );
                        return Err(error.with_found(phrase!("found-more")));
                    }
                    row.entries.push(entry(&words, word)?);
                }
            }
            InitialLine::Term => row.term = Some(words.value(&a_term(0), value::number)?),
            InitialLine::Commit => row.commit_index = index(&mut words)?,
            InitialLine::Leader => row.is_leader = true,
            InitialLine::Next => row.next_index = Some(index(&mut words)?),
            InitialLine::Down => {
                row.is_down = true;
                while words.clone().item().is_some() {
                    self.server(kind, &mut words)?.is_down = true;
                }
            }
            InitialLine::Label => {
                let error = words
                    .error(words.peek(), phrase!("wants-label", most = InitialRow::MAX_TEXT_BYTES));
                row.label = Some(words.rest())
                    .filter(|it| !it.is_empty() && InitialRow::is_label(it))
                    .ok_or(error)?
                    .into();
            }
        }
        words.end()
    }

    /// Reads a server, and returns its row.
    fn server(
        &mut self,
        kind: InitialLine,
        words: &mut Words<'_>,
    ) -> Result<&mut InitialRow, ParseError> {
        let word = words.label();
        let servers = NodeSet::first(InitialLogs::MAX_SERVERS as u8);
        let error = words.error(word, verb::a_server(servers));
        let id = word.and_then(|it| value::server(it.text)).filter(|id| servers.contains(*id));
        let id = id.ok_or_else(|| error.clone())?;
        let is_leader = kind == InitialLine::Leader;
        if self.given.iter().any(|it| it.1 == kind && (it.0 == id || is_leader)) {
            let head = HEADS.iter().find(|it| it.1 == kind).map_or("", |it| it.0);
            return Err(twice(
                words,
                &if is_leader { head.into() } else { format!("{head} {id}") },
            ));
        }
        self.given.push((id, kind, [error, words.error(words.peek(), phrase!("wants-log-index"))]));
        Ok(&mut self.rows[usize::from(id.number()) - 1])
    }

    /// The number of each line of this kind, with the row of its server.
    pub(crate) fn lines(&self, kind: InitialLine) -> impl Iterator<Item = (u32, &InitialRow)> {
        let given = self.given.iter().filter(move |it| it.1 == kind);
        given.map(|(id, _, [error, _])| (error.line, &self.rows[usize::from(id.number()) - 1]))
    }

    /// Sets the initial state, and returns the errors of lines that do not fit the others.
    pub(crate) fn finish(self, settings: &mut Settings) -> Vec<ParseError> {
        let servers = settings.all();
        let leader = self.rows.iter().find(|it| it.is_leader);
        let check = |(id, kind, [at_server, at_value]): &(NodeId, InitialLine, [ParseError; 2])| {
            let row = &self.rows[usize::from(id.number()) - 1];
            let within = |value: u8, least: usize, most: usize| {
                let expected = phrase!("wants-log-index-within", least = least, most = most);
                if !(least..=most).contains(&value.into()) {
                    Some((at_value, expected))
                } else {
                    None
                }
            };
            let (error, expected) = match (kind, leader) {
                _ if !servers.contains(*id) => (at_server, verb::a_server(servers)),
                (InitialLine::Commit, _) => within(row.commit_index, 0, row.entries.len())?,
                (InitialLine::Next, Some(leader)) if !row.is_leader => {
                    within(row.next_index?, 1, leader.entries.len() + 1)?
                }
                (InitialLine::Next, _) => (at_server, phrase!("wants-follower")),
                (InitialLine::Leader, _) if row.is_unknown => {
                    (at_server, phrase!("wants-known-log"))
                }
                (
                    InitialLine::Log
                    | InitialLine::Term
                    | InitialLine::Leader
                    | InitialLine::Down
                    | InitialLine::Label,
                    _,
                ) => return None,
            };
            Some(error.clone().with_expected(expected))
        };
        let mut errors: Vec<ParseError> = self.given.iter().filter_map(check).collect();
        match (InitialLogs::from_rows(&self.rows), self.given.last()) {
            (Some(start), _) => settings.start = start,
            (None, Some((.., [last, _]))) if errors.is_empty() => {
                let expected = phrase!("wants-texts", most = InitialRow::MAX_TEXTS);
                errors.push(
                    last.clone().with_expected(expected).with_found(phrase!("found-too-many")),
                );
            }
            (None, _) => {}
        }
        errors
    }
}

fn a_term(least: u8) -> Phrase {
    phrase!("wants-term", least = least, most = u8::MAX)
}

/// `3`, or `3:x=1` with a command.
fn entry(words: &Words<'_>, word: Word<'_>) -> Result<(u8, String), ParseError> {
    let (term, command) =
        word.text.split_once(':').map_or((word.text, None), |it| (it.0, Some(it.1)));
    let term = value::number::<u8>(term)
        .filter(|it| 0 < *it)
        .ok_or_else(|| words.error(Some(word), a_term(1)))?;
    if command.is_some_and(|it| !InitialRow::is_command(it)) {
        return Err(words
            .error(Some(word), phrase!("wants-entry-command", most = InitialRow::MAX_TEXT_BYTES)));
    }
    Ok((term, command.unwrap_or_default().into()))
}

/// Writes the lines of the servers that have an initial state.
pub(crate) fn print(settings: &Settings, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let rows = settings.start.rows(settings.servers);
    for (head, kind) in HEADS {
        for (id, row) in settings.all().iter().zip(&rows) {
            let number = |value: Option<u8>| value.map(|it| format!(" {it}"));
            let entry = |(term, command): &(u8, String)| {
                format!(" {term}{}{command}", if command.is_empty() { "" } else { ":" })
            };
            let rest = match kind {
                InitialLine::Log if row.is_unknown => Some(format!(" {UNKNOWN}")),
                InitialLine::Log => {
                    (!row.entries.is_empty()).then(|| row.entries.iter().map(entry).collect())
                }
                InitialLine::Term => number(row.term),
                InitialLine::Commit => number(Some(row.commit_index).filter(|it| 0 < *it)),
                InitialLine::Leader => row.is_leader.then(String::new),
                InitialLine::Next => number(row.next_index),
                InitialLine::Down => row.is_down.then(String::new),
                InitialLine::Label => (!row.label.is_empty()).then(|| format!(" {}", row.label)),
            };
            rest.map_or(Ok(()), |rest| writeln!(f, "{head} {id}{rest}"))?;
        }
    }
    Ok(())
}
