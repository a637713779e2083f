//! The tool "Can it fail?": the questions about a moment, and the search for a counterexample to a disabled rule.

pub mod finder;
pub mod found;
pub(crate) mod question;
pub(crate) mod state;
mod update;
pub(crate) mod view;

use super::views::Views;
use crate::frame::Content;
use crate::state::choice::Tool;
use crate::state::intent::Intent;
use crate::state::msg::{Copied, DrawerMsg, Msg};
use crate::state::store::{Effect, Handler, Request, Store};
use crate::state::tool_id::ToolId;
use question::model::Answers;
use std::rc::Rc;
use view::FindView;

#[derive(Debug)]
pub(super) struct Find;

impl Handler for Find {
    fn id(&self) -> ToolId {
        ToolId::Find
    }

    fn handle(&self, store: &mut Store, intent: Intent) -> Option<Request> {
        let msg = match intent {
            Intent::Search(msg) => return question::update::handle_search(store, msg),
            Intent::Msg(Msg::Drawer(msg)) => msg,
            _ => return None,
        };
        match msg {
            DrawerMsg::Find(rule) => update::find_without(store, rule),
            DrawerMsg::Quest(options) => update::set_find_options(store, options),
            DrawerMsg::StopFinding => update::stop_random_search(store),
            DrawerMsg::Hear(news, ms) => update::receive_random_progress(store, &news, ms),
            DrawerMsg::OpenFound => update::open_found(store),
            DrawerMsg::Copy(Copied::Found) => {
                Some(Request::Copy(format!("{}#{}", store.address, update::link_to_found(store))))
            }
            _ => None,
        }
    }

    fn after_message(&self, store: &mut Store) -> Option<Effect> {
        question::update::search_effect(store)
    }

    fn save(&self, store: &Store) -> Option<String> {
        question::update::latest_search_word(store)
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(store: &Store, views: &mut Views) {
    if store.shown_tool() == Some(Tool::Find) {
        views.drawer = Some(Content::Find(FindView::of(store)));
        views.answers = Some(Rc::new(Answers::of(store)));
    }
}
