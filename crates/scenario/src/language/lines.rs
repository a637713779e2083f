//! The texts of a language in the running program, and the lookup of keys.
//!
//! The program keeps the texts in the order of the English keys, with the start of every [`STRIDE`]-th. Of the
//! keys it keeps only the ids of rows, which are looked up at run time.
//!
//! In the page, the English table has only the rows, without those of the exercises. [`line`] attaches every other
//! text to its [`Line`], so it goes into the download of the code that names it.

use alloc::string::String;
use alloc::vec::Vec;

/// A line, by its place in the English file.
#[derive(Clone, Copy, Debug)]
pub struct Line {
    index: usize,
    /// The English text, if the table omits it. The second reference lets a line fit into two registers.
    english: &'static &'static str,
}

impl Line {
    const fn at(position: usize) -> Self {
        Self { index: position, english: &"" }
    }

    const fn index(self) -> usize {
        self.index
    }

    /// The line's own copy of its English text. Empty if the table has it.
    pub(super) const fn english(self) -> &'static str {
        self.english
    }
}

impl PartialEq for Line {
    fn eq(&self, other: &Self) -> bool {
        self.index() == other.index()
    }
}

impl Eq for Line {}

// `KEYS` has the English keys, whose order all languages share. `OMITTED` has the English texts that the table
// omits, and `IDS` the ids of the rows. Each has `COUNT` lines.
include!(concat!(env!("OUT_DIR"), "/keys.rs"));

/// Lines that a newline ends, and where some of them begin.
#[derive(Debug)]
pub(super) struct Lines {
    pub(super) text: &'static str,
    pub(super) starts: &'static [u32],
}

impl Lines {
    pub(super) fn from(&self, first: usize) -> impl Iterator<Item = &'static str> {
        let start = self.starts.get(first / STRIDE).map_or(usize::MAX, |start| *start as usize);
        self.text.get(start..).unwrap_or_default().split('\n').skip(first % STRIDE)
    }

    pub(super) fn get(&self, line: Line) -> &'static str {
        self.from(line.index()).next().unwrap_or_default()
    }

    /// The lines of a text without keys, if it has as many as English.
    #[cfg(feature = "fetched-texts")]
    pub(super) fn of_values(text: String) -> Option<Self> {
        let ends = text.match_indices('\n').map(|(at, _)| at as u32 + 1);
        let starts: Vec<u32> = core::iter::once(0).chain(ends).collect();
        let kept = || starts.iter().copied().step_by(STRIDE).collect::<Vec<_>>().leak();
        (starts.len() == COUNT + 1).then(|| Self { text: text.leak(), starts: kept() })
    }

    /// The values of a text that has every English key, in the order of those.
    pub(super) fn read(text: &str) -> Result<Self, &'static str> {
        let lines = text.lines().filter(|line| !line.starts_with('#'));
        let lines: Vec<(&str, &str)> = lines.filter_map(|line| line.split_once(": ")).collect();
        let mut values = String::new();
        let mut starts = Vec::new();
        for (position, key) in KEYS.iter().copied().enumerate() {
            let (_, value) = lines.iter().find(|(other, _)| *other == key).ok_or(key)?;
            starts.extend((position % STRIDE == 0).then_some(values.len() as u32));
            values.extend([*value, "\n"]);
        }
        Ok(Self { text: values.leak(), starts: starts.leak() })
    }
}

const fn is_same(one: &[u8], other: &[u8]) -> bool {
    let mut at = 0;
    while at < one.len() && at < other.len() && one[at] == other[at] {
        at += 1;
    }
    at == one.len() && at == other.len()
}

/// The number of lines of a kind, which stand together.
const fn rows(kind: &str, first: Line) -> usize {
    let mut end = first.index();
    while end < COUNT
        && let Some((start, [b'.', ..])) = KEYS[end].as_bytes().split_at_checked(kind.len())
        && is_same(start, kind.as_bytes())
    {
        end += 1;
    }
    end - first.index()
}

/// The number of lines of each kind.
static ROWS: &[u16] = &{
    let mut all = [0; KINDS.len()];
    let mut position = 0;
    while position < KINDS.len() {
        all[position] = rows(KINDS[position].0, KINDS[position].1) as u16;
        position += 1;
    }
    all
};

/// The number of slots in [`TABLE`].
const SLOTS: usize = 2 * COUNT;

/// A hash table of the English keys, for the compiler alone: each slot has a line's position plus 1, or 0.
static TABLE: &[u16; SLOTS] = &{
    let mut table = [0; SLOTS];
    let mut position = 0;
    while position < COUNT {
        let mut at = slot(KEYS[position].as_bytes());
        while table[at] != 0 {
            at = (at + 1) % SLOTS;
        }
        position += 1;
        table[at] = position as u16;
    }
    table
};

