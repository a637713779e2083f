//! The options of a study, and their words in an address: `seeds.1000;with.2.500000.950000`.

use raft::Rule;
use scenario::limits::MAX_TIME;
use scenario::{Change, Profile};
use sim::{Duration, DurationRange, Setting, SettingValue, Settings, Time};

/// The options of a study.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Options {
    /// The number of trials of each variant and site.
    pub seeds: u32,
    /// The difference of each further variant.
    pub changes: Vec<Change>,
    /// The time from which the variants differ; none for the start.
    pub from: Option<Time>,
    /// The position of a site whose crash replaces the run's own actions.
    pub site: Option<usize>,
    /// The plotted measure.
    pub measure: Measure,
    /// The end of the scenario, which a share link does not hold.
    pub until: Option<Time>,
}

/// A value that each trial measures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Measure {
    /// The longest outage, or the longest wait of a step's write if that is longer.
    Failover,
    /// The duration of a write before that.
    LatencyBefore,
    /// The duration of a write after it.
    LatencyAfter,
    /// The number of times that a working leader was deposed.
    NeedlessElections,
}

impl Measure {
    /// All of them.
    pub const ALL: [Self; 4] =
        [Self::Failover, Self::LatencyBefore, Self::LatencyAfter, Self::NeedlessElections];

    /// The name in JSON, CSV and addresses.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Failover => "failover",
            Self::LatencyBefore => "latencyBefore",
            Self::LatencyAfter => "latencyAfter",
            Self::NeedlessElections => "needlessElections",
        }
    }
}

impl Default for Options {
    fn default() -> Self {
        Self {
            seeds: 1_000,
            changes: Vec::new(),
            from: None,
            site: None,
            measure: Measure::Failover,
            until: None,
        }
    }
}

impl Options {
    /// The maximum number of variants besides the original.
    pub const MAX_CHANGES: usize = 4;
    /// The maximum number of seeds in an address. The page keeps a link for each trial.
    pub(crate) const MAX_SEEDS_IN_PAGE: u32 = 10_000;

    /// True if all differences are about the same setting, or are all profiles.
    #[must_use]
    pub(crate) fn has_one_subject(&self) -> bool {
        self.changes.windows(2).all(|pair| pair[0].setting() == pair[1].setting())
    }

    /// The name of the variant without a difference, in the words of a scenario.
    #[must_use]
    pub fn original_name(&self, settings: &Settings) -> String {
        match self.changes.first() {
            Some(change) if self.has_one_subject() => change.unchanged(settings),
            Some(_) | None => "original".to_owned(),
        }
    }

    /// Reads words of an address, and also returns those that are no valid option.
    #[must_use]
    pub fn from_words(words: &[String]) -> (Self, Vec<&str>) {
        let mut options = Self::default();
        let mut invalid = Vec::new();
        for word in words {
            if options.read_word(word).is_none() {
                invalid.push(word.as_str());
            }
        }
        (options, invalid)
    }

    fn read_word(&mut self, word: &str) -> Option<()> {
        let (name, value) = word.split_once('.')?;
        match name {
            "seeds" => {
                let allowed = 1..=Self::MAX_SEEDS_IN_PAGE;
                self.seeds = value.parse().ok().filter(|seeds| allowed.contains(seeds))?;
            }
            "with" if self.changes.len() < Self::MAX_CHANGES => {
                self.changes.push(read_change(value)?);
            }
            "from" => self.from = Some(read_time(value)?),
            "fails" => self.site = Some(value.parse::<usize>().ok()?.checked_sub(1)?),
            "plot" => self.measure = Measure::ALL.into_iter().find(|it| it.id() == value)?,
            "until" => self.until = Some(read_time(value)?),
            _ => return None,
        }
        Some(())
    }

