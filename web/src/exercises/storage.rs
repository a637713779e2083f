//! The code of each exercise in the browser's storage.

use crate::ports::{self, BETWEEN_VERSIONS, EXERCISE};
use std::cell::RefCell;
use view_exercises::{Effect, Exercise, ExerciseState, Msg, SavedExercise};

thread_local! {
    /// The versions that could not be stored, the newest last, by exercise. They last as long as the tab.
    static UNSAVED: RefCell<Vec<(&'static str, String)>> = const { RefCell::new(Vec::new()) };
}

/// Brings back unsaved code when its exercise opens again. Behind a link it becomes an earlier version.
pub(super) fn restore_unsaved(state: &mut ExerciseState, has_link: bool) -> Vec<Effect> {
    let name = state.exercise().name;
    let mut newest = None;
    for (_, code) in UNSAVED.with_borrow(Clone::clone).into_iter().filter(|it| it.0 == name) {
        view_exercises::archive(state, newest.insert(code));
    }
    if has_link {
        return Vec::new();
    }
    let Some(code) = newest else { return Vec::new() };
    let stored = state.code().to_owned();
    view_exercises::archive(state, &stored);
    state.update(Msg::Type(view_exercises::WHOLE_FILE, code))
}

fn key(exercise: &Exercise, part: &str) -> String {
    format!("{EXERCISE}{}.{part}", exercise.name)
}

pub(super) fn load(exercise: &Exercise) -> SavedExercise {
    SavedExercise { code: ports::load(&key(exercise, "code")), is_done: is_done(exercise) }
}

/// True if a search once found nothing in this exercise.
pub(super) fn is_done(exercise: &Exercise) -> bool {
    ports::load(&key(exercise, "done")).is_some()
}

/// The stored values as this tab last read or wrote them. Any other value comes from another tab.
#[derive(Default)]
pub(super) struct Stored {
    code: Option<String>,
    earlier: Option<String>,
}

impl Stored {
    fn read(exercise: &Exercise) -> Self {
        let [code, earlier] = ["code", "earlier"].map(|part| ports::load(&key(exercise, part)));
        Self { code, earlier }
    }

    /// Takes over the earlier versions that have been stored since, and returns the code if that is new.
    fn refresh(&mut self, state: &mut ExerciseState) -> Option<String> {
        let known = core::mem::replace(self, Self::read(state.exercise()));
        if self.earlier != known.earlier
            && let Some(earlier) = &self.earlier
        {
            for version in earlier.split(BETWEEN_VERSIONS) {
                view_exercises::archive(state, version);
            }
        }
        if self.code == known.code { None } else { self.code.clone() }
    }

    /// Shows what another tab has stored.
    pub(super) fn follow(&mut self, state: &mut ExerciseState) -> Vec<Effect> {
        self.refresh(state).map_or(Vec::new(), |code| view_exercises::follow(state, code))
    }

    /// Stores the code and its earlier versions, and tells the exercise's state whether that worked.
    pub(super) fn keep(&mut self, state: &mut ExerciseState, saved: &SavedExercise) {
        // A suspended tab misses storage events, and is about to overwrite newer code.
        if let Some(newer) = self.refresh(state) {
            view_exercises::archive(state, &newer);
        }
        let exercise = state.exercise();
        let write = |part, value: Option<&str>| {
            value.is_none_or(|value| ports::store(&key(exercise, part), value))
        };
        if saved.code.is_some() {
            ports::request_persistence();
        }

        // The stored code is overwritten only once its archived copy is safe.
        let earlier = view_exercises::earlier(state).join(BETWEEN_VERSIONS);
        let is_saved = write("earlier", Some(&earlier))
            && write("code", saved.code.as_deref())
            && write("done", saved.is_done.then_some("yes"));
        UNSAVED.with_borrow_mut(|all| {
            all.retain(|it| it.0 != exercise.name);
            if !is_saved {
                let versions = view_exercises::earlier(state).iter().chain(&saved.code);
                all.extend(versions.map(|code| (exercise.name, code.clone())));
            }
            ports::set_saved(ports::Work::Code, all.is_empty());
        });
        view_exercises::set_saved(state, is_saved);
        *self = Self::read(exercise);
    }
}
