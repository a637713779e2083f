//! The Compare tab, which starts a second run and explains how it differs.

pub(crate) mod state;
mod update;
pub(crate) mod view;

use super::views::Views;
use crate::frame::Content;
use crate::state::choice::Tool;
use crate::state::intent::Intent;
use crate::state::msg::Msg;
use crate::state::store::{Handler, Request, Store};
use crate::state::tool_id::ToolId;
use view::CompareView;

#[derive(Debug)]
pub(super) struct Compare;

impl Handler for Compare {
    fn id(&self) -> ToolId {
        ToolId::Compare
    }

    fn handle(&self, store: &mut Store, intent: Intent) -> Option<Request> {
        let Intent::Msg(Msg::Drawer(msg)) = intent else { return None };
        let comparison = store.compare.update(msg, store.play.now())?;
        store.start_comparison(comparison);
        None
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(store: &Store, views: &mut Views) {
    if store.shown_tool() == Some(Tool::Compare) {
        let view = CompareView::of(&store.compare, &store.play, store.language);
        views.drawer = Some(Content::Compare(view));
    }
}
