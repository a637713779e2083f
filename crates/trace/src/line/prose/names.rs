//! The words of a sentence that can name a server.

use super::Sentence;
use super::vocabulary::{
    BECOMES, CHANGES, FIELDS, LEVELS, NO_NAMES, OTHERS, REFUSES, SERVERS, is_in,
};
use crate::line::names::numbered;
use crate::text::words::{has_digit, is_number};

impl Sentence<'_> {
    /// True if the word at this place names a server: `node 3`, `S3`, `10.0.0.1:8300`.
    pub(super) fn is_name(&self, index: usize) -> bool {
        let word = self.text(index);
        if !has_digit(word) {
            return false;
        }

        // `akka://system-0/user/member-9` names an actor by its last part. `[neo4j/0a1b2c3d]` is a database.
        let is_inner = self.gap(index) == "://" && self.gap(index + 1) == "/";
        let first = (0..=index).rev().find(|index| self.gap(*index) != "/").unwrap_or(0);
        let ends_address = self.gap(first) == "://" && self.gap(index + 1) != "/";
        if is_inner || self.gap(index) == "/" && !ends_address {
            return false;
        }

        // `<0.602.0>` is a process of Erlang.
        if self.gap(index).ends_with('<') && self.gap(index + 1).starts_with('>') {
            return false;
        }
        if self.is_thread(index) {
            return false;
        }

        let is_joint = index > 0 && is_joint(self.gap(index));
        if is_joint && self.is(index - 1, SERVERS) {
            return true;
        }
        if is_joint && self.is(index - 1, OTHERS)
            || is_source(word)
            || is_unit(word)
            || is_measure(word)
        {
            return false;
        }

        let (before, number) = numbered(word);
        let noun = before.trim_end_matches(['-', '_', ':', '.', '#']);
        let last = noun.rsplit(['-', '_']).next().unwrap_or(noun);
        // A number alone is a clock, a process or a count.
        !(number.is_some() && before.is_empty() || is_in(last, OTHERS) || word.starts_with("0x"))
    }

    /// True if the word stands where Java's loggers print the thread, and does not mention a server:
    /// `[main-2] INFO Logger - `, `INFO [main-2] Logger - ` or `--- [main-2]`.
    fn is_thread(&self, index: usize) -> bool {
        let before = self.gap(index);
        let after = self.gap(index + 1);
        if !before.trim_end().ends_with('[') || !after.starts_with(']') {
            return false;
        }

        let ends_logger = |index: usize| self.gap(index).contains(" - ");
        let is_layout = before.contains("---")
            || self.is(index + 1, LEVELS) && (ends_logger(index + 3) || ends_logger(index + 4))
            || index > 0 && self.is(index - 1, LEVELS) && ends_logger(index + 2);
        let mut parts = self.text(index).split(|character: char| !character.is_ascii_alphabetic());
        is_layout && !parts.any(|part| is_in(part, SERVERS) || is_in(part, "s n"))
    }

    /// True if the verb at this place follows its subject, a term or the start of a clause, apart from
    /// auxiliary words.
    pub(super) fn is_direct(&self, verb: usize, subject: Option<usize>) -> bool {
        const AUXILIARY: &str =
            "has have had is am was been just now successfully finally i we from state role";
        const BEFORE: &str = "and so then info warn warning debug trace notice error";
        let starts_clause = |index: usize| index == 0 || !self.gap(index).trim().is_empty();

        let first = (0..=verb)
            .rev()
            .find(|index| {
                starts_clause(*index)
                    || !self.is(index - 1, AUXILIARY) && !self.is(index - 1, CHANGES)
            })
            .unwrap_or(0);
        if starts_clause(first) {
            return true;
        }

        let before = first - 1;
        let is_term =
            before > 0 && is_number(self.text(before)) && self.is(before - 1, "term epoch");
        subject == Some(before) || is_term || self.is(before, BEFORE) || self.is(before, SERVERS)
    }

    /// True if the number before a verb is a server's: `1 became leader`, `[1] became leader`.
    pub(super) fn is_number_of(&self, index: usize) -> bool {
        let is_alone = self.gap(index).ends_with('[') && self.gap(index + 1).starts_with(']');
        let begins = index == 0 || self.is(index - 1, LEVELS);
        is_number(self.text(index)) && (begins || is_alone)
    }

    /// True if the word is a small number after a noun that is not in the vocabulary, or after a topic: `box 2`, `ELEC 2`.
    pub(super) fn follows_noun(&self, index: usize) -> bool {
        let number = self.text(index);
        let noun = index.wrapping_sub(1);
        is_number(number)
            && number.len() <= 2
            && self.gap(index) == " "
            && self.text(noun).len() > 2
            && (self.is_plain_name(noun)
                || self.text(noun).bytes().all(|byte| byte.is_ascii_uppercase()))
            && !self.is(noun, OTHERS)
    }

    /// True if the word is a small number with a label at the start of the line: `Index:2, …`.
    pub(super) fn is_labelled(&self, index: usize) -> bool {
        const COUNTERS: &str = "t term epoch time tick thread goroutine line level step round";
        index == 1
            && is_number(self.text(1))
            && self.text(1).len() <= 2
            && matches!(self.gap(1).trim(), ":" | "=" | "#")
            && !self.is(0, COUNTERS)
    }

    /// True if the number is the server's in a line such as `[0][L][T3] sends heartbeats`.
    pub(super) fn is_column(&self, index: usize) -> bool {
        index == 0 && self.is_word_in_brackets(0) && self.tagged_term().is_some()
    }

    /// True if the word is the value of a field that names the server: `id: 1`, `node=n3`.
    pub(super) fn is_field(&self, index: usize) -> bool {
        index > 0
            && matches!(self.gap(index).trim(), "=" | ":" | "=\"")
            && self.is(index - 1, FIELDS)
    }

    /// True if the word before a verb can be a name without a number: `alice became leader`.
    pub(super) fn is_person(&self, index: usize) -> bool {
        let begins = index == 0 || self.gap(index).contains(['[', ']', ':', '|', '>']);
        begins && self.is_plain_name(index)
    }

    /// True if the word stands alone in brackets, and can be a name: `[alice]`, `[0]`.
    pub(super) fn is_word_in_brackets(&self, index: usize) -> bool {
        let is_alone = self.gap(index).ends_with('[') && self.gap(index + 1).starts_with(']');
        is_alone && (self.is_plain_name(index) || is_number(self.text(index)))
    }

    /// True if the word can be a name although it has no digit: `alice`, `A`.
    pub(super) fn is_plain_name(&self, index: usize) -> bool {
        let word = self.text(index);
        // `RaftNode` is a class, `raft.server` a module, `LEAD` a topic.
        let mut letters = word.chars().skip(1);
        let is_lower = letters.clone().all(|letter| !letter.is_uppercase());
        let is_word = letters.next().is_none() || is_lower;
        let is_letter = word.len() == 1
            && word != "I"
            && word.bytes().all(|letter| letter.is_ascii_uppercase());

        is_word
            && (is_letter
                || ![NO_NAMES, BECOMES, CHANGES, REFUSES].iter().any(|list| self.is(index, list)))
            && !word.contains(['.', ':'])
            && !has_digit(word)
    }
}

