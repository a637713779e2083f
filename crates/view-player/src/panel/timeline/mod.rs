//! The panel with the timeline.

pub(crate) mod branches;
pub(crate) mod leadership;
pub(crate) mod overview;
pub(crate) mod tracks;

use super::clock::ticks;
use super::names::ServerNames;
use crate::state::pace::Pace;
use crate::state::player::AnyPlayer;
use crate::state::player::Player;
use branches::BranchView;
use leadership::Leadership;
use overview::Overview;
use playback::failover::Period;
use playback::messages::failover::bracket_label;
use playback::{OpenLog, is_harmful};
use sim::{Annotation, Duration, History, Mark, Stamped, Time};
use tracks::{
    Band, ComparedView, FlightView, HistoryAt, MarkerKind, MarkerView, band, flights, markers,
    step_ticks,
};

/// The most lines of console output on the timeline.
const MAX_CONSOLE_LINES: usize = 300;

/// The timeline, with its marks.
#[derive(Clone, Debug, PartialEq)]
pub struct TimelinePanel {
    /// The left edge.
    pub from: Time,
    /// The right edge.
    pub to: Time,
    /// The time up to which the run is known. Everything after the current moment is drawn paler.
    pub end: Time,
    /// The record that was reached.
    pub record: u64,
    /// True if the whole timeline is open over the panels.
    pub is_expanded: bool,
    /// True if the run has notes, and their panel is closed.
    pub has_closed_notes: bool,
    /// True if the run is playing.
    pub is_playing: bool,
    /// True if Play draws attention to itself.
    pub is_play_awaited: bool,
    /// The position on the scale of speeds, from 0 (1/1000) to 40 (10×): ten steps a decade.
    pub speed: u8,
    /// `1/20×`.
    pub speed_label: String,
    /// Elections, commits and faults: how many up to now, and how many are known.
    pub jumps: [(usize, usize); 3],
    /// One band a server, ascending.
    pub bands: Vec<Band>,
    /// The messages, as lines between bands.
    pub flights: Vec<FlightView>,
    /// Marks above the bands.
    pub markers: Vec<MarkerView>,
    /// Ticks of the axis: place and label.
    pub ticks: Vec<(Time, String)>,
    /// The branches, in the order of their making.
    pub branches: Vec<BranchView>,
    /// The whole run, and every branch of it, while the timeline is expanded.
    pub overview: Option<Overview>,
    /// The compared run, if two are compared.
    pub compared: Option<ComparedView>,
    /// The servers' names in an imported log.
    pub names: ServerNames,
    /// The server and the time of the selected step towards a violation.
    pub selected_step: Option<(raft::NodeId, sim::Time)>,
    /// The recent console output of user servers, within the window.
    pub console: Vec<Stamped<Annotation>>,
    /// The period that an open trial has measured, with its label.
    pub measured: Option<(Period, String)>,
    /// The band of who leads. Only the lab has it, and not for an imported log, which cannot prove a majority.
    pub band: Option<LeaderBand>,
    /// For each marker, true if it stands only for repairs, such as a restart.
    pub repairs: Vec<bool>,
}

/// The periods of the band above the servers' rows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeaderBand {
    /// The periods of the shown run.
    pub shown: Vec<Leadership>,
    /// Those of the compared run.
    pub compared: Vec<Leadership>,
    /// True if the gaps give their length. The steps of manual mode take no time.
    pub(crate) has_lengths: bool,
}

impl TimelinePanel {
    pub(crate) fn of(player: &Player) -> Self {
        let window = player.window;
        let history = player.playback.history();
        let until = player.visible_until();
        let end = player.timeline().branch().end().min(until);
        let seen = end.min(window.to());
        let servers = player.timeline().world().all_servers();
        let bracket = player.shown_bracket();

        let mut panel = Self {
            has_closed_notes: player.playback.closed_notes().is_some(),
            bands: servers.iter().map(|id| band(id, history, window, seen)).collect(),
            flights: flights(history, window, until),
            branches: BranchView::all(player),
            overview: if player.layout.is_expanded { Some(Overview::of(player)) } else { None },
            compared: player.playback.pair().and_then(|_| ComparedView::of(player)),
            console: console(player),
            measured: bracket.map(|it| (it.period, bracket_label(it, player.language))),
            ..Self::without_tracks(player, end, markers(player, window))
        };
        if player.layout.shows_steps {
            panel.ticks = step_ticks(player);
        }
        panel
    }

