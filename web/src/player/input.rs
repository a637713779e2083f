//! The clicks and keys of the document that every player takes.

use crate::dispatch::Dispatch;
use crate::panel::glossary;
use crate::ports::{self, Listener};
use std::cell::Cell;
use std::rc::Rc;
use view_player::PlayerMsg;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, KeyboardEvent, MouseEvent};
use yew::Callback;

/// The listeners of the document, and the handler of its keys. `on_page_key` gets the keys that belong to the page,
/// and `on_other_key` the rest.
pub(crate) fn listeners(
    dispatch: Dispatch,
    on_page_key: Callback<KeyboardEvent>,
    on_other_key: Callback<KeyboardEvent>,
) -> ([Listener; 4], Callback<KeyboardEvent>) {
    // A control that was clicked with a pointer lets the keys go: they are the page's again.
    // The list of a select opens with a click, and lets them go once something was chosen.
    let by_pointer = Rc::new(Cell::new(false));

    let pressed = by_pointer.clone();
    let on_click = move |event: Event| {
        if let Some(word) = glossary::clicked_term(&event) {
            dispatch.emit(PlayerMsg::ExplainTerm(word));
        }
        let target: Option<Element> = event.target().and_then(|it| it.dyn_into().ok());
        ports::close_dropdown(target.as_ref());

        let is_pointers = event.dyn_ref::<MouseEvent>().is_some_and(|event| event.detail() > 0);
        pressed.set(is_pointers);
        if is_pointers {
            ports::release_focus(ports::SelectState::Open);
        }
    };

    let typed = by_pointer.clone();
    let on_key = move |event: KeyboardEvent| {
        typed.set(false);
        if event.key() == "Escape" && ports::close_dropdown(None) {
            return;
        }
        if is_page_key(&event) { on_page_key.emit(event) } else { on_other_key.emit(event) }
    };

    let on_change = move |_: Event| {
        if by_pointer.get() {
            ports::release_focus(ports::SelectState::Chosen);
        }
    };

    let window = ports::window();
    let listeners = [
        Listener::new(window.clone().into(), "click", on_click),
        Listener::new(window.clone().into(), "change", on_change),
        Listener::new(window.clone().into(), "focusin", |_| ports::mark_focus_in_panel()),
        Listener::new(window.into(), "focusout", |_| ports::mark_focus_in_panel()),
    ];
    (listeners, on_key.into())
}

/// True if this key belongs to the page, not to the browser, a button or a text field.
fn is_page_key(event: &KeyboardEvent) -> bool {
    if event.ctrl_key() || event.alt_key() || event.meta_key() {
        return false;
    }
    let key = event.key();
    let focused = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let within = |selector: &str| {
        focused.as_ref().is_some_and(|element| element.closest(selector).ok().flatten().is_some())
    };
    if event.default_prevented() {
        return false;
    }
    if within("input:not([type=range]), textarea, select, .scenario-field") {
        return key == "Escape";
    }
    let presses = key == " " || key == "Enter";
    let slides =
        key.starts_with("Arrow") || key.starts_with("Page") || key == "Home" || key == "End";
    let turns_page = key.starts_with("Page") && within(".is-enlarged");
    let scrolls = slides
        && !turns_page
        && within(".log-scroll, .note, .requests, .story-rows, .peers, .pinned");
    !(presses && within("button, a, [role=button], summary")
        || slides && within("[type=range]")
        || scrolls)
}
