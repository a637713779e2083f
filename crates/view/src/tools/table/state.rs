//! The log editor: a table of terms, a cursor, and the keys that change them.

use crate::tools::find::question::model::Answers;
use core::num::NonZeroU8;
use playback::{Playback, Visit};
use raft::{NodeId, NodeSet};
use scenario::{Language, Pasted, Scenario, TableReading, link};
use sim::{InitialLogs, InitialRow, Script, Settings, Time};
use view_player::{MsgClass, OPENS, RUN};

/// A message to the log editor, or a question about an entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TableMsg {
    /// Open the editor with the current logs.
    Open,
    /// Open it with the run's initial logs.
    OpenInitial,
    /// Open it with the current logs, and return to this note when it closes.
    OpenFromNote(Option<usize>),
    /// Close the field for pasting, or else the editor.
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
    /// Change the selected server.
    Row(RowEdit),
    /// Change the note that the link carries.
    Note(String),
    /// Change the text in the field for pasting; none closes it.
    Type(Option<String>),
    /// Read this text as a table.
    Paste(String),
    /// Choose one of its readings.
    Choose(usize),
    /// Start a run from the table.
    Run,
    /// Start it, and search for a run that loses the selected entry.
    Search,
    /// Play the run that shows an answer.
    Show(Claim),
}

impl TableMsg {
    pub(crate) const fn class(&self) -> MsgClass {
        match self {
            Self::Open
            | Self::OpenInitial
            | Self::OpenFromNote(_)
            | Self::Close
            | Self::Key(..)
            | Self::Select(..)
            | Self::Preset(..)
            | Self::Servers(..)
            | Self::Clear
            | Self::Type(..)
            | Self::Paste(..)
            | Self::Choose(..)
            | Self::Row(_)
            | Self::Note(_) => RUN,
            Self::Run | Self::Search | Self::Show(_) => OPENS,
        }
    }
}

/// A change of a server's row, other than its terms.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RowEdit {
    /// Make it the only leader, or none.
    Leader(bool),
    /// Keep it down, or let it run.
    Down(bool),
    /// Mark its log as unknown, or bring the log back.
    Unknown(bool),
    /// Set `commitIndex`, as it was typed.
    CommitIndex(String),
    /// Set the leader's `nextIndex` for it, as it was typed; empty for the default.
    NextIndex(String),
    /// Set its name in the source.
    Label(String),
    /// Set the command of the selected entry.
    Command(String),
}

/// An answer that a run can show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Claim {
    /// The logs can occur.
    ExtraRoles,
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
    /// The digits that the next one continues, until the cursor is moved.
    typing: Option<Typing>,
    /// The table before a log was marked as unknown, with the rows that are hidden since.
    known: InitialLogs,
    /// True if the table came from the run, so that closing it unchanged loses nothing.
    pub(crate) is_copy: bool,
    /// The note that the link carries.
    pub(crate) note: String,
    /// The number of the lesson's note from which it was opened, and to which closing it returns.
    pub(crate) left_note: Option<usize>,
    /// The text in the field for pasting.
    pub(crate) text: Option<String>,
    /// The readings of a text that needs a confirmation, or the reason why it has none.
    pub(crate) pasted: Option<Pasted>,
}

/// The digits that were typed in a row.
#[derive(Clone, Debug)]
struct Typing {
    digits: String,
    /// The index at which they began.
    index: usize,
    /// The server before them.
    row: InitialRow,
}

/// The reason why the editor cannot use what was typed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum InputError {
    /// The digits are no term, and no log.
    Term(String),
    /// The text is no index.
    Index(String),
    /// The log has no room for another entry.
    Full,
    /// A command or a label exceeds a limit.
    Text,
}

/// The answers about one table and its selection. `EditorView` explains the fields.
#[derive(Clone, Debug)]
pub(crate) struct Analysis {
    /// The table, the cursor and the language that they are for.
    pub(super) subject: (InitialLogs, (NodeId, usize), Language),
    pub(super) rows: Vec<RowAnswers>,
    pub(super) is_possible: Option<bool>,
    pub(super) verdict: String,
    pub(super) marked: Vec<(NodeId, usize)>,
    pub(super) election: Option<(NodeId, NodeSet)>,
    pub(super) answers: Answers,
    pub(super) followers: Vec<String>,
    pub(super) assumptions: String,
}

