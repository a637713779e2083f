//! Forced recovery, and the prediction of its cost.

use crate::common::{Dice, ask, does, on, put, server, set};
use raft::{Index, NodeId};
use sim::{
    Action, AffectedWrite, ClientOperation, ClientSettings, Command, CostError, DiskAction,
    Duration, LinkAction, MemberAction, Outcome, Property, Recovery, RecoveryStyle, Refusal,
    RequestStatus, Script, ServerAction, Settings, Target, Timeline, World,
};
use std::collections::BTreeSet;

fn start(settings: Settings, seed: u64) -> Timeline {
    let mut timeline = Timeline::new(Script { settings, seed, actions: Vec::new() });
    does(&mut timeline, ServerAction::ElectionTimeout(server(1)));
    on(&mut timeline, 140);
    timeline
}

fn key(command: &Command) -> String {
    let (Command::Put { key, .. } | Command::Append { key, .. }) = command else {
        panic!("{command} is not one of the test's writes")
    };
    key.clone()
}

fn keys(writes: &[AffectedWrite]) -> BTreeSet<String> {
    writes.iter().map(|it| key(&it.command)).collect()
}

fn stored(world: &World, id: NodeId) -> BTreeSet<String> {
    let running = world.server(id).and_then(|it| it.running()).expect("the server is up");
    running.store().iter().map(|(key, _)| key.to_owned()).collect()
}

/// A cluster after random faults. Each write has a key of its own.
fn after_faults(seed: u64) -> Timeline {
    let mut dice = Dice::new(seed);
    let mut settings = Settings { servers: dice.one_of(&[3, 4, 5]), ..Settings::default() };
    settings.raft.snapshot_every = dice.one_of(&[0, 0, 3]);
    settings.batch_wait = Duration::ms(dice.one_of(&[0, 0, 4]));
    settings.clients = ClientSettings {
        sessions: dice.one_of(&[0, 4]),
        timeout: Duration::ms(dice.one_of(&[0, 45, 250])),
        retries: 3,
    };
    let mut timeline = start(settings, seed);
    for step in 0..10 + dice.below(50) {
        let id = server(1 + dice.below(u64::from(settings.servers)) as u8);
        let write = Command::Append { key: format!("k{step}"), value: "v".into() };
        let action: Action = match dice.below(20) {
            0 => ServerAction::Crash(id).into(),
            1 => ServerAction::CrashTorn(id).into(),
            2 | 3 => ServerAction::Restart(id).into(),
            4 => LinkAction::Partition(vec![
                [timeline.world().leader().unwrap_or(id)].into_iter().collect(),
            ])
            .into(),
            5 => LinkAction::Heal().into(),
            6 => dice.one_of(&[ServerAction::Pause(id), ServerAction::Resume(id)]).into(),
            7 => ServerAction::ElectionTimeout(id).into(),
            8 => dice.one_of(&[MemberAction::Remove(id), MemberAction::Add(id)]).into(),
            9 => ask(Target::Server(id), write),
            _ => ask(Target::Leader, write),
        };
        _ = timeline.act(action);
        on(&mut timeline, dice.one_of(&[1, 15, 30, 120]));
    }
    timeline
}

/// The keys of the acknowledged writes.
fn acknowledged(world: &World) -> BTreeSet<String> {
    let key = |it: &sim::ClientRequest| match (&it.operation, &it.status) {
        (
            ClientOperation::Command(command),
            RequestStatus::Completed { outcome: Outcome::Acknowledged { response, .. }, .. },
        ) if *response != sim::Response::NoSession => Some(key(command)),
        _ => None,
    };
    world.completed_from(0).filter_map(key).collect()
}

