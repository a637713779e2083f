//! The events that reach the root: those of the document, and those of its own parts.

use super::host::FromHost;
use super::opening;
use super::panes::Pane;
use crate::dispatch::Dispatch;
use crate::panel::glossary;
use crate::ports::{self, Listener};
use crate::screen::DroppedFile;
use crate::tools::Factory;
use std::cell::Cell;
use std::rc::Rc;
use view::geometry::Size;
use view::msg::Msg;
use view::stage::Screen;
use view::tools::TableMsg;
use view::{Route, ToolGroup};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlElement, KeyboardEvent, MouseEvent};
use yew::prelude::*;

/// A message to the root component.
pub(crate) enum AppMsg {
    /// The user, or a link.
    Store(Msg),
    /// The inbox has another message.
    Inbox,
    /// The browser draws a frame at this time.
    Frame(f64),
    /// A frame has been painted, and the deferred work can continue.
    Work,
    /// A panel has this size.
    Measured(Pane, Size),
    /// A key was pressed.
    Key(KeyboardEvent),
    /// Moves the focus to the element of this name, with this many attempts.
    Focus(String, u8),
    /// Updates the address, because the run has paused or the page is left.
    UpdateAddress,
    /// Saves the last change at once, because a link or a reload is about to leave its entry of the history.
    Save,
    /// The address has changed: true if it names another screen, which may still have to be downloaded.
    Leaving(bool),
    /// Opens the exercise of a user server, with the run up to this moment.
    BackToCode,
    /// The page around this one says something.
    Host(FromHost),
    /// A group of tools has arrived.
    Downloaded(ToolGroup, Factory),
    /// The user does not wait for the missing tools any longer.
    CancelDownload,
    /// The texts for which messages wait have arrived, or the user has cancelled their download.
    TextDownloadFinished(bool),
    /// Files were dropped on the page.
    Dropped(Vec<DroppedFile>),
}

