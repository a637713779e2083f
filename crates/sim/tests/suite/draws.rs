//! Chance: an edit changes what it touches and nothing else, and the timeouts are spread as the
//! paper wants them.

#![allow(clippy::float_arithmetic, reason = "shares are printed and compared, nothing else")]

use crate::common::{Dice, act, ask, do_something, lived, put, report, server};
use raft::{NodeId, Timer};
use sim::{
    Action, Duration, Flight, LinkAction, MessageId, Purpose, Randomness, Record, Run, Script,
    ServerAction, Settings, TimedAction,
};
use sim::{DurationRange, RoleKind, Target, Time};
use std::collections::{BTreeMap, BTreeSet};

const END: Time = Time::ms(2_000);

fn records(script: &Script) -> Vec<Record> {
    let mut run = Run::new(script);
    let mut records = vec![];
    while let Some(record) = run.step(script, END) {
        records.push(record.clone());
    }
    records
}

/// The latency and the fate of each message, on links without order, where no message waits for
/// another.
fn fates(records: &[Record]) -> BTreeMap<MessageId, (Duration, bool)> {
    let told =
        |flight: &Flight| (flight.id, (flight.ended_at.since(flight.sent_at), flight.arrived));
    records.iter().flat_map(|record| record.consequences.sent.iter().map(told)).collect()
}

#[test]
fn an_added_action_changes_nothing_before_it() {
    for seed in 1..=15 {
        let settings = Settings {
            link: sim::Link { loss_ppm: 50_000, ..sim::Link::default() },
            ..Settings::default()
        };
        let script = lived(settings, seed, END, 20).branch().script().clone();
        let before = records(&script);
        let dice = &mut Dice::new(seed);
        for value in 0..4 {
            let at = Time(dice.below(END.0));
            let mut run = Run::new(&script);
            while run.step(&script, at).is_some() {}
            let (at, after) = run.moment();
            let action = do_something(run.world(), dice, value);
            let mut edited = script.clone();
            edited.insert(TimedAction { at, events_before: after, action });
            let same = run.world().record().number as usize;
            let after = records(&edited);
            assert_eq!(before[..same], after[..same], "at {at}: {}", report(&edited));
            assert_ne!(before[same..], after[same..]);
        }
    }
}

/// An added action leaves the latency of the n-th message on a link and the n-th timeout of a server
/// unchanged.
#[test]
fn an_added_action_draws_nothing_anew() {
    // Messages are sent at least one heartbeat apart, and none takes longer: no message waits for
    // the one before it, so what is seen is what was drawn.
    let latency = DurationRange { min: Duration::ZERO, max: Duration(90) };
    let settings = Settings {
        link: sim::Link { latency, loss_ppm: 200_000, ..sim::Link::default() },
        ..Settings::default()
    };
    let plain = Script { settings, seed: 11, actions: vec![] };
    let leader = crate::common::play(&plain, Time::ms(900)).world().leader();
    let mut followers = plain.settings.all_servers().iter().filter(|id| Some(*id) != leader);
    let follower = followers.next().expect("one leads, four follow");
    for fault in [
        ServerAction::Crash(follower).into(),
        ServerAction::ElectionTimeout(follower).into(),
        LinkAction::Partition(vec![[follower].into_iter().collect()]).into(),
        ask(Target::Leader, put("x", 1)),
    ] {
        let mut edited = plain.clone();
        edited.actions = vec![act(900, fault.clone()), act(1_200, LinkAction::Heal())];
        let (one, other) = (records(&plain), records(&edited));
        assert_ne!(one.len(), other.len(), "{fault:?} has an effect");
        let (one, other) = (fates(&one), fates(&other));
        let cut = |id: &MessageId| matches!(fault, Action::Link(_)) && crosses(*id, follower);
        let both = one.iter().filter(|(id, _)| !cut(id));
        let both: Vec<_> = both.filter_map(|(id, fate)| Some((id, fate, other.get(id)?))).collect();
        assert!(100 < both.len(), "{} messages in both", both.len());
        for (id, fate, same) in both {
            assert_eq!(fate, same, "{id} after {fault:?}");
        }
    }
}

/// Each direction of each pair of servers has draws of its own.
#[test]
fn messages_of_one_number_take_different_times_on_different_links() {
    let settings = Settings {
        link: sim::Link { latency: DurationRange::ms(0, 1_000), ..sim::Link::default() },
        ..Settings::default()
    };
    let records = records(&Script { settings, seed: 5, actions: vec![] });
    let first = fates(&records).into_iter().filter(|(id, _)| id.number == 1);
    let took: Vec<Duration> = first.map(|(_, (took, _))| took).collect();
    let different: BTreeSet<u64> = took.iter().map(|Duration(took)| *took).collect();
    assert!(8 <= took.len(), "{took:?}");
    assert_eq!(different.len(), took.len(), "{took:?}");
}

