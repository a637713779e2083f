//! The verdict on an imported log: what was checked, its violations and warnings, and every guess.

use super::health::with_or;
use super::quote::{Nouns, Quoted, location, named, sentence, when};
use crate::clock::duration_text;
use log_reader::{
    DateDoubt, DateOrder, Fact, FileSkipReason, Limit, LogViolation, Quote, SkippedFile, Suspect,
    Trace,
};
use raft::NodeId;
use scenario::typography::comma;
use scenario::{Language, rows, text};
use sim::{Duration, Property};

/// The properties that a log can show.
pub const PROPERTIES: [Property; 8] = [
    Property::ElectionSafety,
    Property::OneVotePerTerm,
    Property::MonotonicTerm,
    Property::MonotonicCommit,
    Property::LeaderAppendOnly,
    Property::LogMatching,
    Property::LeaderCompleteness,
    Property::StateMachineSafety,
];

/// A violation or a warning, with its evidence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Claim {
    /// The property and the time.
    pub title: String,
    /// The statement.
    pub sentence: String,
    /// The evidence.
    pub lines: Vec<Quoted>,
    /// For a warning: each assumption, with the option that settles it.
    pub assumptions: Vec<String>,
}

impl Claim {
    /// Describes a violation or a warning.
    #[must_use]
    pub fn of(trace: &Trace, suspect: &Suspect, language: Language) -> Self {
        let Suspect { violation: found, assumptions } = suspect;
        let name = |server| named(trace, server, language);
        let nouns = Nouns::of(trace, language);
        let property = language.part(rows!("property"), found.violation.property.id(), 0);
        let last = found.evidence.last().and_then(|it| trace.state_at_record(it.record));
        let time = when(trace, last.map_or(0, |it| it.line), language);
        let line = |it: &log_reader::Evidence| {
            let moment = trace.state_at_record(it.record)?;
            let quote = Quote { line: moment.line, time: moment.time };
            Some(Quoted::of(
                trace,
                sentence(moment, it.fact, &|server| nouns.server(trace, server), language),
                quote,
                language,
            ))
        };
        Self {
            title: if assumptions.is_empty() {
                text!(language, "violation-at", property = property, time = time)
            } else {
                text!(language, "log-warning", property = property, time = time)
            },
            sentence: violation(trace, found, &name, language),
            lines: found.evidence.iter().filter_map(line).collect(),
            assumptions: assumptions
                .iter()
                .map(|it| language.part(rows!("assume"), it.id(), 0).to_owned())
                .collect(),
        }
    }
}

/// The first warning of each property that has no violation.
pub fn warnings(trace: &Trace) -> impl Iterator<Item = &Suspect> {
    let first = |property: Property| {
        let is_violated = trace.violations().iter().any(|it| it.violation.property == property);
        trace
            .violations_and_warnings()
            .iter()
            .find(|it| !is_violated && it.violation.violation.property == property)
    };
    PROPERTIES.into_iter().filter_map(first)
}

/// The sentence about a violation, with the servers as `name` calls them.
#[must_use]
pub fn violation(
    trace: &Trace,
    violation: &LogViolation,
    name: &dyn Fn(NodeId) -> String,
    language: Language,
) -> String {
    let sim::Violation { property, server, other, term, index } = violation.violation;
    let this = name(server);
    let that = other.map(name);
    let last =
        violation.evidence.last().and_then(|it| Some((trace.state_at_record(it.record)?, it.fact)));
    match (property, last, &that) {
        (Property::LogMatching, Some((now, Fact::HasEntry(differs, _))), Some(other))
            if differs != index =>
        {
            let term = trace.entry(now.state.log, index).map_or(term, |entry| entry.term);
            if violation.violation.other == Some(server) {
                return text!(
                    language,
                    "log-prefix-changed",
                    server = this,
                    term = term,
                    index = index,
                    differs = differs
                );
            }
            text!(
                language,
                "log-mismatch",
                server = this,
                other = other,
                term = term,
                index = index,
                differs = differs
            )
        }
        (Property::LogMatching, ..) if other == Some(server) => {
            text!(language, "log-entry-changed", server = this, index = index)
        }
        (Property::StateMachineSafety, ..) if other == Some(server) => {
            text!(language, "log-commit-changed", server = this, index = index)
        }
        (Property::StateMachineSafety, _, Some(other)) => {
            text!(language, "log-commits-differ", server = this, other = other, index = index)
        }
        (Property::ElectionSafety, ..) if other == Some(server) => {
            text!(language, "log-won-twice", server = this, term = term)
        }
        // The earlier leader is named first, as in the evidence.
        (Property::ElectionSafety, _, Some(other)) => {
            scenario::explain_named(&violation.violation, other, Some(&this), language)
        }
        _ => scenario::explain_named(&violation.violation, &this, that.as_deref(), language),
    }
}