    /// The words of an address.
    #[must_use]
    pub fn words(&self) -> Vec<String> {
        let mut words = vec![format!("seeds.{}", self.seeds)];
        for change in &self.changes {
            words.push(format!("with.{}", write_change(*change)));
        }

        if let Some(time) = self.from {
            words.push(format!("from.{}", time.0));
        }
        if let Some(position) = self.site {
            words.push(format!("fails.{}", position + 1));
        }
        if self.measure != Measure::Failover {
            words.push(format!("plot.{}", self.measure.id()));
        }
        if let Some(time) = self.until {
            words.push(format!("until.{}", time.0));
        }
        words
    }
}

fn read_time(microseconds: &str) -> Option<Time> {
    microseconds.parse().ok().map(Time).filter(|time| *time <= MAX_TIME)
}

/// The name of a profile, or the number and the values that a setting has in a link.
fn write_change(change: Change) -> String {
    let (setting, value) = match change {
        Change::Profile(profile) => return profile.id.to_owned(),
        Change::Setting(setting, value) => (setting, value),
    };
    let values = match value {
        SettingValue::Number(value) | SettingValue::Fraction(value) => vec![u64::from(value)],
        SettingValue::Duration(duration) => vec![duration.0],
        SettingValue::Range(range) => vec![range.min.0, range.max.0],
        SettingValue::Switch(is_on) => vec![u64::from(is_on)],
        SettingValue::Rules(rules) => rules.iter().map(|rule| rule as u64).collect(),
    };

    let mut text = setting.number.to_string();
    for value in values {
        text += &format!(".{value}");
    }
    text
}

fn read_change(text: &str) -> Option<Change> {
    if let Some(profile) = Profile::named(text) {
        return Some(Change::Profile(profile));
    }

    let numbers: Vec<u64> = text.split('.').map(|it| it.parse().ok()).collect::<Option<_>>()?;
    let (number, values) = numbers.split_first()?;
    let setting = Setting::by_number(*number)?;
    let setting_value = match (setting.default, values) {
        (SettingValue::Number(_), &[value]) => SettingValue::Number(value.try_into().ok()?),
        (SettingValue::Fraction(_), &[value]) => SettingValue::Fraction(value.try_into().ok()?),
        (SettingValue::Duration(_), &[value]) => SettingValue::Duration(Duration(value)),
        (SettingValue::Range(_), &[min, max]) => {
            SettingValue::Range(DurationRange { min: Duration(min), max: Duration(max) })
        }
        (SettingValue::Switch(_), &[value @ (0 | 1)]) => SettingValue::Switch(value == 1),
        (SettingValue::Rules(_), _) => {
            SettingValue::Rules(values.iter().map(|it| optional_rule(*it)).collect::<Option<_>>()?)
        }
        _ => return None,
    };

    setting.check(setting_value).ok()?;
    Some(Change::Setting(setting, setting_value))
}

fn optional_rule(number: u64) -> Option<Rule> {
    Rule::ALL.iter().copied().find(|rule| *rule as u64 == number && rule.can_be_off())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_difference_survives_an_address() {
        let settings = Setting::ALL.iter().map(|row| Change::Setting(row, row.default));
        let profiles = Profile::ALL.iter().map(Change::Profile);
        let rules = Change::read("rules off commits up-to-date-log").unwrap();
        for change in settings.chain(profiles).chain([rules]) {
            let options = Options {
                changes: vec![change],
                from: Some(Time(7)),
                site: Some(0),
                measure: Measure::LatencyAfter,
                until: Some(Time(9)),
                seeds: 3,
            };
            let words = options.words();
            assert!(words.iter().all(|word| scenario::ViewOption::Study.matches(word)));
            assert_eq!(Options::from_words(&words), (options, Vec::new()));
        }
    }

    #[test]
    fn an_invalid_word_changes_nothing() {
        let words = "seeds.0 seeds.10001 with. with.2.5 with.2.9000.5000 with.999.1 with.12.2 fails.0 \
            plot.x until.99999999999999";
        for word in words.split(' ') {
            assert_eq!(Options::from_words(&[word.into()]), (Options::default(), vec![word]));
        }
    }
}
