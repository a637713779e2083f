//! Profiles of real systems, as far as the settings here can express them. Each has a form with the real
//! times and counts, and one that is scaled for watching, with the same ratios. Each value has its source.
//!
//! A released profile never changes, because scenarios name it. A correction is a new profile.

use crate::language::Language;
use crate::syntax::setting;
use crate::{key, say};
use alloc::string::String;
use sim::{Amount, Section, Setting, Settings};

/// A real system's settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Profile {
    /// The name in scenarios and language files.
    pub id: &'static str,
    /// The factor by which the real times are longer.
    pub slower: u32,
    /// The known settings of the real system.
    pub figures: &'static [Figure],
}

/// One of its values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Figure {
    /// The setting, by its name in scenarios.
    pub setting: &'static str,
    /// The value here.
    pub value: &'static str,
    /// The real value.
    pub real: &'static str,
    /// The source: repository and commit, file and line.
    pub source: &'static str,
}

/// Defines the scaled profiles, their forms with `-real`, and the later profiles after the `;`. A value after `=>` is
/// that of the form with `-real`.
macro_rules! profiles {
    (
        $paper:literal { $($own:tt)+ }
        $($id:literal slower $slower:literal {
            $($setting:literal = $value:literal $(=> $unscaled:literal)?, $real:literal, $source:literal;)+
        })+
        ; $($versioned:literal { $($figures:tt)+ })+
    ) => {
        &[
            Profile { id: $paper, slower: 1, figures: figures!($($own)+) },
            $(Profile { id: $id, slower: $slower, figures: figures!($($setting = $value, $real, $source;)+) },)+
            $(Profile {
                id: concat!($id, "-real"),
                slower: 1,
                figures: figures!($($setting = last!($value $($unscaled)?), $real, $source;)+),
            },)+
            $(Profile { id: $versioned, slower: 1, figures: figures!($($figures)+) },)+
        ]
    };
}

macro_rules! figures {
    ($($setting:literal = $value:expr, $real:literal, $source:literal;)+) => {
        &[$(Figure { setting: $setting, value: $value, real: $real, source: $source }),+]
    };
}

macro_rules! last {
    ($only:literal) => {
        $only
    };
    ($first:literal $last:literal) => {
        $last
    };
}

/// The profiles of each system, from the scaled one to the most faithful.
const SYSTEMS: [&[&str]; 3] = [
    &["etcd", "etcd-real", "etcd-3.6"],
    &["consul", "consul-real", "hashicorp-1.7", "vault-1.19"],
    &["tikv", "tikv-real"],
];

