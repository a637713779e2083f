//! The Share dialog.

mod animation;
mod dialog;
mod field;
mod pictures;
mod png;

use super::tool::{Slot, Tool};
use crate::dispatch::Dispatch;
use dialog::ShareDialog;
use std::cell::RefCell;
use std::rc::Rc;
use view::Page;
use view::store::Store;
use view::tools::Dialog;
use view::words::Language;
use yew::{Html, html};

#[derive(Default)]
pub(super) struct Share {
    drawn: RefCell<pictures::Drawn>,
}

impl Tool for Share {
    fn view(&self, slot: Slot, language: Language, dispatch: &Dispatch) -> Option<Html> {
        let Slot::Dialog(panel, context) = slot else { return None };
        let engine = &context.header.engine;
        let has_user_code = context.has_user_code;
        let Dialog::Share(view) = panel else { return None };
        Some(html! {
            <ShareDialog
                view={Rc::clone(view)}
                picture={self.drawn.borrow().picture()?}
                has_user_code={has_user_code}
                engine={engine.to_owned()}
                {language}
                dispatch={dispatch.clone()}
            />
        })
    }

    fn prepare(&self, page: &Page, store: &Store) {
        self.drawn.borrow_mut().follow(page.dialog.as_deref(), store);
    }
}
