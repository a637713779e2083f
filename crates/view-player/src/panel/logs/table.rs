//! The columns of the log table: equal slots for the entries, and the side columns that its width allows.

use super::conflicts::{can_overwrite, first_conflict, reference, term_at};
use super::overwritten::Deletion;
use super::rows::{self, LogRow};
use crate::geometry::code_width;
use crate::geometry::logs::{Landmarks, LogColumn, MIN_SLOTS, zoomed};
use crate::panel::pins::variable_name;
use crate::state::player::AnyPlayer;
use playback::messages::is_named_by_number;
use playback::{ObservedCluster, ObservedServer, messages};
use raft::{Body, Index, NodeId, Term};
use scenario::{Pin, Variable};
use sim::lanes::Copies;
use sim::{BranchId, RoleKind};

/// The distance between two cells.
pub const GAP: f64 = 3.0;
/// The font size of a command.
pub const COMMAND_SIZE: f64 = 12.0;
/// The part of a column's width that is not for its command: the gap, the borders and the padding.
pub const COMMAND_PADDING: f64 = 8.0;

/// The widths of columns, each with its gap.
const NAME: f64 = 45.0;
const LONG_NAME: f64 = 54.0;
const IMPORTED_NAME: f64 = 135.0;
const NUMBER: f64 = 50.0;
const MIN_PINNED: f64 = 60.0;
const PINNED_STORE: f64 = 108.0;
const MIN_SLOT: f64 = 50.0;
const MAX_SLOT: f64 = 96.0;
const TERM_CELL: f64 = 19.0;
/// The width of a digit of a term or an index.
const DIGIT: f64 = 7.7;
/// The width of the table until the page has measured it.
const DEFAULT_WIDTH: u32 = 600;
/// The widths of the table from which it has `commitIndex`, and the store. A laptop has both.
const COMMIT_FROM: f64 = 420.0;
const STORE_FROM: f64 = 470.0;
/// The store's share of the width.
const STORE_SHARE: f64 = 0.18;
const MAX_SLOTS: usize = 64;

/// A column right of the entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SideColumn {
    /// `commitIndex`.
    Commit,
    /// The state machine.
    Store,
    /// The pinned variable at this position. Such columns replace the others.
    Pinned(usize, Variable),
}

impl SideColumn {
    /// True if it shows the state machine, whose text can be shortened.
    #[must_use]
    pub const fn is_store(self) -> bool {
        matches!(self, Self::Store | Self::Pinned(_, Variable::Store))
    }
}

/// The widths in the log table, in pixels. They add up to that of the table.
#[derive(Clone, Debug, PartialEq)]
pub struct TableWidths {
    /// The width of the servers' names.
    pub name: f64,
    /// The width of each column of entries.
    pub slot: f64,
    /// The number of those.
    pub slots: usize,
    /// The columns right of those, with their widths.
    pub side: Vec<(SideColumn, f64)>,
    /// True if the logs have no commands, so that narrow cells show only their terms.
    pub is_compact: bool,
    /// True if the table has no room for `commitIndex`.
    pub is_narrow: bool,
}

/// The log table at one moment.
#[derive(Clone, Debug, PartialEq)]
pub struct LogTable {
    /// The widths.
    pub widths: TableWidths,
    /// The indexes of each slot.
    pub columns: Vec<LogColumn>,
    /// The rows, with a cell for each slot.
    pub rows: Vec<LogRow>,
    /// The last index that any server has.
    pub last: Index,
    /// True if the user has opened a stack.
    pub is_opened: bool,
    pub(crate) stacks: Vec<Stack>,
    /// The leader whose exchanges the lanes show: the selected one, or else the newest.
    pub(crate) leader: Option<NodeId>,
    pub(crate) deletions: Vec<Deletion>,
}

/// The entries that one server has in a folded column.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Stack {
    pub(crate) server: NodeId,
    pub(crate) held: LogColumn,
    /// The term of the first of them.
    pub(crate) first_term: Option<Term>,
}

impl LogTable {
    /// The table on the page. Its columns stay in place while the run plays or steps.
    pub fn of(player: &AnyPlayer) -> Self {
        let shown = player.playback.observed();
        Self::new(player, &shown, TableWidths::on_page(player, &shown), kept_columns(player))
    }

    /// The columns of the table on the page, with their branch; none while the user has opened a stack.
    pub(crate) fn columns_to_keep(player: &AnyPlayer) -> Option<(BranchId, Vec<LogColumn>)> {
        let shown = player.playback.observed();
        let slots = TableWidths::on_page(player, &shown).slots;
        let TableOverview { landmarks, .. } = TableOverview::of(player, &shown);
        if opened_stack(player, &landmarks, slots).is_some() {
            return None;
        }
        Some((player.playback.branch(), landmarks.columns(kept_columns(player), slots)))
    }

    /// The table in a picture of this width.
    #[must_use]
    pub fn of_picture(player: &AnyPlayer, width: f64) -> Self {
        let shown = player.playback.observed();
        let widths = TableWidths::new(player, &shown, width);
        Self::new(player, &shown, widths, &[])
    }

