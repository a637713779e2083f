//! Watch what happened, and the ways back in a story.

use crate::support::{WithRun, open, sharing};
use raft::NodeId;
use sim::{LinkAction, Time};
use view::msg::Msg;
use view::tools::WalkthroughMsg;
use view::{DialogKind, Lab, Page};
use view_player::tools::StoryMsg;
use view_player::words::Language;
use view_player::{Player, PlayerMsg};

const LOST_WRITE: &str = "seed 7; at 400ms put balance 100; at 600ms partition S1 S2 | S3 S4 S5; \
                          at 620ms put balance 250; at 1200ms heal; at 1400ms put owner kim";

fn sender(lines: &str, ms: u64) -> Lab {
    let mut lab = open(&format!("raft-scenario 1\n{}\n", lines.replace("; ", "\n")));
    lab.dispatch(PlayerMsg::Seek(Time::ms(ms)));
    lab
}

fn recipient(lines: &str, ms: u64) -> Lab {
    open(&sender(lines, ms).link().expect("a link"))
}

fn page(lab: &mut Lab) -> Page {
    Page::of(lab, false)
}

fn note(lab: &mut Lab) -> String {
    page(lab).lesson.map(|it| (*it).clone()).expect("a step").note
}

fn digest(player: &Player) -> impl PartialEq + std::fmt::Debug + use<> {
    (player.timeline().now(), player.timeline().world().digest())
}

/// The texts that a reader sees who presses nothing but Watch.
pub(crate) fn watch(lab: &mut Lab) -> Vec<String> {
    lab.dispatch(Msg::Walkthrough(WalkthroughMsg::Watch(true)));
    let mut notes = vec![note(lab)];
    for _ in 0..1_000 {
        if !lab.needs_ticks() {
            notes.dedup();
            return notes;
        }
        lab.dispatch(PlayerMsg::Tick(500.0));
        notes.push(note(lab));
    }
    panic!("it does not end: {:?}", notes.last());
}

#[test]
fn a_link_with_any_fault_plays_to_its_moment_and_stays_as_it_was() {
    for lines in [
        LOST_WRITE,
        "at 500ms pause leader; at 600ms clock S2 300%",
        "at 500ms disk leader stalled; at 510ms put x 1; at 2s wipe S3",
        "servers 12; at 0us cut S1->all; at 700ms crash leader; at 5s heal",
        "at 500ms add S6; at 900ms remove leader; at 1s set network loss 30%",
        "compare raft pre-vote on; at 500ms isolate S3; at 1.5s heal",
        "manual on; at 1ms timeout S1; at 2ms deliver-all all; at 3ms deliver-all all",
        "rules off entries-on-disk; disk sync 50ms; at 1s put x 1; at 1045ms crash S1 S2 S3 S4 S5; \
         at 1.1s restart S1 S2 S3 S4 S5",
    ] {
        let mut lab = recipient(lines, 2_000);
        let before = lab.visit();
        assert!(page(&mut lab).chrome.offers_walkthrough, "{lines}");

        let notes = watch(&mut lab);
        assert!(notes.last().unwrap().contains("The outcome: "), "{notes:#?}");
        assert_eq!(digest(lab.run_on_screen().unwrap()), digest(lab.player()), "{lines}");
        assert_eq!(page(&mut lab).stage.is_some(), !lines.contains("servers 12"), "{lines}");

        lab.dispatch(PlayerMsg::Act(LinkAction::Heal().into()));
        assert_eq!(lab.visit(), before, "{lines}");
    }
}

#[test]
fn it_ends_between_two_actions_of_one_time_if_the_link_does() {
    let mut sender = sender("at 500ms crash S1; at 500ms crash S2", 500);
    sender.dispatch(PlayerMsg::StepBack);
    let mut lab = open(&sender.link().unwrap());
    lab.dispatch(PlayerMsg::ToStart);

    let last = watch(&mut lab).pop().unwrap();
    assert!(last.contains("S1 crashed") && !last.contains("S2 crashed"), "{last}");
    assert_eq!(digest(lab.run_on_screen().unwrap()), digest(sender.player()));
}

