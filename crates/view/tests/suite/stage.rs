//! Lessons and embedded runs on the stage.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use crate::support::open_any;
use raft::NodeId;
use scenario::{Highlight, Language, lessons};
use sim::Time;
use view::msg::Msg;
use view::{Lab, Page};
use view_figure::embed::EmbedOptions;
use view_figure::{Figure, FigureMsg, FigurePage};
use view_player::PlayerMsg;
use view_player::choice::Tool;
use view_player::stage::{Arrow, Lane, Narration, RingKind, Screen, StageClick, StageMark, marks};

fn told(lab: &Lab) -> Narration {
    Page::of(lab, false).stage.unwrap().narration
}

fn play(lab: &mut Lab) {
    for _ in 0..300 {
        lab.dispatch(PlayerMsg::Tick(100.0));
    }
}

/// A lesson after so many steps.
fn after(name: &str, steps: usize) -> Lab {
    let mut lab = open_any(name);
    for _ in 0..steps {
        lab.dispatch(PlayerMsg::NextNote);
        play(&mut lab);
    }
    lab
}

fn press(lab: &mut Lab, number: u8) {
    lab.dispatch(Msg::ClickStage(StageClick::Server(NodeId::new(number).unwrap())));
}

#[test]
fn every_lesson_keeps_one_stage_to_its_end() {
    for lesson in lessons::ALL {
        let mut lab = open_any(lesson.name);
        assert_eq!(lab.screen(), Screen::Stage, "{}", lesson.name);
        let plan = told(&lab).scene.stage.size;
        for note in &lesson.scenario().notes {
            let Narration { scene, main_text: large, remaining_text: rest, .. } = told(&lab);
            assert!(
                format!("{large} {rest}").contains(note.text.read(Language::ENGLISH)),
                "{large}"
            );
            assert_eq!(scene.stage.size, plan);
            lab.dispatch(PlayerMsg::NextNote);
            play(&mut lab);
        }
    }
}

#[test]
fn a_click_on_a_server_answers_and_the_right_ones_get_a_ring() {
    let mut lab = after("up-to-date-log", 1);
    let rings =
        |lab: &Lab| told(lab).scene.stage.servers.iter().map(|it| it.ring).collect::<Vec<_>>();
    assert_eq!(told(&lab).main_text, "Who can win the next election?");
    assert_eq!(rings(&lab)[..2], [None, Some(RingKind::Clickable)]);
    press(&mut lab, 4);
    play(&mut lab);
    assert_eq!(
        rings(&lab),
        [None, Some(RingKind::Right), Some(RingKind::Right), Some(RingKind::Faulty), None]
    );
    assert_eq!(told(&lab).scene.stage.servers[3].note(), "your answer");
}

#[test]
fn entries_are_marked_as_the_text_names_them_and_never_while_a_question_is_open() {
    let marked = |name, steps| {
        let servers = told(&after(name, steps)).scene.stage.servers;
        let entries = servers.into_iter().flat_map(|it| it.log);
        entries.filter(|it| it.is_highlighted || it.conflicts).map(|it| it.text).collect::<Vec<_>>()
    };
    assert_eq!(marked("cut-off-leader", 4), ["x = 9"; 3]);
    assert_eq!(marked("cut-off-leader", 5), ["x = 7"; 2]);
    // The next question is about x = 8, so it is not crossed out yet.
    assert_eq!(marked("conflicting-logs", 2), ["x = 9", "x = 2"]);
    assert_eq!(marked("conflicting-logs", 3), [""; 0]);
}

#[test]
fn a_goal_is_reached_with_three_clicks_in_the_picture() {
    let mut lab = after("majorities", 5);
    press(&mut lab, 1);
    press(&mut lab, 2);
    play(&mut lab);
    assert_eq!(told(&lab).scene.button.unwrap().text, "Send x = 2");
    lab.dispatch(Msg::ClickStage(StageClick::Button));
    play(&mut lab);
    assert_eq!(told(&lab).main_text, "✓ Done.");
}

