//! Logs as programs write them: what is read of them, and what broke in them.

use log_reader::{Cause, Fact, LineSkipReason, Pattern, State, Trace, Unit};
use raft::{Index, NodeId, Term};
use sim::{Property, RoleKind, Time};

fn read(text: &str) -> Trace {
    Trace::read(text.to_owned(), &[], None)
}

fn server(number: u8) -> NodeId {
    NodeId::new(number).expect("a server")
}

/// The last state of a server.
fn last(trace: &Trace, number: u8) -> State {
    trace.state(server(number), trace.record_count()).expect("a state").state
}

/// The violated properties, each with the lines that show it, from 1.
fn broken(text: &str) -> Vec<(Property, Vec<u32>)> {
    let trace = read(text);
    let line = |record| trace.state_at_record(record).expect("a record").line + 1;
    let lines = |violation: &log_reader::LogViolation| {
        violation.evidence.iter().map(|it| line(it.record)).collect()
    };
    trace
        .violations()
        .iter()
        .map(|violation| (violation.violation.property, lines(violation)))
        .collect()
}

/// Three servers elect S2, which replicates two commands.
const WELL: &str = r#"{"t":0,"node":1,"role":"follower","term":0}
{"t":0,"node":2,"role":"follower","term":0}
{"t":0,"node":3,"role":"follower","term":0}
{"t":150,"node":2,"role":"candidate","term":1,"vote":2}
{"t":155,"node":1,"role":"follower","term":1,"vote":2}
{"t":156,"node":3,"role":"follower","term":1,"vote":2}
{"t":160,"node":2,"role":"leader","term":1,"log":[{"term":1,"command":"noop"}]}
{"t":165,"node":1,"term":1,"log":[{"term":1,"command":"noop"}]}
{"t":170,"node":2,"term":1,"from":2,"log":[{"term":1,"command":"x=1"}],"commit":1}
{"t":175,"node":3,"term":1,"log":[{"term":1,"command":"noop"},{"term":1,"command":"x=1"}],"commit":1}
{"t":180,"node":2,"commit":2,"applied":2}
"#;

#[test]
fn a_log_without_a_fault_is_read_whole() {
    let trace = read(WELL);
    assert_eq!(trace.violations(), []);
    assert_eq!(trace.skipped_lines(), []);
    assert_eq!(trace.record_count(), 11);
    assert_eq!(trace.end(), Time::ms(180));
    assert_eq!(trace.unit(), Some(Unit::Milliseconds));
    let leader = last(&trace, 2);
    assert_eq!((leader.role, leader.term, leader.commit), (RoleKind::Leader, Term(1), Index(2)));
    assert_eq!(trace.entry(leader.log, Index(2)).expect("an entry").command, "x=1");
    assert_eq!(leader.log, last(&trace, 3).log, "equal logs are one");
    assert_eq!(last(&trace, 1).vote, Some(server(2)));
    for property in [Property::ElectionSafety, Property::OneVotePerTerm, Property::LogMatching] {
        assert!(trace.checked_properties().contains(&property), "{property:?}");
    }
}

/// A state without what depends on the text.
type Told = (Time, NodeId, RoleKind, Term, Option<NodeId>, Index, Index);

/// The state of each server after each record, and the times.
fn told(trace: &Trace) -> Vec<Told> {
    let moments = (1..=trace.record_count()).filter_map(|record| trace.state_at_record(record));
    let told = moments.map(|it| {
        let State { role, term, vote, commit, last, .. } = it.state;
        (it.time, it.server, role, term, vote, commit, last)
    });
    told.collect()
}

#[test]
fn the_same_log_is_read_from_many_spellings() {
    let usual = told(&read(WELL));
    let spellings = [
        WELL.replace('\n', "\r\n"),
        WELL.replace(':', ": ").replace(',', ", "),
        WELL.replace("\"t\"", "\"Time\"").replace("\"term\"", "\"current_term\""),
        WELL.replace('"', "'"),
        WELL.replace("\"leader\"", "\"StateLeader\"").replace("\"follower\"", "\"StateFollower\""),
        WELL.lines().map(|line| format!("2026/01/02 raft: {line}\n")).collect(),
        // Lines of several files, one after the other.
        {
            let mut lines: Vec<&str> = WELL.lines().collect();
            lines.sort_by_key(|line| line.split("node").nth(1).map(|rest| rest.as_bytes()[2]));
            lines.join("\n")
        },
    ];
    for (position, text) in spellings.iter().enumerate() {
        let mut read = told(&read(text));
        let mut usual = usual.clone();
        // Of the same millisecond, the order in the file counts.
        read.sort_by_key(|it| (it.0, it.1));
        usual.sort_by_key(|it| (it.0, it.1));
        assert_eq!(read, usual, "spelling {position}:\n{text}");
    }
}