#[test]
fn a_long_story_keeps_an_early_lost_write_and_its_causes() {
    let mut lines = LOST_WRITE.to_owned();
    for second in 2..22 {
        lines += &format!(
            "; at {second}s crash S2; at {second}.2s put n {second}; at {second}.5s restart S2"
        );
    }

    let notes = watch(&mut recipient(&lines, 23_000));
    let place = |text: &str| notes.iter().position(|it| it.starts_with(text)).expect(text);
    let chain = [
        "The network was partitioned",
        "S1 appended balance = 250",
        "balance = 250 was overwritten",
    ];
    assert_eq!(notes.len(), 12);
    assert!(chain.map(place).is_sorted());
    assert!(notes[11].contains("balance = 250 was overwritten"));
    assert!(notes.iter().any(|it| it.contains("left out")));
}

#[test]
fn only_an_untouched_run_with_actions_and_without_notes_offers_it() {
    for lines in ["seed 3", "at 500ms crash S1; at 600ms note S1 is down."] {
        assert!(!page(&mut recipient(lines, 900)).chrome.offers_walkthrough, "{lines}");
    }

    let mut lab = recipient(LOST_WRITE, 1_600);
    lab.dispatch(PlayerMsg::SendRequest);
    assert!(!page(&mut lab).chrome.offers_walkthrough);
    lab.dispatch(Msg::Undo);
    assert!(page(&mut lab).chrome.offers_walkthrough);
}

#[test]
fn a_reload_and_another_language_keep_the_step() {
    let mut lab = recipient(LOST_WRITE, 1_600);
    lab.dispatch(Msg::Walkthrough(WalkthroughMsg::Watch(false)));
    for _ in 0..4 {
        lab.dispatch(PlayerMsg::NextNote);
    }
    let english = note(&mut lab);
    assert!(english.starts_with("S1 committed balance = 100"), "{english}");

    let mut reloaded = open("");
    reloaded.dispatch(Msg::Reload(Box::new(lab.visit())));
    assert_eq!(note(&mut reloaded), english);
    for language in &Language::ALL[1..] {
        reloaded.dispatch(PlayerMsg::SetLanguage(*language));
        let text = note(&mut reloaded);
        assert!(text.contains("balance = 100") && !text.contains("commit"), "{text}");
    }
}

#[test]
fn the_sender_previews_the_same_steps_and_turns_them_into_notes() {
    let lines = format!("{LOST_WRITE}; at 1500ms put user/42 김철수");
    let mut lab = sender(&lines, 1_600);
    let link = lab.link().unwrap();
    lab.dispatch(Msg::OpenDialog(DialogKind::Share));
    let steps = watch(&mut lab);
    assert_eq!(steps, watch(&mut open(&link)));

    lab.dispatch(PlayerMsg::CloseLesson);
    assert!(sharing(&lab).has_walkthrough);
    lab.dispatch(Msg::Walkthrough(WalkthroughMsg::TurnIntoNotes));
    let shared = open(&lab.link().unwrap());
    let notes = shared.scenario().notes;
    assert_eq!(notes.iter().map(|it| it.text.read(Language::ENGLISH)).collect::<Vec<_>>(), steps);
    assert_eq!(digest(shared.player()), digest(open(&link).player()));

    lab.dispatch(Msg::Undo);
    assert_eq!(lab.link().unwrap(), link);
}

fn rows(lab: &mut Lab) -> Vec<(String, bool)> {
    page(lab)
        .run()
        .why
        .story
        .clone()
        .expect("a story")
        .rows
        .iter()
        .map(|it| (it.sentence.clone(), it.is_later))
        .collect()
}

