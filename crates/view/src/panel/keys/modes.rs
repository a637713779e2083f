//! The meanings of keys that depend on a mode.
//!
//! Each function belongs to one row of the table in `keys.rs`, and gets only that row's keys.

use crate::panel::lesson::LessonPanel;
use crate::panel::menu::MenuView;
use crate::panel::pending::{PendingPanel, filtered, oldest_first};
use crate::state::choice::{DialogKind, MenuTarget};
use crate::state::msg::Msg;
use crate::state::selection::Selection;
use crate::state::stage::Screen;
use crate::state::store::Store;
use crate::tools::find::question::state::SearchMsg;
use crate::tools::table::state::{Editor, TableMsg};
use sim::{Action, MessageAction};

/// A key that was pressed on a page.
#[derive(Clone, Copy, Debug)]
pub struct Keystroke<'a> {
    /// The key, as [`name`](crate::keys::name) calls it.
    pub key: &'a str,
    /// The page.
    pub store: &'a Store,
    /// The menu that the page shows. It comes from the card's download, so the player cannot compute it.
    pub menu: Option<&'a MenuView>,
    /// True if the page is inside another one, where it presents no lesson.
    pub is_embedded: bool,
}

fn perform(action: impl Into<Action>) -> Msg {
    Msg::Act(action.into())
}

pub(crate) fn toggle_manual_mode(Keystroke { store, .. }: Keystroke<'_>) -> Option<Msg> {
    Action::set_manual(!store.playback.is_manual()).map(perform)
}

/// Selects the next message in flight, and after the last one the first.
pub(crate) fn next_message(Keystroke { store, .. }: Keystroke<'_>) -> Option<Msg> {
    let selected = store.selected.message();
    let messages = oldest_first(store.timeline().world());
    let next =
        messages.iter().skip_while(|it| Some(it.id) != selected).nth(1).or(messages.first())?;
    if Some(next.id) == selected || store.screen() != Screen::Lab {
        return None;
    }
    Some(Msg::SelectMessage(next.id))
}

/// Selects the next link, or the first one of the selected server.
pub(crate) fn next_link(Keystroke { store, .. }: Keystroke<'_>) -> Option<Msg> {
    if store.screen() != Screen::Lab || store.playback.log().is_some() {
        return None;
    }

    let servers = store.timeline().world().all_servers();
    let mut links = Vec::new();
    for one in servers.iter() {
        links.extend(servers.iter().filter(|other| *other > one).map(|other| (one, other)));
    }

    let next = match store.selected.selection {
        Some(Selection::Link(one, other)) => links.iter().find(|link| **link > (one, other)),
        Some(Selection::Server(id)) => links.iter().find(|(one, other)| *one == id || *other == id),
        Some(Selection::Message(_) | Selection::Site(_)) | None => None,
    };
    let &(one, other) = next.or(links.first())?;
    Some(Msg::OpenMenu(MenuTarget::Link(one, other)))
}

/// Selects, delivers or duplicates a pending message.
pub(crate) fn pending_messages(Keystroke { key, store, .. }: Keystroke<'_>) -> Option<Msg> {
    let selected = store.selected.message();
    if key == "D" {
        return Some(perform(MessageAction::Duplicate(selected?)));
    }
    if !store.playback.is_manual() || store.screen() != Screen::Lab {
        return None;
    }
    if key == "Enter" {
        return Some(perform(MessageAction::Deliver(selected?)));
    }
    if key == " " {
        return PendingPanel::of(store, false).next.map(perform);
    }
    let messages = filtered(store);
    let position = match messages.iter().position(|message| Some(message.id) == selected) {
        Some(position) if key == "ArrowUp" => position.checked_sub(1)?,
        Some(position) => position + 1,
        None => 0,
    };
    Some(Msg::PreviewMessage(messages.get(position)?.id))
}

/// Opens the field for a note, or closes it while it is empty: a slip of the finger must not discard a text.
pub(crate) fn note(Keystroke { key, store, .. }: Keystroke<'_>) -> Option<Msg> {
    if key == "A" {
        return Some(Msg::BeginNote);
    }
    let is_empty = store.note.as_ref().is_some_and(String::is_empty);
    if is_empty { Some(Msg::TypeNote(None)) } else { None }
}

/// Opens the questions. With a server selected, it asks about the last entry, and then about each one before it.
pub(crate) fn ask(Keystroke { store, .. }: Keystroke<'_>) -> Option<Msg> {
    if let Some((id, index)) = store.queried_entry {
        return Some(Msg::Table(TableMsg::Select(id, index.saturating_sub(1))));
    }
    let Some(id) = store.selected.server() else {
        return Some(Msg::Search(SearchMsg::Open));
    };
    let last_index = store.timeline().world().server(id)?.node().log().last_index();
    Some(Msg::Table(TableMsg::Select(id, last_index.0 as usize)))
}

/// Starts or ends a presentation, and turns the steps on the stage.
pub(crate) fn present(Keystroke { key, store, is_embedded, .. }: Keystroke<'_>) -> Option<Msg> {
    if is_embedded {
        return None;
    }
    let lesson = LessonPanel::of(store)?;
    let is_on_stage = store.screen() != Screen::Lab;
    // A goal is reached by playing on, so there Space keeps its usual meaning.
    let has_open_goal = lesson.goal.is_some_and(|goal| goal.explanation.is_none());
    let screen = if store.stage.presents_lab { Screen::Present } else { store.screen() };
    let has_notice = store.notices.shown.is_some();
    let is_walkthrough = store.story.pace.is_some();
    match (key, screen) {
        ("Escape", _) if is_walkthrough => Some(Msg::CloseLesson),
        (" ", _) if is_walkthrough => None,
        ("w" | "Escape", Screen::Present) => Some(Msg::SetScreen(Screen::Stage)),
        ("w", _) => Some(Msg::SetScreen(Screen::Present)),
        (_, Screen::Lab) => None,
        ("PageDown", _) => Some(Msg::Advance),
        ("PageUp", _) => Some(Msg::PreviousNote),
        ("ArrowRight", _) if is_on_stage => Some(Msg::Advance),
        (" ", _) if is_on_stage && !has_open_goal => Some(Msg::Advance),
        ("ArrowLeft", _) if is_on_stage => Some(Msg::PreviousNote),
        ("Escape", _) if !has_notice => Some(Msg::OpenDialog(DialogKind::Lessons)),
        _ => None,
    }
}

/// The meaning of a key in the log editor, which takes all keys that the browser does not need.
pub(crate) fn in_log_editor(key: &str, editor: &Editor) -> Option<Msg> {
    let is_function_key = 1 < key.len() && key.starts_with('F');
    if key == "Tab" || is_function_key {
        return None;
    }
    Some(Msg::Table(match key {
        "Escape" if editor.text.is_some() => TableMsg::Type(None),
        "Escape" if !editor.is_edited() => TableMsg::Close,
        _ => TableMsg::Key(key.to_owned()),
    }))
}
