//! Branches, Undo and Back.

use super::*;

#[test]
fn acting_in_the_past_starts_a_branch_and_keeps_the_old_one() {
    let mut store = led();
    let before = Page::of_one_run(&store).chrome.header.engine.clone();
    store.dispatch(Msg::Seek(Time::ms(300)));
    store.dispatch(Msg::Act(ServerAction::Crash(server(1)).into()));
    let frame = Page::of_one_run(&store);
    assert_eq!(frame.run.timeline.branches.len(), 2);
    assert_eq!(Motion::of(&store).now, Time::ms(300));
    assert_eq!(frame.run.cluster.servers[0].role, RoleKind::Down);
    let first = frame.run.timeline.branches[0].id;
    store.dispatch(Msg::SwitchBranch(first));
    store.dispatch(Msg::Seek(Time::ms(600)));
    assert_eq!(Page::of_one_run(&store).chrome.header.engine, before);
    assert_ne!(Page::of_one_run(&store).run.cluster.servers[0].role, RoleKind::Down);
}

/// Another action of the first run may stand at the moment where the branch begins.
#[test]
fn a_branch_has_the_name_of_its_own_action() {
    let mut store = led();
    store.dispatch(Msg::Seek(Time::ms(300)));
    for number in [1, 2] {
        store.dispatch(Msg::Act(ServerAction::Crash(server(number)).into()));
    }
    store.dispatch(Msg::Seek(Time::ms(600)));
    store.dispatch(Msg::Seek(Time::ms(300)));
    store.dispatch(Msg::Act(ServerAction::Pause(server(3)).into()));
    let labels =
        Page::of_one_run(&store).run.timeline.branches.clone().into_iter().map(|it| it.label);
    let labels: Vec<String> = labels.collect();
    assert!(labels.last().is_some_and(|it| it.contains("S3")), "{labels:?}");
}

#[test]
fn acting_at_the_end_of_a_run_starts_no_branch() {
    let mut store = led();
    let leader = leaders(&store)[0];
    store.dispatch(Msg::Act(ServerAction::Crash(leader).into()));
    store.dispatch(Msg::Act(ServerAction::Restart(leader).into()));
    assert_eq!(Page::of_one_run(&store).run.timeline.branches.len(), 1);
}

#[test]
fn what_another_run_took_the_place_of_can_be_had_back() {
    let mut store = led();
    store.dispatch(Msg::Act(ServerAction::Crash(server(5)).into()));
    let before = Page::of_one_run(&store);
    assert_eq!(before.chrome.header.undo.as_deref(), Some("Undo: S5 crashes"));
    store.dispatch(Msg::Restart(11));
    store.dispatch(Msg::OpenLesson("clean-election"));
    assert!(Page::of_one_run(&store).chrome.header.undo.is_some());
    store.dispatch(Msg::Undo);
    store.dispatch(Msg::Undo);
    let back = Page::of_one_run(&store);
    assert_eq!(back.chrome.header.engine, before.chrome.header.engine);
    assert_eq!(back.run.timeline.markers, before.run.timeline.markers);
    assert_eq!(
        back.chrome.header.undo, before.chrome.header.undo,
        "then what was done there can be undone"
    );
    assert!(back.lesson.is_none());
}

/// The browser forgets the way forward once something is done after Back; the page does not.
#[test]
fn what_back_left_can_be_had_back_once_something_else_is_done() {
    let mut store = led();
    let mut visits = vec![store.visit()];
    for number in [5, 4] {
        store.dispatch(Msg::Act(ServerAction::Crash(server(number)).into()));
        store.dispatch(Msg::Seek(Time::ms(700)));
        visits.push(store.visit());
    }
    store.dispatch(Msg::Seek(Time::ms(650)));
    store.dispatch(Msg::Act(ServerAction::Crash(server(3)).into()));
    assert_eq!(Page::of_one_run(&store).run.timeline.branches.len(), 2);
    visits.push(store.visit());
    for visit in visits.iter().rev().chain(&visits) {
        store.dispatch(Msg::Navigate(Box::new(visit.clone())));
        assert!(store.visit().has_same_run(visit));
    }
    store.dispatch(Msg::Act(ServerAction::Crash(server(2)).into()));
    let undo = Page::of_one_run(&store).chrome.header.undo.clone();
    assert_eq!(undo.as_deref(), Some("Undo: S2 crashes"), "nothing else is lost");
    store.dispatch(Msg::Navigate(Box::new(visits[1].clone())));
    store.dispatch(Msg::Navigate(Box::new(visits[0].clone())));
    store.dispatch(Msg::Act(ServerAction::Crash(server(1)).into()));
    // The crash, and both steps back.
    (0..3).for_each(|_| _ = store.dispatch(Msg::Undo));
    let back = Page::of_one_run(&store);
    assert_eq!(back.run.timeline.branches.len(), 2);
}

