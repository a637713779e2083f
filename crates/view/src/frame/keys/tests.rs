//! The meanings of keys in the released `Situation`.

use super::*;
use crate::frame::Item;

fn id(number: u8) -> NodeId {
    NodeId::new(number).expect("a server's number")
}

fn nothing_yet() -> Composer {
    Composer { of: Composed::Partition, parts: vec![], hint: "", makes: vec![] }
}

#[test]
fn a_key_makes_what_is_composed_if_that_can_be_made_and_a_menu_comes_first() {
    let item = |key, refusal: Option<&str>| Item {
        label: String::new(),
        key,
        message: Msg::ActAll(vec![ServerAct::Crash(id(3)).into()]),
        refusal: refusal.map(str::to_owned),
        is_harm: true,
        is_on: false,
    };
    let with = |makes| Situation {
        composing: Some(Composer { makes, ..nothing_yet() }),
        ..Situation::default()
    };
    let made = Some(Msg::ActAll(vec![ServerAct::Crash(id(3)).into()]));
    assert_eq!(message("Enter", &with(vec![item("Enter", None)])), made);
    assert_eq!(message("c", &with(vec![item("r", None), item("c", None)])), made);
    assert_eq!(message("Enter", &with(vec![item("Enter", Some("it is so already"))])), None);
    assert_eq!(message("Enter", &Situation::default()), None);
}

#[test]
fn no_key_has_two_usual_meanings() {
    let mut all: Vec<_> = TABLE
        .iter()
        .filter(|row| matches!(row.meaning, Usual(_)))
        .flat_map(|row| row.keys)
        .collect();
    let count = all.len();
    all.sort_unstable();
    all.dedup();
    assert_eq!(all.len(), count);
}

#[test]
fn a_digit_selects_a_server_and_switches_its_side_while_composing() {
    let quiet = Situation::default();
    assert_eq!(message("3", &quiet), Some(Msg::Select(id(3))));
    let shown = Situation { server: Some((id(3), RoleKind::Follower)), ..quiet.clone() };
    assert_eq!(message("3", &shown), Some(Msg::Menu(MenuOf::Server(id(3)))));
    let composing = Situation { composing: Some(nothing_yet()), ..quiet.clone() };
    assert_eq!(message("3", &composing), Some(Msg::SwitchSide(id(3))));
    assert_eq!(message("0", &quiet), Some(Msg::Fit));
    assert_eq!(message("25", &quiet), Some(Msg::Select(id(25))));
    assert_eq!(message("12", &composing), Some(Msg::SwitchInstead(id(12))));
}

#[test]
fn what_needs_a_selected_server_does_nothing_without_one() {
    let quiet = Situation::default();
    assert_eq!(message("c", &quiet), None);
    let selected = Situation { server: Some((id(2), RoleKind::Leader)), ..quiet.clone() };
    assert_eq!(message("c", &selected), Some(Msg::Act(ServerAct::Crash(id(2)).into())));
    let beat = ServerAct::HeartbeatTimeout(id(2)).into();
    assert_eq!(message("t", &selected), Some(Msg::Act(beat)));
    let frozen = Situation { frozen: true, ..selected.clone() };
    assert_eq!(message("z", &selected), Some(Msg::Act(ServerAct::Pause(id(2)).into())));
    assert_eq!(message("z", &frozen), Some(Msg::Act(ServerAct::Resume(id(2)).into())));
}

#[test]
fn escape_leaves_what_was_opened_last() {
    let mut now = Situation {
        server: Some((id(1), RoleKind::Follower)),
        composing: Some(nothing_yet()),
        dialog: true,
        notice: true,
        ..Situation::default()
    };
    assert_eq!(message("Escape", &now), Some(Msg::Close));
    now.dialog = false;
    assert_eq!(message("Escape", &now), Some(Msg::GiveUpComposed));
    now.composing = None;
    assert_eq!(message("Escape", &now), Some(Msg::Deselect));
    now.server = None;
    assert_eq!(message("Escape", &now), Some(Msg::Dismiss));
    now.notice = false;
    assert_eq!(message("Escape", &now), None);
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

#[test]
fn a_dialog_keeps_the_keys_to_itself() {
    let open = Situation { dialog: true, ..Situation::default() };
    assert_eq!(message(" ", &open), None);
    assert_eq!(message("p", &open), None);
}

#[test]
fn the_speed_stays_on_its_slider() {
    let fastest = Situation { speed: FASTEST, ..Situation::default() };
    assert_eq!(message(".", &fastest), Some(Msg::Speed(FASTEST)));
    assert_eq!(message(",", &Situation::default()), Some(Msg::Speed(0)));
}
