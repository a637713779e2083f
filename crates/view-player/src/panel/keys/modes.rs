//! The meanings of keys that depend on a mode.
//!
//! Each function belongs to one row of the table in `keys.rs`, and gets only that row's keys.

use crate::panel::menu::MenuView;
use crate::panel::pending::{PendingPanel, filtered, oldest_first};
use crate::state::choice::MenuTarget;
use crate::state::msg::PlayerMsg;
use crate::state::player::{AnyPlayer, Player};
use crate::state::selection::Selection;
use sim::{Action, MessageAction};

/// A key that was pressed on a page.
#[derive(Clone, Copy)]
pub struct Keystroke<'a> {
    /// The key, as [`name`](crate::keys::name) calls it.
    pub key: &'a str,
    /// The player that is shown.
    pub player: &'a AnyPlayer,
    /// The same player, unless it has an imported log.
    pub run: Option<&'a Player>,
    /// The menu that the page shows. It comes from the card's download, so the player cannot compute it.
    pub menu: Option<&'a MenuView>,
    /// True if only the stage is shown, which has no messages and links to select.
    pub is_on_stage: bool,
}

fn perform(action: impl Into<Action>) -> PlayerMsg {
    PlayerMsg::Act(action.into())
}

pub(crate) fn toggle_manual_mode(Keystroke { player, .. }: Keystroke<'_>) -> Option<PlayerMsg> {
    Action::set_manual(!player.is_manual()).map(perform)
}

/// Selects the next message in flight, and after the last one the first.
pub(crate) fn next_message(
    Keystroke { player, is_on_stage, .. }: Keystroke<'_>,
) -> Option<PlayerMsg> {
    let selected = player.selected.message();
    let messages = oldest_first(player.world()?);
    let next =
        messages.iter().skip_while(|it| Some(it.id) != selected).nth(1).or(messages.first())?;
    if Some(next.id) == selected || is_on_stage {
        return None;
    }
    Some(PlayerMsg::SelectMessage(next.id))
}

/// Selects the next link, or the first one of the selected server.
pub(crate) fn next_link(Keystroke { player, is_on_stage, .. }: Keystroke<'_>) -> Option<PlayerMsg> {
    if is_on_stage {
        return None;
    }

    let servers = player.world()?.all_servers();
    let mut links = Vec::new();
    for one in servers.iter() {
        links.extend(servers.iter().filter(|other| *other > one).map(|other| (one, other)));
    }

    let next = match player.selected.selection {
        Some(Selection::Link(one, other)) => links.iter().find(|link| **link > (one, other)),
        Some(Selection::Server(id)) => links.iter().find(|(one, other)| *one == id || *other == id),
        Some(Selection::Message(_) | Selection::Site(_)) | None => None,
    };
    let &(one, other) = next.or(links.first())?;
    Some(PlayerMsg::OpenMenu(MenuTarget::Link(one, other)))
}

/// Selects, delivers or duplicates a pending message.
pub(crate) fn pending_messages(
    Keystroke { key, run, is_on_stage, .. }: Keystroke<'_>,
) -> Option<PlayerMsg> {
    let player = run?;
    let selected = player.selected.message();
    if key == "D" {
        return Some(perform(MessageAction::Duplicate(selected?)));
    }
    if !player.playback.is_manual() || is_on_stage {
        return None;
    }
    if key == "Enter" {
        return Some(perform(MessageAction::Deliver(selected?)));
    }
    if key == " " {
        return PendingPanel::of(player, false).next.map(perform);
    }
    let messages = filtered(player);
    let position = match messages.iter().position(|message| Some(message.id) == selected) {
        Some(position) if key == "ArrowUp" => position.checked_sub(1)?,
        Some(position) => position + 1,
        None => 0,
    };
    Some(PlayerMsg::PreviewMessage(messages.get(position)?.id))
}
