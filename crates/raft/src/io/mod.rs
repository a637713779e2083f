//! The inputs and effects of a server.
//!
//! Invariant: a server does no I/O and reads no clock; everything that it needs or causes is one of these values.

mod hash;
pub(crate) mod message;
#[cfg(feature = "serde")]
mod serde;

use crate::config::Config;
use crate::io::message::Message;
use crate::quorum::JointCount;
use crate::quorum::configuration::Change;
use crate::rule::{Fired, Rule};
use crate::storage::{Write, WriteId};
use crate::types::{Command, Index, NodeId, RequestId};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The election timeout, randomized at each reset (§5.2). It runs in followers and candidates;
    /// in a leader only for check-quorum and to abort a leadership transfer.
    Election,
    /// The heartbeat interval of a leader, shorter than any election timeout.
    Heartbeat,
}

/// An event that a server handles.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    /// A timer expired.
    Timeout(Timer),
    /// A message arrived.
    Receive(Message),
    /// The disk completed this write, and all writes requested before it.
    Persisted(WriteId),
    /// A client sent a command.
    Client(Request),
    /// Clients sent these commands, which are handled together: one write, and one request for each
    /// peer (thesis §10.2).
    ClientBatch(Vec<Request>),
    /// A client wants to read from the state machine without a log entry. The read sees every write
    /// acknowledged before it was asked for (thesis §6.4).
    Read(RequestId, ReadMode),
    /// An operator asks this leader to hand leadership over to a server (thesis §3.10).
    Transfer(NodeId),
    /// An operator asks for a change of the configuration (thesis §4).
    Change(RequestId, Change),
    /// An operator asks for a snapshot now (§7).
    Compact,
    /// An operator changes the settings. The voters stay as they are.
    SetConfig(Config),
    /// The requested state of the state machine after this entry.
    SnapshotTaken(Index, Arc<[u8]>),
}

/// A client's request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    /// The identifier that comes back with the answer.
    pub id: RequestId,
    /// The command for the log.
    pub command: Command,
}

/// The methods by which a leader ensures that a read is not stale. A read can also go through the
/// log as a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ReadMode {
    /// ReadIndex: a round of heartbeats after the read confirms that the server still leads.
    Index,
    /// Lease: by the clock no other server can lead yet (thesis §6.4.1). Without a valid lease, as
    /// `Index`.
    Lease,
}

/// A server's answer to a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The command or configuration was committed and applied at this index.
    Applied {
        /// The index of the entry.
        index: Index,
    },
    /// Nothing was done, because this server is not the leader.
    NotLeader {
        /// The leader, if this server knows one.
        leader: Option<NodeId>,
    },
    /// The entry was appended, then this server lost its leadership. A later leader may still
    /// commit it.
    Unknown,
    /// The state machine may be read now, because it has applied everything that the read must see.
    Readable {
        /// The last entry that the read must see.
        index: Index,
    },
    /// Nothing was done, because a rule or a limit forbids it.
    Refused,
}

/// A request of a server to its environment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// Send this message.
    Send(Message),
    /// Write this after all earlier writes, and report when it is durable.
    Persist(WriteId, Write),
    /// Restart this timer.
    Reset(Timer),
    /// Stop this timer.
    Stop(Timer),
    /// Apply these entries to the state machine, in order.
    Apply {
        /// The first index.
        first: Index,
        /// The last index.
        last: Index,
    },
    /// Return the state machine's state after this entry, at once or later, by
    /// [`Input::SnapshotTaken`].
    TakeSnapshot(Index),
    /// Replace the state machine's state by that of [`crate::Node::snapshot`].
    Restore,
    /// Answer a client.
    Reply(RequestId, Answer),
}

/// A receiver of effects and fired rules. One that ignores the rules pays nothing for them.
pub trait Out {
    /// Receives an effect, in the order in which they must be carried out.
    fn effect(&mut self, effect: Effect);
    /// Receives a rule that decided, in the order in which they fired.
    fn fired(&mut self, rule: Fired);
    /// Receives a disabled rule that would have decided otherwise, if [`Fired::SkipsDisabledRule`] does not report it.
    fn skipped(&mut self, rule: Rule) {
        let _ = rule;
    }
    /// Receives the sums behind the next fired rule, if its own numbers do not explain it: two
    /// configurations decide together, or a server does not count itself.
    fn counted(&mut self, rule: Rule, counts: JointCount) {
        let _ = (rule, counts);
    }
}

/// An [`Out`] that keeps everything, for comparisons. The caller clears it between steps.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Output {
    /// The effects, in order.
    pub effects: Vec<Effect>,
    /// The rules that fired, in order.
    pub rules: Vec<Fired>,
}

impl Output {
    /// Removes the output of earlier steps.
    pub fn clear(&mut self) {
        self.effects.clear();
        self.rules.clear();
    }
}

impl Out for Output {
    fn effect(&mut self, effect: Effect) {
        self.effects.push(effect);
    }

    fn fired(&mut self, rule: Fired) {
        self.rules.push(rule);
    }
}
