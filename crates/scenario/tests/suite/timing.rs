//! The liveness checks blame Raft while the timing requirement of §5.6 holds, and only then.

use scenario::{check, parse};

const SEEDS: usize = 6;

/// Three servers that cannot elect a leader, because a wiped server does not vote.
const WIPED: &str = "at 0ms crash S1\nat 0ms wipe S1\nat 0ms restart S1\n\
    at 0ms crash S2\nat 0ms wipe S2\nat 0ms restart S2\n\
    at 0ms crash S3\nat 0ms wipe S3\nat 0ms restart S3";

/// The number of seeds with which a run violates a liveness property.
fn violating_runs(lines: &str, seconds: u32) -> usize {
    let mut count = 0;
    for seed in 1..=SEEDS {
        let text = format!(
            "raft-scenario 1\nseed {seed}\n{lines}\n\
             expect always leader-in-time\nexpect always agreement-in-time\nend {seconds}s"
        );
        let scenario = parse(&text).expect("a valid scenario");
        count += usize::from(!check(&scenario).is_empty());
    }
    count
}

#[test]
fn a_faulty_server_excuses_a_missing_leader_while_it_reaches_the_others() {
    let degraded = "servers 3\nat 0ms clock S1 1000%\nat 0ms cut all->S1\n\
        at 0ms link S1->all network latency 11ms..20ms";
    assert_eq!(violating_runs(degraded, 8), 0);

    let cut_off = format!("servers 3\n{WIPED}\nat 0ms clock S1 1000%\nat 0ms cut S1->all");
    assert_eq!(violating_runs(&cut_off, 8), SEEDS);
}

#[test]
fn the_delay_of_reordered_messages_counts_towards_the_broadcast_time() {
    let slow = "servers 2\nnetwork overtaken 100%\nnetwork latency 33ms..34ms\nelection timeout 150ms..225ms";
    assert_eq!(violating_runs(slow, 8), 0);

    let fast = format!("servers 3\nnetwork overtaken 100%\nnetwork latency 1ms..8ms\n{WIPED}");
    assert_eq!(violating_runs(&fast, 8), SEEDS);
}

#[test]
fn a_delay_that_outlasts_its_cause_violates_nothing() {
    let runs = [
        "disk sync 9s..9s\nat 1s set disk sync 1ms..2ms",
        "disk group-wait 9s\nat 1s set disk group-wait 0ms",
        "election timeout 9s..10s\nat 1s set election timeout 150ms..300ms",
        "at 0ms jump S1 9s back\nat 0ms jump S2 9s back\nat 0ms jump S3 9s back",
        "at 0ms crash S3\nat 1s crash leader\nat 1s jump S1 9s back\nat 1s jump S2 9s back\nat 1s restart S3",
        "disk blocking on\ndisk tail 100%\ndisk tail-length 9s\nat 1s set disk tail 0%",
        "network bandwidth 3\nat 1s set network bandwidth 0",
        "network latency 6.1s..6.1s\nat 1s set network latency 10ms..20ms",
    ];
    let counts = runs.map(|lines| violating_runs(&format!("servers 3\n{lines}"), 12));
    assert_eq!(counts, [0; 8]);
}

#[test]
fn a_leader_is_due_twenty_timeouts_after_the_last_delay_ends() {
    let lines = format!("servers 3\n{WIPED}\nat 0ms jump S1 9s back");
    assert_eq!(violating_runs(&lines, 15), 0);
    assert_eq!(violating_runs(&lines, 16), SEEDS);
}

#[test]
fn split_votes_violate_nothing_where_they_are_likely() {
    let runs = [
        "servers 3\nnetwork latency 0us\ndisk sync 0us\nelection timeout 150ms..150ms",
        "servers 9\nnetwork latency 20ms\ndisk sync 0us\nelection timeout 150ms..190ms\nat 0ms crash S1 S2 S3 S4",
        "servers 25\nelection timeout 150ms..200ms\nat 0ms crash S1 S2 S3 S4 S5 S6 S7 S8 S9 S10 S11 S12",
    ];
    assert_eq!(runs.map(|lines| violating_runs(lines, 5)), [0; 3]);

    let no_candidate = format!("servers 3\nelection timeout 150ms..200ms\n{WIPED}");
    assert_eq!(violating_runs(&no_candidate, 5), SEEDS);
}

#[test]
fn a_candidate_that_can_never_win_is_no_split_vote() {
    let lines = "servers 3\nelection timeout 150ms..200ms\n\
        at 0ms crash S1 S2\nat 0ms wipe S1\nat 0ms wipe S2\nat 0ms restart S1 S2";
    assert_eq!(violating_runs(lines, 5), SEEDS);
}

#[test]
fn wiped_servers_that_may_vote_may_split_the_vote() {
    let lines = "servers 25\nelection timeout 150ms..200ms\nrules off lost-its-identity\n\
        at 0ms crash S1 S2 S3 S4 S5 S6 S7 S8 S9 S10 S11 S12 S13\nat 0ms wipe S5\nat 0ms restart S5";
    assert_eq!(violating_runs(lines, 5), 0);
}

#[test]
fn added_servers_make_split_votes_likely_too() {
    let mut text = "raft-scenario 1\nseed 13\nservers 3\nnetwork latency 20ms\ndisk sync 0us\n\
        election timeout 1000ms..1121ms\nheartbeat 500ms\nat 0ms timeout S1\n"
        .to_owned();
    for server in 4..=25 {
        text += &format!("at {}ms add S{server}\n", server * 200);
    }
    text +=
        "at 6s crash S1 S2 S3 S4 S5 S6 S7 S8 S9 S10 S11 S12\nexpect always leader-in-time\nend 31s";
    assert_eq!(check(&parse(&text).expect("a valid scenario")), []);
}
