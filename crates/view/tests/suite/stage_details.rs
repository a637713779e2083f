//! The switch, the clients, links, clusters and violations of the lesson view.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use crate::support::open_any;
use raft::Index;
use scenario::{Language, lessons};
use view::msg::Msg;
use view::tools::{Claim, ScenarioMsg, TableMsg};
use view::{Lab, Page};
use view_figure::{Figure, FigurePage};
use view_player::PlayerMsg;
use view_player::choice::Tool;
use view_player::stage::{Screen, StageMark, marks};

fn play(lab: &mut Lab) {
    for _ in 0..300 {
        lab.dispatch(PlayerMsg::Tick(100.0));
    }
}

/// A lesson at this step, counted from 1, after playing there.
fn at(name: &str, step: usize) -> Lab {
    let mut lab = open_any(name);
    for _ in 1..step {
        lab.dispatch(PlayerMsg::NextNote);
        play(&mut lab);
    }
    assert_eq!(lab.player().playback.lesson().unwrap().note_index + 1, step);
    lab
}

fn stage_details(lab: &mut Lab) -> view_player::stage::Scene {
    let page = Page::of(lab, false);
    assert!(page.stage.is_some(), "it is in the lesson view");
    page.stage.unwrap().narration.scene
}

fn is_second_run(lab: &mut Lab) -> bool {
    stage_details(lab).runs.unwrap()[1].is_shown
}

fn cards(name: &str, step: usize) -> Vec<String> {
    let cards = stage_details(&mut at(name, step)).clients.unwrap().cards;
    cards.iter().map(|it| format!("{} {}: {}", it.server, it.request, it.outcome)).collect()
}

fn press(lab: &mut Lab, key: &str) {
    let msg = crate::support::meaning(key, lab).unwrap();
    lab.dispatch(msg);
}

#[test]
fn the_note_about_the_fix_shows_the_second_run_and_back_shows_the_first() {
    let mut lab = at("lossy-link", 5);
    let [first, second] = stage_details(&mut lab).runs.unwrap();
    assert!(first.is_shown && second.is_later && second.leaders.is_empty());
    assert_eq!(second.summary, "Shown in step 6");

    lab.dispatch(PlayerMsg::NextNote);
    play(&mut lab);
    let [first, second] = stage_details(&mut lab).runs.unwrap();
    assert!(second.is_shown && lab.player().playback.is_at_note());
    assert_eq!([first.leaders.len(), second.leaders.len()], [3, 1]);
    assert_eq!(lab.player().timeline().world().servers()[2].node().current_term().0, 1);

    lab.dispatch(PlayerMsg::PreviousNote);
    assert!(!is_second_run(&mut lab));
}

#[test]
fn both_tabs_know_their_leaders_as_soon_as_a_lesson_opens() {
    for mark in ["", "mark second-run"] {
        let head = "raft-scenario 1\nservers 3\ncompare heartbeat 20ms";
        let mut lab = open_any(&format!("{head}\nat 600ms\nnote Look.\n{mark}"));
        let tabs = stage_details(&mut lab).runs.unwrap();
        assert!(tabs.iter().all(|it| it.leaders.len() == 1), "{mark}: {tabs:?}");
    }
}

#[test]
fn earlier_replies_are_shown_for_both_runs_and_only_in_the_step_that_changes_the_run() {
    let mut lab = open_any(
        "raft-scenario 1\nservers 3\ncompare heartbeat 20ms\nat 600ms put x 1\nat 700ms\nnote A.\n\
         mark client\nat 800ms\nnote B.\nmark second-run\nat 900ms\nnote C.",
    );
    for expected in [1, 0] {
        lab.dispatch(PlayerMsg::NextNote);
        play(&mut lab);
        for _ in 0..2 {
            assert_eq!(stage_details(&mut lab).clients.unwrap().cards.len(), expected);
            lab.dispatch(PlayerMsg::SwapPair);
        }
    }
}

#[test]
fn playing_and_jumping_to_a_note_show_the_same_run() {
    for lesson in lessons::ALL.iter().filter(|it| it.scenario().lesson.comparison.is_some()) {
        let mut played = open_any(lesson.name);
        let mut jumped = open_any(lesson.name);
        let mut was_second = false;
        for _ in 1..lesson.scenario().notes.len() {
            played.dispatch(PlayerMsg::NextNote);
            play(&mut played);
            jumped.dispatch(PlayerMsg::NextNote);
            jumped.dispatch(PlayerMsg::NextNote);
            play(&mut jumped);
            let digest = |lab: &Lab| lab.player().timeline().world().digest();
            assert_eq!(digest(&played), digest(&jumped), "{}", lesson.name);
            was_second |= is_second_run(&mut played);
        }
        assert!(was_second, "{} never shows its second run", lesson.name);
    }
}

