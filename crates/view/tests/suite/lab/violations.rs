//! Violations, and the rules that were disabled.

use super::*;
use view::tools::SettingsMsg;
use view_player::PlayerMsg;
use view_player::tools::ViolationMsg;

#[test]
fn an_entry_that_a_snapshot_has_the_place_of_is_not_reported_to_be_missing() {
    let mut lab = broken_with("raft snapshot-every 2\n");
    while !Page::of(&lab, false)
        .run()
        .why
        .panel
        .violation
        .clone()
        .is_some_and(|it| it.title.ends_with("Leader Completeness"))
    {
        play_on(&mut lab);
    }
    let told = Page::of(&lab, false).run().why.panel.violation.clone().expect("it broke");
    let entries =
        ["S1 has index 2 in its snapshot.", "S3 has noop from term 4 at index 2, but not on disk."];
    assert_eq!(told.entries, entries);
}

#[test]
fn where_a_property_is_violated_play_stops_and_the_page_explains_it() {
    let mut lab = open("");
    lab.dispatch(PlayerMsg::Tick(16.0));
    assert!(Page::of(&lab, false).run().why.panel.violation.is_none());
    lab = broken();
    let told = Page::of(&lab, false).run().why.panel.violation.clone().expect("it broke");
    assert!(told.title.ends_with(": Durable commits"), "{}", told.title);
    // Playing on leads to the next one, and to the one after.
    play_on(&mut lab);
    play_on(&mut lab);
    let page = Page::of(&lab, false);
    let told = page.run().why.panel.violation.clone().expect("it broke again");
    assert_eq!(told.title, "Violated at 2.440 s: Leader Completeness");
    assert_eq!(
        told.text,
        "S3 is leader in term 4 without the committed entry at index 2. x = 7 was acknowledged at 1.585."
    );
    assert_eq!(told.section, "§5.4");
    let entries = [
        "S1 has x=7 from term 1 at index 2.",
        "S3 has noop from term 4 at index 2, but not on disk.",
    ];
    assert_eq!(told.entries, entries);
    assert!(told.steps.last().is_some_and(|step| step.is_here && step.kind == StepKind::Violation));
    let off =
        told.steps.iter().find_map(|step| step.skipped_rule.clone()).expect("a rule was missed");
    assert_eq!(
        off.without,
        "Without the rule entries-on-disk, a server acknowledges entries before persisting them."
    );
    // The ring marks only the selected step, and Logs the conflicting entries.
    let of = |number: u8| {
        let is_it = |it: &&view_player::panel::ServerView| it.id == server(number);
        page.run().cluster.servers.iter().find(is_it).and_then(|it| it.violation_mark).is_some()
    };
    assert_eq!((of(1), of(2), of(3)), (false, false, true));
    let concerns: Vec<Option<usize>> = page
        .run()
        .logs
        .panel
        .table
        .rows
        .iter()
        .map(|row| row.violation_mark.map(|(_, it)| it.number))
        .collect();
    assert_eq!(concerns, [Some(6), None, Some(told.steps.len())]);
}

#[test]
fn how_a_property_was_violated_stays_while_one_looks_at_its_steps() {
    let mut lab = broken();
    let told = |lab: &Lab| {
        Page::of(lab, false).run().why.panel.violation.clone().map(|it| it.title.clone())
    };
    let title = told(&lab).expect("it broke");
    let page = Page::of(&lab, false);
    let steps = page.run().why.panel.violation.clone().expect("it broke").steps.clone();
    lab.dispatch(PlayerMsg::SeekRecord(steps[0].record));
    assert_eq!(told(&lab), Some(title.clone()));
    assert!(
        Page::of(&lab, false)
            .run()
            .why
            .panel
            .violation
            .clone()
            .is_some_and(|it| it.steps[0].is_here)
    );
    // The explanation can be closed, and asked for again.
    let last = steps.last().expect("it has steps").record;
    lab.dispatch(PlayerMsg::SeekRecord(last));
    lab.dispatch(PlayerMsg::CloseViolation);
    assert_eq!(told(&lab), None);
    lab.dispatch(PlayerMsg::Zoom(0.5));
    assert_eq!(told(&lab), None, "it is not told again by itself");
    lab.dispatch(PlayerMsg::SeekRecord(last));
    assert_eq!(told(&lab), Some(title.clone()));
    // An action continues from there.
    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(1)).into()));
    assert_eq!(told(&lab), None);
    lab.dispatch(Msg::Undo);
    lab.dispatch(PlayerMsg::SeekRecord(last));
    assert_eq!(told(&lab), Some(title));
    lab.dispatch(PlayerMsg::PlayOrPause);
    assert_eq!(told(&lab), None);
}

#[test]
fn the_rule_is_put_back_and_the_same_actions_are_played_again() {
    let mut lab = broken();
    assert!(!Page::of(&lab, false).chrome.header.is_standard);
    lab.dispatch(PlayerMsg::Violation(ViolationMsg::Replay));
    assert!(Page::of(&lab, false).chrome.header.is_standard);
    lab.dispatch(PlayerMsg::Seek(Time::ms(5_000)));
    let page = Page::of(&lab, false);
    assert!(
        page.run().why.panel.violation.is_none()
            && page.run().logs.panel.badges.named.iter().all(|badge| badge.violation.is_none())
    );
    let faults = page.run().timeline.jumps[2];
    assert_eq!(faults.1, 4, "what was done is done again");
    lab.dispatch(Msg::Undo);
    assert!(!Page::of(&lab, false).chrome.header.is_standard);
}

#[test]
fn a_rule_that_is_off_says_how_often_it_was_passed_over_and_where_last() {
    let mut lab = open("");
    lab.dispatch(Msg::OpenTool(Tool::Rules));
    lab.dispatch(Msg::Settings(SettingsMsg::RunWithout(raft::Rule::LogNotUpToDate)));
    lab.dispatch(PlayerMsg::SetSpeed(40));
    (0..600).for_each(|_| drop(lab.dispatch(PlayerMsg::Tick(16.0))));
    assert!(Page::of(&lab, false).run().why.panel.violation.is_some(), "it stopped where it broke");
    lab.dispatch(Msg::OpenTool(Tool::Rules));
    let Some(Content::Rules(rules)) =
        Page::of(&lab, false).drawer.map(|it| it.content.as_ref().clone())
    else {
        panic!("the rules are open")
    };
    // Every mistake is folded, and the disabled rule is seen all the same.
    let mistakes = rules.subjects.iter().flat_map(|subject| &subject.mistakes);
    let rows: Vec<_> = mistakes.filter_map(|mistake| mistake.row.as_ref()).collect();
    let [row] = rows.as_slice() else { panic!("{rows:?}") };
    assert!(row.is_off && row.fired == "skipped ×2", "{row:?}");
    let (record, text, _) = row.last.clone().expect("it was passed over");
    assert!(text.starts_with("last 0.584 s, S"), "{text}");
    lab.dispatch(PlayerMsg::SeekRecord(record));
    assert_eq!(Page::of(&lab, false).run().timeline.record, record);
    assert!(rules.off.is_some());
    lab.dispatch(Msg::Settings(SettingsMsg::SearchRules("candidate".into())));
    let Some(Content::Rules(rules)) =
        Page::of(&lab, false).drawer.map(|it| it.content.as_ref().clone())
    else {
        panic!("the rules are open")
    };
    let listed: usize = rules.subjects.iter().map(|subject| subject.mistakes.len()).sum();
    assert!((1..15).contains(&listed), "{listed}");
}
