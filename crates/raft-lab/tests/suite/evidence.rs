//! The report on an imported log says only what its lines show.

use crate::command::lab;
use crate::outages::assert_says;

fn show(log: &str) -> String {
    lab(&["show", "-"], log).1
}

/// The servers of a log's only cluster.
fn servers(log: &str) -> Vec<String> {
    let trace = log_reader::Trace::read(log.to_owned(), &[], None);
    trace.servers().iter().map(|(_, name)| name.clone()).collect()
}

#[test]
fn a_name_that_only_ends_in_a_number_is_no_server() {
    for thread in
        ["nuraft_w_", "raft-loop-", "tokio-rt-", "io", "Apply_", "qtp1234-", "grpc-server-"]
    {
        for layout in ["[info] [NAME]", "[NAME] [info]", "[NAME]", "INFO NAME:", "NAME INFO"] {
            for [won, lost] in [
                ["[BECOME LEADER] appended new config at 31", "[BECOME FOLLOWER] term 5"],
                ["became leader in term 4", "became follower in term 5"],
            ] {
                let [first, second] =
                    [0, 2].map(|n| layout.replace("NAME", &format!("{thread}{n}")));
                let log = format!(
                    "2026-03-02 10:00:01.000 {first} {won}\n2026-03-02 10:00:12.000 {second} {lost}\n"
                );
                assert_eq!(servers(&log), ["this server"], "{log}");
            }
        }
    }
}

#[test]
fn such_a_name_is_a_server_if_its_noun_its_place_or_another_line_shows_that() {
    let two = |line: &str| [1, 2].map(|n| line.replace('#', &n.to_string()) + "\n").concat();
    for (log, name) in [
        (two("12:00:0# [info] [node-#] became leader in term #"), "node-1"),
        (two("12:00:0# [KVServer#] became leader in term #"), "KVServer1"),
        (two("12:00:0# INFO kv-# became leader in term #"), "kv-1"),
        (two("kv-#  | 12:00:0# became leader in term #"), "kv-1"),
        (two("12:00:0# [kv-#] [worker-7] became leader in term #"), "kv-1"),
        (
            two("12:00:0# [kv-#] voted for kv-1 in term 1")
                + "12:00:03 [kv-1] became leader in term 1\n",
            "kv-1",
        ),
    ] {
        let servers = servers(&log);
        assert!(servers.len() == 2 && servers[0] == name, "{log}{servers:?}");
    }
}

#[test]
fn a_loss_of_the_same_leader_comes_later_and_not_before() {
    let follows = "[INFO]  raft: entering follower state: follower=\"Node at n2:8201 [Follower]\" \
        leader-address=n1:8201 leader-id=n1";
    let text = show(&format!(
        "2026-03-02T09:00:00.000Z {follows}\n\
         2026-03-02T09:20:00.000Z [WARN]  raft: heartbeat timeout reached, starting election: last-leader-addr=n1:8201 last-leader-id=n1\n\
         2026-03-02T09:20:00.001Z [INFO]  raft: entering candidate state: node=\"Node at n2:8201 [Candidate]\" term=0\n\
         2026-03-02T09:20:00.300Z {follows}\n"
    ));
    assert_says(&text, &["Later, n2:8201 lost its leader n1:8201."], &["Before that", "term 0"]);
}

#[test]
fn a_period_with_a_long_silence_has_no_length_and_a_start_ends_a_leadership() {
    let start =
        |day: u8| format!("[41] 2026/03/0{day} 09:00:00.000000 [INF] Starting nats-server\n");
    let lacks = |day: u8| {
        format!(
            "[41] 2026/03/0{day} 09:00:00.200000 [WRN] JetStream has not established contact with a meta leader\n"
        )
    };
    let text = show(&[start(2), lacks(2), start(9), lacks(9)].concat());
    assert_says(&text, &["Cannot tell", "starts again at 2026/03/09"], &["168 h"]);
    assert_says(&show(&[lacks(2), lacks(9)].concat()), &["a long gap before"], &["168 h"]);

    let leads =
        "[40] 2026/03/01 09:00:00.000000 [INF] Self is new JetStream cluster metadata leader\n";
    assert_says(&show(&[leads, &start(2)].concat()), &["Cannot tell"], &["last known leader"]);
}

