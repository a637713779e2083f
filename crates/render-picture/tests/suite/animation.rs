//! Pictures that play by themselves.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use render_picture::{AnimationRange, Captions, FigurePictures, Picture, Speed, open};
use roxmltree::{Document, Node};
use sim::Time;
use view::DialogKind;
use view::msg::Msg;
use view::tools::{Dialog, ShareMsg};
use view_player::choice::{Panel, Tab, Theme};
use view_player::words::Language;
use view_player::{EmbedMoment, PlayerMsg};

const PANELS: [Panel; 3] = [Panel::Cluster, Panel::Tab(Tab::Roles), Panel::Tab(Tab::Logs)];
/// The time for which the last moment stays, in seconds.
const PAUSE: f64 = 3.0;

fn picture() -> Picture {
    Picture { panels: PANELS.to_vec(), theme: Theme::System, ..Picture::default() }
}

fn passage(from: u64, until: u64) -> AnimationRange {
    let until = EmbedMoment::at(Time::ms(until));
    AnimationRange { from: Time::ms(from), until, speed: Speed::Slowdown(20.0) }
}

/// True if this element is visible at that share of the picture: by its own animation, or as the
/// element around it is.
fn is_visible(node: Node<'_, '_>, at: f64) -> bool {
    if node.attribute("display") == Some("none") {
        return false;
    }
    let is_switch = |it: &Node<'_, '_>| it.attribute("attributeName") == Some("visibility");
    if let Some(switch) = node.children().find(is_switch) {
        let values = switch.attribute("values").unwrap().split(';');
        let times = switch.attribute("keyTimes").unwrap().split(';');
        let times = times.map(|time| time.parse::<f64>().unwrap());
        let now = values.zip(times).take_while(|(_, time)| *time <= at).last();
        return now.unwrap().0 == "visible" && node.parent().is_none_or(|it| !is_gone(it));
    }
    node.parent().is_none_or(|parent| is_visible(parent, at))
}

fn is_gone(node: Node<'_, '_>) -> bool {
    node.ancestors().any(|it| it.attribute("display") == Some("none"))
}

/// The texts that are visible at that share of the picture, but for those above the panels.
fn texts(svg: &str, at: f64) -> Vec<String> {
    let document = Document::parse(svg).unwrap_or_else(|error| panic!("{error}\n{svg}"));
    let nodes = document.descendants().filter(|node| node.tag_name().name() == "text");
    // Only a paused table says why a copy does not count yet.
    let nodes =
        nodes.filter(|node| !matches!(node.text(), Some("reply on its way" | "writing to disk")));
    let seen = nodes.filter(|node| is_visible(*node, at)).skip(2);
    let mut texts: Vec<String> = seen.map(|node| node.text().unwrap_or_default().into()).collect();
    texts.sort();
    texts
}

#[test]
#[ignore = "slow"]
fn at_every_moment_it_shows_what_the_page_shows_then() {
    for (run, from, until) in [
        ("lesson/cut-off-leader", 860, 1_200),
        ("lesson/clean-election", 0, 500),
        (
            "scenario/raft-scenario 1\nservers 3\nseed 7\nat 400ms add S4\nat 500ms crash S1\n",
            300,
            900,
        ),
    ] {
        let store = open(run, Some(Time::ms(until)), Language::ENGLISH).unwrap();
        let svg = picture().play(&store, passage(from, until)).unwrap();
        for part in 0..=5 {
            let ms = from + (until - from) * part / 5;
            let still = open(run, Some(Time::ms(ms)), Language::ENGLISH).unwrap();
            let still = picture().draw(&still).unwrap();
            let length = (until - from) as f64 * 20.0 / 1_000.0 + PAUSE;
            let at = (ms - from) as f64 * 20.0 / 1_000.0 / length + 0.000_006;
            assert_eq!(texts(&svg, at), texts(&still, 0.0), "{run} at {ms} ms");
        }
    }
}

#[test]
fn it_is_small_and_needs_nothing_besides_itself() {
    let store = open("lesson/cut-off-leader", None, Language::ENGLISH).unwrap();
    let svg = picture().play(&store, passage(860, 1_200)).unwrap();
    assert!(!svg.contains("<script") && !svg.contains("href"), "{svg}");
    assert_eq!(svg.trim_end().lines().count(), 1, "one blank line would end it in a book");
    assert!(svg.contains("prefers-reduced-motion") && svg.contains("prefers-color-scheme:dark"));
    let light = Picture { theme: Theme::Light, ..picture() };
    assert!(!light.play(&store, passage(860, 1_200)).unwrap().contains("prefers-color-scheme"));
}

#[test]
fn its_captions_are_the_notes_or_what_happened() {
    let text = |run: &str| {
        let store = open(run, None, Language::ENGLISH).unwrap();
        let panels = vec![Panel::Cluster, Panel::Tab(Tab::Why)];
        Picture { panels, ..picture() }.play(&store, passage(0, 1_200)).unwrap()
    };
    assert!(text("lesson/cut-off-leader").contains("Two of five are not a majority"));
    let own = text("scenario/raft-scenario 1\nservers 3\nseed 7\nat 900ms crash S1\n");
    assert!(own.contains(">S1 crashed"), "{own}");
}

#[test]
#[ignore = "slow"]
fn a_range_with_many_records_still_ends_at_its_last_moment() {
    let store = open("servers=5&seed=1", Some(Time::ms(40_000)), Language::ENGLISH).unwrap();
    assert!(store.timeline().record() > 5_000);
    let svg =
        picture().play(&store, AnimationRange { speed: Speed::Fit, ..passage(0, 40_000) }).unwrap();
    assert_eq!(texts(&svg, 0.99), texts(&picture().draw(&store).unwrap(), 0.0));
    assert!(svg.len() < 2_000_000, "{}", svg.len());
}

