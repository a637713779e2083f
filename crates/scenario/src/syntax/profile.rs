//! Profiles of real systems, as far as the settings here can express them. Each value has its source.
//!
//! A system has one current profile, which is corrected in place: a link holds settings, and not a profile's name. It
//! may also have one that is scaled for watching, and superseded ones, which texts can still name.

mod table;

use crate::language::Language;
use crate::syntax::error::ParseError;
use crate::syntax::setting;
use crate::syntax::words::Words;
use crate::{key, text};
use alloc::string::String;
use alloc::vec::Vec;
use sim::{Section, Setting, SettingValue, Settings};

/// A real system's settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Profile {
    /// The name in scenarios and language files.
    pub id: &'static str,
    /// The factor by which the real times are longer.
    pub time_scale: u32,
    /// The name of the current profile of its system, if this one is scaled or superseded.
    pub successor: Option<&'static str>,
    /// The known settings of the real system, in groups that profiles share.
    groups: &'static [&'static [KnownSetting]],
}

/// One of its values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KnownSetting {
    /// The setting, by its name in scenarios.
    pub setting: &'static str,
    /// The value here.
    pub value: &'static str,
    /// The real value.
    pub real: &'static str,
    /// The source: repository and commit, file and line.
    pub source: &'static str,
}

impl Profile {
    /// All of them: the paper's, the current ones, the scaled ones, and the superseded ones.
    pub const ALL: &'static [Self] = table::ALL;

    /// The revision in which the current profiles got their timing.
    pub const FIRST_REVISION: u32 = 2;

    /// The one of this name.
    #[must_use]
    pub fn named(id: &str) -> Option<&'static Self> {
        Self::ALL.iter().find(|profile| profile.id == id)
    }

    /// Reads a name. Its error suggests only current profiles.
    pub(crate) fn read(words: &mut Words<'_>) -> Result<&'static Self, ParseError> {
        if let Some(profile) = Self::ALL.iter().find(|profile| words.take(profile.id)) {
            return Ok(profile);
        }
        let names: Vec<_> = Self::current().map(|profile| (profile.id, profile)).collect();
        words.choice(&names, None)
    }

    /// The profiles whose times are those of their systems.
    pub fn current() -> impl Iterator<Item = &'static Self> {
        Self::ALL.iter().filter(|profile| profile.successor.is_none())
    }

    /// The current profile of the same system, which is this one unless it is scaled or superseded.
    #[must_use]
    pub fn real(&'static self) -> &'static Self {
        self.successor.and_then(Self::named).unwrap_or(self)
    }

    /// The scaled profile of the same system, if it has one.
    #[must_use]
    pub fn scaled(&'static self) -> Option<&'static Self> {
        Self::ALL.iter().find(|other| other.time_scale > 1 && other.real() == self.real())
    }

    /// The profile that this one's name means in a comparison with these settings. A stored run has an earlier revision,
    /// and its comparisons keep the values that the name had then.
    #[must_use]
    pub fn resolve_for(&'static self, settings: &Settings) -> &'static Self {
        if settings.revision == Settings::REVISION {
            return self;
        }

        let superseded = match self.id {
            _ if settings.revision >= Self::FIRST_REVISION => None,
            "etcd-3.6" => Self::named("etcd-blocking"),
            "vault-1.19" => Self::named("hashicorp-back-off"),
            _ => None,
        };
        superseded.or(table::OF_REVISION_2.iter().find(|it| it.id == self.id)).unwrap_or(self)
    }

    /// The first profile that has exactly a cluster's settings.
    #[must_use]
    pub fn of(settings: &Settings) -> Option<&'static Self> {
        let earlier =
            if settings.revision == Self::FIRST_REVISION { table::OF_REVISION_2 } else { &[] };
        earlier.iter().chain(Self::ALL).find(|profile| profile.is_of(settings))
    }

    /// The current profile from which a cluster's settings could derive. A run does not store its profile, and users
    /// tune its timers and switches, so its other unusual values tell it.
    #[must_use]
    pub fn base_of(settings: &Settings) -> Option<&'static Self> {
        if Self::scaled_in(settings).is_some() {
            return None;
        }

        // Systems share some values, so the one with the most matches wins, and of those the first.
        let mut best = None;
        let mut most_matches = 0;
        for profile in Self::current() {
            let telling = profile.values().filter(|(setting, value)| {
                setting.section != Section::Timing
                    && !matches!(value, SettingValue::Switch(_))
                    && *value != setting.default
            });
            let matches =
                telling.filter(|(setting, value)| setting.get(settings) == *value).count();
            if matches > most_matches {
                best = Some(profile);
                most_matches = matches;
            }
        }
        best
    }

    /// The scaled profile whose timers and counts a cluster has.
    #[must_use]
    pub fn scaled_in(settings: &Settings) -> Option<&'static Self> {
        Self::ALL.iter().filter(|profile| profile.time_scale > 1).find(|profile| {
            let mut values =
                profile.values().filter(|(_, it)| !matches!(it, SettingValue::Switch(_)));
            values.all(|(setting, value)| setting.get(settings) == value)
        })
    }

    /// The reason why its times are not those of a real system, with the line to write, and without a full stop. None
    /// for a current profile.
    #[must_use]
    pub fn unreal_reason(&self, language: Language) -> Option<String> {
        let real = self.successor?;
        Some(if self.time_scale > 1 {
            text!(language, "warn-scaled", profile = self.id, slower = self.time_scale, real = real)
        } else {
            text!(language, "warn-superseded", profile = self.id, real = real)
        })
    }

    /// The known settings of the real system.
    pub fn known_settings(&self) -> impl Iterator<Item = &'static KnownSetting> + use<> {
        self.groups.iter().copied().flatten()
    }

    /// The settings.
    pub fn values(&self) -> impl Iterator<Item = (&'static Setting, SettingValue)> + use<> {
        self.known_settings().filter_map(|known| {
            let setting = Setting::ALL.iter().find(|setting| setting.name == known.setting)?;
            Some((setting, setting::read(setting, known.value).ok()?))
        })
    }

    /// All settings that any profile names. Those that this one does not name have their default, except for
    /// `raft parallel-disk`, which a user's cluster keeps.
    pub(crate) fn in_full(&self) -> impl Iterator<Item = (&'static Setting, SettingValue)> + use<> {
        self.with_defaults(false)
    }

    /// The settings that turn a cluster into one of this profile. If it has hashicorp/raft's back-off, it loses
    /// that library's `raft parallel-disk` too.
    pub fn changes_from(
        &self,
        settings: &Settings,
    ) -> impl Iterator<Item = (&'static Setting, SettingValue)> + use<> {
        self.with_defaults(settings.raft.variants.back_off)
    }

    fn with_defaults(
        &self,
        resets_disk: bool,
    ) -> impl Iterator<Item = (&'static Setting, SettingValue)> + use<> {
        let profile = *self;
        Setting::ALL.iter().filter_map(move |setting| {
            let mut figures = Self::ALL.iter().flat_map(Self::known_settings);
            if !figures.any(|known| known.setting == setting.name) {
                return None;
            }

            let own = profile.values().find(|(other, _)| *other == setting);
            let is_reset = resets_disk || setting.name != "raft parallel-disk";
            own.or(is_reset.then_some((setting, setting.default)))
        })
    }

    /// True if a cluster has the settings of this profile.
    #[must_use]
    pub fn is_of(&self, settings: &Settings) -> bool {
        self.in_full().all(|(setting, value)| setting.get(settings) == value)
    }
}