/// The answers about one server. `EditorRow` explains the fields.
#[derive(Clone, Copy, Debug)]
pub(super) struct RowAnswers {
    pub(super) safe: Option<usize>,
    pub(super) voters: Option<NodeSet>,
    pub(super) can_be_elected: Option<bool>,
}

impl Editor {
    pub(crate) fn new(start: InitialLogs, servers: u8) -> Option<Self> {
        let servers = servers.clamp(1, InitialLogs::MAX_SERVERS as u8);
        Some(Self {
            start,
            servers,
            cursor: (NodeId::new(1)?, 1),
            typing: None,
            known: InitialLogs::default(),
            is_copy: false,
            left_note: None,
            note: String::new(),
            text: None,
            pasted: None,
        })
    }

    /// The editor of a visit.
    pub(crate) fn restored(visit: &Visit) -> Option<Box<Self>> {
        let kept = visit.table.as_deref()?;
        let (link, text) =
            kept.split_once('\n').map_or((kept, None), |(link, it)| (link, Some(it)));
        let scenario = Playback::open(scenario::open(link).ok()?.run).playback.scenario();
        let editor = Self::new(scenario.script.settings.start, scenario.script.settings.servers)?;
        let known = visit.known_table.as_deref().and_then(|text| link::decode(text).ok());
        Some(Box::new(Self {
            known: known.map(|link| link.script.settings.start).unwrap_or_default(),
            text: text.map(str::to_owned),
            note: note_of(&scenario, Language::ENGLISH),
            ..editor
        }))
    }

    /// True if closing it would lose something that the user has entered.
    pub(crate) fn is_edited(&self) -> bool {
        !self.is_copy
    }

    /// True if both have the same rows.
    pub(crate) fn has_table_of(&self, other: &Self) -> bool {
        (self.start, self.servers) == (other.start, other.servers)
    }

    /// Takes the rows of an earlier state. The cursor and the typed texts stay.
    pub(crate) fn return_to(&mut self, earlier: &Self) {
        // An editor in which nothing is typed may have been opened after the earlier one was closed.
        if self.is_copy && self.text.is_none() {
            self.note.clone_from(&earlier.note);
            self.text.clone_from(&earlier.text);
        }

        self.start = earlier.start;
        self.servers = earlier.servers;
        self.known = earlier.known;
        self.is_copy = earlier.is_copy && self.note == earlier.note;
        self.select(self.cursor.0, self.cursor.1);
    }

    /// The hidden rows as a link, for a visit; none if there are none.
    pub(crate) fn known_link(&self) -> Option<String> {
        if self.known == InitialLogs::default() {
            return None;
        }
        let servers = InitialLogs::MAX_SERVERS as u8;
        let settings = Settings { start: self.known, servers, ..Settings::default() };
        Playback::new(Script { settings, ..Script::default() }).link().ok()
    }

    /// The readings from which the user chooses.
    pub(crate) fn readings(&self) -> &[TableReading] {
        if let Some(Pasted::Uncertain(all)) = &self.pasted { all } else { &[] }
    }

    pub(crate) fn rows(&self) -> Vec<InitialRow> {
        self.start.rows(self.servers)
    }

    /// Replaces the rows. Indexes follow a log that has shrunk. False, without a change,
    /// if the rows exceed a limit.
    fn change(&mut self, mut rows: Vec<InitialRow>) -> bool {
        let last_next = rows.iter().find(|it| it.is_leader).map(|it| it.entries.len() as u8 + 1);
        for row in &mut rows {
            row.is_unknown &= row.entries.is_empty() && !row.is_leader;
            row.commit_index = row.commit_index.min(row.entries.len() as u8);
            row.next_index = match (row.next_index, last_next) {
                (Some(next), Some(last)) if !row.is_leader => Some(next.clamp(1, last)),
                _ => None,
            };
        }
        let Some(new) = InitialLogs::from_rows(&rows).map(|it| (it, rows.len() as u8)) else {
            return false;
        };
        self.is_copy &= new == (self.start, self.servers);
        (self.start, self.servers) = new;
        true
    }

