//! The events that reach the root: those of the document, and those of its own parts.

use super::opening;
use crate::dispatch::Dispatch;
use crate::player::route::{is_recent_run, route};
use crate::player::surface::SurfaceMsg;
use crate::ports::{self, Listener};
use crate::screen::DroppedFile;
use crate::tools::Arrival;
use view::Download;
use view::msg::Msg;
use view::tools::TableMsg;
use view_player::stage::Screen;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlElement, KeyboardEvent};
use yew::prelude::*;

/// A message to the root component.
pub(crate) enum AppMsg {
    /// The user, or a link.
    Lab(Msg),
    /// The inbox has another message.
    Inbox,
    /// A frame, a size or a timer.
    Surface(SurfaceMsg),
    /// A key was pressed.
    Key(KeyboardEvent),
    /// Updates the address, because the run has paused or the page is left.
    UpdateAddress,
    /// Saves the last change at once, because a link or a reload is about to leave its entry of the history.
    Save,
    /// The address has changed: true if it names another screen, which may still have to be downloaded.
    Leaving(bool),
    /// Opens the exercise of a user server, with the run up to this moment.
    BackToCode,
    /// A group of tools has arrived.
    Downloaded(Download, Arrival),
    /// The user does not wait for the missing tools any longer.
    CancelDownload,
    /// The texts for which messages wait have arrived, or the user has cancelled their download.
    TextDownloadFinished(bool),
    /// Files were dropped on the page.
    Dropped(Vec<DroppedFile>),
}

/// The listeners of the document that only the lab has. Their events go to `sender` or to the lab.
pub(super) fn listeners(sender: &Callback<AppMsg>, dispatch: &Dispatch<Msg>) -> [Listener; 6] {
    let clicked = sender.clone();
    let on_click = move |event: Event| {
        let target: Option<Element> = event.target().and_then(|it| it.dyn_into().ok());
        if target.is_some_and(|it| it.closest("a[href]").ok().flatten().is_some()) {
            clicked.emit(AppMsg::Save);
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
        let is_leaving = !route(view::Route::of_run).shows_run();
        popped.emit(AppMsg::Leaving(is_leaving));
        if is_leaving {
            return;
        }
        let (_, fragment) = ports::address();
        let msg = match opening::visit_at(&fragment) {
            Some(visit) if is_recent_run(&fragment) => Msg::Reload(Box::new(visit)),
            Some(visit) => Msg::Navigate(Box::new(visit)),
            None => Msg::OpenFragment(opening::run_at(&fragment).to_owned()),
        };
        popped.emit(AppMsg::Lab(msg));
    };
    // The browser takes Escape for itself in full screen.
    let resized = sender.clone();
    let on_screen = move |_: Event| {
        if !ports::is_full_screen() && ports::find(".is-presented").is_some() {
            resized.emit(AppMsg::Lab(Msg::SetScreen(Screen::Stage)));
        }
    };
    let window = ports::window();
    [
        Listener::new(window.clone().into(), "click", on_click),
        Listener::new(window.clone().into(), "paste", on_paste),
        Listener::new(window.clone().into(), "beforeunload", on_unload),
        Listener::new(window.clone().into(), "pagehide", on_leave),
        Listener::new(window.clone().into(), "popstate", on_pop),
        Listener::new(window.into(), "fullscreenchange", on_screen),
    ]
}

/// The handler of the keys with Ctrl or Cmd.
pub(super) fn shortcuts(dispatch: Dispatch<Msg>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        if let Some(msg) = shortcut(&event) {
            event.prevent_default();
            dispatch.emit(msg);
        }
    })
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

    let key =
        view_player::panel::keys::name(&event.key(), &event.code(), false).to_ascii_lowercase();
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
