//! The first screen: its story, its questions, and that each sentence is true.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use raft::NodeId;
use sim::RoleKind;
use view::first_screen::{ButtonKind, FirstScreen, FirstScreenView, Msg};
use view_player::choice::Theme;
use view_player::stage::Lane;
use view_player::words::Language;

fn start() -> FirstScreen {
    FirstScreen::new(Language::ENGLISH, Theme::System)
}

/// Lets time pass until the button offers something that is not `old`; gives its text.
fn next(start: &mut FirstScreen, old: &str) -> String {
    for _ in 0..3_000 {
        let text = FirstScreenView::of(start).button.map(|button| button.text).unwrap_or_default();
        if !text.is_empty() && text != old {
            return text;
        }
        start.update(Msg::Tick(16.0));
    }
    panic!("nothing to do after “{old}”, only “{}”", FirstScreenView::of(start).sentence[0])
}

#[test]
fn one_button_leads_from_the_first_crash_to_a_whole_cluster_again() {
    let mut start = start();
    let mut sentences = vec![next(&mut start, "")];
    for _ in 0..6 {
        start.update(Msg::Act);
        let old = sentences.last().unwrap().clone();
        sentences.push(next(&mut start, &old));
    }
    assert_eq!(sentences[0], "Crash the leader");
    assert!(sentences[1].starts_with("Crash S") && sentences[1].ends_with(" too"), "{sentences:?}");
    assert_eq!(
        sentences[2..5],
        ["Crash one more", "Bring one back", "Bring all back"],
        "{sentences:?}"
    );
    assert_eq!(sentences[5], "Crash the leader");
    let view = FirstScreenView::of(&start);
    assert!(view.stage.servers.iter().all(|it| it.log[0].text == "x = 1" && it.log[0].is_safe));
}

#[test]
#[ignore = "slow"]
fn a_first_click_at_any_moment_elects_a_leader_at_the_first_try() {
    for wait in 0..40 {
        let mut start = start();
        start.update(Msg::Tick(f64::from(wait) * 300.0));
        start.update(Msg::Act);
        assert!(next(&mut start, "").starts_with("Crash S"), "after {wait}");
        let term = FirstScreenView::of(&start).stage.leader().unwrap().term;
        assert_eq!(term.0, 2, "after {wait}");
    }
}

#[test]
fn each_question_is_answered_by_pressing_its_button() {
    for number in 0..4 {
        let mut start = start();
        start.update(Msg::OpenQuestion(number));
        let mut presses = 0;
        while FirstScreenView::of(&start).questions[number].answer.is_none() {
            let view = FirstScreenView::of(&start);
            if view.button.is_some() {
                presses += 1;
                start.update(Msg::Act);
            }
            start.update(Msg::Tick(16.0));
            assert!(presses < 4, "{}", view.sentence[0]);
        }
        let view = FirstScreenView::of(&start);
        let button = view.button.unwrap();
        assert_eq!(button.kind, ButtonKind::Repair);
        start.update(Msg::Act);
        assert!(
            FirstScreenView::of(&start).questions[(number + 1) % 4].is_open,
            "the next question"
        );
        start.update(Msg::Leave);
        assert!(FirstScreenView::of(&start).value.is_some());
    }
}

#[test]
fn a_value_travels_to_three_servers_before_it_is_saved_and_waits_while_nobody_leads() {
    let mut start = start();
    start.update(Msg::Write);
    assert_eq!(FirstScreenView::of(&start).value, Some((2, false)));
    let mut min = 5;
    for _ in 0..2_000 {
        let view = FirstScreenView::of(&start);
        if view.value == Some((2, true)) {
            let has = |it: &&view_player::stage::StageServer| {
                it.log.iter().any(|entry| entry.text == "x = 2")
            };
            min = min.min(view.stage.servers.iter().filter(has).count());
            break;
        }
        start.update(Msg::Tick(16.0));
    }
    assert!((3..5 + 1).contains(&min));
    assert_eq!(FirstScreenView::of(&start).sentence[0], "x is 2 now.");

    start.update(Msg::Act);
    start.update(Msg::Write);
    assert_eq!(FirstScreenView::of(&start).sentence[0], "There is no leader to accept your x = 3.");
    for _ in 0..4_000 {
        start.update(Msg::Tick(16.0));
    }
    assert_eq!(FirstScreenView::of(&start).value, Some((3, true)));
}

