//! The server, message, link or site that the user selected.

use crate::tools::card::state::CardSection;
use raft::NodeId;
use sim::{Field, MessageId, World};

/// The selection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Selection {
    /// A server.
    Server(NodeId),
    /// A message in flight.
    Message(MessageId),
    /// The links between two servers, the lower number first.
    Link(NodeId, NodeId),
    /// A site, by its position.
    Site(usize),
}

impl Selection {
    /// The server, link or site that a word of an address names: `S1`, `S1-S2` or `site.1`.
    pub fn named(word: &str) -> Option<Self> {
        if let Some(number) = word.strip_prefix("site.") {
            return Some(Self::Site(number.parse::<usize>().ok()?.checked_sub(1)?));
        }

        let server = |name: &str| NodeId::new(name.strip_prefix('S')?.parse().ok()?);
        let Some((one, other)) = word.split_once('-') else {
            return server(word).map(Self::Server);
        };
        let (one, other) = (server(one)?, server(other)?);
        if one == other { None } else { Some(Self::Link(one.min(other), one.max(other))) }
    }

    /// True if a world has the selected thing.
    pub fn is_in(self, world: &World) -> bool {
        match self {
            Self::Server(id) | Self::Link(_, id) => world.server(id).is_some(),
            Self::Site(position) => position < world.settings().sites.len(),
            Self::Message(id) => world.message(id).is_some(),
        }
    }
}

/// The selection, and its place on the page.
#[derive(Clone, Copy, Debug, Default)]
pub struct SelectionState {
    /// The selected thing.
    pub selection: Option<Selection>,
    /// True if the menu of the selection is open; without a selection, that of the cluster.
    pub(crate) is_menu_open: bool,
    /// The part of that menu which the card shows.
    pub(crate) section: CardSection,
    /// True if the menu of a server lists the forced recoveries instead of its actions.
    pub(crate) is_recovery_open: bool,
    /// The field whose new value is being written in the card.
    pub(crate) editing: Option<Field>,
    /// True if the selection is shown in place of a panel, where there is room for one.
    pub(crate) replaces_panel: bool,
}

impl SelectionState {
    /// Selects this, and closes the menu.
    pub fn select(&mut self, selection: Selection) {
        *self = Self { selection: Some(selection), replaces_panel: true, ..Self::default() };
    }

    /// Selects this. A second click opens its menu.
    pub(crate) fn select_or_open_menu(&mut self, selection: Selection) {
        let again = self.selection == Some(selection);
        self.select(selection);
        self.is_menu_open = again;
    }

    /// Selects nothing.
    pub fn clear(&mut self) {
        *self = Self::default();
    }

    /// The selected server.
    pub const fn server(&self) -> Option<NodeId> {
        match self.selection {
            Some(Selection::Server(id)) => Some(id),
            Some(Selection::Message(_) | Selection::Link(..) | Selection::Site(_)) | None => None,
        }
    }

    pub(crate) const fn message(&self) -> Option<MessageId> {
        match self.selection {
            Some(Selection::Message(id)) => Some(id),
            Some(Selection::Server(_) | Selection::Link(..) | Selection::Site(_)) | None => None,
        }
    }

    /// Clears the selection of a message that has arrived, was lost, or is not sent yet.
    pub(crate) fn deselect_missing_message(&mut self, world: &World) {
        if let Some(id) = self.message()
            && world.message(id).is_none()
        {
            self.clear();
        }
    }
}