impl Profile {
    /// All of them.
    pub const ALL: &'static [Self] = profiles! {
        "paper" {
            "election timeout" = "150ms..300ms", "150ms..300ms",
                "the paper, §9.3";
            "heartbeat" = "75ms", "75ms, half of the least election timeout",
                "ongardie/dissertation @0c10ea1 leaderelection/real.tex:38";
        }
        "etcd" slower 2 {
            "election timeout" = "500ms..950ms" => "1s..1.9s", "1000ms..1900ms, ten ticks and up to nine more",
                "etcd-io/etcd v3.6.14 @fc04cf70 embed/config.go:672; etcd-io/raft @cdfbeed raft.go:2054";
            "heartbeat" = "50ms" => "100ms", "100ms",
                "etcd-io/etcd v3.6.14 @fc04cf70 embed/config.go:671";
            "raft pre-vote" = "on", "on",
                "etcd-io/etcd v3.6.14 @fc04cf70 embed/config.go:695";
            "raft check-quorum" = "on", "on",
                "etcd-io/etcd v3.6.14 @fc04cf70 bootstrap.go:530";
            "raft stickiness" = "on", "on",
                "etcd-io/raft @cdfbeed raft.go:1103";
            "raft batch-bytes" = "1048576", "1 MiB",
                "etcd-io/etcd v3.6.14 @fc04cf70 raft.go:37";
            "raft snapshot-every" = "10" => "10000", "10000 entries",
                "etcd-io/etcd v3.6.14 @fc04cf70 server.go:80";
            "raft snapshot-tail" = "5" => "5000", "5000 entries",
                "etcd-io/etcd v3.6.14 @fc04cf70 server.go:87";
        }
        "consul" slower 10 {
            "election timeout" = "500ms..1s" => "5s..10s", "5000ms..10000ms, five times the library's",
                "hashicorp/raft @1837036 config.go:329; hashicorp/consul agent/consul/config.go";
            "heartbeat" = "100ms" => "1s", "1000ms at most, drawn from 500ms on",
                "hashicorp/raft @1837036 replication.go:402, util.go:29";
            "raft pre-vote" = "on", "on, since hashicorp/raft 1.7.0",
                "hashicorp/raft @1837036 raft.go:297";
            "raft check-quorum" = "on", "on",
                "hashicorp/raft @1837036 raft.go:1037";
            "raft stickiness" = "on", "on",
                "hashicorp/raft @1837036 raft.go:1673";
            "raft batch" = "64", "64 entries",
                "hashicorp/raft @1837036 config.go";
            "raft snapshot-every" = "16" => "16384", "16384 entries",
                "hashicorp/consul agent/consul/config.go";
            "raft snapshot-tail" = "10" => "10240", "10240 entries",
                "hashicorp/raft @1837036 config.go";
        }
        "tikv" slower 40 {
            "election timeout" = "250ms..475ms" => "10s..19s", "10000ms..19000ms, ten ticks and up to nine more",
                "tikv/tikv @8e964719 store/config.rs:536";
            "heartbeat" = "50ms" => "2s", "2000ms, two ticks",
                "tikv/tikv @8e964719 store/config.rs:536";
            "raft pre-vote" = "on", "on",
                "tikv/tikv @8e964719 store/config.rs:602";
            "raft check-quorum" = "on", "on",
                "tikv/tikv @8e964719 peer.rs:1026";
            "raft stickiness" = "on", "on",
                "tikv/raft-rs @aafb07c raft.rs:1355";
            "raft lease-reads" = "on", "on",
                "tikv/tikv @8e964719 peer.rs:1036";
            "raft clock-drift" = "11.1111%", "a lease of 9 s in an election timeout of 10 s",
                "tikv/tikv @8e964719 store/config.rs:865";
            "raft batch-bytes" = "1048576", "1 MiB",
                "tikv/tikv @8e964719 store/config.rs:545";
        }
        ;
        "etcd-3.6" {
            "election timeout" = "1s..1.9s", "1000ms..1900ms, ten ticks and up to nine more",
                "etcd-io/etcd v3.6.14 @fc04cf70 embed/config.go:672; etcd-io/raft @cdfbeed raft.go:2054";
            "heartbeat" = "100ms", "100ms",
                "etcd-io/etcd v3.6.14 @fc04cf70 embed/config.go:671";
            "raft pre-vote" = "on", "on",
                "etcd-io/etcd v3.6.14 @fc04cf70 embed/config.go:695";
            "raft check-quorum" = "on", "on",
                "etcd-io/etcd v3.6.14 @fc04cf70 bootstrap.go:530";
            "raft stickiness" = "on", "on",
                "etcd-io/raft @cdfbeed raft.go:1103";
            "raft batch-bytes" = "1048576", "1 MiB",
                "etcd-io/etcd v3.6.14 @fc04cf70 raft.go:37";
            "raft snapshot-every" = "10000", "10000 entries",
                "etcd-io/etcd v3.6.14 @fc04cf70 server.go:80";
            "raft snapshot-tail" = "5000", "5000 entries",
                "etcd-io/etcd v3.6.14 @fc04cf70 server.go:87";
            "disk blocking" = "on", "one loop syncs, ticks and sends; its timing is not measured",
                "etcd-io/etcd @07bebc43 server/etcdserver/raft.go, raftNode.start";
        }
        "hashicorp-1.7" {
            "election timeout" = "5s..10s", "5000ms..10000ms, five times the library's",
                "hashicorp/raft @1837036 config.go:329; hashicorp/consul agent/consul/config.go";
            "heartbeat" = "100ms", "100ms at most: an idle leader replicates every 50 to 100 ms",
                "hashicorp/raft @1837036 replication.go, CommitTimeout";
            "raft pre-vote" = "on", "on, since hashicorp/raft 1.7.0",
                "hashicorp/raft @1837036 raft.go:297";
            "raft check-quorum" = "on", "on",
                "hashicorp/raft @1837036 raft.go:1037";
            "raft stickiness" = "on", "on",
                "hashicorp/raft @1837036 raft.go:1673";
            "raft batch" = "64", "64 entries",
                "hashicorp/raft @1837036 config.go";
            "raft snapshot-every" = "16384", "16384 entries",
                "hashicorp/consul agent/consul/config.go";
            "raft snapshot-tail" = "10240", "10240 entries",
                "hashicorp/raft @1837036 config.go";
            "raft polling" = "on", "contact does not restart the timer",
                "hashicorp/raft @1837036 raft.go, runFollower";
            "raft fast-step-down" = "on", "after 2500ms, the leader lease timeout",
                "hashicorp/raft @1837036 raft.go:1037";
        }
        "vault-1.19" {
            "election timeout" = "5s..10s", "5000ms..10000ms, five times the library's",
                "hashicorp/raft @1837036 config.go:329; hashicorp/consul agent/consul/config.go";
            "heartbeat" = "100ms", "100ms at most: an idle leader replicates every 50 to 100 ms",
                "hashicorp/raft @1837036 replication.go, CommitTimeout";
            "raft pre-vote" = "on", "on, since hashicorp/raft 1.7.0",
                "hashicorp/raft @1837036 raft.go:297";
            "raft check-quorum" = "on", "on",
                "hashicorp/raft @1837036 raft.go:1037";
            "raft stickiness" = "on", "on",
                "hashicorp/raft @1837036 raft.go:1673";
            "raft batch" = "64", "64 entries",
                "hashicorp/raft @1837036 config.go";
            "raft snapshot-every" = "16384", "16384 entries",
                "hashicorp/consul agent/consul/config.go";
            "raft snapshot-tail" = "10240", "10240 entries",
                "hashicorp/raft @1837036 config.go";
            "raft polling" = "on", "contact does not restart the timer",
                "hashicorp/raft @1837036 raft.go, runFollower";
            "raft fast-step-down" = "on", "after 2500ms, the leader lease timeout",
                "hashicorp/raft @1837036 raft.go:1037";
            "raft back-off" = "on", "10ms after a failure, doubling up to 10240ms",
                "hashicorp/raft @1837036 replication.go:17, 211";
            "raft parallel-disk" = "off", "the leader stores its entries before it replicates them",
                "hashicorp/raft @1837036 raft.go:1270";
        }
    };

    /// The one of this name.
    #[must_use]
    pub fn named(id: &str) -> Option<&'static Self> {
        Self::ALL.iter().find(|profile| profile.id == id)
    }

    fn of_same_system(&self) -> impl Iterator<Item = &'static Self> + use<> {
        let ids = SYSTEMS.into_iter().find(|ids| ids.contains(&self.id));
        ids.unwrap_or_default().iter().filter_map(|id| Self::named(id))
    }

    /// The profile of the same system with scaled times, which is this one unless it has the real ones.
    #[doc(hidden)]
    #[must_use]
    pub fn scaled(&'static self) -> &'static Self {
        self.of_same_system().next().unwrap_or(self)
    }

    /// The most faithful profile of the same system; none for the paper's.
    #[doc(hidden)]
    #[must_use]
    pub fn real(&self) -> Option<&'static Self> {
        self.of_same_system().last()
    }

    /// The profiles that are offered to users. The others have a corrected successor.
    #[doc(hidden)]
    pub fn offered() -> impl Iterator<Item = &'static Self> {
        Self::ALL.iter().filter(|it| it.scaled() == *it || it.real() == Some(it))
    }

    /// The first profile from which a cluster's settings could derive. A run does not store its profile, and users
    /// tune its timers and switches, so its other unusual values tell it.
    #[doc(hidden)]
    #[must_use]
    pub fn base_of(settings: &Settings) -> Option<&'static Self> {
        Self::ALL.iter().find(|profile| {
            let telling = profile.amounts().filter(|(setting, amount)| {
                setting.section != Section::Timing
                    && !matches!(amount, Amount::Switch(_))
                    && *amount != setting.default
            });
            let mut matches = telling.map(|(setting, amount)| setting.get(settings) == amount);

            // One small count of a scaled profile could be a coincidence.
            if profile.slower > 1 {
                matches.all(|is_same| is_same)
            } else {
                matches.any(|is_same| is_same)
            }
        })
    }

    /// The scaled profile from which a cluster's settings derive, if it still has that one's timers.
    #[doc(hidden)]
    #[must_use]
    pub fn scaled_in(settings: &Settings) -> Option<&'static Self> {
        let profile = Self::base_of(settings).filter(|profile| profile.slower > 1)?;
        let mut timers =
            profile.amounts().filter(|(setting, _)| setting.section == Section::Timing);
        if timers.all(|(setting, amount)| setting.get(settings) == amount) {
            Some(profile)
        } else {
            None
        }
    }

    /// The warning that the times of a scaled profile are not the real ones, without a full stop.
    #[doc(hidden)]
    #[must_use]
    pub fn scale_warning(&self, language: Language) -> String {
        let real = self.real().unwrap_or(self).id;
        say!(language, "warn-scaled", profile = self.id, slower = self.slower, real = real)
    }

    /// The sentence for a cluster that has Consul's settings without its way of detecting a failure, or without its
    /// back-off.
    #[doc(hidden)]
    #[must_use]
    pub fn too_fast_warning(settings: &Settings, language: Language) -> Option<&'static str> {
        if Self::base_of(settings)?.scaled().id != "consul" {
            None
        } else if !settings.polling {
            Some(say!(language, "profile-too-fast"))
        } else if !settings.back_off {
            Some(say!(language, "profile-no-back-off"))
        } else {
            None
        }
    }

    /// The same for a cluster that has just this profile's settings.
    #[doc(hidden)]
    #[must_use]
    pub fn own_warning(&self, language: Language) -> Option<&'static str> {
        let mut settings = Settings::default();
        for (setting, amount) in self.amounts() {
            setting.set(&mut settings, amount);
        }
        Self::too_fast_warning(&settings, language)
    }

    /// The settings.
    pub fn amounts(&self) -> impl Iterator<Item = (&'static Setting, Amount)> + use<> {
        let figures = self.figures;
        figures.iter().filter_map(|figure| {
            let setting = Setting::ALL.iter().find(|setting| setting.name == figure.setting)?;
            Some((setting, setting::read(setting, figure.value).ok()?))
        })
    }

    /// All settings that any profile names. Those that this one does not name have their default, except for
    /// `raft parallel-disk`, which a user's cluster keeps.
    pub fn in_full(&self) -> impl Iterator<Item = (&'static Setting, Amount)> + use<> {
        self.with_defaults(false)
    }

    /// The settings that turn a cluster into one of this profile. If it has the back-off of `vault-1.19`, it loses
    /// that profile's `raft parallel-disk` too.
    #[doc(hidden)]
    pub fn replacing(
        &self,
        settings: &Settings,
    ) -> impl Iterator<Item = (&'static Setting, Amount)> + use<> {
        self.with_defaults(settings.back_off)
    }

    fn with_defaults(
        &self,
        resets_disk: bool,
    ) -> impl Iterator<Item = (&'static Setting, Amount)> + use<> {
        let profile = *self;
        Setting::ALL.iter().filter_map(move |setting| {
            let mut figures = Self::ALL.iter().flat_map(|profile| profile.figures);
            if !figures.any(|figure| figure.setting == setting.name) {
                return None;
            }

            let own = profile.amounts().find(|(other, _)| *other == setting);
            let is_reset = resets_disk || setting.name != "raft parallel-disk";
            own.or(is_reset.then_some((setting, setting.default)))
        })
    }

    /// True if a cluster has the settings of this profile.
    #[must_use]
    pub fn is_of(&self, settings: &Settings) -> bool {
        self.in_full().all(|(setting, amount)| setting.get(settings) == amount)
    }
}

