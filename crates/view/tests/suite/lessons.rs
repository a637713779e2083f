//! Lessons that ask, and the course.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use crate::support::in_lab;
use crate::support::run_view;
use crate::support::{WithRun, open_any};
use raft::NodeId;
use sim::ServerAction;
use std::rc::Rc;
use view::msg::Msg;
use view::tools::{Course, CourseMsg, Dialog, ScenarioMsg};
use view::{DialogKind, Effect, Lab, Page};
use view_player::PlayerMsg;
use view_player::panel::LessonPanel;

fn lesson(lab: &Lab) -> LessonPanel {
    LessonPanel::of(lab.player()).expect("a lesson is open")
}

fn course(lab: &mut Lab) -> Course {
    lab.dispatch(Msg::OpenDialog(DialogKind::Lessons));
    let Some(Dialog::Lessons(course)) = Page::of(lab, false).dialog.map(Rc::unwrap_or_clone) else {
        panic!("no dialog")
    };
    lab.dispatch(Msg::CloseDialog);
    *course
}

fn play(lab: &mut Lab) {
    for _ in 0..500 {
        if !lab.player().is_moving() {
            return;
        }
        lab.dispatch(PlayerMsg::Tick(16.0));
    }
    panic!("the run does not stop");
}

fn next(lab: &mut Lab) {
    lab.dispatch(PlayerMsg::NextNote);
    play(lab);
}

/// Every question of every lesson, answered with each of its answers.
#[test]
#[ignore = "slow"]
fn the_run_shows_who_was_right_whatever_the_answer() {
    for lesson_of_all in scenario::lessons::ALL {
        let name = lesson_of_all.name;
        let mut lab = open_any(&format!("lesson/{name}"));
        for _ in 1..lesson(&lab).of {
            let question = lesson(&lab).question.filter(|question| question.is_open);
            let Some(question) = question else {
                next(&mut lab);
                continue;
            };
            assert!(question.answers.iter().all(|answer| !answer.is_right), "{name}: no hint");
            let panels = run_view(&lab);
            let now = panels.timeline.end;
            assert!(panels.timeline.markers.iter().all(|marker| marker.time <= now), "{name}");
            assert!(
                panels
                    .timeline
                    .bands
                    .iter()
                    .all(|band| { band.pieces.iter().all(|piece| piece.to <= now) })
            );
            let here = lab.clone();
            for position in 0..question.answers.len() {
                lab = here.clone();
                lab.dispatch(PlayerMsg::Answer(position));
                play(&mut lab);
                let after = lesson(&lab);
                assert_eq!(after.note_number, lesson(&here).note_number + 1, "{name}");
                // The note after it may ask again; then its own question has the place.
                lab.dispatch(PlayerMsg::PreviousNote);
                let shown = lesson(&lab).question.expect("the question");
                assert!(!shown.is_open && shown.answers[position].is_yours, "{name}");
                let right = shown.answers.iter().filter(|answer| answer.is_right).count();
                assert!((1..shown.answers.len()).contains(&right), "{name}");
                lab.dispatch(PlayerMsg::NextNote);
                play(&mut lab);
            }
        }
    }
}

#[test]
fn a_question_is_answered_by_key_by_server_and_not_at_all() {
    let at_question = || {
        let mut lab = open_any("lesson/up-to-date-log");
        next(&mut lab);
        lab
    };
    let lab = at_question();
    let cluster = in_lab(&lab).run().cluster.clone();
    assert!(cluster.awaits_answer);
    let positions: Vec<_> = cluster.servers.iter().map(|server| server.answer_index).collect();
    assert_eq!(positions, [None, Some(0), Some(1), Some(2), Some(3)]);
    let key = |key: &str| crate::support::meaning(key, &lab);
    assert_eq!(key("5"), Some(Msg::Player(PlayerMsg::Answer(3))));
    assert_eq!(key("1"), None, "S1 is no answer");
    let mut passed = at_question();
    next(&mut passed);
    assert_eq!(lesson(&passed).question, None, "who passes is not judged");
    assert_eq!(lesson(&passed).note_number, 3);
    let phrases = open_any("lesson/why-consensus");
    let mut phrases = phrases;
    next(&mut phrases);
    let second = crate::support::meaning("2", &phrases);
    assert_eq!(second, Some(Msg::Player(PlayerMsg::Answer(1))));
}

