//! The list of lessons.

mod dialog;

use super::lab_tool::{LabSlot, LabTool};
use crate::dispatch::Dispatch;
use view::msg::Msg;
use view::tools::Dialog;
use view_player::words::Language;
use yew::Html;

pub(super) struct Course;

impl LabTool for Course {
    fn view(&self, slot: LabSlot, language: Language, dispatch: &Dispatch<Msg>) -> Option<Html> {
        let LabSlot::Dialog(panel, _) = slot else { return None };
        let Dialog::Lessons(view) = &panel else { return None };
        Some(dialog::course(view, language, dispatch))
    }
}
