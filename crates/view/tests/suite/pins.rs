//! A shared link shows its author's evidence: the screen, the pins and the notes.

use crate::support::{act, open, server, sharing};
use scenario::{Pin, Variable};
use sim::{ServerAction, Time};
use view::Page;
use view::choice::{DialogKind, Tool};
use view::msg::Msg;
use view::stage::Screen;
use view::store::Store;
use view::tools::{ScenarioMsg, ShareMsg};

fn shared(store: &mut Store, choices: &[Msg]) -> Store {
    store.dispatch(Msg::OpenDialog(DialogKind::Share));
    choices.iter().for_each(|it| drop(store.dispatch(it.clone())));
    let text = crate::support::sharing(store).exports.url;
    store.dispatch(Msg::CloseDialog);
    open(&text)
}

fn note(store: &mut Store, text: &str) {
    store.dispatch(Msg::BeginNote);
    store.dispatch(Msg::TypeNote(Some(text.into())));
    store.dispatch(Msg::SaveNote);
}

fn reloaded(store: &Store) -> Store {
    let mut fresh = open("");
    fresh.dispatch(Msg::Reload(Box::new(store.visit())));
    fresh
}

const VOTE: Pin = Pin::Variable(Variable::VotedFor);

#[test]
fn a_link_opens_on_the_authors_screen_unless_the_author_chooses_the_other() {
    for (run, screen, other) in [
        ("lesson/majorities", Screen::Stage, Screen::Lab),
        ("lesson/majorities;lab", Screen::Lab, Screen::Stage),
    ] {
        for from_start in [true, false] {
            let (mut store, start) = (open(run), Msg::Share(ShareMsg::FromStart(from_start)));
            store.dispatch(Msg::TogglePin(VOTE));
            let same = shared(&mut store, std::slice::from_ref(&start));
            assert_eq!((same.screen(), same.playback().pins()), (screen, vec![VOTE]));
            assert_eq!(
                shared(&mut store, &[start, Msg::Share(ShareMsg::InLab(other == Screen::Lab))])
                    .screen(),
                other
            );
        }
    }
}

#[test]
fn a_note_keeps_the_pins_and_later_actions_and_can_be_edited_and_removed() {
    let mut store = open("servers=3&seed=7&at=500ms");
    store.dispatch(Msg::TogglePin(VOTE));
    note(&mut store, "All voted\nfor S1; see #2.");
    act(&mut store, ServerAction::Crash(server(1)));
    store.dispatch(Msg::Seek(Time::ms(1_200)));
    store.dispatch(Msg::TogglePin(VOTE));
    note(&mut store, "Later.");
    act(&mut store, ServerAction::Restart(server(1)));
    for mut other in [shared(&mut store, &[]), reloaded(&store)] {
        assert_eq!(other.scenario(), store.scenario());
        other.dispatch(Msg::Seek(Time::ms(600)));
        assert_eq!(other.playback().pins(), [VOTE]);
        other.dispatch(Msg::Seek(Time::ms(1_200)));
        assert_eq!(other.playback().pins(), []);
    }
    store.dispatch(Msg::BeginNote);
    assert_eq!(Page::of(&mut store, false).chrome.note.unwrap().0, "Later.");
    note(&mut store, &"x".repeat(2_001));
    assert!(
        Page::of_one_run(&store).chrome.notice.is_some()
            && Page::of(&mut store, false).chrome.note.is_some()
    );
    note(&mut store, " ");
    assert_eq!(store.scenario().notes.len(), 1);
}

#[test]
fn a_note_on_a_branch_is_about_that_branch() {
    let mut store = open("servers=3&seed=7&at=900ms");
    store.dispatch(Msg::Seek(Time::ms(500)));
    act(&mut store, ServerAction::Crash(server(1)));
    note(&mut store, "S1 is down.");
    for store in [shared(&mut store, &[]), reloaded(&store), store] {
        assert!(store.playback().is_at_note());
        assert_eq!(store.timeline().world().leader(), None);
    }
}

