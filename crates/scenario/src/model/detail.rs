//! Facts about one part of a server's state, or about the reply to a read: `log of S1 is 1 1 2`.
//!
//! The released `Fact` cannot grow, so each is stored as a `Fact::Has` whose key has a space, as no real key does.

use crate::language::phrase::phrase;
use crate::syntax::error::ParseError;
use crate::syntax::words::Words;
use crate::syntax::{value, verb};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt;
use raft::{NodeId, NodeSet};
use sim::{Act, ClientOperation};

/// The subject of a [`Detail`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Subject {
    Term,
    VotedFor,
    /// The terms of the entries after the snapshot.
    Log,
    /// The content of one entry.
    Entry,
    /// The last index that the snapshot covers.
    Snapshot,
    Members,
    NextIndex,
    MatchIndex,
    LastApplied,
    LastLogIndex,
    /// The value that a request has read.
    Reply,
    /// A committed write. Its value is `KEY = VALUE`.
    Committed,
}

/// The subjects that belong to a server, with their names.
const OF_SERVERS: [(&str, Subject); 11] = [
    ("term", Subject::Term),
    ("currentTerm", Subject::Term),
    ("votedFor", Subject::VotedFor),
    ("log", Subject::Log),
    ("entry", Subject::Entry),
    ("snapshot", Subject::Snapshot),
    ("members", Subject::Members),
    ("nextIndex", Subject::NextIndex),
    ("matchIndex", Subject::MatchIndex),
    ("lastApplied", Subject::LastApplied),
    ("lastLogIndex", Subject::LastLogIndex),
];

const REQUEST: &str = "request";
const COMMITTED: &str = "committed";

/// The value of a log without entries.
pub(crate) const EMPTY: &str = "empty";
/// The value of an absent vote or entry.
pub(crate) const NONE: &str = "none";
/// The value of an entry that a snapshot has replaced.
pub(crate) const COMPACTED: &str = "compacted";
/// The values of an entry other than a command.
const KINDS: [&str; 5] = ["noop", "configuration", "session", COMPACTED, NONE];
/// The reply for a key without a value. It has two words, so that no real value equals it.
pub(crate) const NO_VALUE: &str = "no value";

/// A subject with its value in canonical form.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Detail<'a> {
    name: &'a str,
    pub(crate) subject: Subject,
    /// The index of an entry, or the number of a request; otherwise 0.
    pub(crate) number: u64,
    /// The server; any for a request.
    pub(crate) server: NodeId,
    pub(crate) value: &'a str,
}

/// A detail as the fields of a `Fact::Has`.
pub(super) struct Stored {
    pub(super) server: NodeId,
    pub(super) key: String,
    pub(super) value: String,
}

impl<'a> Detail<'a> {
    /// The detail that the fields of a `Fact::Has` store, if any.
    pub(super) fn of(server: NodeId, key: &'a str, value: &'a str) -> Option<Self> {
        let (name, number) = key.split_once(' ')?;
        let subject = if name == REQUEST {
            Subject::Reply
        } else if name == COMMITTED {
            Subject::Committed
        } else {
            OF_SERVERS.iter().find(|(other, _)| *other == name)?.1
        };
        Some(Self { name, subject, number: value::number(number)?, server, value })
    }
}

/// Reads a detail. None, without reading, if the words begin another fact.
pub(super) fn parse(words: &mut Words<'_>, servers: NodeSet) -> Result<Option<Stored>, ParseError> {
    let mut ahead = words.clone();
    if ahead.take(REQUEST)
        && let Some(number) = ahead.next().and_then(|word| from_one(word.text))
        && ahead.take("returns")
        && let Some(server) = servers.iter().next()
    {
        *words = ahead;
        return Ok(Some(stored(REQUEST, number, server, reply(words)?)));
    }

    // Other mistaken lines have an equals sign too, and get better advice elsewhere.
    let mut ahead = words.clone();
    if let Ok(Some((key, value))) = committed(&mut ahead)
        && let Some(server) = servers.iter().next()
    {
        *words = ahead;
        return Ok(Some(stored(COMMITTED, 0, server, format!("{key} = {value}"))));
    }

    let Some(&(name, subject)) = OF_SERVERS.iter().find(|(name, _)| words.take(name)) else {
        return Ok(None);
    };
    let mut number = 0;
    if subject == Subject::Entry {
        number = words.value(&phrase!("wants-index"), from_one)?;
    }
    words.choice(&[("of", ())], None)?;
    let server = verb::server(words, servers)?;
    words.choice(&[("is", ()), ("are", ())], None)?;

    let value = match subject {
        Subject::VotedFor if words.take(NONE) => NONE.into(),
        Subject::Log if words.take(EMPTY) => EMPTY.into(),
        Subject::VotedFor => one_server(words, servers)?.to_string(),
        Subject::Members => names(words, servers)?,
        Subject::Entry | Subject::Reply | Subject::Committed => content(words, servers)?,
        Subject::Log
        | Subject::Term
        | Subject::Snapshot
        | Subject::LastApplied
        | Subject::LastLogIndex
        | Subject::NextIndex
        | Subject::MatchIndex => numbers(words, subject == Subject::Log)?,
    };
    Ok(Some(stored(name, number, server, value)))
}

