//! The comparison over many runs, with the page's workers played by the test.

use crate::support::open_any;
use view::drawing::PlotPoint;
use view::msg::Msg;
use view::store::Store;
use view::tools::failover::Measure;
use view::tools::{ScenarioMsg, StudyView, TrialsMsg};
use view::{Effect, Page};

const RUN: &str = "servers=3&seed=7&at=700ms;compare;seeds.8;with.2.300000.600000";

fn open_and_tick(fragment: &str) -> Store {
    let mut store = open_any(fragment);
    send(&mut store, Msg::Tick(0.0));
    store
}

/// Sends a message, and plays the trials that it starts: on three workers, whose batches arrive in reverse.
fn send(store: &mut Store, msg: Msg) -> usize {
    let mut batches = Vec::new();
    for effect in store.dispatch(msg) {
        let Effect::Trials(Some(task)) = effect else { continue };
        for worker in 0..3 {
            assert!(task.share(worker, 3).run(&mut |batch| {
                batches.push(batch);
                true
            }));
        }
    }

    let count = batches.len();
    for batch in batches.into_iter().rev() {
        store.dispatch(Msg::Trials(TrialsMsg::Played(batch)));
    }
    count
}

fn study(store: &mut Store) -> StudyView {
    Page::of(store, false)
        .drawer
        .and_then(crate::support::trials)
        .expect("the tool")
        .study
        .clone()
        .expect("a study")
}

fn bracket(store: &mut Store) -> Option<String> {
    Page::of(store, false).run.timeline.measured.clone().map(|(_, label)| label)
}

#[test]
fn each_point_opens_a_run_that_ends_its_plotted_time() {
    let mut store = open_and_tick(RUN);
    for measure in [Measure::Failover, Measure::LatencyBefore, Measure::LatencyAfter] {
        assert_eq!(
            send(&mut store, Msg::Trials(TrialsMsg::Plot(measure))),
            0,
            "the trials are kept"
        );
        for point in [PlotPoint { curve: 0, rank: 0 }, PlotPoint { curve: 1, rank: 7 }] {
            let before = study(&mut store);
            assert_eq!(send(&mut store, Msg::Trials(before.open(point))), 0);
            let after = study(&mut store);
            assert_eq!((&after.report, after.open_point), (&before.report, Some(point)));

            let (period, _) =
                Page::of(&mut store, false).run.timeline.measured.clone().expect("a bracket");
            let (value, _) = before.report.plot.curves[point.curve].values.points[point.rank];
            assert_eq!((period.length().0, period.to), (value, store.timeline().now().0));
            assert!(!store.timeline().world().record().consequences.completed.is_empty());
            assert_eq!(
                bracket(&mut open_and_tick(&store.shared_link().unwrap())),
                bracket(&mut store)
            );
        }
    }
}

#[test]
fn the_users_run_returns_whole_by_button_undo_and_back_also_after_a_reload() {
    let mut store = open_and_tick(RUN);
    send(&mut store, Msg::Seek(sim::Time::ms(500)));
    assert!(send(&mut store, Msg::Act(sim::ServerAction::Pause(sim::LEADER).into())) > 0);
    for msg in [Msg::BeginNote, Msg::TypeNote(Some("Mine".into())), Msg::SaveNote] {
        send(&mut store, msg);
    }
    let own = store.visit();
    let before = study(&mut store);
    assert!(before.report.answer.starts_with("The longest outage follows “pause"));

    send(&mut store, Msg::Trials(before.open(PlotPoint { curve: 1, rank: 3 })));
    assert!(!store.has_work(), "a trial would push the user's runs out of the recent ones");
    let mut reloaded = open_and_tick("lab");
    send(&mut reloaded, Msg::Reload(store.visit().into()));
    assert_eq!(study(&mut reloaded), study(&mut store));

    let ways: [Msg; 3] =
        [Msg::Trials(TrialsMsg::Return), Msg::Undo, Msg::Navigate(own.clone().into())];
    for way in ways {
        for mut store in [store.clone(), reloaded.clone()] {
            send(&mut store, way.clone());
            assert!(store.visit().has_same_run(&own), "{way:?}");
            assert_eq!((study(&mut store), bracket(&mut store)), (before.clone(), None));
        }
    }
}

