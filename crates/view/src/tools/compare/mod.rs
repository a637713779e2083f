//! The Compare tab, which starts a second run and explains how it differs, or plots the failover of many runs.

pub(crate) mod state;
pub(crate) mod trials;
mod update;
pub(crate) mod view;

use super::views::Views;
use crate::state::effect::Effect;
use crate::state::lab::{Handler, Lab};
use crate::state::msg::Msg;
use crate::tools::compare::view::{CompareView, compared_script};
use crate::tools::drawer::Content;
use trials::view::TrialsView;
use view_player::choice::Tool;

#[derive(Debug)]
pub(super) struct Compare;

impl Handler for Compare {
    fn handle(&self, lab: &mut Lab, msg: Msg) -> Option<Effect> {
        let msg = match msg {
            Msg::Trials(msg) => return trials::update::handle(lab, msg),
            Msg::Compare(msg) => msg,
            _ => return None,
        };

        let comparison = lab.compare.update(msg, lab.player.playback.timeline())?;
        let script = compared_script(&lab.compare, &lab.player.playback);
        if comparison.changed(script) == *script {
            return None;
        }

        if lab.compare.trials.study().is_some() {
            trials::update::add_difference(lab, comparison.change);
            return Some(Effect::UpdateAddress);
        }
        lab.start_comparison(comparison);
        None
    }

    fn after_message(&self, lab: &mut Lab) -> Option<Effect> {
        trials::sync::sync(lab)
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(lab: &Lab, views: &mut Views) {
    if lab.shown_tool() == Some(Tool::Compare) {
        let trials = Some(Box::new(TrialsView::of(lab)));
        views.set_drawer(Content::Compare(CompareView::of(lab), trials));
    }
}
