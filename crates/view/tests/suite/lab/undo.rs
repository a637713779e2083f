//! Branches, Undo and Back.

use super::*;
use view_player::PlayerMsg;

#[test]
fn acting_in_the_past_starts_a_branch_and_keeps_the_old_one() {
    let mut lab = led();
    let before = Page::of(&lab, false).chrome.header.engine.clone();
    lab.dispatch(PlayerMsg::Seek(Time::ms(300)));
    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(1)).into()));
    let frame = Page::of(&lab, false);
    assert_eq!(frame.run().timeline.branches.len(), 2);
    assert_eq!(Motion::of(lab.player()).now, Time::ms(300));
    assert_eq!(frame.run().cluster.servers[0].role, RoleKind::Down);
    let first = frame.run().timeline.branches[0].id;
    lab.dispatch(PlayerMsg::SwitchBranch(first));
    lab.dispatch(PlayerMsg::Seek(Time::ms(600)));
    assert_eq!(Page::of(&lab, false).chrome.header.engine, before);
    assert_ne!(Page::of(&lab, false).run().cluster.servers[0].role, RoleKind::Down);
}

/// Another action of the first run may stand at the moment where the branch begins.
#[test]
fn a_branch_has_the_name_of_its_own_action() {
    let mut lab = led();
    lab.dispatch(PlayerMsg::Seek(Time::ms(300)));
    for number in [1, 2] {
        lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(number)).into()));
    }
    lab.dispatch(PlayerMsg::Seek(Time::ms(600)));
    lab.dispatch(PlayerMsg::Seek(Time::ms(300)));
    lab.dispatch(PlayerMsg::Act(ServerAction::Pause(server(3)).into()));
    let labels =
        Page::of(&lab, false).run().timeline.branches.clone().into_iter().map(|it| it.label);
    let labels: Vec<String> = labels.collect();
    assert!(labels.last().is_some_and(|it| it.contains("S3")), "{labels:?}");
}

#[test]
fn acting_at_the_end_of_a_run_starts_no_branch() {
    let mut lab = led();
    let leader = leaders(&lab)[0];
    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(leader).into()));
    lab.dispatch(PlayerMsg::Act(ServerAction::Restart(leader).into()));
    assert_eq!(Page::of(&lab, false).run().timeline.branches.len(), 1);
}

#[test]
fn what_another_run_took_the_place_of_can_be_had_back() {
    let mut lab = led();
    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(5)).into()));
    let before = Page::of(&lab, false);
    assert_eq!(before.chrome.undo.as_deref(), Some("Undo: S5 crashes"));
    lab.dispatch(Msg::Restart(11));
    lab.dispatch(Msg::OpenLesson("clean-election"));
    assert!(Page::of(&lab, false).chrome.undo.is_some());
    lab.dispatch(Msg::Undo);
    lab.dispatch(Msg::Undo);
    let back = Page::of(&lab, false);
    assert_eq!(back.chrome.header.engine, before.chrome.header.engine);
    assert_eq!(back.run().timeline.markers, before.run().timeline.markers);
    assert_eq!(back.chrome.undo, before.chrome.undo, "then what was done there can be undone");
    assert!(back.lesson.is_none());
}

/// The browser forgets the way forward once something is done after Back; the page does not.
#[test]
fn what_back_left_can_be_had_back_once_something_else_is_done() {
    let mut lab = led();
    let mut visits = vec![lab.visit()];
    for number in [5, 4] {
        lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(number)).into()));
        lab.dispatch(PlayerMsg::Seek(Time::ms(700)));
        visits.push(lab.visit());
    }
    lab.dispatch(PlayerMsg::Seek(Time::ms(650)));
    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(3)).into()));
    assert_eq!(Page::of(&lab, false).run().timeline.branches.len(), 2);
    visits.push(lab.visit());
    for visit in visits.iter().rev().chain(&visits) {
        lab.dispatch(Msg::Navigate(Box::new(visit.clone())));
        assert!(lab.visit().has_same_run(visit));
    }
    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(2)).into()));
    let undo = Page::of(&lab, false).chrome.undo.clone();
    assert_eq!(undo.as_deref(), Some("Undo: S2 crashes"), "nothing else is lost");
    lab.dispatch(Msg::Navigate(Box::new(visits[1].clone())));
    lab.dispatch(Msg::Navigate(Box::new(visits[0].clone())));
    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(1)).into()));
    // The crash, and both steps back.
    (0..3).for_each(|_| _ = lab.dispatch(Msg::Undo));
    let back = Page::of(&lab, false);
    assert_eq!(back.run().timeline.branches.len(), 2);
}

