//! The exhaustive search: what it finds, what it rules out, and what its reductions keep.

#![allow(clippy::unwrap_used, reason = "a test fails by panicking")]

use raft::{Index, LogPosition, Node, NodeId, Rule, RuleSet, Term};
use sim::{
    Action, ClientAction, DiskAction, DiskState, DurationRange, MessageAction, MessageId, Property,
    Run, Script, ServerAction, Settings, Target, Time, Timeline, World,
};
use sim_search::Bound::{Commands, Crashes, Duplicates, Heartbeats, Stalls, Terms, Timeouts};
use sim_search::{
    Answer, Bound, Bounds, Driver, Example, ExhaustiveSearch, Goal, Model, Obstacle, Origin, Pass,
    Plan, Reductions, Report, Start, Status, StopReason, small_cluster,
};
use std::collections::BTreeSet;

const ANY: Goal = Goal::Violation(None);

fn id(number: u8) -> NodeId {
    NodeId::new(number).unwrap()
}

fn bounds(all: &[(Bound, u8)]) -> Bounds {
    all.iter().fold(Bounds::default(), |bounds, (bound, count)| bounds.with(*bound, *count))
}

fn without(rule: &str) -> Settings {
    small_cluster(Rule::from_id(rule).into_iter().collect())
}

fn new(settings: Settings) -> Timeline {
    Timeline::new(Script { settings, ..Script::default() })
}

fn with_logs(logs: &[&[u8]], mut settings: Settings) -> Timeline {
    settings.servers = logs.len() as u8;
    (1..).zip(logs).for_each(|(number, log)| assert!(settings.start.set_log(id(number), log)));
    new(settings)
}

/// A run of three servers in automatic mode, with a command, a crash and messages in flight.
fn moment(seed: u64, at: u64) -> Timeline {
    let settings = Settings { servers: 3, ..Settings::default() };
    let mut timeline = Timeline::new(Script { settings, seed, actions: Vec::new() });
    timeline.seek(Time::ms(at));
    _ = timeline.act(ClientAction::Put("y".into(), "1".into(), Target::Leader));
    _ = timeline.act(ServerAction::Crash(id(1 + (seed % 3) as u8)));
    timeline.seek(Time::ms(at + seed % 12));
    timeline
}

fn search(timeline: &Timeline, goal: Goal, plan: Plan) -> Report {
    let mut search = ExhaustiveSearch::new(timeline, goal, plan, 1 << 28).unwrap();
    while !search.advance(10_000).is_final() {}
    search.report().clone()
}

fn found(report: Report) -> Example {
    let Answer::Found(example) = report.answer else { panic!("{report:?}") };
    example
}

#[test]
#[ignore = "slow"]
fn each_modelled_rule_has_a_short_counterexample_that_is_harmless_with_the_rule() {
    for (rule, steps) in [
        ("keeps-vote", 5),
        ("one-vote-per-term", 3),
        ("wins-election", 2),
        ("grants-vote", 11),
        ("conflict-deleted", 8),
        ("consistency-check", 8),
        ("commits", 7),
        ("entries-on-disk", 6),
        ("counts-itself", 6),
        ("pre-vote-is-no-vote", 10),
        ("vote-on-disk", 7),
        ("has-entries", 9),
        ("refusal-matches-nothing", 10),
        ("acknowledges", 12),
        ("learns-commit", 13),
        ("up-to-date-log", 12),
        ("current-term-only", 18),
    ] {
        let Example { mut script, violation, .. } =
            found(search(&new(without(rule)), ANY, Plan::Increasing));
        assert_eq!(script.actions.len(), steps, "{rule}");
        let first_violation = |script: &Script| {
            let mut run = Run::new(script);
            while run.step(script, Time::ms(100)).is_some() {}
            run.world().violations().first().map(|it| it.1)
        };
        assert!(violation.is_some() && first_violation(&script) == violation, "{rule}");
        script.settings.raft.off = RuleSet::NONE;
        assert_eq!(first_violation(&script), None, "{rule}");
    }
}

