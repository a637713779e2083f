//! The file that holds all of a user's work.

use super::runs::{SavedRuns, Storage};
use super::version::Version;
use scenario::{Language, text};
use serde::{Deserialize, Serialize};

const FORMAT: &str = "raft-playground-work";
const VERSION: u32 = 1;

/// The file of **Download all**.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Backup {
    format: String,
    version: u32,
    runs: Vec<Version>,
    /// The own lessons, the code and the progress, each under its key in the browser's storage.
    pub values: Vec<(String, String)>,
}

/// The fields that every version of the file has.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct BackupHeader {
    format: String,
    version: u32,
}

/// The reason why a file was not opened, or not whole.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BackupError {
    /// The file exceeds [`Backup::MAX_BYTES`].
    TooLarge,
    /// The file is JSON of another kind.
    OtherFile,
    /// A later release has written it.
    Newer,
    /// The file cannot be read, for this reason.
    Damaged(String),
    /// The run at this position cannot be read.
    DamagedRun(usize),
    /// The storage has room for only a part of it.
    Full,
}

impl BackupHeader {
    /// Checks that this release can read the rest.
    ///
    /// # Errors
    /// The file is of another kind, or from a later release.
    pub fn check(&self) -> Result<(), BackupError> {
        if self.format != FORMAT {
            return Err(BackupError::OtherFile);
        }
        if self.version > VERSION { Err(BackupError::Newer) } else { Ok(()) }
    }
}

impl Backup {
    /// The maximum size of a file. A browser's storage holds a fifth of that.
    pub const MAX_BYTES: usize = 50_000_000;

    /// All runs, with these other values.
    pub fn new(runs: &SavedRuns<impl Storage>, values: Vec<(String, String)>) -> Self {
        let mut runs = runs.list().concat();
        runs.retain(|version| version.visit.is_intact());
        Self { format: FORMAT.to_owned(), version: VERSION, runs, values }
    }

    /// Adds its runs to the saved ones, and deletes none. Returns the number of runs that have gained a version.
    ///
    /// # Errors
    /// A run is damaged; then nothing has changed.
    pub fn add_runs(&self, runs: &mut SavedRuns<impl Storage>) -> Result<usize, BackupError> {
        if let Some(position) = self.runs.iter().position(|version| !version.visit.is_intact()) {
            return Err(BackupError::DamagedRun(position));
        }

        let mut added = Vec::new();
        for version in &self.runs {
            if runs.merge(version.clone()) && !added.contains(&version.run) {
                added.push(version.run);
            }
        }
        Ok(added.len())
    }
}

impl BackupError {
    /// The error in a sentence, for the file of this name.
    #[must_use]
    pub fn text(&self, file: &str, language: Language) -> String {
        match self {
            Self::TooLarge => {
                text!(language, "backup-large", file = file, max = Backup::MAX_BYTES / 1_000_000)
            }
            Self::OtherFile => text!(language, "backup-other", file = file),
            Self::Newer => text!(language, "backup-newer", file = file),
            Self::Damaged(reason) => {
                text!(language, "backup-damaged", file = file, reason = reason)
            }
            Self::DamagedRun(position) => {
                text!(language, "backup-damaged-run", file = file, number = position + 1)
            }
            Self::Full => text!(language, "backup-full", file = file),
        }
    }
}
