//! Every action, in every state of its subject.

use crate::common::{Dice, act, ask, message, play, put, server, set, try_something, view};
use raft::{Fired, Index, NodeId, NodeSet, Rule, Timer};
use sim::{
    Action, Command, Delivery, Edge, Event, LinkAction, MessageAction, MessageId, MessageKind,
    Outcome, Property, Record, RequestStatus, Setting, SettingAction, SettingValue, WorldInput,
};
use sim::{Duration, DurationRange, RoleKind, Settings, Target, Time, World};
use sim::{Refusal, Run, Script, ServerAction};
use std::collections::{BTreeMap, BTreeSet};

const LEADER: Target = Target::Leader;

/// Does `action` in a copy of the world.
fn tried(world: &World, input: impl Into<WorldInput>) -> World {
    let mut world = world.clone();
    world.step(input);
    world
}

/// A world in which every standing occurs: one server leads, one follows, one was cut off and
/// campaigns in vain, and one is down.
struct Stage {
    world: World,
    leader: NodeId,
    follower: NodeId,
    candidate: NodeId,
    down: NodeId,
}

fn stage() -> Stage {
    let mut script = Script { seed: 7, ..Script::default() };
    let leader = play(&script, Time::ms(500)).world().leader().expect("half a second is enough");
    let mut others = script.settings.all_servers().iter().filter(|id| *id != leader);
    let mut other = || others.next().expect("there are five");
    let (follower, candidate, down) = (other(), other(), other());
    let alone = LinkAction::Partition(vec![[candidate].into_iter().collect()]);
    script.actions = vec![
        act(500, ask(LEADER, put("x", 1))),
        act(700, alone),
        act(700, ServerAction::Crash(down)),
    ];
    let world = play(&script, Time::ms(1_200)).world().clone();
    let role = |id| world.server(id).map(sim::Server::role);
    assert_eq!(role(leader), Some(RoleKind::Leader));
    assert_eq!(role(follower), Some(RoleKind::Follower));
    assert_eq!(role(candidate), Some(RoleKind::Candidate));
    assert_eq!(role(down), Some(RoleKind::Down));
    Stage { world, leader, follower, candidate, down }
}

#[test]
fn a_server_can_be_crashed_while_it_is_up_and_restarted_while_it_is_down() {
    let Stage { world, leader, follower, candidate, down } = stage();
    for up in [leader, follower, candidate] {
        assert_eq!(world.allows(&ServerAction::Restart(up).into()), Err(Refusal::Up(up)));
        let crashed = tried(&world, ServerAction::Crash(up));
        let server = crashed.server(up).expect("it is still a server");
        assert_eq!(server.role(), RoleKind::Down);
        assert_eq!(server.node().commit_index(), Index::ZERO, "Figure 2: volatile");
        assert_eq!(server.node().last_applied(), Index::ZERO, "Figure 2: volatile");
        assert_eq!(server.node().log(), &server.disk().durable().log);
        assert!(server.running().is_none(), "neither timers nor a state machine");
        assert_eq!(crashed.allows(&ServerAction::Crash(up).into()), Err(Refusal::Down(up)));
        assert_eq!(
            crashed.record().consequences.role_change.map(|change| change.to),
            Some(RoleKind::Down)
        );
    }
    assert_eq!(world.allows(&ServerAction::Crash(down).into()), Err(Refusal::Down(down)));
    let restarted = tried(&world, ServerAction::Restart(down));
    let server = restarted.server(down).expect("it is a server");
    let running = server.running().expect("it is up");
    assert_eq!(server.role(), RoleKind::Follower, "§5.2: servers start as followers");
    assert_eq!(server.node().commit_index(), Index::ZERO);
    assert_eq!(running.store().iter().count(), 0);
    assert!(running.deadline(Timer::Election).is_some());
    assert!(running.deadline(Timer::Heartbeat).is_none());
}

#[test]
fn a_timer_can_be_made_to_run_out_only_where_it_runs() {
    let Stage { world, leader, follower, candidate, down } = stage();
    let refused = |id, timer| world.allows(&ServerAction::timeout(id, timer).into()).err();
    for id in [follower, candidate] {
        let term = world.server(id).expect("a server").node().current_term();
        let after = tried(&world, ServerAction::ElectionTimeout(id));
        let node = after.server(id).expect("a server").node();
        assert_eq!((node.current_term(), node.voted_for()), (term.next(), Some(id)));
        assert_eq!(after.server(id).map(sim::Server::role), Some(RoleKind::Candidate));
        let no_timer = Refusal::NoSuchTimer(id, Timer::Heartbeat);
        assert_eq!(refused(id, Timer::Heartbeat), Some(no_timer));
    }
    let no_timer = Refusal::NoSuchTimer(leader, Timer::Election);
    assert_eq!(refused(leader, Timer::Election), Some(no_timer), "a leader has no such timeout");
    let after = tried(&world, ServerAction::HeartbeatTimeout(leader));
    assert_eq!(after.record().consequences.sent.len(), 4);
    assert_eq!(
        after.record().consequences.rules.first().map(Fired::rule),
        Some(Rule::SendsHeartbeat)
    );
    for timer in [Timer::Election, Timer::Heartbeat] {
        assert_eq!(refused(down, timer), Some(Refusal::Down(down)), "it does not come back so");
    }
}

