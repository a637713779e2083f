//! A shared link shows its author's evidence: the screen, the pins and the notes.

use crate::support::in_lab;
use crate::support::{WithRun, act, open, server, sharing};
use scenario::{Pin, Variable};
use sim::{ServerAction, Time};
use view::msg::Msg;
use view::tools::{ScenarioMsg, ShareMsg};
use view::{DialogKind, Lab, Page};
use view_player::PlayerMsg;
use view_player::choice::Tool;
use view_player::stage::Screen;

fn shared(lab: &mut Lab, choices: &[Msg]) -> Lab {
    lab.dispatch(Msg::OpenDialog(DialogKind::Share));
    choices.iter().for_each(|it| drop(lab.dispatch(it.clone())));
    let text = crate::support::sharing(lab).exports.url;
    lab.dispatch(Msg::CloseDialog);
    open(&text)
}

fn note(lab: &mut Lab, text: &str) {
    lab.dispatch(Msg::BeginNote);
    lab.dispatch(Msg::TypeNote(Some(text.into())));
    lab.dispatch(Msg::SaveNote);
}

fn reloaded(lab: &Lab) -> Lab {
    let mut fresh = open("");
    fresh.dispatch(Msg::Reload(Box::new(lab.visit())));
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
            let (mut lab, start) = (open(run), Msg::Share(ShareMsg::FromStart(from_start)));
            lab.dispatch(PlayerMsg::TogglePin(VOTE));
            let same = shared(&mut lab, std::slice::from_ref(&start));
            assert_eq!((same.screen(), same.player().playback.pins()), (screen, vec![VOTE]));
            assert_eq!(
                shared(&mut lab, &[start, Msg::Share(ShareMsg::InLab(other == Screen::Lab))])
                    .screen(),
                other
            );
        }
    }
}

#[test]
fn a_note_keeps_the_pins_and_later_actions_and_can_be_edited_and_removed() {
    let mut lab = open("servers=3&seed=7&at=500ms");
    lab.dispatch(PlayerMsg::TogglePin(VOTE));
    note(&mut lab, "All voted\nfor S1; see #2.");
    act(&mut lab, ServerAction::Crash(server(1)));
    lab.dispatch(PlayerMsg::Seek(Time::ms(1_200)));
    lab.dispatch(PlayerMsg::TogglePin(VOTE));
    note(&mut lab, "Later.");
    act(&mut lab, ServerAction::Restart(server(1)));
    for mut other in [shared(&mut lab, &[]), reloaded(&lab)] {
        assert_eq!(other.scenario(), lab.scenario());
        other.dispatch(PlayerMsg::Seek(Time::ms(600)));
        assert_eq!(other.player().playback.pins(), [VOTE]);
        other.dispatch(PlayerMsg::Seek(Time::ms(1_200)));
        assert_eq!(other.player().playback.pins(), []);
    }
    lab.dispatch(Msg::BeginNote);
    assert_eq!(Page::of(&lab, false).chrome.note.unwrap().0, "Later.");
    note(&mut lab, &"x".repeat(2_001));
    assert!(
        Page::of(&lab, false).chrome.notice.is_some()
            && Page::of(&lab, false).chrome.note.is_some()
    );
    note(&mut lab, " ");
    assert_eq!(lab.scenario().notes.len(), 1);
}

#[test]
fn a_note_on_a_branch_is_about_that_branch() {
    let mut lab = open("servers=3&seed=7&at=900ms");
    lab.dispatch(PlayerMsg::Seek(Time::ms(500)));
    act(&mut lab, ServerAction::Crash(server(1)));
    note(&mut lab, "S1 is down.");
    for lab in [shared(&mut lab, &[]), reloaded(&lab), lab] {
        assert!(lab.player().playback.is_at_note());
        assert_eq!(lab.player().timeline().world().leader(), None);
    }
}

