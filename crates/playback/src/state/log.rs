//! The log of another cluster, at a moment.

use log_reader::{
    Assumption, DateOrder, Export, Log, LogViolation, Options, Pattern, PatternError, Trace, Unit,
    most_notable,
};
use sim::{MarkKind, Time};
use std::rc::Rc;

/// A log, and the moment of it that is shown.
#[derive(Clone, Debug)]
pub struct OpenLog {
    /// The name of the file; empty for pasted lines.
    pub name: String,
    /// The clusters of the file.
    pub clusters: Rc<[Rc<Trace>]>,
    /// The one that is shown.
    pub trace: Rc<Trace>,
    /// The last record up to the moment; 0 before the first.
    pub record: u64,
    /// The time of the moment.
    pub now: Time,
    /// The place of the violated property that is explained.
    pub explained: Option<usize>,
    /// The unit of its times, if the user chose it.
    pub unit: Option<Unit>,
    /// The order of its numeric dates, if the user chose it.
    pub date_order: Option<DateOrder>,
    /// The assumptions that the user has confirmed.
    pub assumed: Vec<Assumption>,
    /// The patterns for plain prints, as typed.
    pub patterns: String,
    /// The first mistake in them.
    pub pattern_error: Option<PatternError>,
}

impl OpenLog {
    /// Shows the most notable cluster of a log.
    pub(crate) fn of_log(name: String, log: &mut Log) -> Self {
        let Options { unit, date_order, assumed, .. } = log.options().clone();
        let all = log.clusters();
        Self {
            unit,
            date_order,
            assumed,
            ..Self::of(name, all.into(), most_notable(all.iter().map(Rc::as_ref)))
        }
    }

    /// The choices with which it was read.
    #[must_use]
    pub fn options(&self) -> Options {
        let patterns = self.trace.user_patterns().into();
        Options {
            patterns,
            unit: self.unit,
            date_order: self.date_order,
            assumed: self.assumed.clone(),
            discards_others: false,
        }
    }

    /// The name and the text of the log for others, which has only the lines that were read.
    #[must_use]
    pub fn export(&self) -> (String, String) {
        let Export { paths, text } = Export::of(&self.trace, &self.options());
        (title(&paths.iter().map(String::as_str).collect::<Vec<_>>()), text)
    }

    /// The same file, with another of its clusters; the same cluster if there is no such one.
    #[must_use]
    pub fn with(&self, cluster: usize) -> Self {
        if self.clusters.len() <= cluster {
            return self.clone();
        }
        let name = self.name.clone();
        let clusters = Rc::clone(&self.clusters);
        Self {
            unit: self.unit,
            date_order: self.date_order,
            assumed: self.assumed.clone(),
            ..Self::of(name, clusters, cluster)
        }
    }

    /// The log at the first violation; without one, at its end, which its diagnosis describes.
    fn of(name: String, clusters: Rc<[Rc<Trace>]>, cluster: usize) -> Self {
        let trace = Rc::clone(&clusters[cluster]);
        let patterns: Vec<String> = trace.patterns().iter().map(ToString::to_string).collect();
        let record = trace.violations().first().map_or(trace.record_count(), record_of);
        let mut log = Self {
            name,
            clusters,
            trace,
            record: 0,
            now: Time::ZERO,
            explained: None,
            unit: None,
            date_order: None,
            assumed: Vec::new(),
            patterns: patterns.join("\n"),
            pattern_error: None,
        };
        log.seek_record(record);
        log
    }

    /// The same text, read with the typed patterns; or with the mistake in them.
    #[must_use]
    pub fn reparse(self) -> Self {
        let lines = self.patterns.lines().filter(|line| !line.trim().is_empty());
        match lines.map(Pattern::read).collect::<Result<Vec<_>, _>>() {
            Ok(mut patterns) => {
                // Guessed patterns that the user has not edited remain guesses.
                let texts =
                    |all: &[Pattern]| all.iter().map(ToString::to_string).collect::<Vec<_>>();
                if texts(&patterns) == texts(self.trace.patterns()) {
                    patterns.truncate(self.trace.user_patterns().len());
                }
                let options = Options { patterns, ..self.options() };
                Self::of_log(self.name, &mut Log::resume(&self.trace, options))
            }
            Err(error) => Self { pattern_error: Some(error), ..self },
        }
    }

