//! Themes: settings and actions that matter for a group of rules.

use crate::faults::{Fault, FaultMix, Frequency};
use crate::random::action::ActionKind;
use crate::random::rng::Rng;
use raft::{Rule, RuleSet};
use sim::{Duration, DurationRange, Settings};

/// A group of rules that matter under the same circumstances.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Theme {
    Elections,
    Disks,
    /// A replaced disk breaks promises under any rules, so [`Theme::ALL`] leaves this theme out.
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
    pub(crate) fn of(off: RuleSet, rng: &mut Rng) -> Self {
        let mut rules = Rule::ALL.iter().copied().filter(|rule| off.contains(*rule));
        if let Some(theme) = rules.find_map(Self::of_rule)
            && !rng.once_in(8)
        {
            return theme;
        }
        rng.choose(&Self::ALL).unwrap_or(Self::Elections)
    }

    /// Draws a theme of elections and the log, which is all that a user server has.
    pub(crate) fn basic(rng: &mut Rng) -> Self {
        rng.choose(&[Self::Elections, Self::Disks, Self::Log]).unwrap_or(Self::Log)
    }

    /// The theme in which a rule matters; none if the search has no theme for it.
    pub(crate) fn of_rule(rule: Rule) -> Option<Self> {
        Some(match rule.id() {
            "pre-vote-is-no-vote"
            | "keeps-vote"
            | "up-to-date-log"
            | "one-vote-per-term"
            | "grants-vote"
            | "counts-vote"
            | "wins-election"
            | "reverts-to-follower"
            | "stale-response" => Self::Elections,
            "vote-on-disk" | "entries-on-disk" | "acknowledges" | "counts-itself" => Self::Disks,
            "lost-its-identity" => Self::LostDisks,
            "commits"
            | "current-term-only"
            | "has-entries"
            | "learns-commit"
            | "refusal-matches-nothing"
            | "steps-back"
            | "newer-term"
            | "stale-request"
            | "consistency-check"
            | "conflict-deleted"
            | "counts-acknowledgement"
            | "later-term-wins"
            | "refusal-keeps-timer" => Self::Log,
            "compacted-matches"
            | "drops-log"
            | "keeps-suffix"
            | "has-snapshot"
            | "snapshot-when-behind" => Self::Snapshots,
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

    /// Draws a kind of action by weight: one of this theme, or one that the mix wants often.
    pub(crate) fn action_kind(self, mix: FaultMix, rng: &mut Rng) -> Option<ActionKind> {
        let of_all_themes = Self::ALL.iter().flat_map(|theme| theme.action_kinds());
        let wanted_by_mix = of_all_themes.filter(|(kind, _)| {
            kind.fault()
                .is_some_and(|fault| mix.frequency(fault) == Frequency::Often && !self.has(fault))
        });

        let kinds = self.action_kinds().iter().chain(wanted_by_mix);
        let weighted = kinds.map(|&(kind, default_weight)| match kind.fault() {
            Some(fault) => (kind, mix.frequency(fault).of(default_weight)),
            None => (kind, usize::from(default_weight)),
        });

        let mut drawn = rng.below(weighted.clone().map(|(_, weight)| weight).sum());
        for (kind, weight) in weighted {
            if drawn < weight {
                return Some(kind);
            }
            drawn -= weight;
        }
        None
    }

    /// True if this theme has an action with this kind of fault.
    fn has(self, fault: Fault) -> bool {
        self.action_kinds().iter().any(|(kind, _)| kind.fault() == Some(fault))
    }

    /// True if the cluster may stop making progress without its rules.
    pub(crate) const fn can_get_stuck(self) -> bool {
        matches!(self, Self::Members | Self::Log | Self::Snapshots)
    }

    /// The actions that matter, with their weights.
    const fn action_kinds(self) -> &'static [(ActionKind, u8)] {
        match self {
            Self::Elections => &[
                (ActionKind::Timeout, 6),
                (ActionKind::Partition, 3),
                (ActionKind::Heal, 3),
                (ActionKind::Put, 3),
                (ActionKind::Message, 3),
            ],
            Self::Disks => &[
                (ActionKind::Crash, 5),
                (ActionKind::Restart, 6),
                (ActionKind::Timeout, 4),
                (ActionKind::Put, 3),
                (ActionKind::Disk, 1),
            ],
            Self::LostDisks => &[
                (ActionKind::Crash, 5),
                (ActionKind::Restart, 6),
                (ActionKind::Put, 2),
                (ActionKind::Wipe, 4),
            ],
            Self::Log => &[
                (ActionKind::Timeout, 6),
                (ActionKind::Partition, 5),
                (ActionKind::Heal, 4),
                (ActionKind::Put, 4),
                (ActionKind::Message, 4),
            ],
            Self::Snapshots => &[
                (ActionKind::Put, 6),
                (ActionKind::Partition, 4),
                (ActionKind::Heal, 4),
                (ActionKind::Message, 5),
                (ActionKind::Crash, 1),
                (ActionKind::Restart, 2),
            ],
            Self::Sessions => &[
                (ActionKind::Append, 6),
                (ActionKind::Retry, 6),
                (ActionKind::Put, 3),
                (ActionKind::Timeout, 1),
                (ActionKind::Crash, 1),
                (ActionKind::Restart, 1),
            ],
            Self::Reads => &[
                (ActionKind::Read, 7),
                (ActionKind::Put, 5),
                (ActionKind::Partition, 4),
                (ActionKind::Timeout, 3),
                (ActionKind::SlowLink, 2),
                (ActionKind::Heal, 1),
            ],
            Self::Leases => &[
                (ActionKind::Lease, 6),
                (ActionKind::Put, 5),
                (ActionKind::Isolate, 4),
                (ActionKind::Transfer, 3),
                (ActionKind::Clock, 3),
                (ActionKind::Message, 2),
            ],
            Self::Members => &[
                (ActionKind::Members, 7),
                (ActionKind::Timeout, 6),
                (ActionKind::Partition, 5),
                (ActionKind::Heal, 3),
                (ActionKind::Put, 1),
                (ActionKind::Transfer, 1),
            ],
        }
    }

    /// Changes settings so that the rules of the theme have something to decide.
    pub(crate) fn configure(self, settings: &mut Settings, rng: &mut Rng) {
        settings.servers = rng.choose(&[2, 3, 3, 3, 4, 5, 5]).unwrap_or(3);
        match rng.below(4) {
            0 => settings.link.latency = DurationRange::ms(1, 5),
            1 => settings.link.latency = DurationRange::ms(5, 60),
            _ => {}
        }

        match self {
            Self::Elections => {
                settings.raft.pre_vote |= rng.once_in(2);
                if rng.once_in(2) {
                    // A candidate stays one for long, and may get votes late.
                    settings.election_timeout = DurationRange::ms(300, 2_000);
                }
            }
            Self::Disks => {
                settings.disk_sync = DurationRange::ms(20, 60);
                settings.raft.parallel_disk = rng.once_in(2);
            }
            Self::Log => {
                settings.link.in_order = !rng.once_in(2);
                settings.raft.eager_commit = rng.once_in(3);
                if rng.once_in(3) {
                    settings.disk_sync = DurationRange::ms(10, 40);
                }
                if rng.once_in(2) {
                    settings.raft.batch = 1;
                }
                if rng.once_in(3) {
                    settings.raft.window = 1;
                }
            }
            Self::Snapshots => {
                settings.raft.snapshot_every = 1 + rng.below(4) as u32;
                settings.raft.snapshot_tail = rng.below(2) as u32;
                if rng.once_in(4) {
                    settings.clients.sessions = 1;
                }
            }
            Self::Sessions => {
                settings.clients.sessions = rng.choose(&[1, 1, 4]).unwrap_or(1);
                settings.link.in_order = !rng.once_in(3);
                if rng.once_in(2) {
                    settings.raft.snapshot_every = 1 + rng.below(3) as u32;
                }
            }
            Self::Reads | Self::LostDisks => {}
            Self::Leases => {
                settings.raft.stickiness = true;
                settings.raft.lease_reads = true;
                // Allow as much drift as the clock actions cause. With a disabled rule this is optional, because
                // runs that also fail with the rule are discarded.
                if settings.raft.off.is_empty() || rng.once_in(2) {
                    settings.raft.clock_drift_ppm = 1_000_000;
                }
                settings.link.latency = DurationRange::ms(1, 5);
            }
            Self::Members => {
                settings.raft.eager_commit = rng.once_in(3);
                settings.raft.stickiness = rng.once_in(3);
            }
        }
    }
}

/// Turns on mechanisms that a cluster may have whatever the theme is.
pub(crate) fn enable_extensions(settings: &mut Settings, rng: &mut Rng) {
    let raft = &mut settings.raft;
    raft.pre_vote |= rng.once_in(4);
    raft.check_quorum |= rng.once_in(4);
    raft.stickiness |= rng.once_in(4);
    raft.fast_backtracking &= !rng.once_in(4);
    if rng.once_in(4) {
        raft.catch_up_rounds = 1 + rng.below(10) as u32;
    }
    if rng.once_in(4) {
        raft.snapshot_chunk = 1 + rng.below(40) as u32;
    }
}

/// Short timeouts, so that a missing leader is noticed within seconds.
pub(crate) fn shorten_timeouts(settings: &mut Settings) {
    settings.election_timeout = DurationRange::ms(50, 100);
    settings.heartbeat = Duration::ms(20);
    settings.link.latency = DurationRange::ms(1, 3);
    settings.disk_sync = DurationRange { min: Duration::ZERO, max: Duration::ms(1) };
}
