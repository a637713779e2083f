//! Stale reads, judged by what the clients saw. Indexes cannot show them once histories have diverged.
//!
//! A read is stale if every write that could have given its value had ended before a later operation began, which
//! changed the value or saw another one, and which ended before the read began.
//!
//! Invariant: only a history that is not linearizable has such a read (`tests/suite/oracle/clients.rs`).

use crate::client::request::{
    ClientOperation, ClientRequest, Outcome, ReadMethod, RequestStatus, Requests,
};
use crate::machine::command::{Command, Keys};
use crate::machine::response::Response;
use alloc::vec::Vec;
use raft::Index;

/// The index of an acknowledged write that this request has missed, or 0 if it only contradicts an earlier read. None
/// unless it is a stale read.
#[inline(never)]
pub(crate) fn stale_read_witness(requests: &Requests, read: &ClientRequest) -> Option<Index> {
    let (_, response) = successful_reply(read)?;
    let history = History { requests, read_start: first_attempt_record(requests, read) };
    if let Some(Command::Query { first, last }) = command(read) {
        return history.missed_push(*first, *last, response);
    }

    let mut keys = Vec::new();
    match keys_read(read)? {
        Keys::One(key) => keys.push(key),
        prefix @ Keys::Prefix(_) => {
            for key in history.before_read().filter_map(|request| key_written(command(request)?)) {
                if prefix.contains(key) && !keys.contains(&key) {
                    keys.push(key);
                }
            }
        }
    }

    keys.into_iter().find_map(|key| history.missed_change(key, value_read(read, key)?))
}

/// The requests around a read. Times are the numbers of records.
struct History<'a> {
    requests: &'a Requests,
    read_start: u64,
}

impl<'a> History<'a> {
    /// The requests that have ended, the latest first.
    fn completed(&self) -> impl Iterator<Item = &'a ClientRequest> {
        let completed = self.requests.completed();
        (0..completed.len()).rev().filter_map(|position| completed.get(position))
    }

    /// The requests that ended before the read began, the latest first.
    fn before_read(&self) -> impl Iterator<Item = &'a ClientRequest> {
        self.completed().filter(|request| completion_record(request) < self.read_start)
    }

    /// The result of [`stale_read_witness`] for one key, for which the read returned `value`.
    fn missed_change(&self, key: &str, value: Option<&str>) -> Option<Index> {
        // The source is the latest acknowledged write that can have given this value.
        let source = self.completed().find(|request| {
            successful_reply(request).is_some() && self.may_have_written(request, key, value)
        });
        let source_end = source.map_or(0, completion_record);

        // The read has missed any contradicting request that lies wholly between the source and the read.
        let mut missed = None;
        for request in
            self.before_read().take_while(|request| completion_record(request) > source_end)
        {
            if let Some(index) = contradicting_index(request, key, value)
                && first_attempt_record(self.requests, request) > source_end
            {
                missed = missed.max(Some(index));
            }
        }
        let missed = missed?;

        // A write without a reply may take effect at any time.
        let mut unanswered =
            self.completed().filter(|request| is_unknown(request)).chain(self.requests.pending());
        if unanswered.any(|request| self.may_have_written(request, key, value)) {
            None
        } else {
            Some(missed)
        }
    }

    /// True if this request may have set a key to this value, apart from later appends.
    fn may_have_written(&self, request: &ClientRequest, key: &str, value: Option<&str>) -> bool {
        let written = match command(request) {
            Some(
                Command::Put { key: written_key, value }
                | Command::CompareAndSet { key: written_key, value, .. },
            ) if written_key == key => value.as_str(),
            Some(Command::Delete { key: written_key }) if Keys::of(written_key).contains(key) => "",
            Some(_) | None => return false,
        };

        // No value is empty, so the empty text can stand for an absent key.
        let Some(appended) = value.unwrap_or_default().strip_prefix(written) else { return false };
        if appended.is_empty() {
            return true;
        }

        let mut commands = self.completed().chain(self.requests.pending()).filter_map(command);
        commands.any(|command| {
            let Command::Append { key: written_key, value: suffix } = command else { return false };
            written_key == key && appended.starts_with(suffix.as_str())
        })
    }

    /// The index of an acknowledged `push` whose line is missing from the reply to a query.
    fn missed_push(&self, first: Index, last: Index, response: &Response) -> Option<Index> {
        let Response::Found { pairs, more } = response else { return None };
        for request in self.before_read() {
            let Some(Command::Push { line }) = command(request) else { continue };
            let Some((index, Response::Line(number))) = successful_reply(request) else { continue };
            if *number < first || *number > last {
                continue;
            }

            let position = (number.0 - first.0.max(1)) as usize;
            let is_missing = match pairs.get(position) {
                Some((_, found)) => **found != **line,
                // A reply that was cut short says nothing about later lines.
                None => !more,
            };
            if is_missing {
                return Some(index);
            }
        }
        None
    }
}