#[test]
fn a_pinned_message_keeps_its_fields_after_delivery() {
    let text = "raft-scenario 1\nservers 3\nmanual on\npin S2->S1 #1, reply\nstep timeout S1\nstep deliver S1->S2\nstep deliver S2->S1\n";
    let mut store = open(text);
    let mut states = Vec::new();
    for _ in 0..4 {
        let card = Page::of(&mut store, false).run.pinned.unwrap().cards[0].clone();
        states.push((card.state, card.text.contains("voteGranted=true")));
        store.dispatch(Msg::StepForward);
    }
    let expected = [
        ("not sent yet", false),
        ("not sent yet", false),
        ("in flight", true),
        ("delivered", true),
    ];
    assert_eq!(states, expected.map(|(state, has)| (state.to_owned(), has)));
    let servers = store.timeline().world().all_servers();
    for option in ["S2-S1.3", "S2-S1.copy1", "reply", "reply.2", "matchIndex"] {
        assert_eq!(Pin::of_option(option, servers).map(Pin::option).as_deref(), Some(option));
    }
    for option in ["", "S2-S1", "S9-S1.1", "reply.x", "none", "vote"] {
        assert_eq!(Pin::of_option(option, servers), None, "{option}");
    }
}

#[test]
fn share_warns_only_about_text_that_the_run_lacks() {
    let mut store = open("servers=3");
    let text = "raft-scenario 1\nat 1s crash S1";
    store.dispatch(Msg::Scenario(ScenarioMsg::Edit(text.into())));
    assert!(sharing(&store).has_draft);

    store.dispatch(Msg::Scenario(ScenarioMsg::SeekToLine(2)));
    assert!(!sharing(&store).has_draft);
}

#[test]
fn drafts_survive_a_reload() {
    let mut store = open("servers=3");
    store.dispatch(Msg::Scenario(ScenarioMsg::Edit("raft-scenario 1\nat 1s cra".into())));
    store.dispatch(Msg::TypeNote(Some("Half a".into())));
    let mut other = reloaded(&store);
    let page = Page::of(&mut other, false);
    assert!(
        sharing(&other).has_draft
            && page.drawer.as_ref().is_some_and(|it| it.tool == Tool::Scenario)
    );
    assert_eq!(
        (other.visit().draft, page.chrome.note.map(|it| it.0)),
        (store.visit().draft, Some("Half a".into()))
    );
}

#[test]
fn every_lesson_can_be_presented() {
    for lesson in scenario::lessons::ALL {
        let mut store = open(&format!("lesson/{}", lesson.name));
        store.dispatch(Msg::SetScreen(Screen::Present));
        let page = Page::of(&mut store, false);
        assert!(
            page.lesson.as_ref().unwrap().is_presented != (page.chrome.screen == Screen::Present),
            "{}",
            lesson.name
        );
    }
}

#[test]
fn a_pinned_next_index_says_that_it_advances_on_sending() {
    let mut store = open("servers=3&manual=on");
    for (variable, is_explained) in [(Variable::MatchIndex, false), (Variable::NextIndex, true)] {
        store.dispatch(Msg::TogglePin(Pin::Variable(variable)));
        let footnote = Page::of(&mut store, false).run.pinned.expect("a pin").footnote;
        assert_eq!(footnote.is_some_and(|it| it.contains("advances on sending")), is_explained);
    }
}

#[test]
fn a_note_leaves_the_users_pin_before_it_and_its_menu_reopens_it() {
    let mut store = open("servers=3&seed=7&at=500ms");
    store.dispatch(Msg::TogglePin(VOTE));
    note(&mut store, "All voted.");
    store.dispatch(Msg::Seek(Time::ms(100)));
    for other in [shared(&mut store, &[]), reloaded(&store), store.clone()] {
        assert_eq!(other.playback().pins(), [VOTE]);
    }

    for (msg, is_closed) in [(Msg::CloseLesson, true), (Msg::ReopenLesson, false)] {
        store.dispatch(msg);
        let page = Page::of(&mut store, false);
        assert_eq!(page.run.timeline.has_closed_notes, is_closed);
        assert_eq!(page.lesson.is_none(), is_closed);
    }
}