#[test]
fn two_leaders_of_a_term_are_found_with_their_lines() {
    let text = "{\"t\":1,\"node\":1,\"role\":\"leader\",\"term\":2}\n\
        noise\n\
        {\"t\":9,\"node\":3,\"role\":\"leader\",\"term\":2}\n";
    assert_eq!(broken(text), [(Property::ElectionSafety, vec![1, 3])]);
}

#[test]
fn a_vote_that_a_crash_made_forget_is_found_with_its_cause() {
    let text = r#"{"t":711,"node":3,"term":2,"vote":2}
{"t":742,"node":3,"start":true,"term":2}
{"t":762,"node":3,"role":"candidate","term":2,"vote":3}
"#;
    assert_eq!(broken(text), [(Property::OneVotePerTerm, vec![1, 2, 3])]);
    let trace = read(text);
    assert_eq!(trace.violations()[0].cause, Some(Cause::NotOnDisk));
    let facts: Vec<Fact> =
        trace.violations()[0].evidence.iter().map(|evidence| evidence.fact).collect();
    assert_eq!(facts, [Fact::VotesFor(server(2)), Fact::Starts, Fact::Campaigns]);
    let line = trace.state_at_record(1).expect("a record").line;
    let place = trace.field_range(line, facts[0].field()).expect("the vote");
    assert_eq!(&trace.line(line)[place], "vote\":2");
}

#[test]
fn each_property_is_found_violated() {
    let cases = [
        (
            Property::MonotonicTerm,
            "{'t':1,'node':1,'term':3}\n{'t':2,'node':1,'commit':0}\n{'t':3,'node':1,'term':1}",
            vec![1, 3],
        ),
        (
            Property::MonotonicCommit,
            "{'t':1,'node':1,'term':3,'commit':5}\n{'t':2,'node':1,'term':3,'commit':4}",
            vec![1, 2],
        ),
        (
            Property::LeaderAppendOnly,
            "{'t':1,'node':1,'role':'leader','term':3,'log':[1,1]}\n{'t':2,'node':1,'log':[1,3]}",
            vec![1, 2],
        ),
        (
            Property::LogMatching,
            "{'t':1,'node':1,'log':[[1,'a'],[2,'b']]}\n{'t':2,'node':2,'log':[[1,'c'],[2,'b'],[3,'d']]}",
            vec![1, 2],
        ),
        (
            Property::StateMachineSafety,
            "{'t':1,'node':1,'log':[1,2],'commit':2}\n{'t':2,'node':2,'log':[1,3],'commit':2}",
            vec![1, 2],
        ),
        (
            Property::LeaderCompleteness,
            "{'t':1,'node':1,'term':2,'log':[1,2],'commit':2}\n\
             {'t':2,'node':2,'term':3,'log':[1]}\n{'t':3,'node':2,'term':3,'role':'leader'}",
            vec![1, 2, 3],
        ),
    ];
    for (property, text, lines) in cases {
        assert_eq!(broken(text), [(property, lines)], "{text}");
    }
}

#[test]
fn the_file_of_etcds_state_trace_is_read() {
    let line = |name: &str, id: u8, term: u8, vote: u8, role: &str, log: u8, more: &str| {
        format!(
            "{{\"tag\":\"trace\",\"event\":{{\"name\":\"{name}\",\"nid\":\"{id}\",\
             \"state\":{{\"term\":{term},\"vote\":\"{vote}\",\"commit\":0}},\"role\":\"State{role}\",\
             \"log\":{log},\"conf\":[[\"1\",\"2\",\"3\"],[]]{more}}}}}\n"
        )
    };
    let message =
        ",\"msg\":{\"type\":\"MsgVote\",\"term\":9,\"from\":\"1\",\"to\":\"2\",\"vote\":\"3\"}";
    let text = [
        line("InitState", 1, 0, 0, "Follower", 0, ""),
        line("BecomeCandidate", 1, 1, 1, "Candidate", 0, ""),
        line("ReceiveRequestVoteRequest", 2, 1, 0, "Follower", 0, message),
        line("BecomeLeader", 1, 1, 1, "Leader", 3, ""),
    ];
    let trace = read(&text.concat());
    assert_eq!(trace.skipped_lines(), []);
    let leader = last(&trace, 1);
    assert_eq!((leader.role, leader.term, leader.last), (RoleKind::Leader, Term(1), Index(3)));
    let follower = last(&trace, 2);
    assert_eq!((follower.term, follower.vote), (Term(1), None), "the message is another matter");
    assert_eq!(trace.end(), Time::ms(3), "without times a line is a millisecond");
}

