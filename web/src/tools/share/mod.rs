//! The Share dialog.

mod dialog;
mod field;
mod film;
mod pictures;
mod png;

use super::tool::{Slot, Tool};
use crate::dispatch::Dispatch;
use dialog::ShareDialog;
use std::cell::RefCell;
use view::frame::Dialog;
use view::internal::Page;
use view::store::Store;
use view::words::Language;
use yew::{Html, html};

#[derive(Default)]
pub(super) struct Share {
    drawn: RefCell<pictures::Drawn>,
}

impl Tool for Share {
    fn view(&self, slot: Slot, language: Language, dispatch: &Dispatch) -> Option<Html> {
        let Slot::Dialog { panel, engine, has_user_code } = slot else { return None };
        let Dialog::Share { text, film, .. } = &panel.view else { return None };
        let sharing = &panel.sharing;
        let exports = sharing.exports.clone()?;
        Some(html! {
            <ShareDialog
                sharing={sharing.clone()}
                text={text.clone()}
                film={film.clone().map(|it| (it, exports.animation.clone()))}
                {exports}
                picture={self.drawn.borrow().picture()?}
                begins={sharing.is_from_start}
                is_foreign={has_user_code}
                engine={engine.to_owned()}
                {language}
                dispatch={dispatch.clone()}
            />
        })
    }

    fn prepare(&self, page: &Page, store: &Store) {
        let dialog = page.dialog.as_ref();
        let is_from_start = dialog.is_some_and(|it| it.sharing.is_from_start == Some(true));
        self.drawn.borrow_mut().follow(dialog.map(|it| &it.view), is_from_start, store);
    }
}
