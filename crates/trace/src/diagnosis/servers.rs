//! The state of each server at the end of a log.

use super::notable::current;
use crate::cluster::findings::{Finding, Quote};
use crate::cluster::trace::Trace;
use crate::format::symptom::Symptom;
use crate::text::field::Field;
use alloc::vec::Vec;
use raft::Term;
use sim::{RoleKind, Span};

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
    failures.retain(|it| {
        it.is_unanswered() && it.may_last_until(trace.end()) && !has_arrived(trace, it)
    });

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

/// True if the peer has logged the last of these vote requests. It then chose not to answer, as etcd's voters do
/// while they have a leader.
fn has_arrived(trace: &Trace, requests: &Finding) -> bool {
    const CLOCK_SKEW: Span = Span::ms(500);
    requests.symptom == Symptom::Asked
        && trace.symptoms.iter().any(|refusal| {
            refusal.symptom.is_rejection()
                && (&refusal.reporter, &refusal.peer) == (&requests.peer, &requests.reporter)
                && refusal.last.time + CLOCK_SKEW >= requests.last.time
        })
}

fn row<'a>(trace: &'a Trace, name: &'a str, failures: &[&'a Finding]) -> ServerRow<'a> {
    let id = trace.names.iter().find(|(_, it)| it == name).map(|(id, _)| *id);
    let last = id.and_then(|id| trace.life(id).last());
    let stating = |field| {
        last.filter(|it| trace.stated[usize::from(it.server.number())].has(field, it.record))
    };
    // The last lines of a crash often have no timestamp.
    let mut recent = id.map_or(&[][..], |id| trace.life(id)).iter().rev().take(MAX_UNDATED);
    let dated = recent.find(|it| trace.written_time(it.line).is_some());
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
        is_gone: trace.gone.iter().any(|(it, _)| Some(*it) == id),
        unreachable_from,
    }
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
