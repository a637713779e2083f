//! A cause that the CLI states is a cause.

use crate::command::lab;
use crate::faults::rows;
use crate::verdicts::on;

fn output(words: &[&str], lines: &str) -> String {
    on(words, &lines.replace("; ", "\n")).1
}

/// S1 commits an entry that matches, although `leaderCommit` is higher.
const HARMLESS_SKIP: &str = "servers 3; rules off learns-commit; raft batch 1; log S1 1; log S2 1 1 1; \
    log S3 1 1 1; leader S3; commit S3 3";

#[test]
fn compared_runs_are_named_by_what_they_run() {
    let lines =
        "seed 7; at 500ms set raft pre-vote on; at 600ms isolate S2; at 1.6s heal; end 2.5s";
    let text = output(&["compare", "-", "--with", "raft pre-vote off"], lines);
    assert!(
        text.contains("raft pre-vote off until 500ms, then on: S2 requested pre-votes"),
        "{text}"
    );
    assert!(text.contains("raft pre-vote off: S2 started an election"), "{text}");
}

#[test]
fn a_run_that_has_the_difference_already_says_so() {
    let text = output(&["compare", "-", "--with", "raft pre-vote off"], "servers 3");
    assert!(text.contains("both runs are the same, because the scenario has"), "{text}");
}

#[test]
fn a_commit_just_before_the_end_is_the_first_difference() {
    let lines = "servers 5; rules off commits; at 0ms timeout S1; at 200ms partition S1 S4; at 210ms put x 1; \
        end 300ms";
    let text = output(&["compare", "-", "--with", "rules off none"], lines);
    assert!(text.contains("\nfirst difference at "), "{text}");
}

#[test]
fn a_rule_that_changed_nothing_is_not_in_the_story_and_run_says_so() {
    assert!(!output(&["trace", "-", "--story"], HARMLESS_SKIP).contains("skipped the rule"));
    assert_eq!(
        rows(&HARMLESS_SKIP.replace("; ", "\n"), "no effect"),
        ["Disabling learns-commit never changed a decision in this run."]
    );

    let effective = "servers 5\nrules off wins-election\nat 0ms timeout S1";
    assert_eq!(rows(effective, "no effect"), [""; 0]);
}

#[test]
fn a_second_vote_is_one_violation_with_the_digest_of_the_release() {
    let lines = "servers 3; rules off one-vote-per-term; manual on; step timeout S1; step timeout S2; \
        step deliver S1->S2";
    let text = output(&["run", "-"], lines);
    assert!(text.contains("one-vote-per-term: S2 voted twice in term 1."), "{text}");
    assert!(text.contains("ddbcedeab6586197"), "{text}");

    let story = output(&["trace", "-", "--story"], lines);
    let violations: Vec<&str> = story.lines().filter(|line| line.contains("Violated")).collect();
    assert_eq!(violations, ["   0.003  Violated: One vote per term, on S2."]);
}

#[test]
fn denials_are_reported_after_an_edit() {
    let lines = "servers 3; log S1 1 1 1 1; log S2 1 1; log S3 1 1 2; down S2; manual on; step timeout S3; \
        step deliver S3->S1; step edit S1->S3 voteGranted false; step deliver S1->S3; step timeout S1; \
        step deliver S1->S3; step deliver S3->S1; step set manual off";
    let story = output(&["trace", "-", "--story"], lines);
    assert!(story.contains("term 3. An edit turned the vote of S1 into a denial."), "{story}");
    assert!(story.contains("term 4. Its log was behind that of S3."), "{story}");
}

#[test]
fn an_impossible_start_has_one_verdict_with_or_without_actions() {
    let start = "servers 3; log S1 1; log S2 1; log S3 1 1; commit S3 2";
    for actions in ["", "; at 0ms timeout S1", "; at 0ms timeout S3; at 500ms put x 1"] {
        let lines = format!("{start}{actions}");
        let text = output(&["analyze", "-"], &lines);
        assert!(text.contains("commitIndex") && !text.contains("These logs can occur"), "{text}");
        assert!(output(&["analyze", "-", "--json"], &lines).contains("\"possible\": false"));
    }
}

#[test]
fn an_earlier_acknowledgement_does_not_hide_what_a_setting_decides() {
    let lines = "servers 3; seed 1; at 1ms timeout S1; at 300ms isolate S1; end 1500ms";
    let text = output(&["compare", "-", "--with", "raft check-quorum on"], lines);
    assert!(text.contains("raft check-quorum on: S1 stepped down"), "{text}");
}

#[test]
fn a_decision_of_both_runs_is_no_contrast() {
    let text = output(&["compare", "-", "--with", "raft leader-noop off"], "at 1ms timeout S1");
    assert_eq!(text.matches("S1 became leader in term 1.").count(), 2, "{text}");
}

#[test]
fn a_rule_that_was_off_earlier_can_be_compared_later() {
    for (earlier, later) in [("commits keeps-vote", "commits"), ("commits", "commits keeps-vote")] {
        let lines = format!("rules off {earlier}; at 100ms set rules off none; end 1s");
        let with = format!("rules off {later}");
        let text = output(&["compare", "-", "--with", &with, "--from", "300ms"], &lines);
        let names = text.lines().find(|line| line.contains("rules off none")).unwrap();
        let changed = names.rsplit("rules off").next().unwrap();
        assert!(later.split(' ').all(|rule| changed.contains(rule)), "{text}");
    }
}

#[test]
fn a_value_that_lasts_no_time_names_no_run() {
    let compare = |lines| output(&["compare", "-", "--with", "raft pre-vote on"], lines);
    let text = compare("at 0ms set raft pre-vote on; end 1s");
    assert!(text.contains("both runs are the same, because the scenario has"), "{text}");

    let text = compare("at 300ms set raft pre-vote on; at 300ms set raft pre-vote off; end 1s");
    assert!(!text.contains("until"), "{text}");
}

#[test]
fn a_rule_has_an_effect_even_if_another_one_cancels_it() {
    let run = scenario::corpus::run_without(raft::Rule::HasEntries).unwrap();
    let run = run.replace("rules off has-entries", "rules off has-entries conflict-deleted");
    let (_, text, _) = lab(&["run", "-"], &run);
    assert!(text.contains("modified Raft") && !text.contains("conflict-deleted never"), "{text}");
}
