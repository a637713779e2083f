//! The lines that start an election. Several lines about one attempt count once.
//!
//! Each attempt counts, including a repeated pre-vote. A pre-vote and the vote after it are one.

use crate::cluster::state::{Moment, State};
use crate::format::symptom::Symptom;
use crate::line::report::{Basis, Report};
use raft::{NodeId, Term};
use sim::{RoleKind, Sorted, Time};

/// The last attempts of all servers.
#[derive(Clone, Debug, Default)]
pub(super) struct Elections(Sorted<NodeId, Attempt>);

/// The last attempt of one server.
#[derive(Clone, Copy, Debug, Default)]
struct Attempt {
    /// True if its last line as a candidate stated no term.
    lacks_term: bool,
    /// True if it has timed out. A failed pre-vote is repeated in the same term.
    has_expired: bool,
    /// The term in the last line that announced an election without stating a role.
    announced: Option<Term>,
    /// The time of the line that was counted, and true if it was an announcement; none once both kinds were seen.
    counted: Option<(Time, bool)>,
}

/// The most time between the announcement of an election and the line with the candidate's role, in microseconds.
const NEAR: u64 = 100_000;

pub(super) const fn is_campaigning(role: RoleKind) -> bool {
    matches!(role, RoleKind::Candidate | RoleKind::PreCandidate)
}

impl Elections {
    /// True if the line starts another election. A pre-vote and the vote after it count as one.
    pub(super) fn starts(&mut self, report: &Report, (old, now): (&State, &Moment)) -> bool {
        let is_announcement = report.basis == Basis::Begins;
        let mentions_campaign =
            report.role.is_some_and(is_campaigning) || report.basis == Basis::Asks;
        let is_stated = mentions_campaign && is_campaigning(now.state.standing);
        let expires = report.symptom == Some(Symptom::ElectionTimeout);
        if !is_announcement && !is_stated && !expires {
            return false;
        }

        let attempt = self.0.entry(now.server, Attempt::default);
        attempt.has_expired |= expires;
        let is_new = if is_announcement {
            core::mem::replace(&mut attempt.announced, report.term.term()) != report.term.term()
        } else {
            is_stated && attempt.is_new_candidacy(report, (old, &now.state))
        };
        if !is_new {
            return false;
        }

        // The announcement and the candidate's role are two lines about one election.
        let is_same = attempt.counted.is_some_and(|(time, was_announcement)| {
            was_announcement != is_announcement && now.time.0 <= time.0 + NEAR
        });
        attempt.counted = if is_same { None } else { Some((now.time, is_announcement)) };
        !is_same
    }
}

impl Attempt {
    fn is_new_candidacy(&mut self, report: &Report, (old, new): (&State, &State)) -> bool {
        let has_term = report.own_term().is_some();
        let had_term = !core::mem::replace(&mut self.lacks_term, !has_term);
        let is_event = report.basis == Basis::Event;
        if core::mem::take(&mut self.has_expired) {
            return true;
        }

        match (old.standing, new.standing) {
            (RoleKind::PreCandidate, RoleKind::Candidate) => false,
            (RoleKind::PreCandidate, _) => is_event,
            (RoleKind::Candidate, RoleKind::Candidate) if has_term => {
                had_term && old.term < new.term
            }
            (RoleKind::Candidate, RoleKind::Candidate) => is_event,
            _ => true,
        }
    }
}
