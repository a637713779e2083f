//! The editing of a field in the card, with a preview from a copy of the world.

use super::state::CardMsg;
use crate::state::player::Player;
use crate::state::selection::Selection;
use playback::ServerState;
use scenario::typography::join;
use scenario::{Language, by_weight, decision_in, explain_violation, refusal_text, text};
use sim::{Action, EditTarget, Field, MessageAction, World};

/// A field that a click edits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Editable {
    /// The field.
    pub field: Field,
    /// The present value.
    pub value: String,
    /// The value before the edit that made it, if one did.
    pub old: Option<String>,
}

/// The open field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Editing {
    /// The field.
    pub field: Field,
    /// The present value.
    pub old: String,
    /// The new value.
    pub new: String,
    /// True if there is only one other value, so nothing needs typing.
    pub is_fixed: bool,
    /// The effect of the edit, or the reason why it is impossible.
    pub preview: Result<String, String>,
}

pub(super) fn update(player: &mut Player, step: CardMsg) {
    match step {
        CardMsg::Begin(field) => begin(player, field),
        CardMsg::Type(value) => player.edited_value = value,
        CardMsg::Apply => {
            let Some((target, field)) = target(player).zip(player.selected.editing) else { return };
            if let Ok(chosen) = action(player, target, field) {
                player.selected.editing = None;
                player.act(chosen);
            }
        }
        CardMsg::Cancel => player.selected.editing = None,
    }
}

fn begin(player: &mut Player, field: Field) {
    let Some(present) = editable(player).into_iter().find(|it| it.field == field) else { return };
    player.pace.pause();
    player.selected.editing = Some(field);
    player.edited_value = only_other_value(&present).map_or(present.value, str::to_owned);
}

fn only_other_value(present: &Editable) -> Option<&'static str> {
    match present.field {
        Field::VoteGranted => Some(if present.value == "true" { "false" } else { "true" }),
        Field::Data => Some("empty"),
        Field::Role => Some("leader"),
        Field::Term
        | Field::Members
        | Field::CurrentTerm
        | Field::VotedFor
        | Field::LastLogIndex => None,
    }
}

/// The selected server or message.
fn target(player: &Player) -> Option<EditTarget> {
    match player.selected.selection {
        Some(Selection::Server(id)) => Some(EditTarget::Server(id)),
        Some(Selection::Message(id)) => Some(EditTarget::Message(id)),
        Some(Selection::Link(..) | Selection::Site(_)) | None => None,
    }
}

/// The editable fields of the card; none where nothing can ever be edited.
pub(super) fn editable(player: &Player) -> Vec<Editable> {
    let world = player.timeline().world();
    let is_raft = !world.settings().raft.paxos && world.settings().user_servers.is_none();
    match target(player) {
        Some(target) if is_raft => {
            Field::ALL.into_iter().filter_map(|field| present(world, target, field)).collect()
        }
        Some(_) | None => Vec::new(),
    }
}

fn present(world: &World, target: EditTarget, field: Field) -> Option<Editable> {
    let number = match target {
        EditTarget::Server(id) => field.of_server(world.server(id)?)?,
        EditTarget::Message(id) => field.of_message(&world.message(id)?.message)?,
    };
    let value = match (field, target) {
        (Field::Role, EditTarget::Server(id)) => {
            ServerState::of(world, world.server(id)?).name(Language::ENGLISH).to_lowercase()
        }
        (_, _) => field.format(number),
    };

    let last_edit = world.edits_of(target).filter(|past| past.edit.field == field).last();
    let old = last_edit.filter(|past| past.edit.value == number).map(|past| field.format(past.old));
    Some(Editable { field, value, old })
}

pub(super) fn editing(player: &Player) -> Option<Editing> {
    let field = player.selected.editing?;
    let target = target(player)?;
    let present = present(player.timeline().world(), target, field)?;
    Some(Editing {
        field,
        is_fixed: only_other_value(&present).is_some(),
        old: present.value,
        new: player.edited_value.clone(),
        preview: action(player, target, field).map(|action| preview(player, target, field, action)),
    })
}

/// The action that the typed value makes, read as a scenario would read it.
fn action(player: &Player, target: EditTarget, field: Field) -> Result<Action, String> {
    let world = player.timeline().world();
    let subject = match target {
        EditTarget::Server(id) => id.to_string(),
        EditTarget::Message(id) => id.to_string(),
    };
    let line = format!("edit {subject} {} {}", field.name(), player.edited_value);
    let action = scenario::parse_action(&line, world.all_servers())
        .map_err(|error| error.text(player.language))?;
    world.allows(&action).map_err(|refusal| refusal_text(&refusal, player.language))?;
    Ok(action)
}

/// The effect of an edit on its server, or on the receiver of its message.
fn preview(player: &Player, target: EditTarget, field: Field, action: Action) -> String {
    let language = player.language;
    let mut world = player.timeline().world().clone();
    world.step(action);
    let effect = match target {
        EditTarget::Message(id) => {
            let record = world.step(Action::from(MessageAction::Deliver(id)));
            match by_weight(&record.consequences.rules).first() {
                Some(fired) => text!(
                    language,
                    "edit-delivered",
                    effect = decision_in(record, id.to, fired, language)
                ),
                None => text!(language, "edit-unheard", server = id.to),
            }
        }
        EditTarget::Server(id) if field == Field::Members => {
            text!(language, "edit-does-members", server = id)
        }
        EditTarget::Server(id) if field == Field::Role => {
            text!(language, "edit-does-role", server = id)
        }
        EditTarget::Server(id) if field == Field::LastLogIndex => {
            text!(language, "edit-does-log", server = id)
        }
        EditTarget::Server(id) => text!(language, "edit-does-vote", server = id),
    };

    match world.record().consequences.violations.first() {
        Some(violation) => join([effect, format!("✗ {}", explain_violation(violation, language))]),
        None => effect,
    }
}
