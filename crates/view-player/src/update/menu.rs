//! The menu of the selection.

use crate::state::choice::MenuTarget;
use crate::state::player::Player;
use crate::state::selection::Selection;
use crate::tools::card::state::CardSection;
use raft::NodeId;
use sim::Action;

impl Player {
    /// Opens the menu without a selection, or closes it.
    pub(crate) fn open_cluster_menu(&mut self) {
        let was_open = self.selected.is_menu_open && self.selected.selection.is_none();
        self.selected.clear();
        self.selected.is_recovery_open = false;
        self.selected.is_menu_open = !was_open;
    }

    pub(crate) fn open_menu(&mut self, of: MenuTarget) {
        match of {
            MenuTarget::Nothing | MenuTarget::Selection => {}
            MenuTarget::Server(id) => self.selected.select(Selection::Server(id)),
            MenuTarget::Link(one, other) => {
                self.selected.select(Selection::Link(one.min(other), one.max(other)));
            }
        }
        let has_menu = self.selected.selection.is_some();
        self.selected.is_menu_open = of != MenuTarget::Nothing && has_menu;
        self.selected.is_recovery_open = false;
    }

    pub(crate) fn toggle_card_section(&mut self, section: CardSection) {
        let was_open = self.selected.is_menu_open && self.selected.section == section;
        let menu = match (self.selected.selection, self.timeline().world().leader()) {
            _ if was_open => MenuTarget::Nothing,
            (None, Some(leader)) => MenuTarget::Server(leader),
            (Some(_), _) | (None, None) => MenuTarget::Selection,
        };
        self.open_menu(menu);
        self.selected.section = section;
    }

    /// Shows or hides the values. They take the place of an open section.
    pub(crate) fn toggle_card_values(&mut self) {
        self.layout.shows_values = self.selected.is_menu_open || !self.layout.shows_values;
        self.open_menu(MenuTarget::Nothing);
    }

    /// Lists the forced recoveries. Their costs hold for one moment, so the run pauses.
    pub(crate) fn open_recoveries(&mut self, first: NodeId) {
        if self.timeline().world().server(first).is_some() {
            self.open_menu(MenuTarget::Server(first));
            self.selected.is_recovery_open = true;
            self.pace.pause();
        }
    }

    /// Performs a chosen action. The forced recovery in a menu only opens the list of costs.
    pub(crate) fn choose_action(&mut self, action: Action) {
        let is_in_menu = self.selected.is_menu_open && !self.selected.is_recovery_open;
        if is_in_menu && let Action::Recovery(recovery) = &action {
            self.open_recoveries(recovery.server);
        } else {
            self.act(action);
        }
    }
}
