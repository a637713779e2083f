//! Nobody is accused without proof, and leaders are seen in whatever words a program tells of them.

use log_reader::Trace;
use sim::Property;

fn read(text: &str) -> Vec<Trace> {
    Trace::read_all("raft.log", text.to_owned(), &[], None)
}

/// The leaders of each cluster: `S1 2` for the leader of term 2, `S1 ?` if no line states the term.
fn leaders(text: &str) -> Vec<Vec<String>> {
    let leader = |it: &log_reader::Leadership| {
        let term = it.term.map_or("?".to_owned(), |term| term.to_string());
        format!("{} {term}", it.server)
    };
    read(text).iter().map(|trace| trace.leaders().iter().map(leader).collect()).collect()
}

fn broken(text: &str) -> Vec<Property> {
    let all = read(text);
    all.iter().flat_map(Trace::violations).map(|violation| violation.violation.property).collect()
}

/// Lines of healthy clusters that look like two leaders, two votes or a lost term, and their leaders.
const HEALTHY: [(&str, &[&[&str]]); 30] = [
    ("Running for election in term 3\nGot majority vote, serverId=1 become leader", &[&["1 3"]]),
    ("Node [system@localhost:9000] - is the new leader among reachable nodes", &[&[]]),
    (
        "[role=FOLLOWER, id=0] appends commitIndex=2\n[role=FOLLOWER, id=0] applies commitIndex=1",
        &[&[]],
    ),
    (
        r#"{"ts":"2026-01-02T12:00:00.100Z","msg":"aa01 became leader at term 2"}
{"ts":"2026-01-02T12:00:00.200Z","msg":"raft.node: bb02 elected leader aa01 at term 2"}"#,
        &[&["aa01 2"]],
    ),
    ("S1 became leader in term 1\nS2 sees that S1 is the leader in term 1", &[&["S1 1"]]),
    ("S1 became leader in term 1\nS3 changed leader to S1 in term 1", &[&["S1 1"]]),
    ("S2 will become leader if S1 is gone\nS1 became leader in term 3", &[&["S1 3"]]),
    (
        "node1 | node 1 became follower in term 3\nnode3 | node 3 became leader in term 3\n\
         node1 | node 3 is now Leader in term 3",
        &[&["3 3"]],
    ),
    ("node1 became leader\nnode2 became leader", &[&["node1 ?", "node2 ?"]]),
    (
        "=== RUN   TestA\nS1 became leader in term 1\n--- PASS: TestA (0.1s)\n\
         === RUN   TestB\nS2 became leader in term 1\n--- PASS: TestB (0.1s)",
        &[&["S1 1"], &["S2 1"]],
    ),
    (
        "Test (3A): initial election ...\n000100 T0001 LEAD S1 became leader\n\
         000007 T0001 VOTE S3 Follower->Candidate, For T1\nTest (3A): re-election ...\n\
         000100 T0001 LEAD S2 became leader",
        &[&["S1 1"], &["S2 1"]],
    ),
    (
        r#"{"t":1,"group":7,"node":1,"role":"leader","term":2}
{"t":2,"group":8,"node":2,"role":"leader","term":2}"#,
        &[&["1 2"], &["2 2"]],
    ),
    (
        "[region_id=300] [raft_id=3] became leader at term 5\n\
         [region_id=301] [raft_id=4] became leader at term 5",
        &[&["3 5"], &["4 5"]],
    ),
    (
        "2026-01-02 12:00:00.100 [thread-7] node 1 became leader in term 2\n\
         2026-01-02 12:00:00.200 [thread-9] node 1 is leader in term 2",
        &[&["1 2"]],
    ),
    (
        "Jan  2 12:00:00 big-host raftd[101]: a1 became leader in term 2\n\
         Jan  2 12:00:01 big-host raftd[102]: b2 became leader in term 3\n\
         Jan  2 12:00:02 big-host raftd[103]: c3 became follower in term 3",
        &[&["a1 2", "b2 3"]],
    ),
    (
        "000917 T0003 VOTE S0 asks S1 for its vote\n000963 T0003 LEAD S2 won the election",
        &[&["S2 3"]],
    ),
    (
        r#"{"node":1,"role":"follower","currentTerm":3,"msg":"ready"}
{"node":1,"currentTerm":3,"term":2,"msg":"rejected an old RequestVote"}"#,
        &[&[]],
    ),
    ("S1 asks for votes in term 3\nS1 became leader", &[&["S1 3"]]),
    ("S1 voted for S2 in term 1\nS1 voted for S3? no, in term 1", &[&[]]),
    ("S1 votes for S2 in term 1\nS1 granted pre-vote to S3 in term 1", &[&[]]),
    (
        "23:59:59.900 S1 became candidate in term 4\n00:00:00.100 S1 became leader in term 5",
        &[&["S1 5"]],
    ),
    (
        "Dec 31 23:59:59 n1 raftd[7]: S1 became leader in term 4\n\
         Jan  1 00:00:01 n1 raftd[7]: S1 became follower in term 5",
        &[&["S1 4"]],
    ),
    (
        "I1231 23:59:59.900000 7 raft.cc:3] S1 became leader in term 4\n\
         I0101 00:00:00.100000 7 raft.cc:3] S1 became follower in term 5",
        &[&["S1 4"]],
    ),
    (
        "12:00:02 S1 became leader in term 3\n12:00:02 S1 became candidate in term 3\n\
         12:00:01 S1 became follower in term 2\n12:00:00 S1 became follower in term 1",
        &[&["S1 3"]],
    ),
    (
        "1/2/2026, 11:59:59 AM S1 became follower in term 4\n\
         1/2/2026, 12:00:01 PM S1 became candidate in term 5\n\
         1/2/2026, 1:00:01 PM S1 became leader in term 5",
        &[&["S1 5"]],
    ),
    (
        "9000ms S1 became leader in term 4\n9100ms S1 became follower in term 5\n\
         3ms S1 became follower in term 5\n250ms S1 became leader in term 6",
        &[&["S1 4", "S1 6"]],
    ),
    (
        r#"{"event":{"name":"BecomeFollower","nid":"1","state":{"term":4,"commit":10},"role":"StateFollower"}}
{"event":{"name":"InitState","nid":"1","state":{"term":0,"commit":10},"role":"StateFollower"}}"#,
        &[&[]],
    ),
    (
        "S1 became follower\nS1 timed out, term=1\nS2 became leader in term 1\nS1 lost the election",
        &[&["S2 1"]],
    ),
    (
        "[S1/LEADER] term 2 began\n[S1/LEADER] reply from S2: its term is 5\n\
         [S2] became leader in term 5",
        &[&["S1 ?", "S2 5"]],
    ),
    ("S1 is not the leader of term 2\nS2 became leader of term 2", &[&["S2 2"]]),
];

