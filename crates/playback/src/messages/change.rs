//! The difference between compared runs, in words.

use raft::Rule;
use scenario::{Change, Comparison, Language, Profile, print_value, rows, text};
use sim::{Schedule, Script, Setting, SettingValue, Settings, Time};

/// The subject of a difference, and the names of the runs without and with it.
type Names = (&'static str, [String; 2]);

/// The names of two runs by what their scripts run: `off → on` and `off`.
#[must_use]
pub fn run_names(comparison: &Comparison, scripts: [&Script; 2], language: Language) -> Names {
    let from = comparison.from.unwrap_or_default();
    if let Some(setting) = comparison.change.setting() {
        let schedules = scripts.map(|script| script.schedule(setting, from));
        return setting_names(setting, schedules, language);
    }

    let (subject, mut names) =
        change_names(comparison.change, &scripts[0].settings_at(from), language);
    if comparison.varies_in(scripts[0]) {
        names[0] = text!(language, "compare-own").to_owned();
    }
    (subject, names)
}

fn setting_names(setting: &Setting, mut schedules: [Schedule; 2], language: Language) -> Names {
    let mut subject = language.part(rows!("setting"), &setting.id(), 0);
    if setting == Setting::rules() {
        subject = language.part(rows!("panel"), "rules", 0);

        // A single rule is named like a switch.
        let of_rule =
            |rule: Rule| schedules.each_ref().map(|schedule| rule_schedule(rule, schedule));
        let mut differing = Rule::ALL.iter().copied().filter(|rule| {
            let [original, changed] = of_rule(*rule);
            original != changed
        });
        if let (Some(rule), None) = (differing.next(), differing.next()) {
            subject = rule.id();
            schedules = of_rule(rule);
        }
    }

    let is_paxos = setting.name == "raft paxos";
    let name = |(_, value): &(Time, SettingValue)| match *value {
        SettingValue::Switch(true) if is_paxos => "Paxos".to_owned(),
        SettingValue::Switch(false) if is_paxos => "Raft".to_owned(),
        SettingValue::Switch(true) => text!(language, "is-on").to_owned(),
        SettingValue::Switch(false) => text!(language, "is-off").to_owned(),
        SettingValue::Number(_)
        | SettingValue::Fraction(_)
        | SettingValue::Duration(_)
        | SettingValue::Range(_)
        | SettingValue::Rules(_) => print_value(*value),
    };
    let names = schedules.map(|schedule| schedule.iter().map(name).collect::<Vec<_>>().join(" → "));
    (if is_paxos { "" } else { subject }, names)
}

/// The times at which a rule is switched, from those of all disabled rules.
fn rule_schedule(rule: Rule, disabled: &Schedule) -> Schedule {
    let mut schedule = Schedule::new();
    for &(time, value) in disabled {
        let is_off = matches!(value, SettingValue::Rules(off) if off.contains(rule));
        schedule.push((time, SettingValue::Switch(!is_off)));
    }
    schedule.dedup_by_key(|(_, value)| *value);
    schedule
}

/// The names of a cluster with these settings, and of the same one with a difference.
#[must_use]
pub fn change_names(change: Change, settings: &Settings, language: Language) -> Names {
    match change {
        Change::Setting(setting, value) => {
            let schedules = [setting.get(settings), value].map(|it| vec![(Time::ZERO, it)]);
            setting_names(setting, schedules, language)
        }
        Change::Profile(profile) => {
            let name = |profile: &Profile| profile_name(profile, language);
            let own = Profile::of(settings);
            (
                "",
                [
                    own.map_or_else(|| text!(language, "compare-own").to_owned(), name),
                    name(profile.resolve_for(settings)),
                ],
            )
        }
    }
}

/// The name of a profile. Only a current one has that of a real system, because only its numbers are that system's.
#[must_use]
pub fn profile_name(profile: &Profile, language: Language) -> String {
    if profile.successor.is_none() {
        language.part(rows!("profile"), profile.id, 0).to_owned()
    } else {
        let timeout = profile.known_settings().find(|known| known.setting == "election timeout");
        text!(language, "profile-unnamed", range = timeout.map_or("", |known| known.value))
    }
}
