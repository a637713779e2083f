//! A failed expectation is reported with the actual state.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use scenario::{check, parse};

fn failures(body: &str) -> Vec<String> {
    let scenario = parse(&format!("raft-scenario 1\nseed 72\n{body}")).unwrap();
    check(&scenario).iter().map(ToString::to_string).collect()
}

const COURSE: &str = "at 400ms put x 1
at 500ms get x to S2
at 695ms put x 2
at 700ms crash S1
end 800ms
";

/// A server whose clock or disk is not as it should be may lead, and may disturb the others.
#[test]
fn no_leader_is_missed_where_one_leads_or_none_is_promised() {
    for text in [
        "servers 3\nseed 1\nraft check-quorum on\nat 400ms clock S1 200%\nend 7s",
        "servers 3\nseed 1\nraft check-quorum on\nat 400ms disk S1 slow\nend 7s",
        "servers 3\nseed 1\nelection timeout 50ms..100ms\nheartbeat 20ms\n\
         network latency 1ms..3ms\nat 0us clock S1 200%\nat 0us cut all->S1\nend 3s",
    ] {
        let text = format!("raft-scenario 1\n{text}\n");
        let (text, end) = text.split_once("end ").unwrap();
        let text = format!("{text}expect always leader-in-time\nend {end}");
        assert_eq!(scenario::check(&parse(&text).unwrap()), [], "{text}");
    }
}

#[test]
fn what_comes_true_is_no_failure() {
    let holds = "expect at 300ms S1 is leader in term 1
expect at 300ms S2 is follower
expect at 450ms request 1 acknowledged
expect at 600ms request 2 failed
expect at 699ms request 3 pending
expect at 500ms S2 has x = 1
expect at 500ms S2 has no y
expect at 500ms commit of S3 is 2
expect finally S1 is down
expect finally request 3 unknown
expect finally all logs equal
expect always all
expect always log-matching";
    assert_eq!(failures(&format!("{COURSE}{holds}")), [""; 0]);
}

#[test]
fn what_does_not_come_true_says_its_line_and_what_came_instead() {
    let wrong = "expect at 300ms S2 is leader in term 1
expect at 300ms S1 is leader in term 2
expect at 450ms request 1 failed
expect at 699ms request 9 pending
expect at 500ms S2 has x = 3
expect at 500ms S2 has y = 1
expect at 500ms S2 has no x
expect at 500ms commit of S3 is 3
expect finally S1 has x = 1
expect at 697ms all logs equal";
    let text = [
        "line 8: expected at 300ms S2 is leader in term 1, found S2 is follower in term 1",
        "line 9: expected at 300ms S1 is leader in term 2, found S1 is leader in term 1",
        "line 10: expected at 450ms request 1 failed, found request 1 acknowledged",
        "line 11: expected at 699ms request 9 pending, found no request 9",
        "line 12: expected at 500ms S2 has x = 3, found S2 has x = 1",
        "line 13: expected at 500ms S2 has y = 1, found S2 has no y",
        "line 14: expected at 500ms S2 has no x, found S2 has x = 1",
        "line 15: expected at 500ms commit of S3 is 3, found commit of S3 is 2",
        "line 16: expected finally S1 has x = 1, found S1 is down",
        "line 17: expected at 697ms all logs equal, found at index 3 S1 put x 2 of term 1 and S2 no entry",
    ];
    assert_eq!(failures(&format!("{COURSE}{wrong}")), text);
}

#[test]
fn a_detail_holds_only_for_its_actual_value_which_a_failure_names() {
    let run = "servers 3\nat 0us timeout S1\nat 100ms put 재고 Aa\nat 150ms crash S3\n\
        at 200ms read 재고 local to S1\nat 201ms get y to S1\nat 300ms snapshot S2\nend 400ms\n";
    for (subject, right, wrong) in [
        ("term of S3 is", "1", "2"),
        ("votedFor of S2 is", "S1", "none"),
        ("log of S1 is", "1 1 1", "1 1"),
        ("log of S3 is", "1 1", "empty"),
        ("log of S2 is", "empty", "1 1 1"),
        ("entry 1 of S1 is", "noop", "none"),
        ("entry 2 of S1 is", "put 재고 Aa", "put 재고 aa"),
        ("entry 2 of S2 is", "compacted", "none"),
        ("entry 3 of S3 is", "none", "get y"),
        ("snapshot of S1 is", "0", "3"),
        ("snapshot of S2 is", "3", "0"),
        ("members of S1 are", "S1 S2 S3", "S1 S2"),
        ("nextIndex of S2 is", "4", "3"),
        ("matchIndex of S3 is", "2", "3"),
        ("request 2 returns", "Aa", "no value"),
        ("request 3 returns", "no value", "none"),
    ] {
        let line = format!("expect finally {subject} {right}\n");
        assert_eq!(failures(&format!("{run}{line}")), [""; 0]);
        let text = scenario::print(&parse(&format!("raft-scenario 1\n{line}")).unwrap());
        assert!(text.contains(&line), "{text}");

        let found = failures(&format!("{run}expect finally {subject} {wrong}"));
        assert!(found[0].ends_with(&format!("{wrong}, found {subject} {right}")), "{found:?}");
    }

    for (fact, found) in [
        (
            "request 1 returns Aa",
            "request 1 (put 재고 Aa) is acknowledged, and has not read one key",
        ),
        ("request 9 returns no value", "no request 9"),
        ("matchIndex of S1 is 3", "S1 is no follower of the leader"),
        ("log of leader is 1", "log of S1 is 1 1 1"),
    ] {
        assert!(failures(&format!("{run}expect finally {fact}"))[0].ends_with(found), "{fact}");
    }
}

#[test]
fn a_detail_is_read_in_any_spelling_and_a_broken_one_is_refused() {
    let read = |fact: &str| parse(&format!("raft-scenario 1\nservers 3\nexpect at 1s {fact}"));
    for (loose, clean) in [
        ("LOG of s1 is 1, 1,02", "log of S1 is 1 1 2"),
        ("members of S1 is s3,S1", "members of S1 are S1 S3"),
        ("entry 2 of S1 is  PUT x  1 # why", "entry 2 of S1 is put x 1"),
        ("entry 2 of S1 is put x = 1", "entry 2 of S1 is put x 1"),
        ("entry 1 of S1 is No-op", "entry 1 of S1 is noop"),
        ("request 1 returns No Value", "request 1 returns no value"),
    ] {
        assert_eq!(read(loose).unwrap(), read(clean).unwrap());
    }
    for broken in [
        "log of S1 is",
        "log of S1 is 1 x",
        "log of S9 is 1",
        "term of S1 is 1 2",
        "votedFor of S2 is S1 S3",
        "entry 0 of S1 is noop",
        "entry 1 of S1 is",
        "entry 1 of S1 is banana",
        "entry 1 of S1 is crash S1",
        "members of S1 are S9",
        "request 1 returns",
        "request 1 returns 1 2",
    ] {
        assert!(read(broken).is_err(), "{broken}");
    }
}
