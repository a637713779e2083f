//! Symptoms in logs of no known product.

use crate::command::lab;
use crate::outages::{assert_says, diagnosis, report};

const START: &str = "12:00:00 Server 1 became leader in term 1\n\
    12:00:00 Server 2 became follower in term 1\n12:00:00 Server 3 became follower in term 1\n";

#[test]
fn a_refused_vote_and_a_failed_connection_are_reported() {
    let lines = [
        ("Server 2 denied vote to Server 3: already voted in term 2", "rejected-voted"),
        ("Server 2 rejects vote request from node 3, log is outdated", "rejected-log"),
        ("Server 2 refusing to vote for 3 (stale term)", "rejected"),
        ("Server 2 denied vote from Server 3", "rejected"),
        ("Server 2 rejecting RequestVote from peer 3", "rejected"),
        ("Server 2 not granting vote to candidate 3", "rejected"),
        ("Server 2 vote denied by Server 3", "denied"),
        ("Server 2 received rejected vote from Server 3", "denied"),
        ("Server 2 failed to send RequestVote to Server 3: Connection refused", "unreachable"),
        ("Server 2 denied pre-vote to Server 3, still hearing from a leader", "rejected-leader"),
        ("Server 2 heartbeat to Server 3 timed out", "unreachable"),
        ("Server 2 AppendEntries -> node 3 failed (timeout)", "unreachable"),
        ("Server 2 request_vote to node 3 failed: ConnectionRefusedError(111)", "unreachable"),
        ("Server 2 could not reach peer 3", "unreachable"),
        ("Server 2 failed to connect to node 3: timed out", "unreachable"),
        ("Server 2: error sending heartbeat to node 3", "unreachable"),
        ("Server 2 AppendEntries RPC to node 3 failed: connection refused", "unreachable"),
        ("[Server 2] [FOLLOWER] unable to contact node 3", "unreachable"),
    ];
    for (line, event) in lines {
        let found = &diagnosis(&format!("{START}12:00:05 {line}\n"))["symptoms"][0];
        let found = ["event", "server", "peer"].map(|key| found[key].as_str().unwrap_or_default());
        assert_eq!(found, [event, "2", "3"], "{line}");
    }
}

#[test]
fn similar_sentences_are_no_symptoms() {
    let lines = [
        "Server 2 failed to send reply to client-3",
        "Server 2 failed to connect to db-3",
        "Server 2 failed to send 3 entries",
        "Server 2 AppendEntries to node 3 failed: log inconsistency",
        "Server 2 rejected AppendEntries from Server 3",
        "Server 2 will deny vote to Server 3 if it has voted",
        "Server 2 vote rejected from Server 3",
        "Server 2 ERROR sending heartbeat to node 3",
        "msg=\"append entries failed\" node=2 peer=3 err=\"log mismatch\"",
        "msg=\"query failed\" node=2 peer=3 err=\"connection refused\"",
        "Server 2 cannot reach postgres: connection refused",
        "Server 2 failed to send vote to candidate",
        "Server 2 is not stepping down",
        "msg=\"rpc failed\" node=2 target=billing-1:443 err=\"connection refused\"",
        "proxy-7 failed to connect to node 3",
        "failed to connect to node 3",
        "Server 2 failed to reach agreement",
    ];
    for line in lines {
        let symptoms = &diagnosis(&format!("{START}12:00:05 {line}\n"))["symptoms"];
        assert_eq!(symptoms.as_array().map(Vec::len), Some(0), "{line}: {symptoms}");
    }
}

#[test]
fn split_votes_after_a_crash_are_explained() {
    let round = |term: u8| {
        format!(
            "12:00:0{term} Server 2 became candidate in term {term}\n\
             12:00:0{term} Server 3 became candidate in term {term}\n\
             12:00:0{term} Server 2 denied vote to Server 3: already voted\n"
        )
    };
    let log = format!("{START}12:00:01 Server 1 crashed\n{}{}", round(2), round(3));
    assert_says(
        &report(&log),
        &["node 1 went down", "already voted", "split-votes"],
        &["shut down"],
    );
}

#[test]
fn a_file_that_tells_of_a_peers_refusal_still_belongs_to_its_own_server() {
    let log = "node1 | 12:00:00 became candidate in term 2
node2 | 12:00:00 became follower in term 2
node3 | 12:00:00 became follower in term 2
node1 | 12:00:01 node 2 denied vote to node 1
node1 | 12:00:01 failed to send RequestVote to node 3
node1 | 12:00:02 became leader in term 2
";
    let has = ["node1 is the last known leader", "node1 could not reach"];
    assert_says(&report(log), &has, &["node1 refused"]);
}

#[test]
fn a_line_that_says_there_is_no_leader_names_none() {
    let log = format!("{START}12:00:05 Server 2 [IS LEADER] no leader was found\n");
    assert_says(&report(&log), &[], &["node 2 was leader"]);
    let log = "12:00:00 [IS LEADER] no leader was found\n12:00:01 became candidate in term 2\n";
    assert_says(&report(log), &[], &["was leader"]);
}

#[test]
fn no_suggested_pattern_makes_a_server_the_leader_that_it_names() {
    let (_, _, errors) = lab(&["show", "-"], "12:00:00 box 2 points at leader 10.1.0.1:9333\n");
    assert_says(&errors, &["no Raft events"], &["--pattern"]);
}

