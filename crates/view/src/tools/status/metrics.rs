//! The cluster over time, in small plots: as much of it as the timeline shows, up to now.

use playback::clock::{duration_text, moment_of};
use playback::failover::percentile_rank;
use raft::Term;
use scenario::text;
use sim::{Duration, Edge, Flight, MessageKind, Outcome, RequestStatus, RoleKind, Time};
use std::collections::BinaryHeap;
use view_player::Player;
use view_player::geometry::shapes::TERM_COLOURS;
use view_player::words::Language;

/// All plots. They have the same bars, and end at the same moment.
#[derive(Clone, Debug, PartialEq)]
pub struct MetricsView {
    /// The left edge.
    pub from: Time,
    /// The right edge.
    pub to: Time,
    /// The moment where they end.
    pub now: Time,
    /// The duration of one bar.
    pub bar: Duration,
    /// The duration of a bar and the two edges, as text.
    pub labels: [String; 3],
    /// The plots.
    pub plots: Vec<Plot>,
}

/// One quantity over time.
#[derive(Clone, Debug, PartialEq)]
pub struct Plot {
    /// The name.
    pub name: &'static str,
    /// All of it that is shown.
    pub total: String,
    /// The value at the upper edge: a round number above all values.
    pub top: u64,
    /// The value at the upper edge, as text.
    pub top_label: String,
    /// The series, from the bottom up.
    pub layers: Vec<Layer>,
}

/// One kind of thing in a plot.
#[derive(Clone, Debug, PartialEq)]
pub struct Layer {
    /// Of which kind.
    pub series: Series,
    /// One value a bar, from the left edge to now; a line has none where nothing happened.
    pub values: Vec<Option<u64>>,
}

/// The series of the plots.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Series {
    /// Elections begun.
    Started,
    /// Elections won, in a term of this colour.
    Won(Term),
    /// Heartbeats.
    Heartbeats,
    /// Answers of every kind.
    Answers,
    /// Entries and snapshots.
    Entries,
    /// Requests for votes, votes, and orders to start an election.
    Votes,
    /// Something of which there is one kind.
    Total,
    /// Half of the values are no greater.
    Median,
    /// Of a hundred values 99 are no greater.
    Tail,
}

impl Series {
    /// The kinds of messages, from below.
    pub const MESSAGES: [Self; 4] = [Self::Heartbeats, Self::Answers, Self::Entries, Self::Votes];

    /// True if it is drawn as a line, not as bars.
    #[must_use]
    pub const fn is_line(self) -> bool {
        matches!(self, Self::Median | Self::Tail)
    }

    /// True if it is stacked on the series below instead of drawn in front of it.
    #[must_use]
    pub const fn is_stacked(self) -> bool {
        matches!(self, Self::Heartbeats | Self::Answers | Self::Entries | Self::Votes)
    }

    /// The name in the legend, if it needs one.
    #[must_use]
    pub fn name(self, language: Language) -> Option<&'static str> {
        Some(match self {
            Self::Heartbeats => text!(language, "metrics-heartbeats"),
            Self::Answers => text!(language, "metrics-answers"),
            Self::Entries => text!(language, "metrics-entries"),
            Self::Votes => text!(language, "metrics-votes"),
            Self::Median => "p50",
            Self::Tail => "p99",
            Self::Started | Self::Won(_) | Self::Total => return None,
        })
    }

    const fn of(kind: MessageKind) -> Self {
        match kind {
            MessageKind::Heartbeat => Self::Heartbeats,
            MessageKind::Acknowledgement
            | MessageKind::Rejection
            | MessageKind::SnapshotProgress
            | MessageKind::ReadIndexRequest
            | MessageKind::ReadIndex => Self::Answers,
            MessageKind::Entries | MessageKind::Snapshot => Self::Entries,
            MessageKind::VoteRequest
            | MessageKind::Vote
            | MessageKind::VoteDenial
            | MessageKind::PreVoteRequest
            | MessageKind::PreVote
            | MessageKind::PreVoteDenial
            | MessageKind::TimeoutNow => Self::Votes,
        }
    }
}

/// The bars of all plots.
#[derive(Clone, Copy)]
struct Bars {
    from: Time,
    bar: Duration,
    count: usize,
}

impl Bars {
    /// No plot has more.
    const MAX: u64 = 48;

    /// Bars with a round duration and a start at a multiple of it, so that each keeps its contents
    /// while the window moves.
    fn of(from: Time, to: Time, now: Time) -> Self {
        let bar = round_up(to.since(from).0 / Self::MAX);
        let from = Time(from.0 / bar * bar);
        let count = (now.since(from).0 / bar) as usize + 1;
        Self { from, bar: Duration(bar), count: count.min(Self::MAX as usize + 1) }
    }

