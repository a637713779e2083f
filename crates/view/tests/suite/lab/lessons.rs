//! Lessons, and a reader's own scenario.

use super::*;
use crate::support::in_lab;
use crate::support::run_view;
use std::rc::Rc;
use view::tools::{ScenarioMsg, ShareMsg};
use view_player::PlayerMsg;

#[test]
#[ignore = "slow"]
fn a_lesson_goes_on_at_the_readers_pace_and_can_be_left_and_taken_up() {
    for lesson in scenario::lessons::ALL {
        let mut lab = open(&format!("#lesson/{}", lesson.name));
        let first = Page::of(&lab, false).lesson.expect("a lesson");
        assert_eq!(first.note_number, 1);
        assert!(!lab.player().is_moving());
        for position in 2..=first.of {
            lab.dispatch(PlayerMsg::NextNote);
            play(&mut lab, 8_000);
            assert!(!lab.player().is_moving(), "{}: arrived at note {position}", lesson.name);
            assert_eq!(
                Page::of(&lab, false).lesson.map(|lesson| lesson.note_number),
                Some(position)
            );
        }
        lab.dispatch(PlayerMsg::PreviousNote);
        assert_eq!(
            Page::of(&lab, false).lesson.map(|lesson| lesson.note_number),
            Some(first.of - 1)
        );
        let up = run_view(&lab).cluster.servers.clone().into_iter();
        let up = up.rev().find(|server| server.role != RoleKind::Down).expect("a server is up");
        lab.dispatch(PlayerMsg::Act(ServerAction::Crash(up.id).into()));
        assert!(Page::of(&lab, false).lesson.is_some_and(|lesson| lesson.has_diverged));
        lab.dispatch(PlayerMsg::NextNote);
        let back = Page::of(&lab, false).lesson.expect("the lesson");
        assert!(!back.has_diverged && back.note_number == first.of);
    }
}

#[test]
fn another_branch_ends_the_passage_of_a_lesson() {
    let mut lab = open("#lesson/cut-off-leader");
    lab.dispatch(PlayerMsg::Seek(Time::ms(300)));
    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(5)).into()));
    let branches: Vec<_> = in_lab(&lab).run().timeline.branches.iter().map(|one| one.id).collect();
    lab.dispatch(PlayerMsg::PreviousNote);
    lab.dispatch(PlayerMsg::NextNote);
    play(&mut lab, 320);
    lab.dispatch(PlayerMsg::SwitchBranch(branches[1]));
    assert!(!lab.player().is_moving());
    let place = in_lab(&lab).lesson.map(|lesson| lesson.note_number);
    lab.dispatch(PlayerMsg::PlayOrPause);
    play(&mut lab, 30_000);
    assert_eq!(in_lab(&lab).lesson.map(|lesson| lesson.note_number), place);
}

#[test]
fn a_lesson_is_shared_at_the_shown_moment_unless_one_chooses_its_beginning() {
    let mut lab = open("lesson/cut-off-leader");
    lab.dispatch(PlayerMsg::NextNote);
    while lab.player().is_moving() {
        lab.dispatch(PlayerMsg::Tick(16.0));
    }
    lab.dispatch(Msg::OpenDialog(DialogKind::Share));
    let link = |lab: &Lab| match Page::of(lab, false).dialog.map(Rc::unwrap_or_clone) {
        Some(Dialog::Share(view)) => view.exports.url.clone(),
        other => panic!("{other:?}"),
    };
    assert_eq!(open(&link(&lab)).player().timeline().now(), lab.player().timeline().now());
    lab.dispatch(view::msg::Msg::Share(ShareMsg::FromStart(true)));
    assert!(link(&lab).ends_with("#lesson/cut-off-leader"));
    // One's own lesson begins at its first note, too.
    let text = "raft-scenario 1\ntitle Mine\nservers 3\nat 500ms\nnote One.\nat 900ms\nnote Two.\n";
    lab.dispatch(Msg::CloseDialog);
    lab.dispatch(Msg::Scenario(ScenarioMsg::Edit(text.into())));
    lab.dispatch(Msg::Scenario(ScenarioMsg::Run));
    lab.dispatch(PlayerMsg::NextNote);
    while lab.player().is_moving() {
        lab.dispatch(PlayerMsg::Tick(16.0));
    }
    lab.dispatch(Msg::OpenDialog(DialogKind::Share));
    lab.dispatch(view::msg::Msg::Share(ShareMsg::FromStart(true)));
    let begins = open(link(&lab).split('#').next_back().expect("a link"));
    assert_eq!(Page::of(&begins, false).lesson.map(|it| it.note_number), Some(1));
}

#[test]
fn nothing_behind_a_question_is_seen_before_it_is_answered() {
    let mut lab = open("lesson/up-to-date-log");
    let asks = {
        let lesson = lab.player().playback.lesson().expect("a lesson").scenario.clone();
        lesson.lesson.questions[0].moment.at
    };
    let last = |lab: &Lab| in_lab(lab).run().timeline.markers.last().map(|it| it.time);
    assert!(last(&lab).is_none_or(|time| time <= asks), "{:?}", last(&lab));
    lab.dispatch(PlayerMsg::Fit);
    assert!(last(&lab).is_none_or(|time| time <= asks), "{:?}", last(&lab));
}

