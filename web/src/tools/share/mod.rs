//! The Share dialog.

mod destination;
mod dialog;
mod field;
mod gif;
mod link;
mod pictures;
mod png;
mod preview;
mod range;

use super::lab_tool::{LabSlot, LabTool};
use crate::dispatch::Dispatch;
use dialog::ShareDialog;
use pictures::Pictures;
use std::cell::RefCell;
use std::rc::Rc;
use view::msg::Msg;
use view::tools::Dialog;
use view::{Lab, Page};
use view_player::words::Language;
use yew::{Html, html};

#[derive(Default)]
pub(super) struct Share {
    /// The pictures of the open dialog, which are drawn again only for another figure.
    pictures: RefCell<Option<Rc<Pictures>>>,
}

impl LabTool for Share {
    fn view(&self, slot: LabSlot, language: Language, dispatch: &Dispatch<Msg>) -> Option<Html> {
        let LabSlot::Dialog(Dialog::Share(view), context) = slot else { return None };
        Some(html! {
            <ShareDialog
                view={view.clone()}
                pictures={self.pictures.borrow().clone()?}
                has_user_code={context.has_user_code}
                {language}
                dispatch={dispatch.clone()}
            />
        })
    }

    fn prepare(&self, page: &Page, lab: &Lab) {
        let mut pictures = self.pictures.borrow_mut();
        let Some(Dialog::Share(view)) = page.dialog.as_deref() else {
            *pictures = None;
            return;
        };

        let key = pictures::Key::of(view, page);
        if pictures.as_ref().is_none_or(|drawn| drawn.key != key) {
            *pictures = Some(Rc::new(Pictures::new(key, lab)));
        }
    }
}