/// Reads `x = 2 committed`, also without spaces around the sign. None, without reading, if the words begin otherwise.
pub(super) fn committed(words: &mut Words<'_>) -> Result<Option<(String, String)>, ParseError> {
    let mut ahead = words.clone();
    let has_sign = ahead.next().is_some_and(|word| word.text.contains('='))
        || ahead.peek().is_some_and(|word| word.text.starts_with('='));
    if !has_sign {
        return Ok(None);
    }

    let spaced = words.without_equals();
    let spaced = spaced.as_deref().unwrap_or_default();
    let mut spaced = words.respelled(spaced);
    let key = verb::text(&mut spaced, &verb::a_key())?;
    let value = verb::text(&mut spaced, &verb::a_value())?;
    spaced.choice(&[(COMMITTED, ())], None)?;
    spaced.end()?;
    words.skip_all();
    Ok(Some((key, value)))
}

fn stored(name: &str, number: u64, server: NodeId, value: String) -> Stored {
    Stored { server, key: format!("{name} {number}"), value }
}

fn from_one(word: &str) -> Option<u64> {
    value::number(word).filter(|number| *number > 0)
}

/// One number, or all up to the end of the line.
fn numbers(words: &mut Words<'_>, is_list: bool) -> Result<String, ParseError> {
    let mut all = Vec::new();
    while all.is_empty() || is_list && words.peek().is_some() {
        let word = words.item();
        let Some(number) = word.and_then(|word| value::number::<u64>(word.text)) else {
            return Err(words.error(word, phrase!("wants-number")));
        };
        all.push(number.to_string());
    }
    Ok(all.join(" "))
}

/// The servers up to the end of the line, in ascending order.
fn names(words: &mut Words<'_>, servers: NodeSet) -> Result<String, ParseError> {
    let mut all = NodeSet::EMPTY;
    while all.is_empty() || words.peek().is_some() {
        all.insert(one_server(words, servers)?);
    }
    Ok(all.to_string())
}

/// One server by its name, and not by a role.
fn one_server(words: &mut Words<'_>, servers: NodeSet) -> Result<NodeId, ParseError> {
    let word = words.item();
    match word.and_then(|word| value::server(word.text)) {
        Some(server) if servers.contains(server) => Ok(server),
        Some(_) | None => Err(words.error(word, verb::a_server(servers))),
    }
}

/// The kind of an entry, or its command.
fn content(words: &mut Words<'_>, servers: NodeSet) -> Result<String, ParseError> {
    if words.take("no-op") {
        return Ok("noop".into());
    }
    if let Some(kind) = KINDS.into_iter().find(|kind| words.take(kind)) {
        return Ok(kind.into());
    }

    let start = words.clone();
    let is_action = Act::verbs().any(|verb| start.clone().take(verb.name));
    if is_action
        && let Some((_, request)) = verb::parse(words, servers)?.asks()
        && let ClientOperation::Command(command) = request.wish()
    {
        return Ok(command.to_string());
    }
    Err(start.error(start.peek(), phrase!("wants-entry")))
}

fn reply(words: &mut Words<'_>) -> Result<String, ParseError> {
    let first = verb::text(words, &verb::a_value())?;
    if first.eq_ignore_ascii_case("no") && words.take("value") {
        return Ok(NO_VALUE.into());
    }
    Ok(first)
}

impl fmt::Display for Detail<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { name, subject, number, server, value } = *self;
        if subject == Subject::Committed {
            return write!(f, "{value} {name}");
        }

        f.write_str(name)?;
        if number > 0 {
            write!(f, " {number}")?;
        }
        if subject == Subject::Reply {
            return write!(f, " returns {value}");
        }

        let server = value::with_roles(server.to_string());
        let verb = if subject == Subject::Members { "are" } else { "is" };
        write!(f, " of {server} {verb} {value}")
    }
}
