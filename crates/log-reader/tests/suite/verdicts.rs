//! A violation needs stated values, certain servers and a single run. Anything weaker is a warning.

use log_reader::{Assumption, Log, Options, OutageStart, Pattern, Status, Trace};

/// Describes each cluster: its violations with their lines, and its warnings with their assumptions.
fn verdicts(files: &[(&str, &str)], assumed: &[Assumption]) -> Vec<String> {
    let paths: Vec<&str> = files.iter().map(|(path, _)| *path).collect();
    let mut log = Log::new(&paths, Options { assumed: assumed.into(), ..Options::default() });
    files.iter().enumerate().for_each(|(input, (_, text))| log.push(input, text));
    let describe = |trace: &Trace| {
        let line = |record| trace.origin(trace.state_at_record(record).expect("a record").line).1;
        let all = trace.violations_and_warnings().iter().map(|it| {
            let lines: Vec<u32> = it.violation.evidence.iter().map(|it| line(it.record)).collect();
            let assumes: String =
                it.assumptions.iter().map(|it| format!(" if {}", it.id())).collect();
            format!("{} {lines:?}{assumes}", it.violation.violation.property.id())
        });
        all.collect::<Vec<_>>().join(", ")
    };
    log.clusters().iter().map(|trace| describe(trace)).collect()
}

