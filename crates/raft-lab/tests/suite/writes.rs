//! The history of a write, as the story, the Client panel, violations, the forecast and `run` tell it.

use crate::faults::{at_end, rows};
use crate::verdicts::on;
use view::Page;

/// A run in which only S1 and S2 get x = 1, which is acknowledged.
const START: &str = "servers 3; at 0ms timeout S1; at 200ms cut S1<->S3; at 210ms put x 1";

fn run(actions: &str) -> String {
    format!("{START}; {actions}\n").replace("; ", "\n")
}

fn story(lines: &str) -> Vec<String> {
    let (_, text) = on(&["trace", "--story", "-"], lines);
    text.lines().filter_map(|row| Some(row.trim().split_once("  ")?.1.to_owned())).collect()
}

#[test]
fn every_view_says_when_a_write_was_acknowledged_and_why_it_was_lost() {
    let crashes = "at 300ms crash S1; at 300ms crash S2";
    for (actions, cause) in [
        ("at 310ms wipe S1; at 320ms wipe S2", "the disk of S2 was wiped"),
        ("at 310ms wipe S2; at 320ms edit S1 lastLogIndex 1", "an edit shortened the log of S1"),
        ("at 300ms crash S3; at 320ms force-recovery S3 etcd", "S3 was recovered without it"),
        (
            "at 310ms edit S2 lastLogIndex 1; at 320ms restart S2; at 1s heal; at 1s restart S1",
            "its last copy was overwritten on S1",
        ),
    ] {
        let lines = run(&format!("{crashes}; {actions}; end 2s"));
        let tells_it = |text: &String| {
            text.contains("x = 1 was acknowledged at 0.2")
                && text.contains(&format!(", and lost when {cause}"))
        };
        assert!(story(&lines).iter().any(tells_it), "{cause}: {:#?}", story(&lines));
        assert!(
            rows(&lines, "write").iter().any(tells_it),
            "{cause}: {:#?}",
            rows(&lines, "write")
        );

        let request = Page::of(&at_end(&lines), false).run.unwrap().client.requests[0].clone();
        assert_eq!(request.outcome, "acknowledged, then lost");
        assert!(request.hint.iter().any(tells_it), "{cause}: {request:?}");

        let violations = rows(&lines, "violation");
        assert!(!violations.is_empty(), "{cause}");
        assert!(
            violations.iter().all(|it| !it.contains("x = 1 was acknowledged")),
            "{violations:#?}"
        );
    }
}

#[test]
fn a_write_that_survives_its_faults_is_not_called_lost() {
    let lines = run("at 300ms crash S1; at 310ms wipe S1; at 320ms restart S1; at 1s heal; end 2s");
    assert_eq!(rows(&lines, "write"), Vec::<String>::new());
    let is_loss = |row: &String| row.contains("x = 1") && row.contains("lost");
    assert!(!story(&lines).iter().any(is_loss), "{:#?}", story(&lines));
}

#[test]
fn a_write_returns_with_the_servers_that_a_recovery_left_behind() {
    let lines = run("at 300ms crash S1; at 300ms crash S2; at 300ms crash S3; \
        at 320ms force-recovery S3 etcd; at 400ms restart S1; at 400ms restart S2; end 2s");
    assert!(story(&lines).contains(&"S1 brought x = 1 back.".to_owned()), "{:#?}", story(&lines));
    assert!(!rows(&lines, "write").concat().contains("lost"));
    assert_eq!(
        Page::of(&at_end(&lines), false).run.unwrap().client.requests[0].outcome,
        "acknowledged in one history"
    );
}

#[test]
fn a_client_that_gives_up_has_a_row_and_the_later_commit_says_so() {
    let lines = "servers 3\nclient timeout 100ms\nat 0ms timeout S1\nat 300ms cut all->S1\nat 310ms put x 1\nat 600ms heal\n";
    let story = story(lines);
    let gave_up = story.iter().position(|row| row.starts_with("The client got no result"));
    let late =
        story.iter().position(|row| row.starts_with("S1 committed x = 1, after its request"));
    assert!(gave_up.is_some() && gave_up < late, "{story:#?}");
    assert!(rows(lines, "write").concat().ends_with("without a result at 0.410."));
}

#[test]
fn the_forecast_sees_an_overwrite_outside_standard_raft() {
    for settings in ["", "raft paxos on", "rules off keeps-vote"] {
        let lines = format!(
            "servers 5\n{settings}\nat 0ms timeout S1\nat 700ms partition S1 S2 | S3 S4 S5\nat 800ms put x 2 to S1\n\
             at 1500ms heal\nend 1501ms\n"
        );
        let pending = rows(&lines, "pending").concat();
        assert!(pending.contains("will be overwritten"), "{settings}: {pending}");
    }
}

#[test]
fn no_violation_has_two_rows_with_the_same_words() {
    let lines = run("at 300ms crash S1; at 300ms crash S2; at 310ms edit S2 lastLogIndex 1; \
        at 320ms restart S2; at 900ms put y 2; at 1s heal; at 1s restart S1; end 2s");
    let mut violated = story(&lines);
    violated.retain(|row| row.starts_with("Violated: State Machine Safety"));
    assert!(violated[0].contains("x = 1") && violated[0].contains("index 2"), "{violated:#?}");
    assert!(violated.windows(2).all(|pair| pair[0] != pair[1]), "{violated:#?}");
}

#[test]
fn an_edited_term_is_not_attributed_to_its_sender() {
    let lines = "servers 3\nmanual on\nstep timeout S1\nstep deliver S1->S2\nstep deliver S2->S1\n\
        step deliver S1->S2\nstep edit S2->S1 term 7\nstep deliver S2->S1\n";
    assert!(
        story(lines).contains(&"S1 stepped down: an edited message from S2 had term 7.".to_owned())
    );
}

#[test]
fn a_rejected_membership_change_has_one_row() {
    let story = story("servers 3\nat 0ms timeout S1\nat 300ms add S4\nat 300ms remove S3\n");
    assert_eq!(story.iter().filter(|row| row.contains("rejected")).count(), 1, "{story:#?}");
}

#[test]
fn a_write_that_survives_only_in_flight_is_not_called_lost() {
    let story =
        story("servers 3\nat 0ms timeout S1\nat 200ms put x 1\nat 200ms crash S1\nend 2s\n")
            .join(" ");
    assert!(story.contains("committed x = 1") && !story.contains("lost"), "{story}");
}
