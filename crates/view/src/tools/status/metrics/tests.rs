//! The plots agree with the run, bar by bar.

use super::*;
use crate::state::lab::Lab;
use view_player::PlayerMsg;
use view_player::choice::Theme;

fn shown(lab: &Lab) -> MetricsView {
    MetricsView::of(&lab.player)
}

/// A cluster that wrote ten values, one after the other.
fn busy() -> Lab {
    let mut lab = Lab::open("https://example.org/", "", Language::ENGLISH, Theme::System);
    for value in 0..10 {
        lab.dispatch(PlayerMsg::Seek(Time::ms(700 + 100 * value)));
        lab.dispatch(PlayerMsg::TypeRequest(format!("put x {value}")));
        lab.dispatch(PlayerMsg::SendRequest);
    }
    lab.dispatch(PlayerMsg::Seek(Time::ms(2_000)));
    lab
}

fn sum(plot: &Plot, series: impl Fn(Series) -> bool) -> u64 {
    let layers = plot.layers.iter().filter(|layer| series(layer.series));
    layers.flat_map(|layer| &layer.values).flatten().sum()
}

#[test]
fn every_plot_counts_what_happened_up_to_now() {
    let lab = busy();
    let view = shown(&lab);
    assert_eq!((view.from, view.now), (Time::ZERO, Time::ms(2_000)));
    let history = lab.player.timeline().branch().history();
    let [elections, messages, bytes, latency, throughput, syncs] = &*view.plots else { panic!() };

    let taken = |edge| history.changes().iter().filter(|change| change.edge == Some(edge)).count();
    let begun = taken(Edge::StartsElection) + taken(Edge::NewElection);
    let won = history.changes().iter().filter(|it| it.to == RoleKind::Leader).count();
    assert_eq!(sum(elections, |series| series == Series::Started), begun as u64);
    assert_eq!(sum(elections, |series| matches!(series, Series::Won(_))), won as u64);
    assert_eq!(elections.total, format!("{begun} started, {won} won"));

    assert_eq!(sum(messages, |_| true), history.flights().count() as u64);
    let all: u64 = history.flights().map(|flight| u64::from(flight.bytes)).sum();
    assert_eq!(sum(bytes, |_| true), all);
    let entries = sum(messages, |series| series == Series::Entries);
    assert!(40 <= entries, "ten values and a no-op go to four servers: {entries}");

    assert_eq!(sum(throughput, |_| true), 10, "every request was acknowledged");
    assert_eq!(throughput.total, "5.0/s");
    let (median, tail) = latency.total.split_once('/').expect("two numbers");
    let tail = tail.strip_suffix(" ms").expect("its unit");
    assert!((20..60).contains(&median.parse().unwrap_or(0)), "there and back, and two disks");
    assert!((20..60).contains(&tail.parse().unwrap_or(0)), "{tail}");
    // The median of a bar is no greater than its 99th of a hundred.
    let [tail, median] = &*latency.layers else { panic!() };
    assert!(tail.values.iter().zip(&median.values).all(|(tail, median)| median <= tail));
    let written =
        lab.player.timeline().world().servers().iter().map(|server| server.disk().syncs());
    assert_eq!(sum(syncs, |_| true), written.sum::<u64>());
    for plot in &view.plots {
        let highest = plot.layers.iter().flat_map(|layer| &layer.values).flatten().max();
        assert!(*highest.expect("something happened") <= plot.top, "{}", plot.name);
    }
}

#[test]
fn plots_end_now_and_not_where_the_run_is_known() {
    let mut lab = busy();
    lab.dispatch(PlayerMsg::Seek(Time::ms(1_050)));
    let view = shown(&lab);
    assert_eq!(view.now, Time::ms(1_050));
    let throughput = &view.plots[4];
    let asked = [700, 800, 900, 1_000].len() as u64;
    assert!((asked - 1..=asked).contains(&sum(throughput, |_| true)), "{}", throughput.total);
    let sent = lab.player.timeline().branch().history().flights();
    let sent = sent.filter(|flight| flight.record <= lab.player.timeline().record()).count();
    assert_eq!(sum(&view.plots[1], |_| true), sent as u64);
    let bars = view.now.since(view.from).0 / view.bar.0 + 1;
    for plot in &view.plots {
        assert!(plot.layers.iter().all(|layer| layer.values.len() as u64 == bars), "{}", plot.name);
    }
}

#[test]
fn a_bar_keeps_what_is_in_it_while_the_window_moves() {
    let mut lab = busy();
    let values = |view: &MetricsView| -> Vec<(Time, u64)> {
        let of = |layer: &Layer| layer.values.clone();
        let layers: Vec<_> = view.plots[1].layers.iter().map(of).collect();
        let bar = |bar: usize| layers.iter().filter_map(|values| values[bar]).sum();
        let at = |bar: usize| view.from + Duration(view.bar.0 * bar as u64);
        (0..layers[0].len()).map(|position| (at(position), bar(position))).collect()
    };
    let before = shown(&lab);
    lab.dispatch(PlayerMsg::Pan(0.13));
    let after = shown(&lab);
    assert_eq!(before.bar, after.bar);
    assert_eq!(after.from.0 % after.bar.0, 0);
    assert!(before.from < after.from);
    let (before, after) = (values(&before), values(&after));
    assert!(after.iter().all(|bar| before.contains(bar)), "{before:?} {after:?}");
}

#[test]
fn an_hour_and_a_moment_have_few_bars() {
    let mut lab = busy();
    for factor in [0.001, 0.001, 1e9, 1e9] {
        lab.dispatch(PlayerMsg::ZoomAt(factor, Time::ms(1_000)));
        let view = shown(&lab);
        assert!(view.plots.iter().all(|plot| plot.layers[0].values.len() <= 49));
        assert!(0 < view.bar.0 && view.from < view.to);
    }
}
