//! Sentences about edits.

use crate::language::Language;
use crate::syntax::value::with_roles;
use crate::{key, text};
use alloc::format;
use alloc::string::{String, ToString};
use sim::{Edit, EditRefusal, EditTarget, Field, PastEdit};

/// `S1`, or `S1 → S2` for a message.
fn target(edit: Edit) -> String {
    match edit.target {
        EditTarget::Message(id) => format!("{}→{}", id.from, id.to),
        EditTarget::Server(id) => id.to_string(),
    }
}

/// `S1→S2 voteGranted: false → true`.
#[must_use]
pub fn edit_label(past: &PastEdit) -> String {
    format!("{} {}", target(past.edit), past.change())
}

/// The sentence about an edit, with its old and its new value.
#[must_use]
pub fn explain_edit(past: &PastEdit, language: Language) -> String {
    let change = past.change();
    match past.edit.target {
        EditTarget::Message(id) => {
            text!(language, "edited-message", from = id.from, to = id.to, change = change)
        }
        EditTarget::Server(id) => text!(language, "edited-server", server = id, change = change),
    }
}

/// The reason why an edit is refused, with its remedy.
pub(super) fn edit_refusal_text(edit: Edit, refusal: EditRefusal, language: Language) -> String {
    let mut subject = target(edit);
    let mut limit = 0;
    let line = match refusal {
        EditRefusal::OtherAlgorithm => key!("edit-other-algorithm"),
        EditRefusal::NoMessage => key!("edit-no-message"),
        EditRefusal::NoServer(id) => {
            subject = id.to_string();
            key!("edit-no-server")
        }
        EditRefusal::Frozen(_) => key!("edit-frozen"),
        EditRefusal::WrongState(_) if edit.field == Field::Members => key!("edit-needs-running"),
        EditRefusal::WrongState(_) if edit.field == Field::Role => key!("edit-needs-candidate"),
        EditRefusal::WrongState(_) if edit.field == Field::CurrentTerm => {
            key!("edit-needs-follower")
        }
        EditRefusal::WrongState(_) => key!("edit-needs-crash"),
        EditRefusal::BusyDisk(_) => key!("edit-busy"),
        EditRefusal::CorruptDisk(..) => key!("edit-corrupt"),
        EditRefusal::Limit(_, nearest) => {
            limit = nearest;
            if edit.value > limit {
                key!("edit-too-long")
            } else if edit.field == Field::CurrentTerm {
                key!("edit-low-term")
            } else {
                key!("edit-in-snapshot")
            }
        }
        EditRefusal::Unchanged => key!("edit-unchanged"),
    };
    with_roles(
        language.format(
            line,
            &[("server", &subject), ("field", &edit.field.name()), ("limit", &limit)],
        ),
    )
}
