//! A violation reads as a short story, and its replay stops at the first decision that differs.

use crate::support::clusters::random_cluster;
use crate::support::{at_end, open_any};
use raft::Rule;
use scenario::corpus;
use sim::{Property, Time};
use view::Page;
use view::msg::Msg;
use view::panel::StepKind;
use view::store::Store;
use view::tools::{AlgorithmMsg, Purpose, StoryMsg, ViolationMsg, ViolationView};

/// Votes for a log that is behind, with `up-to-date-log` disabled by an action, at the violation.
fn behind() -> Store {
    let mut store =
        open_any("#AQ7cRYLUbhjrmxGHD3NJhPSoapR3an3QFsOAN8b4yZ6ymgfZxEa-tu4RLOQOrVzIB9lc6u0Qbo8");
    store.dispatch(Msg::SeekRecord(store.timeline().world().violations()[0].0));
    store
}

fn explanation(store: &mut Store) -> ViolationView {
    Page::of(store, false).run.causes.expect("an explanation").as_ref().clone()
}

fn sentences(store: &mut Store) -> Vec<String> {
    explanation(store).rows.into_iter().map(|row| row.headline).collect()
}

/// The example run of each rule at each of its violations.
fn examples() -> Vec<(Rule, Property, Store)> {
    let mut examples = Vec::new();
    for rule in Rule::ALL.iter().copied().filter(|rule| rule.can_be_off()) {
        let text = corpus::run_without(rule).expect("a run");
        let mut store = open_any(text);
        store.dispatch(Msg::Seek(scenario::parse(text).expect("a scenario").end));

        let mut violations = store.timeline().world().violations().to_vec();
        violations.dedup_by_key(|(record, _)| *record);
        for (record, violation) in violations.into_iter().take(3) {
            store.dispatch(Msg::SeekRecord(record));
            examples.push((rule, violation.property, store.clone()));
        }
    }
    examples
}

