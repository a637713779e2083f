//! The frame around every dialog. A tool draws its contents.

use crate::dispatch::Dispatch;
use crate::panel::button::sign_button;
use crate::site;
use crate::tools::lab_tool::{DialogContext, LabSlot, LabTools};
use scenario::text;
use std::rc::Rc;
use view::msg::Msg;
use view::tools::Dialog;
use view_player::words::Language;
use web_sys::HtmlDialogElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) panel: Option<Rc<Dialog>>,
    pub(crate) context: DialogContext,
    pub(crate) tools: LabTools,
    pub(crate) language: Language,
    pub(crate) dispatch: Dispatch<Msg>,
}

/// The one dialog element. It stays in the document, so that closing it gives the focus back to
/// where it was.
#[component]
pub(crate) fn DialogHost(props: &Props) -> Html {
    let Props { panel, dispatch, .. } = props;
    let dialog = panel.as_deref();
    let language = props.language;
    let element = use_node_ref();
    let is_open = dialog.is_some();
    {
        let element = element.clone();
        use_effect_with(is_open, move |is_open| {
            if let Some(element) = element.cast::<HtmlDialogElement>() {
                match (*is_open, element.open()) {
                    // A dialog in the document can be shown.
                    (true, false) => drop(element.show_modal()),
                    (false, true) => element.close(),
                    (true, true) | (false, false) => {}
                }
            }
        });
    }
    let oncancel = dispatch.reform(|event: Event| {
        event.prevent_default();
        Msg::CloseDialog
    });
    let onclick = {
        let element = element.clone();
        let dispatch = dispatch.clone();
        move |event: MouseEvent| {
            // The backdrop is the element itself; all that is inside covers it.
            if event.target_dyn_into() == element.cast::<web_sys::Element>() {
                dispatch.emit(Msg::CloseDialog);
            }
        }
    };
    let is_course = matches!(dialog, Some(Dialog::Lessons(_)));
    let is_menu = matches!(dialog, Some(Dialog::Menu));
    let has_fields =
        matches!(dialog, Some(Dialog::Share(_) | Dialog::CopyFallback(_) | Dialog::Branches(_)));
    let dialog_class = classes!(
        "dialog",
        is_course.then_some("is-course"),
        is_menu.then_some("is-menu"),
        has_fields.then_some("has-fields")
    );
    html! {
        <dialog
            ref={element}
            aria-label={dialog.map(|open| heading(open, language))}
            {oncancel}
            {onclick}
        >
            if let Some(open) = dialog {
                <div class={dialog_class}>
                    <header>
                        <h2 key={heading(open, language)}>{ heading(open, language) }</h2>
                        if matches!(open, Dialog::Share(_)) { { site::help_link("playground.html#share-a-run", language) } }
                        { sign_button("plain icon", text!(language, "close"), "×", Msg::CloseDialog, dispatch) }
                    </header>
                    { props.tools.view(LabSlot::Dialog(open, &props.context), language, dispatch) }
                </div>
            }
        </dialog>
    }
}

fn heading(dialog: &Dialog, language: Language) -> &'static str {
    match dialog {
        Dialog::Lessons(_) => text!(language, "lessons-title"),
        Dialog::Share(_) => text!(language, "share"),
        Dialog::CopyFallback(_) => text!(language, "copy"),
        Dialog::Help(_) => text!(language, "help-title"),
        Dialog::Branches(_) => text!(language, "branches"),
        Dialog::Menu => text!(language, "menu"),
    }
}
