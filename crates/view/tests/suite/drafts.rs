//! A scenario text that was not run is never lost.

use crate::support::open;
use view::Page;
use view::choice::Tool;
use view::msg::Msg;
use view::store::Store;
use view::tools::{ScenarioMsg, SettingsMsg};

fn write(store: &mut Store, text: &str) {
    store.dispatch(Msg::Scenario(ScenarioMsg::Edit(text.into())));
}

fn has_old_draft(store: &mut Store) -> bool {
    if Page::of(store, false).drawer.and_then(crate::support::draft).is_none() {
        store.dispatch(Msg::OpenTool(Tool::Scenario));
    }
    Page::of(store, false).drawer.and_then(crate::support::draft).is_some_and(|it| it.has_old_draft)
}

fn restore(store: &mut Store) -> Option<String> {
    assert!(has_old_draft(store));
    store.dispatch(Msg::Scenario(ScenarioMsg::RestoreDraft));
    store.visit().draft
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
        let mut store = open("servers=3");
        write(&mut store, "my draft");
        store.dispatch(replace.clone());
        assert_ne!(store.visit().draft.as_deref(), Some("my draft"), "{replace:?}");
        let mut reloaded = open("");
        reloaded.dispatch(Msg::Reload(Box::new(store.visit())));
        for mut store in [store, reloaded] {
            assert_eq!(restore(&mut store).as_deref(), Some("my draft"), "{replace:?}");
        }
    }
}

#[test]
fn restoring_cycles_through_the_drafts_and_loses_none() {
    let mut store = open("servers=3");
    for text in ["one", "two"] {
        write(&mut store, text);
        store.dispatch(Msg::Scenario(ScenarioMsg::NewLesson));
    }
    write(&mut store, "three");
    let seen = [(); 4].map(|()| restore(&mut store).unwrap_or_default());
    assert_eq!(seen, ["two", "one", "three", "two"]);
}

#[test]
fn typing_running_and_an_untouched_template_leave_nothing_to_restore() {
    let mut store = open("servers=3");
    store.dispatch(Msg::Scenario(ScenarioMsg::NewLesson));
    store.dispatch(Msg::Scenario(ScenarioMsg::DiscardDraft));
    write(&mut store, "raft-scenario");
    write(&mut store, "raft-scenario 1\n");
    store.dispatch(Msg::Scenario(ScenarioMsg::Run));
    assert!(!has_old_draft(&mut store));
}
