//! The panel with the log table.

pub(crate) mod conflicts;
pub(crate) mod lanes;
pub(crate) mod overwritten;
pub(crate) mod rows;
pub(crate) mod table;

use super::badges::PropertyBadges;
use super::names::ServerNames;
use crate::state::player::{AnyPlayer, Player};
use crate::state::writes::NextWrite;
use playback::messages::Narrator;
use playback::{ObservedCluster, UnknownValues};
use raft::{Index, NodeId};
use scenario::text;
use std::ops::RangeInclusive;
use table::LogTable;

/// The log table, and the badges of the properties.
#[derive(Clone, Debug, PartialEq)]
pub struct LogsPanel {
    /// The columns and their entries.
    pub table: LogTable,
    /// The servers' names in an imported log.
    pub names: ServerNames,
    /// The values that an imported log does not state.
    pub unknown_values: UnknownValues,
    /// The properties that are checked.
    pub badges: PropertyBadges,
    /// The sentence about the first exception in a user server. It takes the place of the badges.
    pub exception: Option<String>,
    /// The selected server.
    pub selected: Option<NodeId>,
    /// The entries that a line of the algorithm reads or writes.
    pub highlighted_cells: Vec<(NodeId, RangeInclusive<Index>)>,
    /// True if the run starts from given logs.
    pub has_initial_logs: bool,
    /// The controls. The second run of a comparison, a puzzle and a picture have none.
    pub controls: LogControls,
}

/// The parts of the log table that change the run, or ask about it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LogControls {
    /// True if entries can be selected, and the logs edited.
    pub can_select: bool,
    /// The entry that was asked about.
    pub selected_entry: Option<(NodeId, usize)>,
    /// The offer of Write; none in an embed and for an imported log.
    pub next_write: Option<NextWrite>,
}

impl LogControls {
    /// The controls of a table that the user can work with.
    #[must_use]
    pub fn of(player: &Player) -> Self {
        Self {
            can_select: player.code().is_none(),
            selected_entry: player.queried_entry,
            next_write: player.next_write(),
        }
    }
}

impl LogsPanel {
    pub(crate) fn of(
        player: &AnyPlayer,
        shown: &ObservedCluster<'_>,
        table: LogTable,
        pointed_cells: Vec<(NodeId, RangeInclusive<Index>)>,
        controls: LogControls,
    ) -> Self {
        let language = player.language;
        let fault = shown.world.and_then(|world| world.program_faults().first());
        let exception = fault.map(|fault| {
            text!(
                language,
                "user-server-stopped",
                server = fault.server,
                handler = fault.value.handler
            )
        });

        let narrator = Narrator::of(&player.playback, language);
        Self {
            table,
            names: ServerNames::of(player),
            unknown_values: player.playback.unknown_values(),
            badges: PropertyBadges::of(shown, player.imported_trace(), &narrator),
            exception,
            selected: player.selected.server(),
            highlighted_cells: pointed_cells,
            has_initial_logs: shown.world.is_some_and(|world| !world.settings().start.is_empty()),
            controls,
        }
    }
}
