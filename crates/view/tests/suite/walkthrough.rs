//! Watch what happened, and the ways back in a story.

use crate::support::{open, sharing};
use raft::NodeId;
use sim::{LinkAction, Time};
use view::Page;
use view::choice::DialogKind;
use view::msg::Msg;
use view::store::Store;
use view::tools::StoryMsg;
use view::words::Language;

const LOST_WRITE: &str = "seed 7; at 400ms put balance 100; at 600ms partition S1 S2 | S3 S4 S5; \
                          at 620ms put balance 250; at 1200ms heal; at 1400ms put owner kim";

fn sender(lines: &str, ms: u64) -> Store {
    let mut store = open(&format!("raft-scenario 1\n{}\n", lines.replace("; ", "\n")));
    store.dispatch(Msg::Seek(Time::ms(ms)));
    store
}

fn recipient(lines: &str, ms: u64) -> Store {
    open(&sender(lines, ms).link().expect("a link"))
}

fn page(store: &mut Store) -> Page {
    Page::of(store, false)
}

fn note(store: &mut Store) -> String {
    page(store).lesson.map(|it| (*it).clone()).expect("a step").note
}

fn digest(store: &Store) -> impl PartialEq + std::fmt::Debug + use<> {
    (store.timeline().now(), store.timeline().world().digest())
}

/// The texts that a reader sees who presses nothing but Watch.
pub(crate) fn watch(store: &mut Store) -> Vec<String> {
    store.dispatch(Msg::Story(StoryMsg::Watch(true)));
    let mut notes = vec![note(store)];
    for _ in 0..1_000 {
        if !store.needs_ticks() {
            notes.dedup();
            return notes;
        }
        store.dispatch(Msg::Tick(500.0));
        notes.push(note(store));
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
        let mut store = recipient(lines, 2_000);
        let before = store.visit();
        assert!(page(&mut store).chrome.offers_walkthrough, "{lines}");

        let notes = watch(&mut store);
        assert!(notes.last().unwrap().contains("The outcome: "), "{notes:#?}");
        assert_eq!(digest(store.on_screen()), digest(&store), "{lines}");
        assert_eq!(page(&mut store).stage.is_some(), !lines.contains("servers 12"), "{lines}");

        store.dispatch(Msg::Act(LinkAction::Heal().into()));
        assert_eq!(store.visit(), before, "{lines}");
    }
}

#[test]
fn it_ends_between_two_actions_of_one_time_if_the_link_does() {
    let mut sender = sender("at 500ms crash S1; at 500ms crash S2", 500);
    sender.dispatch(Msg::StepBack);
    let mut store = open(&sender.link().unwrap());
    store.dispatch(Msg::ToStart);

    let last = watch(&mut store).pop().unwrap();
    assert!(last.contains("S1 crashed") && !last.contains("S2 crashed"), "{last}");
    assert_eq!(digest(store.on_screen()), digest(&sender));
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

    let mut store = recipient(LOST_WRITE, 1_600);
    store.dispatch(Msg::SendRequest);
    assert!(!page(&mut store).chrome.offers_walkthrough);
    store.dispatch(Msg::Undo);
    assert!(page(&mut store).chrome.offers_walkthrough);
}

#[test]
fn a_reload_and_another_language_keep_the_step() {
    let mut store = recipient(LOST_WRITE, 1_600);
    store.dispatch(Msg::Story(StoryMsg::Watch(false)));
    for _ in 0..4 {
        store.dispatch(Msg::NextNote);
    }
    let english = note(&mut store);
    assert!(english.starts_with("S1 committed balance = 100"), "{english}");

    let mut reloaded = open("");
    reloaded.dispatch(Msg::Reload(Box::new(store.visit())));
    assert_eq!(note(&mut reloaded), english);
    for language in &Language::ALL[1..] {
        reloaded.dispatch(Msg::SetLanguage(*language));
        let text = note(&mut reloaded);
        assert!(text.contains("balance = 100") && !text.contains("commit"), "{text}");
    }
}

