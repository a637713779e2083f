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
use crate::text::date::Date;
use crate::text::syslog::Prefix;
use crate::text::words::{Word, offset_in, start, words};
use alloc::vec::Vec;
use core::ops::Range;
pub(crate) use event::{Event, PeerSymptom};
use vocabulary::{NOT, NOT_RAFT, REFUSES, is_in};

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
    let mut word_starts = (0..bytes.len()).filter(|at| is_word_start(bytes, *at));
    word_starts.any(|at| {
        let rest = &bytes[at..];
        has_stem(rest, &KEYWORDS) || has_stem(rest, &LIFECYCLE) || has_stem(rest, &FAILURES)
    })
}

/// True if a stem may start at this byte. That includes the second word of `StateLeader`.
fn is_word_start(bytes: &[u8], at: usize) -> bool {
    // Every stem starts with a letter or a bracket, so the digits of timestamps and ids are skipped.
    let first = bytes[at];
    if !first.is_ascii_alphabetic() && first != b'[' {
        return false;
    }

    let previous = if at == 0 { b' ' } else { bytes[at - 1] };
    !previous.is_ascii_alphabetic() || (previous.is_ascii_lowercase() && first.is_ascii_uppercase())
}

/// True if a text, which is not empty, starts with one of these stems in any case.
fn has_stem(text: &[u8], stems: &[&[u8]]) -> bool {
    let first = text[0].to_ascii_lowercase();
    stems.iter().any(|stem| {
        stem[0] == first
            && text.get(..stem.len()).is_some_and(|start| start.eq_ignore_ascii_case(stem))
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
    let index = (0..sentence.words.len()).find(|&index| {
        sentence.gap(index).ends_with('[')
            && sentence.gap(index + 1).starts_with([']', '/'])
            && sentence.is_name(index)
    })?;
    Some(sentence.text(index))
}

/// The server that seems to write a line.
pub(crate) struct Speaker<'a> {
    pub(crate) name: &'a str,
    /// True if the name is a plain word, and so may be no name at all.
    pub(crate) is_name_uncertain: bool,
}

/// The server that writes a line without an event.
pub(crate) fn speaker(line: &str, time: Range<usize>) -> Option<Speaker<'_>> {
    let sentence = Sentence::of(line, time);
    let count = sentence.words.len();

    if let Some(name) = (0..count).find(|index| sentence.is_prominent_name(*index)) {
        // `got a request from node 3` is about another server.
        let follows_preposition =
            sentence.has_word(name.saturating_sub(2)..name, "from to by of with for");
        if !follows_preposition {
            return Some(Speaker { name: sentence.text(name), is_name_uncertain: false });
        }
    }

    let tag =
        sentence.likeliest_tag((0..count).filter(|index| sentence.gap(*index).ends_with('[')));
    let word = tag.or_else(|| (0..count).find(|index| sentence.is_word_in_brackets(*index)))?;
    Some(Speaker { name: sentence.text(word), is_name_uncertain: true })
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
        let mut words = words(start(line, MAX_BYTES));
        words.retain(|word| !time.contains(&offset_in(line, word.text)));

        // Behind syslog's prefix, a program may write a timestamp of its own.
        if let Some((_, message)) = line.split_once("]: ")
            && message.starts_with(|character: char| character.is_ascii_digit())
            && Prefix::of(line).is_some()
        {
            let own_time = &message[Date::range(message)];
            if Date::is_in(own_time) {
                let from = offset_in(line, own_time);
                let own_time = from..from + own_time.len();
                words.retain(|word| !own_time.contains(&offset_in(line, word.text)));
            }
        }
        Self { words }
    }

    /// The event of the sentence. A stop or a start takes precedence over roles, votes and symptoms.
    fn event(&self) -> Option<Event<'a>> {
        if NOT_RAFT.iter().any(|phrase| self.has_phrase(phrase)) {
            return None;
        }

        if let Some(name) = self.stopped_server() {
            return Some(Event { subject: Some(self.text(name)), stops: true, ..Event::default() });
        }
        if let Some(event) = self.start_event() {
            return Some(event);
        }

        let election = self.election_event().or_else(|| self.step_down_event());
        let Some(failure) = self.peer_symptom() else { return election };
        let Some(mut event) = election else { return Some(failure) };
        if self.may_be_error_text(&event) {
            return Some(failure);
        }

        if event.subject == failure.subject {
            event.peer_symptom = failure.peer_symptom;
        }
        Some(event)
    }

    /// True if the words of an election may only describe a failed connection: `timed out` may be its error, and
    /// `request vote failed` starts no election.
    fn may_be_error_text(&self, event: &Event<'_>) -> bool {
        let is_bare_timeout = event.starts_election && self.find("election").is_none();
        let has_state = event.term.is_some() || event.role.is_some();
        is_bare_timeout || ((event.starts_election || event.requests_votes) && !has_state)
    }

    /// The index of the first word that is in the list.
    fn find(&self, list: &str) -> Option<usize> {
        (0..self.words.len()).find(|index| self.word_is(*index, list))
    }

    /// True if these words occur one after the other.
    fn has_phrase(&self, phrase: &[&str]) -> bool {
        (0..self.words.len())
            .any(|first| (first..).zip(phrase).all(|(index, word)| self.word_is(index, word)))
    }

    fn text(&self, index: usize) -> &'a str {
        self.words.get(index).map_or("", |word| word.text)
    }

    /// True if the word is in the list.
    fn word_is(&self, index: usize, list: &str) -> bool {
        self.words.get(index).is_some_and(|word| is_in(word.text, list))
    }

    /// True if one of the words of this range is in the list.
    #[inline(never)]
    fn has_word(&self, range: Range<usize>, list: &str) -> bool {
        range.into_iter().any(|index| self.word_is(index, list))
    }

    /// The punctuation and spaces before this word. Empty after the last word.
    fn gap(&self, index: usize) -> &'a str {
        self.words.get(index).map_or("", |word| word.gap)
    }

    fn follows_punctuation(&self, index: usize) -> bool {
        !self.gap(index).trim().is_empty()
    }

    /// True if the word is the first of the line, or follows any punctuation.
    fn starts_phrase(&self, index: usize) -> bool {
        index == 0 || self.follows_punctuation(index)
    }

    /// The index of the first word of the clause that this one is in.
    fn clause_start(&self, index: usize) -> usize {
        (1..=index).rfind(|word| self.gap(*word).contains([',', ';', ')', '|', '.'])).unwrap_or(0)
    }

    /// True if the clause negates this word, or makes it a question or a purpose.
    fn is_negated(&self, index: usize) -> bool {
        if self.word_is(index + 1, "false") || self.gap(index + 1).starts_with('?') {
            return true;
        }

        // `needs 2 votes to become leader` states a purpose.
        let start = self.clause_start(index);
        let is_purpose = (start.max(1)..=index)
            .any(|verb| self.word_is(verb - 1, "to") && self.word_is(verb, "become win be get"));
        is_purpose || self.has_word(start..index, NOT) || self.has_word(start..index, REFUSES)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_fast_test_finds_every_stem() {
        for stem in [&KEYWORDS[..], &LIFECYCLE, &FAILURES].concat() {
            let stem = core::str::from_utf8(stem).expect("text");
            assert!(may_have_event(&alloc::format!("12:00:01 {stem}")), "{stem}");
        }
        assert!(!may_have_event("12:00:01 cheerleader 7"));
    }
}