#[test]
fn the_lab_has_the_same_moment_and_stays_for_visits_links_and_the_next_lesson() {
    let mut lab = after("cut-off-leader", 2);
    let (link, on_stage) = (lab.link(), lab.visit());
    lab.dispatch(Msg::SetScreen(Screen::Lab));
    assert_eq!(lab.link(), link);
    assert_eq!(open_any(&lab.shared_link().unwrap()).screen(), Screen::Lab);
    for (visit, screen) in [(on_stage, Screen::Stage), (lab.visit(), Screen::Lab)] {
        lab.return_to(&visit);
        lab.dispatch(Msg::OpenLesson("snapshots"));
        assert_eq!(lab.screen(), screen);
    }
}

#[test]
fn a_tool_opens_the_lab() {
    assert_eq!(open_any("lesson/snapshots;rules").screen(), Screen::Lab);
    let mut lab = open_any("lesson/snapshots");
    lab.dispatch(Msg::OpenTool(Tool::Rules));
    assert_eq!(lab.screen(), Screen::Lab);
}

#[test]
fn a_remote_passes_an_open_question_at_its_second_click() {
    let mut lab = after("up-to-date-log", 1);
    for moves in [false, true] {
        lab.dispatch(Msg::Advance);
        assert_eq!(lab.player().is_moving(), moves);
    }
}

#[test]
fn an_embedded_stage_says_what_holds_now_and_takes_no_fault_if_it_is_readonly() {
    let embed = |run| {
        let options = EmbedOptions::of("embed&panels=stage&readonly&start=700ms").unwrap();
        Figure::open("https://a.example/", run, options, Language::ENGLISH)
    };
    let mut figure = embed("lesson/leader-crashes");
    assert_eq!(caption(&figure).main_text, "S1 crashed right after it sent put x 2.");
    figure.dispatch(PlayerMsg::Seek(Time::ms(1_200)));
    figure.dispatch(FigureMsg::ClickStage(StageClick::Server(crate::support::server(4))));
    assert_eq!(caption(&figure).main_text, "S4 leads term 2, and 4 of 5 servers are up.");
    assert_eq!(caption(&figure).scene.stage.servers[3].lane, Lane::Leader);
    let crowd = embed("servers=12");
    assert!(FigurePage::of(&crowd).stage.is_none(), "it falls back to the cluster");
}

#[test]
fn the_actions_of_a_step_are_named_one_at_a_time() {
    let (mut lab, mut text) = (after("why-consensus", 2), Vec::new());
    lab.dispatch(PlayerMsg::NextNote);
    while lab.player().is_moving() {
        text.extend(Some(told(&lab).status).filter(|it| !it.is_empty()));
        lab.dispatch(PlayerMsg::Tick(100.0));
    }
    let tenths: Vec<usize> = text.chunk_by(|a, b| a == b).map(<[String]>::len).collect();
    assert!(tenths.len() == 3 && tenths.iter().all(|it| 20 <= *it), "{tenths:?}");
}

#[test]
fn terms_and_stores_are_shown_where_the_text_speaks_of_them() {
    let note =
        |name, step, position: usize| told(&after(name, step)).scene.stage.servers[position].note();
    assert_eq!(note("back-from-isolation", 1, 2), "term 6");
    assert_eq!([1, 3].map(|step| note("way-of-a-command", step, 1)), ["", "applied: x=1"]);
}

#[test]
fn an_index_answers_and_the_marks_of_the_next_note_show_what_was_compared() {
    let mut lab = after("conflicting-logs", 1);
    let (index, position) = told(&lab).scene.answers[1];
    lab.dispatch(Msg::ClickStage(StageClick::Answer(position)));
    play(&mut lab);
    let Narration { scene, main_text: large, .. } = told(&lab);
    assert_eq!(large, format!("Up to index {}.", index.0));
    let shown = |it: &view_player::stage::StageServer| {
        (it.log.iter().position(|it| it.is_highlighted), it.next_row)
    };
    let shown: Vec<_> = scene.stage.servers.iter().map(shown).collect();
    assert_eq!(shown, [(Some(3), Some(4)), (Some(3), None), (None, None)]);
    assert_eq!(told(&after("conflicting-logs", 3)).scene.stage.servers[0].next_row, Some(2));
    assert_eq!(told(&after("clean-election", 3)).scene.answers, [], "votes are no indexes");
}

