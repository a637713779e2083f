//! Texts that load with one screen, in lines of `key: text`.

use core::fmt::Display;
use scenario::Language;

/// The texts of a screen in each language.
#[derive(Clone, Copy, Debug)]
pub struct Sheets {
    /// The English lines.
    pub english: &'static str,
    /// The Korean lines, in the same order.
    pub korean: &'static str,
}

impl Sheets {
    /// The text with this key and these values; the key itself if there is none.
    #[must_use]
    pub fn say(&self, language: Language, key: &str, values: &[(&str, &dyn Display)]) -> String {
        let sheet = if language.code() == "ko" { self.korean } else { self.english };
        let text = sheet.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(": "));
        scenario::fill(text.unwrap_or(key), values)
    }

    /// The first key whose place, number of parts or values differ between the languages.
    #[must_use]
    pub fn first_difference(&self) -> Option<&'static str> {
        let forms = |sheet: &'static str| {
            let lines = sheet.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
            lines.chain(["(end)"]).map(|line| {
                let (key, text) = line.split_once(": ").unwrap_or((line, ""));
                let names =
                    text.split('{').skip(1).filter_map(|rest| rest.split(['}', ':']).next());
                (key, text.split(" | ").count(), names.collect::<std::collections::BTreeSet<_>>())
            })
        };
        forms(self.english)
            .zip(forms(self.korean))
            .find(|(one, other)| one != other)
            .map(|(one, _)| one.0)
    }
}

/// The parts of a text between ` | `. Those that it does not have are empty.
#[must_use]
pub fn parts<const N: usize>(text: &str) -> [String; N] {
    let mut parts = text.split(" | ");
    core::array::from_fn(|_| parts.next().unwrap_or_default().to_owned())
}
