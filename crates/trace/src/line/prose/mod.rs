//! Free-form lines: `node 3 became leader in term 2`.
//!
//! The formats of known programs are in [`crate::format`]. This general reader is for all others. It accepts only
//! sentences that say that something happened, and distinguishes a server's own state from hearsay.

mod election;
mod event;
mod guess;
mod lifecycle;
mod names;
mod roles;
mod subject;
mod symptoms;
mod terms;
mod vocabulary;

use crate::format::pattern::MAX_MATCHED;
use crate::text::words::{Word, start, words};
use alloc::vec::Vec;
use core::ops::Range;
pub(crate) use event::{Event, PeerSymptom};
use vocabulary::{NOT, NOT_RAFT, REFUSES, SERVERS, is_in};

/// The word stems of which a sentence about an election has at least one.
const KEYWORDS: [&[u8]; 15] = [
    b"lead",
    b"follow",
    b"candid",
    b"vot",
    b"elect",
    b"primary",
    b"grant",
    b"timed out",
    b"timeout",
    b"yes to",
    b"new state",
    b"[term ",
    // `[0][L][T3]`.
    b"l][",
    b"c][",
    b"f][",
];
/// The same for a server that stops or starts.
const LIFECYCLE: [&[u8]; 9] =
    [b"down", b"died", b"crash", b"kill", b"stop", b"start", b"initiali", b"boot", b"listening"];
/// The same for a failed connection.
const FAILURES: [&[u8]; 6] =
    [b"fail", b"unable to", b"cannot", b"could not", b"error s", b"error c"];

/// A fast test of whether a line may report an event.
pub(crate) fn may_have_event(line: &str) -> bool {
    let bytes = start(line, MAX_MATCHED).as_bytes();
    let begins = |at: usize, word: &&[u8]| {
        bytes.get(at..at + word.len()).is_some_and(|start| start.eq_ignore_ascii_case(word))
    };
    let is_word = |at: usize| {
        let before = at.checked_sub(1).map_or(b' ', |at| bytes[at]);
        // Also within `StateLeader`.
        !before.is_ascii_alphabetic()
            || before.is_ascii_lowercase() && bytes[at].is_ascii_uppercase()
    };

    (0..bytes.len()).filter(|at| is_word(*at)).any(|at| {
        let first = bytes[at].to_ascii_lowercase();
        let has = |words: &[&[u8]]| {
            words.iter().any(|keyword| keyword[0] == first && begins(at, keyword))
        };
        has(&KEYWORDS) || has(&LIFECYCLE) || has(&FAILURES)
    })
}

/// The event that this line reports. `time` is the range of its timestamp.
pub(crate) fn read(line: &str, time: Range<usize>) -> Option<Event<'_>> {
    Sentence::of(line, time).event()
}

/// The refused vote or failed connection that this line reports, without anything else that it says.
pub(crate) fn peer_symptom(line: &str, time: Range<usize>) -> Option<Event<'_>> {
    Sentence::of(line, time).peer_symptom()
}

/// True if the clause around `value`, which is a part of the line, denies what it says: `not voting for 2`.
pub(crate) fn denies(line: &str, value: &str) -> bool {
    let sentence = Sentence::of(line, 0..0);
    let index = sentence.words.iter().position(|word| word.text.as_ptr() == value.as_ptr());
    index.is_some_and(|index| sentence.is_negated(index))
}

/// True if `value`, which is a part of the line, is the term of its server.
pub(crate) fn is_term(line: &str, value: &str) -> bool {
    Sentence::of(line, 0..0).tagged_term().is_some_and(|term| term.as_ptr() == value.as_ptr())
}

/// True if a word without a digit is a level or a noun, such as `INFO` or `Node`, and not a name.
pub(crate) fn is_common_word(word: &str) -> bool {
    word.len() > 1 && is_in(word, vocabulary::NO_NAMES)
}

/// The server that a line names alone in brackets: `[node1]`, `[peer-1/FOLLOWER]`.
pub(crate) fn tag(line: &str, time: Range<usize>) -> Option<&str> {
    let sentence = Sentence::of(line, time);
    let is_tag = |index: &usize| {
        let before = sentence.gap(*index);
        let after = sentence.gap(index + 1);
        before.ends_with('[') && after.starts_with([']', '/']) && sentence.is_name(*index)
    };
    (0..sentence.words.len()).find(is_tag).map(|index| sentence.text(index))
}