#[test]
fn every_mark_of_a_lesson_points_at_something() {
    for lesson in lessons::ALL {
        let scenario = lesson.scenario();
        for (step, note) in scenario.notes.iter().enumerate() {
            let marks = scenario
                .lesson
                .marks_at(note.moment)
                .filter(|it| {
                    matches!(
                        it,
                        Highlight::Entry(..) | Highlight::Put(..) | Highlight::NextIndex(_)
                    )
                })
                .count();
            if 0 < marks {
                let servers = told(&after(lesson.name, step)).scene.stage.servers;
                let highlighted =
                    servers.iter().flat_map(|it| &it.log).filter(|it| it.is_highlighted).count();
                let next = servers.iter().filter_map(|it| it.next_row).count();
                assert!(marks <= highlighted + next, "{} {step}", lesson.name);
            }
        }
    }
}

#[test]
fn joint_consensus_has_its_room_from_the_first_step_and_counts_both_lists() {
    assert!(told(&open_any("changing-members")).scene.stage.size.has_joint);
    let members = told(&after("changing-members", 2)).scene.members;
    assert_eq!(members[1].to_string(), "New members S1 S4 S5: 3 of 3 ✓");
}

#[test]
fn the_picture_does_not_tell_the_majority_while_a_question_asks_for_a_number() {
    let wins = |steps| {
        let stage = Page::of(&after("clean-election", steps), false).stage.unwrap();
        let condition = marks(&stage.narration.scene).into_iter().find_map(|mark| {
            let StageMark::Arrow(Arrow::Wins, condition, _) = mark else { return None };
            Some(condition)
        });
        condition.unwrap()
    };
    assert_eq!([wins(3), wins(4)], ["gets enough votes", "gets 3 of 5 votes"]);
}

#[test]
fn an_arrow_stays_lit_while_the_voters_enter_the_new_term() {
    assert_eq!(
        told(&after("clean-election", 3)).scene.stage.last_transition,
        Some(sim::Edge::StartsElection)
    );
}

#[test]
fn no_message_is_drawn_to_a_crashed_server() {
    let flights = told(&after("up-to-date-log", 3)).scene.stage.flights;
    assert!(!flights.is_empty() && flights.iter().all(|it| it.id.to.number() != 1), "{flights:?}");
}

#[test]
fn an_embedded_stage_shows_a_whole_sentence_and_outlines_its_entries() {
    let embed = |start: &str, run: &str| {
        let options = EmbedOptions::of(&format!("embed&panels=stage&start={start}")).unwrap();
        caption(&Figure::open("https://a.example/", run, options, Language::ENGLISH))
    };
    let sentence =
        format!("The leader has x = 1 after a very long{}: so has everybody.", " story".repeat(10));
    let run = format!(
        "raft-scenario 1\nservers 3\nseed 7\nat 400ms put x 1\nat 600ms\nnote {sentence} More."
    );
    let Narration { main_text: large, scene, .. } = embed("600ms", &run);
    assert_eq!((large, scene.button), (sentence, None));
    let highlighted = |scene: &view_player::stage::Scene| {
        scene.stage.servers.iter().flat_map(|it| &it.log).filter(|it| it.is_highlighted).count()
    };
    assert_eq!(highlighted(&embed("600ms", &run).scene), 3);
    assert_eq!(highlighted(&embed("229ms", "lesson/clean-election").scene), 3, "by its mark line");
}

fn caption(figure: &Figure) -> Narration {
    FigurePage::of(figure).stage.expect("a stage").narration
}