    /// The table at another moment of an animation, with the same widths.
    #[must_use]
    pub fn filled(&self, player: &AnyPlayer) -> Self {
        Self::new(player, &player.playback.observed(), self.widths.clone(), &[])
    }

    fn new(
        player: &AnyPlayer,
        shown: &ObservedCluster<'_>,
        widths: TableWidths,
        previous: &[LogColumn],
    ) -> Self {
        let TableOverview { landmarks, diverged, leader, deletions } =
            TableOverview::of(player, shown);
        let opened = opened_stack(player, &landmarks, widths.slots);
        let columns = match opened {
            Some(stack) => zoomed(stack, landmarks.last, widths.slots),
            None => landmarks.columns(previous, widths.slots),
        };

        let mut rows = rows::in_columns(player, shown, &columns);
        let mut stacks = Vec::new();
        for row in &mut rows {
            let server = row.id;
            let end = shown
                .servers
                .iter()
                .find(|observed| observed.id == server)
                .map_or(0, |it| it.last.0);
            let start = row.snapshot.map_or(1, |last| last.index.0 + 1);
            for (cell, column) in row.cells.iter_mut().zip(&columns) {
                let Some(cell) = cell else { continue };
                cell.conflicts |=
                    diverged.iter().any(|(id, from)| *id == server && column.last >= *from);
                if column.is_stack() {
                    let held =
                        LogColumn { first: column.first.max(start), last: column.last.min(end) };
                    stacks.push(Stack {
                        server,
                        held,
                        first_term: term_at(player, server, held.first),
                    });
                }
            }
        }

        Self {
            widths,
            columns,
            rows,
            last: last_index(shown),
            is_opened: opened.is_some(),
            stacks,
            leader,
            deletions,
        }
    }

    /// The position of the column with an index.
    pub(crate) fn column_of(&self, index: Index) -> Option<usize> {
        self.columns.iter().position(|column| column.contains(index.0))
    }

    /// The number of columns for pinned variables.
    #[must_use]
    pub fn pinned_count(&self) -> usize {
        self.widths
            .side
            .iter()
            .filter(|(column, _)| matches!(column, SideColumn::Pinned(..)))
            .count()
    }
}

/// The columns that the shown run had before the last message. Each run of a comparison has its own.
fn kept_columns(player: &AnyPlayer) -> &[LogColumn] {
    let branch = player.playback.branch();
    let kept = player.log_columns.iter().find(|(other, _)| *other == branch);
    kept.map_or(&[], |(_, columns)| columns)
}

/// The stack that the user has opened, while the logs are so long that they have stacks.
fn opened_stack(player: &AnyPlayer, landmarks: &Landmarks, slots: usize) -> Option<LogColumn> {
    if landmarks.last > slots as u64 { player.layout.opened_stack } else { None }
}

/// The facts about the logs from which the columns are chosen.
struct TableOverview {
    landmarks: Landmarks,
    /// The servers whose logs the leader would truncate, each with its first conflict.
    diverged: Vec<(NodeId, u64)>,
    leader: Option<NodeId>,
    deletions: Vec<Deletion>,
}

impl TableOverview {
    fn of(player: &AnyPlayer, shown: &ObservedCluster<'_>) -> Self {
        let leaders = shown.servers.iter().filter(|server| server.role == RoleKind::Leader);
        let leader = leaders.max_by_key(|it| (player.selected.server() == Some(it.id), it.term));
        let deletions: Vec<_> =
            shown.servers.iter().filter_map(|it| Deletion::of(player, it)).collect();

        let (mut landmarks, diverged) = landmarks(player, shown);
        landmarks.uncommitted = leader.map(|leader| counted_index(shown, leader).0);
        landmarks.deleted = deletions.iter().map(|deletion| deletion.indexes).collect();
        Self { landmarks, diverged, leader: leader.map(|leader| leader.id), deletions }
    }
}

/// The notable indexes, and the servers whose logs the leader would truncate, each with its first conflict.
fn landmarks(player: &AnyPlayer, shown: &ObservedCluster<'_>) -> (Landmarks, Vec<(NodeId, u64)>) {
    let mut landmarks = Landmarks::default();
    let mut diverged = Vec::new();
    let Some(reference) = reference(player, shown) else { return (landmarks, diverged) };

    let selected = player.queried_entry.map(|(_, index)| index as u64);
    let notable = checked_index(player, shown).or(messages::index(&player.playback));
    landmarks.focus = selected.or(notable.map(|index| index.0));

    // Paxos replaces single entries, and an imported log may be one of Paxos.
    let has_leader = reference.role == RoleKind::Leader;
    let truncates = has_leader && shown.world.is_some_and(|world| !world.settings().raft.paxos);
    for server in &shown.servers {
        landmarks.last = landmarks.last.max(server.last.0);
        landmarks.borders.push(server.last.0);
        if let Some(first) = first_conflict(player, server, reference) {
            landmarks.conflicts.push(LogColumn { first, last: server.last.0 });
            let last_term = term_at(player, server.id, server.last.0).unwrap_or_default();
            if truncates && can_overwrite(reference.term, last_term) {
                diverged.push((server.id, first));
            }
        }
    }

    for server in shown.world.iter().flat_map(|world| world.servers()) {
        let compacted = server.node().log().compacted().index;
        if compacted > Index::ZERO {
            landmarks.borders.push(compacted.0 + 1);
        }
    }
    (landmarks, diverged)
}