#[test]
fn a_request_is_served_by_a_leader_and_refused_by_others() {
    let Stage { world, leader, follower, candidate, down } = stage();
    let get = || Command::Get { key: "x".into() };
    let asked = |id| tried(&world, ask(Target::Server(id), get()));
    assert_eq!(asked(leader).pending().count(), 1);
    assert_eq!(tried(&world, ask(LEADER, get())).pending().count(), 1);
    for (id, names) in [(follower, Some(leader)), (candidate, None)] {
        let world = asked(id);
        let settled =
            world.record().consequences.completed.first().map(|(_, outcome)| outcome.clone());
        assert_eq!(settled, Some(Outcome::Failed { leader: names }));
    }
    assert_eq!(world.allows(&ask(Target::Server(down), get())), Err(Refusal::Down(down)));
    for bad in ["", "two words", "#", &"x".repeat(65)] {
        assert_eq!(world.allows(&ask(LEADER, put(bad, 1))), Err(Refusal::BadCommand), "{bad}");
        assert_eq!(world.allows(&ask(LEADER, put("x", bad))), Err(Refusal::BadCommand), "{bad}");
    }
}

/// Of two that believe so, a client takes the one of the later term; without any there is none.
#[test]
fn the_leader_is_the_one_of_the_latest_term() {
    let mut script = Script { seed: 7, ..Script::default() };
    let old = play(&script, Time::ms(500)).world().leader().expect("a leader");
    script.actions = vec![act(500, LinkAction::Partition(vec![[old].into_iter().collect()]))];
    let run = play(&script, Time::ms(1_500));
    let leads = |one: &&sim::Server| one.role() == RoleKind::Leader;
    assert_eq!(run.world().servers().iter().filter(leads).count(), 2);
    let new = run.world().leader().expect("the majority has a leader");
    assert_ne!(new, old);
    let world = tried(run.world(), ask(LEADER, put("x", 1)));
    assert_eq!(world.pending().next().map(|request| request.server), Some(new));
    let beginning = World::new(Settings::default(), 7);
    assert_eq!(beginning.allows(&ask(LEADER, put("x", 1))), Err(Refusal::NoLeader));
}

#[test]
fn a_partition_needs_two_groups_that_share_nobody() {
    let world = World::new(Settings::default(), 1);
    let refused =
        |groups: &[NodeSet]| world.allows(&LinkAction::Partition(groups.to_vec()).into()).err();
    for bad in [
        &[][..],
        &[set(&[])],
        &[set(&[1, 2, 3, 4, 5])],
        &[set(&[1, 2]), set(&[2, 3])],
        &[set(&[1]), set(&[])],
        &[set(&[1, 6])],
    ] {
        assert_eq!(refused(bad), Some(Refusal::InvalidGroups), "{bad:?}");
    }
    assert_eq!(world.allows(&LinkAction::Heal().into()), Err(Refusal::NotPartitioned));
    let cut = tried(&world, LinkAction::Partition(vec![set(&[1, 2])]));
    assert_eq!(cut.groups(), [set(&[1, 2]), set(&[3, 4, 5])], "the rest is a group as well");
    assert!(cut.connects(server(1), server(2)) && cut.connects(server(3), server(5)));
    assert!(!cut.connects(server(1), server(3)) && !cut.connects(server(3), server(1)));
    let same = LinkAction::Partition(vec![set(&[3, 4, 5]), set(&[1, 2])]).into();
    assert_eq!(cut.allows(&same), Err(Refusal::SamePartition));
    let again = tried(&cut, LinkAction::Partition(vec![set(&[1]), set(&[3])]));
    assert_eq!(again.groups(), [set(&[1]), set(&[3]), set(&[2, 4, 5])]);
    let healed = tried(&again, LinkAction::Heal());
    assert!(healed.groups().is_empty() && healed.connects(server(1), server(3)));
}