#[test]
fn a_pinned_message_keeps_its_fields_after_delivery() {
    let text = "raft-scenario 1\nservers 3\nmanual on\npin S2->S1 #1, reply\nstep timeout S1\nstep deliver S1->S2\nstep deliver S2->S1\n";
    let mut lab = open(text);
    let mut states = Vec::new();
    for _ in 0..4 {
        let card = in_lab(&lab).run().pinned.clone().unwrap().cards[0].clone();
        states.push((card.state, card.text.contains("voteGranted=true")));
        lab.dispatch(PlayerMsg::StepForward);
    }
    let expected = [
        ("not sent yet", false),
        ("not sent yet", false),
        ("in flight", true),
        ("delivered", true),
    ];
    assert_eq!(states, expected.map(|(state, has)| (state.to_owned(), has)));
    let servers = lab.player().timeline().world().all_servers();
    for option in ["S2-S1.3", "S2-S1.copy1", "reply", "reply.2", "matchIndex"] {
        assert_eq!(Pin::of_option(option, servers).map(Pin::option).as_deref(), Some(option));
    }
    for option in ["", "S2-S1", "S9-S1.1", "reply.x", "none", "vote"] {
        assert_eq!(Pin::of_option(option, servers), None, "{option}");
    }
}

#[test]
fn share_warns_only_about_text_that_the_run_lacks() {
    let mut lab = open("servers=3");
    let text = "raft-scenario 1\nat 1s crash S1";
    lab.dispatch(Msg::Scenario(ScenarioMsg::Edit(text.into())));
    assert!(sharing(&lab).has_draft);

    lab.dispatch(Msg::Scenario(ScenarioMsg::SeekToLine(2)));
    assert!(!sharing(&lab).has_draft);
}

#[test]
fn drafts_survive_a_reload() {
    let mut lab = open("servers=3");
    lab.dispatch(Msg::Scenario(ScenarioMsg::Edit("raft-scenario 1\nat 1s cra".into())));
    lab.dispatch(Msg::TypeNote(Some("Half a".into())));
    let other = reloaded(&lab);
    let page = Page::of(&other, false);
    assert!(
        sharing(&other).has_draft
            && page.drawer.as_ref().is_some_and(|it| it.tool == Tool::Scenario)
    );
    assert_eq!(
        (other.visit().draft, page.chrome.note.map(|it| it.0)),
        (lab.visit().draft, Some("Half a".into()))
    );
}

#[test]
fn every_lesson_can_be_presented() {
    for lesson in scenario::lessons::ALL {
        let mut lab = open(&format!("lesson/{}", lesson.name));
        lab.dispatch(Msg::SetScreen(Screen::Present));
        let page = Page::of(&lab, false);
        assert!(
            page.lesson.as_ref().unwrap().is_presented != (page.chrome.screen == Screen::Present),
            "{}",
            lesson.name
        );
    }
}

#[test]
fn a_pinned_next_index_says_that_it_advances_on_sending() {
    let mut lab = open("servers=3&manual=on");
    for (variable, is_explained) in [(Variable::MatchIndex, false), (Variable::NextIndex, true)] {
        lab.dispatch(PlayerMsg::TogglePin(Pin::Variable(variable)));
        let footnote = Page::of(&lab, false).run().pinned.clone().expect("a pin").footnote;
        assert_eq!(footnote.is_some_and(|it| it.contains("advances on sending")), is_explained);
    }
}

#[test]
fn a_note_leaves_the_users_pin_before_it_and_its_menu_reopens_it() {
    let mut lab = open("servers=3&seed=7&at=500ms");
    lab.dispatch(PlayerMsg::TogglePin(VOTE));
    note(&mut lab, "All voted.");
    lab.dispatch(PlayerMsg::Seek(Time::ms(100)));
    for other in [shared(&mut lab, &[]), reloaded(&lab), lab.clone()] {
        assert_eq!(other.player().playback.pins(), [VOTE]);
    }

    for (msg, is_closed) in
        [(Msg::Player(PlayerMsg::CloseLesson), true), (Msg::Player(PlayerMsg::ReopenLesson), false)]
    {
        lab.dispatch(msg);
        let page = Page::of(&lab, false);
        assert_eq!(page.run().timeline.has_closed_notes, is_closed);
        assert_eq!(page.lesson.is_none(), is_closed);
    }
}
