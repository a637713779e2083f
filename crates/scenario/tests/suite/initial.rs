//! The initial state of a run, in text and in links.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use scenario::link::{ShareLink, decode, encode};
use scenario::{Scenario, check, parse, print};
use sim::{Property, Time, Timeline};

const TABLE: &str = "log S1 1:x=3 1:y←1 2:add\nlog S2 1 1\nlog S3 1\nlog S4 1 1\nlog S5 unknown\nterm S1 4\n\
    commit S1 2\ncommit S2 1\nleader S1\nnext S2 1\ndown S3\nlabel S2 (a) #1\n";

fn scenario(lines: &str) -> Scenario {
    parse(&format!("raft-scenario 1\n{lines}")).unwrap_or_else(|error| panic!("{error}"))
}

#[test]
fn a_table_survives_its_text_and_its_link() {
    let table = scenario(TABLE);
    assert!(print(&table).contains(TABLE), "{}", print(&table));
    let link = ShareLink::to(table.script.clone(), Timeline::new(table.script).world());
    assert_eq!(decode(&encode(&link).unwrap()), Ok(link));
}

#[test]
fn a_run_starts_with_the_leader_the_commands_and_the_indexes_of_its_table() {
    let expectations = "expect at 0ms S1 is leader in term 4\nexpect at 0ms S1 has y = 1\nexpect at 0ms S2 has x = 3\n\
        expect at 0ms S2 has no y\nexpect at 2s S1 is leader in term 4\nexpect at 2s S5 has y = 1\nexpect always all\nend 2s";
    let table = scenario(&format!("{TABLE}{expectations}"));
    assert_eq!(check(&table), []);
    let mut timeline = Timeline::new(table.script);
    let raft::Role::Leader(leader) = timeline.world().servers()[0].node().role() else {
        panic!("no leader")
    };
    assert_eq!(leader.peers.iter().map(|it| it.next_index.0).collect::<Vec<_>>(), [1, 4, 4, 4]);
    timeline.seek(Time::ms(2_000));
    assert_eq!(timeline.world().servers()[2].role(), sim::RoleKind::Down);
}

#[test]
fn an_initial_entry_counts_as_committed_if_a_commit_index_says_so() {
    let violated = |commit: &str| {
        let lines = "servers 3\nrules off up-to-date-log\nlog S1 5 6 7\nlog S2 5 8\nlog S3 5 8";
        let mut timeline =
            Timeline::new(scenario(&format!("{lines}\n{commit}\nat 0ms timeout S1")).script);
        timeline.seek(Time::ms(100));
        timeline.world().violations().first().map(|it| it.1.property)
    };
    assert_eq!((violated("commit S2 2"), violated("")), (Some(Property::LeaderCompleteness), None));
}

#[test]
fn a_line_that_does_not_fit_the_table_is_an_error_at_its_place() {
    for (lines, start) in [
        ("commit S1 3\nlog S1 1 1", "line 2, column 11: expected an index from 0 to 2"),
        ("leader S1\nnext S2 2", "line 3, column 9: expected an index from 1 to 1"),
        ("next S2 1", "line 2, column 6: expected a follower"),
        ("leader S1\nleader S2", "line 3"),
        ("log S1 unknown\nleader S1", "line 3, column 8: expected a server whose log is known"),
        ("down S1 S7", "line 2, column 9: expected a server"),
        ("log S1 1:", "line 2, column 8: expected a term and a command"),
        ("label S1 a label that is too long", "line 2, column 10: expected a label"),
    ] {
        let error = parse(&format!("raft-scenario 1\n{lines}")).unwrap_err().to_string();
        assert!(error.starts_with(start), "{lines}: {error}");
    }
}
