//! The events that explain an outage. A pattern sets one with `{event=NAME}`.

/// An event in a log line, other than a change of role, term or vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Symptom {
    /// The server's log or snapshot is damaged or incomplete.
    Corrupt,
    /// The server ran out of storage space.
    NoSpace,
    /// The leader stepped down because it could not reach a majority.
    LostQuorum,
    /// The peer, or the sender of a request, has another cluster ID.
    WrongCluster,
    /// The server is not a voter in its own configuration.
    NotMember,
    /// The leader handed over its leadership.
    Transfer,
    /// The server shut down.
    Stop,
    /// The server received a vote request with a higher term from the peer.
    HigherVote,
    /// The server received another message with a higher term from the peer.
    HigherTerm,
    /// The server could not reach the peer.
    Unreachable,
    /// The peer answered a request of the server with an error.
    ErrorResponse,
    /// The server ignored the peer, which still acts as the leader of an older term.
    StaleLeader,
    /// The server could not send its snapshot to the peer.
    SnapshotFailed,
    /// The server asked the peer for its vote.
    VoteRequested,
    /// Too few servers answered the server's vote requests.
    FewAnswers,
    /// The server rejected the peer as a candidate, because the peer's log is behind.
    RejectedLog,
    /// The server rejected the peer as a candidate, because it has already voted.
    RejectedVoted,
    /// The server rejected the peer as a candidate, because it still has a leader.
    RejectedLeader,
    /// The server rejected the peer as a candidate, because the peer is not a voter.
    RejectedMember,
    /// The server rejected the peer as a candidate, for a reason that the line does not state.
    Rejected,
    /// The peer, or else a majority, denied the server its vote, because it still has a leader.
    DeniedLeader,
    /// The peer denied the server its vote, because the server's log is behind.
    DeniedLog,
    /// The peer denied the server its vote.
    Denied,
    /// The server's disk or its heartbeats were slow.
    Slow,
    /// The server was slow to process the messages of its peers.
    Stalled,
    /// The server's clock differs too much from the peer's.
    ClockSkew,
    /// The server rejected an incoming connection.
    RejectedConnection,
    /// The server says that it sees no majority.
    NoQuorum,
    /// The server is no longer the leader. The line may come some time after the change.
    LostLeadership,
    /// The server stopped hearing from its leader.
    LostLeader,
    /// The server did not get enough votes, whether they were refused or not answered.
    ElectionLost,
    /// The server's election ended without a winner.
    ElectionTimeout,
    /// A request on the server timed out.
    RequestTimeout,
    /// The leader waits for the peer to catch up, before a membership change gives that a vote.
    AwaitsPeer,
    /// The leader refused a membership change, because another one is in progress.
    ChangeRefused,
    /// The server started without knowing any voter, as a new observer also does.
    NoVoters,
    /// The peer answered a vote request.
    Answered,
    /// The server reached the peer again.
    Reachable,
    /// The server started.
    Start,
    /// The group was deleted. A later one of the same name is a new cluster.
    Deleted,
    /// Like [`Self::Unreachable`], for a product that says so only once, and reports the peer's return.
    Disconnected,
    /// The server announced a leader, perhaps by a name that no other line uses.
    NewLeader,
    /// The server gave up its leadership, so it was the leader until this line.
    Resigned,
}

impl Symptom {
    /// All symptoms with their names. The order is their [rank](Self::rank): the first explains an outage best.
    pub const ALL: [(Self, &str); 43] = [
        (Self::Corrupt, "corrupt"),
        (Self::NoSpace, "no-space"),
        (Self::LostQuorum, "lost-quorum"),
        (Self::WrongCluster, "wrong-cluster"),
        (Self::NotMember, "not-member"),
        (Self::Transfer, "transfer"),
        (Self::Stop, "stop"),
        (Self::HigherVote, "higher-vote"),
        (Self::HigherTerm, "higher-term"),
        (Self::Unreachable, "unreachable"),
        (Self::ErrorResponse, "error-response"),
        (Self::StaleLeader, "stale-leader"),
        (Self::SnapshotFailed, "snapshot-failed"),
        (Self::VoteRequested, "asked"),
        (Self::FewAnswers, "few-answers"),
        (Self::RejectedLog, "rejected-log"),
        (Self::RejectedVoted, "rejected-voted"),
        (Self::RejectedLeader, "rejected-leader"),
        (Self::RejectedMember, "rejected-member"),
        (Self::Rejected, "rejected"),
        (Self::DeniedLeader, "denied-leader"),
        (Self::DeniedLog, "denied-log"),
        (Self::Denied, "denied"),
        (Self::Slow, "slow"),
        (Self::Stalled, "stalled"),
        (Self::ClockSkew, "clock-skew"),
        (Self::RejectedConnection, "rejected-connection"),
        (Self::NoQuorum, "no-quorum"),
        (Self::LostLeadership, "lost-leadership"),
        (Self::LostLeader, "lost-leader"),
        (Self::ElectionLost, "election-lost"),
        (Self::ElectionTimeout, "election-timeout"),
        (Self::RequestTimeout, "request-timeout"),
        (Self::AwaitsPeer, "awaits-peer"),
        (Self::ChangeRefused, "change-refused"),
        (Self::NoVoters, "no-voters"),
        (Self::Answered, "answered"),
        (Self::Reachable, "reachable"),
        (Self::Start, "start"),
        (Self::Deleted, "deleted"),
        (Self::Disconnected, "disconnected"),
        (Self::NewLeader, "new-leader"),
        (Self::Resigned, "resigned"),
    ];