#[test]
fn nothing_is_violated_with_all_rules_on() {
    let standard = without("");
    let mut single = standard;
    single.raft.batch = 1;
    let mut pre_vote = standard;
    (pre_vote.raft.pre_vote, pre_vote.raft.check_quorum) = (true, true);
    for (settings, within) in [
        (single, bounds(&[(Terms, 4)])),
        (standard, bounds(&[(Terms, 2), (Commands, 1), (Crashes, 1)])),
        (standard, bounds(&[(Terms, 1), (Heartbeats, 1), (Duplicates, 1)])),
        (standard, bounds(&[(Terms, 1), (Stalls, 1), (Crashes, 1)])),
        (pre_vote, bounds(&[(Terms, 1)])),
        (Settings { servers: 5, ..standard }, bounds(&[(Terms, 1)])),
    ] {
        let report = search(&new(settings), ANY, Plan::Within(within));
        assert!(matches!(report.answer, Answer::NoneWithin(_, 100..)), "{report:?}");
        assert_eq!(report.stop_reason, Some(StopReason::Complete));
    }
}

/// The logs and commit indexes of a cluster, in any order of its servers.
type Picture = Vec<(Vec<u64>, u64)>;

fn picture<'a>(nodes: impl Iterator<Item = &'a Node>) -> Picture {
    let terms = |it: &Node| it.log().iter_from(Index(1)).map(|(_, entry)| entry.term.0).collect();
    let mut all: Picture = nodes.map(|it| (terms(it), it.commit_index().0)).collect();
    all.sort();
    all
}

fn pictures(
    timeline: &Timeline,
    within: Bounds,
    reductions: Reductions,
) -> (BTreeSet<Picture>, usize) {
    pictures_within(timeline, within, reductions, 3_000_000).unwrap()
}

/// The pictures and the number of states; none if there are more than `max` states.
fn pictures_within(
    timeline: &Timeline,
    within: Bounds,
    reductions: Reductions,
    max: usize,
) -> Option<(BTreeSet<Picture>, usize)> {
    // No step violates this property, so the search does not end early.
    let goal = Goal::Violation(Some(Property::MonotonicTerm));
    let mut pass = Pass::new(Model::new(&Start::of(timeline).unwrap(), goal, within, reductions));
    let mut all = (pass.advance(max) == Status::Exhausted).then(BTreeSet::new)?;
    pass.visit(&mut |model, state| _ = all.insert(picture(model.nodes(state))));
    Some((all, pass.states()))
}

/// No reduction, and then one more at a time.
fn cumulative(sound: Reductions) -> [Reductions; 6] {
    core::array::from_fn(|count| Reductions {
        forgets: sound.forgets && 0 < count,
        covers: sound.covers && 1 < count,
        prunes: sound.prunes && 2 < count,
        orders: sound.orders && 3 < count,
        is_symmetric: sound.is_symmetric && 4 < count,
    })
}

#[test]
#[ignore = "slow"]
fn each_reduction_reaches_the_logs_and_commit_indexes_of_the_unreduced_search() {
    let two = Settings { servers: 2, ..without("") };
    for (timeline, within, first) in [
        (new(without("")), bounds(&[(Terms, 1), (Commands, 1)]), 0),
        (new(without("")), bounds(&[(Terms, 1), (Crashes, 1)]), 0),
        (new(two), bounds(&[(Terms, 3)]), 0),
        (new(two), bounds(&[(Terms, 2), (Commands, 1), (Crashes, 1)]), 0),
        (with_logs(&[&[1, 1], &[1, 2], &[1]], without("")), bounds(&[(Terms, 1)]), 0),
        (new(without("has-entries")), bounds(&[(Terms, 1), (Commands, 1)]), 0),
        (new(Settings { servers: 2, ..without("one-vote-per-term") }), bounds(&[(Terms, 2)]), 0),
        (new(Settings { servers: 2, ..without("wins-election") }), bounds(&[(Terms, 2)]), 0),
        // The next cases start from pruning, which those above compare: stale requests are lost by assumption.
        (new(without("")), bounds(&[(Terms, 3)]), 3),
        (new(without("up-to-date-log")), bounds(&[(Terms, 2), (Crashes, 1)]), 3),
        (new(without("one-vote-per-term")), bounds(&[(Terms, 2)]), 3),
        (new(without("wins-election")), bounds(&[(Terms, 2)]), 3),
        (new(without("grants-vote")), bounds(&[(Terms, 2), (Commands, 1)]), 3),
        (new(without("conflict-deleted")), bounds(&[(Terms, 2)]), 3),
        (new(without("consistency-check")), bounds(&[(Terms, 2)]), 3),
        (new(Settings { servers: 4, ..two }), bounds(&[(Terms, 1)]), 3),
        (moment(4, 400), bounds(&[(Terms, 2)]), 3),
        (moment(5, 160), bounds(&[(Terms, 1), (Crashes, 1)]), 3),
    ] {
        let all = cumulative(Reductions::sound(timeline.world().settings(), within));
        let (expected, max) = pictures(&timeline, within, all[first]);
        let mut fewest = max;
        for reductions in &all[first + 1..] {
            let (reached, states) = pictures(&timeline, within, *reductions);
            assert_eq!(
                reached.symmetric_difference(&expected).next(),
                None,
                "{within:?} {reductions:?}"
            );
            fewest = states;
        }
        println!("{within:?}: {} pictures, {max} to {fewest} states", expected.len());
        assert!(3 < expected.len() && fewest < max);
    }
}

