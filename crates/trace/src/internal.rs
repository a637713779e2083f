//! Items for the other crates of this workspace. They may change in any release.

pub use crate::cluster::check::Suspect;
pub use crate::cluster::findings::{Finding, Quote};
pub use crate::cluster::opening::Opening;
pub use crate::cluster::outage::Outage;
pub use crate::cluster::proof::Assumption;
pub use crate::cluster::status::Status;
/// The diagnosis at the end of a log.
pub mod diagnosis {
    pub use crate::diagnosis::*;
}
pub use crate::cluster::options::Options;
pub use crate::export::Export;
pub use crate::file::{Limit, Note, Skipped};
pub use crate::format::symptom::{ConnectionError, Exit, Symptom};
pub use crate::log::{Log, most};
pub use crate::text::path::{is_log, oldest_first};
pub use crate::text::scan::unescaped;

use crate::cluster::trace::Trace;
use crate::format::pattern::{NoPattern, Pattern};
use crate::text::field::Field;
use crate::text::heading::{Heading, heading};
use alloc::vec::Vec;
use raft::NodeId;
use sim::Time;

/// The diagnosis of a cluster, and the sources of its lines.
pub trait Details {
    /// The leaderless periods, in order.
    fn outages(&self) -> &[Outage];
    /// The state of the cluster at the end of the log.
    fn status(&self) -> Status;
    /// The symptoms of the whole log, in and outside those periods.
    fn symptoms(&self) -> &[Finding];
    /// The refusal which shows that a candidate is cut off from a leader that other servers still have.
    fn cut_off(&self) -> Option<&Finding>;
    /// The violations and the warnings, in order. Each property has a limited number of both.
    fn suspects(&self) -> &[Suspect];
    /// The number of the run from 1, if the reader split the log into runs.
    fn run(&self) -> Option<u32>;
    /// True if the cluster has no leader at the end of the log. Unlike [`Details::status`], it computes nothing.
    fn is_leaderless(&self) -> bool;
    /// The time from which a server's state is unknown, after its last line.
    fn gone_since(&self, server: NodeId) -> Option<Time>;
    /// True if a line of this server, up to this record, has stated or implied the field.
    fn is_stated(&self, server: NodeId, field: Field, record: u64) -> bool;
    /// True if the events were guessed from free-form text, and the user has not confirmed its wording.
    fn is_guessed(&self) -> bool;
    /// True if a server's name is that of its file.
    fn has_file_names(&self) -> bool;
    /// True if a plain word was taken for a server's name.
    fn has_word_names(&self) -> bool;
    /// The name of a server in the log.
    fn server_name(&self, server: NodeId) -> Option<&str>;
    /// The path of a line's file if there are several, and the number of the line there, from 1.
    fn origin(&self, line: u32) -> (Option<&str>, u32);
    /// The timestamp of a line, as it is written.
    fn timestamp(&self, line: u32) -> Option<&str>;
    /// The patterns that the user gave, without the guessed ones.
    fn own_patterns(&self) -> &[Pattern];
    /// The patterns that show how free-form lines were read.
    fn guessed_patterns(&self) -> &[Pattern];
    /// True if the unit of the timestamps is a guess.
    fn is_unit_guessed(&self) -> bool;
    /// True if the day or the year of some timestamps is a guess.
    fn is_date_guessed(&self) -> bool;
    /// The doubt about the order of day and month, if there is one.
    fn date_doubt(&self) -> Option<&crate::DateDoubt>;
    /// True if a line's timestamp has no fraction of a second.
    fn has_whole_seconds(&self, line: u32) -> bool;
    /// True if no line has a timestamp.
    fn is_timeless(&self) -> bool;
    /// True if the log has only the headings and results of tests.
    fn has_only_headings(&self) -> bool;
    /// True if the log was exported, and so lacks its other lines.
    fn is_exported(&self) -> bool;
    /// The files that were skipped, wholly or in part.
    fn notes(&self) -> Vec<Note>;
}

impl Details for Trace {
    fn outages(&self) -> &[Outage] {
        &self.outages
    }

    fn status(&self) -> Status {
        self.final_status()
    }

    fn symptoms(&self) -> &[Finding] {
        &self.symptoms
    }

    fn cut_off(&self) -> Option<&Finding> {
        self.lasting_refusal()
    }

    fn suspects(&self) -> &[Suspect] {
        &self.suspects
    }

    fn run(&self) -> Option<u32> {
        self.run
    }

    fn is_leaderless(&self) -> bool {
        self.is_leaderless
    }

    fn gone_since(&self, server: NodeId) -> Option<Time> {
        self.gone.iter().find(|(id, _)| *id == server).map(|(_, time)| *time)
    }

    fn is_stated(&self, server: NodeId, field: Field, record: u64) -> bool {
        let stated = self.stated.get(usize::from(server.number()));
        stated.is_some_and(|stated| stated.has(field, record))
    }

    fn is_guessed(&self) -> bool {
        // A product's few other lines do not make its log a guess.
        self.has_guesses && !(self.has_product && self.has_known_roles)
    }

    fn has_file_names(&self) -> bool {
        self.has_file_names
    }

    fn has_word_names(&self) -> bool {
        self.has_word_names
    }

    fn server_name(&self, server: NodeId) -> Option<&str> {
        self.names.iter().find(|(id, _)| *id == server).map(|(_, name)| name.as_str())
    }

    fn origin(&self, line: u32) -> (Option<&str>, u32) {
        self.file.origin(line)
    }

    fn timestamp(&self, line: u32) -> Option<&str> {
        self.written_time(line)
    }

    fn own_patterns(&self) -> &[Pattern] {
        &self.file.patterns[..self.file.own_patterns]
    }

    fn guessed_patterns(&self) -> &[Pattern] {
        &self.file.patterns[self.file.own_patterns..]
    }

    fn is_unit_guessed(&self) -> bool {
        self.file.is_unit_guessed
    }

    fn is_date_guessed(&self) -> bool {
        self.file.is_date_guessed
    }

    fn date_doubt(&self) -> Option<&crate::DateDoubt> {
        self.file.date_doubt.as_ref()
    }

    fn has_whole_seconds(&self, line: u32) -> bool {
        self.is_in_whole_seconds(line)
    }

    fn is_timeless(&self) -> bool {
        self.is_timeless
    }

    fn has_only_headings(&self) -> bool {
        let lines = || self.text().lines().filter(|line| !line.trim().is_empty());
        let is_test = |line: &str| matches!(heading(line), Some(Heading::Test(_)));
        lines().all(|line| heading(line).is_some()) && lines().any(is_test)
    }

    fn is_exported(&self) -> bool {
        self.file.original.is_some()
    }

    fn notes(&self) -> Vec<Note> {
        let file = &self.file;
        let mut has_events = alloc::vec![file.inputs.len() == 1; file.inputs.len()];
        for source in &file.sources {
            has_events[source.input] |= source.has_events;
        }

        let silent = file.inputs.iter().zip(has_events).filter(|(_, has_events)| !has_events);
        let silent =
            silent.map(|(input, _)| Note { path: input.path.clone(), why: Skipped::NoEvents });
        file.notes.iter().cloned().chain(silent).collect()
    }
}

/// Reads a line of a pattern file. One without placeholders makes the reader ignore the lines that match it.
///
/// # Errors
/// The reason why the text is no pattern.
pub fn file_pattern(text: &str) -> Result<Pattern, NoPattern> {
    Pattern::read_with_optional_captures(text)
}