#[test]
fn both_links_reproduce_the_plot_although_the_run_has_played_on() {
    let mut store = open_and_tick(&RUN.replace("seeds.8", "seeds.130"));
    assert_eq!(send(&mut store, Msg::Seek(sim::Time::ms(3_000))), 0);
    let copied = store.dispatch(Msg::Trials(TrialsMsg::CopyLink));
    let [Effect::Copy(copied)] = &copied[..] else { panic!("{copied:?}") };

    assert_eq!(study(&mut store).progress, None);
    for link in [copied, &store.shared_link().unwrap()] {
        assert_eq!(study(&mut open_and_tick(link)), study(&mut store));
    }
}

#[test]
fn the_workers_stop_with_cancel_and_with_the_drawer() {
    for stop in [Msg::Trials(TrialsMsg::Cancel), Msg::CloseDrawer] {
        let mut store = open_and_tick("servers=3;compare");
        let started = store.dispatch(Msg::Trials(TrialsMsg::Show(true)));
        assert!(started.iter().any(|it| matches!(it, Effect::Trials(Some(_)))));
        assert!(store.dispatch(stop).contains(&Effect::Trials(None)));
        assert_eq!(send(&mut store, Msg::Tick(16.0)), 0);
    }
}

#[test]
fn manual_mode_gets_a_reason_until_it_is_undone() {
    let mut store = open_and_tick(RUN);
    send(&mut store, Msg::Act(sim::Action::set_manual(true).unwrap()));
    assert!(
        Page::of(&mut store, false)
            .drawer
            .and_then(crate::support::trials)
            .unwrap()
            .obstacle
            .clone()
            .unwrap()
            .contains("manual mode")
    );
    send(&mut store, Msg::Undo);
    assert_eq!(study(&mut store).report.variants.len(), 2);
}

#[test]
fn each_row_opens_a_run_that_shows_its_number() {
    let text = "raft-scenario 1\nat 0us timeout S1\nat 1s transfer S2\nat 2s crash S2\n";
    let text = text.replace(' ', "%20").replace('\n', "%0A");
    let mut store = open_and_tick(&format!("scenario/{text};compare;seeds.8"));
    let report = study(&mut store).report;
    let names: Vec<_> = report.steps.iter().map(|row| &row.name).collect();
    assert_eq!(names, ["crash S2 at 2s", "transfer S2 at 1s"]);

    let steps = report.steps.iter().map(|row| (row.worst, &row.cells[2]));
    let variant = &report.variants[0];
    for (example, cell) in
        steps.chain([1, 2].map(|it| (variant.examples[it].unwrap(), &variant.cells[it])))
    {
        send(&mut store, Msg::Trials(TrialsMsg::Open(example, Measure::Failover)));
        let (period, _) =
            Page::of(&mut store, false).run.timeline.measured.clone().expect("a bracket");
        assert_eq!(&view::tools::failover::rounded_time(period.length().0), cell);
        assert_eq!(period.to, store.timeline().now().0);
    }
}

#[test]
fn a_text_with_a_scaled_profile_is_refused_until_one_click_corrects_it() {
    let text = "raft-scenario 1\nprofile consul # ours\nservers 3\ncompare profile etcd\n\
        at 0us timeout S1\nat 5s crash S1\n";
    for has_click in [false, true] {
        let mut store = open_and_tick("");
        send(&mut store, Msg::Scenario(ScenarioMsg::Edit(text.to_owned())));
        send(&mut store, Msg::Scenario(ScenarioMsg::SeekToLine(6)));
        if has_click {
            crate::support::seek(&mut store, 6_000);
            crate::support::act(&mut store, sim::ServerAction::Restart(crate::support::server(1)));
        }
        let actions = store.timeline().branch().script().actions.clone();

        assert_eq!(send(&mut store, Msg::Trials(TrialsMsg::Show(true))), 0);
        let trials = Page::of(&mut store, false).drawer.and_then(crate::support::trials).unwrap();
        assert!(trials.study.is_none() && trials.obstacle.clone().unwrap().contains("are scaled"));
        assert_eq!(trials.correction.as_deref(), Some("Use profile consul-1.20"));

        store.dispatch(Msg::Trials(TrialsMsg::UseRealProfile));
        assert!(Page::of(&mut store, false).chrome.notice.is_none());
        let names: Vec<String> =
            study(&mut store).report.variants.iter().map(|it| it.name.clone()).collect();
        assert_eq!(names, ["Consul", "etcd 3.6"]);
        assert_eq!(store.timeline().branch().script().actions, actions);
        assert!(store.visit().text.unwrap().contains("profile consul-1.20 # ours"));

        store.dispatch(Msg::Undo);
        assert_eq!(store.visit().text.as_deref(), Some(text));
    }
}
