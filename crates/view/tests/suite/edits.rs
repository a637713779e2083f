//! Edits in the card, and the panels and verdicts after one.

use crate::support::{WithRun, open_any, seek};
use playback::messages::Narrator;
use raft::{Index, LogPosition, NodeId, Term};
use scenario::Language;
use sim::{Field, MessageAction, MessageKind, Time};
use sim_search::{Goal, LogQuestions, Obstacle, Unsupported, is_safely_committed, obstacle};
use view_figure::events::{HostReporter, HostSubject};
use view_player::PlayerMsg;
use view_player::tools::ViolationMsg;

use view::msg::Msg;
use view::{Lab, Page};
use view_player::CardMsg;
use view_player::tools::{Editing, StoryView};

const DENIED: &str = "manual on; step timeout S1; step timeout S3; step deliver S1->S2; step deliver S2->S1; \
    step deliver S3->S2";

fn at(lines: &str, ms: u64) -> Lab {
    let mut lab = open_any(&format!("raft-scenario 1\nservers 3\n{}", lines.replace("; ", "\n")));
    seek(&mut lab, ms);
    lab
}

fn step(lab: &mut Lab, step: CardMsg) -> Option<Editing> {
    lab.dispatch(PlayerMsg::CardMsg(step));
    Page::of(lab, true).run().card.view.clone()?.editing.clone()
}

fn denials_on_timeline(lab: &Lab) -> usize {
    lab.player()
        .timeline()
        .branch()
        .history()
        .flights()
        .filter(|it| it.kind == MessageKind::VoteDenial)
        .count()
}

#[test]
fn a_forged_vote_is_previewed_shown_everywhere_and_can_be_replayed_without() {
    let mut lab = at(DENIED, 5);
    let denial =
        lab.player().timeline().world().messages().find(|it| it.id.from.number() == 2).unwrap().id;
    lab.dispatch(PlayerMsg::SelectMessage(denial));
    let digest = lab.player().timeline().world().digest();
    let preview = step(&mut lab, CardMsg::Begin(Field::VoteGranted)).unwrap().preview.unwrap();
    assert!(preview.contains("S3") && preview.contains('✗'), "{preview}");
    assert_eq!((lab.player().timeline().world().digest(), denials_on_timeline(&lab)), (digest, 1));

    assert_eq!(step(&mut lab, CardMsg::Apply), None);
    assert_eq!(denials_on_timeline(&lab), 0);
    let page = Page::of(&lab, true);
    assert!(page.chrome.header.raft.contains("1 edit") && !page.chrome.header.is_standard);
    for shown in [
        format!("{:?}", page.run().timeline.markers),
        format!("{:?}", page.pending),
        format!(
            "{:?}",
            HostReporter::default()
                .take_events(HostSubject::of(&view_figure::Frame::default(), lab.player()), None)
        ),
    ] {
        assert!(shown.contains("voteGranted: false → true"), "{shown}");
    }
    let shared = open_any(&lab.shared_link().unwrap());
    assert_eq!(shared.player().timeline().world().edits(), lab.player().timeline().world().edits());

    lab.dispatch(Msg::Undo);
    assert_eq!((lab.player().timeline().world().edits().len(), denials_on_timeline(&lab)), (0, 1));
    lab.dispatch(Msg::Redo);
    lab.dispatch(PlayerMsg::Act(MessageAction::Deliver(denial).into()));
    let violation = Page::of(&lab, false).run().why.panel.violation.clone().unwrap();
    assert!(
        violation.can_replay
            && violation.steps.iter().any(|it| it.headline.contains("false → true"))
    );

    lab.dispatch(PlayerMsg::Violation(ViolationMsg::Replay));
    let world = lab.player().timeline().world();
    assert_eq!((world.now(), world.violations().len(), world.edits().len()), (Time::ms(7), 0, 0));
    assert!(Page::of(&lab, false).run().timeline.to < Time::ms(100), "the steps fill the timeline");
    let notice = Page::of(&lab, false).chrome.notice.unwrap().text;
    assert!(notice.contains("Now: S3 did not get S2's vote."), "{notice}");
}

#[test]
fn an_impossible_value_is_refused_beside_its_field_and_the_story_has_a_possible_one() {
    let mut lab = at("at 0us timeout S1", 300);
    lab.dispatch(PlayerMsg::Select(NodeId::new(2).unwrap()));
    step(&mut lab, CardMsg::Begin(Field::CurrentTerm));
    for (value, reason) in [("many", "a number"), ("0", "at least"), ("", "a number")] {
        step(&mut lab, CardMsg::Type(value.to_owned()));
        assert!(
            step(&mut lab, CardMsg::Apply).unwrap().preview.unwrap_err().contains(reason),
            "{value}"
        );
    }

    step(&mut lab, CardMsg::Type(" 7".to_owned()));
    step(&mut lab, CardMsg::Apply);
    assert!(format!("{:?}", StoryView::of(lab.player())).contains("currentTerm: 1 → 7"));
}

