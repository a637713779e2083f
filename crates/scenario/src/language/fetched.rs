//! The languages that the page has fetched, by their position.

use super::lines::Lines;
use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;
use once_cell::race::OnceBox;

const MAX_LANGUAGES: usize = 16;

pub(super) struct Fetched {
    pub(super) lines: Lines,
    /// The language's `scenarios.txt`.
    pub(super) scenarios: String,
    /// Its translations, each after its English text.
    pub(super) pairs: Vec<(String, String)>,
}

static FETCHED: [OnceBox<Fetched>; MAX_LANGUAGES] = [const { OnceBox::new() }; MAX_LANGUAGES];

pub(super) fn get(position: usize) -> Option<&'static Fetched> {
    FETCHED.get(position)?.get()
}

/// Keeps the first texts of a language.
pub(super) fn install(position: usize, fetched: Fetched) {
    if let Some(cell) = FETCHED.get(position) {
        cell.get_or_init(|| Box::new(fetched));
    }
}
