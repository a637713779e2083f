//! One line of a pasted table: its label, its entries and its remarks.

use super::facts::{Facts, Name};
use super::outcome::{Doubt, TableError};
use super::spacing::Spacing;
use super::token::{Kind, Token, is_among, tokens};
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

/// A line with contents.
#[derive(Clone, Debug, Default)]
pub(super) struct Line<'a> {
    /// The number of the line, from 1.
    pub(super) number: usize,
    pub(super) text: &'a str,
    /// The label, and the mark that ends it. Both may be empty.
    pub(super) label: &'a str,
    pub(super) separator: &'a str,
    pub(super) facts: Facts<'a>,
    /// The entries, and the words in their place.
    pub(super) cells: Vec<&'a str>,
    /// The marks before each cell, and after the last.
    pub(super) gaps: Vec<String>,
    pub(super) doubts: Vec<Doubt>,
    pub(super) spacing: Option<Spacing>,
}

/// One line for each server.
#[derive(Clone, Debug)]
pub(super) struct Reading<'a> {
    pub(super) lines: Vec<Line<'a>>,
    /// The index of the first column.
    pub(super) first_index: usize,
    /// The doubts that belong to no remaining line.
    pub(super) doubts: Vec<Doubt>,
}

const SEPARATORS: &str = ", \t | ;";
const OPENING: [char; 3] = ['(', '[', '{'];
const CLOSING: [char; 3] = [')', ']', '}'];
/// The cells that stand for no entry, and those that stand for any log.
pub(super) const BLANKS: &str = "- – — . _ ∅ empty";
pub(super) const UNKNOWN: &str = "? unknown any";

/// True if a line is no Markdown rule, code fence, or bracket around other lines.
pub(super) fn has_contents(text: &str) -> bool {
    let text = text.trim_matches([' ', '\u{feff}']).trim_start_matches('|');
    let is_rule = text.chars().all(|it| "-=:|+ \t`{}".contains(it)) && text.trim() != "-";
    let is_all = |marks: &str| text.trim().chars().all(|it| marks.contains(it));
    let is_bracket = is_all("[({ ") || text.contains(CLOSING) && is_all("])},; ");
    !(is_rule || is_bracket || text.starts_with("```"))
}

