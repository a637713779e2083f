//! The scenario editor.

pub(crate) mod player;
pub(crate) mod state;
pub(crate) mod task;
mod update;
pub(crate) mod view;

use super::views::Views;
use crate::state::choice::Tool;
use crate::state::effect::Effect;
use crate::state::msg::Msg;
use crate::state::store::{Handler, Store};
use crate::state::tool_id::ToolId;
use crate::state::work::Edit;
use crate::tools::drawer::Content;
use crate::tools::scenario::state::ScenarioMsg;
use view::ScenarioView;

#[derive(Debug)]
pub(super) struct Scenario;

impl Handler for Scenario {
    fn id(&self) -> ToolId {
        ToolId::Scenario
    }

    fn handle(&self, store: &mut Store, msg: Msg) -> Option<Effect> {
        let Msg::Scenario(msg) = msg else { return None };
        match msg {
            ScenarioMsg::Edit(text) => update::edit_text(store, text),
            ScenarioMsg::TypeOver(text) => update::start_text(store, text, Edit::Type),
            ScenarioMsg::PasteOver(text) => update::start_text(store, text, Edit::Confirm),
            ScenarioMsg::File(text) => update::read_file(store, text),
            ScenarioMsg::Run => update::run(store),
            ScenarioMsg::Correct(position) => update::correct(store, position),
            ScenarioMsg::NewLesson => {
                update::start_text(store, scenario::template(store.language), Edit::Type);
            }
            ScenarioMsg::DiscardDraft => update::discard_draft(store),
            ScenarioMsg::Save => return Some(update::saved(store)),
            ScenarioMsg::CopyText => {
                return Some(Effect::Copy(update::editor_text(store)));
            }
            ScenarioMsg::CopyTrace => {
                let scenario = store.with_code(store.playback.judged_scenario());
                return Some(Effect::Copy(scenario::trace(&scenario)));
            }
            ScenarioMsg::RestoreDraft => update::restore_draft(store),
            ScenarioMsg::SeekToLine(line) => update::follow_line(store, line),
            ScenarioMsg::Present => update::present(store),
        }
        None
    }

    fn after_message(&self, store: &mut Store) -> Option<Effect> {
        if store.playback.log().is_none() {
            update::judge(store);
        }
        None
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(store: &Store, views: &mut Views) {
    if store.shown_tool() == Some(Tool::Scenario) {
        views.set_drawer(Content::Scenario(ScenarioView::of(store)));
    }
}