const fn slot(mut key: &[u8]) -> usize {
    let mut hash = 0;
    while let [byte, rest @ ..] = key {
        hash = (hash * 131 + *byte as usize) % SLOTS;
        key = rest;
    }
    hash
}

/// The line of this key. A key that English lacks does not compile.
#[must_use]
pub const fn line(key: &str) -> Line {
    let mut at = slot(key.as_bytes());
    while let Some(position) = (TABLE[at] as usize).checked_sub(1) {
        if is_same(KEYS[position].as_bytes(), key.as_bytes()) {
            return Line { index: position, english: OMITTED[position] };
        }
        at = (at + 1) % SLOTS;
    }
    panic!("no line of this key in languages/en")
}

/// The first key of each kind of row that is looked up at run time. The keys of a kind are
/// adjacent.
static KINDS: &[(&str, Line)] = &[
    ("scene", line("scene.head")),
    ("exercise", line("exercise.name-1")),
    ("rule", line("rule.newer-term")),
    ("finding", line("finding.lost-quorum")),
    ("connection-error", line("connection-error.tls")),
    ("date-order", line("date-order.month-first")),
    ("assume", line("assume.one-run")),
    ("skipped", line("skipped.name")),
    ("both", line("both.counts-vote")),
    ("without", line("without.up-to-date-log.grants-vote")),
    ("change", line("change.joint")),
    ("action", line("action.crash")),
    ("event", line("event.refused")),
    ("refusal", line("refusal.no-such-server")),
    ("selector", line("selector.all")),
    ("choice", line("choice.fine")),
    ("message", line("message.vote-request")),
    ("property", line("property.election-safety")),
    ("link", line("link.too-long")),
    ("role", line("role.down")),
    ("edge", line("edge.starts-up")),
    ("trigger", line("trigger.restart")),
    ("fact", line("fact.role")),
    ("setting", line("setting.servers")),
    ("bounds", line("bounds.number")),
    ("section", line("section.cluster")),
    ("protection", line("protection.up-to-date-log")),
    ("off", line("off.up-to-date-log")),
    ("chapter", line("chapter.5.1")),
    ("article", line("article.asked-twice")),
    ("profile", line("profile.paper")),
    ("list", line("list.all")),
    ("metric", line("metric.messages")),
    ("panel", line("panel.cluster")),
    ("menu", line("menu.server")),
    ("mark", line("mark.disk-writing")),
    ("nothing-found", line("nothing-found.election.later")),
    ("find-share", line("find-share.never")),
    ("cause", line("cause.not-on-disk")),
    ("bound", line("bound.terms")),
    ("unread", line("unread.print")),
    ("word", line("word.leader")),
];

/// The line of a thing `id` of this kind, in a form if that has a line of its own.
pub(super) fn find(kind: &str, id: &str, form: &str) -> Option<Line> {
    let ((_, first), rows) = KINDS.iter().zip(ROWS).find(|((name, _), _)| *name == kind)?;
    let mut found = None;
    for (position, key) in IDS.from(first.index()).take(usize::from(*rows)).enumerate() {
        let Some(rest) = key.strip_prefix(id) else {
            // The forms of a thing stand together.
            if found.is_some() {
                break;
            }
            continue;
        };
        let line = Some(Line::at(first.index() + position));
        if rest.strip_prefix('.') == Some(form) {
            return line;
        }
        if rest.is_empty() {
            found = line;
            if form.is_empty() {
                break;
            }
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_key_occurs_twice() {
        let twice = |(position, key): &(usize, &str)| line(key) != Line::at(*position);
        assert_eq!(KEYS.iter().copied().enumerate().find(twice), None);
    }

    /// A line outside the adjacent keys of its kind would never be found.
    #[test]
    fn every_line_of_a_kind_is_found_by_its_id() {
        let (mut looked_at, mut others) = (0, alloc::vec::Vec::new());
        for (position, key) in KEYS.iter().copied().enumerate() {
            let Some((kind, id)) = key.split_once('.') else { continue };
            if !KINDS.iter().any(|(name, _)| *name == kind) {
                others.push(kind);
                continue;
            }
            let form =
                ["none", "one"].into_iter().find(|form| id.ends_with(&alloc::format!(".{form}")));
            let id = form.map_or(id, |form| &id[..id.len() - form.len() - 1]);
            assert_eq!(find(kind, id, form.unwrap_or("")), Some(Line::at(position)), "{key}");
            looked_at += 1;
        }
        assert!(300 < looked_at);
        others.dedup();
        let direct = [
            "watching",
            "not-leader",
            "console",
            "ill",
            "chapter-summary",
            "tells",
            "pattern",
            "log-timeless",
            "log-violations",
            "outage-elections",
            "log-warned",
            "search-steps",
            "witness-appends",
        ];
        assert_eq!(others, direct, "these are asked for by their whole names only");
    }
}
