//! The What if panel, and the worker of the exhaustive search.

pub(super) mod panel;
pub(super) mod worker;

use super::tool::{Slot, Tool};
use crate::dispatch::Dispatch;
use crate::workers::Pool;
use std::cell::RefCell;
use view::internal::Effect;
use view::store::Store;
use view::words::Language;
use yew::Html;

#[derive(Default)]
pub(super) struct Exhaustive {
    worker: RefCell<Option<Pool>>,
}

impl Tool for Exhaustive {
    fn view(&self, slot: Slot, language: Language, dispatch: &Dispatch) -> Option<Html> {
        let Slot::Answers(answers) = slot else { return None };
        Some(panel::what_if(answers, language, dispatch))
    }

    fn perform(&self, effect: &Effect, _: &Store, dispatch: &Dispatch) {
        if let Effect::Exhaustive(task) = effect {
            self.worker.replace(task.as_deref().map(|task| worker::start(task, dispatch)));
        }
    }
}
