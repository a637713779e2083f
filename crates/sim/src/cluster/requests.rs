//! The clients: they send requests, register a session before the first command that needs one, and retry after a
//! timeout (thesis §6.3).
//!
//! Invariant: a request completes at most once, in `Cluster::complete_request`.

use crate::client::request::{
    ClientId, ClientOperation, ClientRequest, Outcome, ReadMethod, RequestStatus, Target,
};
use crate::client::sessions::{ClientTimeout, NextStep};
use crate::cluster::consequences::Consequences;
use crate::cluster::queue::Alarm;
use crate::cluster::results::StepResults;
use crate::cluster::state::Cluster;
use crate::machine::command::Command as StoreCommand;
use crate::machine::response::Response;
use crate::machine::state::EntryContent;
use crate::time::Duration;
use alloc::sync::Arc;
use alloc::vec::Vec;
use raft::{
    Change, Command, Index, Input, LogPosition, NodeId, Payload, ReadMode, Request, RequestId,
};

/// The meaning of a request's outcome for its client.
#[derive(Clone, Copy)]
enum End {
    /// The client has its response; for an entry of the log, at this index.
    Done(Index),
    /// The session is no longer known.
    Expired(Index),
    /// The client has no response, and may retry at the leader that the server named, if any.
    Failed(Option<NodeId>),
}

impl End {
    const fn of(outcome: &Outcome) -> Self {
        match outcome {
            Outcome::Acknowledged { index, response: Response::NoSession } => Self::Expired(*index),
            Outcome::Acknowledged { index, .. } | Outcome::Read { as_of: index, .. } => {
                Self::Done(*index)
            }
            Outcome::Failed { leader } => Self::Failed(*leader),
            Outcome::Refused | Outcome::Unknown | Outcome::Closed(_) => Self::Failed(None),
        }
    }
}

impl Cluster {
    /// Records a new request to a server.
    pub(crate) fn record_request(
        &mut self,
        client: ClientId,
        target: Target,
        server: NodeId,
        operation: ClientOperation,
        consequences: &mut Consequences,
    ) -> RequestId {
        let now = self.now;
        let record = self.record_number;
        let last_acknowledged = self.durability.acknowledged();

        let id = self.requests.add(|id| ClientRequest {
            id,
            client,
            target,
            server,
            operation,
            status: RequestStatus::Pending,
            sent_at: now,
            records: (record, 0),
            acknowledged_index: last_acknowledged,
            retry_of: None,
            serial: None,
            entry: None,
        });
        consequences.request.get_or_insert(id);
        id
    }

    /// Sends a client's request, with its client timeout.
    pub(crate) fn submit(
        &mut self,
        client: ClientId,
        target: Target,
        server: NodeId,
        operation: ClientOperation,
        consequences: &mut Consequences,
    ) {
        let id = self.record_request(client, target, server, operation, consequences);
        self.start_client_timeout(id, 0);
        self.deliver_request(id, &mut StepResults::default(), consequences);
    }

    /// Passes an operator's membership change to the leader.
    pub(crate) fn request_change(
        &mut self,
        leader: NodeId,
        change: Change,
        consequences: &mut Consequences,
    ) {
        let operation = ClientOperation::Change(change.clone());
        let id =
            self.record_request(ClientId::FIRST, Target::Leader, leader, operation, consequences);
        self.step_server(leader, Input::Change(id, change), consequences);
    }

    /// Sends a retry of a request, with the same serial number. `retries` counts the retries after a timeout.
    pub(crate) fn resubmit(
        &mut self,
        previous: RequestId,
        target: Target,
        server: NodeId,
        retries: u32,
        consequences: &mut Consequences,
    ) {
        let Some(attempt) = self.requests.find(previous) else { return };
        let client = attempt.client;
        let operation = attempt.operation.clone();
        let serial = attempt.serial;
        let first_attempt = attempt.retry_of.unwrap_or(previous);

        let serial = serial.map(|serial| self.sessions.retry_serial(client, serial));
        let id = self.record_request(client, target, server, operation, consequences);
        if let Some(request) = self.requests.get_pending_mut(id) {
            request.retry_of = Some(first_attempt);
            request.serial = serial;
        }

        self.requests.record_retry(first_attempt, id);
        self.start_client_timeout(id, retries);
        self.deliver_request(id, &mut StepResults::default(), consequences);
    }

    fn start_client_timeout(&mut self, id: RequestId, retries: u32) {
        let timeout = self.settings.clients.timeout;
        if timeout > Duration::ZERO {
            self.sessions.set_timeout(self.now + timeout, id, ClientTimeout { retries });
            self.schedule_client_timeout();
        }
    }