#[test]
fn the_predicted_cost_equals_the_actual_one_in_both_styles() {
    // For each style, the number of recoveries that lose nothing, lose writes, and force writes.
    let mut seen = [[0; 3]; 2];
    for seed in 0..150 {
        let before = after_faults(seed);
        let world = before.world();
        let acknowledged = acknowledged(world);
        for (id, style) in
            world.all_servers().iter().flat_map(|id| RecoveryStyle::ALL.map(|it| (id, it)))
        {
            let (recovery, case) = (Recovery { server: id, style }, (seed, id, style));
            let cost = match recovery.cost(world) {
                Err(CostError::Refused(Refusal::NotOnDisk(..))) => continue,
                other => other.expect("a cost"),
            };
            let mut after = before.clone();
            world.all_servers().iter().for_each(|id| _ = after.act(ServerAction::Crash(id)));
            does(&mut after, Action::Recovery(recovery));
            let (kept, forced) = (stored(after.world(), id), keys(&cost.forced));
            // Without sessions a retry is a write of its own, which shares its key with the first attempt.
            let clients = world.settings().clients;
            if 0 < clients.sessions || clients.timeout == Duration::ZERO {
                assert_eq!(keys(&cost.lost), &acknowledged - &kept, "{case:?}");
                let committed = |it: &&sim::ClientRequest| world.committed(it).is_some();
                let requests = || world.completed_from(0).chain(world.pending());
                let of = |it: &sim::ClientRequest| match &it.operation {
                    ClientOperation::Command(command) => Some(key(command)),
                    ClientOperation::Read(..)
                    | ClientOperation::Watch(_)
                    | ClientOperation::Session
                    | ClientOperation::Change(_) => None,
                };
                let committed: BTreeSet<_> = requests().filter(committed).filter_map(of).collect();
                let unrecorded: BTreeSet<_> =
                    requests().filter(|it| it.entry.is_none()).filter_map(of).collect();
                let unexplained = &(&(&kept - &acknowledged) - &committed) - &forced;
                assert!(unexplained.is_subset(&unrecorded), "{case:?}: {unexplained:?}");
                assert!(forced.is_subset(&kept) && forced.is_disjoint(&acknowledged), "{case:?}");
            } else {
                assert!((&acknowledged - &kept).is_subset(&keys(&cost.lost)), "{case:?}");
            }

            on(&mut after, 700);
            does(&mut after, ask(Target::Leader, put("last", 1)));
            on(&mut after, 100);
            assert_eq!(after.world().leader(), Some(id), "{case:?}");
            let first = after.world().violations().first().map(|(_, it)| it.property);
            let is_safe = first.is_none();
            // A survivor with an old term can also win a term that has had a leader.
            if first != Some(Property::ElectionSafety) {
                assert_eq!(is_safe, cost.lost_entries.is_none(), "{case:?}: {first:?}");
            }
            let counts = [is_safe, !cost.lost.is_empty(), !forced.is_empty()];
            (0..3).for_each(|it| seen[style as usize][it] += usize::from(counts[it]));

            // The old members return, which must not stop the simulator.
            world.all_servers().iter().for_each(|id| _ = after.act(ServerAction::Restart(id)));
            _ = after.act(LinkAction::Heal());
            on(&mut after, 800);
        }
    }
    let [etcd, hashicorp] = seen;
    assert!(etcd[..2].iter().chain(&hashicorp).all(|it| 30 < *it), "{seen:?}");
    assert_eq!(etcd[2], 0, "etcd commits nothing by force");
}

/// S3 has the acknowledged `y` on disk without knowing that it is committed, and only S1 has `z`.
fn quorum_lost() -> Timeline {
    let mut timeline = start(Settings { servers: 3, ..Settings::default() }, 1);
    does(&mut timeline, ask(Target::Leader, put("x", 1)));
    on(&mut timeline, 200);
    does(&mut timeline, ask(Target::Leader, put("y", 2)));
    while timeline.world().commands_acknowledged() < 2 {
        on(&mut timeline, 1);
    }
    does(&mut timeline, LinkAction::Partition(vec![set(&[1])]));
    does(&mut timeline, ask(Target::Leader, put("z", 3)));
    on(&mut timeline, 20);
    (1..=3).for_each(|id| does(&mut timeline, ServerAction::Crash(server(id))));
    timeline
}

