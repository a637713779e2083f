//! The leaders of an imported log, in the log's own names and times.

use super::quote::{Nouns, when};
use litemap::LiteMap;
use log_reader::{Leadership, Trace};
use scenario::typography::comma;
use scenario::{Language, text};

/// The most leaders that a short list has.
const MAX_LEADERS: usize = 12;

/// A row in the list of a log's leaders.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LeaderRow {
    /// A new leader.
    Leader {
        /// The timestamp as the log writes it, or else the place of its line.
        time: String,
        /// The server and its term.
        sentence: String,
        /// The record of that line.
        record: u64,
    },
    /// The count of the leaders that are left out, by server.
    Omitted(String),
}

impl LeaderRow {
    /// The row of one leader.
    #[must_use]
    pub fn of(trace: &Trace, leader: &Leadership, language: Language) -> Self {
        let Leadership { term, server, record } = leader;
        let server = Nouns::of(trace, language).noun(server);
        let sentence = match term {
            Some(term) => text!(language, "tells.leads", server = server, term = term),
            None => text!(language, "log-led", server = server),
        };

        let line = trace.state_at_record(*record).map_or(0, |moment| moment.line);
        Self::Leader { time: when(trace, line, language), sentence, record: *record }
    }

    /// The rows of all leaders.
    #[must_use]
    pub fn all(trace: &Trace, language: Language) -> Vec<Self> {
        trace.leaders().iter().map(|leader| Self::of(trace, leader, language)).collect()
    }

    /// The rows of the first and the last leaders, and a count of the others.
    #[must_use]
    pub fn short_list(trace: &Trace, language: Language) -> Vec<Self> {
        let all = trace.leaders();
        if all.len() <= MAX_LEADERS {
            return Self::all(trace, language);
        }

        let (first, rest) = all.split_at(MAX_LEADERS / 3);
        let (omitted, last) = rest.split_at(rest.len() - MAX_LEADERS / 3);
        let mut counts: LiteMap<&str, usize> = LiteMap::new();
        for leader in omitted {
            *counts.entry(&leader.server).or_default() += 1;
        }
        let servers: Vec<String> = counts
            .iter()
            .take(MAX_LEADERS)
            .map(|(name, count)| format!("{name} ×{count}"))
            .collect();
        let servers = servers.join(comma(language));
        let summary =
            text!(language, "log-leaders-omitted", count = omitted.len(), servers = servers);

        let row = |leader| Self::of(trace, leader, language);
        first.iter().map(row).chain([Self::Omitted(summary)]).chain(last.iter().map(row)).collect()
    }

    /// The row as a line of text.
    #[must_use]
    pub fn text(&self) -> String {
        match self {
            Self::Leader { time, sentence, .. } => format!("{time}  {sentence}"),
            Self::Omitted(summary) => summary.clone(),
        }
    }
}