/// The server whose name follows these words, or stands before them.
fn named(text: &str) -> Option<NodeId> {
    let name = text.split([' ', '.', ',']).find(|word| word.starts_with('S') && word.len() == 2)?;
    NodeId::new(name[1..].parse().ok()?)
}

#[test]
#[ignore = "slow"]
fn every_sentence_about_a_random_run_is_true() {
    let runs = test_scale::count(100);
    let (mut dice, mut sentences) = (7_u64, 0);
    let mut below = |max: u64| {
        dice = dice.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (dice >> 33) % max
    };
    for run in 0..runs {
        let mut start = start();
        if run % 4 == 0 {
            start.update(Msg::OpenQuestion(3));
        }
        for _ in 0..12 {
            let msg = match below(8) {
                0 | 1 => {
                    // Nine writes bring back a value that is saved already.
                    (0..8 * below(2)).for_each(|_| start.update(Msg::Write));
                    Msg::Write
                }
                2 if run % 4 == 1 => {
                    for id in raft::NodeSet::first(5).iter() {
                        let world = start.playback().timeline().world();
                        if world.server(id).unwrap().role() != RoleKind::Down {
                            start.update(Msg::Server(id));
                        }
                    }
                    Msg::Tick(0.0)
                }
                2 => Msg::CutAfterColumn(1 + below(4) as usize),
                3..=5 => Msg::Server(NodeId::new(1 + below(5) as u8).unwrap()),
                _ if run % 4 == 0 => Msg::Tick(0.0),
                _ => Msg::Act,
            };
            start.update(msg);
            for _ in 0..below(200) {
                start.update(Msg::Tick(50.0));
                let view = FirstScreenView::of(&start);
                sentences += 1;
                check(&start, &view);
            }
        }
        let world = start.playback().timeline().world();
        assert_eq!(world.violations(), [], "run {run}");
    }
    assert!(test_scale::count(1_000) < sentences, "{sentences}");
}

fn check(start: &FirstScreen, view: &FirstScreenView) {
    let text = &view.sentence[0];
    let world = start.playback().timeline().world();
    let role = |id: NodeId| world.server(id).map(sim::Server::role);
    let up = view.stage.servers.iter().filter(|it| it.lane != Lane::Down).count();
    if let Some(id) = named(text) {
        if text.contains("is the leader") {
            assert_eq!(role(id), Some(RoleKind::Leader), "{text}");
        } else if text.contains("asks for votes") {
            assert_eq!(role(id), Some(RoleKind::Candidate), "{text}");
            let votes = view.stage.servers.iter().find(|it| it.id == id).unwrap().votes;
            assert!(0 < votes, "a candidate has voted for itself");
            let candidates = view.stage.servers.iter().filter(|it| it.lane == Lane::Candidate);
            assert_eq!(view.sentence[1].ends_with("asks too."), 1 < candidates.count());
            assert!(view.sentence[1].contains(&format!("and it has {votes}.")), "{text}");
        } else if text.contains("is gone") || text.contains("is down") {
            assert_eq!(role(id), Some(RoleKind::Down), "{text}");
        } else if text.contains("is back") {
            assert_ne!(role(id), Some(RoleKind::Down), "{text}");
        }
    }
    if text.starts_with("There is no leader") {
        assert!(view.stage.leader().is_none(), "{text}");
    }
    if text.contains("are left") {
        assert!(up == 2 && text.starts_with('2') && view.stage.leader().is_none(), "{text} {up}");
    }
    assert!(!text.starts_with("Only one") || up == 1, "{text}");
    assert!(text != "All 5 are down." || up == 0, "{text}");
    if text.contains("still leads, but") || text.ends_with("has to wait.") {
        assert!(up < 3 && view.stage.leader().is_some(), "{text}");
    }
    if text.starts_with("x is") && text.ends_with("now.") {
        let actions = &start.playback().timeline().branch().script().actions;
        let asked = actions.iter().rfind(|it| it.action.client_request().is_some()).unwrap().at;
        let last = world
            .completed_from(0)
            .chain(world.pending())
            .filter(|it| it.sent_at == asked)
            .max_by_key(|it| it.id);
        assert!(world.committed(last.unwrap()).is_some(), "{text}");
    }
    assert_eq!(
        view.headline[0] == "Five servers were asked to save",
        view.value.is_some_and(|it| !it.1) && !view.questions.iter().any(|it| it.is_open)
    );
    if text.ends_with("one of them is the leader.") {
        assert!(view.stage.leader().is_some() && 3 <= up, "{text}");
    }
    if text == "The network is cut." {
        assert!(!view.stage.cuts.is_empty());
    }
    let whole = view.sentence.join(" ");
    if let Some((_, value)) = whole.split_once("x is still ") {
        let value = &value[..1];
        assert_eq!(
            view_player::stage::saved(start.playback(), "x").as_deref(),
            Some(value),
            "{whole}"
        );
        let is_everywhere =
            world.servers().iter().all(|it| view_player::stage::has(it.node(), "x", value));
        assert!(is_everywhere || !whole.contains("every server"), "{whole}");
    }
    if let Some((value, true)) = view.value {
        let saved = view_player::stage::saved(start.playback(), "x");
        assert_eq!(saved, Some(value.to_string()), "{text}");
    }
}