#[test]
fn a_partition_loses_what_crosses_it_and_nothing_else() {
    let Stage { world, leader, .. } = stage();
    let healed = tried(&tried(&world, LinkAction::Heal()), ServerAction::HeartbeatTimeout(leader));
    let group: NodeSet = [leader, healed.servers()[0].node().id()].into_iter().collect();
    let crosses = |id: &MessageId| group.contains(id.from) != group.contains(id.to);
    let ids = |world: &World| world.messages().map(|flight| flight.id).collect::<BTreeSet<_>>();
    let before = ids(&healed);
    let cut = tried(&healed, LinkAction::Partition(vec![group]));
    let (lost, kept): (BTreeSet<_>, BTreeSet<_>) = before.into_iter().partition(crosses);
    assert!(!lost.is_empty() && !kept.is_empty());
    assert_eq!(ids(&cut), kept);
    assert_eq!(cut.record().consequences.dropped.iter().copied().collect::<BTreeSet<_>>(), lost);
    let beating = tried(&cut, ServerAction::HeartbeatTimeout(leader));
    for flight in beating.messages().filter(|flight| !kept.contains(&flight.id)) {
        let halfway = crosses(&flight.id);
        assert_eq!(flight.delivery == Delivery::LostHalfway, halfway, "{}", flight.id);
    }
}

#[test]
fn a_message_is_dropped_by_its_name_and_only_it_is() {
    let script = Script { seed: 7, ..Script::default() };
    let mut run = Run::new(&script);
    while run.world().messages().count() < 3 {
        run.step(&script, Time::ms(500));
    }
    let world = run.world();
    let flights: Vec<_> = world.messages().cloned().collect();
    let dropped = tried(world, MessageAction::Drop(flights[1].id));
    assert_eq!(dropped.record().consequences.message.as_ref(), Some(&flights[1].message));
    assert_eq!(
        dropped.messages().cloned().collect::<Vec<_>>(),
        [&flights[..1], &flights[2..]].concat()
    );
    for gone in [flights[1].id, message(1, 2, 99), message(1, 1, 1)] {
        assert_eq!(
            dropped.allows(&MessageAction::Drop(gone).into()),
            Err(Refusal::NoSuchMessage(gone))
        );
    }
}

/// Every server that is not of the cluster is refused, whatever shall be done to it.
#[test]
fn there_are_no_other_servers_than_those_of_the_cluster() {
    let world = World::new(Settings::default(), 1);
    let six = server(6);
    for action in [
        ServerAction::Crash(six).into(),
        ServerAction::Restart(six).into(),
        ServerAction::ElectionTimeout(six).into(),
        ask(Target::Server(six), put("x", 1)),
    ] {
        assert_eq!(world.allows(&action), Err(Refusal::NoSuchServer(six)), "{action:?}");
        assert!(tried(&world, action).record().refusal.is_some());
    }
    for event in [Event::Sync(six), Event::Deliver(message(1, 6, 1))] {
        assert!(tried(&world, event).record().refusal.is_some());
    }
}

/// Something that may be nonsense.
fn anything(world: &World, dice: &mut Dice, value: u64) -> WorldInput {
    let one = server(1 + dice.below(7) as u8);
    match dice.below(12) {
        10 => SettingAction::Set((&Setting::ALL[0], SettingValue::Number(3))).into(),
        11 => {
            let too_much =
                dice.one_of(&[SettingValue::Fraction(1_000_001), SettingValue::Switch(true)]);
            SettingAction::Set((&Setting::ALL[4], too_much)).into()
        }
        0 => Event::Sync(one).into(),
        1 => {
            let next = world.next().map(|(_, event)| event);
            let unknown = Event::Deliver(message(1, 2, u32::MAX));
            if dice.below(2) == 0 { unknown.into() } else { next.unwrap_or(unknown).into() }
        }
        2 => Event::Lose(message(2, 1, dice.below(9) as u32)).into(),
        3 => LinkAction::Partition(vec![set(&[1, 9]), set(&[2])]).into(),
        4 => ask(Target::Server(one), Command::Get { key: String::new() }).into(),
        _ => try_something(world, dice, value).into(),
    }
}

/// True if both worlds continue with the same records, except for their numbers.
fn goes_on_alike(mut one: World, mut other: World, records: usize) -> bool {
    let told = |record: &Record| {
        let sent: Vec<_> =
            record.consequences.sent.iter().map(|flight| (flight.id, flight.ended_at)).collect();
        (
            record.input.clone(),
            record.consequences.rules.clone(),
            sent,
            record.consequences.completed.clone(),
        )
    };
    (0..records).all(|_| match (one.next(), other.next()) {
        (Some((here, action)), Some((there, same))) => {
            here == there && told(one.step(action)) == told(other.step(same))
        }
        (None, None) => true,
        (Some(_), None) | (None, Some(_)) => false,
    })
}

