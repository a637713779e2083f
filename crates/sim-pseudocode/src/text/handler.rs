//! The handlers, and the names of their lines.

use super::line::Line;
use super::table::{self, Item};
use std::fmt;

/// The code that handles one kind of input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Handler {
    /// The election timer of a server that does not lead.
    ElectionTimeout,
    /// A RequestVote request.
    RequestVote,
    /// The reply to RequestVote.
    VoteReply,
    /// A client's command.
    ClientRequest,
    /// A leader's heartbeat timer.
    HeartbeatTimeout,
    /// An AppendEntries request.
    AppendEntries,
    /// The reply to AppendEntries.
    AppendReply,
    /// A completed write.
    DiskDone,
    /// The start after a crash.
    Restart,
    /// A pre-vote request.
    PreVote,
    /// The reply to a pre-vote request.
    PreVoteReply,
    /// An InstallSnapshot request.
    InstallSnapshot,
    /// A read that bypasses the log.
    Read,
    /// A membership change.
    ChangeMembers,
}

impl Handler {
    /// All of them, those of plain Raft first.
    pub const ALL: [Self; 14] = [
        Self::ElectionTimeout,
        Self::RequestVote,
        Self::VoteReply,
        Self::ClientRequest,
        Self::HeartbeatTimeout,
        Self::AppendEntries,
        Self::AppendReply,
        Self::DiskDone,
        Self::Restart,
        Self::PreVote,
        Self::PreVoteReply,
        Self::InstallSnapshot,
        Self::Read,
        Self::ChangeMembers,
    ];

    /// The name in links, options and JSON.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::ElectionTimeout => "election-timeout",
            Self::RequestVote => "request-vote",
            Self::VoteReply => "vote-reply",
            Self::ClientRequest => "client-request",
            Self::HeartbeatTimeout => "heartbeat-timeout",
            Self::AppendEntries => "append-entries",
            Self::AppendReply => "append-reply",
            Self::DiskDone => "disk-done",
            Self::Restart => "restart",
            Self::PreVote => "pre-vote",
            Self::PreVoteReply => "pre-vote-reply",
            Self::InstallSnapshot => "install-snapshot",
            Self::Read => "read",
            Self::ChangeMembers => "change-members",
        }
    }

    /// The handler with this name, in any case.
    #[must_use]
    pub fn from_id(id: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|handler| handler.id().eq_ignore_ascii_case(id))
    }

    /// The lines of all situations.
    pub(crate) fn lines(self, has_pre_vote: bool) -> Vec<Line> {
        let mut lines = Vec::new();
        for item in self.items() {
            let (part, depth) = match item {
                Item::Own(line) => (std::slice::from_ref(line), 0),
                Item::Part(part) => (*part, 0),
                Item::Nested(part) | Item::Rare(part) => (*part, 1),
                Item::NestedWithPreVote(part) => (*part, u8::from(has_pre_vote)),
            };
            for line in part {
                let is_rare = line.is_rare || matches!(item, Item::Rare(_));
                lines.push(Line { depth: line.depth + depth, is_rare, ..*line });
            }
        }
        lines
    }

    const fn items(self) -> &'static [Item] {
        match self {
            Self::ElectionTimeout => table::ELECTION_TIMEOUT,
            Self::RequestVote => table::REQUEST_VOTE,
            Self::VoteReply => table::VOTE_REPLY,
            Self::ClientRequest => table::CLIENT_REQUEST,
            Self::HeartbeatTimeout => table::HEARTBEAT_TIMEOUT,
            Self::AppendEntries => table::APPEND_ENTRIES,
            Self::AppendReply => table::APPEND_REPLY,
            Self::DiskDone => table::DISK_DONE,
            Self::Restart => table::RESTART,
            Self::PreVote => table::PRE_VOTE,
            Self::PreVoteReply => table::PRE_VOTE_REPLY,
            Self::InstallSnapshot => table::INSTALL_SNAPSHOT,
            Self::Read => table::READ,
            Self::ChangeMembers => table::CHANGE_MEMBERS,
        }
    }
}

/// The full name of a line, such as `append-entries.truncate`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LineId {
    /// The handler.
    pub handler: Handler,
    /// The id within it.
    pub id: &'static str,
}

impl LineId {
    /// Every line.
    pub fn all() -> impl Iterator<Item = Self> {
        Handler::ALL.into_iter().flat_map(|handler| {
            handler.lines(false).into_iter().map(move |line| Self { handler, id: line.id })
        })
    }

    /// The line with this name, in any case.
    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        let (handler, id) = name.trim().split_once('.')?;
        let handler = Handler::from_id(handler)?;
        let line =
            handler.lines(false).into_iter().find(|line| line.id.eq_ignore_ascii_case(id))?;
        Some(Self { handler, id: line.id })
    }
}

impl fmt::Display for LineId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.handler.id(), self.id)
    }
}
