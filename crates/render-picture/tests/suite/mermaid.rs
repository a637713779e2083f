//! Mermaid diagrams, judged from their text alone.

#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use render_picture::{MermaidError, mermaid, open};
use sim::Time;
use std::collections::BTreeSet;
use view_player::words::Language;

fn diagram(lines: &str, from: u64, until: u64, all: bool) -> Result<String, MermaidError> {
    let text = format!("raft-scenario 1\n{lines}");
    let store = open(text, Some(Time::ms(until)), Language::ENGLISH).unwrap();
    mermaid(&store, Time::ms(from), Time::ms(until), all)
}

/// The first line that contradicts those before it. `is_whole` is true if the diagram starts at time 0.
fn false_line(diagram: &str, is_whole: bool) -> Option<&str> {
    let mut down = BTreeSet::new();
    let mut requests = BTreeSet::new();
    let mut leaders = BTreeSet::new();
    for line in diagram.lines().map(str::trim) {
        let Some((head, label)) = line.split_once(": ") else { continue };
        if head.starts_with("Note") {
            match label.split([' ', ',']).collect::<Vec<_>>()[..] {
                [server, "crashes", ..] => down.insert(server),
                [server, "restarts"] => down.remove(server),
                [server, "is", "leader", "in", "term", term] => leaders.insert((server, term)),
                _ => false,
            };
            continue;
        }

        let (from, to) = (&head[..2], &head[head.len() - 2..]);
        let name = label.split(',').next().unwrap().replace("InstallSnapshot", "AppendEntries");
        let term = label.split("term ").nth(1).unwrap().split(' ').next().unwrap();
        let is_delivered = head.contains("->>");
        let is_unasked = name
            .strip_suffix("Response")
            .is_some_and(|rpc| !requests.contains(&(to, from, format!("{rpc}Request"))));
        let is_unelected =
            is_whole && name == "AppendEntriesRequest" && !leaders.contains(&(from, term));
        let is_from_nobody = down.contains(from) && !label.contains("before the crash");
        if is_unasked || is_unelected || is_from_nobody || is_delivered && down.contains(to) {
            return Some(line);
        }
        if is_delivered {
            requests.insert((from, to, name));
        }
    }
    None
}

#[test]
fn the_judge_finds_each_kind_of_false_line() {
    for text in [
        "S1-xS2: RequestVoteRequest, term 1\nS2->>S1: RequestVoteResponse, granted, term 1",
        "Note over S1,S3: S2 crashes\nS1->>S2: RequestVoteRequest, term 1",
        "Note over S1,S3: S1 crashes\nS1->>S2: RequestVoteRequest, term 1",
        "S1->>S2: AppendEntriesRequest, term 1",
    ] {
        assert_eq!(false_line(text, true), text.lines().last());
    }
}

#[test]
fn a_write_precedes_its_requests_and_each_of_those_has_one_response() {
    let failover = "servers 3\nseed 7\nat 400ms put x 1\nat 600ms crash leader\n";
    let text = diagram(failover, 380, 900, false).unwrap();
    let (before, after) = text.split_once("S1 crashes").unwrap();
    assert!(before.find("put x=1").unwrap() < before.find("->>").unwrap(), "{text}");
    assert_eq!(
        [before.matches("Request").count(), before.matches("Response").count()],
        [2, 2],
        "{text}"
    );
    assert!(after.contains("-xS1") && !after.contains("->>S1"), "{text}");
}

#[test]
fn a_frozen_server_receives_its_messages_when_it_resumes() {
    let run =
        "servers 3\nat 0us timeout S1\nat 200ms pause S2\nat 210ms put x 1\nat 300ms resume S2\n";
    let frozen = diagram(run, 200, 290, false).unwrap();
    assert!(frozen.contains("S1--)S2") && !frozen.contains("->>S2"), "{frozen}");
    let resumed = diagram(run, 200, 400, false).unwrap();
    assert!(resumed.rfind("Note").unwrap() < resumed.find("S1->>S2").unwrap(), "{resumed}");
}

#[test]
fn a_violation_follows_the_election_that_causes_it() {
    let run = "servers 3\nseed 72\nat 500ms crash S3\nat 550ms put stock 15\nat 700ms force-recovery S3 etcd\n";
    let text = diagram(run, 690, 1_400, false).unwrap();
    assert!(
        text.find("S3 is leader").unwrap() < text.find("Leader Completeness").unwrap(),
        "{text}"
    );
}

