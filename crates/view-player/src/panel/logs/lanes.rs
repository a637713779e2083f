//! The contents of the lane below each row of the log table.

use super::overwritten::DeletedEntry;
use super::rows::{LogRow, is_initial, progress};
use super::table::LogTable;
use crate::state::player::AnyPlayer;
use playback::messages::entry;
use raft::{Index, NodeId, Progress};
use scenario::{Pin, Variable};
use sim::lanes::{Arriving, LaneMark, Lanes};

/// The time on screen, in milliseconds, that a round trip needs for its marks to be read.
const MIN_ROUND_TRIP_MS: f64 = 300.0;

/// The speed at which a run is shown. The faster, the fewer marks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScreenSpeed {
    /// The run stands still: all marks.
    Paused,
    /// A reader can follow each message.
    Slow,
    /// Marks of messages would flicker: only deletions and the committed range.
    Fast,
}

impl ScreenSpeed {
    /// The speed of the page.
    pub fn of(player: &AnyPlayer) -> Self {
        if player.pace.is_playing() {
            Self::at_rate(player, player.pace.rate())
        } else {
            Self::Paused
        }
    }

    /// The speed of a run that plays at this multiple of real time.
    #[must_use]
    pub fn at_rate(player: &AnyPlayer, rate: f64) -> Self {
        let Some(world) = player.world() else { return Self::Slow };
        let round_trip = world.settings().longest_round_trip();
        let on_screen_ms = round_trip.0 as f64 / 1_000.0 / rate;
        if on_screen_ms < MIN_ROUND_TRIP_MS && !player.is_manual() {
            Self::Fast
        } else {
            Self::Slow
        }
    }
}

/// The contents of one server's lane.
#[derive(Debug)]
pub(crate) struct LogLane {
    pub(crate) server: NodeId,
    pub(crate) marks: Vec<LaneMark>,
    /// The command of the first arriving entry.
    pub(crate) command: String,
    pub(crate) deleted: Vec<DeletedEntry>,
    /// The leader's `commitIndex`, in its own lane.
    pub(crate) committed: Option<Index>,
    /// The leader's `matchIndex` for this server, if that is pinned.
    pub(crate) match_index: Option<Index>,
}

impl LogLane {
    /// A lane for each row of the table.
    pub(crate) fn all(player: &AnyPlayer, table: &LogTable, speed: ScreenSpeed) -> Vec<Self> {
        let marks = marks(player, table.leader, speed);
        let lanes = table.rows.iter().map(|row| {
            let own = marks.iter().filter(|(server, _)| *server == row.id);
            Self::new(player, table, row, own.map(|(_, mark)| mark.clone()).collect())
        });
        lanes.collect()
    }

    fn new(player: &AnyPlayer, table: &LogTable, row: &LogRow, mut marks: Vec<LaneMark>) -> Self {
        if let Some(peer) = pinned_progress(player, Variable::NextIndex, row.id)
            && !marks.iter().any(|mark| matches!(mark, LaneMark::NextIndex { .. }))
        {
            marks.push(LaneMark::NextIndex { index: peer.next_index, previous: None });
        }

        let mut committed = None;
        if table.leader == Some(row.id) && !player.playback.unknown_values().commit.contains(row.id)
        {
            committed = row.volatile.as_ref().map(|state| state.commit);
        }

        let sender = player.selected.message().map(|id| id.from).or(table.leader);
        let deletion = table.deletions.iter().find(|deletion| deletion.server == row.id);
        Self {
            server: row.id,
            command: marks
                .iter()
                .find_map(|mark| command(player, sender?, mark))
                .unwrap_or_default(),
            marks,
            deleted: deletion.map(|it| it.entries(player, &table.columns)).unwrap_or_default(),
            committed,
            match_index: pinned_progress(player, Variable::MatchIndex, row.id)
                .map(|it| it.match_index),
        }
    }
}

/// The marks that the run's data bears out. An imported log has no contents of messages.
fn marks(
    player: &AnyPlayer,
    leader: Option<NodeId>,
    speed: ScreenSpeed,
) -> Vec<(NodeId, LaneMark)> {
    let Some(world) = player.world() else { return Vec::new() };
    if speed == ScreenSpeed::Fast {
        return Vec::new();
    }

    let lanes = Lanes {
        world,
        history: player.playback.history(),
        leader,
        selected: player.selected.message(),
        is_paused: speed == ScreenSpeed::Paused,
    };
    let mut marks = lanes.marks();

    // A user server's messages are known, but not how it counts or decides.
    if player.code().is_some() {
        marks.retain(|(_, mark)| matches!(mark, LaneMark::Arriving(_) | LaneMark::Check(_)));
    }
    marks
}

/// The newest leader's record of a follower, if this variable is pinned. The pin's column has the same leader.
fn pinned_progress(player: &AnyPlayer, variable: Variable, follower: NodeId) -> Option<&Progress> {
    if !player.playback.run()?.pins().contains(&Pin::Variable(variable)) {
        return None;
    }
    let world = player.world()?;
    progress(world.server(world.leader()?)?.node(), world.server(follower)?.node())
}

fn command(player: &AnyPlayer, sender: NodeId, mark: &LaneMark) -> Option<String> {
    let LaneMark::Arriving(Arriving { first, entry: Some(entry), .. }) = mark else { return None };
    let world = player.world()?;
    if is_initial(world, *first, entry) {
        return None;
    }
    Some(entry::label(world.server(sender)?.node(), *first, &entry.payload, entry::short))
}