#[test]
fn nothing_is_called_safe_after_an_edit_and_the_exhaustive_search_refuses() {
    let lines = "at 0us timeout S1; at 300ms edit S2 votedFor none";
    let entry = LogPosition { term: Term(1), index: Index(1) };
    assert!(is_safely_committed(at(lines, 299).player().timeline(), entry));

    let lab = at(lines, 301);
    assert!(!is_safely_committed(lab.player().timeline(), entry));
    assert_eq!(LogQuestions::of(lab.player().timeline()).err(), Some(Unsupported::Edited));
    assert_eq!(obstacle(lab.player().timeline(), Goal::Violation(None)), Some(Obstacle::Edited));
}

#[test]
fn the_sentence_says_that_servers_disagree_about_the_members() {
    for fault in ["", "at 400ms crash S1; at 400ms edit S3 members S1 S3"] {
        let lab = at(
            &format!("at 0us timeout S1; at 300ms edit S2 members S1 S2; {fault}; end 3s"),
            2_000,
        );
        let headline = format!("{:?}", Page::of(&lab, true).headline);
        assert!(headline.contains("disagree about the members"), "{headline}");
    }
}

#[test]
fn an_expected_violation_without_a_time_survives_a_link() {
    let lines = format!("{DENIED}; note A denial.; expect finally election-safety breaks");
    let text = scenario::print(&open_any(&at(&lines, 5).link().unwrap()).scenario());
    assert!(text.contains("expect finally election-safety breaks"), "{text}");
}

#[test]
fn a_disagreement_does_not_hide_that_nobody_has_a_quorum() {
    let text = "raft-scenario 1\nservers 5\nat 0us timeout S1\nat 300ms edit S2 members S1 S2 S3 S4\n\
        at 400ms crash S3\nat 400ms crash S4\nat 400ms crash S5\nend 2s";
    let mut lab = open_any(text);
    lab.dispatch(PlayerMsg::Seek(Time::ms(1_000)));
    let headline = format!("{:?}", Page::of(&lab, true).headline);
    assert!(headline.contains("No quorum") && headline.contains("Forced recovery"), "{headline}");
}

#[test]
fn the_story_and_the_lesson_view_name_a_forged_vote() {
    let forged = "step edit S2->S3 voteGranted true; step deliver S2->S3; note Two leaders.";
    let lab = at(&format!("{DENIED}; {forged}"), 20);
    let narrator = Narrator::of_run(lab.player().timeline(), Language::ENGLISH);
    let rows = narrator.story.rows(usize::MAX);
    let story: Vec<String> = rows.iter().map(|row| narrator.sentence(row)).collect();
    for sentence in ["S1 won term 1 with S2.", "S3 won term 1 with an edited vote from S2."] {
        assert!(story.iter().any(|it| it == sentence), "{story:?}");
    }

    let mut lesson = open_any(&scenario::print(&lab.scenario()));
    let scene = Page::of(&lesson, true).stage.unwrap().narration.scene;
    assert!(format!("{scene:?}").contains("The violation follows from the edit"), "{scene:?}");
    assert_eq!(scene.replay, Some("Replay without the edit"));

    let modifications = Page::of(&lesson, true).stage.unwrap().modifications.unwrap();
    assert_eq!(modifications, "1 edit · S2→S3 voteGranted: false → true");

    let moment = lesson.player().timeline().now();
    lesson.dispatch(PlayerMsg::Violation(ViolationMsg::Replay));
    assert_eq!(lesson.player().timeline().now(), moment);
    assert!(lesson.player().timeline().world().edits().is_empty());
    assert_eq!(lesson.player().timeline().world().violations(), []);

    lesson.dispatch(Msg::Undo);
    assert_eq!(Page::of(&lesson, true).stage.unwrap().narration.scene, scene);
}

#[test]
fn the_record_of_an_edit_has_its_old_value() {
    let lab = at("at 400ms edit S2 currentTerm 9", 400);
    let frame = format!("{:?}", Page::of(&lab, false));
    assert!(frame.contains("currentTerm: 1 → 9"), "{frame}");
}

#[test]
fn both_runs_of_a_comparison_have_the_edit() {
    let lines = "compare raft pre-vote on; at 0us timeout S1; at 400ms edit S2 currentTerm 9";
    let lab = at(lines, 500);
    let timeline = lab.player().timeline();
    assert!(lab.player().playback.pair().is_some());
    assert_eq!(timeline.branches().len(), 2);
    for branch in timeline.branches() {
        assert_eq!(branch.history().edits().len(), 1);
    }
}
