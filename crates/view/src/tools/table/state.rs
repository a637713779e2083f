//! The log editor: a table of terms, a cursor, and the keys that change them.

use raft::{NodeId, NodeSet};
use scenario::internal::{Pasted, Rows};
use sim::InitialLogs;

/// A message to the log editor, or a question about an entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edit {
    /// Open the editor with the current logs.
    Open,
    /// Open it with the run's initial logs.
    OpenInitial,
    /// Close the field for pasting, or else the editor or the answer about an entry.
    Close,
    /// A key, by its name in the browser.
    Key(String),
    /// Select an entry; index 0 is the server's `currentTerm`. Outside the editor, ask about it.
    Select(NodeId, usize),
    /// Load a figure of the paper, by its position in [`PRESETS`].
    Preset(usize),
    /// Set the number of servers.
    Servers(u8),
    /// Empty all logs.
    Clear,
    /// Undo the last change.
    Undo,
    /// Change the text in the field for pasting; none closes it.
    Type(Option<String>),
    /// Read this text as a table.
    Paste(String),
    /// Choose one of its readings.
    Choose(usize),
    /// Start a run from the table.
    Run,
    /// Play the run that shows an answer.
    Show(Claim),
}

/// An answer that a run can show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Claim {
    /// The logs can occur.
    Occurs,
    /// The selected server can be elected.
    Elected,
    /// The selected entry can be lost.
    Lost,
}

/// The logs of the paper's figures, with a digit for each entry.
pub const PRESETS: [(&str, &str); 7] = [
    ("6", "11123333 11123 11123333 11 1112333"),
    ("7", "1114455666 111445566 1114 11144556666 111445566677 1114444 11122233333"),
    ("8a", "12 12 1 1 1"),
    ("8b", "12 12 1 1 13"),
    ("8c", "124 12 12 1 13"),
    ("8d", "13 13 13 13 13"),
    ("8e", "124 124 124 1 13"),
];

/// The state of the editor.
#[derive(Clone, Debug)]
pub(crate) struct Editor {
    pub(crate) start: InitialLogs,
    pub(crate) servers: u8,
    /// The server, and the index from 1; 0 is its `currentTerm`.
    pub(crate) cursor: (NodeId, usize),
    /// True if the next digit continues the number at the cursor.
    is_typing: bool,
    pub(crate) undo: Vec<(InitialLogs, u8)>,
    /// True if the table came from the run, so that closing it unchanged loses nothing.
    pub(crate) is_copy: bool,
    /// The text in the field for pasting.
    pub(crate) text: Option<String>,
    /// The readings of a text that needs a confirmation, or the reason why it has none.
    pub(crate) pasted: Option<Pasted>,
}

/// The most changes that can be undone.
const MAX_UNDONE: usize = 500;

impl Editor {
    pub(crate) fn new(start: InitialLogs, servers: u8) -> Option<Self> {
        let servers = servers.clamp(1, InitialLogs::MAX_SERVERS as u8);
        Some(Self {
            start,
            servers,
            cursor: (NodeId::new(1)?, 1),
            is_typing: false,
            undo: Vec::new(),
            is_copy: false,
            text: None,
            pasted: None,
        })
    }

    /// The editor of a visit.
    pub(crate) fn restored(kept: &str) -> Option<Box<Self>> {
        let (link, text) =
            kept.split_once('\n').map_or((kept, None), |(link, it)| (link, Some(it)));
        let settings = scenario::link::decode(link).ok()?.script.settings;
        let editor = Self::new(settings.start, settings.servers)?;
        Some(Box::new(Self { text: text.map(str::to_owned), ..editor }))
    }

    /// The readings from which the user chooses.
    pub(crate) fn readings(&self) -> &[Rows] {
        if let Some(Pasted::Uncertain(all, _)) = &self.pasted { all } else { &[] }
    }

