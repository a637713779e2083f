//! The page while it shows the log of another cluster.

use crate::support::{WithRun, open_any};
use sim::{Property, Time};
use view::msg::Msg;
use view::tools::{Dialog, ImportMsg};
use view::{DialogKind, Lab, Page};
use view_player::PlayerMsg;

const TWO_TERMS: &str = "{'t':100,'node':1,'role':'leader','term':1,'log':[1]}\n\
    {'t':900,'node':7,'role':'leader','term':2,'log':[1,2]}";

fn open_log(text: &str) -> Lab {
    open_over("", text)
}

fn open_over(run: &str, text: &str) -> Lab {
    let mut lab = open_any(run);
    lab.dispatch(Msg::Import(ImportMsg::Open("lab.log".to_owned(), text.into())));
    lab
}

/// A property that was violated needs more room than one that holds.
#[test]
fn violated_properties_are_named_and_the_row_stays_short() {
    let text = "{'t':1,'node':1,'role':'leader','term':1,'vote':1,'log':[1],'commit':1}\n\
        {'t':2,'node':2,'role':'leader','term':1,'vote':2,'log':[1],'commit':1}\n\
        {'t':3,'node':2,'role':'leader','term':1,'vote':1,'log':[1,1]}\n\
        {'t':4,'node':3,'role':'leader','term':2,'log':[1,1]}";
    let badges = Page::of(&open_log(text), false).run().logs.panel.badges.clone();
    let violation_count = badges.named.iter().filter(|badge| badge.violation.is_some()).count();
    assert_eq!((badges.named.len(), violation_count), (5, 2), "{badges:?}");
    assert!(badges.others.contains(&Property::StateMachineSafety));
}

#[test]
fn a_log_looks_the_same_over_any_run() {
    let expected = Page::of(&open_log(TWO_TERMS), false).run;
    for run in [
        "raft-scenario 1\nservers 3\nlog S1 1 1 2\nlog S2 1\n",
        "raft-scenario 1\nservers 3\nprofile etcd-3.6\nat 3s put key a-rather-long-value\n",
        "lesson/old-entry;step.3",
    ] {
        assert!(Page::of(&open_over(run, TWO_TERMS), false).run == expected, "{run}");
    }
}

#[test]
fn a_run_returns_as_it_was_when_the_log_closes() {
    for run in ["servers=3&at=1s", "servers=3&manual=on"] {
        let mut lab = open_any(run);
        lab.dispatch(PlayerMsg::Zoom(0.5));
        let before = (lab.link(), lab.player().window);

        lab.dispatch(Msg::Import(ImportMsg::Open("lab.log".to_owned(), TWO_TERMS.into())));
        for msg in [PlayerMsg::StepBack, PlayerMsg::Zoom(0.1), PlayerMsg::PlayOrPause] {
            lab.dispatch(msg);
        }
        lab.dispatch(PlayerMsg::Tick(50.0));
        lab.dispatch(Msg::CloseLog);

        assert_eq!((lab.link(), lab.player().window), before, "{run}");
        assert!(!lab.player().is_moving());
    }
}

#[test]
fn pointing_at_a_message_holds_a_playing_log() {
    let mut lab = open_log(TWO_TERMS);
    for msg in [PlayerMsg::ToStart, PlayerMsg::PlayOrPause, PlayerMsg::HoverMessage(true)] {
        lab.dispatch(msg);
    }
    lab.dispatch(PlayerMsg::Tick(16.0));
    assert_eq!(lab.on_screen().playback.now(), Time::ZERO);

    lab.dispatch(PlayerMsg::HoverMessage(false));
    lab.dispatch(PlayerMsg::Tick(16.0));
    assert!(lab.on_screen().playback.now() > Time::ZERO);
}

#[test]
fn the_list_of_lessons_offers_no_notes_of_the_run_beside_a_log() {
    let offered = |lab: &mut Lab| {
        lab.dispatch(Msg::OpenDialog(DialogKind::Lessons));
        let dialog = Page::of(lab, false).dialog.expect("a dialog");
        matches!(&*dialog, Dialog::Lessons(course) if course.closed_scenario.is_some())
    };

    let mut lab = open_any("raft-scenario 1\nservers 3\nat 1s note Look\n");
    lab.dispatch(PlayerMsg::CloseLesson);
    assert!(offered(&mut lab));

    lab.dispatch(Msg::Import(ImportMsg::Open("lab.log".to_owned(), TWO_TERMS.into())));
    assert!(!offered(&mut lab));
}
