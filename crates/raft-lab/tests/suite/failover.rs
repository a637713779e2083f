//! `compare --seeds`: its numbers against arithmetic, and against replays of its links.
#![allow(clippy::float_arithmetic, reason = "JSON has milliseconds as floats")]

use crate::command::lab;
use crate::outages::assert_says;
use serde_json::Value;
use sim::{ClientOperation, Command, Outcome, RequestStatus, Response, Run, Time, World};

const TWO_SITES: &str = "profile etcd-3.6; site main S1 S2 S3; site backup S4 S5; rtt all 20ms";
const THREE_SITES: &str = "profile etcd-3.6; site virginia S1 S2; site ohio S3 S4; site oregon S5; \
    rtt virginia ohio 12ms; rtt virginia oregon 70ms; rtt ohio oregon 50ms";
const THREE_REGIONS: &str = "profile etcd-3.6; site east S1; site west S2; site europe S3; \
    rtt east west 70ms; rtt east europe 80ms; rtt west europe 140ms";

pub(crate) fn compare(lines: &str, options: &[&str]) -> String {
    let text = format!("raft-scenario 1\n{}\n", lines.replace("; ", "\n"));
    let (code, out, errors) = lab(&[&["compare", "-"], options].concat(), &text);
    assert_eq!(code, 0, "{lines}: {errors}");
    out
}

pub(crate) fn json(lines: &str, options: &[&str]) -> Value {
    serde_json::from_str(&compare(lines, &[options, &["--json"]].concat())).expect("JSON")
}

fn original(lines: &str) -> Value {
    json(lines, &["--seeds", "20"])["variants"][0].take()
}

pub(crate) fn list(value: &Value) -> &[Value] {
    value.as_array().expect("a list")
}

pub(crate) fn micros(ms: &Value) -> Option<u64> {
    ms.as_f64().map(|ms| (ms * 1_000.0).round() as u64)
}

/// With n survivors at a mean distance d from the old leader and a round trip R to their majority, the median is
/// 1000 + 900 (1 − 2^(−1/n)) − 50 + d + 3R + 10, and a write takes R + 2.5.
#[test]
#[ignore = "slow"]
fn the_medians_of_three_deployments_are_those_worked_out_by_hand() {
    for (lines, sites) in [
        (TWO_SITES, &[None, Some((1_156.0, 22.5))][..]),
        (THREE_SITES, &[Some((1_311.0, 14.5)), Some((1_368.0, 14.5)), Some((1_169.0, 52.5))]),
        (THREE_REGIONS, &[Some((1_681.0, 72.5)), Some((1_516.0, 72.5)), Some((1_489.0, 82.5))]),
    ] {
        let study = json(lines, &["--seeds", "1000"]);
        assert_eq!(list(&study["sites"]).len(), sites.len());
        for (site, expected) in list(&study["sites"]).iter().zip(sites) {
            let median = |measure: &str| site[measure]["p50"].as_f64();
            let Some((failover, latency)) = expected else {
                assert_eq!((median("failover"), site["stuck"].as_u64()), (None, Some(1_000)));
                continue;
            };
            assert!(
                (median("failover").unwrap() / failover - 1.0).abs() < 0.03,
                "{}",
                site["name"]
            );
            assert!((median("latencyBefore").unwrap() - latency).abs() < 1.0, "{}", site["name"]);
        }
    }
}

/// True if a write that was first sent between these times has ended without any acknowledged attempt.
fn has_failed_write(world: &World, after: Time, before: Time) -> bool {
    let acknowledged: Vec<_> = world
        .completed_from(0)
        .filter(|it| {
            matches!(
                it.status,
                RequestStatus::Completed { outcome: Outcome::Acknowledged { .. }, .. }
            )
        })
        .map(|it| it.retry_of.unwrap_or(it.id))
        .collect();

    let mut first_attempts = world.completed_from(0).filter(|it| it.retry_of.is_none());
    first_attempts
        .any(|it| it.sent_at > after && it.sent_at < before && !acknowledged.contains(&it.id))
}

