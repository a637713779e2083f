//! The log editor.

mod editor;
mod selection;

use super::lab_tool::{LabSlot, LabTool};
use crate::dispatch::Dispatch;
use crate::panel::drawing::drawn;
use std::rc::Rc;
use view::msg::Msg;
use view_player::words::Language;
use yew::Html;

pub(super) struct Table;

impl LabTool for Table {
    fn view(&self, slot: LabSlot, language: Language, dispatch: &Dispatch<Msg>) -> Option<Html> {
        let LabSlot::Editor(view) = slot else { return None };
        let editor =
            editor::LogEditor { view: Rc::clone(view), language, dispatch: dispatch.clone() };
        Some(drawn(format!("{} editor", language.code()), editor))
    }
}
