//! The same run with one difference: `compare raft pre-vote on`.

use crate::language::Language;
use crate::language::phrase::phrase;
use crate::syntax::error::ParseError;
use crate::syntax::profile::Profile;
use crate::syntax::setting::{self, ValueText};
use crate::syntax::time::read_time;
use crate::syntax::words::Words;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt;
use sim::{
    ActionError, Baseline, Mutability, Script, Setting, SettingValue, Settings, Time, Timeline,
};

/// The name of a run whose settings are those of no profile.
const UNCHANGED: &str = "as it is";

/// A second run with the same seed and actions, and one difference.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Comparison {
    /// The time after which the runs differ; none for the beginning.
    pub from: Option<Time>,
    /// The difference.
    pub change: Change,
}

/// The difference between two runs.
#[derive(Clone, Copy, Debug)]
pub enum Change {
    /// A setting has this value.
    Setting(&'static Setting, SettingValue),
    /// The settings are those of a profile.
    Profile(&'static Profile),
}

impl PartialEq for Change {
    fn eq(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Setting(setting, value), Self::Setting(other, its)) => {
                setting == other && value == its
            }
            (Self::Profile(profile), Self::Profile(other)) => profile.id == other.id,
            (Self::Setting(..), Self::Profile(_)) | (Self::Profile(_), Self::Setting(..)) => false,
        }
    }
}

impl Eq for Change {}

impl Change {
    /// The settings that differ from these, with their other values.
    #[must_use]
    pub fn values(&self, settings: &Settings) -> Vec<(&'static Setting, SettingValue)> {
        let all = match self {
            Self::Setting(setting, value) => [(*setting, *value)].into(),
            Self::Profile(profile) => {
                profile.resolve_for(settings).changes_from(settings).collect::<Vec<_>>()
            }
        };
        if !self.is_possible(settings) {
            return Vec::new();
        }
        all.into_iter().filter(|(setting, value)| setting.get(settings) != *value).collect()
    }

    /// The values that this change gives the settings of a script, including those that it has already.
    #[must_use]
    pub fn values_for(&self, script: &Script) -> Vec<(&'static Setting, SettingValue)> {
        let mut settings = script.settings;
        if !self.is_possible(&settings) {
            return Vec::new();
        }

        // An action may apply another profile, which this one replaces too.
        settings.raft.variants.back_off |= script.settings_at(Time::NEVER).raft.variants.back_off;
        match self {
            Self::Setting(setting, value) => [(*setting, *value)].into(),
            Self::Profile(profile) => {
                profile.resolve_for(&settings).changes_from(&settings).collect()
            }
        }
    }

    /// False for another number of servers in a cluster whose sites decide that.
    #[must_use]
    pub fn is_possible(&self, settings: &Settings) -> bool {
        settings.sites.is_empty() || self.setting().is_none_or(|setting| setting.name != "servers")
    }

    /// A warning for each scaled profile whose timers one of the two runs has.
    #[must_use]
    pub fn scale_warnings(&self, settings: &Settings, language: Language) -> Vec<String> {
        let mut changed = *settings;
        for (setting, value) in self.values(settings) {
            setting.set(&mut changed, value);
        }

        let mut profiles: Vec<&Profile> =
            [settings, &changed].into_iter().filter_map(Profile::scaled_in).collect();
        profiles.dedup();
        profiles.iter().filter_map(|profile| profile.unreal_reason(language)).collect()
    }

    /// The same words for the run that does not have it: `raft pre-vote off`.
    #[must_use]
    pub fn unchanged(&self, settings: &Settings) -> String {
        match self {
            Self::Setting(setting, _) => Self::Setting(setting, setting.get(settings)).to_string(),
            Self::Profile(_) => {
                let profile = Profile::of(settings).filter(|profile| profile.successor.is_none());
                profile.map_or_else(|| UNCHANGED.into(), |it| Self::Profile(it).to_string())
            }
        }
    }