/// The index of a successful request after which `key` cannot have `value`, unless it is set again. A read has
/// index 0.
fn contradicting_index(request: &ClientRequest, key: &str, value: Option<&str>) -> Option<Index> {
    let (index, _) = successful_reply(request)?;
    if let Some(seen) = value_read(request, key) {
        let may_have_grown = value.unwrap_or_default().starts_with(seen.unwrap_or_default());
        return if may_have_grown { None } else { Some(Index::ZERO) };
    }

    let is_missed = match command(request)? {
        Command::Put { key: written_key, .. } | Command::CompareAndSet { key: written_key, .. } => {
            written_key == key
        }
        Command::Delete { key: written_key } => Keys::of(written_key).contains(key),
        Command::Append { key: written_key, value: suffix } => {
            written_key == key && !value.unwrap_or_default().contains(suffix.as_str())
        }
        Command::Get { .. } | Command::Push { .. } | Command::Query { .. } => false,
    };
    if is_missed { Some(index) } else { None }
}

/// The record in which the first attempt of a request was sent.
fn first_attempt_record(requests: &Requests, request: &ClientRequest) -> u64 {
    let first = request.retry_of.and_then(|first| requests.find(first));
    first.unwrap_or(request).records.0
}

/// The record in which a request ended.
const fn completion_record(request: &ClientRequest) -> u64 {
    request.records.1
}

const fn command(request: &ClientRequest) -> Option<&Command> {
    if let ClientOperation::Command(command) = &request.operation { Some(command) } else { None }
}

fn key_written(command: &Command) -> Option<&str> {
    match command {
        Command::Put { key, .. }
        | Command::Append { key, .. }
        | Command::CompareAndSet { key, .. } => Some(key),
        Command::Get { .. }
        | Command::Delete { .. }
        | Command::Push { .. }
        | Command::Query { .. } => None,
    }
}

/// The index and the response of a request that has succeeded.
const fn successful_reply(request: &ClientRequest) -> Option<(Index, &Response)> {
    if let RequestStatus::Completed { outcome, .. } = &request.status
        && let Outcome::Acknowledged { index, response }
        | Outcome::Read { as_of: index, response, .. } = outcome
        && !response.is_failure()
    {
        return Some((*index, response));
    }
    None
}

const fn is_unknown(request: &ClientRequest) -> bool {
    matches!(request.status, RequestStatus::Completed { outcome: Outcome::Unknown, .. })
}

/// The keys of a read that promises to be linearizable.
fn keys_read(request: &ClientRequest) -> Option<Keys<'_>> {
    if let ClientOperation::Command(Command::Get { key })
    | ClientOperation::Read(key, ReadMethod::ReadIndex | ReadMethod::Lease) = &request.operation
    {
        return Some(Keys::of(key));
    }
    None
}

/// The value that a linearizable read has shown for a key: `Some(None)` if the key was absent, and `None` if the
/// request says nothing about it.
fn value_read<'a>(request: &'a ClientRequest, key: &str) -> Option<Option<&'a str>> {
    if !keys_read(request)?.contains(key) {
        return None;
    }

    let (_, response) = successful_reply(request)?;
    if let Response::Value(value) = response {
        return Some(value.as_deref());
    }

    let Response::Found { pairs, more } = response else { return None };
    let value = pairs.iter().find(|(other, _)| **other == *key).map(|(_, value)| &**value);
    if value.is_none() && *more { None } else { Some(value) }
}
