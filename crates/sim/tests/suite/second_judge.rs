//! The simulator's checks against the oracle, on random runs that mix all modes.

use crate::common::{Dice, any, any_edit, ask, put, report, server, try_something};
use crate::oracle::Oracle;
use raft::Rule;
use sim::{
    Action, Duration, DurationRange, InitialLogs, InitialRow, LinkAction, Property, Recovery,
    RecoveryStyle, Run, Script, ServerAction, Settings, Target, Time, TimedAction, World,
};
use std::collections::{BTreeMap, BTreeSet};

const ACTIONS: u64 = 40;

fn settings(dice: &mut Dice) -> Settings {
    let mut settings = Settings { servers: dice.one_of(&[2, 3, 3, 3, 5]), ..Settings::default() };
    settings.revision = dice.below(3) as u32;
    settings.raft.leader_noop = dice.below(4) > 0;
    settings.disk_sync = dice.one_of(&[DurationRange::ms(1, 3), DurationRange::ms(20, 60)]);
    settings.clients.sessions = dice.one_of(&[0, 0, 4]);
    settings.raft.variants.early_step_down = dice.below(8) == 0;
    settings.raft.paxos = dice.below(6) == 0;
    settings.raft.pre_vote = dice.below(4) == 0;
    settings.raft.batch = dice.one_of(&[1, settings.raft.batch]);
    let optional: Vec<Rule> = Rule::ALL.iter().copied().filter(|it| it.can_be_off()).collect();
    for _ in 0..dice.one_of(&[0, 0, 3, 8]) {
        settings.raft.off = settings.raft.off.with(dice.one_of(&optional));
    }
    if dice.below(4) == 0 {
        settings.start =
            InitialLogs::from_rows(&initial_rows(dice, settings.servers)).expect("valid rows");
    }
    if dice.below(4) == 0 {
        settings.sites = crate::common::any_sites(settings.servers, dice);
    }
    settings
}

/// An initial state, which often cannot occur.
fn initial_rows(dice: &mut Dice, servers: u8) -> Vec<InitialRow> {
    let has_details = dice.below(2) == 0;
    let leader = dice.below(2 * u64::from(servers));
    let mut rows = Vec::new();
    for slot in 0..u64::from(servers) {
        let mut row = InitialRow::of(dice.one_of(&[&[][..], &[1], &[1, 1], &[1, 2]]));
        if has_details {
            for (_, command) in &mut row.entries {
                *command = dice.one_of(&["stock=15", "stock=15", "stock=15", "stock=0"]).into();
            }
            row.commit_index = dice.below(row.entries.len() as u64 + 1) as u8;
            row.term = Some(2 + dice.below(2) as u8);
            row.is_leader = slot == leader;
        }
        rows.push(row);
    }
    rows
}

/// An action, often one of those that lead to two clusters with writes of their own.
fn action(world: &World, dice: &mut Dice, value: u64, has_recoveries: bool) -> Action {
    let one = server(1 + dice.below(world.servers().len() as u64) as u8);
    match dice.below(14) {
        0 | 1 => ask(Target::Server(one), put("x", value)),
        2 => ServerAction::Crash(one).into(),
        3 => ServerAction::Restart(one).into(),
        4 => LinkAction::Partition(vec![[one].into_iter().collect()]).into(),
        5 if has_recoveries => {
            Action::Recovery(Recovery { server: one, style: dice.one_of(&RecoveryStyle::ALL) })
        }
        // An automatic snapshot would replace entries in the record that applies them, unseen by the oracle.
        6 => ServerAction::Compact(one).into(),
        7 => ask(Target::Server(one), sim::Command::Get { key: "x".into() }),
        8 | 9 => {
            let name = dice.one_of(&["read", "read", "append", "retry", "retry"]);
            any(Action::verbs().find(|verb| verb.name == name).expect(name), world, dice, value)
        }
        _ => try_something(world, dice, value),
    }
}

/// An action of a run in which S3 misses some writes, S2 forgets them, and S1 returns only after newer ones.
fn losing_action(world: &World, dice: &mut Dice, value: u64) -> Action {
    let key = dice.one_of(&["x", "y"]);
    match (value, dice.below(4)) {
        (4, _) => LinkAction::Partition(vec![[server(3)].into_iter().collect()]).into(),
        (10, _) => ServerAction::Crash(server(1)).into(),
        (11, _) => ServerAction::Crash(server(2)).into(),
        (12, _) => ServerAction::Wipe(server(2)).into(),
        (13, _) => ServerAction::Restart(server(2)).into(),
        (14, _) => LinkAction::Heal().into(),
        (24, _) => ServerAction::Restart(server(1)).into(),
        (_, 0) => ask(Target::Leader, put(key, value)),
        (_, 1) => ask(Target::Leader, sim::Command::Get { key: key.into() }),
        _ => action(world, dice, value, false),
    }
}

/// The safety properties that the simulator has reported.
fn reported(world: &World) -> BTreeSet<Property> {
    let all = world.violations().iter().map(|(_, violation)| violation.property);
    all.filter(|it| !it.is_liveness()).collect()
}

/// Each server's role, indexes and log, for the message of a failure.
fn logs(world: &World) -> String {
    let line = |server: &sim::Server| {
        let (node, log) = (server.node(), server.node().log());
        let terms: Vec<u64> =
            log.iter_from(log.compacted().index.next()).map(|it| it.1.term.0).collect();
        let (id, role, term) = (node.id(), server.role(), node.current_term());
        format!(
            "{id} {role:?} in term {term}, applied {}, {:?} {terms:?}",
            node.last_applied(),
            log.compacted()
        )
    };
    world.servers().iter().map(line).collect::<Vec<_>>().join("\n")
}

