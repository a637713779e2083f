//! Themes: settings and acts that matter for a group of rules.

use crate::faults::{Mix, Share};
use crate::random::action::Deed;
use crate::random::rng::Dice;
use raft::{Rule, RuleSet};
use sim::{Settings, Span, SpanRange};

/// A group of rules that matter under the same circumstances.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Theme {
    Elections,
    Disks,
    /// A replaced disk loses what was promised, whatever the rules. So this is no theme for others.
    LostDisks,
    Log,
    Snapshots,
    Sessions,
    Reads,
    Leases,
    Members,
}

impl Theme {
    const ALL: [Self; 8] = [
        Self::Elections,
        Self::Disks,
        Self::Log,
        Self::Snapshots,
        Self::Sessions,
        Self::Reads,
        Self::Leases,
        Self::Members,
    ];

    /// A theme of the rules that are off, or any theme.
    pub(crate) fn of(off: RuleSet, dice: &mut Dice) -> Self {
        let mut rules = Rule::ALL.iter().copied().filter(|rule| off.contains(*rule));
        let of_rule = rules.find_map(Self::of_rule).filter(|_| !dice.once_in(8));
        of_rule.or_else(|| dice.of(&Self::ALL)).unwrap_or(Self::Elections)
    }

    /// A theme for another program, which has elections and a log and nothing else.
    pub(crate) fn of_program(dice: &mut Dice) -> Self {
        dice.of(&[Self::Elections, Self::Disks, Self::Log]).unwrap_or(Self::Log)
    }

    fn of_rule(rule: Rule) -> Option<Self> {
        Some(match rule.id() {
            "pre-vote-is-no-vote" | "keeps-vote" | "up-to-date-log" => Self::Elections,
            "vote-on-disk" | "entries-on-disk" | "acknowledges" | "counts-itself" => Self::Disks,
            "lost-its-identity" => Self::LostDisks,
            "commits"
            | "current-term-only"
            | "has-entries"
            | "learns-commit"
            | "refusal-matches-nothing"
            | "steps-back"
            | "refusal-keeps-timer" => Self::Log,
            "compacted-matches" | "drops-log" | "keeps-suffix" | "snapshot-when-behind" => {
                Self::Snapshots
            }
            "repeats-response" | "unknown-session" | "snapshot-holds-sessions" => Self::Sessions,
            "confirms-leadership" | "counts-round" | "reads-after-own-commit" => Self::Reads,
            "lease-allows-for-drift" | "lease-ends-with-transfer" => Self::Leases,
            "both-majorities"
            | "changes-after-own-commit"
            | "leaves-itself-out"
            | "one-change-at-a-time"
            | "removed-leader-steps-down"
            | "rolls-back-configuration"
            | "stands-though-removed"
            | "votes-for-strangers" => Self::Members,
            _ => return None,
        })
    }

    /// A kind of act that matters here, or that shall happen often.
    pub(crate) fn deed(self, mix: Mix, dice: &mut Dice) -> Option<Deed> {
        let matters = |deed: Deed| {
            let mut faults = self.deeds().iter().map(|(deed, _)| deed.fault());
            faults.any(|fault| fault == deed.fault())
        };
        let is_often = |deed: Deed| deed.fault().is_some_and(|it| mix.share(it) == Share::Often);
        let others = Self::ALL.iter().flat_map(|theme| theme.deeds());
        let others = others.filter(|(deed, _)| is_often(*deed) && !matters(*deed));
        let deeds = self.deeds().iter().chain(others).map(|(deed, usual)| {
            (*deed, deed.fault().map_or(usize::from(*usual), |it| mix.share(it).of(*usual)))
        });
        let mut place = dice.below(deeds.clone().map(|(_, weight)| weight).sum());
        for (deed, weight) in deeds {
            match place.checked_sub(weight) {
                Some(rest) => place = rest,
                None => return Some(deed),
            }
        }
        None
    }

    /// True if the cluster may stop making progress without its rules.
    pub(crate) const fn can_get_stuck(self) -> bool {
        matches!(self, Self::Members | Self::Log | Self::Snapshots)
    }