#[test]
fn the_same_is_done_to_several_servers_and_taken_back_at_once() {
    let mut lab = led();
    let downs = |lab: &Lab| {
        let servers = Page::of(lab, false).run().cluster.servers.clone();
        let down = servers.iter().filter(|one| one.role == RoleKind::Down);
        down.map(|one| one.id.to_string()).collect::<Vec<_>>().join(" ")
    };
    let item = |lab: &Lab, key: &str| {
        let picker = Page::of(lab, false).run().cluster.group_picker.clone().unwrap();
        picker.actions.into_iter().find(|item| item.key == key)
    };
    lab.dispatch(PlayerMsg::Compose(ComposeKind::Servers));
    assert_eq!(item(&lab, "c"), None, "nobody is chosen");
    lab.dispatch(PlayerMsg::CancelComposing);

    lab.dispatch(PlayerMsg::Select(server(2)));
    lab.dispatch(PlayerMsg::Compose(ComposeKind::Servers));
    lab.dispatch(PlayerMsg::MoveToNextGroup(server(4)));
    lab.dispatch(PlayerMsg::MoveToNextGroup(server(5)));
    lab.dispatch(PlayerMsg::MoveToNextGroup(server(5)));
    assert_eq!(item(&lab, "r"), None, "they are up");
    let before = Page::of(&lab, false).chrome.header.engine.clone();
    lab.dispatch(item(&lab, "c").unwrap().message);
    assert_eq!(downs(&lab), "S2 S4");
    assert_eq!(Page::of(&lab, false).run().cluster.group_picker, None);

    // An action that is impossible for some servers is done to the others.
    lab.dispatch(PlayerMsg::Compose(ComposeKind::Servers));
    (1..=3).for_each(|id| drop(lab.dispatch(PlayerMsg::MoveToNextGroup(server(id)))));
    lab.dispatch(item(&lab, "c").unwrap().message);
    assert_eq!(downs(&lab), "S1 S2 S3 S4");
    lab.dispatch(Msg::Undo);
    assert_eq!(downs(&lab), "S2 S4");
    lab.dispatch(Msg::Undo);
    assert_eq!(
        (downs(&lab), Page::of(&lab, false).chrome.header.engine.clone()),
        (String::new(), before)
    );
}

/// Undo takes back the last action before the moment shown, and the actions done together with it.
#[test]
fn undo_reverses_the_last_change_whatever_moment_is_shown() {
    let downs = |lab: &Lab| {
        let servers = Page::of(lab, false).run().cluster.servers.clone();
        let down = servers.iter().filter(|one| one.role == RoleKind::Down);
        down.map(|one| one.id.number()).collect::<Vec<_>>()
    };
    let crash = |id: u8| sim::Action::from(ServerAction::Crash(server(id)));
    let back_to = |lab: &mut Lab, down: &[u8]| {
        while downs(lab) != down {
            lab.dispatch(PlayerMsg::StepBack);
        }
    };
    let mut lab = led();
    lab.dispatch(PlayerMsg::ActAll(vec![crash(2), crash(4)]));
    assert!(
        Page::of(&lab, false)
            .chrome
            .undo
            .clone()
            .is_some_and(|it| it.contains("S2") && it.contains("S4"))
    );
    lab.dispatch(PlayerMsg::StepForward);
    lab.dispatch(PlayerMsg::Act(crash(5)));
    back_to(&mut lab, &[2, 4]);
    lab.dispatch(Msg::Undo);
    assert_eq!(downs(&lab), [2, 4]);
    lab.dispatch(Msg::Undo);
    assert_eq!(downs(&lab), []);
    let mut lab = led();
    lab.dispatch(PlayerMsg::Act(crash(5)));
    lab.dispatch(PlayerMsg::StepForward);
    lab.dispatch(PlayerMsg::Act(crash(3)));
    lab.dispatch(PlayerMsg::StepForward);
    lab.dispatch(PlayerMsg::ActAll(vec![crash(2), crash(4)]));
    back_to(&mut lab, &[3, 5]);
    lab.dispatch(Msg::Undo);
    assert_eq!(downs(&lab), [3, 5]);
    lab.dispatch(Msg::Undo);
    assert_eq!(downs(&lab), [5]);
}

