//! The `mark` line of a lesson: what the stage points at while a note is read.

use crate::language::phrase::phrase;
use crate::model::pin::Pin;
use crate::syntax::error::ParseError;
use crate::syntax::value;
use crate::syntax::verb;
use crate::syntax::words::Words;
use alloc::string::String;
use core::fmt;
use raft::{Index, NodeId, NodeSet};

/// Something that the stage points at, in the place of what the note's first sentence names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Highlight {
    /// One entry of one server: `S1 4`.
    Entry(NodeId, Index),
    /// Every entry that puts this value under this key: `x = 9`.
    Put(String, String),
    /// The place in this server's log from which the leader sends: `next S1`.
    NextIndex(NodeId),
    /// Indexes, terms and empty entries, in the whole lesson: `index`.
    Indexes,
    /// Nothing: `none`.
    Nothing,
    /// An item of a `pin` line; none for `pin none`. It holds until the next such line.
    Pin(Option<Pin>),
    /// The requests of clients and their replies, in the whole lesson: `client`.
    Client,
    /// The second run of the lesson's comparison, from this note on: `second-run`.
    SecondRun,
    /// The first run again, from this note on: `first-run`.
    FirstRun,
    /// A detail that the stage shows, whatever the text says: `store`.
    Show(StageDetail),
    /// A detail that it hides: `no store`.
    Hide(StageDetail),
}

/// A part of the stage whose default is guessed from the words of a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StageDetail {
    /// Indexes, terms and no-ops, in the whole lesson.
    Indexes,
    /// The Candidate lane, in the whole lesson.
    Candidates,
    /// The applied values below each server.
    Store,
    /// The line with the last request of a client.
    Reply,
    /// The size of a majority.
    Majority,
    /// The indexes beside the logs, as answers to the question.
    IndexAnswers,
}

impl StageDetail {
    const ALL: [Self; 6] = [
        Self::Indexes,
        Self::Candidates,
        Self::Store,
        Self::Reply,
        Self::Majority,
        Self::IndexAnswers,
    ];

    const fn name(self) -> &'static str {
        match self {
            Self::Indexes => "index",
            Self::Candidates => "candidates",
            Self::Store => "store",
            Self::Reply => "reply",
            Self::Majority => "majority",
            Self::IndexAnswers => "index-answers",
        }
    }

    fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|detail| detail.name().eq_ignore_ascii_case(name))
    }
}

impl Highlight {
    /// Reads one item of the line.
    pub(crate) fn parse(words: &mut Words<'_>, servers: NodeSet) -> Result<Self, ParseError> {
        if let Some(put) = put(words) {
            return Ok(put);
        }
        let server = |words: &mut Words<'_>| {
            let word = words.item();
            let id = word.and_then(|it| value::server(it.text)).filter(|id| servers.contains(*id));
            id.ok_or_else(|| words.error(word, verb::a_server(servers)))
        };
        let mut ahead = words.clone();
        let first = ahead.item();
        let name = first.map_or("", |it| it.text).to_ascii_lowercase();
        if value::server(&name).is_some() {
            let id = server(words)?;
            let word = words.item();
            let index = word.and_then(|it| value::number(it.text)).filter(|it| 0 < *it);
            let index = index.ok_or_else(|| words.error(word, phrase!("wants-index")))?;
            return Ok(Self::Entry(id, Index(index)));
        }
        *words = ahead;
        match name.as_str() {
            "next" => server(words).map(Self::NextIndex),
            "index" => Ok(Self::Indexes),
            "client" => Ok(Self::Client),
            "second-run" => Ok(Self::SecondRun),
            "first-run" => Ok(Self::FirstRun),
            "none" => Ok(Self::Nothing),
            "no" => {
                let word = words.item();
                let detail = word.and_then(|it| StageDetail::named(it.text));
                detail.map(Self::Hide).ok_or_else(|| words.error(word, phrase!("wants-detail")))
            }
            name => StageDetail::named(name)
                .map(Self::Show)
                .ok_or_else(|| words.error(first, phrase!("wants-mark"))),
        }
    }
}

/// Reads `x = 9`, with or without its spaces, if that comes next.
fn put(words: &mut Words<'_>) -> Option<Highlight> {
    let mut ahead = words.clone();
    let mut text = String::from(ahead.item()?.text);
    if !text.contains('=') {
        text += ahead.item().filter(|it| it.text.starts_with('='))?.text;
    }
    let (key, value) = text.split_once('=').filter(|(key, _)| !key.is_empty())?;
    let value = if value.is_empty() { ahead.item()?.text } else { value };
    *words = ahead;
    Some(Highlight::Put(key.into(), value.into()))
}

impl fmt::Display for Highlight {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Entry(id, index) => write!(f, "{id} {}", index.0),
            Self::Put(key, value) => write!(f, "{key} = {value}"),
            Self::NextIndex(id) => write!(f, "next {id}"),
            Self::Indexes => f.write_str("index"),
            Self::Client => f.write_str("client"),
            Self::SecondRun => f.write_str("second-run"),
            Self::FirstRun => f.write_str("first-run"),
            Self::Show(detail) => f.write_str(detail.name()),
            Self::Hide(detail) => write!(f, "no {}", detail.name()),
            Self::Nothing | Self::Pin(None) => f.write_str("none"),
            Self::Pin(Some(pin)) => pin.fmt(f),
        }
    }
}
