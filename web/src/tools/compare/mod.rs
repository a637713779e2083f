//! The Compare tab.

pub(super) mod panel;

use super::tool::{Slot, Tool};
use crate::dispatch::Dispatch;
use view::frame::Content;
use view::words::Language;
use yew::Html;

pub(super) struct Compare;

impl Tool for Compare {
    fn view(&self, slot: Slot, language: Language, dispatch: &Dispatch) -> Option<Html> {
        let Slot::Drawer { content: Content::Compare(view), .. } = slot else { return None };
        Some(panel::compare(view, language, dispatch))
    }
}
