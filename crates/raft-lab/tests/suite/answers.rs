//! Answers that must stay true where features meet.

use crate::command::lab;
use crate::verdicts::on;

fn find(lines: &str, more: &[&str]) -> (i32, String) {
    on(&[&["find", "-", "--records", "250000", "-j", "1"], more].concat(), lines)
}

#[test]
fn the_random_search_leaves_manual_mode() {
    assert_eq!(lab(&["find", "lesson/figure-7", "--records", "50000"], "").0, 0);
    let (code, text) = find("servers 3\nmanual on", &["--off", "up-to-date-log"]);
    assert!(code == 1 && text.contains("leader-completeness"), "{text}");
}

#[test]
#[ignore = "slow"]
fn the_random_search_expects_no_convergence_that_raft_does_not_promise() {
    let live = ["--at", "1s", "--property", "agreement-in-time"];
    for lines in [
        "servers 3\nraft leader-noop off",
        "servers 3\nat 10ms pause S2\nat 500ms put x 1",
        "servers 3\nat 10ms disk S1 stalled\nat 10ms disk S2 full",
        "servers 3\nat 10ms set network loss 100%",
        "servers 3\nat 10ms trouble 20ms crashes pauses",
    ] {
        let (code, text) = find(lines, &live);
        assert_eq!(code, 0, "{lines}: {text}");
    }
}

#[test]
fn an_entry_that_a_stalled_disk_lacks_can_be_lost() {
    let words = ["analyze", "lesson/first-on-disk", "--at", "450ms", "--entry", "S2:2"];
    let (_, text, _) = lab(&words, "");
    assert!(text.contains("still be lost?\n  Yes") && text.contains("S2 crashed"), "{text}");
}

#[test]
fn a_verdict_on_a_table_says_whether_more_servers_would_change_it() {
    let reason =
        |lines| on(&["analyze", "-"], lines).1.lines().next().unwrap_or_default().to_owned();
    let pair = "log S1 1 1 3 3 3 5\nlog S2 1 1 1 1 1 1\nterm S1 7";
    let (two, three) = (format!("servers 2\n{pair}"), format!("servers 3\n{pair}"));
    let text = reason(&two);
    assert!(text.starts_with("These logs cannot occur in a cluster of 2 servers."), "{text}");
    assert!(text.ends_with("with 3 servers, if the added ones have empty logs."), "{text}");
    assert_eq!(reason(&three), "These logs can occur.");
    assert!(reason("servers 2\nlog S1 2 1").ends_with("More servers would not change this."));
}

