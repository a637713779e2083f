//! The log editor.

pub(crate) mod state;
mod update;
pub(crate) mod view;

use super::handler::{Handler, ToolId, Views};
use crate::state::intent::Intent;
use crate::state::store::{Request, Store};
use std::rc::Rc;
use view::EditorView;

#[derive(Debug)]
pub(super) struct Table;

impl Handler for Table {
    fn id(&self) -> ToolId {
        ToolId::Table
    }

    fn handle(&self, store: &mut Store, intent: Intent) -> Option<Request> {
        if let Intent::Edit(edit) = intent {
            store.edit(edit);
        }
        None
    }

    fn view(&self, store: &Store, views: &mut Views) {
        views.editor = store.editor.as_ref().and_then(|it| EditorView::of(store, it).map(Rc::new));
    }
}
