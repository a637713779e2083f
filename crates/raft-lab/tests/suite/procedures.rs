//! `compare --seeds` on whole procedures: its answers, its notes and `--max-outage`.
#![allow(clippy::float_arithmetic, reason = "JSON has milliseconds as floats")]

use crate::command::lab;
use crate::failover::{compare, json, list};
use crate::outages::assert_says;

const THREE: &str = "profile etcd-3.6; servers 3; network latency 500us..1ms; at 0us timeout S1";
const FIVE: &str = "profile etcd-3.6; at 0us timeout S1";
const CAREFUL: &str = "at 5s crash S2; at 15s restart S2; at 20s crash S3; at 30s restart S3; \
    at 35s transfer S2; at 36s crash S1; at 46s restart S1; end 50s";
const HASTY: &str =
    "at 5s transfer S2; at 6s crash S1; at 16s restart S1; at 20s crash S3; at 25s crash S2";
const SITES: &str =
    "profile etcd-3.6; site a S1; site b S2; site c S3; rtt all 10ms; at 0us timeout S1";

fn assert_near(value: &serde_json::Value, expected: Option<f64>, lines: &str) {
    match expected {
        Some(ms) => {
            assert!((value.as_f64().expect(lines) / ms - 1.0).abs() < 0.1, "{lines}: {value}")
        }
        None => assert!(value.is_null(), "{lines}: {value}"),
    }
}

/// The expected medians are those of a separate implementation in JavaScript.
#[test]
#[ignore = "slow"]
fn each_procedure_has_its_longest_outage_after_the_step_to_blame() {
    let repaired = format!("{HASTY}; at 55s restart S3; at 60s restart S2; end 70s");
    for (cluster, steps, median, step) in [
        (THREE, CAREFUL, Some(11.0), "transfer S2"),
        (THREE, &repaired, Some(30_700.0), "crash S2"),
        (THREE, HASTY, None, "crash S2"),
        (THREE, "at 3s crash S3; at 7s disk S2 full; end 30s", None, "disk S2 full"),
        (THREE, "at 4s crash S1 S2 S3; at 30s restart S1 S2 S3", Some(27_300.0), "crash S1"),
        (FIVE, "at 4s crash S1; at 8s crash S2; at 12s crash S3; end 20s", None, "crash S3"),
        (FIVE, "at 4s link S1<->all network loss 100%", Some(1_220.0), "link"),
        (
            "profile etcd-3.6; network latency 500us..1ms; disk sync 5ms..40ms; at 0us timeout S1",
            "at 5s disk S1 stalled; at 6s put x 1; end 15s",
            Some(1_230.0),
            "disk S1 stalled",
        ),
        (FIVE, "at 4s pause S1; at 4.9s crash S5", Some(1_340.0), "pause S1"),
        (
            SITES,
            "at 5s crash S3; at 10s remove S3; at 15s add S4 to c; at 20s crash a",
            Some(1_240.0),
            "crash a",
        ),
    ] {
        let lines = format!("{cluster}; {steps}");
        assert_near(
            &json(&lines, &["--seeds", "40"])["variants"][0]["failover"]["p50"],
            median,
            &lines,
        );
        let start = if median.is_some() {
            "The longest outage follows"
        } else {
            "Writes do not resume after"
        };
        let text = compare(&lines, &["--seeds", "5"]);
        assert!(text.starts_with(&format!("{start} “{step}")), "{text}");
    }
}

#[test]
fn the_downtime_adds_up_the_outages_of_a_run() {
    let lines = "election timeout 5s..10s; heartbeat 1s; raft pre-vote on; raft check-quorum on; raft stickiness on; \
        servers 3; network latency 500us..1ms; at 0s timeout S1; at 30s add S4; \
        at 60s crash S1; at 90s remove S1; at 120s add S5; at 150s crash S2; at 180s remove S2; at 210s add S6; \
        at 240s crash S3; at 270s remove S3; end 300s";
    let variant = &json(lines, &["--seeds", "40"])["variants"][0];
    assert_near(&variant["failover"]["p50"], Some(6_070.0), lines);
    assert_near(&variant["downtime"]["p50"], Some(10_900.0), lines);
}