#[test]
#[ignore = "slow"]
fn an_action_is_refused_where_the_world_does_not_allow_it_and_then_changes_nothing() {
    let (mut refusals, mut done) = (BTreeMap::new(), 0);
    for seed in 1..=test_scale::count(50) {
        let dice = &mut Dice::new(seed);
        let servers = dice.one_of(&[1, 2, 3, 5]);
        let mut world = World::new(Settings { servers, ..Settings::default() }, seed);
        for value in 0..80 {
            for _ in 0..dice.below(12) {
                if let Some((_, action)) = world.next() {
                    world.step(action);
                }
            }
            let input = anything(&world, dice, value);
            let allowed = match &input {
                WorldInput::Action(action) => Some(world.allows(action)),
                WorldInput::Event(_) => None,
            };
            let (number, digest) = (world.record().number, world.digest());
            let after = tried(&world, input.clone());
            let refused = after.record().refusal;
            if let Some(allowed) = allowed {
                assert_eq!(refused, allowed.err(), "{input:?}");
            }
            assert_eq!((after.record().number, &after.record().input), (number + 1, &input));
            assert_ne!(after.digest(), digest);
            if let Some(refusal) = refused {
                assert_eq!(view(&after), view(&world), "{input:?} was refused");
                assert!(goes_on_alike(after, world.clone(), 20), "{input:?} was refused");
                let name = format!("{refusal:?}");
                *refusals.entry(name.split('(').next().map(str::to_owned)).or_insert(0) += 1;
            } else {
                done += 1;
                world = after;
            }
        }
    }
    assert!(done > test_scale::count(1_000), "{done}");
    if test_scale::is_full() {
        // The table of actions reaches the others.
        assert!(refusals.len() > 20, "of many reasons: {refusals:?}");
    }
}

#[test]
fn a_crash_loses_exactly_what_was_not_synced() {
    let disk_sync = DurationRange::ms(10, 40);
    let settings = Settings { servers: 3, disk_sync, ..Settings::default() };
    let mut lost = 0;
    for seed in 1..=20 {
        let dice = &mut Dice::new(seed);
        let mut script = Script { settings, seed, actions: vec![] };
        for count in 0..200 {
            script.insert(act(300 + dice.below(2_000), ask(LEADER, put("x", count))));
        }
        let mut run = Run::new(&script);
        for ms in (300..2_300).step_by(50) {
            while run.step(&script, Time::ms(ms)).is_some() {}
            for one in run.world().servers() {
                let crashed = tried(run.world(), ServerAction::Crash(one.node().id()));
                let after = crashed.server(one.node().id()).expect("a server");
                assert_eq!(after.disk().durable(), one.disk().durable());
                assert_eq!(after.disk().waiting(), 0);
                assert_eq!(after.node().log(), &one.disk().durable().log);
                assert_eq!(after.node().current_term(), one.disk().durable().current_term);
                assert_eq!(after.node().voted_for(), one.disk().durable().voted_for);
                let memory = one.node().log().last_index().0;
                let kept = after.node().log().last_index().0;
                assert_eq!(
                    one.disk().waiting() == 0,
                    one.node().log() == after.node().log()
                        && one.node().current_term() == after.node().current_term()
                        && one.node().voted_for() == after.node().voted_for()
                );
                lost += memory.saturating_sub(kept);
                let back = tried(&crashed, ServerAction::Restart(one.node().id()));
                let syncs = |(_, event): (Time, Event)| event == Event::Sync(one.node().id());
                assert!(!back.next().is_some_and(syncs), "the old sync does not end any more");
            }
        }
    }
    assert!(100 < lost, "{lost} entries lost in all crashes");
}

#[test]
fn the_clients_of_a_server_that_crashes_learn_that_nobody_knows() {
    let mut script = Script { seed: 7, ..Script::default() };
    let leader = play(&script, Time::ms(500)).world().leader().expect("a leader");
    script.actions = vec![
        act(500, ask(LEADER, put("x", 1))),
        act(501, ask(LEADER, put("x", 2))),
        act(502, ServerAction::Crash(leader)),
    ];
    let run = play(&script, Time::ms(502));
    let ends: Vec<_> =
        run.world().completed_from(0).map(|request| request.status.clone()).collect();
    let unknown = RequestStatus::Completed { at: Time::ms(502), outcome: Outcome::Unknown };
    assert_eq!(ends, [unknown.clone(), unknown]);
    assert_eq!(run.world().pending().count(), 0);
    assert_eq!(run.world().record().consequences.completed.len(), 2);
}

