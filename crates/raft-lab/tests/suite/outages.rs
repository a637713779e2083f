//! The diagnosis of excerpts: it says what the lines state, and no more.

use crate::command::lab;
use serde_json::Value;

/// The report without the quoted lines.
pub(crate) fn report(log: &str) -> String {
    let (code, out, errors) = lab(&["show", "-"], log);
    assert_eq!(code, 0, "{errors}");
    out.lines().filter(|it| !it.starts_with("      ")).map(|it| format!("{it}\n")).collect()
}

pub(crate) fn diagnosis(log: &str) -> Value {
    let json: Value = serde_json::from_str(&lab(&["show", "--json", "-"], log).1).expect("JSON");
    json["clusters"][0]["diagnosis"].clone()
}

pub(crate) fn assert_says(report: &str, has: &[&str], lacks: &[&str]) {
    has.iter().for_each(|it| assert!(report.contains(it), "lacks {it:?}:\n{report}"));
    lacks.iter().for_each(|it| assert!(!report.contains(it), "has {it:?}:\n{report}"));
}

/// One round of a candidate that two followers refuse.
fn refused_round(second: u32) -> String {
    let time = format!("Jun 01 08:00:{second:02}");
    let refusal =
        "raft: Rejecting vote request from 10.1.0.3:8300 since we have a leader: 10.1.0.9:8300";
    format!(
        "{time} db-c consul[7]: raft: Node at 10.1.0.3:8300 [Candidate] entering Candidate state in term {second}\n\
         {time} db-a consul[8]: {refusal}\n{time} db-b consul[9]: {refusal}\n"
    )
}

#[test]
fn symptoms_are_listed_without_any_role() {
    let line = |time: &str| {
        format!(
            "2026-06-01 08:00:{time}.000000 W | rafthttp: health check for peer 91bc3c398fb3c146 could not connect\n"
        )
    };
    let log = [line("01"), line("06"), line("11")].concat();
    let range = "(3 lines, 2026-06-01 08:00:01.000000 to 2026-06-01 08:00:11.000000)";
    let has = [
        "Cannot tell who leads",
        "could not reach 91bc3c398fb3c146",
        range,
        "add the logs of 91bc",
        "INFO",
    ];
    assert_says(&report(&log), &has, &["No leader", "lesson"]);
    assert_eq!(diagnosis(&log)["symptoms"][0]["count"], 3);
}

#[test]
fn followers_that_keep_naming_their_leader_outweigh_one_candidate() {
    let log = refused_round(10) + &refused_round(17);
    let first = "10.1.0.9:8300 leads, according to db-a, db-b. Cut off from the leader";
    assert_says(&report(&log), &[first, "back-from-isolation"], &["No leader since"]);
    assert_eq!(diagnosis(&log)["leader"]["server"], "10.1.0.9:8300");
}

#[test]
fn followers_that_refuse_once_or_then_time_out_do_not_prove_a_leader() {
    let timeout = "Jun 01 08:00:19 db-a consul[8]: raft: Heartbeat timeout from \"10.1.0.9:8300\" reached, starting election\n";
    for log in [refused_round(10), refused_round(10) + &refused_round(17) + timeout] {
        assert_says(
            &report(&log),
            &["its leader was 10.1.0.9:8300"],
            &["leads, according", "Cut off"],
        );
        assert_ne!(diagnosis(&log)["state"], "leader");
    }
}

/// A hashicorp/raft log with one line for each pair of a time and a message.
fn hashicorp(lines: &[(&str, &str)]) -> String {
    lines
        .iter()
        .map(|(time, text)| format!("2026-06-01T{time}.000Z [WARN]  raft: {text}\n"))
        .collect()
}

const CAMPAIGNS: &str =
    "entering candidate state: node=\"Node at 10.1.0.3:8300 [Candidate]\" term=8";
const TIMES_OUT: &str = "Election timeout reached, restarting election";

#[test]
fn each_repeated_pre_vote_is_an_election_and_an_id_is_the_same_peer_as_its_address() {
    let log = hashicorp(&[
        ("08:00:00", "failed to contact: server-id=one time=2s"),
        ("08:00:01", CAMPAIGNS),
        (
            "08:00:01",
            "failed to make requestVote RPC: target=\"{Voter one 10.1.0.1:8300}\" error=EOF",
        ),
        ("08:00:03", TIMES_OUT),
        ("08:00:03", CAMPAIGNS),
        ("08:00:05", TIMES_OUT),
        ("08:00:05", CAMPAIGNS),
    ]);
    assert_says(
        &report(&log),
        &["3 elections", "reach 10.1.0.1:8300. (2 lines"],
        &["reach one", "no majority", "lesson"],
    );
}

