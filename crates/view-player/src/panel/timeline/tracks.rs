//! The tracks of the timeline: bands, messages and marks.

use crate::panel::motion::share;
use crate::panel::pair::RunNames;
use crate::state::choice::JumpTarget;
use crate::state::moment::EmbedMoment;
use crate::state::player::Player;
use crate::state::window::Window;
use crate::text::words::Language;
use raft::{NodeId, Term};
use scenario::{rows, text};
use sim::{
    Action, Duration, Flight, History, Mark, MarkKind, Marker, MessageKind, RoleKind, Time,
    TimedAction, is_routine,
};

/// The compared run.
#[derive(Clone, Debug, PartialEq)]
pub struct ComparedView {
    /// The names of both.
    pub names: RunNames,
    /// One band a server, ascending.
    pub bands: Vec<Band>,
    /// The messages, as lines between bands.
    pub flights: Vec<FlightView>,
    /// The first difference, if it is known.
    pub first: Option<Time>,
}

/// One server's roles over time, from left to right.
#[derive(Clone, Debug, PartialEq)]
pub struct Band {
    /// The server.
    pub id: NodeId,
    /// The pieces, without gaps.
    pub pieces: Vec<Piece>,
}

/// A piece of a band.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Piece {
    /// The start.
    pub from: Time,
    /// The end.
    pub to: Time,
    /// In which term.
    pub term: Term,
    /// The role.
    pub role: RoleKind,
}

/// A message's line.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct FlightView {
    /// From which server.
    pub from: NodeId,
    /// To which.
    pub to: NodeId,
    /// The sender's term.
    pub term: Term,
    /// The kind.
    pub kind: MessageKind,
    /// The time of sending.
    pub sent_at: Time,
    /// The time at which it arrived or was lost.
    pub ended_at: Time,
    /// The part of the way that it travelled: 1, or less if it was lost.
    pub progress: f32,
    /// True if it was lost.
    pub lost: bool,
}

/// A mark.
#[derive(Clone, Debug, PartialEq)]
pub struct MarkerView {
    /// The time.
    pub time: Time,
    /// Clicking goes there; an action that is still to come has none.
    pub record: Option<u64>,
    /// True if it lies after the current moment.
    pub is_future: bool,
    /// The number of marks that it stands for.
    pub count: usize,
    /// `put x=1`, `partition`, `S3 leads term 2`.
    pub label: String,
    /// The kind, which decides the colour.
    pub kind: MarkerKind,
}

/// The kind of a mark, in ascending importance.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MarkerKind {
    /// A client's request.
    Request,
    /// An election was won.
    Election,
    /// A fault, or its mending.
    Fault,
    /// The first difference between two runs.
    Difference,
    /// A property was violated.
    Violation,
}

/// The most message lines that are drawn; a wider window shows bands only.
const MAX_FLIGHTS: usize = 2_500;

impl ComparedView {
    pub(crate) fn of(player: &Player) -> Option<Self> {
        let (id, world) = player.timeline().compared()?;
        let branch = player.timeline().branches().get(id.0)?;
        let window = player.window;
        let seen = branch.end().min(window.to());
        let servers = world.all_servers();
        Some(Self {
            names: RunNames::of(&player.playback, player.language)?,
            bands: servers.iter().map(|id| band(id, branch.history(), window, seen)).collect(),
            flights: flights(branch.history(), window, seen),
            first: player.playback.pair()?.divergence.found().map(|found| found.at),
        })
    }
}

/// The steps of manual mode in the window, by their numbers.
pub(crate) fn step_ticks(player: &Player) -> Vec<(Time, String)> {
    let window = player.window;
    let timeline = player.timeline();
    let since = timeline.world().manual_since().unwrap_or_default();
    let actions = timeline.branch().script().actions.iter().filter(|it| {
        since < it.at || since == Time::ZERO && it.action.switches_manual() != Some(true)
    });
    let shown = actions.zip(1..).filter(|(it, _)| (window.from..=window.to()).contains(&it.at));
    let mut ticks: Vec<(Time, String)> =
        shown.take(MAX_PIECES).map(|(it, number): (_, u32)| (it.at, number.to_string())).collect();
    ticks.dedup_by_key(|it| it.0);
    ticks
}