    /// The setting that differs; none for a profile.
    #[must_use]
    pub const fn setting(&self) -> Option<&'static Setting> {
        match self {
            Self::Setting(setting, _) => Some(setting),
            Self::Profile(_) => None,
        }
    }

    /// True if a cluster can change so while it runs.
    #[must_use]
    pub fn is_live(&self) -> bool {
        match self {
            Self::Setting(setting, _) => setting.mutability == Mutability::Live,
            Self::Profile(_) => true,
        }
    }

    /// Reads `raft pre-vote on` or `profile etcd-3.6`.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn read(text: &str) -> Result<Self, ParseError> {
        Self::parse(&mut Words::new(1, text))
    }

    fn parse(words: &mut Words<'_>) -> Result<Self, ParseError> {
        if words.take("profile") {
            let profile = Profile::read(words)?;
            words.end()?;
            return Ok(Self::Profile(profile));
        }
        let setting = setting::name(words)?;
        Ok(Self::Setting(setting, setting::parse_value(words, setting)?))
    }
}

impl Comparison {
    /// Reads `from 300ms raft pre-vote on`.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn read(text: &str) -> Result<Self, ParseError> {
        Self::parse(&mut Words::new(1, text))
    }

    /// Reads the words after `compare`.
    pub(crate) fn parse(words: &mut Words<'_>) -> Result<Self, ParseError> {
        let from = if words.take("from") { Some(read_time(words)?) } else { None };
        let start = words.clone();
        let first = words.peek();
        let change = Change::parse(words)?;
        if from.is_some() && !change.is_live() {
            return Err(start.error(first, phrase!("wants-live-setting")));
        }
        Ok(Self { from, change })
    }
}

impl Comparison {
    /// Plays the other run beside the current one, which goes to the moment from which they differ.
    /// Returns the counts at that moment.
    ///
    /// # Errors
    /// There are too many branches; then nothing changed.
    pub fn begin(&self, timeline: &mut Timeline) -> Result<Baseline, ActionError> {
        let values = self.change.values_for(timeline.branch().script());
        let Some(from) = self.from else {
            timeline.compare(&values, true)?;
            return Ok(Baseline::default());
        };

        timeline.seek(from);
        timeline.compare(&values, false)?;
        Ok(Baseline::of(timeline.world()))
    }

    /// The script of the run with the difference.
    #[must_use]
    pub fn changed(&self, original: &Script) -> Script {
        let from = self.from.filter(|from| *from > Time::ZERO);
        original.with_settings(&self.change.values_for(original), from)
    }

    /// True if the original run itself changes a compared setting after the runs begin to differ.
    #[must_use]
    pub fn varies_in(&self, original: &Script) -> bool {
        let from = self.from.unwrap_or_default();
        let values = self.change.values_for(original);
        values.iter().any(|(setting, _)| original.schedule(setting, from).len() > 1)
    }

    /// True if a run has the difference already, so that both would be the same.
    #[must_use]
    pub fn is_met_by(&self, original: &Script) -> bool {
        let from = self.from.unwrap_or_default();
        let values = self.change.values_for(original);
        values.iter().all(|(setting, value)| original.schedule(setting, from) == [(from, *value)])
    }

    /// The names of the runs without and with the difference, in the words of a scenario:
    /// `raft pre-vote off until 500ms, then on`.
    #[must_use]
    pub fn names(&self, scripts: [&Script; 2]) -> [String; 2] {
        let from = self.from.unwrap_or_default();
        let Change::Setting(setting, _) = self.change else {
            let mut original = self.change.unchanged(&scripts[0].settings_at(from));
            if self.varies_in(scripts[0]) {
                original = UNCHANGED.into();
            }
            return [original, self.change.to_string()];
        };

        scripts.map(|script| {
            let mut name = String::new();
            for (time, value) in script.schedule(setting, from) {
                name = if name.is_empty() {
                    Change::Setting(setting, value).to_string()
                } else {
                    format!("{name} until {time}, then {}", ValueText(value))
                };
            }
            name
        })
    }
}

/// `raft pre-vote on`, as a line of a scenario says it.
impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Setting(setting, value) => write!(f, "{} {}", setting.name, ValueText(*value)),
            Self::Profile(profile) => write!(f, "profile {}", profile.id),
        }
    }
}

/// `from 300ms raft pre-vote on`.
impl fmt::Display for Comparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.from {
            Some(time) => write!(f, "from {time} {}", self.change),
            None => self.change.fmt(f),
        }
    }
}
