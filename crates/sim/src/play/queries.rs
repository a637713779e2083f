//! The questions that other crates ask about a world.

use super::world::World;
use crate::check::properties::SentVote;
use crate::check::properties::monitor::Monitor;
use crate::cluster::console::Stamped;
use crate::cluster::edit::{EditTarget, PastEdit};
use crate::cluster::recovery::PastRecovery;
use crate::play::departures::PastDepartures;
use crate::program::{Annotation, ProgramError};
use crate::server::state::Server;
use crate::time::{Duration, Time};

impl World {
    /// The recent console output of user servers, oldest first.
    #[must_use]
    pub fn console(&self) -> &[Stamped<Annotation>] {
        self.cluster.console.as_ref().map_or(&[], |it| &it.lines)
    }

    /// The console output of one record.
    #[must_use]
    pub fn printed_in(&self, record: u64) -> &[Stamped<Annotation>] {
        let lines = self.console();
        let before = |record| lines.partition_point(|it| it.record < record);
        &lines[before(record)..before(record + 1)]
    }

    /// The exceptions that have stopped user servers so far.
    #[must_use]
    pub fn program_faults(&self) -> &[Stamped<ProgramError>] {
        self.cluster.console.as_ref().map_or(&[], |it| &it.faults)
    }

    /// The followers to which this leader sends no entries for now, each with the rest of its back-off.
    pub fn back_offs<'a>(
        &self,
        leader: &'a Server,
    ) -> impl Iterator<Item = (raft::NodeId, Duration)> + use<'a> {
        self.cluster.sleeps(leader)
    }

    /// The time until the last of all present back-offs ends.
    #[must_use]
    pub fn back_off_left(&self) -> Duration {
        let sleeps = self.servers().iter().flat_map(|server| self.cluster.sleeps(server));
        sleeps.map(|(_, left)| left).max().unwrap_or_default()
    }

    /// The longest time from a request to its reply, with a disk write on each side (§5.6).
    #[must_use]
    pub fn broadcast_time(&self) -> Duration {
        self.settings().broadcast_time()
    }

    /// True if election timeouts are spread widely enough that a long series of split votes is no accident.
    #[must_use]
    pub fn elects_reliably(&self) -> bool {
        self.settings().elects_reliably(self.servers().len())
    }

    /// The servers that are down, and that the initial state says stay down. No answer or search restarts them.
    #[must_use]
    pub fn stay_down(&self) -> raft::NodeSet {
        let is_down = |id: &raft::NodeId| self.server(*id).is_some_and(|it| it.running().is_none());
        self.settings().start.down().iter().filter(is_down).collect()
    }

    /// True if a server that does not stay down has an unknown initial log. A search tries only an empty one.
    #[must_use]
    pub fn has_unknown_logs(&self) -> bool {
        !self
            .settings()
            .start
            .unknown()
            .intersection(self.all_servers())
            .without(self.stay_down())
            .is_empty()
    }

    /// The departures from Raft of a run so far, also those that have ended.
    #[must_use]
    pub fn past_departures(&self) -> PastDepartures<'_> {
        PastDepartures::new(&self.cluster, self.departures)
    }

    /// The edits so far, in order.
    #[must_use]
    pub fn edits(&self) -> &[PastEdit] {
        &self.cluster.edits.past
    }

    /// The edits of one server or message so far.
    pub fn edits_of(&self, target: EditTarget) -> impl Iterator<Item = &PastEdit> {
        self.cluster.edits.positions(target).into_iter().map(|position| &self.edits()[position])
    }

    /// The committed configurations with their indexes, in order. The initial one has no entry, and is not among them.
    #[must_use]
    pub fn committed_configurations(&self) -> &[(raft::Index, raft::Configuration)] {
        &self.cluster.checks.configurations
    }

    /// The forced recoveries so far, in order.
    #[must_use]
    pub fn recoveries(&self) -> &[PastRecovery] {
        &self.cluster.recoveries
    }

    /// The time from which no message sent so far delays later ones.
    #[must_use]
    pub fn links_clear_at(&self) -> Time {
        self.cluster.traffic.clear_at()
    }

    /// The time at which manual mode was switched on; none in automatic mode.
    #[must_use]
    pub const fn manual_since(&self) -> Option<Time> {
        if self.settings().manual { Some(self.cluster.manual.since) } else { None }
    }

    /// The entry that was committed first at an index.
    #[must_use]
    pub fn committed_entry(&self, index: raft::Index) -> Option<raft::Entry> {
        self.cluster.checks.committed_entry(index)
    }

    /// The entries that were committed at an index that had another committed entry before.
    pub fn conflicting_commits(&self) -> impl Iterator<Item = &raft::Entry> {
        self.cluster.checks.conflicts().iter().map(|conflict| &conflict.entry)
    }

    /// The entry at an index of a server's log, or the one whose effect its snapshot has in that place.
    #[must_use]
    pub fn entry_at(&self, server: raft::NodeId, index: raft::Index) -> Option<raft::Entry> {
        crate::play::observer::entries::stored_at(self, self.server(server)?, index)
    }

    /// The history that the safety checks remember.
    #[must_use]
    pub fn monitor(&self) -> Monitor {
        self.cluster.checks.monitor()
    }

    /// The term of the entry that is committed at this index, if one is.
    #[must_use]
    pub fn committed_term(&self, index: raft::Index) -> Option<raft::Term> {
        self.cluster.checks.committed_term(index)
    }

    /// True if the entry that was written at this position is committed.
    #[must_use]
    pub fn is_committed(&self, entry: raft::LogPosition) -> bool {
        self.cluster.checks.is_committed(entry)
    }

    /// The last vote that a server sent.
    #[must_use]
    pub fn last_vote(&self, server: raft::NodeId) -> Option<SentVote> {
        self.cluster.checks.last_vote(server)
    }
}