#[test]
fn every_picture_of_a_shared_figure_ends_with_its_preview() {
    let run =
        "raft-scenario 1\nservers 3\nat 400ms put x 1\nat 600ms crash leader\nat 600ms crash S3\n";
    for toggled in [Panel::Tab(Tab::Roles), Panel::Stage, Panel::Timeline, Panel::Tab(Tab::Why)] {
        // The figure ends between the two crashes.
        let mut lab = view::Lab::open("", run, Language::ENGLISH, Theme::Light);
        lab.dispatch(PlayerMsg::Seek(Time::ms(600)));
        lab.dispatch(PlayerMsg::StepBack);
        lab.dispatch(Msg::OpenDialog(DialogKind::Share));
        lab.dispatch(Msg::Share(ShareMsg::TogglePanel(toggled)));
        let dialog = view::Page::of(&lab, false).dialog.unwrap();
        let Dialog::Share(view) = &*dialog else { panic!("{dialog:?}") };

        let pictures = FigurePictures::new(
            &view.figure.panels,
            view.figure.range(),
            Theme::Light,
            Captions::Story,
            |panels| view.figure.open(&lab, panels),
        );
        let preview = texts(&pictures.still(), 0.0);
        let words = preview.join(" ");
        assert!(words.contains("No server leads"), "{preview:?}");
        assert_eq!(words.contains(" crashed."), toggled != Panel::Stage, "{preview:?}");

        let svg = pictures.animation().unwrap();
        assert_ne!(texts(&svg, 0.0), preview, "{toggled:?}");
        assert_eq!(texts(&svg, 0.99), preview, "{toggled:?}");

        // The style for print and for reduced motion swaps these two groups.
        let printed = svg.replace("\"raft-stands\" display=\"none\"", "\"raft-stands\"");
        let printed = printed.replace("\"raft-moves\"", "\"raft-moves\" display=\"none\"");
        assert_eq!(texts(&printed, 0.0), preview, "{toggled:?}");

        let mut frames = pictures.frames().unwrap();
        for _ in 0..frames.count() {
            frames.draw_next();
        }
        assert_eq!(texts(&frames.svg(frames.count() - 1), 0.0), preview, "{toggled:?}");
    }
}

/// `UPDATE=1` draws it anew.
#[test]
fn the_picture_of_the_read_me_is_of_today() {
    let store = open("lesson/cut-off-leader", None, Language::ENGLISH).unwrap();
    let panels = vec![Panel::Cluster, Panel::Tab(Tab::Logs), Panel::Tab(Tab::Why)];
    let svg = Picture { panels, ..picture() }.play(&store, passage(680, 1_390)).unwrap();
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/cut-off-leader.svg");
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(file, &svg).unwrap();
    }
    assert!(std::fs::read_to_string(file).unwrap() == svg, "run this test with UPDATE=1");
}

#[test]
fn a_note_is_no_caption_after_the_next_action() {
    let store =
        render_picture::open("lesson/real-systems", None, scenario::Language::ENGLISH).unwrap();
    let svg = Picture::default().play(&store, passage(4_100, 5_300)).unwrap();
    assert!(!svg.contains("is about to crash") && svg.contains("is the new leader"));
}

#[test]
fn the_stage_is_drawn_with_its_sentence_still_and_moving() {
    let at = Time::ms(1_140);
    let store =
        render_picture::open("lesson/cut-off-leader", Some(at), scenario::Language::ENGLISH)
            .unwrap();
    let (picture, stage) =
        (Picture::default(), view_player::stage::StageSize::of(&store.scenario()));
    let still = picture.draw_on(&store, stage).unwrap();
    assert!(still.contains(">x = 9 is on S3, S4 and S5") && still.contains(">Candidate<"));
    assert_eq!(still.matches(">x = 9<").count(), 3);
    let moving = picture.play_on(&store, passage(700, 1_140), stage).unwrap();
    assert!(moving.contains(">x = 9<") && moving.contains("<animateMotion"));
}

#[test]
fn an_animated_stage_has_the_names_of_its_lanes_and_the_word_for_a_refusal() {
    let text = "scenario/raft-scenario 1\nservers 3\nseed 7\nnetwork latency 10ms\nat 0ms timeout S1\n\
        at 0ms timeout S2\nat 15ms\nnote S2 has voted for itself.\n";
    let store = open(text, Some(Time::ms(19)), Language::ENGLISH).unwrap();
    let stage = view_player::stage::StageSize::of(&store.scenario());
    let still = picture().draw_on(&store, stage).unwrap();
    let svg = picture().play_on(&store, passage(0, 40), stage).unwrap();
    let moving = svg.split("raft-moves\">").nth(1).unwrap();
    for text in [">Candidate<", " · rejects<"] {
        assert!(still.contains(text) && moving.contains(text), "{text}");
    }
}

#[test]
fn an_animation_has_the_words_of_its_player_and_says_if_raft_is_modified_on_the_way() {
    let run = "raft-scenario 1\nservers 3\nat 0ms timeout S1\nat 300ms crash S1\nat 350ms edit S1 currentTerm 9\n";
    let store = open(run, None, Language::ENGLISH).unwrap();
    let svg = Picture::default().play(&store, passage(200, 900)).unwrap();
    assert!(svg.contains("modified Raft: 1 edit") && !svg.contains("standard Raft"));

    let after_crash = texts(&svg, 0.15).join(" ");
    assert!(after_crash.contains("S1 crashed. No server leads"), "{after_crash}");
    let at_end = texts(&svg, 0.99).join(" ");
    assert!(at_end.contains("won term") && at_end.contains("leads term"), "{at_end}");
}
