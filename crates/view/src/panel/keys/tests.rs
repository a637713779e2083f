//! The usual meanings of keys.

use super::*;
use crate::panel::MenuView;
use crate::state::choice::Theme;
use crate::state::choice::{ComposeKind, DialogKind, MenuTarget};
use crate::state::store::Store;
use raft::NodeId;
use sim::ServerAction;

fn id(number: u8) -> NodeId {
    NodeId::new(number).expect("a server's number")
}

/// A cluster with a leader, after these messages.
fn after(msgs: &[Msg]) -> Store {
    let mut store = Store::open("", "servers=12&seed=7&at=2s", Language::ENGLISH, Theme::System);
    for msg in msgs {
        store.dispatch(msg.clone());
    }
    store
}

fn message(key: &str, store: &Store) -> Option<Msg> {
    Keystroke { key, store, menu: MenuView::of(store).as_ref(), is_embedded: false }.msg()
}

#[test]
fn a_key_makes_what_is_composed_if_that_can_be_made() {
    let mut store = after(&[Msg::Compose(ComposeKind::Servers)]);
    assert_eq!(message("Enter", &store), None);

    store.dispatch(Msg::MoveToNextGroup(id(3)));
    let crash = Msg::ActAll(vec![ServerAction::Crash(id(3)).into()]);
    assert_eq!(message("c", &store), Some(crash));
    assert_eq!(message("r", &store), None, "it is running already");
    assert_eq!(message("Enter", &after(&[])), None);
}

#[test]
fn a_digit_selects_a_server_and_switches_its_side_while_composing() {
    let quiet = after(&[]);
    assert_eq!(message("3", &quiet), Some(Msg::Select(id(3))));
    assert_eq!(message("25", &quiet), Some(Msg::Select(id(25))));
    assert_eq!(message("0", &quiet), Some(Msg::Fit));

    let selected = after(&[Msg::Select(id(3))]);
    assert_eq!(message("3", &selected), Some(Msg::OpenMenu(MenuTarget::Server(id(3)))));

    let draft = after(&[Msg::Compose(ComposeKind::Partition)]);
    assert_eq!(message("3", &draft), Some(Msg::MoveToNextGroup(id(3))));
    assert_eq!(message("12", &draft), Some(Msg::ReplaceLastMove(id(12))));
}

#[test]
fn what_needs_a_selected_server_does_nothing_without_one() {
    let mut store = after(&[]);
    assert_eq!(message("c", &store), None);

    let leader = store.timeline().world().leader().expect("a leader");
    let action = |action: ServerAction| Some(Msg::Act(action.into()));
    store.dispatch(Msg::Select(leader));
    assert_eq!(message("c", &store), action(ServerAction::Crash(leader)));
    assert_eq!(message("t", &store), action(ServerAction::HeartbeatTimeout(leader)));
    assert_eq!(message("z", &store), action(ServerAction::Pause(leader)));

    store.dispatch(Msg::Act(ServerAction::Pause(leader).into()));
    assert_eq!(message("z", &store), action(ServerAction::Resume(leader)));
}

#[test]
fn escape_leaves_what_was_opened_last() {
    let mut store = after(&[
        Msg::Compose(ComposeKind::Partition),
        Msg::Select(id(1)),
        Msg::NotSaved,
        Msg::OpenDialog(DialogKind::Help),
    ]);
    for expected in [Msg::CloseDialog, Msg::CancelComposing, Msg::Deselect, Msg::DismissNotice] {
        assert_eq!(message("Escape", &store).as_ref(), Some(&expected));
        store.dispatch(expected);
    }
    assert_eq!(message("Escape", &store), None);
}

#[test]
fn a_dialog_keeps_the_keys_to_itself() {
    let open = after(&[Msg::OpenDialog(DialogKind::Help)]);
    assert_eq!(message(" ", &open), None);
    assert_eq!(message("p", &open), None);
}

#[test]
fn the_speed_stays_on_its_slider() {
    assert_eq!(message(".", &after(&[Msg::SetSpeed(FASTEST)])), Some(Msg::SetSpeed(FASTEST)));
    assert_eq!(message(",", &after(&[Msg::SetSpeed(0)])), Some(Msg::SetSpeed(0)));
}

#[test]
fn no_key_has_two_usual_meanings() {
    let mut all: Vec<_> = TABLE
        .iter()
        .filter(|row| matches!(row.meaning, InLab(_)))
        .flat_map(|row| row.keys)
        .collect();
    let count = all.len();
    all.sort_unstable();
    all.dedup();
    assert_eq!(all.len(), count);
}

#[test]
fn two_digits_are_one_number_if_they_come_together_and_there_is_such_a_server() {
    assert_eq!(two_digits(Some((1, 0.0)), "2", 300.0, 25), Some(12));
    assert_eq!(two_digits(Some((2, 0.0)), "0", 300.0, 25), Some(20));
    assert_eq!(two_digits(Some((1, 0.0)), "2", 2_000.0, 25), None);
    assert_eq!(two_digits(Some((1, 0.0)), "2", 300.0, 9), None);
    assert_eq!(two_digits(Some((1, 0.0)), "c", 300.0, 25), None);
    assert_eq!(two_digits(None, "2", 300.0, 25), None);
}

#[test]
fn a_key_is_known_by_what_it_types_or_else_by_its_place() {
    assert_eq!(name("c", "KeyC", false), "c");
    assert_eq!(name("c", "KeyI", false), "c", "Dvorak");
    assert_eq!(name("ㅊ", "KeyC", false), "c", "Hangul");
    assert_eq!(name("с", "KeyE", true), "E", "Cyrillic");
    assert_eq!(name("Process", "KeyP", false), "p", "an input method that composes");
    assert_eq!(name("&", "Digit1", false), "1", "a French keyboard");
    assert_eq!(name("+", "Digit1", false), "+", "a Swiss one, shifted or not");
    assert_eq!(name("Enter", "Enter", false), "Enter");
    assert_eq!(name("ArrowLeft", "ArrowLeft", true), "Shift+ArrowLeft");
}
