//! The lines of a log's file that were understood, and those that were left out.

use super::verdict::{file_notes, guesses, warnings};
use crate::state::log::OpenLog;
use log_reader::{
    DateDoubt, DateOrder, LineSkipReason, PatternError, SkippedLines, Symptom, Trace, Unit,
};
use raft::NodeId;
use scenario::typography::{comma, period};
use scenario::{Language, rows, text};

/// A file that was read.
#[derive(Clone, Debug, PartialEq)]
pub struct LogFile {
    /// The name; empty for pasted lines.
    pub name: String,
    /// `1474 of 1486 lines`.
    pub read: String,
    /// The number of lines that say something, by what they say.
    pub counts: Vec<(&'static str, String)>,
    /// The unit of its times; none if they are dates, or there are none.
    pub unit: Option<Unit>,
    /// The order of its numeric dates, if the user chose it or it is a guess.
    pub date_order: Option<DateOrder>,
    /// Sentences about names, times and clocks.
    pub notes: Vec<String>,
    /// The lines that were left out, by reason.
    pub skipped_lines: Vec<SkippedLinesView>,
    /// The patterns for plain prints, as typed.
    pub patterns: String,
    /// The mistake in them.
    pub pattern_error: Option<String>,
    /// `2 properties broken`.
    pub violation_count: String,
    /// True if any is.
    pub has_violation: bool,
}

/// Lines that were left out for one reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SkippedLinesView {
    /// The number of lines.
    pub count: usize,
    /// The reason.
    pub reason: &'static str,
    /// The number of the first: `from line 88 on`.
    pub from: String,
    /// The first one.
    pub example: String,
}

/// The longest example of a line that was left out.
const MAX_LETTERS: usize = 120;

impl LogFile {
    /// Summarizes the file of a log.
    #[must_use]
    pub fn of(log: &OpenLog, language: Language) -> Self {
        file(log, language)
    }
}

fn file(log: &OpenLog, language: Language) -> LogFile {
    let counts = log.trace.counts();
    let rows = [
        (text!(language, "log-roles"), counts.roles),
        (text!(language, "log-entries"), counts.entry_lines),
        (text!(language, "log-votes"), counts.votes),
        (text!(language, "log-commits"), counts.commits),
        (text!(language, "log-starts"), counts.starts_and_stops),
        (text!(language, "log-messages"), counts.messages),
    ];
    let violation_count = log.trace.violations().len();
    LogFile {
        name: log.name.clone(),
        read: text!(language, "log-lines-of", count = counts.read, of = counts.lines),
        counts: rows.into_iter().map(|(name, count)| (name, count.to_string())).collect(),
        unit: log.trace.unit(),
        date_order: match log.trace.date_doubt() {
            Some(DateDoubt::Guess { order, .. }) => Some(*order),
            Some(DateDoubt::Mismatch { .. }) | None => log.date_order,
        },
        notes: notes(log, language),
        skipped_lines: log
            .trace
            .skipped_lines()
            .iter()
            .map(|it| skipped_lines(log, it, language))
            .collect(),
        patterns: log.patterns.clone(),
        pattern_error: log.pattern_error.as_ref().map(|error| pattern_error(error, language)),
        violation_count: summary(&log.trace, language),
        has_violation: 0 < violation_count,
    }
}

fn notes(log: &OpenLog, language: Language) -> Vec<String> {
    let trace = &log.trace;
    let mut notes = Vec::new();
    let others = log.clusters.len() - 1;
    if 0 < others {
        let name = trace.name().unwrap_or(text!(language, "log-cluster-unnamed"));
        notes.push(text!(language, "log-clusters", name = name, count = others));
    }
    if !trace.has_terms() && !trace.leaders().is_empty() {
        notes.push(text!(language, "log-no-terms").to_owned());
    }
    let renamed = trace.servers().iter().filter(|(id, name)| !is_named_by_number(*id, name));
    let renamed: Vec<String> =
        renamed.map(|(id, name)| text!(language, "log-named", server = id, name = name)).collect();
    if !renamed.is_empty() {
        notes.push(renamed.join(comma(language)) + period(language));
    }
    notes.extend(guesses(trace, language));
    notes.extend(file_notes(trace, 20, language));
    match trace.counts().without_time {
        0 => {}
        1 => notes.push(text!(language, "log-timeless.one").to_owned()),
        count => notes.push(text!(language, "log-timeless", count = count)),
    }
    notes
}

