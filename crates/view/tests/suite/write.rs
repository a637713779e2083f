//! Write sends a fresh value, and Play is offered when only time is needed.

use crate::support::{at_end, headline, open, server};
use view::Page;
use view::msg::Msg;
use view::store::Store;

fn last_action(store: &Store) -> String {
    scenario::action_text(
        &store.timeline().branch().script().actions.last().expect("an action").action,
    )
}

fn offers(store: &mut Store) -> [String; 2] {
    let page = Page::of(store, false);
    [
        page.run.logs.controls.next_write.clone().expect("a button").command,
        page.run.client.input.clone(),
    ]
}

#[test]
fn write_and_send_count_on_from_the_highest_value_also_after_undo_and_reload() {
    let mut store = at_end("at 400ms put x 7; at 410ms put x blue; at 420ms put y 99");
    store.dispatch(Msg::Write(None));
    assert_eq!(last_action(&store), "put x 8");
    store.dispatch(Msg::SendRequest);
    assert_eq!(offers(&mut store), ["x=10", "put x 10"]);

    store.dispatch(Msg::Undo);
    let mut reloaded = open("");
    reloaded.dispatch(Msg::Reload(Box::new(store.visit())));
    assert_eq!(offers(&mut reloaded), ["x=9", "put x 9"]);

    reloaded.dispatch(Msg::TypeRequest("get y".into()));
    reloaded.dispatch(Msg::Write(None));
    assert_eq!(offers(&mut reloaded), ["x=10", "get y"]);
}

#[test]
fn write_names_its_server_only_while_two_lead() {
    let offer =
        |store: &mut Store| Page::of(store, false).run.logs.controls.next_write.clone().unwrap();
    assert_eq!(offer(&mut at_end("at 0us timeout S1; end 200ms")).named_leader(), None);

    let mut store = at_end("at 0us timeout S1; at 200ms partition S1 S2");
    let next = offer(&mut store);
    assert_eq!(next.stale.iter().collect::<Vec<_>>(), [server(1)]);

    // The selection does not redirect the button that names the newest leader.
    store.dispatch(Msg::Select(server(1)));
    for target in [None, Some(server(1))] {
        store.dispatch(Msg::Write(target));
        let sent_to = Page::of(&mut store, false).run.client.requests[0].server;
        assert_eq!(Some(sent_to), target.or(next.named_leader()));
    }
}

#[test]
fn a_command_of_another_store_gets_one_suggestion() {
    for (typed, meant) in
        [("set x=9", "put x 9"), ("SET user:42 alice", "put user:42 alice"), ("del x", "delete x")]
    {
        let mut store = at_end("end 500ms");
        store.dispatch(Msg::TypeRequest(typed.into()));
        store.dispatch(Msg::SendRequest);
        let error = Page::of(&mut store, false).run.client.error.clone().unwrap();
        assert!(error.ends_with(&format!("Did you mean “{meant}”?")), "{error}");
    }
}

#[test]
fn play_is_the_first_offer_only_if_time_alone_brings_a_leader() {
    for (crashed, is_offered) in [("S1", true), ("S2", false), ("S1 S2 S3", false)] {
        let mut store = at_end(&format!("at 0us timeout S1; at 200ms crash {crashed}; end 210ms"));
        let first = headline(&mut store).repairs.first().map(|(_, msg)| msg.clone());
        assert_eq!(first == Some(Msg::PlayOrPause), is_offered, "{crashed}");
    }
}

#[test]
fn a_paused_run_stays_paused_after_a_request_or_a_fault_and_a_request_points_at_play() {
    let is_awaited = |store: &mut Store| Page::of(store, false).run.timeline.is_play_awaited;
    for request in [Msg::Write(None), Msg::Write(Some(server(1))), Msg::SendRequest] {
        let mut store = at_end("at 0us timeout S1; end 200ms");
        assert!(!store.is_moving() && !is_awaited(&mut store));

        store.dispatch(request.clone());
        assert!(!store.is_moving() && is_awaited(&mut store), "{request:?}");
        store.dispatch(Msg::Act(sim::ServerAction::Crash(server(1)).into()));
        assert!(!store.is_moving() && !is_awaited(&mut store));
        assert_eq!(store.timeline().world().commands_acknowledged(), 0);
    }

    let mut store = at_end("at 0us timeout S1; end 200ms");
    store.dispatch(Msg::PlayOrPause);
    store.dispatch(Msg::Write(None));
    assert!(store.is_moving() && !is_awaited(&mut store));
}
