//! The algorithm in Why: the handler that ran, with its values. The crate `sim-pseudocode` evaluates it.

mod event;
mod facts;
pub(crate) mod names;
pub(crate) mod player;
mod search;
pub(crate) mod state;
mod update;
pub(crate) mod view;

use super::views::Views;
use crate::state::effect::Effect;
use crate::state::msg::Msg;
use crate::state::store::{Handler, Store};
use crate::state::tool_id::ToolId;
use std::rc::Rc;
use view::AlgorithmView;

#[derive(Debug)]
pub(super) struct Algorithm;

impl Handler for Algorithm {
    fn id(&self) -> ToolId {
        ToolId::Algorithm
    }

    fn handle(&self, store: &mut Store, msg: Msg) -> Option<Effect> {
        if let Msg::Algorithm(msg) = msg {
            store.handle_algorithm_msg(msg);
        }
        None
    }

    fn after_message(&self, store: &mut Store) -> Option<Effect> {
        store.hold_listing();
        None
    }
}

pub(super) fn add_view(store: &Store, views: &mut Views) {
    if store.has_why() && store.shows_algorithm() {
        views.algorithm = Some(Rc::new(AlgorithmView::of(store)));
    }
}