#[test]
fn the_story_has_the_commit_the_wrong_votes_and_the_win() {
    let mut store = behind();
    let headline = Page::of(&mut store, false).headline.unwrap();
    assert_eq!(headline.sentence, "Violated: Leader Completeness.");
    assert!(headline.detail.starts_with("S4 is leader in term 4 without the committed entry"));
    assert!(headline.definition.as_ref().is_some_and(|it| it.contains("If a log entry is")));
    assert_eq!(headline.repairs[0].0, "Replay with the rule on");

    assert_eq!(
        sentences(&mut store),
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

    store.dispatch(Msg::Violation(ViolationMsg::ShowChain(true)));
    assert_eq!(explanation(&mut store).rows.len(), 12);
}

#[test]
fn only_the_selected_row_is_marked() {
    let mut store = behind();
    for row in explanation(&mut store).rows {
        store.dispatch(Msg::SeekRecord(row.record));
        let rows = explanation(&mut store).rows;
        let selected: Vec<_> = rows.iter().filter(|it| it.is_here).map(|it| it.record).collect();
        assert_eq!(selected, [row.record]);

        let servers = Page::of_one_run(&store).run.cluster.servers.clone();
        let marked = servers.iter().filter(|it| it.violation_mark.is_some()).map(|it| it.id);
        assert_eq!(marked.collect::<Vec<_>>(), Vec::from_iter(row.server), "{}", row.headline);
    }
}

#[test]
fn every_example_has_a_short_story_with_the_step_at_which_its_rule_mattered() {
    let mut properties = Vec::new();
    for (rule, property, mut store) in examples() {
        let rows = explanation(&mut store).rows;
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
    let mut store = behind();
    let original = store.timeline().branch().script().clone();

    store.dispatch(Msg::Violation(ViolationMsg::Replay));
    assert!(!store.is_moving());
    let branches = store.timeline().branches();
    assert_eq!((branches.len(), branches[0].script()), (2, &original));
    assert_eq!(
        Page::of_one_run(&store).chrome.notice.unwrap().text,
        "The replay first differs here. Now: S2 denied its vote: the candidate's log is not up to date. \
         Before: S2 voted for S4 in term 4."
    );
    assert_eq!(store.timeline().world().record().consequences.server, raft::NodeId::new(2));

    store.dispatch(Msg::Undo);
    assert_eq!(store.timeline().branch().script(), &original);
}

#[test]
fn the_replay_of_every_example_names_a_difference_before_the_violation() {
    for (rule, _, mut store) in examples() {
        let violated_at = store.timeline().now();
        store.dispatch(Msg::Violation(ViolationMsg::Replay));
        let text = Page::of_one_run(&store).chrome.notice.unwrap().text;
        let halves = text.split_once("Now: ").and_then(|it| it.1.split_once(" Before: "));
        let (now, before) = halves.unwrap_or_else(|| panic!("{}: {text}", rule.id()));
        assert_ne!(now, before);
        assert!(
            store.timeline().now() <= violated_at
                && store.timeline().world().violations().is_empty()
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
        let mut store = at_end(&lines);
        let _ = Page::of(&mut store, false);
        let Some(&(record, _)) = store.timeline().world().violations().last() else { continue };

        store.dispatch(Msg::SeekRecord(record));
        let rows = explanation(&mut store).rows;
        assert!(rows.len() <= 8 && rows[0].record == record, "{lines}");
        assert!(rows.iter().all(|row| !row.headline.is_empty()), "{lines}");

        store.dispatch(Msg::Violation(ViolationMsg::Replay));
        assert_eq!(store.timeline().branches().len(), 2, "{lines}");
        explained += 1;
    }
    assert!(explained > 10, "{explained}");
}

#[test]
fn a_line_leads_back_to_the_last_time_that_it_ran() {
    let mut store = open_any("#AQ7cNw7V_1QVfbP1Za4xEDi9lGWVpWqjbq86VR8meNpoLDxe79ggwpG_mYQu");
    let mut go_back = || {
        let line = "append-entries.truncate".to_owned();
        store.dispatch(Msg::Algorithm(AlgorithmMsg::Find(line, Purpose::BackTo)));
        while store.is_searching_line() {
            store.dispatch(Msg::Algorithm(AlgorithmMsg::Continue));
        }
        let record = store.timeline().world().record();
        let deletes = record.consequences.rules.iter().any(|it| it.rule() == Rule::DeletesConflict);
        (record.number, deletes, Page::of_one_run(&store).chrome.notice.map(|it| it.text))
    };

    let (last, earlier, none) = (go_back(), go_back(), go_back());
    assert!(last.1 && earlier.1 && earlier.0 < last.0, "{last:?} {earlier:?}");
    assert_eq!(none.0, earlier.0);
    assert!(none.2.is_some_and(|text| text.contains("events before this one")));
}

#[test]
fn a_step_within_a_row_leads_to_its_own_handler() {
    let mut store = open_any("#AQ7aQt1ZM8714Fe3DXYmNJA");
    store.dispatch(Msg::Seek(Time::ms(400)));
    let open_row = |store: &mut Store| {
        let story = Page::of(store, false).run.story.unwrap();
        story.rows.iter().find(|row| row.sentence.contains("won")).unwrap().clone()
    };
    let position = open_row(&mut store).position;
    store.dispatch(Msg::Story(StoryMsg::Open(Some(position))));

    let reason = open_row(&mut store).reason.unwrap();
    assert_eq!(open_row(&mut store).handler, Some(reason.record));

    let denial = reason.steps.iter().find(|step| step.sentence.contains("denied")).unwrap();
    store.dispatch(Msg::Story(StoryMsg::Seek(denial.record)));
    assert_eq!(open_row(&mut store).handler, Some(denial.record));
}

/// The story of the first violation in the example run of a rule.
fn story_without(rule: Rule) -> Vec<String> {
    let (_, _, mut store) = examples().into_iter().find(|it| it.0 == rule).expect("a violation");
    sentences(&mut store)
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
    let (_, _, store) = examples().into_iter().find(|it| it.0 == Rule::CountsVote).unwrap();
    for record in store.timeline().records(Time::ZERO, Time::NEVER, usize::MAX) {
        assert_eq!(record.consequences.quorum_counts, [], "{record:?}");
    }
}

#[test]
fn a_strike_just_before_a_win_forecasts_no_interruption() {
    let mut store = at_end("servers 3; seed 7; end 190932us");
    store.dispatch(Msg::Algorithm(AlgorithmMsg::Switch(Rule::CountsVote)));
    assert_eq!(crate::support::headline(&mut store).detail, "Writes can commit.");
}

#[test]
fn a_manual_run_from_initial_logs_has_a_story_and_a_replay() {
    let mut store = at_end(
        "servers 3; manual on; rules off up-to-date-log; log S1 1 1 1; log S2 1 2; log S3 1 2; commit S2 2; \
         at 1ms timeout S1; at 2ms deliver S1->S2; at 3ms deliver S2->S1; end 3ms",
    );
    store.dispatch(Msg::SeekRecord(store.timeline().world().violations()[0].0));
    let story = sentences(&mut store);
    assert_eq!(story, ["S1 became leader in term 3.", "S2 voted for S1 in term 3."]);

    store.dispatch(Msg::Violation(ViolationMsg::Replay));
    let text = Page::of_one_run(&store).chrome.notice.unwrap().text;
    assert!(text.contains("Now: S2 denied its vote"), "{text}");
    assert!(store.timeline().world().violations().is_empty());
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
        let mut store = at_end(&lines);
        let violations = store.timeline().world().violations().to_vec();
        let (record, _) = violations.iter().find(|(_, it)| it.property == property).unwrap();

        store.dispatch(Msg::SeekRecord(*record));
        let rows = explanation(&mut store).rows;
        assert!(rows.len() <= 8 && rows[0].record == *record, "{property:?}");
        assert!(rows.iter().any(|row| row.skipped_rule.is_some()), "{property:?}: {rows:#?}");
    }
}
