//! A setting is a row: its number in links, its name in scenarios, its bounds. Text, links, the page
//! and the documents are written once per kind of value, and walk the rows.

use crate::settings::sites::Sites;
use crate::settings::values::Settings;
use crate::time::{Duration, DurationRange};
use alloc::string::String;
use core::fmt;
use raft::{NodeId, NodeSet, RuleSet, StableHash};

/// One setting.
#[derive(Clone, Copy, Debug)]
pub struct Setting {
    /// The number in links, from 1 to 60. Not 31, which announces a longer number. It never
    /// changes.
    pub number: u8,
    /// The words that begin its line in a scenario.
    pub name: &'static str,
    /// The subject.
    pub section: Section,
    /// The time at which it can be changed.
    pub mutability: Mutability,
    /// The allowed values.
    pub bounds: Bounds,
    /// The value in a scenario that does not name the setting. Links omit it too, so a change needs an exception in
    /// their codec.
    pub default: SettingValue,
    get: fn(&Settings) -> SettingValue,
    set: fn(&mut Settings, SettingValue) -> bool,
}

/// A part of the world that settings are about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Section {
    /// The members.
    Cluster,
    /// Timeouts and intervals.
    Timing,
    /// The network.
    Network,
    /// The disks.
    Disk,
    /// Replication of entries.
    Log,
    /// The mechanisms of the thesis, each of which can be on.
    Mechanisms,
    /// Clients.
    Clients,
    /// The sentences that a server keeps to.
    Rules,
}

impl Section {
    /// The name in files and tables.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Cluster => "cluster",
            Self::Timing => "timing",
            Self::Network => "network",
            Self::Disk => "disk",
            Self::Log => "log",
            Self::Mechanisms => "mechanisms",
            Self::Clients => "clients",
            Self::Rules => "rules",
        }
    }
}

/// The time at which a setting can be changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mutability {
    /// Also while the cluster runs, as an action.
    Live,
    /// Only for a new run.
    NewRun,
}

/// The type of a setting's value, and its limits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bounds {
    /// A number from the first to the second.
    Number(u32, u32),
    /// A share, from none to all.
    Fraction,
    /// A time from the first to the second.
    Duration(Duration, Duration),
    /// A time drawn from a range, its least from the first on, its most up to the second.
    Range(Duration, Duration),
    /// On or off.
    Switch,
    /// Rules that can be off.
    Rules,
}

/// The value of a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SettingValue {
    /// See [`Bounds::Number`].
    Number(u32),
    /// See [`Bounds::Fraction`]; in millionths.
    Fraction(u32),
    /// See [`Bounds::Duration`].
    Duration(Duration),
    /// See [`Bounds::Range`].
    Range(DurationRange),
    /// See [`Bounds::Switch`].
    Switch(bool),
    /// See [`Bounds::Rules`].
    Rules(RuleSet),
}

/// A value outside the limits of its setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OutOfBounds {
    /// The setting, by its name in scenarios.
    pub setting: &'static str,
    /// The allowed values.
    pub bounds: Bounds,
}

/// The longest time that a setting may name: an hour.
const MAX_DURATION: Duration = Duration(3_600_000_000);
/// A heartbeat or an election timeout of nothing would stop the world's clock.
const MIN_DURATION: Duration = Duration(100);
/// The most entries that a message or the window may hold.
const MAX_ENTRIES: u32 = 65_536;
const MAX_BYTES: u32 = 1 << 30;

/// Writes down every setting once.
macro_rules! settings {
    ($($number:literal $name:literal $section:ident $change:ident
        $kind:ident $(($($bound:expr),+))? = $default:expr => $($field:ident).+;)+) => {
        &[$(Setting {
            number: $number,
            name: $name,
            section: Section::$section,
            mutability: Mutability::$change,
            bounds: Bounds::$kind $(($($bound),+))?,
            default: SettingValue::$kind($default),
            get: |settings| SettingValue::$kind(settings.$($field).+.into()),
            set: |settings, value| match value {
                SettingValue::$kind(value) => match value.try_into() {
                    Ok(value) => {
                        settings.$($field).+ = value;
                        true
                    }
                    Err(_) => false,
                },
                _ => false,
            },
        }),+]
    };
}