/// A link, a reload and a copied text keep what a teacher wrote, whatever was clicked.
#[test]
fn the_readers_own_scenario_keeps_its_words_whatever_is_done() {
    let keeps = |lab: &Lab, after: &str| {
        let text = match Page::of(
            &{
                let mut lab = lab.clone();
                lab.dispatch(Msg::OpenDialog(DialogKind::Share));
                lab
            },
            false,
        )
        .dialog
        .map(Rc::unwrap_or_clone)
        {
            Some(Dialog::Share(view)) => view.text.clone(),
            _ => panic!("{after}: no dialog"),
        };
        for words in ["title Mine", "note First.", "expect finally S1 is down"] {
            assert!(text.contains(words), "{after}: {text}");
        }
        // The last note is about the first branch.
        assert_eq!(
            text.contains("note Last."),
            !lab.player().playback.lesson_is_left(),
            "{after}: {text}"
        );
        let link = lab.link().expect("a link");
        assert!(Page::of(&open(&link), false).lesson.is_some(), "{after}: the link has no notes");
        let mut again = open("");
        assert!(again.return_to(&lab.visit()), "{after}");
        assert_eq!(Page::of(&again, false).chrome.header.title, "Mine", "{after}");
    };
    let written = || {
        let mut lab = open(WRITTEN);
        lab.dispatch(PlayerMsg::NextNote);
        lab.dispatch(PlayerMsg::NextNote);
        assert!(Page::of(&lab, false).lesson.expect("a lesson").is_last);
        lab
    };
    let mut closed = written();
    closed.dispatch(PlayerMsg::CloseLesson);
    assert!(Page::of(&closed, false).lesson.is_none());
    keeps(&closed, "play on");
    closed.dispatch(PlayerMsg::PlayOrPause);
    closed.dispatch(PlayerMsg::Act(ServerAction::Crash(server(2)).into()));
    keeps(&closed, "an act");
    closed.dispatch(Msg::OpenDialog(DialogKind::Lessons));
    let Some(Dialog::Lessons(course)) = Page::of(&closed, false).dialog.map(Rc::unwrap_or_clone)
    else {
        panic!("no dialog")
    };
    assert_eq!(course.closed_scenario.as_deref(), Some("Your scenario: Mine"));
    closed.dispatch(PlayerMsg::ReopenLesson);
    assert_eq!(Page::of(&closed, false).lesson.expect("it is back").note, "Last.");
    let mut acted = written();
    acted.dispatch(PlayerMsg::Seek(Time::ms(450)));
    acted.dispatch(PlayerMsg::Act(ServerAction::Crash(server(2)).into()));
    keeps(&acted, "a branch");
    // A built-in lesson can be opened by its name, and leaves.
    let mut lesson = open("lesson/clean-election");
    lesson.dispatch(PlayerMsg::CloseLesson);
    assert_eq!(Page::of(&lesson, false).chrome.header.title, "");
}

#[test]
fn every_error_is_shown_and_corrected_by_a_click() {
    let mut lab = open("");
    lab.dispatch(Msg::OpenTool(Tool::Scenario));
    let text = "raft-scenario 1\nservers 3\nat 1,5s kill S1\nat 2 heal\nat 2100 heal\n";
    lab.dispatch(Msg::Scenario(ScenarioMsg::Edit(text.to_owned())));
    let view =
        |lab: &Lab| match Page::of(lab, false).drawer.expect("a drawer").content.as_ref().clone() {
            Content::Scenario(text) => text,
            Content::Settings(..)
            | Content::Network(_)
            | Content::Rules(_)
            | Content::Status(_)
            | Content::Find(..)
            | Content::Compare(..)
            | Content::Import(_) => {
                panic!("another tool")
            }
        };
    let errors = view(&lab).errors;
    assert_eq!(errors.iter().map(|it| it.line).collect::<Vec<_>>(), [3, 4, 5]);
    assert_eq!(errors[0].correction.as_deref(), Some("Change to 1.5s"));
    let mut presses = 0;
    while !view(&lab).errors.is_empty() {
        lab.dispatch(Msg::Scenario(ScenarioMsg::Correct(0)));
        presses += 1;
        assert!(presses < 9, "{:?}", view(&lab));
    }
    let text = view(&lab).text;
    // A unit that is missing is one that makes sense there.
    assert!(text.ends_with("at 1.5s crash S1\nat 2s heal\nat 2100ms heal\n"), "{text}");
    lab.dispatch(Msg::Scenario(ScenarioMsg::NewLesson));
    assert!(view(&lab).errors.is_empty() && view(&lab).text.contains("note "));
    lab.dispatch(Msg::Scenario(ScenarioMsg::File("seed".into())));
    assert_eq!(view(&lab).text, "seed");
    lab.dispatch(Msg::Scenario(ScenarioMsg::File("note caf\u{fffd}".into())));
    assert!(view(&lab).errors[0].message.contains("UTF-8"));
}

#[test]
fn the_end_of_a_scenario_is_where_its_text_ends() {
    let mut lab = open(WRITTEN);
    lab.dispatch(PlayerMsg::ToEnd);
    let end = lab.player().timeline().now();
    assert_eq!(end, Time::ms(1_600));
    let mut fresh = led();
    fresh.dispatch(PlayerMsg::Seek(Time::ms(300)));
    fresh.dispatch(PlayerMsg::ToEnd);
    assert_eq!(fresh.player().timeline().now(), Time::ms(600));
}