/// The server that writes a line without an event, and true if the name is a plain word.
pub(crate) fn speaker(line: &str, time: Range<usize>) -> Option<(&str, bool)> {
    let sentence = Sentence::of(line, time);
    let count = sentence.words.len();

    // A name in the middle of a path or a sentence may be anything.
    let stands_out = |index: usize| {
        index == 0 || sentence.gap(index).ends_with('[') || sentence.is(index - 1, SERVERS)
    };
    let first = (0..count).find(|index| sentence.is_name(*index) && stands_out(*index));
    // `got a request from node 3` is about another server.
    let is_other =
        |index: &usize| sentence.has(index.saturating_sub(2)..*index, "from to by of with for");
    let name = first.filter(|index| !is_other(index));

    let word = || (0..count).find(|index| sentence.is_word_in_brackets(*index));
    let index = name.or_else(word)?;
    Some((sentence.text(index), name.is_none()))
}

/// The number of bytes at the start of a line that are read as a sentence.
const MAX_BYTES: usize = 700;

/// The words of a free-form line, without its timestamp.
struct Sentence<'a> {
    words: Vec<Word<'a>>,
}

/// The arrows between an old role and a new one.
const ARROWS: [&str; 4] = ["->", "=>", "→", "➜"];

fn is_arrow(gap: &str) -> bool {
    ARROWS.iter().any(|arrow| gap.contains(arrow))
}

impl<'a> Sentence<'a> {
    fn of(line: &'a str, time: Range<usize>) -> Self {
        let at = |word: &Word<'_>| word.text.as_ptr() as usize - line.as_ptr() as usize;
        let mut words = words(start(line, MAX_BYTES));
        words.retain(|word| !time.contains(&at(word)));
        Self { words }
    }

    /// The event of the sentence. A stop or a start takes precedence over roles, votes and symptoms.
    fn event(&self) -> Option<Event<'a>> {
        let is_at = |index: usize, phrase: &[&str]| {
            (index..).zip(phrase).all(|(at, word)| self.is(at, word))
        };
        if (0..self.words.len()).any(|index| NOT_RAFT.iter().any(|phrase| is_at(index, phrase))) {
            return None;
        }

        if let Some(name) = self.stopped() {
            return Some(Event { subject: Some(self.text(name)), stops: true, ..Event::default() });
        }
        if let Some(event) = self.start() {
            return Some(event);
        }

        let state = self.election_event().or_else(|| self.step_down());
        let Some(other) = self.peer_symptom() else { return state };
        // `timed out` may be the error of a connection, and `request vote failed` starts no election.
        let is_weak = |event: &Event<'_>| {
            event.begins && !self.has(0..self.words.len(), "election")
                || (event.begins || event.asks) && event.term.is_none() && event.standing.is_none()
        };
        let Some(state) = state.filter(|event| !is_weak(event)) else { return Some(other) };
        Some(Event {
            peer_symptom: if state.subject == other.subject { other.peer_symptom } else { None },
            ..state
        })
    }

    fn text(&self, index: usize) -> &'a str {
        self.words.get(index).map_or("", |word| word.text)
    }

    /// True if the word is in the list. Inlining its many calls would cost the page kilobytes.
    #[inline(never)]
    fn is(&self, index: usize, list: &str) -> bool {
        self.words.get(index).is_some_and(|word| is_in(word.text, list))
    }

    /// True if one of the words of this range is in the list.
    #[inline(never)]
    fn has(&self, range: Range<usize>, list: &str) -> bool {
        range.into_iter().any(|index| self.is(index, list))
    }

    /// The punctuation and spaces before this word. Empty after the last word.
    fn gap(&self, index: usize) -> &'a str {
        self.words.get(index).map_or("", |word| word.gap)
    }

    /// The first word of the clause that this one is in.
    fn clause(&self, index: usize) -> usize {
        let ends = |index: &usize| self.gap(*index).contains([',', ';', ')', '|', '.']);
        (1..=index).rev().find(ends).unwrap_or(0)
    }

    /// True if the clause negates this word, or makes it a question or a purpose.
    fn is_negated(&self, index: usize) -> bool {
        let is_false = self.is(index + 1, "false");
        // `needs 2 votes to become leader` states a purpose.
        let is_infinitive =
            |verb: usize| verb > 0 && self.is(verb - 1, "to") && self.is(verb, "become win be get");
        is_false
            || (self.clause(index)..=index).any(is_infinitive)
            || self.gap(index + 1).starts_with('?')
            || self.has(self.clause(index)..index, NOT)
            || self.has(self.clause(index)..index, REFUSES)
    }
}
