//! Figures that their reader operates: tasks with buttons, and faults in recordings.

use sim::Time;
use view_figure::embed::EmbedOptions;
use view_figure::queries::{HostCommand, HostRequest};
use view_figure::{Figure, FigureMsg, FigurePage, TaskView};
use view_player::PlayerMsg;
use view_player::stage::StageClick;
use view_player::words::Language;

const TASKS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../scenario/lessons/tasks");
const FRAME_MS: u32 = 20;

fn text(name: &str) -> String {
    std::fs::read_to_string(format!("{TASKS}/{name}.raft")).expect(name)
}

fn embed(options: &str, run: &str) -> Figure {
    let options = EmbedOptions::of(&format!("embed&{options}")).expect("an embed");
    Figure::open("", run, options, Language::ENGLISH)
}

fn press(figure: &mut Figure, button: usize) -> Result<(), String> {
    let request = HostRequest { id: 1, command: HostCommand::Click, argument: button.to_string() };
    for msg in request.messages(figure.frame(), figure.player())? {
        figure.dispatch(msg);
    }
    Ok(())
}

/// Plays until the figure rests, and returns the milliseconds that this takes on a screen.
fn rest(figure: &mut Figure) -> u32 {
    let mut ms = 0;
    while figure.player().is_moving() && ms < 60_000 {
        figure.dispatch(PlayerMsg::Tick(FRAME_MS.into()));
        ms += FRAME_MS;
    }
    ms
}

fn task(figure: &Figure) -> TaskView {
    TaskView::of(figure.frame(), figure.player()).expect("a task")
}

fn caption(figure: &mut Figure) -> String {
    FigurePage::of(figure).stage.expect("a stage").narration.main_text
}

/// The winning sequences of up to four clicks, as letters.
fn wins(figure: &Figure, clicks: &str) -> Vec<String> {
    if task(figure).won {
        return vec![clicks.to_owned()];
    }
    let mut all = Vec::new();
    for (button, letter) in "ABC".chars().enumerate() {
        let mut next = figure.clone();
        if clicks.len() < 4 && press(&mut next, button).is_ok() {
            next.dispatch(FigureMsg::Skip);
            assert_eq!(
                next.player().timeline().world().digest(),
                next.frame().attempt().expect("a task").world().digest()
            );
            all.extend(wins(&next, &format!("{clicks}{letter}")));
        }
    }
    all
}

/// The expected sequences come from a model that wrote each as an ordinary scenario, and sampled the goal.
#[test]
fn the_tasks_of_the_overview_are_won_by_exactly_these_clicks() {
    for (name, expected) in [
        ("survive", "AAB AB BA"),
        ("tie", "AB B"),
        ("majority", "AB BA"),
        ("two-leaders", "AB B"),
        ("heal", "AB BA"),
        ("log-check", "AAAB AAB AB B"),
    ] {
        assert_eq!(wins(&embed("", &text(name)), "").join(" "), expected, "{name}");
    }
}

#[test]
fn each_task_of_the_course_is_won_in_turns_of_a_few_seconds() {
    for file in std::fs::read_dir(TASKS).unwrap() {
        let text = std::fs::read_to_string(file.unwrap().path()).unwrap();
        assert_eq!(scenario::check(&scenario::parse(&text).unwrap()), []);

        let mut figure = embed("", &text);
        for letter in wins(&figure, "")[0].bytes() {
            press(&mut figure, usize::from(letter - b'A')).unwrap();
            assert_eq!(task(&figure).status, task(&figure).goal);
            let ms = rest(&mut figure);
            assert!((2_000..=12_000).contains(&ms), "{ms} ms: {text}");
        }
        assert_eq!(task(&figure).status, task(&figure).conclusion);
    }
}

#[test]
fn the_run_is_the_plain_scenario_of_the_clicks_at_any_click_rate() {
    let plain = "raft-scenario 1\nseed 72\nat 400ms put x 1\nat 642ms crash leader\nat 1042ms put x 2\nend 1442ms";
    let expected = scenario::play(&scenario::parse(plain).unwrap()).world.digest();
    for frames in [0, 7, 1_000] {
        let mut figure = embed("autoplay&loop&start=1ms&end=2ms", &text("survive"));
        press(&mut figure, 0).unwrap();
        for _ in 0..frames {
            figure.dispatch(PlayerMsg::Tick(16.0));
        }
        figure.dispatch(FigureMsg::SetOption("theme".into(), Some("dark".into())));
        press(&mut figure, 1).unwrap();
        rest(&mut figure);
        assert_eq!(figure.player().timeline().world().digest(), expected, "{frames}");
    }
}