/// Plays a random run, and compares both verdicts after every record. Returns the last.
fn judged_twice(seed: u64, has_edits: bool) -> (BTreeSet<Property>, Run) {
    let dice = &mut Dice::new(seed);
    let mut script = Script {
        settings: crate::common::with_real_mechanisms(settings(dice), seed),
        seed,
        actions: Vec::new(),
    };
    if has_edits {
        script.settings.raft.paxos = false;
    }
    let has_recoveries = dice.below(2) == 0;
    let loses_writes = seed % 4 == 3 && script.settings.servers == 3;
    if loses_writes {
        script.settings.raft.off = script.settings.raft.off.with(Rule::DiskReplaced);
    }

    let mut run = Run::new(&script);
    let mut oracle = Oracle::default();
    oracle.observe(run.world());
    let mut now = Time::ZERO;
    for value in 0..ACTIONS {
        let chosen = if has_edits && dice.below(4) == 0 {
            // The message that is chosen must still be in flight.
            now = now + Duration(1);
            any_edit(run.world(), dice)
        } else {
            now = now
                + Duration::ms(dice.one_of(if loses_writes {
                    &[60, 350]
                } else {
                    &[1, 15, 60, 350]
                }));
            match run.world().leader() {
                Some(leader) if has_edits && dice.below(5) == 0 => {
                    ServerAction::Compact(leader).into()
                }
                _ if loses_writes => losing_action(run.world(), dice, value),
                _ => action(run.world(), dice, value, has_recoveries),
            }
        };
        script.actions.push(TimedAction { at: now, events_before: 0, action: chosen });
        while run.step(&script, now).is_some() {
            let world = run.world();
            oracle.observe(world);
            assert!(
                reported(world) == oracle.violated,
                "only the simulator has {:?}, and only the oracle {:?}\n{:?}\n{:?}\n{}\n{}",
                &reported(world) - &oracle.violated,
                &oracle.violated - &reported(world),
                world.record(),
                world.violations(),
                logs(world),
                report(&script)
            );

            // A snapshot is in flight too briefly for the other edits to meet it.
            let at = world.now() + Duration(1);
            let is_snapshot =
                |it: &sim::InFlight| sim::Field::Data.of_message(&it.message).is_some();
            let has_room = at < now && run.actions_done() + 1 == script.actions.len();
            if has_edits && has_room && world.messages().any(is_snapshot) && dice.below(4) == 0 {
                let edit = TimedAction { at, events_before: 0, action: any_edit(world, dice) };
                script.actions.insert(run.actions_done(), edit);
            }
        }
    }
    (oracle.violated, run)
}

#[test]
#[ignore = "slow"]
fn the_simulator_and_the_oracle_find_the_same_violations_at_the_same_records() {
    let seeds = test_scale::count(1_500).max(500);
    let mut runs: BTreeMap<Option<Property>, u64> = BTreeMap::new();
    for seed in 0..seeds {
        let (violated, ..) = judged_twice(seed, false);
        if violated.is_empty() {
            *runs.entry(None).or_default() += 1;
        }
        for property in violated {
            *runs.entry(Some(property)).or_default() += 1;
        }
    }
    println!("{runs:?}");
    assert!(seeds / 4 < runs[&None], "{runs:?}");
    // Only a user server can overwrite its own entries as the leader, lower its term, or misplace its commit index.
    let impossible = [
        Property::LeaderAppendOnly,
        Property::MonotonicTerm,
        Property::MonotonicCommit,
        Property::IndexesInOrder,
    ];
    for property in Property::ALL.iter().filter(|it| !it.is_liveness() && !impossible.contains(it))
    {
        assert!(runs.contains_key(&Some(*property)), "{property:?} is never violated: {runs:?}");
    }
}

#[test]
#[ignore = "slow"]
fn edits_among_all_other_faults_are_judged_alike() {
    let mut fields: BTreeMap<&str, u64> = BTreeMap::new();
    for seed in 0..test_scale::count(500).max(400) {
        let (_, run) = judged_twice(seed, true);
        let world = run.world();
        for past in world.edits() {
            *fields.entry(past.edit.field.name()).or_default() += 1;
        }
    }
    println!("{fields:?}");
    assert_eq!(fields.len(), 8, "{fields:?}");
}

#[test]
fn renumbering_the_servers_of_an_initial_state_changes_no_verdict() {
    let mut seen = BTreeSet::new();
    for seed in 0..500 {
        let mut rows = initial_rows(&mut Dice::new(seed), 3);
        let mut verdicts = BTreeSet::new();
        for swap in 0..6 {
            rows.swap(swap % 2, 2);
            let start = InitialLogs::from_rows(&rows).unwrap();
            let world = World::new(Settings { servers: 3, start, ..Settings::default() }, 0);
            let mut oracle = Oracle::default();
            oracle.observe(&world);
            verdicts.extend([reported(&world), oracle.violated]);
        }
        assert_eq!(verdicts.len(), 1, "{verdicts:?} for {rows:?}");
        seen.extend(verdicts.into_iter().flatten());
    }
    assert_eq!(seen.len(), 4, "{seen:?}");
}