    pub(crate) fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().find(|(_, known)| *known == name).map(|(symptom, _)| *symptom)
    }

    /// True if the server's request for a vote was denied.
    #[must_use]
    pub(crate) const fn is_denial(self) -> bool {
        matches!(self, Self::DeniedLeader | Self::DeniedLog | Self::Denied)
    }

    /// The position in [`Self::ALL`]. A lower one explains more.
    #[must_use]
    pub fn rank(self) -> usize {
        Self::ALL.iter().position(|(symptom, _)| *symptom == self).unwrap_or(usize::MAX)
    }

    /// True if the line itself states why its server cannot lead or vote.
    pub(crate) const fn is_fault(self) -> bool {
        matches!(
            self,
            Self::Corrupt | Self::NoSpace | Self::LostQuorum | Self::WrongCluster | Self::NotMember
        )
    }

    /// True if it describes a condition that continues, and not the event that ended a leadership.
    pub(crate) const fn is_condition(self) -> bool {
        self.is_about_vote()
            || matches!(
                self,
                Self::Unreachable
                    | Self::ErrorResponse
                    | Self::StaleLeader
                    | Self::SnapshotFailed
                    | Self::Slow
                    | Self::Stalled
                    | Self::ClockSkew
                    | Self::RejectedConnection
                    | Self::NoQuorum
            )
    }

    /// True if it only ends other symptoms, or changes how its line is read.
    pub(crate) const fn is_marker(self) -> bool {
        matches!(
            self,
            Self::Reachable
                | Self::Start
                | Self::Deleted
                | Self::Disconnected
                | Self::NewLeader
                | Self::Resigned
        )
    }

    /// True if a vote was refused or not answered.
    pub(crate) const fn is_about_vote(self) -> bool {
        self.is_rejection()
            || self.is_denial()
            || matches!(self, Self::VoteRequested | Self::FewAnswers)
    }

    /// True if the server refused to vote for the peer.
    #[must_use]
    pub(crate) const fn is_rejection(self) -> bool {
        matches!(
            self,
            Self::RejectedLog
                | Self::RejectedVoted
                | Self::RejectedLeader
                | Self::RejectedMember
                | Self::Rejected
        )
    }

    /// True if the peer answered the server's request for a vote.
    #[must_use]
    pub(crate) const fn is_answer(self) -> bool {
        self.is_denial() || matches!(self, Self::Answered)
    }

    /// True if a vote was refused because the voter still has a leader. That leader may be dead.
    pub(crate) const fn shows_leader(self) -> bool {
        matches!(self, Self::RejectedLeader | Self::DeniedLeader)
    }

    /// The name in patterns.
    #[must_use]
    pub fn id(self) -> &'static str {
        Self::ALL.iter().find(|(symptom, _)| *symptom == self).map_or("", |(_, name)| name)
    }
}

/// The way in which a process ended, as its system reports it. A later one tells more.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Exit {
    /// Its program started again on its host. No line shows whether the old process still runs.
    Inferred,
    /// Its host was rebooted.
    Reboot,
    /// The process was stopped, or exited without an error.
    Clean,
    /// The process crashed, or exited with an error.
    Failed,
    /// A signal killed it.
    Killed,
    /// The process was killed because memory ran out.
    OutOfMemory,
}

impl Exit {
    /// The name in JSON.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Inferred => "presumed",
            Self::Reboot => "reboot",
            Self::Clean => "clean",
            Self::Failed => "failed",
            Self::Killed => "killed",
            Self::OutOfMemory => "out-of-memory",
        }
    }
}

/// The error that a line gives for a failed connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConnectionError {
    /// The TLS handshake failed, or a certificate is not valid.
    Tls,
    /// The host name did not resolve.
    Dns,
    /// The connection was refused.
    Refused,
    /// There was no route to the host.
    NoRoute,
    /// The sender had no route to the host's network.
    NetworkUnreachable,
    /// The attempt timed out.
    Timeout,
}

impl ConnectionError {
    /// The messages of Go, Java, Rust and the C library. The first match counts.
    const MESSAGES: [(&str, Self); 22] = [
        ("x509: ", Self::Tls),
        ("tls: ", Self::Tls),
        ("bad certificate", Self::Tls),
        ("SSLHandshake", Self::Tls),
        ("certificate verify failed", Self::Tls),
        ("no such host", Self::Dns),
        ("UnknownHost", Self::Dns),
        ("Host not found", Self::Dns),
        ("Name or service not known", Self::Dns),
        (": lookup ", Self::Dns),
        ("onnection refused", Self::Refused),
        ("ECONNREFUSED", Self::Refused),
        ("actively refused", Self::Refused),
        ("o route to host", Self::NoRoute),
        ("etwork is unreachable", Self::NetworkUnreachable),
        ("i/o timeout", Self::Timeout),
        ("onnection timed out", Self::Timeout),
        ("deadline exceeded", Self::Timeout),
        ("request_timeout", Self::Timeout),
        ("Reached timeout", Self::Timeout),
        ("appendEntries Timeout", Self::Timeout),
        ("connection setup timeout", Self::Timeout),
    ];

    /// The error in a line with this symptom.
    pub(crate) fn of(symptom: Symptom, line: &str) -> Option<Self> {
        let symptoms = [Symptom::Unreachable, Symptom::Disconnected, Symptom::RejectedConnection];
        if !symptoms.contains(&symptom) {
            return None;
        }
        Self::MESSAGES.iter().find(|(text, _)| line.contains(text)).map(|(_, error)| *error)
    }

    /// The name in JSON.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Tls => "tls",
            Self::Dns => "dns",
            Self::Refused => "refused",
            Self::NoRoute => "no-route",
            Self::NetworkUnreachable => "network-unreachable",
            Self::Timeout => "timeout",
        }
    }
}
