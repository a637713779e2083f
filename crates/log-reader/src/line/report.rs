//! A report: the facts that one line states about one server.

use crate::format::symptom::{ConnectionError, Exit, Symptom};
use crate::line::names::NameId;
use crate::text::stamp::Timestamp;
use core::ops::Range;
use raft::{Index, Term};
use sim::RoleKind;

/// The state that a line reports of one server. A field that it does not mention is none.
#[derive(Clone, Debug, Default)]
pub(crate) struct Report {
    /// The number of the line, from 0.
    pub(crate) line: u32,
    /// The position of the line's file among the sources.
    pub(crate) source: u32,
    pub(crate) stamp: Option<Timestamp>,
    /// The part of the file, and the cluster in it.
    pub(crate) cluster: u32,
    /// The server that the line is about, if it names one.
    pub(crate) server: Option<NameId>,
    /// True if that name is doubtful: a plain word, or the value of a field such as `port`.
    pub(crate) is_name_uncertain: bool,
    /// True if the sentence has unknown words that may change its meaning.
    pub(crate) has_unknown_words: bool,
    /// The program, machine or file that wrote the line. It may be the same server under another name,
    /// or have several.
    pub(crate) writer: Option<NameId>,
    pub(crate) role: Option<RoleKind>,
    pub(crate) term: Number,
    /// True if the line has no term, but perhaps that of the line above.
    pub(crate) inherits_term: bool,
    /// The vote; for nobody if the line says so.
    pub(crate) vote: Option<Option<NameId>>,
    pub(crate) commit: Number,
    pub(crate) applied: Number,
    /// The bytes of the text that hold the entries, or their number.
    pub(crate) log: Option<Range<u32>>,
    /// The index of the first of these entries.
    pub(crate) from: Number,
    pub(crate) starts: bool,
    /// The server that this one takes for the leader.
    pub(crate) leader: Option<NameId>,
    pub(crate) line_kind: LineKind,
    pub(crate) origin: Origin,
    pub(crate) symptom: Option<Symptom>,
    pub(crate) error: Option<ConnectionError>,
    /// The way in which the server's process ended, if the line is the system's and not the server's own.
    pub(crate) exit: Option<Exit>,
    /// The milliseconds that a slow operation took before this line; 0 if none are stated.
    pub(crate) took_ms: u32,
    /// The other server in the symptom.
    pub(crate) peer: Option<NameId>,
    /// True if the file was truncated before this line, so that the program may have been run again.
    pub(crate) follows_reset: bool,
}

/// The parser that read a line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Origin {
    /// Only fields, as in the documented JSON format. An omitted field keeps its value.
    #[default]
    Fields,
    /// A pattern that the user gave.
    Pattern,
    /// A built-in pattern whose wording any program could use.
    Format,
    /// A built-in pattern that identifies a product.
    Product,
    /// The general reader of sentences.
    FreeForm,
}

impl Report {
    /// The term of the server itself, unless the line may state another one.
    pub(crate) fn own_term(&self) -> Option<Term> {
        if matches!(self.line_kind, LineKind::Mention | LineKind::ElectionStart) {
            None
        } else {
            self.term.term()
        }
    }

    /// The leader that the line names, unless that is only the reason for refusing a vote: such a leader may be dead.
    pub(crate) fn named_leader(&self) -> Option<NameId> {
        if self.symptom.is_some_and(Symptom::shows_leader) { None } else { self.leader }
    }

    /// True if the line reports a symptom and nothing about its server's state.
    pub(crate) fn is_only_symptom(&self) -> bool {
        self.symptom.is_some() && !self.has_information()
    }

    /// True if it says anything of its server.
    pub(crate) fn has_information(&self) -> bool {
        let numbers = [self.term, self.commit, self.applied];
        self.role.is_some()
            || numbers.iter().any(|number| *number != Number::default())
            || self.vote.is_some()
            || self.log.is_some()
            || self.named_leader().is_some()
            || self.starts
    }
}

/// An optional term or index. It is half the size of an `Option`, because there may be millions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Number(u64);

impl Number {
    /// The marker for an absent value.
    const NOTHING: u64 = u64::MAX;

    pub(crate) fn of(number: Option<u64>) -> Self {
        Self(number.unwrap_or(Self::NOTHING))
    }

    pub(crate) fn or(self, other: Self) -> Self {
        if self.0 == Self::NOTHING { other } else { self }
    }

    const fn get(self) -> Option<u64> {
        if self.0 == Self::NOTHING { None } else { Some(self.0) }
    }

    pub(crate) fn term(self) -> Option<Term> {
        self.get().map(Term)
    }

    pub(crate) fn index(self) -> Option<Index> {
        self.get().map(Index)
    }
}

impl Default for Number {
    fn default() -> Self {
        Self::of(None)
    }
}

/// The kind of a line, which decides what it proves.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum LineKind {
    /// Fields of the server's state. A field that is missing stays as it was.
    #[default]
    State,
    /// A sentence about an event, with the server's own term if it has one.
    Event,
    /// A sentence that describes a server, and so perhaps another one than its writer: `S1 is leader`.
    Description,
    /// The server asks for votes in this term, or has got some.
    VoteRequest,
    /// The server begins an election. The term may still be the one before.
    ElectionStart,
    /// The line mentions a term, which may be that of a message.
    Mention,
}