fn last_index(shown: &ObservedCluster<'_>) -> Index {
    shown.servers.iter().map(|server| server.last).max().unwrap_or_default()
}

/// The index that a leader commits next.
fn counted_index(shown: &ObservedCluster<'_>, leader: &ObservedServer) -> Index {
    let copies = shown.world.and_then(|world| Copies::of(world.server(leader.id)?.node()));
    copies.map_or(leader.commit.next(), |copies| copies.index)
}

/// The `prevLogIndex` of the selected message.
fn checked_index(player: &AnyPlayer, shown: &ObservedCluster<'_>) -> Option<Index> {
    let id = player.selected.message()?;
    let flight = shown.world?.message(id)?;
    let Body::AppendEntriesRequest { previous, .. } = flight.message.body else { return None };
    Some(previous.index)
}

impl TableWidths {
    /// The width of a lane, which continues below the side columns.
    #[must_use]
    pub fn lane(&self) -> f64 {
        let side: f64 = self.side.iter().map(|(_, width)| width).sum();
        self.slot * self.slots as f64 + side - GAP
    }

    fn on_page(player: &AnyPlayer, shown: &ObservedCluster<'_>) -> Self {
        Self::new(player, shown, f64::from(player.layout.log_width.unwrap_or(DEFAULT_WIDTH)))
    }

    /// The widths for the run's longest command. In an imported log, that is the longest among the recent ones.
    fn new(player: &AnyPlayer, shown: &ObservedCluster<'_>, width: f64) -> Self {
        // The names of an imported log take the place of its store.
        let names = player.imported_trace().map_or(&[][..], |trace| trace.servers());
        let has_names = names.iter().any(|(id, name)| !is_named_by_number(*id, name));
        let name = if has_names {
            IMPORTED_NAME.min(width / 4.0)
        } else if shown.servers.iter().any(|server| server.id.number() > 9) {
            LONG_NAME
        } else {
            NAME
        };

        let mut side = pinned_columns(player);
        if side.is_empty() && width >= COMMIT_FROM {
            let highest = shown.servers.iter().map(|server| server.commit.0).max();
            let digits = digits_width(highest.unwrap_or_default());
            side.push((SideColumn::Commit, NUMBER.max(digits + 2.0 * GAP)));
            if width >= STORE_FROM && !has_names {
                side.push((SideColumn::Store, (STORE_SHARE * width).round()));
            }
        }
        let taken: f64 = side.iter().map(|(_, width)| width).sum();
        let space = (width - name - taken).max(TERM_CELL * MIN_SLOTS as f64);

        let mut command = code_width(&player.writes.longest_command, COMMAND_SIZE);
        let mut has_given_logs =
            shown.world.is_some_and(|world| !world.settings().start.is_empty());
        if shown.world.is_none() {
            let recent = rows::sample(player, shown);
            let cells = recent.iter().flat_map(|row| &row.cells).flatten();
            has_given_logs = cells.clone().next().is_some();
            command = cells.map(|cell| code_width(&cell.label, COMMAND_SIZE)).fold(0.0, f64::max);
        }

        let last = last_index(shown).0;
        let terms = shown.servers.iter().map(|server| server.term.0);
        let number =
            digits_width(terms.fold(last.saturating_add(MAX_SLOTS as u64), u64::max)) + GAP;
        let term_cell = TERM_CELL.max(number);
        let is_compact = has_given_logs && command == 0.0 && last as f64 * term_cell <= space;

        let slots = if is_compact {
            (space / term_cell).min((last as f64 + 1.0).max(space / MIN_SLOT))
        } else {
            space / (command + COMMAND_PADDING).ceil().clamp(MIN_SLOT, MAX_SLOT).max(number + DIGIT)
        };
        let slots = (slots as usize).clamp(MIN_SLOTS, MAX_SLOTS);
        Self {
            name,
            slot: space / slots as f64,
            slots,
            side,
            is_compact,
            is_narrow: width < COMMIT_FROM,
        }
    }
}

fn pinned_columns(player: &AnyPlayer) -> Vec<(SideColumn, f64)> {
    let mut columns = Vec::new();
    let Some(run) = player.playback.run() else { return columns };
    for pin in run.pins() {
        let Pin::Variable(variable) = pin else { continue };
        let name = variable_name(run.timeline().world(), variable, player.language);
        let min = if variable == Variable::Store { PINNED_STORE } else { MIN_PINNED };
        columns.push((
            SideColumn::Pinned(columns.len(), variable),
            min.max(code_width(&name, COMMAND_SIZE) + 2.0 * GAP),
        ));
    }
    columns
}

fn digits_width(number: u64) -> f64 {
    DIGIT * f64::from(number.max(1).ilog10() + 1)
}