    /// Makes a change that can be undone.
    fn change(&mut self, start: InitialLogs, servers: u8) {
        if (start, servers) != (self.start, self.servers) {
            self.undo.drain(..self.undo.len().saturating_sub(MAX_UNDONE));
            self.undo.push((self.start, self.servers));
        }
        (self.start, self.servers) = (start, servers);
    }

    pub(crate) fn undo(&mut self) {
        (self.start, self.servers) = self.undo.pop().unwrap_or((self.start, self.servers));
        self.select(self.cursor.0, self.cursor.1);
    }

    /// Moves the cursor, at most to the first free cell of a row.
    pub(crate) fn select(&mut self, id: NodeId, index: usize) {
        let id = NodeId::new(id.number().min(self.servers)).unwrap_or(id);
        self.cursor = (id, index.min(self.start.log(id).len() + 1).min(InitialLogs::MAX_ENTRIES));
        self.is_typing = false;
    }

    /// Replaces the table.
    pub(crate) fn load(&mut self, rows: &[(Vec<u8>, Option<u8>)]) {
        let (mut start, servers) = (InitialLogs::default(), rows.len() as u8);
        for (id, (log, term)) in NodeSet::first(servers).iter().zip(rows) {
            start.set_log(id, log);
            start.set_term(id, *term);
        }
        self.change(start, servers);
        (self.text, self.pasted) = (None, None);
        self.select(self.cursor.0, 1);
    }

    pub(crate) fn set_servers(&mut self, servers: u8) {
        let (mut start, servers) = (self.start, servers.clamp(1, InitialLogs::MAX_SERVERS as u8));
        for id in NodeSet::first(self.servers).without(NodeSet::first(servers)).iter() {
            start.set_log(id, &[]);
            start.set_term(id, None);
        }
        self.change(start, servers);
        self.select(self.cursor.0, self.cursor.1);
    }

    pub(crate) fn press(&mut self, key: &str) {
        let (id, index) = self.cursor;
        let row = |by: i8| NodeId::new(id.number().saturating_add_signed(by)).unwrap_or(id);
        match (key, key.parse::<u8>()) {
            (_, Ok(digit @ 0..=9)) => self.type_digit(digit),
            (" " | "," | "ArrowRight", _) => self.select(id, index + 1),
            ("ArrowLeft", _) => self.select(id, index.saturating_sub(1)),
            ("ArrowUp", _) => self.select(row(-1), index),
            ("ArrowDown", _) => self.select(row(1), index),
            ("Enter", _) => self.select(row(1), 1),
            ("Home", _) => self.select(id, 1),
            ("End", _) => self.select(id, usize::MAX),
            ("Backspace" | "Delete", _) => self.delete(key == "Backspace"),
            _ => {}
        }
    }

    fn type_digit(&mut self, digit: u8) {
        let ((id, index), mut start) = (self.cursor, self.start);
        let mut log = start.log(id).to_vec();
        let old = if index == 0 { start.term(id) } else { log.get(index - 1).copied() };
        let longer =
            old.filter(|_| self.is_typing).and_then(|it| it.checked_mul(10)?.checked_add(digit));
        let term = longer.unwrap_or(digit);
        if index == 0 {
            start.set_term(id, Some(term));
        } else {
            log.splice(index - 1..index.min(log.len()), [term]);
            if !start.set_log(id, &log) {
                return;
            }
        }
        self.change(start, self.servers);
        self.is_typing = true;
    }

    /// Deletes the entry at the cursor; with Backspace in a free cell, the one before.
    fn delete(&mut self, goes_back: bool) {
        let ((id, index), mut start) = (self.cursor, self.start);
        let mut log = start.log(id).to_vec();
        let place = if goes_back { index.min(log.len()) } else { index };
        if index == 0 {
            start.set_term(id, None);
        } else if (1..=log.len()).contains(&place) {
            log.remove(place - 1);
            start.set_log(id, &log);
        }
        self.change(start, self.servers);
        self.select(id, index);
    }
}
