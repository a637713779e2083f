//! The parts of a menu.

use crate::state::msg::PlayerMsg;
use raft::Term;

/// The menu of the selection.
#[derive(Clone, Debug, PartialEq)]
pub struct MenuView {
    /// `S3`, `AppendEntriesRequest`, `S1 – S3`.
    pub title: String,
    /// The current state of the selection.
    pub state: String,
    /// The term, which decides the colour.
    pub term: Option<Term>,
    /// The fields of a message, by the paper's names.
    pub fields: Vec<(&'static str, String)>,
    /// The actions, by subject.
    pub sections: Vec<Section>,
}

/// The actions on one part of the selection.
#[derive(Clone, Debug, PartialEq)]
pub struct Section {
    /// The part; empty without one.
    pub name: String,
    /// The actions.
    pub rows: Vec<Row>,
}

/// One thing that can be done, or some of which one is chosen.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The name of the choices; empty if there is only one.
    pub name: String,
    /// The consequence, or the current state.
    pub hint: String,
    /// The choices.
    pub items: Vec<Item>,
}

/// Something to be clicked.
#[derive(Clone, Debug, PartialEq)]
pub struct Item {
    /// The text.
    pub label: String,
    /// The key that presses it while the menu is open. It has no other meaning elsewhere, so that a shortcut never
    /// injects a fault by accident.
    pub key: &'static str,
    /// The message to send.
    pub message: PlayerMsg,
    /// The reason why it is not possible, if so.
    pub refusal: Option<String>,
    /// True if it does harm.
    pub is_harmful: bool,
    /// True if this choice is the current one.
    pub is_on: bool,
}

impl MenuView {
    /// The message for this key.
    #[must_use]
    pub(crate) fn key_msg(&self, key: &str) -> Option<PlayerMsg> {
        let rows = self.sections.iter().flat_map(|section| &section.rows);
        let mut items = rows.flat_map(|row| &row.items);
        items.find(|item| !key.is_empty() && item.key == key).map(|item| item.message.clone())
    }
}
