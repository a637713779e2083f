//! Values in a line of text: JSON, what Python and JavaScript print for it, and `key=value`.
//!
//! Written by hand for two reasons: the place of a value in its line is needed to show it there, and
//! a million lines must be read in a second or two, most of whose values nobody asks for.

use alloc::string::String;
use alloc::vec::Vec;

/// The source text of a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Value<'a>(pub(crate) &'a str);

impl<'a> Value<'a> {
    /// The value without quotes. Escapes stay as they are written.
    pub(crate) fn text(self) -> &'a str {
        match self.0.as_bytes() {
            [b'"' | b'\'', ..] => self.0.get(1..self.0.len() - 1).unwrap_or(""),
            _ => self.0,
        }
    }

    /// A whole number, also one in quotes or with an empty fraction.
    pub(crate) fn number(self) -> Option<u64> {
        let text = self.text();
        let mut sum = 0_u64;
        for (at, byte) in text.bytes().enumerate() {
            if byte == b'.' && at > 0 {
                return text.bytes().skip(at + 1).all(|digit| digit == b'0').then_some(sum);
            }
            let digit = byte.is_ascii_digit().then(|| u64::from(byte - b'0'))?;
            sum = sum.checked_mul(10)?.checked_add(digit)?;
        }
        (!text.is_empty()).then_some(sum)
    }

    /// True if the value says yes.
    pub(crate) fn is_true(self) -> bool {
        self.text().eq_ignore_ascii_case("true") || self.text() == "1"
    }

    /// The members, if the value is an object.
    pub(crate) fn members(self) -> Option<Members<'a>> {
        self.0.starts_with('{').then_some(Members { rest: self.0 })
    }

    /// The elements, if the value is an array.
    pub(crate) fn elements(self) -> Option<impl Iterator<Item = Value<'a>>> {
        self.0.strip_prefix('[').map(elements)
    }
}

/// Returns the text of a JSON string with its escape sequences resolved.
#[must_use]
pub fn unescaped(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('\\') {
        plain += before;
        rest = &rest[before.len()..];

        let mut units = Vec::new();
        let unit = |text: &str| u16::from_str_radix(text.strip_prefix("\\u")?.get(..4)?, 16).ok();
        while let Some(unit) = unit(rest) {
            units.push(unit);
            rest = &rest[6..];
        }

        if units.is_empty() {
            let mut letters = after.chars();
            plain.extend(match letters.next() {
                Some('n') => Some('\n'),
                Some('t') => Some('\t'),
                Some('r') => None,
                other => other.or(Some('\\')),
            });
            rest = letters.as_str();
        }
        plain.extend(char::decode_utf16(units).flatten());
    }
    plain + rest
}

/// The remaining elements of an array, up to its end or to invalid text.
pub(crate) fn elements(rest: &str) -> impl Iterator<Item = Value<'_>> {
    let mut rest = rest;
    core::iter::from_fn(move || {
        rest = rest.trim_start_matches([' ', ',', '\t']);
        let end = end_of(rest).filter(|end| *end > 0)?;
        let value;
        (value, rest) = rest.split_at(end);
        Some(Value(value))
    })
}

/// The members of an object, in their order.
#[derive(Clone, Debug)]
pub(crate) struct Members<'a> {
    rest: &'a str,
}

impl<'a> Members<'a> {
    /// The text behind the object, once all of its members were read; none if it is cut off.
    pub(crate) fn behind(&self) -> Option<&'a str> {
        let skipped = self.rest.bytes().take_while(|byte| matches!(byte, b' ' | b',' | b'\t'));
        self.rest[skipped.count()..].strip_prefix('}')
    }
}

impl<'a> Iterator for Members<'a> {
    type Item = (&'a str, Value<'a>);

