//! A scenario text that was not run is never lost.

use crate::support::open;
use view::msg::Msg;
use view::tools::{ScenarioMsg, SettingsMsg};
use view::{Lab, Page};
use view_player::choice::Tool;

fn write(lab: &mut Lab, text: &str) {
    lab.dispatch(Msg::Scenario(ScenarioMsg::Edit(text.into())));
}

fn has_old_draft(lab: &mut Lab) -> bool {
    if Page::of(lab, false).drawer.and_then(crate::support::draft).is_none() {
        lab.dispatch(Msg::OpenTool(Tool::Scenario));
    }
    Page::of(lab, false).drawer.and_then(crate::support::draft).is_some_and(|it| it.has_old_draft)
}

fn restore(lab: &mut Lab) -> Option<String> {
    assert!(has_old_draft(lab));
    lab.dispatch(Msg::Scenario(ScenarioMsg::RestoreDraft));
    lab.visit().draft
}

#[test]
fn a_draft_that_is_replaced_can_be_restored_even_after_a_reload() {
    for replace in [
        Msg::Scenario(ScenarioMsg::NewLesson),
        Msg::Scenario(ScenarioMsg::File("raft-scenario 1\n".into())),
        Msg::Scenario(ScenarioMsg::File("\u{fffd}".into())),
        Msg::Scenario(ScenarioMsg::DiscardDraft),
        Msg::Settings(SettingsMsg::Start),
        Msg::OpenLesson("figure-7"),
        Msg::OpenFragment("servers=5".into()),
    ] {
        let mut lab = open("servers=3");
        write(&mut lab, "my draft");
        lab.dispatch(replace.clone());
        assert_ne!(lab.visit().draft.as_deref(), Some("my draft"), "{replace:?}");
        let mut reloaded = open("");
        reloaded.dispatch(Msg::Reload(Box::new(lab.visit())));
        for mut lab in [lab, reloaded] {
            assert_eq!(restore(&mut lab).as_deref(), Some("my draft"), "{replace:?}");
        }
    }
}

#[test]
fn restoring_cycles_through_the_drafts_and_loses_none() {
    let mut lab = open("servers=3");
    for text in ["one", "two"] {
        write(&mut lab, text);
        lab.dispatch(Msg::Scenario(ScenarioMsg::NewLesson));
    }
    write(&mut lab, "three");
    let seen = [(); 4].map(|()| restore(&mut lab).unwrap_or_default());
    assert_eq!(seen, ["two", "one", "three", "two"]);
}

#[test]
fn typing_running_and_an_untouched_template_leave_nothing_to_restore() {
    let mut lab = open("servers=3");
    lab.dispatch(Msg::Scenario(ScenarioMsg::NewLesson));
    lab.dispatch(Msg::Scenario(ScenarioMsg::DiscardDraft));
    write(&mut lab, "raft-scenario");
    write(&mut lab, "raft-scenario 1\n");
    lab.dispatch(Msg::Scenario(ScenarioMsg::Run));
    assert!(!has_old_draft(&mut lab));
}
