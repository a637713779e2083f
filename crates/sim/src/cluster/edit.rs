//! An edit: a new value for one field of a message or a server, as a bug or a lie would leave it.
//!
//! This file has the eight fields, `editing.rs` their guards and effects, and `action/edit.rs` their verbs.
//! The core changes only through `raft::simulation`.
//!
//! A sentence or an answer that relies on Raft's guarantees asks `PastDepartures` (`sim/src/play/departures.rs`).
//! It lists the edits, recoveries, damaged disks, rules that were ever off, harmful variants, unknown logs and an
//! impossible start.
//!
//! Invariant: random edits among all other faults cause no panic, and an oracle finds the same violations
//! (`sim/tests/suite/second_judge.rs`).

use crate::network::message::MessageId;
use crate::server::role_kind::RoleKind;
use crate::server::state::Server;
use crate::settings::setting::Setting;
use crate::time::Time;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;
use raft::{Body, Message, NodeId, NodeSet, Term};

/// An editable field. Each holds its value as a number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    /// The answer of a vote or pre-vote reply: 1 if it is granted.
    VoteGranted,
    /// The term of any message.
    Term,
    /// The number of bytes in a snapshot's first chunk. An edit can only make it 0, which ends the snapshot.
    Data,
    /// The members that a server uses, with S1 as the lowest bit.
    Members,
    /// A server's role: 1 for the leader, which is all that an edit can make it.
    Role,
    /// A server's term.
    CurrentTerm,
    /// The number of the server that has a server's vote, or 0.
    VotedFor,
    /// The end of a server's log.
    LastLogIndex,
}

/// The owner of an edited field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EditTarget {
    /// A message in flight. Number 0 is the oldest one on its link that has the field.
    Message(MessageId),
    /// A server.
    Server(NodeId),
}

/// A valid value for a field of its target.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Edit {
    /// The message or the server.
    pub target: EditTarget,
    /// The field.
    pub field: Field,
    /// The new value.
    pub value: u64,
}

/// An edit that was made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PastEdit {
    /// The number of its record.
    pub record: u64,
    /// The time.
    pub time: Time,
    /// The edit.
    pub edit: Edit,
    /// The value before it.
    pub old: u64,
}

/// The edits of a run so far.
#[derive(Clone, Debug, Default)]
pub(crate) struct Edits {
    pub(crate) past: Vec<PastEdit>,
    /// Each duplicate of an edited message, with the position of an edit that it inherited.
    copies: Vec<(MessageId, usize)>,
}

impl Field {
    /// All fields, those of messages first.
    pub const ALL: [Self; 8] = [
        Self::VoteGranted,
        Self::Term,
        Self::Data,
        Self::Members,
        Self::Role,
        Self::CurrentTerm,
        Self::VotedFor,
        Self::LastLogIndex,
    ];

    /// The highest term or index. Near the last possible term, elections would stop.
    pub const MAX_NUMBER: u64 = 1_000_000;

