//! The liveness checks against an oracle that knows nothing of timing: it waits much longer.
//!
//! A reported stall must never end by itself, and one that outlasts all repairs must be reported.

use crate::common::{Dice, any, ask, put, report, server};
use raft::Rule;
use sim::{
    Action, DiskAction, DiskState, Duration, DurationRange, LinkAction, Property, RoleKind, Run,
    Script, ServerAction, SettingValue, Settings, Target, TimedAction, Violation, World, set,
};
use std::collections::BTreeMap;

/// Longer than any delay in these runs, plus three times the checks' time limit.
const WAIT: Duration = Duration::ms(40_000);

/// A run whose script grows while it plays.
struct Trial {
    script: Script,
    run: Run,
}

impl Trial {
    fn new(seed: u64, dice: &mut Dice) -> Self {
        let mut settings = Settings { servers: dice.one_of(&[2, 3, 3, 5]), ..Settings::default() };
        settings.revision = dice.below(3) as u32;
        settings.raft.pre_vote = dice.below(4) == 0;
        if dice.below(3) == 0 {
            settings.raft.off = settings.raft.off.with(Rule::DiskReplaced);
        }

        let settings = crate::common::with_real_mechanisms(settings, seed);
        let script = Script { settings, seed, actions: Vec::new() };
        Self { run: Run::new(&script), script }
    }

    fn world(&self) -> &World {
        self.run.world()
    }

    fn act_after(&mut self, ms: u64, action: impl Into<Action>) {
        let at = self.world().now() + Duration::ms(ms);
        self.script.actions.push(TimedAction { at, events_before: 0, action: action.into() });
        while self.run.step(&self.script, at).is_some() {}
    }

    /// Injects a fault of any kind, often one that stalls a cluster or only seems to.
    fn inject(&mut self, dice: &mut Dice, value: u64) {
        let ms = dice.one_of(&[1, 60, 400]);
        let id = server(1 + dice.below(self.world().servers().len() as u64) as u8);
        match dice.below(8) {
            0 => {
                self.act_after(ms, ServerAction::Crash(id));
                self.act_after(1, ServerAction::Wipe(id));
                self.act_after(1, ServerAction::Restart(id));
            }
            1 => self.act_after(ms, ask(Target::Leader, put("x", value))),
            2 => {
                let (name, slow, default) = dice.one_of(&timing_settings());
                self.act_after(ms, set::<Action>(name, slow).expect(name));
                self.act_after(400, set::<Action>(name, default).expect(name));
            }
            _ => {
                let verb = dice.one_of(&Action::verbs().collect::<Vec<_>>());
                let action = any(verb, self.world(), dice, value);
                self.act_after(ms, action);
            }
        }
    }

    fn repair(&mut self) {
        self.act_after(1, sim::RandomFaultsAction::Stop());
        self.act_after(1, LinkAction::Heal());
        self.act_after(
            0,
            set::<Action>("disk tail", SettingValue::Fraction(0)).expect("a setting"),
        );
        self.act_after(
            0,
            set::<Action>("raft fast-step-down", SettingValue::Switch(false)).expect("a setting"),
        );
        for id in self.world().all_servers().iter() {
            self.act_after(1, DiskAction::SetState(id, DiskState::Healthy));
            self.act_after(1, ServerAction::Resume(id));
            self.act_after(1, ServerAction::Restart(id));
        }
    }

    /// Plays on without actions, and asserts that no reported stall ends. Returns the reports.
    fn wait(&mut self) -> Vec<Violation> {
        let end = self.world().now() + WAIT;
        let mut stalls: Vec<Violation> = Vec::new();
        while self.run.step(&self.script, end).is_some() {
            let world = self.world();
            let violations = world.record().consequences.violations.iter();
            stalls.extend(violations.filter(|violation| violation.property.is_liveness()));
            for stall in &stalls {
                assert!(lasts(stall, world), "{stall:?} ended\n{}", report(&self.script));
            }
        }
        stalls
    }
}

/// Settings whose delays can outlast them, each with a slow value and its default.
fn timing_settings() -> [(&'static str, SettingValue, SettingValue); 5] {
    let default = Settings::default();
    let slow = SettingValue::Range(DurationRange::ms(8_000, 9_000));
    [
        ("election timeout", slow, SettingValue::Range(default.election_timeout)),
        (
            "heartbeat",
            SettingValue::Duration(Duration::ms(9_000)),
            SettingValue::Duration(default.heartbeat),
        ),
        ("disk sync", slow, SettingValue::Range(default.disk_sync)),
        (
            "disk group-wait",
            SettingValue::Duration(Duration::ms(9_000)),
            SettingValue::Duration(default.group_wait),
        ),
        ("network latency", slow, SettingValue::Range(default.link.latency)),
    ]
}

fn lasts(stall: &Violation, world: &World) -> bool {
    if stall.property == Property::ReplicationLiveness {
        return world.server(stall.server).expect("a server").node().commit_index() < stall.index;
    }
    !world.record().consequences.role_change.iter().any(|change| change.to == RoleKind::Leader)
}

/// True if all servers run at the usual pace, and each counts all of them as voters.
fn is_whole(world: &World) -> bool {
    world.servers().iter().all(|server| {
        server.running().is_some()
            && server.clock().rate_ppm() == 1_000_000
            && server.node().configuration().0.voters == world.all_servers()
    })
}

/// The property that a repaired cluster violates after the long wait, if any.
fn remaining_stall(world: &World) -> Option<Property> {
    let Some(leader) = world.leader() else { return Some(Property::LeaderLiveness) };
    let committed = world.server(leader).expect("a server").node().commit_index();
    let lags = world.servers().iter().any(|server| server.node().commit_index() < committed);
    lags.then_some(Property::ReplicationLiveness)
}

#[test]
#[ignore = "slow"]
fn a_stall_is_reported_if_and_only_if_waiting_does_not_end_it() {
    let mut verdicts: BTreeMap<Option<Property>, u64> = BTreeMap::new();
    for seed in 0..test_scale::count(400).max(100) {
        let dice = &mut Dice::new(seed);
        let mut trial = Trial::new(seed, dice);
        for value in 0..8 {
            trial.inject(dice, value);
        }
        let is_repaired = dice.below(3) > 0;
        if is_repaired {
            trial.repair();
        }

        let stalls = trial.wait();
        if is_repaired && is_whole(trial.world()) {
            let reported = stalls.last().map(|stall| stall.property);
            assert_eq!(reported, remaining_stall(trial.world()), "{}", report(&trial.script));
            *verdicts.entry(reported).or_default() += 1;
        }
    }
    println!("{verdicts:?}");
    assert_eq!(verdicts.len(), 3, "{verdicts:?}");
}
