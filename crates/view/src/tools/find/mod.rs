//! The Find tab: the random search for a counterexample.

pub mod finder;
pub mod found;
pub(crate) mod state;
mod update;
pub(crate) mod view;

use super::handler::{Handler, ToolId, Views};
use crate::frame::Content;
use crate::state::choice::Tool;
use crate::state::intent::Intent;
use crate::state::msg::{Copied, DrawerMsg, Msg};
use crate::state::store::{Request, Store};
use view::FindView;

#[derive(Debug)]
pub(super) struct Find;

impl Handler for Find {
    fn id(&self) -> ToolId {
        ToolId::Find
    }

    fn handle(&self, store: &mut Store, intent: Intent) -> Option<Request> {
        let Intent::Msg(Msg::Drawer(msg)) = intent else { return None };
        match msg {
            DrawerMsg::Find(rule) => store.find_without(rule),
            DrawerMsg::Quest(options) => store.set_find_options(options),
            DrawerMsg::StopFinding => store.stop_random_search(),
            DrawerMsg::Hear(news, ms) => store.receive_random_progress(&news, ms),
            DrawerMsg::OpenFound => store.open_found(),
            DrawerMsg::Copy(Copied::Found) => {
                Some(Request::Copy(format!("{}#{}", store.address, store.link_to_found())))
            }
            _ => None,
        }
    }

    fn view(&self, store: &Store, views: &mut Views) {
        if store.shown_tool() == Some(Tool::Find) {
            views.drawer = Some(Content::Find(FindView::of(store)));
        }
    }
}