/// Replays a run's link, and compares its numbers with the requests of that world.
pub(crate) fn assert_replays(run: &Value) {
    let opened = scenario::open(run["link"].as_str().expect("a link")).expect("a run");
    let scenario::RunSource::Link(link) = opened.run else { panic!("{run}") };
    let mut replay = Run::new(&link.script);
    while replay.world().record().number < link.moment.record {
        replay.step(&link.script, link.moment.time).expect("the link's record");
    }
    assert_eq!(link.compare(replay.world()), scenario::link::Replay::Same, "{run}");
    if run["outcome"] == "skipped" {
        return assert!(run["failover"].is_null());
    }

    let fault = micros(&run["faultAt"]).expect("a time");
    let world = replay.world();
    let sent_at = |id| world.completed_from(0).find(|it| it.id == id).map(|it| it.sent_at);
    let first_success = world.completed_from(0).find_map(|request| {
        let ClientOperation::Command(Command::Put { key, .. }) = &request.operation else {
            return None;
        };
        let RequestStatus::Completed { at, outcome } = &request.status else { return None };
        let Outcome::Acknowledged { response, .. } = outcome else { return None };
        let sent = sent_at(request.retry_of.unwrap_or(request.id))?;
        // A reply ends no outage while a later write waits too long, or in vain.
        let is_timely = at.since(sent).0 <= 500_000;
        let may_end_it = is_timely && !has_failed_write(world, sent, *at) || *at == world.now();
        let counts =
            key == "probe" && sent >= Time(fault) && may_end_it && *response != Response::NoSession;
        counts.then(|| (at.0 - fault, request.server.to_string()))
    });
    let leader = run["leader"].as_str().map(str::to_owned);
    assert_eq!(first_success, micros(&run["failover"]).zip(leader), "{run}");
    assert_eq!(first_success.is_none(), run["outcome"] == "stuck", "{run}");
}

#[test]
fn every_link_replays_its_number_with_every_fault_and_setting() {
    let faults = [
        "end 700ms",
        "at 500ms crash S1",
        "at 500ms put user:42 서울; at 500ms crash leader torn",
        "at 500ms pause leader; at 700ms resume S1",
        "at 500ms partition S1 S2 | S3 S4 S5",
        "at 500ms cut all->leader",
        "at 500ms disk leader full",
        "at 500ms transfer S2",
        "at 300ms add S6; at 600ms remove leader",
        "at 400ms clock S2 300%; at 450ms drop-all heartbeat; at 500ms crash S3 S4 S5; at 1s restart S3",
    ];
    let changes = [
        ["servers 3", "raft paxos on", "profile tikv-real", "network loss 30%"],
        ["servers 1", "client sessions 1", "client timeout 40ms", "network latency 10ms"],
    ];

    let mut outcomes = std::collections::BTreeSet::new();
    for (fault, changes) in faults.iter().flat_map(|fault| changes.map(|it| (fault, it))) {
        let seeds = test_scale::count(10).to_string();
        let mut options = vec!["--seeds", &seeds];
        options.extend(changes.iter().flat_map(|change| ["--with", change]));
        let study = json(&format!("seed 7; client retries 2; {fault}"), &options);
        for run in list(&study["variants"]).iter().flat_map(|variant| list(&variant["runs"])) {
            assert_replays(run);
            outcomes.insert(run["outcome"].to_string());
        }
    }
    assert_eq!(outcomes.len(), 3);
}

#[test]
fn an_outage_starts_at_its_step() {
    for (lines, fault_ms, outcome) in [
        ("at 400ms crash S2; at 600ms crash S1; at 2s restart S1", 600, "resumed"),
        ("at 400ms crash S2; at 600ms crash S3 S4", 600, "stuck"),
        ("at 0us crash S2; end 100ms", 0, "resumed"),
        ("raft lease-reads on; at 0us timeout S3; at 200ms crash S3", 200, "resumed"),
        ("at 400ms restart S2", 400, "resumed"),
        ("at 0us crash S1 S2 S3; at 400ms crash S4", 400, "skipped"),
    ] {
        let variant = original(&format!("seed 7; {lines}"));
        assert_eq!(variant[outcome], 20, "{lines}");
        let mut times = list(&variant["runs"]).iter().filter_map(|run| micros(&run["faultAt"]));
        assert!(times.all(|time| (fault_ms..fault_ms + 50).contains(&(time / 1_000))), "{lines}");
    }
}

#[test]
fn replacing_a_leader_during_a_long_sync_is_needless() {
    let median = |length: &str| {
        let lines = format!(
            "profile etcd-3.6; servers 3; disk tail 5%; disk tail-length {length}; end 90s"
        );
        original(&lines)["needlessElections"]["p50"].as_u64().unwrap()
    };
    assert!(median("3s") >= 2);
    assert_eq!(median("300ms"), 0);
}

