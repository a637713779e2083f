//! Linearizability of what clients saw: is there an order of their operations, one at a time, that
//! explains every answer? An operation takes effect between its request and its answer; one without
//! an answer at any time after its request, or never.
//!
//! The checks of `sim` look into the servers. This one looks at requests and answers only.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use litemap::LiteMap;
use sim::{
    ClientOperation, ClientRequest, Command, Keys, Outcome, ReadMethod, RequestStatus, Response,
    Time, World,
};

/// An operation on one key, as its client saw it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// The number of the request.
    pub request: u64,
    /// The moment of the request. Only the order of moments counts, so [`check_all`] gives the numbers of
    /// records, which also order what happens in one microsecond.
    pub begin: Time,
    /// The moment of the answer, if there was one.
    pub end: Option<Time>,
    /// The effect on the key.
    pub effect: Effect,
    /// The answer; none if it is unknown, or says nothing of the value.
    pub answer: Option<Answer>,
    /// The position in the log. It only suggests the first order to try.
    pub index: Option<u64>,
}

/// The effect of an operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// Sets the value.
    Put(String),
    /// Adds to its end.
    Append(String),
    /// Sets the second value if the first one is there.
    CompareAndSet(String, String),
    /// Removes the key.
    Delete,
    /// Changes nothing.
    Read,
}

/// The answer of a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The value, if the key has one. An append returns the value after it.
    Value(Option<String>),
    /// True if the key was there, or had the expected value.
    Previous(bool),
}

/// The judgement of a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// An order explains every answer.
    Linearizable,
    /// No order explains the answers up to the one of this request.
    Impossible(u64),
    /// The search reached its limit of steps.
    Undecided,
}

/// The value of a key.
type Value = Option<String>;

impl Operation {
    /// The value after this operation; none if its answer contradicts the value before it.
    fn apply(&self, value: &Value) -> Option<Value> {
        let (next, succeeded) = match &self.effect {
            Effect::Put(new) => (Some(new.clone()), true),
            Effect::Append(more) => {
                (Some([value.as_deref().unwrap_or_default(), more].concat()), true)
            }
            Effect::CompareAndSet(expected, new) => {
                let succeeded = value.as_ref() == Some(expected);
                (if succeeded { Some(new.clone()) } else { value.clone() }, succeeded)
            }
            Effect::Delete => (None, value.is_some()),
            Effect::Read => (value.clone(), true),
        };

        let fits = match &self.answer {
            None => true,
            Some(Answer::Value(seen)) if matches!(self.effect, Effect::Append(_)) => *seen == next,
            Some(Answer::Value(seen)) => seen == value,
            Some(Answer::Previous(seen)) => *seen == succeeded,
        };
        if fits { Some(next) } else { None }
    }
}

/// Checks the operations on one key, with at most `steps` steps of search.
#[must_use]
pub fn check_key(operations: &[Operation], steps: usize) -> Verdict {
    if log_explains(operations) {
        return Verdict::Linearizable;
    }
    match search(operations, steps) {
        None => Verdict::Undecided,
        Some(true) => Verdict::Linearizable,
        Some(false) => first_impossible(operations, steps),
    }
}

/// True if the order of the log explains all answers, which is the usual case.
fn log_explains(operations: &[Operation]) -> bool {
    let mut placed: Vec<&Operation> =
        operations.iter().filter(|operation| operation.index.is_some()).collect();
    if operations.iter().any(|operation| operation.index.is_none() && operation.end.is_some()) {
        return false;
    }

    placed.sort_by_key(|operation| (operation.index, operation.begin));
    let mut order = Order::default();

    // A read returns the value at the time when it is served, which can be that of a later place than its own.
    let mut waiting_reads = Vec::new();
    for operation in placed {
        if operation.effect == Effect::Read {
            if !order.push(operation) {
                waiting_reads.push(operation);
            }
        } else if order.push(operation) {
            waiting_reads.retain(|read| !order.push(read));
        } else {
            return false;
        }
    }
    waiting_reads.is_empty()
}

/// An order of operations that explains their answers.
#[derive(Default)]
struct Order {
    value: Value,
    latest_begin: Time,
}

impl Order {
    /// Appends an operation. False if it cannot come next, which changes nothing.
    fn push(&mut self, operation: &Operation) -> bool {
        // An operation cannot come after one that began when it had already ended.
        if operation.end.is_some_and(|end| end < self.latest_begin) {
            return false;
        }
        let Some(value) = operation.apply(&self.value) else { return false };

        self.value = value;
        self.latest_begin = self.latest_begin.max(operation.begin);
        true
    }
}

