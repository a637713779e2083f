//! Facts about one part of a server's state, or about the reply to a read: `log of S1 is 1 1 2`.

use crate::language::phrase::phrase;
use crate::syntax::error::ParseError;
use crate::syntax::words::Words;
use crate::syntax::{value, verb};
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt;
use raft::{Index, NodeId, NodeSet, Term};
use sim::{Action, ClientOperation, Command};

/// One part of a server's state, with its value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServerFact {
    /// The current term.
    Term {
        /// The term.
        term: Term,
        /// True if it is written `currentTerm`, and not `term`.
        is_spelled_current: bool,
    },
    /// The vote in that term.
    VotedFor(Option<NodeId>),
    /// The terms of the entries after the snapshot.
    Log(Vec<Term>),
    /// The content of one entry.
    Entry(Index, EntryFact),
    /// The last index that the snapshot covers.
    Snapshot(Index),
    /// The members of the configuration in use.
    Members(NodeSet),
    /// The leader's `nextIndex` for this server.
    NextIndex(Index),
    /// The leader's `matchIndex` for this server.
    MatchIndex(Index),
    /// The last index that was applied.
    LastApplied(Index),
    /// The last index in the log.
    LastLogIndex(Index),
}

/// The content of a log at one index.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EntryFact {
    /// A client's command.
    Command(Command),
    /// A command that the state machine cannot read, as a user's server may append. No text can expect it.
    Unreadable,
    /// A leader's no-op.
    Noop,
    /// A configuration.
    Configuration,
    /// The registration of a session.
    Session,
    /// An entry that a snapshot has replaced.
    Compacted,
    /// No entry.
    Absent,
}

/// The value of a log without entries.
const EMPTY: &str = "empty";
/// The value of an absent vote or entry.
const NONE: &str = "none";