#[test]
fn a_copy_of_a_message_is_called_a_duplicate() {
    let text = diagram("servers 3\nnetwork twice 100%\nat 0us timeout S1\n", 0, 60, false).unwrap();
    let requests: Vec<_> = text.lines().filter(|it| it.contains("S1->>S2: RequestVote")).collect();
    assert_eq!(
        requests.iter().map(|it| it.ends_with("(duplicate)")).collect::<Vec<_>>(),
        [false, true]
    );
}

#[test]
#[ignore = "slow"]
fn no_diagram_of_a_run_with_random_faults_has_a_false_line() {
    let settings =
        ["", "raft pre-vote on", "raft snapshot-every 2", "network twice 20%", "network loss 20%"];
    let mut with_crashes = 0;
    for seed in 0..150 {
        let setting = settings[seed % settings.len()];
        let writes: String = (3..9).map(|it| format!("at {it}00ms put stock {it}\n")).collect();
        let run = format!(
            "servers 3\nseed {seed}\n{setting}\nat 0us trouble 60ms crashes pauses links messages disks clocks\n{writes}"
        );
        for (from, all) in [(0, false), (0, true), (415, false), (520, true)] {
            let Ok(text) = diagram(&run, from, 1_000, all) else { continue };
            assert_eq!(false_line(&text, from == 0), None, "{run}\n{text}");
            with_crashes += usize::from(text.contains("S1 crashes"));
        }
    }
    assert!(with_crashes > 100, "{with_crashes}");
}

#[test]
fn a_time_range_is_a_sequence_diagram() {
    let store = open("lesson/clean-election", Some(Time::ms(600)), Language::ENGLISH).unwrap();
    let diagram = mermaid(&store, Time::ZERO, Time::ms(400), false).unwrap();
    let lines: Vec<&str> = diagram.lines().collect();
    assert_eq!(lines[0], "sequenceDiagram");
    assert_eq!(lines[1], "    participant S1");
    assert!(lines.iter().any(|line| line.contains("is leader in term 1")), "{diagram}");
    assert!(lines.iter().filter(|line| line.contains("->>")).count() > 8, "{diagram}");
    assert!(!diagram.contains("eartbeat"), "{diagram}");
    let whole = mermaid(&store, Time::ZERO, Time::ms(400), true).unwrap();
    assert!(whole.lines().count() > lines.len());
    assert_eq!(
        mermaid(&store, Time::ZERO, Time::ms(60_000), false),
        Err(MermaidError::NotPlayed { end: Time::ms(600) })
    );
}

#[test]
fn a_diagram_that_nobody_would_read_is_refused() {
    let store = open("#servers=9&seed=3", Some(Time::ms(20_000)), Language::ENGLISH).unwrap();
    let error = mermaid(&store, Time::ZERO, Time::ms(20_000), true).unwrap_err();
    assert!(matches!(error, MermaidError::TooLong { .. }), "{error}");
}

#[test]
fn an_edited_message_is_drawn_as_it_arrived_also_in_the_last_manual_step() {
    let lines = "servers 3\nmanual on\nstep timeout S1\nstep timeout S3\nstep deliver S1->S2\n\
        step deliver S3->S2\nstep edit S2->S3 voteGranted true\nstep deliver S2->S3";
    let text = diagram(lines, 0, 1_000, false).unwrap();
    assert!(text.contains("S2->>S3: RequestVoteResponse, granted, term 1 (edited)"), "{text}");
    assert!(text.contains("voteGranted: false → true") && !text.contains("denied"), "{text}");
}

#[test]
fn a_diagram_of_modified_raft_says_so_and_draws_an_edited_heartbeat() {
    let steps = "servers 3\nmanual on\nstep timeout S1\nstep deliver-all all\nstep deliver-all all\n\
        step deliver-all all\nstep deliver-all all\nstep timeout S1 heartbeat\n";
    let text =
        diagram(&format!("{steps}step edit S1->S2 term 5\nstep deliver S1->S2\n"), 6, 20, false)
            .unwrap();
    assert!(text.contains("Note over S1,S3: modified Raft: 1 edit"), "{text}");
    assert!(
        text.contains("S1->>S2: AppendEntriesRequest") && text.contains("term 5 (edited)"),
        "{text}"
    );
    assert!(!diagram(steps, 0, 20, false).unwrap().contains("modified"));
}

#[test]
fn a_read_has_its_server_and_its_reply() {
    let lines = "servers 3\nat 0ms timeout S1\nat 200ms put x 7\nat 400ms read x local to S2\n";
    let text = diagram(lines, 390, 450, false).unwrap();
    assert!(text.contains("Note over S2: S2 answered “read x local” with 7."), "{text}");
}