/// The listeners of the document and the handler of its keys. Their events go to `sender` or to the store.
pub(super) fn listeners(
    sender: &Callback<AppMsg>,
    dispatch: &Dispatch,
) -> ([Listener; 9], Callback<KeyboardEvent>) {
    // A control that was clicked with a pointer lets the keys go: they are the page's again.
    // The list of a select opens with a click, and lets them go once something was chosen.
    let by_pointer = Rc::new(Cell::new(false));
    let pressed = by_pointer.clone();
    let words = sender.clone();
    let on_click = move |event: Event| {
        if let Some(word) = glossary::clicked_term(&event) {
            words.emit(AppMsg::Store(Msg::ExplainTerm(word)));
        }
        let target: Option<Element> = event.target().and_then(|it| it.dyn_into().ok());
        if target.as_ref().is_some_and(|it| it.closest("a[href]").ok().flatten().is_some()) {
            words.emit(AppMsg::Save);
        }
        ports::close_dropdown(target.as_ref());
        let is_pointers = event.dyn_ref::<MouseEvent>().is_some_and(|event| 0 < event.detail());
        pressed.set(is_pointers);
        if is_pointers {
            ports::release_focus(ports::SelectState::Open);
        }
    };
    let typed = by_pointer.clone();
    let on_change = move |_: Event| {
        if by_pointer.get() {
            ports::release_focus(ports::SelectState::Chosen);
        }
    };
    let keys = sender.clone();
    let shortcuts = dispatch.clone();
    let on_key = move |event: KeyboardEvent| {
        typed.set(false);
        if event.key() == "Escape" && ports::close_dropdown(None) {
            return;
        }
        if is_page_key(&event) {
            keys.emit(AppMsg::Key(event));
        } else if let Some(msg) = shortcut(&event) {
            event.prevent_default();
            shortcuts.emit(msg);
        }
    };
    let pasted = dispatch.clone();
    let on_paste = move |event: Event| {
        if let Some(text) = is_for_editor().then(|| clipboard_text(&event)).flatten() {
            pasted.emit(Msg::Table(TableMsg::Paste(text)));
        }
    };
    let leave = sender.clone();
    let unload = sender.clone();
    let popped = sender.clone();
    let on_unload = move |_: Event| {
        // Some fields report their text only when they lose the focus.
        if let Some(field) = ports::find("input:focus") {
            drop(field.unchecked_into::<HtmlElement>().blur());
        }
        unload.emit(AppMsg::Save);
    };
    let on_leave = move |_: Event| leave.emit(AppMsg::UpdateAddress);
    // Back and Forward bring what was kept; an address that the user typed has nothing with it.
    let on_pop = move |_: Event| {
        // The root shows the screen for that route then.
        let is_leaving = opening::route() != Route::Lab;
        popped.emit(AppMsg::Leaving(is_leaving));
        if is_leaving {
            return;
        }
        let (_, fragment) = ports::address();
        let msg = match opening::visit_at(&fragment) {
            Some(visit) if opening::is_recent_run(&fragment) => Msg::Reload(Box::new(visit)),
            Some(visit) => Msg::Navigate(Box::new(visit)),
            None => Msg::OpenFragment(opening::run_at(&fragment).to_owned()),
        };
        popped.emit(AppMsg::Store(msg));
    };
    // The browser takes Escape for itself in full screen.
    let resized = sender.clone();
    let on_screen = move |_: Event| {
        if !ports::is_full_screen() && ports::find(".is-presented").is_some() {
            resized.emit(AppMsg::Store(Msg::SetScreen(Screen::Stage)));
        }
    };
    let window = ports::window();
    let listeners = [
        Listener::new(window.clone().into(), "click", on_click),
        Listener::new(window.clone().into(), "change", on_change),
        Listener::new(window.clone().into(), "paste", on_paste),
        Listener::new(window.clone().into(), "beforeunload", on_unload),
        Listener::new(window.clone().into(), "pagehide", on_leave),
        Listener::new(window.clone().into(), "popstate", on_pop),
        Listener::new(window.clone().into(), "focusin", |_| ports::mark_focus_in_panel()),
        Listener::new(window.clone().into(), "focusout", |_| ports::mark_focus_in_panel()),
        Listener::new(window.into(), "fullscreenchange", on_screen),
    ];
    (listeners, on_key.into())
}

/// The message of a key with Ctrl or Cmd. A text field keeps its own Undo, and a dialog hides the run.
fn shortcut(event: &KeyboardEvent) -> Option<Msg> {
    const TEXT_FIELDS: &str =
        "input:not([type=range], [type=checkbox], [type=radio]), textarea, .scenario-field";
    let has_modifier = (event.ctrl_key() || event.meta_key()) && !event.alt_key();
    if !has_modifier || ports::focus_is_within(TEXT_FIELDS) || ports::find("dialog[open]").is_some()
    {
        return None;
    }

    let key = view::keys::name(&event.key(), &event.code(), false).to_ascii_lowercase();
    match (key.as_str(), event.shift_key()) {
        ("z", false) => Some(Msg::Undo),
        ("z", true) => Some(Msg::Redo),
        // Cmd+Y opens the browser's history.
        ("y", false) if event.ctrl_key() => Some(Msg::Redo),
        ("enter", false) if is_for_editor() => Some(Msg::Table(TableMsg::Run)),
        _ => None,
    }
}

/// True if the log editor's table takes keys and pasted text.
fn is_for_editor() -> bool {
    ports::find(".log-editor .grid").is_some()
        && ports::find("dialog[open]").is_none()
        && !ports::focus_is_within("input, textarea")
}

fn clipboard_text(event: &Event) -> Option<String> {
    let data = js_sys::Reflect::get(event, &"clipboardData".into()).ok()?;
    data.dyn_into::<web_sys::DataTransfer>().ok()?.get_data("text/plain").ok()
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
