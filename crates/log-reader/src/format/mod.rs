//! The formats of known programs: text files of patterns, one for each family.
//!
//! A file begins with the names of the programs and with the source of its patterns, as comments. Adding
//! one needs a file in `formats` and a line here.

pub(crate) mod pattern;
pub(crate) mod shape;
pub(crate) mod suggest;
pub(crate) mod symptom;

use crate::format::pattern::{Captured, MAX_MATCHED, Pattern};
use crate::text::words::start;
use alloc::vec::Vec;
use core::hash::Hasher;
use fnv::FnvHasher;
use shape::{MAX_CONTEXT_PATTERNS, Reading};

/// The files, in the order in which their patterns are tried.
const FILES: [&str; 28] = [
    include_str!("../../formats/etcd.txt"),
    include_str!("../../formats/aeron.txt"),
    include_str!("../../formats/braft.txt"),
    include_str!("../../formats/dragonboat.txt"),
    include_str!("../../formats/elasticsearch.txt"),
    include_str!("../../formats/hashicorp.txt"),
    include_str!("../../formats/hazelcast.txt"),
    include_str!("../../formats/influxdb.txt"),
    include_str!("../../formats/kafka.txt"),
    include_str!("../../formats/kudu.txt"),
    include_str!("../../formats/logcabin.txt"),
    include_str!("../../formats/microraft.txt"),
    include_str!("../../formats/mongodb.txt"),
    include_str!("../../formats/nacos.txt"),
    include_str!("../../formats/nats.txt"),
    include_str!("../../formats/nebula.txt"),
    include_str!("../../formats/neo4j.txt"),
    include_str!("../../formats/nuraft.txt"),
    include_str!("../../formats/openraft.txt"),
    include_str!("../../formats/rabbitmq.txt"),
    include_str!("../../formats/ratis.txt"),
    include_str!("../../formats/redisraft.txt"),
    include_str!("../../formats/redpanda.txt"),
    include_str!("../../formats/scylladb.txt"),
    include_str!("../../formats/seaweedfs.txt"),
    include_str!("../../formats/tarantool.txt"),
    include_str!("../../formats/tikv.txt"),
    include_str!("../../formats/zeebe.txt"),
];

/// A format that is known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Format {
    /// The programs that write it.
    pub programs: &'static str,
    /// The source of its patterns.
    pub source: &'static str,
    text: &'static str,
}

impl Format {
    /// All of them.
    pub fn all() -> impl Iterator<Item = Self> {
        FILES.iter().map(|text| {
            let mut comments = text.lines().filter_map(|line| line.strip_prefix("# "));
            let programs = comments.next();
            let source = comments.next();
            Self { programs: programs.unwrap_or(""), source: source.unwrap_or(""), text }
        })
    }

    /// The patterns, as [`Pattern::read`] takes them.
    pub fn patterns(self) -> impl Iterator<Item = &'static str> {
        lines(self.text)
    }
}

/// The lines of a file of patterns that are no comments.
pub fn lines(text: &str) -> impl Iterator<Item = &str> {
    text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'))
}

/// The patterns for messages, and those for the context around any message.
#[derive(Clone, Debug, Default)]
pub(crate) struct Formats {
    sentences: Patterns,
    context: Patterns,
}

impl Formats {
    /// The formats of all known programs. A test reads each pattern.
    pub(crate) fn known() -> Self {
        Self::of(
            Format::all().flat_map(Format::patterns).flat_map(Pattern::read_with_optional_captures),
        )
    }

    pub(crate) fn of(patterns: impl Iterator<Item = Pattern>) -> Self {
        let (around, mut sentences): (Vec<_>, Vec<_>) = patterns.partition(Pattern::is_context);

        // A pattern that names the server or a symptom says more than one that fits the same words without it.
        sim::sort_by_key(&mut sentences, |it| (!it.names_server(), !it.has_symptom()));

        Self { sentences: Patterns::of(sentences), context: Patterns::of(around) }
    }

    /// The captures of the first pattern that matches `message_text`, the message text of this line.
    pub(crate) fn sentence<'a>(
        &self,
        line: &'a str,
        message_text: &'a str,
    ) -> Option<Captured<'a>> {
        self.sentences.fitting(line, message_text).next().map(|(_, captured)| captured)
    }

    /// The captures of all context patterns that match a line.
    pub(crate) fn context<'a>(&self, line: &'a str) -> Captured<'a> {
        self.context.fitting(line, line).flat_map(|(_, captured)| captured).collect()
    }

    /// Finds the patterns that match a line. If none does, it calls `try_general_reader`.
    pub(crate) fn reading(
        &self,
        line: &str,
        message_text: &str,
        try_general_reader: impl FnOnce() -> bool,
    ) -> Reading {
        let sentence = self.sentences.fitting(line, message_text).next().map(|(index, _)| index);
        let is_event = sentence.is_none() && try_general_reader();
        if sentence.is_none() && !is_event {
            return Reading::default();
        }

        let mut around = [None; MAX_CONTEXT_PATTERNS];
        for (slot, (index, _)) in around.iter_mut().zip(self.context.fitting(line, line)) {
            *slot = Some(index);
        }
        Reading { sentence, is_event, context: around, is_uninformative: false }
    }

    /// The same as [`Formats::sentence`], for a line whose pattern is known.
    pub(crate) fn sentence_by<'a>(
        &self,
        reading: Reading,
        line: &'a str,
        message_text: &'a str,
    ) -> Option<Captured<'a>> {
        self.sentences
            .captures(reading.sentence?, line, message_text)
            .or_else(|| self.sentence(line, message_text))
    }

    /// The same as [`Formats::context`], for a line whose patterns are known.
    pub(crate) fn context_by<'a>(&self, reading: Reading, line: &'a str) -> Captured<'a> {
        let indexes = reading.context.into_iter().flatten();
        indexes
            .filter_map(|index| self.context.all[usize::from(index)].captures(line))
            .flatten()
            .collect()
    }

    /// True if the pattern of this line is specific enough to identify a product.
    pub(crate) fn is_distinctive(&self, reading: Reading) -> bool {
        let Some(index) = reading.sentence else { return false };
        let pattern = &self.sentences.all[usize::from(index)];

        // The length of fixed text that a hand-written log is unlikely to share.
        let min_weight = if pattern.names_server() { 20 } else { 26 };
        pattern.weight() >= min_weight
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.sentences.all.is_empty() && self.context.all.is_empty()
    }
}

