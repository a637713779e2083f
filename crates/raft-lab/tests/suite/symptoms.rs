//! The diagnosis that follows from the products' symptoms. The lines are invented, in the products' words.

use crate::command::lab;
use crate::outages::{assert_says, diagnosis, report};

fn first_line(log: &str) -> String {
    report(log).lines().next().unwrap_or_default().to_owned()
}

#[test]
fn similar_words_of_other_programs_are_no_symptoms() {
    let lines = [
        "backup: failed to contact storage.example in 5s",
        "gateway: Suspected network partition in zone b",
        "agent: No heartbeat from worker-3 in the last minute",
        "upload: write /data/a.tmp: no space left on device",
        "dump: request is &{leader:n1 term:4}",
    ];
    for line in lines {
        let (code, out, _) = lab(&["show", "-"], &format!("2026-06-01 08:00:01 {line}\n"));
        assert_eq!(code, 2, "{line}: {out}");
    }
}

#[test]
fn a_symptom_in_a_field_of_a_json_line_counts() {
    let log = r#"{"t":{"$date":"2026-06-01T08:00:01.000+00:00"},"s":"I","c":"ELECTION","msg":"Not starting an election, since we are not electable","attr":{"reason":"Not standing for election because I cannot see a majority (mask 0x1)"}}"#;
    assert_says(&first_line(log), &["No leader since", "has no quorum"], &[]);
    let diagnosis = diagnosis(log);
    assert_eq!(diagnosis["state"], "no-leader");
    assert_eq!(diagnosis["symptoms"][0]["event"], "no-quorum", "{diagnosis}");
}

#[test]
fn a_voter_that_sees_a_leader_contradicts_the_candidate() {
    let round = |second: u32| {
        format!(
            "2026-06-01T08:00:{second}.000+0000 I REPL [conn5] running for election in term {second}\n\
             2026-06-01T08:00:{second}.002+0000 I REPL [conn5] VoteRequester(term {second}) received a no vote from db2:27017 with reason \"can see a healthy primary (db1:27017) of equal or greater priority\"\n\
             2026-06-01T08:00:{second}.003+0000 I REPL [conn5] not becoming primary, we received insufficient votes\n"
        )
    };
    assert_says(&first_line(&round(10)), &["Cannot tell", "its leader was db1:27017"], &[]);
    let twice = first_line(&(round(10) + &round(20)));
    assert_says(&twice, &["db1:27017 leads, according to db2:27017. Cut off"], &[]);
}

#[test]
fn only_a_leader_misses_its_followers() {
    let line = "2026-06-01T08:00:01.000Z [WARN]  storage.raft: failed to contact: server-id=n2 time=2.5s\n";
    let log = format!("n1 | {line}n1 | {}", line.replace(":01.", ":03."));
    assert_says(&first_line(&log), &["n1 is the last known leader"], &[]);
    assert_says(&report(&log), &["n1 could not reach n2. (2 lines"], &[]);
    assert_eq!(report(&log).matches("was leader").count(), 1);
    let diagnosis = diagnosis(&log);
    assert_eq!(diagnosis["state"], "leader");
    assert_eq!(diagnosis["leader"]["server"], "n1", "{diagnosis}");
    assert_eq!(diagnosis["symptoms"][0]["event"], "unreachable", "{diagnosis}");
}

#[test]
fn a_leader_that_says_there_is_none_has_stepped_down_and_a_candidate_stays_one() {
    let line = |second: u32, text: &str| format!("[1] 2026/06/01 08:00:{second}.000000 {text}\n");
    let none = line(20, "[INF] JetStream cluster no metadata leader");
    let deposed = line(10, "[INF] Self is new JetStream cluster metadata leader") + &none;
    assert_says(&first_line(&deposed), &["stepped down"], &["is the last known leader"]);
    let campaigning = line(10, "[DBG] RAFT [a1 - _meta_] Switching to candidate state") + &none;
    assert_says(&first_line(&campaigning), &["No leader since"], &[]);
}

#[test]
fn a_lost_leadership_is_reported_without_the_earlier_win() {
    let log = "2026-06-01T08:00:01.000Z [INFO]  nomad: cluster leadership lost\n\
               2026-06-01T08:00:02.000Z [INFO]  raft: Node at 10.1.0.1:4647 [Candidate] entering Candidate state in term 5\n\
               2026-06-01T08:00:03.000Z [INFO]  raft: Node at 10.1.0.1:4647 [Leader] entering Leader state\n";
    assert_says(&first_line(log), &["Before that, 10.1.0.1:4647 lost its leadership."], &[]);
}

