//! The keys of manual mode, notes and the log editor, which need more than the released `Situation`.

use super::pending::{Pending, oldest_first};
use crate::state::intent::Intent;
use crate::state::msg::Msg;
use crate::state::store::Store;
use crate::tools::find::question::state::SearchMsg;
use crate::tools::table::state::Edit;
use sim::MessageAct;
use sim::internal::set_manual;

/// The intent of a key; none if the table of keys decides.
#[must_use]
pub fn manual_key(key: &str, store: &Store) -> Option<Intent> {
    let is_taken =
        store.dialogs.open.is_some() || store.selected.is_menu_open || store.composing.is_some();
    if is_taken {
        return None;
    }
    if let Some(editor) = &store.editor {
        return Some(Intent::Edit(match key {
            // The browser needs these.
            "Tab" => return None,
            _ if 1 < key.len() && key.starts_with('F') => return None,
            "Escape" if editor.text.is_some() => Edit::Type(None),
            "Escape" if editor.is_copy && editor.undo.is_empty() => Edit::Close,
            _ => Edit::Key(key.to_owned()),
        }));
    }
    let is_manual = store.play.is_manual();
    let selected = store.selected.message();
    let act = match key {
        "L" => return Some(Intent::Edit(Edit::Open)),
        "q" if store.entry.is_none() && store.selected.server().is_none() => {
            return Some(Intent::Search(SearchMsg::Open));
        }
        // The last entry of the selected server, and then each one before it.
        "q" => {
            let (id, index) =
                store.entry.map(|(id, index)| (id, index.saturating_sub(1))).or_else(|| {
                    let id = store.selected.server()?;
                    Some((
                        id,
                        store.timeline().world().server(id)?.node().log().last_index().0 as usize,
                    ))
                })?;
            return Some(Intent::Edit(Edit::Select(id, index)));
        }
        "A" => return Some(Intent::BeginNote),
        // Cancel discards a text; a slip of the finger does not.
        "Escape" if store.note.as_ref().is_some_and(String::is_empty) => {
            return Some(Intent::TypeNote(None));
        }
        "k" => set_manual(!is_manual)?,
        "D" => MessageAct::Duplicate(selected?).into(),
        "Enter" if is_manual => MessageAct::Deliver(selected?).into(),
        " " if is_manual => Pending::of(store).next?,
        "ArrowUp" | "ArrowDown" if is_manual => {
            let all = oldest_first(store.timeline().world());
            let place = match (all.iter().position(|it| Some(it.id) == selected), key) {
                (Some(place), "ArrowUp") => place.checked_sub(1)?,
                (Some(place), _) => place + 1,
                (None, _) => 0,
            };
            return Some(Intent::Preview(all.get(place)?.id));
        }
        _ => return None,
    };
    Some(Msg::Act(act).into())
}