#[test]
fn the_caption_follows_the_turn_and_a_useless_button_says_why() {
    let mut figure = embed("", &text("majority"));
    assert_eq!(caption(&mut figure), "S1 leads, but three servers are down.");
    press(&mut figure, 0).unwrap();
    assert_eq!(caption(&mut figure), "S1 is leader in term 1.");
    rest(&mut figure);
    assert_eq!(caption(&mut figure), "“put x 2” is on 2 of 5 servers, and needs 3.");
    assert!(
        task(&figure).buttons[0].disabled && press(&mut figure, 0).unwrap_err().contains("sent")
    );

    let mut figure = embed("", &text("log-check"));
    press(&mut figure, 0).unwrap();
    rest(&mut figure);
    assert_eq!(caption(&mut figure), "S5 has 2 of the 3 votes that it needs.");
}

#[test]
fn a_winning_turn_plays_out_and_the_next_click_starts_from_the_beginning() {
    let mut fresh = embed("", &text("three-and-two"));
    let mut figure = fresh.clone();
    press(&mut figure, 1).unwrap();
    assert!(press(&mut figure, 0).is_err() && !task(&figure).won);
    rest(&mut figure);
    assert!(task(&figure).won);

    for figure in [&mut figure, &mut fresh] {
        press(figure, 0).unwrap();
        rest(figure);
    }
    assert_eq!(
        figure.player().timeline().world().digest(),
        fresh.player().timeline().world().digest()
    );
    assert!(!task(&figure).won && task(&figure).missed);
    assert!(task(&figure).status.starts_with("New try, from the start: West had three"));
    assert!(task(&fresh).status.starts_with("West had three"));
}

#[test]
fn a_wrong_choice_says_what_is_true_now() {
    for (name, words) in
        [("three-and-two", "quorum"), ("figure-8", "“put x 2” is gone from the log on S2 S3 S4")]
    {
        let mut figure = embed("", &text(name));
        press(&mut figure, 0).unwrap();
        rest(&mut figure);
        assert!(caption(&mut figure).contains(words), "{}", caption(&mut figure));
        assert!(task(&figure).status.ends_with("Start again with ↺."));
    }
}

#[test]
fn at_a_dead_end_a_disabled_button_asks_to_start_again() {
    let mut figure = embed("", &text("three-and-two"));
    press(&mut figure, 0).unwrap();
    rest(&mut figure);
    assert!(task(&figure).stuck && task(&figure).buttons[0].disabled);
    assert!(press(&mut figure, 0).unwrap_err().ends_with("Start again with ↺."));
}

#[test]
fn a_write_that_a_hidden_no_op_replaces_is_reported_to_be_gone() {
    let mut figure = embed("", &text("heal"));
    press(&mut figure, 1).unwrap();
    rest(&mut figure);
    let caption = caption(&mut figure);
    assert!(caption.contains("“put x 7” is gone from the log on S1 S2"), "{caption}");
}

/// The caption after one click on a button with these actions. Before it, S1 leads term 1 and is cut off
/// with S2, while the other three elect a leader.
fn caption_after(earlier: &str, actions: &[&str]) -> String {
    let actions: String = actions.iter().map(|action| format!("do {action}\n")).collect();
    let run = format!(
        "raft-scenario 1\nservers 5\nseed 72\nat 400ms put x 1\n\
         at 700ms partition S1 S2 | S3 S4 S5\n{earlier}\n\
         at 1.06s\nnote Go on.\ngoal Write y.\nbutton Try\n{actions}\
         button Write\ndo put y 1 to S4\nwhen y = 1 committed\nend 1.31s\n"
    );
    let mut figure = embed("", &run);
    press(&mut figure, 0).expect("an enabled button");
    rest(&mut figure);
    caption(&mut figure)
}

#[test]
fn a_write_that_is_repeated_at_another_index_is_not_reported_to_be_gone() {
    let lost = "at 800ms put x 7 to S1";
    let caption = caption_after(lost, &["put x 8 to S4", "heal"]);
    assert!(caption.contains("“put x 7” is gone from the log on S1 S2"), "{caption}");

    let caption = caption_after(lost, &["put x 7 to S4", "heal"]);
    assert!(caption.starts_with("S4") && !caption.contains("gone"), "{caption}");
}

#[test]
fn a_write_beyond_the_end_of_the_new_leaders_log_is_reported_to_be_gone() {
    let caption = caption_after("at 750ms remove S5\nat 800ms put x 7 to S1", &["heal"]);
    assert!(caption.contains("“put x 7” is gone from the log on S1 S2"), "{caption}");
}

#[test]
fn a_turn_names_the_write_that_was_rejected() {
    let full = "at 780ms set raft uncommitted-bytes 1\nat 800ms put x 7 to S1";
    assert_eq!(caption_after(full, &["put x 8 to S1"]), "S1 rejected the request “put x 8”.");
}

