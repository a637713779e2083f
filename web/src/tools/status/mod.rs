//! The Status tab.

mod metrics;
mod servers;

use super::lab_tool::{LabSlot, LabTool};
use crate::dispatch::Dispatch;
use view::msg::Msg;
use view::tools::Content;
use view_player::words::Language;
use yew::Html;

pub(super) struct Status;

impl LabTool for Status {
    fn view(&self, slot: LabSlot, language: Language, dispatch: &Dispatch<Msg>) -> Option<Html> {
        let LabSlot::Drawer(drawer) = slot else { return None };
        let Content::Status(Some(view)) = &*drawer.content else { return None };
        Some(servers::status(view, language, dispatch))
    }
}
