//! The actual state of a server, the reply to a read, and the committed writes.

use crate::explain::described::{operation, outcome_name};
use crate::model::detail::{EntryFact, ServerFact};
use alloc::format;
use alloc::string::String;
use raft::{Index, Log, Node, NodeId, Payload, Progress, Role};
use sim::{
    ClientOperation, ClientRequest, Command, EntryContent, Outcome, RequestStatus, Response,
    Server, World,
};

/// The actual value of the part of a server's state that a fact is about, or the reason why it has none.
pub(super) fn state(fact: &ServerFact, node: &Node, world: &World) -> Result<ServerFact, String> {
    let log = node.log();
    Ok(match *fact {
        ServerFact::Term { is_spelled_current, .. } => {
            ServerFact::Term { term: node.current_term(), is_spelled_current }
        }
        ServerFact::VotedFor(_) => ServerFact::VotedFor(node.voted_for()),
        ServerFact::Log(_) => {
            let entries = log.iter_from(log.compacted().index.next());
            ServerFact::Log(entries.map(|(_, entry)| entry.term).collect())
        }
        ServerFact::Entry(index, _) => ServerFact::Entry(index, entry(log, index)),
        ServerFact::Snapshot(_) => {
            ServerFact::Snapshot(node.snapshot().map_or(Index::ZERO, |it| it.last.index))
        }
        ServerFact::Members(_) => ServerFact::Members(node.configuration().0.members()),
        ServerFact::NextIndex(_) => ServerFact::NextIndex(progress(node.id(), world)?.next_index),
        ServerFact::MatchIndex(_) => {
            ServerFact::MatchIndex(progress(node.id(), world)?.match_index)
        }
        ServerFact::LastApplied(_) => ServerFact::LastApplied(node.last_applied()),
        ServerFact::LastLogIndex(_) => ServerFact::LastLogIndex(log.last_index()),
    })
}

fn entry(log: &Log, index: Index) -> EntryFact {
    match log.entry(index).map(|entry| &entry.payload) {
        Some(Payload::Noop) => EntryFact::Noop,
        Some(Payload::Configuration(_)) => EntryFact::Configuration,
        Some(Payload::Command(bytes)) => match EntryContent::decode(bytes) {
            Some(content) => {
                content.command().cloned().map_or(EntryFact::Session, EntryFact::Command)
            }
            None => EntryFact::Unreadable,
        },
        None if index <= log.compacted().index => EntryFact::Compacted,
        None => EntryFact::Absent,
    }
}

/// The leader's record of a follower.
fn progress(follower: NodeId, world: &World) -> Result<&Progress, String> {
    let server = world.leader().and_then(|id| world.server(id));
    let Some(Role::Leader(leader)) = server.map(|it| it.node().role()) else {
        return Err("no leader".into());
    };

    let progress = leader.peers.iter().find(|peer| peer.id == follower);
    progress.ok_or_else(|| format!("{follower} is no follower of the leader"))
}

/// The value that a request has read.
pub(super) fn reply(number: u64, world: &World) -> Result<Option<String>, String> {
    let mut requests = world.completed_from(0).chain(world.pending());
    let Some(request) = requests.find(|request| request.id.0 == number) else {
        return Err(format!("no request {number}"));
    };

    let asked = operation(&request.operation);
    let RequestStatus::Completed { outcome, .. } = &request.status else {
        return Err(format!("request {number} ({asked}) has no reply"));
    };
    if let Outcome::Acknowledged { response, .. } | Outcome::Read { response, .. } = outcome
        && let Response::Value(value) = response
    {
        return Ok(value.as_deref().map(String::from));
    }
    Err(format!(
        "request {number} ({asked}) is {}, and has not read one key",
        outcome_name(outcome)
    ))
}

/// True if a committed `put` or a successful `cas` has written this, or a running server has this value.
pub(super) fn is_committed(key: &str, value: &str, world: &World) -> bool {
    let mut entries = (1..).map_while(|index| world.committed_entry(Index(index)));
    let mut running = world.servers().iter().filter_map(Server::running);

    entries.any(|entry| is_put(&entry.payload, key, value))
        || world.conflicting_commits().any(|entry| is_put(&entry.payload, key, value))
        || world.completed_from(0).any(|request| has_swapped(request, key, value))
        || running.any(|server| server.store().get(key).as_deref() == Some(value))
}

/// True if the request is a `cas` that has set the key to this value.
fn has_swapped(request: &ClientRequest, key: &str, value: &str) -> bool {
    let ClientOperation::Command(Command::CompareAndSet { key: set, value: to, .. }) =
        &request.operation
    else {
        return false;
    };
    let RequestStatus::Completed { outcome: Outcome::Acknowledged { response, .. }, .. } =
        &request.status
    else {
        return false;
    };
    set == key && to == value && *response == Response::Compared(true)
}

pub(super) fn is_put(payload: &Payload, key: &str, value: &str) -> bool {
    let Payload::Command(bytes) = payload else { return false };
    let content = EntryContent::decode(bytes);
    match content.as_ref().and_then(EntryContent::command) {
        Some(Command::Put { key: put, value: to }) => (&**put, &**to) == (key, value),
        Some(_) | None => false,
    }
}
