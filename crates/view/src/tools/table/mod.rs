//! The log editor.

mod analysis;
pub(crate) mod state;
mod update;
pub(crate) mod view;

use super::views::Views;
use crate::state::choice::{Place, Tool};
use crate::state::msg::Msg;
use crate::state::store::{Effect, Handler, Store};
use crate::state::tool_id::ToolId;
use state::{Analysis, TableAnswers};
use std::rc::Rc;
use view::EditorView;

#[derive(Debug)]
pub(super) struct Table;

impl Handler for Table {
    fn id(&self) -> ToolId {
        ToolId::Table
    }

    fn handle(&self, store: &mut Store, msg: Msg) -> Option<Effect> {
        let Msg::EditTable(edit) = msg else { return None };
        // An entry that is asked about opens a tool, which takes the focus.
        let was_open = store.drawer.tool == Some(Tool::Find);
        update::edit(store, edit);
        (!was_open && store.entry.is_some()).then_some(Effect::Focus(Place::Drawer))
    }

    fn resume_work(&self, store: &Store) {
        let mut answers = store.table_answers.borrow_mut();
        if answers.is_wanted {
            let analysis = store.editor.as_ref().and_then(|editor| Analysis::of(store, editor));
            *answers = TableAnswers { last: analysis.map(Rc::new), is_wanted: false };
        }
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(store: &Store, views: &mut Views) {
    views.editor = store.editor.as_ref().and_then(|it| EditorView::of(store, it).map(Rc::new));

    // The next table must not start with the answers about this one.
    if views.editor.is_none() {
        store.table_answers.take();
    }
}