#[test]
fn the_same_is_done_to_several_servers_and_taken_back_at_once() {
    let mut store = led();
    let downs = |store: &Store| {
        let servers = Page::of_one_run(store).run.cluster.servers.clone();
        let down = servers.iter().filter(|one| one.role == RoleKind::Down);
        down.map(|one| one.id.to_string()).collect::<Vec<_>>().join(" ")
    };
    let item = |store: &Store, key: &str| {
        let picker = Page::of_one_run(store).run.cluster.group_picker.clone().unwrap();
        picker.actions.into_iter().find(|item| item.key == key)
    };
    store.dispatch(Msg::Compose(ComposeKind::Servers));
    assert_eq!(item(&store, "c"), None, "nobody is chosen");
    store.dispatch(Msg::CancelComposing);

    store.dispatch(Msg::Select(server(2)));
    store.dispatch(Msg::Compose(ComposeKind::Servers));
    store.dispatch(Msg::MoveToNextGroup(server(4)));
    store.dispatch(Msg::MoveToNextGroup(server(5)));
    store.dispatch(Msg::MoveToNextGroup(server(5)));
    assert_eq!(item(&store, "r"), None, "they are up");
    let before = Page::of_one_run(&store).chrome.header.engine.clone();
    store.dispatch(item(&store, "c").unwrap().message);
    assert_eq!(downs(&store), "S2 S4");
    assert_eq!(Page::of_one_run(&store).run.cluster.group_picker, None);

    // An action that is impossible for some servers is done to the others.
    store.dispatch(Msg::Compose(ComposeKind::Servers));
    (1..=3).for_each(|id| drop(store.dispatch(Msg::MoveToNextGroup(server(id)))));
    store.dispatch(item(&store, "c").unwrap().message);
    assert_eq!(downs(&store), "S1 S2 S3 S4");
    store.dispatch(Msg::Undo);
    assert_eq!(downs(&store), "S2 S4");
    store.dispatch(Msg::Undo);
    assert_eq!(
        (downs(&store), Page::of_one_run(&store).chrome.header.engine.clone()),
        (String::new(), before)
    );
}

/// Undo takes back the last action before the moment shown, and the actions done together with it.
#[test]
fn undo_reverses_the_last_change_whatever_moment_is_shown() {
    let downs = |store: &Store| {
        let servers = Page::of_one_run(store).run.cluster.servers.clone();
        let down = servers.iter().filter(|one| one.role == RoleKind::Down);
        down.map(|one| one.id.number()).collect::<Vec<_>>()
    };
    let crash = |id: u8| sim::Action::from(ServerAction::Crash(server(id)));
    let back_to = |store: &mut Store, down: &[u8]| {
        while downs(store) != down {
            store.dispatch(Msg::StepBack);
        }
    };
    let mut store = led();
    store.dispatch(Msg::ActAll(vec![crash(2), crash(4)]));
    assert!(
        Page::of_one_run(&store)
            .chrome
            .header
            .undo
            .clone()
            .is_some_and(|it| it.contains("S2") && it.contains("S4"))
    );
    store.dispatch(Msg::StepForward);
    store.dispatch(Msg::Act(crash(5)));
    back_to(&mut store, &[2, 4]);
    store.dispatch(Msg::Undo);
    assert_eq!(downs(&store), [2, 4]);
    store.dispatch(Msg::Undo);
    assert_eq!(downs(&store), []);
    let mut store = led();
    store.dispatch(Msg::Act(crash(5)));
    store.dispatch(Msg::StepForward);
    store.dispatch(Msg::Act(crash(3)));
    store.dispatch(Msg::StepForward);
    store.dispatch(Msg::ActAll(vec![crash(2), crash(4)]));
    back_to(&mut store, &[3, 5]);
    store.dispatch(Msg::Undo);
    assert_eq!(downs(&store), [3, 5]);
    store.dispatch(Msg::Undo);
    assert_eq!(downs(&store), [5]);
}

