//! The words that the page explains, each in one sentence. `docs/glossary.md` lists them.

use crate::language::Language;
use crate::language::typography::is_unspaced;
use crate::rows;
use core::ops::Range;

/// A word of Raft. Its line `word.id` in the language files has its forms, then the sentence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GlossaryTerm(&'static str);

impl GlossaryTerm {
    /// All words, in the order in which one meets them.
    pub const ALL: &'static [Self] = &[
        Self("leader"),
        Self("follower"),
        Self("candidate"),
        Self("vote"),
        Self("majority"),
        Self("term"),
        Self("timeout"),
        Self("heartbeat"),
        Self("log"),
        Self("entry"),
        Self("index"),
        Self("committed"),
        Self("applied"),
        Self("store"),
        Self("noop"),
        Self("next"),
        Self("match"),
        Self("partition"),
        Self("snapshot"),
        Self("learner"),
        Self("joint"),
        Self("pre-vote"),
    ];

    /// The words that a lesson explains where it first says them. The others explain themselves.
    const IN_TEXTS: [&'static str; 11] = [
        "majority",
        "term",
        "timeout",
        "heartbeat",
        "index",
        "committed",
        "noop",
        "snapshot",
        "learner",
        "joint",
        "pre-vote",
    ];

    /// The word with this id.
    #[must_use]
    pub fn named(id: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|word| word.0 == id)
    }

    /// The word that a field of the paper is about: `commitIndex`.
    #[must_use]
    pub fn of_field(name: &str) -> Option<Self> {
        Self::named(match name {
            "currentTerm" => "term",
            "votedFor" => "vote",
            "commitIndex" => "committed",
            "lastApplied" => "applied",
            "lastLogIndex" => "index",
            "nextIndex" => "next",
            "matchIndex" => "match",
            _ => return None,
        })
    }

    /// The name in the language files.
    #[must_use]
    pub const fn id(self) -> &'static str {
        self.0
    }

    /// The forms in which texts say it; the first one is its name.
    pub fn forms(self, language: Language) -> impl Iterator<Item = &'static str> {
        self.line(language, 0).split(',').map(str::trim)
    }

    /// The meaning in one sentence.
    #[must_use]
    pub fn definition(self, language: Language) -> &'static str {
        self.line(language, 1)
    }

    fn line(self, language: Language, part: usize) -> &'static str {
        language.part(rows!("word"), self.0, part)
    }

    /// The words that a lesson says here for the first time, after these texts.
    #[must_use]
    pub fn first_used(text: &str, before: &[&str], language: Language) -> alloc::vec::Vec<Self> {
        let taught = Self::IN_TEXTS.iter().filter_map(|id| Self::named(id));
        let is_new = |word: &Self| {
            word.find(text, language).is_some()
                && before.iter().all(|text| word.find(text, language).is_none())
        };
        taught.filter(is_new).collect()
    }

    /// The first place of a text where it stands, in any of its forms.
    #[must_use]
    pub fn find(self, text: &str, language: Language) -> Option<Range<usize>> {
        let mut lower = text.to_ascii_lowercase();
        // "Group commit" is not about commits. Spaces in its place keep the positions.
        for compound in crate::text!(language, "glossary-compounds").split(", ") {
            lower = lower.replace(compound, &" ".repeat(compound.len()));
        }

        let is_letter = |letter: Option<char>| {
            letter.is_some_and(|it| it.is_alphanumeric() && !is_unspaced(it))
        };
        let place = |form: &'static str| {
            let form = form.to_ascii_lowercase();
            let is_whole = |at: &usize| {
                let before = &lower[..*at];
                let after = &lower[at + form.len()..];
                // In Korean a particle follows.
                let ends = !form.is_ascii() || !is_letter(after.chars().next());
                form.starts_with(is_unspaced) || !is_letter(before.chars().next_back()) && ends
            };
            let at = lower.match_indices(&form).map(|(at, _)| at).find(is_whole)?;
            Some(at..at + form.len())
        };
        self.forms(language).filter(|form| !form.is_empty()).filter_map(place).min_by_key(|it| {
            // Of two forms at one place the longer one: "joint consensus".
            (it.start, core::cmp::Reverse(it.end))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::borrow::ToOwned;

    #[test]
    fn every_word_has_its_sentence_in_every_language() {
        for word in GlossaryTerm::ALL {
            for language in Language::ALL.iter().copied() {
                let text = word.definition(language);
                assert!(
                    text.ends_with(['.', '。']) && word.forms(language).all(|it| !it.is_empty()),
                    "{word:?}"
                );
            }
        }
        assert!(GlossaryTerm::IN_TEXTS.iter().all(|id| GlossaryTerm::named(id).is_some()));
    }

    #[test]
    fn a_word_is_found_whole_and_in_all_its_forms() {
        let find = |id: &str, text: &str, language| {
            GlossaryTerm::named(id)
                .and_then(|word| word.find(text, language))
                .map(|it| text[it].to_owned())
        };
        let english = Language::ENGLISH;
        assert_eq!(find("term", "S1 determines two Terms.", english).as_deref(), Some("Terms"));
        assert_eq!(find("committed", "It commits entry 3.", english).as_deref(), Some("commits"));
        assert_eq!(find("term", "determined", english), None);
        assert_eq!(find("committed", "This is Group commit.", english), None);
        assert_eq!(find("majority", "with check-quorum on", english), None);
        assert_eq!(find("term", "임기가 바뀐다.", Language::KOREAN).as_deref(), Some("임기"));
        let chinese = Language::from_code("zh").expect("a language");
        assert_eq!(find("term", "S1进入新任期了", chinese).as_deref(), Some("任期"));
        assert_eq!(find("next", "减小nextIndex后", chinese).as_deref(), Some("nextIndex"));
    }

    #[test]
    fn a_lesson_explains_a_word_once() {
        let words = |text, before: &[&str]| {
            let words = GlossaryTerm::first_used(text, before, Language::ENGLISH);
            words.into_iter().map(GlossaryTerm::id).collect::<alloc::vec::Vec<_>>()
        };
        assert_eq!(words("In term 2 a majority votes.", &[]), ["majority", "term"]);
        assert_eq!(words("In term 2 a majority votes.", &["A term begins."]), ["majority"]);
    }
}
