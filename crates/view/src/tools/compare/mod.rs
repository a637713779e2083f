//! The Compare tab, which starts a second run and explains how it differs, or plots the failover of many runs.

pub(crate) mod state;
pub(crate) mod trials;
mod update;
pub(crate) mod view;

use super::views::Views;
use crate::state::choice::Tool;
use crate::state::effect::Effect;
use crate::state::msg::Msg;
use crate::state::store::{Handler, Store};
use crate::state::tool_id::ToolId;
use crate::tools::drawer::Content;
use trials::view::TrialsView;
use view::{CompareView, compared_script};

#[derive(Debug)]
pub(super) struct Compare;

impl Handler for Compare {
    fn id(&self) -> ToolId {
        ToolId::Compare
    }

    fn handle(&self, store: &mut Store, msg: Msg) -> Option<Effect> {
        let msg = match msg {
            Msg::Trials(msg) => return trials::update::handle(store, msg),
            Msg::Compare(msg) => msg,
            _ => return None,
        };

        let comparison = store.compare.update(msg, store.playback.timeline())?;
        let script = compared_script(&store.compare, &store.playback);
        if comparison.changed(script) == *script {
            return None;
        }

        if store.compare.trials.study().is_some() {
            trials::update::add_difference(store, comparison.change);
            return Some(Effect::UpdateAddress);
        }
        store.start_comparison(comparison);
        None
    }

    fn after_message(&self, store: &mut Store) -> Option<Effect> {
        trials::sync::sync(store)
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(store: &Store, views: &mut Views) {
    if store.shown_tool() == Some(Tool::Compare) {
        let is_in_lab = store.embedded.is_none();
        let trials = if is_in_lab { Some(Box::new(TrialsView::of(store))) } else { None };
        views.set_drawer(Content::Compare(CompareView::of(store), trials));
    }
}
