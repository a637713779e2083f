//! The state with which a cluster starts: a table as an exam prints it.
//!
//! Invariant: equal tables have equal values, because every change numbers the texts anew.

use crate::machine::command::Command;
use alloc::string::String;
use alloc::vec::Vec;
use raft::{Entry, Index, NodeId, NodeSet, Payload, Persistent, Term};

const SERVERS: usize = 9;
const ENTRIES: usize = 32;
const TEXTS: usize = 32;
const TEXT_BYTES: usize = 16;

/// The initial logs, by the terms of their entries. By default all are empty.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct InitialLogs {
    /// Each log ends at its first 0.
    logs: [[u8; ENTRIES]; SERVERS],
    terms: [Option<u8>; SERVERS],
    details: Details,
}

/// Everything in a table but its terms. Texts have fixed places, because `Settings` is `Copy`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Details {
    leader: Option<NodeId>,
    down: NodeSet,
    unknown: NodeSet,
    commit_indexes: [u8; SERVERS],
    next_indexes: [Option<u8>; SERVERS],
    /// Positions in `texts`, counted from 1; 0 for none.
    labels: [u8; SERVERS],
    commands: [[u8; ENTRIES]; SERVERS],
    /// Each text ends at its first 0.
    texts: [[u8; TEXT_BYTES]; TEXTS],
}

/// The initial state of one server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InitialRow {
    /// The server's name in the source of the table, such as `(a)`; empty for none.
    pub label: String,
    /// The term and the command of each entry. An empty command is not stated.
    pub entries: Vec<(u8, String)>,
    /// `currentTerm`, if it is stated.
    pub term: Option<u8>,
    /// `commitIndex`.
    pub commit_index: u8,
    /// The leader's `nextIndex` for this server, if it is stated.
    pub next_index: Option<u8>,
    /// True if it leads its term.
    pub is_leader: bool,
    /// True if it starts down, and no answer or search restarts it.
    pub is_down: bool,
    /// True if its log is not known. It runs with an empty one.
    pub is_unknown: bool,
}

impl InitialRow {
    /// The maximum length of a command or a label.
    pub const MAX_TEXT_BYTES: usize = TEXT_BYTES;
    /// The maximum number of different commands and labels in a table.
    pub const MAX_TEXTS: usize = TEXTS;

    /// A row with entries of these terms.
    #[must_use]
    pub fn of(terms: &[u8]) -> Self {
        Self { entries: terms.iter().map(|it| (*it, String::new())).collect(), ..Self::default() }
    }

    /// True if a text can be an entry's command: one short word that a scenario's list can hold.
    #[must_use]
    pub fn is_command(text: &str) -> bool {
        text.len() <= TEXT_BYTES && Command::is_valid_text(text) && !text.contains([',', '|'])
    }

    /// True if a text can be a label.
    #[must_use]
    pub fn is_label(text: &str) -> bool {
        text.len() <= TEXT_BYTES && text.trim() == text && !text.contains(char::is_control)
    }

    fn is_valid(&self) -> bool {
        let is_entry = |(term, command): &(u8, String)| {
            0 < *term && (command.is_empty() || Self::is_command(command))
        };
        self.entries.len() <= ENTRIES
            && self.entries.iter().all(is_entry)
            && Self::is_label(&self.label)
            && usize::from(self.commit_index) <= self.entries.len()
            && !(self.is_unknown && (self.is_leader || !self.entries.is_empty()))
    }
}

const fn row(id: NodeId) -> usize {
    id.number() as usize - 1
}

impl Details {
    fn text(&self, number: u8) -> &str {
        let bytes = self.texts.get(usize::from(number).wrapping_sub(1)).map_or(&[][..], |it| it);
        str::from_utf8(bytes.split(|it| *it == 0).next().unwrap_or_default()).unwrap_or_default()
    }

    /// The number of a text, which is added if it is new; none if there is no room.
    fn add_text(&mut self, text: &str) -> Option<u8> {
        let number = (0..=TEXTS as u8)
            .find(|it| self.text(*it) == text || 0 < *it && self.text(*it).is_empty())?;
        if let Some(place) = self.texts.get_mut(usize::from(number).wrapping_sub(1)) {
            place.get_mut(..text.len())?.copy_from_slice(text.as_bytes());
        }
        Some(number)
    }
}

impl InitialLogs {
    /// The number of servers that can have an initial log or term.
    pub const MAX_SERVERS: usize = SERVERS;
    /// The most entries of a log.
    pub const MAX_ENTRIES: usize = ENTRIES;

    /// True if no server has an initial state.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// The terms of a server's entries.
    #[must_use]
    pub fn log(&self, id: NodeId) -> &[u8] {
        let log = self.logs.get(row(id)).map_or(&[][..], |it| it);
        log.split(|term| *term == 0).next().unwrap_or_default()
    }

    /// Sets a log. True if it is within the limits and has no term 0; otherwise nothing changes.
    pub fn set_log(&mut self, id: NodeId, terms: &[u8]) -> bool {
        let mut rows = self.rows(SERVERS as u8);
        let Some(row) = rows.get_mut(row(id)) else { return false };
        row.entries = InitialRow::of(terms).entries;
        row.commit_index = 0;
        row.is_unknown = false;
        Self::from_rows(&rows).map(|it| *self = it).is_some()
    }

    /// The `currentTerm` that was given for a server.
    #[must_use]
    pub(crate) fn term(&self, id: NodeId) -> Option<u8> {
        *self.terms.get(row(id))?
    }

    /// Sets a server's `currentTerm`; none for the default. True if the server is within the limit.
    pub fn set_term(&mut self, id: NodeId, term: Option<u8>) -> bool {
        self.terms.get_mut(row(id)).map(|it| *it = term).is_some()
    }