/// The function that reads the value of one part of a server's state.
type ReadValue = fn(&mut Words<'_>, NodeSet) -> Result<ServerFact, ParseError>;

/// The parts that are named by one word.
const PARTS: [(&str, ReadValue); 10] = [
    ("term", |words, _| term(words, false)),
    ("currentTerm", |words, _| term(words, true)),
    ("votedFor", |words, servers| vote(words, servers).map(ServerFact::VotedFor)),
    ("log", |words, _| terms(words).map(ServerFact::Log)),
    ("snapshot", |words, _| index(words).map(ServerFact::Snapshot)),
    ("members", |words, servers| names(words, servers).map(ServerFact::Members)),
    ("nextIndex", |words, _| index(words).map(ServerFact::NextIndex)),
    ("matchIndex", |words, _| index(words).map(ServerFact::MatchIndex)),
    ("lastApplied", |words, _| index(words).map(ServerFact::LastApplied)),
    ("lastLogIndex", |words, _| index(words).map(ServerFact::LastLogIndex)),
];

/// The words for an entry other than a command.
const KINDS: [(&str, EntryFact); 6] = [
    ("noop", EntryFact::Noop),
    ("no-op", EntryFact::Noop),
    ("configuration", EntryFact::Configuration),
    ("session", EntryFact::Session),
    ("compacted", EntryFact::Compacted),
    (NONE, EntryFact::Absent),
];

/// Reads `log of S1 is 1 1 2` and the like. None, without reading, if the words begin another fact.
pub(super) fn of_server(
    words: &mut Words<'_>,
    servers: NodeSet,
) -> Result<Option<(NodeId, ServerFact)>, ParseError> {
    if words.take("entry") {
        let index = Index(words.value(&phrase!("wants-index"), from_one)?);
        let server = owner(words, servers)?;
        return Ok(Some((server, ServerFact::Entry(index, content(words, servers)?))));
    }

    let Some((_, read_value)) = PARTS.iter().find(|(name, _)| words.take(name)) else {
        return Ok(None);
    };
    let server = owner(words, servers)?;
    Ok(Some((server, read_value(words, servers)?)))
}

/// Reads `request 1 returns 5` or `request 1 returns no value`. None, without reading, if the words begin otherwise.
pub(super) fn returns(words: &mut Words<'_>) -> Result<Option<(u64, Option<String>)>, ParseError> {
    let mut ahead = words.clone();
    if ahead.take("request")
        && let Some(number) = ahead.next().and_then(|word| from_one(word.text))
        && ahead.take("returns")
    {
        *words = ahead;
        let first = verb::text(words, &verb::a_value())?;
        let is_absent = first.eq_ignore_ascii_case("no") && words.take("value");
        return Ok(Some((number, if is_absent { None } else { Some(first) })));
    }
    Ok(None)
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
    spaced.choice(&[("committed", ())], None)?;
    spaced.end()?;
    words.skip_all();
    Ok(Some((key, value)))
}

/// Reads `of S1 is`.
fn owner(words: &mut Words<'_>, servers: NodeSet) -> Result<NodeId, ParseError> {
    words.choice(&[("of", ())], None)?;
    let server = verb::server(words, servers)?;
    words.choice(&[("is", ()), ("are", ())], None)?;
    Ok(server)
}

fn from_one(word: &str) -> Option<u64> {
    value::number(word).filter(|number| *number > 0)
}

fn number(words: &mut Words<'_>) -> Result<u64, ParseError> {
    let word = words.item();
    let number = word.and_then(|word| value::number(word.text));
    number.ok_or_else(|| words.error(word, phrase!("wants-number")))
}

fn index(words: &mut Words<'_>) -> Result<Index, ParseError> {
    number(words).map(Index)
}

fn term(words: &mut Words<'_>, is_spelled_current: bool) -> Result<ServerFact, ParseError> {
    Ok(ServerFact::Term { term: Term(number(words)?), is_spelled_current })
}

/// The terms up to the end of the line.
fn terms(words: &mut Words<'_>) -> Result<Vec<Term>, ParseError> {
    let mut all = Vec::new();
    if words.take(EMPTY) {
        return Ok(all);
    }
    while all.is_empty() || words.peek().is_some() {
        all.push(Term(number(words)?));
    }
    Ok(all)
}

fn vote(words: &mut Words<'_>, servers: NodeSet) -> Result<Option<NodeId>, ParseError> {
    if words.take(NONE) { Ok(None) } else { one_server(words, servers).map(Some) }
}

/// The servers up to the end of the line.
fn names(words: &mut Words<'_>, servers: NodeSet) -> Result<NodeSet, ParseError> {
    let mut all = NodeSet::EMPTY;
    while all.is_empty() || words.peek().is_some() {
        all.insert(one_server(words, servers)?);
    }
    Ok(all)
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
fn content(words: &mut Words<'_>, servers: NodeSet) -> Result<EntryFact, ParseError> {
    if let Some((_, kind)) = KINDS.into_iter().find(|(name, _)| words.take(name)) {
        return Ok(kind);
    }

    let start = words.clone();
    let is_action = Action::verbs().any(|verb| start.clone().take(verb.name));
    if is_action
        && let Some((_, request)) = verb::parse(words, servers)?.client_request()
        && let ClientOperation::Command(command) = request.operation()
    {
        return Ok(EntryFact::Command(command));
    }
    Err(start.error(start.peek(), phrase!("wants-entry")))
}

impl ServerFact {
    /// Writes the fact about the server with this name.
    pub(super) fn write(&self, f: &mut fmt::Formatter<'_>, server: &str) -> fmt::Result {
        match self {
            Self::Term { term, is_spelled_current: false } => {
                write!(f, "term of {server} is {term}")
            }
            Self::Term { term, .. } => write!(f, "currentTerm of {server} is {term}"),
            Self::VotedFor(Some(candidate)) => write!(f, "votedFor of {server} is {candidate}"),
            Self::VotedFor(None) => write!(f, "votedFor of {server} is {NONE}"),
            Self::Log(terms) if terms.is_empty() => write!(f, "log of {server} is {EMPTY}"),
            Self::Log(terms) => {
                let terms: Vec<String> = terms.iter().map(ToString::to_string).collect();
                write!(f, "log of {server} is {}", terms.join(" "))
            }
            Self::Entry(index, content) => write!(f, "entry {index} of {server} is {content}"),
            Self::Snapshot(index) => write!(f, "snapshot of {server} is {index}"),
            Self::Members(members) => write!(f, "members of {server} are {members}"),
            Self::NextIndex(index) => write!(f, "nextIndex of {server} is {index}"),
            Self::MatchIndex(index) => write!(f, "matchIndex of {server} is {index}"),
            Self::LastApplied(index) => write!(f, "lastApplied of {server} is {index}"),
            Self::LastLogIndex(index) => write!(f, "lastLogIndex of {server} is {index}"),
        }
    }
}

impl fmt::Display for EntryFact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Command(command) => command.fmt(f),
            Self::Unreadable => f.write_str("command"),
            Self::Noop => f.write_str("noop"),
            Self::Configuration => f.write_str("configuration"),
            Self::Session => f.write_str("session"),
            Self::Compacted => f.write_str("compacted"),
            Self::Absent => f.write_str(NONE),
        }
    }
}
