//! The servers whose last line no longer tells their state.
//!
//! Silence alone proves nothing, because a healthy server logs nothing for days.

use crate::cluster::findings::{Finding, Quote};
use crate::cluster::state::Moment;
use crate::cluster::status::Status;
use crate::cluster::trace::Trace;
use crate::format::symptom::Symptom;
use alloc::string::String;
use alloc::vec::Vec;
use raft::NodeId;
use sim::{RoleKind, Span, Time};

/// The servers whose state is unknown after their last line, each with the time from which it is.
pub(super) fn gone(trace: &Trace, status: Status) -> Vec<(NodeId, Time)> {
    let since = |(id, name): &(NodeId, String)| {
        let last = trace.life(*id).last()?;
        let time = match last.state.standing {
            RoleKind::Down => None,
            RoleKind::Leader => deposed_at(trace, status, name, last),
            RoleKind::Follower
            | RoleKind::Learner
            | RoleKind::PreCandidate
            | RoleKind::Candidate => missed_at(trace, status, name, last),
        };
        Some((*id, time?.max(last.time)))
    };
    trace.names.iter().filter_map(since).collect()
}

/// The time from which the cluster went on without a server whose last line says that it leads.
fn deposed_at(trace: &Trace, status: Status, name: &str, last: &Moment) -> Option<Time> {
    let later =
        &trace.leaders[trace.leaders.partition_point(|leader| leader.record <= last.record)..];
    let successor = later.iter().find(|leader| {
        leader.server != name && leader.term.is_none_or(|term| last.state.term < term)
    });
    let elected =
        successor.and_then(|leader| trace.moment(leader.record)).map(|moment| moment.time);
    if elected.is_none() && status != Status::NoLeader {
        return None;
    }

    let has_ended = |end: Option<(Quote, usize)>| end.is_some_and(|(end, _)| end.time <= last.time);
    let outages = &trace.outages[trace.outages.partition_point(|outage| has_ended(outage.end))..];
    let noticed = outages.iter().find(|outage| !outage.is_partial).map(|outage| outage.start.time);
    noticed.into_iter().chain(elected).min()
}

/// The time at which a server shut down, or from which others failed to reach it after its last line.
fn missed_at(trace: &Trace, status: Status, name: &str, last: &Moment) -> Option<Time> {
    let open = trace
        .outages
        .last()
        .filter(|outage| outage.end.is_none())
        .map_or(&[][..], |outage| &outage.findings);
    let failures = trace.symptoms.iter().filter(|finding| finding.is_failure());
    let failures = failures.chain(open.iter().filter(|finding| finding.is_unanswered()));
    let missed = failures
        .filter(|finding| finding.peer.as_deref() == Some(name) && last.time < finding.last.time);

    // While a cluster has a leader, any other server that misses a peer may be the one that is cut off.
    let leader = trace.leader.map(|place| &trace.leaders[place].server);
    let missed =
        missed.filter(|finding| status == Status::NoLeader || finding.reporter.as_ref() == leader);

    let is_stop = |finding: &&Finding| {
        finding.symptom == Symptom::Stop
            && finding.server == Some(last.server)
            && ends_its_log(trace, finding)
    };
    missed.chain(trace.symptoms.iter().filter(is_stop)).map(|finding| finding.quote.time).min()
}

/// True if a server shut down or found its log damaged, and has not been back since.
pub(crate) fn ends_its_log(trace: &Trace, finding: &Finding) -> bool {
    const SHUTDOWN: Span = Span::ms(10_000);
    let is_fatal = matches!(finding.symptom, Symptom::Stop | Symptom::Corrupt) && !finding.is_over;
    let last = finding.server.and_then(|id| trace.life(id).last());
    is_fatal && last.is_some_and(|moment| moment.time <= finding.last.time + SHUTDOWN)
}
