//! The servers whose last line no longer tells their state.
//!
//! Silence alone proves nothing, because a healthy server logs nothing for days.

use crate::cluster::findings::Finding;
use crate::cluster::state::StateAt;
use crate::cluster::status::Status;
use crate::cluster::trace::Trace;
use crate::format::symptom::{Exit, Symptom};
use alloc::vec::Vec;
use raft::NodeId;
use sim::{Duration, RoleKind, Time};

/// The servers whose state is unknown after their last line, each with the time from which it is.
pub(super) fn gone(trace: &Trace, status: Status) -> Vec<(NodeId, Time)> {
    let mut gone = Vec::new();
    for (id, name) in &trace.names {
        let Some(last) = trace.states(*id).last() else { continue };
        let since = match last.state.role {
            RoleKind::Down => None,
            RoleKind::Leader => {
                deposed_at(trace, status, name, last).or_else(|| stopped_at(trace, last))
            }
            RoleKind::Follower
            | RoleKind::Learner
            | RoleKind::PreCandidate
            | RoleKind::Candidate => unreachable_since(trace, status, name, last),
        };
        if let Some(since) = since {
            gone.push((*id, since.max(last.time)));
        }
    }
    gone
}

/// The time from which the cluster went on without a server whose last line says that it leads.
fn deposed_at(trace: &Trace, status: Status, name: &str, last: &StateAt) -> Option<Time> {
    let first_later_leader = trace.leaders.partition_point(|leader| leader.record <= last.record);
    let successor = trace.leaders[first_later_leader..].iter().find(|leader| {
        leader.server != name && leader.term.is_none_or(|term| term > last.state.term)
    });
    let elected_at =
        successor.and_then(|leader| trace.state_at_record(leader.record)).map(|moment| moment.time);

    // Without a successor, it counts as deposed only if the cluster is known to have no leader.
    if elected_at.is_none() && status != Status::NoLeader {
        return None;
    }

    // A server may have noticed the loss before the successor won.
    let first_later_outage = trace
        .outages
        .partition_point(|outage| outage.end.is_some_and(|(end, _)| end.time <= last.time));
    let outage = trace.outages[first_later_outage..].iter().find(|outage| !outage.is_partial);
    let noticed_at = outage.map(|outage| outage.start.time);
    noticed_at.into_iter().chain(elected_at).min()
}

/// The time at which a server shut down, or from which others failed to reach it after its last line.
fn unreachable_since(trace: &Trace, status: Status, name: &str, last: &StateAt) -> Option<Time> {
    let of_open_outage = trace.open_outage().into_iter().flat_map(|outage| &outage.findings);
    let failures = trace.symptoms.iter().filter(|finding| finding.is_failure());
    let unanswered = of_open_outage.filter(|finding| finding.is_unanswered());

    // A server that cannot reach a peer may itself be cut off. So only the leader's reports count, if there is one.
    let leader = trace.leader_name();
    let failures_to_reach = failures.chain(unanswered).filter(|finding| {
        let is_credible = status == Status::NoLeader || finding.reporter.as_ref() == leader;
        is_credible && finding.peer.as_deref() == Some(name) && finding.last.time > last.time
    });

    failures_to_reach.map(|finding| finding.quote.time).chain(stopped_at(trace, last)).min()
}

/// The time at which the server of this moment stopped, if it has not been back since.
fn stopped_at(trace: &Trace, last: &StateAt) -> Option<Time> {
    let stops = trace.symptoms.iter().filter(|finding| {
        finding.symptom == Symptom::Stop
            && finding.server == Some(last.server)
            && ends_its_log(trace, finding)
    });
    stops.map(|finding| finding.quote.time).min()
}

/// True if a server shut down or found its log damaged, and has not been back since.
pub(crate) fn ends_its_log(trace: &Trace, finding: &Finding) -> bool {
    const SHUTDOWN: Duration = Duration::ms(10_000);
    let is_fatal = matches!(finding.symptom, Symptom::Stop | Symptom::Corrupt) && !finding.is_over;
    let last = finding.server.and_then(|id| trace.states(id).last());

    // A server goes on writing while it shuts down, but not after its process has ended.
    // A reboot has the time of the first line after it, which may be the server's own.
    let stop = finding.last.time;
    let is_before_end = |moment: &StateAt| match finding.exit {
        None => moment.time <= stop + SHUTDOWN,
        Some(Exit::Reboot) => moment.time < stop || moment.line == finding.last.line,
        Some(Exit::Inferred | Exit::Clean | Exit::Failed | Exit::Killed | Exit::OutOfMemory) => {
            moment.time <= stop
        }
    };
    is_fatal && last.is_some_and(is_before_end)
}
