//! The scenario editor.

pub(crate) mod state;
pub(crate) mod task;
mod update;
pub(crate) mod view;

use super::views::Views;
use crate::frame::Content;
use crate::state::choice::Tool;
use crate::state::intent::Intent;
use crate::state::msg::{Copied, DrawerMsg, Msg};
use crate::state::store::{Effect, Handler, Request, Store};
use crate::state::tool_id::ToolId;
use std::rc::Rc;
use view::{DraftView, TextView};

#[derive(Debug)]
pub(super) struct Scenario;

impl Handler for Scenario {
    fn id(&self) -> ToolId {
        ToolId::Scenario
    }

    fn handle(&self, store: &mut Store, intent: Intent) -> Option<Request> {
        match intent {
            Intent::RestoreDraft => update::restore_draft(store),
            Intent::SeekToLine(line) => update::follow_line(store, line),
            Intent::PresentDraft => update::present(store),
            _ => {}
        }
        let Intent::Msg(Msg::Drawer(msg)) = intent else { return None };
        match msg {
            DrawerMsg::Write(text) => update::edit_text(store, text),
            DrawerMsg::File(bytes) => update::read_file(store, &bytes),
            DrawerMsg::Run => update::run(store),
            DrawerMsg::Correct(place) => update::correct(store, place),
            DrawerMsg::NewLesson => {
                store.learned.edited = None;
                update::write(store, scenario::template(store.language));
            }
            DrawerMsg::Reread => store.scenario.draft = None,
            DrawerMsg::Save => return Some(update::saved(store)),
            DrawerMsg::Copy(Copied::Text) => {
                return Some(Request::Copy(update::editor_text(store)));
            }
            DrawerMsg::Copy(Copied::Trace) => {
                let scenario = store.with_code(store.play.judged_scenario());
                return Some(Request::Copy(scenario::trace(&scenario)));
            }
            _ => {}
        }
        None
    }

    fn after_message(&self, store: &mut Store) -> Option<Effect> {
        if store.play.log().is_none() {
            update::judge(store);
        }
        None
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(store: &Store, views: &mut Views) {
    if store.shown_tool() == Some(Tool::Text) {
        views.drawer = Some(Content::Text(TextView::of(store)));
        views.draft = Some(Rc::new(DraftView::of(store)));
    }
}