#[test]
fn stepping_back_undoes_stepping_forward() {
    let mut store = led();
    store.dispatch(Msg::StepForward);
    let here = (Page::of_one_run(&store), Motion::of(&store));
    store.dispatch(Msg::StepForward);
    store.dispatch(Msg::StepForward);
    assert_ne!(Page::of_one_run(&store).run.timeline.record, here.0.run.timeline.record);
    store.dispatch(Msg::StepBack);
    store.dispatch(Msg::StepBack);
    let back = (Page::of_one_run(&store), Motion::of(&store));
    assert_eq!(back.0.run.timeline.record, here.0.run.timeline.record);
    assert_eq!(back.0.run.cluster, here.0.run.cluster);
    assert_eq!(back.0.run.why.records, here.0.run.why.records);
    assert_eq!(back.1, here.1);
}

#[test]
fn undo_leaves_no_branch() {
    let mut store = led();
    let before = Page::of_one_run(&store);
    assert_eq!(before.chrome.header.undo, None);
    store.dispatch(Msg::Act(ServerAction::Pause(server(2)).into()));
    store.dispatch(Msg::Act(ServerAction::Crash(server(3)).into()));
    store.dispatch(Msg::Seek(Time::ms(900)));
    let undo = crate::support::meaning("u", &store).expect("u undoes");
    store.dispatch(undo.clone());
    let after = Page::of_one_run(&store);
    assert_eq!(after.chrome.header.undo.as_deref(), Some("Undo: S2 freezes"));
    assert_eq!(after.run.timeline.branches.len(), 1);
    store.dispatch(undo);
    let back = Page::of_one_run(&store);
    assert_eq!(
        (back.chrome.header.undo.clone(), back.chrome.header.engine.clone()),
        (None, before.chrome.header.engine.clone())
    );
    assert_eq!(back.run.cluster, before.run.cluster);
}

#[test]
fn work_that_is_undone_and_redone_after_a_reload_is_still_work() {
    let mut store = led();
    for id in [1, 2] {
        store.dispatch(Msg::Act(ServerAction::Crash(server(id)).into()));
    }
    let mut store = visited_again(&store);
    store.dispatch(Msg::Undo);
    store.dispatch(view::msg::Msg::Redo);
    assert!(store.has_work());
}

#[test]
fn undo_and_redo_keep_what_the_user_has_entered_or_looks_at() {
    use view::choice::Tool;
    use view::tools::{ScenarioMsg, SettingsMsg, SitesMsg};

    let changes = [Msg::Act(ServerAction::Crash(server(2)).into()), Msg::Restart(3)];
    for change in changes {
        let mut store = led();
        store.dispatch(change.clone());
        for msg in [
            Msg::Scenario(ScenarioMsg::Edit("unfinished".into())),
            Msg::OpenTool(Tool::Settings),
            Msg::Sites(SitesMsg::Layout(1)),
            Msg::Settings(SettingsMsg::TypeSeed("4242".into())),
            Msg::SetTarget(Some(server(3))),
            Msg::SetReadMethod(Some(sim::ReadMethod::ALL[0])),
            Msg::TypeRequest("get y".into()),
            Msg::TypeNote(Some("Half".into())),
            Msg::Select(server(4)),
            Msg::Zoom(2.0),
        ] {
            store.dispatch(msg);
        }
        let before = store.visit();
        let client = |store: &Store| {
            let client = Page::of_one_run(store).run.client.clone();
            (client.target, client.reads, client.input.clone())
        };
        let entered = client(&store);

        for msg in [Msg::Undo, Msg::Redo] {
            store.dispatch(msg.clone());
            let after = store.visit();
            assert_eq!(after.has_same_run(&before), msg == Msg::Redo);
            assert_eq!((&after.draft, &after.note), (&before.draft, &before.note), "{change:?}");
            assert_eq!(client(&store), entered, "{change:?}");
            if matches!(change, Msg::Act(_)) {
                assert_eq!(after.selected, Some(4));
                assert_eq!(after.view.unwrap().window, before.view.clone().unwrap().window);
            }

            let mut started = store.clone();
            started.dispatch(Msg::Settings(SettingsMsg::Start));
            let script = started.timeline().branch().script();
            assert_eq!(script.seed, 4242, "{change:?}");
            assert!(!script.settings.sites.is_empty(), "{change:?}");
        }
    }
}

