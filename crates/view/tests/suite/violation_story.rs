//! A violation reads as a short story, and its replay stops at the first decision that differs.

use crate::support::clusters::random_cluster;
use crate::support::{WithRun, at_end, open_any};
use raft::Rule;
use scenario::corpus;
use sim::{Property, Time};
use view::msg::Msg;
use view::{Lab, Page};
use view_player::PlayerMsg;
use view_player::panel::StepKind;
use view_player::tools::{AlgorithmMsg, Purpose, StoryMsg, ViolationMsg, ViolationView};

/// Votes for a log that is behind, with `up-to-date-log` disabled by an action, at the violation.
fn behind() -> Lab {
    let mut lab =
        open_any("#AQ7cRYLUbhjrmxGHD3NJhPSoapR3an3QFsOAN8b4yZ6ymgfZxEa-tu4RLOQOrVzIB9lc6u0Qbo8");
    lab.dispatch(PlayerMsg::SeekRecord(lab.player().timeline().world().violations()[0].0));
    lab
}

fn explanation(lab: &mut Lab) -> ViolationView {
    Page::of(lab, false).run().why.causes.clone().expect("an explanation").as_ref().clone()
}

fn sentences(lab: &mut Lab) -> Vec<String> {
    explanation(lab).rows.into_iter().map(|row| row.headline).collect()
}

/// The example run of each rule at each of its violations.
fn examples() -> Vec<(Rule, Property, Lab)> {
    let mut examples = Vec::new();
    for rule in Rule::ALL.iter().copied().filter(|rule| rule.can_be_off()) {
        let text = corpus::run_without(rule).expect("a run");
        let mut lab = open_any(text);
        lab.dispatch(PlayerMsg::Seek(scenario::parse(text).expect("a scenario").end));

        let mut violations = lab.player().timeline().world().violations().to_vec();
        violations.dedup_by_key(|(record, _)| *record);
        for (record, violation) in violations.into_iter().take(3) {
            lab.dispatch(PlayerMsg::SeekRecord(record));
            examples.push((rule, violation.property, lab.clone()));
        }
    }
    examples
}

#[test]
fn the_story_has_the_commit_the_wrong_votes_and_the_win() {
    let mut lab = behind();
    let headline = Page::of(&lab, false).headline.unwrap();
    assert_eq!(headline.sentence, "Violated: Leader Completeness.");
    assert!(headline.detail.starts_with("S4 is leader in term 4 without the committed entry"));
    assert!(headline.definition.as_ref().is_some_and(|it| it.contains("If a log entry is")));
    assert_eq!(headline.repairs[0].0, "Replay with the rule on");

    assert_eq!(
        sentences(&mut lab),
        [
            "S4 won term 4 with S2 and S5.",
            "S5 voted for S4 in term 4.",
            "S2 voted for S4 in term 4.",
            "The network was healed.",
            "S1 crashed; its persistent state survives.",
            "S3 appended x = 2.",
            "S1 committed the no-op of term 3.",
            "S1 won term 3 with S2 and S5."
        ]
    );

    lab.dispatch(PlayerMsg::Violation(ViolationMsg::ShowChain(true)));
    assert_eq!(explanation(&mut lab).rows.len(), 12);
}

#[test]
fn only_the_selected_row_is_marked() {
    let mut lab = behind();
    for row in explanation(&mut lab).rows {
        lab.dispatch(PlayerMsg::SeekRecord(row.record));
        let rows = explanation(&mut lab).rows;
        let selected: Vec<_> = rows.iter().filter(|it| it.is_here).map(|it| it.record).collect();
        assert_eq!(selected, [row.record]);

        let servers = Page::of(&lab, false).run().cluster.servers.clone();
        let marked = servers.iter().filter(|it| it.violation_mark.is_some()).map(|it| it.id);
        assert_eq!(marked.collect::<Vec<_>>(), Vec::from_iter(row.server), "{}", row.headline);
    }
}

#[test]
fn every_example_has_a_short_story_with_the_step_at_which_its_rule_mattered() {
    let mut properties = Vec::new();
    for (rule, property, mut lab) in examples() {
        let rows = explanation(&mut lab).rows;
        assert!(rows.len() <= 8 && rows[0].kind == StepKind::Violation, "{}", rule.id());
        assert!(rows.is_sorted_by(|one, next| one.record > next.record), "{}", rule.id());

        let mut disabled = rows.iter().filter_map(|row| row.skipped_rule.as_ref());
        assert!(disabled.any(|skipped_rule| skipped_rule.rule == rule), "{}", rule.id());
        properties.push(property);
    }
    properties.sort();
    properties.dedup();
    assert!(properties.len() >= 9, "{properties:?}");
}