#[test]
fn each_heading_that_names_a_server_has_its_own() {
    for (one, other) in
        [("Node 1:", "Node 2:"), ("**Server A**", "**Server B**"), ("n1 logs:", "Logs from n2:")]
    {
        let log = format!(
            "{one}\n[41] 2026/03/02 09:00:00.000000 [INF] Self is new JetStream cluster metadata leader\n\n\
             {other}\n[77] 2026/03/02 09:00:30.000000 [INF] JetStream cluster no metadata leader\n"
        );
        assert_eq!(servers(&log).len(), 2, "{log}");
        assert_says(&show(&log), &["was leader"], &["stepped down"]);
    }
}

#[test]
fn a_stuck_membership_change_of_braft_is_reported() {
    let text = show(
        "I20260302 10:00:00.000000  310 node.cpp:754] node shop:192.0.2.1:8107 waits peer 192.0.2.2:8107 to catch up\n\
         W20260302 10:00:03.000000  305 node.cpp:843] [shop:192.0.2.1:8107 ] Refusing concurrent configuration changing\n",
    );
    assert_says(
        &text,
        &["waiting for 192.0.2.2:8107 to catch up", "refused a membership change"],
        &[],
    );
}

#[test]
fn the_first_transition_of_kafka_tells_the_previous_leader() {
    let transition = |from: &str| {
        format!(
            "[2026-03-02 05:00:19,103] INFO [RaftManager id=1] Completed transition to Unattached(epoch=13, \
             voters=[1, 2, 3], electionTimeoutMs=1500) from {from} (org.apache.kafka.raft.QuorumState)\n"
        )
    };
    let text = show(&transition("Leader(localId=1, epoch=12, epochStartOffset=400)"));
    assert_says(&text, &["node 1 was leader in term 12", "node 1 stepped down"], &[]);
    let text = show(&transition(
        "FollowerState(fetchTimeoutMs=2000, epoch=12, leaderId=3, voters=[1, 2, 3])",
    ));
    assert_says(&text, &["node 3 was leader in term 12"], &["last known leader"]);
}

#[test]
fn a_date_that_does_not_exist_is_named_and_gives_its_period_no_length() {
    for [before, impossible, after] in [
        ["Feb 28 ", "Feb 31 ", "Mar 01 "],
        ["2026-02-28 ", "2026-02-30 ", "2026-03-01 "],
        ["2026-02-28T", "2026-13-01T", "2026-03-01T"],
        ["28.02.2026 ", "29.02.2026 ", "01.03.2026 "],
    ] {
        let text = show(&format!(
            "{before}12:00:01 n1 etcd[1]: a1 became leader at term 5\n\
             {impossible}12:00:10 n1 etcd[1]: a1 stepped down to follower since quorum is not active\n\
             {after}12:00:14 n1 etcd[1]: a1 became leader at term 6\n"
        ));
        assert_says(&text, &["The date in line 2 does not exist"], &["(about", " h ", "silent"]);
    }
}

#[test]
fn a_period_within_one_timestamp_is_a_moment() {
    let text = show(
        "Aug 19 02:15:20 n1 etcd[1]: a1 became leader at term 5\n\
         Aug 19 02:15:31 n1 etcd[1]: a1 became candidate at term 6\n\
         Aug 19 02:15:31 n1 etcd[1]: a1 became leader at term 6\n",
    );
    assert_says(&text, &["No leader for a moment at Aug 19 02:15:31"], &[]);
}

#[test]
fn two_tags_that_win_one_term_are_neither_a_pass_nor_a_proven_violation() {
    for [one, other] in [["db1:", "db2:"], ["[kv-1]", "[kv-2]"], ["[tcp-node-1]", "[tcp-node-2]"]] {
        let log = format!(
            "12:00:00.100 {one} became leader in term 2\n12:00:00.200 {other} became leader in term 2\n"
        );
        let said = ["Possibly violated", "are both leaders", "--assume names"];
        assert_says(&show(&log), &said, &["No violation found"]);
        assert_eq!(lab(&["show", "-", "--assume", "names"], &log).0, 1);
    }
}

#[test]
fn a_server_named_within_a_log_is_no_heading() {
    for lines in ["Peer 2:\n  next=4\nPeer 3:\n  next=4", "votes from:\nnode2\nnode3"] {
        let log = format!(
            "12:00:00.100 became candidate in term 2\n{lines}\n12:00:01.200 became leader in term 2\n"
        );
        assert_eq!(servers(&log), ["this server"], "{log}");
    }
}

#[test]
fn the_last_row_of_a_table_counts_without_its_closing_quote() {
    for last in
        ["node 2 became leader in term 2 (disk 3.5\")", "\"node 2 became leader in term 2 with vo"]
    {
        let log =
            format!("time,node,message\n100,1,node 1 became leader in term 2\n200,2,{last}\n");
        let (code, text, _) = lab(&["show", "-"], &log);
        assert_eq!(code, 1, "{text}");
        assert_says(&text, &["are both leaders", "line 3: "], &[]);
    }
}