#[test]
fn a_verb_is_no_server_and_a_refusal_is_no_vote() {
    let log = "==> alpha.log <==
12:00:00 INFO raft: Won the election for term 1
==> beta.log <==
12:00:09 INFO raft: Election timeout, becoming candidate for term 2
12:00:09 WARNING raft: Cannot reach alpha: Connection refused
12:00:11 INFO raft: Stepping down to follower, term 3
==> gamma.log <==
12:00:00 INFO raft: Became follower in term 1
12:00:10 INFO raft: Refusing vote for beta in term 2: its log is behind mine
12:00:12 INFO raft: Won the election for term 3
";
    assert_says(
        &report(log),
        &["gamma is the last"],
        &["Refusing was", "Stepping was", "One vote per term"],
    );
}

#[test]
fn a_leader_leaves_without_naming_its_new_role() {
    let lines = [
        ("Server 1 lost contact with majority, stepping down", "node 1 stepped down"),
        ("Server 1 lost quorum, stepping down to follower", "node 1 stepped down"),
        ("Server 1 heartbeat failed, stepping down", "node 1 stepped down"),
        ("Server 1 has not heard from a majority, stepping down", "node 1 stepped down"),
        ("Server 1 steps down", "node 1 stepped down"),
        ("Server 1 shutting down", "node 1 went down"),
        ("Server 1 crashed: java.lang.OutOfMemoryError: Java heap space", "node 1 went down"),
    ];
    for (line, sentence) in lines {
        assert_says(&report(&format!("{START}12:00:05 {line}\n")), &[sentence], &["last known"]);
    }
}

#[test]
fn a_follower_that_keeps_refusing_a_pre_vote_names_its_leader() {
    let round = |second: u8| {
        format!(
            "12:00:0{second} S2 T1 Follower -> PreCandidate\n\
             12:00:0{second} S1 T1 denied pre-vote to S2, still hearing from leader S0\n"
        )
    };
    let log = format!("12:00:00 S0 T1 Candidate -> Leader\n{}{}", round(3), round(4));
    assert_says(&report(&log), &["S0 leads, according to S1", "Cut off"], &["No leader since"]);
}

#[test]
fn a_failed_vote_request_is_no_further_election() {
    let log = format!(
        "{START}12:00:05 Server 2 starting election for term 2
12:00:06 msg=\"request vote failed\" node=2 peer=1 err=\"deadline exceeded\"
12:00:07 Server 2 vote failed, starting election for term 3
"
    );
    assert_eq!(diagnosis(&log)["outages"][0]["elections"], 2);
}

#[test]
fn a_line_with_a_symptom_keeps_its_role_but_not_the_values_of_a_message() {
    let log = r#"level=WARN msg="failed to send heartbeat to node 3" node=2 role=leader term=4"#;
    assert_says(&report(log), &["node 2 is the last known leader, in term 4", "reach node 3"], &[]);
    let line =
        |commit: u8| format!("12:00:05 Server 1 failed to send to node 2 term=1 commit={commit}\n");
    assert_says(
        &report(&format!("{START}{}{}", line(9), line(3))),
        &["No violation"],
        &["commit index"],
    );
}

#[test]
fn a_file_that_names_its_leader_by_a_word_does_not_lead() {
    for prefix in ["INFO", "[raft]"] {
        let log = format!(
            "==> a.log <==\n12:00:02 {prefix} node-b is the leader, term=2
==> b.log <==\n12:00:01 {prefix} Becoming leader, term=2
==> c.log <==\n12:00:02 {prefix} node-b is the leader, term=2\n"
        );
        assert_says(&report(&log), &["b is the last known leader"], &["violated", "c was leader"]);
    }
}

#[test]
fn a_leader_that_keeps_committing_outlives_a_candidates_timeout() {
    let log = format!(
        "{START}12:00:06 Server 2 became candidate in term 2
12:00:06 Server 2 failed to connect to Server 1
12:00:06 Server 2 failed to connect to Server 3
12:00:09 [Server 1][term 1] leader advanced commitIndex to 9\n"
    );
    assert_says(&report(&log), &["node 1 is the last known leader", "However, node 2"], &[]);
}

#[test]
fn a_stop_without_an_election_is_not_blamed_on_an_earlier_failure() {
    let log = format!(
        "{START}12:00:02 Server 2 heartbeat to Server 3 timed out\n12:00:04 Server 1 stopped\n"
    );
    let first = report(&log).lines().nth(1).unwrap_or_default().to_owned();
    assert_says(&first, &["node 1 went down"], &["could not reach"]);
}

#[test]
fn an_election_after_a_failed_connection_in_one_line_counts() {
    let log =
        format!("{START}12:00:05 Server 2 could not reach node 1, starting election for term 2\n");
    assert_says(&report(&log), &["1 election", "node 2 could not reach node 1"], &[]);
}

#[test]
fn a_pronoun_is_no_leader() {
    for words in ["asks who", "says that nobody", "knows which"] {
        let log = format!("{START}12:00:05 Server 2 {words} is leader in term 2\n");
        assert_says(&report(&log), &["node 1 is the last known leader"], &["in term 2"]);
    }
}
