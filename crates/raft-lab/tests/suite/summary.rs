//! The rows of `raft-lab run`: results, periods without a leader, and each thing once.

use crate::faults::rows;
use crate::verdicts::on;

fn three(lines: &str) -> String {
    let lines = lines.replacen("at ", "at 0us timeout S1; at ", 1);
    format!("servers 3; {lines}\n").replace("; ", "\n")
}

#[test]
fn a_retried_write_is_one_request_and_is_not_lost() {
    for sessions in [0, 5] {
        let lines = three(&format!(
            "client sessions {sessions}; client timeout 300ms; client retries 3; at 200ms put a 1; \
             at 500ms isolate S1; at 510ms put x 1; at 1.5s heal"
        ));
        assert_eq!(rows(&lines, "requests"), ["2 writes succeeded"]);
        let write = rows(&lines, "write").concat();
        assert!(write.ends_with("after a retry; another attempt was overwritten."), "{write}");
    }
}

#[test]
fn a_write_that_took_effect_twice_says_so() {
    let lines = three(
        "client timeout 300ms; client retries 3; at 500ms append x a; at 522ms crash S1; at 2s get x",
    );
    assert!(rows(&lines, "write").concat().starts_with("“append x a” was applied twice"));
    assert_eq!(rows(&lines, "read"), ["“get x” at S2 returned aa."]);
}

#[test]
fn a_stale_read_and_a_rejected_write_have_their_results() {
    let lines = three(
        "at 200ms put x 1; at 400ms isolate S3; at 500ms put x 2; at 600ms put y 1 to S2; at 700ms read x local to S3",
    );
    assert_eq!(
        rows(&lines, "requests"),
        ["2 writes succeeded; 1 read was stale; 1 write was rejected"]
    );
    assert!(rows(&lines, "read").concat().ends_with("at S3 returned 1, which was stale."));
    assert!(rows(&lines, "write").concat().starts_with("“put y 1” at S2 was rejected"));
}

#[test]
fn a_period_without_a_leader_names_the_action_that_began_it() {
    assert_eq!(rows(&three("at 1s crash S2"), "no leader"), [""; 0]);
    let lines =
        three("at 1s crash S2; at 2s crash S3; at 3s restart S3; at 5s crash S1 S3; end 7s");
    assert_eq!(
        rows(&lines, "no leader"),
        [
            "2.000 to 3.000 (1.0 s), after “crash S3”",
            "since 5.000 (2.0 s), after “crash S1; crash S3”"
        ]
    );
}

#[test]
fn a_server_that_is_down_has_no_commit_index_and_may_be_removed() {
    let lines = three("at 200ms put x 1; at 400ms crash S3; at 500ms remove S3");
    assert_eq!(rows(&lines, "S3"), ["removed, down term 1    2 entries on disk"]);
    assert_eq!(rows(&lines, "requests"), ["1 write and 1 membership change succeeded"]);
}

#[test]
fn the_cause_of_many_violations_is_reported_once() {
    let lines = three(
        "at 500ms crash S3; at 600ms put y 2; at 800ms crash S1 S2; at 1s force-recovery S3 etcd; \
         at 1.5s add S4; at 2s add S5; at 2.5s get y; end 3s",
    );
    assert_eq!(rows(&lines, "violation").len(), 3);
    let (_, text) = on(&["run", "-"], &lines);
    for words in [
        "bypassed the majority",
        "y = 2 was acknowledged",
        "applied different entries",
        "a stale read",
    ] {
        assert_eq!(text.matches(words).count(), 1, "{words}: {text}");
    }
}

#[test]
fn a_retry_that_fails_does_not_hide_the_attempt_that_took_effect() {
    let lines = three(
        "client timeout 300ms; client retries 3; at 200ms put lock free; at 500ms cas lock free alice; \
         at 522ms crash S1; end 3s",
    );
    let write = rows(&lines, "write").concat();
    assert!(
        write.contains("an earlier attempt was applied") && !write.contains("twice"),
        "{write}"
    );
}

#[test]
fn a_joint_change_is_unfinished_until_its_new_configuration_is_committed() {
    let start =
        "servers 5\nnetwork latency 10ms\ndisk sync 1ms\nat 0us timeout S1\nat 1s members S4 S5\n";
    assert_eq!(rows(start, "requests"), ["1 membership change succeeded"]);

    let lines = format!("{start}at 1025ms drop-all entries\nat 1025ms crash S1 S2 S3\nend 3s\n");
    assert_eq!(rows(&lines, "requests"), ["1 membership change is unfinished"]);
    assert!(rows(&lines, "change").concat().ends_with("also needs a majority of S1 S2 S3 S4 S5."));
}

#[test]
fn each_rejected_change_has_its_reason() {
    let lines = three("at 500ms remove S3; at 500ms add S4; at 500ms remove S2");
    let rejections = rows(&lines, "change");
    assert_eq!(rejections.len(), 2, "{rejections:?}");
    for row in rejections {
        assert!(
            row.ends_with("was rejected: the change at index 2 is not committed yet."),
            "{row}"
        );
    }
    assert!(rows(&lines, "S4")[0].starts_with("not a member"));
}

#[test]
fn servers_that_are_down_alike_are_all_causes() {
    let lines =
        "profile hashicorp-1.7\nservers 6\nat 0us timeout S1\nat 20s crash S2 S3 S4 S5\nend 60s\n";
    let state = rows(lines, "state").concat();
    assert!(state.contains("It takes 2 repairs") && !state.contains("Other faults"), "{state}");
}

#[test]
fn a_trace_names_each_message_that_is_delivered_by_hand() {
    let steps =
        "timeout S1; deliver S1->S2; deliver S2->S1; deliver S1->S3; deliver-all; deliver-all";
    let steps: String = steps.split("; ").map(|step| format!("step {step}\n")).collect();
    let text =
        format!("raft-scenario 1\nservers 3\nmanual on\n{steps}").replace("-all\n", "-all all\n");
    let trace = scenario::trace(&scenario::parse(&text).expect("a scenario"));
    for line in [
        "S2  receives RequestVoteRequest from S1, term 1: log ends at",
        "S1  receives RequestVoteResponse from S2, term 1: granted",
        "S3  receives RequestVoteRequest from S1, term 1",
        // This reply comes too late to change anything.
        "S1  receives RequestVoteResponse from S3, term 1: granted",
    ] {
        assert!(trace.contains(line), "{line}\n{trace}");
    }
}