/// Logs of one file, with the verdict on each of their clusters.
const CASES: &[(&str, &[&str])] = &[
    // Values.
    (
        "{'node':1,'start':true}\n{'node':1,'role':'follower','term':1,'commit':2}\n{'node':1,'term':1,'commit':0}\n",
        &["commit-never-falls [2, 3] if no-restart"],
    ),
    (
        "S1 became candidate in term 4\nS1 became leader\nS2 became leader in term 4\n",
        &["election-safety [1, 2, 3] if unchanged"],
    ),
    ("S1 became follower in term 5\nS1 became follower in term 3\n", &["term-never-falls [1, 2]"]),
    (
        "S1 became follower in term 5\nS1 voted for S2 in term 3\n",
        &["term-never-falls [1, 2] if own-term"],
    ),
    ("S1 became follower in term 5\nS1 requests votes in term 3\n", &[""]),
    (
        "S1 became follower in term 5\nS1 became follower in term 0\nS1 became follower in term 5\n",
        &[""],
    ),
    (
        "t=100 node=1 term=3 commit=9\nt=9000 node=1 term=3 commit=4\n",
        &["commit-never-falls [1, 2] if no-restart"],
    ),
    (
        "{'t':1,'node':1,'term':1,'log':[1]}\n{'t':2,'node':2,'term':2,'log':[1,2],'commit':2}\n{'t':3,'node':1,'term':3,'role':'leader'}\n",
        &["leader-completeness [1, 2, 3] if unchanged"],
    ),
    (
        "{'t':1,'node':1,'term':1,'log':[1]}\n{'t':2,'node':2,'term':2,'log':[1,2],'commit':2}\nnode 1 became leader in term 3\n",
        &[""],
    ),
    (
        "08:00:01 node=2 role=leader term=1 log=[{\"term\":1}]\n08:00:05 node=3 role=leader term=2 log=[{\"term\":1}]\n",
        &[""],
    ),
    (
        "S0 became candidate in term 1\nS2 became leader in term 3\nS1 thinks 2 is leader in term 3\n",
        &[""],
    ),
    (
        "S0 became candidate in term 1\nS2 became leader in term 3\nS1 believes bob is leader in term 3\n",
        &[""],
    ),
    (
        "S0 became candidate in term 1\nS2 became leader in term 3\nS1 thinks it is leader in term 3\n",
        &["election-safety [2, 3] if wording"],
    ),
    (
        "S0 became candidate in term 1\nS2 became leader in term 3\nS1 in term 3 is leader\n",
        &["election-safety [2, 3]"],
    ),
    ("S2 requesting votes to become leader in term 4\nS3 became leader in term 4\n", &[""]),
    ("S2 needs 1 more vote to win the election in term 4\nS3 became leader in term 4\n", &[""]),
    (
        "S2 became leader in term 4\nS1 learned 2 became leader in term 4\n",
        &["election-safety [1, 2] if wording"],
    ),
    (
        "S2 became leader in term 4\nS1 almost became leader in term 4\n",
        &["election-safety [1, 2] if wording"],
    ),
    (
        "S2 became leader in term 4\nS1 got 3 votes and has become leader in term 4\n",
        &["election-safety [1, 2]"],
    ),
    (
        "[S1] voted for S2 in term 4\n[S1] cast vote for S3 in term 4\n",
        &["one-vote-per-term [1, 2]"],
    ),
    (
        "S1 [term: 4, index: 9, log_term: 3, voted_for: 0] voted for S2 in term 4\nS1 voted for S3 in term 4\n",
        &[""],
    ),
    ("[0.155] Node 0: became leader for term 1\n[0.156] Node 0: I am leader for term 1\n", &[""]),
    ("[0:01.5] Node 0: became leader for term 1\n[0:01.6] Node 0: I am leader for term 1\n", &[""]),
    ("S0 voted for S1 in term 2\nS0 not voting for S2 in term 2\n", &[""]),
    ("S0 voted for S1 in term 2\nS0 voting for S2 in term 2\n", &["one-vote-per-term [1, 2]"]),
    ("S1 became leader at term 2\nS2 never became leader at term 2\n", &[""]),
    ("S1 is leader: false, term 3\nS2 became leader in term 3\n", &[""]),
    (
        "S1 became leader in term 1\nS2 became candidate in term 12\nS2 became leader in term 1",
        &[""],
    ),
    ("S1 became leader in term 61\nS1 became leader in term 6\n", &[""]),
    ("S1 became leader in term 61\nS1 became leader in term 7\n", &["term-never-falls [1, 2]"]),
    (
        "t=1 node=1 role=leader term=5\nt=2 node=1 start=true role=follower term=3\n",
        &["term-never-falls [1, 2]"],
    ),
    ("t=1 node=1 role=follower term=5\nt=2 node=1 start=true role=follower term=4\n", &[""]),
    (
        "t=1 node=1 term=2 vote=2\nt=3 node=1 start=true term=2\nt=4 node=1 vote=3\n",
        &["one-vote-per-term [1, 2, 3]"],
    ),
    (
        "S1 became leader in term 3, 2 peers reachable\nS2 became leader in term 3, 2 peers reachable\n",
        &["election-safety [1, 2]"],
    ),
    // Servers.
    ("box 1 became leader, term:6\nbox 3 became leader, term:6\n", &["election-safety [1, 2]"]),
    (
        "alice became leader in term 4\nbob became leader in term 4\n",
        &["election-safety [1, 2] if names"],
    ),
    (
        "became follower in term 7\nbecame follower in term 5\n",
        &["term-never-falls [1, 2] if server-per-file"],
    ),
    (
        "12:00:01 aaaa00000000aaaa became leader at term 5\n12:00:02 box_1 became leader\n12:00:03 lease-7 became leader in term 5\n",
        &[""],
    ),
    // Runs.
    (
        "12:00:01 S1 became leader in term 1\n12:00:02 S2 became leader in term 1\n",
        &["election-safety [1, 2]"],
    ),
    (
        "12:00:01 S1 became leader in term 1\n12:30:00 S2 became leader in term 1\n",
        &["election-safety [1, 2] if one-run"],
    ),
    (
        "12:00:01 S1 became leader in term 8\n12:30:00 S2 became leader in term 8\n",
        &["election-safety [1, 2]"],
    ),
    (
        "S1 became leader in term 1\nS2 became leader in term 2\nS1 became follower in term 2\nS2 became leader in term 1\nS1 became follower in term 1\n",
        &["", ""],
    ),
    (
        "S1 became leader in term 3\nS2 became follower in term 3\nS2 became candidate in term 1\nS1 became leader in term 4\n",
        &["term-never-falls [2, 3]"],
    ),
    (
        "12:00:01 aaaa00000000aaaa became candidate at term 2\n12:00:01 aaaa00000000aaaa became leader at term 2\n\
         12:00:02 bbbb00000000bbbb became candidate at term 2\n12:00:02 bbbb00000000bbbb became leader at term 2\n",
        &["election-safety [2, 4] if one-run"],
    ),
    (
        "=== RUN TestA\nS1 became leader in term 1\n=== RUN TestB\nS1 became leader in term 1\nS2 became leader in term 1\n",
        &["", "election-safety [4, 5]"],
    ),
    (
        "=== RUN TestA\nS1 became leader in term 1\n=== RUN TestB\nS1 is leader in term 1\nS2 became leader in term 1\nS3 became follower in term 1\n",
        &["", "election-safety [4, 5] if one-run"],
    ),
    // Order.
    (
        "12:00:30 S1 became leader in term 7\n12:00:31 S1 became follower in term 8\n12:00:01 S1 became follower in term 4\n12:00:02 S1 became follower in term 5\n",
        &[""],
    ),
];

