//! The comparison over many runs, with the page's workers played by the test.

use crate::support::{WithRun, open_any};
use view::msg::Msg;
use view::tools::failover::Measure;
use view::tools::{ScenarioMsg, StudyView, TrialsMsg};
use view::{Effect, Lab, Page};
use view_player::PlayerMsg;
use view_player::drawing::PlotPoint;

const RUN: &str = "servers=3&seed=7&at=700ms;compare;seeds.8;with.2.300000.600000";

fn open_and_tick(fragment: &str) -> Lab {
    let mut lab = open_any(fragment);
    send(&mut lab, Msg::Player(PlayerMsg::Tick(0.0)));
    lab
}

/// Sends a message, and plays the trials that it starts: on three workers, whose batches arrive in reverse.
fn send(lab: &mut Lab, msg: Msg) -> usize {
    let mut batches = Vec::new();
    for effect in lab.dispatch(msg) {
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
        lab.dispatch(Msg::Trials(TrialsMsg::Played(batch)));
    }
    count
}

fn study(lab: &mut Lab) -> StudyView {
    Page::of(lab, false)
        .drawer
        .and_then(crate::support::trials)
        .expect("the tool")
        .study
        .clone()
        .expect("a study")
}

fn bracket(lab: &mut Lab) -> Option<String> {
    Page::of(lab, false).run().timeline.measured.clone().map(|(_, label)| label)
}

#[test]
fn each_point_opens_a_run_that_ends_its_plotted_time() {
    let mut lab = open_and_tick(RUN);
    for measure in [Measure::Failover, Measure::LatencyBefore, Measure::LatencyAfter] {
        assert_eq!(send(&mut lab, Msg::Trials(TrialsMsg::Plot(measure))), 0, "the trials are kept");
        for point in [PlotPoint { curve: 0, rank: 0 }, PlotPoint { curve: 1, rank: 7 }] {
            let before = study(&mut lab);
            assert_eq!(send(&mut lab, Msg::Trials(before.open(point))), 0);
            let after = study(&mut lab);
            assert_eq!((&after.report, after.open_point), (&before.report, Some(point)));

            let (period, _) =
                Page::of(&lab, false).run().timeline.measured.clone().expect("a bracket");
            let (value, _) = before.report.plot.curves[point.curve].values.points[point.rank];
            assert_eq!((period.length().0, period.to), (value, lab.player().timeline().now().0));
            assert!(!lab.player().timeline().world().record().consequences.completed.is_empty());
            assert_eq!(bracket(&mut open_and_tick(&lab.shared_link().unwrap())), bracket(&mut lab));
        }
    }
}

#[test]
fn the_users_run_returns_whole_by_button_undo_and_back_also_after_a_reload() {
    let mut lab = open_and_tick(RUN);
    send(&mut lab, Msg::Player(PlayerMsg::Seek(sim::Time::ms(500))));
    assert!(
        send(&mut lab, Msg::Player(PlayerMsg::Act(sim::ServerAction::Pause(sim::LEADER).into())))
            > 0
    );
    for msg in [Msg::BeginNote, Msg::TypeNote(Some("Mine".into())), Msg::SaveNote] {
        send(&mut lab, msg);
    }
    let own = lab.visit();
    let before = study(&mut lab);
    assert!(before.report.answer.starts_with("The longest outage follows “pause"));

    send(&mut lab, Msg::Trials(before.open(PlotPoint { curve: 1, rank: 3 })));
    assert!(!lab.has_work(), "a trial would push the user's runs out of the recent ones");
    let mut reloaded = open_and_tick("lab");
    send(&mut reloaded, Msg::Reload(lab.visit().into()));
    assert_eq!(study(&mut reloaded), study(&mut lab));

    let ways: [Msg; 3] =
        [Msg::Trials(TrialsMsg::Return), Msg::Undo, Msg::Navigate(own.clone().into())];
    for way in ways {
        for mut lab in [lab.clone(), reloaded.clone()] {
            send(&mut lab, way.clone());
            assert!(lab.visit().has_same_run(&own), "{way:?}");
            assert_eq!((study(&mut lab), bracket(&mut lab)), (before.clone(), None));
        }
    }
}

#[test]
fn both_links_reproduce_the_plot_although_the_run_has_played_on() {
    let mut lab = open_and_tick(&RUN.replace("seeds.8", "seeds.130"));
    assert_eq!(send(&mut lab, Msg::Player(PlayerMsg::Seek(sim::Time::ms(3_000)))), 0);
    let copied = lab.dispatch(Msg::Trials(TrialsMsg::CopyLink));
    let [Effect::Copy(copied)] = &copied[..] else { panic!("{copied:?}") };

    assert_eq!(study(&mut lab).progress, None);
    for link in [copied, &lab.shared_link().unwrap()] {
        assert_eq!(study(&mut open_and_tick(link)), study(&mut lab));
    }
}