#[test]
fn stepping_back_undoes_stepping_forward() {
    let mut lab = led();
    lab.dispatch(PlayerMsg::StepForward);
    let here = (Page::of(&lab, false), Motion::of(lab.player()));
    lab.dispatch(PlayerMsg::StepForward);
    lab.dispatch(PlayerMsg::StepForward);
    assert_ne!(Page::of(&lab, false).run().timeline.record, here.0.run().timeline.record);
    lab.dispatch(PlayerMsg::StepBack);
    lab.dispatch(PlayerMsg::StepBack);
    let back = (Page::of(&lab, false), Motion::of(lab.player()));
    assert_eq!(back.0.run().timeline.record, here.0.run().timeline.record);
    assert_eq!(back.0.run().cluster, here.0.run().cluster);
    assert_eq!(back.0.run().why.panel.records, here.0.run().why.panel.records);
    assert_eq!(back.1, here.1);
}

#[test]
fn undo_leaves_no_branch() {
    let mut lab = led();
    let before = Page::of(&lab, false);
    assert_eq!(before.chrome.undo, None);
    lab.dispatch(PlayerMsg::Act(ServerAction::Pause(server(2)).into()));
    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(3)).into()));
    lab.dispatch(PlayerMsg::Seek(Time::ms(900)));
    let undo = crate::support::meaning("u", &lab).expect("u undoes");
    lab.dispatch(undo.clone());
    let after = Page::of(&lab, false);
    assert_eq!(after.chrome.undo.as_deref(), Some("Undo: S2 freezes"));
    assert_eq!(after.run().timeline.branches.len(), 1);
    lab.dispatch(undo);
    let back = Page::of(&lab, false);
    assert_eq!(
        (back.chrome.undo.clone(), back.chrome.header.engine.clone()),
        (None, before.chrome.header.engine.clone())
    );
    assert_eq!(back.run().cluster, before.run().cluster);
}

#[test]
fn work_that_is_undone_and_redone_after_a_reload_is_still_work() {
    let mut lab = led();
    for id in [1, 2] {
        lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(id)).into()));
    }
    let mut lab = visited_again(&lab);
    lab.dispatch(Msg::Undo);
    lab.dispatch(view::msg::Msg::Redo);
    assert!(lab.has_work());
}

#[test]
fn undo_and_redo_keep_what_the_user_has_entered_or_looks_at() {
    use view::tools::{ScenarioMsg, SettingsMsg, SitesMsg};
    use view_player::choice::Tool;

    let changes =
        [Msg::Player(PlayerMsg::Act(ServerAction::Crash(server(2)).into())), Msg::Restart(3)];
    for change in changes {
        let mut lab = led();
        lab.dispatch(change.clone());
        for msg in [
            Msg::Scenario(ScenarioMsg::Edit("unfinished".into())),
            Msg::OpenTool(Tool::Settings),
            Msg::Sites(SitesMsg::Layout(1)),
            Msg::Settings(SettingsMsg::TypeSeed("4242".into())),
            Msg::Player(PlayerMsg::SetTarget(Some(server(3)))),
            Msg::Player(PlayerMsg::SetReadMethod(Some(sim::ReadMethod::ALL[0]))),
            Msg::Player(PlayerMsg::TypeRequest("get y".into())),
            Msg::TypeNote(Some("Half".into())),
            Msg::Player(PlayerMsg::Select(server(4))),
            Msg::Player(PlayerMsg::Zoom(2.0)),
        ] {
            lab.dispatch(msg);
        }
        let before = lab.visit();
        let client = |lab: &Lab| {
            let client = Page::of(lab, false).run().client.clone();
            (client.target, client.reads, client.input.clone())
        };
        let entered = client(&lab);

        for msg in [Msg::Undo, Msg::Redo] {
            lab.dispatch(msg.clone());
            let after = lab.visit();
            assert_eq!(after.has_same_run(&before), msg == Msg::Redo);
            assert_eq!((&after.draft, &after.note), (&before.draft, &before.note), "{change:?}");
            assert_eq!(client(&lab), entered, "{change:?}");
            if matches!(change, Msg::Player(PlayerMsg::Act(_))) {
                assert_eq!(after.selected, Some(4));
                assert_eq!(after.view.unwrap().window, before.view.clone().unwrap().window);
            }

            let mut started = lab.clone();
            started.dispatch(Msg::Settings(SettingsMsg::Start));
            let script = started.player().timeline().branch().script();
            assert_eq!(script.seed, 4242, "{change:?}");
            assert!(!script.settings.sites.is_empty(), "{change:?}");
        }
    }
}

