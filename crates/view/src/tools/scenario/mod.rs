//! The scenario editor.

pub(crate) mod lab;
pub(crate) mod state;
pub(crate) mod task;
mod update;
pub(crate) mod view;

use super::views::Views;
use crate::state::effect::Effect;
use crate::state::lab::{Handler, Lab};
use crate::state::msg::Msg;
use crate::state::work::Edit;
use crate::tools::drawer::Content;
use crate::tools::scenario::state::ScenarioMsg;
use crate::tools::scenario::view::ScenarioView;
use view_player::choice::Tool;

#[derive(Debug)]
pub(super) struct Scenario;

impl Handler for Scenario {
    fn handle(&self, lab: &mut Lab, msg: Msg) -> Option<Effect> {
        let Msg::Scenario(msg) = msg else { return None };
        match msg {
            ScenarioMsg::Edit(text) => update::edit_text(lab, text),
            ScenarioMsg::TypeOver(text) => update::start_text(lab, text, Edit::Type),
            ScenarioMsg::PasteOver(text) => update::start_text(lab, text, Edit::Confirm),
            ScenarioMsg::File(text) => update::read_file(lab, text),
            ScenarioMsg::Run => update::run(lab),
            ScenarioMsg::Correct(position) => update::correct(lab, position),
            ScenarioMsg::NewLesson => {
                update::start_text(lab, scenario::template(lab.player.language), Edit::Type);
            }
            ScenarioMsg::DiscardDraft => update::discard_draft(lab),
            ScenarioMsg::Save => return Some(update::saved(lab)),
            ScenarioMsg::CopyText => {
                return Some(Effect::Copy(update::editor_text(lab)));
            }
            ScenarioMsg::CopyTrace => {
                let scenario = lab.player.with_code(lab.player.playback.judged_scenario());
                return Some(Effect::Copy(scenario::trace(&scenario)));
            }
            ScenarioMsg::RestoreDraft => update::restore_draft(lab),
            ScenarioMsg::SeekToLine(line) => update::follow_line(lab, line),
            ScenarioMsg::Present => update::present(lab),
        }
        None
    }

    fn after_message(&self, lab: &mut Lab) -> Option<Effect> {
        if lab.player.playback.log().is_none() {
            update::judge(lab);
        }
        None
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(lab: &Lab, views: &mut Views) {
    if lab.shown_tool() == Some(Tool::Scenario) {
        views.set_drawer(Content::Scenario(ScenarioView::of(lab)));
    }
}