#[test]
fn a_link_and_a_visit_keep_the_shown_run_and_an_older_link_keeps_the_first() {
    let mut lab = at("vote-during-lease", 5);
    let digest = lab.player().timeline().world().digest();
    let link = lab.shared_link().unwrap();
    assert_eq!(open_any(&link).player().timeline().world().digest(), digest);
    assert!(is_second_run(&mut open_any(&link)));
    assert!(!is_second_run(&mut open_any(link.strip_suffix(";second-run").unwrap())));

    let visit = lab.visit();
    lab.dispatch(Msg::OpenLesson("snapshots"));
    lab.return_to(&visit);
    assert!(is_second_run(&mut lab));
    lab.dispatch(Msg::SetScreen(Screen::Lab));
    assert_eq!(lab.player().timeline().world().digest(), digest);
    let in_lab = open_any(&lab.shared_link().unwrap());
    assert_eq!(
        (in_lab.screen(), in_lab.player().timeline().world().digest()),
        (Screen::Lab, digest)
    );
}

#[test]
fn the_second_run_returns_after_the_reader_has_left_the_lesson() {
    let mut lab = at("two-data-centres", 4);
    let expected = at("two-data-centres", 6).player().timeline().world().digest();
    lab.dispatch(PlayerMsg::Act(sim::ServerAction::Crash(raft::NodeId::new(4).unwrap()).into()));
    assert!(lab.player().playback.lesson_is_left());
    for _ in 0..2 {
        lab.dispatch(PlayerMsg::NextNote);
        play(&mut lab);
    }
    assert!(is_second_run(&mut lab));
    assert_eq!(lab.player().timeline().world().digest(), expected);
}

#[test]
fn replay_plays_the_second_run_from_the_first_difference() {
    let mut lab = at("power-cut", 5);
    let end = lab.player().timeline().world().digest();
    lab.dispatch(PlayerMsg::ReplayStep);
    assert!(is_second_run(&mut lab) && lab.player().timeline().now() < sim::Time::ms(500));
    play(&mut lab);
    assert_eq!(lab.player().timeline().world().digest(), end);
    lab.dispatch(PlayerMsg::SwapPair);
    assert!(!is_second_run(&mut lab));
}

#[test]
fn a_violation_is_shown_in_its_step_and_never_beside_a_question() {
    let title = |step| stage_details(&mut at("power-cut", step)).violation.map(|[title, _]| title);
    assert_eq!(title(1), None);
    assert_eq!(title(2).unwrap(), "Violated: Durable commits");
    assert_eq!(title(3), None, "it would answer the question");
    assert!(title(4).is_some());
    assert_eq!(title(5), None);
    let [broken, fixed] = stage_details(&mut at("power-cut", 5)).runs.unwrap();
    assert!(broken.is_violated && !fixed.is_violated);
}

#[test]
fn a_card_shows_a_request_while_it_waits_and_in_the_step_of_its_reply() {
    assert_eq!(cards("why-consensus", 1), ["S1 put x 1: acknowledged"]);
    assert_eq!(cards("why-consensus", 4), [""; 0], "new members are no client's request");
    assert_eq!(cards("why-consensus", 6), ["S1 put x 5: pending", "S3 put x 6: acknowledged"]);
    assert_eq!(cards("made-fast", 2), ["S1 8 requests: 8 acknowledged"]);
    assert_eq!(cards("vote-during-lease", 4).len(), 2, "the stale read, and the write it missed");
    assert_eq!(stage_details(&mut open_any("snapshots")).clients, None);
}

#[test]
fn a_card_merges_only_requests_that_overlap() {
    assert_eq!(cards("forced-recovery", 1), ["S1 put y 2: acknowledged"]);
}

#[test]
fn a_history_plays_in_the_lesson_view_and_names_the_voters_and_undo_returns() {
    let mut lab = open_any("raft-scenario 1\nservers 3\nlog S1 1 1\nlog S2 1 2\nlog S3 1");
    lab.dispatch(Msg::Table(TableMsg::OpenInitial));
    lab.dispatch(Msg::Table(TableMsg::Show(Claim::ExtraRoles)));
    assert!(lab.screen() == Screen::Stage && lab.player().is_moving());
    let notes = &lab.player().playback.lesson().unwrap().scenario.notes;
    let note = notes[2].text.read(Language::ENGLISH);
    assert!(note.starts_with("S2 wins term 2. Its log ends at index 1, term 1."), "{note}");
    assert!(note.contains("votes from S3 (empty log). No voter"), "{note}");
    lab.dispatch(Msg::Undo);
    assert!(Page::of(&lab, false).editor.is_some());
}

