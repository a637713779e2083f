//! Queries of a run's history: its transitions, markers and messages.

use super::history::History;
use crate::network::flight::Flight;
use crate::records::mark::{MarkKind, Marker};
use crate::server::role_kind::{Edge, RoleChange};
use crate::time::Time;
use alloc::vec::Vec;
use raft::NodeId;

impl History {
    /// The number of role and term changes of `server` by `time`.
    #[must_use]
    pub fn changes_by(&self, server: NodeId, time: Time) -> usize {
        let positions = self.positions_of(server);
        positions.partition_point(|position| self.changes[*position as usize].time <= time)
    }

    /// The change of this number of `server`, from 0.
    #[must_use]
    pub fn change_of(&self, server: NodeId, number: usize) -> Option<&RoleChange> {
        self.changes.get(*self.positions_of(server).get(number)? as usize)
    }

    fn positions_of(&self, server: NodeId) -> &[u32] {
        self.by_server.get(usize::from(server.number())).map_or(&[], Vec::as_slice)
    }

    /// The number of times this edge was taken by this record, and the last of them.
    #[must_use]
    pub fn taken_by(&self, edge: Edge, record: u64) -> (usize, Option<&RoleChange>) {
        let positions = &self.by_edge[edge as usize];
        let count =
            positions.partition_point(|position| self.changes[*position as usize].record <= record);
        let last = count.checked_sub(1).map(|last| &self.changes[positions[last] as usize]);
        (count, last)
    }

    /// The number of markers of this kind, up to this record and in all.
    #[must_use]
    pub fn marks_of(&self, kind: MarkKind, record: u64) -> (usize, usize) {
        let positions = &self.by_kind[kind as usize];
        (
            positions.partition_point(|position| self.markers[*position as usize].record <= record),
            positions.len(),
        )
    }

    /// The marker of this kind and number, from 0.
    #[must_use]
    pub fn mark_of(&self, kind: MarkKind, number: usize) -> Option<&Marker> {
        self.markers.get(*self.by_kind[kind as usize].get(number)? as usize)
    }

    /// Of the markers that are no commits: how many there are before `time`.
    #[must_use]
    pub fn notable_before(&self, time: Time) -> usize {
        self.non_commits.partition_point(|position| self.markers[*position as usize].time < time)
    }

    /// Of the markers that are no commits, those of these numbers, from 0.
    pub fn non_commits(&self, numbers: core::ops::Range<usize>) -> impl Iterator<Item = &Marker> {
        let end = numbers.end.min(self.non_commits.len());
        let positions = &self.non_commits[numbers.start.min(end)..end];
        positions.iter().map(|position| &self.markers[*position as usize])
    }

    /// The number of remembered messages sent before `time`.
    #[must_use]
    pub fn sent_before(&self, time: Time) -> usize {
        self.flights.partition_point(|flight| flight.sent_at < time)
    }

    /// Of these, the ones of these numbers, from 0, in the order of sending.
    pub fn sent(&self, numbers: core::ops::Range<usize>) -> impl Iterator<Item = &Flight> {
        let end = numbers.end.min(self.flights.len());
        self.flights.range(numbers.start.min(end)..end)
    }
}
