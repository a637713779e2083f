//! Stored runs keep their revision of the simulator, and new ones get the newest.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use crate::support::open;
use scenario::link::{self, LessonPosition, ShareLink};
use sim::{Run, Settings};
use view::Lab;
use view::msg::Msg;
use view::tools::{ScenarioMsg, SettingsMsg};

/// The link that the last release made at a note of a lesson.
fn old_link(lesson: &scenario::lessons::Lesson, note: usize) -> (String, sim::Digest) {
    let mut scenario = lesson.scenario();
    scenario.script.settings.revision = 0;
    let mut run = Run::new(&scenario.script);
    while run.step(&scenario.script, scenario.notes[note].moment.at).is_some() {}

    let reading =
        LessonPosition { name: lesson.name.into(), text: String::new(), note: note as u32 };
    let link = ShareLink { lesson: Some(reading), ..ShareLink::to(scenario.script, run.world()) };
    (link::encode(&link).unwrap(), run.world().digest())
}

fn revision(lab: &Lab) -> u32 {
    lab.player().timeline().world().settings().revision
}

#[test]
fn an_old_link_to_a_lesson_opens_inside_it_and_stays_there_after_a_reload() {
    for lesson in test_scale::sample(scenario::lessons::ALL) {
        for note in [0, lesson.scenario().notes.len() - 1] {
            let (link, digest) = old_link(lesson, note);
            let opened = open(&link);
            let mut reloaded = open("");
            assert!(reloaded.return_to(&opened.visit()));
            let shared = open(&opened.visit().fragment);

            for lab in [opened, reloaded, shared] {
                let playback = &lab.player().playback;
                assert_eq!(playback.lesson().unwrap().name, Some(lesson.name));
                assert!(playback.is_as_written() && !playback.lesson_is_left(), "{}", lesson.name);
                assert_eq!((revision(&lab), lab.player().timeline().world().digest()), (0, digest));
            }
        }
    }
}

#[test]
fn a_new_run_from_the_settings_of_an_old_one_has_the_newest_revision() {
    let mut lab = open("raft-scenario 1\nrevision 0\nat 1s crash S1");
    assert_eq!(revision(&lab), 0);

    lab.dispatch(Msg::Settings(SettingsMsg::SetSeed(9)));
    lab.dispatch(Msg::Settings(SettingsMsg::Start));
    assert_eq!(lab.player().timeline().branch().script().seed, 9);
    assert_eq!(revision(&lab), Settings::REVISION);
}

#[test]
fn a_stored_run_shows_its_text_as_it_was_typed_with_its_revision() {
    let typed = "raft-scenario 1\nprofile paper # mine\nat 0.4s crash S1\n";
    let mut visit = open(&typed.replace("profile", "revision 0\nprofile")).visit();
    visit.text = Some(typed.to_owned());

    let mut lab = open("");
    assert!(lab.return_to(&visit));
    let saved = format!("{:?}", lab.dispatch(Msg::Scenario(ScenarioMsg::Save)));
    assert!(saved.contains(r"1\nrevision 0\nprofile paper # mine\nat 0.4s crash S1"), "{saved}");

    visit.draft = Some(typed.to_owned());
    assert!(lab.return_to(&visit));
    assert!(!crate::support::sharing(&lab).has_draft);
}

#[test]
fn a_stored_run_keeps_its_text_although_its_profile_has_gained_autopilot() {
    let typed = "raft-scenario 1\nprofile consul-1.20 # mine\nat 20s add S6\n";
    let mut visit = open(&typed.replace("profile", "raft autopilot off\nprofile")).visit();
    visit.text = Some(typed.to_owned());

    let mut lab = open("");
    assert!(lab.return_to(&visit));
    let saved = format!("{:?}", lab.dispatch(Msg::Scenario(ScenarioMsg::Save)));
    assert!(
        saved.contains(r"1\nraft autopilot off\nprofile consul-1.20 # mine\nat 20s"),
        "{saved}"
    );
}
