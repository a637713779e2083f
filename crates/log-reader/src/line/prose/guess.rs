//! The pattern that says how the general reader understood a line, so that people can check and correct it.

use super::{Event, Sentence};
use crate::format::pattern::Pattern;
use crate::text::date::Date;
use crate::text::field;
use crate::text::words::{has_digit, offset_from, offset_in};
use alloc::format;
use alloc::string::String;
use core::ops::RangeInclusive;
use sim::RoleKind;

impl Pattern {
    /// The pattern of this line, if it reports a role, a vote, a leader or a symptom.
    pub(crate) fn guess(line: &str) -> Option<Self> {
        let sentence = Sentence::of(line, Date::range(line));
        let mut event = sentence.event()?;

        // `S1 thinks S2 is leader` is about S1, and names its leader.
        let is_hearsay = event.describes_state && event.speaker.is_some();
        if is_hearsay {
            if event.role != Some(RoleKind::Leader) {
                return None;
            }
            event = Event { subject: event.speaker, leader: event.subject, role: None, ..event };
        }

        let role = if event.requests_votes {
            event.role.or(Some(RoleKind::Candidate))
        } else {
            event.role
        };
        let role_word = role.and_then(|role| sentence.last_word_for(role));
        let constants = constants(&event, if role_word.is_none() { role } else { None });
        if role_word.is_none() && constants.is_empty() && event.vote.or(event.leader).is_none() {
            return None;
        }

        // If the placeholders alone do not identify the event, the pattern includes the rest of the sentence.
        let runs_to_end = !constants.is_empty() || event.subject.is_none() || is_hearsay;
        let draft = Draft { line, sentence, event, role_word };
        let text = draft.text(draft.word_range(runs_to_end)?) + &constants;

        let pattern = Self::read(&text).ok()?;
        if pattern.captures(line).is_some() { Some(pattern) } else { None }
    }
}

/// A line with the values that its pattern must capture.
struct Draft<'a> {
    line: &'a str,
    sentence: Sentence<'a>,
    event: Event<'a>,
    /// The index of the word that names the role.
    role_word: Option<usize>,
}

impl Draft<'_> {
    /// The indexes of the words that the pattern covers: from the first value to the last, or to the end.
    fn word_range(&self, runs_to_end: bool) -> Option<RangeInclusive<usize>> {
        let indexes = 0..self.sentence.words.len();
        let mut first = indexes.clone().find(|index| self.has_value(*index)).unwrap_or(0);
        if self.event.subject.is_none() {
            first = self.sentence.clause_start(first);
        }

        let last = indexes.rev().find(|index| runs_to_end || self.has_value(*index))?;
        Some(first..=last)
    }

    fn has_value(&self, index: usize) -> bool {
        self.role_word == Some(index)
            || placeholder(&self.event, self.sentence.text(index)).is_some()
    }

    /// The pattern for these words, with the brackets around them.
    fn text(&self, words: RangeInclusive<usize>) -> String {
        let sentence = &self.sentence;
        let (first, last) = words.into_inner();

        let mut text = String::new();
        if sentence.gap(first).ends_with('[') {
            text.push('[');
        }
        for index in first..=last {
            if index > first {
                text += &between(self.line, sentence.text(index - 1), sentence.text(index));
            }
            text += &self.word(index);
        }
        if sentence.gap(last + 1).starts_with(']') {
            text.push(']');
        }
        text
    }

    /// The pattern for one word.
    fn word(&self, index: usize) -> String {
        let word = self.sentence.text(index);
        if let Some(placeholder) = placeholder(&self.event, word) {
            return placeholder;
        }
        if self.role_word == Some(index) {
            return "{role}".into();
        }

        // A number, and a role in brackets, differ from line to line.
        let is_tag =
            field::role_word(word).is_some() && self.sentence.gap(index + 1).starts_with(']');
        if has_digit(word) || is_tag { "{_}".into() } else { word.into() }
    }
}

/// The facts that no word of the line captures, such as `{event=stop}`.
fn constants(event: &Event<'_>, implied_role: Option<RoleKind>) -> String {
    let mut constants = String::new();
    if let Some(role) = implied_role {
        constants += &format!("{{role={}}}", field::name_of(role));
    }
    if let Some(found) = event.peer_symptom {
        constants += &format!("{{event={}}}", found.symptom.id());
    }
    if event.stops {
        constants += "{event=stop}";
    }
    constants
}

/// The text between two words of a line, for a pattern. It has digits only if the line's time stands there.
fn between(line: &str, before: &str, after: &str) -> String {
    let gap = &line[offset_in(line, before) + before.len()..offset_in(line, after)];
    match gap.find(|character: char| character.is_ascii_digit()) {
        Some(time) => format!("{}{{...}} ", &gap[..time]),
        None => gap.replace('{', "{{").replace('}', "}}"),
    }
}

/// The word with a placeholder for the value that the event has from it: `{server}`, `T{term}`.
fn placeholder(event: &Event<'_>, word: &str) -> Option<String> {
    let symptom = event.peer_symptom;
    let values = [
        ("server", event.subject),
        ("term", event.term),
        ("vote", event.vote),
        ("leader", event.leader.or(symptom.and_then(|symptom| symptom.leader))),
        ("peer", symptom.map(|symptom| symptom.peer)),
    ];
    values.into_iter().find_map(|(name, value)| {
        let start = offset_from(word, value?)?;
        if start < word.len() { Some(format!("{}{{{name}}}", &word[..start])) } else { None }
    })
}