#[test]
fn the_sender_previews_the_same_steps_and_turns_them_into_notes() {
    let lines = format!("{LOST_WRITE}; at 1500ms put user/42 김철수");
    let mut store = sender(&lines, 1_600);
    let link = store.link().unwrap();
    store.dispatch(Msg::OpenDialog(DialogKind::Share));
    let steps = watch(&mut store);
    assert_eq!(steps, watch(&mut open(&link)));

    store.dispatch(Msg::CloseLesson);
    assert!(sharing(&store).has_walkthrough);
    store.dispatch(Msg::Story(StoryMsg::TurnIntoNotes));
    let shared = open(&store.link().unwrap());
    let notes = shared.scenario().notes;
    assert_eq!(notes.iter().map(|it| it.text.read(Language::ENGLISH)).collect::<Vec<_>>(), steps);
    assert_eq!(digest(&shared), digest(&open(&link)));

    store.dispatch(Msg::Undo);
    assert_eq!(store.link().unwrap(), link);
}

fn rows(store: &mut Store) -> Vec<(String, bool)> {
    page(store)
        .run
        .story
        .expect("a story")
        .rows
        .iter()
        .map(|it| (it.sentence.clone(), it.is_later))
        .collect()
}

#[test]
fn going_back_dims_the_later_rows_until_the_reader_actions() {
    let mut store = recipient(LOST_WRITE, 1_600);
    let before = rows(&mut store);
    let mut earlier = sender(LOST_WRITE, 600);
    store.dispatch(Msg::Story(StoryMsg::Seek(earlier.timeline().record())));

    let (later, past): (Vec<_>, Vec<_>) = rows(&mut store).into_iter().partition(|it| it.1);
    assert_eq!(past, rows(&mut earlier));
    assert!(later.iter().chain(&past).map(|it| &it.0).eq(before.iter().map(|it| &it.0)));

    store.dispatch(Msg::Act(LinkAction::Heal().into()));
    assert!(rows(&mut store).iter().all(|it| !it.1));
    store.dispatch(Msg::Undo);
    assert_eq!(rows(&mut store), [later, past].concat());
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
    let mut store = open("lesson/back-from-isolation;lab");
    store.dispatch(Msg::ToEnd);
    store.dispatch(Msg::Story(StoryMsg::Seek(20)));
    assert!(rows(&mut store).iter().all(|it| !it.1));
}

#[test]
fn the_timeline_of_a_link_shows_its_actions_and_its_moment() {
    for ms in [100, 1_600, 2_300, 6_000, 60_000] {
        let timeline = page(&mut recipient(LOST_WRITE, ms)).run.timeline;
        assert!(timeline.from <= Time::ms(ms.min(400)), "{ms}");
        assert!(timeline.to >= Time::ms(ms.max(1_400)), "{ms}");
    }
}

#[test]
fn a_click_that_is_200_ms_late_catches_its_message() {
    let mut caught = 0;
    for ms in 300..450 {
        let mut store = sender("seed 7", ms);
        let Some(id) = store.timeline().world().messages().next().map(|it| it.id) else { continue };
        store.dispatch(Msg::PlayOrPause);
        store.dispatch(Msg::Tick(200.0));
        store.dispatch(Msg::ClickLink(id.from, id.to));
        assert_eq!(store.selected_message(), Some(id), "at {ms} ms");
        caught += 1;
    }
    assert!(caught > 30);

    let mut store = sender("seed 7", 400);
    store.dispatch(Msg::PlayOrPause);
    store.dispatch(Msg::ClickLink(NodeId::new(3).unwrap(), NodeId::new(4).unwrap()));
    assert_eq!(page(&mut store).run.card.view.unwrap().title, "S3 – S4");
    assert_eq!(store.timeline().now(), Time::ms(400));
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
