//! Scenarios that a reader writes and runs in the page.

use crate::support::{act, open_any, seek, server};
use sim::{ServerAction, Time};
use std::rc::Rc;
use view::Page;
use view::choice::{DialogKind, Tool};
use view::msg::Msg;
use view::store::Store;
use view::tools::{Content, Dialog};
use view::tools::{ScenarioMsg, SettingsMsg, TableMsg};

/// The text in the editor.
fn text(store: &Store) -> String {
    let drawer = Page::of_one_run(store).drawer.expect("a drawer");
    let Content::Scenario(view) = drawer.content.as_ref().clone() else { panic!("another tool") };
    view.text
}

#[test]
fn comments_survive_an_action_undo_a_reload_and_share() {
    let own = "raft-scenario 1\n# Why three?\nservers 3\nseed 7\nat 900ms crash S1 # the leader\n";
    let mut store = open_any("");
    store.dispatch(Msg::OpenTool(Tool::Scenario));
    store.dispatch(Msg::Scenario(ScenarioMsg::Edit(own.to_owned())));
    store.dispatch(Msg::Scenario(ScenarioMsg::Run));
    assert_eq!(text(&store), own);
    store.dispatch(Msg::Seek(Time::ms(3_000)));
    assert_eq!(text(&store), own, "also beyond its end");
    let server = store.timeline().world().servers()[1].node().id();
    store.dispatch(Msg::Act(ServerAction::Crash(server).into()));
    let changed = "raft-scenario 1\n# Why three?\nservers 3\nseed 7\n\nat 900ms crash S1  # the leader\nat 3s crash S2\n";
    assert_eq!(text(&store), changed);

    let mut reloaded = open_any("");
    reloaded.dispatch(Msg::Reload(Box::new(store.visit())));
    assert_eq!(text(&reloaded), changed);
    reloaded.dispatch(Msg::Undo);
    assert_eq!(text(&reloaded), own);

    reloaded.dispatch(Msg::OpenDialog(DialogKind::Share));
    assert!(
        matches!(Page::of_one_run(&reloaded).dialog.map(Rc::unwrap_or_clone), Some(Dialog::Share(view)) if view.text == own)
    );
}

#[test]
fn a_comment_keeps_the_other_branches_and_a_change_says_that_it_leaves_them() {
    let mut store = open_any("servers=3&at=1s;text");
    act(&mut store, ServerAction::Crash(server(1)));
    seek(&mut store, 500);
    act(&mut store, ServerAction::Crash(server(2)));

    let commented = text(&store) + "# mine\n";
    store.dispatch(Msg::Scenario(ScenarioMsg::Edit(commented.clone())));
    for follow in [Msg::Scenario(ScenarioMsg::SeekToLine(6)), Msg::Scenario(ScenarioMsg::Run)] {
        store.dispatch(follow);
        assert_eq!((store.timeline().branches().len(), text(&store)), (2, commented.clone()));
    }

    store.dispatch(Msg::Scenario(ScenarioMsg::Edit(commented + "at 2s crash S3\n")));
    store.dispatch(Msg::Scenario(ScenarioMsg::SeekToLine(7)));
    assert!(
        Page::of_one_run(&store).chrome.notice.is_some_and(|notice| notice.text.contains("Undo"))
    );
    store.dispatch(Msg::Undo);
    assert_eq!(store.timeline().branches().len(), 2);
}

#[test]
fn a_value_that_cannot_be_used_gets_a_message() {
    for messages in [
        vec![Msg::Settings(SettingsMsg::TypeSeed("abc".into())), Msg::Settings(SettingsMsg::Start)],
        vec![Msg::Settings(SettingsMsg::SetFaultInterval("abc".into()))],
    ] {
        let mut store = open_any("servers=3&at=1s");
        for msg in messages {
            store.dispatch(msg);
        }
        assert!(
            Page::of_one_run(&store)
                .chrome
                .notice
                .is_some_and(|notice| notice.text.contains("“abc”"))
        );
        assert_eq!(store.timeline().now(), Time::ms(1_000));
    }
}

#[test]
fn digits_in_the_log_editor_are_a_term_or_a_log_or_get_a_message() {
    let typed = |keys: &str| {
        let mut store = open_any("servers=3&at=0s;edit");
        for key in keys.chars() {
            store.dispatch(Msg::Table(TableMsg::Key(key.to_string())));
        }
        let log = store.scenario().script.settings.start.log(server(1)).to_vec();
        (log, Page::of_one_run(&store).chrome.notice.map(|notice| notice.text))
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
        let mut store = open_any(&fragment);
        store.dispatch(Msg::ToEnd);
        while store.is_seeking() {
            store.dispatch(Msg::Tick(0.0));
        }
        assert_eq!(store.timeline().now(), Time::ms(ms), "{text}");
    }
}
