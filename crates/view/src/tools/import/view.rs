//! The drawer of a log: what was understood of its file, and what was left out.

use crate::state::store::Store;
use playback::internal::{Claim, Diagnosis, checked, warnings};
use playback::messages::LogFile;
use scenario::say;
use trace::internal::Details;

/// The drawer of a log.
#[derive(Clone, Debug, PartialEq)]
pub struct LogView {
    /// The file that is shown, if one is.
    pub file: Option<LogFile>,
    /// The format in one sentence, with an example.
    pub format: String,
}

/// The least that a line says.
const EXAMPLE: &str = r#"{"t":711,"node":3,"role":"leader","term":2}"#;

impl LogView {
    pub(crate) fn of(store: &Store) -> Self {
        let language = store.language;
        Self {
            file: store.play.log().map(|log| LogFile::of(log, language)),
            format: say!(language, "log-format", example = EXAMPLE),
        }
    }
}

/// The verdict on the cluster of an imported log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogReport {
    /// True if the events were guessed from free-form text.
    pub is_guessed: bool,
    /// The final state and the leaderless periods.
    pub diagnosis: Diagnosis,
    /// The warnings.
    pub warnings: Vec<Claim>,
    /// The sentence about the properties that were checked.
    pub checked: String,
}

impl LogReport {
    pub(super) fn of(store: &Store) -> Option<Self> {
        let trace = store.open_trace()?;
        let language = store.language;
        (0 < trace.records()).then(|| Self {
            is_guessed: trace.is_guessed(),
            diagnosis: Diagnosis::of(trace, language),
            warnings: warnings(trace).map(|it| Claim::of(trace, it, language)).collect(),
            checked: checked(trace, language),
        })
    }
}