#[test]
fn the_edits_of_a_table_are_steps_of_the_same_undo_and_survive_a_reload() {
    use view::tools::TableMsg;

    let mut store = led();
    store.dispatch(Msg::Act(ServerAction::Crash(server(2)).into()));
    let mut scenarios = Vec::new();
    for edit in [TableMsg::Open, TableMsg::Key("4".into()), TableMsg::Servers(3)] {
        store.dispatch(Msg::Table(edit));
        scenarios.push(store.scenario());
    }
    store.dispatch(Msg::Table(TableMsg::Run));

    for mut store in [visited_again(&store), store] {
        for expected in scenarios.iter().rev() {
            store.dispatch(Msg::Undo);
            assert_eq!(&store.scenario(), expected);
        }
        assert_eq!(
            Page::of_one_run(&store).chrome.header.undo.as_deref(),
            Some("Undo: S2 crashes")
        );
    }
}

#[test]
fn a_log_that_was_unknown_returns_whole_also_after_a_reload() {
    use view::tools::{RowEdit, TableMsg};

    let mut store = led();
    for edit in [
        TableMsg::Open,
        TableMsg::Paste("S1 (leader, commitIndex 2): 1:x=3 1:y=1 2:x=4\nS2: 1 1\nS3: 1".into()),
        TableMsg::Select(server(2), 1),
        TableMsg::Row(RowEdit::NextIndex("2".into())),
    ] {
        store.dispatch(Msg::Table(edit));
    }
    let whole = store.scenario();
    let set_unknown = |store: &mut Store, is_unknown| {
        for number in [1, 2] {
            store.dispatch(Msg::Table(TableMsg::Select(server(number), 1)));
            store.dispatch(Msg::Table(TableMsg::Row(RowEdit::Unknown(is_unknown))));
        }
    };
    set_unknown(&mut store, true);
    assert_ne!(store.scenario(), whole);

    for mut store in [visited_again(&store), store] {
        set_unknown(&mut store, false);
        assert_eq!(scenario::print(&store.scenario()), scenario::print(&whole));
    }
}

#[test]
fn the_lab_undoes_what_was_done_on_the_first_screen() {
    use view::first_screen::{FirstScreen, Msg as Click};

    let mut screen = FirstScreen::new(Language::ENGLISH, view::choice::Theme::System);
    let mut digests = Vec::new();
    for click in [Click::Act, Click::Server(server(2))] {
        screen.update(Click::Tick(50.0));
        digests.push(screen.playback().timeline().world().digest());
        screen.update(click);
    }

    let mut store = led();
    store.dispatch(Msg::Reload(Box::new(screen.visit())));
    for expected in digests.into_iter().rev() {
        store.dispatch(Msg::Undo);
        assert_eq!(store.timeline().world().digest(), expected);
    }
    assert_eq!(Page::of_one_run(&store).chrome.header.undo, None);
}

#[test]
fn a_share_link_keeps_only_the_playgrounds_own_parameters() {
    use view::embed::EmbedOptions;

    for (address, expected) in [
        ("https://a.example/?token=SECRET123", "https://a.example/"),
        ("https://a.example/?lang=ko&sig=a%3Db&from=SECRET", "https://a.example/?lang=ko"),
        ("https://a.example/r/?embed&key&panels=logs", "https://a.example/r/?embed&panels=logs"),
        ("https://a.example/r/", "https://a.example/r/"),
    ] {
        assert_eq!(EmbedOptions::without_foreign_query(address), expected);
    }
}
