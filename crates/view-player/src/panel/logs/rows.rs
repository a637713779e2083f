//! The rows of the log table.

use super::conflicts::can_overwrite;
use crate::geometry::logs::LogColumn;
use crate::state::player::AnyPlayer;
use crate::text::words::Language;
use playback::messages::{ViolationMark, command, entry};
use playback::{ObservedCluster, ObservedServer, OpenLog, messages};
use raft::{Entry, Index, Log, LogPosition, Node, NodeId, Payload, Progress, Role, Term};
use scenario::text;
use sim::{RoleKind, Server, World};

/// One server's log.
#[derive(Clone, Debug, PartialEq)]
pub struct LogRow {
    /// The server.
    pub id: NodeId,
    /// The role, shown as a sign before the name.
    pub role: RoleKind,
    /// The term, which decides the sign's colour.
    pub term: Term,
    /// Up to where a snapshot took the place of the log, and the term of the last entry in it.
    pub snapshot: Option<LogPosition>,
    /// The entries in the columns shown; none where there is none, or none any more.
    pub cells: Vec<Option<Cell>>,
    /// The next index that the newest leader would send to this server; none for that leader
    /// itself.
    pub next_index: Option<Index>,
    /// The index up to which that leader knows its log to be replicated here.
    pub match_index: Option<Index>,
    /// The state in memory, which is lost when the server goes down.
    pub volatile: Option<VolatileState>,
    /// The index at which a property was violated, with the last step that concerns it.
    pub violation_mark: Option<(Index, ViolationMark)>,
}

/// A server's state in memory.
#[derive(Clone, Debug, PartialEq)]
pub struct VolatileState {
    /// `commitIndex`.
    pub commit: Index,
    /// `lastApplied`.
    pub applied: Index,
    /// The store: `x=1 y=5`.
    pub store: String,
}

/// One entry.
#[derive(Clone, Debug, PartialEq)]
pub struct Cell {
    /// The term.
    pub term: Term,
    /// The command: `x=1`, `noop`, `get x`, `del x`.
    pub label: String,
    /// The same where there is room for a few letters: `x?`, `−x`.
    pub brief: String,
    /// True if the entry holds a configuration.
    pub is_configuration: bool,
    /// True if this server knows that the entry is committed, or is down and has what others committed.
    pub is_committed: bool,
    /// True if the entry is on the server's disk.
    pub is_durable: bool,
    /// True if the newest leader has another entry at this index, so that this one will be
    /// overwritten.
    pub conflicts: bool,
    /// True if the entry on disk is corrupt.
    pub(crate) is_corrupt: bool,
}

/// The number of journal lines that are written out, from the newest back.
const MAX_LINES: u64 = 5;
/// The number of keys that are written out.
const MAX_STORED: usize = 6;

/// A few consecutive indexes, from which a `Table` takes its widths before it has columns.
pub(crate) fn sample(player: &AnyPlayer, shown: &ObservedCluster<'_>) -> Vec<LogRow> {
    let count = 7;
    let last = shown.servers.iter().map(|server| server.last.0).max().unwrap_or_default();
    let newest = last.saturating_sub(count as u64 - 2).max(1);

    // The entry that a violation is about is in sight.
    let centred =
        messages::index(&player.playback).map(|index| index.0.saturating_sub(count as u64 / 2));
    let expected = player.layout.opened_stack.map(|stack| stack.first).or(centred);
    let first = expected.map_or(newest, |first| first.clamp(1, newest));

    let columns: Vec<_> = (first..=u64::MAX).take(count).map(LogColumn::single).collect();
    in_columns(player, shown, &columns)
}

/// The logs with one cell for each column. That of a stack is the server's last entry in it.
pub(crate) fn in_columns(
    player: &AnyPlayer,
    shown: &ObservedCluster<'_>,
    columns: &[LogColumn],
) -> Vec<LogRow> {
    let about = messages::index(&player.playback);
    let mut rows: Vec<LogRow> = match (shown.world, player.playback.log()) {
        (Some(world), _) => {
            let leader = world.leader().and_then(|id| world.server(id)).map(Server::node);
            let servers = world.servers().iter();
            servers.map(|server| row(world, server, leader, columns, player.language)).collect()
        }
        (None, Some(log)) => of_log(log, &shown.servers, columns),
        (None, None) => Vec::new(),
    };
    for row in &mut rows {
        let selected = || playback::messages::selected_step(&player.playback, row.id);
        row.violation_mark =
            about.zip(messages::violation_mark(&player.playback, row.id).or_else(selected));
    }
    name_configurations(&mut rows);
    rows
}

