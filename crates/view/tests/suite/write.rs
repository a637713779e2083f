//! Write sends a fresh value, and Play is offered when only time is needed.

use crate::support::{at_end, headline, open, server};
use view::intent::Intent;
use view::internal::Page;
use view::msg::Msg;
use view::store::Store;

fn last_action(store: &Store) -> String {
    scenario::written(&store.timeline().branch().script().acts.last().expect("an action").act)
}

fn offers(store: &mut Store) -> [String; 2] {
    let page = Page::of(store, false);
    [
        page.run.logs.controls.next_write.clone().expect("a button"),
        page.run.client.view.input.clone(),
    ]
}

#[test]
fn write_and_send_count_on_from_the_highest_value_also_after_undo_and_reload() {
    let mut store = at_end("at 400ms put x 7; at 410ms put x blue; at 420ms put y 99");
    store.dispatch(Intent::Write);
    assert!(store.is_moving() && last_action(&store) == "put x 8");
    store.dispatch(Msg::Send);
    assert_eq!(offers(&mut store), ["x=10", "put x 10"]);

    store.dispatch(Msg::Undo);
    let mut reloaded = open("");
    reloaded.dispatch(Msg::Reload(Box::new(store.visit())));
    assert_eq!(offers(&mut reloaded), ["x=9", "put x 9"]);

    reloaded.dispatch(Msg::Type("get y".into()));
    reloaded.dispatch(Intent::Write);
    assert_eq!(offers(&mut reloaded), ["x=10", "get y"]);
}

#[test]
fn write_goes_to_a_selected_stale_leader_but_to_no_follower() {
    let mut store = at_end("at 0us timeout S1; at 200ms partition S1 S2");
    for (number, expected) in [(1, "put x 1 to S1"), (2, "put x 2")] {
        store.dispatch(Msg::Select(server(number)));
        store.dispatch(Intent::Write);
        assert_eq!(last_action(&store), expected);
    }
}

#[test]
fn play_is_the_first_offer_only_if_time_alone_brings_a_leader() {
    for (crashed, is_offered) in [("S1", true), ("S2", false), ("S1 S2 S3", false)] {
        let mut store = at_end(&format!("at 0us timeout S1; at 200ms crash {crashed}; end 210ms"));
        let first = headline(&mut store).repairs.first().map(|(_, intent)| intent.clone());
        assert_eq!(first == Some(Msg::PlayOrPause.into()), is_offered, "{crashed}");
    }
}
