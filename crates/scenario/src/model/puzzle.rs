//! The `moves`, `hint` and `solution` lines, which make a task a puzzle.

use crate::language::phrase::phrase;
use crate::language::text::Text;
use crate::model::expect::SourceLine;
use crate::syntax::error::ParseError;
use crate::syntax::limits::MAX_BUTTONS;
use crate::syntax::words::Words;
use crate::syntax::{value, verb};
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt;
use raft::{NodeId, NodeSet};

/// The length of the longest game. With turns of 300 ms, an election timeout of a minute never fires.
pub const MAX_MOVES: usize = 100;

/// The lines that only a puzzle has.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PuzzleLines {
    /// The moves that each server has, as written.
    pub kinds: Vec<MoveKind>,
    /// The hints, in the order in which they are given.
    pub hints: Vec<Text>,
    /// The author's winning moves.
    pub solution: Vec<Move>,
    pub(crate) rules_line: SourceLine,
    pub(crate) moves_line: SourceLine,
    pub(crate) solution_line: SourceLine,
}

/// One click of the reader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    /// A move on a server.
    On(MoveKind, NodeId),
    /// The level's button at this position, from 0.
    Button(usize),
}

/// A move without its server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MoveKind {
    /// Fires the election timer.
    Timeout,
    /// Sends a leader the next value of x.
    Write,
    /// Reads x from a leader, by ReadIndex.
    Read,
    /// Stops the server.
    Crash,
    /// Starts a crashed server.
    Restart,
    /// Cuts the server off, in place of any earlier partition.
    Isolate,
    /// Heals the network.
    Reconnect,
    /// Stalls the disk.
    Stall,
    /// Lets a stalled disk write again.
    Unstall,
    /// Crashes the server, and restarts it at once.
    Reboot,
    /// Asks the leader to remove the server.
    Remove,
}

impl MoveKind {
    /// Each kind with its word, in the order of the variants.
    const NAMED: [(&str, Self); 11] = [
        ("timeout", Self::Timeout),
        ("write", Self::Write),
        ("read", Self::Read),
        ("crash", Self::Crash),
        ("restart", Self::Restart),
        ("isolate", Self::Isolate),
        ("reconnect", Self::Reconnect),
        ("stall", Self::Stall),
        ("unstall", Self::Unstall),
        ("reboot", Self::Reboot),
        ("remove", Self::Remove),
    ];

    /// Reads the word of a move. An error lists all of them.
    pub(crate) fn parse(words: &mut Words<'_>) -> Result<Self, ParseError> {
        let names = Self::NAMED.map(|(name, _)| name).join(", ");
        words.choice(&Self::NAMED, Some(phrase!("wants-move", names = names)))
    }

    /// The word in scenarios and links.
    #[must_use]
    pub(crate) const fn id(self) -> &'static str {
        Self::NAMED[self as usize].0
    }

    /// The move that undoes this one, and that a level offers with it.
    #[must_use]
    pub const fn inverse(self) -> Option<Self> {
        match self {
            Self::Crash => Some(Self::Restart),
            Self::Isolate => Some(Self::Reconnect),
            Self::Stall => Some(Self::Unstall),
            Self::Timeout
            | Self::Write
            | Self::Read
            | Self::Restart
            | Self::Reconnect
            | Self::Unstall
            | Self::Reboot
            | Self::Remove => None,
        }
    }
}

impl Move {
    /// Reads the two words of a move.
    pub(crate) fn parse(words: &mut Words<'_>, servers: NodeSet) -> Result<Self, ParseError> {
        if words.take("button") {
            let expected = phrase!("wants-number-within", min = 1, max = MAX_BUTTONS);
            let number: usize = words.value(&expected, |word| {
                value::number(word).filter(|number| (1..=MAX_BUTTONS).contains(number))
            })?;
            return Ok(Self::Button(number - 1));
        }

        let kind = MoveKind::parse(words)?;
        let server = words.value(&verb::a_server(servers), |word| {
            value::server(word).filter(|id| servers.contains(*id))
        })?;
        Ok(Self::On(kind, server))
    }

    /// The moves as a `solution` line has them: `isolate S1, write S1`.
    #[must_use]
    pub fn list(moves: &[Self]) -> String {
        moves.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
    }
}

impl fmt::Display for Move {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::On(kind, server) => write!(f, "{} {server}", kind.id()),
            Self::Button(position) => write!(f, "button {}", position + 1),
        }
    }
}