    /// The acts that matter, with their weights.
    const fn deeds(self) -> &'static [(Deed, u8)] {
        match self {
            Self::Elections => &[
                (Deed::Timeout, 6),
                (Deed::Divide, 3),
                (Deed::Heal, 3),
                (Deed::Put, 3),
                (Deed::Message, 3),
            ],
            Self::Disks => &[
                (Deed::Crash, 5),
                (Deed::Restart, 6),
                (Deed::Timeout, 4),
                (Deed::Put, 3),
                (Deed::Disk, 1),
            ],
            Self::LostDisks => {
                &[(Deed::Crash, 5), (Deed::Restart, 6), (Deed::Put, 2), (Deed::Wipe, 4)]
            }
            Self::Log => &[
                (Deed::Timeout, 6),
                (Deed::Divide, 5),
                (Deed::Heal, 4),
                (Deed::Put, 4),
                (Deed::Message, 4),
            ],
            Self::Snapshots => &[
                (Deed::Put, 6),
                (Deed::Divide, 4),
                (Deed::Heal, 4),
                (Deed::Message, 5),
                (Deed::Crash, 1),
                (Deed::Restart, 2),
            ],
            Self::Sessions => &[
                (Deed::Append, 6),
                (Deed::Retry, 6),
                (Deed::Put, 3),
                (Deed::Timeout, 1),
                (Deed::Crash, 1),
                (Deed::Restart, 1),
            ],
            Self::Reads => &[
                (Deed::Read, 7),
                (Deed::Put, 5),
                (Deed::Divide, 4),
                (Deed::Timeout, 3),
                (Deed::SlowLink, 2),
                (Deed::Heal, 1),
            ],
            Self::Leases => &[
                (Deed::Lease, 6),
                (Deed::Put, 5),
                (Deed::Isolate, 4),
                (Deed::Transfer, 3),
                (Deed::Clock, 3),
                (Deed::Message, 2),
            ],
            Self::Members => &[
                (Deed::Members, 7),
                (Deed::Timeout, 6),
                (Deed::Divide, 5),
                (Deed::Heal, 3),
                (Deed::Put, 1),
                (Deed::Transfer, 1),
            ],
        }
    }

    /// Changes settings so that the rules of the theme have something to decide.
    pub(crate) fn set(self, settings: &mut Settings, dice: &mut Dice) {
        settings.servers = dice.of(&[2, 3, 3, 3, 4, 5, 5]).unwrap_or(3);
        match dice.below(4) {
            0 => settings.link.latency = SpanRange::ms(1, 5),
            1 => settings.link.latency = SpanRange::ms(5, 60),
            _ => {}
        }
        match self {
            Self::Elections => {
                settings.raft.pre_vote |= dice.once_in(2);
                if dice.once_in(2) {
                    // A candidate stays one for long, and may get votes late.
                    settings.election_timeout = SpanRange::ms(300, 2_000);
                }
            }
            Self::Disks => {
                settings.disk_sync = SpanRange::ms(20, 60);
                settings.raft.parallel_disk = dice.once_in(2);
            }
            Self::Log => {
                settings.link.in_order = !dice.once_in(2);
                settings.raft.eager_commit = dice.once_in(3);
                if dice.once_in(3) {
                    settings.disk_sync = SpanRange::ms(10, 40);
                }
                if dice.once_in(2) {
                    settings.raft.batch = 1;
                }
                if dice.once_in(3) {
                    settings.raft.window = 1;
                }
            }
            Self::Snapshots => {
                settings.raft.snapshot_every = 1 + dice.below(4) as u32;
                settings.raft.snapshot_tail = dice.below(2) as u32;
                if dice.once_in(4) {
                    settings.clients.sessions = 1;
                }
            }
            Self::Sessions => {
                settings.clients.sessions = dice.of(&[1, 1, 4]).unwrap_or(1);
                settings.link.in_order = !dice.once_in(3);
                if dice.once_in(2) {
                    settings.raft.snapshot_every = 1 + dice.below(3) as u32;
                }
            }
            Self::Reads | Self::LostDisks => {}
            Self::Leases => {
                settings.raft.stickiness = true;
                settings.raft.lease_reads = true;
                // As far apart as the clocks of its acts are; where a rule is off, what would fail
                // with it too is left out anyway.
                if settings.raft.off.is_empty() || dice.once_in(2) {
                    settings.raft.clock_drift_ppm = 1_000_000;
                }
                settings.link.latency = SpanRange::ms(1, 5);
            }
            Self::Members => {
                settings.raft.eager_commit = dice.once_in(3);
                settings.raft.stickiness = dice.once_in(3);
            }
        }
    }
}

/// Turns on mechanisms that a cluster may have whatever the theme is.
pub(crate) fn extend(settings: &mut Settings, dice: &mut Dice) {
    let raft = &mut settings.raft;
    raft.pre_vote |= dice.once_in(4);
    raft.check_quorum |= dice.once_in(4);
    raft.stickiness |= dice.once_in(4);
    raft.fast_backtracking &= !dice.once_in(4);
    if dice.once_in(4) {
        raft.catch_up_rounds = 1 + dice.below(10) as u32;
    }
    if dice.once_in(4) {
        raft.snapshot_chunk = 1 + dice.below(40) as u32;
    }
}

/// Short timeouts, so that a missing leader is noticed within seconds.
pub(crate) fn hurry(settings: &mut Settings) {
    settings.election_timeout = SpanRange::ms(50, 100);
    settings.heartbeat = Span::ms(20);
    settings.link.latency = SpanRange::ms(1, 3);
    settings.disk_sync = SpanRange { least: Span::ZERO, most: Span::ms(1) };
}