impl Setting {
    /// The most servers a cluster may have.
    pub const MAX_SERVERS: u8 = 25;

    /// The setting that lists the disabled rules.
    #[must_use]
    #[allow(clippy::missing_panics_doc, reason = "the table has that row")]
    pub fn rules() -> &'static Self {
        Self::ALL.iter().find(|row| row.bounds == Bounds::Rules).expect("a row for the rules")
    }

    /// The server that would join a cluster of these next; none if there are as many as can be.
    #[must_use]
    pub fn next_server(servers: NodeSet) -> Option<NodeId> {
        let next = servers.len() as u8 + 1;
        if next <= Self::MAX_SERVERS { NodeId::new(next) } else { None }
    }

    /// All of them, in the order in which they are listed.
    #[allow(
        unreachable_patterns,
        clippy::wildcard_enum_match_arm,
        clippy::infallible_try_from,
        reason = "a row takes its own kind of value and no other"
    )]
    pub const ALL: &'static [Self] = settings! {
        1 "servers" Cluster NewRun Number(1, Self::MAX_SERVERS as u32) = 5 => servers;
        2 "election timeout" Timing Live Range(MIN_DURATION, MAX_DURATION) = DurationRange::ms(150, 300)
            => election_timeout;
        3 "heartbeat" Timing Live Duration(MIN_DURATION, MAX_DURATION) = Duration::ms(50) => heartbeat;
        39 "manual" Timing Live Switch = false => manual;
        4 "network latency" Network Live Range(Duration::ZERO, MAX_DURATION) = DurationRange::ms(10, 20)
            => link.latency;
        18 "network tail" Network Live Fraction = 0 => link.tail_ppm;
        19 "network tail-length" Network Live Duration(Duration::ZERO, MAX_DURATION) = Duration::ms(200)
            => link.tail;
        5 "network loss" Network Live Fraction = 0 => link.loss_ppm;
        20 "network twice" Network Live Fraction = 0 => link.duplicate_ppm;
        15 "network in-order" Network Live Switch = true => link.in_order;
        21 "network overtaken" Network Live Fraction = 0 => link.reorder_ppm;
        22 "network bandwidth" Network Live Number(0, MAX_BYTES) = 0 => link.bandwidth;
        6 "disk sync" Disk Live Range(Duration::ZERO, MAX_DURATION) = DurationRange::ms(1, 3) => disk_sync;
        44 "disk tail" Disk Live Fraction = 0 => disk_tail_ppm;
        45 "disk tail-length" Disk Live Duration(Duration::ZERO, MAX_DURATION) = Duration::ms(200) => disk_tail;
        46 "disk blocking" Disk Live Switch = false => disk_blocking;
        33 "disk group-wait" Disk Live Duration(Duration::ZERO, MAX_DURATION) = Duration::ZERO => group_wait;
        7 "raft fast-backtracking" Log Live Switch = true => raft.fast_backtracking;
        40 "raft leader-noop" Log Live Switch = true => raft.leader_noop;
        8 "raft eager-commit" Log Live Switch = false => raft.eager_commit;
        9 "raft batch" Log Live Number(1, MAX_ENTRIES) = 64 => raft.batch;
        16 "raft batch-bytes" Log Live Number(1, MAX_BYTES) = 1 << 20 => raft.batch_bytes;
        34 "raft batch-wait" Log Live Duration(Duration::ZERO, MAX_DURATION) = Duration::ZERO => batch_wait;
        35 "raft parallel-disk" Log Live Switch = true => raft.parallel_disk;
        10 "raft window" Log Live Number(1, MAX_ENTRIES) = 256 => raft.window;
        17 "raft uncommitted-bytes" Log Live Number(1, MAX_BYTES) = 1 << 26
            => raft.uncommitted_bytes;
        23 "raft snapshot-every" Log Live Number(0, MAX_ENTRIES) = 0 => raft.snapshot_every;
        24 "raft snapshot-tail" Log Live Number(0, MAX_ENTRIES) = 0 => raft.snapshot_tail;
        25 "raft snapshot-chunk" Log Live Number(1, MAX_BYTES) = 16_384 => raft.snapshot_chunk;
        11 "raft pre-vote" Mechanisms Live Switch = false => raft.pre_vote;
        12 "raft check-quorum" Mechanisms Live Switch = false => raft.check_quorum;
        13 "raft stickiness" Mechanisms Live Switch = false => raft.stickiness;
        47 "raft polling" Mechanisms Live Switch = false => raft.variants.polling;
        48 "raft fast-step-down" Mechanisms Live Switch = false => raft.variants.fast_step_down;
        49 "raft back-off" Mechanisms Live Switch = false => raft.variants.back_off;
        50 "raft slow-start" Mechanisms Live Switch = false => slow_start;
        51 "raft transfer-delay" Mechanisms Live Duration(Duration::ZERO, MAX_DURATION) = Duration::ZERO
            => transfer_delay;
        52 "raft strict-reconfig" Mechanisms Live Switch = false => strict_reconfig;
        53 "raft strict-removal" Mechanisms Live Switch = false => strict_removal;
        56 "raft strict-promotion" Mechanisms Live Switch = false => strict_promotion;
        54 "raft max-learners" Mechanisms Live Number(0, 1_000) = 0 => max_learners;
        55 "raft autopilot" Mechanisms Live Switch = false => autopilot;
        26 "raft lease-reads" Mechanisms Live Switch = false => raft.lease_reads;
        27 "raft clock-drift" Mechanisms Live Fraction = 10_000 => raft.clock_drift_ppm;
        28 "raft catch-up-rounds" Mechanisms Live Number(0, 1_000) = 0 => raft.catch_up_rounds;
        41 "raft early-step-down" Mechanisms Live Switch = false => raft.variants.early_step_down;
        42 "raft ignore-stale" Mechanisms Live Switch = false => raft.variants.ignore_stale;
        43 "raft early-vote" Mechanisms Live Switch = false => raft.variants.early_vote;
        29 "client sessions" Clients Live Number(0, 1_000) = 0 => clients.sessions;
        30 "client timeout" Clients Live Duration(Duration::ZERO, MAX_DURATION) = Duration::ZERO => clients.timeout;
        32 "client retries" Clients Live Number(0, 1_000) = 0 => clients.retries;
        37 "raft repair-losses" Mechanisms NewRun Switch = false => repairs_losses;
        36 "raft paxos" Mechanisms NewRun Switch = false => raft.paxos;
        38 "revision" Mechanisms NewRun Number(0, Settings::REVISION) = Settings::REVISION
            => revision;
        14 "rules off" Rules Live Rules = RuleSet::NONE => raft.off;
    };

    /// The name in files and tables: `election-timeout`.
    #[must_use]
    pub fn id(&self) -> String {
        self.name.replace(' ', "-")
    }

    /// The settings whose values a text gets from later releases: the revision, and those that profiles have gained.
    pub fn corrections() -> impl Iterator<Item = &'static Self> {
        const NAMES: [&str; 5] = [
            "revision",
            "raft strict-removal",
            "raft strict-promotion",
            "raft max-learners",
            "raft autopilot",
        ];
        Self::ALL.iter().filter(|setting| NAMES.contains(&setting.name))
    }

    /// The setting of this number.
    #[must_use]
    pub fn by_number(number: u64) -> Option<&'static Self> {
        Self::ALL.iter().find(|setting| u64::from(setting.number) == number)
    }

    /// The value in `settings`.
    #[must_use]
    pub fn get(&self, settings: &Settings) -> SettingValue {
        (self.get)(settings)
    }

    /// Changes the setting. False if the value, which then changes nothing, is of another type or too large for
    /// its field.
    pub fn set(&self, settings: &mut Settings, value: SettingValue) -> bool {
        (self.set)(settings, value)
    }

    /// True if the value is that of a scenario that does not name the setting.
    #[must_use]
    pub fn is_default(&self, settings: &Settings) -> bool {
        self.get(settings) == self.default_value(settings)
    }

    /// That value. With sites, the latency is that within a site.
    #[must_use]
    pub fn default_value(&self, settings: &Settings) -> SettingValue {
        if !settings.sites.is_empty() && self.name == "network latency" {
            return SettingValue::Range(Sites::LOCAL_LATENCY);
        }
        self.default
    }

    /// True if a value of a link or a disk differs from the default, other than by being faster.
    #[must_use]
    pub fn is_worse(&self, value: SettingValue) -> bool {
        if let (SettingValue::Range(range), SettingValue::Range(default)) = (value, self.default) {
            return range.max > default.max;
        }
        value != self.default
    }

    /// Checks a value against the limits.
    ///
    /// # Errors
    /// What it may be, if not.
    pub fn check(&self, value: SettingValue) -> Result<(), OutOfBounds> {
        let Self { name, bounds, .. } = *self;
        if bounds.contains(value) { Ok(()) } else { Err(OutOfBounds { setting: name, bounds }) }
    }
}

