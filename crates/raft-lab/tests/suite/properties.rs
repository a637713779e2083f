//! The verdict about one property, in runs that violate others too.

use crate::verdicts::on;

/// A run that loses x = 1 everywhere, after a later write was acknowledged.
const LOST: &str = "servers 3\nat 0ms timeout S1\nat 200ms cut S1<->S3\nat 210ms put x 1\nat 300ms crash S1\n\
    at 300ms crash S2\nat 310ms edit S2 lastLogIndex 1\nat 320ms restart S2\nat 900ms put y 2\nat 1s heal\n\
    at 1s restart S1\nend 2s\nexpect finally committed-is-kept breaks\nexpect finally leader-completeness breaks\n\
    expect finally state-machine-safety breaks\n";

fn check(lines: &str) -> (i32, String) {
    on(&["check", "-"], lines)
}

#[test]
fn a_write_that_is_lost_behind_a_later_one_violates_the_properties_of_clients() {
    for (write, read) in [
        ("put x 1", "get x"),
        ("put x 1", "read x read-index"),
        ("put user/1 alice", "get user/*"),
        ("append x 1", "get x"),
        ("push paid", "query 1 9"),
    ] {
        for settings in ["", "raft snapshot-every 3"] {
            let run = LOST.replace("put x 1", write);
            let expectations = "expect finally acknowledged-is-kept breaks\nexpect finally reads-are-current breaks";
            let (code, text) = check(&format!("{settings}\n{run}at 1.5s {read}\n{expectations}"));
            assert_eq!(code, 0, "{read}, {settings}: {text}");
        }
    }
}

#[test]
fn a_read_that_the_lost_write_does_not_affect_is_current() {
    let expectations =
        "expect finally acknowledged-is-kept breaks\nexpect always reads-are-current";
    for lines in
        ["at 1.5s get y", "at 1.3s put x 3\nat 1.5s get x", "at 1.3s delete x\nat 1.5s get x"]
    {
        let (code, text) = check(&format!("{LOST}{lines}\n{expectations}"));
        assert_eq!(code, 0, "{lines}: {text}");
    }
}

#[test]
fn initial_entries_that_are_applied_differently_violate_state_machine_safety() {
    for [new, old] in [["S1", "S3"], ["S3", "S1"]] {
        let run = format!(
            "servers 3\nlog {new} 1 3:x=new\nlog S2 1 3:x=new\nlog {old} 1 2:x=old\nleader {new}\ncommit S1 2\ncommit S3 2\n"
        );
        let (_, text) = check(&format!("{run}expect at 0ms state-machine-safety breaks"));
        assert!(!text.contains("state-machine-safety"), "{text}");
        assert_eq!(check(&format!("{run}expect always all")).0, 1);
    }
}