    pub(crate) fn of_log(player: &Player<OpenLog>) -> Self {
        let OpenLog { trace, record, .. } = &player.playback;
        let window = player.window;
        let history = trace.history();
        let seen = trace.end().min(window.to());
        let past = HistoryAt { history, record: *record, language: player.language };
        let bands = trace.servers().iter().map(|&(id, _)| {
            let known_until = trace.unknown_since(id).map_or(seen, |gone| gone.min(seen));
            band(id, history, window, known_until)
        });

        Self {
            bands: bands.collect(),
            flights: flights(history, window, trace.end()),
            overview: if player.layout.is_expanded { Some(overview::of_log(player)) } else { None },
            ..Self::without_tracks(player, trace.end(), past.markers(window))
        }
    }

    /// The controls, the scale and the markers.
    fn without_tracks(player: &AnyPlayer, end: Time, markers: Vec<MarkerView>) -> Self {
        let window = player.window;
        let history = player.playback.history();
        let record = player.playback.record();
        Self {
            from: window.from,
            to: window.to(),
            end,
            record,
            is_expanded: player.layout.is_expanded,
            has_closed_notes: false,
            is_playing: player.is_moving(),
            is_play_awaited: false,
            speed: player.pace.speed(),
            speed_label: player.pace.speed_label(),
            jumps: HistoryAt { history, record, language: player.language }.jumps(),
            bands: Vec::new(),
            flights: Vec::new(),
            repairs: markers.iter().map(|it| is_repair(it, player, history)).collect(),
            markers,
            ticks: ticks(window.from, window.to(), 14),
            branches: Vec::new(),
            overview: None,
            compared: None,
            names: ServerNames::of(player),
            selected_step: selected_step(player),
            console: Vec::new(),
            measured: None,
            band: None,
        }
    }

    /// The same with the band of leaders, and a Play that draws attention to itself after a request.
    pub(crate) fn with_band(mut self, player: &Player) -> Self {
        self.is_play_awaited = player.request_awaits_play();
        self.band = Some(LeaderBand::of(player, player.playback.history(), self.end));
        self
    }

    /// The choices of the speed menu, with their labels. The current speed is among them.
    #[must_use]
    pub fn speeds(&self) -> Vec<(u8, String)> {
        let current = self.speed;
        let mut speeds: Vec<_> = Pace::offered_speeds().filter(|it| it.0 != current).collect();
        let position = speeds.partition_point(|it| it.0 < current);
        speeds.insert(position, (current, self.speed_label.clone()));
        speeds
    }
}

impl LeaderBand {
    fn of(player: &Player, history: &History, end: Time) -> Self {
        let timeline = player.timeline();
        let other = timeline.compared().and_then(|(id, _)| timeline.branches().get(id.0));
        Self {
            shown: Leadership::all(history, player.window, end),
            compared: other
                .map(|it| Leadership::all(it.history(), player.window, end))
                .unwrap_or_default(),
            has_lengths: !player.playback.is_manual(),
        }
    }
}

/// True if a marker stands for actions, none of which does harm. Markers at one moment cover each other, so all
/// actions of that moment count.
fn is_repair(marker: &MarkerView, player: &AnyPlayer, history: &History) -> bool {
    if marker.kind != MarkerKind::Fault || marker.count > 1 {
        return false;
    }
    if marker.record.is_none()
        && let Some(run) = player.playback.run()
    {
        let actions = run.timeline().branch().script().actions.iter();
        return !actions.filter(|it| it.at == marker.time).any(|it| is_harmful(&it.action));
    }

    let first = history.notable_before(marker.time);
    let last = history.notable_before(marker.time + Duration(1));
    !history.non_commits(first..last).any(|it| match &it.mark {
        Mark::Action(action) | Mark::RandomFault(action) => is_harmful(action),
        Mark::Election(..) | Mark::Commit(_) | Mark::Violation(_) => false,
    })
}

fn console(player: &Player) -> Vec<Stamped<Annotation>> {
    let lines = player.timeline().world().console();
    let start = lines.partition_point(|line| line.time < player.window.from);
    let end = lines.partition_point(|line| line.time < player.window.to());
    lines[start.max(end.saturating_sub(MAX_CONSOLE_LINES))..end].to_vec()
}

fn selected_step(player: &AnyPlayer) -> Option<(raft::NodeId, sim::Time)> {
    let shown = player.playback.observed();
    let mut servers = shown.servers.iter().map(|server| server.id);
    let server =
        servers.find(|id| playback::messages::selected_step(&player.playback, *id).is_some())?;
    Some((server, player.playback.now()))
}