/// The number of pieces above which a band is sampled: no screen shows more.
const MAX_PIECES: usize = 300;

/// The roles of a server within a window, up to the time `seen`.
pub fn band(id: NodeId, history: &History, window: Window, seen: Time) -> Band {
    let first = history.changes_by(id, window.from);
    let last = history.changes_by(id, seen);
    // One that joins later is not there before.
    let joins = history.change_of(id, 0).is_some_and(|change| change.from == RoleKind::Down);
    let state = |number: usize| match number.checked_sub(1) {
        None => (!joins).then_some((Term(0), RoleKind::Follower)),
        Some(number) => history.change_of(id, number).map(|change| (change.term, change.to)),
    };
    let begins = |number: usize| history.change_of(id, number).map_or(seen, |change| change.time);
    let mut pieces: Vec<Piece> = Vec::new();
    let mut add = |from: Time, to: Time, state: Option<(Term, RoleKind)>| {
        let Some((term, role)) = state else { return };
        match pieces.last_mut() {
            Some(piece) if (piece.term, piece.role) == (term, role) => piece.to = to,
            _ if from < to => pieces.push(Piece { from, to, term, role }),
            _ => {}
        }
    };
    if last.saturating_sub(first) <= MAX_PIECES {
        for number in first..=last {
            let from = if number == first { window.from } else { begins(number - 1) };
            let to = if number == last { seen } else { begins(number) };
            add(from, to, state(number));
        }
    } else {
        for (from, to) in slots(window.from, seen, MAX_PIECES) {
            add(from, to, state(history.changes_by(id, from)));
        }
    }
    Band { id, pieces }
}

/// Equal parts of the time between two moments.
fn slots(from: Time, to: Time, count: usize) -> impl Iterator<Item = (Time, Time)> {
    let length = to.since(from).0;
    let at = move |slot: usize| {
        from + Duration((u128::from(length) * slot as u128 / count as u128) as u64)
    };
    (0..count).map(move |slot| (at(slot), at(slot + 1)))
}

/// From this length of the window on there are no message lines.
const FAR: Duration = Duration::ms(12_000);

/// The messages in the window, unless they are too many to be told apart.
pub(crate) fn flights(history: &History, window: Window, until: Time) -> Vec<FlightView> {
    if FAR < window.length {
        return Vec::new();
    }
    // Flights are in the order of sending: what was sent earlier before the window than the longest of
    // them took ended before it too.
    let begins = Time(window.from.since(Time::ZERO + history.longest_flight()).0);
    let first = history.sent_before(begins);
    let last = history.sent_before(window.to());
    if MAX_FLIGHTS < last - first {
        return Vec::new();
    }
    let sent = history.sent(first..last);
    let is_seen = |flight: &&Flight| {
        window.from <= flight.ended_at && flight.ended_at <= until && !flight.is_held()
    };
    sent.filter(is_seen).map(line).collect()
}

fn line(flight: &Flight) -> FlightView {
    FlightView {
        from: flight.id.from,
        to: flight.id.to,
        term: flight.term,
        kind: flight.kind,
        sent_at: flight.sent_at,
        ended_at: flight.ended_at,
        progress: share(flight.sent_at, flight.arrives_at, flight.ended_at),
        lost: !flight.arrived,
    }
}

/// The number of marks above which neighbouring ones are combined.
const MAX_MARKS: usize = 40;

/// A history at one of its records.
#[derive(Clone, Copy)]
pub(crate) struct HistoryAt<'a> {
    pub(crate) history: &'a History,
    pub(crate) record: u64,
    pub(crate) language: Language,
}

