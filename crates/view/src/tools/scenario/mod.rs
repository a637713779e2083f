//! The scenario editor.

pub(crate) mod state;
mod update;
pub(crate) mod view;

use super::handler::{Handler, ToolId, Views};
use crate::frame::Content;
use crate::state::choice::Tool;
use crate::state::intent::Intent;
use crate::state::msg::{Copied, DrawerMsg, Msg};
use crate::state::store::{Effect, Request, Store};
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
            Intent::RestoreDraft => store.restore_draft(),
            Intent::FollowLine(line) => store.follow_line(line),
            Intent::PresentDraft => store.present(),
            _ => {}
        }
        let Intent::Msg(Msg::Drawer(msg)) = intent else { return None };
        match msg {
            DrawerMsg::Write(text, line) => store.edit_text(text, line),
            DrawerMsg::File(bytes) => store.read_file(&bytes),
            DrawerMsg::Run => store.run(),
            DrawerMsg::Correct(place) => store.correct(place),
            DrawerMsg::NewLesson => store.write(scenario::template(store.language), String::new()),
            DrawerMsg::Reread => store.scenario.draft = None,
            DrawerMsg::Save => return Some(store.saved()),
            DrawerMsg::Copy(Copied::Text) => return Some(Request::Copy(store.editor_text())),
            _ => {}
        }
        None
    }

    fn after_message(&self, store: &mut Store) -> Option<Effect> {
        if store.play.log().is_none() {
            store.judge();
        }
        None
    }

    fn view(&self, store: &Store, views: &mut Views) {
        if store.shown_tool() == Some(Tool::Text) {
            views.drawer = Some(Content::Text(TextView::of(store)));
            views.draft = Some(Rc::new(DraftView::of(store)));
        }
    }
}
