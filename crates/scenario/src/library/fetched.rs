//! The lessons and the translated scenarios that the page has fetched.

use super::merge::merge;
use crate::language::{Language, fetched_scenarios};
use alloc::boxed::Box;
use alloc::string::String;
use once_cell::race::OnceBox;

/// The start of the line before each lesson, which ends with its name.
const HEADING: &str = "\n#lesson ";

static LESSONS: OnceBox<String> = OnceBox::new();

/// True if the lessons are there. No lesson may be opened before.
#[must_use]
pub fn has_lessons() -> bool {
    LESSONS.get().is_some()
}

/// Takes the English lessons, each after its heading. True if the text starts with one.
#[must_use]
pub fn install_lessons(text: String) -> bool {
    let is_valid = text.starts_with(HEADING);
    if is_valid {
        LESSONS.get_or_init(|| Box::new(text));
    }
    is_valid
}

/// The text of a lesson, in all languages that are there.
pub(super) fn lesson(name: &str) -> String {
    let mut all = LESSONS.get().into_iter().flat_map(|it| it.split(HEADING));
    translated(all.find_map(|it| it.strip_prefix(name)?.strip_prefix('\n')).unwrap_or_default())
}

pub(super) fn translated(english: &str) -> String {
    Language::ALL.iter().rev().fold(english.into(), |text: String, language| {
        merge(&text, language.code(), fetched_scenarios(*language)).unwrap_or(text)
    })
}
