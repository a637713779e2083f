//! Differences of a run from the default.

use crate::syntax::setting::ValueText;
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};
use raft::Rule;
use sim::{HARMFUL_VARIANTS, Section, Setting, SettingValue, Settings};

/// Something about a run that is not as usual, in the words of a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Departure {
    /// True if a rule of Raft is off, or a harmful variant is on. Mechanisms of the thesis are options of standard Raft.
    pub is_of_raft: bool,
    /// The difference: `network loss 30%`, `eager-commit on`, `old-term-not-counted off`.
    pub difference: String,
}

/// All that is not as usual about a run with these settings. How many servers there are can be
/// seen, and is not among it.
#[must_use]
pub fn departures(settings: &Settings) -> Vec<Departure> {
    let rows = Setting::ALL.iter().filter(|row| row.section != Section::Cluster);
    rows.filter(|row| !row.is_default(settings))
        .flat_map(|row| of(row, row.get(settings)))
        .collect()
}

/// A setting and its value, as a line of a scenario says it.
#[must_use]
pub fn setting(setting: &Setting, value: SettingValue) -> String {
    format!("{} {}", setting.name, ValueText(value))
}

fn of(setting: &Setting, value: SettingValue) -> Vec<Departure> {
    if let SettingValue::Rules(rules) = value {
        let off =
            |rule: Rule| Departure { is_of_raft: true, difference: format!("{} off", rule.id()) };
        return rules.iter().map(off).collect();
    }
    let name = setting.name.strip_prefix("raft ").unwrap_or(setting.name);
    let is_of_raft = HARMFUL_VARIANTS.contains(&setting.name);
    vec![Departure { is_of_raft, difference: format!("{name} {}", ValueText(value)) }]
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::borrow::ToOwned;
    use raft::RuleSet;

    fn non_default_settings(settings: &Settings) -> Vec<(bool, String)> {
        departures(settings).into_iter().map(|it| (it.is_of_raft, it.difference)).collect()
    }

    #[test]
    fn only_departures_from_the_defaults_are_reported() {
        assert_eq!(departures(&Settings::default()), []);
        let mut settings = Settings {
            link: sim::Link { loss_ppm: 300_000, ..sim::Link::default() },
            ..Settings::default()
        };
        settings.raft.batch = 1;
        assert_eq!(
            non_default_settings(&settings),
            [(false, "network loss 30%".to_owned()), (false, "batch 1".to_owned())]
        );
        settings = Settings::default();
        (settings.raft.eager_commit, settings.raft.pre_vote) = (true, true);
        assert_eq!(
            non_default_settings(&settings),
            [(false, "eager-commit on".to_owned()), (false, "pre-vote on".to_owned())]
        );
    }

    #[test]
    fn a_rule_that_is_off_is_reported_by_its_name() {
        for rule in Rule::ALL.iter().filter(|rule| rule.can_be_off()) {
            let mut settings = Settings::default();
            settings.raft.off = RuleSet::NONE.with(*rule);
            assert_eq!(non_default_settings(&settings), [(true, format!("{} off", rule.id()))]);
        }
    }
}