#[test]
fn the_workers_stop_with_cancel_and_with_the_drawer() {
    for stop in [Msg::Trials(TrialsMsg::Cancel), Msg::CloseDrawer] {
        let mut lab = open_and_tick("servers=3;compare");
        let started = lab.dispatch(Msg::Trials(TrialsMsg::Show(true)));
        assert!(started.iter().any(|it| matches!(it, Effect::Trials(Some(_)))));
        assert!(lab.dispatch(stop).contains(&Effect::Trials(None)));
        assert_eq!(send(&mut lab, Msg::Player(PlayerMsg::Tick(16.0))), 0);
    }
}

#[test]
fn manual_mode_gets_a_reason_until_it_is_undone() {
    let mut lab = open_and_tick(RUN);
    send(&mut lab, Msg::Player(PlayerMsg::Act(sim::Action::set_manual(true).unwrap())));
    assert!(
        Page::of(&lab, false)
            .drawer
            .and_then(crate::support::trials)
            .unwrap()
            .obstacle
            .clone()
            .unwrap()
            .contains("manual mode")
    );
    send(&mut lab, Msg::Undo);
    assert_eq!(study(&mut lab).report.variants.len(), 2);
}

#[test]
fn each_row_opens_a_run_that_shows_its_number() {
    let text = "raft-scenario 1\nat 0us timeout S1\nat 1s transfer S2\nat 2s crash S2\n";
    let text = text.replace(' ', "%20").replace('\n', "%0A");
    let mut lab = open_and_tick(&format!("scenario/{text};compare;seeds.8"));
    let report = study(&mut lab).report;
    let names: Vec<_> = report.steps.iter().map(|row| &row.name).collect();
    assert_eq!(names, ["crash S2 at 2s", "transfer S2 at 1s"]);

    let steps = report.steps.iter().map(|row| (row.worst, &row.cells[2]));
    let variant = &report.variants[0];
    for (example, cell) in
        steps.chain([1, 2].map(|it| (variant.examples[it].unwrap(), &variant.cells[it])))
    {
        send(&mut lab, Msg::Trials(TrialsMsg::Open(example, Measure::Failover)));
        let (period, _) = Page::of(&lab, false).run().timeline.measured.clone().expect("a bracket");
        assert_eq!(&view::tools::failover::rounded_time(period.length().0), cell);
        assert_eq!(period.to, lab.player().timeline().now().0);
    }
}

#[test]
fn a_text_with_a_scaled_profile_is_refused_until_one_click_corrects_it() {
    let text = "raft-scenario 1\nprofile consul # ours\nservers 3\ncompare profile etcd\n\
        at 0us timeout S1\nat 5s crash S1\n";
    for has_click in [false, true] {
        let mut lab = open_and_tick("");
        send(&mut lab, Msg::Scenario(ScenarioMsg::Edit(text.to_owned())));
        send(&mut lab, Msg::Scenario(ScenarioMsg::SeekToLine(6)));
        if has_click {
            crate::support::seek(&mut lab, 6_000);
            crate::support::act(&mut lab, sim::ServerAction::Restart(crate::support::server(1)));
        }
        let actions = lab.player().timeline().branch().script().actions.clone();

        assert_eq!(send(&mut lab, Msg::Trials(TrialsMsg::Show(true))), 0);
        let trials = Page::of(&lab, false).drawer.and_then(crate::support::trials).unwrap();
        assert!(trials.study.is_none() && trials.obstacle.clone().unwrap().contains("are scaled"));
        assert_eq!(trials.correction.as_deref(), Some("Use profile consul-1.20"));

        lab.dispatch(Msg::Trials(TrialsMsg::UseRealProfile));
        assert!(Page::of(&lab, false).chrome.notice.is_none());
        let names: Vec<String> =
            study(&mut lab).report.variants.iter().map(|it| it.name.clone()).collect();
        assert_eq!(names, ["Consul", "etcd 3.6"]);
        assert_eq!(lab.player().timeline().branch().script().actions, actions);
        assert!(lab.visit().text.unwrap().contains("profile consul-1.20 # ours"));

        lab.dispatch(Msg::Undo);
        assert_eq!(lab.visit().text.as_deref(), Some(text));
    }
}
