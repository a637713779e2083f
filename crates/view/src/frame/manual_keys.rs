//! The keys of manual mode and of notes, which need more than the released `Situation`.

use super::pending::{Pending, oldest_first};
use crate::state::intent::Intent;
use crate::state::msg::Msg;
use crate::state::store::Store;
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
    let (is_manual, selected) = (store.play.is_manual(), store.selected.message());
    let act = match key {
        "A" => return Some(Intent::BeginNote),
        "Escape" if store.note.is_some() => return Some(Intent::TypeNote(None)),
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
