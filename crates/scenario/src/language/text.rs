//! Text for readers, in each language.

use crate::language::Language;
use crate::language::typography::append;
use alloc::string::String;
use alloc::vec::Vec;

/// One text in several languages. Each is a single line with single spaces between its words.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Text {
    by_language: [String; Language::ALL.len()],
}

impl Text {
    /// A text in English.
    #[must_use]
    pub fn english(text: &str) -> Self {
        Self::default().with(Language::ENGLISH, text)
    }

    /// The same with one more language.
    #[must_use]
    pub fn with(mut self, language: Language, text: &str) -> Self {
        if let Some(line) = language.index().and_then(|position| self.by_language.get_mut(position))
        {
            line.clear();
        }
        self.add(language, text);
        self
    }

    /// Adds words at the end.
    pub fn add(&mut self, language: Language, text: &str) {
        let Some(position) = language.index() else { return };
        let words = text.split(|c: char| c.is_whitespace() || c.is_control());
        let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
        append(&mut self.by_language[position], &words.join(" "));
    }

    /// The text in exactly this language.
    #[must_use]
    pub fn get(&self, language: Language) -> Option<&str> {
        let text = language.index().and_then(|position| self.by_language.get(position));
        text.map(String::as_str).filter(|text| !text.is_empty())
    }

    /// The text in this language, or in the first language that there is.
    #[must_use]
    pub fn read(&self, language: Language) -> &str {
        #[cfg(feature = "fetched-texts")]
        if self.get(language).is_none()
            && let Some(text) =
                self.get(Language::ENGLISH).and_then(|it| super::fetched_translation(it, language))
        {
            return text;
        }
        let mut choices = core::iter::once(language).chain(Language::ALL.iter().copied());
        choices.find_map(|language| self.get(language)).unwrap_or_default()
    }

    /// True if there is no text in any language.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.by_language.iter().all(String::is_empty)
    }
}
