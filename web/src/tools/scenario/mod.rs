//! The scenario editor.

pub(super) mod editor;

use super::tool::{Slot, Tool};
use crate::dispatch::Dispatch;
use view::frame::Content;
use view::words::Language;
use yew::Html;

pub(super) struct Scenario;

impl Tool for Scenario {
    fn view(&self, slot: Slot, language: Language, dispatch: &Dispatch) -> Option<Html> {
        let Slot::Drawer { content: Content::Text(view), has_old_draft, .. } = slot else {
            return None;
        };
        Some(editor::text(view, has_old_draft, language, dispatch))
    }
}