#[test]
fn closing_the_editor_of_a_lessons_logs_returns_to_the_moment_of_its_note() {
    let text = "raft-scenario 1\nservers 3\nlog S1 1 1\nat 0us note Before.\nat 1s note After.";
    let mut lab = open_any(text);
    lab.dispatch(PlayerMsg::NextNote);
    lab.dispatch(PlayerMsg::NextNote);
    let moment = lab.player().timeline().now();
    assert!(moment > sim::Time::ZERO);

    lab.dispatch(Msg::Table(TableMsg::OpenInitial));
    lab.dispatch(Msg::Table(TableMsg::Close));
    assert_eq!(lab.player().timeline().now(), moment);
}

#[test]
fn links_are_drawn_only_for_faults_that_a_partition_line_cannot_show() {
    let links = |actions: &str| {
        let run = format!("raft-scenario 1\nservers 4\n{actions}\nat 50ms\nnote Look.");
        let links = stage_details(&mut open_any(&run)).links;
        let faults = links.lines.into_iter().map(|it| it.fault.unwrap_or("works".to_owned()));
        (faults.collect::<Vec<_>>().join(", "), links.legend.map(|[title, _]| title))
    };
    assert_eq!(links("at 1ms partition S1 S2 | S3 S4"), (String::new(), None));
    assert_eq!(links("at 1ms cut S3->S1"), ("S3 → S1 cut".to_owned(), None));
    assert!(links("at 1ms link S1<->S4 network loss 80%").0.ends_with("80%"));
    let crossed = "at 1ms cut S1<->S2\nat 1ms cut S2<->S3\nat 1ms cut S3<->S4";
    assert_eq!(
        links(crossed),
        ("works, works, works".to_owned(), Some("3 links are faulty".to_owned()))
    );
    assert_eq!(links("at 1ms partition S1 S4 | S2 S3\nat 2ms crash S1"), (String::new(), None));
}

#[test]
fn a_forced_recovery_shows_each_cluster_and_what_each_server_knows() {
    let known = stage_details(&mut at("forced-recovery", 1)).commit_indexes;
    assert_eq!([known[0], known[3], known[4]], [Index(3), Index(2), Index(2)]);
    let page = Page::of(&at("forced-recovery", 5), false);
    let clusters = page.stage.as_ref().unwrap().narration.scene.clusters.clone().unwrap();
    let clusters = clusters.iter().map(|it| (&*it.name, it.columns.clone()));
    assert_eq!(
        clusters.collect::<Vec<_>>(),
        [("Old cluster", 0..3), ("New cluster", 3..4), ("New cluster", 4..5)]
    );
    assert!(
        page.stage
            .clone()
            .unwrap()
            .narration
            .scene
            .stage
            .servers
            .iter()
            .all(|it| it.note().is_empty())
    );
}

#[test]
fn a_shortened_log_says_so_and_figure_7_is_whole() {
    let heading = |name, step| {
        let page = Page::of(&at(name, step), false);
        let scene = page.stage.clone().unwrap().narration.scene;
        marks(&scene).into_iter().find_map(|mark| {
            let StageMark::Lane(None, [name, _]) = mark else { return None };
            Some(name)
        })
    };
    assert_eq!(heading("made-fast", 2).unwrap(), "Log");
    assert_eq!(heading("made-fast", 4).unwrap(), "Log: last 8");
    assert_eq!(heading("figure-7", 1).unwrap(), "Log (terms)");
    let scene = Page::of(&open_any("figure-7"), false).stage.unwrap().narration.scene;
    let terms: Vec<String> = scene.stage.servers[2].log.iter().map(|it| scene.entry(it)).collect();
    assert_eq!(terms, ["1", "1", "1", "4"]);
}

#[test]
fn a_lesson_without_elections_has_no_lane_for_candidates() {
    assert!(stage_details(&mut open_any("why-consensus")).hides_candidate_lane);
    assert!(!stage_details(&mut open_any("split-votes")).hides_candidate_lane);
}