    fn place(&self, time: Time) -> Option<usize> {
        let position = (time.since(self.from).0 / self.bar.0) as usize;
        (self.from <= time && position < self.count).then_some(position)
    }

    /// The sums of these amounts for each bar.
    fn count(&self, things: impl Iterator<Item = (Time, u64)>) -> Vec<Option<u64>> {
        let mut values = vec![Some(0); self.count];
        for (time, setting_value) in things {
            if let Some(Some(value)) =
                self.place(time).and_then(|position| values.get_mut(position))
            {
                *value += setting_value;
            }
        }
        values
    }
}

/// The next of 1, 2, 5, 10, 20, 50, …
fn round_up(value: u64) -> u64 {
    let mut power = 1_u64;
    loop {
        for step in [1, 2, 5] {
            if value <= power.saturating_mul(step) {
                return power.saturating_mul(step);
            }
        }
        power = power.saturating_mul(10);
    }
}

impl MetricsView {
    pub(crate) fn of(player: &Player) -> Self {
        let now = player.timeline().now();
        let (from, to) = (player.window.from, player.window.to());
        let bars = Bars::of(from, to, now);
        let end = bars.from + Duration(bars.bar.0.saturating_mul(Bars::MAX + 1));
        let to = to.max(bars.from + bars.bar).min(end);
        Self {
            from: bars.from,
            to,
            now,
            bar: bars.bar,
            labels: [
                text!(player.language, "metrics-bar", span = bars.bar),
                moment_of(bars.from, bars.bar),
                moment_of(to, bars.bar),
            ],
            plots: vec![
                elections(player, &bars),
                messages(player, &bars, text!(player.language, "metrics-messages"), |_| 1, count),
                messages(player, &bars, text!(player.language, "metrics-bytes"), bytes, kilobytes),
                latency(player, &bars),
                throughput(player, &bars),
                syncs(player, &bars),
            ],
        }
    }
}

/// A plot with a round number above every bar as its upper edge.
fn plot(
    name: &'static str,
    total: String,
    layers: Vec<Layer>,
    label: impl Fn(u64) -> String,
) -> Plot {
    let bars = layers.iter().map(|layer| layer.values.len()).max().unwrap_or_default();
    let value = |layer: &Layer, bar: usize| layer.values.get(bar).copied().flatten().unwrap_or(0);
    let height = |bar: usize| {
        layers.iter().fold(0, |height, layer| {
            let value = value(layer, bar);
            if layer.series.is_stacked() { height + value } else { height.max(value) }
        })
    };
    let top = round_up((0..bars).map(height).max().unwrap_or_default());
    Plot { name, total, top, top_label: label(top), layers }
}

fn all(values: &[Option<u64>]) -> u64 {
    values.iter().flatten().sum()
}

fn count(value: u64) -> String {
    value.to_string()
}

fn kilobytes(value: u64) -> String {
    match value {
        0..1_000 => format!("{value} B"),
        1_000..1_000_000 => format!("{}.{} kB", value / 1_000, value % 1_000 / 100),
        _ => format!("{}.{} MB", value / 1_000_000, value % 1_000_000 / 100_000),
    }
}

fn elections(player: &Player, bars: &Bars) -> Plot {
    let record = player.timeline().record();
    let changes = player.timeline().branch().history().changes();
    let first = changes.partition_point(|change| change.time < bars.from);
    let last = changes.partition_point(|change| change.record <= record);
    let shown = changes.get(first..last).unwrap_or_default();
    let is_begun = |edge| matches!(edge, Some(Edge::StartsElection | Edge::NewElection));
    let begun = shown.iter().filter(|change| is_begun(change.edge));
    let begun = bars.count(begun.map(|change| (change.time, 1)));
    let mut layers = vec![Layer { series: Series::Started, values: begun }];
    let won = |change: &&sim::RoleChange| change.to == RoleKind::Leader;
    for colour in 0..TERM_COLOURS {
        let of_it = |change: &&sim::RoleChange| change.term.0 % TERM_COLOURS == colour;
        let mut those = shown.iter().filter(won).filter(of_it).peekable();
        if let Some(term) = those.peek().map(|change| change.term) {
            let values = bars.count(those.map(|change| (change.time, 1)));
            layers.push(Layer { series: Series::Won(term), values });
        }
    }
    let won: u64 = layers.iter().skip(1).map(|layer| all(&layer.values)).sum();
    let begun = layers.first().map_or(0, |layer| all(&layer.values));
    let language = player.language;
    let total = text!(language, "metrics-elections-all", begun = begun, won = won);
    plot(text!(language, "metrics-elections"), total, layers, count)
}

