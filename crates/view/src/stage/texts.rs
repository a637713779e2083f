//! The texts of the stage and the first screen. They load with the first part of the program.

pub(crate) use crate::text::words::parts;
use crate::text::words::{Language, Sheets};
use core::fmt::Display;

const SHEETS: Sheets = Sheets { english: include_str!("en.txt"), korean: include_str!("ko.txt") };

/// The text with this key and these values.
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