#[test]
fn complaints_that_are_days_apart_are_not_one_outage() {
    let line = |day: u32| {
        format!(
            "[1] 2026/06/{day} 08:00:00.000000 [WRN] JetStream has not established contact with a meta leader\n"
        )
    };
    let log = [11, 14, 17].map(line).concat();
    assert_says(&first_line(&log), &["Cannot tell"], &[]);
    assert_says(&report(&log), &["a long gap before 2026/06/17"], &["144 h"]);
    let log = log + &line(17).replace(":00.0", ":05.0");
    assert_says(&first_line(&log), &["No leader since 2026/06/17", "long gaps"], &[]);
}

#[test]
fn repeated_losses_of_the_leader_are_counted() {
    let round = |term: u32| {
        format!(
            "08:0{term}:00 a1 became candidate at term {term}\n08:0{term}:01 a1 became leader at term {term}\n"
        )
    };
    let sentence = "The leader was lost 3 times since 08:02:00.";
    assert_says(&first_line(&[1, 2, 3, 4].map(round).concat()), &[sentence], &[]);
    assert_says(&first_line(&[1, 2, 3].map(round).concat()), &[], &["was lost"]);
}

#[test]
fn the_first_line_names_every_voter_that_refused() {
    let log = "[2026-06-01 08:00:01,000] INFO [RaftManager id=0] Insufficient remaining votes to become leader (rejected by [1, 2]).\n";
    assert_says(&first_line(log), &["node 0 was refused a vote by node 1, node 2."], &[]);
}

#[test]
fn a_bootstrap_server_of_kafka_is_no_further_voter() {
    let line = |id: i32| {
        format!(
            "[2026-06-01 08:00:01,000] WARN [RaftManager id=1] Connection to node {id} (kafka-0/10.1.0.4:9093) could not be established.\n"
        )
    };
    assert_says(&first_line(&line(-2)), &["could not reach kafka-0."], &[]);
    assert_says(&first_line(&(line(-2) + &line(0))), &["could not reach node 0."], &["majority"]);
}

#[test]
fn the_exception_after_a_failed_connection_is_its_error() {
    let log = "[2026-06-01 08:00:01,000] WARN [RaftManager id=0] Error connecting to node kafka-1:9093 (id: 1 rack: null)\n\
               java.net.UnknownHostException: kafka-1\n";
    assert_eq!(diagnosis(log)["symptoms"][0]["error"], "dns");
}

#[test]
fn a_timestamp_ends_at_the_next_bracket() {
    for head in ["[2026-06-01 08:00:01,411][WARN][main]", "[WARN][2026-06-01 08:00:01,411][main]"] {
        let line = first_line(&format!("{head} a1 became leader at term 4\n"));
        assert_eq!(line, "a1 is the last known leader, in term 4, since 2026-06-01 08:00:01,411.");
    }
}

#[test]
fn the_failure_that_shows_a_leader_is_current() {
    let log = "2026-06-01T08:00:01.000Z [WARN]  storage.raft: failed to contact: server-id=n2 time=2.5s\n";
    assert_says(&first_line(log), &["is the last known leader", "could not reach n2"], &[]);
}

#[test]
fn too_few_votes_are_no_refusal() {
    let log = "2026-06-01T08:00:01.000+0000 I REPL [replexec-1] not becoming primary, we received insufficient votes\n";
    assert_says(&report(log), &["did not get enough votes"], &["refused"]);
}

#[test]
fn the_summary_counts_the_clusters_whose_state_is_unknown() {
    let line = |group: &str| {
        format!(
            "2026-06-01 08:00:01 Node <{group}/n1:8081> channel init failed, address=n2:8081.\n"
        )
    };
    let log = line("g1") + &line("g2");
    assert_says(&first_line(&log), &["2 clusters:", "The log cannot tell for 2."], &[]);
    let log =
        log + "2026-06-01 08:00:02 Node <g2/n1:8081> start vote and grant vote self, term=4.\n";
    assert_says(&first_line(&log), &["Without a leader: g2. The log cannot tell for 1."], &[]);
}

#[test]
fn a_member_in_a_list_is_not_the_writer() {
    let line = |text: &str| {
        format!(
            "2026-06-01 08:00:01 RaftServer{{raft-partition-partition-2}}{{role=FOLLOWER}} - {text}\n"
        )
    };
    let log = line("No heartbeat from a known leader since 9100ms")
        + &line(
            "Sending poll requests to all active members: [DefaultRaftMember{id=0, type=ACTIVE}]",
        )
        + &line("No heartbeat from a known leader since 12100ms");
    assert_says(&first_line(&log), &["No leader since"], &["node 0"]);
}

