//! The browser's question before a tab closes with work that could not be stored.

use super::document::window;
use super::listener::Listener;
use std::cell::RefCell;
use web_sys::Event;

/// A kind of the user's work.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Work {
    Runs,
    /// The shown run, which is too long for the storage.
    LongRun,
    Lessons,
    Code,
}

thread_local! {
    /// A listener for each kind that is not stored. While there is one, the page cannot be cached for Back.
    static GUARDS: RefCell<Vec<(Work, Listener)>> = const { RefCell::new(Vec::new()) };
}

/// Notes whether all work of this kind is stored.
pub(crate) fn set_saved(work: Work, is_saved: bool) {
    GUARDS.with_borrow_mut(|guards| {
        guards.retain(|(guarded, _)| *guarded != work);
        if !is_saved {
            let ask = |event: Event| event.prevent_default();
            guards.push((work, Listener::new(window().into(), "beforeunload", ask)));
        }
    });
}

/// True if all work of this kind is stored.
pub(crate) fn is_saved(work: Work) -> bool {
    GUARDS.with_borrow(|guards| guards.iter().all(|(guarded, _)| *guarded != work))
}