#[test]
fn etcd_drops_an_acknowledged_entry_that_hashicorp_keeps() {
    let timeline = quorum_lost();
    let cost = |id, style| {
        let cost = Recovery { server: server(id), style }.cost(timeline.world()).expect("a cost");
        (Vec::from_iter(keys(&cost.lost)).join(" "), Vec::from_iter(keys(&cost.forced)).join(" "))
    };
    assert_eq!(cost(3, RecoveryStyle::Etcd), ("y".into(), String::new()));
    assert_eq!(cost(3, RecoveryStyle::Hashicorp), (String::new(), String::new()));
    assert_eq!(cost(1, RecoveryStyle::Etcd), (String::new(), String::new()));
    assert_eq!(cost(1, RecoveryStyle::Hashicorp), (String::new(), "z".into()));
}

#[test]
fn old_members_form_a_second_cluster_and_the_recovery_is_among_the_causes() {
    let mut timeline = quorum_lost();
    let recovery = Recovery { server: server(3), style: RecoveryStyle::Etcd };
    does(&mut timeline, LinkAction::Heal());
    does(&mut timeline, Action::Recovery(recovery));
    (1..=2).for_each(|id| does(&mut timeline, ServerAction::Restart(server(id))));
    on(&mut timeline, 1_500);
    let world = timeline.world();
    let leaders = world.servers().iter().filter(|it| it.role() == sim::RoleKind::Leader);
    assert_eq!(leaders.count(), 2);
    assert!(stored(world, server(1)).contains("y") && !stored(world, server(3)).contains("y"));
    assert!(!world.violations().is_empty());
    for (record, violation) in world.violations() {
        let steps = timeline.causal_chain_of(*record, *violation).expect("a chain").steps;
        assert!(
            steps.iter().any(|it| it.record.action() == Some(&Action::Recovery(recovery))),
            "{violation:?}"
        );
    }
    assert!(
        matches!(recovery.cost(world), Err(CostError::Diverged(it)) if Property::FIGURE_3.contains(&it))
    );
}

#[test]
fn another_survivor_that_keeps_campaigning_does_not_depose_the_recovered_server() {
    for style in RecoveryStyle::ALL {
        let mut timeline = start(Settings::default(), 1);
        on(&mut timeline, 200);
        (1..=4).for_each(|id| does(&mut timeline, ServerAction::Crash(server(id))));
        does(&mut timeline, Action::Recovery(Recovery { server: server(4), style }));
        on(&mut timeline, 3_000);
        let node = timeline.world().server(server(4)).expect("S4").node();
        assert_eq!((timeline.world().leader(), node.current_term().0), (Some(server(4)), 2));
        assert_eq!(timeline.world().violations(), []);
    }
}

#[test]
fn a_recovered_cluster_grows_again() {
    let mut timeline = quorum_lost();
    does(
        &mut timeline,
        Action::Recovery(Recovery { server: server(1), style: RecoveryStyle::Hashicorp }),
    );
    on(&mut timeline, 500);
    does(&mut timeline, MemberAction::Add(server(4)));
    on(&mut timeline, 500);
    assert_eq!(timeline.world().members(), set(&[1, 4]));
    assert_eq!(Vec::from_iter(stored(timeline.world(), server(4))), ["x", "y", "z"]);
    assert_eq!(timeline.world().violations(), []);
}

#[test]
fn a_running_server_and_an_empty_or_corrupt_disk_are_refused() {
    let mut timeline = quorum_lost();
    does(&mut timeline, ServerAction::Restart(server(1)));
    does(&mut timeline, ServerAction::Wipe(server(2)));
    does(&mut timeline, DiskAction::Corrupt(server(3), Index(2)));
    let refusals = [1, 2, 3].map(|id| {
        timeline
            .world()
            .allows(&Action::Recovery(Recovery { server: server(id), style: RecoveryStyle::Etcd }))
    });
    let expected = [
        Refusal::Up(server(1)),
        Refusal::NotOnDisk(server(2), Index(1)),
        Refusal::Corrupt(server(3), Index(2)),
    ];
    assert_eq!(refusals, expected.map(Err));
}