    /// Changes the row of the cursor. False, without a change, if it exceeds a limit.
    fn change_row(&mut self, change: impl FnOnce(&mut InitialRow)) -> bool {
        let mut rows = self.rows();
        let position = usize::from(self.cursor.0.number()) - 1;
        rows.get_mut(position).map(change);
        let leads = rows.get(position).is_some_and(|it| it.is_leader);
        for (other, it) in rows.iter_mut().enumerate() {
            it.is_leader &= !leads || other == position;
        }
        self.change(rows)
    }

    /// Applies a change to the selected server. After an error, nothing has changed.
    pub(crate) fn edit_row(&mut self, edit: RowEdit) -> Result<(), InputError> {
        let mut typed_index = None;
        if let RowEdit::CommitIndex(text) | RowEdit::NextIndex(text) = &edit
            && !text.trim().is_empty()
        {
            typed_index = Some(text.trim().parse().map_err(|_| InputError::Index(text.clone()))?);
        }

        if edit == RowEdit::Unknown(true) {
            self.hide_log();
        } else if matches!(edit, RowEdit::Unknown(false) | RowEdit::Leader(true)) {
            self.reveal_log();
        }

        let (id, index) = self.cursor;
        let is_changed = self.change_row(|row| match edit {
            RowEdit::Leader(is) => row.is_leader = is,
            RowEdit::Down(is) => row.is_down = is,
            RowEdit::Unknown(is) => row.is_unknown = is,
            RowEdit::CommitIndex(_) => row.commit_index = typed_index.unwrap_or_default(),
            RowEdit::NextIndex(_) => row.next_index = typed_index,
            RowEdit::Label(text) => text.trim().clone_into(&mut row.label),
            RowEdit::Command(text) => {
                if let Some(it) = row.entries.get_mut(index.wrapping_sub(1)) {
                    it.1 = text.split_whitespace().collect();
                }
            }
        });
        self.select(id, index);
        if is_changed { Ok(()) } else { Err(InputError::Text) }
    }

    /// Marks the selected server's log as unknown, and remembers what that hides.
    fn hide_log(&mut self) {
        let rows = self.rows();
        let mut known = self.known.rows(self.servers);
        for (known, row) in known.iter_mut().zip(&rows) {
            if !row.is_unknown {
                // Without a leader, the table has lost its values of `nextIndex`.
                let next_index = row.next_index.or(known.next_index);
                *known = InitialRow { next_index, ..row.clone() };
            } else if rows.iter().any(|other| other.is_leader) {
                known.is_leader = false;
            }
        }
        self.known = InitialLogs::from_rows(&known).unwrap_or(self.start);

        self.change_row(|row| {
            row.is_unknown = true;
            row.is_leader = false;
            row.entries = Vec::new();
        });
    }

    /// Brings back what the selected server had before its log was marked as unknown.
    fn reveal_log(&mut self) {
        let position = usize::from(self.cursor.0.number()) - 1;
        let mut rows = self.rows();
        if !rows[position].is_unknown {
            return;
        }

        let known = self.known.rows(self.servers);
        let leads = known[position].is_leader && rows.iter().all(|row| !row.is_leader);
        if leads {
            for (row, known) in rows.iter_mut().zip(&known) {
                row.next_index = known.next_index;
            }
        }

        let row = &mut rows[position];
        row.is_unknown = false;
        row.is_leader = leads;
        row.entries.clone_from(&known[position].entries);
        row.commit_index = known[position].commit_index;
        self.change(rows);
    }

    /// Moves the cursor, at most to the first free cell of a row.
    pub(crate) fn select(&mut self, id: NodeId, index: usize) {
        let id = NodeId::new(id.number().min(self.servers)).unwrap_or(id);
        self.cursor = (id, index.min(self.start.log(id).len() + 1).min(InitialLogs::MAX_ENTRIES));
        self.typing = None;
    }

    /// Replaces the table.
    pub(crate) fn load(&mut self, rows: Vec<InitialRow>) {
        self.change(rows);
        self.known = InitialLogs::default();
        self.text = None;
        self.pasted = None;
        self.select(self.cursor.0, 1);
    }

