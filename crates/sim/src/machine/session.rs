//! Client sessions, by which a repeated request takes effect once (thesis §6.3).
//!
//! Invariant: what is in the table follows from the log alone, or the servers' states would differ:
//! a session is named by the index of the entry that opened it, and used when an entry of it is applied.

use crate::bytes::{read_varint, write_varint};
use alloc::sync::Arc;
use alloc::vec::Vec;
use litemap::LiteMap;
use raft::Index;

/// Names a request of a client, however often it is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Serial {
    /// The client's session.
    pub session: Index,
    /// Counted by the client, from 1.
    pub number: u64,
    /// The lowest number without a response at the client. Responses to lower ones are discarded.
    pub lowest_open: u64,
}

impl Serial {
    /// The maximum number of requests from the lowest unanswered one to the newest, and so of
    /// responses kept for a client. A client that sends more gives up its oldest request.
    pub const MAX_OPEN: u64 = 16;

    pub(crate) fn encode_to(&self, bytes: &mut Vec<u8>) {
        let Self { session, number, lowest_open } = *self;
        for it in [session.0, number, lowest_open] {
            write_varint(bytes, it);
        }
    }

    pub(crate) fn decode_from(bytes: &mut &[u8]) -> Option<Self> {
        let session = Index(read_varint(bytes)?);
        Some(Self { session, number: read_varint(bytes)?, lowest_open: read_varint(bytes)? })
    }
}

/// The state machine's knowledge of a request before it applies it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum RequestProgress<R> {
    /// The request was never executed.
    New,
    /// The request was executed at this index, with this response.
    Executed(Index, R),
    /// The session does not exist, or its response was discarded.
    Unknown,
}

/// A client's session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Session<R> {
    /// The last entry that was the client's.
    used_at: Index,
    /// See [`Serial::lowest_open`].
    lowest_open: u64,
    /// The responses that the client may not have, by their numbers, with where they were given.
    responses: LiteMap<u64, (Index, R)>,
}

impl<R> Session<R> {
    /// The numbers of the requests with a kept response.
    pub fn numbers(&self) -> impl Iterator<Item = u64> {
        self.responses.iter().map(|(number, _)| *number)
    }
}

/// The clients that a state machine knows, by their sessions. A copy shares the contents until one is
/// changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sessions<R>(Arc<LiteMap<Index, Session<R>>>);

impl<R> Default for Sessions<R> {
    fn default() -> Self {
        Self(Arc::default())
    }
}

impl<R: Clone> Sessions<R> {
    /// The entry at this index opens a session. Of more than `max` the one used longest ago
    /// goes, and is named.
    pub(crate) fn open(&mut self, at: Index, max: u32) -> Vec<Index> {
        let sessions = Arc::make_mut(&mut self.0);
        let new = Session { used_at: at, lowest_open: 1, responses: LiteMap::new() };
        sessions.insert(at, new);
        let mut expired = Vec::new();
        while (max.max(1) as usize) < sessions.iter().count() {
            let oldest = sessions.iter().min_by_key(|(_, session)| session.used_at);
            let Some(oldest) = oldest.map(|(at, _)| *at) else { break };
            sessions.remove(&oldest);
            expired.push(oldest);
        }
        expired
    }

    /// Looks up a request whose entry is at `at`. Discards the responses that the client no longer
    /// needs.
    pub(crate) fn look_up(&mut self, serial: Serial, at: Index) -> RequestProgress<R> {
        if self.0.get(&serial.session).is_none() {
            return RequestProgress::Unknown;
        }
        let Some(session) = Arc::make_mut(&mut self.0).get_mut(&serial.session) else {
            return RequestProgress::Unknown;
        };
        session.used_at = at;
        session.lowest_open = session.lowest_open.max(serial.lowest_open);
        let lowest = session.lowest_open;
        session.responses.retain(|number, _| lowest <= *number);
        match session.responses.get(&serial.number) {
            Some((done_at, response)) => RequestProgress::Executed(*done_at, response.clone()),
            None if serial.number < lowest => RequestProgress::Unknown,
            None => RequestProgress::New,
        }
    }

    /// Remembers the response that the request in the entry at this index was given.
    pub(crate) fn keep(&mut self, serial: Serial, at: Index, response: R) {
        if let Some(session) = Arc::make_mut(&mut self.0).get_mut(&serial.session) {
            session.responses.insert(serial.number, (at, response));
        }
    }

    /// The sessions, by their names.
    pub fn iter(&self) -> impl Iterator<Item = (Index, &Session<R>)> {
        self.0.iter().map(|(at, session)| (*at, session))
    }

    /// True if there is no session.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Adds all of them; `response` adds a response.
    pub(crate) fn encode_to(&self, bytes: &mut Vec<u8>, response: impl Fn(&R, &mut Vec<u8>)) {
        for (at, session) in self.0.iter() {
            let count = session.responses.iter().count() as u64;
            let numbers = [at.0, session.used_at.0, session.lowest_open, count];
            for it in numbers {
                write_varint(bytes, it);
            }
            for (number, (done_at, reply)) in session.responses.iter() {
                write_varint(bytes, *number);
                write_varint(bytes, done_at.0);
                response(reply, bytes);
            }
        }
    }

    /// Back from these bytes; `response` reads a response off the front.
    pub(crate) fn decode(
        mut bytes: &[u8],
        response: impl Fn(&mut &[u8]) -> Option<R>,
    ) -> Option<Self> {
        let mut sessions = LiteMap::new_vec();
        while !bytes.is_empty() {
            let at = Index(read_varint(&mut bytes)?);
            let used_at = Index(read_varint(&mut bytes)?);
            let lowest_open = read_varint(&mut bytes)?;
            let count = read_varint(&mut bytes)?;
            let mut responses = LiteMap::new_vec();
            for _ in 0..count {
                let serial = read_varint(&mut bytes)?;
                let done_at = Index(read_varint(&mut bytes)?);
                responses.insert(serial, (done_at, response(&mut bytes)?));
            }
            sessions.insert(at, Session { used_at, lowest_open, responses });
        }
        Some(Self(Arc::new(sessions)))
    }
}