impl HistoryAt<'_> {
    /// Elections, commits and faults: how many up to here, and how many are known.
    pub(crate) fn jumps(self) -> [(usize, usize); 3] {
        [JumpTarget::Election, JumpTarget::Commit, JumpTarget::Fault]
            .map(|jump| self.history.marks_of(jump.kind(), self.record))
    }

    /// The marks that the window has room for.
    pub(crate) fn markers(self, window: Window) -> Vec<MarkerView> {
        let first = self.history.notable_before(window.from);
        let last = self.history.notable_before(window.to());
        if last - first <= MAX_MARKS {
            let all: Vec<&Marker> = self.history.non_commits(first..last).collect();
            let is_shown = |position: &usize| {
                !all.get(position + 1).is_some_and(|next| is_part_of(all[*position], next))
            };
            return (0..all.len())
                .filter(is_shown)
                .filter_map(|position| self.single(all[position]))
                .collect();
        }
        let slots = slots(window.from, window.to(), MAX_MARKS);
        slots.filter_map(|(from, to)| self.merged(from, to)).collect()
    }

    fn single(self, marker: &Marker) -> Option<MarkerView> {
        let (mut kind, mut label) = mark(&marker.mark, self.language)?;
        let mut edits = self.history.edits().iter();
        if let (Mark::Action(_), Some(past)) =
            (&marker.mark, edits.find(|it| it.record == marker.record))
        {
            label = format!("✎ {}", scenario::edit_label(past));
        }
        if let Mark::Action(action) = &marker.mark
            && is_routine(action)
            && self.history.manual_steps().binary_search_by_key(&marker.record, |it| it.1).is_ok()
        {
            // The line of a delivered message shows its step.
            if matches!(action, Action::Message(_)) {
                return None;
            }
            kind = MarkerKind::Request;
        }
        let record = Some(marker.record);
        let is_to_come = self.record < marker.record;
        Some(MarkerView { time: marker.time, record, is_future: is_to_come, count: 1, label, kind })
    }

    /// One mark for all between two moments; it looks as the weightiest of the first few.
    fn merged(self, from: Time, to: Time) -> Option<MarkerView> {
        let first = self.history.notable_before(from);
        let last = self.history.notable_before(to);
        let some = self.history.non_commits(first..last.min(first + 8));
        let mut shown = some.filter_map(|marker| self.single(marker)).max_by_key(|it| it.kind)?;
        shown.count = last - first;
        if 1 < shown.count {
            shown.label = format!("×{}", shown.count);
        }
        Some(shown)
    }
}

/// The main events of a range, as the title of its figure: `S1 crashes → S4 is leader in term 2`.
pub fn range_title(history: &History, from: Time, end: EmbedMoment, language: Language) -> String {
    const MAX_LABELS: usize = 3;

    let record = end.record.unwrap_or(u64::MAX);
    let past = HistoryAt { history, record, language };
    let positions = history.notable_before(from)..history.notable_before(end.time + Duration(1));

    let in_range = history.non_commits(positions).take_while(|it| it.record <= record);
    let mut markers: Vec<MarkerView> =
        in_range.take(MAX_PIECES).filter_map(|it| past.single(it)).collect();

    // Among many events, the requests are the background.
    let is_request = |marker: &MarkerView| marker.kind == MarkerKind::Request;
    if markers.len() > MAX_LABELS && !markers.iter().all(is_request) {
        markers.retain(|marker| !is_request(marker));
    }

    let mut labels: Vec<&str> =
        markers.iter().take(MAX_LABELS).map(|it| it.label.as_str()).collect();
    if markers.len() > MAX_LABELS {
        labels.push("…");
    }
    labels.join(" → ")
}

