//! The label of a row, such as `S3`, `(a)` or `Leader (term 8)`.

use alloc::vec::Vec;

/// The server that a label names.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Name {
    /// The row has no label.
    #[default]
    Missing,
    /// `S3`, `Server 3` or `3`.
    Number(u8),
    /// `(a)` or `Node A`, in lower case.
    Letter(u8),
    /// `Leader` or `Follower 2`.
    Role,
    /// Anything else, which may also be a title.
    Unknown,
}

/// The meaning of a label.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Label<'a> {
    pub(super) name: Name,
    /// The stated `currentTerm`.
    pub(super) term: Option<&'a str>,
    /// True if it says that the server is down.
    pub(super) is_down: bool,
}

pub(super) const NOUNS: &str = "s n p r server node peer replica srv 서버 노드";
pub(super) const ROLES: &str = "leader follower f candidate other down crashed 리더 팔로워 후보";
const FILLERS: &str = "s log logs for of 로그";
const TERMS: &str = "term currentterm t 임기";

/// True if a word is in a list of words with spaces between them, in any case.
pub(super) fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|it| it.eq_ignore_ascii_case(word))
}

pub(super) fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|it| it.is_ascii_digit())
}

/// The runs of letters and the runs of digits.
pub(super) fn tokens(text: &str) -> Vec<&str> {
    let (mut all, mut rest) = (Vec::new(), text);
    let is_letter = |it: char| {
        it.is_ascii_alphabetic() || '\u{c0}' <= it && !('\u{2000}'..'\u{3040}').contains(&it)
    };
    while let Some(start) = rest.find(|it: char| is_letter(it) || it.is_ascii_digit()) {
        rest = &rest[start..];
        let is_word = rest.starts_with(is_letter);
        let ends = |it: char| if is_word { !is_letter(it) } else { !it.is_ascii_digit() };
        let token;
        (token, rest) = rest.split_at(rest.find(ends).unwrap_or(rest.len()));
        all.push(token);
    }
    all
}

impl<'a> Label<'a> {
    /// The name is unknown unless every word and number of the text has a meaning.
    pub(super) fn of(text: &'a str) -> Self {
        let (mut label, mut has_role, all) = (Self::default(), false, tokens(text));
        let mut is_understood = true;
        for (place, word) in all.iter().enumerate() {
            let follows = |list| 0 < place && is_among(all[place - 1], list);
            let precedes_number = all.get(place + 1).is_some_and(|it| is_number(it));
            let may_name = label.name == Name::Missing && (place == 0 || follows(NOUNS));
            let may_be_letter = may_name || label.name == Name::Missing && follows(ROLES);
            match (word.as_bytes(), is_number(word)) {
                (_, true) if follows(TERMS) => is_understood &= label.term.replace(word).is_none(),
                (_, true) if may_name => {
                    label.name = word.parse().map_or(Name::Unknown, Name::Number)
                }
                (_, true) => is_understood &= follows("follower f 팔로워"),
                ([letter], false) if may_be_letter && !precedes_number => {
                    label.name = Name::Letter(letter.to_ascii_lowercase());
                }
                (_, false) => {
                    has_role |= is_among(word, ROLES);
                    label.is_down |= is_among(word, "down crashed");
                    is_understood &= [NOUNS, ROLES, FILLERS].iter().any(|it| is_among(word, it))
                        || is_among(word, TERMS) && precedes_number && 0 < place;
                }
            }
        }
        if !is_understood || label.name == Name::Missing {
            label.name = if is_understood && has_role { Name::Role } else { Name::Unknown };
        }
        label
    }
}
