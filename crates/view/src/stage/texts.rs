//! The texts of the stage and the first screen. They load with the first part of the program.

use crate::text::words::Language;
use core::fmt::Display;

const ENGLISH: &str = include_str!("en.txt");
const KOREAN: &str = include_str!("ko.txt");

/// The text with this key and these values; the key itself if there is none.
pub(crate) fn say(language: Language, key: &str, values: &[(&str, &dyn Display)]) -> String {
    let sheet = if language.code() == "ko" { KOREAN } else { ENGLISH };
    let text = sheet.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(": "));
    scenario::fill(text.unwrap_or(key), values)
}

/// The parts of such a text. Those that it does not have are empty.
pub(crate) fn parts<const N: usize>(text: &str) -> [String; N] {
    let mut parts = text.split(" | ");
    core::array::from_fn(|_| parts.next().unwrap_or_default().to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lines(sheet: &str) -> impl Iterator<Item = (&str, &str)> {
        let lines = sheet.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
        lines.map(|line| line.split_once(": ").unwrap_or((line, "")))
    }

    #[test]
    fn both_languages_say_the_same_in_as_many_parts_with_the_same_values() {
        let names = |text: &str| {
            let mut names: Vec<String> = text
                .split('{')
                .skip(1)
                .filter_map(|rest| Some(rest.split(['}', ':']).next()?.to_owned()))
                .collect();
            names.sort();
            names.dedup();
            names
        };
        let (english, korean): (Vec<_>, Vec<_>) =
            (lines(ENGLISH).collect(), lines(KOREAN).collect());
        assert_eq!(english.len(), korean.len());
        for ((key, one), (same, other)) in english.into_iter().zip(korean) {
            assert_eq!(key, same);
            assert_eq!(one.split(" | ").count(), other.split(" | ").count(), "{key}");
            assert_eq!(names(one), names(other), "{key}");
        }
    }
}
