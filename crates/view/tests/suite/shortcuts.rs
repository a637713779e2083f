//! A key that is meant for the page never injects a fault because a menu is open.

use crate::support::{WithRun, open, server};
use sim::Time;
use view::Page;
use view_player::PlayerMsg;
use view_player::choice::{ComposeKind, MenuTarget};
use view_player::keys::TABLE;
use view_player::panel::Item;

#[test]
fn a_key_in_a_menu_has_no_other_meaning_outside_it() {
    let mut lab = open("raft-scenario 1\nservers 3\nseed 7\nat 1ms timeout S1\nat 2ms crash S3\n");
    lab.dispatch(PlayerMsg::Seek(Time::ms(8)));
    let message = lab.player().timeline().world().messages().next().expect("a request").id;
    let mut items: Vec<Item> = Vec::new();
    lab.dispatch(PlayerMsg::SelectMessage(message));
    for of in [
        MenuTarget::Selection,
        MenuTarget::Server(server(1)),
        MenuTarget::Server(server(3)),
        MenuTarget::Link(server(1), server(2)),
    ] {
        lab.dispatch(PlayerMsg::OpenMenu(of));
        let sections = Page::of(&lab, false).run().card.menu.clone().expect("a menu").sections;
        items.extend(sections.into_iter().flat_map(|it| it.rows).flat_map(|it| it.items));
    }
    lab.dispatch(PlayerMsg::OpenMenu(MenuTarget::Nothing));
    lab.dispatch(PlayerMsg::Compose(ComposeKind::Servers));
    items.extend(
        Page::of(&lab, false).run().cluster.group_picker.clone().expect("a composer").actions,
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

    let mut lab = crate::support::open("servers=3&seed=7&at=1s");
    lab.dispatch(PlayerMsg::ToggleClusterMenu);
    let menu = Page::of(&lab, false).run().card.menu.clone().expect("the menu");
    let mut items = menu.sections.iter().flat_map(|it| &it.rows).flat_map(|it| &it.items);
    lab.dispatch(
        items.find(|it| it.label.starts_with("Add S4")).expect("a new server").message.clone(),
    );
    assert_eq!(Page::of(&lab, false).chrome.header.servers, 4);
    lab.dispatch(crate::support::meaning("Escape", &lab).expect("a key"));
    assert_eq!(Page::of(&lab, false).run().card.menu, None);
}

#[test]
fn a_remote_turns_the_notes_on_the_stage_and_seeks_in_the_lab() {
    use view::msg::Msg;
    use view_player::stage::Screen;
    let mut lab = open("lesson/cut-off-leader");
    lab.dispatch(Msg::SetScreen(Screen::Stage));
    let msg = |lab: &view::Lab, key, is_framed: bool| lab.key_msg(key, None, !is_framed);
    assert_eq!(msg(&lab, "PageDown", false), Some(Msg::Advance));
    assert_eq!(msg(&lab, "w", false), Some(Msg::SetScreen(Screen::Present)));
    assert_eq!(msg(&lab, "w", true), None);
    lab.dispatch(Msg::SetScreen(Screen::Lab));
    assert!(matches!(msg(&lab, "PageDown", false), Some(Msg::Player(PlayerMsg::SeekBy(_)))));
}