/// Gives a configuration the same name on every server. One that joined later does not know the
/// members before it, and so not what it changed.
fn name_configurations(rows: &mut [LogRow]) {
    let known = |cell: &&Cell| cell.is_configuration && cell.label != entry::UNKNOWN_CONFIGURATION;
    for column in 0..rows.first().map_or(0, |row| row.cells.len()) {
        let cells = rows.iter().filter_map(|row| row.cells.get(column)?.as_ref());
        let named: Vec<Cell> = cells.filter(known).cloned().collect();
        let cells = rows.iter_mut().filter_map(|row| row.cells.get_mut(column)?.as_mut());
        for cell in cells.filter(|cell| cell.label == entry::UNKNOWN_CONFIGURATION) {
            if let Some(same) = named.iter().find(|named| named.term == cell.term) {
                cell.label = same.label.clone();
                cell.brief = same.brief.clone();
            }
        }
    }
}

fn row(
    world: &World,
    server: &Server,
    leader: Option<&Node>,
    columns: &[LogColumn],
    language: Language,
) -> LogRow {
    let node = server.node();
    let leads = leader.filter(|leader| leader.id() == node.id()).is_some();
    let progress = leader.and_then(|leader| progress(leader, node));
    let rival = match leader {
        Some(leader)
            if !leads && can_overwrite(leader.current_term(), node.log().last_position().term) =>
        {
            Some(leader.log())
        }
        Some(_) | None => None,
    };
    let is_down = server.role() == RoleKind::Down;
    let cells = columns.iter().map(|column| {
        let index = Index(node.log().last_index().0.clamp(column.first, column.last));
        let entry = node.log().entry(index)?;
        let is_corrupt = server.disk().corrupt() == Some(index);
        let mut cell = cell(node, index, entry, rival);
        if is_initial(world, index, entry) {
            (cell.label, cell.brief) = Default::default();
        }
        // A crash loses what a server knows of commits, and nothing that was saved.
        let is_saved = || is_down && world.is_committed(LogPosition { term: entry.term, index });
        Some(Cell { is_corrupt, is_committed: cell.is_committed || is_saved(), ..cell })
    });
    LogRow {
        id: node.id(),
        role: server.role(),
        term: node.current_term(),
        snapshot: Some(compacted(node)).filter(|last| Index::ZERO < last.index),
        cells: cells.collect(),
        next_index: progress.map(|progress| progress.next_index),
        match_index: progress.map(|progress| progress.match_index),
        volatile: server.running().map(|_| VolatileState {
            commit: node.commit_index(),
            applied: node.last_applied(),
            store: stored(server, language),
        }),
        violation_mark: None,
    }
}

/// True for an entry of the initial logs that has no command. It is no leader's no-op.
pub(crate) fn is_initial(world: &World, index: Index, entry: &Entry) -> bool {
    let start = &world.settings().start;
    let mut terms =
        world.all_servers().iter().filter_map(|id| start.log(id).get(index.0 as usize - 1));
    entry.payload == Payload::Noop && terms.any(|term| u64::from(*term) == entry.term.0)
}

/// The last entry that a server's snapshot replaces. Without the rule `drops-log`, the log may record another term for
/// it than the snapshot has.
pub(crate) fn compacted(node: &Node) -> LogPosition {
    let of_log = node.log().compacted();
    node.snapshot().map(|it| it.last).filter(|it| it.index == of_log.index).unwrap_or(of_log)
}