#[test]
fn a_value_is_saved_again_after_the_ninth() {
    let mut start = start();
    for _ in 0..10 {
        start.update(Msg::Write);
        (0..200).for_each(|_| start.update(Msg::Tick(50.0)));
    }
    assert_eq!(FirstScreenView::of(&start).value, Some((2, true)));
}

#[test]
fn the_button_that_cuts_the_network_is_where_the_cut_will_be() {
    let mut start = FirstScreen::new(Language::ENGLISH, Theme::Light);
    start.update(Msg::OpenQuestion(1));
    let place = FirstScreenView::of(&start).button.unwrap().place;
    start.update(Msg::Act);
    start.update(Msg::Tick(500.0));
    assert_eq!(
        place,
        view::first_screen::ButtonPosition::Cut(FirstScreenView::of(&start).stage.cuts[0])
    );
}

#[test]
fn an_old_value_does_not_count_as_saved_without_a_majority() {
    let mut start = start();
    let leader = FirstScreenView::of(&start).stage.leader().unwrap().id;
    raft::NodeSet::first(5)
        .iter()
        .filter(|it| *it != leader)
        .take(3)
        .for_each(|id| start.update(Msg::Server(id)));
    (0..9).for_each(|_| start.update(Msg::Write));
    (0..200).for_each(|_| start.update(Msg::Tick(50.0)));
    let view = FirstScreenView::of(&start);
    assert_eq!(
        (view.value, view.sentence[0].as_str()),
        (Some((1, false)), "Your x = 1 has to wait.")
    );
}

#[test]
fn each_question_has_an_address_and_healing_is_no_fault() {
    let mut start = start();
    start.open_address("start/4?utm_source=mail");
    assert_eq!(start.address(), "start/4");
    for msg in [Msg::CutAfterColumn(2), Msg::CutAfterColumn(2), Msg::Act] {
        start.update(msg);
    }
    start.open_address("start/4");
    assert!(FirstScreenView::of(&start).sentence[0].starts_with("Faults: 1."));
    start.open_address("");
    assert_eq!(start.address(), "start");
}

#[test]
fn each_guided_question_plays_its_scenario_of_the_corpus() {
    let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR"));
    let files = std::fs::read_dir(root.join("src/first_screen/runs")).unwrap();
    let paths: Vec<_> = files.map(|file| file.unwrap().path()).collect();
    assert!(!paths.is_empty());
    for path in paths {
        let source = root
            .join("../scenario/corpus/doors")
            .join(path.file_name().unwrap())
            .with_extension("raft");
        let script = scenario::parse(&std::fs::read_to_string(source).unwrap()).unwrap().script;
        if std::env::var_os("UPDATE").is_some() {
            let link =
                scenario::link::ShareLink::to(script.clone(), sim::Run::new(&script).world());
            std::fs::write(&path, scenario::link::encode(&link).unwrap()).unwrap();
        }
        let link = scenario::link::decode(&std::fs::read_to_string(&path).unwrap()).unwrap();
        assert_eq!(link.script, script, "{path:?}: run with UPDATE=1");
    }
}
