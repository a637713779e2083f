//! The Status tab: the state of each server, and metrics over time.

pub(crate) mod metrics;
pub(crate) mod view;

use super::handler::{Handler, ToolId, Views};
use crate::frame::Content;
use crate::state::choice::Tool;
use crate::state::intent::Intent;
use crate::state::store::{Request, Store};
use view::StatusView;

#[derive(Debug)]
pub(super) struct Status;

impl Handler for Status {
    fn id(&self) -> ToolId {
        ToolId::Status
    }

    fn handle(&self, store: &mut Store, _: Intent) -> Option<Request> {
        Some(Request::Copy(StatusView::of(store).map(|it| it.text()).unwrap_or_default()))
    }

    fn view(&self, store: &Store, views: &mut Views) {
        if store.shown_tool() == Some(Tool::Status) {
            views.drawer = Some(Content::Status(StatusView::of(store)));
        }
    }
}
