//! The lines that start an election. Several lines about one attempt count once.
//!
//! Each attempt counts, including a repeated pre-vote. A pre-vote and the vote after it are one.

use crate::cluster::state::{State, Update};
use crate::format::symptom::Symptom;
use crate::line::report::{LineKind, Report};
use litemap::LiteMap;
use raft::{NodeId, Term};
use sim::{RoleKind, Time};

/// The last attempts of all servers.
#[derive(Clone, Debug, Default)]
pub(super) struct Elections(LiteMap<NodeId, Attempt>);

/// The last attempt of one server.
#[derive(Clone, Copy, Debug, Default)]
struct Attempt {
    /// True if its last line as a candidate stated no term.
    lacks_term: bool,
    /// True if it has timed out. A failed pre-vote is repeated in the same term.
    has_expired: bool,
    /// The term in the last line that announced an election without stating a role.
    announced: Option<Term>,
    /// The line that was counted; none once both an announcement and a role were seen.
    counted: Option<CountedLine>,
}

/// The line by which an election was counted.
#[derive(Clone, Copy, Debug)]
struct CountedLine {
    time: Time,
    is_announcement: bool,
}

/// The most time between the announcement of an election and the line with the candidate's role, in microseconds.
const MAX_ANNOUNCEMENT_LAG: u64 = 100_000;

pub(super) const fn is_campaigning(role: RoleKind) -> bool {
    matches!(role, RoleKind::Candidate | RoleKind::PreCandidate)
}

impl Elections {
    /// Notes a line. True if it starts another election.
    pub(super) fn observe(&mut self, update: Update<'_>) -> bool {
        let Update { report, old, now, .. } = update;
        let is_announcement = report.line_kind == LineKind::ElectionStart;
        let mentions_campaign =
            report.role.is_some_and(is_campaigning) || report.line_kind == LineKind::VoteRequest;
        let shows_candidacy = mentions_campaign && is_campaigning(now.state.role);
        let expires = report.symptom == Some(Symptom::ElectionTimeout);
        if !is_announcement && !shows_candidacy && !expires {
            return false;
        }

        let attempt = self.0.entry(now.server).or_default();
        attempt.has_expired |= expires;
        let mut is_new = false;
        if is_announcement {
            is_new = attempt.announced != report.term.term();
            attempt.announced = report.term.term();
        } else if shows_candidacy {
            is_new = attempt.is_new_candidacy(report, old, &now.state);
            attempt.lacks_term = report.own_term().is_none();
            attempt.has_expired = false;
        }
        if !is_new {
            return false;
        }

        // The announcement and the candidate's role are two lines about one election.
        let is_counted = attempt.counted.is_some_and(|counted| {
            counted.is_announcement != is_announcement
                && now.time.0 <= counted.time.0 + MAX_ANNOUNCEMENT_LAG
        });
        if is_counted {
            // Both lines of this election have been seen, so the next one counts again.
            attempt.counted = None;
            return false;
        }

        attempt.counted = Some(CountedLine { time: now.time, is_announcement });
        true
    }
}

impl Attempt {
    /// True if a line that shows the server campaigning is about another attempt than this one.
    fn is_new_candidacy(&self, report: &Report, old: &State, new: &State) -> bool {
        if self.has_expired {
            return true;
        }

        // Without terms to compare, only a reported event is a new attempt, and a repeated state is none.
        let has_term = report.own_term().is_some();
        let is_event = report.line_kind == LineKind::Event;
        match (old.role, new.role) {
            (RoleKind::PreCandidate, RoleKind::Candidate) => false,
            (RoleKind::PreCandidate, _) => is_event,
            // After a line without a term, a higher term may belong to the same attempt.
            (RoleKind::Candidate, RoleKind::Candidate) if has_term => {
                !self.lacks_term && new.term > old.term
            }
            (RoleKind::Candidate, RoleKind::Candidate) => is_event,
            _ => true,
        }
    }
}
