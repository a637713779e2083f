//! The known state of a server at a moment.

use super::findings::Quote;
use crate::cluster::entries::EntryId;
use crate::line::report::{LineKind, Report};
use crate::text::field::Field;
use raft::{Index, NodeId, Term};
use sim::{RoleKind, Time};

/// The known state of a server at a moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct State {
    /// The role, or that the server is down.
    pub role: RoleKind,
    /// `currentTerm`.
    pub term: Term,
    /// `votedFor`.
    pub vote: Option<NodeId>,
    /// `commitIndex`.
    pub commit: Index,
    /// `lastApplied`.
    pub applied: Index,
    /// The log.
    pub log: EntryId,
    /// The last index of the log, also where only that is known.
    pub last: Index,
}

impl State {
    /// A server that no line has described yet.
    pub(crate) const UNKNOWN: Self = Self {
        role: RoleKind::Follower,
        term: Term(0),
        vote: None,
        commit: Index(0),
        applied: Index(0),
        log: EntryId::EMPTY,
        last: Index(0),
    };

    /// The state after a start: what was in memory is lost.
    pub(crate) const fn restarted(self) -> Self {
        Self { role: RoleKind::Follower, commit: Index(0), applied: Index(0), ..self }
    }
}

/// A server after one of its lines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StateAt {
    /// The number among all lines that were read, in the order of time, from 1.
    pub record: u64,
    /// The time.
    pub time: Time,
    /// The server.
    pub server: NodeId,
    /// The number of the line in the file, from 0.
    pub line: u32,
    /// True if the server started here.
    pub starts: bool,
    /// The state after it.
    pub state: State,
}

/// A line, with the state of its server before and after it.
#[derive(Clone, Copy)]
pub(crate) struct Update<'a> {
    pub(crate) report: &'a Report,
    /// The other server in the line's symptom.
    pub(crate) peer: Option<NodeId>,
    pub(crate) old: &'a State,
    pub(crate) now: &'a StateAt,
}

impl Update<'_> {
    pub(crate) const fn quote(self) -> Quote {
        Quote { line: self.report.line, time: self.now.time }
    }
}

/// The first record in which a server stated or implied each field. Until then, its [`State`] has only a default.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Stated([Option<u64>; Self::FIELDS.len()]);

impl Stated {
    const FIELDS: [Field; 6] =
        [Field::Role, Field::Term, Field::Vote, Field::Commit, Field::Applied, Field::Log];

    /// Notes the fields of a line, which led to this moment.
    pub(crate) fn note(&mut self, report: &Report, now: &StateAt) {
        let describes_own_state =
            !matches!(report.line_kind, LineKind::Mention | LineKind::ElectionStart);

        // In the order of `FIELDS`.
        let stated_fields = [
            (describes_own_state && report.role.is_some())
                || now.state.role != RoleKind::Follower
                || now.starts,
            report.own_term().is_some() || now.state.term > Term(0),
            (describes_own_state && report.vote.is_some()) || now.state.vote.is_some(),
            describes_own_state && report.commit.index().is_some(),
            describes_own_state && report.applied.index().is_some(),
            report.log.is_some(),
        ];

        for (first, is_stated) in self.0.iter_mut().zip(stated_fields) {
            if is_stated {
                first.get_or_insert(now.record);
            }
        }
    }

    /// True if the field was stated in this record or before.
    pub(crate) fn has(&self, field: Field, record: u64) -> bool {
        let mut all = Self::FIELDS.iter().zip(self.0);
        all.any(|(known, first)| *known == field && first.is_some_and(|first| first <= record))
    }
}