fn skipped_lines(log: &OpenLog, it: &SkippedLines, language: Language) -> SkippedLinesView {
    let id = match it.reason {
        LineSkipReason::UnknownText => "print",
        LineSkipReason::NoServer => "no-server",
        LineSkipReason::NoFacts => "nothing",
        LineSkipReason::TooManyServers => "too-many",
    };
    let first = it.first.first().copied().unwrap_or_default();
    SkippedLinesView {
        count: it.count,
        reason: language.part(rows!("unread"), id, 0),
        from: text!(language, "log-from-line", line = log.trace.origin(first).1),
        example: log.trace.line(first).chars().take(MAX_LETTERS).collect(),
    }
}

const ROLES: [&str; 6] = ["leader", "candidate", "pre-candidate", "follower", "learner", "down"];

/// The mistake in a pattern, in a sentence.
#[must_use]
pub fn pattern_error(error: &PatternError, language: Language) -> String {
    match error {
        PatternError::Unknown(name) => {
            let values: Vec<String> = match name.split_once('=').map(|(key, _)| key.trim()) {
                Some("role") => ROLES.iter().map(|it| format!("{{role={it}}}")).collect(),
                Some("event") => {
                    Symptom::ALL.iter().map(|(_, it)| format!("{{event={it}}}")).collect()
                }
                Some(_) | None => {
                    let more = ["peer", "role=leader", "event=unreachable"];
                    log_reader::Pattern::NAMES
                        .iter()
                        .chain(&more)
                        .map(|it| format!("{{{it}}}"))
                        .collect()
                }
            };
            text!(language, "pattern.unknown", name = name, fields = values.join(" "))
        }
        PatternError::OpenBrace => text!(language, "pattern.open-brace", example = "{server}"),
        PatternError::NoServer => text!(language, "pattern.no-server", example = "{server} {role}"),
        PatternError::NothingBetween => {
            text!(language, "pattern.nothing-between", example = "{server} {role}")
        }
    }
}

/// The verdict on a cluster in a few words.
#[must_use]
pub fn summary(trace: &Trace, language: Language) -> String {
    let verdict = verdict(trace, language);
    let mut parts = Vec::new();
    if trace.is_leaderless() {
        parts.push(text!(language, "log-leaderless"));
    }
    if !trace.is_leaderless() || !trace.violations_and_warnings().is_empty() {
        parts.push(&verdict);
    }
    if trace.is_guessed() {
        parts.push(text!(language, "log-guessed-badge"));
    }
    parts.join(" · ")
}

fn verdict(trace: &Trace, language: Language) -> String {
    match (trace.violations().len(), warnings(trace).count()) {
        _ if trace.record_count() == 0 => text!(language, "log-nothing").to_owned(),
        (0, 0) if trace.checked_properties().is_empty() => {
            text!(language, "log-unchecked").to_owned()
        }
        (0, 1) => text!(language, "log-warned.one").to_owned(),
        (0, count @ 2..) => text!(language, "log-warned", count = count),
        (broken, _) => violation_count(broken, language),
    }
}

/// `2 properties broken`.
#[must_use]
pub fn violation_count(count: usize, language: Language) -> String {
    match count {
        0 => text!(language, "log-no-violation").to_owned(),
        1 => text!(language, "log-violations.one").to_owned(),
        _ => text!(language, "log-violations", count = count),
    }
}

/// True if the file names the server by its number alone.
#[must_use]
pub fn is_named_by_number(id: NodeId, name: &str) -> bool {
    name == id.to_string() || name == id.number().to_string()
}
