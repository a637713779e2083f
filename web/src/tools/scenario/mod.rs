//! The scenario editor.

pub(super) mod editor;
mod field;
pub(super) mod task;

use super::lab_tool::{LabSlot, LabTool};
use crate::dispatch::Dispatch;
use editor::Editor;
use view::msg::Msg;
use view::tools::Content;
use view_player::words::Language;
use yew::{Html, html};

pub(super) struct Scenario;

impl LabTool for Scenario {
    fn view(&self, slot: LabSlot, language: Language, dispatch: &Dispatch<Msg>) -> Option<Html> {
        let LabSlot::Drawer(drawer) = slot else { return None };
        let Content::Scenario(view) = &*drawer.content else { return None };
        Some(html! {
            <Editor
                view={view.clone()}
                {language}
                dispatch={dispatch.clone()}
            />
        })
    }
}
