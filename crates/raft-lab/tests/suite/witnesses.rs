//! Servers that name their leader, and what that says about the cluster. The lines are invented.

use crate::outages::{assert_says, diagnosis, report};

/// A log of these lines, each at its minute and second.
fn log(lines: &[(&str, &str)]) -> String {
    lines.iter().map(|(time, line)| format!("2026-06-01 08:{time} {line}\n")).collect()
}

#[test]
fn a_later_announcement_replaces_the_leader() {
    let first = ("00:00", "agent.server: New leader elected: payload=c1");
    let follows = (
        "00:00",
        "raft: Node at 10.1.0.3:8300 [Follower] entering Follower state (Leader: \"10.1.0.1:8300\")",
    );
    for (before, time) in [(first, "30:00"), (first, "00:03"), (follows, "30:00")] {
        let log = log(&[before, (time, "agent.server: New leader elected: payload=c2")]);
        assert_eq!(diagnosis(&log)["leader"]["server"], "c2", "{log}");
    }
    let echo = log(&[follows, ("00:01", first.1), ("30:00", first.1)]);
    assert_says(&report(&echo), &["10.1.0.1:8300 was leader"], &["c1"]);
}

#[test]
fn an_announcement_replaces_a_leader_whose_log_has_ended() {
    let line =
        |host: &str, time: &str, text: &str| format!("Jun 01 08:{time} {host} consul[7]: {text}\n");
    let lines = [
        line("db-a", "00:00", "raft: Node at 10.1.0.1:8300 [Leader] entering Leader state"),
        line("db-b", "00:00", "raft: Node at 10.1.0.2:8300 [Follower] entering Follower state"),
        line("db-b", "20:00", "consul: New leader elected: db-a"),
        line("db-b", "30:00", "consul: New leader elected: db-c"),
    ];
    assert_eq!(diagnosis(&lines[..3].concat())["leader"]["server"], "10.1.0.1:8300");
    assert_eq!(diagnosis(&lines.concat())["leader"]["server"], "db-c");
}

#[test]
fn a_follower_names_its_leader_without_a_term() {
    let lines = [
        ("REPL [replexec-1] Member db2:27017 is now in state PRIMARY", "db2:27017"),
        (
            r#"{"c":"REPL","msg":"Member is in new state","attr":{"hostAndPort":"db2:27017","newState":"PRIMARY"}}"#,
            "db2:27017",
        ),
        ("RaftServer{raft-partition-partition-2} - Found leader 1", "1"),
        ("main/112/applier/db2:3301 I> RAFT: leader is 2, follow", "2"),
    ];
    for (line, leader) in lines {
        assert_eq!(diagnosis(&log(&[("00:00", line)]))["leader"]["server"], leader, "{line}");
    }
}

#[test]
fn a_voter_that_loses_the_leader_too_no_longer_vouches_for_it() {
    let line = |host: u8, time: &str, text: &str| {
        let node = format!("Node at 10.1.0.{host}:8300");
        format!("Jun 01 08:{time} db-{host} consul[7]: raft: {}\n", text.replace('@', &node))
    };
    let log = [
        line(1, "00:00", "@ [Leader] entering Leader state in term 3"),
        line(2, "00:00", "@ [Follower] entering Follower state"),
        line(3, "05:00", "@ [Candidate] entering Candidate state in term 4"),
        line(2, "05:01", "Rejecting vote request from 10.1.0.3:8300 since we have a leader"),
        line(2, "05:04", "@ [Candidate] entering Candidate state in term 5"),
        line(3, "05:05", "@ [Follower] entering Follower state"),
        line(2, "05:06", "@ [Leader] entering Leader state in term 5"),
    ];
    let period = "No leader from Jun 01 08:05:00 to Jun 01 08:05:06";
    assert_says(&report(&log.concat()), &[period], &["only as seen"]);
}