/// True if the first marker is the crash that a forced recovery begins with.
fn is_part_of(first: &Marker, next: &Marker) -> bool {
    let (Mark::Action(crash), Mark::Action(action)) = (&first.mark, &next.mark) else {
        return false;
    };
    let Action::Recovery(recovery) = action else { return false };
    first.time == next.time && *crash == sim::ServerAction::Crash(recovery.server).into()
}

/// The marks of a run, with those that are still to come.
pub fn markers(player: &Player, window: Window) -> Vec<MarkerView> {
    let branch = player.timeline().branch();
    let history = branch.history();
    let record = player.timeline().record();
    let past = HistoryAt { history, record, language: player.language };
    let mut markers = past.markers(window);
    // Actions of the script are decided, though the run has not come so far.
    let coming = branch.script().actions.iter();
    let coming = coming.filter(|it| branch.end() < it.at && it.at <= window.to());
    let coming = coming.filter(|it| !player.playback.is_manual() || !is_routine(&it.action));
    markers.extend(coming.map(|it| future_marker(player, it)));
    fold_sites(&mut markers, player, window);
    markers.extend(player.playback.pair().and_then(|_| first_difference(player, window)));
    let until = player.visible_until();
    markers.retain(|marker| marker.time <= until);
    markers
}

fn first_difference(player: &Player, window: Window) -> Option<MarkerView> {
    let time = player.playback.pair()?.divergence.found()?.at;
    let is_to_come = player.timeline().now() < time;
    let label = text!(player.language, "compare-first").to_owned();
    let kind = MarkerKind::Difference;
    (window.from <= time && time <= window.to()).then_some(MarkerView {
        time,
        record: None,
        is_future: is_to_come,
        count: 1,
        label,
        kind,
    })
}

/// Gives each action on a site one marker, in the place of that of its last part.
fn fold_sites(markers: &mut Vec<MarkerView>, player: &Player, window: Window) {
    let script = player.timeline().branch().script();
    let first = script.actions.partition_point(|timed| timed.at < window.from);
    let last = script.actions.partition_point(|timed| timed.at <= window.to());
    for (position, fold) in sim::site_folds(script, first..last.min(first + 10 * MAX_MARKS)) {
        let parts = &script.actions[position..position + fold.count];
        let labels: Vec<String> =
            parts.iter().map(|part| scenario::mark(&part.action, player.language)).collect();

        // So many parts may have been combined already.
        let is_part = |marker: &MarkerView| {
            let is_combined = marker.count > 1 && marker.count <= fold.count;
            marker.time == parts[0].at && (is_combined || labels.contains(&marker.label))
        };
        if let Some(kept) = markers.iter().rposition(is_part) {
            markers[kept].label = scenario::site_mark(&fold.action, player.language);
            markers[kept].count = 1;
            markers.retain(|marker| !is_part(marker));
        }
    }
}

fn future_marker(player: &Player, it: &TimedAction) -> MarkerView {
    let kind = kind(&it.action);
    let label = scenario::mark(&it.action, player.language);
    MarkerView { time: it.at, record: None, is_future: true, count: 1, label, kind }
}

fn kind(action: &Action) -> MarkerKind {
    if MarkKind::of(action) == MarkKind::Request { MarkerKind::Request } else { MarkerKind::Fault }
}

fn mark(mark: &Mark, language: Language) -> Option<(MarkerKind, String)> {
    Some(match mark {
        Mark::Action(it) | Mark::RandomFault(it) => (kind(it), scenario::mark(it, language)),
        // An imported log may state no term.
        Mark::Election(server, raft::Term(0)) => {
            (MarkerKind::Election, text!(language, "leads-no-term", server = server))
        }
        Mark::Election(server, term) => {
            (MarkerKind::Election, text!(language, "leads", server = server, term = term))
        }
        Mark::Violation(property) => {
            (MarkerKind::Violation, language.part(rows!("property"), property.id(), 0).to_owned())
        }
        Mark::Commit(_) => return None,
    })
}