/// True if the token at this position is an entry or a blank. A dash that touches a word or a number is neither.
fn is_cell(all: &[Token<'_>], position: usize) -> bool {
    let token = &all[position];
    let next = all.get(position + 1);
    let touches = position
        .checked_sub(1)
        .is_some_and(|it| all[it].kind != Kind::Mark && all[it].end() == token.start)
        || next.is_some_and(|it| it.kind != Kind::Mark && token.end() == it.start);
    let is_bullet = position == 0 && next.is_some_and(|it| it.kind == Kind::Word || it.is("("));
    matches!(token.kind, Kind::Number | Kind::Entry)
        || (token.is(BLANKS) || token.is(UNKNOWN)) && !touches && !is_bullet
}

/// The number of tokens in a line's label, and true if a separator follows them.
fn label_length(all: &[Token<'_>]) -> (usize, bool) {
    // The number of open parentheses before each token.
    let mut depths = Vec::new();
    let mut depth = 0;
    for token in all {
        depths.push(depth);
        depth += i32::from(token.is("(")) - i32::from(token.is(")"));
    }
    let is_value =
        |position: usize| all.get(position + 1).is_some_and(|it| it.kind == Kind::Argument);
    let find =
        |marks| (0..all.len()).find(|it| all[*it].is(marks) && !is_value(*it) && depths[*it] <= 0);
    let is_label = |end: &usize| {
        all[..*end].iter().any(|it| it.kind == Kind::Word || it.is("#"))
            && all[..*end].iter().filter(|it| it.kind == Kind::Number).count() < 2
    };
    if let Some(end) = find(":").or_else(|| find("=")).or_else(|| find("| \t").filter(is_label)) {
        return (end, true);
    }
    let first_cell = (0..all.len()).find(|it| is_cell(all, *it)).unwrap_or(all.len());
    let words =
        all[..first_cell].iter().rposition(|it| it.kind != Kind::Mark).map_or(0, |it| it + 1);
    let end = words + usize::from(0 < words && all.get(words).is_some_and(|it| it.is(")")));
    (end, 0 < end && all.get(end).is_some_and(|it| it.is(SEPARATORS)))
}

impl<'a> Line<'a> {
    /// Reads a line of a table without named columns.
    pub(super) fn of(number: usize, text: &'a str) -> Self {
        let mut line = Self { number, text, ..Self::default() };
        let all = tokens(text);
        let all = &all[usize::from(all.first().is_some_and(|it| it.is("|")))..];
        // A comment is a title.
        let is_comment = all.first().is_some_and(|it| it.is("# //"))
            && !text.contains('|')
            && all.get(1).is_none_or(|it| it.kind == Kind::Word);
        let (length, has_separator) =
            if is_comment { (all.len(), false) } else { label_length(all) };
        let (label, rest) = all.split_at(length);
        line.label = label
            .first()
            .zip(label.last())
            .map_or("", |(first, last)| &text[first.start..last.end()]);
        line.separator = if has_separator { rest.first().map_or("", |it| it.text) } else { "" };
        line.facts.read_label(if is_comment { &[] } else { label });
        line.read_list(text, &rest[usize::from(has_separator)..]);
        // The first number in `S1 term 1 1 2` may be the server's term or an entry's.
        let runs_into_log = |it: &[Token<'_>]| {
            let is_value = it[0].is_variable() && it[1].kind == Kind::Argument;
            is_value && it[2].kind == Kind::Number && it[2].start == it[1].end() + 1
        };
        line.facts.is_guess |= all.windows(3).any(runs_into_log);
        line
    }

    /// Reads the entries and the remarks among them.
    pub(super) fn read_list(&mut self, text: &'a str, all: &[Token<'a>]) {
        let mut position = 0;
        let mut gap = String::new();
        let mut cells = Vec::new();
        while let Some(token) = all.get(position) {
            let rest = &all[position..];
            let next = all.get(position + 1);
            let is_term = |it: &[Token<'_>]| matches!(it, [t, term, ..] if t.is("t") && term.kind == Kind::Argument);
            let opens_remark = token.is("(")
                && next.is_some_and(|it| it.kind == Kind::Word)
                && !is_term(&rest[1..])
                && !is_cell(all, position + 1);
            // A server's name is one cell, which is no term.
            let is_name = token.is("s") && next.is_some_and(|it| it.kind == Kind::Argument);
            let mut cell = None;
            position += if is_term(rest) || is_name {
                cell = next.map(|it| Token {
                    start: token.start,
                    text: &text[token.start..it.end()],
                    ..*it
                });
                2
            } else if opens_remark || token.is("<- ← // #") {
                let length = rest
                    .iter()
                    .position(|it| opens_remark && it.is(")"))
                    .map_or(rest.len(), |it| it + 1);
                self.facts.read_remark(&rest[..length]);
                gap.retain(|_| cells.is_empty() || length < rest.len());
                length
            } else if let Some(length) = self.facts.read_fact(rest) {
                gap.clear();
                length + usize::from(rest.get(length).is_some_and(|it| it.is("= :")))
            } else {
                match token.kind {
                    Kind::Mark if is_cell(all, position) => cell = Some(*token),
                    Kind::Mark if token.is(SEPARATORS) || token.is("-> → ( ) [ ] { }") => {
                        gap += token.text
                    }
                    Kind::Mark => self.facts.ignored.push(token.text),
                    Kind::Word | Kind::Argument | Kind::Number | Kind::Entry => cell = Some(*token),
                }
                1
            };
            self.gaps.extend(cell.map(|_| core::mem::take(&mut gap)));
            cells.extend(cell);
        }
        self.gaps.push(gap);
        self.cells.extend(cells.iter().map(|it| it.text));
        let has_only_spaces = self.inner_gaps().iter().all(String::is_empty);
        self.spacing = if has_only_spaces { Spacing::of(self.number, text, &cells) } else { None };
    }

    /// The marks between two entries.
    fn inner_gaps(&self) -> &[String] {
        let entries =
            self.cells.iter().rposition(|it| !is_among(it, BLANKS)).map_or(0, |it| it + 1);
        self.gaps.get(1..entries).unwrap_or_default()
    }

    /// Checks the punctuation. True if it sets no entry apart, and no empty cell is before the first.
    ///
    /// # Errors
    /// An empty cell between two entries, or pairs such as `(1,1) (2,1)`.
    pub(super) fn is_regular(&self) -> Result<bool, TableError> {
        let gaps = self.inner_gaps();
        let Some(first) = gaps.first() else { return Ok(true) };
        if gaps.iter().any(|gap| SEPARATORS.split(' ').any(|it| 1 < gap.matches(it).count())) {
            return Err(TableError::Word(self.number, String::new()));
        }
        let is_uniform = gaps.iter().all(|it| it == first);
        if !is_uniform && gaps.iter().any(|it| it.contains(OPENING) && it.contains(CLOSING)) {
            let pair = self.text.split_inclusive(CLOSING).nth(1).unwrap_or_default();
            return Err(TableError::Word(self.number, pair.trim_matches([' ', ',']).into()));
        }
        let starts_late = is_among(first, SEPARATORS) && self.gaps[0].contains(first.as_str());
        Ok(is_uniform && first.contains(OPENING) == first.contains(CLOSING) && !starts_late)
    }

    /// True if the list ends in a comma, or does not close its bracket.
    pub(super) fn is_open(&self) -> bool {
        let [first, .., last] = &self.gaps[..] else { return false };
        !last.contains(CLOSING) && (last.contains(',') || first.contains(OPENING))
    }

    /// True if the line may be a title or a sentence: it names no server, or has other words and no list.
    pub(super) fn may_be_prose(&self) -> bool {
        let has_no_list = self.separator.is_empty()
            && self.cells.iter().all(|it| !it.starts_with(|it: char| it.is_ascii_digit()));
        !self.label.is_empty()
            && (self.facts.names.is_empty() || has_no_list && !self.facts.ignored.is_empty())
    }

    /// The role and the servers of a line such as `leader: S1` or `down = S2, S3`, which has no log.
    pub(super) fn statement(&self) -> Option<Facts<'a>> {
        let Facts { is_leader, is_down, ref names, .. } = self.facts;
        if self.separator.is_empty() {
            return None;
        }
        let (_, rest) = self.text.split_once(self.separator)?;
        let all = tokens(rest);
        let mut facts = Facts::default();
        facts.read_label(&all);
        let is_named = all.first().is_some_and(|it| it.kind == Kind::Word)
            && facts.ignored.is_empty()
            && !facts.names.is_empty()
            && facts.names.iter().all(|it| it.0 != Name::Role);
        let is_role = (is_leader || is_down) && names.iter().all(|it| it.0 == Name::Role);
        (is_role && is_named).then_some(Facts {
            is_leader,
            is_down,
            term: self.facts.term.or(facts.term),
            ..facts
        })
    }

    /// One line for each server that the label names.
    pub(super) fn ungrouped(self) -> Vec<Self> {
        if self.facts.names.len() < 2 || self.may_be_prose() {
            return vec![self];
        }
        let of = |name: &(_, String)| Self {
            facts: Facts { names: vec![name.clone()], ..self.facts.clone() },
            ..self.clone()
        };
        self.facts.names.iter().map(of).collect()
    }
}

/// The first of some numbers that count up by one.
pub(super) fn counts_from<'a>(mut words: impl Iterator<Item = &'a str>) -> Option<usize> {
    let first = usize::from(words.next()?.parse::<u16>().ok()?);
    words.zip(first + 1..).all(|(word, it)| word.parse() == Ok(it)).then_some(first)
}
