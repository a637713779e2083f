//! The reasons why an action cannot be done.

use crate::cluster::edit::Edit;
use crate::machine::command::{Command, Keys};
use crate::network::message::MessageId;
use crate::settings::setting::{OutOfBounds, Setting};
use raft::{Index, NodeId, RequestId, Timer};

/// The reason why an action cannot be done now. Nothing happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// The cluster has no such server.
    NoSuchServer(NodeId),
    /// The message is not in flight: it never existed, arrived, or was lost.
    NoSuchMessage(MessageId),
    /// The server is down.
    Down(NodeId),
    /// The server is up already.
    Up(NodeId),
    /// The server is frozen.
    Frozen(NodeId),
    /// The server is not frozen.
    NotFrozen(NodeId),
    /// The server does not run this timer: a leader has no election timeout, others no heartbeat.
    NoSuchTimer(NodeId, Timer),
    /// The disk has nothing to write.
    NothingToSync(NodeId),
    /// The server has applied nothing since its last snapshot.
    NothingToCompact(NodeId),
    /// The server is the leader already.
    AlreadyLeader(NodeId),
    /// The leader is transferring leadership already.
    AlreadyTransferring(NodeId),
    /// The leader accepts no new member, because its connection to this voter is down or new.
    Unhealthy(NodeId),
    /// The leader does not remove this voter, because too few others have been connected to it for long.
    NoQuorumWithout(NodeId),
    /// The cluster would have more than this number of learners.
    TooManyLearners(u32),
    /// The learner lacks too much of the log for a promotion.
    LearnerBehind(NodeId),
    /// Only Autopilot can make this server a voter.
    OnlyAutopilot(NodeId),
    /// The server is such a member already.
    SameMember(NodeId),
    /// The server is not a member.
    NoMember(NodeId),
    /// The cluster has exactly these members already.
    SameMembers,
    /// The change would leave no voter, or make a server both voter and learner.
    NotMembers,
    /// The network has no partition and no faulty link, so there is nothing to heal.
    NotPartitioned,
    /// A partition needs two groups at least, none empty, and no server in two of them.
    InvalidGroups,
    /// The network has this partition already.
    SamePartition,
    /// No link is named, or all of them are cut already.
    NothingToCut,
    /// None of the links is cut.
    NothingToRestore,
    /// The links have this value already.
    SameLinkSetting(&'static Setting),
    /// The setting is not one of the network's.
    NotLinkSetting(&'static Setting),
    /// No such message is in flight.
    NoneInFlight,
    /// The run has stopped at the limit of waiting messages.
    TooManyMessages,
    /// The link is cut, so no message arrives on it.
    LinkIsCut(NodeId, NodeId),
    /// The message is there, and waits for a server that is frozen.
    MessageHeld(MessageId),
    /// The disk is in this state already.
    SameDisk(NodeId),
    /// The server's disk has no such entry.
    NotOnDisk(NodeId, Index),
    /// The entry on the server's disk is corrupt.
    Corrupt(NodeId, Index),
    /// The server's clock has this rate already.
    SameRate(NodeId),
    /// A clock can run from a tenth to ten times as fast.
    NoSuchRate,
    /// Fewer than two servers wait for an election timeout.
    TooFewTimers,
    /// The random faults are on already, or none was named.
    SameRandomFaults,
    /// Random faults are off.
    NoRandomFaults,
    /// The duration is zero, or longer than an action may name.
    InvalidDuration,
    /// No server that is up believes that it leads.
    NoLeader,
    /// Paxos mode has no membership changes, snapshots or forced recoveries.
    NotInPaxos,
    /// The setting cannot change while the cluster runs.
    OnlyForANewRun(&'static Setting),
    /// The setting cannot be this.
    OutOfBounds(OutOfBounds),
    /// The setting has this value already.
    SameSetting(&'static Setting),
    /// The request does not exist.
    NoSuchRequest(RequestId),
    /// The request was answered, so there is nothing to retry.
    AlreadyAnswered(RequestId),
    /// The first request has been retried already, as the second.
    AlreadyRetried(RequestId, RequestId),
    /// The request was not made by a client itself.
    NotClientRequest(RequestId),
    /// The request is no watch, or its watch ended.
    NotWatching(RequestId),
    /// The client has sent so many requests since that it gave this one up.
    Abandoned(RequestId),
    /// Many keys cannot be set at once.
    MultipleKeys,
    /// The range begins before the first line, or ends before it begins.
    InvalidRange,
    /// The key or the value is longer than [`Command::MAX_BYTES`](crate::Command::MAX_BYTES), or the key
    /// is empty.
    BadCommand,
    /// A disk sync blocks the server, so it cannot be resumed.
    Blocked(NodeId),
    /// User servers have no forced recovery.
    UserServer,
    /// This edit is impossible.
    Edit(Edit, EditRefusal),
}

/// The reason why an edit is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EditRefusal {
    /// The run is in Paxos mode, or has user servers.
    OtherAlgorithm,
    /// No such message with the field is in flight.
    NoMessage,
    /// The target, or a server in the value, does not exist.
    NoServer(NodeId),
    /// The server is frozen.
    Frozen(NodeId),
    /// The server's role, or its being up or down, does not allow the field.
    WrongState(NodeId),
    /// The server's disk has unfinished writes.
    BusyDisk(NodeId),
    /// The server's disk is corrupt.
    CorruptDisk(NodeId, Index),
    /// The value lies beyond this limit, which the server's log sets.
    Limit(NodeId, u64),
    /// The field has the value already.
    Unchanged,
}

impl Refusal {
    /// The name in files and tables.
    #[must_use]
    pub const fn id(&self) -> &'static str {
        match self {
            Self::NoSuchServer(_) => "no-such-server",
            Self::NoSuchMessage(_) => "no-such-message",
            Self::Down(_) => "down",
            Self::Up(_) => "up",
            Self::Frozen(_) => "frozen",
            Self::NotFrozen(_) => "not-frozen",
            Self::NoSuchTimer(_, Timer::Election) => "no-election-timer",
            Self::NoSuchTimer(_, Timer::Heartbeat) => "no-heartbeat-timer",
            Self::NothingToSync(_) => "nothing-to-sync",
            Self::NothingToCompact(_) => "nothing-to-compact",
            Self::AlreadyLeader(_) => "leads",
            Self::AlreadyTransferring(_) => "hands-over",
            Self::Unhealthy(_) => "unhealthy",
            Self::NoQuorumWithout(_) => "no-quorum-without",
            Self::TooManyLearners(_) => "too-many-learners",
            Self::LearnerBehind(_) => "learner-behind",
            Self::OnlyAutopilot(_) => "only-autopilot",
            Self::SameMember(_) => "same-member",
            Self::NoMember(_) => "no-member",
            Self::SameMembers => "same-members",
            Self::NotMembers => "not-members",
            Self::NotPartitioned => "not-partitioned",
            Self::InvalidGroups => "not-groups",
            Self::SamePartition => "same-partition",
            Self::NothingToCut => "nothing-to-cut",
            Self::NothingToRestore => "nothing-to-mend",
            Self::SameLinkSetting(_) => "same-dial",
            Self::NotLinkSetting(_) => "not-a-dial",
            Self::NoneInFlight => "none-on-their-way",
            Self::TooManyMessages => "too-many-messages",
            Self::LinkIsCut(..) => "way-is-cut",
            Self::MessageHeld(_) => "waits",
            Self::SameDisk(_) => "same-disk",
            Self::NotOnDisk(..) => "not-on-disk",
            Self::Corrupt(..) => "corrupt",
            Self::SameRate(_) => "same-rate",
            Self::NoSuchRate => "no-such-rate",
            Self::TooFewTimers => "too-few-timers",
            Self::InvalidDuration => "no-such-span",
            Self::SameRandomFaults => "same-trouble",
            Self::NoRandomFaults => "no-trouble",
            Self::NoLeader => "no-leader",
            Self::NotInPaxos => "not-in-paxos",
            Self::OnlyForANewRun(_) => "only-for-a-new-run",
            Self::OutOfBounds(_) => "out-of-bounds",
            Self::SameSetting(_) => "same-setting",
            Self::NoSuchRequest(_) => "no-such-request",
            Self::AlreadyAnswered(_) => "answered",
            Self::AlreadyRetried(..) => "asked-again",
            Self::NotClientRequest(_) => "not-a-clients",
            Self::NotWatching(_) => "does-not-watch",
            Self::Abandoned(_) => "given-up",
            Self::MultipleKeys => "many-keys",
            Self::InvalidRange => "no-range",
            Self::BadCommand => "bad-command",
            Self::Blocked(_) => "blocked",
            Self::UserServer => "user-server",
            Self::Edit(..) => "edit",
        }
    }
}

impl Command {
    /// The reason why a client cannot ask for this command, if there is one.
    #[must_use]
    pub fn refusal(&self) -> Option<Refusal> {
        let (_, arguments) = self.parts();
        let has_valid_arguments = arguments.into_iter().flatten().all(Self::is_valid_text);
        if !has_valid_arguments {
            return Some(Refusal::BadCommand);
        }

        match self {
            Self::Put { key, .. } | Self::Append { key, .. } | Self::CompareAndSet { key, .. } => {
                match Keys::of(key) {
                    Keys::One(_) => None,
                    Keys::Prefix(_) => Some(Refusal::MultipleKeys),
                }
            }
            Self::Query { first, last } => {
                let is_range = *first > Index::ZERO && first <= last;
                if is_range { None } else { Some(Refusal::InvalidRange) }
            }
            Self::Get { .. } | Self::Delete { .. } | Self::Push { .. } => None,
        }
    }
}
