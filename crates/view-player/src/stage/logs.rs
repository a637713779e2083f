//! The logs below the servers.

use crate::geometry::code_width;
use crate::state::stage_size::StageSize;
use playback::messages::entry::{UNKNOWN_CONFIGURATION, label, short};
use playback::{Playback, founder};
use raft::{Entry, Index, LogPosition, Node, Payload, Term};
use sim::{Command, EntryContent, World};

/// An entry, or a snapshot.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EntryView {
    /// `x = 1`; empty for a snapshot, and for an initial entry of which only the term is given.
    pub text: String,
    /// The client's command, if it has one.
    pub command: Option<Command>,
    /// The index; 0 for a snapshot.
    pub index: Index,
    /// The term.
    pub term: Term,
    /// The number of rows that a snapshot covers; 0 for an entry.
    pub covers: usize,
    /// True if it is committed, whoever knows that.
    pub is_safe: bool,
    /// True if the disk does not have it yet.
    pub is_writing: bool,
    /// True if the server's leader has another entry in its place.
    pub conflicts: bool,
    /// True if the text speaks of it.
    pub is_highlighted: bool,
}

impl EntryView {
    /// The width of the text in em.
    pub(super) fn text_width(&self) -> f64 {
        code_width(&self.text, 1.0)
    }
}

/// The index in the first row.
pub(super) fn first_index(world: &World, plan: StageSize) -> Index {
    let longest = world.servers().iter().map(|it| it.node().log().last_index().0).max();
    Index(longest.unwrap_or_default().saturating_sub(plan.rows as u64) + 1)
}

/// True if the rows are the last ones of a longer log.
pub(super) fn is_shortened(world: &World, plan: StageSize, first: Option<Index>) -> bool {
    if let Some(first) = first {
        return first > Index(1) && first >= first_index(world, plan);
    }
    world.servers().iter().any(|server| newest_commands(server.node()).nth(plan.rows).is_some())
}

/// The commands of clients in a log, the newest first.
fn newest_commands(node: &Node) -> impl Iterator<Item = (Index, &Entry)> {
    let log = node.log();
    let first = crate::panel::logs::rows::compacted(node).index.next();
    let indexes = (first.0..=log.last_index().0).rev().map(Index);
    let entries = indexes.filter_map(|index| Some((index, log.entry(index)?)));
    entries.filter(|(_, entry)| matches!(entry.payload, Payload::Command(_)))
}

/// The part of a log that is shown: its entries from index `first` on, or without indexes its last commands.
pub(super) fn shown(
    world: &World,
    node: &Node,
    plan: StageSize,
    first: Option<Index>,
) -> Vec<EntryView> {
    let cluster_of = |id| world.server(id).map(|server| founder(world, server));
    let leader = world.leader().and_then(|id| world.server(id)).map(sim::Server::node);
    let leader = leader.filter(|leader| {
        leader.current_term() == node.current_term()
            && cluster_of(leader.id()) == cluster_of(node.id())
    });
    let cell = |(index, entry): (Index, &Entry)| EntryView {
        text: text(world, node, (index, entry), command_style(plan)),
        command: command(&entry.payload),
        index,
        term: entry.term,
        is_safe: world.is_committed(LogPosition { term: entry.term, index }),
        is_writing: world.settings().user_servers.is_none() && node.durable_index() < index,
        conflicts: leader.is_some_and(|leader| conflicts(world, leader, index, entry)),
        ..EntryView::default()
    };

    let log = node.log();
    let compacted = crate::panel::logs::rows::compacted(node);
    let snapshot =
        EntryView { term: compacted.term, covers: 1, is_safe: true, ..EntryView::default() };
    if let Some(first) = first {
        let covers = (compacted.index.next().0.saturating_sub(first.0) as usize).min(plan.rows);
        let snapshot = EntryView { covers, ..snapshot };
        let entries =
            log.iter_from(first.max(compacted.index.next())).take(plan.rows - covers).map(cell);
        return (0 < covers).then_some(snapshot).into_iter().chain(entries).collect();
    }

    let mut last: Vec<EntryView> = newest_commands(node).take(plan.rows).map(cell).collect();
    if compacted.index > Index::ZERO && last.len() < plan.rows {
        last.push(snapshot);
    }
    last.reverse();
    last
}

fn command(payload: &Payload) -> Option<Command> {
    let Payload::Command(bytes) = payload else { return None };
    EntryContent::decode(bytes)?.command().cloned()
}

/// True if this leader will replace an entry. In Paxos mode, it keeps the same command under its own term.
fn conflicts(world: &World, leader: &Node, index: Index, entry: &Entry) -> bool {
    let has_other_term = leader.log().term_at(index).is_some_and(|term| term != entry.term);
    let has_same_payload =
        leader.log().entry(index).is_some_and(|own| own.payload == entry.payload);
    has_other_term && !(world.settings().raft.paxos && has_same_payload)
}

/// The text of an entry. A server that joined later does not know the first members, and another does.
fn text(
    world: &World,
    node: &Node,
    (index, entry): (Index, &Entry),
    describe: fn(&Command) -> String,
) -> String {
    let is_initial_in = |id| {
        let term = world.settings().start.log(id).get(index.0 as usize - 1);
        term.is_some_and(|term| Term((*term).into()) == entry.term)
    };
    if matches!(entry.payload, Payload::Noop) && world.all_servers().iter().any(is_initial_in) {
        return String::new();
    }
    let others = world
        .servers()
        .iter()
        .map(sim::Server::node)
        .filter(|it| it.log().contains(index, entry.term));
    let mut texts =
        [node].into_iter().chain(others).map(|it| label(it, index, &entry.payload, describe));
    texts
        .find(|text| text != UNKNOWN_CONFIGURATION)
        .unwrap_or_else(|| UNKNOWN_CONFIGURATION.to_owned())
}

/// The function that writes a command. Narrow columns have no room for spaces.
pub(super) fn command_style(plan: StageSize) -> fn(&Command) -> String {
    if plan.columns < 7 { spaced } else { short }
}

/// `x = 1`.
fn spaced(command: &Command) -> String {
    // The quotes tell an append from an addition.
    if let Command::Append { key, value } = command {
        return format!("{key}+=\"{value}\"");
    }
    let Command::Put { key, value } = command else { return short(command) };
    format!("{key} = {value}")
}

/// The last value that was saved under a key.
#[must_use]
pub fn saved(playback: &Playback, key: &str) -> Option<String> {
    let world = playback.timeline().world();
    let last = |server: &sim::Server| {
        let entries = server.node().log().iter_from(Index(1));
        let mut found = None;
        for (index, entry) in entries {
            if let Some(value) = value(entry, key)
                && world.is_committed(LogPosition { term: entry.term, index })
            {
                found = Some((index, value));
            }
        }
        found
    };
    let newest = world.servers().iter().filter_map(last).max_by_key(|(index, _)| *index);
    newest.map(|(_, value)| value)
}

/// True if this server has this value as the last one of a key in its log, saved or not.
#[must_use]
pub fn has(node: &Node, key: &str, expected: &str) -> bool {
    let values = node.log().iter_from(Index(1)).filter_map(|(_, entry)| value(entry, key));
    values.last().as_deref() == Some(expected)
}

fn value(entry: &Entry, of: &str) -> Option<String> {
    let Payload::Command(bytes) = &entry.payload else { return None };
    match EntryContent::decode(bytes)? {
        EntryContent::Command(Command::Put { key, value }) if key == of => Some(value),
        EntryContent::Command(_) | EntryContent::InSession(..) | EntryContent::Session(_) => None,
    }
}
