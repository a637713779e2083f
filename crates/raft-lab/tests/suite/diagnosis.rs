//! Facts apart from guesses: the causes as data, the row of each server, and the notice about free-form text.

use crate::command::lab;
use crate::outages::{assert_says, diagnosis, report};
use serde_json::{Value, json};

const A: &str = "a41c09e7d2b85f36";
const B: &str = "b7720d5c1e9a4f83";
const C: &str = "c3e85b6f90d1a274";

/// The file of an etcd member, from its messages and their seconds.
fn member(name: &str, lines: &[(u8, String)]) -> String {
    let line =
        |(second, text): &(u8, String)| format!("2031-03-04 10:00:{second:02}.000 I | {text}\n");
    format!("==> {name}.log <==\n{}", lines.iter().map(line).collect::<String>())
}

/// The files of a leader that is killed, of the survivor, and of a follower that was wiped before.
fn wiped_then_killed() -> [String; 3] {
    let mut survivor = vec![
        (0, format!("added member {A} [https://cp-a:2380] to cluster 9f31")),
        (1, format!("{B} became follower at term 2")),
        (1, format!("raft.node: {B} elected leader {A} at term 2")),
    ];
    for second in [20, 24] {
        survivor.push((second, format!("{B} became pre-candidate at term 2")));
        for peer in [A, C] {
            let request =
                format!("{B} [logterm: 2, index: 3] sent MsgPreVote request to {peer} at term 2");
            survivor.push((second, request));
        }
    }
    let panic = "tocommit(88) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?";
    let wiped = [
        (1, format!("{C} became follower at term 2")),
        (10, format!("{C} became follower at term 0")),
        (11, panic.to_owned()),
    ];
    [
        member("a", &[(1, format!("{A} became leader at term 2"))]),
        member("b", &survivor),
        member("c", &wiped),
    ]
}

fn field(list: &Value, name: &str) -> Value {
    list.as_array().into_iter().flatten().map(|it| it[name].clone()).collect()
}

#[test]
fn a_further_log_adds_its_cause_and_removes_none() {
    let [a, b, c] = wiped_then_killed();
    let causes = |files: &[&str]| diagnosis(&files.concat())["causes"].clone();
    for files in [&[&*b][..], &[&a, &b]] {
        assert_eq!(field(&causes(files), "event"), json!(["no-majority"]));
    }
    for files in [&[&*b, &c][..], &[&a, &b, &c], &[&c, &b, &a]] {
        let found = causes(files);
        assert_eq!(field(&found, "event"), json!(["corrupt", "no-majority"]));
        assert_eq!(field(&found, "server"), json!([C, B]));
        assert_eq!(field(&found, "rank"), json!([2, 3]));
        assert_eq!((&found[1]["peers"], &found[1]["voters"]), (&json!([A, C]), &json!(3)));
    }
    let text = report(&[a, b, c].concat());
    assert_says(
        text.lines().next().unwrap_or_default(),
        &["damaged", "cannot reach a quorum"],
        &[],
    );
    assert_says(&text, &["Possibly violated", "Monotonic term"], &["Guessed", "No violation"]);
}

#[test]
fn each_server_has_one_row() {
    let [a, b, c] = wiped_then_killed();
    let rows = diagnosis(&[a, b.clone(), c].concat())["servers"].clone();
    assert_eq!(field(&rows, "name"), json!([A, B, C]));
    assert_eq!(field(&rows, "aliases"), json!([["cp-a:2380"], [], []]));
    assert_eq!(field(&rows, "role"), json!(["leader", "pre-candidate", "follower"]));
    assert_eq!(field(&rows, "gone"), json!([true, false, true]));
    assert_eq!(field(&rows, "unreachable_from"), json!([[B], [], [B]]));
    // A server without a log has no role, whatever others say of it.
    let rows = diagnosis(&b)["servers"].clone();
    assert_eq!(field(&rows, "name"), json!([B, A, C]));
    assert_eq!(field(&rows, "role"), json!(["pre-candidate", null, null]));
}

#[test]
fn a_quiet_leader_is_not_gone() {
    let leader = member("a", &[(1, format!("{A} became leader at term 2"))]);
    let follower = member(
        "b",
        &[(1, format!("{B} became follower at term 2")), (59, "slow fdatasync".to_owned())],
    );
    assert_eq!(field(&diagnosis(&(leader + &follower))["servers"], "gone"), json!([false, false]));
}

#[test]
fn a_rejected_certificate_is_named_beside_refused_connections() {
    let [_, b, _] = wiped_then_killed();
    let rejection = "2031-03-04 10:00:25.000 I | embed: rejected connection from \"10.0.0.9:4000\" (error \"remote error: tls: bad certificate\")\n";
    assert_eq!(
        field(&diagnosis(&(b + rejection))["causes"], "event"),
        json!(["no-majority", "rejected-connection"])
    );
}

#[test]
fn a_heartbeat_names_the_leader_and_its_term() {
    let line = format!(
        "{C} [term: 1] received a MsgHeartbeat message with higher term from {A} [term: 52]"
    );
    let found = diagnosis(&member("c", &[(9, line)]));
    assert_eq!((&found["leader"]["server"], &found["leader"]["term"]), (&json!(A), &json!(52)));
}