/// Leaders in the words and fields of many programs.
const LEADERS: [(&str, &str); 30] = [
    ("[INFO] [akka://system-0/user/member-9] became leader in term 2", "member-9 2"),
    ("Index:2, change to leader, term:3", "2 3"),
    ("07:51:16.135 INFO RaftServer{1-partition-3} - Transitioning to LEADER", "1 ?"),
    (r#"{"msg":"became leader","node":1,"term":2}"#, "1 2"),
    (r#"level=info msg="became leader" node=1 term=2"#, "1 2"),
    (r#"{"msg":"role changed","node":"n1","from":"candidate","to":"leader","term":2}"#, "n1 2"),
    ("2026-01-02T12:00:00Z INF became leader node=n1 term=2", "n1 2"),
    ("2026-01-02T12:00:00Z\tINFO\traft\tbecame leader\t{\"node\": \"n1\", \"term\": 2}", "n1 2"),
    ("[S1] became leader term=2", "S1 2"),
    (
        "raft: election won: term=2 tally=2\n\
         raft: entering leader state: leader=\"Node at 10.0.0.1:8300 [Leader]\"",
        "10.0.0.1:8300 2",
    ),
    ("alice became leader in term 2", "alice 2"),
    ("A became leader in term 2", "A 2"),
    ("127.0.0.1:8001 became leader in term 2", "127.0.0.1:8001 2"),
    ("2026-01-02T12:00:00Z  INFO raft{id=1}: became leader term=2", "1 2"),
    ("2026-01-02 12:00:00 [node-1] INFO Raft - became leader of term 2", "node-1 2"),
    ("Became leader for term 2", "raft 2"),
    ("S1: Candidate -> Leader (term 2)", "S1 2"),
    ("S1 changes from CANDIDATE to LEADER, term 2", "S1 2"),
    ("S1 won election for term 2", "S1 2"),
    ("S1 transitioning to leader in epoch 2", "S1 2"),
    ("S1 is now PRIMARY in term 2", "S1 2"),
    ("\u{1b}[32mINFO\u{1b}[0m S1 became leader in term 2", "S1 2"),
    ("I20260102 12:00:00.320000 4711 raft.cc:30] S1 became leader in term 2", "S1 2"),
    (
        r#"{"log":"S1 became leader in term 2\n","stream":"stderr","time":"2026-01-02T12:00:00Z"}"#,
        "S1 2",
    ),
    (r#"{"MESSAGE":"became leader in term 2","_HOSTNAME":"n1","PRIORITY":"6"}"#, "n1 2"),
    (
        r#"{"Time":"2026-01-02T12:00:00Z","Action":"output","Output":"S1 became leader in term 2\n"}"#,
        "S1 2",
    ),
    ("time,node,role,term\n1767355200,S1,leader,2", "S1 2"),
    ("\"2026-01-02T12:00:00Z\",\"S1 became leader in term 2\"", "S1 2"),
    ("{\n  \"t\": 1,\n  \"node\": 1,\n  \"role\": \"leader\",\n  \"term\": 2\n}", "1 2"),
    (
        r#"{"t":0,"node":1,"role":"candidate","term":2}{"t":1,"node":1,"role":"leader","term":2}"#,
        "1 2",
    ),
];

/// Fails with all texts that are read wrongly, each with what was read.
fn expect<'a>(texts: impl Iterator<Item = (&'a str, String, String)>) {
    let wrong = texts.filter(|(_, found, expected)| found != expected);
    let wrong: Vec<String> = wrong
        .map(|(text, found, expected)| format!("{text}\n  found {found}\n  expected {expected}"))
        .collect();
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
fn a_healthy_cluster_is_never_accused() {
    expect(HEALTHY.into_iter().map(|(text, expected)| {
        (text, format!("{:?} {:?}", leaders(text), broken(text)), format!("{expected:?} []"))
    }));
}

#[test]
fn a_leader_is_seen_in_many_words() {
    expect(LEADERS.into_iter().map(|(text, expected)| {
        (text, format!("{:?} {:?}", leaders(text), broken(text)), format!("{:?} []", [[expected]]))
    }));
}

#[test]
fn two_leaders_of_a_term_are_seen_in_many_words() {
    let named = LEADERS.into_iter().filter(|(text, _)| text.contains("S1 "));
    let both: Vec<String> =
        named.map(|(text, _)| format!("{text}\n{}", text.replace("S1 ", "S2 "))).collect();
    expect(
        both.iter().map(|text| {
            (text.as_str(), format!("{:?}", broken(text)), "[ElectionSafety]".to_owned())
        }),
    );
}

/// True if the line parts tests. Without it two clusters look like one.
fn is_heading(line: &str) -> bool {
    ["===", "---", "Test"].iter().any(|begin| line.starts_with(begin))
}

/// A healthy cluster stays healthy whichever lines are missing, however its servers are called, and whenever
/// it ran.
#[test]
#[ignore = "slow"]
fn no_part_of_a_healthy_log_is_accused() {
    let mut seed = 5_u64;
    let mut random = |below: u64| {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (seed >> 33) % below
    };
    let names = ["S", "n", "node-", "Peer", "10.0.0.", "host"];
    let texts = HEALTHY.iter().map(|(text, _)| *text).chain(LEADERS.iter().map(|(text, _)| *text));
    for text in texts {
        for _ in 0..test_scale::count(100) {
            let (name, turn) = (names[random(6) as usize], random(3));
            let lines = text.split_inclusive('\n').filter(|line| is_heading(line) || 0 < random(2));
            let mut part: String = lines.collect();
            for server in 1..=3 {
                let new = format!("{name}{}", (server + turn) % 3 + 4);
                part = part.replace(&format!("S{server}"), &new);
            }
            let part = part.replace("12:00:0", &format!("1{}:00:0", random(10)));
            assert_eq!(broken(&part), [], "{part}");
        }
    }
}

/// Lines of many programs, cut and joined anywhere.
#[test]
#[ignore = "slow"]
fn no_print_makes_it_panic() {
    let texts = HEALTHY.iter().map(|(text, _)| *text).chain(LEADERS.iter().map(|(text, _)| *text));
    let texts: Vec<Vec<char>> = texts.map(|text| text.chars().collect()).collect();
    let mut seed = 11_u64;
    let mut random = |below: usize| {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (seed >> 33) as usize % below
    };
    for _ in 0..test_scale::count(5_000) {
        let mut text = String::new();
        for _ in 0..=random(6) {
            let whole = &texts[random(texts.len())];
            let from = random(whole.len());
            let to = (from + random(120)).min(whole.len());
            text.extend(&whole[from..to]);
            text += ["", "\n", " ", "\n  ", "{", "|", "é"][random(7)];
        }
        for trace in read(&text) {
            let counts = trace.counts();
            let left_out: usize = trace.skipped_lines().iter().map(|it| it.count).sum();
            assert_eq!(counts.read + left_out, counts.lines, "{text}");
        }
    }
}