#[test]
fn a_link_keeps_the_order_of_its_messages_and_every_message_ends_once() {
    for seed in 1..=10 {
        let latency = DurationRange::ms(1, 80);
        let settings = Settings {
            link: sim::Link { latency, loss_ppm: 100_000, ..sim::Link::default() },
            ..Settings::default()
        };
        let timeline = crate::common::lived(settings, seed, Time::ms(4_000), 60);
        let script = timeline.branch().script().clone();
        let mut run = Run::new(&script);
        let (mut in_flight, mut moved) = (BTreeSet::new(), BTreeSet::new());
        let mut last: BTreeMap<(NodeId, NodeId), u32> = BTreeMap::new();
        let mut shuffles = false;
        while let Some(record) = run.step(&script, Time::ms(4_000)) {
            let mut delivered = None;
            let set = record.action().is_some_and(|action| matches!(action, Action::Setting(_)));
            shuffles |= set;
            match &record.input {
                WorldInput::Event(Event::Deliver(id)) if moved.contains(id) => {
                    assert!(in_flight.remove(id), "seed {seed}: {id} arrived twice");
                }
                WorldInput::Event(Event::Deliver(id)) => {
                    let before = last.insert((id.from, id.to), id.number);
                    let kept = shuffles || before < Some(id.number);
                    assert!(kept, "seed {seed}: {id} after {before:?}");
                    assert!(in_flight.remove(id), "seed {seed}: {id} arrived twice");
                }
                WorldInput::Event(Event::Lose(id))
                | WorldInput::Action(Action::Message(MessageAction::Drop(id))) => {
                    assert!(in_flight.remove(id), "seed {seed}: {id} ended twice");
                }
                WorldInput::Action(Action::Message(MessageAction::Deliver(id))) => {
                    delivered = Some(*id)
                }
                WorldInput::Event(
                    Event::Hold(_)
                    | Event::Sync(_)
                    | Event::Timeout(..)
                    | Event::BatchTimeout(_)
                    | Event::ClientTimeout(_)
                    | Event::Autopilot(_)
                    | Event::RandomFault,
                )
                | WorldInput::Action(_) => {}
            }
            if let Some(Action::Message(MessageAction::Drop(id))) = &record.injected_fault {
                assert!(in_flight.remove(id), "seed {seed}: {id} ended twice");
            }
            // Delayed and copied messages keep no order.
            moved.extend(record.consequences.rerouted.iter().map(|one| one.id));
            let copies = record.consequences.sent.iter().filter(|one| one.id.as_copy().is_some());
            moved.extend(copies.map(|one| one.id));
            for id in &record.consequences.dropped {
                assert!(in_flight.remove(id), "seed {seed}: {id} ended twice");
            }
            in_flight.extend(record.consequences.sent.iter().map(|flight| flight.id));
            // At a server that is frozen it waits.
            let waits = |id: &MessageId| run.world().messages().any(|flight| flight.id == *id);
            if let Some(id) = delivered.filter(|id| !waits(id)) {
                assert!(in_flight.remove(&id), "seed {seed}: {id} arrived twice");
            }
        }
        let left: BTreeSet<_> = run.world().messages().map(|flight| flight.id).collect();
        assert_eq!(in_flight, left, "seed {seed}");
    }
}

/// A disk takes its time for every write, also for one that is asked for while it completes
/// another: a lone server's first entry follows its vote and is durable one sync later.
#[test]
fn no_write_is_durable_before_its_sync_is_over() {
    let disk_sync = DurationRange::fixed(Duration::ms(10));
    let settings = Settings { servers: 1, disk_sync, ..Settings::default() };
    let script = Script { settings, seed: 1, actions: vec![] };
    let mut run = Run::new(&script);
    let mut elected = None;
    while run.world().committed_through() == Index::ZERO {
        let record = run.step(&script, Time::ms(1_000)).expect("a lone server elects itself");
        if record.consequences.role_change.is_some_and(|change| change.to == RoleKind::Leader) {
            elected = Some(record.time);
        }
    }
    let elected = elected.expect("it leads before it commits");
    assert_eq!(run.world().now(), elected + Duration::ms(10));
}

#[test]
fn a_message_that_finds_a_server_down_has_no_effect() {
    let Stage { world, leader, down, .. } = stage();
    let mut world = tried(&world, ServerAction::HeartbeatTimeout(leader));
    let mut delivered = 0;
    for _ in 0..200 {
        let (_, event) = world.next().expect("there are timers");
        let record = world.step(event);
        if let Event::Deliver(id) = event
            && id.to == down
        {
            delivered += 1;
            assert_eq!(
                (
                    record.consequences.server,
                    record.consequences.rules.len(),
                    record.consequences.sent.len()
                ),
                (None, 0, 0)
            );
        }
    }
    assert!(0 < delivered);
    assert_eq!(world.server(down).map(sim::Server::role), Some(RoleKind::Down));
}

/// A changed setting applies from then on: to the next draw, and to every server, even one that is
/// down and restarts later.
#[test]
fn a_setting_is_in_force_once_it_is_set() {
    let Stage { world, leader, down, .. } = stage();
    let named = |name| Setting::ALL.iter().find(|row| row.name == name).expect("a setting");
    let lossy = SettingAction::Set((named("network loss"), SettingValue::Fraction(1_000_000)));
    let mut world = tried(&world, lossy.clone());
    assert_eq!(world.allows(&lossy.into()), Err(Refusal::SameSetting(named("network loss"))));
    let sent = &world.step(ServerAction::HeartbeatTimeout(leader)).consequences.sent;
    assert!(!sent.is_empty() && sent.iter().all(|flight| !flight.arrived));
    let watched = SettingAction::Set((named("raft check-quorum"), SettingValue::Switch(true)));
    let record = world.step(watched);
    assert_eq!((record.consequences.server, record.is_notable()), (None, true));
    let server = |world: &World, id| world.server(id).expect("a server").clone();
    let timer = |world: &World, id| server(world, id).running()?.deadline(Timer::Election);
    assert!(timer(&world, leader).is_some(), "a leader that watches has an election timer");
    assert!(!server(&world, down).node().config().check_quorum);
    world.step(ServerAction::Restart(down));
    assert!(server(&world, down).node().config().check_quorum);
}

