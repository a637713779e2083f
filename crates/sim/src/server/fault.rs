//! The faults that one server has at the moment, and what each means for Raft's guarantees.

use crate::server::clock::Clock;
use crate::server::disk::{DiskFaults, DiskState};
use crate::server::state::Server;
use alloc::vec::Vec;
use raft::Index;

/// A fault of one server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerFault {
    /// The server has crashed, or refuses to start.
    Down,
    /// The server takes no steps, and its messages wait.
    Frozen,
    /// The server is frozen by its own sync, until that ends.
    Blocked,
    /// The entry at this index of the disk is corrupt.
    CorruptDisk(Index),
    /// The disk is slow.
    SlowDisk,
    /// The disk completes no write.
    StalledDisk,
    /// The disk is full.
    FullDisk,
    /// The last write was torn.
    TornWrite,
    /// The disk was wiped.
    WipedDisk,
    /// The clock runs at this rate, in parts per million.
    ClockRate(u32),
    /// The clock has jumped by so many microseconds.
    ClockJump(i64),
}

impl ServerFault {
    /// All faults of a server: those of its process, its disk and its clock, each with the worst first.
    #[must_use]
    pub fn of(server: &Server) -> Vec<Self> {
        let mut faults = Vec::new();
        if server.is_paused() {
            faults.push(Self::Frozen);
        } else if server.running().is_none() {
            faults.push(Self::Down);
        }
        if server.is_blocked() {
            faults.push(Self::Blocked);
        }

        let DiskFaults { state, corrupt, is_torn } = server.disk().faults();
        if let Some(index) = corrupt {
            faults.push(Self::CorruptDisk(index));
        }
        match state {
            DiskState::Healthy => {}
            DiskState::Slow => faults.push(Self::SlowDisk),
            DiskState::Stalled => faults.push(Self::StalledDisk),
            DiskState::Full => faults.push(Self::FullDisk),
        }
        if is_torn {
            faults.push(Self::TornWrite);
        }
        if server.disk().durable().replaced {
            faults.push(Self::WipedDisk);
        }

        let clock = server.clock();
        if clock.rate_ppm() != Clock::NORMAL_RATE {
            faults.push(Self::ClockRate(clock.rate_ppm()));
        }
        if clock.jumped() != 0 {
            faults.push(Self::ClockJump(clock.jumped()));
        }
        faults
    }

    /// True if the server takes no steps because of it.
    #[must_use]
    pub const fn stops_server(self) -> bool {
        match self {
            Self::Down | Self::Frozen | Self::Blocked => true,
            Self::CorruptDisk(_)
            | Self::SlowDisk
            | Self::StalledDisk
            | Self::FullDisk
            | Self::TornWrite
            | Self::WipedDisk
            | Self::ClockRate(_)
            | Self::ClockJump(_) => false,
        }
    }

    /// True if the disk takes no writes because of it.
    #[must_use]
    pub const fn blocks_disk(self) -> bool {
        match self {
            Self::StalledDisk | Self::FullDisk => true,
            Self::Down
            | Self::Frozen
            | Self::Blocked
            | Self::CorruptDisk(_)
            | Self::SlowDisk
            | Self::TornWrite
            | Self::WipedDisk
            | Self::ClockRate(_)
            | Self::ClockJump(_) => false,
        }
    }

    /// True if the server may miss the timing requirement of §5.6, so that it owes no progress.
    pub(crate) const fn violates_timing(self) -> bool {
        match self {
            Self::Down
            | Self::Frozen
            | Self::Blocked
            | Self::SlowDisk
            | Self::StalledDisk
            | Self::FullDisk
            | Self::ClockRate(_) => true,
            // These happened once, and do not change the pace of a running server.
            Self::CorruptDisk(_) | Self::TornWrite | Self::WipedDisk | Self::ClockJump(_) => false,
        }
    }

    /// True if synced data is lost, which the proof of Raft's safety assumes never happens.
    pub(crate) const fn loses_synced_data(self) -> bool {
        match self {
            Self::CorruptDisk(_) | Self::WipedDisk => true,
            Self::Down
            | Self::Frozen
            | Self::Blocked
            | Self::SlowDisk
            | Self::StalledDisk
            | Self::FullDisk
            | Self::TornWrite
            | Self::ClockRate(_)
            | Self::ClockJump(_) => false,
        }
    }
}

impl Server {
    /// True if the server is up and not frozen, and its disk and clock are normal.
    #[must_use]
    pub fn is_healthy(&self) -> bool {
        !ServerFault::of(self).into_iter().any(ServerFault::violates_timing)
    }
}