    pub(crate) fn set_servers(&mut self, servers: u8) {
        let mut rows = self.rows();
        rows.resize(usize::from(servers).clamp(1, InitialLogs::MAX_SERVERS), InitialRow::default());
        self.change(rows);
        self.select(self.cursor.0, self.cursor.1);
    }

    pub(crate) fn press(&mut self, key: &str) -> Result<(), InputError> {
        let (id, index) = self.cursor;
        let row = |by: i8| NodeId::new(id.number().saturating_add_signed(by)).unwrap_or(id);
        match (key, key.parse::<u8>()) {
            (_, Ok(0..=9)) => self.type_digit(key)?,
            (" " | "," | "ArrowRight", _) => self.select(id, index + 1),
            ("ArrowLeft", _) => self.select(id, index.saturating_sub(1)),
            ("ArrowUp", _) => self.select(row(-1), index),
            ("ArrowDown", _) => self.select(row(1), index),
            ("Enter", _) => self.select(row(1), 1),
            ("Home", _) => self.select(id, 1),
            ("End", _) => self.select(id, usize::MAX),
            ("?", _) => self.edit_row(RowEdit::Unknown(true))?,
            ("Backspace" | "Delete", _) => self.delete(key == "Backspace"),
            _ => {}
        }
        Ok(())
    }

    /// Adds a digit to those that were typed before, and enters them all again. After an error, the server is as
    /// it was before the first.
    fn type_digit(&mut self, digit: &str) -> Result<(), InputError> {
        let (id, index) = self.cursor;
        let row = self.rows().swap_remove(usize::from(id.number()) - 1);
        let typing = self.typing.get_or_insert(Typing { digits: String::new(), index, row });
        typing.digits += digit;
        let Typing { digits, index, row: before } = typing.clone();

        let entered = with_digits(before.clone(), index, &digits);
        let (row, last_index) = entered.clone().unwrap_or((before, index));
        let is_changed = self.change_row(|old| *old = row);
        self.cursor = (id, last_index);
        entered?;
        if is_changed { Ok(()) } else { Err(InputError::Full) }
    }

    /// Deletes the entry at the cursor; with Backspace in a free cell, the one before.
    fn delete(&mut self, goes_back: bool) {
        let (id, index) = self.cursor;
        self.change_row(|row| {
            let position = if goes_back { index.min(row.entries.len()) } else { index };
            if index == 0 {
                row.term = None;
            } else if (1..=row.entries.len()).contains(&position) {
                row.entries.remove(position - 1);
            }
        });
        self.select(id, index);
    }
}

/// A server with these digits at an index, and the last index that they fill. Three or more digits are a log with
/// a digit for each entry, as in a pasted table, unless they can only be a term.
fn with_digits(
    mut row: InitialRow,
    index: usize,
    digits: &str,
) -> Result<(InitialRow, usize), InputError> {
    let invalid = || InputError::Term(digits.to_owned());
    let Some(first) = index.checked_sub(1) else {
        row.term = Some(digits.parse().map_err(|_| invalid())?);
        return Ok((row, index));
    };

    let mut terms: Vec<u8> = digits.bytes().map(|digit| digit - b'0').collect();
    let is_log = terms.len() > 2 && terms.is_sorted() && !terms.contains(&0);
    if !is_log {
        let term: NonZeroU8 = digits.parse().map_err(|_| invalid())?;
        terms = vec![term.get()];
    }
    let last = first + terms.len();
    if last > InitialLogs::MAX_ENTRIES {
        return Err(InputError::Full);
    }

    row.entries.resize(row.entries.len().max(last), (0, String::new()));
    for (entry, term) in row.entries[first..].iter_mut().zip(terms) {
        entry.0 = term;
    }
    Ok((row, last))
}

/// The note of a table's link: the only one of its run, at the start.
pub(crate) fn note_of(scenario: &Scenario, language: Language) -> String {
    match &scenario.notes[..] {
        [only] if only.moment.at == Time::ZERO => only.text.read(language).to_owned(),
        _ => String::new(),
    }
}
