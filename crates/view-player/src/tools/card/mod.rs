//! The state and the actions of the selected server, message, link or site, and the cluster's menu.

mod actions;
pub(crate) mod edit;
pub(crate) mod groups;
pub(crate) mod inspector;
pub(crate) mod menu;
pub(crate) mod network_menu;
pub(crate) mod panel;
mod recovery;
mod site;
pub(crate) mod state;
pub(crate) mod view;

use crate::panel::menu::MenuView;
use crate::state::msg::PlayerMsg;
use crate::state::player::{Handler, Player};
use crate::tools::card::view::CardView;
use inspector::Inspector;
use panel::CardPanel;
use state::CardPlace;
use std::rc::Rc;

#[derive(Debug)]
pub(super) struct Card;

impl Handler for Card {
    fn handle(&self, player: &mut Player, msg: PlayerMsg) {
        if let PlayerMsg::CardMsg(step) = msg {
            edit::update(player, step);
        }
    }
}

pub(super) fn view(player: &Player, place: CardPlace) -> CardPanel {
    let mut inspector = None;
    if player.selected.selection.is_some() {
        inspector = Inspector::of(player, &player.playback.observed());
    }
    let menu = MenuView::of(player);

    CardPanel {
        view: CardView::of(player, inspector.as_ref(), menu.as_ref(), place).map(Rc::new),
        replaces_panel: player.selected.replaces_panel && inspector.is_some(),
        lists_recoveries: player.selected.is_recovery_open && menu.is_some(),
        inspector,
        menu,
    }
}
