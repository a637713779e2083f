//! The state of each server at the end of a log.

use super::notable::current_findings;
use crate::cluster::findings::{Finding, Quote};
use crate::cluster::trace::Trace;
use crate::format::symptom::Symptom;
use crate::text::field::Field;
use alloc::vec::Vec;
use raft::Term;
use sim::{Duration, RoleKind};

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
    // The peers that are still unreachable at the end get a row too.
    let mut failures = current_findings(trace);
    failures.retain(|finding| {
        finding.is_unanswered()
            && finding.may_last_until(trace.end())
            && !has_reached_peer(trace, finding)
    });

    let leader = trace.leaders.last().map(|leader| leader.server.as_str());
    let peers = failures.iter().filter_map(|finding| finding.peer.as_deref());
    let mut names: Vec<&str> = trace.names.iter().map(|(_, name)| name.as_str()).collect();
    for name in leader.into_iter().chain(peers) {
        if !names.iter().any(|known| *known == name || aliases(trace, known).contains(&name)) {
            names.push(name);
        }
    }
    names.into_iter().map(|name| row(trace, name, &failures)).collect()
}

/// True if the peer has logged the last of these vote requests. It then chose not to answer, as etcd's voters do
/// while they have a leader.
fn has_reached_peer(trace: &Trace, requests: &Finding) -> bool {
    const CLOCK_SKEW: Duration = Duration::ms(500);
    requests.symptom == Symptom::VoteRequested
        && trace.symptoms.iter().any(|refusal| {
            refusal.is_rejection_of(requests)
                && refusal.last.time + CLOCK_SKEW >= requests.last.time
        })
}

/// The row of one server. `failures` are the current failures to reach any server.
fn row<'a>(trace: &'a Trace, name: &'a str, failures: &[&'a Finding]) -> ServerRow<'a> {
    let aliases = aliases(trace, name);
    let mut unreachable_from = Vec::new();
    for failure in failures {
        let is_about_server =
            failure.peer.as_deref().is_some_and(|peer| peer == name || aliases.contains(&peer));
        if is_about_server
            && let Some(reporter) = failure.reporter.as_deref()
            && !unreachable_from.contains(&reporter)
        {
            unreachable_from.push(reporter);
        }
    }

    let mut row = ServerRow {
        name,
        aliases,
        role: None,
        term: None,
        last: None,
        is_gone: false,
        unreachable_from,
    };
    let Some(id) = trace.id_of(name) else { return row };
    let states = trace.states(id);
    let Some(last) = states.last() else { return row };
    row.is_gone = trace.unknown_since.iter().any(|(gone, _)| *gone == id);

    let stated = &trace.stated[usize::from(id.number())];
    if stated.has(Field::Role, last.record) {
        row.role = Some(last.state.role);
    }
    if stated.has(Field::Term, last.record) {
        row.term = Some(last.state.term);
    }

    // The last lines of a crash often have no timestamp.
    let mut recent = states.iter().rev().take(MAX_UNDATED);
    let quoted = recent.find(|moment| trace.timestamp(moment.line).is_some()).unwrap_or(last);
    row.last = Some(Quote { line: quoted.line, time: quoted.time });
    row
}

/// The servers that go by a long hexadecimal ID, each with its one name that is no address and no other server's.
#[must_use]
pub fn member_names(trace: &Trace) -> Vec<(&str, &str)> {
    const MIN_DIGITS: usize = 12;
    let mut members = Vec::new();
    for (_, id) in &trace.names {
        if id.len() < MIN_DIGITS || !id.bytes().all(|digit| digit.is_ascii_hexdigit()) {
            continue;
        }

        let mut names = aliases(trace, id);
        names.retain(|name| !name.contains([':', '/']));
        if let [name] = names[..]
            && aliases(trace, name) == [id]
        {
            members.push((id.as_str(), name));
        }
    }
    members
}

/// The other names that lines tie to this one.
pub(super) fn aliases<'a>(trace: &'a Trace, name: &str) -> Vec<&'a str> {
    let mut all = Vec::new();
    for (one, other) in &trace.file.aliases {
        let alias = if one == name { other } else { one };
        if (one == name || other == name) && !all.contains(&alias.as_str()) {
            all.push(alias.as_str());
        }
    }
    all
}