#[test]
fn arrows_and_space_turn_the_steps_also_in_manual_mode() {
    let place = |lab: &Lab| lab.player().playback.lesson().unwrap().note_index;
    let mut lab = at("figure-7", 4);
    for key in [" ", "ArrowRight"] {
        press(&mut lab, key);
        play(&mut lab);
        assert_eq!((place(&lab), lab.screen()), (4, Screen::Stage), "{key}");
        press(&mut lab, "ArrowLeft");
        assert_eq!(place(&lab), 3);
    }
    lab.dispatch(Msg::SetScreen(Screen::Lab));
    let record = lab.player().timeline().record();
    press(&mut lab, "ArrowRight");
    assert!(place(&lab) == 3 && record < lab.player().timeline().record(), "in the lab it steps");
}

#[test]
fn the_end_of_a_presentation_returns_to_the_editor_if_it_began_there() {
    let mut lab = open_any("raft-scenario 1\nservers 3\nat 50ms\nnote Look.");
    lab.dispatch(Msg::OpenTool(Tool::Scenario));
    lab.dispatch(Msg::Scenario(ScenarioMsg::Present));
    assert_eq!(lab.screen(), Screen::Present);
    press(&mut lab, "Escape");
    assert!(Page::of(&lab, false).drawer.and_then(crate::support::draft).is_some());

    lab.dispatch(Msg::SetScreen(Screen::Present));
    press(&mut lab, "Escape");
    assert_eq!(lab.screen(), Screen::Stage);
}

#[test]
fn no_note_tells_the_reader_to_press_a_key() {
    for lesson in lessons::ALL {
        for note in lesson.scenario().notes {
            for language in Language::ALL {
                let text = note.text.read(*language);
                let mut words = text.split(|character: char| !character.is_ascii_alphanumeric());
                assert!(!words.any(|word| word == "v"), "{text}");
            }
        }
    }
}

#[test]
fn the_last_step_about_reads_shows_the_read_that_waited() {
    assert_eq!(cards("stale-read", 3), ["S1 get x = 1 (local): stale"]);
    assert_eq!(cards("stale-read", 6), ["S1 get x (ReadIndex): rejected, no leader known"]);
}

fn embedded(query: &str, run: &str) -> Figure {
    let options = view_figure::embed::EmbedOptions::of(query).unwrap();
    Figure::open("https://a.example/", run, options, Language::ENGLISH)
}

#[test]
fn an_embed_draws_the_client_of_its_moment() {
    let figure = embedded("?embed&panels=stage&start=1.14s", "lesson/cut-off-leader");
    let cards = FigurePage::of(&figure).stage.unwrap().narration.scene.clients.unwrap().cards;
    let texts: Vec<_> = cards.iter().map(|it| format!("{}: {}", it.request, it.outcome)).collect();
    assert_eq!(texts, ["put x 7: pending", "put x 9: acknowledged"]);
}

#[test]
fn an_embed_of_the_first_run_never_shows_the_note_about_the_second() {
    let figure = embedded("?embed&panels=lesson&start=5.3s", "lesson/lossy-link");
    let note = FigurePage::of(&figure).lesson.map(|it| (*it).clone()).unwrap().note;
    assert!(note.starts_with("S3 won again"), "{note}");
}

#[test]
fn a_merged_card_counts_every_request() {
    let puts = "at 400ms put x 1\n".repeat(250);
    let mut lab =
        open_any(&format!("raft-scenario 1\nservers 3\nseed 7\n{puts}at 2s\nnote A.\nmark client"));
    assert_eq!(stage_details(&mut lab).clients.unwrap().cards[0].request, "250 requests");
}

#[test]
fn the_steps_before_a_question_about_votes_do_not_show_the_majority() {
    let hides = |step| {
        Page::of(&at("clean-election", step), false).stage.unwrap().narration.scene.hides_majority
    };
    assert_eq!([1, 2, 3, 4, 5].map(hides), [true, true, true, true, false]);
}

#[test]
fn followers_whose_terms_share_a_colour_name_them() {
    let lab = open_any(
        "raft-scenario 1\nservers 3\nmanual on\nterm S1 2\nterm S2 12\nterm S3 3\nnote A.",
    );
    let servers = Page::of(&lab, false).stage.unwrap().narration.scene.stage.servers;
    let notes: Vec<_> = servers.iter().map(|it| it.note()).collect();
    assert_eq!(notes, ["term 2", "term 12", ""]);
}

