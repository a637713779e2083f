//! Values in a line of text: JSON, what Python and JavaScript print for it, and `key=value`.
//!
//! Written by hand for two reasons: the position of a value in its line is needed to show it there, and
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
                let is_whole = text.bytes().skip(at + 1).all(|digit| digit == b'0');
                return if is_whole { Some(sum) } else { None };
            }
            if !byte.is_ascii_digit() {
                return None;
            }
            sum = sum.checked_mul(10)?.checked_add(u64::from(byte - b'0'))?;
        }
        if text.is_empty() { None } else { Some(sum) }
    }

    /// True if the value says yes.
    pub(crate) fn is_true(self) -> bool {
        self.text().eq_ignore_ascii_case("true") || self.text() == "1"
    }

    /// The members, if the value is an object.
    pub(crate) fn members(self) -> Option<Members<'a>> {
        if self.0.starts_with('{') { Some(Members { rest: self.0 }) } else { None }
    }

    /// The first member of this name, if the value is an object.
    pub(crate) fn member(self, name: &str) -> Option<Self> {
        let (_, value) = self.members()?.find(|(key, _)| *key == name)?;
        Some(value)
    }

    /// The elements, if the value is an array.
    pub(crate) fn elements(self) -> Option<impl Iterator<Item = Value<'a>>> {
        self.0.strip_prefix('[').map(elements)
    }
}

/// Returns the text of a JSON string with its escape sequences resolved. Carriage returns and lone surrogates are
/// dropped, and any other escaped character stands for itself.
#[must_use]
pub fn unescaped(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(backslash) = rest.find('\\') {
        plain += &rest[..backslash];
        rest = append_escape(&mut plain, &rest[backslash..]);
    }
    plain + rest
}

/// Appends the meaning of the escape with which `text` starts, and returns the text after it.
fn append_escape<'a>(plain: &mut String, mut text: &'a str) -> &'a str {
    // A surrogate pair takes two escapes.
    let mut units = Vec::new();
    while let Some(unit) = utf16_escape(text) {
        units.push(unit);
        text = &text[6..];
    }
    if !units.is_empty() {
        plain.extend(char::decode_utf16(units).flatten());
        return text;
    }

    let mut letters = text[1..].chars();
    match letters.next() {
        Some('n') => plain.push('\n'),
        Some('t') => plain.push('\t'),
        Some('r') => {}
        Some(letter) => plain.push(letter),
        None => plain.push('\\'),
    }
    letters.as_str()
}

/// The code unit of the escape at the start of a text, such as `\u00e9`.
fn utf16_escape(text: &str) -> Option<u16> {
    u16::from_str_radix(text.strip_prefix("\\u")?.get(..4)?, 16).ok()
}

/// The remaining elements of an array, up to its end or to invalid text.
pub(crate) fn elements(mut rest: &str) -> impl Iterator<Item = Value<'_>> {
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
    pub(crate) fn rest_after_object(&self) -> Option<&'a str> {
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
            let after_first = &rest.as_bytes()[1..];
            1 + after_first
                .iter()
                .take_while(|byte| !matches!(byte, b':' | b'=' | b' ' | b',' | b'}'))
                .count()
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

    /// The length of the value at the start of `text`, which follows `key` and its separator; none if they are no pair.
    fn value_length(&mut self, key: &str, text: &str) -> Option<usize> {
        let is_key = key.starts_with(|character: char| character.is_ascii_alphabetic());

        // The value is scanned even without a key, to learn whether it is closed. An IPv6 address keeps its port, as
        // in `[::1]:8300`.
        if text.starts_with(['"', '\'', '{', '[']) {
            if self.is_unclosed {
                return None;
            }
            let end = end_of(text);
            self.is_unclosed = end.is_none();
            return if is_key { end.map(|end| end + port_length(text, end)) } else { None };
        }

        if !is_key {
            return None;
        }
        let length = text.find(ends_bare_value).unwrap_or(text.len());
        if length > 0 { Some(length) } else { None }
    }

    /// Notes text that belongs to no pair. After the first pair, a word in it makes the line a sentence.
    fn skip(&mut self, text: &str) {
        self.has_words |= self.has_pairs && text.contains(char::is_alphanumeric);
    }
}

impl<'a> Iterator for Pairs<'a> {
    type Item = (&'a str, Value<'a>);

    fn next(&mut self) -> Option<Self::Item> {
        loop {
            let separator = self.rest.find(['=', ':']).filter(|at| at + 1 < self.rest.len());
            let Some(separator) = separator else {
                self.skip(self.rest);
                return None;
            };

            let before = &self.rest[..separator];
            let after = &self.rest[separator + 1..];
            let key_length = before.bytes().rev().take_while(|byte| is_key_byte(*byte)).count();
            let (skipped, key) = before.split_at(before.len() - key_length);

            let Some(length) = self.value_length(key, after) else {
                self.skip(before);
                self.rest = after;
                continue;
            };

            self.skip(skipped);
            self.has_words |= !self.has_pairs && count_words(skipped) > MAX_WORDS;
            self.has_pairs = true;

            let (value, rest) = after.split_at(length);
            self.rest = rest;
            return Some((key, Value(value)));
        }
    }
}

const fn is_key_byte(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'.' | b'-')
}

fn ends_bare_value(character: char) -> bool {
    character.is_whitespace() || matches!(character, ',' | ';' | ')' | ']' | '}')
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
        b'{' | b'[' => end_of_brackets(bytes),
        _ => {
            let end =
                bytes.iter().position(|byte| matches!(byte, b',' | b'}' | b']' | b' ' | b'\t'));
            Some(end.unwrap_or(bytes.len()))
        }
    }
}

/// The offset after the bracket that closes the first one; none if the text is cut off.
#[inline]
fn end_of_brackets(bytes: &[u8]) -> Option<usize> {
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

/// The offset after the quote that closes the string which opens at `offset`; none if it is cut off.
fn end_of_string(bytes: &[u8], offset: usize, quote: u8) -> Option<usize> {
    let mut at = offset + 1;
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
