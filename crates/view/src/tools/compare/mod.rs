//! The Compare tab, which starts a second run and explains how it differs.

pub(crate) mod state;
mod update;
pub(crate) mod view;

use super::handler::{Handler, ToolId, Views};
use crate::frame::Content;
use crate::state::choice::Tool;
use crate::state::intent::Intent;
use crate::state::msg::{DrawerMsg, Msg};
use crate::state::store::{Request, Store};
use view::CompareView;

#[derive(Debug)]
pub(super) struct Compare;

impl Handler for Compare {
    fn id(&self) -> ToolId {
        ToolId::Compare
    }

    fn handle(&self, store: &mut Store, intent: Intent) -> Option<Request> {
        let Intent::Msg(Msg::Drawer(msg)) = intent else { return None };
        match msg {
            DrawerMsg::Differ(change) => store.differ(change),
            DrawerMsg::DifferBy(typed) => store.differ_by(typed),
            DrawerMsg::DifferFromStart(is_from_start) => store.differ_from_start(is_from_start),
            DrawerMsg::Compare => store.compare(),
            _ => {}
        }
        None
    }

    fn view(&self, store: &Store, views: &mut Views) {
        if store.shown_tool() == Some(Tool::Compare) {
            views.drawer = Some(Content::Compare(CompareView::of(store)));
        }
    }
}
