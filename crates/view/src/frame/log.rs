//! The drawer of a log: what was understood of its file, and what was left out.

use crate::state::store::Store;
use playback::OpenLog;
use playback::told::{LogFile, count_broken};
use scenario::{Language, say};
use std::rc::Rc;
use trace::Trace;

/// The drawer of a log.
#[derive(Clone, Debug, PartialEq)]
pub struct LogView {
    /// The file that is shown, if one is.
    pub file: Option<LogFile>,
    /// The format in one sentence, with an example.
    pub format: String,
    /// The clusters of the file, if it tells of several.
    pub clusters: Vec<ClusterRow>,
    /// True if it is read on while it grows; none if the browser cannot do that.
    pub follows: Option<bool>,
}

/// A cluster of a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterRow {
    /// The name of its group or test.
    pub name: String,
    /// `3 servers, 2 elections`.
    pub told: String,
    /// `1 property broken`; none if nothing broke.
    pub broken: Option<String>,
    /// True if it is shown.
    pub is_shown: bool,
}

fn clusters(log: &OpenLog, language: Language) -> Vec<ClusterRow> {
    if log.clusters.len() < 2 {
        return Vec::new();
    }
    let row = |trace: &Rc<Trace>| {
        let (servers, leaders) = (trace.servers().len(), trace.leaders().len());
        let broken = trace.broken().len();
        ClusterRow {
            name: trace.name().unwrap_or("–").to_owned(),
            told: say!(language, "log-cluster-told", servers = servers, leaders = leaders),
            broken: (0 < broken).then(|| count_broken(broken, language)),
            is_shown: Rc::ptr_eq(trace, &log.trace),
        }
    };
    log.clusters.iter().map(row).collect()
}

/// The least that a line says.
const EXAMPLE: &str = r#"{"t":711,"node":3,"role":"leader","term":2}"#;

impl LogView {
    pub(crate) fn of(store: &Store) -> Self {
        let language = store.language;
        Self {
            file: store.play.log().map(|log| LogFile::of(log, language)),
            format: say!(language, "log-format", example = EXAMPLE),
            clusters: store.play.log().map_or(Vec::new(), |log| clusters(log, language)),
            follows: store.follows,
        }
    }
}
