//! Released names and items that our own code does not use. They keep earlier programs working.

// Unlike type aliases, re-exports keep `use Old::*` and constructors working.
pub use crate::ViewModel as Sheet;

use crate::exercise::Exercise;
use own::internal::COURSE;

use scenario::Language;

/// The text with this key.
#[must_use]
pub fn text(language: Language, key: &str) -> String {
    scenario::internal::exercise_text(language, key).unwrap_or(key).to_owned()
}

/// The first three exercises, and the whole server. The length is part of the released type, so it does not grow.
pub static EXERCISES: [Exercise; 4] =
    [Exercise::at(0), Exercise::at(1), Exercise::at(2), Exercise::at(COURSE.len() - 1)];