/// Searches depth first for an order that explains all answers (Wing and Gong 1993), and skips visited
/// states (Lowe 2017). Returns whether there is one, or none after `max_steps` states.
fn search(operations: &[Operation], max_steps: usize) -> Option<bool> {
    // A state has the indexes of the operations that are not ordered yet, and the value so far.
    let mut visited: BTreeSet<(Vec<usize>, Value)> = BTreeSet::new();
    let mut stack: Vec<(Vec<usize>, Value)> = alloc::vec![((0..operations.len()).collect(), None)];

    for _ in 0..max_steps {
        let Some((remaining, value)) = stack.pop() else { return Some(false) };
        let answers = remaining.iter().filter_map(|index| operations[*index].end);
        let Some(earliest_answer) = answers.min() else {
            // Only unanswered operations remain, and those need never take effect.
            return Some(true);
        };

        for (at, index) in remaining.iter().enumerate() {
            // An operation cannot precede one that was answered before it began.
            let operation = &operations[*index];
            if operation.begin > earliest_answer {
                continue;
            }
            let Some(next_value) = operation.apply(&value) else { continue };

            let mut others = remaining.clone();
            others.remove(at);
            let state = (others, next_value);
            let is_new = visited.insert(state.clone());
            if is_new {
                stack.push(state);
            }
        }
    }
    None
}

/// The first answer that no order explains, together with all that came before it.
fn first_impossible(operations: &[Operation], steps: usize) -> Verdict {
    let mut ends: Vec<(Time, u64)> = operations
        .iter()
        .filter_map(|operation| Some((operation.end?, operation.request)))
        .collect();
    ends.sort_unstable();

    for (end, request) in ends {
        if search(&known_at(operations, end), steps) == Some(false) {
            return Verdict::Impossible(request);
        }
    }
    Verdict::Undecided
}

/// The operations that had begun at this moment, with the answers until then.
fn known_at(operations: &[Operation], now: Time) -> Vec<Operation> {
    let begun = operations.iter().filter(|operation| operation.begin <= now).cloned();
    let known = begun.map(|operation| match operation.end {
        Some(end) if end > now => Operation { end: None, answer: None, ..operation },
        Some(_) | None => operation,
    });
    known.collect()
}

/// Judges what all clients of this cluster saw: the first key that is not linearizable decides.
#[must_use]
pub fn check_all(world: &World, steps: usize) -> Verdict {
    let Ok(keys) = by_key(world) else { return Verdict::Undecided };
    let mut verdict = Verdict::Linearizable;
    for operations in keys {
        match check_key(&operations, steps) {
            Verdict::Linearizable => {}
            Verdict::Undecided => verdict = Verdict::Undecided,
            impossible @ Verdict::Impossible(_) => return impossible,
        }
    }
    verdict
}

/// The requests that contradict each other: if one of them had not been answered, an order would
/// explain all others. Empty if the clients of this cluster saw nothing impossible.
#[must_use]
pub fn contradiction(world: &World, steps: usize) -> Vec<u64> {
    let keys = by_key(world).unwrap_or_default();
    let mut impossible = keys.iter().filter_map(|operations| match check_key(operations, steps) {
        Verdict::Impossible(request) => Some((operations, request)),
        Verdict::Linearizable | Verdict::Undecided => None,
    });
    let Some((operations, request)) = impossible.next() else { return Vec::new() };

    let end = operations
        .iter()
        .find(|operation| operation.request == request)
        .and_then(|operation| operation.end);
    let mut kept = end.map_or_else(Vec::new, |end| known_at(operations, end));
    let mut reported = Vec::new();

    // Relax each operation in turn: a read then says nothing, and a write may take effect at any time, or
    // never. If the history is still impossible, that operation is not part of the contradiction.
    for position in (0..kept.len()).rev() {
        let mut relaxed = kept.clone();
        let operation = relaxed.remove(position);
        if operation.effect != Effect::Read {
            relaxed.insert(
                position,
                Operation { begin: Time::ZERO, end: None, answer: None, ..operation },
            );
        }

        if search(&relaxed, steps) == Some(false) {
            kept = relaxed;
        } else {
            reported.push(kept[position].request);
        }
    }

    reported.retain(|request| *request != NO_REQUEST);
    reported.reverse();
    reported
}

/// The operations of each key.
fn by_key(world: &World) -> Result<Vec<Vec<Operation>>, MultipleKeys> {
    let mut keys: LiteMap<String, Vec<Operation>> = LiteMap::new();
    for status in world.completed_from(0).chain(world.pending()) {
        if let Some((key, operation)) = operation(world, status)? {
            keys.entry(key).or_default().push(operation);
        }
    }

    let history = |(key, operations): (&String, &Vec<Operation>)| {
        [initial_writes(world, key), merged(operations)].concat()
    };
    Ok(keys.iter().map(history).collect())
}

/// The place of the write at this index. Indexes are doubled, so that a read fits between two entries.
const fn place_of_write(index: raft::Index) -> u64 {
    2 * index.0
}

/// The request number of the writes in the initial logs, which no client sent.
const NO_REQUEST: u64 = 0;

