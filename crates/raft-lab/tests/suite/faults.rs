//! Every fault, in every view: the ring, the stage, Status, the sentence and `raft-lab run`.

use crate::verdicts::on;
use raft::NodeId;
use view::msg::Msg;
use view::tools::Content;
use view::{Lab, Page};
use view_player::PlayerMsg;
use view_player::choice::{Theme, Tool};
use view_player::panel::Headline;
use view_player::stage::{StageSize, captioned};
use view_player::words::Language;

/// The actions that cause a fault of S2, and the word that names it.
const SERVER_FAULTS: [(&str, &str); 11] = [
    ("crash S2", "down"),
    ("pause S2", "frozen"),
    ("set disk blocking on; at 500ms set disk sync 600ms; at 500ms put y 1", "blocked"),
    ("disk S2 slow", "slow"),
    ("disk S2 stalled", "stalled"),
    ("disk S2 full", "full"),
    ("crash S2; at 500ms wipe S2; at 500ms restart S2", "wiped"),
    ("crash S2; at 500ms corrupt S2 1", "corrupt"),
    ("put y 1; at 530ms crash S2 torn", "torn"),
    ("clock S2 110%", "110%"),
    ("jump S2 5ms", "+5ms"),
];

/// The same for the network, with the words in the drawings and in the sentence.
const NETWORK_FAULTS: [(&str, &str, &str); 8] = [
    ("partition S1 S2 S3 | S4 S5", "partition", "cut off"),
    ("cut S2<->S3", "cut", "the cut between S2 and S3"),
    ("cut S2->S3", "cut", "the cut between S2 and S3"),
    ("link S2<->S3 network loss 7%", "7%", "degraded links"),
    ("link S3->S2 network latency 33ms", "33ms", "degraded links"),
    ("set network loss 1%", "1%", "loss 1%"),
    ("set network latency 25ms", "25ms", "latency 25ms"),
    ("set network twice 4%", "4%", "twice 4%"),
];

fn lines(actions: &str) -> String {
    let start = "servers 5; disk sync 30ms; at 0us timeout S1; at 300ms put x 1; at 500ms";
    format!("{start} {actions}; end 1s\n").replace("; ", "\n")
}

/// The page at the end of a run, with the Status of S2.
pub(crate) fn at_end(lines: &str) -> Lab {
    let text = format!("raft-scenario 1\n{lines}");
    let mut lab = Lab::open("", &text, Language::ENGLISH, Theme::Light);
    lab.dispatch(PlayerMsg::Seek(scenario::parse(&text).expect("a scenario").end));
    while lab.player().is_seeking() {
        lab.dispatch(PlayerMsg::Tick(0.0));
    }
    lab.dispatch(PlayerMsg::Select(NodeId::new(2).expect("a server")));
    lab.dispatch(Msg::OpenTool(Tool::Status));
    lab
}

fn status(frame: &Page, name: &str) -> String {
    let Some(Content::Status(Some(status))) = frame.drawer.as_ref().map(|it| &*it.content) else {
        panic!("no status")
    };
    status.facts.iter().find(|(it, _)| *it == name).expect(name).1.clone()
}

/// The rows of `raft-lab run` that have this name.
pub(crate) fn rows(lines: &str, name: &str) -> Vec<String> {
    let (_, text) = on(&["run", "-"], lines);
    let named = text.lines().filter_map(|line| line.strip_prefix(name)?.strip_prefix("  "));
    named.map(|row| row.trim().to_owned()).collect()
}