/// True if this punctuation joins a noun with its name: `node 3`, `peer=2`, `Node(2)`, `id: 1`.
fn is_joint(gap: &str) -> bool {
    matches!(gap.trim(), "" | "=" | ":" | "#" | "(" | "=\"" | ": \"" | "{" | "-")
}

/// True if the word is a place in a source file: `raft.go:911`.
fn is_source(word: &str) -> bool {
    const ENDS: &str = "go rs java cc cpp cxx c h hpp py js ts erl ex exs scala kt cs rb zig hs";
    let file = word.split(':').next().unwrap_or(word);
    file.rsplit_once('.').is_some_and(|(_, end)| is_in(end, ENDS))
}

/// True if the word is a length of time or a count: `214ms`, `2nd`.
fn is_unit(word: &str) -> bool {
    let unit =
        word.trim_start_matches(|character: char| character.is_ascii_digit() || character == '.');
    unit.len() < word.len() && is_in(unit, "ms s us ns st nd rd th mb kb x am pm")
}

/// True if the word is a time, a decimal number or a version, such as `0.155`, `01:02.5` or `2.10.3`. An address
/// has four parts.
fn is_measure(word: &str) -> bool {
    word.split(['.', ':']).all(is_number)
        && word.contains(['.', ':'])
        && word.split('.').count() < 4
}
