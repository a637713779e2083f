//! The lines `log` and `term`, which give the servers' initial state.

use crate::format::reading::twice;
use crate::language::phrase::phrase;
use crate::syntax::error::ParseError;
use crate::syntax::words::Words;
use crate::syntax::{value, verb};
use alloc::format;
use alloc::vec::Vec;
use core::fmt;
use raft::{NodeId, NodeSet};
use sim::{InitialLogs, Settings};

/// The lines that were read so far.
#[derive(Default)]
pub(crate) struct InitialReader {
    /// The server of each line, true for `log`, and the error if the cluster lacks that server.
    given: Vec<(NodeId, bool, ParseError)>,
}

impl InitialReader {
    /// Reads the rest of a `log` line, or of a `term` line.
    pub(crate) fn read(
        &mut self,
        is_log: bool,
        mut words: Words<'_>,
        start: &mut InitialLogs,
    ) -> Result<(), ParseError> {
        let word = words.item();
        let servers = NodeSet::first(InitialLogs::MAX_SERVERS as u8);
        let error = words.error(word, verb::a_server(servers));
        let id = word
            .and_then(|it| value::server(it.text.trim_end_matches(':')))
            .filter(|id| servers.contains(*id));
        let id = id.ok_or_else(|| error.clone())?;
        if self.given.iter().any(|it| (it.0, it.1) == (id, is_log)) {
            return Err(twice(&words, &format!("{} {id}", if is_log { "log" } else { "term" })));
        }
        self.given.push((id, is_log, error));
        let least = u8::from(is_log);
        let expected = phrase!("wants-term", least = least, most = u8::MAX);
        let term = |word: &str| value::number::<u8>(word).filter(|it| least <= *it);
        if !is_log {
            start.set_term(id, Some(words.value(&expected, term)?));
            return words.end();
        }
        let mut terms = Vec::new();
        while let Some(word) = words.item() {
            if terms.len() == InitialLogs::MAX_ENTRIES {
                let error = words
                    .error(Some(word), phrase!("wants-entries", most = InitialLogs::MAX_ENTRIES));
                return Err(error.with_found(phrase!("found-more")));
            }
            terms.push(term(word.text).ok_or_else(|| words.error(Some(word), expected.clone()))?);
        }
        start.set_log(id, &terms);
        Ok(())
    }

    /// The errors of lines about servers that the cluster lacks. `servers` may follow them in the text.
    pub(crate) fn finish(self, servers: NodeSet) -> impl Iterator<Item = ParseError> {
        let lacking = self.given.into_iter().filter(move |it| !servers.contains(it.0));
        lacking.map(move |it| it.2.with_expected(verb::a_server(servers)))
    }
}

/// Writes the lines of the servers that have an initial log or term.
pub(crate) fn print(settings: &Settings, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let (start, all) = (&settings.start, settings.all());
    for id in all.iter().filter(|id| !start.log(*id).is_empty()) {
        write!(f, "log {id}")?;
        start.log(id).iter().try_for_each(|term| write!(f, " {term}"))?;
        writeln!(f)?;
    }
    all.iter()
        .try_for_each(|id| start.term(id).map_or(Ok(()), |term| writeln!(f, "term {id} {term}")))
}
