//! The Status tab: the state of each server, and metrics over time.

pub(crate) mod metrics;
pub(crate) mod view;

use super::views::Views;
use crate::state::effect::Effect;
use crate::state::lab::{Handler, Lab};
use crate::state::msg::Msg;
use crate::tools::drawer::Content;
use crate::tools::status::view::StatusView;
use view_player::choice::Tool;

#[derive(Debug)]
pub(super) struct Status;

impl Handler for Status {
    fn handle(&self, lab: &mut Lab, _: Msg) -> Option<Effect> {
        Some(Effect::Copy(StatusView::of(lab).map(|it| it.text()).unwrap_or_default()))
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(lab: &Lab, views: &mut Views) {
    if lab.shown_tool() == Some(Tool::Status) {
        views.set_drawer(Content::Status(StatusView::of(lab)));
    }
}