#[test]
fn plain_prints_are_read_by_a_guessed_pattern_or_by_ones_own() {
    let text = "2026/01/02 12:00:00.100 S1 became candidate in term 2\n\
        2026/01/02 12:00:00.101 listening on port 80\n\
        2026/01/02 12:00:00.150 S1 became leader in term 2\n\
        2026/01/02 12:00:00.151 [S2] ready: follower @2\n";
    let trace = read(text);
    assert_eq!(trace.patterns().len(), 1);
    assert_eq!((trace.record_count(), last(&trace, 1).role), (2, RoleKind::Leader));
    assert_eq!(trace.state_at_record(2).expect("a record").time, Time::ms(50));
    let left_out = &trace.skipped_lines()[0];
    assert_eq!(
        (left_out.reason, left_out.count, left_out.first.clone()),
        (LineSkipReason::UnknownText, 2, vec![1, 3])
    );
    let own = [
        trace.patterns()[0].clone(),
        Pattern::read("[{server}] ready: {role} @{term}").expect("one"),
    ];
    let trace = Trace::read(text.to_owned(), &own, None);
    assert_eq!((trace.record_count(), last(&trace, 2).term), (3, Term(2)));
}

/// A date is no server, however a program writes it.
#[test]
fn prints_are_read_alike_whatever_their_times_look_like() {
    for time in [
        "2026-01-02 12:00:00.{}",
        "2026-01-02T12:00:00.{}Z",
        "2026/01/02 12:00:00.{}",
        "[2026-01-02 12:00:00,{}]",
        "2026-01-02 12:00:00.{} +0000 UTC",
        "12:00:00.{}",
        "Jan  2 12:00:00.{}",
        "Fri Jan  2 12:00:00.{} 2026",
        "[02/Jan/2026:12:00:00.{} +0000]",
        "02-Jan-2026 12:00:00.{}",
        "I0102 12:00:00.{}   4711 raft.go:30]",
        "raft2026/01/02 12:00:00.{}",
    ] {
        let line = |milliseconds: &str, print: &str| {
            format!("{} {print} in term 1\n", time.replace("{}", milliseconds))
        };
        let text = line("100", "[node1] INFO became leader")
            + &line("150", "[node2] INFO became follower")
            + &line("300", "[node3] INFO became leader");
        let trace = read(&text);
        let names: Vec<&str> = trace.servers().iter().map(|(_, name)| name.as_str()).collect();
        assert_eq!(names, ["node1", "node2", "node3"], "{text}");
        assert_eq!((trace.record_count(), trace.end()), (3, Time::ms(200)), "{text}");
        assert_eq!(last(&trace, 3).role, RoleKind::Leader, "{text}");
    }
}

#[test]
fn a_quoted_cell_may_have_line_breaks() {
    let rows = |note: &str| {
        format!(
            "time,note,node,message\n12:00:01,{note},n1,became leader in term 2\n\
             12:00:02,{note},n2,became leader in term 2\n"
        )
    };
    for note in ["plain", "\"one\ntwo\"", "\"one\r\n\r\ntwo, \"\"three\"\"\n\""] {
        let trace = read(&rows(note));
        assert_eq!([1, 2].map(|id| last(&trace, id).role), [RoleKind::Leader; 2], "{note}");
        assert_eq!(trace.end(), Time::ms(1_000), "{note}");
    }
}

#[test]
fn a_quote_that_is_never_closed_ends_with_its_line() {
    for rows in [
        "12:00:02,n3,\"cut off\n12:00:03,n2,became leader in term 2\n",
        "12:00:02,n3,\"cut off\n12:00:03,n2,\"became leader in term 2\"\n",
        "12:00:02,n3,\"cut off\r\n\r\n\"12:00:03\",\"n2\",\"became leader in term 2\"\r\n",
        "12:00:03,n2,\"became leader in term 2",
    ] {
        let trace =
            read(&format!("time,node,message\n12:00:01,n1,became leader in term 2\n{rows}"));
        assert_eq!([1, 2].map(|id| last(&trace, id).role), [RoleKind::Leader; 2], "{rows}");
    }
}

