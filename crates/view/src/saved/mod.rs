//! The saved runs, which all tabs share in the browser's storage.
//!
//! A run has an id, and a [`Version`] under a key of its own for each text that must stay. [`RunKeeper`] decides when
//! the lab starts another version, and [`SavedRuns`] reads and writes them through a [`Storage`].
//!
//! # Invariants
//!
//! - A text stays until the user deletes it, once it was run, shared, opened from a file or replaced as a whole.
//!   Nothing is replaced because it resembles something else (`tests/suite/recent.rs`).
//! - A tab overwrites only a version that is as it has read or written it last (`web/tests/tabs.test.mjs`).
//! - A change that starts no version reads and writes only its own (`tests/suite/recent.rs`).

mod backup;
mod recent;
mod runs;
mod version;

pub use backup::{Backup, BackupError, BackupHeader};
pub use recent::RunKeeper;
pub use runs::{Key, SavedRuns, Storage};
pub use version::{ListedRun, Version};
