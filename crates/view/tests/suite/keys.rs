//! The usual meanings of keys.

use crate::support::meaning as message;
use raft::NodeId;
use sim::ServerAction;
use view::msg::Msg;
use view::{DialogKind, Lab};
use view_player::PlayerMsg;
use view_player::choice::{ComposeKind, MenuTarget, Theme};
use view_player::keys::FASTEST;
use view_player::panel::keys::{name, two_digits};
use view_player::words::Language;

fn id(number: u8) -> NodeId {
    NodeId::new(number).expect("a server's number")
}

/// A cluster with a leader, after these messages.
fn after(msgs: &[Msg]) -> Lab {
    let mut lab = Lab::open("", "servers=12&seed=7&at=2s", Language::ENGLISH, Theme::System);
    for msg in msgs {
        lab.dispatch(msg.clone());
    }
    lab
}

#[test]
fn a_key_makes_what_is_composed_if_that_can_be_made() {
    let mut lab = after(&[Msg::Player(PlayerMsg::Compose(ComposeKind::Servers))]);
    assert_eq!(message("Enter", &lab), None);

    lab.dispatch(PlayerMsg::MoveToNextGroup(id(3)));
    let crash = Msg::Player(PlayerMsg::ActAll(vec![ServerAction::Crash(id(3)).into()]));
    assert_eq!(message("c", &lab), Some(crash));
    assert_eq!(message("r", &lab), None, "it is running already");
    assert_eq!(message("Enter", &after(&[])), None);
}

#[test]
fn a_digit_selects_a_server_and_switches_its_side_while_composing() {
    let quiet = after(&[]);
    assert_eq!(message("3", &quiet), Some(Msg::Player(PlayerMsg::Select(id(3)))));
    assert_eq!(message("25", &quiet), Some(Msg::Player(PlayerMsg::Select(id(25)))));
    assert_eq!(message("0", &quiet), Some(Msg::Player(PlayerMsg::Fit)));

    let selected = after(&[Msg::Player(PlayerMsg::Select(id(3)))]);
    assert_eq!(
        message("3", &selected),
        Some(Msg::Player(PlayerMsg::OpenMenu(MenuTarget::Server(id(3)))))
    );

    let draft = after(&[Msg::Player(PlayerMsg::Compose(ComposeKind::Partition))]);
    assert_eq!(message("3", &draft), Some(Msg::Player(PlayerMsg::MoveToNextGroup(id(3)))));
    assert_eq!(message("12", &draft), Some(Msg::Player(PlayerMsg::ReplaceLastMove(id(12)))));
}

#[test]
fn what_needs_a_selected_server_does_nothing_without_one() {
    let mut lab = after(&[]);
    assert_eq!(message("c", &lab), None);

    let leader = lab.player().timeline().world().leader().expect("a leader");
    let action = |action: ServerAction| Some(Msg::Player(PlayerMsg::Act(action.into())));
    lab.dispatch(PlayerMsg::Select(leader));
    assert_eq!(message("c", &lab), action(ServerAction::Crash(leader)));
    assert_eq!(message("t", &lab), action(ServerAction::HeartbeatTimeout(leader)));
    assert_eq!(message("z", &lab), action(ServerAction::Pause(leader)));

    lab.dispatch(PlayerMsg::Act(ServerAction::Pause(leader).into()));
    assert_eq!(message("z", &lab), action(ServerAction::Resume(leader)));
}

#[test]
fn escape_leaves_what_was_opened_last() {
    let mut lab = after(&[
        Msg::Player(PlayerMsg::Compose(ComposeKind::Partition)),
        Msg::Player(PlayerMsg::Select(id(1))),
        Msg::NotSaved,
        Msg::OpenDialog(DialogKind::Help),
    ]);
    for expected in [
        Msg::CloseDialog,
        Msg::Player(PlayerMsg::CancelComposing),
        Msg::Player(PlayerMsg::Deselect),
        Msg::Player(PlayerMsg::DismissNotice),
    ] {
        assert_eq!(message("Escape", &lab).as_ref(), Some(&expected));
        lab.dispatch(expected);
    }
    assert_eq!(message("Escape", &lab), None);
}

#[test]
fn a_dialog_keeps_the_keys_to_itself() {
    let open = after(&[Msg::OpenDialog(DialogKind::Help)]);
    assert_eq!(message(" ", &open), None);
    assert_eq!(message("p", &open), None);
}

#[test]
fn the_speed_stays_on_its_slider() {
    assert_eq!(
        message(".", &after(&[Msg::Player(PlayerMsg::SetSpeed(FASTEST))])),
        Some(Msg::Player(PlayerMsg::SetSpeed(FASTEST)))
    );
    assert_eq!(
        message(",", &after(&[Msg::Player(PlayerMsg::SetSpeed(0))])),
        Some(Msg::Player(PlayerMsg::SetSpeed(0)))
    );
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