/// The text about S2 in each view.
fn server_views(actions: &str) -> [(&'static str, String); 5] {
    let lab = at_end(&lines(actions));
    let frame = Page::of(&lab, false);
    let (scene, _) = captioned(lab.player(), StageSize::small(5));
    let server = &frame.run.as_ref().expect("the panels").cluster.servers[1];
    let ring = format!("{} {}", server.role_name(Language::ENGLISH), server.faults.join(", "));
    [
        ("ring", ring.to_lowercase()),
        ("stage", scene.describe(&scene.stage.servers[1])),
        ("status", status(&frame, "health")),
        ("sentence", Headline::of(lab.player()).detail),
        ("run", rows(&lines(actions), "S2").concat()),
    ]
}

/// The text about the network in each view but the sentence. A line that marks a fault counts as its name.
fn network_views(actions: &str) -> [(&'static str, String); 4] {
    let lab = at_end(&lines(actions));
    let frame = Page::of(&lab, false);
    let network = Page::of(&lab, false).run.as_ref().expect("the panels").cluster.network.clone();
    let mut ring = network.map(|(_, labels)| labels).unwrap_or_default();
    ring.extend(
        frame
            .run
            .as_ref()
            .expect("the panels")
            .cluster
            .groups
            .iter()
            .map(|_| "partition".to_owned()),
    );
    for link in &frame.run.as_ref().expect("the panels").cluster.links {
        ring.push(if link.cut == (false, false) { link.label.clone() } else { "cut".to_owned() });
    }

    let (scene, _) = captioned(lab.player(), StageSize::small(5));
    let links = scene.links.clone();
    let mut stage: Vec<String> = links.lines.into_iter().filter_map(|line| line.fault).collect();
    stage.extend(links.legend.into_iter().flatten());
    stage.extend(scene.stage.cuts.iter().map(|_| "partition".to_owned()));
    [
        ("ring", ring.join(", ")),
        ("stage", stage.join(", ")),
        ("status", status(&frame, "network faults")),
        ("run", rows(&lines(actions), "network").join(", ")),
    ]
}

#[test]
fn every_view_names_the_fault_that_a_server_has_and_no_other() {
    for (actions, expected) in SERVER_FAULTS {
        let is_down = actions.contains("crash") && !actions.contains("restart");
        for (view, text) in server_views(actions) {
            for (_, word) in SERVER_FAULTS {
                let is_expected = word == expected || word == "down" && is_down;
                assert_eq!(text.contains(word), is_expected, "{actions}, {view}: {text}");
            }
        }
    }
}

#[test]
fn every_view_names_the_fault_that_the_network_has_and_no_other() {
    for (actions, expected, phrase) in NETWORK_FAULTS {
        for (view, text) in network_views(actions) {
            for (_, word, _) in NETWORK_FAULTS {
                assert_eq!(text.contains(word), word == expected, "{actions}, {view}: {text}");
            }
        }
        let sentence = Headline::of(at_end(&lines(actions)).player()).detail;
        assert!(sentence.contains(phrase), "{actions}: {sentence}");
    }
}

#[test]
fn a_network_that_is_faster_than_the_default_has_no_fault() {
    for (view, text) in network_views("set network latency 1ms") {
        assert!(text.is_empty() || text == "–", "{view}: {text}");
    }
}

#[test]
fn one_fault_does_not_hide_another() {
    let actions =
        "crash S2; at 500ms wipe S2; at 500ms restart S2; at 600ms disk S2 slow; at 600ms pause S2";
    for (view, text) in server_views(actions) {
        assert!(["wiped", "slow", "frozen"].iter().all(|it| text.contains(it)), "{view}: {text}");
    }

    let degraded = "link S1<->S2 network latency 33ms; at 500ms set network loss 1%";
    for (fault, word) in [("partition S1 S2 S3 | S4 S5", "partition"), ("cut S2->S3", "cut")] {
        for (view, text) in network_views(&format!("{fault}; at 500ms {degraded}")) {
            assert!([word, "33ms", "1%"].iter().all(|it| text.contains(it)), "{view}: {text}");
        }
    }
}

#[test]
fn a_leader_is_called_cut_off_only_if_the_network_alone_keeps_it_from_a_majority() {
    for (actions, start) in [
        ("cut S1<->all", "The leader S1 is cut off"),
        (
            "crash S4; at 500ms crash S5; at 500ms cut S3<->all",
            "The leader S1 reaches only 2 of 5 servers",
        ),
    ] {
        let lines = format!("raft pre-vote on\n{}", lines(actions).replace("end 1s", "end 510ms"));
        let state = rows(&lines, "state").concat();
        assert!(state.starts_with(start), "{state}");
    }
}

#[test]
fn status_counts_an_election_that_follows_a_pre_vote() {
    let text = "raft-scenario 1\nraft pre-vote on\nat 0us timeout S2\n";
    let mut lab = Lab::open("", text, Language::ENGLISH, Theme::Light);
    lab.dispatch(PlayerMsg::Seek(sim::Time::ms(140)));
    lab.dispatch(Msg::OpenTool(Tool::Status));
    let frame = Page::of(&lab, false);
    assert_eq!(["elections started", "elections won"].map(|row| status(&frame, row)), ["1", "1"]);
}

#[test]
fn the_sentence_names_a_further_fault_whatever_else_is_wrong() {
    let faults = [
        "crash S4; crash S5; disk S3 stalled",
        "crash S4; crash S5; crash S3; wipe S3; restart S3",
        "crash S3; crash S4; crash S5",
        "crash S1; crash S3; crash S4; crash S5",
        "partition S1 S2 | S3 S4 S5",
        "edit S3 members S3; timeout S3; put a 1 to S1",
        "crash S5; force-recovery S5 etcd",
        "pause S1",
    ];
    let further = [
        ("clock S2 110%", "110%"),
        ("disk S2 slow", "slow"),
        ("cut S2->S1", "the cut between S1 and S2"),
        ("link S2<->S3 network loss 7%", "7%"),
    ];
    let mut omissions = Vec::new();
    for random_fault in faults {
        for (fault, words) in further {
            let actions = format!("{random_fault}; {fault}").replace("; ", "; at 500ms ");
            let state = rows(&lines(&actions), "state").concat();
            if !state.contains(words) {
                omissions.push(format!("{actions}: {state}"));
            }
        }
    }
    assert!(omissions.is_empty(), "{omissions:#?}");
}

#[test]
fn a_frozen_leader_is_named_once() {
    let state = rows(&lines("pause S1").replace("end 1s", "end 510ms"), "state").concat();
    assert_eq!(state.matches("frozen").count(), 1, "{state}");
}
