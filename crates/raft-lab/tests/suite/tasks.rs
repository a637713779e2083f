//! Scenarios with buttons: their syntax, and what `check` proves about them.

use crate::verdicts::on;

/// The goal is in line 6, and its first button in line 7.
const TASK: &str = "servers 3\nat 0us timeout S1\nat 200ms crash S2 S3\nat 300ms\n\
    goal Commit the order.\nbutton Order #7\ndo put order/7 paid\nbutton Restart S2\ndo restart S2\n\
    when order/7 = paid committed\nthen Two are enough.\nend 420ms\nexpect finally request 1 acknowledged";

fn check(old: &str, new: &str) -> (i32, String) {
    assert!(TASK.contains(old), "{old}");
    on(&["check", "-"], &TASK.replacen(old, new, 1))
}

fn parse(lines: &str) -> scenario::Scenario {
    scenario::parse(&format!("raft-scenario 1\n{lines}")).expect(lines)
}

#[test]
fn a_task_passes_if_its_expectations_hold_after_every_win() {
    let (code, text) = check("", "");
    assert!(
        code == 0 && text.contains("2 of 4; the shortest is \"Order #7\", \"Restart S2\""),
        "{text}"
    );
}

#[test]
fn an_expectation_that_fails_after_only_one_win_names_its_clicks() {
    let third = "button Restart S3\ndo restart S3\nexpect finally S3 is down\nwhen";
    let (code, text) = check("when", third);
    assert!(code == 1 && text.contains("line 13: expected finally S3 is down"), "{text}");
    assert!(text.contains("after clicking \"Order #7\", \"Restart S3\""), "{text}");
}

#[test]
fn a_task_fails_if_nothing_wins_or_if_it_needs_no_click() {
    for (old, new, expected) in [
        ("do restart S2", "do crash S1", "line 11: expected the goal to be reached"),
        ("end 420ms", "end 301ms", "\"order/7 = paid committed\" never holds"),
        ("order/7 = paid committed", "S2 is down", "a goal that needs a click"),
        ("at 300ms", "at 300ms restart S3\nat 300ms put order/7 paid", "a goal that needs a click"),
        ("end 420ms", "end 900s", "write an earlier end"),
    ] {
        let (code, text) = check(old, new);
        assert!(code == 1 && text.contains(expected), "{new}: {text}");
    }
}

#[test]
fn a_mistake_in_the_buttons_has_its_line() {
    for (old, new, line, expected) in [
        ("do restart S2\n", "", 9, "“do …” after it"),
        ("button Order #7\n", "", 7, "“button …” before it"),
        ("goal Commit the order.\n", "", 6, "“goal …” before it"),
        ("when", "heal\nwhen", 11, "do heal"),
        ("restart S2", "restart S9", 10, "S1 to S3"),
        ("when", "button C\ndo heal\nbutton D\ndo heal\nwhen", 13, "at most 3 buttons"),
        ("end", "at 400ms heal\nend", 13, "no timed action"),
        ("end", "at 400ms\ngoal More.\nwhen no leader\nend", 7, "one goal"),
        ("end 420ms", "end 300ms", 7, "later than the goal"),
        ("restart S2", "set manual on", 10, "manual off"),
    ] {
        let text = format!("raft-scenario 1\n{}", TASK.replacen(old, new, 1));
        let error = scenario::parse(&text).unwrap_err();
        assert!(error.line == line && error.to_string().contains(expected), "{new}: {error}");
    }
}

#[test]
fn buttons_have_everyday_spellings_and_survive_printing() {
    for (old, new) in [
        ("do restart S2", "DO  Restart s2 // again"),
        ("order/7 paid", "order/7 = paid"),
        ("\n", "\r\n"),
    ] {
        assert_eq!(parse(&TASK.replace(old, new)), parse(TASK), "{new}");
    }

    let rich = TASK.replace(
        "do restart S2",
        "button ko 재시작\ndo restart S2 S3\ndo add S4\npin store\nmark index",
    );
    let scenario = parse(&rich);
    assert_eq!(scenario.lesson.buttons().map(|it| it.actions.len()).collect::<Vec<_>>(), [1, 3]);
    assert_eq!(scenario::parse(&scenario::print(&scenario)).unwrap(), scenario);
}

#[test]
fn a_task_that_was_continued_in_the_lab_prints_as_a_valid_scenario() {
    let mut scenario = parse(TASK);
    scenario.script.actions.extend(parse("at 400ms crash S1").script.actions);
    let text = scenario::print(&scenario);
    assert!(text.contains("# button Order #7\n# do put order/7 paid\n"), "{text}");
    assert_eq!(scenario::parse(&text).unwrap().script, scenario.script);
}
