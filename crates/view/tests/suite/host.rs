//! An embed as the page around it sees it: its queries, its events, and the progress that survives a move.

use scenario::Language;
use sim::Time;
use view_figure::embed::EmbedOptions;
use view_figure::events::{HostEvent, HostReporter, HostSubject};
use view_figure::queries::{HostCommand, HostRequest, State};
use view_figure::{Figure, FigureMsg, FigurePage, Progress};
use view_player::PlayerMsg;

const WRITES: &str = "scenario/raft-scenario%201%0Aservers%203%0Aat%200us%20timeout%20S1%0Aat%20300ms%20put%20x%201%0Aend%201s";
const RECOVERY: &str = "lesson/forced-recovery";

fn embed(options: &str, run: &str) -> Figure {
    let options = EmbedOptions::of(&format!("embed&auto-height&{options}")).expect("an embed");
    Figure::open("", run, options, Language::ENGLISH)
}

fn ask(figure: &mut Figure, command: HostCommand, argument: &str) -> Result<(), String> {
    let request = HostRequest { id: 1, command, argument: argument.to_owned() };
    for msg in request.messages(figure.frame(), figure.player())? {
        figure.dispatch(msg);
    }
    Ok(())
}

/// The record and the property of each violation that is reported now.
fn reported(reporter: &mut HostReporter, figure: &Figure) -> Vec<(u64, &'static str)> {
    let mut violations = Vec::new();
    for event in reporter.take_events(HostSubject::of(figure.frame(), figure.player()), None) {
        if let HostEvent::Violation { record, property, .. } = event {
            violations.push((record, property));
        }
    }
    violations
}

/// The same for all violations of the lesson up to a time, from the simulator's own list.
fn violations_until(time: Time) -> Vec<(u64, &'static str)> {
    let mut timeline = embed("", RECOVERY).player().timeline().clone();
    timeline.seek(time);
    let all = timeline.world().violations().iter();
    all.map(|(record, violation)| (*record, violation.property.id())).collect()
}

#[test]
fn each_violation_that_is_played_fires_once_however_rare_the_reports_are() {
    let expected = violations_until(Time::ms(1_600));
    assert!(expected.len() >= 3, "{expected:?}");

    for frames_per_report in [1, 7, 10_000] {
        let mut figure = embed("speed=fit&start=0s&end=1.6s&autoplay", RECOVERY);
        let mut reporter = HostReporter::default();
        let mut found = reported(&mut reporter, &figure);
        while figure.player().is_moving() {
            for _ in 0..frames_per_report {
                figure.dispatch(PlayerMsg::Tick(16.0));
            }
            found.extend(reported(&mut reporter, &figure));
        }
        assert_eq!(found, expected, "{frames_per_report}");
    }
}

#[test]
fn a_seek_fires_the_violations_that_it_passes_forwards() {
    let mut figure = embed("start=0s", RECOVERY);
    let mut reporter = HostReporter::default();
    assert_eq!(reported(&mut reporter, &figure), []);

    let all = violations_until(Time::ms(2_300));
    for (time, expected) in [("2300", &all[..]), ("2300", &[]), ("100", &[]), ("2300", &all)] {
        ask(&mut figure, HostCommand::Seek, time).unwrap();
        assert_eq!(reported(&mut reporter, &figure), expected, "{time}");
    }
}

#[test]
fn a_loop_fires_the_violation_at_its_very_end() {
    let mut timeline = embed("", RECOVERY).player().timeline().clone();
    timeline.seek(Time::ms(1_600));
    timeline.seek_record(timeline.world().violations()[0].0);
    let end = timeline.now();

    let mut figure = embed(&format!("speed=fit&start=0s&end={end}&autoplay&loop"), RECOVERY);
    let mut reporter = HostReporter::default();
    let mut found = reported(&mut reporter, &figure);
    let mut laps = 0;
    while laps < 2 {
        let before = figure.player().timeline().now();
        figure.dispatch(PlayerMsg::Tick(16.0));
        laps += usize::from(figure.player().timeline().now() < before);
        found.extend(reported(&mut reporter, &figure));
    }
    assert_eq!(found, violations_until(end).repeat(2));
}