#[test]
fn a_replay_is_a_branch_that_stops_at_the_first_difference() {
    let mut lab = behind();
    let original = lab.player().timeline().branch().script().clone();

    lab.dispatch(PlayerMsg::Violation(ViolationMsg::Replay));
    assert!(!lab.player().is_moving());
    let branches = lab.player().timeline().branches();
    assert_eq!((branches.len(), branches[0].script()), (2, &original));
    assert_eq!(
        Page::of(&lab, false).chrome.notice.unwrap().text,
        "The replay first differs here. Now: S2 denied its vote: the candidate's log is not up to date. \
         Before: S2 voted for S4 in term 4."
    );
    assert_eq!(lab.player().timeline().world().record().consequences.server, raft::NodeId::new(2));

    lab.dispatch(Msg::Undo);
    assert_eq!(lab.player().timeline().branch().script(), &original);
}

#[test]
fn the_replay_of_every_example_names_a_difference_before_the_violation() {
    for (rule, _, mut lab) in examples() {
        let violated_at = lab.player().timeline().now();
        lab.dispatch(PlayerMsg::Violation(ViolationMsg::Replay));
        let text = Page::of(&lab, false).chrome.notice.unwrap().text;
        let halves = text.split_once("Now: ").and_then(|it| it.1.split_once(" Before: "));
        let (now, before) = halves.unwrap_or_else(|| panic!("{}: {text}", rule.id()));
        assert_ne!(now, before);
        assert!(
            lab.player().timeline().now() <= violated_at
                && lab.player().timeline().world().violations().is_empty()
        );
    }
}

#[test]
#[ignore = "slow"]
fn random_runs_without_some_rules_have_a_story_and_a_replay() {
    let switches: Vec<Rule> = Rule::ALL.iter().copied().filter(|it| it.can_be_off()).collect();
    let mut explained = 0;
    for seed in 0..test_scale::count(600).max(200) {
        let (first, others) = switches.split_at(14);
        let pick = |rules: &[Rule]| rules[seed as usize % rules.len()].id();
        let lines = random_cluster(seed).replacen(
            "at 0ms",
            &format!("rules off {} {}; at 0ms", pick(first), pick(others)),
            1,
        );
        let mut lab = at_end(&lines);
        let _ = Page::of(&lab, false);
        let Some(&(record, _)) = lab.player().timeline().world().violations().last() else {
            continue;
        };

        lab.dispatch(PlayerMsg::SeekRecord(record));
        let rows = explanation(&mut lab).rows;
        assert!(rows.len() <= 8 && rows[0].record == record, "{lines}");
        assert!(rows.iter().all(|row| !row.headline.is_empty()), "{lines}");

        lab.dispatch(PlayerMsg::Violation(ViolationMsg::Replay));
        assert_eq!(lab.player().timeline().branches().len(), 2, "{lines}");
        explained += 1;
    }
    assert!(explained > 10, "{explained}");
}

#[test]
fn a_line_leads_back_to_the_last_time_that_it_ran() {
    let mut lab = open_any("#AQ7cNw7V_1QVfbP1Za4xEDi9lGWVpWqjbq86VR8meNpoLDxe79ggwpG_mYQu");
    let mut go_back = || {
        let line = "append-entries.truncate".to_owned();
        lab.dispatch(PlayerMsg::Algorithm(AlgorithmMsg::Find(line, Purpose::BackTo)));
        while lab.player().is_searching_line() {
            lab.dispatch(PlayerMsg::Algorithm(AlgorithmMsg::Continue));
        }
        let record = lab.player().timeline().world().record();
        let deletes = record.consequences.rules.iter().any(|it| it.rule() == Rule::DeletesConflict);
        (record.number, deletes, Page::of(&lab, false).chrome.notice.map(|it| it.text))
    };

    let (last, earlier, none) = (go_back(), go_back(), go_back());
    assert!(last.1 && earlier.1 && earlier.0 < last.0, "{last:?} {earlier:?}");
    assert_eq!(none.0, earlier.0);
    assert!(none.2.is_some_and(|text| text.contains("events before this one")));
}

#[test]
fn a_step_within_a_row_leads_to_its_own_handler() {
    let mut lab = open_any("#AQ7aQt1ZM8714Fe3DXYmNJA");
    lab.dispatch(PlayerMsg::Seek(Time::ms(400)));
    let open_row = |lab: &mut Lab| {
        let story = Page::of(lab, false).run().why.story.clone().unwrap();
        story.rows.iter().find(|row| row.sentence.contains("won")).unwrap().clone()
    };
    let position = open_row(&mut lab).position;
    lab.dispatch(PlayerMsg::Story(StoryMsg::Open(Some(position))));

    let reason = open_row(&mut lab).reason.unwrap();
    assert_eq!(open_row(&mut lab).handler, Some(reason.record));

    let denial = reason.steps.iter().find(|step| step.sentence.contains("denied")).unwrap();
    lab.dispatch(PlayerMsg::Story(StoryMsg::Seek(denial.record)));
    assert_eq!(open_row(&mut lab).handler, Some(denial.record));
}

