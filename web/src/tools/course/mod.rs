//! The list of lessons.

mod dialog;

use super::tool::{Slot, Tool};
use crate::dispatch::Dispatch;
use view::tools::Dialog;
use view::words::Language;
use yew::Html;

pub(super) struct Course;

impl Tool for Course {
    fn view(&self, slot: Slot, language: Language, dispatch: &Dispatch) -> Option<Html> {
        let Slot::Dialog(panel, _) = slot else { return None };
        let Dialog::Lessons(view) = &panel else { return None };
        Some(dialog::course(view, language, dispatch))
    }
}
