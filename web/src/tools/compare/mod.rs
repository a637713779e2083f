//! The Compare tab.

pub(super) mod panel;
mod plot;
mod trials;
pub(super) mod workers;

use super::lab_tool::{LabSlot, LabTool};
use crate::dispatch::Dispatch;
use crate::workers::Pool;
use std::cell::RefCell;
use view::msg::Msg;
use view::tools::Content;
use view::{Effect, Lab};
use view_player::words::Language;
use yew::{Html, html};

#[derive(Default)]
pub(super) struct Compare {
    workers: RefCell<Option<Pool>>,
}

impl LabTool for Compare {
    fn view(&self, slot: LabSlot, language: Language, dispatch: &Dispatch<Msg>) -> Option<Html> {
        let LabSlot::Drawer(drawer) = slot else { return None };
        let Content::Compare(view, trials) = &*drawer.content else { return None };
        let content = match trials {
            Some(trials) => trials::compare(view, trials, language, dispatch),
            None => panel::one_run(view, language, dispatch),
        };
        Some(html! { <div class="drawer-body compare">{ content }</div> })
    }

    fn perform(&self, effect: &Effect, _: &Lab, dispatch: &Dispatch<Msg>) {
        if let Effect::Trials(task) = effect {
            self.workers.replace(task.as_deref().map(|task| workers::start(task, dispatch)));
        }
    }
}