    fn next(&mut self) -> Option<Self::Item> {
        let skipped =
            self.rest.bytes().take_while(|byte| matches!(byte, b'{' | b' ' | b',' | b'\t'));
        let rest = &self.rest[skipped.count()..];
        if rest.is_empty() || rest.starts_with('}') {
            return None;
        }

        let end = if let quote @ (b'"' | b'\'') = rest.as_bytes()[0] {
            end_of_string(rest.as_bytes(), 0, quote)?
        } else {
            let ends = |(at, character): &(usize, char)| {
                *at > 0 && matches!(character, ':' | '=' | ' ' | ',' | '}')
            };
            rest.char_indices().find(ends).map_or(rest.len(), |(at, _)| at)
        };

        let (key, after) = rest.split_at(end);
        let Some(after) = after.trim_ascii_start().strip_prefix([':', '=']) else {
            // A word without a value: this is not JSON.
            self.rest = after;
            return None;
        };

        let after = after.trim_ascii_start();
        let value;
        (value, self.rest) = after.split_at(end_of(after)?);
        Some((Value(key).text(), Value(value)))
    }
}

/// The pairs of a line such as `level=INFO msg="became leader" term=2`, `[region_id=300]` or `[group:7]`.
#[derive(Clone, Debug)]
pub(crate) struct Pairs<'a> {
    rest: &'a str,
    /// True if the pairs stand in a sentence.
    pub(crate) has_words: bool,
    has_pairs: bool,
    /// True if a bracket or quote was never closed. Scanning for each later one would be quadratic.
    is_unclosed: bool,
}

impl<'a> Pairs<'a> {
    pub(crate) const fn of(line: &'a str) -> Self {
        Self { rest: line, has_words: false, has_pairs: false, is_unclosed: false }
    }
}

impl<'a> Iterator for Pairs<'a> {
    type Item = (&'a str, Value<'a>);

    fn next(&mut self) -> Option<Self::Item> {
        let is_of_key =
            |byte: &u8| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'.' | b'-');
        loop {
            let at = self.rest.find(['=', ':']).filter(|at| at + 1 < self.rest.len());
            let Some(at) = at else {
                self.has_words |= self.has_pairs && self.rest.contains(char::is_alphanumeric);
                return None;
            };

            let before = &self.rest[..at];
            let after = &self.rest[at + 1..];
            let length = before.bytes().rev().take_while(is_of_key).count();
            let (skipped, key) = before.split_at(before.len() - length);

            let end = if after.starts_with(['"', '\'', '{', '[']) {
                let end = (!self.is_unclosed).then(|| end_of(after)).flatten();
                self.is_unclosed = end.is_none();
                end.map(|end| end + port_length(after, end))
            } else if !key.starts_with(|character: char| character.is_ascii_alphabetic()) {
                None
            } else {
                let ends = |character: char| {
                    character.is_whitespace() || matches!(character, ',' | ';' | ')' | ']' | '}')
                };
                Some(after.find(ends).unwrap_or(after.len()))
            };

            let is_key = key.starts_with(|character: char| character.is_ascii_alphabetic());
            let Some(end) = end.filter(|end| *end > 0 && is_key) else {
                self.has_words |= self.has_pairs && before.contains(char::is_alphanumeric);
                self.rest = after;
                continue;
            };

            let is_sentence = !self.has_pairs && count_words(skipped) > MAX_WORDS;
            self.has_words |=
                is_sentence || self.has_pairs && skipped.contains(char::is_alphanumeric);
            self.has_pairs = true;
            let value;
            (value, self.rest) = after.split_at(end);
            return Some((key, Value(value)));
        }
    }
}

/// The length of the port behind an IPv6 address that ends at `end`, with its colon: `[::1]:8300`.
fn port_length(text: &str, end: usize) -> usize {
    let port = if text.starts_with('[') { text[end..].strip_prefix(':') } else { None };
    let digits = port.map_or(0, |port| port.bytes().take_while(u8::is_ascii_digit).count());
    digits + usize::from(digits > 0)
}

/// The most words before the first pair of a line that is no sentence: a module, say.
const MAX_WORDS: usize = 1;

/// The number of words that are no levels, such as `INFO`.
fn count_words(text: &str) -> usize {
    let is_word = |word: &&str| {
        word.len() > 1
            && word.bytes().all(|byte| byte.is_ascii_alphabetic())
            && word.bytes().any(|byte| byte.is_ascii_lowercase())
    };
    text.split_whitespace().filter(is_word).count()
}

