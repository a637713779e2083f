//! Runs with very many waiting messages.

use playback::RunNotice;
use scenario::Language;
use sim::{Action, MessageAction, MessageSelector, Time};
use view::Lab;
use view_player::PlayerMsg;
use view_player::choice::Theme;
use view_player::panel::Motion;

/// A run in which each action doubles the messages in flight, at the time of those actions.
fn doubled(times: usize, mode: &str) -> Lab {
    let doublings = "at 10ms duplicate-all all\n".repeat(times);
    let text = format!(
        "raft-scenario 1\nservers 3\nseed 1\n{mode}\nat 0ms timeout S1\n{doublings}end 1s\n"
    );
    let mut lab = Lab::open("", text, Language::ENGLISH, Theme::Light);
    lab.dispatch(PlayerMsg::Seek(Time::ms(10)));
    lab
}

#[test]
fn only_a_bounded_number_of_messages_is_drawn() {
    for mode in ["", "manual on"] {
        let lab = doubled(10, mode);
        assert!(lab.player().timeline().world().message_count() > 1_000, "{mode}");
        assert_eq!(Motion::of(lab.player()).messages.len(), Motion::MAX_MESSAGES, "{mode}");
    }
}

#[test]
#[ignore = "slow"]
fn a_run_stops_at_the_limit_of_waiting_messages_and_can_be_rewound() {
    let mut lab = doubled(26, "");
    let drop_all = Action::from(MessageAction::DropAll(MessageSelector::All));
    assert_eq!(lab.player().playback.message_limit_notice(), Some(RunNotice::TooManyMessages));
    assert!(lab.player().timeline().world().allows(&drop_all).is_err());

    lab.dispatch(PlayerMsg::PlayOrPause);
    lab.dispatch(PlayerMsg::Tick(16.0));
    assert!(!lab.player().is_moving());
    assert_eq!(lab.player().timeline().now(), Time::ms(10));

    lab.dispatch(PlayerMsg::Seek(Time(900)));
    assert_eq!(lab.player().playback.message_limit_notice(), None);
}
