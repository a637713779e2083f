//! Pins: the values that stay visible beside a run.

use crate::language::phrase::phrase;
use crate::syntax::error::ParseError;
use crate::syntax::words::Words;
use crate::syntax::{value, verb};
use alloc::format;
use alloc::string::String;
use core::fmt;
use raft::NodeSet;
use sim::MessageId;

/// A value that stays visible.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pin {
    /// A variable of every server: `votedFor`.
    Variable(Variable),
    /// The fields of a message: `S2->S1 #3`.
    Message(MessageId),
    /// A client's request and its reply, by the request's number: `reply 2`. Without a number, the latest.
    Reply(Option<u64>),
}

/// A variable of Figure 2, or the state machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Variable {
    /// `currentTerm`.
    CurrentTerm,
    /// `votedFor`.
    VotedFor,
    /// `commitIndex`.
    CommitIndex,
    /// `lastApplied`.
    LastApplied,
    /// The index of the last log entry.
    LastLogIndex,
    /// The leader's `nextIndex` for the server.
    NextIndex,
    /// The leader's `matchIndex` for the server.
    MatchIndex,
    /// The contents of the state machine.
    Store,
}

impl Variable {
    /// All variables.
    pub const ALL: &[Self] = &[
        Self::CurrentTerm,
        Self::VotedFor,
        Self::CommitIndex,
        Self::LastApplied,
        Self::LastLogIndex,
        Self::NextIndex,
        Self::MatchIndex,
        Self::Store,
    ];

    /// The name in scenarios and in the page.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::CurrentTerm => "currentTerm",
            Self::VotedFor => "votedFor",
            Self::CommitIndex => "commitIndex",
            Self::LastApplied => "lastApplied",
            Self::LastLogIndex => "lastLogIndex",
            Self::NextIndex => "nextIndex",
            Self::MatchIndex => "matchIndex",
            Self::Store => "store",
        }
    }

    /// The variable of this name, in any case.
    #[must_use]
    pub(crate) fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|it| it.name().eq_ignore_ascii_case(name))
    }
}

impl Pin {
    /// Reads one item of a `pin` line; none for `none`.
    pub(crate) fn parse(
        words: &mut Words<'_>,
        servers: NodeSet,
    ) -> Result<Option<Self>, ParseError> {
        let first = words.item();
        let name = first.map_or("", |it| it.text);
        if let Some(link) = value::link(name) {
            if !servers.contains(link.0) || !servers.contains(link.1) {
                return Err(words.error(first, verb::a_server(servers)));
            }
            let word = words.item();
            let id = word.and_then(|it| value::message(link, it.text));
            let id = id.ok_or_else(|| words.error(word, phrase!("wants-message")))?;
            return Ok(Some(Self::Message(id)));
        }
        if name.eq_ignore_ascii_case("reply") {
            let mut ahead = words.clone();
            let number = ahead.item().and_then(|it| value::number(it.text)).filter(|it| 0 < *it);
            if number.is_some() {
                *words = ahead;
            }
            return Ok(Some(Self::Reply(number)));
        }
        match Variable::named(name) {
            None if !name.eq_ignore_ascii_case("none") => {
                Err(words.error(first, phrase!("wants-pin")))
            }
            variable => Ok(variable.map(Self::Variable)),
        }
    }

    /// The pin as a view option of an address: `votedFor`, `S2-S1.3`, `S2-S1.copy1`, `reply.2`.
    #[must_use]
    pub fn option(self) -> String {
        match self {
            Self::Message(id @ MessageId { from, to, number }) => match id.as_copy() {
                Some(copy) => format!("{from}-{to}.copy{copy}"),
                None if number == MessageId::UNNUMBERED => format!("{from}-{to}"),
                None => format!("{from}-{to}.{number}"),
            },
            Self::Reply(Some(number)) => format!("reply.{number}"),
            Self::Variable(_) | Self::Reply(None) => format!("{self}"),
        }
    }

    /// Reads what [`Pin::option`] writes.
    #[must_use]
    pub fn of_option(option: &str, servers: NodeSet) -> Option<Self> {
        let text = match option.split_once('.') {
            Some((way, number)) if way.contains('-') => {
                let (copy, number) =
                    number.strip_prefix("copy").map_or(("", number), |it| ("copy", it));
                format!("{} {copy}#{number}", way.replace('-', "->"))
            }
            Some(_) | None => option.replace('.', " "),
        };
        let mut words = Words::new(1, &text);
        let pin = Self::parse(&mut words, servers).ok()?;
        words.end().ok()?;
        pin
    }
}

impl fmt::Display for Pin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Variable(variable) => f.write_str(variable.name()),
            Self::Message(id) => id.fmt(f),
            Self::Reply(Some(number)) => write!(f, "reply {number}"),
            Self::Reply(None) => f.write_str("reply"),
        }
    }
}
