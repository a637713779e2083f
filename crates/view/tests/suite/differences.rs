//! The first difference between two runs, against an oracle that only compares states and messages.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use crate::support::clusters::random_cluster;
use crate::support::scenario_of;
use raft::{Node, Rule, RuleSet};
use scenario::{Comparison, Language, Scenario, corpus, explain_difference};
use sim::{Action, Difference, DivergenceSearch, Run, Script, Server, Time, Timeline, World};

/// The most records of a run that are compared. Some disabled rules cause a storm of messages.
const MAX_RECORDS: u64 = 3_000;

fn switches() -> Vec<Rule> {
    Rule::ALL.iter().copied().filter(|rule| rule.can_be_off()).collect()
}

fn without_settings(server: &Server) -> Node {
    let mut node = server.node().clone();
    raft::simulation::set_disabled_rules(&mut node, RuleSet::NONE);
    node
}

fn are_alike(one: &World, other: &World) -> bool {
    let timer = |server: &Server| server.running().map(|it| it.deadline(raft::Timer::Election));
    let machine = |server: &Server| server.running().map(|it| it.machine().clone());
    let flights =
        |world: &World| world.messages().map(|it| (it.id, it.message.clone())).collect::<Vec<_>>();

    // A change of settings notes the time in every server, so only the one that has just stepped is compared.
    let pairs = one.servers().iter().zip(other.servers());
    let mut servers =
        pairs.filter(|(a, _)| one.record().consequences.server == Some(a.node().id()));
    flights(one) == flights(other)
        && one.completed() == other.completed()
        && servers.all(|(a, b)| {
            without_settings(a) == without_settings(b)
                && timer(a) == timer(b)
                && machine(a) == machine(b)
        })
}

/// Plays the next record that does not change a setting.
fn advance(run: &mut Run, script: &Script, end: Time) -> bool {
    while let Some(record) = run.step(script, end) {
        if !matches!(record.action(), Some(Action::Setting(_))) {
            return true;
        }
    }
    false
}

/// The number of the first record of the first run after which the clusters differ, and the time up to which they
/// were compared.
fn oracle(scripts: [&Script; 2], end: Time) -> (Option<u64>, Time) {
    let [mut one, mut other] = scripts.map(Run::new);
    while advance(&mut one, scripts[0], end) && advance(&mut other, scripts[1], end) {
        let world = one.world();
        if !are_alike(world, other.world()) {
            return (Some(world.record().number), world.now());
        }
        if world.record().number > MAX_RECORDS {
            return (None, Time(world.now().0 - 1));
        }
    }
    (None, end)
}

fn compared(scenario: &Scenario, comparison: &str) -> Timeline {
    let mut timeline = Timeline::new(scenario.script.clone());
    Comparison::read(comparison).unwrap().begin(&mut timeline).unwrap();
    timeline
}

fn search(timeline: &Timeline, end: Time) -> Option<Difference> {
    let branches = [timeline.current(), timeline.compared().unwrap().0];
    let mut search = DivergenceSearch::new(timeline, branches).unwrap();
    search.advance(timeline, end, usize::MAX);
    search.found_at_end()
}

/// Compares a run with correct Raft. True if they differ.
fn check(scenario: &Scenario, rule: Rule) -> bool {
    let context = scenario::print(scenario);
    let mut timeline = compared(scenario, "rules off none");
    let scripts = [0, 1].map(|branch| timeline.branches()[branch].script());
    let (expected, end) = oracle(scripts, scenario.end);

    let difference = search(&timeline, end);
    let found = difference.as_ref().map(|it| it.records[0].as_ref().expect(&context).number);
    assert_eq!(found, expected, "{context}");

    timeline.seek(end);
    assert_eq!(timeline.world().rule_count(rule).skipped > 0, expected.is_some(), "{context}");

    let Some(difference) = difference else { return false };
    assert!(difference.has_same_input(), "{context}");
    for language in Language::ALL.iter().copied() {
        let [modified, correct] = explain_difference(&difference, language);
        assert_ne!(modified, correct, "{context}");
    }
    true
}

#[test]
fn the_counterexample_of_each_rule_first_differs_where_the_states_or_messages_do() {
    for rule in switches() {
        let scenario = scenario::parse(corpus::run_without(rule).unwrap()).unwrap();
        assert!(check(&scenario, rule), "{}", rule.id());
    }
}