#[test]
fn a_reduction_is_off_where_it_would_hide_a_counterexample() {
    for (rule, within) in [
        ("pre-vote-is-no-vote", bounds(&[(Terms, 1), (Timeouts, 2)])),
        ("vote-on-disk", bounds(&[(Terms, 1), (Stalls, 1), (Crashes, 1)])),
    ] {
        let settings = without(rule);
        let finds = |reductions| {
            let model = Model::new(&Start::of(&new(settings)).unwrap(), ANY, within, reductions);
            matches!(Pass::new(model).advance(usize::MAX), Status::Reached(_))
        };
        let sound = Reductions::sound(&settings, within);
        assert!(finds(sound), "{rule}");
        assert!(!finds(Reductions::sound(&without(""), Bounds::default())), "{rule}");
    }
    for rule in ["commits", "keeps-vote"] {
        assert!(!Reductions::sound(&without(rule), Bounds::default()).is_symmetric);
    }
}

fn roll(dice: &mut u64) -> u64 {
    *dice = dice.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
    *dice >> 24
}

/// One of the actions that the model has, with the bound that limits it.
fn random_step(world: &World, dice: u64) -> Option<(Option<Bound>, Vec<Action>)> {
    let server = id(1 + (dice >> 8) as u8 % world.servers().len() as u8);
    let message = || world.messages().nth((dice >> 16) as usize % world.messages().count().max(1));
    let put = |leader| ClientAction::Put("x".into(), "1".into(), Target::Server(leader));
    Some(match dice % 24 {
        0 | 1 => (Some(Timeouts), vec![ServerAction::ElectionTimeout(server).into()]),
        2 => (Some(Heartbeats), vec![ServerAction::HeartbeatTimeout(server).into()]),
        3 => (
            Some(Crashes),
            vec![ServerAction::Crash(server).into(), ServerAction::Restart(server).into()],
        ),
        4 => (Some(Commands), vec![put(world.leader()?).into()]),
        5 => (Some(Duplicates), vec![MessageAction::Duplicate(message()?.id).into()]),
        6 => (Some(Stalls), vec![DiskAction::SetState(server, DiskState::Stalled).into()]),
        7 => (None, vec![DiskAction::SetState(server, DiskState::Healthy).into()]),
        _ => (None, vec![MessageAction::Deliver(message()?.id).into()]),
    })
}