/// The story of the first violation in the example run of a rule.
fn story_without(rule: Rule) -> Vec<String> {
    let (_, _, mut lab) = examples().into_iter().find(|it| it.0 == rule).expect("a violation");
    sentences(&mut lab)
}

#[test]
fn a_story_has_the_win_of_the_leader_that_committed_an_old_entry() {
    let story = story_without(Rule::OldTermNotCounted);
    assert!(story.iter().any(|row| row.contains("won term 4")), "{story:#?}");
}

#[test]
fn a_story_of_log_matching_has_both_entries_at_which_the_logs_differ() {
    let story = story_without(Rule::RejectsEntries);
    for value in ["x = 1", "won term 2"] {
        assert!(story.iter().any(|row| row.contains(value)), "{story:#?}");
    }
}

#[test]
fn a_win_by_a_repeated_vote_is_no_removal() {
    let (_, _, lab) = examples().into_iter().find(|it| it.0 == Rule::CountsVote).unwrap();
    for record in lab.player().timeline().records(Time::ZERO, Time::NEVER, usize::MAX) {
        assert_eq!(record.consequences.quorum_counts, [], "{record:?}");
    }
}

#[test]
fn a_strike_just_before_a_win_forecasts_no_interruption() {
    let mut lab = at_end("servers 3; seed 7; end 190932us");
    lab.dispatch(PlayerMsg::Algorithm(AlgorithmMsg::Switch(Rule::CountsVote)));
    assert_eq!(crate::support::headline(&mut lab).detail, "Writes can commit.");
}

#[test]
fn a_manual_run_from_initial_logs_has_a_story_and_a_replay() {
    let mut lab = at_end(
        "servers 3; manual on; rules off up-to-date-log; log S1 1 1 1; log S2 1 2; log S3 1 2; commit S2 2; \
         at 1ms timeout S1; at 2ms deliver S1->S2; at 3ms deliver S2->S1; end 3ms",
    );
    lab.dispatch(PlayerMsg::SeekRecord(lab.player().timeline().world().violations()[0].0));
    let story = sentences(&mut lab);
    assert_eq!(story, ["S1 became leader in term 3.", "S2 voted for S1 in term 3."]);

    lab.dispatch(PlayerMsg::Violation(ViolationMsg::Replay));
    let text = Page::of(&lab, false).chrome.notice.unwrap().text;
    assert!(text.contains("Now: S2 denied its vote"), "{text}");
    assert!(lab.player().timeline().world().violations().is_empty());
}

#[test]
fn the_properties_that_no_example_violates_have_a_story() {
    let fast = "election timeout 50ms..100ms; heartbeat 20ms; network latency 1ms..3ms";
    let stalled = "at 300ms disk S1 stalled; at 300ms disk S2 stalled; at 300ms disk S3 stalled";
    for (property, lines) in [
        (Property::LeaderLiveness, format!("servers 2; seed 547723; {fast}; rules off newer-term; end 3s")),
        (Property::ReplicationLiveness, "servers 3; seed 7; rules off steps-back; at 600ms crash S3; at 650ms put x 1; \
             at 750ms timeout S2; at 900ms restart S3; end 9s".to_owned()),
        (
            Property::WriteDurability,
            format!("servers 3; seed 7; rules off entries-on-disk; {stalled}; at 310ms put x 1; at 400ms crash all; end 500ms"),
        ),
        (
            Property::IndexesInOrder,
            "servers 3; rules off has-entries; at 0us timeout S1; at 100ms put x 1; at 101ms duplicate-all entries; \
             at 101ms delay S1->S2 copy#1 200ms; at 150ms put x 2; end 500ms"
                .to_owned(),
        ),
    ] {
        let mut lab = at_end(&lines);
        let violations = lab.player().timeline().world().violations().to_vec();
        let (record, _) = violations.iter().find(|(_, it)| it.property == property).unwrap();

        lab.dispatch(PlayerMsg::SeekRecord(*record));
        let rows = explanation(&mut lab).rows;
        assert!(rows.len() <= 8 && rows[0].record == *record, "{property:?}");
        assert!(rows.iter().any(|row| row.skipped_rule.is_some()), "{property:?}: {rows:#?}");
    }
}