    fn schedule_client_timeout(&mut self) {
        self.queue.set_client_timeout(self.sessions.next_timeout().map(|(at, _)| at));
    }

    /// Passes a client's request to its server, in a session if clients have them.
    pub(crate) fn deliver_request(
        &mut self,
        id: RequestId,
        results: &mut StepResults,
        consequences: &mut Consequences,
    ) {
        let Some(request) = self.requests.get_pending(id) else { return };
        let ClientRequest { server, serial, .. } = *request;

        if let ClientOperation::Command(command) = &request.operation
            && self.settings.clients.sessions == 0
            && serial.is_none()
        {
            let command = command.encode();
            return self.propose(server, id, command, results, consequences);
        }

        match request.operation.clone() {
            ClientOperation::Read(_, ReadMethod::Local) => {
                self.read_locally(server, id, consequences)
            }
            ClientOperation::Read(_, ReadMethod::ReadIndex) => {
                self.step_server_with(
                    server,
                    Input::Read(id, ReadMode::Index),
                    results,
                    consequences,
                );
            }
            ClientOperation::Read(_, ReadMethod::Lease) => {
                self.step_server_with(
                    server,
                    Input::Read(id, ReadMode::Lease),
                    results,
                    consequences,
                );
            }
            ClientOperation::Session => {
                let max_sessions = self.settings.clients.sessions;
                self.propose(
                    server,
                    id,
                    EntryContent::Session(max_sessions).encode(),
                    results,
                    consequences,
                );
            }
            ClientOperation::Command(command) => {
                self.propose_in_session(id, command, results, consequences);
            }
            ClientOperation::Watch(_) => self.begin_watch(server, id, consequences),
            // A membership change is an operator's action, which passes it to the leader itself.
            ClientOperation::Change(_) => {}
        }
    }

    /// Proposes a request's command in its client's session. Without a session, the client registers one, and the
    /// request waits for it.
    fn propose_in_session(
        &mut self,
        id: RequestId,
        command: StoreCommand,
        results: &mut StepResults,
        consequences: &mut Consequences,
    ) {
        let Some(request) = self.requests.get_pending(id) else { return };
        let ClientRequest { client, server, target, serial, .. } = *request;

        // A retry has its serial number already.
        let step = match serial {
            Some(serial) => NextStep::Send(serial),
            None => self.sessions.begin_request(client, id),
        };

        match step {
            NextStep::Send(serial) => {
                if let Some(request) = self.requests.get_pending_mut(id) {
                    request.serial = Some(serial);
                }
                let command = EntryContent::InSession(serial, command).encode();
                self.propose(server, id, command, results, consequences);
            }
            NextStep::Register => {
                let operation = ClientOperation::Session;
                let registration =
                    self.record_request(client, target, server, operation, consequences);
                self.sessions.start_registration(client, registration);
                consequences.session = Some(registration);
                self.deliver_request(registration, results, consequences);
            }
            NextStep::Wait => {}
        }
    }

    /// Proposes a command, at once or in a batch. A record describes the step of one server, so the
    /// command is also batched if another server has already stepped in this record.
    fn propose(
        &mut self,
        id: NodeId,
        request: RequestId,
        command: Command,
        results: &mut StepResults,
        consequences: &mut Consequences,
    ) {
        let wait = self.settings.batch_wait;
        if wait == Duration::ZERO && consequences.server.is_none_or(|server| server == id) {
            let proposal = Request { id: request, command: Arc::clone(&command) };
            self.step_server_with(id, Input::Client(proposal), results, consequences);
            return self.record_log_position(id, request, &command, 1);
        }

        let Some(running) = self.running_mut(id) else { return };
        running.batch.push(Request { id: request, command });
        consequences.server.get_or_insert(id);
        if running.batch.len() == 1 {
            self.queue.set(id, Alarm::Batch, self.now + wait);
        }
    }

    /// Proposes a server's batch.
    pub(crate) fn propose_batch(&mut self, id: NodeId, consequences: &mut Consequences) {
        self.queue.stop(id, Alarm::Batch);
        let slot = self.slot(id);
        let running = self.servers[slot].status.expect_up();
        let batch = core::mem::take(&mut running.batch);
        self.step_server(id, Input::ClientBatch(batch.clone()), consequences);

        let batch_len = batch.len();
        for request in &batch {
            self.record_log_position(id, request.id, &request.command, batch_len);
        }
    }