/// The pictures that random walks reach within the bounds that an answer prints.
fn walks(timeline: &Timeline, within: Bounds, count: usize, dice: &mut u64) -> BTreeSet<Picture> {
    let terms = |it: &Driver| -> Vec<u64> {
        it.world.servers().iter().map(|it| it.node().current_term().0).collect()
    };
    let writing = timeline.world().servers().iter().filter(|it| 0 < it.disk().waiting());
    let stalled = writing.map(|it| it.node().id()).collect();
    let (mut start, mut seen) = (Origin::of(timeline).drive(stalled).unwrap(), BTreeSet::new());
    start.recover_except(stalled);
    let last_term = terms(&start).into_iter().max().unwrap() + u64::from(within[Terms]);
    for _ in 0..count {
        let (mut driver, mut left) = (start.clone(), within);
        for _ in 0..60 {
            let Some((bound, actions)) = random_step(&driver.world, roll(dice)) else { continue };
            let mut next = driver.clone();
            if actions.into_iter().try_for_each(|action| next.step(action)).is_none() {
                continue;
            }
            let is_free = within[Timeouts] == 0 || terms(&next) != terms(&driver);
            let bound = bound.filter(|it| *it != Timeouts || !is_free);
            if terms(&next).iter().all(|it| *it <= last_term) && bound.is_none_or(|it| 0 < left[it])
            {
                bound.into_iter().for_each(|it| left[it] -= 1);
                driver = next;
                seen.insert(picture(driver.world.servers().iter().map(sim::Server::node)));
            }
        }
    }
    seen
}

#[test]
#[ignore = "slow"]
fn random_walks_in_the_simulator_reach_nothing_that_the_search_misses() {
    let mut dice = 1;
    for (timeline, within) in [
        (new(without("")), bounds(&[(Terms, 3)])),
        (new(without("")), bounds(&[(Terms, 2), (Commands, 1), (Crashes, 1)])),
        (new(without("")), bounds(&[(Terms, 1), (Heartbeats, 1), (Duplicates, 1)])),
        (new(without("")), bounds(&[(Terms, 1), (Stalls, 1), (Crashes, 1)])),
        (moment(1, 400), bounds(&[(Terms, 1), (Crashes, 1)])),
        (moment(8, 170), bounds(&[(Terms, 1), (Crashes, 1)])),
    ] {
        let (all, _) =
            pictures(&timeline, within, Reductions::sound(timeline.world().settings(), within));
        let seen = walks(&timeline, within, 200, &mut dice);
        println!("{within:?}: walks reach {} of {}", seen.len(), all.len());
        assert_eq!(seen.difference(&all).next(), None, "{within:?}");
        assert!(all.len() < seen.len() * 5, "{} of {}", seen.len(), all.len());
    }
}

/// A moment after random steps with random settings, which may include what the model does not have.
fn unusual_moment(dice: &mut u64) -> Timeline {
    let mut settings = without("");
    let mut one_in = |count: u64| roll(dice).is_multiple_of(count);
    let raft = &mut settings.raft;
    (raft.pre_vote, raft.check_quorum, raft.stickiness) = (one_in(5), one_in(5), one_in(5));
    (raft.eager_commit, raft.batch) = (one_in(4), if one_in(3) { 1 } else { raft.batch });
    settings.raft.leader_noop = !one_in(4);
    let mut timeline = new(settings);
    _ = timeline.act(ServerAction::ElectionTimeout(id(1)));
    for _ in 0..6 + roll(dice) % 30 {
        let server = id(1 + (roll(dice) % 3) as u8);
        let actions: Vec<Action> = match roll(dice) % 24 {
            0 | 1 => vec![ServerAction::Transfer(server).into()],
            2 => vec![ServerAction::Crash(server).into()],
            3 => vec![ServerAction::Wipe(server).into()],
            4 => vec![ServerAction::Pause(server).into()],
            5 => vec![ClientAction::Get("x".into(), Target::Server(server)).into()],
            _ => random_step(timeline.world(), roll(dice)).map_or(Vec::new(), |it| it.1),
        };
        actions.into_iter().for_each(|action| _ = timeline.act(action));
    }
    timeline
}