#[test]
fn a_fitted_speed_plays_through_violations_without_an_end() {
    let mut figure = embed("speed=fit&start=0s&autoplay", RECOVERY);
    while figure.player().is_moving() && figure.player().timeline().now() < Time::ms(1_600) {
        figure.dispatch(PlayerMsg::Tick(16.0));
    }
    assert!(
        figure.player().is_moving() && !figure.player().timeline().world().violations().is_empty()
    );
}

#[test]
fn a_default_outcome_stays_after_a_rejected_action() {
    let mut figure = embed("", WRITES);
    let outcome = State::of(figure.player());
    assert_eq!(figure.player().timeline().now(), Time::ms(1_000));

    for action in ["nonsense", "restart S1"] {
        assert!(ask(&mut figure, HostCommand::Act, action).is_err());
        assert_eq!(State::of(figure.player()), outcome, "{action}");
    }
}

#[test]
fn an_action_on_a_default_outcome_is_at_the_start_if_it_is_possible_there() {
    for (action, time) in [("crash S2", Time::ZERO), ("crash leader", Time::ms(1_000))] {
        let mut figure = embed("", WRITES);
        ask(&mut figure, HostCommand::Act, action).unwrap();
        assert_eq!(figure.player().timeline().now(), time, "{action}");
    }

    let mut figure = embed("", WRITES);
    ask(&mut figure, HostCommand::Seek, "1000").unwrap();
    ask(&mut figure, HostCommand::Act, "crash S2").unwrap();
    assert_eq!(figure.player().timeline().now(), Time::ms(1_000));
}

#[test]
fn an_option_that_is_removed_has_its_default() {
    let plain = FigurePage::of(&embed("start=500ms", WRITES)).frame;
    for option in ["panels=roles", "end=700ms", "loop", "readonly", "controls=no"] {
        let mut figure = embed(&format!("start=500ms&{option}"), WRITES);
        assert_ne!(FigurePage::of(&figure).frame, plain, "{option}");

        let name = option.split('=').next().unwrap();
        ask(&mut figure, HostCommand::Unset, name).unwrap();
        assert_eq!(FigurePage::of(&figure).frame, plain, "{option}");
    }
}

#[test]
fn a_line_that_is_set_later_opens_where_it_would_at_the_start() {
    let line = "line=request-vote.vote";
    let mut figure = embed("", "lesson/clean-election");
    ask(&mut figure, HostCommand::Seek, "900").unwrap();
    ask(&mut figure, HostCommand::Set, line).unwrap();

    assert_eq!(
        State::of(figure.player()),
        State::of(embed(line, "lesson/clean-election").player())
    );
}

/// A new frame with the same options and run, which continues from the progress of this one.
fn moved(figure: &Figure, options: &str, run: &str) -> Figure {
    let text = figure.frame().progress(figure.player()).expect("no task").to_string();
    let mut new = embed(options, run);
    new.dispatch(FigureMsg::Resume(Box::new(Progress::parse(&text).expect(&text))));
    new
}

#[test]
fn a_moved_figure_keeps_its_actions_and_its_start_again() {
    let options = "start=500ms&end=600ms";
    let mut figure = embed(options, WRITES);
    let opened = State::of(figure.player());
    ask(&mut figure, HostCommand::Act, "crash S1").unwrap();
    figure.dispatch(FigureMsg::PlayOn);
    figure.dispatch(FigureMsg::Skip);

    let mut new = moved(&moved(&figure, options, WRITES), options, WRITES);
    assert_eq!(State::of(new.player()), State::of(figure.player()));
    assert_eq!(FigurePage::of(&new).frame, FigurePage::of(&figure).frame);
    assert!(FigurePage::of(&new).frame.can_start_again);

    ask(&mut new, HostCommand::Reset, "").unwrap();
    assert_eq!(State::of(new.player()), opened);
}

#[test]
fn a_moved_outcome_still_plays_from_the_beginning() {
    let mut figure = moved(&embed("start=end", WRITES), "start=end", WRITES);
    assert_eq!(figure.player().timeline().now(), Time::ms(1_000));
    ask(&mut figure, HostCommand::Play, "").unwrap();
    assert_eq!(figure.player().timeline().now(), Time::ZERO);
}