/// A server that wakes up handles the waiting messages before its timers.
#[test]
fn a_server_that_wakes_reads_what_waits_before_its_timers_run_out() {
    let mut script = Script { seed: 7, ..Script::default() };
    let leader = play(&script, Time::ms(500)).world().leader().expect("a leader");
    let frozen =
        script.settings.all_servers().iter().find(|id| *id != leader).expect("there are five");
    // Longer than any election timeout, while the leader is heard all the time.
    script.actions =
        vec![act(500, ServerAction::Pause(frozen)), act(1_500, ServerAction::Resume(frozen))];
    let mut run = play(&script, Time::ms(500));
    let node = |run: &Run, id| run.world().server(id).expect("a server").node().clone();
    for action in [ServerAction::Pause(frozen), ServerAction::ElectionTimeout(frozen)] {
        assert_eq!(
            run.world().allows(&action.into()),
            Err(Refusal::Frozen(frozen)),
            "it cannot act"
        );
    }
    let (before, mut held) = (node(&run, frozen), 0);
    while let Some(record) = run.step(&script, Time::ms(1_499)) {
        assert_ne!(record.consequences.server, Some(frozen), "it does nothing");
        let hold = |id: &MessageId| id.to == frozen;
        held +=
            usize::from(matches!(&record.input, WorldInput::Event(Event::Hold(id)) if hold(id)));
    }
    assert_eq!(node(&run, frozen), before);
    let waits = |flight: &&sim::InFlight| flight.delivery == Delivery::Held;
    assert_eq!(run.world().messages().filter(waits).count(), held);
    let mut read = 0;
    while let Some(record) = run.step(&script, Time::ms(1_500)) {
        read += usize::from(record.consequences.server == Some(frozen));
    }
    assert!(15 < held && held <= read, "{held} waited, {read} were read");
    let role = |id| run.world().server(id).expect("a server").role();
    assert_eq!(role(frozen), RoleKind::Follower, "it heard its leader");
    assert_eq!(role(leader), RoleKind::Leader, "nobody deposed it");
    assert_eq!(node(&run, leader).current_term(), before.current_term());
}

/// A leader that was frozen while another one was elected steps down by the rules, and not before.
#[test]
fn a_leader_that_wakes_is_deposed_by_what_it_reads() {
    let mut script = Script { seed: 7, ..Script::default() };
    let old = play(&script, Time::ms(500)).world().leader().expect("a leader");
    script.actions =
        vec![act(500, ServerAction::Pause(old)), act(2_000, ServerAction::Resume(old))];
    let mut run = play(&script, Time::ms(1_999));
    let role = |run: &Run, id| run.world().server(id).map(sim::Server::role);
    assert_eq!(role(&run, old), Some(RoleKind::Leader), "it knows nothing yet");
    let new = run.world().leader().expect("the others have a leader");
    assert_ne!(new, old);
    let woke = run.step(&script, Time::ms(2_000)).expect("the act is due");
    assert_eq!(woke.consequences.rules.len(), 0, "to wake decides nothing");
    while run.step(&script, Time::ms(2_000)).is_some() {}
    assert_eq!(role(&run, old), Some(RoleKind::Follower));
    assert_eq!(run.world().leader(), Some(new));
    while let Some(record) = run.step(&script, Time::ms(4_000)) {
        assert_eq!(record.consequences.violations, []);
    }
    assert_eq!(run.world().leader(), Some(new), "and it stays");
}

/// Waiting messages are lost when a frozen server crashes.
#[test]
fn a_frozen_server_that_crashes_loses_what_waits_and_keeps_what_its_disk_wrote() {
    let mut script = Script { seed: 7, ..Script::default() };
    let leader = play(&script, Time::ms(500)).world().leader().expect("a leader");
    let frozen =
        script.settings.all_servers().iter().find(|id| *id != leader).expect("there are five");
    script.actions = vec![
        act(500, ask(LEADER, put("x", 1))),
        act(520, ServerAction::Pause(frozen)),
        act(700, ServerAction::Crash(frozen)),
        act(710, ServerAction::Restart(frozen)),
    ];
    let before = play(&script, Time::ms(699));
    let waits =
        |flight: &&sim::InFlight| flight.id.to == frozen && flight.delivery == Delivery::Held;
    let held: Vec<_> = before.world().messages().filter(waits).map(|flight| flight.id).collect();
    assert!(!held.is_empty());
    let mut run = play(&script, Time::ms(699));
    let crash = loop {
        let record = run.step(&script, Time::ms(700)).expect("the crash");
        if matches!(record.action(), Some(Action::Server(ServerAction::Crash(_)))) {
            break record.clone();
        }
    };
    assert_eq!(crash.consequences.dropped, held);
    while run.step(&script, Time::ms(2_000)).is_some() {}
    let server = run.world().server(frozen).expect("a server");
    assert_eq!(server.role(), RoleKind::Follower);
    assert_eq!(server.node().log().last_index(), run.world().committed_through());
}

