//! `show` reads ordinary dates, and states no more precision, servers or errors than the log has.

use crate::command::lab;
use crate::outages::{assert_says, report};

const QUESTION: &str = "Do the dates have";

/// A log with five seconds without a leader, across the midnight between two days.
fn across_midnight(first: &str, second: &str) -> String {
    format!(
        "{first} 23:59:50.000 a1 became leader at term 5\n\
         {first} 23:59:58.000 a1 stepped down to follower since quorum is not active\n\
         {first} 23:59:59.000 a1 became candidate at term 6\n\
         {second} 00:00:03.000 a1 became leader at term 6\n"
    )
}

#[test]
fn a_file_has_one_order_of_day_and_month_and_asks_only_if_another_fits() {
    for (first, second, is_ambiguous) in [
        ("12/03/2026", "13/03/2026", false),
        ("03/12/2026", "03/13/2026", false),
        ("31-12-2026", "01-01-2027", false),
        ("04.03.2026", "05.03.2026", false),
        ("04 Mar 2026", "05 Mar 2026", false),
        ("Mar 4, 2026", "Mar 5, 2026", false),
        ("[Mar 4, 2026", "[Mar 5, 2026", false),
        ("04/03/2026", "05/03/2026", true),
        ("03/04/2026", "03/05/2026", true),
        ("26/03/04", "26/03/05", true),
    ] {
        let text = report(&across_midnight(first, second));
        assert_says(&text, &["is the last known leader, in term 6", "(5.0 s"], &[]);
        assert_eq!(text.contains(QUESTION), is_ambiguous, "{text}");
    }
}

#[test]
fn the_order_does_not_matter_within_one_day() {
    let log = across_midnight("04/03/2026", "04/03/2026").replace("00:00:03", "23:59:59");
    assert_says(&report(&log), &["in term 6"], &[QUESTION]);
}

#[test]
fn the_user_can_name_the_order() {
    let log = across_midnight("04/03/2026", "05/03/2026");
    let (_, text, _) = lab(&["show", "-", "--dates", "month-first"], &log);
    assert_says(&text, &["696 h"], &[QUESTION]);
}

#[test]
fn days_count_beside_the_name_of_a_month() {
    assert_says(&report(&across_midnight("04 Mar 2026", "07 Mar 2026")), &["48 h 0 min"], &[]);
}

#[test]
fn a_time_field_keeps_its_date() {
    let rows = [
        ("04.03.2026 23:59:50", "leader"),
        ("04.03.2026 23:59:58", "follower"),
        ("05.03.2026 00:00:03", "leader"),
    ];
    let mut json = String::new();
    let mut csv = "time,node,role,term\n".to_owned();
    for (term, (time, role)) in (5..).zip(rows) {
        json += &format!(
            "{{\"time\":\"{time}\",\"node\":\"a1\",\"role\":\"{role}\",\"term\":{term}}}\n"
        );
        csv += &format!("{time},a1,{role},{term}\n");
    }
    for log in [json, csv] {
        assert_says(&report(&log), &["04.03.2026 23:59:58 to 05.03.2026 00:00:03 (about 5 s"], &[]);
    }
}

#[test]
fn whole_seconds_give_no_tenths_and_no_bound_that_they_cannot_show() {
    let election = |end: &str| {
        report(&format!(
            "12:00:00 a1 became leader at term 5\n12:00:00 b2 became follower at term 5\n\
             12:00:31 b2 became candidate at term 6\n{end} b2 became leader at term 6\n"
        ))
    };
    assert_says(&election("12:00:32"), &["12:00:31 to 12:00:32 (1 election)"], &["at least"]);
    assert_says(&election("12:00:35"), &["at least 3 s"], &[]);
}

#[test]
fn a_precise_time_after_the_whole_seconds_of_a_journal_counts() {
    let line = |ms: u8, text: &str| {
        format!("Mar 03 10:00:00 kv-a etcd[900]: 2026-03-03T10:00:00.0{ms}Z a1 became {text}\n")
    };
    let log = [
        line(10, "leader at term 5"),
        line(20, "follower at term 6"),
        line(26, "leader at term 7"),
    ];
    assert_says(&report(&log.concat()), &["(6 ms"], &["about"]);
}

#[test]
fn a_thread_is_no_server() {
    let line = |thread: u8, text: &str| {
        format!("[03/04/26 10:00:20-0{thread} +00:00][7-{thread}][warning][log.cpp:32] {text}\n")
    };
    let fails = |peer| {
        format!(
            "Group g1 fail to issue RPC to {peer}:8100:0 _consecutive_error_times=1, [E1008]Reached timeout=150ms"
        )
    };
    let steps_down = "node g1:db-1:8100:0 term 3 steps down when alive nodes don't satisfy quorum dead_nodes: \
        db-0:8100:0,db-2:8100:0 conf: db-0:8100:0,db-1:8100:0,db-2:8100:0";

    let text = report(
        &[line(14, &fails("db-0")), line(21, &fails("db-2")), line(21, steps_down)].concat(),
    );
    assert_says(&text, &["db-1:8100:0 could not reach db-0:8100:0"], &["7-14 could not"]);
}

#[test]
fn an_unreachable_network_is_no_missing_route_to_a_host() {
    let log = "[INFO]  raft: entering candidate state: node=\"Node at 192.0.2.1:8300 [Candidate]\" term=40\n\
        [ERROR] raft: failed to make requestVote RPC: target=\"{Voter c 192.0.2.3:8300}\" \
        error=\"dial tcp 192.0.2.1:0->192.0.2.3:8300: connect: network is unreachable\"\n";
    assert_says(&report(log), &["Last error: network is unreachable."], &["no route"]);
}

#[test]
fn two_orders_that_give_the_same_span_can_give_other_durations() {
    let last = "02/02/2026 10:00:00.000 a1 became leader at term 7\n";
    assert_says(&report(&(across_midnight("01/01/2026", "02/01/2026") + last)), &[QUESTION], &[]);
}

#[test]
fn an_order_that_does_not_fit_is_not_offered_and_not_accepted_in_silence() {
    let text = report(&across_midnight("04/03/2026", "05/03/2026"));
    assert_says(&text, &["--dates month-first"], &["year-first"]);

    let log = across_midnight("31/03/2026", "01/04/2026");
    let (_, text, _) = lab(&["show", "-", "--dates", "month-first"], &log);
    assert_says(&text, &["cannot have the month first", "(5.0 s"], &[QUESTION]);
}

#[test]
fn two_threads_are_not_two_leaders() {
    let log = "2026-03-03 10:00:00.000 [7-21] became leader at term 5\n\
        2026-03-03 10:00:01.000 [7-14] became leader at term 5\n";
    let (_, text, _) = lab(&["show", "-"], log);
    assert_says(&text, &["leader"], &["both leaders"]);
}
