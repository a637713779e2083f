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

use super::views::Views;
use crate::drawing::LanesDrawing;
use crate::panel::menu::MenuView;
use crate::state::effect::Effect;
use crate::state::msg::Msg;
use crate::state::store::{Handler, Store};
use crate::state::tool_id::ToolId;
use crate::tools::dialog::Dialog;
use inspector::Inspector;
use std::rc::Rc;
use view::CardView;

#[derive(Debug)]
pub(super) struct Card;

impl Handler for Card {
    fn id(&self) -> ToolId {
        ToolId::Card
    }

    fn handle(&self, store: &mut Store, msg: Msg) -> Option<Effect> {
        if let Msg::CardMsg(step) = msg {
            edit::update(store, step);
        }
        None
    }
}

/// Adds the view models of the selection and of the open menu.
pub(super) fn add_view(store: &Store, views: &mut Views) {
    if store.selected.selection.is_some() {
        views.inspector = Inspector::of(store, &store.playback.observed());
    }
    if let Some(dialog) = Dialog::of(store) {
        views.dialog = Some(dialog);
    }
    views.draw_lanes = Some(LanesDrawing::of);
    views.menu = MenuView::of(store);
    views.card = CardView::of(store, views.inspector.as_ref(), views.menu.as_ref()).map(Rc::new);
}
