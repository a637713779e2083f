//! Runs with very many waiting messages.

use playback::RunNotice;
use scenario::Language;
use sim::{Action, MessageAction, MessageSelector, Time};
use view::choice::Theme;
use view::msg::Msg;
use view::panel::Motion;
use view::store::Store;

/// A run in which each action doubles the messages in flight, at the time of those actions.
fn doubled(times: usize, mode: &str) -> Store {
    let doublings = "at 10ms duplicate-all all\n".repeat(times);
    let text = format!(
        "raft-scenario 1\nservers 3\nseed 1\n{mode}\nat 0ms timeout S1\n{doublings}end 1s\n"
    );
    let mut store = Store::open("", text, Language::ENGLISH, Theme::Light);
    store.dispatch(Msg::Seek(Time::ms(10)));
    store
}

#[test]
fn only_a_bounded_number_of_messages_is_drawn() {
    for mode in ["", "manual on"] {
        let store = doubled(10, mode);
        assert!(store.timeline().world().message_count() > 1_000, "{mode}");
        assert_eq!(Motion::of(&store).messages.len(), Motion::MAX_MESSAGES, "{mode}");
    }
}

#[test]
#[ignore = "slow"]
fn a_run_stops_at_the_limit_of_waiting_messages_and_can_be_rewound() {
    let mut store = doubled(26, "");
    let drop_all = Action::from(MessageAction::DropAll(MessageSelector::All));
    assert_eq!(store.playback().message_limit_notice(), Some(RunNotice::TooManyMessages));
    assert!(store.timeline().world().allows(&drop_all).is_err());

    store.dispatch(Msg::PlayOrPause);
    store.dispatch(Msg::Tick(16.0));
    assert!(!store.is_moving());
    assert_eq!(store.timeline().now(), Time::ms(10));

    store.dispatch(Msg::Seek(Time(900)));
    assert_eq!(store.playback().message_limit_notice(), None);
}
