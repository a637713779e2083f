//! One line of a pasted table, split into its label and its terms.

use super::group::Group;
use super::label::{Label, Name, is_among, is_number};
use super::spacing::Spacing;
use alloc::vec;
use alloc::vec::Vec;

/// A line with contents.
#[derive(Clone, Debug)]
pub(super) struct Line<'a> {
    /// The number of the line, from 1.
    pub(super) number: usize,
    /// The text before the terms.
    pub(super) title: &'a str,
    pub(super) label: Label<'a>,
    pub(super) words: Vec<&'a str>,
    /// True if nothing in it suggests another log than these words: punctuation that sets a number apart, an
    /// unknown remark, a ditto mark, or a server that is down and shows no log.
    pub(super) is_clear: bool,
    /// True if it has several cells with words, and no term.
    pub(super) is_heading: bool,
    /// True if a colon follows its label.
    pub(super) has_colon: bool,
    /// True if its list ends in a comma, or within a bracket.
    pub(super) is_open: bool,
    pub(super) spacing: Option<Spacing>,
}

const CELL_ENDS: [char; 4] = [',', '\t', '|', ';'];

fn is_gap(it: char) -> bool {
    it.is_whitespace() || ",;|[](){}*`\"".contains(it)
}

pub(super) fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(is_gap).filter(|it| !it.is_empty())
}

/// True if a word stands for no entry.
pub(super) fn is_blank(word: &str) -> bool {
    is_among(word, "- – — . _ ∅ empty")
}

fn count_numbers(text: &str) -> usize {
    words(text).filter(|it| is_number(it)).count()
}

/// True if a line is no Markdown rule, code fence, comment, or bracket around other lines.
pub(super) fn has_contents(text: &str) -> bool {
    let text = text.trim_matches([' ', '\u{feff}']).trim_start_matches('|');
    let is_rule = text.chars().all(|it| "-=:|+ \t`{}".contains(it)) && text.trim() != "-";
    let is_all = |marks: &str| text.trim().chars().all(|it| marks.contains(it));
    let is_bracket = is_all("[({ ") || text.contains([']', ')', '}']) && is_all("])},; ");
    !(is_rule
        || is_bracket
        || text.starts_with("```")
        || text.starts_with("# ") && !text.contains('|'))
}

/// A list, and the remark after its last term, such as `(crashed)` or `<- leader`. A remark has no number.
fn split_remark(text: &str) -> (&str, &str) {
    let end = text.trim_end_matches(|it: char| !it.is_ascii_digit()).len();
    let start = text[end..].find(['(', '#', '<', '←', '/']).filter(|_| 0 < end);
    text.split_at(start.map_or(text.len(), |it| end + it))
}

/// The label, and the text after it.
fn split(text: &str) -> (&str, &str) {
    let first_cell = text.split_once(['|', '\t']).filter(|(cell, _)| {
        cell.contains(|it: char| it.is_ascii_alphabetic() || !it.is_ascii() || it == '#')
            && count_numbers(cell) < 2
    });
    text.split_once(':').or(text.split_once('=')).or(first_cell).unwrap_or_else(|| {
        let (mut end, mut last) = (0, "");
        for word in words(text) {
            // `Server 1 1 1 2` and `Leader for term 8 1 1` have a number in their label.
            let takes_number =
                is_among(last, "server node term 서버 노드") && text[end..].starts_with(' ');
            if (is_number(word) || is_blank(word)) && !takes_number {
                break;
            }
            (end, last) = (end + text[end..].find(word).unwrap_or(0) + word.len(), word);
        }
        let (label, rest) = text.split_at(end);
        (label, rest.strip_prefix(')').unwrap_or(rest))
    })
}

/// The part of a list that would shift its entries: a pair such as `(1,1)`, an empty cell between two terms, or
/// the cell `2 2` in `2 | 2 2`.
fn misplaced(list: &str) -> Option<&str> {
    let mut pairs =
        list.split_inclusive([')', ']']).filter(|it| it.contains(',') && it.contains(['(', '[']));
    let cells = || list.split(CELL_ENDS).map(str::trim);
    let has_gap =
        cells().skip_while(|it| !is_number(it)).skip_while(|it| !it.is_empty()).any(is_number);
    let filled = || cells().filter(|it| 0 < count_numbers(it));
    (pairs.nth(1).map(|it| it.trim_matches([' ', ','])))
        .or(has_gap.then_some(""))
        .or(filled().find(|it| 1 < count_numbers(it)).filter(|_| 1 < filled().count()))
}