fn messages(
    player: &Player,
    bars: &Bars,
    name: &'static str,
    weight: fn(&Flight) -> u64,
    label: fn(u64) -> String,
) -> Plot {
    let history = player.timeline().branch().history();
    let record = player.timeline().record();
    let numbers = history.sent_before(bars.from)..usize::MAX;
    let mut values = Series::MESSAGES.map(|_| vec![Some(0); bars.count]);
    for flight in history.sent(numbers).take_while(|flight| flight.record <= record) {
        let of = Series::of(flight.kind);
        let layer = Series::MESSAGES.iter().position(|series| *series == of);
        let values = layer.and_then(|layer| values.get_mut(layer));
        let value =
            bars.place(flight.sent_at).and_then(|position| values?.get_mut(position)?.as_mut());
        if let Some(value) = value {
            *value += weight(flight);
        }
    }
    let layers = Series::MESSAGES.into_iter().zip(values);
    let layers: Vec<_> = layers.map(|(series, values)| Layer { series, values }).collect();
    let total = label(layers.iter().map(|layer| all(&layer.values)).sum());
    plot(name, total, layers, label)
}

fn bytes(flight: &Flight) -> u64 {
    u64::from(flight.bytes)
}

/// Of the requests that were acknowledged: when, and how long each took.
fn acknowledged(player: &Player, from: Time) -> impl Iterator<Item = (Time, u64)> {
    let world = player.timeline().world();
    let completed = world.completed_from(world.completed_before(from));
    completed.filter_map(|request| match &request.status {
        RequestStatus::Completed {
            at,
            outcome: Outcome::Acknowledged { .. } | Outcome::Read { .. },
        } => Some((*at, at.since(request.sent_at).0)),
        RequestStatus::Completed { .. } | RequestStatus::Pending | RequestStatus::Watching(_) => {
            None
        }
    })
}

/// The values in order. A heap, because the page has its code already.
fn ascending(values: Vec<u64>) -> Vec<u64> {
    BinaryHeap::from(values).into_sorted_vec()
}

/// The smallest value that is not less than this percentage of the sorted values.
fn percentile(values: &[u64], of_hundred: usize) -> Option<u64> {
    values.get(percentile_rank(values.len(), of_hundred)).copied()
}

fn latency(player: &Player, bars: &Bars) -> Plot {
    let mut every: Vec<u64> = Vec::new();
    let mut of_bar: Vec<Vec<u64>> = vec![Vec::new(); bars.count];
    for (at, took) in acknowledged(player, bars.from) {
        if let Some(those) = bars.place(at).and_then(|position| of_bar.get_mut(position)) {
            those.push(took);
            every.push(took);
        }
    }
    let every = ascending(every);
    let of_bar: Vec<_> = of_bar.into_iter().map(ascending).collect();
    let line = |series, of_hundred| {
        let values = of_bar.iter().map(|values| percentile(values, of_hundred)).collect();
        Layer { series, values }
    };
    let layers = vec![line(Series::Tail, 99), line(Series::Median, 50)];
    let describe = |micros: u64| duration_text(Duration(micros));
    let total = |of_hundred| Some(percentile(&every, of_hundred)? / 1_000);
    let total = match (total(50), total(99)) {
        (Some(median), Some(tail)) => format!("{median}/{tail} ms"),
        _ => "–".to_owned(),
    };
    plot(text!(player.language, "metrics-latency"), total, layers, describe)
}

fn throughput(player: &Player, bars: &Bars) -> Plot {
    let values = bars.count(acknowledged(player, bars.from).map(|(at, _)| (at, 1)));
    let rate = |count: u64, duration: Duration| {
        let tenths = (u128::from(count) * 10_000_000 / u128::from(duration.0.max(1))) as u64;
        format!("{}.{}/s", tenths / 10, tenths % 10)
    };
    let total = rate(all(&values), player.timeline().now().since(bars.from));
    let layers = vec![Layer { series: Series::Total, values }];
    plot(text!(player.language, "metrics-throughput"), total, layers, |top| rate(top, bars.bar))
}

fn syncs(player: &Player, bars: &Bars) -> Plot {
    let history = player.timeline().branch().history();
    let values = history.syncs(bars.from, player.timeline().record()).map(|at| (at, 1));
    let values = bars.count(values);
    let total = count(all(&values));
    let layers = vec![Layer { series: Series::Total, values }];
    plot(text!(player.language, "metrics-syncs"), total, layers, count)
}

#[cfg(test)]
mod tests;
