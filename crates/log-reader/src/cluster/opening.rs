//! The line with which a leaderless period starts.

use crate::cluster::leaders::Current;
use crate::cluster::state::Update;
use crate::format::symptom::Symptom;
use crate::line::report::{LineKind, Report};
use core::cmp::Ordering;
use raft::NodeId;
use sim::RoleKind;

/// The event with which a leaderless period starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OutageStart {
    /// The leader stepped down.
    SteppedDown,
    /// The leader stopped or restarted.
    Stopped,
    /// A server said that it has no leader.
    TimedOut,
    /// A server started an election.
    Election,
    /// A server entered a term after the leader's.
    NewTerm,
}

impl OutageStart {
    /// True if a line shows that the leader itself left.
    #[must_use]
    pub const fn is_confirmed(self) -> bool {
        matches!(self, Self::SteppedDown | Self::Stopped)
    }
}

/// The event with which this line shows that `leader` no longer leads, if any.
pub(super) fn opening(leader: Option<Current>, update: Update<'_>) -> Option<OutageStart> {
    let Update { report, peer, old, now } = update;
    let leads = now.state.role == RoleKind::Leader;
    let is_from_leader = leader.is_some_and(|leader| leader.server == Some(now.server));
    let is_in_later_term = compare_term(leader, report) == Some(Ordering::Greater);

    let resigns = matches!(report.symptom, Some(Symptom::LostQuorum | Symptom::LostLeadership));
    if resigns && (is_from_leader || leader.is_none()) {
        return Some(OutageStart::SteppedDown);
    }

    if is_from_leader {
        let stops = report.starts
            || now.state.role == RoleKind::Down
            || matches!(report.symptom, Some(Symptom::Start | Symptom::Stop));
        if stops {
            return Some(OutageStart::Stopped);
        }

        let steps_down = !leads && (old.role == RoleKind::Leader || is_in_later_term);
        return if steps_down { Some(OutageStart::SteppedDown) } else { None };
    }

    let is_asked_to_vote = leader.is_none() && report.symptom == Some(Symptom::HigherVote);
    if shows_election(leader, report) {
        Some(OutageStart::Election)
    } else if shows_timeout(leader, report, peer) {
        Some(OutageStart::TimedOut)
    } else if is_asked_to_vote || (is_in_later_term && !leads) {
        Some(OutageStart::NewTerm)
    } else {
        None
    }
}

/// Compares the line's term with the leader's; none if either is unknown.
fn compare_term(leader: Option<Current>, report: &Report) -> Option<Ordering> {
    Some(report.own_term()?.cmp(&leader?.term?))
}

/// True if the line belongs to an election after that of the last leader.
fn shows_election(leader: Option<Current>, report: &Report) -> bool {
    let is_about_votes = report.symptom.is_some_and(|symptom| {
        matches!(symptom, Symptom::VoteRequested | Symptom::ElectionLost) || symptom.is_denial()
    });
    if is_about_votes && leader.is_none() {
        return true;
    }

    let order = compare_term(leader, report);
    match report.role {
        // A pre-vote does not raise the term, so it counts in the leader's own term too.
        Some(RoleKind::PreCandidate) => order.is_none_or(Ordering::is_ge),
        Some(RoleKind::Candidate) => order.is_none_or(Ordering::is_gt),
        // The term is the one before or after the start of the election, and both are past the leader's.
        None if report.line_kind == LineKind::ElectionStart => {
            let leaders_term = leader.and_then(|leader| leader.term);
            leaders_term.is_some() && report.term.term() > leaders_term
        }
        Some(_) | None => {
            report.line_kind == LineKind::VoteRequest && order == Some(Ordering::Greater)
        }
    }
}

/// True if the line says that its server has no leader. `peer` is the server that it names.
fn shows_timeout(leader: Option<Current>, report: &Report, peer: Option<NodeId>) -> bool {
    match report.symptom {
        Some(Symptom::LostLeader) => {
            peer.is_none() || leader.is_none_or(|leader| leader.server == peer)
        }
        Some(Symptom::ElectionTimeout | Symptom::FewAnswers | Symptom::NoQuorum) => true,
        Some(Symptom::NotMember) => leader.is_none(),
        Some(_) | None => false,
    }
}
