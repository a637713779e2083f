//! The log editor.

mod analysis;
pub(crate) mod state;
mod update;
pub(crate) mod view;

use super::views::Views;
use crate::state::effect::Effect;
use crate::state::lab::{Handler, Lab};
use crate::state::msg::Msg;
use crate::tools::table::view::EditorView;
use state::Analysis;
use std::rc::Rc;
use view_player::choice::{FocusTarget, Tool};

#[derive(Debug)]
pub(super) struct Table;

impl Handler for Table {
    fn handle(&self, lab: &mut Lab, msg: Msg) -> Option<Effect> {
        let Msg::Table(edit) = msg else { return None };
        // An entry that is asked about opens a tool, which takes the focus.
        let was_open = lab.drawer.tool == Some(Tool::Find);
        update::edit(lab, edit);
        (!was_open && lab.player.queried_entry.is_some())
            .then_some(Effect::Focus(FocusTarget::Drawer))
    }

    fn after_message(&self, lab: &mut Lab) -> Option<Effect> {
        if !self.has_work(lab) {
            lab.table_analysis = lab.editor.as_ref().and_then(|it| Analysis::shown(lab, it));
        }
        None
    }

    fn has_work(&self, lab: &Lab) -> bool {
        lab.editor.as_ref().is_some_and(|editor| Analysis::is_deferred(lab, editor))
    }

    fn resume_work(&self, lab: &mut Lab) {
        let analysis = lab.editor.as_ref().and_then(|editor| Analysis::of(lab, editor));
        lab.table_analysis = analysis.map(Rc::new);
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(lab: &Lab, views: &mut Views) {
    views.editor = lab.editor.as_ref().and_then(|it| EditorView::of(lab, it).map(Rc::new));
}