    /// The name in scenarios and links.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::VoteGranted => "voteGranted",
            Self::Term => "term",
            Self::Data => "data",
            Self::Members => "members",
            Self::Role => "role",
            Self::CurrentTerm => "currentTerm",
            Self::VotedFor => "votedFor",
            Self::LastLogIndex => "lastLogIndex",
        }
    }

    /// True if it belongs to a message.
    #[must_use]
    pub const fn is_of_message(self) -> bool {
        matches!(self, Self::VoteGranted | Self::Term | Self::Data)
    }

    /// True if an edit can give the field this value.
    const fn accepts(self, value: u64) -> bool {
        match self {
            Self::VoteGranted => value <= 1,
            Self::Term | Self::CurrentTerm | Self::LastLogIndex => value <= Self::MAX_NUMBER,
            Self::Data => value == 0,
            Self::Members => value != 0 && value.leading_zeros() > 0,
            Self::Role => value == 1,
            Self::VotedFor => value <= Setting::MAX_SERVERS as u64,
        }
    }

    /// The value that one word names, in any case. Members take several words, so they have none.
    #[must_use]
    pub fn parse(self, word: &str) -> Option<u64> {
        let value = match (self, word.to_ascii_lowercase().as_str()) {
            (Self::VoteGranted, "false") | (Self::Data, "empty") | (Self::VotedFor, "none") => 0,
            (Self::VoteGranted, "true") | (Self::Role, "leader") => 1,
            (Self::VotedFor, name) => {
                name.strip_prefix('s')?.parse().ok().filter(|number| *number > 0)?
            }
            (Self::Term | Self::CurrentTerm | Self::LastLogIndex, number) => number.parse().ok()?,
            (Self::VoteGranted | Self::Data | Self::Members | Self::Role, _) => return None,
        };
        if self.accepts(value) { Some(value) } else { None }
    }

    /// A value as a scenario writes it.
    #[must_use]
    pub fn format(self, value: u64) -> String {
        match (self, value) {
            (Self::VoteGranted, _) => (value == 1).to_string(),
            (Self::Data, 0) => "empty".into(),
            (Self::Data, _) => format!("{value} B"),
            (Self::Role, 1) => "leader".into(),
            (Self::Role, _) => "candidate".into(),
            (Self::VotedFor | Self::Members, 0) => "none".into(),
            (Self::VotedFor, _) => format!("S{value}"),
            (Self::Members, _) => as_set(value).to_string(),
            (Self::Term | Self::CurrentTerm | Self::LastLogIndex, _) => value.to_string(),
        }
    }

    /// The value in a message, if that has the field.
    #[must_use]
    pub fn of_message(self, message: &Message) -> Option<u64> {
        match (self, &message.body) {
            (Self::Term, _) => Some(message.term.0),
            (
                Self::VoteGranted,
                Body::RequestVoteResponse { granted } | Body::PreVoteResponse { granted },
            ) => Some(u64::from(*granted)),
            (Self::Data, Body::InstallSnapshotRequest { offset: 0, data, .. }) => {
                Some(data.len() as u64)
            }
            (_, _) => None,
        }
    }

    /// The value in a server, if servers have the field.
    #[must_use]
    pub fn of_server(self, server: &Server) -> Option<u64> {
        let node = server.node();
        Some(match self {
            Self::Members => node.configuration().0.members().bits() >> 1,
            Self::Role => u64::from(server.role() == RoleKind::Leader),
            Self::CurrentTerm => node.current_term().0,
            Self::VotedFor => node.voted_for().map_or(0, |id| id.number().into()),
            Self::LastLogIndex => node.log().last_index().0,
            Self::VoteGranted | Self::Term | Self::Data => return None,
        })
    }
}

/// The set whose lowest bit is S1.
pub(crate) fn as_set(value: u64) -> NodeSet {
    NodeSet::from_bits(value << 1).unwrap_or(NodeSet::EMPTY)
}

impl Edit {
    /// An edit; none if the field is not the target's, or cannot get this value.
    #[must_use]
    pub const fn new(target: EditTarget, field: Field, value: u64) -> Option<Self> {
        let is_of_target = field.is_of_message() == matches!(target, EditTarget::Message(_));
        if is_of_target && field.accepts(value) {
            Some(Self { target, field, value })
        } else {
            None
        }
    }

    /// The edit of a server's members; none without any.
    #[must_use]
    pub const fn of_members(server: NodeId, members: NodeSet) -> Option<Self> {
        Self::new(EditTarget::Server(server), Field::Members, members.bits() >> 1)
    }

    /// Changes a message, which must have the field ([`Field::of_message`]).
    pub(crate) fn apply_to(self, message: &mut Message) {
        match (self.field, &mut message.body) {
            (Field::Term, _) => message.term = Term(self.value),
            (
                Field::VoteGranted,
                Body::RequestVoteResponse { granted } | Body::PreVoteResponse { granted },
            ) => *granted = self.value == 1,
            (Field::Data, Body::InstallSnapshotRequest { data, done, .. }) => {
                *data = Arc::from(&[][..]);
                // Unless it is the last chunk, the leader would simply send the missing bytes.
                *done = true;
            }
            (_, _) => debug_assert!(false, "the message lacks the field"),
        }
    }
}

impl PastEdit {
    /// The change as text, such as `voteGranted: false → true`.
    #[must_use]
    pub fn change(&self) -> String {
        let Edit { field, value, .. } = self.edit;
        format!("{}: {} → {}", field.name(), field.format(self.old), field.format(value))
    }
}

impl Edits {
    /// The positions of the edits of a server or a message, also of those that a duplicate inherited.
    #[inline(never)]
    pub(crate) fn positions(&self, target: EditTarget) -> Vec<usize> {
        let mut positions = Vec::new();
        for (copy, position) in &self.copies {
            if EditTarget::Message(*copy) == target {
                positions.push(*position);
            }
        }
        for (position, past) in self.past.iter().enumerate() {
            if past.edit.target == target {
                positions.push(position);
            }
        }
        positions
    }

    /// True if this message, or the one that it duplicates, was edited.
    pub(crate) fn has_changed(&self, id: MessageId) -> bool {
        !self.past.is_empty() && !self.positions(EditTarget::Message(id)).is_empty()
    }

    pub(crate) fn on_duplicate(&mut self, original: MessageId, copy: MessageId) {
        for position in self.positions(EditTarget::Message(original)) {
            self.copies.push((copy, position));
        }
    }
}
