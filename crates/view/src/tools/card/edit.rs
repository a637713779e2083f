//! The editing of a field in the card, with a preview from a copy of the world.

use super::state::CardMsg;
use crate::state::selection::Selection;
use crate::state::store::Store;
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

pub(super) fn update(store: &mut Store, step: CardMsg) {
    match step {
        CardMsg::Begin(field) => begin(store, field),
        CardMsg::Type(value) => store.edited_value = value,
        CardMsg::Apply => {
            let Some((target, field)) = target(store).zip(store.selected.editing) else { return };
            if let Ok(chosen) = action(store, target, field) {
                store.selected.editing = None;
                store.act(chosen);
            }
        }
        CardMsg::Cancel => store.selected.editing = None,
    }
}

fn begin(store: &mut Store, field: Field) {
    let Some(present) = editable(store).into_iter().find(|it| it.field == field) else { return };
    store.player.pause();
    store.selected.editing = Some(field);
    store.edited_value = only_other_value(&present).map_or(present.value, str::to_owned);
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
fn target(store: &Store) -> Option<EditTarget> {
    match store.selected.selection {
        Some(Selection::Server(id)) => Some(EditTarget::Server(id)),
        Some(Selection::Message(id)) => Some(EditTarget::Message(id)),
        Some(Selection::Link(..) | Selection::Site(_)) | None => None,
    }
}

/// The editable fields of the card; none where nothing can ever be edited.
pub(super) fn editable(store: &Store) -> Vec<Editable> {
    let world = store.timeline().world();
    let is_raft = !world.settings().raft.paxos && world.settings().user_servers.is_none();
    match target(store) {
        Some(target) if is_raft && store.playback.log().is_none() => {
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

pub(super) fn editing(store: &Store) -> Option<Editing> {
    let field = store.selected.editing?;
    let target = target(store)?;
    let present = present(store.timeline().world(), target, field)?;
    Some(Editing {
        field,
        is_fixed: only_other_value(&present).is_some(),
        old: present.value,
        new: store.edited_value.clone(),
        preview: action(store, target, field).map(|action| preview(store, target, field, action)),
    })
}

/// The action that the typed value makes, read as a scenario would read it.
fn action(store: &Store, target: EditTarget, field: Field) -> Result<Action, String> {
    let world = store.timeline().world();
    let subject = match target {
        EditTarget::Server(id) => id.to_string(),
        EditTarget::Message(id) => id.to_string(),
    };
    let line = format!("edit {subject} {} {}", field.name(), store.edited_value);
    let action = scenario::parse_action(&line, world.all_servers())
        .map_err(|error| error.text(store.language))?;
    world.allows(&action).map_err(|refusal| refusal_text(&refusal, store.language))?;
    Ok(action)
}

/// The effect of an edit on its server, or on the receiver of its message.
fn preview(store: &Store, target: EditTarget, field: Field, action: Action) -> String {
    let language = store.language;
    let mut world = store.timeline().world().clone();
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