#[test]
fn a_learner_saves_no_site_and_a_replacement_saves_its_own() {
    let pairs =
        "profile etcd-3.6; site a S1 S2; site b S3 S4; site c S5; rtt all 50ms; at 0us timeout S1";
    for (lines, resumed) in [
        (format!("{pairs}; at 1s members S1 S2 S3 S4 | S5; at 5s crash a"), &[0, 0, 2][..]),
        (format!("{SITES}; at 1s remove S3; at 2s add S4 to c"), &[2, 2, 2]),
        (format!("{SITES}; at 1s remove S3; at 2s add S4"), &[0, 2]),
        (format!("{SITES}; at 1s crash S2 S3; at 1.1s remove S3"), &[2, 2, 2]),
    ] {
        let study = json(&lines, &["--seeds", "2"]);
        let counts: Vec<_> =
            list(&study["sites"]).iter().map(|site| site["resumed"].clone()).collect();
        assert_eq!(counts, resumed, "{lines}");
    }
}

#[test]
fn max_outage_fails_a_long_stuck_or_skipped_run_and_prints_its_link() {
    for (cluster, steps, variant, code, words) in [
        (THREE, CAREFUL, "servers 5", 0, "6 of 6 runs passed"),
        (SITES, "at 1s remove S3", "heartbeat 50ms", 0, "passed"),
        (THREE, "at 1s crash S1", "servers 5", 1, " s after “crash S1” at 1s"),
        (FIVE, "at 1s crash S2 S3", "servers 3", 1, "(servers 3): writes do not resume"),
        (FIVE, "at 1s crash S5", "servers 3", 1, "skipped, because an action names a server"),
        ("manual on", "step timeout S1", "servers 3", 2, "manual mode"),
    ] {
        let text = format!("raft-scenario 1; {cluster}; {steps}").replace("; ", "\n");
        let arguments =
            ["compare", "-", "--max-outage", "500ms", "--with", variant, "--seeds", "3"];
        let (status, _, errors) = lab(&arguments, &text);
        assert_eq!(status, code, "{errors}");
        assert_says(&errors, &[words], &[]);

        let link = errors.lines().find(|line| line.starts_with('#'));
        assert_eq!(link.is_some_and(|link| scenario::open(link).is_ok()), code == 1);
        assert_eq!(lab(&arguments[..6], &text).0, 2, "without --seeds");
    }
}

#[test]
fn the_answer_says_where_the_experiment_is_not_the_written_one() {
    for (lines, variant, has, lacks) in [
        ("servers 3; at 1s partition S1 | S2 S3", "servers 5", "does not list S4 S5", "no effect"),
        ("at 700ms crash leader", "profile etcd-3.6", "in all runs", "as written"),
        (
            "at 1s crash leader; at 1.01s crash leader",
            "servers 3",
            "at 1.01s had no effect",
            "all skipped",
        ),
        (
            "at 1s add S6; at 1s add S7",
            "heartbeat 40ms",
            "“add S7” at 1s had no effect",
            "“add S6” at 1s had",
        ),
        (
            "at 1s crash all; at 2s add S6; at 3s crash S6",
            "heartbeat 40ms",
            "5 stuck and 0",
            "all skipped",
        ),
        (
            "at 0us timeout S1; at 1s add S2 learner; at 2s transfer S2",
            "servers 3",
            "“transfer S2” at 2s had no effect",
            "all skipped",
        ),
        (
            "servers 3; at 0us timeout S1; at 1s crash S1; at 1.1s crash S2",
            "servers 4",
            "next step, “crash S2”",
            "all skipped",
        ),
        ("profile consul-1.20", "servers 7", "up to 30s", "up to 1s"),
        ("at 0us crash S1 S2 S3", "servers 4", "no write was ever acknowledged", "as written"),
        (
            "disk sync 1ms; at 3s set network latency 20ms; at 5s crash leader",
            "servers 3",
            "41 → 41 ms",
            "added “",
        ),
    ] {
        assert_says(&compare(lines, &["--seeds", "5", "--with", variant]), &[has], &[lacks]);
    }
}

#[test]
fn a_step_that_is_to_blame_in_few_runs_is_named_with_their_number() {
    let lines = "servers 9; at 1s crash leader; at 3s crash leader; at 5s crash leader";
    // Fewer survivors take longer to time out, so the last crash is to blame most often.
    assert_says(&compare(lines, &["--seeds", "90"]), &["at 5s. That holds in"], &[]);
    assert_says(&compare("at 1s crash leader", &["--seeds", "30"]), &[], &["That holds in"]);
}