/// The sentences about the properties that could be checked, and those that could not.
#[must_use]
pub fn checked(trace: &Trace, language: Language) -> String {
    let names = |is_judged: bool| {
        let all =
            PROPERTIES.iter().filter(|it| trace.checked_properties().contains(it) == is_judged);
        all.map(|it| language.part(rows!("property"), it.id(), 0))
            .collect::<Vec<_>>()
            .join(comma(language))
    };
    match (names(true), names(false)) {
        (judged, _) if judged.is_empty() => text!(language, "log-checked-none").to_owned(),
        (_, others) if others.is_empty() => text!(language, "log-checked-all").to_owned(),
        (judged, _) => text!(language, "log-checked", properties = judged),
    }
}

/// The guesses about one cluster.
#[must_use]
pub fn guesses(trace: &Trace, language: Language) -> Vec<String> {
    let mut notes = Vec::new();
    if let Some((run, first)) =
        trace.run_number().filter(|run| 1 < *run).zip(trace.state_at_record(1))
    {
        let place = super::quote::location(trace, first.line, language);
        notes.push(text!(language, "log-new-run", run = run, place = place));
    }
    for (id, ahead) in trace.clock_offsets() {
        let server = named(trace, *id, language);
        let time = duration_text(Duration(ahead.unsigned_abs()));
        notes.push(if 0 < *ahead {
            text!(language, "log-ahead", server = server, time = time)
        } else {
            text!(language, "log-behind", server = server, time = time)
        });
    }
    if trace.names_servers_by_word() {
        notes.push(text!(language, "log-word-names").to_owned());
    }
    if trace.names_servers_by_file() {
        notes.push(text!(language, "log-file-names").to_owned());
    }
    if let Some(first) = trace.thread_tags().first() {
        // Brackets alone would match a thread that stands before the tag.
        let prefix = first.trim_end_matches(|character: char| character.is_ascii_digit());
        let pattern = format!("around: {prefix}{{server}}");
        let tags = trace.thread_tags().join(", ");
        notes.push(text!(language, "log-thread-tags", tags = tags, pattern = pattern));
    }
    notes
}

/// The guesses about the whole log, and the files that were skipped. At most `max` are named for each reason.
#[must_use]
pub fn file_notes(trace: &Trace, max: usize, language: Language) -> Vec<String> {
    let mut notes = Vec::new();
    if let Some(unit) = trace.unit()
        && trace.is_unit_guessed()
    {
        notes.push(text!(language, "log-unit-guessed", unit = unit.id()));
    }
    if trace.is_date_guessed() {
        notes.push(text!(language, "log-date-guessed").to_owned());
    }
    notes.extend(trace.date_doubt().map(|doubt| date_doubt(doubt, language)));
    if let Some(line) = trace.impossible_dates().first() {
        notes.push(text!(language, "log-impossible-date", line = location(trace, *line, language)));
    }
    if trace.is_exported() {
        notes.push(text!(language, "log-exported").to_owned());
    }
    notes.extend(skipped_files(trace.skipped_files(), max, language));
    notes
}

/// One sentence for each reason, which names at most `max` files.
#[must_use]
pub fn skipped_files(mut all: Vec<SkippedFile>, max: usize, language: Language) -> Vec<String> {
    let mut notes = Vec::new();
    while let Some(why) = all.first().map(|note| note.reason) {
        let paths: Vec<&str> =
            all.iter().filter(|it| it.reason == why).map(|it| it.path.as_str()).collect();
        let mut files = paths[..paths.len().min(max)].join(", ");
        if max < paths.len() {
            files = text!(language, "log-and-more", files = files, count = paths.len() - max);
        }
        notes.push(scenario::fill(
            language.part(rows!("skipped"), skipped_id(why), 0),
            &[("files", &files)],
        ));
        all.retain(|it| it.reason != why);
    }
    notes
}

/// The name of a reason in the language files and in JSON.
#[must_use]
pub const fn skipped_id(why: FileSkipReason) -> &'static str {
    match why {
        FileSkipReason::Name => "name",
        FileSkipReason::Binary => "binary",
        FileSkipReason::Archive => "archive",
        FileSkipReason::Unreadable => "unreadable",
        FileSkipReason::Damaged => "damaged",
        FileSkipReason::CutLine => "cut-line",
        FileSkipReason::LongLine => "long-line",
        FileSkipReason::NoEvents => "no-events",
    }
}

fn date_doubt(doubt: &DateDoubt, language: Language) -> String {
    let name = |order: &DateOrder| language.part(rows!("date-order"), order.id(), 0);
    match doubt {
        DateDoubt::Guess { order, others } => {
            let flags = others.iter().map(|other| format!("--dates {}", other.id()));
            let others = with_or(flags.collect(), language);
            text!(language, "log-order-guessed", order = name(order), others = others)
        }
        DateDoubt::Mismatch { chosen, order } => {
            text!(language, "log-order-misfit", chosen = name(chosen), order = name(order))
        }
    }
}

/// The refusal of a log that exceeds a limit.
#[must_use]
pub fn log_refusal(limit: Limit, language: Language) -> String {
    let max = limit.max();
    match limit {
        Limit::Bytes => text!(language, "log-limit-bytes", max = max >> 20),
        Limit::Events => text!(language, "log-limit-events", max = max),
        Limit::Servers => {
            text!(language, "log-limit-servers", max = max, example = "around: [{group}]")
        }
        Limit::Clusters => text!(language, "log-limit-clusters", max = max),
    }
}
