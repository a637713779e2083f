//! Actions on a server's disk.

use super::server::server;
use super::verb::{LikelyServer, Operand, OperandKind, OperandValue, Prior, Verb, verbs, words_of};
use crate::cluster::consequences::Consequences;
use crate::cluster::refusal::Refusal;
use crate::cluster::state::Cluster;
use crate::server::disk::DiskState;
use alloc::vec::Vec;
use raft::{Index, NodeId, StableHash};

verbs! {
    /// Actions on a server's disk.
    DiskAction {
        /// From now on it works so.
        SetState(server: NodeId as OperandKind::Server(LikelyServer::Up), state: DiskState as OperandKind::Choice(DiskState::IDS))
            = 26 "disk", Prior::LATER;
        /// Corrupts an entry on the disk. The server finds it by its checksum when it starts.
        Corrupt(server: NodeId as OperandKind::Server(LikelyServer::Up), index: Index as OperandKind::Index)
            = 27 "corrupt", Prior::LATER;
    }
}

/// As its name.
impl Operand for DiskState {
    fn value(&self) -> OperandValue {
        OperandValue::Choice(self.id())
    }

    fn of(value: &OperandValue) -> Option<Self> {
        let OperandValue::Choice(id) = value else { return None };
        Self::ALL.into_iter().find(|state| state.id() == *id)
    }
}

impl DiskAction {
    pub(super) fn allows(&self, cluster: &Cluster) -> Result<(), Refusal> {
        match self {
            Self::SetState(id, state) => {
                let is_so = server(cluster, *id)?.disk.state() == *state;
                if is_so { Err(Refusal::SameDisk(*id)) } else { Ok(()) }
            }
            Self::Corrupt(id, index) => {
                let disk = &server(cluster, *id)?.disk;
                if let Some(corrupt) = disk.corrupt() {
                    return Err(Refusal::Corrupt(*id, corrupt));
                }
                let log = &disk.durable().log;
                let is_there = Index::ZERO < *index && log.entry(*index).is_some();
                if is_there { Ok(()) } else { Err(Refusal::NotOnDisk(*id, *index)) }
            }
        }
    }

    pub(super) fn perform(
        &self,
        cluster: &mut Cluster,
        _followed: &mut Consequences,
    ) -> Result<(), Refusal> {
        match self {
            Self::SetState(id, state) => cluster.set_disk_state(*id, *state),
            Self::Corrupt(id, index) => {
                let position = cluster.index_of(*id).ok_or(Refusal::NoSuchServer(*id))?;
                cluster.servers[position].disk.corrupt_entry(*index);
            }
        }
        Ok(())
    }
}

impl StableHash for DiskAction {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        words_of(self.to_parts(), sink);
    }
}
