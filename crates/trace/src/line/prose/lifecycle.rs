//! Sentences about a server that comes or goes: `S1 crashed`, `S1 steps down`, `node 2 started as follower`.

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
    /// The place of the only server in a line that ends with `S1 crashed`, `S1 was killed` or `killing S1`.
    pub(super) fn stopped(&self) -> Option<usize> {
        // A reason may follow: `S1 crashed: out of memory`.
        let has_reason =
            |index: &usize| self.is(*index, "crashed") && self.gap(index + 1).contains([':', '(']);
        let last = (0..self.words.len()).find(has_reason).or(self.words.len().checked_sub(1))?;
        let name = (0..=last).rev().find(|index| self.is_name(*index))?;

        // The sentence starts before `node 1` and `leader S1`.
        let is_noun = |index: &usize| self.is(*index, SERVERS) || self.is(*index, "leader");
        let before = (0..name).rev().find(|index| !is_noun(index));
        let is_said = if name == last {
            before.is_some_and(|verb| self.is(verb, "killing killed crashing"))
        } else {
            let shuts_down = self.is(last, "down") && self.is(last - 1, "shut shuts shutting");
            (shuts_down || self.is(last, "crashed crashes died killed stopped"))
                && (name + 1..last)
                    .all(|index| self.is(index, "has is was been shut shuts shutting"))
                && before.is_none_or(|word| {
                    !self.gap(word + 1).trim().is_empty() || self.is(word, LEVELS)
                })
        };

        let is_only =
            !(0..name).any(|index| self.is_name(index) && self.text(index) != self.text(name));
        (is_said && is_only && !self.is_negated(name)).then_some(name)
    }

    /// True if the word is the `down` of `stepping down`.
    pub(super) fn is_step_down(&self, index: usize) -> bool {
        self.is(index, "down") && self.is(index.wrapping_sub(1), "steps stepped stepping")
    }

    /// The event of `S1 steps down`. Its term may be the old or the new one, so it has none.
    pub(super) fn step_down(&self) -> Option<Event<'a>> {
        let count = self.words.len();
        let down =
            (0..count).find(|index| self.is_step_down(*index) && !self.is_negated(*index))?;
        Some(Event {
            standing: Some(RoleKind::Follower),
            term: None,
            ..self.subject_and_term(down - 1, down)
        })
    }

    /// The event of `S1 started as follower`, `starting node 1 on port 8001` or `[S1] server initialized`.
    pub(super) fn start(&self) -> Option<Event<'a>> {
        let count = self.words.len();
        let verb = (0..count).find(|index| self.is(*index, STARTS))?;
        let is_server = |index: usize| {
            self.is_name(index) || self.is(index, SERVERS) || self.is_number_of(index)
        };

        // `cache initialized` and `starting compaction` are about a part of the server.
        let has_subject = verb == 0
            || !self.gap(verb).trim().is_empty()
            || is_server(verb - 1)
            || self.is(verb - 1, LEVELS);
        let rest = (verb + 1..count).find(|index| !is_server(*index));
        let is_whole = rest
            .is_none_or(|index| self.is(index, AFTER_START) || !self.gap(index).trim().is_empty());
        if !has_subject || !is_whole || self.is_negated(verb) || self.has(0..count, NOT_PROCESS) {
            return None;
        }

        let object = (verb + 1..rest.unwrap_or(count)).find(|index| !self.is(*index, SERVERS));
        let mut event = self.subject_and_term(verb, verb);
        if let Some(name) = object
            && (event.subject.is_none() || event.is_word)
        {
            event.subject = Some(self.text(name));
            event.is_word = false;
        }

        // Only with its role is the term certain to be the server's own.
        let is_follower = self.has(verb..count, "follower");
        (is_follower || event.subject.is_some()).then_some(Event {
            starts: true,
            standing: is_follower.then_some(RoleKind::Follower),
            term: if is_follower { event.term } else { None },
            ..event
        })
    }
}
