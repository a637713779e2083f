//! The names of the shapes that have a meaning of their own.
//!
//! Invariant: each occurs in a run of `crates/scenario/corpus/marks` (`web/tests/pictures.test.mjs`).

/// Defines [`Mark`] from one row for each.
macro_rules! marks {
    ($($(#[$doc:meta])* $mark:ident = $name:literal,)*) => {
        /// The meaning of a shape. It has no effect on the shape's look.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Mark {
            $($(#[$doc])* $mark,)*
        }

        impl Mark {
            /// The class of its element on the page, and its `data-mark` in a picture.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$mark => $name,)*
                }
            }
        }
    };
}

marks! {
    /// The box of a role.
    RoleBox = "stand",
    /// A server in that box.
    Chip = "chip",
    /// The background of a transition's label.
    LabelBackground = "label-background",
    /// The arrow of the last transition.
    LastTransition = "last-transition",
    /// The server that took it, and the sentence with its cause.
    TransitionCause = "transition-cause",

    /// The links that work.
    Links = "links",
    /// The links that are cut in both directions.
    CutLinks = "cut-links",
    /// A link with another latency.
    SlowLink = "slow-link",
    /// A link that loses messages.
    LossyLink = "lossy-link",
    /// A link that duplicates messages.
    DuplicatingLink = "duplicating-link",
    /// A link that reorders messages.
    ReorderingLink = "reordering-link",
    /// A link with little bandwidth.
    NarrowLink = "narrow-link",
    /// A link that is cut in one direction.
    OneWayCut = "one-way-cut",
    /// The cross on a link that is cut in both directions.
    TwoWayCut = "two-way-cut",
    /// The faults that all links share, in words.
    NetworkFaults = "network-faults",
    /// The red ring around a server that is cut off, where no border shows that.
    CutOff = "cut-off",
    /// The settings of a link.
    LinkLabel = "link-settings",
    /// The border of a partition.
    Partition = "border",
    /// The border between separate clusters.
    ClusterBorder = "cluster-border",
    /// The box of a site.
    Site = "site",
    /// The word for a site that has failed as a whole.
    SiteFault = "site-fault",
    /// The line between two sites.
    SiteLink = "site-link",
    /// The same if no message passes.
    CutSiteLink = "cut-site-link",
    /// The round trip on that line.
    RoundTrip = "round-trip",
    /// A message in flight.
    Message = "message",
    /// The cross over a lost message.
    Lost = "lost",

    /// The circle on which a server's election timer runs.
    Track = "track",
    /// The share of the election timeout that has passed.
    Timer = "arc",
    /// The shape of its role.
    Body = "body",
    /// The inner square of a learner.
    LearnerOutline = "learner-outline",
    /// A server's name.
    Name = "name",
    /// Its term.
    Term = "of-term",
    /// The crown of a leader.
    Crown = "crown",
    /// The cross of a small server that is down.
    Cross = "cross",
    /// The pause sign of a frozen server.
    Frozen = "bars",
    /// The stop sign of a server that cannot start.
    Stopped = "stop",
    /// A vote that a candidate has.
    Vote = "vote",
    /// A vote that it lacks.
    MissingVote = "missing-vote",
    /// A line of text beside a server.
    Label = "label",
    /// Its membership in the halves of a joint configuration.
    Membership = "membership",
    /// The progress of a snapshot that it receives.
    Receiving = "receiving",
    /// The state of its disk.
    Disk = "disk-badge",
    /// The state of its clock.
    Clock = "clock-badge",
    /// The number of messages that wait for it.
    Inbox = "inbox-badge",
    /// The ring around the selected step towards a violation.
    ViolationRing = "concern",

    /// A time on the axis.
    Tick = "tick",
    /// The servers' bands.
    Bands = "bands",
    /// The parts of a band in one role and colour.
    Piece = "piece",
    /// The lines of messages.
    Flights = "flights",
    /// The crosses at the ends of lost messages.
    Losses = "crosses",
    /// The bands and messages of the compared run.
    OtherRun = "beside",
    /// The tint after the first difference between two runs.
    Divergence = "parted",
    /// The cover of everything after the current moment.
    Future = "veil",
    /// The handle of the playhead.
    Knob = "knob",
    /// The line below a marker.
    Guide = "guide",
    /// The marker of a client's request.
    Request = "request-marker",
    /// The marker of an election.
    Election = "election-marker",
    /// The marker of a fault.
    Fault = "fault-marker",
    /// The marker of the first difference between two runs.
    Difference = "difference-marker",
    /// The marker of a violation.
    Violation = "violation-marker",

    /// A cell of a log.
    Cell = "entry",
    /// A cell without an entry.
    Empty = "is-empty",
    /// A cell over the indexes that a snapshot replaced.
    Snapshot = "is-snapshot",
    /// An entry that its server knows to be committed.
    Committed = "is-committed",
    /// An entry that is not on disk yet.
    Unsynced = "is-writing",
    /// An entry with a configuration.
    Configuration = "is-configuration",
    /// An entry that conflicts with the leader's.
    Conflicting = "is-conflict",
    /// A cell that a request or a vote compares.
    Compared = "is-compared",
    /// The same if its server has refused.
    Rejected = "is-rejected",
    /// An entry that is corrupt on disk.
    Corrupt = "is-corrupt",
    /// An entry that a violation concerns.
    Involved = "is-concerned",
    /// An entry that shows nothing but its term.
    OnlyTerm = "is-only-term",
    /// The leader's `nextIndex` for a server.
    NextIndex = "next-index",
    /// Its `matchIndex`.
    MatchIndex = "match-index",
    /// A cell for several entries.
    Stack = "is-stack",
    /// The lane below a row.
    Lane = "log-lane",
    /// The tag below a compared cell.
    Comparison = "comparison-tag",
    /// The bar under arriving entries.
    Arriving = "arriving",
    /// A deleted command.
    Deleted = "deleted",
    /// The leader's count of an entry's copies.
    Copies = "copy-count",
    /// The tick of one such copy.
    CountedCopy = "counted-copy",
    /// The bracket below the leader's committed entries.
    CommittedRange = "committed-bracket",
}
