//! The texts that belong to a row of the exercise tables, such as an exercise or a step.

use scenario::{Language, exercise_text, missing_text};

/// The text `exercise.ID`.
#[must_use]
pub fn row(language: Language, id: &str) -> String {
    exercise_text(language, id).unwrap_or_else(|| missing_text("exercise", id)).to_owned()
}
