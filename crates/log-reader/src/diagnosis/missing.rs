//! The logs that would show what this log cannot.

use super::notable::current_findings;
use super::servers::aliases;
use crate::cluster::status::Status;
use crate::cluster::trace::Trace;
use crate::format::symptom::Symptom;
use alloc::vec::Vec;

/// The logs that would say more.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MissingLogs<'a> {
    /// That of a leader that does not reach all followers.
    DistantLeader(&'a str),
    /// That of a server that may still lead.
    PossibleLeader(&'a str),
    /// Those of these peers.
    Peers(Vec<&'a str>),
    /// Those of all other servers.
    Others,
}

/// The logs that would say more, if any.
#[must_use]
pub fn missing(trace: &Trace) -> Option<MissingLogs<'_>> {
    let status = trace.status();
    let open = super::open(trace);
    let all = current_findings(trace);

    let unconfirmed_leader = open.and_then(|outage| super::silent_leader(trace, outage));
    let about_peers = all.iter().filter(|finding| {
        let is_request = matches!(finding.symptom, Symptom::VoteRequested | Symptom::ErrorResponse);
        finding.is_failure() || is_request || finding.lost_leader().is_some()
    });
    let mut peers: Vec<&str> = about_peers
        .filter_map(|finding| finding.peer.as_deref())
        .filter(|peer| !has_log(trace, peer))
        .collect();
    // The leader may be one of these peers under another name.
    if peers.is_empty() {
        peers.extend(unconfirmed_leader.filter(|leader| !has_log(trace, leader)));
    }

    // A leader whose own lines show that it has left is no longer a possible one, whoever still names it.
    let last_named_leader = all.iter().rev().find_map(|finding| finding.leader.as_deref());
    let has_left =
        open.is_some_and(|outage| outage.start_event.is_confirmed()) && status == Status::Unknown;
    let leader = if has_left { None } else { last_named_leader.or(unconfirmed_leader) };
    match (status, leader) {
        (Status::Leader(_), _) => None,
        (Status::HasUnseenLeader, Some(leader)) => Some(MissingLogs::DistantLeader(leader)),
        (Status::Unknown, Some(leader)) => Some(MissingLogs::PossibleLeader(leader)),
        _ if !peers.is_empty() => Some(MissingLogs::Peers(peers)),
        _ if trace.names.len() == 1 => Some(MissingLogs::Others),
        _ => None,
    }
}

/// True if a server with lines of its own has this name or alias.
fn has_log(trace: &Trace, name: &str) -> bool {
    trace.names.iter().any(|(_, known)| known == name || aliases(trace, known).contains(&name))
}

/// True if the log has symptoms but no change of role, as at the level WARN.
#[must_use]
pub fn lacks_roles(trace: &Trace) -> bool {
    let has_step_down = trace
        .symptoms
        .iter()
        .any(|finding| matches!(finding.symptom, Symptom::LostQuorum | Symptom::LostLeadership));
    trace.counts.roles == 0 && !trace.symptoms.is_empty() && !has_step_down
}
