//! The diagnosis of a cluster, and the sources of its lines.

use super::findings::Finding;
use super::outage::Outage;
use super::trace::Trace;
use super::violation::Suspect;
use crate::file::{FileSkipReason, SkippedFile};
use crate::format::pattern::Pattern;
use crate::text::calendar::DateDoubt;
use crate::text::field::Field;
use crate::text::heading::{Heading, heading};
use alloc::string::String;
use alloc::vec::Vec;
use raft::NodeId;
use sim::Time;

impl Trace {
    /// The leaderless periods, in order.
    #[must_use]
    pub fn outages(&self) -> &[Outage] {
        &self.outages
    }

    /// The symptoms of the whole log, in and outside those periods.
    #[must_use]
    pub fn symptoms(&self) -> &[Finding] {
        &self.symptoms
    }

    /// The violations and the warnings, in order. Each property has a limited number of both.
    #[must_use]
    pub fn violations_and_warnings(&self) -> &[Suspect] {
        &self.violations_and_warnings
    }

    /// The number of the run from 1, if the reader split the log into runs.
    #[must_use]
    pub fn run_number(&self) -> Option<u32> {
        self.run_number
    }

    /// True if the cluster has no leader at the end of the log. Unlike [`Self::status`], it computes nothing.
    #[must_use]
    pub fn is_leaderless(&self) -> bool {
        self.is_leaderless
    }

    /// The time from which a server's state is unknown, after its last line.
    #[must_use]
    pub fn unknown_since(&self, server: NodeId) -> Option<Time> {
        self.unknown_since.iter().find(|(id, _)| *id == server).map(|(_, time)| *time)
    }

    /// True if a line of this server, up to this record, has stated or implied the field.
    #[must_use]
    pub fn is_stated(&self, server: NodeId, field: Field, record: u64) -> bool {
        let stated = self.stated.get(usize::from(server.number()));
        stated.is_some_and(|stated| stated.has(field, record))
    }

    /// True if the events were guessed from free-form text, and the user has not confirmed its wording.
    #[must_use]
    pub fn is_guessed(&self) -> bool {
        // A product's few other lines do not make its log a guess.
        self.has_guesses && !(self.has_known_product && self.has_known_roles)
    }

    /// Some of the tags that were taken for threads, although they may be servers.
    #[must_use]
    pub fn thread_tags(&self) -> &[String] {
        &self.thread_tags
    }

    /// True if a server's name is that of its file.
    #[must_use]
    pub fn names_servers_by_file(&self) -> bool {
        self.names_servers_by_file
    }

    /// True if a plain word was taken for a server's name.
    #[must_use]
    pub fn names_servers_by_word(&self) -> bool {
        self.names_servers_by_word
    }

    /// The name of a server in the log.
    #[must_use]
    pub fn server_name(&self, server: NodeId) -> Option<&str> {
        self.names.iter().find(|(id, _)| *id == server).map(|(_, name)| name.as_str())
    }

    /// The path of a line's file if there are several, and the number of the line there, from 1.
    #[must_use]
    pub fn origin(&self, line: u32) -> (Option<&str>, u32) {
        self.file.origin(line)
    }

    /// The patterns that the user gave, without the guessed ones.
    #[must_use]
    pub fn user_patterns(&self) -> &[Pattern] {
        &self.file.patterns[..self.file.user_patterns]
    }

    /// The patterns that show how free-form lines were read. There are none if tags were taken for threads, because
    /// a pattern is guessed from one line, and takes its tag for the server.
    #[must_use]
    pub fn guessed_patterns(&self) -> &[Pattern] {
        if !self.thread_tags.is_empty() {
            return &[];
        }
        &self.file.patterns[self.file.user_patterns..]
    }

    /// True if the unit of the timestamps is a guess.
    #[must_use]
    pub fn is_unit_guessed(&self) -> bool {
        self.file.is_unit_guessed
    }

    /// True if the day or the year of some timestamps is a guess.
    #[must_use]
    pub fn is_date_guessed(&self) -> bool {
        self.file.is_date_guessed
    }

    /// The doubt about the order of day and month, if there is one.
    #[must_use]
    pub fn date_doubt(&self) -> Option<&DateDoubt> {
        self.file.date_doubt.as_ref()
    }

    /// The lines whose date does not exist. Each has the time of the line before it.
    #[must_use]
    pub fn impossible_dates(&self) -> &[u32] {
        &self.file.impossible_dates
    }

    /// True if no line has a timestamp.
    #[must_use]
    pub fn is_timeless(&self) -> bool {
        self.is_timeless
    }

    /// True if the log has only the headings and results of tests.
    #[must_use]
    pub fn has_only_headings(&self) -> bool {
        let lines = || self.text().lines().filter(|line| !line.trim().is_empty());
        let is_test = |line: &str| matches!(heading(line), Some(Heading::Test(_)));
        lines().all(|line| heading(line).is_some()) && lines().any(is_test)
    }

    /// True if the log was exported, and so lacks its other lines.
    #[must_use]
    pub fn is_exported(&self) -> bool {
        self.file.original.is_some()
    }

    /// The files that were skipped, wholly or in part.
    #[must_use]
    pub fn skipped_files(&self) -> Vec<SkippedFile> {
        let file = &self.file;
        let mut has_events = alloc::vec![file.inputs.len() == 1; file.inputs.len()];
        for source in &file.sources {
            has_events[source.input] |= source.has_events;
        }

        let silent = file.inputs.iter().zip(has_events).filter(|(_, has_events)| !has_events);
        let silent = silent.map(|(input, _)| SkippedFile {
            path: input.path.clone(),
            reason: FileSkipReason::NoEvents,
        });
        file.skipped_files.iter().cloned().chain(silent).collect()
    }
}