#[test]
fn a_peer_that_follows_the_leader_again_is_back() {
    let log = log(&[
        ("00:00", "[RaftManager id=2] Completed transition to Leader(localId=2, epoch=9, x=1)"),
        (
            "00:10",
            "[RaftManager id=2] Connection to node 1 (k1/10.1.0.1:9093) could not be established",
        ),
        (
            "00:20",
            "[RaftManager id=1] Completed transition to FollowerState(epoch=9, leaderId=2, x=1)",
        ),
    ]);
    assert_says(&report(&log), &["node 1 was seen again later"], &[]);
}

#[test]
fn an_open_period_names_the_leader_before_it() {
    let log = log(&[
        (
            "00:00",
            "[RaftManager id=1] Completed transition to FollowerState(epoch=9, leaderId=2, x=1)",
        ),
        ("40:00", "[RaftManager id=1] Become candidate due to fetch timeout"),
        (
            "40:00",
            "[RaftManager id=1] Completed transition to CandidateState(localId=1, epoch=10, x=1)",
        ),
    ]);
    let first = "No leader since 2026-06-01 08:40:00. Before that, node 2 led.";
    assert_says(&report(&log), &[first, "add the logs of node 2"], &[]);
}

#[test]
fn a_first_line_with_a_cut_date_stays_first() {
    let rest =
        "2026/06/01 08:00:01 [WARN] raft: Failed to contact quorum of nodes, stepping down\n";
    for date in ["026/06/01", "26/06/01", "6/06/01", "/06/01"] {
        let log =
            format!("{date} 08:00:00 [WARN] raft: Failed to contact 10.1.0.2:8300 in 1s\n{rest}");
        assert_says(&report(&log), &["No leader since 2026/06/01 08:00:01"], &[" h "]);
    }
    let far = "6/06/01 08:00:00 a1 became leader at term 1\n18446744073709551615s a1 became leader at term 2\n";
    assert_says(&report(far), &["in term 2"], &[]);
}

#[test]
fn a_refusal_in_the_voters_log_is_an_answer() {
    let log = log(&[
        ("00:00", "a1 became pre-candidate at term 9"),
        ("00:00", "a1 [logterm: 9, index: 4] sent MsgPreVote request to b2 at term 9"),
        ("00:00", "a1 [logterm: 9, index: 4] sent MsgPreVote request to c3 at term 9"),
        (
            "00:01",
            "b2 [logterm: 9, index: 7, vote: c3] rejected MsgPreVote from a1 [logterm: 9, index: 4] at term 9",
        ),
    ]);
    assert_says(&report(&log), &["b2 refused", "asked c3"], &["asked b2"]);
}

#[test]
fn a_leader_that_stepped_down_is_not_asked_whether_it_leads() {
    let log = log(&[
        ("00:00", "raft: Failed to contact 10.1.0.2:8300 in 1s"),
        (
            "00:00",
            "raft: Rejecting vote request from 10.1.0.2:8300 since we have a leader: 10.1.0.1:8300",
        ),
        ("00:01", "raft: Node at 10.1.0.1:8300 [Follower] entering Follower state"),
    ]);
    assert_says(&report(&log), &["stepped down", "add the logs of 10.1.0.2"], &["still leads"]);
}

#[test]
fn a_long_first_election_is_listed() {
    let log = |end| {
        log(&[("00:00", "a1 became candidate at term 9"), (end, "b2 became leader at term 10")])
    };
    assert_says(&report(&log("00:24")), &["No leader from"], &[]);
    assert_says(&report(&log("00:01")), &[], &["No leader from"]);
}

#[test]
fn an_orderly_shutdown_links_no_lesson_about_a_crash() {
    let log = log(&[
        ("00:00", "[RaftManager id=1] Completed transition to Leader(localId=1, epoch=8, x=1)"),
        ("30:00", "[RaftManager id=1] Beginning graceful shutdown"),
        ("30:01", "[RaftManager id=2] Completed transition to Leader(localId=2, epoch=9, x=1)"),
    ]);
    assert_says(&report(&log), &["node 1 shut down"], &["lesson"]);
}