#[test]
fn the_edits_of_a_table_are_steps_of_the_same_undo_and_survive_a_reload() {
    use view::tools::TableMsg;

    let mut lab = led();
    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(2)).into()));
    let mut scenarios = Vec::new();
    for edit in [TableMsg::Open, TableMsg::Key("4".into()), TableMsg::Servers(3)] {
        lab.dispatch(Msg::Table(edit));
        scenarios.push(lab.scenario());
    }
    lab.dispatch(Msg::Table(TableMsg::Run));

    for mut lab in [visited_again(&lab), lab] {
        for expected in scenarios.iter().rev() {
            lab.dispatch(Msg::Undo);
            assert_eq!(&lab.scenario(), expected);
        }
        assert_eq!(Page::of(&lab, false).chrome.undo.as_deref(), Some("Undo: S2 crashes"));
    }
}

#[test]
fn a_log_that_was_unknown_returns_whole_also_after_a_reload() {
    use view::tools::{RowEdit, TableMsg};

    let mut lab = led();
    for edit in [
        TableMsg::Open,
        TableMsg::Paste("S1 (leader, commitIndex 2): 1:x=3 1:y=1 2:x=4\nS2: 1 1\nS3: 1".into()),
        TableMsg::Select(server(2), 1),
        TableMsg::Row(RowEdit::NextIndex("2".into())),
    ] {
        lab.dispatch(Msg::Table(edit));
    }
    let whole = lab.scenario();
    let set_unknown = |lab: &mut Lab, is_unknown| {
        for number in [1, 2] {
            lab.dispatch(Msg::Table(TableMsg::Select(server(number), 1)));
            lab.dispatch(Msg::Table(TableMsg::Row(RowEdit::Unknown(is_unknown))));
        }
    };
    set_unknown(&mut lab, true);
    assert_ne!(lab.scenario(), whole);

    for mut lab in [visited_again(&lab), lab] {
        set_unknown(&mut lab, false);
        assert_eq!(scenario::print(&lab.scenario()), scenario::print(&whole));
    }
}

#[test]
fn the_lab_undoes_what_was_done_on_the_first_screen() {
    use view::first_screen::{FirstScreen, Msg as Click};

    let mut screen = FirstScreen::new(Language::ENGLISH, view_player::choice::Theme::System);
    let mut digests = Vec::new();
    for click in [Click::Act, Click::Server(server(2))] {
        screen.update(Click::Tick(50.0));
        digests.push(screen.playback().timeline().world().digest());
        screen.update(click);
    }

    let mut lab = led();
    lab.dispatch(Msg::Reload(Box::new(screen.visit())));
    for expected in digests.into_iter().rev() {
        lab.dispatch(Msg::Undo);
        assert_eq!(lab.player().timeline().world().digest(), expected);
    }
    assert_eq!(Page::of(&lab, false).chrome.undo, None);
}

#[test]
fn a_share_link_keeps_only_the_playgrounds_own_parameters() {
    use view_figure::embed::EmbedOptions;

    for (address, expected) in [
        ("https://a.example/?token=SECRET123", "https://a.example/"),
        ("https://a.example/?lang=ko&sig=a%3Db&from=SECRET", "https://a.example/?lang=ko"),
        ("https://a.example/r/?embed&key&panels=logs", "https://a.example/r/?embed&panels=logs"),
        ("https://a.example/r/", "https://a.example/r/"),
    ] {
        assert_eq!(EmbedOptions::without_foreign_query(address), expected);
    }
}