    /// The `currentTerm` of a server in a cluster of these: the given one, or the highest term of any entry and
    /// of the leader. A leader that lacks an entry of the highest term cannot have led it, so its default is the next.
    #[must_use]
    pub fn current_term(&self, id: NodeId, servers: NodeSet) -> u8 {
        let highest = servers.iter().flat_map(|id| self.log(id)).copied().max().unwrap_or(0);
        let end = |id| self.log(id).iter().rposition(|it| *it == highest);
        let of_leader = |leader| {
            let has_all = end(leader).is_some() && servers.iter().all(|it| end(it) <= end(leader));
            self.term(leader).unwrap_or(highest.saturating_add(u8::from(!has_all)))
        };
        let leader = self.details.leader.filter(|it| servers.contains(*it));
        self.term(id).unwrap_or_else(|| leader.map_or(0, of_leader).max(highest))
    }

    /// The table with these rows from S1 on; none if they exceed a limit, or have two leaders.
    #[must_use]
    pub fn from_rows(rows: &[InitialRow]) -> Option<Self> {
        let mut table = Self::default();
        let details = &mut table.details;
        for (place, it) in rows.iter().enumerate() {
            if SERVERS <= place || !it.is_valid() {
                return None;
            }
            let id = NodeId::new(place as u8 + 1)?;
            details.labels[place] = details.add_text(&it.label)?;
            for (position, (term, command)) in it.entries.iter().enumerate() {
                table.logs[place][position] = *term;
                details.commands[place][position] = details.add_text(command)?;
            }
            table.terms[place] = it.term;
            details.commit_indexes[place] = it.commit_index;
            details.next_indexes[place] = it.next_index;
            if it.is_leader && details.leader.replace(id).is_some() {
                return None;
            }
            if it.is_down {
                details.down.insert(id);
            }
            if it.is_unknown {
                details.unknown.insert(id);
            }
        }
        Some(table)
    }

    /// The rows of the first servers.
    #[must_use]
    pub fn rows(&self, servers: u8) -> Vec<InitialRow> {
        let details = &self.details;
        let of = |id: NodeId| InitialRow {
            label: details.text(details.labels[row(id)]).into(),
            entries: self
                .log(id)
                .iter()
                .zip(1..)
                .map(|(term, index)| (*term, self.text(id, index).into()))
                .collect(),
            term: self.term(id),
            commit_index: details.commit_indexes[row(id)],
            next_index: details.next_indexes[row(id)],
            is_leader: details.leader == Some(id),
            is_down: details.down.contains(id),
            is_unknown: details.unknown.contains(id),
        };
        NodeSet::first(servers.min(SERVERS as u8)).iter().map(of).collect()
    }

    /// True if some server starts with this entry, and knows that it is committed.
    pub(crate) fn is_committed(&self, index: Index, term: Term) -> bool {
        let Some(position) = (index.0 as usize).checked_sub(1) else { return false };
        self.logs.iter().zip(self.details.commit_indexes).any(|(log, commit_index)| {
            index.0 <= u64::from(commit_index)
                && log.get(position).is_some_and(|own| term.0 == u64::from(*own))
        })
    }

    /// True if the table states more than terms.
    #[must_use]
    pub fn has_details(&self) -> bool {
        self.details != Details::default()
    }

    /// The servers whose logs are not known.
    #[must_use]
    pub const fn unknown(&self) -> NodeSet {
        self.details.unknown
    }

    pub(crate) const fn down(&self) -> NodeSet {
        self.details.down
    }

    pub(crate) const fn leader(&self) -> Option<NodeId> {
        self.details.leader
    }

    /// The command that a server's row states at an index.
    fn text(&self, id: NodeId, index: usize) -> &str {
        let number = self.details.commands.get(row(id)).and_then(|it| it.get(index - 1));
        self.details.text(number.copied().unwrap_or(0))
    }

    /// The meaning of that text, if there is one.
    pub(crate) fn command(&self, id: NodeId, index: usize) -> Option<Command> {
        let text = Some(self.text(id, index)).filter(|it| !it.is_empty())?;
        let pair = ["←", "<-", ":=", "="].iter().find_map(|it| text.split_once(it));
        Some(match pair.filter(|(key, value)| !key.is_empty() && !value.is_empty()) {
            Some((key, value)) => Command::Put { key: key.into(), value: value.into() },
            None => Command::Push { line: text.into() },
        })
    }

    /// The payload of an entry. A command that one row states holds for the same entry in the others.
    fn payload(&self, id: NodeId, index: usize, servers: NodeSet) -> Payload {
        let term = |id| self.log(id).get(index - 1);
        let mut same = [id].into_iter().chain(servers.iter()).filter(|it| term(*it) == term(id));
        same.find_map(|it| self.command(it, index))
            .map_or(Payload::Noop, |it| Payload::Command(it.encode()))
    }

    /// The disk of a server in a cluster of these.
    pub(crate) fn disk(&self, id: NodeId, servers: NodeSet) -> Persistent {
        let term = self.current_term(id, servers);
        let mut disk = Persistent { current_term: Term(term.into()), ..Persistent::default() };
        for (term, index) in self.log(id).iter().zip(1..) {
            disk.log.append(Entry {
                term: Term((*term).into()),
                payload: self.payload(id, index, servers),
            });
        }
        // A term with entries has had its leader. A free vote could elect a second one.
        let entries = |id: &NodeId| self.log(*id).iter().rposition(|it| *it == term);
        let leader = self.details.leader.filter(|it| self.current_term(*it, servers) == term);
        disk.voted_for = leader
            .or_else(|| servers.iter().filter(|id| entries(id).is_some()).max_by_key(entries));
        disk
    }
}
