//! A disk: it takes time, keeps the order of writes, and loses unsynced ones at a crash.

use crate::time::Time;
use alloc::collections::VecDeque;
use raft::{Entries, Index, Persistent, Write, WriteId};

/// One server's disk.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Disk {
    durable: Persistent,
    waiting: VecDeque<(WriteId, Write)>,
    /// The number of waiting writes that the current sync makes durable.
    syncing: usize,
    /// The time until which new writes join the current sync.
    batch_deadline: Time,
    /// The number of syncs so far.
    syncs: u64,
    faults: DiskFaults,
}

/// The faults of a disk. `ServerFault::of` names every field, so that the compiler asks it about a new one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct DiskFaults {
    pub(crate) state: DiskState,
    /// The corrupt entry, if there is one.
    pub(crate) corrupt: Option<Index>,
    /// True if the last write was torn and nothing was written since.
    pub(crate) is_torn: bool,
}

/// The condition of a disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum DiskState {
    /// As it should.
    #[default]
    Healthy,
    /// A sync takes twenty times as long.
    Slow,
    /// The disk stalls: the current sync stops, and none begins.
    Stalled,
    /// The disk is full: the current sync ends, and none begins.
    Full,
}

impl DiskState {
    /// All of them.
    pub const ALL: [Self; 4] = [Self::Healthy, Self::Slow, Self::Stalled, Self::Full];
    /// The names, in the same order.
    pub(crate) const IDS: &'static [&'static str] = &["fine", "slow", "stalled", "full"];
    /// The factor by which a slow disk takes longer.
    pub const SLOWER: u64 = 20;

    /// The name in scenarios.
    #[must_use]
    pub const fn id(self) -> &'static str {
        Self::IDS[self as usize]
    }
}

impl Disk {
    /// A disk with these contents.
    pub(crate) fn with_contents(durable: Persistent) -> Self {
        Self { durable, ..Self::default() }
    }

    pub(crate) const fn faults(&self) -> DiskFaults {
        self.faults
    }

    /// The condition.
    #[must_use]
    pub const fn state(&self) -> DiskState {
        self.faults.state
    }

    pub(crate) fn set_state(&mut self, state: DiskState) {
        self.faults.state = state;
    }

    /// The corrupt entry, which the server finds only when it reads the disk.
    #[must_use]
    pub const fn corrupt(&self) -> Option<Index> {
        self.faults.corrupt
    }

    /// True if the last write was torn and nothing was written since.
    #[must_use]
    pub const fn is_torn(&self) -> bool {
        self.faults.is_torn
    }

    pub(crate) fn corrupt_entry(&mut self, index: Index) {
        self.faults.corrupt = Some(index);
    }

    /// Fails during a sync: finished entries stay, and the current one is torn.
    pub(crate) fn tear(&mut self) {
        let writes = self.syncing;
        for _ in 0..writes / 2 {
            self.complete_one();
        }
        let half = |entries: &Entries| Entries::from(&entries.as_slice()[..entries.len() / 2]);
        let torn = match self.waiting.front() {
            Some((_, Write::Entries { previous, entries })) => {
                Some(Write::Entries { previous: *previous, entries: half(entries) })
            }
            // Entries that were not written yet are as they were before.
            Some((_, Write::Places { previous, entries })) => {
                Some(Write::Places { previous: *previous, entries: half(entries) })
            }
            Some((_, Write::Vote { .. } | Write::Snapshot { .. })) | None => None,
        };
        if let Some(write @ (Write::Entries { entries, .. } | Write::Places { entries, .. })) =
            &torn
            && !entries.is_empty()
        {
            self.make_durable(write);
        }
        self.faults.is_torn = true;
    }

    /// Applies a completed write. A corrupt entry is sound again once it is rewritten or deleted.
    fn make_durable(&mut self, write: &Write) {
        self.durable.write(write);
        self.faults.is_torn = false;
        let is_gone = |index: &Index| match write {
            Write::Vote { .. } => false,
            Write::Entries { previous, .. } => previous < index,
            Write::Places { previous, entries } => {
                previous < index && index.0 <= previous.0 + entries.len() as u64
            }
            Write::Snapshot { keeps, compact, .. } => !keeps || index <= compact,
        };
        if self.faults.corrupt.as_ref().is_some_and(is_gone) {
            self.faults.corrupt = None;
        }
    }

    pub(crate) fn push(&mut self, id: WriteId, write: Write, now: Time) {
        self.waiting.push_back((id, write));
        if self.is_syncing() && now < self.batch_deadline {
            self.syncing = self.waiting.len();
        }
    }

    /// Begins a sync of the waiting writes, and of those that arrive until `batch_deadline`. True if it
    /// began: no other is in progress, a write waits, and the disk accepts writes.
    pub(crate) fn begin_sync(&mut self, gathers_until: Time) -> bool {
        let begins = matches!(self.faults.state, DiskState::Healthy | DiskState::Slow);
        if !begins || self.is_syncing() || self.waiting.is_empty() {
            return false;
        }
        self.syncing = self.waiting.len();
        self.batch_deadline = gathers_until;
        self.syncs += 1;
        true
    }

    /// True if the current sync removes entries from the log.
    pub(crate) fn rewrites(&self) -> bool {
        let last = self.durable.log.last_index();
        self.waiting.iter().take(self.syncing).any(|(_, write)| match write {
            Write::Entries { previous, .. } | Write::Places { previous, .. } => *previous < last,
            Write::Snapshot { .. } => true,
            Write::Vote { .. } => false,
        })
    }

    /// Completes the next write. The sync continues until [`Disk::end_sync`], so writes requested
    /// in between wait for the next one.
    pub(crate) fn complete_one(&mut self) -> Option<WriteId> {
        let (id, write) = self.waiting.pop_front()?;
        self.make_durable(&write);
        Some(id)
    }

    pub(crate) fn end_sync(&mut self) {
        self.syncing = 0;
    }

    /// Discards the writes that were not synced.
    pub(crate) fn crash(&mut self) {
        self.waiting.clear();
        self.syncing = 0;
    }

    /// Replaces the contents, as an operator's tool does while the server is stopped.
    pub(crate) fn overwrite(&mut self, durable: Persistent) {
        self.durable = durable;
        self.faults.is_torn = false;
    }

    /// The contents, for an edit.
    pub(crate) const fn durable_mut(&mut self) -> &mut Persistent {
        &mut self.durable
    }

    /// An empty one in its place.
    pub(crate) fn replace(&mut self) {
        *self = Self { durable: Persistent::replacement(), syncs: self.syncs, ..Self::default() };
    }

    /// The state that survives a crash.
    #[must_use]
    pub const fn durable(&self) -> &Persistent {
        &self.durable
    }

    /// True if a sync is in progress.
    #[must_use]
    pub const fn is_syncing(&self) -> bool {
        0 < self.syncing
    }

    /// The number of writes that the current sync makes durable; 0 without one.
    #[must_use]
    pub(crate) const fn syncing(&self) -> usize {
        self.syncing
    }

    /// The time until which new writes join the current sync.
    pub(crate) const fn batch_deadline(&self) -> Time {
        self.batch_deadline
    }

    /// The number of syncs so far.
    #[must_use]
    pub const fn syncs(&self) -> u64 {
        self.syncs
    }

    /// The writes that are not durable yet, oldest first.
    pub(crate) fn pending(&self) -> impl Iterator<Item = &(WriteId, Write)> {
        self.waiting.iter()
    }

    /// The number of writes that are not durable yet.
    #[must_use]
    pub fn waiting(&self) -> usize {
        self.waiting.len()
    }
}
