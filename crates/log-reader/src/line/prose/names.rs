//! The words of a sentence that can name a server.

use super::Sentence;
use super::vocabulary::{
    BECOMES, CHANGES, FIELDS, FOR, LEVELS, NO_NAMES, OTHERS, REFUSES, SERVERS, THREADS, is_in,
};
use crate::text::server_names::{
    has_server_noun, is_lettered_server, is_numbered_word, last_noun, names_thread_pool, numbered,
};
use crate::text::words::{has_digit, is_number, is_thread_id};

impl Sentence<'_> {
    /// True if the word at this index names a server: `node 3`, `S3`, `10.0.0.1:8300`.
    pub(super) fn is_name(&self, index: usize) -> bool {
        let word = self.text(index);
        if !has_digit(word) {
            return is_lettered_server(word);
        }

        // `<0.602.0>` is a process of Erlang.
        let is_process = self.gap(index).ends_with('<') && self.gap(index + 1).starts_with('>');
        if is_process || self.is_path_segment(index) || self.is_thread(index) {
            return false;
        }

        // A noun before the word decides: `node 3`, but `term 3`.
        if index > 0 && joins_noun(self.gap(index)) {
            if self.word_is(index - 1, SERVERS) {
                return true;
            }
            if self.word_is(index - 1, OTHERS) {
                return false;
            }
        }
        looks_like_name(word) && !self.is_unproven_tag(index)
    }

    /// True if the word only ends in a number, and stands apart from the sentence, where a logger prints its thread:
    /// `[io-2] became leader`. It is a server only if other lines show that.
    fn is_unproven_tag(&self, index: usize) -> bool {
        let word = self.text(index);
        let names_server = has_server_noun(word) && !names_thread_pool(word);
        if !looks_like_name(word) || !is_numbered_word(word) || names_server {
            return false;
        }

        // Docker Compose prints a container there, and a line has only one thread.
        let is_container = index == 0 && self.gap(1).contains('|');
        let next = self.text(index + 1);
        let precedes_thread = self.gap(index + 1).contains('[')
            && is_numbered_word(next)
            && is_in(last_noun(next), THREADS);

        // Elasticsearch and OpenSearch print the node after the logger.
        let logger = self.text(index.wrapping_sub(1));
        let is_search_node = logger.starts_with("o.e.") || logger.starts_with("o.o.");
        if is_container || precedes_thread || is_search_node {
            return false;
        }

        // `voted for kv-1` and `leader=kv-1` name a server, as does `kv-1 became leader`.
        let previous = index.wrapping_sub(1);
        let follows_word = self.text(previous).starts_with(char::is_alphabetic)
            && !self.word_is(previous, LEVELS)
            && !self.gap(index).contains([']', '|']);
        let is_object =
            follows_word && (self.word_is(previous, FOR) || !self.is_in_brackets(index));
        let is_subject = self.gap(index + 1) == " "
            && self.text(index + 1).starts_with(char::is_lowercase)
            && !self.word_is(index + 1, LEVELS);
        !is_object && !is_subject
    }

    /// The tag among these words that is most likely a server. One with the name of a thread pool comes last, and only
    /// if it has a server's noun too: `tcp-node-1`.
    pub(super) fn likeliest_tag(&self, words: impl Iterator<Item = usize>) -> Option<usize> {
        let is_pool = |index: &usize| names_thread_pool(self.text(*index));
        words
            .filter(|index| self.is_unproven_tag(*index))
            .filter(|index| !is_pool(index) || has_server_noun(self.text(*index)))
            .min_by_key(is_pool)
    }

    /// True for a name at the start of the line, in brackets, or after a noun such as `node`. One in the middle of a
    /// path or a sentence may be anything.
    pub(super) fn is_prominent_name(&self, index: usize) -> bool {
        self.is_name(index)
            && (index == 0 || self.gap(index).ends_with('[') || self.word_is(index - 1, SERVERS))
    }

    /// True for a part of a path, such as the database in `[neo4j/0a1b2c3d]`. The last part of a URL is an exception:
    /// `akka://system-0/user/member-9` names an actor by it.
    fn is_path_segment(&self, index: usize) -> bool {
        let has_next_segment = self.gap(index + 1) == "/";
        match self.gap(index) {
            "://" => has_next_segment,
            "/" => {
                let first = (0..index).rfind(|word| self.gap(*word) != "/").unwrap_or(0);
                has_next_segment || self.gap(first) != "://"
            }
            _ => false,
        }
    }

    /// True if the word stands where Java's loggers print the thread, and does not mention a server:
    /// `[main-2] INFO Logger - `, `INFO [main-2] Logger - ` or `--- [main-2]`. `[7-21]` is one anywhere.
    fn is_thread(&self, index: usize) -> bool {
        let before = self.gap(index);
        let after = self.gap(index + 1);
        if !before.trim_end().ends_with('[') || !after.starts_with(']') {
            return false;
        }
        if is_thread_id(self.text(index)) {
            return true;
        }

        let precedes_level = self.word_is(index + 1, LEVELS)
            && (self.follows_logger(index + 3) || self.follows_logger(index + 4));
        let follows_level =
            index > 0 && self.word_is(index - 1, LEVELS) && self.follows_logger(index + 2);
        let is_layout = before.contains("---") || precedes_level || follows_level;

        let mut parts = self.text(index).split(|character: char| !character.is_ascii_alphabetic());
        is_layout && !parts.any(|part| is_in(part, SERVERS) || is_in(part, "s n"))
    }

    /// True if the word follows the dash that ends the name of a Java logger.
    fn follows_logger(&self, index: usize) -> bool {
        self.gap(index).contains(" - ")
    }

    /// True if the verb at this index follows its subject, a term, a conjunction, a log level, a noun such as `node`,
    /// or punctuation. Auxiliary words may stand between them.
    pub(super) fn is_direct(&self, verb: usize, subject: Option<usize>) -> bool {
        const AUXILIARY: &str =
            "has have had is am was been just now successfully finally i we from state role";
        const CONJUNCTIONS_AND_LEVELS: &str =
            "and so then info warn warning debug trace notice error";

        let mut first = verb;
        while !self.starts_phrase(first)
            && (self.word_is(first - 1, AUXILIARY) || self.word_is(first - 1, CHANGES))
        {
            first -= 1;
        }
        if self.starts_phrase(first) {
            return true;
        }

        let before = first - 1;
        let is_term =
            before > 0 && is_number(self.text(before)) && self.word_is(before - 1, "term epoch");
        subject == Some(before)
            || is_term
            || self.word_is(before, CONJUNCTIONS_AND_LEVELS)
            || self.word_is(before, SERVERS)
    }

    /// True if the number before a verb is a server's: `1 became leader`, `[1] became leader`.
    pub(super) fn is_server_number(&self, index: usize) -> bool {
        let starts_message = index == 0 || self.word_is(index - 1, LEVELS);
        is_number(self.text(index)) && (starts_message || self.is_in_brackets(index))
    }

    fn is_in_brackets(&self, index: usize) -> bool {
        self.gap(index).ends_with('[') && self.gap(index + 1).starts_with(']')
    }

    /// True if the word is a small number after a noun that is not in the vocabulary, or after a topic: `box 2`, `ELEC 2`.
    pub(super) fn follows_noun(&self, index: usize) -> bool {
        let number = self.text(index);
        if !is_number(number) || number.len() > 2 || self.gap(index) != " " {
            return false;
        }

        let noun = index.wrapping_sub(1);
        let is_topic = self.text(noun).bytes().all(|byte| byte.is_ascii_uppercase());
        self.text(noun).len() > 2
            && (is_topic || self.is_plain_name(noun))
            && !self.word_is(noun, OTHERS)
    }

    /// True if the word is a small number with a label at the start of the line: `Index:2, …`.
    pub(super) fn is_labelled(&self, index: usize) -> bool {
        const COUNTERS: &str = "t term epoch time tick thread goroutine line level step round";
        index == 1
            && is_number(self.text(1))
            && self.text(1).len() <= 2
            && matches!(self.gap(1).trim(), ":" | "=" | "#")
            && !self.word_is(0, COUNTERS)
    }

    /// True if the number is the server's in a line such as `[0][L][T3] sends heartbeats`.
    pub(super) fn is_column(&self, index: usize) -> bool {
        index == 0 && self.is_word_in_brackets(0) && self.tagged_term().is_some()
    }

    /// True if the word is the value of a field that names the server: `id: 1`, `node=n3`.
    pub(super) fn is_field(&self, index: usize) -> bool {
        index > 0
            && matches!(self.gap(index).trim(), "=" | ":" | "=\"")
            && self.word_is(index - 1, FIELDS)
    }

    /// True if the word before a verb can be a name without a number: `alice became leader`.
    pub(super) fn is_person(&self, index: usize) -> bool {
        let starts_message = index == 0 || self.gap(index).contains(['[', ']', ':', '|', '>']);
        starts_message && self.is_plain_name(index)
    }

    /// True if the word stands alone in brackets, and can be a name: `[alice]`, `[0]`.
    pub(super) fn is_word_in_brackets(&self, index: usize) -> bool {
        self.is_in_brackets(index) && (self.is_plain_name(index) || is_number(self.text(index)))
    }

    /// True if the word can be a name although it has no digit: `alice`, `A`.
    pub(super) fn is_plain_name(&self, index: usize) -> bool {
        let word = self.text(index);
        // `RaftNode` is a class, `LEAD` a topic, and `raft.server` a module.
        let has_inner_capital = word.chars().skip(1).any(char::is_uppercase);
        if has_inner_capital || word.contains(['.', ':']) || has_digit(word) {
            return false;
        }

        let is_capital_letter =
            word.len() == 1 && word.bytes().all(|letter| letter.is_ascii_uppercase());
        if is_capital_letter && word != "I" {
            return true;
        }
        ![NO_NAMES, BECOMES, CHANGES, REFUSES].iter().any(|list| self.word_is(index, list))
    }
}

/// True if a word with a digit can be a server's name by itself: `S3`, but not `thread-3` or `214ms`.
fn looks_like_name(word: &str) -> bool {
    if is_source_location(word) || is_unit(word) || is_measure(word) || word.starts_with("0x") {
        return false;
    }

    // A number alone is a clock, a process or a count.
    let (prefix, number) = numbered(word);
    if number.is_some() && prefix.is_empty() {
        return false;
    }

    !is_in(last_noun(word), OTHERS)
}

/// True if this punctuation joins a noun with its name: `node 3`, `peer=2`, `Node(2)`, `id: 1`.
fn joins_noun(gap: &str) -> bool {
    matches!(gap.trim(), "" | "=" | ":" | "#" | "(" | "=\"" | ": \"" | "{" | "-")
}

/// True if the word is a location in a source file: `raft.go:911`.
fn is_source_location(word: &str) -> bool {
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