#[test]
fn a_turn_says_that_a_follower_rejected_its_write() {
    assert_eq!(caption_after("", &["put x 8 to S2"]), "S2 rejected the request “put x 8”.");
}

#[test]
fn a_turn_says_that_its_request_was_rejected() {
    let mut figure = embed("", &text("learner"));
    for (button, is_rejected) in [(0, false), (1, true)] {
        press(&mut figure, button).unwrap();
        rest(&mut figure);
        assert_eq!(caption(&mut figure) == "S1 rejected the membership change.", is_rejected);
    }
}

#[test]
fn each_dead_end_of_the_course_has_a_sentence_that_survives_printing() {
    for file in std::fs::read_dir(TASKS).unwrap() {
        let path = file.unwrap().path();
        let scenario = scenario::parse(&std::fs::read_to_string(&path).unwrap()).unwrap();
        let solutions = scenario::Solutions::of(&scenario).unwrap();
        assert_eq!(solutions.unexplained_dead_end(), None, "{path:?}");
        assert_eq!(scenario::parse(&scenario::print(&scenario)).unwrap(), scenario);
    }
}

#[test]
fn a_wrong_choice_that_is_incomplete_or_never_shown_is_reported() {
    let with =
        |lines: &str| scenario::parse(&text("three-and-two").replace("if west is down", lines));
    let impossible = with("if S1 has x = 9").unwrap();
    assert_eq!(scenario::check(&impossible).len(), 1);
    let solutions = scenario::Solutions::of(&impossible).unwrap();
    assert_eq!(solutions.unexplained_dead_end().unwrap(), "\"Lose west\"");

    assert!(with("").unwrap_err().to_string().contains("“if …” before"));
    let unfinished = scenario::parse(&text("majority").replace("\nend ", "\nif no leader\nend "));
    assert!(unfinished.unwrap_err().to_string().contains("“explain …” after"));
}

#[test]
fn start_again_and_a_link_give_the_same_task_and_another_run_has_none() {
    let start = embed("", &text("survive"));
    let mut figure = start.clone();
    press(&mut figure, 0).unwrap();
    rest(&mut figure);
    let linked = embed("", &start.player().link().unwrap());
    figure.dispatch(FigureMsg::StartAgain);
    for again in [&figure, &linked] {
        assert_eq!(
            again.player().timeline().world().digest(),
            start.player().timeline().world().digest()
        );
        assert_eq!(wins(again, ""), wins(&start, ""));
    }

    figure.dispatch(FigureMsg::Open("servers=3".into()));
    let page = FigurePage::of(&figure);
    assert!(!page.frame.has_task && page.frame.has_controls);
}

#[test]
fn a_readers_fault_plays_past_the_end_and_a_hosts_does_not() {
    let mut figure =
        embed("panels=stage&start=400ms&end=430ms&autoplay", "lesson/way-of-a-command");
    rest(&mut figure);
    let leader = figure.player().timeline().world().leader().unwrap();

    let mut hosted = figure.clone();
    hosted.dispatch(PlayerMsg::Act(sim::ServerAction::Crash(leader).into()));
    assert_eq!((rest(&mut hosted), hosted.player().timeline().now()), (0, Time::ms(430)));

    let before = figure.player().action_count;
    figure.dispatch(FigureMsg::ClickStage(StageClick::Server(leader)));
    figure.dispatch(figure.frame().follow_up(figure.player(), before).unwrap());
    assert!(rest(&mut figure) <= 12_000 && FigurePage::of(&figure).frame.can_start_again);
    assert!(figure.player().timeline().world().leader().is_some_and(|new| new != leader));

    figure.dispatch(FigureMsg::StartAgain);
    figure.dispatch(PlayerMsg::PlayOrPause);
    rest(&mut figure);
    assert_eq!(
        (figure.player().timeline().now(), figure.player().timeline().world().leader()),
        (Time::ms(430), Some(leader))
    );
}

#[test]
fn a_fitted_span_takes_two_to_twelve_seconds() {
    for (span, lesson) in [
        ("start=156ms&end=159ms", "clean-election"),
        ("start=0ms&end=3s", "where-raft-stops"),
        ("start=0ms&end=75s", "real-systems"),
        ("start=0ms&end=6ms", "figure-7"),
    ] {
        let ms =
            rest(&mut embed(&format!("{span}&speed=fit&autoplay"), &format!("lesson/{lesson}")));
        assert!((2_000..=12_000).contains(&ms), "{lesson}: {ms} ms");
    }
}