/// The puts to `key` in the initial logs that are committed by now. The last one that was committed at the
/// start gives the initial value; the later ones are writes without an answer.
fn initial_writes(world: &World, key: &str) -> Vec<Operation> {
    let settings = world.settings();
    let servers = settings.start.rows(settings.servers);
    let initial_commit_index =
        servers.iter().map(|server| u64::from(server.commit_index)).max().unwrap_or(0);
    let mut commands = settings.initial_commands();
    commands.sort_by_key(|(position, _)| position.index);

    let mut writes = Vec::new();
    for (position, command) in commands {
        let Command::Put { key: put_key, value } = command else { continue };
        if put_key != key || !world.is_committed(position) {
            continue;
        }

        let was_committed_at_start = position.index.0 <= initial_commit_index;
        if was_committed_at_start {
            // This put overwrote the earlier ones before any request.
            writes.clear();
        }
        writes.push(Operation {
            request: NO_REQUEST,
            begin: Time::ZERO,
            end: if was_committed_at_start { Some(Time::ZERO) } else { None },
            effect: Effect::Put(value),
            answer: None,
            index: Some(place_of_write(position.index)),
        });
    }
    writes
}

/// A request covers several keys at once, so the keys cannot be checked one by one.
struct MultipleKeys;

/// The request as an operation on its key; none if it has no effect and promises nothing.
fn operation(
    world: &World,
    status: &ClientRequest,
) -> Result<Option<(String, Operation)>, MultipleKeys> {
    let (key, effect) = match &status.operation {
        ClientOperation::Command(command) => match command {
            Command::Put { key, value } => (key, Effect::Put(value.clone())),
            Command::Append { key, value } => (key, Effect::Append(value.clone())),
            Command::CompareAndSet { key, expected, value } => {
                (key, Effect::CompareAndSet(expected.clone(), value.clone()))
            }
            Command::Delete { key } => (key, Effect::Delete),
            Command::Get { key } => (key, Effect::Read),
            Command::Push { .. } | Command::Query { .. } => return Ok(None),
        },
        // A read of a server's own state promises nothing.
        ClientOperation::Read(_, ReadMethod::Local) => return Ok(None),
        ClientOperation::Read(key, ReadMethod::ReadIndex | ReadMethod::Lease) => {
            (key, Effect::Read)
        }
        ClientOperation::Watch(_) | ClientOperation::Session | ClientOperation::Change(_) => {
            return Ok(None);
        }
    };
    if matches!(Keys::of(key), Keys::Prefix(_)) {
        return Err(MultipleKeys);
    }

    // Record numbers serve as times, because only their order counts. An unanswered request gets its place below.
    let (asked, ended) = status.records;
    let (end, response, place) = match &status.status {
        RequestStatus::Completed { outcome, .. } => match outcome {
            Outcome::Acknowledged { index, response } => {
                (Some(Time(ended)), Some(response), place_of_write(*index))
            }
            Outcome::Read { as_of, response, .. } => {
                (Some(Time(ended)), Some(response), place_of_write(*as_of) + 1)
            }
            Outcome::Failed { .. } | Outcome::Refused => return Ok(None),
            Outcome::Unknown | Outcome::Closed(_) => (None, None, 0),
        },
        RequestStatus::Pending | RequestStatus::Watching(_) => (None, None, 0),
    };
    if effect == Effect::Read && end.is_none() {
        return Ok(None);
    }

    let answer = match response {
        Some(Response::Value(value)) => {
            Some(Answer::Value(value.as_deref().map(ToString::to_string)))
        }
        Some(Response::Deleted(was) | Response::Compared(was)) => Some(Answer::Previous(*was)),
        // Nothing was executed.
        Some(Response::NoSession | Response::TooLong) => return Ok(None),
        Some(Response::Done | Response::Found { .. } | Response::Line(_)) | None => None,
    };

    // An unanswered write may have been committed all the same.
    let place = match end {
        Some(_) => Some(place),
        None => world.committed(status).map(place_of_write),
    };

    // A retry in a session takes the number of its first attempt, so that `merged` joins them.
    let first_attempt = if status.serial.is_some() { status.retry_of } else { None };
    let request = first_attempt.unwrap_or(status.id).0;
    let operation = Operation { request, begin: Time(asked), end, effect, answer, index: place };
    Ok(Some((key.clone(), operation)))
}

/// With sessions, a request that repeats another one is the same operation: from the first request
/// to the first answer.
fn merged(operations: &[Operation]) -> Vec<Operation> {
    let mut merged: Vec<Operation> = Vec::new();
    let mut positions_by_request: BTreeMap<u64, usize> = BTreeMap::new();
    for operation in operations {
        let position = *positions_by_request.entry(operation.request).or_insert(merged.len());
        let Some(existing) = merged.get_mut(position) else {
            merged.push(operation.clone());
            continue;
        };

        existing.begin = existing.begin.min(operation.begin);
        let is_earlier =
            operation.end.is_some_and(|end| existing.end.is_none_or(|known| end < known));
        if is_earlier {
            existing.end = operation.end;
            existing.answer = operation.answer.clone();
        }
        existing.index = [existing.index, operation.index].into_iter().flatten().min();
    }
    merged
}
