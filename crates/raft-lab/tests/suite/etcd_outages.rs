//! The length and the subject of an outage. The lines are invented, in etcd's words.

use crate::command::{folder, lab};
use crate::outages::{assert_says, report};
use serde_json::Value;
use std::fs;

const ELECTED: &str = "\
    a1 01.000 a1 became leader at term 2
    b2 01.001 raft.node: b2 elected leader a1 at term 2
    c3 01.001 raft.node: c3 elected leader a1 at term 2";

const REPLACED: &str = "\
    b2 11.400 b2 became candidate at term 3
    b2 11.430 b2 became leader at term 3
    c3 11.431 raft.node: c3 elected leader b2 at term 3";

/// The report and the diagnosis of lines of the form `SERVER SECONDS TEXT`, each in its server's file.
fn show(name: &str, parts: &[&str]) -> (String, Value) {
    let folder = folder(name);
    for server in ["a1", "b2", "c3"] {
        let lines = parts.iter().flat_map(|part| part.lines());
        let own = lines.filter_map(|line| line.trim().strip_prefix(server)?.trim().split_once(' '));
        let text: String =
            own.map(|(at, text)| format!("2026-06-01 08:00:{at} I | {text}\n")).collect();
        fs::write(folder.join(format!("{server}.log")), text).expect("a file");
    }

    let path = folder.to_str().expect("UTF-8");
    let json: Value = serde_json::from_str(&lab(&["show", "--json", path], "").1).expect("JSON");
    (lab(&["show", path], "").1, json["clusters"][0]["diagnosis"].clone())
}

#[test]
fn an_outage_also_counts_from_the_loss_of_contact() {
    let both = "b2 05.000 peer a1 became inactive\nc3 10.000 peer a1 became inactive";
    let restart = "a1 10.500 restarting member a1 in cluster ff at commit index 9";
    for middle in ["", restart] {
        let (text, _) = show("lost-contact", &[ELECTED, both, middle, REPLACED]);
        assert_says(
            &text,
            &["1.4 s since contact with the leader was lost"],
            &["only the election"],
        );
    }

    let back = format!("{both}\nc3 10.200 peer a1 became active");
    for lines in ["", "b2 05.000 peer a1 became inactive", &back] {
        let (text, _) = show("lost-contact", &[ELECTED, lines, REPLACED]);
        assert_says(&text, &["at least 30 ms", "only the election"], &["since contact"]);
    }
}

#[test]
fn a_slow_disk_belongs_to_the_period_during_which_it_stalled() {
    let next = "c3 20.000 c3 became candidate at term 4\nc3 20.030 c3 became leader at term 4";
    for (took, expected) in [("4.1s", [true, false]), ("1.5s", [false, false])] {
        let slow = format!("a1 14.000 wal: sync duration of {took}, expected less than 1s");
        let (_, diagnosis) = show("slow-disk", &[ELECTED, REPLACED, &slow, next]);
        let names_disk = [0, 1].map(|period| {
            let findings = diagnosis["outages"][period]["findings"].as_array().expect("a period");
            findings.iter().any(|finding| finding["event"] == "slow")
        });
        assert_eq!(names_disk, expected, "{took}");
    }
}

#[test]
fn a_follower_that_is_cut_off_is_no_loss_of_the_leader() {
    let rounds = [1, 2, 3, 4].map(|tens| {
        format!(
            "b2 {tens}0.000 b2 became pre-candidate at term 2
             b2 {tens}5.000 b2 became follower at term 2
             b2 {tens}5.000 raft.node: b2 elected leader a1 at term 2\n"
        )
    });
    let (text, _) = show("cut-off-follower", &[ELECTED, &rounds.concat()]);
    assert_says(&text, &["only as seen by b2"], &["leader was lost"]);
}

#[test]
fn a_voter_that_logs_a_request_is_reachable() {
    for (last_heard, unreachable_from) in [(14, 0), (10, 1)] {
        let mut lines = String::new();
        for second in [10, 12, 14] {
            lines += &format!(
                "b2 {second}.000 b2 became pre-candidate at term 2
                 b2 {second}.000 b2 [logterm: 2, index: 8] sent MsgPreVote request to c3 at term 2\n"
            );
            if second <= last_heard {
                lines += &format!(
                    "c3 {second}.001 c3 [logterm: 2, index: 8, vote: a1] ignored MsgPreVote from b2 \
                     [logterm: 2, index: 8] at term 2: lease is not expired\n"
                );
            }
        }

        let (text, diagnosis) = show("ignored-request", &[ELECTED, &lines]);
        let found = diagnosis["servers"][2]["unreachable_from"].as_array().expect("a server").len();
        assert_eq!(found, unreachable_from, "{text}");
    }
}

#[test]
fn sentences_name_a_member_unless_another_has_had_that_name() {
    let member = |id: &str| {
        format!(
            r#"{{"ts":"2026-06-01T08:00:01.000Z","msg":"published local member","local-member-id":"{id}","local-member-attributes":"{{Name:m1 ClientURLs:[]}}"}}"#
        ) + "\n"
    };
    let leads =
        r#"{"ts":"2026-06-01T08:00:02.000Z","msg":"8e9e05c52164694d became leader at term 2"}"#;
    let log = member("8e9e05c52164694d") + leads;
    assert_says(&report(&log), &["m1 is the last known leader", "8e9e05c52164694d (m1)"], &[]);
    assert_says(
        &report(&(member("91bc3c398fb3c146") + &log)),
        &["8e9e05c52164694d is the last"],
        &[],
    );
}

#[test]
fn the_summary_names_a_slow_disk_once() {
    let slow = ["05.000", "14.000", "15.000"]
        .map(|at| format!("a1 {at} wal: sync duration of 3.1s, expected less than 1s"));
    let (text, _) = show("slow-again", &[ELECTED, REPLACED, &slow.join("\n")]);
    assert_eq!(text.lines().next().unwrap().matches("slow disk").count(), 1, "{text}");
}