#[test]
fn a_second_run_without_a_comparison_gets_a_warning() {
    let warnings = |setting: &str| {
        let text = format!("raft-scenario 1\nservers 3\n{setting}\nnote A.\nMark second-run\n");
        scenario::static_warnings(&text, Language::ENGLISH)
    };
    let [(line, text)] = &warnings("seed 7")[..] else { panic!("expected one warning") };
    assert!(*line == 5 && text.contains("compare"), "{line}: {text}");
    assert_eq!(warnings("compare raft pre-vote on"), []);
}

#[test]
fn a_mark_overrides_each_guess_from_the_words_of_a_note() {
    type IsShown = fn(&Page) -> bool;
    fn scene(page: &Page) -> &view_player::stage::Scene {
        &page.stage.as_ref().unwrap().narration.scene
    }
    let number = "Look.\nask How many?\nright 2\nwrong 1";
    let cases: [(&str, &str, &str, IsShown); 6] = [
        ("store", "S2 applies the entry.", "The same timeout applies to every follower.", |it| {
            scene(it).stage.servers[1].note() == "applied: x=1"
        }),
        ("index", "See index 2.", "Look.", |it| scene(it).stage.first.is_some()),
        ("candidates", "Each has a vote.", "Look.", |it| {
            !it.stage.as_ref().unwrap().narration.scene.hides_candidate_lane
        }),
        ("reply", "The client is done.", "Look.", |it| {
            !it.stage.as_ref().unwrap().narration.status.is_empty()
        }),
        ("majority", "Look.", number, |it| !scene(it).hides_majority),
        ("index-answers", "Look.\nask Which index?\nright 2\nwrong 1", number, |it| {
            !scene(it).answers.is_empty()
        }),
    ];
    for (detail, with, without, is_shown) in cases {
        let notes = [
            with.to_owned(),
            format!("{with}\nmark no {detail}"),
            without.to_owned(),
            format!("{without}\nmark {detail}"),
        ];
        let shown = notes.map(|note| {
            let run = "raft-scenario 1\nservers 3\nat 0us timeout S1\nat 200ms put x 1";
            let text = format!("{run}\nat 600ms\nnote {note}\nat 700ms\nnote End.\n");
            let printed = scenario::print(&scenario::parse(&text).unwrap());
            is_shown(&Page::of(&open_any(&format!("scenario/{printed}")), false))
        });
        assert_eq!(shown, [true, false, false, true], "{detail}");
    }
}

#[test]
fn a_stage_without_indexes_shows_a_snapshot() {
    let run = "servers 3\nat 0us timeout S1\nat 200ms put balance 2500\nat 400ms snapshot S1";
    let lab = open_any(&format!("scenario/raft-scenario 1\n{run}\nat 600ms note Look.\n"));
    let scene = Page::of(&lab, false).stage.unwrap().narration.scene;
    let entries = scene.stage.servers.iter().flat_map(|server| &server.log);
    let texts: Vec<String> = entries.map(|entry| scene.entry(entry)).collect();
    assert_eq!(texts, ["snapshot", "balance=2500", "balance=2500"]);
}

fn step_of(address: &str) -> view_player::stage::Scene {
    let lab =
        Lab::open("", address, scenario::Language::ENGLISH, view_player::choice::Theme::Light);
    Page::of(&lab, false).stage.unwrap().narration.scene
}

#[test]
fn a_follower_rejects_only_until_it_accepts() {
    assert_eq!(step_of("lesson/conflicting-logs;step.3").stage.servers[0].note(), "rejects");
    assert_eq!(step_of("lesson/conflicting-logs;step.5").stage.servers[0].note(), "");
}

#[test]
fn no_entry_is_crossed_out_just_before_a_question() {
    let is_crossed = |address| step_of(address).stage.servers[0].log.iter().any(|it| it.conflicts);
    assert!(!is_crossed("lesson/conflicting-logs;step.3"));
    assert!(is_crossed("lesson/cut-off-leader;step.6"));
}

#[test]
fn a_file_from_the_list_of_lessons_opens_as_a_lesson_unless_it_has_a_mistake() {
    use view::msg::Msg;
    for (servers, note) in [("3", Some("Mine.")), ("many", None)] {
        let mut lab = Lab::open(
            "",
            "lesson/snapshots",
            scenario::Language::ENGLISH,
            view_player::choice::Theme::Light,
        );
        lab.dispatch(Msg::OpenDialog(view::DialogKind::Lessons));
        let file = format!("raft-scenario 1\nservers {servers}\nat 1s\nnote Mine.");
        lab.dispatch(Msg::Scenario(ScenarioMsg::File(file)));
        assert_eq!(Page::of(&lab, false).stage.map(|it| it.narration.main_text).as_deref(), note);
    }
}
