//! Write sends a fresh value, and Play is offered when only time is needed.

use crate::support::{WithRun, at_end, headline, open, server};
use view::msg::Msg;
use view::{Lab, Page};
use view_player::PlayerMsg;

fn last_action(lab: &Lab) -> String {
    scenario::action_text(
        &lab.player().timeline().branch().script().actions.last().expect("an action").action,
    )
}

fn offers(lab: &mut Lab) -> [String; 2] {
    let page = Page::of(lab, false);
    [
        page.run().logs.panel.controls.next_write.clone().expect("a button").command,
        page.run().client.input.clone(),
    ]
}

#[test]
fn write_and_send_count_on_from_the_highest_value_also_after_undo_and_reload() {
    let mut lab = at_end("at 400ms put x 7; at 410ms put x blue; at 420ms put y 99");
    lab.dispatch(PlayerMsg::Write(None));
    assert_eq!(last_action(&lab), "put x 8");
    lab.dispatch(PlayerMsg::SendRequest);
    assert_eq!(offers(&mut lab), ["x=10", "put x 10"]);

    lab.dispatch(Msg::Undo);
    let mut reloaded = open("");
    reloaded.dispatch(Msg::Reload(Box::new(lab.visit())));
    assert_eq!(offers(&mut reloaded), ["x=9", "put x 9"]);

    reloaded.dispatch(PlayerMsg::TypeRequest("get y".into()));
    reloaded.dispatch(PlayerMsg::Write(None));
    assert_eq!(offers(&mut reloaded), ["x=10", "get y"]);
}

#[test]
fn write_names_its_server_only_while_two_lead() {
    let offer =
        |lab: &mut Lab| Page::of(lab, false).run().logs.panel.controls.next_write.clone().unwrap();
    assert_eq!(offer(&mut at_end("at 0us timeout S1; end 200ms")).named_leader(), None);

    let mut lab = at_end("at 0us timeout S1; at 200ms partition S1 S2");
    let next = offer(&mut lab);
    assert_eq!(next.stale.iter().collect::<Vec<_>>(), [server(1)]);

    // The selection does not redirect the button that names the newest leader.
    lab.dispatch(PlayerMsg::Select(server(1)));
    for target in [None, Some(server(1))] {
        lab.dispatch(PlayerMsg::Write(target));
        let sent_to = Page::of(&lab, false).run().client.requests[0].server;
        assert_eq!(Some(sent_to), target.or(next.named_leader()));
    }
}

#[test]
fn a_command_of_another_store_gets_one_suggestion() {
    for (typed, meant) in
        [("set x=9", "put x 9"), ("SET user:42 alice", "put user:42 alice"), ("del x", "delete x")]
    {
        let mut lab = at_end("end 500ms");
        lab.dispatch(PlayerMsg::TypeRequest(typed.into()));
        lab.dispatch(PlayerMsg::SendRequest);
        let error = Page::of(&lab, false).run().client.error.clone().unwrap();
        assert!(error.ends_with(&format!("Did you mean “{meant}”?")), "{error}");
    }
}

#[test]
fn play_is_the_first_offer_only_if_time_alone_brings_a_leader() {
    for (crashed, is_offered) in [("S1", true), ("S2", false), ("S1 S2 S3", false)] {
        let mut lab = at_end(&format!("at 0us timeout S1; at 200ms crash {crashed}; end 210ms"));
        let first = headline(&mut lab).repairs.first().map(|(_, msg)| msg.clone());
        assert_eq!(first == Some(PlayerMsg::PlayOrPause), is_offered, "{crashed}");
    }
}

#[test]
fn a_paused_run_stays_paused_after_a_request_or_a_fault_and_a_request_points_at_play() {
    let is_awaited = |lab: &mut Lab| Page::of(lab, false).run().timeline.is_play_awaited;
    for request in [
        Msg::Player(PlayerMsg::Write(None)),
        Msg::Player(PlayerMsg::Write(Some(server(1)))),
        Msg::Player(PlayerMsg::SendRequest),
    ] {
        let mut lab = at_end("at 0us timeout S1; end 200ms");
        assert!(!lab.player().is_moving() && !is_awaited(&mut lab));

        lab.dispatch(request.clone());
        assert!(!lab.player().is_moving() && is_awaited(&mut lab), "{request:?}");
        lab.dispatch(PlayerMsg::Act(sim::ServerAction::Crash(server(1)).into()));
        assert!(!lab.player().is_moving() && !is_awaited(&mut lab));
        assert_eq!(lab.player().timeline().world().commands_acknowledged(), 0);
    }

    let mut lab = at_end("at 0us timeout S1; end 200ms");
    lab.dispatch(PlayerMsg::PlayOrPause);
    lab.dispatch(PlayerMsg::Write(None));
    assert!(lab.player().is_moving() && !is_awaited(&mut lab));
}
