//! The code of each exercise in the browser's storage.

use crate::ports;
use std::cell::RefCell;
use view_exercises::{Exercise, Kept, Msg, Request, Workshop};

/// The separator between earlier versions of the code.
const BETWEEN: &str = "\0";

thread_local! {
    /// The versions that could not be stored, the newest last, by exercise. They last as long as the tab.
    static UNSAVED: RefCell<Vec<(&'static str, String)>> = const { RefCell::new(Vec::new()) };
}

/// Brings back unsaved code when its exercise opens again. Behind a link it becomes an earlier version.
pub(super) fn restore_unsaved(workshop: &mut Workshop, has_link: bool) -> Vec<Request> {
    let name = workshop.exercise().name;
    let mut newest = None;
    for (_, code) in UNSAVED.with_borrow(Clone::clone).into_iter().filter(|it| it.0 == name) {
        view_exercises::archive(workshop, newest.insert(code));
    }
    if has_link {
        return Vec::new();
    }
    let Some(code) = newest else { return Vec::new() };
    let stored = workshop.code().to_owned();
    view_exercises::archive(workshop, &stored);
    workshop.update(Msg::Type(view_exercises::WHOLE_FILE, code))
}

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

/// The stored values as this tab last read or wrote them. Any other value comes from another tab.
#[derive(Default)]
pub(super) struct Stored {
    code: Option<String>,
    earlier: Option<String>,
}

impl Stored {
    fn read(exercise: &Exercise) -> Self {
        let [code, earlier] = ["code", "earlier"].map(|part| ports::recall(&key(exercise, part)));
        Self { code, earlier }
    }

    /// Takes over the earlier versions that have been stored since, and returns the code if that is new.
    fn refresh(&mut self, workshop: &mut Workshop) -> Option<String> {
        let known = core::mem::replace(self, Self::read(workshop.exercise()));
        if self.earlier != known.earlier
            && let Some(earlier) = &self.earlier
        {
            for version in earlier.split(BETWEEN) {
                view_exercises::archive(workshop, version);
            }
        }
        if self.code == known.code { None } else { self.code.clone() }
    }

    /// Shows what another tab has stored.
    pub(super) fn follow(&mut self, workshop: &mut Workshop) -> Vec<Request> {
        self.refresh(workshop).map_or(Vec::new(), |code| view_exercises::follow(workshop, code))
    }

    /// Stores the code and its earlier versions, and tells the workshop whether that worked.
    pub(super) fn keep(&mut self, workshop: &mut Workshop, kept: &Kept) {
        // A suspended tab misses storage events, and is about to overwrite newer code.
        if let Some(newer) = self.refresh(workshop) {
            view_exercises::archive(workshop, &newer);
        }
        let exercise = workshop.exercise();
        let write = |part, value: Option<&str>| {
            value.is_none_or(|value| {
                ports::storage().is_some_and(|it| it.set_item(&key(exercise, part), value).is_ok())
            })
        };
        // The stored code is overwritten only once its archived copy is safe.
        let earlier = view_exercises::earlier(workshop).join(BETWEEN);
        let is_saved = write("earlier", Some(&earlier))
            && write("code", kept.code.as_deref())
            && write("done", kept.is_done.then_some("yes"));
        UNSAVED.with_borrow_mut(|all| {
            all.retain(|it| it.0 != exercise.name);
            if !is_saved {
                let versions = view_exercises::earlier(workshop).iter().chain(&kept.code);
                all.extend(versions.map(|code| (exercise.name, code.clone())));
            }
            ports::set_saved(ports::Work::Code, all.is_empty());
        });
        view_exercises::set_saved(workshop, is_saved);
        *self = Self::read(exercise);
    }
}