#[test]
fn an_announced_election_and_its_candidate_line_count_once() {
    let round = |it: u32| {
        format!(
            "08:00:1{it} S2 starting election for term {it}\n08:00:1{it} S2 became candidate in term {it}\n"
        )
    };
    let log = "08:00:00 S1 became leader in term 1\n".to_owned() + &round(2) + &round(3);
    let announced =
        "08:00:17 S2 starting election for term 4\n08:00:18 S2 starting election for term 5\n";
    assert_eq!(diagnosis(&(log + announced))["outages"][0]["elections"], 4);
}

#[test]
fn an_old_failure_is_not_blamed_for_a_later_period() {
    let log = hashicorp(&[
        ("01:00:00", "failed to contact: server-id=one time=2s"),
        ("08:00:01", CAMPAIGNS),
    ]);
    let diagnosis = diagnosis(&log);
    assert_eq!(diagnosis["outages"][0]["findings"], Value::Array(Vec::new()));
    assert_eq!(diagnosis["symptoms"][0]["peer"], "one");
}

#[test]
fn consul_has_no_leader_until_it_announces_one() {
    let complaint = "Coordinate update error: error=\"No cluster leader\"";
    let mut lines = vec![("08:00:00", complaint), ("08:00:15", complaint)];
    assert_eq!(diagnosis(&hashicorp(&lines))["state"], "no-leader");
    lines.push(("08:00:18", "New leader elected: payload=db-a"));
    let has = ["db-a is the last known leader", "No leader from 2026-06-01T08:00:00.000Z to"];
    assert_says(&report(&hashicorp(&lines)), &has, &[]);
}

#[test]
fn a_java_thread_is_no_server_unless_it_is_named_after_one() {
    let servers = |thread: &str| {
        let log = format!(
            "08:00:00.100 [{thread}-1] INFO  app.Raft - Became a follower.\n\
             08:00:00.200 [{thread}-2] INFO  app.Raft - Became a leader.\n"
        );
        let json: Value =
            serde_json::from_str(&lab(&["show", "--json", "-"], &log).1).expect("JSON");
        json["servers"].as_array().expect("a list").len()
    };
    assert_eq!([servers("scheduling"), servers("node")], [1, 2]);
}

/// A line of etcd's JSON log.
fn etcd(second: u32, fields: &str) -> String {
    format!(
        "{{\"level\":\"warn\",\"ts\":\"2026-06-01T08:00:{second:02}.000Z\",\"msg\":{fields}}}\n"
    )
}

