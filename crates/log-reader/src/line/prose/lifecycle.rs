//! Sentences about a server that stops, steps down or starts: `S1 crashed`, `S1 steps down`, `node 2 started as follower`.

use super::vocabulary::{LEVELS, SERVERS};
use super::{Event, Sentence};
use sim::RoleKind;

/// The verbs of a start.
const STARTS: &str =
    "started starting initialized initialised initializing initialising booted booting listening";
/// The words that may follow such a verb and its server.
const AFTER_START: &str = "as in on at with up successfully state role";
/// The other things that a server starts.
const NOT_PROCESS: &str = "election elections leader candidate timer timeout heartbeat heartbeats index entry entries \
    command snapshot replication vote votes";

impl<'a> Sentence<'a> {
    /// The index of the only server in a line that ends with `S1 crashed`, `S1 was killed` or `killing S1`.
    pub(super) fn stopped_server(&self) -> Option<usize> {
        // A reason may follow: `S1 crashed: out of memory`.
        let before_reason = (0..self.words.len()).find(|&index| {
            self.word_is(index, "crashed") && self.gap(index + 1).contains([':', '('])
        });
        let last = before_reason.or(self.words.len().checked_sub(1))?;
        let name = (0..=last).rfind(|index| self.is_name(*index))?;

        // The server's phrase includes the nouns of `node 1` and `leader S1`.
        let before_server = (0..name)
            .rfind(|&index| !self.word_is(index, SERVERS) && !self.word_is(index, "leader"));
        let is_stop = if name == last {
            before_server.is_some_and(|verb| self.word_is(verb, "killing killed crashing"))
        } else {
            let starts_sentence = before_server.is_none_or(|word| {
                self.follows_punctuation(word + 1) || self.word_is(word, LEVELS)
            });
            starts_sentence && self.is_stop_phrase(name + 1, last)
        };

        let has_other_server =
            (0..name).any(|index| self.is_name(index) && self.text(index) != self.text(name));
        if is_stop && !has_other_server && !self.is_negated(name) { Some(name) } else { None }
    }

    /// True if the words from `first` to `last` are a phrase such as `has been killed` or `is shutting down`.
    fn is_stop_phrase(&self, first: usize, last: usize) -> bool {
        let shuts_down =
            self.word_is(last, "down") && self.word_is(last - 1, "shut shuts shutting");
        let has_verb = shuts_down || self.word_is(last, "crashed crashes died killed stopped");
        has_verb
            && (first..last).all(|index| self.word_is(index, "has is was been shut shuts shutting"))
    }

    /// True if the word is the `down` of `stepping down`.
    pub(super) fn is_step_down(&self, index: usize) -> bool {
        self.word_is(index, "down") && self.word_is(index.wrapping_sub(1), "steps stepped stepping")
    }

    /// The event of `S1 steps down`. Its term may be the old or the new one, so it has none.
    pub(super) fn step_down_event(&self) -> Option<Event<'a>> {
        let count = self.words.len();
        let down =
            (0..count).find(|index| self.is_step_down(*index) && !self.is_negated(*index))?;
        Some(Event {
            role: Some(RoleKind::Follower),
            term: None,
            ..self.subject_and_term(down - 1, down)
        })
    }

    /// The event of `S1 started as follower`, `starting node 1 on port 8001` or `[S1] server initialized`.
    pub(super) fn start_event(&self) -> Option<Event<'a>> {
        let count = self.words.len();
        let verb = self.find(STARTS)?;
        let after_object = (verb + 1..count).find(|index| !self.refers_to_server(*index));

        // `cache initialized` and `starting compaction` are about a part of the server.
        let subject_is_server = self.starts_phrase(verb)
            || self.refers_to_server(verb - 1)
            || self.word_is(verb - 1, LEVELS);
        let object_is_server = after_object.is_none_or(|index| {
            self.word_is(index, AFTER_START) || self.follows_punctuation(index)
        });
        if !subject_is_server || !object_is_server {
            return None;
        }
        if self.is_negated(verb) || self.has_word(0..count, NOT_PROCESS) {
            return None;
        }

        let mut event = self.subject_and_term(verb, verb);
        let object =
            (verb + 1..after_object.unwrap_or(count)).find(|index| !self.word_is(*index, SERVERS));
        if let Some(name) = object
            && (event.subject.is_none() || event.is_name_uncertain)
        {
            event.subject = Some(self.text(name));
            event.is_name_uncertain = false;
        }

        // Only with its role is the term certain to be the server's own.
        if self.has_word(verb..count, "follower") {
            return Some(Event { starts: true, role: Some(RoleKind::Follower), ..event });
        }
        if event.subject.is_some() {
            Some(Event { starts: true, term: None, ..event })
        } else {
            None
        }
    }

    /// True if the word is a server's name or number, or a noun such as `node`.
    fn refers_to_server(&self, index: usize) -> bool {
        self.is_name(index) || self.word_is(index, SERVERS) || self.is_server_number(index)
    }
}