#[test]
fn symptoms_without_a_group_are_kept_beside_groups() {
    let group = "2026-06-01 08:00:01 [n4,s4,r7/2:/Table/5] 2 became leader at term 6\n";
    let log = |text: &str| report(&format!("{group}2026-06-01 08:00:02 {text}\n"));
    assert_says(&log("[n4,hb] slow heartbeat took 4.5s"), &["(no name)", "late heartbeat"], &[]);
    assert_says(&log("peer b2 became active"), &[], &["(no name)"]);
}

#[test]
fn a_higher_term_counts_while_no_leader_follows() {
    let log = "08:00:01 a1 [term: 8] received a MsgAppResp message with higher term from b2 [term: 9]\n\
               08:00:01 a1 became follower at term 9\n\
               08:00:01 raft.node: a1 lost leader a1 at term 9\n";
    assert_says(&first_line(log), &["a1 learned of a higher term from b2."], &[]);
}

#[test]
fn a_second_timeout_in_a_pre_vote_is_no_return_to_a_leader() {
    let timeout = |second: u32| {
        format!(
            "08:00:{second}.1 Election timeout, initiate leader election\n\
             08:00:{second}.2 [ELECTION TIMEOUT] current role: follower, log last term 2, state term 2, hb dead\n"
        )
    };
    let pre_vote = "08:00:10.3 [PRE-VOTE INIT] my id 1, my role follower, term 2, log idx 5\n";
    assert_says(&first_line(&(timeout(10) + pre_vote + &timeout(12))), &["No leader since"], &[]);
}

#[test]
fn a_member_of_mongodb_in_a_new_state_is_back() {
    let failure = "08:00:01 Error in heartbeat to db2:27017, response status: HostUnreachable\n";
    let json = r#"{"t":{"$date":"2026-06-01T08:00:09.000+00:00"},"msg":"Member is in new state","attr":{"hostAndPort":"db2:27017","newState":"PRIMARY"}}"#;
    let log = |line: &str| format!("2026-06-01 {failure}{line}\n");
    for line in ["2026-06-01 08:00:09 Member db2:27017 is now in state SECONDARY", json] {
        assert_says(&first_line(&log(line)), &[], &["could not reach"]);
        assert_says(&report(&log(line)), &["db2:27017 was seen again later."], &[]);
    }
    let down = log("2026-06-01 08:00:09 Member db2:27017 is now in state RS_DOWN");
    assert_says(&report(&down), &["could not reach db2:27017. (2 lines"], &["seen again"]);
}

#[test]
fn failures_at_different_times_are_no_lost_majority() {
    let line = |time: &str, id: u32| {
        format!(
            "[2026-06-01 {time},000] WARN [RaftManager id=0] Connection to node {id} (k{id}/10.1.0.{id}:9093) could not be established.\n"
        )
    };
    let apart = line("08:00:00", 1) + &line("08:00:50", 2);
    assert_says(&first_line(&apart), &["could not reach node 2."], &["majority"]);
    assert_says(&first_line(&(apart + &line("08:00:51", 1))), &["no majority"], &[]);
}

#[test]
fn a_lost_leader_outside_any_period_is_listed() {
    let round = |minute: u32| {
        format!(
            "08:{minute}:00 [WARN] raft: heartbeat timeout reached, starting election: last-leader=n{minute}:4647\n\
             08:{minute}:00 [INFO] raft: entering candidate state: node=\"Node at n3:4647 [Candidate]\" term={minute}\n\
             08:{minute}:01 [INFO] raft: entering follower state: follower=\"Node at n3:4647 [Follower]\" leader=\n"
        )
    };
    let text = ["lost its leader n10:4647", "lost its leader n45:4647"];
    assert_says(&report(&(round(10) + &round(45))), &text, &[]);
}

#[test]
fn the_role_at_a_timeout_of_keeper_is_no_further_election() {
    let log = "2026.06.01 08:00:01.000 RaftInstance: [ELECTION TIMEOUT] current role: candidate, log last term 1, state term 1, x
2026.06.01 08:00:01.001 RaftInstance: [PRE-VOTE INIT] my id 1, my role candidate, term 1, x
";
    assert_eq!(diagnosis(log)["outages"][0]["elections"], 1);
}

#[test]
fn an_inactive_leader_of_zeebe_has_stopped() {
    let line = |time: &str, role: &str| {
        format!(
            "2026-06-01 08:00:{time} [Broker-0] [raft-server-0-1] RaftServer{{raft-partition-partition-1}} - Transitioning to {role}\n"
        )
    };
    assert_says(&first_line(&(line("01", "LEADER") + &line("09", "INACTIVE"))), &["stopped"], &[]);
}

#[test]
fn a_database_of_neo4j_is_no_server() {
    let log = "2026-06-01 08:00:01 INFO [c.n.c.c.c.RaftMachine] [neo4j/3f2a] Election timeout triggered\n";
    assert_says(&first_line(log), &["had no leader"], &["neo4j"]);
}