impl Settings {
    /// The first setting that is out of its bounds.
    ///
    /// # Errors
    /// Names the setting and what it may be.
    pub fn check(&self) -> Result<(), OutOfBounds> {
        Setting::ALL.iter().try_for_each(|setting| setting.check(setting.get(self)))
    }
}

/// Two rows are the same if they have the same number.
impl PartialEq for Setting {
    fn eq(&self, other: &Self) -> bool {
        self.number == other.number
    }
}

impl Eq for Setting {}

impl Bounds {
    fn contains(self, value: SettingValue) -> bool {
        match (self, value) {
            (Self::Number(min, max), SettingValue::Number(number)) => (min..=max).contains(&number),
            (Self::Fraction, SettingValue::Fraction(ppm)) => ppm <= 1_000_000,
            (Self::Duration(min, max), SettingValue::Duration(duration)) => {
                (min..=max).contains(&duration)
            }
            (Self::Range(min, max), SettingValue::Range(range)) => {
                min <= range.min && range.min <= range.max && range.max <= max
            }
            (Self::Switch, SettingValue::Switch(_)) => true,
            (Self::Rules, SettingValue::Rules(rules)) => rules.iter().all(raft::Rule::can_be_off),
            (
                Self::Number(..)
                | Self::Fraction
                | Self::Duration(..)
                | Self::Range(..)
                | Self::Switch
                | Self::Rules,
                _,
            ) => false,
        }
    }
}

