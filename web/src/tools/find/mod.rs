//! The tool "Can it fail?", and the workers of its searches.

pub(super) mod answers;
mod panel;
pub(super) mod question_worker;
pub(super) mod workers;

use super::lab_tool::{LabSlot, LabTool};
use crate::dispatch::Dispatch;
use crate::workers::Pool;
use std::cell::RefCell;
use std::rc::Rc;
use view::msg::Msg;
use view::tools::Content;
use view::{Effect, Lab};
use view_player::words::Language;
use workers::Search;
use yew::Html;

#[derive(Default)]
pub(super) struct Find {
    search: RefCell<Option<Rc<Search>>>,
    question: RefCell<Option<Pool>>,
}

impl LabTool for Find {
    fn view(&self, slot: LabSlot, language: Language, dispatch: &Dispatch<Msg>) -> Option<Html> {
        let LabSlot::Drawer(drawer) = slot else { return None };
        let Content::Find(view, answers) = &*drawer.content else { return None };
        Some(panel::find(view, answers, language, dispatch))
    }

    fn perform(&self, effect: &Effect, _: &Lab, dispatch: &Dispatch<Msg>) {
        if let Effect::Find(task) = effect {
            self.search.take();
            self.search.replace(task.clone().map(|task| Search::start(task, dispatch)));
        } else if let Effect::Search(task) = effect {
            self.question
                .replace(task.as_deref().map(|task| question_worker::start(task, dispatch)));
        }
    }
}
