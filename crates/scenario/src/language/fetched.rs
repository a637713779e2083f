//! The texts that the page has fetched, by the position of their language.

use super::lines::Lines;
use alloc::boxed::Box;
use once_cell::race::OnceBox;

const MAX_LANGUAGES: usize = 16;

static FETCHED: [OnceBox<Lines>; MAX_LANGUAGES] = [const { OnceBox::new() }; MAX_LANGUAGES];

pub(super) fn lines(position: usize) -> Option<&'static Lines> {
    FETCHED.get(position)?.get()
}

/// Keeps the first texts of a language.
pub(super) fn install(position: usize, lines: Lines) {
    if let Some(cell) = FETCHED.get(position) {
        cell.get_or_init(|| Box::new(lines));
    }
}