/// Patterns, indexed by their longest word.
#[derive(Clone, Debug, Default)]
struct Patterns {
    all: Vec<Pattern>,
    /// One for each pattern, sorted by its word.
    anchors: Vec<Anchor>,
}

/// The words that a line must have to match a pattern.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Anchor {
    /// The hash of the longest word.
    word: u32,
    /// The index of the pattern.
    pattern: u16,
    /// The Bloom filter of all words but the last, which may go on in the line.
    required_words: u64,
}

impl Anchor {
    fn of(pattern: &Pattern, index: u16) -> Self {
        let words = pattern.words();
        let longest = words.iter().copied().max_by_key(|word| word.len()).unwrap_or_default();

        let mut required_words = 0;
        for word in words.iter().rev().skip(1) {
            required_words |= bit(hash(word));
        }
        Self { word: hash(longest), pattern: index, required_words }
    }
}

impl Patterns {
    fn of(all: Vec<Pattern>) -> Self {
        let mut anchors: Vec<Anchor> =
            all.iter().zip(0..).map(|(pattern, index)| Anchor::of(pattern, index)).collect();
        anchors.sort();
        Self { all, anchors }
    }

    /// Matches one pattern against the message text of a line. A symptom may also stand in a field, such as `error`.
    fn captures<'a>(
        &self,
        index: u16,
        line: &'a str,
        message_text: &'a str,
    ) -> Option<Captured<'a>> {
        let pattern = &self.all[usize::from(index)];
        if let Some(captured) = pattern.captures(message_text) {
            return Some(captured);
        }

        let has_fields = message_text.len() < line.len();
        if has_fields && pattern.reads_fields() { pattern.captures(line) } else { None }
    }

    /// The indexes of the patterns that match this line, each with its captures.
    fn fitting<'a>(
        &self,
        line: &'a str,
        message_text: &'a str,
    ) -> impl Iterator<Item = (u16, Captured<'a>)> {
        let words = start(line, MAX_MATCHED)
            .split(|character: char| !character.is_ascii_alphanumeric())
            .filter(|word| word.len() > 1);

        // The candidates stay in the order of the patterns. A pattern without a whole word is indexed under the empty
        // one, so that is always looked up.
        let mut candidates: Vec<Anchor> = Vec::new();
        let mut present_words = 0;
        for word in core::iter::once("").chain(words).map(hash) {
            present_words |= bit(word);
            for anchor in self.anchors_of(word) {
                if let Err(at) =
                    candidates.binary_search_by_key(&anchor.pattern, |known| known.pattern)
                {
                    candidates.insert(at, *anchor);
                }
            }
        }

        candidates.retain(|anchor| anchor.required_words & !present_words == 0);
        candidates.into_iter().filter_map(move |anchor| {
            let captured = self.captures(anchor.pattern, line, message_text)?;
            Some((anchor.pattern, captured))
        })
    }

    /// The anchors whose longest word has this hash.
    fn anchors_of(&self, word: u32) -> impl Iterator<Item = &Anchor> {
        let first = self.anchors.partition_point(|anchor| anchor.word < word);
        self.anchors[first..].iter().take_while(move |anchor| anchor.word == word)
    }
}

/// The hash of a word, in any case.
fn hash(word: &str) -> u32 {
    let mut hasher = FnvHasher::default();
    for byte in word.bytes() {
        hasher.write_u8(byte.to_ascii_lowercase());
    }
    hasher.finish() as u32
}

/// The bit of a word's hash in a Bloom filter of 64 bits.
const fn bit(hash: u32) -> u64 {
    1 << (hash >> 26)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_pattern_is_one_that_can_be_found() {
        for format in Format::all() {
            assert!(!format.programs.is_empty() && format.source.contains(' '), "{format:?}");
            assert!(0 < format.patterns().count(), "{format:?}");
            for text in format.patterns() {
                let pattern = Pattern::read_with_optional_captures(text).expect(text);
                assert!(pattern.is_context() || !pattern.words().is_empty(), "{text}");
            }
        }
    }
}
