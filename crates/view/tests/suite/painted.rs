//! The movement in the first paint of the first screen, as elements and styles: it plays before the program
//! is there. `UPDATE=1` writes it anew.

use raft::{NodeId, Timer};
use sim::{Duration, MessageKind, RoleKind, Time, Timeline};
use view::first_screen::{FirstScreen, PRERENDERED_MS};
use view_player::choice::Theme;
use view_player::geometry::shapes::shape_id;
use view_player::words::Language;

const PAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../index.html");
const STYLES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../web/styles/painted.css");
const BEGIN: &str = "<!-- painted: written by the tests of view, UPDATE=1 -->";
const END: &str = "<!-- painted: end -->";

/// Microseconds of the run in a millisecond of the animation.
const PACE: i64 = 50;

/// A movement: when it begins, and how long it takes, in milliseconds.
fn moves(name: &str, from: Time, begins: Time, ends: Time) -> String {
    let ms = |at: Time| (at.0 as i64 - from.0 as i64) / PACE;
    format!("{name} {}ms linear {}ms", ms(ends) - ms(begins), ms(begins))
}

fn style(name: &str, movements: &[String]) -> String {
    format!("\n.is-painted {name} {{\n  animation: {};\n}}\n", movements.join(", "))
}

/// A follower's election timeouts, and the heartbeats in flight to it.
#[derive(Default)]
struct Waits {
    timeouts: Vec<(Time, Time)>,
    heartbeats: Vec<(Time, Time)>,
}

/// The leader, the followers and what reaches them while the first paint plays.
fn watch(mut timeline: Timeline) -> (NodeId, Vec<(NodeId, Waits)>) {
    let from = timeline.now();
    let leader = timeline.world().leader().expect("one leads");
    let is_follower = |it: &&sim::Server| it.role() == RoleKind::Follower;
    let followers = timeline.world().servers().iter().filter(is_follower);
    let mut all: Vec<_> = followers.map(|it| (it.node().id(), Waits::default())).collect();
    let end = from + Duration(PRERENDERED_MS as u64 * PACE as u64);
    while timeline.now() < end {
        for (id, waits) in &mut all {
            let server = timeline.world().server(*id).expect("it is there");
            let runs = server.running().and_then(|it| it.deadline(Timer::Election));
            waits.timeouts.extend(runs.filter(|runs| waits.timeouts.last() != Some(runs)));
            let way = timeline.world().messages().find(|it| {
                it.id.to == *id && MessageKind::from(&it.message.body) == MessageKind::Heartbeat
            });
            let way = way.map(|it| (it.sent_at, it.arrives_at));
            waits.heartbeats.extend(way.filter(|way| waits.heartbeats.last() != Some(way)));
        }
        timeline.step_forward();
    }
    (leader, all)
}

#[test]
fn the_first_paint_moves_as_the_first_screen_does() {
    let start = FirstScreen::new(Language::ENGLISH, Theme::Light);
    let timeline = start.playback().timeline().clone();
    let from = timeline.now();
    let (leader, followers) = watch(timeline);
    assert_eq!(leader.number(), 1, "the ways begin at the first column");
    let mut elements = String::new();
    let mut styles =
        "/* The movement in the first paint: written by the tests of view, UPDATE=1. */\n"
            .to_owned();
    for (id, waits) in &followers {
        let column = format!("at-{}", id.number() - 1);
        let shape = shape_id(MessageKind::Heartbeat);
        elements += &format!(
            "<i class=\"way {column} term-0\"><svg><use href=\"#{shape}\"></use></svg></i>"
        );
        let all = |name: &str, spans: &[(Time, Time)]| -> Vec<String> {
            spans.iter().map(|(begins, ends)| moves(name, from, *begins, *ends)).collect()
        };
        styles += &style(&format!(".way.{column}"), &all("seen", &waits.heartbeats));
        styles += &style(&format!(".way.{column} svg"), &all("go", &waits.heartbeats));
        styles += &style(&format!(".{column} .front-arc"), &all("wait", &waits.timeouts));
    }
    let page = std::fs::read_to_string(PAGE).expect("the page");
    let (before, rest) = page.split_once(BEGIN).expect("its begin");
    let (_, after) = rest.split_once(END).expect("its end");
    let painted = [before, BEGIN, &elements, END, after].concat();
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(PAGE, &painted).expect("the page can be written");
        std::fs::write(STYLES, &styles).expect("the styles can be written");
    }
    let text = "run this test with UPDATE=1";
    assert!(page == painted || std::env::var_os("UPDATE").is_some(), "{text}");
    assert!(std::fs::read_to_string(STYLES).is_ok_and(|it| it == styles), "{text}");
}
