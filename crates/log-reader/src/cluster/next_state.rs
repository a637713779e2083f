//! The state of a server after one more of its lines.

use crate::cluster::findings::{Quote, Statement};
use crate::cluster::state::State;
use crate::format::symptom::Symptom;
use crate::line::Reader;
use crate::line::report::{LineKind, Origin, Report};
use raft::{Index, NodeId, Term};
use sim::{RoleKind, Time};

/// True if the line shows that its server has started. `old` is the server's state before it.
fn shows_start(old: &State, report: &Report, infers_starts: bool) -> bool {
    let is_stated = report.starts || report.symptom == Some(Symptom::Start);
    let has_role = report.role.is_some_and(|role| role != RoleKind::Down);
    let is_up_again = old.role == RoleKind::Down && has_role;

    // Not every program says that it starts, but a follower forgets its commit index only then.
    let has_forgotten_commits = report.commit.index() == Some(Index(0))
        && old.commit > Index(0)
        && report.role.unwrap_or(old.role) == RoleKind::Follower;

    is_stated || is_up_again || (infers_starts && has_forgotten_commits)
}

/// The state after a line, except for its vote and its log, and whether the server started there.
pub(super) fn next_state(old: &State, report: &Report, infers_starts: bool) -> (State, bool) {
    let starts = shows_start(old, report, infers_starts);
    let mut new = if starts { old.restarted() } else { *old };

    // A line that only mentions a term or announces an election changes no state. Neither does a request for
    // votes that was printed after its election was over.
    let is_late = report.line_kind == LineKind::VoteRequest
        && report.term.term().is_some_and(|term| term < old.term);
    if is_late || matches!(report.line_kind, LineKind::Mention | LineKind::ElectionStart) {
        return (new, starts);
    }

    // Term 0 at a start is no fallen term: the server has not read its disk yet.
    if let Some(term) = report.term.term()
        && !(starts && term == Term(0))
    {
        if term > old.term {
            new.vote = None;
            if new.role == RoleKind::Leader {
                new.role = RoleKind::Follower;
            }
        }
        new.term = term;
    }

    let requests_votes = report.line_kind == LineKind::VoteRequest && new.role != RoleKind::Leader;
    new.role = report.role.unwrap_or(if requests_votes { RoleKind::Candidate } else { new.role });
    if new.role == RoleKind::Down {
        new = State { role: RoleKind::Down, ..new.restarted() };
    }
    new.commit = report.commit.index().unwrap_or(new.commit);
    new.applied = report.applied.index().unwrap_or(new.applied);
    (new, starts)
}

/// The symptom that a line of `server` states, with the servers that it is about.
pub(super) fn statement<'a>(
    reader: &'a Reader,
    report: &Report,
    server: Option<NodeId>,
    time: Time,
) -> Option<Statement<'a>> {
    let symptom = report.symptom?;
    let is_about_itself = report.peer.is_some() && report.peer == report.server;
    if is_about_itself {
        return None;
    }

    let leader = if symptom.shows_leader() { report.leader } else { None };
    // A slow leader reports its late heartbeat once per follower, which says nothing about those.
    let peer = if symptom == Symptom::Slow { None } else { report.peer };
    Some(Statement {
        symptom,
        error: report.error,
        exit: report.exit,
        quote: Quote { line: report.line, time },
        server,
        reporter: report.server.or(report.writer).map(|name_id| reader.names.get(name_id)),
        peer: peer.map(|name_id| reader.names.get(name_id)),
        leader: leader.map(|name_id| reader.names.get(name_id)),
        is_free_form: report.origin == Origin::FreeForm,
    })
}
