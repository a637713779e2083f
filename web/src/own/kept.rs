//! The code of each exercise in the browser's storage.

use crate::ports;
use workshop::{Exercise, Kept};

fn key(exercise: &Exercise, part: &str) -> String {
    format!("raft-playground.own.{}.{part}", exercise.name)
}

pub(super) fn recall(exercise: &Exercise) -> Kept {
    Kept { code: ports::recall(&key(exercise, "code")), is_done: is_done(exercise) }
}

/// True if a search once found nothing in this exercise.
pub(super) fn is_done(exercise: &Exercise) -> bool {
    ports::recall(&key(exercise, "done")).is_some()
}

pub(super) fn keep(exercise: &Exercise, kept: &Kept) {
    for (part, value) in [("code", kept.code.as_deref()), ("done", kept.is_done.then_some("yes"))] {
        if let Some((storage, value)) = ports::storage().zip(value) {
            // A full or forbidden storage forgets; the file can still be saved.
            drop(storage.set_item(&key(exercise, part), value));
        }
    }
}
