//! The same script gives the same records in every build.

use sim::{
    Action, Mutability, OperandKind, OperandValue, Run, Setting, SettingAction, Target, WorldInput,
    parity,
};
use std::collections::BTreeSet;
use std::fmt::Write;

const DIGESTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../sim/tests/digests.txt");

/// `UPDATE=1` rewrites the file. A change of it is a new engine version, on purpose.
#[test]
fn the_runs_have_the_digests_that_they_always_had() {
    let mut now = String::new();
    for script in parity::scripts() {
        let (seed, digest) = (script.seed, parity::digest(script.seed));
        writeln!(now, "{seed} {digest}").expect("a string takes all that is written");
    }
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(DIGESTS, &now).expect("the tests are a folder that can be written");
    }
    let pinned = std::fs::read_to_string(DIGESTS).expect("UPDATE=1 writes it");
    assert_eq!(now, pinned, "UPDATE=1 accepts the new digests");
}

#[test]
#[ignore = "slow"]
fn the_runs_reach_every_action_every_setting_and_both_targets() {
    let (mut reached, mut between) = (BTreeSet::new(), 0);
    let (mut unusual, mut set) = (BTreeSet::new(), BTreeSet::new());
    for script in parity::scripts() {
        assert_eq!(script.settings.check(), Ok(()));
        assert!(10 <= script.actions.len(), "seed {} does next to nothing", script.seed);
        let rows = Setting::ALL.iter().filter(|row| !row.is_default(&script.settings));
        unusual.extend(rows.map(|row| row.name));
        let mut run = Run::new(&script);
        while let Some(record) = run.step(&script, parity::END) {
            assert_eq!(record.refusal, None, "seed {}: {:?}", script.seed, record.input);
            if script.seed <= parity::WRITTEN {
                assert_eq!(record.consequences.violations, [], "seed {}", script.seed);
            }
            reached.insert(name(&record.input));
            if let Some(Action::Setting(SettingAction::Set((setting, _)))) = record.action() {
                set.insert(setting.name);
            }
        }
        assert_eq!(run.actions_done(), script.actions.len());
        between += script.actions.iter().filter(|action| 0 < action.events_before).count();
    }
    assert!(10 < between, "{between} actions between two things at one microsecond");
    let events = [
        "Deliver",
        "Hold",
        "Lose",
        "Sync",
        "Timeout",
        "RandomFault",
        "ClientTimeout",
        "BatchTimeout",
        "Autopilot",
    ];
    let targets =
        Action::verbs().filter(|verb| verb.operands.contains(&OperandKind::Target)).count();
    assert_eq!(reached.len(), events.len() + Action::verbs().count() + targets, "{reached:?}");
    let live = Setting::ALL.iter().filter(|setting| setting.mutability == Mutability::Live);
    assert_eq!((unusual.len(), set.len()), (Setting::ALL.len(), live.count()));
    assert!(events.iter().all(|event| reached.contains(*event)), "{reached:?}");
}

fn name(input: &WorldInput) -> String {
    let WorldInput::Action(action) = input else {
        let name = format!("{input:?}");
        return name.split(['(', ')']).nth(1).unwrap_or_default().to_owned();
    };
    let (verb, values) = action.verb_and_operands().expect("every action has a verb");
    let to =
        if values.contains(&OperandValue::Target(Target::Leader)) { " to the leader" } else { "" };
    format!("{}{to}", verb.id())
}
