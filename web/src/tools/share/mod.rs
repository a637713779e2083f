//! The Share dialog.

mod dialog;
mod png;

use super::tool::{Slot, Tool};
use crate::dispatch::Dispatch;
use std::cell::RefCell;
use view::internal::Page;
use view::store::Store;
use view::words::Language;
use yew::Html;

#[derive(Default)]
pub(super) struct Share {
    drawn: RefCell<dialog::Drawn>,
}

impl Tool for Share {
    fn view(&self, slot: Slot, language: Language, dispatch: &Dispatch) -> Option<Html> {
        let Slot::Dialog { dialog, annex, engine, sharing } = slot else { return None };
        let picture = self.drawn.borrow().picture()?;
        Some(dialog::share(dialog, &picture, engine, language, dispatch, (annex, sharing)))
    }

    fn prepare(&self, page: &Page, store: &Store) {
        self.drawn.borrow_mut().follow(page.frame.dialog.as_ref(), store);
    }
}