#[test]
fn a_goal_is_reached_by_the_readers_actions_and_can_be_begun_again() {
    let mut lab = open_any("lesson/majorities");
    let last = lesson(&lab).of;
    for _ in 1..last {
        next(&mut lab);
    }
    let goal = lesson(&lab).goal.expect("a goal");
    assert!(
        goal.explanation.is_none() && goal.conditions.iter().all(|condition| !condition.is_reached)
    );
    let crash = |lab: &mut Lab, number: u8| {
        lab.dispatch(PlayerMsg::Act(ServerAction::Crash(NodeId::new(number).unwrap()).into()));
    };
    crash(&mut lab, 3);
    crash(&mut lab, 4);
    let goal = lesson(&lab).goal.unwrap();
    assert_eq!((goal.faults, &*goal.conditions[0].state), (2, "S3, S4"));
    assert!(goal.conditions[0].is_reached && !lesson(&lab).has_diverged);
    lab.dispatch(PlayerMsg::TypeRequest("put x 2".to_owned()));
    lab.dispatch(PlayerMsg::SendRequest);
    lab.dispatch(PlayerMsg::PlayOrPause);
    play(&mut lab);
    let goal = lesson(&lab).goal.unwrap();
    assert_eq!(goal.faults, 2);
    assert!(goal.explanation.is_some_and(|reason| reason.starts_with("Three of five")));
    lab.dispatch(PlayerMsg::StartAgain);
    let again = lesson(&lab);
    assert_eq!((again.note_number, again.goal.unwrap().faults), (last, 0));
    assert_eq!(in_lab(&lab).run().timeline.branches.len(), 1);
    lab.dispatch(PlayerMsg::PlayOrPause);
    (0..60).for_each(|_| drop(lab.dispatch(PlayerMsg::Tick(16.0))));
    assert!(
        lesson(&lab).goal.unwrap().explanation.is_none(),
        "no act of the first attempt is left"
    );
}

#[test]
fn the_course_knows_what_was_read_and_goes_on_there() {
    let mut lab = open_any("");
    let begin = course(&mut lab);
    assert!(begin.next.is_some_and(|next| next.note_number == 0 && next.row.number == 1));
    assert_eq!(
        begin.chapters.iter().map(|it| it.lessons.len()).sum::<usize>(),
        scenario::lessons::ALL.len()
    );
    lab.dispatch(Msg::OpenLesson("three-roles"));
    next(&mut lab);
    let next_lesson = course(&mut lab).next.unwrap();
    assert_eq!((next_lesson.row.name, next_lesson.note_number), ("three-roles", 2));
    lab.dispatch(Msg::Restart(7));
    lab.dispatch(Msg::Course(CourseMsg::Resume("three-roles")));
    assert_eq!(lesson(&lab).note_number, 2);
    while lesson(&lab).note_number < lesson(&lab).of {
        next(&mut lab);
    }
    let after = course(&mut lab);
    assert!(after.chapters[0].lessons[1].is_done);
    assert_eq!(after.chapters[0].left.as_deref(), Some("1 / 5"));
    assert_eq!(after.next.unwrap().row.name, "why-consensus");
}

const OWN: &str = "raft-scenario 1\ntitle Mine\nat 1s\nnote A.\nat 2s\nnote B.\n";

