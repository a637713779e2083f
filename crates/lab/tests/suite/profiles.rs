//! The profiles against measurements of their systems, and the limits that an answer names.
#![allow(clippy::float_arithmetic, reason = "JSON has milliseconds as floats")]

use crate::failover::{compare, json, list};
use crate::outages::assert_says;
use crate::verdicts::on;

const LOOPBACK: &str = "network latency 100us..400us";

#[test]
#[ignore = "slow"]
fn the_manual_has_our_failover_times_within_a_tenth_of_the_measured_ones() {
    let guide = include_str!("../../../../docs/deployment.md");
    let rows: Vec<_> = guide.lines().filter(|line| line.contains("| `profile ")).collect();
    assert_eq!(rows.len(), 7);

    for row in rows {
        let cells: Vec<&str> = row.split('|').map(str::trim).collect();
        let lines = format!(
            "{}; servers {}; {LOOPBACK}",
            cells[6].replace('`', "").replace(',', ";"),
            cells[2]
        );
        let failover = &json(&lines, &["--seeds", "1000"])["variants"][0]["failover"];

        let figures = cells[4].split(" / ").zip(cells[5].split(" / "));
        for (percentile, (measured, shown)) in ["p50", "p95"].into_iter().zip(figures) {
            let ours = failover[percentile].as_f64().unwrap() / 1_000.0;
            let places = if ours < 5.0 { 2 } else { 1 };
            assert_eq!(format!("{ours:.places$}"), shown, "{row}");
            assert!((ours / measured.parse::<f64>().unwrap() - 1.0).abs() < 0.1, "{row}");
        }
    }
}

#[test]
fn a_hashicorp_leader_steps_down_after_half_a_timeout_without_a_majority() {
    for (lines, cut_ms, steps_down) in [
        ("servers 3", 3_000, true),
        ("servers 5", 2_550, true),
        ("servers 5", 2_250, false),
        ("election timeout 1s..2s", 550, true),
        ("election timeout 1s..2s", 250, false),
        ("raft fast-step-down off", 3_000, false),
    ] {
        for start in (5_000..7_500).step_by(317) {
            let end = start + cut_ms;
            let text = format!(
                "raft-scenario 1\nprofile hashicorp-1.7\n{lines}\n{LOOPBACK}\nat 0us timeout S1\n\
                 at {start}ms cut all\nat {end}ms heal\n"
            );
            let mut timeline = sim::Timeline::new(scenario::parse(&text).unwrap().script);
            timeline.seek(sim::Time::ms(end + 200));
            assert_eq!(timeline.world().leader().is_none(), steps_down, "{text}");
        }
    }
}

#[test]
fn a_polling_cluster_follows_a_changed_election_timeout() {
    let lines = format!("profile hashicorp-1.7; servers 3; {LOOPBACK}; at 1s crash leader");
    let study = json(&lines, &["--seeds", "100", "--with", "election timeout 1s..2s"]);
    for (variant, expected) in list(&study["variants"]).iter().zip([9_900.0, 9_900.0 / 5.0]) {
        assert!((variant["failover"]["p50"].as_f64().unwrap() / expected - 1.0).abs() < 0.1);
    }
}

#[test]
fn a_pause_and_a_long_sync_each_end_by_themselves() {
    for (actions, is_frozen) in [
        ("", true),
        ("at 2s resume S1", true),
        ("at 2s set disk blocking off", true),
        ("at 2s disk S1 fine", false),
        ("at 2s pause S1; at 3s disk S1 fine", true),
        ("at 2s pause S1; at 3s resume S1", true),
        ("at 2s pause S1; at 3s disk S1 fine; at 4s resume S1", false),
        ("at 2s crash S1; at 3s disk S1 fine; at 4s restart S1", false),
    ] {
        let start = "raft-scenario 1; profile etcd-3.6; at 0us timeout S1; at 1s disk S1 stalled; at 1s put x 1";
        let text = format!("{start}; {actions}").replace("; ", "\n");
        let mut timeline = sim::Timeline::new(scenario::parse(&text).unwrap().script);
        timeline.seek(sim::Time::ms(8_000));

        let world = timeline.world();
        assert_eq!(world.servers()[0].is_frozen(), is_frozen, "{actions}");
        assert!(world.committed_through().0 >= 2, "the entry leaves before the sync: {actions}");
    }
}

