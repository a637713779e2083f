//! Serde support for the types that have invariants. Deserialization goes through their constructors.

use crate::log::{Entries, Entry, Log};
use crate::types::node_set::NodeSet;
use crate::types::{Index, LogPosition, NodeId};
use alloc::vec::Vec;
use serde::de::{Error, Unexpected};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

impl Serialize for NodeId {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_u8(self.number())
    }
}

impl<'de> Deserialize<'de> for NodeId {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let number = u8::deserialize(deserializer)?;
        let found = Unexpected::Unsigned(number.into());
        Self::new(number).ok_or_else(|| Error::invalid_value(found, &"a server ID from 1 to 63"))
    }
}

impl Serialize for NodeSet {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        // Binary formats need the length in advance.
        let servers: Vec<NodeId> = self.intersection(Self::first(NodeId::MAX)).iter().collect();
        servers.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for NodeSet {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Vec::<NodeId>::deserialize(deserializer).map(Self::from_iter)
    }
}

impl Serialize for Entries {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.as_slice().serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Entries {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Vec::<Entry>::deserialize(deserializer).map(Self::from)
    }
}

/// A log without its lookup tables, which appending rebuilds.
#[derive(Serialize, Deserialize)]
#[serde(rename = "Log")]
struct StoredLog<E> {
    compacted: LogPosition,
    entries: Vec<E>,
}

impl Serialize for Log {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let entries = self.iter_from(Index::ZERO).map(|(_, entry)| entry).collect();
        StoredLog::<&Entry> { compacted: self.compacted(), entries }.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Log {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let StoredLog { compacted, entries } = StoredLog::<Entry>::deserialize(deserializer)?;
        let mut log = Self::default();
        log.restart_after(compacted);
        for entry in entries {
            log.append(entry);
        }
        Ok(log)
    }
}
