//! The difference between compared runs, in words.

use raft::Rule;
use scenario::{Change, Language, Profile, say, say_amount};
use sim::{Amount, Setting, Settings};

/// The subject of a difference, and the names of the runs without and with it.
#[must_use]
pub fn change_names(
    change: Change,
    settings: &Settings,
    language: Language,
) -> (&'static str, [String; 2]) {
    let switch = |on: bool| if on { say!(language, "is-on") } else { say!(language, "is-off") };
    match change {
        Change::Setting(_, Amount::Rules(off)) => {
            let before = settings.raft.off;
            let mut differ =
                Rule::ALL.iter().filter(|rule| before.contains(**rule) != off.contains(**rule));
            match (differ.next(), differ.next()) {
                (Some(rule), None) => (
                    rule.id(),
                    [!before.contains(*rule), !off.contains(*rule)].map(|on| switch(on).to_owned()),
                ),
                _ => (
                    language.part("panel", "rules", 0),
                    [before, off].map(|off| say_amount(Amount::Rules(off))),
                ),
            }
        }
        Change::Setting(Setting { name: "raft paxos", .. }, Amount::Switch(to)) => {
            let name = |paxos: bool| if paxos { "Paxos" } else { "Raft" };
            ("", [name(!to), name(to)].map(str::to_owned))
        }
        Change::Setting(setting, amount) => {
            let describe = |amount| match amount {
                Amount::Switch(on) => switch(on).to_owned(),
                Amount::Number(_)
                | Amount::Share(_)
                | Amount::Span(_)
                | Amount::Range(_)
                | Amount::Rules(_) => say_amount(amount),
            };
            (
                language.part("setting", &setting.id(), 0),
                [setting.get(settings), amount].map(describe),
            )
        }
        Change::Profile(profile) => {
            let name = |profile: &Profile| profile_name(profile, language);
            let own = Profile::ALL.iter().find(|profile| profile.is_of(settings));
            (
                "",
                [own.map_or_else(|| say!(language, "compare-own").to_owned(), name), name(profile)],
            )
        }
    }
}

/// The name of a profile. That of a scaled one says so, because it is also the real system's.
#[must_use]
pub fn profile_name(profile: &Profile, language: Language) -> String {
    let name = language.part("profile", profile.id, 0);
    if profile.slower > 1 {
        say!(language, "badge-scaled", profile = name)
    } else {
        name.to_owned()
    }
}