#[test]
fn a_stage_suggests_no_conflict_for_an_entry_that_paxos_relabels() {
    let figure = embed("panels=stage", "lesson/short-log-leads;step.4");
    let stage = FigurePage::of(&figure).stage.unwrap().narration.scene.stage;
    let leader = stage.leader().unwrap();
    let entries = stage.servers.iter().flat_map(|server| &server.log);
    let relabelled: Vec<_> = entries
        .filter(|entry| {
            leader.log.iter().any(|own| {
                (own.index, &own.text) == (entry.index, &entry.text) && own.term != entry.term
            })
        })
        .collect();
    assert!(!relabelled.is_empty() && relabelled.iter().all(|entry| !entry.conflicts));
}

#[test]
fn the_stage_shows_a_lease_exactly_while_it_serves_reads() {
    let mut seen = Vec::new();
    for ms in (410..600).step_by(20) {
        let run = format!(
            "raft-scenario 1\nraft stickiness on\nraft lease-reads on\nat 0us timeout S1\n\
             at 400ms cut S1<->all\nat {ms}ms read x lease to S1"
        );
        let figure = embed(&format!("panels=stage&start={ms}ms"), &run);
        let is_served =
            scenario::holds("request 1 acknowledged", figure.player().timeline().world()).unwrap();
        let stage = FigurePage::of(&figure).stage.unwrap().narration.scene.stage;
        assert_eq!(stage.servers[0].note().contains("lease"), is_served, "{ms}");
        seen.push(is_served);
    }
    assert!(seen.contains(&true) && seen.contains(&false));
}

#[test]
fn a_dead_end_is_reported_although_a_button_still_works() {
    for (button, is_dead_end) in [(0, true), (1, false)] {
        let mut figure = embed("", &text("lose-a-write"));
        press(&mut figure, button).unwrap();
        rest(&mut figure);
        assert_eq!((task(&figure).stuck, task(&figure).buttons[2].disabled), (is_dead_end, false));
    }
}

#[test]
fn the_reply_to_the_first_click_is_shown() {
    let mut figure = embed("", &text("stale-read"));
    press(&mut figure, 1).unwrap();
    rest(&mut figure);
    let cards = FigurePage::of(&figure).stage.unwrap().narration.scene.clients.unwrap().cards;
    assert!(cards[0].request.contains("x = 1") && cards[1].request.contains("x = 9"), "{cards:?}");
}

#[test]
fn the_player_of_a_step_has_its_details_and_a_scrubber_that_spans_its_clip() {
    for (lesson, step) in [("way-of-a-command", 4), ("snapshots", 5), ("conflicting-logs", 4)] {
        let shown = crate::support::at_rest(crate::support::open_any(&format!(
            "lesson/{lesson};step.{step}"
        )));
        let end = shown.player().timeline().now();
        let start = Time(end.0 - 20_000);
        let options = format!("panels=stage&start={start}&end={end}&autoplay");
        let mut played = embed(&options, &format!("lesson/{lesson};figure.{step}"));
        rest(&mut played);

        let shown = view::Page::of(&shown, false);
        let played = FigurePage::of(&played);
        assert_eq!((played.frame.from, played.frame.to), (start, end));
        let shown_pins = shown.stage.as_ref().unwrap().pinned.clone();
        let [shown, played] =
            [(shown.stage, shown_pins), (played.stage, played.pinned)].map(|(stage, pins)| {
                let scene = stage.unwrap().narration.scene;
                let notes: Vec<_> = scene
                    .stage
                    .servers
                    .into_iter()
                    .map(|it| (it.note(), it.next_row, it.log))
                    .collect();
                (scene.stage.size, notes, scene.hides_candidate_lane, pins)
            });
        assert_eq!(played, shown, "{lesson}");
    }
}

#[test]
fn a_stale_value_is_shown_beside_a_pending_read() {
    let mut figure = embed("", &text("stale-read"));
    for button in [0, 1] {
        press(&mut figure, button).unwrap();
        rest(&mut figure);
    }
    let cards = FigurePage::of(&figure).stage.unwrap().narration.scene.clients.unwrap().cards;
    assert!(cards[0].request.contains("x = 1") && cards[0].outcome.contains("stale"), "{cards:?}");
}

#[test]
fn an_impossible_condition_is_reported_at_its_line() {
    let text = text("survive").replace("when leader has x = 2", "when leader has x = 7");
    let failures = scenario::check(&scenario::parse(&text).unwrap());
    assert_eq!(text.lines().nth(failures[0].line as usize - 1), Some("when leader has x = 7"));

    let preview = view::tools::TaskPreview::of(&text, Language::ENGLISH).unwrap();
    assert!(preview.check[1].starts_with("“when leader has x = 7”: expected the goal"));
}