/// `a number from 1 to 25`.
impl fmt::Display for Bounds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Number(min, max) => write!(f, "a number from {min} to {max}"),
            Self::Fraction => f.write_str("a percentage from 0% to 100%"),
            Self::Duration(min, max) => write!(f, "a time from {min} to {max}"),
            Self::Range(Duration::ZERO, max) => {
                write!(f, "a range of at most {max}, shortest first")
            }
            Self::Range(min, max) => {
                write!(f, "a range from {min} to {max}, shortest first")
            }
            Self::Switch => f.write_str("on or off"),
            Self::Rules => f.write_str("rules that can be disabled"),
        }
    }
}

impl fmt::Display for OutOfBounds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: expected {}", self.setting, self.bounds)
    }
}

impl core::error::Error for OutOfBounds {}

impl StableHash for SettingValue {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        match self {
            Self::Number(number) => (0_u8, *number).words(sink),
            Self::Fraction(ppm) => (1_u8, *ppm).words(sink),
            Self::Duration(duration) => (2_u8, duration.0).words(sink),
            Self::Range(range) => (3_u8, (range.min.0, range.max.0)).words(sink),
            Self::Switch(on) => (4_u8, *on).words(sink),
            Self::Rules(rules) => {
                5_u8.words(sink);
                for rule in rules.iter() {
                    rule.words(sink);
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::settings::link::Link;
    use crate::settings::values::ClientSettings;
    use raft::Config;

    /// Taken apart, so that a field without a row is a compile error. Who votes and the least
    /// election timeout follow from other fields.
    #[test]
    fn every_field_has_a_row() {
        let Settings {
            servers: _,
            election_timeout: _,
            heartbeat: _,
            link:
                Link {
                    latency: _,
                    tail_ppm: _,
                    tail: _,
                    loss_ppm: _,
                    duplicate_ppm: _,
                    in_order: _,
                    reorder_ppm: _,
                    bandwidth: _,
                },
            disk_sync: _,
            disk_tail_ppm: _,
            disk_tail: _,
            disk_blocking: _,
            group_wait: _,
            batch_wait: _,
            clients: ClientSettings { sessions: _, timeout: _, retries: _ },
            sites: _,
            slow_start: _,
            transfer_delay: _,
            strict_reconfig: _,
            strict_removal: _,
            strict_promotion: _,
            max_learners: _,
            autopilot: _,
            repairs_losses: _,
            revision: _,
            manual: _,
            start: _,
            user_servers: _,
            raft:
                Config {
                    fast_backtracking: _,
                    eager_commit: _,
                    batch: _,
                    batch_bytes: _,
                    uncommitted_bytes: _,
                    parallel_disk: _,
                    window: _,
                    paxos: _,
                    pre_vote: _,
                    check_quorum: _,
                    stickiness: _,
                    off: _,
                    voters: _,
                    election_timeout: _,
                    snapshot_every: _,
                    snapshot_tail: _,
                    snapshot_chunk: _,
                    lease_reads: _,
                    clock_drift_ppm: _,
                    catch_up_rounds: _,
                    leader_noop: _,
                    variants:
                        raft::Variants {
                            early_step_down: _,
                            ignore_stale: _,
                            early_vote: _,
                            polling: _,
                            fast_step_down: _,
                            back_off: _,
                            transfer_delay: _,
                            orders_votes: _,
                        },
                },
        } = Settings::default();
        assert_eq!(Setting::ALL.len(), 55, "thirty-two of the world and twenty-three of Raft");
    }

    #[test]
    fn each_row_changes_a_field_of_its_own_and_reads_back_what_it_wrote() {
        for setting in Setting::ALL {
            let other = match setting.default {
                SettingValue::Number(_) if setting.name == "revision" => SettingValue::Number(0),
                SettingValue::Number(number) => SettingValue::Number(number + 1),
                SettingValue::Fraction(ppm) => SettingValue::Fraction(ppm + 1),
                SettingValue::Duration(duration) => {
                    SettingValue::Duration(Duration(duration.0 + 1))
                }
                SettingValue::Range(range) => {
                    SettingValue::Range(DurationRange { max: Duration(range.max.0 + 1), ..range })
                }
                SettingValue::Switch(on) => SettingValue::Switch(!on),
                SettingValue::Rules(rules) => {
                    SettingValue::Rules(rules.with(raft::Rule::KeepsVote))
                }
            };
            let mut settings = Settings::default();
            assert!(setting.set(&mut settings, other), "{}", setting.name);
            let changed: alloc::vec::Vec<_> =
                Setting::ALL.iter().filter(|row| !row.is_default(&settings)).collect();
            assert_eq!(changed, [setting]);
            assert_eq!(setting.get(&settings), other);
            assert_eq!(settings.check(), Ok(()));
        }
    }

    #[test]
    fn the_rows_have_the_defaults_of_the_settings() {
        let settings = Settings::default();
        for setting in Setting::ALL {
            assert_eq!(setting.get(&settings), setting.default, "{}", setting.name);
        }
        assert_eq!(settings.raft, Config::new(NodeSet::EMPTY));
    }

    #[test]
    fn a_setting_out_of_its_bounds_says_what_it_may_be() {
        let mut settings = Settings { servers: 26, ..Settings::default() };
        let describe =
            |settings: &Settings| settings.check().map_err(|why| alloc::format!("{why}"));
        assert_eq!(describe(&settings), Err("servers: expected a number from 1 to 25".into()));
        settings = Settings { heartbeat: Duration(99), ..Settings::default() };
        assert_eq!(
            describe(&settings),
            Err("heartbeat: expected a time from 100us to 3600s".into())
        );
        settings = Settings::default();
        settings.link.latency = DurationRange::ms(2, 1);
        let expected = "network latency: expected a range of at most 3600s, shortest first";
        assert_eq!(describe(&settings), Err(expected.into()));
    }
}
