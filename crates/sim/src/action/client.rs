//! Requests of clients.

use super::server::{awake, running};
use super::verb::{Operand, OperandKind, OperandValue, Prior, Verb, verbs, words_of};
use crate::client::request::{ClientId, ClientOperation, ReadMethod, Target};
use crate::cluster::consequences::Consequences;
use crate::cluster::refusal::Refusal;
use crate::cluster::state::Cluster;
use crate::machine::command::Command;
use alloc::string::String;
use alloc::vec::Vec;
use raft::{Index, NodeId, StableHash};

verbs! {
    /// Requests of clients.
    ClientAction {
        /// Sets a key's value.
        Put(key: String as OperandKind::Key, value: String as OperandKind::Content, target: Target as OperandKind::Target)
            = 7 "put", Prior::with_weight(192);
        /// Asks for a key's value.
        Get(key: String as OperandKind::Key, target: Target as OperandKind::Target)
            = 8 "get", Prior::with_weight(48);
        /// Removes a key.
        Delete(key: String as OperandKind::Key, target: Target as OperandKind::Target)
            = 9 "delete", Prior::with_weight(16);
        /// Adds to the end of a key's value.
        Append(key: String as OperandKind::Key, value: String as OperandKind::Content, target: Target as OperandKind::Target)
            = 42 "append", Prior::LATER;
        /// Sets a key's value if it is still this.
        CompareAndSet(key: String as OperandKind::Key, expected: String as OperandKind::Content, value: String as OperandKind::Content, target: Target as OperandKind::Target)
            = 43 "cas", Prior::LATER;
        /// Adds a line to the journal.
        Push(line: String as OperandKind::Content, target: Target as OperandKind::Target)
            = 46 "push", Prior::LATER;
        /// Asks for lines of the journal.
        Query(first: Index as OperandKind::Index, last: Index as OperandKind::Index, target: Target as OperandKind::Target)
            = 47 "query", Prior::LATER;
        /// Asks for a notification of every change of a key.
        Watch(key: String as OperandKind::Key, target: Target as OperandKind::Target)
            = 48 "watch", Prior::LATER;
        /// Asks for a key's value, and not through the log.
        Read(key: String as OperandKind::Key, by: ReadMethod as OperandKind::Choice(ReadMethod::IDS), target: Target as OperandKind::Target)
            = 37 "read", Prior::LATER;
    }
}

/// As a verb of its own.
impl Operand for ClientAction {
    fn value(&self) -> OperandValue {
        let (number, values) = self.to_parts();
        OperandValue::Operation(number, values)
    }

    fn of(value: &OperandValue) -> Option<Self> {
        if let OperandValue::Operation(number, values) = value {
            Self::of(*number, values)
        } else {
            None
        }
    }
}

/// As its name.
impl Operand for ReadMethod {
    fn value(&self) -> OperandValue {
        OperandValue::Choice(self.id())
    }

    fn of(value: &OperandValue) -> Option<Self> {
        let OperandValue::Choice(id) = value else { return None };
        Self::ALL.into_iter().find(|by| by.id() == *id)
    }
}

impl ClientAction {
    /// Asks `target` for this.
    #[must_use]
    pub fn from_operation(target: Target, command: Command) -> Self {
        match command {
            Command::Put { key, value } => Self::Put(key, value, target),
            Command::Append { key, value } => Self::Append(key, value, target),
            Command::CompareAndSet { key, expected, value } => {
                Self::CompareAndSet(key, expected, value, target)
            }
            Command::Get { key } => Self::Get(key, target),
            Command::Delete { key } => Self::Delete(key, target),
            Command::Push { line } => Self::Push(line, target),
            Command::Query { first, last } => Self::Query(first, last, target),
        }
    }

    /// The command for the store, however the request is answered.
    #[must_use]
    pub fn command(&self) -> Command {
        match self.clone() {
            Self::Put(key, value, _) => Command::Put { key, value },
            Self::Append(key, value, _) => Command::Append { key, value },
            Self::CompareAndSet(key, expected, value, _) => {
                Command::CompareAndSet { key, expected, value }
            }
            Self::Get(key, _) | Self::Read(key, ..) | Self::Watch(key, _) => Command::Get { key },
            Self::Delete(key, _) => Command::Delete { key },
            Self::Push(line, _) => Command::Push { line },
            Self::Query(first, last, _) => Command::Query { first, last },
        }
    }

    /// The request as its client sees it.
    #[must_use]
    pub fn operation(&self) -> ClientOperation {
        match self {
            Self::Watch(key, _) => ClientOperation::Watch(key.clone()),
            Self::Read(key, by, _) => ClientOperation::Read(key.clone(), *by),
            Self::Put(..)
            | Self::Append(..)
            | Self::CompareAndSet(..)
            | Self::Get(..)
            | Self::Delete(..)
            | Self::Push(..)
            | Self::Query(..) => ClientOperation::Command(self.command()),
        }
    }

    /// The server that the client addresses.
    #[must_use]
    pub(crate) const fn target(&self) -> Target {
        match self {
            Self::CompareAndSet(_, _, _, target)
            | Self::Put(_, _, target)
            | Self::Append(_, _, target)
            | Self::Read(_, _, target)
            | Self::Watch(_, target)
            | Self::Get(_, target)
            | Self::Delete(_, target)
            | Self::Push(_, target)
            | Self::Query(_, _, target) => *target,
        }
    }

    pub(super) fn allows(&self, cluster: &Cluster) -> Result<(), Refusal> {
        if let Some(refusal) = self.command().refusal() {
            return Err(refusal);
        }
        let server = resolve_target(cluster, self.target())?;
        match self {
            // A frozen server says nothing.
            Self::Read(_, ReadMethod::Local, _) | Self::Watch(..) => awake(cluster, server),
            Self::Read(_, ReadMethod::ReadIndex | ReadMethod::Lease, _)
            | Self::Put(..)
            | Self::Append(..)
            | Self::CompareAndSet(..)
            | Self::Get(..)
            | Self::Delete(..)
            | Self::Push(..)
            | Self::Query(..) => running(cluster, server),
        }
        .map(|_| ())
    }

    pub(super) fn perform(
        &self,
        cluster: &mut Cluster,
        consequences: &mut Consequences,
    ) -> Result<(), Refusal> {
        self.perform_as(ClientId::FIRST, cluster, consequences)
    }

    pub(super) fn perform_as(
        &self,
        client: ClientId,
        cluster: &mut Cluster,
        consequences: &mut Consequences,
    ) -> Result<(), Refusal> {
        let target = self.target();
        let server = resolve_target(cluster, target)?;
        cluster.submit(client, target, server, self.operation(), consequences);
        Ok(())
    }
}

/// The server that a client reaches.
pub(super) fn resolve_target(cluster: &Cluster, target: Target) -> Result<NodeId, Refusal> {
    match target {
        Target::Leader => cluster.leader().ok_or(Refusal::NoLeader),
        Target::Server(server) => Ok(server),
    }
}

impl StableHash for ClientAction {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        if matches!(self, Self::Read(..) | Self::Watch(..)) {
            return words_of(self.to_parts(), sink);
        }
        9_u8.words(sink);
        match self.target() {
            Target::Leader => 0_u8.words(sink),
            Target::Server(server) => (1_u8, server).words(sink),
        }
        self.command().encode().words(sink);
    }
}