/// True if the same punctuation is between all numbers of a list, and no empty cell is before them.
fn is_regular(list: &str) -> bool {
    let marks = |gap: &str| gap.replace([' ', '*', '`', '"'], "");
    let (before, rest) = list.split_at(list.find(|it: char| it.is_ascii_digit()).unwrap_or(0));
    let inner = rest.trim_end_matches(|it: char| !it.is_ascii_digit());
    let mut gaps =
        inner.split(|it: char| it.is_ascii_digit()).filter(|it| !it.is_empty()).map(marks);
    let first = gaps.next().unwrap_or_default();
    let has_empty_cell = before.contains(CELL_ENDS) && !first.is_empty() && before.contains(&first);
    first.contains(['(', '[']) == first.contains([')', ']'])
        && !has_empty_cell
        && gaps.all(|it| it == first)
}

/// True if a list ends in a comma after its last term, or does not close its bracket.
fn is_open(list: &str) -> bool {
    let (terms, end) = list.split_at(list.trim_end_matches(|it: char| !it.is_ascii_digit()).len());
    let is_closed = end.contains([']', ')', '}']);
    !terms.is_empty() && !is_closed && (end.contains(',') || terms.contains(['[', '(', '{']))
}

impl<'a> Line<'a> {
    /// A line whose label and lists of terms are known.
    pub(super) fn new(number: usize, title: &'a str, lists: &[&'a str]) -> Self {
        let mut all = Vec::new();
        for list in lists {
            let count = all.len();
            all.extend(words(list).chain(misplaced(list)));
            all.extend((all.len() == count).then_some(""));
        }
        while all.last().is_some_and(|it| is_blank(it) || it.is_empty() && 1 < lists.len()) {
            all.pop();
        }
        all.retain(|_| lists.iter().any(|it| words(it).next().is_some()));
        let label = if title.is_empty() { Label::default() } else { Label::of(title) };
        let is_unwritten = |list: &&str| list.split(CELL_ENDS).all(|it| it.trim().is_empty());
        let is_hidden = label.is_down && lists.iter().all(is_unwritten);
        Self {
            number,
            title,
            label,
            words: all,
            is_clear: !is_hidden && lists.iter().all(|it| is_regular(it)),
            is_heading: false,
            has_colon: false,
            is_open: false,
            spacing: None,
        }
    }

    pub(super) fn of(number: usize, whole: &'a str) -> Self {
        let text = whole.trim_matches([' ', '\u{feff}']).trim_start_matches('|');
        let (title, rest) = split(text);
        let rest = rest.trim_start_matches(' ');
        let is_delimited = text[title.len()..].starts_with(['|', '\t']);
        let list = rest.strip_prefix(CELL_ENDS).filter(|_| !is_delimited).unwrap_or(rest);
        let names =
            text.split(CELL_ENDS).filter(|it| it.contains(|it: char| it.is_ascii_alphabetic()));
        let is_heading = 1 < names.count() && count_numbers(text) == 0;
        let (terms, remark) = split_remark(list);
        let spacing = Spacing::of(number, whole.trim_end_matches(' '), list, terms);
        let mut line = Self { is_heading, spacing, ..Self::new(number, title.trim(), &[terms]) };
        line.has_colon = text[title.len()..].starts_with(':');
        line.is_open = is_open(terms);
        line.is_clear &= !has_loose_mark(list);
        line.is_clear &= remark.is_empty() || Label::of(remark).name == Name::Role;
        line
    }

    /// One line for each server that the label names.
    pub(super) fn ungrouped(self) -> Vec<Self> {
        let Some(Group { names, is_clear }) = Group::of(self.title) else { return vec![self] };
        let of = |name| Self {
            label: Label { name, ..self.label },
            is_clear: is_clear && self.is_clear,
            is_heading: self.words.is_empty() && !self.has_colon,
            ..self.clone()
        };
        names.into_iter().map(of).collect()
    }
}

/// True if a line has a mark that stands alone, such as a ditto mark. Next to a word it is a quote or emphasis.
pub(super) fn has_loose_mark(text: &str) -> bool {
    let mut all = text.split(|it: char| it == ' ' || it == ':' || CELL_ENDS.contains(&it));
    all.any(|it| !it.is_empty() && it.chars().all(|it| "\"*`".contains(it)))
}

/// True if words count from this number.
pub(super) fn counts_from<'a>(first: u16, words: impl Iterator<Item = &'a str>) -> bool {
    words.zip(u64::from(first)..).all(|(word, it)| word.parse() == Ok(it))
}

/// True if words count from 0 or 1.
pub(super) fn counts<'a>(words: impl Iterator<Item = &'a str> + Clone) -> bool {
    counts_from(0, words.clone()) || counts_from(1, words)
}