#[test]
#[ignore = "slow"]
fn a_random_run_first_differs_where_the_states_or_messages_do() {
    const FEATURES: [&str; 4] = [
        "",
        "raft snapshot-every 2; client sessions 2; ",
        "raft lease-reads on; ",
        "network twice 20%; network in-order off; ",
    ];
    const REQUESTS: &str =
        "at 300ms put x 1; at 330ms read x lease; at 360ms append x 2; at 361ms read x read-index";

    let rules = switches();
    let mut counts = [0, 0];
    for seed in 0..test_scale::count(9_400).max(470) {
        let rule = rules[seed as usize % rules.len()];
        let features = FEATURES[seed as usize / rules.len() % FEATURES.len()];
        let switch = format!("rules off {}", rule.id());
        let lines = random_cluster(seed).replacen("at 300ms put x 1", REQUESTS, 1);
        let lines = if seed % 3 == 0 {
            lines.replacen(
                "at 0ms timeout S1",
                &format!("{features}at 0ms timeout S1; at 150ms set {switch}"),
                1,
            )
        } else {
            lines.replacen("at 0ms", &format!("{features}{switch}; at 0ms"), 1)
        };
        counts[usize::from(check(&scenario_of(&lines), rule))] += 1;
    }
    assert!(counts.iter().all(|count| *count > 50), "{counts:?}");
}

fn sentences(lines: &str, comparison: &str) -> Option<(Time, [String; 2])> {
    let scenario = scenario_of(lines);
    let difference = search(&compared(&scenario, comparison), scenario.end)?;
    Some((difference.at, explain_difference(&difference, Language::ENGLISH)))
}

#[test]
fn both_sides_show_what_the_server_did_with_the_same_message() {
    let lines = "servers 5; rules off wins-election; at 0ms timeout S1";
    let (_, [modified, correct]) = sentences(lines, "rules off none").unwrap();
    assert_eq!(modified, format!("{correct} S1 became leader in term 1."));
    assert!(correct.ends_with("vote and now has 2."), "{correct}");
}

#[test]
fn a_skipped_rule_that_changes_nothing_is_no_difference() {
    let lines = "servers 3; rules off learns-commit; raft batch 1; log S1 1; log S2 1 1 1; log S3 1 1 1; \
        leader S3; commit S3 3";
    assert_eq!(sentences(lines, "rules off none"), None);
}

#[test]
fn a_write_that_only_the_faster_run_acknowledges_is_a_difference() {
    let lines = "servers 3; at 0ms timeout S1; at 200ms put x 1; end 250ms";
    let (_, [fast, slow]) = sentences(lines, "from 100ms network latency 40ms..50ms").unwrap();
    assert_eq!([fast, slow], ["S1 committed index 2.", "S1 made no such decision."]);
}

#[test]
fn the_first_difference_is_the_same_however_the_runs_are_played() {
    const CHANGES: [&str; 4] = [
        "election timeout 400ms..600ms",
        "network latency 60ms..90ms",
        "raft check-quorum on",
        "heartbeat 140ms",
    ];

    for seed in 0..test_scale::count(2_000).max(200) {
        let lines = format!(
            "seed {seed}; at 1ms timeout S1; at 300ms isolate S{}; at 1500ms heal; end 2500ms",
            1 + seed % 3
        );
        let scenario = scenario_of(&lines);
        let change = CHANGES[seed as usize % CHANGES.len()];
        let timeline = compared(&scenario, change);

        let branches = [timeline.current(), timeline.compared().unwrap().0];
        let mut by_frames = DivergenceSearch::new(&timeline, branches).unwrap();
        for ms in (0..=2_500).step_by(4) {
            by_frames.advance(&timeline, Time::ms(ms), usize::MAX);
        }
        assert_eq!(by_frames.found_at_end(), search(&timeline, scenario.end), "{lines}: {change}");
    }
}

#[test]
fn another_election_timeout_differs_at_the_first_election_that_it_starts() {
    let lines = "at 1ms timeout S1; at 300ms isolate S2; end 2s";
    let (at, [short, long]) = sentences(lines, "election timeout 400ms..600ms").unwrap();
    assert!(at < Time::ms(600), "{at}");
    assert_eq!([short, long], ["S2 started an election for term 2.", "S2 made no such decision."]);
}
