//! The drawer of a log: what was understood of its file, and what was left out.

use super::state::ImportedLog;
use log_reader::Trace;
use playback::OpenLog;
use playback::messages::{
    Claim, Diagnosis, LeaderRow, LogFile, checked, violation_count, warnings,
};
use scenario::{Language, text};
use std::rc::Rc;

/// The least that a line says.
const EXAMPLE: &str = r#"{"t":711,"node":3,"role":"leader","term":2}"#;

/// The drawer of a log.
#[derive(Clone, Debug, PartialEq)]
pub struct ImportView {
    /// The file that is shown, if one is.
    pub file: Option<LogFile>,
    /// The format in one sentence, with an example.
    pub format: String,
    /// True if the log is read on while it grows; none if the browser cannot do that.
    pub follows: Option<bool>,
    /// The clusters of the log, if it has several.
    pub clusters: Vec<ClusterRow>,
    /// The verdict on the shown cluster.
    pub report: Option<LogReport>,
}

impl ImportView {
    pub(crate) fn of(state: Option<&ImportedLog>, language: Language) -> Self {
        let log = state.map(|imported| &imported.player.playback);
        Self {
            file: log.map(|log| LogFile::of(log, language)),
            format: text!(language, "log-format", example = EXAMPLE),
            follows: state.and_then(|imported| imported.follows),
            clusters: log.map(|log| cluster_rows(log, language)).unwrap_or_default(),
            report: log.and_then(|log| LogReport::of(&log.trace, language)),
        }
    }
}

/// A cluster of a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterRow {
    /// The name of its group or test.
    pub name: String,
    /// `servers: 3, elections: 2`.
    pub summary: String,
    /// `1 property broken`; none if nothing broke.
    pub violation_count: Option<String>,
    /// True if it is shown.
    pub is_shown: bool,
}

/// The clusters of the imported log; empty unless it has several.
fn cluster_rows(log: &OpenLog, language: Language) -> Vec<ClusterRow> {
    if log.clusters.len() <= 1 {
        return Vec::new();
    }

    let mut rows = Vec::new();
    for trace in log.clusters.iter() {
        let servers = trace.servers().len();
        let leaders = trace.leaders().len();
        let violations = trace.violations().len();
        rows.push(ClusterRow {
            name: trace.name().unwrap_or(text!(language, "log-cluster-unnamed")).to_owned(),
            summary: text!(language, "log-cluster-summary", servers = servers, leaders = leaders),
            violation_count: if violations > 0 {
                Some(violation_count(violations, language))
            } else {
                None
            },
            is_shown: Rc::ptr_eq(trace, &log.trace),
        });
    }
    rows
}

/// The verdict on the cluster of an imported log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogReport {
    /// True if the events were guessed from free-form text.
    pub is_guessed: bool,
    /// The final state and the leaderless periods.
    pub diagnosis: Diagnosis,
    /// The leaders, in order.
    pub leaders: Vec<LeaderRow>,
    /// The warnings.
    pub warnings: Vec<Claim>,
    /// The sentence about the properties that were checked.
    pub checked: String,
}

impl LogReport {
    fn of(trace: &Trace, language: Language) -> Option<Self> {
        (0 < trace.record_count()).then(|| Self {
            is_guessed: trace.is_guessed(),
            diagnosis: Diagnosis::of(trace, language),
            leaders: LeaderRow::short_list(trace, language),
            warnings: warnings(trace).map(|it| Claim::of(trace, it, language)).collect(),
            checked: checked(trace, language),
        })
    }
}
