//! Compares the names of servers, files and hosts by their form.

use crate::text::server_names::numbered;
use crate::text::words::{has_digit, is_number, is_one_of};
use alloc::string::String;

/// The kind of a server's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NameKind {
    Address,
    Number,
    Name,
}

impl NameKind {
    pub(crate) fn of(name: &str) -> Self {
        let is_address = name.split_once(':').is_some_and(|(_, port)| {
            port.starts_with(|character: char| character.is_ascii_digit())
        });
        match name {
            _ if is_address => Self::Address,
            _ if is_number(name) => Self::Number,
            _ => Self::Name,
        }
    }
}

/// True if both names have the same form, such as two numbers, two addresses or `node-1` and `node-2`.
pub(crate) fn are_alike(one: &str, other: &str) -> bool {
    let are_words = !has_digit(one) && !has_digit(other);
    are_words || Form::of(one) == Form::of(other)
}

/// The properties that the names of one cluster's servers share.
#[derive(PartialEq)]
struct Form {
    is_address: bool,
    /// The length of a hash; 0 for any other name.
    hash_length: usize,
    /// The word before the number, in lower case.
    prefix: String,
}

impl Form {
    fn of(name: &str) -> Self {
        let (prefix, number) = numbered(name);
        let is_numeric =
            name.contains(':') || name.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
        let is_hash = !is_numeric && (has_digit(prefix) || (has_digit(name) && number.is_none()));

        Self {
            is_address: is_numeric && number != name.parse().ok(),
            hash_length: if is_hash { name.len() } else { 0 },
            prefix: if is_numeric || is_hash { String::new() } else { prefix.to_ascii_lowercase() },
        }
    }
}

/// True if both names are of one server, as `node1` and `1`; false if they have different numbers, as
/// `node1` and `node3`. None if that cannot be said, as of a machine and an address.
pub(crate) fn is_same(one: &str, other: &str) -> Option<bool> {
    const NOUNS: [&str; 11] =
        ["s", "n", "node", "server", "peer", "replica", "raft", "member", "broker", "id", "voter"];
    const MIN_PORT: u64 = 1_000;

    let (word, number) = word_and_number(one)?;
    let (other_word, other_number) = word_and_number(other)?;

    // A port says nothing about the number in a file's name.
    if (number >= MIN_PORT) != (other_number >= MIN_PORT) {
        return None;
    }

    let has_bare_number = word.is_empty() || other_word.is_empty();
    let are_synonyms = is_one_of(word, &NOUNS) && is_one_of(other_word, &NOUNS);
    let are_comparable = word.eq_ignore_ascii_case(other_word) || has_bare_number || are_synonyms;
    if are_comparable { Some(number == other_number) } else { None }
}

/// Splits `node-1` into `node` and 1; none unless the name's only digits are at its end.
fn word_and_number(name: &str) -> Option<(&str, u64)> {
    let (prefix, number) = numbered(name);
    if has_digit(prefix) {
        return None;
    }
    Some((prefix.trim_end_matches(['-', '_', ' ', '#']), number?))
}