fn crosses(id: MessageId, alone: NodeId) -> bool {
    (id.from == alone) != (id.to == alone)
}

#[test]
fn draws_for_one_purpose_or_server_say_nothing_of_another() {
    let random = Randomness::new(3);
    let purposes = [
        Purpose::ElectionTimeout,
        Purpose::Latency,
        Purpose::Loss,
        Purpose::DiskSync,
        Purpose::Action,
    ];
    let mut seen = BTreeSet::new();
    for purpose in purposes {
        for who in 0..40 {
            for count in 0..50 {
                seen.insert(random.draw(purpose, who, count));
            }
        }
    }
    assert_eq!(seen.len(), 5 * 40 * 50, "no two draws are the same");
    let differing = seen.iter().zip(seen.iter().skip(1)).map(|(a, b)| (a ^ b).count_ones());
    assert!(differing.max() > Some(32));
}

/// "Election timeouts are chosen randomly from a fixed interval (e.g., 150–300ms)" (§5.2): over
/// many restarts every millisecond of the interval occurs, for a follower and for a candidate.
#[test]
fn every_election_timeout_of_the_interval_occurs() {
    for role in [RoleKind::Follower, RoleKind::Candidate] {
        let mut seen = [0; 150];
        for seed in 1..=3_000 {
            let script = Script { settings: alone_of_three(), seed, actions: vec![] };
            let mut run = Run::new(&script);
            let runs = |run: &Run| {
                let running = run.world().server(server(1)).and_then(sim::Server::running);
                running.and_then(|running| running.deadline(Timer::Election)).expect("it runs")
            };
            while run.world().server(server(1)).map(sim::Server::role) != Some(role) {
                run.step(&script, Time::NEVER).expect("there are timers");
            }
            let (set_at, ends_at) = runs(&run);
            let Duration(wait) = ends_at.since(set_at);
            assert!((150_000..=300_000).contains(&wait), "{wait}");
            seen[(wait as usize / 1_000 - 150).min(149)] += 1;
        }
        let never = seen.iter().filter(|count| **count == 0).count();
        assert_eq!(never, 0, "{role:?}: {seen:?}");
        assert!(seen.iter().all(|count| *count < 60), "20 each on average: {seen:?}");
    }
}

/// The other two never answer: a candidate stays one.
fn alone_of_three() -> Settings {
    Settings {
        servers: 3,
        link: sim::Link { loss_ppm: 1_000_000, ..sim::Link::default() },
        ..Settings::default()
    }
}

/// "to ensure that split votes are rare": of five servers that begin to wait together, the first
/// shares its tick, a tenth of the shortest timeout, with another in
/// 1 - (9⁴ + 8⁴ + … + 1) / (2 · 10⁴) ≈ 0.23 of the rounds. The bound that others test is 0.3.
#[test]
fn five_servers_seldom_time_out_in_the_same_tick() {
    let tick = |time: Time| time.0 / 15_000;
    let fraction = share_of_rounds(|first, second| tick(first) == tick(second));
    assert!((0.18..0.30).contains(&fraction), "{fraction}");
}

/// The second timeout of 150–300 ms ends within a broadcast time (15 ms) of the first in
/// 1 - 0.9⁵ ≈ 0.41 of the rounds, and within the 5 ms of a quicker network in
/// 1 - (29/30)⁵ ≈ 0.16: how much a quicker network is worth (§5.6).
#[test]
fn the_first_timeout_is_seldom_followed_at_once() {
    let within = |duration| share_of_rounds(|first, second| second.since(first) <= duration);
    assert!((0.37..0.45).contains(&within(Duration::ms(15))));
    assert!((0.13..0.19).contains(&within(Duration::ms(5))));
    assert!(within(Duration::ms(1)) < 0.05);
}

/// In which share of the rounds the first two timeouts of five stand so to each other.
fn share_of_rounds(stand_so: impl Fn(Time, Time) -> bool) -> f64 {
    const ROUNDS: u64 = 2_000;
    let mut count = 0;
    for seed in 1..=ROUNDS {
        let world = sim::World::new(Settings::default(), seed);
        let ends = |one: &sim::Server| Some(one.running()?.deadline(Timer::Election)?.1);
        let mut ends: Vec<Time> = world.servers().iter().filter_map(ends).collect();
        ends.sort_unstable();
        count += u32::from(stand_so(ends[0], ends[1]));
    }
    f64::from(count) / ROUNDS as f64
}