/// The counters agree with the records.
#[test]
fn a_tally_is_the_sum_of_the_records() {
    let settings = Settings {
        link: sim::Link { loss_ppm: 100_000, ..sim::Link::default() },
        ..Settings::default()
    };
    let script = crate::common::lived(settings, 3, Time::ms(4_000), 60).branch().script().clone();
    let mut run = Run::new(&script);
    let mut sent: BTreeMap<(NodeId, MessageKind), u32> = BTreeMap::new();
    let mut received = sent.clone();
    let (mut last_contact, mut won, mut fired) =
        (BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
    while let Some(record) = run.step(&script, Time::ms(4_000)) {
        // The network makes the copy, and no server sends one.
        for flight in record.consequences.sent.iter().filter(|it| it.id.as_copy().is_none()) {
            *sent.entry((flight.id.from, flight.kind)).or_default() += 1;
        }
        let message = record.consequences.message.as_ref();
        if let (
            WorldInput::Event(Event::Deliver(id))
            | WorldInput::Action(Action::Message(MessageAction::Deliver(id))),
            Some(message),
        ) = (&record.input, message)
            && record.consequences.server.is_some()
        {
            *received.entry((id.to, MessageKind::from(&message.body))).or_default() += 1;
            last_contact.insert((id.to, id.from), record.time);
        }
        for rule in &record.consequences.rules {
            *fired.entry(rule.rule()).or_insert(0) += 1;
        }
        let change =
            record.consequences.role_change.filter(|it| it.edge == Some(Edge::WinsElection));
        if let Some(change) = change {
            *won.entry(change.server).or_default() += 1;
        }
    }
    for rule in Rule::ALL.iter().copied() {
        assert_eq!(run.world().fired(rule), fired.get(&rule).copied().unwrap_or(0), "{rule:?}");
    }
    let mut counted = 0;
    for server in run.world().servers() {
        let (id, tally) = (server.node().id(), server.stats());
        for kind in MessageKind::ALL {
            let of = |all: &BTreeMap<_, _>| all.get(&(id, kind)).copied().unwrap_or(0);
            assert_eq!(tally.messages(kind), (of(&sent), of(&received)), "{id} {kind:?}");
            counted += of(&received);
        }
        for other in run.world().settings().all_servers().iter() {
            assert_eq!(tally.last_contact(other), last_contact.get(&(id, other)).copied());
        }
        assert_eq!(tally.edge_count(Edge::WinsElection), won.get(&id).copied().unwrap_or(0));
        let indexes: Vec<_> = tally.appended().map(|(index, _)| index).collect();
        assert!(indexes.is_sorted() && indexes.len() <= 10);
        let last = server.node().log().last_index();
        assert!(indexes.last().is_none_or(|index| *index <= last), "{indexes:?}, {last}");
        // Messages take 10 to 20 ms, and may wait for the one before them.
        let round = tally.mean_round_trip().expect("it sent and received").0;
        assert!((20_000..60_000).contains(&round), "{round}");
    }
    assert!(300 < counted, "{counted}");
}

/// A connection keeps the order of what is sent through it; without that a later message may come
/// first, and the rules hold all the same.
#[test]
fn messages_overtake_each_other_only_where_no_order_is_kept() {
    for in_order in [true, false] {
        let latency = DurationRange::ms(1, 120);
        let settings = Settings {
            link: sim::Link { latency, in_order, ..sim::Link::default() },
            ..Settings::default()
        };
        let mut script =
            crate::common::lived(settings, 5, Time::ms(4_000), 60).branch().script().clone();
        script.actions.retain(|timed| !matches!(timed.action, Action::Setting(_)));
        let mut run = Run::new(&script);
        let (mut last, mut overtaken): (BTreeMap<(NodeId, NodeId), u32>, u32) = Default::default();
        while let Some(record) = run.step(&script, Time::ms(4_000)) {
            assert_eq!(record.consequences.violations, []);
            if let WorldInput::Event(Event::Deliver(id)) = &record.input {
                let before = last.insert((id.from, id.to), id.number);
                overtaken += u32::from(before.is_some_and(|before| id.number < before));
            }
        }
        assert_eq!(5 < overtaken, !in_order, "{overtaken} were overtaken");
    }
}

/// S3 is cut off while S1 and S2 commit; S2 loses its disk, S1 its power, and S2 is asked for its vote
/// by S3, which has nothing.
fn with_a_lost_disk(off: &[Rule]) -> Run {
    let settings = Settings { servers: 3, ..Settings::default() };
    let mut script = Script { settings, seed: 1, actions: vec![] };
    script.settings.raft.off = off.iter().copied().collect();
    let alone = |number| LinkAction::Partition(vec![[server(number)].into_iter().collect()]);
    script.actions = vec![
        act(0, alone(3)),
        act(1_000, ask(LEADER, put("x", 1))),
        act(1_500, ServerAction::Crash(server(2))),
        act(1_510, ServerAction::Wipe(server(2))),
        act(1_520, ServerAction::Crash(server(1))),
        act(1_530, LinkAction::Heal()),
        act(1_540, ServerAction::Restart(server(2))),
    ];
    play(&script, Time::ms(6_000))
}

/// Thesis §3.8: a server that came back without what it had promised would help to elect a leader that
/// lacks what is committed. It takes part in nothing, so nobody leads.
#[test]
fn a_server_that_lost_its_disk_takes_part_in_nothing() {
    let kept = with_a_lost_disk(&[]);
    let s2 = kept.world().server(server(2)).expect("it is up again");
    assert!(s2.disk().durable().replaced && s2.node().log().last_index() == Index::ZERO);
    assert_eq!(s2.node().current_term(), raft::Term(0), "it heard nobody");
    assert_eq!(kept.world().leader(), None);
    let of_figure_3 =
        |violation: &&(u64, sim::Violation)| Property::FIGURE_3.contains(&violation.1.property);
    let violation_count = |run: &Run| run.world().violations().iter().filter(of_figure_3).count();
    assert_eq!(violation_count(&kept), 0);
    let off = with_a_lost_disk(&[Rule::DiskReplaced]);
    assert!(off.world().leader().is_some(), "two empty servers elect one of them");
    assert!(0 < violation_count(&off), "and it lacks what was committed");
}

#[test]
fn a_disk_is_replaced_only_while_its_server_is_down() {
    let Stage { world, leader, down, .. } = stage();
    assert_eq!(world.allows(&ServerAction::Wipe(leader).into()), Err(Refusal::Up(leader)));
    let wiped = tried(&world, ServerAction::Wipe(down));
    let server = wiped.server(down).expect("it is still a server");
    assert_eq!((server.role(), server.node().log().last_index()), (RoleKind::Down, Index::ZERO));
    let back = tried(&wiped, ServerAction::Restart(down));
    assert_eq!(back.server(down).expect("it is up").role(), RoleKind::Follower);
}

/// Figure 2: "If AppendEntries fails because of log inconsistency: decrement nextIndex and retry".
#[test]
fn a_follower_that_lost_acknowledged_entries_gets_them_again_if_losses_are_repaired() {
    for repairs_losses in [false, true] {
        let settings = Settings { servers: 3, repairs_losses, ..Settings::default() };
        let mut script = Script { settings, seed: 7, actions: vec![] };
        script.settings.raft.off = [Rule::DiskReplaced].into_iter().collect();
        script.actions = vec![
            act(400, ask(LEADER, put("x", 1))),
            act(600, ServerAction::Crash(server(3))),
            act(610, ServerAction::Wipe(server(3))),
            act(620, ServerAction::Restart(server(3))),
        ];
        let run = play(&script, Time::ms(1_500));
        let s3 = run.world().server(server(3)).expect("it is up again").node();
        assert_eq!(s3.log().last_index(), Index(if repairs_losses { 2 } else { 0 }));
    }
}

#[test]
fn an_event_of_a_server_that_does_not_exist_is_refused() {
    let world = World::new(Settings { servers: 3, ..Settings::default() }, 1);
    let absent = server(4);
    for event in
        [Event::Sync(absent), Event::BatchTimeout(absent), Event::Timeout(absent, Timer::Election)]
    {
        assert_eq!(tried(&world, event).record().refusal, Some(Refusal::NoSuchServer(absent)));
    }
}

#[test]
fn an_event_of_a_server_that_is_down_changes_nothing() {
    let mut world = World::new(Settings { servers: 3, ..Settings::default() }, 1);
    let down = server(1);
    world.step(Action::from(ServerAction::Crash(down)));

    let timeouts = [Timer::Election, Timer::Heartbeat].map(|timer| Event::Timeout(down, timer));
    for event in timeouts.into_iter().chain([Event::Sync(down), Event::BatchTimeout(down)]) {
        let after = tried(&world, event);
        assert_eq!(after.servers()[0].node(), world.servers()[0].node(), "{event:?}");
    }
}