#[test]
#[ignore = "slow"]
fn random_walks_from_unusual_moments_stay_within_what_the_search_reaches() {
    let mut compared = 0;
    // In the last two, a leader with stickiness steps down only through a request from an earlier term.
    for seed in (0..60).chain([144, 1_868]) {
        let dice = &mut (seed + 1);
        let timeline = unusual_moment(dice);
        let asked = bounds(&[([Terms, Commands, Crashes, Heartbeats][seed as usize % 4], 1)]);
        let Ok(search) = ExhaustiveSearch::new(&timeline, ANY, Plan::Within(asked), 1 << 28) else {
            continue;
        };
        let within = search.report().bounds;
        let reductions = Reductions::sound(timeline.world().settings(), within);
        let Some((all, _)) = pictures_within(&timeline, within, reductions, 50_000) else {
            continue;
        };
        let seen = walks(&timeline, within, 20, dice);
        assert_eq!(seen.difference(&all).next(), None, "seed {seed}");
        compared += 1;
    }
    assert!(45 <= compared, "{compared}");
}

#[test]
fn a_leader_can_abandon_its_transfer_without_a_bound_on_timeouts() {
    let mut driver = Driver::at(&new(without("has-entries"))).unwrap();
    let deliver =
        |from, to| MessageAction::Deliver(MessageId { from: id(from), to: id(to), number: 0 });
    let actions: [Action; 4] = [
        ServerAction::ElectionTimeout(id(1)).into(),
        deliver(1, 2).into(),
        deliver(2, 1).into(),
        ServerAction::Transfer(id(2)).into(),
    ];
    actions.into_iter().for_each(|action| driver.step(action).unwrap());
    let mut timeline = Timeline::new(driver.witness.script);
    timeline.seek(Time::ms(4));
    let example = found(search(&timeline, ANY, Plan::Within(bounds(&[(Commands, 1)]))));
    assert_eq!(example.script.actions[4].action, ServerAction::ElectionTimeout(id(1)).into());
}

#[test]
fn an_entry_is_lost_and_a_server_elected_exactly_as_the_logs_allow() {
    let timeline = with_logs(&[&[1, 2], &[1, 2], &[1, 3]], without(""));
    let within = Plan::Within(bounds(&[(Terms, 1)]));
    let entry = |index, term| Goal::Loss(LogPosition { index: Index(index), term: Term(term) });
    assert!(!found(search(&timeline, entry(2, 2), within)).script.actions.is_empty());
    assert!(matches!(search(&timeline, entry(1, 1), within).answer, Answer::NoneWithin(..)));
    for (rule, is_elected) in [("", false), ("up-to-date-log", true)] {
        let timeline = with_logs(&[&[1, 3], &[1, 3], &[1, 2]], without(rule));
        let answer = search(&timeline, Goal::Election(id(3)), within).answer;
        assert_eq!(matches!(answer, Answer::Found(_)), is_elected, "{answer:?}");
    }
}

#[test]
fn every_path_from_a_moment_of_a_run_replays() {
    let mut count = 0;
    for seed in 0..24 {
        let timeline = moment(seed, 150 + seed * 17);
        for server in 1..=3 {
            let within = Plan::Within(bounds(&[(Terms, 1), (Crashes, 1)]));
            let report = search(&timeline, Goal::Election(id(server)), within);
            assert_ne!(report.stop_reason, Some(StopReason::Replay), "seed {seed}");
            count += usize::from(matches!(report.answer, Answer::Found(_)));
        }
    }
    assert!(48 < count, "{count}");
}

#[test]
fn a_search_that_runs_out_of_memory_keeps_only_what_it_has_finished() {
    let report = |plan| {
        let mut search = ExhaustiveSearch::new(&new(without("")), ANY, plan, 1 << 20).unwrap();
        while !search.advance(100).is_final() {}
        search.report().clone()
    };
    let large = report(Plan::Within(bounds(&[(Terms, 9)])));
    assert_eq!((large.answer, large.stop_reason), (Answer::NotFinished, Some(StopReason::Memory)));
    let Report { answer: Answer::NoneWithin(finished, _), bounds, .. } = report(Plan::Increasing)
    else {
        panic!()
    };
    assert!(!finished.includes(bounds));
}