#[test]
fn going_back_dims_the_later_rows_until_the_reader_actions() {
    let mut lab = recipient(LOST_WRITE, 1_600);
    let before = rows(&mut lab);
    let mut earlier = sender(LOST_WRITE, 600);
    lab.dispatch(PlayerMsg::Story(StoryMsg::Seek(earlier.player().timeline().record())));

    let (later, past): (Vec<_>, Vec<_>) = rows(&mut lab).into_iter().partition(|it| it.1);
    assert_eq!(past, rows(&mut earlier));
    assert!(later.iter().chain(&past).map(|it| &it.0).eq(before.iter().map(|it| &it.0)));

    lab.dispatch(PlayerMsg::Act(LinkAction::Heal().into()));
    assert!(rows(&mut lab).iter().all(|it| !it.1));
    lab.dispatch(Msg::Undo);
    assert_eq!(rows(&mut lab), [later, past].concat());
}

#[test]
fn a_lost_write_heads_its_step_and_returns_in_the_outcome() {
    let lines = "servers 3; rules off entries-on-disk; disk sync 50ms; at 1s put pay 40; \
                 at 1045ms crash S1 S2 S3; at 1.1s restart S1 S2 S3";
    let notes = watch(&mut recipient(lines, 2_000));
    let step = notes.iter().find(|it| it.starts_with("pay = 40 was acknowledged"));
    assert_eq!(step.map(|it| it.matches("lost").count()), Some(1), "{notes:#?}");
    assert!(notes.last().unwrap().contains("lost"), "{notes:#?}");
}

#[test]
fn no_later_row_answers_a_question() {
    let mut lab = open("lesson/back-from-isolation;lab");
    lab.dispatch(PlayerMsg::ToEnd);
    lab.dispatch(PlayerMsg::Story(StoryMsg::Seek(20)));
    assert!(rows(&mut lab).iter().all(|it| !it.1));
}

#[test]
fn the_timeline_of_a_link_shows_its_actions_and_its_moment() {
    for ms in [100, 1_600, 2_300, 6_000, 60_000] {
        let timeline = page(&mut recipient(LOST_WRITE, ms)).run().timeline.clone();
        assert!(timeline.from <= Time::ms(ms.min(400)), "{ms}");
        assert!(timeline.to >= Time::ms(ms.max(1_400)), "{ms}");
    }
}

#[test]
fn a_click_that_is_200_ms_late_catches_its_message() {
    let mut caught = 0;
    for ms in 300..450 {
        let mut lab = sender("seed 7", ms);
        let Some(id) = lab.player().timeline().world().messages().next().map(|it| it.id) else {
            continue;
        };
        lab.dispatch(PlayerMsg::PlayOrPause);
        lab.dispatch(PlayerMsg::Tick(200.0));
        lab.dispatch(PlayerMsg::ClickLink(id.from, id.to));
        assert_eq!(lab.player().selected_message(), Some(id), "at {ms} ms");
        caught += 1;
    }
    assert!(caught > 30);

    let mut lab = sender("seed 7", 400);
    lab.dispatch(PlayerMsg::PlayOrPause);
    lab.dispatch(PlayerMsg::ClickLink(NodeId::new(3).unwrap(), NodeId::new(4).unwrap()));
    assert_eq!(page(&mut lab).run().card.view.clone().unwrap().title, "S3 – S4");
    assert_eq!(lab.player().timeline().now(), Time::ms(400));
}

#[test]
fn a_commit_is_explained_by_its_rule_only_in_standard_raft() {
    for (rules, is_explained) in [("seed 0", true), ("rules off entries-on-disk", false)] {
        let lines = format!("servers 3; {rules}; at 1s put pay 40");
        let notes = watch(&mut recipient(&lines, 1_500));
        let commit = notes.iter().find(|note| note.contains("committed pay = 40")).unwrap();
        assert_eq!(commit.contains("has it on disk"), is_explained, "{commit}");
    }
}
