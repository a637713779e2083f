//! Splits free-form text into words and the punctuation between them.

use alloc::vec::Vec;

/// A word of free-form text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Word<'a> {
    pub(crate) text: &'a str,
    /// The punctuation and spaces between the previous word and this one.
    pub(crate) gap: &'a str,
}

/// The words of a text. Addresses, versions and names such as `peer-1` and `127.0.0.1:8001` are one
/// word; `term:2`, `peer=2` and `Follower->Leader` are two.
pub(crate) fn words(text: &str) -> Vec<Word<'_>> {
    let mut words = Vec::new();
    let mut end = 0;
    let mut rest = text;
    while let Some(skipped) = rest.find(|character: char| character.is_alphanumeric()) {
        let offset = text.len() - rest.len() + skipped;
        let length = word_length(&text[offset..]);
        words.push(Word { text: &text[offset..offset + length], gap: &text[end..offset] });
        end = offset + length;
        rest = &text[end..];
    }
    words
}

/// Returns the start of a text: at most `max` bytes, without a cut word at the end.
pub(crate) fn start(text: &str, max: usize) -> &str {
    if text.len() <= max {
        return text;
    }
    let end = text.as_bytes()[..max].iter().rposition(|byte| matches!(byte, b' ' | b',' | b'\t'));
    &text[..end.unwrap_or(0)]
}

/// The number of bytes of the word at the beginning of this text.
fn word_length(text: &str) -> usize {
    let mut letters = text.char_indices().peekable();
    while let Some((at, letter)) = letters.next() {
        let next = letters.peek().map_or(' ', |(_, next)| *next);
        let continues = match letter {
            '_' => true,
            '-' | '.' | '@' => next.is_alphanumeric(),
            ':' => next.is_ascii_digit() && is_host(&text[..at], &text[at + 1..]),
            _ => letter.is_alphanumeric(),
        };
        if !continues {
            return at;
        }
    }
    text.len()
}

/// True if a number after `:` is the port of this word, as in `east:8086`, and not its value, as in `term:2`.
fn is_host(word: &str, port: &str) -> bool {
    const MIN_PORT_DIGITS: usize = 3;
    if word.contains(['.', '-', ':']) {
        return true;
    }

    let is_port = port.bytes().take_while(u8::is_ascii_digit).count() >= MIN_PORT_DIGITS;
    is_port
        && word.len() > 2
        && !word.contains('_')
        && !is_number(word)
        && !is_one_of(word, &VALUED)
}

/// The words before a colon and a value. A server with one of these names would be misread.
const VALUED: [&str; 31] = [
    "term",
    "epoch",
    "node",
    "server",
    "peer",
    "replica",
    "group",
    "shard",
    "region",
    "range",
    "partition",
    "index",
    "logterm",
    "lastterm",
    "lastindex",
    "commit",
    "applied",
    "vote",
    "leader",
    "candidate",
    "size",
    "line",
    "count",
    "votes",
    "state",
    "role",
    "port",
    "member",
    "raft",
    "votedfor",
    "currentterm",
];

pub(crate) fn is_one_of(word: &str, words: &[&str]) -> bool {
    words.iter().any(|known| word.eq_ignore_ascii_case(known))
}

pub(crate) fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|digit| digit.is_ascii_digit())
}

/// True for the ids of a process and its thread, as in `[7-21]`.
pub(crate) fn is_thread_id(word: &str) -> bool {
    word.split_once(['-', ':'])
        .is_some_and(|(process, thread)| is_number(process) && is_number(thread))
}

pub(crate) fn has_digit(word: &str) -> bool {
    word.bytes().any(|byte| byte.is_ascii_digit())
}

/// The offset in `text` at which `part` starts. `part` must be a slice of it.
pub(crate) fn offset_in(text: &str, part: &str) -> usize {
    part.as_ptr() as usize - text.as_ptr() as usize
}

/// The offset of any slice from the start of `text`; none if it lies before that.
pub(crate) fn offset_from(text: &str, part: &str) -> Option<usize> {
    (part.as_ptr() as usize).checked_sub(text.as_ptr() as usize)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_addresses_are_one_word_and_pairs_are_two() {
        let split = |text| words(text).iter().map(|word| word.text).collect::<Vec<_>>().join(" ");
        for (text, expected) in [
            ("[peer-1/LEADER] term:2, x", "peer-1 LEADER term 2 x"),
            ("at 127.0.0.1:9001:0.", "at 127.0.0.1:9001:0"),
            ("east:8086 follower->leader", "east:8086 follower leader"),
            ("peer=2 S1: T0=>T2", "peer 2 S1 T0 T2"),
            ("pre-vote – é", "pre-vote é"),
            ("", ""),
        ] {
            assert_eq!(split(text), expected, "{text}");
        }
        assert_eq!(words("a => b")[1], Word { text: "b", gap: " => " });
    }
}