#[test]
fn unsupported_features_are_named() {
    let with = |change: fn(&mut Settings)| {
        let mut settings = without("");
        change(&mut settings);
        new(settings)
    };
    let rule = Rule::from_id("both-majorities").unwrap();
    for (timeline, goal, expected) in [
        (with(|it| it.raft.paxos = true), ANY, Obstacle::Paxos),
        (with(|it| it.raft.snapshot_every = 5), ANY, Obstacle::Snapshots),
        (with(|it| it.raft.lease_reads = true), ANY, Obstacle::Leases),
        (with(|it| it.servers = 10), ANY, Obstacle::Servers),
        (new(without(rule.id())), ANY, Obstacle::Rule(rule)),
        (
            with(|_| {}),
            Goal::Violation(Some(Property::LeaderLiveness)),
            Obstacle::Property(Property::LeaderLiveness),
        ),
        (with_logs(&[&[2, 1], &[], &[]], without("")), ANY, Obstacle::ImpossibleStart),
    ] {
        assert_eq!(
            ExhaustiveSearch::new(&timeline, goal, Plan::Increasing, 1 << 20).err(),
            Some(expected)
        );
    }
}

/// The moments of a run in automatic mode just before its first violation.
fn before_violation(settings: Settings, seed: u64) -> Vec<Timeline> {
    let mut timeline = Timeline::new(Script { settings, seed, actions: Vec::new() });
    timeline.seek(Time::ms(400));
    let (record, _) = timeline.world().violations()[0];
    let earlier = |back| {
        let mut earlier = timeline.clone();
        earlier.seek_record(record - back);
        earlier
    };
    (1..4).map(earlier).collect()
}

#[test]
fn a_violation_that_follows_from_unfinished_writes_alone_is_found_without_a_step() {
    let settings = Settings { servers: 2, manual: false, ..without("commits") };
    let mut without_step = 0;
    for timeline in before_violation(settings, 1) {
        for plan in [Plan::Within(Bounds::default()), Plan::Increasing] {
            let script = found(search(&timeline, ANY, plan)).script;
            let mut run = Run::new(&script);
            while run
                .step(&script, Time::ms(999))
                .is_some_and(|it| it.consequences.violations.is_empty())
            {}
            // Every step is needed.
            assert_eq!(Some(run.world().now()), script.actions.last().map(|it| it.at));
            without_step += usize::from(script.actions.len() == 1);
        }
    }
    assert!(0 < without_step);
}

#[test]
fn the_recovery_may_elect_a_server_or_change_its_present_log() {
    let mut alone = new(Settings { servers: 1, ..without("") });
    alone.act(DiskAction::SetState(id(1), DiskState::Stalled)).unwrap();
    alone.act(ServerAction::ElectionTimeout(id(1))).unwrap();
    let report = search(&alone, Goal::Election(id(1)), Plan::Within(Bounds::default()));
    assert_eq!(found(report).script.actions.len(), 3);

    let mut settings = Settings { manual: false, ..without("") };
    settings.batch_wait = sim::Duration::ms(50);
    let mut timeline = new(settings);
    timeline.seek(Time::ms(600));
    let goal = Goal::Election(timeline.world().leader().unwrap());
    let again = Plan::Within(bounds(&[(Terms, 1), (Crashes, 1)]));
    assert!(2 < found(search(&timeline, goal, again)).script.actions.len());
    timeline.act(ClientAction::Put("x".into(), "1".into(), Target::Leader)).unwrap();
    timeline.seek(Time::ms(630));
    // Only a crash takes the batch out of its log again.
    found(search(&timeline, goal, again));
    let answer = search(&timeline, goal, Plan::Within(bounds(&[(Terms, 2)]))).answer;
    assert!(matches!(answer, Answer::NoneWithin(..)), "the batch is appended first: {answer:?}");
}

/// A cluster whose leader S1 gets a command at 400 ms. The followers receive it at 410 ms, and a write takes 20 ms.
fn writing(mut settings: Settings, faults: &[Action], ms: u64) -> Timeline {
    (settings.manual, settings.disk_sync) = (false, DurationRange::ms(20, 20));
    settings.link.latency = DurationRange::ms(10, 10);
    let mut timeline = new(settings);
    timeline.act(ServerAction::ElectionTimeout(id(1))).unwrap();
    timeline.seek(Time::ms(400));
    faults.iter().for_each(|action| timeline.act(action.clone()).unwrap());
    timeline.act(ClientAction::Put("x".into(), "1".into(), Target::Leader)).unwrap();
    timeline.seek(Time::ms(ms));
    timeline
}

