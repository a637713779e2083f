//! The card and the menu of the selection.

use super::inspector::Inspector;
use super::view::CardView;
use crate::panel::menu::MenuView;
use std::rc::Rc;

/// The selection. It is empty until the card's code has arrived.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CardPanel {
    /// The card of the selection, or else the leader's.
    pub view: Option<Rc<CardView>>,
    /// The fields of the selected server, message, link or site.
    pub inspector: Option<Inspector>,
    /// True if a window with room for one panel shows the selection there.
    pub replaces_panel: bool,
    /// The open menu.
    pub menu: Option<MenuView>,
    /// True if that menu lists the forced recoveries.
    pub lists_recoveries: bool,
}

impl CardPanel {
    /// True if the open menu is that of the whole cluster.
    #[must_use]
    pub const fn has_cluster_menu(&self) -> bool {
        self.menu.is_some() && self.inspector.is_none()
    }
}
