//! The terms that a sentence mentions.

use super::vocabulary::is_in;
use super::{Sentence, is_arrow};
use crate::text::server_names::numbered;
use crate::text::words::is_number;
use core::ops::Range;

impl<'a> Sentence<'a> {
    /// The first term in this range of words. For a change such as `T1->T2` or `term 7 => 8`, it is the new one.
    pub(super) fn term(&self, mut range: Range<usize>) -> Option<&'a str> {
        let (index, term) = range.find_map(|index| self.term_at(index))?;
        if is_arrow(self.gap(index + 1))
            && let Some((_, new_term)) = self.split_number(index + 1)
        {
            return Some(new_term);
        }
        Some(term)
    }

    /// The term that starts at this word, as `T2` or `term 2`, with the index of the word that has its number.
    fn term_at(&self, index: usize) -> Option<(usize, &'a str)> {
        if let Some((prefix, term)) = self.split_number(index)
            && is_in(prefix, "t")
        {
            return Some((index, term));
        }

        let is_other = index > 0
            && self.word_is(index - 1, "last log prev previous old higher newer than lower stale");
        let is_short = self.text(index) == "T" && matches!(self.gap(index + 1), ":" | "=");
        let is_named = self.word_is(index, "term epoch currentterm current_term newterm new_term");
        let is_label = (is_short || is_named) && !is_other;

        let value = self.words.get(index + 1)?.text;
        if is_label && is_number(value) { Some((index + 1, value)) } else { None }
    }

    /// The term of the server itself: `[term 1]`, a column `T0001`, or `S1 T:1`.
    pub(super) fn tagged_term(&self) -> Option<&'a str> {
        for index in 0..self.words.len() {
            let Some((prefix, term)) = self.split_number(index) else { continue };

            let is_column = index < 4 && is_in(prefix, "t");
            let follows_server = (2..5).contains(&index)
                && self.text(index - 1) == "T"
                && matches!(self.gap(index), ":" | "=")
                && self.is_name(index - 2);
            if is_column || follows_server || self.is_bracketed_term(index) {
                return Some(term);
            }
        }
        None
    }

    /// True if the word is the number of `[term 1]` or `(S2 term 1)`.
    fn is_bracketed_term(&self, index: usize) -> bool {
        let is_opened =
            (index.saturating_sub(2)..index).any(|word| self.gap(word).ends_with(['[', '(']));
        let is_closed = self.gap(index + 1).starts_with([']', ')']);
        is_opened && is_closed && self.word_is(index - 1, "term epoch")
    }

    /// The prefix and the digits of a word that ends in a number.
    fn split_number(&self, index: usize) -> Option<(&'a str, &'a str)> {
        let word = self.text(index);
        let (prefix, Some(_)) = numbered(word) else { return None };
        Some((prefix, &word[prefix.len()..]))
    }
}
