//! The import of logs from a real cluster.

pub(crate) mod state;
mod update;
pub(crate) mod view;

use super::views::Views;
use crate::frame::Content;
use crate::state::choice::Tool;
use crate::state::intent::Intent;
use crate::state::msg::{DrawerMsg, Msg};
use crate::state::store::{Handler, Request, Store};
use crate::state::tool_id::ToolId;
use std::rc::Rc;
use view::{ImportView, LogView};

#[derive(Debug)]
pub(super) struct Import;

impl Handler for Import {
    fn id(&self) -> ToolId {
        ToolId::Import
    }

    fn handle(&self, store: &mut Store, intent: Intent) -> Option<Request> {
        match intent {
            Intent::OpenLogs(files) => update::open_logs(store, files),
            Intent::Grow(files) => update::grow_log(store, files),
            Intent::LoadLog(load) => update::load(store, load),
            Intent::CanFollow(can) => store.import.follows = can.then_some(false),
            Intent::Follow(does) => update::follow_log(store, does),
            Intent::ShowCluster(place) => update::show_cluster(store, place),
            Intent::Msg(Msg::Drawer(msg)) => match msg {
                DrawerMsg::OpenLog(name, bytes) => update::open_logs(store, vec![(name, bytes)]),
                DrawerMsg::Patterns(typed) => update::type_patterns(store, typed),
                DrawerMsg::LogUnit(unit) => update::choose_unit(store, unit),
                DrawerMsg::LogDateOrder(order) => update::choose_date_order(store, order),
                DrawerMsg::ReadAgain => update::read_again(store),
                DrawerMsg::SaveLog => return update::save_log(store),
                _ => {}
            },
            _ => {}
        }
        None
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(store: &Store, views: &mut Views) {
    if store.shown_tool() == Some(Tool::Log) {
        views.drawer = Some(Content::Log(LogView::of(store)));
        views.import = Some(Rc::new(ImportView::of(store)));
    }
}
