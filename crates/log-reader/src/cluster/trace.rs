//! A parsed cluster: the states of its servers, its history and its violations.

use super::violation::{LogViolation, Suspect};
use crate::cluster::entries::{Entries, EntryId};
use crate::cluster::findings::Finding;
use crate::cluster::leaders::Leadership;
use crate::cluster::outage::Outage;
use crate::cluster::state::{StateAt, Stated};
use crate::file::{File, SkippedLines};
use crate::format::pattern::Pattern;
use crate::format::suggest::{role, suggest};
use crate::line::values::MAX_DEPTH;
use crate::text::field::Field;
use crate::text::scan::{Pairs, Value};
use crate::text::stamp::Unit;
use crate::text::words::offset_from;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::ops::Range;
use raft::{Index, NodeId, Term};
use sim::{History, Property, RoleKind, Time};

/// One cluster of a parsed log.
#[derive(Clone, Debug)]
pub struct Trace {
    pub(crate) file: Arc<File>,
    /// The name of the cluster, where the file has one.
    pub(crate) name: Option<String>,
    /// The server of each record, and the number of its state.
    pub(crate) records: Vec<(NodeId, u32)>,
    /// The states of each server, by its number.
    pub(crate) states: Vec<Vec<StateAt>>,
    pub(crate) entries: Entries,
    pub(crate) history: History,
    pub(crate) names: Vec<(NodeId, String)>,
    pub(crate) leaders: Vec<Leadership>,
    pub(crate) violations: Vec<LogViolation>,
    pub(crate) checked_properties: Vec<Property>,
    pub(crate) counts: Counts,
    pub(crate) clock_offsets: Vec<(NodeId, i64)>,
    pub(crate) violations_and_warnings: Vec<Suspect>,
    pub(crate) outages: Vec<Outage>,
    /// The symptoms of the whole log.
    pub(crate) symptoms: Vec<Finding>,
    /// The position of the leadership that is in force, or was last.
    pub(crate) last_leadership: Option<usize>,
    pub(crate) run_number: Option<u32>,
    /// True if a server of this cluster states its term.
    pub(crate) has_own_terms: bool,
    pub(crate) names_servers_by_file: bool,
    pub(crate) thread_tags: Vec<String>,
    /// True if a plain word was taken for a server's name.
    pub(crate) names_servers_by_word: bool,
    /// True if the general reader of sentences has read a line.
    pub(crate) has_prose: bool,
    /// True if a line was guessed, and the user has not confirmed the wording.
    pub(crate) has_guesses: bool,
    /// True if a line identifies a known product.
    pub(crate) has_known_product: bool,
    /// True if a built-in pattern has read a role.
    pub(crate) has_known_roles: bool,
    pub(crate) is_timeless: bool,
    /// True if the cluster has no leader at the end of the log.
    pub(crate) is_leaderless: bool,
    /// The servers whose state is unknown after their last line, each with the time from which it is.
    pub(crate) unknown_since: Vec<(NodeId, Time)>,
    /// The fields that each server has stated, by its number.
    pub(crate) stated: Vec<Stated>,
}

/// The number of lines, by what they say.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// All lines that are not empty.
    pub lines: usize,
    /// The lines that were read.
    pub read: usize,
    /// Roles or terms.
    pub roles: usize,
    /// Votes.
    pub votes: usize,
    /// Starts and stops.
    pub starts_and_stops: usize,
    /// Entries of logs, or how many there are.
    pub entry_lines: usize,
    /// Commit indexes.
    pub commits: usize,
    /// Messages whose sending and arrival are both known.
    pub messages: usize,
    /// Lines without a time, which get that of the previous line.
    pub without_time: usize,
}

/// An entry of a server's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry<'a> {
    /// The identity of the entry. It is the same in all logs that are equal up to it.
    pub id: EntryId,
    /// The term; 0 if the file does not say it.
    pub term: Term,
    /// The command as the file writes it; empty if it does not.
    pub command: &'a str,
}

