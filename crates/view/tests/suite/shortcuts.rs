//! A key that is meant for the page never injects a fault because a menu is open.

use crate::support::{open, server};
use sim::Time;
use view::Page;
use view::choice::{ComposeKind, MenuTarget};
use view::keys::TABLE;
use view::msg::Msg;
use view::panel::Item;

#[test]
fn a_key_in_a_menu_has_no_other_meaning_outside_it() {
    let mut store =
        open("raft-scenario 1\nservers 3\nseed 7\nat 1ms timeout S1\nat 2ms crash S3\n");
    store.dispatch(Msg::Seek(Time::ms(8)));
    let message = store.timeline().world().messages().next().expect("a request").id;
    let mut items: Vec<Item> = Vec::new();
    store.dispatch(Msg::SelectMessage(message));
    for of in [
        MenuTarget::Selection,
        MenuTarget::Server(server(1)),
        MenuTarget::Server(server(3)),
        MenuTarget::Link(server(1), server(2)),
    ] {
        store.dispatch(Msg::OpenMenu(of));
        let sections = Page::of_one_run(&store).run.card.menu.expect("a menu").sections;
        items.extend(sections.into_iter().flat_map(|it| it.rows).flat_map(|it| it.items));
    }
    store.dispatch(Msg::OpenMenu(MenuTarget::Nothing));
    store.dispatch(Msg::Compose(ComposeKind::Servers));
    items.extend(
        Page::of_one_run(&store).run.cluster.group_picker.clone().expect("a composer").actions,
    );

    let same = [
        ("c", "Crash"),
        ("r", "Restart"),
        ("z", "Freeze"),
        ("t", "Time out"),
        ("x", "Drop"),
        ("D", "Duplicate"),
        ("g", "Several"),
        ("a", "Members"),
        ("h", "Restore"),
    ];
    let shown: Vec<&str> = TABLE.iter().flat_map(|row| row.label.split([' ', ','])).collect();
    let is_global = |key: &str| shown.contains(&key) || "0123456789=_<>-,".contains(key);
    assert!(30 < items.iter().filter(|it| !it.key.is_empty()).count());
    for Item { key, label, .. } in items.iter().filter(|it| !it.key.is_empty() && is_global(it.key))
    {
        assert!(same.iter().any(|it| it.0 == *key && label.starts_with(it.1)), "{key}: {label}");
    }
}

#[test]
fn the_cluster_menu_needs_no_selection_and_escape_closes_it() {
    use view::Page;

    let mut store = crate::support::open("servers=3&seed=7&at=1s");
    store.dispatch(view::msg::Msg::ToggleClusterMenu);
    let menu = Page::of_one_run(&store).run.card.menu.expect("the menu");
    let mut items = menu.sections.iter().flat_map(|it| &it.rows).flat_map(|it| &it.items);
    store.dispatch(
        items.find(|it| it.label.starts_with("Add S4")).expect("a new server").message.clone(),
    );
    assert_eq!(Page::of_one_run(&store).chrome.header.servers, 4);
    store.dispatch(crate::support::meaning("Escape", &store).expect("a key"));
    assert_eq!(Page::of_one_run(&store).run.card.menu, None);
}

#[test]
fn a_remote_turns_the_notes_on_the_stage_and_seeks_in_the_lab() {
    use view::msg::Msg;
    use view::panel::Keystroke;
    use view::stage::Screen;
    let mut store = open("lesson/cut-off-leader");
    store.dispatch(Msg::SetScreen(Screen::Stage));
    let msg = |store: &view::store::Store, key, is_embedded| {
        Keystroke { key, store, menu: None, is_embedded }.msg()
    };
    assert_eq!(msg(&store, "PageDown", false), Some(Msg::Advance));
    assert_eq!(msg(&store, "w", false), Some(Msg::SetScreen(Screen::Present)));
    assert_eq!(msg(&store, "w", true), None);
    store.dispatch(Msg::SetScreen(Screen::Lab));
    assert!(matches!(msg(&store, "PageDown", false), Some(Msg::SeekBy(_))));
}
