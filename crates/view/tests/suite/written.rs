//! Scenarios that a reader writes and runs in the page.

use crate::support::open_any;
use sim::{ServerAct, Time};
use view::choice::Tool;
use view::frame::{Content, Frame};
use view::msg::{DrawerMsg, Msg};
use view::store::Store;

/// The text in the editor.
fn text(store: &Store) -> String {
    let drawer = Frame::of(store).drawer.expect("a drawer");
    let Content::Text(view) = drawer.content else { panic!("another tool") };
    view.text
}

#[test]
fn comments_stay_until_the_run_is_another_one() {
    let own = "raft-scenario 1\n# Why three?\nservers 3\nseed 7\nat 900ms crash S1 # the leader\n";
    let mut store = open_any("");
    store.dispatch(Msg::Drawer(DrawerMsg::Open(Tool::Text)));
    store.dispatch(Msg::Drawer(DrawerMsg::Write(own.to_owned(), String::new())));
    store.dispatch(Msg::Drawer(DrawerMsg::Run));
    assert_eq!(text(&store), own);
    store.dispatch(Msg::Seek(Time::ms(3_000)));
    assert_eq!(text(&store), own, "also beyond its end");
    let server = store.timeline().world().servers()[1].node().id();
    store.dispatch(Msg::Act(ServerAct::Crash(server).into()));
    assert!(text(&store).contains("at 3s crash S2") && !text(&store).contains('#'));
}

/// Also where its last action is just before its end, or long before.
#[test]
fn the_end_of_a_scenario_is_where_it_says() {
    for (text, ms) in [
        ("at 500ms crash S1\nend 5s\n", 5_000),
        ("at 900ms crash S1\nend 1200ms\n", 1_200),
        ("at 900ms crash S1\nexpect finally S2 has x = 2\nend 1200ms\n", 1_200),
        ("at 900ms crash S1\n", 1_900),
    ] {
        let fragment = format!("scenario/raft-scenario 1\nservers 3\nseed 7\n{text}");
        let mut store = open_any(&fragment);
        store.dispatch(Msg::ToEnd);
        while store.is_on_its_way() {
            store.dispatch(Msg::Tick(0.0));
        }
        assert_eq!(store.timeline().now(), Time::ms(ms), "{text}");
    }
}
