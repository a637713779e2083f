//! The promises to clients: acknowledged writes stay, reads are linearizable, and requests take effect once.

use super::{is_same, kept_entries};
use crate::common::histories::{Histories, replay, request_in};
use raft::{Entry, Index, NodeId};
use sim::{
    ClientOperation, ClientRequest, Command, EntryContent, Outcome, Property, ReadMethod,
    RequestStatus, Response, World,
};
use std::collections::BTreeSet;

/// A request of a session: the session, its number there, and its command.
type Identity = (Index, u64, Command);

#[derive(Default)]
pub(super) struct Clients {
    writes: Vec<(Index, Entry)>,
    /// Each request of a session that a server has applied, with its index and whether it was executed.
    executions: Vec<(Identity, Index, bool)>,
    /// The number of requests that had ended before the last record.
    ended: usize,
}

impl Clients {
    /// The properties that are violated after the last record.
    pub(super) fn observe(
        &mut self,
        world: &World,
        histories: &Histories,
        applied: &[(NodeId, Index, Entry)],
    ) -> Vec<Property> {
        let mut violated = Vec::new();
        for request in world.completed_from(self.ended) {
            self.ended += 1;
            let RequestStatus::Completed { outcome, .. } = &request.status else { continue };
            if is_read(request) {
                let has_old_index = matches!(outcome, Outcome::Read { as_of, .. } if *as_of < request.acknowledged_index);
                if has_old_index
                    || !["w", "x", "y", "z"].iter().all(|key| is_linearizable(world, key))
                {
                    violated.push(Property::LinearizableReads);
                }
            } else if let Outcome::Acknowledged { index, response } = outcome
                && request.operation != ClientOperation::Session
                && !matches!(
                    response,
                    Response::NoSession
                        | Response::Found { .. }
                        | Response::Deleted(false)
                        | Response::Compared(false)
                )
            {
                let entry = histories.machines[&request.server][index.0 as usize - 1].clone();
                self.writes.push((*index, entry.expect("it was just applied")));
            }
        }

        if self.has_lost_write(world, histories) {
            violated.push(Property::WriteDurability);
        }

        for (id, index, entry) in applied {
            let Some(request) = identity(entry) else { continue };
            let history = &histories.machines[id][..index.0 as usize];
            let (_, executed) =
                replay(histories.bases[id].as_ref(), history, world.settings().raft.off);
            for (_, at, was_executed) in self.executions.iter().filter(|it| it.0 == request) {
                let is_wrong =
                    if at == index { *was_executed != executed } else { *was_executed && executed };
                if is_wrong {
                    violated.push(Property::ExactlyOnce);
                }
            }
            self.executions.push((request, *index, executed));
        }
        violated
    }

    fn has_lost_write(&self, world: &World, histories: &Histories) -> bool {
        let mut kept = Vec::new();
        for server in world.servers() {
            for state in [raft::simulation::persistent(server.node()), server.disk().durable()] {
                kept.extend(kept_entries(histories, server.node().id(), state));
            }
        }

        self.writes.iter().any(|(index, write)| {
            let is_there =
                kept.iter().any(|(at, entry)| at == index && is_same(world, entry, write));
            !is_there
                && (identity(write).is_none()
                    || kept.iter().all(|(_, entry)| identity(entry) != identity(write)))
        })
    }
}

fn identity(entry: &Entry) -> Option<Identity> {
    let EntryContent::InSession(serial, command) = request_in(entry)? else { return None };
    Some((serial.session, serial.number, command))
}

fn is_read(request: &ClientRequest) -> bool {
    matches!(
        request.operation,
        ClientOperation::Command(Command::Get { .. })
            | ClientOperation::Read(_, ReadMethod::ReadIndex | ReadMethod::Lease)
    )
}

/// An operation on one key, whose absent value is the empty text.
enum Effect {
    Set(String),
    Append(String),
    Saw(String),
}

struct Operation {
    effect: Effect,
    start: u64,
    /// The record of its reply. Without one, it may take effect at any time, or never.
    end: Option<u64>,
}

fn operation(request: &ClientRequest, key: &str) -> Option<Operation> {
    let response = match &request.status {
        RequestStatus::Completed {
            outcome: Outcome::Acknowledged { response, .. } | Outcome::Read { response, .. },
            ..
        } => Some(response),
        RequestStatus::Pending | RequestStatus::Completed { outcome: Outcome::Unknown, .. } => None,
        RequestStatus::Watching(_) | RequestStatus::Completed { .. } => return None,
    };
    let command = match &request.operation {
        ClientOperation::Command(command) => command.clone(),
        ClientOperation::Read(key, _) if is_read(request) => Command::Get { key: key.clone() },
        ClientOperation::Read(..)
        | ClientOperation::Watch(_)
        | ClientOperation::Session
        | ClientOperation::Change(_) => return None,
    };

    let effect = match (command, response) {
        (_, Some(Response::NoSession | Response::Compared(false))) => return None,
        (Command::Put { key: own, value } | Command::CompareAndSet { key: own, value, .. }, _)
            if own == key =>
        {
            Effect::Set(value)
        }
        (Command::Append { key: own, value }, _) if own == key => Effect::Append(value),
        (Command::Delete { key: own }, _) if own == key || own == "*" => Effect::Set(String::new()),
        (Command::Get { key: own }, Some(Response::Value(value))) if own == key => {
            Effect::Saw(value.as_deref().unwrap_or_default().into())
        }
        (Command::Get { .. }, Some(Response::Found { pairs, .. })) => {
            Effect::Saw(pairs.iter().find(|it| *it.0 == *key).map_or("", |it| &it.1).into())
        }
        _ => return None,
    };
    Some(Operation { effect, start: request.records.0, end: response.map(|_| request.records.1) })
}

/// Tries every order of the operations on a key.
fn is_linearizable(world: &World, key: &str) -> bool {
    let requests: Vec<_> = world.completed_from(0).chain(world.pending()).collect();
    let mut operations = Vec::new();
    for request in &requests {
        let first = requests.iter().find(|it| Some(it.id) == request.retry_of).unwrap_or(request);
        operations
            .extend(operation(request, key).map(|it| Operation { start: first.records.0, ..it }));
    }

    let mut seen = BTreeSet::new();
    let mut open = vec![(0_u64, String::new())];
    while let Some((done, value)) = open.pop() {
        let left: Vec<_> = operations
            .iter()
            .enumerate()
            .filter(|(position, _)| done & 1 << position == 0)
            .collect();
        let Some(deadline) = left.iter().filter_map(|(_, it)| it.end).min() else { return true };
        for (position, operation) in left.into_iter().filter(|(_, it)| it.start <= deadline) {
            let next = match &operation.effect {
                Effect::Set(new) => new.clone(),
                Effect::Append(suffix) => value.clone() + suffix,
                Effect::Saw(read) if *read == value => value.clone(),
                Effect::Saw(_) => continue,
            };
            if seen.insert((done | 1 << position, next.clone())) {
                open.push((done | 1 << position, next));
            }
        }
    }
    false
}
