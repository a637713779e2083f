//! Every fault of a server, in every view.

use crate::forecast::at_end;
use crate::health::headline;
use raft::NodeId;
use view::choice::Tool;
use view::frame::{Content, Frame};
use view::internal::captioned;
use view::msg::{DrawerMsg, Msg};
use view::stage::Plan;

/// The actions that cause a fault, and the word that names it.
const FAULTS: [(&str, &str); 9] = [
    ("pause S2", "frozen"),
    ("disk S2 slow", "slow"),
    ("disk S2 stalled", "stalled"),
    ("disk S2 full", "full"),
    ("crash S2; at 500ms wipe S2; at 500ms restart S2", "wiped"),
    ("crash S2; at 500ms corrupt S2 1", "corrupt"),
    ("put y 1; at 530ms crash S2 torn", "torn"),
    ("clock S2 110%", "110%"),
    ("jump S2 5ms", "+5ms"),
];

/// The text about S2 in each view.
fn views(actions: &str) -> [(&'static str, String); 4] {
    let mut store = at_end(&format!(
        "servers 5; disk sync 30ms; at 0us timeout S1; at 300ms put x 1; at 500ms {actions}; end 1s"
    ));
    let sentence = headline(&mut store).other;
    let (scene, _) = captioned(&store, Plan::small(5));

    store.dispatch(Msg::Select(NodeId::new(2).expect("a server")));
    store.dispatch(Msg::Drawer(DrawerMsg::Open(Tool::Status)));
    let frame = Frame::of(&store);
    let Content::Status(Some(status)) = frame.drawer.expect("a drawer").content else {
        panic!("no status")
    };
    [
        ("ring", frame.cluster.servers[1].troubles.join(", ")),
        ("stage", scene.stage.servers[1].note.clone()),
        ("status", status.facts[0].1.clone()),
        ("sentence", sentence),
    ]
}

#[test]
fn every_view_names_the_fault_that_a_server_has_and_no_other() {
    for (actions, expected) in FAULTS {
        for (view, text) in views(actions) {
            for (_, word) in FAULTS {
                assert_eq!(text.contains(word), word == expected, "{actions}, {view}: {text}");
            }
        }
    }
}

#[test]
fn one_fault_does_not_hide_another() {
    let actions =
        "crash S2; at 500ms wipe S2; at 500ms restart S2; at 600ms disk S2 slow; at 600ms pause S2";
    for (view, text) in views(actions) {
        assert!(["wiped", "slow", "frozen"].iter().all(|it| text.contains(it)), "{view}: {text}");
    }
}