#[test]
fn a_log_may_pass_midnight() {
    for [before, after] in [
        ["2026-01-02 23:59:59", "2026-01-03 00:00:01"],
        ["raft2026/01/02 23:59:59", "raft2026/01/03 00:00:01"],
        ["Jan 31 23:59:59", "Feb  1 00:00:01"],
        ["Feb 28 23:59:59", "Mar  1 00:00:01"],
        ["Feb 28 23:59:59", "Feb 29 00:00:01"],
        ["Feb 29 23:59:59", "Mar  1 00:00:01"],
        ["Dec 31 23:59:59", "Jan  1 00:00:01"],
        ["I0228 23:59:59 7 raft.go:30]", "I0301 00:00:01 7 raft.go:30]"],
        ["[02/Jan/2026:23:59:59 +0000]", "[03/Jan/2026:00:00:01 +0000]"],
        ["02-Jan-2026 23:59:59", "03-Jan-2026 00:00:01"],
        ["I0102 23:59:59 7 raft.go:30]", "I0103 00:00:01 7 raft.go:30]"],
    ] {
        let text = format!(
            "{before} node1 became follower in term 1\n{after} node1 became leader in term 2\n"
        );
        let trace = read(&text);
        assert_eq!(trace.end(), Time::ms(2_000), "{text}");
        assert_eq!(last(&trace, 1).role, RoleKind::Leader, "{text}");
    }
}

/// A log that is printed whole each time is read from where it went on.
#[test]
fn a_printed_log_goes_on_behind_its_last_entry() {
    for (logs, terms) in [
        (["[1,2]", "[1,25]"], [1, 25].as_slice()),
        (["[1,2]", "[1,2,3]"], &[1, 2, 3]),
        (["[[1,'x'],[2,'y']]", "[[1,'x'],[2,'y'],[2,'z']]"], &[1, 2, 2]),
        (["[1,2]", "[1]"], &[1]),
        (["[]", "[4]"], &[4]),
        (["[1,2 ]", "[1,2]"], &[1, 2]),
    ] {
        let lines = logs.map(|log| format!("{{\"t\":1,\"node\":1,\"log\":{log}}}\n"));
        let trace = read(&lines.concat());
        let state = last(&trace, 1);
        let entries = (1..=state.last.0).filter_map(|index| trace.entry(state.log, Index(index)));
        let read: Vec<u64> = entries.map(|entry| entry.term.0).collect();
        assert_eq!(read, terms, "{logs:?}");
    }
}

/// Counters, topics and terms such as T2 are what courses on distributed systems recommend.
#[test]
fn the_prints_of_a_course_are_read_without_any_pattern() {
    let text = "000102 VOTE S0 Converting to Candidate in T1\n\
        000105 VOTE S1 Granting Vote to S0 at T1\n\
        000107 LEAD S0 Achieved Majority for T1 (2), converting to Leader\n\
        000207 TIMR S0 Leader, checking heartbeats\n\
        000408 LEAD S2 Achieved Majority for T1 (2), converting to Leader\n";
    let trace = read(text);
    assert_eq!(
        (trace.record_count(), trace.skipped_lines()[0].count, trace.end()),
        (4, 1, Time::ms(408))
    );
    assert_eq!(trace.servers()[2], (server(3), "S0".to_owned()), "the others keep their numbers");
    assert_eq!(trace.violations()[0].violation.property, Property::ElectionSafety);
}

#[test]
fn the_log_of_an_etcd_server_is_read() {
    let text = "{\"level\":\"info\",\"ts\":\"2026-01-02T12:00:00.100Z\",\"logger\":\"raft\",\
        \"msg\":\"8e9e05c52164694d became candidate at term 2\"}\n\
        {\"level\":\"info\",\"ts\":\"2026-01-02T12:00:00.103Z\",\"logger\":\"raft\",\
        \"msg\":\"8e9e05c52164694d became leader at term 2\"}\n";
    let trace = read(text);
    assert_eq!(last(&trace, 1).role, RoleKind::Leader);
    assert_eq!(trace.servers(), [(server(1), "8e9e05c52164694d".to_owned())]);
    assert_eq!(trace.end(), Time::ms(3));
}

#[test]
fn clocks_that_differ_by_seconds_are_set_right() {
    let mut text = String::new();
    for term in 1..=6_u32 {
        for node in 1..=3_u32 {
            let ahead = if node == 3 { 1_800 } else { 0 };
            let time = term * 400 + node + ahead;
            text += &format!("{{\"t\":{time},\"node\":{node},\"term\":{term}}}\n");
        }
    }
    let trace = read(&text);
    let [(ahead, by)] = trace.clock_offsets() else { panic!("{:?}", trace.clock_offsets()) };
    assert_eq!(*ahead, server(3));
    assert!((1_799_000..=1_802_000).contains(by), "{by}");
    let servers: Vec<u8> =
        (1..=6).filter_map(|it| trace.state_at_record(it)).map(|it| it.server.number()).collect();
    assert_eq!(servers.len(), 6);
    assert!(servers[..3].contains(&3), "{servers:?}");
}

