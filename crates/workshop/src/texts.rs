//! The texts of the exercises.

use core::fmt::Display;
use scenario::Language;
use view::words::Sheets;

const SHEETS: Sheets = Sheets { english: include_str!("en.txt"), korean: include_str!("ko.txt") };

/// The text with this key.
#[must_use]
pub fn text(language: Language, key: &str) -> String {
    say(language, key, &[])
}

pub(crate) fn say(language: Language, key: &str, values: &[(&str, &dyn Display)]) -> String {
    SHEETS.say(language, key, values)
}

#[cfg(test)]
mod tests {
    #[test]
    fn both_languages_have_the_same_keys_parts_and_values() {
        assert_eq!(super::SHEETS.first_difference(), None);
    }
}