/// The known differences from etcd, each as its subject, the behaviour here and that of etcd, with ` | ` between.
#[must_use]
pub fn etcd_differences(language: Language) -> [&'static str; 8] {
    [
        key!("etcd-step-down"),
        key!("etcd-forwarding"),
        key!("etcd-add-member"),
        key!("etcd-stalled-disk"),
        key!("etcd-pre-vote"),
        key!("etcd-stickiness"),
        key!("etcd-timers"),
        key!("etcd-window"),
    ]
    .map(|line| language.say(line))
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec::Vec;

    #[test]
    fn every_value_can_be_said_and_has_its_real_figure_and_its_source() {
        for profile in Profile::ALL {
            assert_eq!(profile.amounts().count(), profile.figures.len(), "{}", profile.id);
            for Figure { setting, real, source, .. } in profile.figures {
                let names_its_place = source.contains("§")
                    || source.contains(".go")
                    || source.contains(".rs")
                    || source.contains(".tex:");
                assert!(names_its_place, "{} {setting}: {source}", profile.id);
                assert!(!real.is_empty(), "{} {setting}", profile.id);
            }
        }
    }

    /// The first number in a real figure.
    fn number(real: &str) -> Option<u64> {
        let digits: alloc::string::String = real.chars().take_while(char::is_ascii_digit).collect();
        digits.parse().ok()
    }

    #[test]
    fn times_and_counts_keep_their_ratios() {
        for profile in Profile::ALL {
            let mut counts: Vec<u64> = Vec::new();
            for (figure, (_, amount)) in profile.figures.iter().zip(profile.amounts()) {
                let Some(real) = number(figure.real) else { continue };
                match amount {
                    Amount::Span(span) => {
                        assert_eq!(span.0 * u64::from(profile.slower), real * 1_000, "{figure:?}");
                    }
                    Amount::Range(range) => {
                        let least = range.least.0 * u64::from(profile.slower);
                        assert_eq!(least, real * 1_000, "{figure:?}");
                        let max = figure.real.split("..").nth(1).and_then(number);
                        let max = max.map(|max| max * 1_000);
                        assert_eq!(
                            Some(range.most.0 * u64::from(profile.slower)),
                            max,
                            "{figure:?}"
                        );
                    }
                    Amount::Number(here) if figure.setting.contains("snapshot") => {
                        counts.push(real / u64::from(here));
                    }
                    Amount::Number(_) | Amount::Share(_) | Amount::Switch(_) | Amount::Rules(_) => {
                    }
                }
            }
            assert!(counts.windows(2).all(|pair| pair[0] == pair[1]), "{}: {counts:?}", profile.id);
        }
        // TiKV's lease is nine tenths of its election timeout: that divided by one and the drift.
        let tikv = Profile::named("tikv").expect("it is there");
        let drift = tikv.amounts().find(|(setting, _)| setting.name == "raft clock-drift");
        assert_eq!(drift.map(|(_, amount)| amount), Some(Amount::Share(111_111)));
        assert_eq!(10_000_000_u64 * 1_000_000 / 1_111_111 / 1_000, 9_000);
    }

    #[test]
    fn a_cluster_is_of_one_profile_at_most_and_usually_of_none() {
        let usual = Settings::default();
        assert!(Profile::ALL.iter().all(|profile| !profile.is_of(&usual)));
        for profile in Profile::ALL {
            let mut settings = usual;
            for (setting, amount) in profile.in_full() {
                assert!(setting.set(&mut settings, amount));
            }
            let of: Vec<_> = Profile::ALL.iter().filter(|it| it.is_of(&settings)).collect();
            assert_eq!(of, [profile]);
            assert_eq!(settings.check(), Ok(()));
        }
    }
}