#[test]
fn a_lesson_that_the_reader_wrote_stays_in_the_list() {
    let mut lab = open_any("");
    lab.dispatch(Msg::Scenario(ScenarioMsg::NewLesson));
    assert!(Page::of(&lab, false).drawer.is_some(), "the editor opens");
    lab.dispatch(Msg::Scenario(ScenarioMsg::Edit(OWN.to_owned())));
    let requests = lab.dispatch(Msg::Scenario(ScenarioMsg::Run));
    let kept = requests.into_iter().find_map(|effect| {
        let Effect::SaveProgress(progress) = effect else { return None };
        Some(progress)
    });
    // The browser gives it back at the next visit.
    let mut later = open_any("").with_course_progress(kept.expect("it is kept"));
    assert_eq!(course(&mut later).user_lessons, [("Mine".to_owned(), 0)]);
    later.dispatch(Msg::Course(CourseMsg::OpenUserLesson(0)));
    assert_eq!(lesson(&later).note, "A.");
    later.dispatch(Msg::OpenDialog(DialogKind::Lessons));
    later.dispatch(Msg::Course(CourseMsg::RemoveUserLesson(0)));
    let Some(Dialog::Lessons(course)) = Page::of(&later, false).dialog.map(Rc::unwrap_or_clone)
    else {
        panic!("no dialog")
    };
    assert_eq!((course.user_lessons.len(), course.removed.as_deref()), (0, Some("Mine")));
    later.dispatch(Msg::Course(CourseMsg::RestoreUserLesson));
    let Some(Dialog::Lessons(course)) = Page::of(&later, false).dialog.map(Rc::unwrap_or_clone)
    else {
        panic!("no dialog")
    };
    assert_eq!((course.user_lessons.len(), course.removed), (1, None));
}

#[test]
fn a_link_keeps_questions_and_goals_of_the_readers_own_lesson() {
    let text = "raft-scenario 1\ntitle Mine\nservers 3\nseed 7\nat 500ms\nask Who leads?\nright leader\n\
                wrong S2 S3\nat 600ms add S4\nat 900ms\ngoal Stop S4.\nwhen S4 is down\nthen So.\n";
    let mut lab = open_any(text);
    let question = lesson(&lab).question.expect("a question");
    let labels: Vec<_> = question.answers.iter().map(|answer| &*answer.label).collect();
    assert!(labels.contains(&"S1") && labels.len() == 3, "{labels:?}");
    next(&mut lab);
    let link = lab.link().expect("a link");
    let opened = open_any(&link);
    assert_eq!(lesson(&opened).goal.expect("the goal is in the link").text, "Stop S4.");
}

fn copied_text(lab: &mut Lab) -> String {
    let requests = lab.dispatch(Msg::Scenario(ScenarioMsg::CopyText));
    let copied = |it| if let Effect::Copy(text) = it { Some(text) } else { None };
    requests.into_iter().find_map(copied).expect("a text is copied")
}

#[test]
fn an_authors_text_is_copied_and_kept_as_it_was_typed() {
    let typed = format!("{OWN}# To do: a question.\n");
    let mut lab = open_any("");
    for draft in [format!("{typed}at noon"), typed.clone()] {
        lab.dispatch(Msg::Scenario(ScenarioMsg::Edit(draft.clone())));
        assert_eq!(copied_text(&mut lab), draft);
    }
    let requests = lab.dispatch(Msg::Scenario(ScenarioMsg::Run));
    let kept = |it| if let Effect::SaveProgress(progress) = it { Some(progress) } else { None };
    let mut later = open_any("").with_course_progress(requests.into_iter().find_map(kept).unwrap());
    later.dispatch(Msg::Course(CourseMsg::OpenUserLesson(0)));
    assert_eq!(copied_text(&mut later), typed);
}

#[test]
fn a_scenario_with_its_own_server_is_refused_and_its_text_stays() {
    let text = format!("{OWN}program\nserver({{}})\n");
    let mut lab = open_any("");
    lab.dispatch(Msg::Scenario(ScenarioMsg::Edit(text.clone())));
    lab.dispatch(Msg::Scenario(ScenarioMsg::Run));
    assert_eq!(copied_text(&mut lab), text);
    for lab in [lab, open_any(&text)] {
        let page = Page::of(&lab, false);
        assert!(page.lesson.is_none(), "its notes would describe another run");
        assert!(
            format!("{:?}", page.chrome.notice).contains("raft-lab run"),
            "{:?}",
            page.chrome.notice
        );
    }
}