#[test]
fn a_period_from_an_impossible_time_has_no_length() {
    let log = "2026-03-01 10:00:01 a1 became leader at term 5\n\
        2026-03-01 25:61:10 a1 stepped down to follower since quorum is not active\n\
        2026-03-01 10:00:13 a1 became leader at term 6\n";
    assert_says(&show(log), &["No leader"], &["12 s"]);
}

#[test]
fn a_falling_term_does_not_make_threads_servers() {
    let log = "12:00:01.000 [nuraft_w_0] became leader in term 5\n\
        12:00:01.001 [nuraft_w_2] became candidate in term 4\n";
    assert_eq!(servers(log), ["this server"]);
    assert_says(&show(log), &["nuraft_w_0, nuraft_w_2 were taken for threads"], &["Violated"]);
}

#[test]
fn a_second_winner_of_an_earlier_term_is_found() {
    let log = "12:00:01 [kv-1] became leader in term 2\n12:00:02 [kv-1] became leader in term 3\n\
        12:00:03 [kv-2] became leader in term 2\n";
    assert_says(&show(log), &["kv-1 and kv-2 are both leaders"], &[]);
}

#[test]
fn a_tag_whose_lines_are_left_out_is_named() {
    let log = "12:00:01 [n1] became leader in term 2\n12:00:02 [kv-1] is leader in term 2\n";
    assert_says(&show(log), &["kv-1 were taken for threads"], &["counts as one server"]);

    let (_, text, _) = lab(&["show", "-", "--pattern", "around: [{server}]"], log);
    assert_says(&text, &["are both leaders"], &["taken for threads"]);
}

#[test]
fn the_threads_of_different_files_are_not_compared() {
    let log = "==> a.log <==\n12:00:01.000 [loop-1] became leader in term 5\n\
        12:00:02.000 [loop-2] became follower in term 6\n\
        ==> b.log <==\n12:00:01.500 [loop-3] became leader in term 5\n";
    assert_eq!(servers(log), ["a", "b"]);
    assert_says(&show(log), &["a and b are both leaders"], &["loop-1 and"]);
}

#[test]
fn a_noun_with_a_letter_names_a_server() {
    for [one, other] in [["NodeA", "NodeB"], ["n1", "node-a"], ["server_A", "server_B"]] {
        let log = format!(
            "12:00:00.100 INFO [{one}] became leader in term 2\n12:00:00.200 INFO [{other}] became leader in term 2\n"
        );
        assert_eq!(servers(&log), [one, other]);
        assert_eq!(lab(&["show", "-"], &log).0, 1, "{log}");
    }
    for word in ["Nodes", "server", "io-a", "RaftNode"] {
        let log = format!(
            "12:00:01 [n1] became leader in term 1\n12:00:02 [{word}] became follower in term 1\n"
        );
        assert!(!servers(&log).iter().any(|name| name == word), "{word}");
    }
}

#[test]
fn tags_that_count_as_threads_are_named_with_a_pattern_that_works() {
    for (line, pattern) in [
        ("[kv-#] state=leader term=2", "around: kv-{server}"),
        ("[kv-#] is leader in term 2", "around: kv-{server}"),
        ("[pool-1-thread-7] [kv-#] is leader in term 2", "around: kv-{server}"),
        ("db#: is leader in term 2", "around: db{server}"),
    ] {
        let log = ["1", "2"].map(|n| format!("12:00:0{n} {}\n", line.replace('#', n))).concat();
        assert_says(&show(&log), &["were taken for threads", pattern], &["Guessed patterns"]);

        let (_, text, _) = lab(&["show", "-", "--pattern", pattern], &log);
        assert_says(&text, &["node 1 and node 2 are both leaders"], &["taken for threads"]);
    }
}

#[test]
fn the_tag_of_a_thread_pool_is_never_the_server() {
    let two = |tags: [&str; 2]| {
        tags.map(|it| format!("12:00:02 {it} became leader in term 2\n")).concat()
    };
    for pool in ["io-1", "grpc-server-1"] {
        let log = two([&format!("[{pool}] [kv-1]"), &format!("[{pool}] [kv-2]")]);
        assert_says(&show(&log), &["kv-1 and kv-2 are both"], &[]);
    }
    for tags in [["[io-1] [kv-1]", "[io-2] [kv-1]"], ["[io-1]", "[io-2]"]] {
        assert_says(&show(&two(tags)), &["No violation found"], &["io-1 and"]);
    }
}