/// The known differences from etcd, each as its subject, the behaviour here and that of etcd, with ` | ` between.
#[must_use]
pub fn etcd_differences(language: Language) -> [&'static str; 7] {
    [
        key!("etcd-step-down"),
        key!("etcd-forwarding"),
        key!("etcd-stalled-disk"),
        key!("etcd-pre-vote"),
        key!("etcd-stickiness"),
        key!("etcd-timers"),
        key!("etcd-window"),
    ]
    .map(|line| language.text(line))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_value_can_be_reported_and_has_its_real_figure_and_its_source() {
        for profile in Profile::ALL {
            assert_eq!(
                profile.values().count(),
                profile.known_settings().count(),
                "{}",
                profile.id
            );
            for KnownSetting { setting, real, source, .. } in profile.known_settings() {
                let names_its_place = source.contains("§")
                    || source.contains(".go")
                    || source.contains(".rs")
                    || source.contains(".mdx")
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
            for (known, (_, value)) in profile.known_settings().zip(profile.values()) {
                let Some(real) = number(known.real) else { continue };
                match value {
                    SettingValue::Duration(duration) => {
                        assert_eq!(
                            duration.0 * u64::from(profile.time_scale),
                            real * 1_000,
                            "{known:?}"
                        );
                    }
                    SettingValue::Range(range) => {
                        let min = range.min.0 * u64::from(profile.time_scale);
                        assert_eq!(min, real * 1_000, "{known:?}");
                        let max = known.real.split("..").nth(1).and_then(number);
                        let max = max.map(|max| max * 1_000);
                        assert_eq!(
                            Some(range.max.0 * u64::from(profile.time_scale)),
                            max,
                            "{known:?}"
                        );
                    }
                    SettingValue::Number(here) if known.setting.contains("snapshot") => {
                        counts.push(real / u64::from(here));
                    }
                    SettingValue::Number(_)
                    | SettingValue::Fraction(_)
                    | SettingValue::Switch(_)
                    | SettingValue::Rules(_) => {}
                }
            }
            assert!(counts.windows(2).all(|pair| pair[0] == pair[1]), "{}: {counts:?}", profile.id);
        }
        // TiKV's lease is nine tenths of its election timeout: that divided by one and the drift.
        let tikv = Profile::named("tikv").expect("it is there");
        let drift = tikv.values().find(|(setting, _)| setting.name == "raft clock-drift");
        assert_eq!(drift.map(|(_, value)| value), Some(SettingValue::Fraction(111_111)));
        assert_eq!(10_000_000_u64 * 1_000_000 / 1_111_111 / 1_000, 9_000);
    }

    #[test]
    fn a_profile_is_recognized_by_its_settings() {
        let default = Settings::default();
        assert!(Profile::ALL.iter().all(|profile| !profile.is_of(&default)));
        for profile in Profile::ALL {
            let mut settings = default;
            for (setting, value) in profile.in_full() {
                assert!(setting.set(&mut settings, value));
            }
            if profile.id == "hashicorp-back-off" {
                settings.revision = 0;
            }
            assert_eq!(Profile::of(&settings), Some(profile));
            assert_eq!(settings.check(), Ok(()));
        }
    }
}
