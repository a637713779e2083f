//! The pattern that says how the general reader understood a line, so that people can check and correct it.

use super::{Event, Sentence};
use crate::format::pattern::Pattern;
use crate::text::date::Date;
use crate::text::field;
use crate::text::words::has_digit;
use alloc::format;
use alloc::string::String;
use sim::RoleKind;

impl Pattern {
    /// The pattern of this line, if it reports a role, a vote, a leader or a symptom.
    pub(crate) fn guess(line: &str) -> Option<Self> {
        let sentence = Sentence::of(line, Date::range(line));
        let mut event = sentence.event()?;
        let is_hearsay = event.is_state && event.speaker.is_some();
        if is_hearsay {
            if event.standing != Some(RoleKind::Leader) {
                return None;
            }
            event =
                Event { subject: event.speaker, leader: event.subject, standing: None, ..event };
        }

        let standing = event.standing.or(if event.asks { Some(RoleKind::Candidate) } else { None });
        let names_role = |index: &usize| {
            standing.is_some() && field::role_word(sentence.text(*index)) == standing
        };
        let role = (0..sentence.words.len()).rfind(names_role);

        let mut constants = String::new();
        if let (Some(standing), None) = (standing, role) {
            constants += &format!("{{role={}}}", field::name_of(standing));
        }
        if let Some(found) = event.peer_symptom {
            constants += &format!("{{event={}}}", found.symptom.id());
        }
        if event.stops {
            constants += "{event=stop}";
        }
        if role.is_none() && constants.is_empty() && event.vote.or(event.leader).is_none() {
            return None;
        }

        let has_value = |index: &usize| {
            Some(*index) == role || placeholder(&event, sentence.text(*index)).is_some()
        };
        // Without a word for it, the event may be anywhere in the sentence.
        let is_whole = !constants.is_empty() || event.subject.is_none() || is_hearsay;
        let first = (0..sentence.words.len()).find(has_value).unwrap_or(0);
        let first = if event.subject.is_none() { sentence.clause(first) } else { first };
        let last = (0..sentence.words.len()).rfind(|index| is_whole || has_value(index))?;

        // A role in brackets differs from line to line.
        let is_tag = |index: usize| {
            field::role_word(sentence.text(index)).is_some()
                && sentence.gap(index + 1).starts_with(']')
        };

        let mut text = String::from(if sentence.gap(first).ends_with('[') { "[" } else { "" });
        for (index, word) in sentence.words.iter().enumerate().take(last + 1).skip(first) {
            if first < index {
                let before = sentence.text(index - 1);
                text += &between(line, before, word.text);
            }
            text += &match placeholder(&event, word.text) {
                Some(placeholder) => placeholder,
                None if Some(index) == role => "{role}".into(),
                None if has_digit(word.text) || is_tag(index) => "{_}".into(),
                None => word.text.into(),
            };
        }
        if sentence.gap(last + 1).starts_with(']') {
            text.push(']');
        }

        Self::read(&(text + &constants)).ok().filter(|pattern| pattern.captures(line).is_some())
    }
}

/// The text between two words of a line, for a pattern. It has digits only if the line's time stands there.
fn between(line: &str, before: &str, after: &str) -> String {
    let offset = |word: &str| word.as_ptr() as usize - line.as_ptr() as usize;
    let gap = &line[offset(before) + before.len()..offset(after)];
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
        let start = (value?.as_ptr() as usize).checked_sub(word.as_ptr() as usize)?;
        if start < word.len() { Some(format!("{}{{{name}}}", &word[..start])) } else { None }
    })
}
