//! Reads the logs of real Raft clusters: what their servers did, why they had no leader, and what they violated.
//!
//! ```
//! let log = r#"
//! {"t": 100, "node": "a", "role": "leader", "term": 3}
//! {"t": 120, "node": "b", "role": "leader", "term": 3}
//! "#;
//! let trace = log_reader::Trace::read(log.to_owned(), &[], None);
//!
//! assert_eq!(trace.servers().len(), 2);
//! assert_eq!(trace.violations()[0].violation.property, sim::Property::ElectionSafety);
//! ```
//!
//! [`Trace::read`] takes any text. It reads each line about a server, as JSON, as `key=value` or as free-form
//! text, and [`Trace::skipped_lines`] lists the others with a reason. Its other two arguments are [`Pattern`]s for
//! free-form lines and the [`Unit`] of numeric timestamps; the example lets it guess both.
//!
//! [`Trace::leaders`] says who led when. [`diagnosis`] explains an outage, as `raft-lab show` prints it, and
//! [`Log`] reads files as they grow.
//!
//! # Layout
//!
//! `Log` parses each file separately and incrementally. `text` removes wrappers and extracts a
//! line's fields, `format` matches known products, and `line` turns the line into a `Report`.
//! `journal` adds the exits that systemd reports.
//! `cluster` then decides the cluster, server, time and run of each report, and builds the states.
//! These decisions are guesses, so reports are never changed: a new line is appended to its cluster
//! if it contradicts no guess, and otherwise all clusters are assembled again. Server states are
//! immutable and share their log prefixes, so seeking is immediate even in a million lines.
//!
//! `cluster/proof.rs` records the line that states each value, and `doubt.rs` whether a report's server
//! or run was guessed. A check that depends on a guess (an `Assumption`) yields only a warning.
//!
//! The diagnosis starts from `findings.rs`, which groups the symptoms that lines state, with or without
//! roles. `outages.rs` adds the leaderless periods, and `status.rs` combines the servers' last reports.
//! `diagnosis` then ranks the causes, and lists the servers.
//!
//! `export` reduces a log to the lines that were read, for others to open.
//!
//! The patterns of known products are in `formats`; `docs/own-log.md` explains their syntax.
//!
//! # Terms
//!
//! | Term | Meaning |
//! | --- | --- |
//! | report | the facts that one line states about one server |
//! | stream | a file with all its rotations |
//! | writer | the file, host or container that a line comes from; it may be one server or hold several |
//! | subject | the server that a line's sentence is about |
//! | plain word | a name without a digit, such as `alice`, which may also be a module or a level |
//! | product | a program whose log format is known, such as etcd |
//! | symptom | an event that may explain an outage, such as a refused vote or a failed connection |
//! | run | the life of one cluster from its first term; a file may hold several |
//!
//! # Invariants
//!
//! - The log of a simulated run yields exactly the violations that the simulator found
//!   (`crates/raft-lab/tests/suite/show.rs`).
//! - A violation rests only on what lines state, never on inference (`tests/suite/believable.rs`,
//!   `tests/suite/verdicts.rs`).
//! - Symptoms are reported without any role line, and one refused vote does not prove a leader
//!   (`crates/raft-lab/tests/suite/outages.rs`).
//! - A log that is read while it grows gives the same result as one that is read at once
//!   (`tests/suite/growing.rs`).
//! - An exported log gives the same report, and has no other line (`crates/raft-lab/tests/suite/exports.rs`).
//! - Arbitrary text causes no panic (`no_text_makes_it_panic`).
//! - Every format has a sample that is read differently without its patterns (`tests/samples`).
//! - The reported leaders and outages match those of a real cluster (`crates/raft-lab/tests/suite/real.rs`).

#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

mod cluster;
pub mod diagnosis;
mod export;
mod file;
mod format;
mod headings;
mod journal;
mod line;
mod log;
mod read;
#[cfg(test)]
mod samples;
mod text;

pub use cluster::entries::EntryId;
pub use cluster::findings::{Finding, Quote};
pub use cluster::leaders::Leadership;
pub use cluster::opening::OutageStart;
pub use cluster::options::Options;
pub use cluster::outage::Outage;
pub use cluster::proof::Assumption;
pub use cluster::state::{State, StateAt};
pub use cluster::status::Status;
pub use cluster::trace::{Counts, Entry, Trace};
pub use cluster::violation::{Cause, Evidence, Fact, LogViolation, Suspect};
pub use export::Export;
pub use file::{FileSkipReason, Limit, SkippedFile, SkippedLines};
pub use format::pattern::{Pattern, PatternError};
pub use format::symptom::{ConnectionError, Exit, Symptom};
pub use format::{Format, lines as pattern_lines};
pub use line::LineSkipReason;
pub use log::{Log, most_notable};
pub use text::calendar::{DateDoubt, DateOrder};
pub use text::field::Field;
pub use text::path::{is_log, oldest_first};
pub use text::scan::unescaped;
pub use text::stamp::Unit;
