//! The import of logs from a real cluster.

pub(crate) mod state;
mod update;
pub(crate) mod view;

use super::views::Views;
use crate::state::effect::Effect;
use crate::state::lab::{Handler, Lab};
use crate::state::msg::Msg;
use crate::tools::drawer::Content;
use crate::tools::import::state::ImportMsg;
use crate::tools::import::view::ImportView;
use view_player::choice::Tool;

#[derive(Debug)]
pub(super) struct Import;

impl Handler for Import {
    fn handle(&self, lab: &mut Lab, msg: Msg) -> Option<Effect> {
        let Msg::Import(msg) = msg else { return None };
        match msg {
            ImportMsg::Open(name, bytes) => update::open_file(lab, name, bytes),
            ImportMsg::Loaded(load) => update::load(lab, load),
            ImportMsg::Follow(does) => update::follow_log(lab, does),
            ImportMsg::ShowCluster(position) => update::show_cluster(lab, position),
            ImportMsg::Patterns(typed) => update::type_patterns(lab, typed),
            ImportMsg::Unit(unit) => update::choose_unit(lab, unit),
            ImportMsg::DateOrder(order) => update::choose_date_order(lab, order),
            ImportMsg::Reparse => update::reparse(lab),
            ImportMsg::Save => return update::save_log(lab),
        }
        None
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(lab: &Lab, views: &mut Views) {
    if lab.shown_tool() == Some(Tool::Import) {
        views.set_drawer(Content::Import(Box::new(ImportView::of(lab))));
    }
}