/// The end of the value at the beginning of this text; none if it is cut off.
pub(crate) fn end_of(text: &str) -> Option<usize> {
    let bytes = text.as_bytes();
    match bytes.first()? {
        quote @ (b'"' | b'\'') => end_of_string(bytes, 0, *quote),
        b'{' | b'[' => {
            let mut depth = 0_u32;
            let mut at = 0;
            loop {
                match bytes.get(at)? {
                    b'{' | b'[' => depth += 1,
                    b'}' | b']' => depth -= 1,
                    quote @ (b'"' | b'\'') => at = end_of_string(bytes, at, *quote)? - 1,
                    _ => {}
                }
                at += 1;
                if depth == 0 {
                    return Some(at);
                }
            }
        }
        _ => {
            let ends = |byte: &u8| matches!(byte, b',' | b'}' | b']' | b' ' | b'\t');
            Some(bytes.iter().position(ends).unwrap_or(bytes.len()))
        }
    }
}

fn end_of_string(bytes: &[u8], begins: usize, quote: u8) -> Option<usize> {
    let mut at = begins + 1;
    loop {
        match bytes.get(at)? {
            b'\\' => at += 2,
            byte if *byte == quote => return Some(at + 1),
            _ => at += 1,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pairs(line: &'static str) -> Vec<(&'static str, &'static str)> {
        let plain = |(key, value): (&'static str, Value<'static>)| (key, value.0);
        match Value(line).members() {
            Some(members) => members.map(plain).collect(),
            None => Pairs::of(line).map(plain).collect(),
        }
    }

    #[test]
    fn objects_are_read_as_json_python_and_javascript_write_them() {
        let read = [("t", "7"), ("log", "[{\"a\": 1}, 2]"), ("vote", "\"S}2\"")];
        assert_eq!(pairs(r#"{"t":7,"log":[{"a": 1}, 2],"vote":"S}2"}"#), read);
        assert_eq!(pairs(r#"{ t: 7, log: [{"a": 1}, 2], vote: "S}2" } and more"#), read);
        let python = pairs("{'t': 7, 'up': True, 'vote': None}");
        assert_eq!(python, [("t", "7"), ("up", "True"), ("vote", "None")]);
    }

    #[test]
    fn words_with_an_equals_sign_are_pairs() {
        let line = r#"level=INFO msg="became leader" node=n2 term=2"#;
        let read = [("level", "INFO"), ("msg", "\"became leader\""), ("node", "n2"), ("term", "2")];
        assert_eq!(pairs(line), read);
        assert_eq!(pairs("S1 became leader of term 2"), []);
        let read = [("raft_id", "311"), ("group", "7")];
        assert_eq!(pairs("12:00:00 [raft_id=311] x [group:7, {a}]: ="), read);
        let has_words = |line| {
            let mut pairs = Pairs::of(line);
            while pairs.next().is_some() {}
            pairs.has_words
        };
        assert!(!has_words("12:00 raft t=1 role=leader, term=2"));
        assert!(!has_words("2026-01-02 12:00 INFO raft: t=1 role=leader"));
        assert!(has_words("S2 got entries term=5 commit=3"));
        assert!(has_words("peer=2 has 2 of 3 votes, term=1") && has_words("peer=2 is leader"));
    }

    #[test]
    fn what_is_cut_off_ends_the_pairs() {
        for line in ["{\"t\":7,\"vote\":\"S", "{\"t\":7,\"log\":[1,", "{\"t\":7,\"log", "{\"t\":7,"]
        {
            assert_eq!(pairs(line), [("t", "7")], "{line}");
        }
        assert_eq!(pairs("{"), []);
        assert_eq!(pairs("{\"\\"), []);
    }

    #[test]
    fn elements_and_numbers_are_read() {
        let all: Vec<_> = Value("[1, {\"a\":[2]},'b']").elements().expect("an array").collect();
        assert_eq!(all, [Value("1"), Value("{\"a\":[2]}"), Value("'b'")]);
        assert_eq!(Value("\"12\"").number(), Some(12));
        assert_eq!(Value("12.0").number(), Some(12));
        for other in ["-1", "1.5", "", "\"", "99999999999999999999", "x"] {
            assert_eq!(Value(other).number(), None, "{other}");
        }
    }
}