impl Trace {
    /// A cluster without servers.
    pub(crate) fn empty() -> Self {
        Self {
            file: Arc::default(),
            name: None,
            records: Vec::new(),
            states: Vec::new(),
            entries: Entries::new(),
            history: History::default(),
            names: Vec::new(),
            leaders: Vec::new(),
            violations: Vec::new(),
            checked_properties: Vec::new(),
            counts: Counts::default(),
            clock_offsets: Vec::new(),
            violations_and_warnings: Vec::new(),
            outages: Vec::new(),
            symptoms: Vec::new(),
            last_leadership: None,
            run_number: None,
            has_own_terms: false,
            names_servers_by_file: false,
            thread_tags: Vec::new(),
            names_servers_by_word: false,
            has_prose: false,
            has_guesses: false,
            has_known_product: false,
            has_known_roles: false,
            is_timeless: false,
            is_leaderless: false,
            unknown_since: Vec::new(),
            stated: Vec::new(),
        }
    }

    /// The name of the cluster, such as that of its group or test; none if the file gives none.
    #[must_use]
    pub fn name(&self) -> Option<&str> {
        self.name.as_deref()
    }

    /// The servers that led, in the order of time.
    #[must_use]
    pub fn leaders(&self) -> &[Leadership] {
        &self.leaders
    }

    /// True if a line of the file states a term. Without one, nobody can say whether two servers led at
    /// the same time.
    #[must_use]
    pub fn has_terms(&self) -> bool {
        self.file.has_terms
    }

    /// The number of records. A record is a parsed line, and records are numbered in the order of time.
    #[must_use]
    pub fn record_count(&self) -> u64 {
        self.records.len() as u64
    }

    /// The state after this record, from 1, of the server that it is about.
    #[must_use]
    pub fn state_at_record(&self, record: u64) -> Option<&StateAt> {
        let position = usize::try_from(record.checked_sub(1)?).ok()?;
        let (server, index) = *self.records.get(position)?;
        self.states(server).get(index as usize)
    }

    /// The last record at this time or before; 0 before the first.
    #[must_use]
    pub fn record_at(&self, time: Time) -> u64 {
        let time_of = |&(server, index): &(NodeId, u32)| self.states(server)[index as usize].time;
        self.records.partition_point(|record| time_of(record) <= time) as u64
    }

    /// The time of the last record.
    #[must_use]
    pub fn end(&self) -> Time {
        self.state_at_record(self.record_count()).map_or(Time::ZERO, |moment| moment.time)
    }

    /// The servers, with their names in the file.
    #[must_use]
    pub fn servers(&self) -> &[(NodeId, String)] {
        &self.names
    }

    /// The states of a server, in order.
    #[must_use]
    pub fn states(&self, server: NodeId) -> &[StateAt] {
        self.states.get(usize::from(server.number())).map_or(&[], Vec::as_slice)
    }

    /// The state of a server after this record; none before its first line.
    #[must_use]
    pub fn state(&self, server: NodeId, record: u64) -> Option<&StateAt> {
        let moments = self.states(server);
        moments.get(moments.partition_point(|moment| moment.record <= record).checked_sub(1)?)
    }

