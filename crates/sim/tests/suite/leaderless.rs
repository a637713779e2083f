//! The time without a leader, and the time of an election.

use crate::common::{act, server};
use crate::story::random_run;
use raft::{NodeId, NodeSet, Role};
use sim::{
    Baseline, DurationRange, Run, RunStats, Script, ServerAction, Settings, Time, Timeline, World,
};

fn leaderless(timeline: &Timeline) -> u64 {
    RunStats::of(timeline.branch(), timeline.world(), &Baseline::default()).leaderless.0
}

/// True if some leader could get an entry accepted by a majority.
fn is_led(world: &World) -> bool {
    let is_awake =
        |id| world.server(id).is_some_and(|it| it.running().is_some() && !it.is_frozen());
    let gets = |from, to| world.connects(from, to) && world.link(from, to).loss_ppm < 1_000_000;
    let term = |id| world.server(id).map(|it| it.node().current_term());

    world.servers().iter().map(sim::Server::node).any(|node| {
        let leader = node.id();
        let accepts = |id: &NodeId| {
            *id == leader
                || is_awake(*id)
                    && gets(leader, *id)
                    && gets(*id, leader)
                    && term(*id) <= term(leader)
        };
        let agree = |voters: NodeSet| 2 * voters.iter().filter(accepts).count() > voters.len();
        let (members, _) = node.configuration();
        matches!(node.role(), Role::Leader(_))
            && is_awake(leader)
            && agree(members.voters)
            && (members.outgoing.is_empty() || agree(members.outgoing))
    })
}

/// The same time, added up record by record.
fn expected(script: &Script, end: Time) -> u64 {
    let mut run = Run::new(script);
    let mut sum = None;
    loop {
        let start = run.world().now();
        let was_led = is_led(run.world());
        if run.world().leader().is_some() {
            sum.get_or_insert(0);
        }

        let has_ended = run.step(script, end).is_none();
        if !was_led && let Some(sum) = &mut sum {
            *sum += run.world().now().0 - start.0;
        }
        if has_ended {
            return sum.unwrap_or(end.0);
        }
    }
}

#[test]
fn the_time_without_a_leader_is_that_in_which_no_leader_reaches_a_majority() {
    let mut outages = 0;
    for seed in 0..test_scale::count(200) {
        let mut timeline = random_run(seed);
        let end = timeline.now();
        for time in [end, Time(end.0 / 30), Time(end.0 / 2)] {
            timeline.seek(time);
            assert_eq!(leaderless(&timeline), expected(timeline.branch().script(), time), "{seed}");
        }

        // A new branch keeps only its own past.
        if timeline.act(ServerAction::Pause(sim::LEADER)).is_ok() {
            timeline.seek(end);
            assert_eq!(leaderless(&timeline), expected(timeline.branch().script(), end), "{seed}");
            outages += u32::from(leaderless(&timeline) > 0);
        }
    }
    assert!(outages > 0);
}

/// Chapter 9 of the thesis simulates five servers on a wide-area network.
#[test]
fn elections_take_as_long_as_in_the_thesis() {
    const SEEDS: u64 = 2_000;
    let mut settings = Settings {
        election_timeout: DurationRange::ms(300, 600),
        disk_sync: DurationRange::ms(0, 0),
        ..Settings::default()
    };
    settings.link.latency = DurationRange::ms(30, 40);

    for (down, thesis_ms) in [(1, 475), (2, 650)] {
        let actions: Vec<_> =
            (1..=down).map(|id| act(0, ServerAction::Crash(server(id)))).collect();
        let mut sum = 0;
        for seed in 0..SEEDS {
            let script = Script { settings, seed, actions: actions.clone() };
            let mut run = Run::new(&script);
            while run.world().leader().is_none() {
                run.step(&script, Time::ms(60_000)).expect("a leader within a minute");
            }
            sum += run.world().now().0;
        }

        let mean_ms = sum / SEEDS / 1_000;
        println!("{down} down: {mean_ms} ms");
        assert!(mean_ms.abs_diff(thesis_ms) * 100 <= thesis_ms * 6, "{down} down: {mean_ms} ms");
    }
}