/// The entries that a log tells of. Those before the first that it names are not known.
fn of_log(log: &OpenLog, servers: &[ObservedServer], columns: &[LogColumn]) -> Vec<LogRow> {
    let state = |id: NodeId| log.trace.state(id, log.record).map(|moment| moment.state);
    let leaders = servers.iter().filter(|server| server.role == RoleKind::Leader);
    let leader = leaders.max_by_key(|server| server.term).and_then(|server| state(server.id));
    // An entry that a crashed server saved is committed if another one knows that.
    let is_saved = |index: Index, place: log_reader::EntryId| {
        let known = servers.iter().filter_map(|it| state(it.id)).filter(|it| index <= it.commit);
        let mut places = known.filter_map(|it| log.trace.entry(it.log, index));
        places.any(|theirs| theirs.id == place)
    };
    let row = |server: &ObservedServer| {
        let is_down = server.role == RoleKind::Down;
        let state = state(server.id)?;
        let last_term = log.trace.entry(state.log, server.last).map_or(Term(0), |it| it.term);
        let is_rival = leader.is_some_and(|leader| can_overwrite(leader.term, last_term));
        let cell = |column: &LogColumn| {
            let index = server.last.0.clamp(column.first, column.last);
            let entry = log.trace.entry(state.log, Index(index)).filter(|it| Term(0) < it.term)?;
            let theirs = leader.and_then(|leader| log.trace.entry(leader.log, Index(index)));
            Some(Cell {
                term: entry.term,
                label: command::full(entry.command),
                brief: command::short(entry.command),
                is_configuration: false,
                is_committed: Index(index) <= state.commit
                    || is_down && is_saved(Index(index), entry.id),
                is_durable: true,
                conflicts: is_rival && theirs.is_some_and(|theirs| theirs.id != entry.id),
                is_corrupt: false,
            })
        };
        Some(LogRow {
            id: server.id,
            role: server.role,
            term: server.term,
            snapshot: None,
            cells: columns.iter().map(cell).collect(),
            next_index: None,
            match_index: None,
            volatile: (server.role != RoleKind::Down).then(|| VolatileState {
                commit: server.commit,
                applied: server.applied,
                store: command::stored(&log.trace, &state),
            }),
            violation_mark: None,
        })
    };
    servers.iter().filter_map(row).collect()
}

pub(crate) fn progress<'a>(leader: &'a Node, node: &Node) -> Option<&'a Progress> {
    match leader.role() {
        Role::Leader(leader) => leader.peers.iter().find(|peer| peer.id == node.id()),
        Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_) => None,
    }
}

fn cell(node: &Node, index: Index, entry: &Entry, rival: Option<&Log>) -> Cell {
    let theirs = rival.and_then(|log| log.term_at(index));

    // Paxos writes the same command again in each leader's term.
    let is_kept = node.config().paxos
        && rival.and_then(|log| log.entry(index)).is_some_and(|it| it.payload == entry.payload);
    Cell {
        term: entry.term,
        label: entry::label(node, index, &entry.payload, entry::short),
        brief: entry::label(node, index, &entry.payload, entry::brief),
        is_configuration: matches!(entry.payload, Payload::Configuration(_)),
        is_committed: index <= node.commit_index(),
        is_durable: index <= node.durable_index(),
        conflicts: theirs.is_some_and(|theirs| theirs != entry.term) && !is_kept,
        is_corrupt: false,
    }
}

/// The contents of the server's state machine: keys, journal and client sessions.
pub(crate) fn stored(server: &Server, language: Language) -> String {
    let Some(running) = server.running() else { return String::new() };
    let store = running.store();
    let journal = running.store().journal();
    let keys = store.iter().take(MAX_STORED).map(|(key, value)| format!("{key}={value}"));
    let more = store.iter().nth(MAX_STORED).map(|_| "…".to_owned());
    let first = Index(journal.last().0.saturating_sub(MAX_LINES - 1).max(1));
    let lines = (first.0..).zip(journal.iter_from(first));
    let lines = together(lines.map(|(place, line)| format!("{place}={line}")), " ");
    let sessions = running.machine().sessions().iter().map(|(session, _)| session.to_string());
    let parts = [
        together(keys.chain(more), " "),
        lines.map(|lines| text!(language, "journal-kept", lines = lines)),
        together(sessions, ", ").map(|all| text!(language, "sessions-kept", sessions = all)),
    ];
    together(parts.into_iter().flatten(), " · ").unwrap_or_default()
}

/// The parts joined into one text; none if there are no parts.
fn together(parts: impl Iterator<Item = String>, between: &str) -> Option<String> {
    let parts: Vec<String> = parts.collect();
    (!parts.is_empty()).then(|| parts.join(between))
}
