//! The What if panel: the answers about a moment, and the exhaustive search.

pub(crate) mod state;
pub(crate) mod story;
mod update;
pub(crate) mod view;
pub(crate) mod worker;

use super::handler::{Handler, ToolId, Views};
use super::table::view::Answers;
use crate::state::intent::Intent;
use crate::state::store::{Effect, Request, Store};
use std::rc::Rc;

#[derive(Debug)]
pub(super) struct Exhaustive;

impl Handler for Exhaustive {
    fn id(&self) -> ToolId {
        ToolId::Exhaustive
    }

    fn handle(&self, store: &mut Store, intent: Intent) -> Option<Request> {
        let Intent::Exhaustive(msg) = intent else { return None };
        store.search_exhaustively(msg)
    }

    fn after_message(&self, store: &mut Store) -> Option<Effect> {
        store.search_effect()
    }

    fn save(&self, store: &Store) -> Option<String> {
        store.latest_search_word()
    }

    fn view(&self, store: &Store, views: &mut Views) {
        views.answers =
            (store.asks_what_if() && !store.is_moving()).then(|| Rc::new(Answers::of(store)));
    }
}