/// The answer for the first bounds that have one.
fn first_answer(timeline: &Timeline, goal: Goal) -> Report {
    let mut search = ExhaustiveSearch::new(timeline, goal, Plan::Increasing, 1 << 28).unwrap();
    while search.advance(1_000).answer == Answer::NotFinished && !search.report().is_final() {}
    search.report().clone()
}

#[test]
fn an_entry_that_is_not_on_a_majority_of_disks_is_lost_within_the_first_bounds() {
    let entry = Goal::Loss(LogPosition { index: Index(2), term: Term(1) });
    let both = |action: fn(NodeId) -> Action| [action(id(2)), action(id(3))];
    let stalled = both(|id| DiskAction::SetState(id, DiskState::Stalled).into());
    let full = both(|id| DiskAction::SetState(id, DiskState::Full).into());
    for (servers, faults, ms) in
        [(3, &[][..], 425), (5, &[], 425), (3, &stalled, 460), (3, &full, 460)]
    {
        let report = first_answer(&writing(Settings { servers, ..without("") }, faults, ms), entry);
        let crashes = report.bounds[Crashes];
        assert!(!report.is_shortest);
        let actions = found(report).script.actions;
        let count = actions
            .iter()
            .filter(|it| matches!(it.action, Action::Server(ServerAction::Crash(_))))
            .count();
        assert!(0 < count && count <= crashes.into(), "{faults:?}: {actions:?}");
    }
    found(first_answer(
        &writing(without(""), &both(|id| ServerAction::Pause(id).into()), 460),
        entry,
    ));
    let on_disk = first_answer(&writing(without(""), &[], 435), entry);
    assert!(matches!(on_disk.answer, Answer::NoneWithin(..)), "{on_disk:?}");
    // Explicit bounds count every crash.
    let within = |crashes| {
        let plan = Plan::Within(bounds(&[(Terms, 1), (Crashes, crashes)]));
        matches!(search(&writing(without(""), &[], 425), entry, plan).answer, Answer::Found(_))
    };
    assert_eq!([within(1), within(2)], [false, true]);
}

#[test]
fn a_message_may_arrive_before_an_unfinished_write_completes() {
    let mut settings = without("entries-on-disk");
    settings.raft.leader_noop = false;
    // The acknowledgements are in flight, and the followers' disks are still writing.
    let timeline = writing(settings, &[], 415);
    assert!(timeline.world().violations().is_empty());
    let example = found(search(&timeline, ANY, Plan::Within(Bounds::default())));
    assert_eq!(example.violation.unwrap().property, Property::CommitDurability);
}

#[test]
fn the_reductions_keep_what_unfinished_writes_can_lead_to() {
    let within = bounds(&[(Terms, 1), (Crashes, 1)]);
    // At 10 ms the candidate writes its vote, and at 35 ms the voters do.
    let electing = |ms| {
        let mut timeline = writing(without(""), &[], 400);
        timeline.seek(Time::ms(ms));
        timeline
    };
    for timeline in
        [electing(10), electing(35), writing(without(""), &[], 415), writing(without(""), &[], 425)]
    {
        assert!(timeline.world().servers().iter().any(|it| 0 < it.disk().waiting()));
        let all = cumulative(Reductions::sound(timeline.world().settings(), within));
        let (expected, reached) =
            (pictures(&timeline, within, all[3]).0, pictures(&timeline, within, all[5]).0);
        assert_eq!(reached.symmetric_difference(&expected).next(), None);
        let seen = walks(&timeline, within, 100, &mut 1);
        assert_eq!(seen.difference(&reached).next(), None);
    }
}

#[test]
fn one_fault_of_each_kind_is_searched_before_a_second_term() {
    let mut search =
        ExhaustiveSearch::new(&new(without("")), ANY, Plan::Increasing, 1 << 28).unwrap();
    while search.advance(1_000).bounds[Terms] < 2 {}
    let expected = [Crashes, Commands, Heartbeats, Duplicates, Stalls]
        .map(|it| bounds(&[(Terms, 1), (it, 1)]));
    assert_eq!(search.report().finished, expected);
}
