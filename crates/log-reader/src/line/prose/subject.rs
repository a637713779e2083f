//! The server that a sentence is about.

use super::Sentence;
use super::event::Event;
use super::vocabulary::{BECOMES, IS, OTHERS};
use crate::text::words::is_number;

impl<'a> Sentence<'a> {
    /// An event with only the server and the term of the phrase from word `from` to word `to`.
    pub(super) fn subject_and_term(&self, from: usize, to: usize) -> Event<'a> {
        let first_name = (0..from).find(|index| self.is_name(*index) || self.is_column(*index));
        let certain_subject = self.named_subject(from, to, first_name);
        let subject = certain_subject.or_else(|| self.plain_subject(from));
        let speaker = if first_name == subject { None } else { first_name };

        // A term after the phrase is preferred. One before it counts only if no other server stands between the
        // subject and the phrase.
        let between = subject.map_or(0, |index| index + 1)..from;
        let mut term = self.term(to + 1..self.words.len());
        if term.is_none() && !between.clone().any(|index| self.is_name(index)) {
            term = self.term(between);
        }

        Event {
            subject: subject.map(|index| self.text(index)),
            is_name_uncertain: certain_subject.is_none(),
            has_unknown_words: !self.is_direct(from, subject),
            speaker: speaker.map(|index| self.text(index)),
            term: term.or_else(|| self.tagged_term()),
            ..Event::default()
        }
    }

    /// A subject that is certainly a server: next to the phrase, first in the line, or in a later field.
    fn named_subject(&self, from: usize, to: usize, first_name: Option<usize>) -> Option<usize> {
        let previous = self.previous_in_clause(from);
        if let Some(word) = previous {
            let follows_speaker = first_name.is_some_and(|first| first < word);
            if self.is_name(word)
                || self.is_server_number(word)
                || (follows_speaker && self.is_bare_id(word))
            {
                return previous;
            }
        }
        if first_name.is_some() {
            return first_name;
        }

        if let Some(field) = (to + 1..self.words.len()).find(|index| self.is_field(*index)) {
            return Some(field);
        }
        previous.filter(|word| self.follows_noun(*word) && self.word_is(from, BECOMES))
    }

    /// A subject that is an ordinary word, such as `alice`.
    fn plain_subject(&self, from: usize) -> Option<usize> {
        let previous = self.previous_in_clause(from);
        if previous.is_some_and(|word| self.is_person(word)) {
            return previous;
        }

        let tag = (0..from).find(|index| self.is_word_in_brackets(*index));
        let tag = self.likeliest_tag(0..from).or(tag);
        tag.or_else(|| (0..from).find(|index| self.is_labelled(*index)))
    }

    /// True if the word stands like the `2` of `S1 thinks 2 is leader`.
    fn is_bare_id(&self, index: usize) -> bool {
        let is_id = is_number(self.text(index)) && !self.word_is(index - 1, OTHERS);
        is_id && self.word_is(index + 1, IS) && self.gap(index) == " " && self.gap(index + 1) == " "
    }

    /// The index of the word before this one, unless punctuation ends a clause between them.
    fn previous_in_clause(&self, index: usize) -> Option<usize> {
        if self.gap(index).contains([',', ')', ';', '.']) { None } else { index.checked_sub(1) }
    }
}