#[test]
fn the_explanations_name_the_mechanism_that_decided() {
    let start = "profile hashicorp-1.7\nservers 3\nat 0us timeout S1\nat 1s isolate S1\nend 20s\n";
    assert_says(
        &on(&["trace", "-"], start).1,
        &["timer has not fired since it heard from S1", "last half of an election timeout"],
        &["within the minimum"],
    );

    let stalled =
        "profile etcd-3.6\nat 0us timeout S1\nat 1s disk S1 stalled\nat 1s put x 1\nend 5s\n";
    assert_says(&on(&["run", "-"], stalled).1, &["blocked", "no leader"], &[]);
}

#[test]
fn an_answer_names_the_limits_that_affect_it_and_no_others() {
    let limits = [
        "is slower",
        "packet loss",
        "blocks an etcd",
        "unmeasured",
        "hibernate",
        "may stop",
        "steps down later",
        "scaled",
    ];
    for (lines, expected) in [
        ("profile etcd-3.6", &[][..]),
        ("profile etcd-3.6; election timeout 500ms..950ms; heartbeat 50ms", &[]),
        ("election timeout 500ms..1s; heartbeat 100ms", &[]),
        ("profile etcd-3.6; at 2s link leader<->all network loss 100%", &[]),
        ("profile etcd-3.6; at 2s isolate leader", &[]),
        ("profile etcd-real; at 2s disk leader full; at 3s disk follower slow", &["may stop"]),
        ("profile hashicorp-1.7; at 2s disk leader stalled; at 3s cut all->leader", &["may stop"]),
        ("profile hashicorp-1.7; at 2s disk follower stalled", &[]),
        ("profile etcd-3.6; at 2s cut all->leader", &["steps down later"]),
        ("profile consul-real; election timeout 1s..2s", &["is slower"]),
        ("profile consul", &["is slower", "scaled"]),
        ("profile tikv-real", &["hibernate"]),
        ("network loss 1%", &["packet loss"]),
        ("at 1s link S1->S2 network loss 20%; at 2s heal", &["packet loss"]),
        ("profile etcd-real; at 2s set disk sync 4s; at 9s set disk sync 1ms", &["blocks an etcd"]),
        ("profile etcd-real; disk tail 1%; disk tail-length 2s", &["blocks an etcd"]),
        ("profile etcd-3.6; disk tail 1%", &["unmeasured"]),
    ] {
        let text = compare(lines, &["--seeds", "5"]);
        let named: Vec<_> = limits.into_iter().filter(|limit| text.contains(limit)).collect();
        assert_eq!(named, expected, "{lines}");
    }
}

#[test]
fn a_summary_blames_the_sync_that_blocks_a_leader() {
    let lines =
        "profile etcd-3.6\nat 0us timeout S1\nat 3s disk S1 stalled\nat 4s put x 1\nend 10s";
    let (_, text) = on(&["run", "-"], lines);
    assert!(text.contains("after a disk sync blocked S1") && !text.contains("frozen"), "{text}");
}

#[test]
fn a_setting_just_before_a_fault_is_not_blamed_for_its_outage() {
    let start = "profile etcd-3.6; servers 3; at 0us timeout S1";
    for (steps, blamed) in [
        ("at 3.799999s set heartbeat 50ms; at 3.8s crash S1", "“crash S1” at 3.8s"),
        ("at 3.5s set network loss 100%; at 3.8s crash S3", "“set network loss 100%” at 3.5s"),
    ] {
        let answer = compare(&format!("{start}; {steps}"), &["--seeds", "20"]);
        assert_says(answer.lines().next().unwrap(), &[blamed], &[]);
    }
}

#[test]
fn an_answer_marks_a_scaled_variant_and_suggests_a_range_for_a_fixed_timeout() {
    let lines = "profile etcd-3.6; election timeout 5s";
    let answer = compare(lines, &["--seeds", "5", "--with", "profile etcd"]);
    assert_says(&answer, &["etcd 3.6, scaled times", "such as 5s..10s"], &[]);
}