    /// The entry of a log at this index.
    #[must_use]
    pub fn entry(&self, log: EntryId, index: Index) -> Option<Entry<'_>> {
        let entry_id = self.entries.at(log, index)?;
        let entry = self.entries.get(entry_id);
        let command = &self.file.text[entry.command.start as usize..entry.command.end as usize];
        Some(Entry { id: entry_id, term: entry.term, command })
    }

    /// Roles, elections, faults and violations over time.
    #[must_use]
    pub const fn history(&self) -> &History {
        &self.history
    }

    /// The first violation of each property, in the order of time.
    #[must_use]
    pub fn violations(&self) -> &[LogViolation] {
        &self.violations
    }

    /// The properties for which the log has enough data.
    #[must_use]
    pub fn checked_properties(&self) -> &[Property] {
        &self.checked_properties
    }

    /// The number of lines, by what they say.
    #[must_use]
    pub const fn counts(&self) -> Counts {
        self.counts
    }

    /// The lines that were left out, by reason.
    #[must_use]
    pub fn skipped_lines(&self) -> &[SkippedLines] {
        &self.file.skipped_lines
    }

    /// The patterns that were used to read free-form lines.
    #[must_use]
    pub fn patterns(&self) -> &[Pattern] {
        &self.file.patterns
    }

    /// The unit of its times; none if it has none, or dates.
    #[must_use]
    pub fn unit(&self) -> Option<Unit> {
        self.file.unit
    }

    /// The skewed clocks, and by how many microseconds each was ahead. The trace's times are corrected.
    #[must_use]
    pub fn clock_offsets(&self) -> &[(NodeId, i64)] {
        &self.clock_offsets
    }

    /// In a cluster without a known leader: the first line that names a role and was not understood, with a
    /// pattern for it. The pattern is empty unless it yields plausible servers and terms on all such lines.
    #[must_use]
    pub fn suggested_pattern(&self) -> Option<(u32, String)> {
        if !self.leaders.is_empty() {
            return None;
        }

        let unread = self.file.unread.iter();
        let lines: Vec<(u32, &str)> = unread.map(|line| (*line, self.line(*line))).collect();
        let about_leader = lines.iter().find(|(_, line)| role(line) == Some(RoleKind::Leader));
        let has_records = !self.records.is_empty();
        if let Some(suggestion) = suggest(&lines, has_records) {
            return Some(suggestion);
        }

        // If other lines were read, only one about a leader is worth showing.
        let (number, _) =
            if has_records { about_leader? } else { about_leader.or(lines.first())? };
        Some((*number, String::new()))
    }

    /// The whole text.
    #[must_use]
    pub fn text(&self) -> &str {
        &self.file.text
    }

    /// The text of a line, from 0.
    #[must_use]
    pub fn line(&self, number: u32) -> &str {
        self.file.line(number)
    }

    /// The place of a field's value in a line, with its name if it has one: in its object, among its pairs, or by a
    /// pattern.
    #[must_use]
    pub fn field_range(&self, line: u32, field: Field) -> Option<Range<usize>> {
        let line = self.line(line);
        let (name, value) = find_in_object(line, field)
            .or_else(|| find_field(&mut Pairs::of(line), field, 0))
            .or_else(|| self.find_by_pattern(line, field))?;

        // A constant such as `{role=leader}` is not in the line.
        let range = offset_from(line, name)?..offset_from(line, value)? + value.len();
        if line.get(range.clone()).is_some() { Some(range) } else { None }
    }

    /// The word that the first matching pattern captures for a field. It stands for both name and value.
    fn find_by_pattern<'a>(&self, line: &'a str, field: Field) -> Option<(&'a str, &'a str)> {
        let fields = self.file.patterns.iter().find_map(|pattern| pattern.fields(line))?;
        let (_, value) = fields.into_iter().find(|(found, _)| *found == field)?;
        Some((value.0, value.0))
    }

    /// The server of this name, if it has lines of its own.
    pub(crate) fn id_of(&self, name: &str) -> Option<NodeId> {
        self.names.iter().find(|(_, known)| known == name).map(|(id, _)| *id)
    }

    /// The name of the current leader, or of the last one.
    pub(crate) fn leader_name(&self) -> Option<&String> {
        Some(&self.leaders[self.last_leadership?].server)
    }

    /// The leaderless period that continues at the end of the log.
    pub(crate) fn open_outage(&self) -> Option<&Outage> {
        self.outages.last().filter(|outage| outage.end.is_none())
    }
}

/// The name and the value of a field in a line's object.
fn find_in_object(line: &str, field: Field) -> Option<(&str, &str)> {
    let mut members = Value(&line[line.find('{')?..]).members()?;
    find_field(&mut members, field, 0)
}

/// The name and the value of a field among these members, or in the objects among them.
fn find_field<'a>(
    members: &mut dyn Iterator<Item = (&'a str, Value<'a>)>,
    field: Field,
    depth: usize,
) -> Option<(&'a str, &'a str)> {
    for (name, value) in members {
        let is_date = value.0.starts_with("{\"$date\"");
        if let Some(mut inner) = value.members()
            && depth < MAX_DEPTH
            && !is_date
        {
            if let Some(found) = find_field(&mut inner, field, depth + 1) {
                return Some(found);
            }
        } else if Field::named(name) == Some(field) {
            return Some((name, value.0));
        }
    }
    None
}
