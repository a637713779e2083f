//! Failovers in the logs of Consul and Vault, and followers that return. The lines are invented.

use crate::outages::{assert_says, diagnosis, report};

fn line(second: &str, server: u8, text: &str) -> String {
    format!("v{server} | 2026-06-01T08:00:{second}Z [INFO]  storage.raft: {text}\n")
}

fn enters(second: &str, server: u8, role: &str) -> String {
    let node = format!("\"Node at 10.0.0.{server}:8201 [X]\"");
    let fields = match role {
        "candidate" => format!("node={node} term=3"),
        "follower" => format!("follower={node} leader-address= leader-id="),
        _ => format!("leader={node}"),
    };
    line(second, server, &format!("entering {role} state: {fields}"))
}

fn refuses(second: &str, server: u8, candidate: u8) -> String {
    let fields = format!("from=10.0.0.{candidate}:8201 leader=10.0.0.5:8201");
    line(second, server, &format!("rejecting pre-vote request since we have a leader: {fields}"))
}

/// Five servers, of which the last leads, and then these lines.
fn cluster(lines: &[String]) -> String {
    let followers: String = (1..=5).map(|server| enters("00.000", server, "follower")).collect();
    let win = line("01.000", 5, "election won: term=2 tally=3") + &enters("01.000", 5, "leader");
    followers + &win + &lines.concat()
}

#[test]
fn a_duration_called_time_is_no_timestamp() {
    let json = |second: u8, message: &str, fields: &str| {
        format!(
            "{{\"@message\":\"{message}\",\"@timestamp\":\"2026-06-01T08:00:{second}Z\",{fields}}}\n"
        )
    };
    let log = |key: &str| {
        let contact = format!("\"server-id\":\"n3\",\"{key}\":2523970353");
        [
            "==> n1.log <==\n".to_owned(),
            json(10, "election won", "\"term\":2"),
            json(10, "entering leader state", "\"leader\":{}"),
            json(13, "failed to contact", &contact),
            "==> n2.log <==\n".to_owned(),
            json(30, "entering candidate state", "\"term\":3"),
            json(31, "entering leader state", "\"leader\":{}"),
        ]
        .concat()
    };
    assert_eq!(diagnosis(&log("time"))["leader"]["server"], "n2");
    assert_eq!(report(&log("time")), report(&log("took")));
}

#[test]
fn the_timeouts_of_a_majority_are_an_outage_of_the_cluster() {
    let log = cluster(&[
        enters("10.000", 1, "candidate"),
        refuses("10.010", 2, 1),
        enters("12.000", 4, "candidate"),
        enters("13.000", 3, "candidate"),
        refuses("13.010", 2, 3),
        enters("13.020", 1, "follower"),
        line("13.500", 3, "election won: term=3 tally=3"),
    ]);
    assert_says(&report(&log), &["at least 3.5", "writes stopped about"], &["only as seen"]);
}

#[test]
fn a_refused_candidate_is_cut_off_only_until_it_follows_again() {
    let refused = cluster(&[
        enters("10.000", 1, "candidate"),
        refuses("10.010", 2, 1),
        enters("17.000", 1, "candidate"),
        refuses("17.010", 2, 1),
    ]);
    assert_says(&report(&refused), &["every election: 10.0.0.1:8201."], &[]);

    let returned = refused + &enters("17.100", 1, "follower") + &refuses("17.300", 2, 1);
    assert_says(&report(&returned), &["only as seen"], &["Cut off", "writes stopped"]);

    let other = [
        enters("20.000", 3, "candidate"),
        refuses("20.010", 2, 3),
        enters("27.000", 3, "candidate"),
        refuses("27.010", 2, 3),
    ];
    assert_says(&report(&(returned + &other.concat())), &["every election: 10.0.0.3:8201."], &[]);
}

#[test]
fn a_lost_majority_is_reported_by_the_server_that_reaches_the_fewest() {
    let fails = |second, server, peer: u8| {
        line(
            second,
            server,
            &format!(
                "failed to make requestVote RPC: target=\"{{Voter v{peer} 10.0.0.{peer}:8201}}\""
            ),
        )
    };
    let two_down = cluster(&[fails("05.000", 5, 3), fails("05.000", 5, 4)]);
    assert_says(&report(&two_down), &["could not reach"], &["no majority"]);

    let failures = [3, 4, 5].map(|peer| fails("10.001", 1, peer)).concat();
    let three_down = two_down + &enters("10.000", 1, "candidate") + &failures;
    assert_says(&report(&three_down), &["7 or more voters"], &["only the election"]);
}
