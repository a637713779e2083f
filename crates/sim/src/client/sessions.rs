//! The clients' own knowledge: their sessions, unanswered requests and client timeouts (thesis
//! §6.3).

use crate::client::request::ClientId;
use crate::machine::session::Serial;
use crate::time::Time;
use alloc::vec::Vec;
use litemap::LiteMap;
use raft::{Index, RequestId};

/// All clients that ever asked for something that needs a session, or that do not wait for ever.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ClientSessions {
    clients: LiteMap<ClientId, Client>,
    /// The client timeouts, by time.
    due: LiteMap<(Time, RequestId), ClientTimeout>,
}

/// The client timeout of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ClientTimeout {
    /// The number of retries.
    pub(crate) retries: u32,
}

/// One client.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Client {
    session: ClientSession,
    /// The number of its newest request in that session.
    last: u64,
    /// The numbers of those that it has no response for, ascending.
    open: Vec<u64>,
    /// The requests that wait for its session.
    waiting: Vec<RequestId>,
}

/// A client's session, as far as it knows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum ClientSession {
    /// The client has no session.
    #[default]
    None,
    /// The client has asked for a session.
    Requested(RequestId),
    /// The client has this session.
    Open(Index),
}

/// The next step of a client that wants to send a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NextStep {
    /// The client sends the request under this number.
    Send(Serial),
    /// The client first asks for a session.
    Register,
    /// The client waits for the session that it asked for.
    Wait,
}

impl ClientSessions {
    /// A client wants to send this, for the first time.
    pub(crate) fn begin_request(&mut self, client: ClientId, request: RequestId) -> NextStep {
        let client = self.clients.entry(client).or_default();
        match client.session {
            ClientSession::Open(session) => {
                client.last += 1;
                client.open.push(client.last);
                NextStep::Send(client.serial(session, client.last))
            }
            ClientSession::Requested(_) => {
                client.waiting.push(request);
                NextStep::Wait
            }
            ClientSession::None => {
                client.waiting.push(request);
                NextStep::Register
            }
        }
    }

    /// Repeats a request under its old number. If its session has expired, the state machine will
    /// not know it.
    pub(crate) fn retry_serial(&mut self, client: ClientId, serial: Serial) -> Serial {
        let client = self.clients.entry(client).or_default();
        let is_current = client.session == ClientSession::Open(serial.session);
        if is_current { client.serial(serial.session, serial.number) } else { serial }
    }

    /// True if the client gave up the request with this number, because it has sent so many since.
    pub(crate) fn gave_up(&self, client: ClientId, serial: Serial) -> bool {
        let client = self.clients.get(&client);
        client.is_some_and(|client| {
            client.session == ClientSession::Open(serial.session)
                && serial.number + Serial::MAX_OPEN <= client.last
        })
    }

    /// A client asks for a session by this request.
    pub(crate) fn start_registration(&mut self, client: ClientId, request: RequestId) {
        self.clients.entry(client).or_default().session = ClientSession::Requested(request);
    }

    /// Ends a client's request for a session, and returns the requests that waited for it. Does
    /// nothing if the client waits for another one.
    pub(crate) fn finish_registration(
        &mut self,
        client: ClientId,
        request: RequestId,
        session: Option<Index>,
    ) -> Vec<RequestId> {
        let client = self.clients.entry(client).or_default();
        if client.session != ClientSession::Requested(request) {
            return Vec::new();
        }
        client.session = session.map_or(ClientSession::None, ClientSession::Open);
        core::mem::take(&mut client.waiting)
    }

    /// The request for a session that this one waits for, if it does.
    pub(crate) fn waits_for(&self, client: ClientId, request: RequestId) -> Option<RequestId> {
        let client = self.clients.get(&client)?;
        match client.session {
            ClientSession::Requested(session) if client.waiting.contains(&request) => Some(session),
            ClientSession::Requested(_) | ClientSession::None | ClientSession::Open(_) => None,
        }
    }

    /// A client has the response to this.
    pub(crate) fn on_response(&mut self, client: ClientId, serial: Serial) {
        if let Some(client) = self.of_session(client, serial) {
            client.open.retain(|number| *number != serial.number);
        }
    }

    /// Drops a client's session, which is no longer known. The client needs a new one.
    pub(crate) fn expire(&mut self, client: ClientId, serial: Serial) {
        if let Some(client) = self.of_session(client, serial) {
            *client = Client::default();
        }
    }

    fn of_session(&mut self, client: ClientId, serial: Serial) -> Option<&mut Client> {
        let client = self.clients.get_mut(&client)?;
        (client.session == ClientSession::Open(serial.session)).then_some(client)
    }

    /// A client waits for the end of this request no longer than until `at`.
    pub(crate) fn set_timeout(&mut self, at: Time, request: RequestId, due: ClientTimeout) {
        self.due.insert((at, request), due);
    }

    /// Removes the client timeout of a request.
    pub(crate) fn cancel_timeout(&mut self, request: RequestId) {
        self.due.retain(|(_, other), _| *other != request);
    }

    /// The next client timeout.
    pub(crate) fn next_timeout(&self) -> Option<(Time, RequestId)> {
        self.due.iter().next().map(|(key, _)| *key)
    }

    /// Removes and returns the timeout of `request`, if it is the next one.
    pub(crate) fn take_timeout(&mut self, request: RequestId) -> Option<ClientTimeout> {
        let (at, first) = self.next_timeout().filter(|(_, first)| *first == request)?;
        self.due.remove(&(at, first))
    }
}

impl Client {
    fn serial(&mut self, session: Index, number: u64) -> Serial {
        let last = self.last;
        self.open.retain(|number| last < number + Serial::MAX_OPEN);
        let lowest_open = self.open.first().copied().unwrap_or(last).min(number);
        Serial { session, number, lowest_open }
    }
}