#[test]
fn a_guess_says_so_first_and_its_patterns_read_the_same() {
    let log = "node 0 T:2 >> turned candidate\nnode 0 T:2 >> turned leader\n002210 ELEC 1 became leader in term 9\n";
    let text = report(log);
    assert!(text.starts_with("Guessed from free-form text"), "{text}");
    assert_says(
        &text,
        &["line 2  node 0 was leader in term 2", "node 1 was leader in term 9", "--assume wording"],
        &[],
    );
    let json = |args: &[&str]| -> Value {
        serde_json::from_str(&lab(&[&["show", "--json", "-"], args].concat(), log).1).expect("JSON")
    };
    let guessed = json(&[]);
    let patterns = guessed["guessed_patterns"].as_array().expect("a list");
    assert_eq!(
        patterns,
        &["{server} T:{term} >> turned {role}", "{server} became {role} in term {term}"]
    );
    let own: Vec<&str> =
        patterns.iter().flat_map(|it| ["--pattern", it.as_str().unwrap_or_default()]).collect();
    for confirmed in [json(&own), json(&["--assume", "wording"])] {
        assert_eq!(confirmed["clusters"][0]["guessed"], false);
        for name in ["server", "term"] {
            assert_eq!(
                field(&confirmed["clusters"][0]["leaders"], name),
                field(&guessed["clusters"][0]["leaders"], name)
            );
        }
    }
}

#[test]
fn a_guessed_violation_fails_only_if_its_lines_state_everything_or_the_user_confirms() {
    let stated = "S1 turned leader in term 2\nS2 turned leader in term 2\n";
    let by_file =
        "==> a.log <==\nturned leader in term 2\n==> b.log <==\nturned leader in term 2\n";
    let code = |log: &str, args: &[&str]| lab(&[&["show", "-"], args].concat(), log).0;
    assert_eq!(code(stated, &[]), 1);
    assert_eq!(code(by_file, &[]), 0);
    assert_says(&report(by_file), &["Possibly violated"], &[]);
    assert_eq!(code(by_file, &["--assume", "wording"]), 1);
    assert_eq!(code(by_file, &["--pattern", "turned {role} in term {term}"]), 1);
}

#[test]
fn a_win_that_was_not_understood_is_quoted() {
    let log = "12:00:00 S1 became candidate in term 2\n12:00:01 S1 got 2 votes, will be a leader now, yay 1\n";
    assert_says(&report(log), &["Cannot tell", "The closest match is line 2"], &[]);
}

#[test]
fn a_period_says_no_more_than_its_lines() {
    let log = "12:00:00 a1 became leader at term 1\n12:00:05 b2 became candidate at term 2\n";
    let ended = |last: &str| report(&format!("{log}{last}b2 became leader at term 2\n"));
    assert_says(&ended("12:00:07 "), &["at least 1 s"], &[]);
    assert_says(&ended("x\n"), &["from line 2 to line 4"], &[]);
    assert_says(
        &report("12:00:00 will yield the leadership of this node\n"),
        &["stepped down"],
        &["No change of role"],
    );
}

#[test]
fn a_cut_off_server_makes_nobody_else_unknown_and_hides_no_symptom_of_the_leader() {
    let misses = |peer: &str| (9, format!("health check for peer {peer} could not connect"));
    let follows = |name: &str| (1, format!("{name} became follower at term 2"));
    let log = [
        member("a", &[(1, format!("{A} became leader at term 2")), misses(B)]),
        member("b", &[follows(B), misses(A), misses(C)]),
        member("c", &[follows(C)]),
    ];
    let found = diagnosis(&log.concat());
    assert_eq!(field(&found["servers"], "gone"), json!([false, false, false]));
    assert_eq!(field(&found["causes"], "peers"), json!([[B], [A, C]]));
    assert_says(&report(&log.concat()), &[], &["no majority"]);
}

#[test]
fn the_shutdown_of_each_follower_is_a_cause_even_if_it_was_long_before() {
    let stops = |name: &str| {
        [(1, format!("{name} became follower at term 2")), (5, "closing etcd server".to_owned())]
    };
    let leader = [
        (1, format!("{A} became leader at term 2")),
        (58, format!("{A} stepped down to follower since quorum is not active")),
    ];
    let found =
        diagnosis(&[member("a", &leader), member("b", &stops(B)), member("c", &stops(C))].concat());
    assert_eq!(field(&found["causes"], "event"), json!(["lost-quorum", "stop", "stop"]));
}

#[test]
fn a_server_that_says_i_speaks_for_itself_and_hearsay_stays_hearsay() {
    let log = "S2 votes for S1, term 4\nS1 says: I am the leader, term 4\nS3 says: I am the leader, term 4\n";
    assert_says(&lab(&["show", "-"], log).1, &["S1 and S3 are both leaders in term 4"], &[]);
    let log = "peer 3 became follower in term 2\npeer 3 thinks peer 2 is leader in term 2\n";
    assert_says(&report(log), &["{server} thinks peer {leader} is leader in term {term}"], &[]);
}

#[test]
fn the_name_of_a_file_changes_no_vote() {
    let log =
        "==> 3.log <==\nServer 2 votes for Server 1, term 4\nServer 2 votes for Server 3, term 4\n";
    assert_says(&lab(&["show", "-"], log).1, &["node 2 voted for node 3"], &["was a candidate"]);
}

#[test]
fn a_server_that_logs_again_after_a_shutdown_is_not_gone() {
    let follows = |second: u8| (second, format!("{B} became follower at term 2"));
    let stops = (5, "closing etcd server".to_owned());
    let gone = |lines: &[(u8, String)]| field(&diagnosis(&member("b", lines))["servers"], "gone");
    assert_eq!(gone(&[follows(1), stops.clone()]), json!([true]));
    assert_eq!(gone(&[follows(1), stops, follows(50)]), json!([false]));
}