#[test]
fn a_failed_connection_has_the_last_error_that_its_lines_state() {
    let probe = |second: u32, error: &str| {
        let fields = r#""prober detected unhealthy status","remote-peer-id":"91bc3c398fb3c146""#;
        etcd(second, &format!(r#"{fields},"error":"{error}""#))
    };
    let errors = [
        ("x509: certificate has expired", "tls", "TLS or certificate failure"),
        ("dial tcp: lookup etcd-1 on 10.0.0.2:53: i/o timeout", "dns", "host name not resolved"),
        ("dial tcp 10.0.0.3:2380: connect: connection refused", "refused", "connection refused"),
        ("connect: no route to host", "no-route", "no route to host"),
    ];
    for (error, id, name) in errors {
        let log = probe(1, "i/o timeout") + &probe(6, error) + &probe(11, "EOF");
        let text = report(&log);
        assert_says(text.lines().next().expect("a line"), &[name], &["timeout"]);
        assert_eq!(diagnosis(&log)["symptoms"][0]["error"], id);
    }
    assert_says(&report(&probe(1, "EOF")), &["could not reach"], &["Last error"]);
}

#[test]
fn a_rejected_connection_is_a_symptom_only_with_a_tls_error() {
    let log = |error: &str| {
        etcd(1, r#""8e9e05c52164694d became leader at term 7""#)
            + &etcd(9, &format!(r#""rejected connection","remote-addr":"a:1","error":"{error}""#))
    };
    let sentence = "rejected an incoming connection";
    assert_says(&report(&log("remote error: tls: bad certificate")), &[sentence, "TLS"], &[]);
    assert_says(&report(&log("EOF")), &[], &[sentence]);
}

#[test]
fn the_headline_names_the_random_fault_of_a_leader_that_was_just_replaced() {
    let (old, new) = ("8e9e05c52164694d", "91bc3c398fb3c146");
    let log = [
        etcd(1, &format!(r#""{old} became leader at term 7""#)),
        etcd(20, r#""slow fdatasync""#),
        etcd(21, &format!(r#""leader failed to send out heartbeat on time","to":"{new}""#)),
        etcd(22, &format!(r#""{old} became follower at term 8""#)),
        etcd(23, &format!(r#""raft.node: {old} changed leader from {old} to {new} at term 8""#)),
    ];
    let text = report(&log.concat());
    assert_says(&text, &["Before that, 8e9e05c52164694d reported a slow disk", "(2 lines"], &[]);
}

#[test]
fn a_candidate_that_a_majority_keeps_refusing_is_cut_off() {
    let line = |second: u32, text: &str| {
        format!("2026.06.01 08:00:{second:02}.000000 [ 13 ] {{}} <Warning> RaftInstance: {text}\n")
    };
    let timeout = |second| line(second, "Election timeout, initiate leader election");
    let round = |second| timeout(second) + &line(second, "[PRE-VOTE] rejected by quorum, count 1");
    let (log, has_leader) = (round(1) + &round(3), "The cluster has a leader");
    assert_says(&report(&log), &[has_leader, "Cut off"], &["No leader since"]);
    assert_says(&report(&round(1)), &["A majority refused"], &[has_leader]);
    assert_says(&report(&(log + &timeout(50))), &[], &[has_leader]);
}

#[test]
fn a_server_that_names_itself_in_a_refusal_leads_until_it_steps_down() {
    let log = "2026/06/01 08:00:01 [WARN] raft: Rejecting vote request from 10.1.0.3:4647 since we have a leader: 10.1.0.9:4647\n\
        2026/06/01 08:00:02 [ERR] raft: peer 10.1.0.3:4647 has newer term, stopping replication\n\
        2026/06/01 08:00:02 [INFO] raft: Node at 10.1.0.9:4647 [Follower] entering Follower state (Leader: \"\")\n";
    assert_says(&report(log), &["10.1.0.9:4647 stepped down"], &["still leads"]);
}

#[test]
fn a_server_that_times_out_names_the_leader_that_it_lost() {
    let timeout = "heartbeat timeout reached, starting election: last-leader-addr=10.1.0.9:8300";
    let lost = "10.1.0.3:8300 lost its leader 10.1.0.9:8300.";
    let mut lines = vec![("08:00:01", timeout), ("08:00:01", CAMPAIGNS)];
    let text = report(&hashicorp(&lines));
    assert_says(text.lines().next().expect("a line"), &["No leader since", lost], &[]);
    assert_says(&text, &["add the logs of 10.1.0.9:8300"], &[]);
    lines.push(("08:00:03", "New leader elected: payload=db-a"));
    assert_says(&report(&hashicorp(&lines)), &[&format!("Before that, {lost}")], &[]);
}

#[test]
fn the_client_of_a_failed_request_is_no_peer() {
    let log = hashicorp(&[
        ("08:00:01", "Request error: from=127.0.0.1:40001 error=\"No cluster leader\""),
        ("08:00:02", "Request error: from=127.0.0.1:40002 error=\"No cluster leader\""),
        ("08:00:03", "rpc: failed to read byte: tls: bad certificate from=10.1.0.2:40003"),
        ("08:00:04", "rpc: failed to read byte: tls: bad certificate from=10.1.0.2:40004"),
    ]);
    let has = ["heard from no leader. (2 lines", "certificate failure. (2 lines"];
    assert_says(&report(&log), &has, &["127.0.0.1"]);
}

#[test]
fn an_ipv6_peer_keeps_its_port() {
    let refusal =
        "rejecting vote request since our last index is greater: candidate=[fd00::2]:8201";
    assert_eq!(
        diagnosis(&hashicorp(&[("08:00:01", refusal)]))["symptoms"][0]["peer"],
        "[fd00::2]:8201"
    );
}

#[test]
fn syslog_names_its_host_without_a_process_id_too() {
    let server = |prefix: &str| {
        let log = format!("{prefix}: health check for peer 91bc3c398fb3c146 could not connect\n");
        diagnosis(&log)["symptoms"][0]["server"].clone()
    };
    assert_eq!(server("Nov  8 17:16:44 moss etcd"), "moss");
    for prefix in ["Nov  8 17:16:44 WARN rafthttp", "2026-06-01 17:16:44 moss etcd"] {
        assert_eq!(server(prefix), server("Nov  8 17:16:44 etcd"), "{prefix}");
    }
}

#[test]
fn each_voter_that_refused_a_kafka_candidate_is_named() {
    let log = "[2026-06-01 08:00:01,000] INFO [RaftManager id=0] Insufficient remaining votes to become leader \
        (rejected by [1, 2, 5]). We will backoff before retrying election again\n";
    let has = ["refused a vote by node 1.", "by node 2.", "by node 5."];
    assert_says(&report(log), &has, &["another server"]);
}

#[test]
fn a_symptom_names_the_peer_that_its_line_names() {
    let lines = [
        (
            "failed to dial 91bc3c398fb3c146 on stream MsgApp v2 (cluster ID mismatch)",
            "wrong-cluster",
            "91bc3c398fb3c146",
        ),
        (
            "request sent was ignored (cluster ID mismatch: peer[91bc3c398fb3c146]=f2, local=2d)",
            "wrong-cluster",
            "91bc3c398fb3c146",
        ),
        (
            "Error in heartbeat request to db-b:27017; InvalidReplicaSetConfig: replica set IDs do not match",
            "wrong-cluster",
            "db-b:27017",
        ),
        (
            "VoteRequester(term 3 dry run) received a no vote from db-b:27017 with reason \"stale\"",
            "denied",
            "db-b:27017",
        ),
    ];
    for (line, event, peer) in lines {
        let symptom = &diagnosis(&format!("2026-06-01 08:00:01.000 {line}\n"))["symptoms"][0];
        assert_eq!([&symptom["event"], &symptom["peer"]], [event, peer], "{line}");
    }
}

#[test]
fn a_kafka_pre_vote_without_enough_answers_is_reported() {
    let log = "[2026-06-01 08:00:01,000] INFO [RaftManager id=4] Election timed out before receiving \
        sufficient vote responses to become candidate.\n";
    assert_says(&report(log), &["Too few servers answered the vote requests of node 4"], &[]);
}

#[test]
fn tls_errors_explain_more_than_one_unanswered_vote_request() {
    let own = "8e9e05c52164694d";
    let log = [
        etcd(1, r#""rejected connection","error":"remote error: tls: bad certificate""#),
        etcd(2, &format!(r#""{own} became candidate at term 8""#)),
        etcd(
            2,
            &format!(
                r#""{own} [logterm: 1, index: 3] sent MsgVote request to 91bc3c398fb3c146 at term 8""#
            ),
        ),
    ];
    assert_says(report(&log.concat()).lines().next().expect("a line"), &["TLS"], &[]);
}

#[test]
fn refusals_alone_do_not_give_the_number_of_voters() {
    let log: String = [
        "Completed transition to CandidateState(localId=0, epoch=9, retries=1)",
        "Insufficient remaining votes to become leader (rejected by [1]).",
        "Connection to node 1 (db-b/10.1.0.2:9093) could not be established.",
    ]
    .map(|it| format!("[2026-06-01 08:00:01,000] INFO [RaftManager id=0] {it}\n"))
    .concat();
    assert_says(&report(&log), &["could not reach node 1"], &["quorum of"]);
}

#[test]
fn complaints_that_are_hours_apart_do_not_prove_one_long_outage() {
    let complaint = "Coordinate update error: error=\"No cluster leader\"";
    let log = |time: &str| report(&hashicorp(&[("01:00:00", complaint), (time, complaint)]));
    assert_says(&log("09:00:00"), &["Cannot tell"], &[]);
    assert_says(&log("01:00:10"), &["No leader since"], &["may have been"]);
}

#[test]
fn a_named_refusal_is_not_repeated_without_its_name() {
    let log = "2026-06-01 08:00:01.000 VoteRequester(term 3) received a no vote from db-b:27017 with reason x\n\
        2026-06-01 08:00:01.000 not becoming primary, we received insufficient votes\n";
    assert_says(&report(log), &["refused a vote by db-b:27017"], &["another server"]);
}
