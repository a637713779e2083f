//! The Find tab, and the workers of the random search.

mod panel;
pub(super) mod workers;

use super::tool::{Slot, Tool};
use crate::dispatch::Dispatch;
use std::cell::RefCell;
use std::rc::Rc;
use view::frame::Content;
use view::internal::Effect;
use view::store::Request;
use view::store::Store;
use view::words::Language;
use workers::Search;
use yew::Html;

#[derive(Default)]
pub(super) struct Find {
    search: RefCell<Option<Rc<Search>>>,
}

impl Tool for Find {
    fn view(&self, slot: Slot, language: Language, dispatch: &Dispatch) -> Option<Html> {
        let Slot::Drawer { content: Content::Find(view), .. } = slot else { return None };
        Some(panel::find(view, language, dispatch))
    }

    fn perform(&self, effect: &Effect, _: &Store, dispatch: &Dispatch) {
        if let Effect::Request(Request::Search(task)) = effect {
            self.search.take();
            self.search.replace(task.clone().map(|task| Search::start(task, dispatch)));
        }
    }
}
