//! The log editor.

mod analysis;
pub(crate) mod state;
mod update;
pub(crate) mod view;

use super::views::Views;
use crate::state::choice::{FocusTarget, Tool};
use crate::state::effect::Effect;
use crate::state::msg::Msg;
use crate::state::store::{Handler, Store};
use crate::state::tool_id::ToolId;
use state::Analysis;
use std::rc::Rc;
use view::EditorView;

#[derive(Debug)]
pub(super) struct Table;

impl Handler for Table {
    fn id(&self) -> ToolId {
        ToolId::Table
    }

    fn handle(&self, store: &mut Store, msg: Msg) -> Option<Effect> {
        let Msg::Table(edit) = msg else { return None };
        // An entry that is asked about opens a tool, which takes the focus.
        let was_open = store.drawer.tool == Some(Tool::Find);
        update::edit(store, edit);
        (!was_open && store.queried_entry.is_some()).then_some(Effect::Focus(FocusTarget::Drawer))
    }

    fn after_message(&self, store: &mut Store) -> Option<Effect> {
        if !self.has_work(store) {
            store.table_analysis = store.editor.as_ref().and_then(|it| Analysis::shown(store, it));
        }
        None
    }

    fn has_work(&self, store: &Store) -> bool {
        store.editor.as_ref().is_some_and(|editor| Analysis::is_deferred(store, editor))
    }

    fn resume_work(&self, store: &mut Store) {
        let analysis = store.editor.as_ref().and_then(|editor| Analysis::of(store, editor));
        store.table_analysis = analysis.map(Rc::new);
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(store: &Store, views: &mut Views) {
    views.editor = store.editor.as_ref().and_then(|it| EditorView::of(store, it).map(Rc::new));
}