#[test]
fn only_an_election_against_a_working_leader_is_needless() {
    for (lines, count) in [
        ("at 300ms timeout S2; at 800ms pause follower", 1),
        ("raft pre-vote on; raft stickiness on; at 300ms timeout S2; at 800ms pause follower", 0),
        ("at 300ms transfer S2", 0),
        ("at 300ms remove S1", 0),
        ("raft check-quorum on; at 300ms crash S2 S3 S4; at 300ms wipe S2; at 300ms restart S2", 0),
        ("raft check-quorum on; at 300ms isolate S1", 0),
        ("at 300ms pause S1; at 2s resume S1", 0),
        ("profile etcd-3.6; at 3s disk S1 stalled; at 9s disk S1 fine", 0),
    ] {
        let lines = lines.replacen("at ", "at 0us timeout S1; at ", 1);
        let needless = original(&lines)["needlessElections"].take();
        assert_eq!([&needless["min"], &needless["max"]], [count; 2], "{lines}");
    }
}

#[test]
fn a_session_is_registered_before_the_latency_is_measured() {
    let study = json(
        "network latency 10ms; disk sync 1ms",
        &["--seeds", "5", "--with", "client sessions 4"],
    );
    for variant in list(&study["variants"]) {
        assert_eq!([&variant["latencyBefore"]["max"], &variant["latencyAfter"]["max"]], [21.0; 2]);
    }
}

#[test]
fn every_format_has_the_same_runs_on_any_number_of_threads() {
    let options = ["--seeds", "12", "--with", "heartbeat 50ms"];
    let with = |more: &[&str]| compare(TWO_SITES, &[&options, more].concat());
    let csv = with(&["--csv", "--jobs", "1"]);
    assert_eq!(csv, with(&["--csv", "--jobs", "5"]));

    let study = json(TWO_SITES, &options);
    let series = list(&study["variants"]).iter().chain(list(&study["sites"]));
    let failovers = series.flat_map(|it| list(&it["runs"])).map(|run| run["failover"].as_f64());
    assert!(failovers.eq(csv.lines().skip(1).map(|row| row.split(',').nth(4)?.parse().ok())));

    let text = with(&[]);
    let svg = with(&["--svg"]);
    let svg = roxmltree::Document::parse(&svg).expect("SVG");
    assert!(text.starts_with(svg.root_element().first_child().and_then(|it| it.text()).unwrap()));

    let link = text.split_whitespace().find(|word| word.starts_with('#')).expect("a link");
    assert_eq!(lab(&["compare", link, "--seeds", "12", "--csv"], "").1, csv);
}

#[test]
fn the_text_hides_nothing_that_changes_the_meaning_of_its_numbers() {
    for (lines, expected) in [
        ("at 500ms cut all->leader", "10 stuck and 0 skipped"),
        (
            "at 0us crash S2; at 500ms crash S2",
            "“crash S2” at 500ms had no effect in 10 of 10 runs",
        ),
        ("at 500ms crash follower", "No write fails or waits over 500 ms"),
        (
            "at 500ms crash S1 S2 S3; at 2s restart S1",
            "follows “crash S1; crash S2; crash S3” at 500ms",
        ),
        ("at 500ms disk leader stalled", "A long sync blocks an etcd server"),
        ("heartbeat 150ms", "one lost heartbeat can start an election"),
        ("profile etcd-3.6", "the default 10ms..20ms one way"),
        ("at 500ms cut S1->S2; end 2s", "a later end may show more"),
        ("election timeout 200ms; at 0us timeout S1", "not randomized"),
        (
            "rules off entries-on-disk; disk sync 50ms; at 1s put x 1; at 1045ms crash S1 S2 S3 S4 S5; at 1.1s restart S1 S2 S3 S4 S5",
            "A property is violated",
        ),
        (TWO_SITES, "no majority"),
        ("manual on", "not measured in manual mode"),
        ("at 400ms put x 1; at 401ms retry 1", "names one message or request"),
    ] {
        assert_says(&compare(lines, &["--seeds", "10"]), &[expected, "without a leader"], &[]);
    }
}

#[test]
fn a_frozen_or_deaf_leader_is_no_leader_and_the_first_election_is_no_outage() {
    for (lines, expected_ms) in [
        ("end 2s", 0.0),
        ("at 1s pause leader; end 1.05s", 50.0),
        ("at 1s cut all->leader; end 3s", 2_000.0),
        ("at 0us crash S1 S2 S3; end 2s", 2_000.0),
    ] {
        let pair = json(lines, &["--with", "raft pre-vote on"]);
        assert_eq!(pair["runs"][0]["leaderless"], expected_ms, "{lines}");
    }
}