#[test]
fn the_history_of_a_table_elects_the_server_that_has_the_votes() {
    let table = "servers 5\nmanual on\nlog S1 1\nlog S2 1";
    assert!(on(&["run", "-", "--json"], table).1.contains(r#""votedFor": "S2""#));
    let (_, text) = on(&["analyze", "-"], table);
    assert!(text.contains("One history that leads to them:\n  S2 wins term 1"), "{text}");
}

#[test]
fn a_read_without_a_lease_says_what_a_lease_needs() {
    let run = "servers 3\nraft lease-reads on\nat 1s read x lease";
    let sticky = format!("raft stickiness on\n{run}");
    // The advice is right: only with it does a lease answer the read, without a round trip.
    let is_answered_at_once = |run: &str| {
        on(&["check", "-"], &format!("{run}\nexpect at 1001ms request 1 acknowledged")).0 == 0
    };
    assert!(is_answered_at_once(&sticky) && !is_answered_at_once(run));
    for (command, text) in [("trace", "leader stickiness"), ("check", "raft stickiness on")] {
        assert!(on(&[command, "-"], run).1.contains(text), "{command}");
        assert!(!on(&[command, "-"], &sticky).1.contains(text), "{command}");
    }
}

#[test]
fn a_reply_from_a_newer_term_is_not_called_stale() {
    let run = "servers 3\nseed 1\nraft pre-vote on\nat 10ms timeout S1\nat 200ms partition S1 S2 | S3\n\
        at 300ms transfer S2\nat 1s crash S2\nat 1s heal\nat 1s timeout S3";
    let (_, trace) = on(&["trace", "-"], run);
    let record =
        trace.split("\n[").find(|it| it.contains("PreVoteResponse") && it.contains("enters term"));
    assert!(record.is_some_and(|it| it.contains("ignores it") && !it.contains("stale")), "{trace}");
}

#[test]
fn a_comparison_runs_the_program_and_refuses_a_setting_that_it_ignores() {
    let run = "servers 3\nprogram\nserver({ electionTimeout() {} })";
    let (code, text) = on(&["compare", "-", "--with", "heartbeat 30ms", "--json"], run);
    assert!(code == 0 && text.matches(r#""elections": 0"#).count() == 2, "{text}");
    let (code, text) = on(&["compare", "-", "--with", "raft pre-vote on"], run);
    assert!(code == 2 && text.starts_with("a user server ignores raft pre-vote"), "{text}");
}

#[test]
fn the_lesson_on_partial_connectivity_does_not_claim_to_be_the_outage_of_2020() {
    let (_, text, _) = lab(&["text", "lesson/where-raft-stops"], "");
    assert!(!text.contains("in this way") && !text.contains("took down"));
    assert!(text.contains("a related outage"));
}

#[test]
fn a_slow_disk_may_complete_its_next_write_late() {
    let lines = "servers 3\nrules off entries-on-disk\nnetwork latency 10ms\nat 0ms timeout S1\n\
                 at 100ms disk S2 slow\nat 100ms disk S3 slow\nat 110ms put x 1";
    let words = ["find", "-", "--at", "111ms", "--exhaustive", "--bounds", "crashes=1"];
    let (code, text) = on(&words, lines);
    assert!(code == 1 && text.contains("committed-is-kept"), "{text}");
}

#[test]
fn a_counterexample_for_a_user_server_replays_and_a_refusal_names_its_cause() {
    let wrong = sim_user_server::SERVER.replace("this.votedFor = candidate", "");
    assert_ne!(wrong, sim_user_server::SERVER);
    let lines = format!("servers 3\nlog S1 1 1 2\nlog S2 1 1\nlog S3 1 1 2\nprogram\n{wrong}");
    let words = ["find", "-", "--records", "20000", "-j", "1"];
    let (code, found, errors) = lab(&words, &format!("raft-scenario 1\n{lines}"));
    assert!(code == 1 && errors.contains("ignores the initial logs"), "{errors}");
    assert_ne!(lab(&["run", "-"], &found).0, 2, "{found}");

    let wipes = "servers 3\nat 0ms timeout S1\nat 100ms put x 1\nat 300ms crash S2\nat 300ms crash S3\n\
                 at 310ms wipe S2\nat 310ms wipe S3";
    let lines = format!("{wipes}\nprogram\n{}", sim_user_server::SERVER);
    let (code, text) = on(&["find", "-", "--at", "1s", "--records", "100"], &lines);
    assert!(code == 2 && text.contains("replaced disks"), "{text}");
}

#[test]
fn analyze_reads_a_table_and_asks_before_it_leaves_anything_out() {
    let (code, text, _) =
        lab(&["analyze", "-"], "\u{feff}A (leader): 1 1\r\nB: 1\r\nC (down): 1\r\n");
    assert!(
        code == 0
            && text.contains("S1 leads term 1")
            && text.contains("S2 “B”: 1")
            && text.contains("S3: stays down"),
        "{text}"
    );
    let table = "index 3 4\nS1 3 3\nS2 3\nS3 3";
    let (code, _, error) = lab(&["analyze", "-"], table);
    assert!(
        code == 2
            && error.contains("--reading 1\n  S1: 1 1 3 3")
            && error.contains("starts at index 3"),
        "{error}"
    );
    assert!(lab(&["analyze", "-", "--reading", "1"], table).1.starts_with("These logs can occur."));
    assert_eq!(lab(&["analyze", "-", "--reading", "2"], table).0, 2);
    assert!(lab(&["analyze", "-"], "S1: 1 x").2.starts_with("-: Line 1: expected a term"));
}

#[test]
fn analyze_claims_no_more_than_a_table_says() {
    let entry = |name| ["analyze", "-", "--entry", name, "--seconds", "1"];
    let unknown = lab(&entry("S1:2"), "S1: 1 2\nS2: 1 2\nS3: ?").1;
    assert!(unknown.contains("Not known. It depends on the unknown logs."), "{unknown}");
    let shifted = lab(&entry("S1:2"), "S0: 1 1\nS1: 1 2\nS2: 1 2").1;
    assert!(shifted.starts_with("S1 is the row “S0”"), "{shifted}");
    for (table, answer) in [
        ("S1: 1:x=1\nS2: 1:x←1\nS3: 1:x<-1", "These logs can occur."),
        ("S1 (leader, commit 1): 1 1\nS2 (commit 2): 1 1\nS3: 1", "S2 cannot have commitIndex 2"),
        ("S1 (leader, commit 1): 1 1 2\nS2 (commit 2): 1 1\nS3: 1", "These logs can occur."),
        (
            "S1 (leader, commit 2): 1 2 4\nS2-S3: 1 2 4\nS4: 1\nS5: 1 3",
            "S1 cannot have commitIndex 2",
        ),
        ("S1 (commit 2): 1 2 4\nS2-S3: 1 2\nS4: 1\nS5: 1 3", "the added ones have the log 1 2 4."),
        ("S1 (leader, term 2): 1 2\nS2: 1 3\nS3: 1", "S1’s entry 1, from term 1, cannot be lost"),
    ] {
        let text = lab(&["analyze", "-"], table).1;
        assert!(text.contains(answer), "{table}\n{text}");
    }
}

#[test]
fn the_search_finds_the_stale_read_of_an_early_vote() {
    let lines = "servers 3\nnetwork latency 1ms\nraft lease-reads on\nraft stickiness on\n\
                 raft early-vote on\nat 10ms timeout S1\nat 200ms put x 1";
    let (code, text) = find(lines, &["--at", "250ms"]);
    assert!(code == 1 && text.contains("reads-are-current"), "{text}");
}

const LAGGING: &str = "servers 3\nseed 1\nat 0us timeout S1\nat 200ms put x 1\nat 500ms cut S3<->all\n\
    at 510ms put y 2\nat 600ms crash S1\nat 600ms crash S2";

#[test]
fn the_cost_of_a_recovery_is_the_same_in_text_and_json() {
    let words = ["analyze", "-", "--at", "700ms", "--recovery"];
    let (code, text) = on(&words, LAGGING);
    assert_eq!(code, 0, "{text}");
    let json = on(&[&words[..], &["--json"]].concat(), LAGGING).1;
    let json: serde_json::Value = serde_json::from_str(&json).expect("JSON");
    let costs = json["recovery"].as_array().expect("a list");
    assert_eq!(costs.len(), 6);
    for cost in costs {
        assert!(text.contains(cost["sentence"].as_str().expect("a sentence")), "{text}");
        let lost: Vec<_> =
            cost["lost"].as_array().expect("a list").iter().map(|it| &it["command"]).collect();
        assert_eq!(lost, if cost["server"] == "S3" { vec!["put y 2"] } else { vec![] }, "{cost}");
    }
}

#[test]
fn a_search_attributes_its_violation_to_an_earlier_recovery() {
    let recovered = "servers 3\nseed 1\nat 0us timeout S1\nat 200ms put x 1\nat 600ms crash S1\n\
        at 601ms force-recovery S1 etcd\nat 602ms restart S1\nend 1s";
    let analyze = ["analyze", "-", "--at", "603ms", "--violation"];
    for (_, text) in [find(recovered, &["--at", "603ms"]), on(&analyze, recovered)] {
        assert!(text.contains("forced recovery of S1 at 601ms"), "{text}");
    }
}

#[test]
fn after_a_recovery_the_summary_has_both_leaders_and_the_cause_of_a_stale_read() {
    let split = "servers 3\nseed 1\nat 0us timeout S1\nat 200ms put x 1\nat 500ms crash S3\n\
        at 600ms put x 2\nat 700ms force-recovery S3 etcd\nat 1500ms get x to S3\nend 2s";
    let text = on(&["run", "-"], split).1;
    assert!(text.contains("leader         S1, S3\n"), "{text}");
    let clients = text.split_once("not linearizable").and_then(|it| it.1.split_once("digest"));
    assert!(clients.is_some_and(|it| it.0.contains("forced recovery of S3 at 700ms")), "{text}");

    let text = on(&["analyze", "-", "--recovery"], split).1;
    assert!(text.contains("S3 was already recovered at 700ms"), "{text}");
    assert!(text.contains("The cost at 1.5s"), "{text}");
    let text = on(&["analyze", "-", "--recovery", "--at", "690ms"], split).1;
    assert!(text.contains("etcd: Keeps its log through index 2. Acknowledged"), "{text}");
}

#[test]
fn end_stands_for_the_time_of_the_outcome() {
    let run = "servers 3\nend 300ms";
    for [command, flag] in [["link", "--at"], ["picture", "--to"]] {
        let (_, expected) = on(&[command, "-", flag, "300ms"], run);
        assert_eq!(on(&[command, "-", flag, "end"], run), (0, expected));
    }
}

#[test]
fn a_refused_search_keeps_the_other_answers() {
    let table = "raft-scenario 1\nservers 3\nlog S1 1 2\nlog S2 2 2";
    let words = ["analyze", "-", "--entry", "S1", "--violation", "--seconds", "0"];
    let (code, output, errors) = lab(&words, table);
    assert!(code == 2 && !errors.is_empty(), "{errors}");
    assert!(output.contains("Can entry 2, from term 2, still be lost?"), "{output}");
}
