//! The import of logs from a real cluster.

pub(crate) mod state;
mod update;
pub(crate) mod view;

use super::handler::{Handler, ToolId, Views};
use crate::frame::Content;
use crate::state::choice::Tool;
use crate::state::intent::Intent;
use crate::state::msg::{DrawerMsg, Msg};
use crate::state::store::{Request, Store};
use std::rc::Rc;
use view::{LogReport, LogView};

#[derive(Debug)]
pub(super) struct Import;

impl Handler for Import {
    fn id(&self) -> ToolId {
        ToolId::Import
    }

    fn handle(&self, store: &mut Store, intent: Intent) -> Option<Request> {
        match intent {
            Intent::OpenLogs(files) => store.open_logs(files),
            Intent::Grow(files) => store.grow_log(files),
            Intent::Load(load) => store.load(load),
            Intent::CanFollow(can) => store.import.follows = can.then_some(false),
            Intent::Follow(does) => store.follow_log(does),
            Intent::ShowCluster(place) => store.show_cluster(place),
            Intent::Msg(Msg::Drawer(msg)) => match msg {
                DrawerMsg::OpenLog(name, bytes) => store.open_logs(vec![(name, bytes)]),
                DrawerMsg::Patterns(typed) => store.type_patterns(typed),
                DrawerMsg::LogUnit(unit) => store.choose_unit(unit),
                DrawerMsg::ReadAgain => store.read_again(),
                DrawerMsg::SaveLog => return store.save_log(),
                _ => {}
            },
            _ => {}
        }
        None
    }

    fn view(&self, store: &Store, views: &mut Views) {
        if store.shown_tool() == Some(Tool::Log) {
            views.drawer = Some(Content::Log(LogView::of(store)));
            views.log = LogReport::of(store).map(Rc::new);
        }
    }
}
