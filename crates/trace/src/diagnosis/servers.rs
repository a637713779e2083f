//! The state of each server at the end of a log.

use super::notable::current;
use crate::cluster::findings::{Finding, Quote};
use crate::cluster::state::Moment;
use crate::cluster::status::Status;
use crate::cluster::trace::Trace;
use crate::format::symptom::Symptom;
use crate::internal::Details;
use crate::text::field::Field;
use alloc::vec::Vec;
use raft::{NodeId, Term};
use sim::{RoleKind, Time};

/// The most lines of a server among which its last timestamp is sought.
const MAX_UNDATED: usize = 8;

/// One server at the end of a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerRow<'a> {
    /// The name that the report uses.
    pub name: &'a str,
    /// The names and addresses that lines tie to it.
    pub aliases: Vec<&'a str>,
    /// The last role that its own lines state.
    pub role: Option<RoleKind>,
    /// The last term that they state.
    pub term: Option<Term>,
    /// Its last line about Raft; none if only others mention it.
    pub last: Option<Quote>,
    /// True if its log has ended, and later lines show that this role may no longer hold.
    pub is_gone: bool,
    /// The servers that fail to reach it, or get no answer from it.
    pub unreachable_from: Vec<&'a str>,
}

/// The servers with lines of their own, followed by those that the end of the log mentions.
#[must_use]
pub fn servers(trace: &Trace) -> Vec<ServerRow<'_>> {
    let mut failures = current(trace);
    failures.retain(|it| is_unanswered(it) && it.may_last_until(trace.end()));
    let leader = trace.leaders.last().map(|it| it.server.as_str());
    let peers = failures.iter().filter_map(|it| it.peer.as_deref());
    let mut names: Vec<&str> = trace.names.iter().map(|(_, name)| name.as_str()).collect();
    for name in leader.into_iter().chain(peers) {
        if !names.iter().any(|known| *known == name || aliases(trace, known).contains(&name)) {
            names.push(name);
        }
    }
    names.into_iter().map(|name| row(trace, name, &failures)).collect()
}

fn is_unanswered(finding: &Finding) -> bool {
    finding.is_failure() || finding.symptom == Symptom::Asked && 1 < finding.count
}

fn row<'a>(trace: &'a Trace, name: &'a str, failures: &[&'a Finding]) -> ServerRow<'a> {
    let id = trace.names.iter().find(|(_, it)| it == name).map(|(id, _)| *id);
    let last = id.and_then(|id| trace.life(id).last());
    let stating = |field| last.filter(|it| trace.is_stated(it.server, field, it.record));
    // The last lines of a crash often have no timestamp.
    let mut recent = id.map_or(&[][..], |id| trace.life(id)).iter().rev().take(MAX_UNDATED);
    let dated = recent.find(|it| trace.timestamp(it.line).is_some());
    let aliases = aliases(trace, name);
    let mut unreachable_from = Vec::new();
    for failure in failures {
        let is_about =
            failure.peer.as_deref().is_some_and(|it| it == name || aliases.contains(&it));
        if let Some(reporter) = failure.reporter.as_deref()
            && is_about
            && !unreachable_from.contains(&reporter)
        {
            unreachable_from.push(reporter);
        }
    }
    ServerRow {
        name,
        aliases,
        role: stating(Field::Role).map(|it| it.state.standing),
        term: stating(Field::Term).map(|it| it.state.term),
        last: dated.or(last).map(|it| Quote { line: it.line, time: it.time }),
        is_gone: id.is_some_and(|id| trace.gone_since(id).is_some()),
        unreachable_from,
    }
}

fn aliases<'a>(trace: &'a Trace, name: &str) -> Vec<&'a str> {
    let mut all = Vec::new();
    for (one, other) in &trace.file.aliases {
        let alias = if one == name { other } else { one };
        if (one == name || other == name) && !all.contains(&alias.as_str()) {
            all.push(alias.as_str());
        }
    }
    all
}

/// The servers whose state is unknown after their last line, each with the time from which it is.
///
/// Silence alone proves nothing, because a healthy server logs nothing for days.
pub(crate) fn gone(trace: &Trace, status: Status) -> Vec<(NodeId, Time)> {
    let since = |(id, name): &(NodeId, alloc::string::String)| {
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
    let later = &trace.leaders[trace.leaders.partition_point(|it| it.record <= last.record)..];
    let successor = later
        .iter()
        .find(|it| it.server != name && it.term.is_none_or(|term| last.state.term < term));
    let elected = successor.and_then(|it| trace.moment(it.record)).map(|it| it.time);
    if elected.is_none() && status != Status::NoLeader {
        return None;
    }
    let has_ended = |end: Option<(Quote, usize)>| end.is_some_and(|(end, _)| end.time <= last.time);
    let outages = &trace.outages[trace.outages.partition_point(|it| has_ended(it.end))..];
    let noticed = outages.iter().find(|it| !it.is_partial).map(|it| it.start.time);
    noticed.into_iter().chain(elected).min()
}

/// The time at which a server shut down, or from which others failed to reach it after its last line.
fn missed_at(trace: &Trace, status: Status, name: &str, last: &Moment) -> Option<Time> {
    let open = super::open(trace).map_or(&[][..], |it| &it.findings);
    let failures = trace.symptoms.iter().filter(|it| it.is_failure());
    let failures = failures.chain(open.iter().filter(|it| is_unanswered(it)));
    let missed = failures.filter(|it| it.peer.as_deref() == Some(name) && last.time < it.last.time);
    // While a cluster has a leader, any other server that misses a peer may be the one that is cut off.
    let leader = trace.leader.map(|place| &trace.leaders[place].server);
    let missed = missed.filter(|it| status == Status::NoLeader || it.reporter.as_ref() == leader);
    let is_stop = |it: &&Finding| {
        it.symptom == Symptom::Stop && it.server == Some(last.server) && !it.is_over
    };
    missed.chain(trace.symptoms.iter().filter(is_stop)).map(|it| it.quote.time).min()
}
