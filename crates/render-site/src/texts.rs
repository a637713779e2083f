//! The texts of the static pages, from a language's `course.txt`. The playground does not download them.

use crate::Outcome;
use scenario::Language;
use std::collections::BTreeMap;
use std::fmt::Display;

/// The code of each language, with its file.
const FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/texts.rs"));

/// The texts of one language.
#[derive(Debug)]
pub(crate) struct Texts {
    pub(crate) language: Language,
    by_key: BTreeMap<String, String>,
}

impl Texts {
    /// Reads the texts, which must have every key of the English ones.
    pub(crate) fn read(language: Language) -> Outcome<Self> {
        let by_key = read_file(language)?;
        let english = read_file(Language::ENGLISH)?;
        match english.keys().find(|key| !by_key.contains_key(*key)) {
            Some(key) => Err(format!("{}/course.txt: expected a line `{key}: …`", language.code())),
            None => Ok(Self { language, by_key }),
        }
    }

    pub(crate) fn get(&self, key: &str) -> &str {
        self.by_key.get(key).unwrap_or_else(|| panic!("en/course.txt has no key {key}"))
    }

    /// A text with values in the place of `{name}`.
    pub(crate) fn with(&self, key: &str, values: &[(&str, &dyn Display)]) -> String {
        let mut text = self.get(key).to_owned();
        for (name, value) in values {
            text = text.replace(&format!("{{{name}}}"), &value.to_string());
        }
        text
    }
}

fn read_file(language: Language) -> Outcome<BTreeMap<String, String>> {
    let code = language.code();
    let file = FILES.iter().find(|(of, _)| *of == code);
    let (_, text) = file.ok_or(format!("expected the file languages/{code}/course.txt"))?;
    let lines = text.lines().filter(|line| !line.starts_with('#'));
    let pairs = lines.filter_map(|line| line.split_once(": "));
    Ok(pairs.map(|(key, text)| (key.to_owned(), text.to_owned())).collect())
}
