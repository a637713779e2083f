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
use playback::OpenLog;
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
    let inspector = Inspector::of(player);
    let menu = MenuView::of(player);

    CardPanel {
        view: CardView::of(player, inspector.as_ref(), menu.as_ref(), place).map(Rc::new),
        replaces_panel: player.selected.replaces_panel && inspector.is_some(),
        lists_recoveries: player.selected.is_recovery_open && menu.is_some(),
        inspector,
        menu,
    }
}

/// The card of the selected server of an imported log, which offers no actions.
pub(super) fn view_of_log(player: &Player<OpenLog>) -> CardPanel {
    let inspector = Inspector::of_log(player);
    CardPanel {
        view: inspector.clone().map(|state| Rc::new(CardView::of_log(state, player.is_moving()))),
        replaces_panel: player.selected.replaces_panel && inspector.is_some(),
        inspector,
        ..CardPanel::default()
    }
}