    /// Records the log position of a request that `server` has just appended, in a batch of `batch_len`. A
    /// refused request has no position.
    fn record_log_position(
        &mut self,
        server: NodeId,
        id: RequestId,
        command: &Command,
        batch_len: usize,
    ) {
        let log = self.servers[self.slot(server)].node.log();

        // A configuration entry may follow the batch.
        let searched_entries = batch_len as u64 + 1;
        let first = log.last_index().next().0.saturating_sub(searched_entries);
        let found = log.iter_from(Index(first.max(1))).find(|(_, entry)| {
            // Two requests can have equal bytes, so the allocation identifies this one.
            let Payload::Command(logged) = &entry.payload else { return false };
            Arc::ptr_eq(logged, command)
        });
        let position = found.map(|(index, entry)| LogPosition { term: entry.term, index });

        if let Some(request) = self.requests.get_pending_mut(id) {
            request.entry = position;
        }
    }

    /// Answers a read from the server's own state.
    fn read_locally(&mut self, id: NodeId, request: RequestId, consequences: &mut Consequences) {
        let slot = self.slot(id);
        let server = &self.servers[slot];
        let outcome = self.look_up(slot, request, server.node.last_applied());
        consequences.server = Some(id);
        self.complete_request(request, outcome, consequences);
    }

    /// Completes a request, unless it is complete already. Returns the requests that waited for a session, if
    /// this one opened it.
    pub(crate) fn complete_request(
        &mut self,
        id: RequestId,
        outcome: Outcome,
        consequences: &mut Consequences,
    ) -> Vec<RequestId> {
        let end = End::of(&outcome);
        let Some(request) =
            self.requests.complete(id, (self.now, self.record_number), outcome.clone())
        else {
            return Vec::new();
        };

        let client = request.client;
        let serial = request.serial;
        let is_registration = request.operation == ClientOperation::Session;
        consequences.completed.push((id, outcome));

        match (end, is_registration) {
            (End::Done(index) | End::Expired(index), true) => {
                return self.sessions.finish_registration(client, id, Some(index));
            }
            (End::Failed(leader), true) => {
                // Without a session none of them was sent.
                for waiting in self.sessions.finish_registration(client, id, None) {
                    self.complete_request(waiting, Outcome::Failed { leader }, consequences);
                }
            }
            (End::Done(_), false) => {
                self.cancel_client_timeout(id);
                if let Some(serial) = serial {
                    self.sessions.on_response(client, serial);
                }
            }
            (End::Expired(_), false) => {
                self.cancel_client_timeout(id);
                if let Some(serial) = serial {
                    self.sessions.expire(client, serial);
                }
            }
            (End::Failed(_), false) => {}
        }
        Vec::new()
    }

    pub(crate) fn cancel_client_timeout(&mut self, id: RequestId) {
        if self.sessions.next_timeout().is_some() {
            self.sessions.cancel_timeout(id);
            self.schedule_client_timeout();
        }
    }

    /// Handles a client timeout: abandons the current attempt, and retries.
    pub(crate) fn on_client_timeout(&mut self, id: RequestId, consequences: &mut Consequences) {
        let Some(ClientTimeout { retries }) = self.sessions.take_timeout(id) else { return };
        self.schedule_client_timeout();

        if let Some(request) = self.requests.get_pending(id) {
            // If the request still waits for a session, the registration is abandoned, which ends the request too.
            let registration = self.sessions.waits_for(request.client, id);
            self.complete_request(registration.unwrap_or(id), Outcome::Unknown, consequences);
        }

        if retries >= self.settings.clients.retries {
            return;
        }
        match self.leader() {
            Some(leader) => self.resubmit(id, Target::Leader, leader, retries + 1, consequences),
            // Without a leader the attempt fails, and the client retries after another timeout.
            None => self.start_client_timeout(id, retries + 1),
        }
    }

    /// Ends the open requests of a server that stops.
    pub(crate) fn abort_requests_at(&mut self, server: NodeId, consequences: &mut Consequences) {
        let open: Vec<(ClientId, RequestId)> = self.requests.pending_at(server).collect();
        for (client, id) in open {
            let status = self.requests.get_pending(id).map(|request| &request.status);
            let outcome = if let Some(RequestStatus::Watching(watched)) = status {
                Outcome::Closed(watched.clone())
            } else if self.sessions.waits_for(client, id).is_some() {
                // A request that waits for a session was never sent.
                Outcome::Failed { leader: None }
            } else {
                Outcome::Unknown
            };
            self.complete_request(id, outcome, consequences);
        }
    }

    /// Retries a request now.
    pub(crate) fn retry(
        &mut self,
        id: RequestId,
        target: Target,
        server: NodeId,
        consequences: &mut Consequences,
    ) {
        self.sessions.cancel_timeout(id);
        self.complete_request(id, Outcome::Unknown, consequences);
        self.resubmit(id, target, server, 0, consequences);
    }
}
