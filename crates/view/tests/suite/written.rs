//! Scenarios that a reader writes and runs in the page.

use crate::support::{act, open_any, seek, server};
use sim::{ServerAction, Time};
use std::rc::Rc;
use view::msg::Msg;
use view::tools::{Content, Dialog, ScenarioMsg, SettingsMsg, TableMsg};
use view::{DialogKind, Lab, Page};
use view_player::PlayerMsg;
use view_player::choice::Tool;

/// The text in the editor.
fn text(lab: &Lab) -> String {
    let drawer = Page::of(lab, false).drawer.expect("a drawer");
    let Content::Scenario(view) = drawer.content.as_ref().clone() else { panic!("another tool") };
    view.text
}

#[test]
fn comments_survive_an_action_undo_a_reload_and_share() {
    let own = "raft-scenario 1\n# Why three?\nservers 3\nseed 7\nat 900ms crash S1 # the leader\n";
    let mut lab = open_any("");
    lab.dispatch(Msg::OpenTool(Tool::Scenario));
    lab.dispatch(Msg::Scenario(ScenarioMsg::Edit(own.to_owned())));
    lab.dispatch(Msg::Scenario(ScenarioMsg::Run));
    assert_eq!(text(&lab), own);
    lab.dispatch(PlayerMsg::Seek(Time::ms(3_000)));
    assert_eq!(text(&lab), own, "also beyond its end");
    let server = lab.player().timeline().world().servers()[1].node().id();
    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server).into()));
    let changed = "raft-scenario 1\n# Why three?\nservers 3\nseed 7\n\nat 900ms crash S1  # the leader\nat 3s crash S2\n";
    assert_eq!(text(&lab), changed);

    let mut reloaded = open_any("");
    reloaded.dispatch(Msg::Reload(Box::new(lab.visit())));
    assert_eq!(text(&reloaded), changed);
    reloaded.dispatch(Msg::Undo);
    assert_eq!(text(&reloaded), own);

    reloaded.dispatch(Msg::OpenDialog(DialogKind::Share));
    assert!(
        matches!(Page::of(&reloaded, false).dialog.map(Rc::unwrap_or_clone), Some(Dialog::Share(view)) if view.text == own)
    );
}

#[test]
fn a_comment_keeps_the_other_branches_and_a_change_says_that_it_leaves_them() {
    let mut lab = open_any("servers=3&at=1s;text");
    act(&mut lab, ServerAction::Crash(server(1)));
    seek(&mut lab, 500);
    act(&mut lab, ServerAction::Crash(server(2)));

    let commented = text(&lab) + "# mine\n";
    lab.dispatch(Msg::Scenario(ScenarioMsg::Edit(commented.clone())));
    for follow in [Msg::Scenario(ScenarioMsg::SeekToLine(6)), Msg::Scenario(ScenarioMsg::Run)] {
        lab.dispatch(follow);
        assert_eq!((lab.player().timeline().branches().len(), text(&lab)), (2, commented.clone()));
    }

    lab.dispatch(Msg::Scenario(ScenarioMsg::Edit(commented + "at 2s crash S3\n")));
    lab.dispatch(Msg::Scenario(ScenarioMsg::SeekToLine(7)));
    assert!(Page::of(&lab, false).chrome.notice.is_some_and(|notice| notice.text.contains("Undo")));
    lab.dispatch(Msg::Undo);
    assert_eq!(lab.player().timeline().branches().len(), 2);
}

#[test]
fn a_value_that_cannot_be_used_gets_a_message() {
    for messages in [
        vec![Msg::Settings(SettingsMsg::TypeSeed("abc".into())), Msg::Settings(SettingsMsg::Start)],
        vec![Msg::Settings(SettingsMsg::SetFaultInterval("abc".into()))],
    ] {
        let mut lab = open_any("servers=3&at=1s");
        for msg in messages {
            lab.dispatch(msg);
        }
        assert!(
            Page::of(&lab, false).chrome.notice.is_some_and(|notice| notice.text.contains("“abc”"))
        );
        assert_eq!(lab.player().timeline().now(), Time::ms(1_000));
    }
}

#[test]
fn digits_in_the_log_editor_are_a_term_or_a_log_or_get_a_message() {
    let typed = |keys: &str| {
        let mut lab = open_any("servers=3&at=0s;edit");
        for key in keys.chars() {
            lab.dispatch(Msg::Table(TableMsg::Key(key.to_string())));
        }
        let log = lab.scenario().script.settings.start.log(server(1)).to_vec();
        (log, Page::of(&lab, false).chrome.notice.map(|notice| notice.text))
    };
    assert_eq!(typed("1114455666 7"), (vec![1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7], None));
    assert_eq!(typed("12 250"), (vec![12, 250], None));
    assert_eq!(typed("111"), (vec![1, 1, 1], None));

    for (keys, error) in
        [("2 300", "found 300"), ("2 0", "found 0"), (&format!("2 {}", "3".repeat(99)), "at most")]
    {
        let (log, notice) = typed(keys);
        assert!(log == [2] && notice.is_some_and(|text| text.contains(error)), "{keys}");
    }
}

/// Also where its last action is just before its end, or long before.
#[test]
fn the_end_of_a_scenario_is_where_it_says() {
    for (text, ms) in [
        ("at 500ms crash S1\nend 5s\n", 5_000),
        ("at 900ms crash S1\nend 1200ms\n", 1_200),
        ("at 900ms crash S1\nexpect finally S2 has x = 2\nend 1200ms\n", 1_200),
        ("at 900ms crash S1\n", 1_900),
    ] {
        let fragment = format!("scenario/raft-scenario 1\nservers 3\nseed 7\n{text}");
        let mut lab = open_any(&fragment);
        lab.dispatch(PlayerMsg::ToEnd);
        while lab.player().is_seeking() {
            lab.dispatch(PlayerMsg::Tick(0.0));
        }
        assert_eq!(lab.player().timeline().now(), Time::ms(ms), "{text}");
    }
}
