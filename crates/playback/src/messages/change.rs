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
            let own = Profile::of(settings);
            (
                "",
                [
                    own.map_or_else(|| say!(language, "compare-own").to_owned(), name),
                    name(profile.meant_in(settings)),
                ],
            )
        }
    }
}

/// The name of a profile. Only a current one has that of a real system, because only its numbers are that system's.
#[must_use]
pub fn profile_name(profile: &Profile, language: Language) -> String {
    if profile.successor.is_none() {
        language.part("profile", profile.id, 0).to_owned()
    } else {
        let timeout = profile.figures().find(|figure| figure.setting == "election timeout");
        say!(language, "profile-unnamed", range = timeout.map_or("", |figure| figure.value))
    }
}