    pub(crate) fn seek_time(&mut self, time: Time) {
        self.now = time.min(self.trace.end());
        self.record = self.trace.record_at(self.now);
        self.explained = None;
    }

    /// Goes to this record, and explains the property that was violated there.
    pub(crate) fn seek_record(&mut self, record: u64) {
        self.record = record.min(self.trace.record_count());
        self.now = self.trace.state_at_record(self.record).map_or(Time::ZERO, |moment| moment.time);
        self.explained = self.trace.violations().iter().position(|it| record_of(it) == self.record);
    }

    /// The record of the next event of this kind, or of the one before.
    pub(crate) fn event_near(&self, kind: MarkKind, is_forward: bool) -> Option<u64> {
        let history = self.trace.history();
        let here = if is_forward { self.record } else { self.record.saturating_sub(1) };
        let (before, _) = history.marks_of(kind, here);
        let position = if is_forward { before } else { before.checked_sub(1)? };
        Some(history.mark_of(kind, position)?.record)
    }

    /// Plays on to a time. True if it stops there or earlier: a property was violated, or the log has ended.
    pub fn play_to(&mut self, time: Time) -> bool {
        let before = self.record;
        self.seek_time(time);
        let is_passed = |record: &u64| before < *record && *record <= self.record;
        // Playing on from where a property was violated is not stopped by the same again.
        if let Some(record) = self.trace.violations().iter().map(record_of).find(is_passed) {
            self.seek_record(record);
            return true;
        }
        self.now == self.trace.end()
    }

    /// The violated property that is explained.
    #[must_use]
    pub fn causal_chain(&self) -> Option<&LogViolation> {
        self.trace.violations().get(self.explained?)
    }
}

/// The user's place in a log and their choices, which are kept while the log grows.
#[derive(Clone, Debug)]
pub struct LogPosition {
    cluster: Option<usize>,
    /// The time; none at the latest moment.
    now: Option<Time>,
    violation_count: usize,
    clusters: usize,
    unit: Option<Unit>,
    typed: (String, Option<PatternError>),
}

impl LogPosition {
    /// Returns the place in this log.
    #[must_use]
    pub fn of(log: &OpenLog) -> Self {
        let cluster = log.clusters.iter().position(|it| Rc::ptr_eq(it, &log.trace));
        Self {
            cluster,
            now: (log.record < log.trace.record_count()).then_some(log.now),
            violation_count: log.trace.violations().len(),
            clusters: log.clusters.len(),
            unit: log.unit,
            typed: (log.patterns.clone(), log.pattern_error.clone()),
        }
    }

    /// Returns the grown log at this place. From the latest moment it goes on to the new one, in a new run if
    /// one has started, or to the first property that was violated since.
    #[must_use]
    pub fn restore(self, grown: OpenLog) -> OpenLog {
        let last = grown.clusters.len() - 1;
        let is_rerun = self.now.is_none()
            && self.clusters <= last
            && grown.clusters[last].run_number().is_some();
        let mut log = grown.with(if is_rerun { last } else { self.cluster.unwrap_or(last) });
        match (self.now, log.trace.violations().get(self.violation_count).map(record_of)) {
            (Some(now), _) => log.seek_time(now),
            (None, violation) => log.seek_record(violation.unwrap_or(log.trace.record_count())),
        }
        let (patterns, error) = self.typed;
        OpenLog { unit: self.unit, patterns, pattern_error: error, ..log }
    }
}

/// The record that violated a property.
#[must_use]
pub fn record_of(violation: &LogViolation) -> u64 {
    violation.evidence.last().map_or(0, |evidence| evidence.record)
}

/// The name of the first file, and the number of the others.
pub(crate) fn title(paths: &[&str]) -> String {
    let first = paths.first().filter(|path| **path != "-").unwrap_or(&"");
    let name = first.rsplit(['/', '\\']).next().unwrap_or(first);
    if paths.len() > 1 { format!("{name} +{}", paths.len() - 1) } else { name.to_owned() }
}