#[test]
fn only_what_the_lines_prove_is_a_violation() {
    let wrong =
        CASES.iter().map(|(text, expected)| (text, verdicts(&[("raft.log", text)], &[]), expected));
    let wrong: Vec<String> = wrong
        .filter(|(_, found, expected)| found != *expected)
        .map(|(text, found, _)| format!("{text}{found:?}"))
        .collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

#[test]
fn every_warning_becomes_a_violation_when_its_assumption_is_confirmed() {
    for assumption in Assumption::ALL {
        let suffix = format!(" if {}", assumption.id());
        let cases = CASES.iter().filter(|(_, expected)| expected.concat().ends_with(&suffix));
        assert!(0 < cases.clone().count(), "no case needs {assumption:?}");
        for (text, expected) in cases {
            assert_eq!(
                verdicts(&[("raft.log", text)], &[assumption]).concat(),
                expected.concat().replace(&suffix, "")
            );
        }
    }
}

#[test]
fn files_are_servers_or_runs_as_their_lines_show() {
    let wins = "12:00:01 became leader in term 3\n";
    assert_eq!(
        verdicts(&[("a/raft.log", wins), ("b/raft.log", wins)], &[]),
        ["election-safety [1, 1] if wording"]
    );
    let one = "100000 S1 became leader in term 1\n100005 S2 became follower in term 1\n";
    let other = "100001 S2 became leader in term 1\n100004 S1 became follower in term 1\n";
    assert_eq!(verdicts(&[("first.log", one), ("second.log", other)], &[]), ["", ""]);
    let together = verdicts(&[("first.log", one), ("second.log", other)], &[Assumption::OneRun]);
    assert_eq!(together, ["election-safety [1, 1]"]);
}

#[test]
fn an_isolated_follower_is_no_outage_of_the_cluster() {
    let line =
        |second: u32, text: &str| format!("2026-01-02 12:00:{second:02}.000 I | raft: {text}\n");
    let (a, b) = ("aaaa00000000aaaa", "bbbb00000000bbbb");
    let leader = line(1, &format!("{a} became leader at term 5"));
    let follower = line(1, &format!("raft.node: {b} elected leader {a} at term 5"))
        + &line(9, &format!("{b} became pre-candidate at term 5"));
    let status = |leader: &str, follower: &str| {
        let mut log = Log::new(&["a.log", "b.log"], Options::default());
        log.push(0, leader);
        log.push(1, follower);
        log.clusters()[0].status()
    };
    assert_eq!(status(&leader, &follower), Status::NoLeader, "the leader may have crashed");
    let alive = leader.clone() + &line(14, &format!("health check for peer {b} could not connect"));
    assert_eq!(status(&alive, &follower), Status::Leader(0));
    let returned = follower + &line(12, &format!("{b} became follower at term 5"));
    assert_eq!(status(&leader, &returned), Status::Unknown);
    assert_eq!(
        status(
            &leader,
            &(returned + &line(12, &format!("raft.node: {b} elected leader {a} at term 5")))
        ),
        Status::Leader(0)
    );
}

#[test]
fn a_pattern_is_suggested_only_if_it_yields_servers_and_terms() {
    let suggested = |text: &str| {
        Trace::read(text.to_owned(), &[], None).suggested_pattern().map(|(_, pattern)| pattern)
    };
    let text = "10:00:01 unit 1 crowned LEADER, round 4\n10:00:02 unit 2 crowned LEADER, round 5\n";
    let pattern = suggested(text).expect("a line");
    let trace = Trace::read(text.to_owned(), &[Pattern::read(&pattern).expect("a pattern")], None);
    let leaders: Vec<_> =
        trace.leaders().iter().map(|it| (it.server.as_str(), it.term.map(|it| it.0))).collect();
    assert_eq!(leaders, [("1", Some(4)), ("2", Some(5))], "{pattern}");
    let requests: String =
        (100..200).map(|it| format!("request {it} forwarded: leader, round 4\n")).collect();
    for text in [
        "Test (3B): a follower comes back ...\n",
        "[ 65 ] Election timeout, initiate leader election\n",
        &requests,
    ] {
        assert_eq!(suggested(text).unwrap_or_default(), "", "{text}");
    }
}

#[test]
fn a_role_that_a_pattern_implies_has_no_place_in_its_line() {
    let pattern =
        Pattern::read("unit {server} rules round {term}{role=leader}").expect("a pattern");
    let trace = Trace::read("unit 1 rules round 4\n".to_owned(), &[pattern], None);
    assert_eq!(trace.field_range(0, log_reader::Field::Role), None);
}

#[test]
fn a_leader_whose_lines_are_not_understood_is_not_reported_as_missing() {
    let status = |text: &str| Trace::read(text.to_owned(), &[], None).status();
    assert_eq!(status("S1 became candidate in term 1\nS1 rules now\n"), Status::Unknown);
    assert_eq!(
        status("S1 became leader in term 1\nS2 became candidate in term 2\n"),
        Status::NoLeader
    );
}

#[test]
fn an_outage_lists_neither_earlier_elections_nor_the_connections_of_a_stopped_server() {
    let text = "12:00:01 a1 became leader at term 2\n\
        12:00:01 b2 [logterm: 1, index: 3] sent MsgVote request to c3 at term 2\n\
        12:00:09 a1 stepped down to follower since quorum is not active\n";
    let findings = |text: &str| -> Vec<&str> {
        let trace = Trace::read(text.to_owned(), &[], None);
        trace
            .outages()
            .last()
            .expect("an outage")
            .findings
            .iter()
            .map(|it| it.symptom.id())
            .collect()
    };
    assert_eq!(findings(text), ["lost-quorum"]);
    let text = "12:00:01 a1 became leader at term 2\n\
        12:00:05 pkg/osutil: received terminated signal, shutting down...\n12:00:06 peer b2 became inactive\n";
    assert_eq!(findings(text), ["stop"]);
}

#[test]
fn a_server_that_follows_again_may_have_a_leader() {
    let lost = "12:00:01 a1 became leader at term 5\n\
        12:00:10 a1 stepped down to follower since quorum is not active\n";
    let status = |rest: &str| Trace::read(format!("{lost}{rest}"), &[], None).status();
    assert_eq!(status("12:00:11 a1 became follower at term 5\n"), Status::NoLeader);
    assert_eq!(status("12:00:12 a1 became follower at term 6\n"), Status::Unknown);
    let state = "12:00:12 a1 became candidate at term 6\n";
    assert_eq!(status(state), Status::NoLeader);
    assert_eq!(status(&format!("{state}12:00:13 a1 became follower at term 6\n")), Status::Unknown);
}

#[test]
fn a_leader_that_its_followers_know_by_another_name_can_step_down() {
    let text = "t=1 node=a role=leader term=5\n\
        t=2 node=b role=follower term=5 leader=10.0.0.1:7000\n\
        t=3 node=a role=follower term=5\n";
    assert_eq!(Trace::read(text.to_owned(), &[], None).status(), Status::Unknown);
}

#[test]
fn confirming_one_assumption_leaves_the_others() {
    let text = "S1 voted for S2 in term 9\nS2 became leader in term 9\nS1 became follower in term 0\n\
        S1 became follower in term 7\nS2 became leader in term 10\n";
    assert_eq!(
        verdicts(&[("raft.log", text)], &[Assumption::OwnTerm]),
        ["term-never-falls [1, 4] if one-run"]
    );
}

#[test]
fn a_prefix_pattern_does_not_identify_a_product() {
    let text = "<a> n1 became candidate at term 3\n<a> n1 is now the leader\n";
    let leaders =
        |patterns: &[Pattern]| Trace::read(text.to_owned(), patterns, None).leaders().len();
    assert_eq!(leaders(&[]), 1);
    assert_eq!(leaders(&[Pattern::read("around: <{group}>").expect("a pattern")]), 1);
}

#[test]
fn many_earlier_symptoms_do_not_hide_the_cause_of_an_outage() {
    let noise: String = (0..200)
        .map(|peer| format!("12:00:02 peer {peer:04}00000000beef became inactive\n"))
        .collect();
    let text = format!(
        "12:00:01 a1 became leader at term 2\n{noise}12:05:00 a1 stepped down to follower since quorum is not active\n"
    );
    let trace = Trace::read(text, &[], None);
    let findings = &trace.outages().last().expect("an outage").findings;
    assert!(findings.iter().any(|it| it.symptom.id() == "lost-quorum"), "{findings:?}");
}

#[test]
fn a_leader_without_a_term_that_is_named_again_may_have_returned() {
    let lost = "t=1s node=a role=leader\nt=2s node=b role=follower leader=a\n\
        t=10s node=a role=follower\nt=11s node=a role=candidate\n";
    let status = |rest: &str| Trace::read(format!("{lost}{rest}"), &[], None).status();
    assert_eq!(status(""), Status::NoLeader);
    assert_eq!(status("t=20s node=b role=follower leader=a\n"), Status::Unknown);
    assert_eq!(
        status("t=20s node=b role=follower leader=a\nt=21s node=a role=candidate\n"),
        Status::NoLeader
    );
}

#[test]
fn splitting_files_into_runs_loses_no_line() {
    let texts = [
        "100000 S1 became leader in term 1\n100005 S2 became follower in term 1\n",
        "100001 S2 became leader in term 1\n100004 S1 became follower in term 1\n",
        "100002 S3 voted for S1 in term 4\n100003 S3 voted for S2 in term 4\n",
    ];
    let all = verdicts(&[("a.log", texts[0]), ("b.log", texts[1]), ("c.log", texts[2])], &[]);
    assert!(all.concat().starts_with("one-vote-per-term [1, 2]"), "{all:?}");
}

/// The leaders of the first cluster, and true if a server is named after its file.
fn leaders(files: &[(&str, &str)]) -> (Vec<String>, bool) {
    let paths: Vec<&str> = files.iter().map(|(path, _)| *path).collect();
    let mut log = Log::new(&paths, Options::default());
    files.iter().enumerate().for_each(|(input, (_, text))| log.push(input, text));
    let trace = &log.clusters()[0];
    (trace.leaders().iter().map(|it| it.server.clone()).collect(), trace.names_servers_by_file())
}

#[test]
fn a_module_or_the_first_word_of_a_sentence_is_no_leader() {
    for module in ["raft::raft", "my_app::consensus", "org.example.Raft"] {
        let text = format!(
            "[2026-01-02T03:04:05Z INFO  {module}] became leader at term 1, raft_id: 77, term: 1\n"
        );
        assert_eq!(leaders(&[("a.log", &text)]).0, ["77"], "{module}");
    }
    let text = "[2026-01-02T03:04:05Z INFO  app::raft] became leader at term 1\n";
    assert_eq!(leaders(&[("n1.log", text)]).0, ["n1"]);
    for word in ["Majority", "Plurality"] {
        let won = format!("{word} reached majority in the election\n");
        let files = [("n1.log", "starting\n"), ("n2.log", won.as_str()), ("n3.log", "starting\n")];
        assert_eq!(leaders(&files).0, ["n2"], "{word}");
    }
}

#[test]
fn a_file_that_is_named_after_its_server_is_no_guess() {
    let a = "S1 became candidate in term 1\nbecame leader in term 1\n";
    let b = "S2 became follower in term 1\n";
    assert_eq!(leaders(&[("S1.log", a), ("S2.log", b)]), (vec!["S1".into()], false));
    assert!(leaders(&[("S1.log", "became leader in term 1\n"), ("S2.log", b)]).1);
}

#[test]
fn a_port_in_the_lines_and_a_number_in_the_file_name_are_one_server() {
    let files = [
        ("node1.log", "Node 5001 became leader in term 3\n"),
        ("node2.log", "Node 5002 became leader in term 3\n"),
    ];
    assert_eq!(verdicts(&files, &[]), ["election-safety [1, 1]"]);
}

#[test]
fn a_line_that_names_the_next_leader_starts_no_outage() {
    let text =
        "t=1 node=b role=follower term=1 leader=a\nt=2 node=b role=follower term=2 leader=a\n";
    assert_eq!(Trace::read(text.to_owned(), &[], None).outages(), []);
}

fn merged(texts: &[&str]) -> Trace {
    let mut log =
        Log::new(&["a.log", "b.log", "c.log", "d.log"][..texts.len().max(2)], Options::default());
    texts.iter().enumerate().for_each(|(input, text)| log.push(input, text));
    Trace::clone(&log.clusters()[0])
}

#[test]
fn a_timestamp_without_a_date_follows_a_dated_one_across_midnight_and_new_year() {
    for (dated, short) in [("2026-03-01", "00:00:20"), ("2026-12-31", "Jan  1 00:00:20")] {
        let first = format!("{dated} 23:59:01 S1 became leader in term 5\n");
        let trace = merged(&[&first, &format!("{short} S2 became leader in term 6\n")]);
        assert_eq!((trace.end().0, trace.is_date_guessed()), (79_000_000, true), "{short}");
        assert_eq!(trace.leaders()[1].server, "S2");
    }
}

#[test]
fn the_start_of_an_outage_does_not_depend_on_the_order_of_the_files() {
    let old = "12:00:01 S1 became leader in term 5\n12:00:11 S1 became follower in term 6\n\
        12:00:11 S1 voted for S2 in term 6\n";
    let new = "12:00:10 S2 became candidate in term 6\n12:00:11 S2 became leader in term 6\n";
    for texts in [[old, new], [new, old]] {
        assert_eq!(merged(&texts).outages()[0].start_event, OutageStart::Election);
    }
}

#[test]
fn candidates_that_do_not_hear_each_other_say_nothing_about_clocks() {
    let lines = |server: u32| -> String {
        (3..9)
            .map(|term| {
                format!("12:00:{} S{server} became candidate in term {term}\n", 10 * server + term)
            })
            .collect()
    };
    assert_eq!(merged(&[&lines(1), &lines(2)]).clock_offsets(), []);
}

#[test]
fn a_file_without_dates_may_start_after_midnight() {
    let early = "23:59:50 S1 became leader in term 5\n";
    let late = "00:00:20 S2 became leader in term 6\n";
    for texts in [[early, late], [late, early]] {
        let trace = merged(&texts);
        assert_eq!((trace.leaders()[1].server.as_str(), trace.end().0), ("S2", 30_000_000));
    }
}

#[test]
fn a_silent_follower_may_have_had_a_leader() {
    let has_gap = |time: &str| {
        let text = format!(
            "12:00:00 S1 became leader in term 3\n12:00:01 S1 became follower in term 4\n{time} S1 became leader in term 5\n"
        );
        merged(&[&text]).outages()[0].has_gap
    };
    assert_eq!((has_gap("12:00:04"), has_gap("12:30:00")), (false, true));
}

#[test]
fn one_candidate_among_silent_servers_does_not_prove_an_outage() {
    let text = "12:00:00 S1 became leader in term 3\n12:00:00 S3 became follower in term 3\n\
        12:00:09 S2 became candidate in term 4\n";
    assert_eq!(merged(&[text]).status(), Status::Unknown);
    assert_eq!(
        merged(&[text, "12:00:10 S3 became candidate in term 4\n"]).status(),
        Status::NoLeader
    );
}

#[test]
fn the_duration_of_a_failure_is_not_its_timestamp() {
    let text = "2026-03-04T10:00:00Z [INFO]  raft: entering leader state: leader=\"Node at 10.0.0.1:8300 [Leader]\"\n\
        2026-03-04T10:01:00Z [WARN]  raft: failed to contact: server-id=node2 time=500ms\n\
        2026-03-04T10:01:00Z [WARN]  raft: failed to contact quorum of nodes, stepping down\n";
    let trace = merged(&[text]);
    let first = &trace.outages()[0].findings[0];
    assert_eq!((first.peer.as_deref(), first.quote.time.0), (Some("node2"), 60_000_000));
}

#[test]
fn a_stale_leader_that_steps_down_starts_no_outage() {
    let text = "10:00:01 [S2] became leader in term 4\n10:00:02 [S1] term=3 state=Leader sending heartbeats\n\
        10:00:03 [S1] became follower in term 4\n";
    assert_eq!(merged(&[text]).outages(), []);
}

#[test]
fn a_server_that_still_has_its_leader_casts_doubt_on_an_outage() {
    let leader =
        "12:00:00 a1 became leader at term 3\n12:00:09 b2 became pre-candidate at term 3\n";
    let refusal = "12:00:10 c3 [logterm: 3, index: 9, vote: a1] ignored MsgPreVote from b2 [logterm: 3, index: 9] at term 3: lease is not expired\n";
    assert_eq!(merged(&[leader]).status(), Status::NoLeader);
    assert_eq!(merged(&[leader, refusal]).status(), Status::Unknown);
}

#[test]
fn an_election_for_a_later_term_ends_the_certainty_about_the_leader() {
    let status = |term: u32| {
        merged(&[&format!("S0 became leader in term 1\nS1 starting election for term {term}\n")])
            .status()
    };
    assert_eq!((status(1), status(2)), (Status::Leader(0), Status::Unknown));
}

#[test]
fn the_ids_of_a_product_need_not_match_the_numbers_of_its_files() {
    let line = |id: u8| format!("12:00:01 INFO became leader at term 7, term: 7, raft_id: {id}\n");
    let files = [("n1.log", line(21)), ("n2.log", line(22))];
    let files = files.each_ref().map(|(path, text)| (*path, text.as_str()));
    assert_eq!(verdicts(&files, &[]), ["election-safety [1, 1]"]);
}

#[test]
fn a_whole_second_is_a_timestamp_like_any_other() {
    let trace =
        merged(&["[0.50] S1 became candidate in term 1\n[1.00] S1 became leader in term 1\n"]);
    assert_eq!(trace.counts().without_time, 0);
}

#[test]
fn a_leader_that_crashed_is_not_the_last_known_leader() {
    let status = |line: &str| {
        let log = format!("S1 became leader in term 2\nS2 became follower in term 2\n{line}\n");
        let trace = Trace::read(log, &[], None);
        (trace.status(), trace.servers().len())
    };
    for line in
        ["S1 crashed", "INFO node S1 was killed", "[test] killing S1", "leader S1 has died."]
    {
        assert_eq!(status(line), (Status::Unknown, 2), "{line}");
    }
    for line in [
        "S2 crashed",
        "S1 stopped its timer",
        "the timer of S1 stopped",
        "S1 has not crashed",
        "not killing S1",
        "S2 thinks S1 crashed",
        "S1: S2 crashed",
        "db7 crashed",
    ] {
        assert_eq!(status(line), (Status::Leader(0), 2), "{line}");
    }
}

#[test]
fn an_outage_counts_only_the_refusals_of_the_thirty_seconds_before_it() {
    let refusal = |time: &str| {
        format!(
            "{time} c3 [logterm: 3, index: 9, vote: a1] ignored MsgPreVote from b2 [logterm: 3, index: 9] at term 3: lease is not expired\n"
        )
    };
    let leader = "12:00:00 a1 became leader at term 3\n12:01:50 a1 stepped down to follower since quorum is not active\n";
    // With a candidate, the refusals are part of a period in which only that server had no leader.
    let candidate = "12:00:09 b2 became pre-candidate at term 3\n";
    let busy = "12:00:08 a1 became leader at term 3\n12:00:15 a1 [term 3] starts to transfer leadership to c3\n";
    for others in [&[][..], &[candidate, busy]] {
        for (times, expected) in [
            (&["12:00:10", "12:00:20"][..], None),
            (&["12:00:10", "12:00:35", "12:01:00", "12:01:25", "12:01:45"], Some((2, 85))),
        ] {
            let refusals: String = times.iter().map(|it| refusal(it)).collect();
            let trace = merged(&[&[leader, &refusals], others].concat());
            let findings = &trace.outages().last().expect("an outage").findings;
            let found = findings.iter().find(|it| it.symptom.id() == "rejected-leader");
            assert_eq!(found.map(|it| (it.count, it.quote.time.0 / 1_000_000)), expected);
        }
    }
}

#[test]
fn a_consul_leader_that_restarts_has_not_stepped_down() {
    let line = |time: u8, text: &str| format!("2026-01-05T10:00:{time}.000Z [INFO]  {text}\n");
    let node = |role: &str| {
        let field = role.to_lowercase();
        format!(
            "agent.server.raft: entering {field} state: {field}=\"Node at 10.0.0.1:8300 [{role}]\""
        )
    };
    for between in [
        "agent.server.raft: initial configuration: index=1 servers=\"[{Suffrage:Voter ID:a Address:10.0.0.1:8300}]\"",
        "agent.server: shutting down server",
    ] {
        let log = line(10, &node("Leader")) + &line(20, between) + &line(21, &node("Follower"));
        assert_eq!(
            merged(&[&log]).outages().last().expect("an outage").start_event,
            OutageStart::Stopped
        );
    }
}

#[test]
fn a_failed_pre_vote_is_not_the_start_of_a_later_outage() {
    let line = |time: &str, text: &str| format!("2026-01-05T10:{time}Z [INFO]  raft: {text}\n");
    let node = |number: u8, role: &str| {
        let field = role.to_lowercase();
        format!("entering {field} state: {field}=\"Node at 10.0.0.{number}:8300 [{role}]\"")
    };
    let campaign = |time| {
        line(time, "heartbeat timeout reached, starting election: last-leader-addr=10.0.0.1:8300")
            + &line(
                time,
                "entering candidate state: node=\"Node at 10.0.0.3:8300 [Candidate]\" term=6",
            )
    };
    let follower = line("00:00.000", &node(3, "Follower"))
        + &campaign("01:00.100")
        + &line("01:00.900", &node(3, "Follower"))
        + &campaign("08:00.000");
    let leader = line("00:05.000", "election won: term=5 tally=2")
        + &line("00:05.000", &node(1, "Leader"))
        + &line(
            "01:00.105",
            "rejecting pre-vote request since we have a leader: from=10.0.0.3:8300",
        );
    for files in [&[follower.as_str()][..], &[&follower, &leader]] {
        let trace = merged(files);
        let (last, earlier) = trace.outages().split_last().expect("an outage");
        assert_eq!(last.start.time.0 / 1_000_000, 480);
        assert!(earlier.iter().all(|it| it.is_partial));
    }
}

#[test]
fn a_leader_that_stays_in_office_was_missed_by_one_server_only() {
    let follower = "12:01:00 b2 became pre-candidate at term 3\n12:01:01 raft.node: b2 elected leader a1 at term 3\n";
    let trace = merged(&["12:00:00 a1 became leader at term 3\n", follower]);
    assert!(trace.outages().last().is_some_and(|it| it.is_partial && it.end.is_some()));
}

/// Three servers that start with these lines, and an election in term 1.
fn first_election(second: u8, start: &str, leader: u8) -> String {
    let line = |second: u8, text: &str| format!("2031-07-07 15:00:{second:02},100 {text}\n");
    let starts: String =
        (0..3).map(|it| line(second, &start.replace('#', &it.to_string()))).collect();
    starts
        + &line(second + 2, &format!("[INFO] Node-{leader}: Starting election for term 1"))
        + &line(second + 2, &format!("[INFO] Node-2: Voted for Node-{leader} in term 1"))
        + &line(second + 2, &format!("[INFO] Node-{leader}: Became the leader for term 1"))
}

#[test]
fn a_cluster_that_is_started_again_in_its_first_term_is_another_run() {
    for start in [
        "[INFO] Node-#: Server started as Follower",
        "[INFO] Node-#: initialized as follower in term 0",
        "[INFO] Starting Node-# on port 800#",
        "[INFO] Node-#: listening on 127.0.0.1:800#",
    ] {
        for leader in [0, 1] {
            let log = first_election(0, start, 0) + &first_election(3, start, leader);
            assert_eq!(verdicts(&[("a.log", &log)], &[]), ["", ""], "{log}");
            let as_one = verdicts(&[("a.log", &log)], &[Assumption::OneRun]).concat();
            assert!(leader == 0 || as_one.contains("election-safety"), "{log}");
        }
    }
}

#[test]
fn a_second_leader_is_a_violation_unless_most_servers_may_have_restarted() {
    for (between, expected) in [
        ("[INFO] Node-#: started heartbeat timer", ""),
        ("[INFO] Node-#: cache initialized", ""),
        ("[INFO] Node-2: Server started as Follower", ""),
        ("[INFO] Node-#: became follower", " if one-run"),
    ] {
        let log = first_election(0, "[INFO] Node-#: Server started as Follower", 0)
            + &first_election(9, between, 1);
        let all = verdicts(&[("a.log", &log)], &[]);
        let last = all.concat().rsplit_once("election-safety").map(|it| it.1.to_owned());
        assert!(
            all.len() == 1 && last.is_some_and(|it| it.ends_with(&format!("]{expected}"))),
            "{between}: {all:?}"
        );
    }
}

#[test]
fn the_time_of_a_json_line_is_its_field_and_no_word_of_its_message() {
    for message in
        ["election won", "entering leader state", "election won at 09:00:00", "election won 2"]
    {
        let log = format!(
            r#"{{"@level":"info","@message":"{message}","@module":"raft","@timestamp":"2031-05-06T08:10:01.768350Z","term":7}}"#
        );
        let trace = merged(&[&log]);
        let line = trace.state_at_record(1).expect("a record").line;
        assert_eq!(trace.timestamp(line), Some("2031-05-06T08:10:01.768350Z"), "{message}");
    }
}

#[test]
fn a_test_that_runs_twice_in_its_first_term_is_two_clusters() {
    let counted = |leader: u8| {
        let line = |time: u32, node: u8, rest: &str| {
            format!("{{\"t\": {time}, \"node\": {node}, {rest}}}\n")
        };
        let starts = (1..=3).map(|it| line(it.into(), it, r#""role": "follower", "term": 0"#));
        let vote = format!(r#""role": "follower", "term": 1, "vote": {leader}"#);
        let votes = (1..=3).filter(|it| *it != leader).map(|it| line(155, it, &vote));
        let won = line(160, leader, r#""role": "leader", "term": 1"#);
        starts.chain(votes).chain([won]).collect::<String>()
    };
    let by_cargo = |leader: u8| {
        format!(
            "running 1 test\n12:00:0{leader}.100 S{leader} became candidate in term 1\n\
             12:00:0{leader}.120 S{leader} became leader in term 1\ntest elect ... ok\ntest result: ok. 1 passed\n"
        )
    };
    for log in [counted(1) + &counted(2), by_cargo(1) + &by_cargo(2)] {
        assert_eq!(verdicts(&[("a.log", &log)], &[]), ["", ""], "{log}");
    }
}

#[test]
fn a_leader_that_votes_in_its_first_term_again_after_a_break_may_be_in_another_run() {
    let election = |start: u32, leader: u8, voters: &[u8]| {
        let line = |after: u32, text: String| {
            format!("12:00:{:02}.{:03} {text}\n", (start + after) / 1000, (start + after) % 1000)
        };
        let votes = voters.iter().map(|it| line(2, format!("S{it} voted for S{leader} in term 1")));
        line(0, format!("S{leader} became candidate in term 1"))
            + &votes.collect::<String>()
            + &line(5, format!("S{leader} became leader in term 1"))
    };
    for (start, voters, is_certain) in [
        (3_100, &[1, 3][..], false),
        (95, &[1, 3], false),
        (3_100, &[3], true),
        (200, &[1, 3], true),
    ] {
        let log = election(100, 1, &[3, 2][..voters.len()]) + &election(start, 2, voters);
        let all = verdicts(&[("a.log", &log)], &[]).concat();
        assert!(all.contains("election-safety"), "{log}");
        assert!(all.split("], ").all(|it| it.contains("one-run") != is_certain), "{log}{all}");
    }
}