/// `raft-lab run --json` prints one line with all servers.
#[test]
fn a_line_may_tell_of_all_servers() {
    let text = r#"{"servers":["S1","S2"]}
{"time":5.5,"servers":[{"id":"S1","standing":"leader","term":1,"log":{"compacted":0,"entries":[{"term":1}]}},
{"id":"S2","standing":"down","term":1}]}"#;
    let trace = read(&text.replace("},\n", "},"));
    assert_eq!((trace.record_count(), trace.skipped_lines().len()), (4, 0));
    assert_eq!((last(&trace, 1).last, last(&trace, 2).role), (Index(1), RoleKind::Down));
}

#[test]
fn a_time_counts_in_the_unit_of_its_name_or_of_the_reader() {
    let end = |text: &str, unit| Trace::read(text.to_owned(), &[], unit).end();
    let named = "{'t_us':0,'node':1,'term':1}\n{'t_us':2500,'node':1,'term':2}";
    assert_eq!(end(named, None), Time(2_500));
    let plain = named.replace("t_us", "t");
    assert_eq!(end(&plain, None), Time::ms(2_500));
    assert_eq!(end(&plain, Some(Unit::Microseconds)), Time(2_500));
    assert_eq!(end(&format!("{{'unit':'us'}}\n{plain}"), None), Time(2_500));
}

#[test]
fn a_message_is_known_by_its_two_lines_or_by_one_that_tells_its_end() {
    let text = "{'t':1,'node':1,'term':2,'sent':{'to':2,'type':'AppendEntries'}}\n\
        {'t':2,'node':1,'sent':[{'to':3,'kind':'heartbeat','endsAt':9,'arrives':false}]}\n\
        {'t':4,'node':2,'term':2,'received':{'from':1,'type':'AppendEntries'}}\n\
        {'t':5,'node':3,'term':2,'sent':{'to':2,'type':'AppendEntries'}}\n";
    let trace = read(text);
    assert_eq!((trace.skipped_lines(), trace.counts().messages), (&[][..], 2));
    let told: Vec<_> = trace
        .history()
        .flights()
        .map(|it| (it.id.to, it.sent_at, it.ended_at, it.arrived))
        .collect();
    let expected =
        [(server(2), Time::ms(1), Time::ms(4), true), (server(3), Time::ms(2), Time::ms(9), false)];
    assert_eq!(told, expected);
}

#[test]
fn a_file_that_tells_of_no_server_says_why() {
    for (text, why) in [
        ("hello\nworld", LineSkipReason::UnknownText),
        ("{\"term\":1}", LineSkipReason::NoServer),
        ("{\"node\":1,\"color\":\"red\"}", LineSkipReason::NoFacts),
    ] {
        let trace = read(text);
        assert_eq!((trace.record_count(), trace.skipped_lines()[0].reason), (0, why), "{text}");
        assert_eq!(trace.end(), Time::ZERO);
    }
    assert_eq!(read("").counts().lines, 0);
}

/// Each line of any text is read or left out.
#[test]
#[ignore = "slow"]
fn no_text_makes_it_panic() {
    let mut seed = 7_u64;
    let mut random = |below: usize| {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (seed >> 33) as usize % below
    };
    let strange = [
        "{",
        "}",
        "[",
        "]",
        "\"",
        "'",
        "\\",
        ":",
        "é",
        "0",
        "-1",
        "\n",
        "99999999999999999999",
        "",
    ];
    for _ in 0..3_000 {
        let mut text: Vec<char> = WELL.chars().collect();
        for _ in 0..=random(12) {
            let from = random(text.len());
            let to = (from + random(30)).min(text.len());
            text.splice(from..to, strange[random(strange.len())].chars());
        }
        let text: String = text.into_iter().collect();
        let trace = read(&text);
        let left_out: usize = trace.skipped_lines().iter().map(|it| it.count).sum();
        assert_eq!(trace.counts().read + left_out, trace.counts().lines, "{text}");
        for record in 1..=trace.record_count() {
            let moment = trace.state_at_record(record).expect("a record");
            let _ = trace.field_range(moment.line, log_reader::Field::Log);
            let _ = trace.entry(moment.state.log, Index(2));
        }
    }
}
