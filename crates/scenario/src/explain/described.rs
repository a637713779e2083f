//! The plain description of a cluster and its records; see the crate [`json_types`].

use super::cause::modifications;
use super::edit::edit_label;
use crate::explain::cause::explain_violation_in;
use crate::explain::rules::explain_in;
use crate::explain::sentences::{explain_violation, headline};
use crate::language::Language;
use alloc::borrow::ToOwned;
use alloc::string::{String, ToString};
use json_types::{
    ClientReply, ClusterState, Conclusion, EntryState, LogChange, LogState, MessageState,
    PropertyViolation, RequestState, RunRecord, SentMessage, ServerState, ServerSummary,
};
use raft::{Fired, Index, Log, NodeId, Payload};
use sim::{
    ClientOperation, ClientRequest, Delivery, EntryContent, Event, Flight, InFlight, MessageId,
    MessageKind, Outcome, Record, RequestStatus, Response, Running, Server, Time, Violation, World,
    WorldInput,
};

/// The number of ended requests that are included, from the newest back.
const MAX_REQUESTS: usize = 100;

/// The state of the cluster at this moment.
#[must_use]
pub fn state(world: &World, language: Language) -> ClusterState {
    let completed = world.completed_from(world.completed().saturating_sub(MAX_REQUESTS));
    let names = |group: &raft::NodeSet| group.iter().map(|id| id.to_string()).collect();
    ClusterState {
        time: ms(world.now()),
        record: world.record().number,
        digest: world.digest().to_string(),
        leader: world.leader().map(|leader| leader.to_string()),
        servers: world.servers().iter().map(server).collect(),
        messages: world.messages().map(message).collect(),
        groups: world.groups().iter().map(names).collect(),
        requests: completed.chain(world.pending()).map(request).collect(),
        violations: world
            .violations()
            .iter()
            .map(|(at, it)| violation_in(world, *at, it, language))
            .collect(),
        modified: modifications(world, language),
        edits: world.edits().iter().map(edit_label).collect(),
    }
}

/// The last record of this world, with the server after its step or after the action on it.
#[must_use]
pub fn last_record(world: &World, language: Language) -> RunRecord {
    let about = world.record().consequences.server.or(world.record().input.server());
    let acted = about.and_then(|id| world.server(id));
    let Record { number, consequences, .. } = world.record();
    let violations =
        consequences.violations.iter().map(|it| violation_in(world, *number, it, language));
    RunRecord {
        after: acted.map(summary),
        violations: violations.collect(),
        ..record(world.record(), language)
    }
}

/// A record. Its server after the step is unknown without the world.
#[must_use]
pub fn record(record: &Record, language: Language) -> RunRecord {
    let consequences = &record.consequences;
    let (action, event) = match &record.input {
        WorldInput::Action(action) => (Some(crate::syntax::verb::action_text(action)), None),
        WorldInput::Event(event) => (None, Some(*event)),
    };
    let changes = consequences.watch_events.iter().map(|(request, _)| (request, "change"));
    let ended_requests =
        consequences.completed.iter().map(|(request, outcome)| (request, outcome_name(outcome)));
    let outcomes = ended_requests.chain(changes);
    RunRecord {
        number: record.number,
        time: ms(record.time),
        action,
        event: event.as_ref().map(kind_name),
        message: event.as_ref().and_then(carried).map(|id| id.to_string()),
        headline: headline(record, language),
        server: consequences.server.map(|server| server.to_string()),
        after: None,
        log: None,
        rules: consequences.rules.iter().map(|fired| conclusion(record, fired, language)).collect(),
        sent: consequences.sent.iter().map(sent_message).collect(),
        replies: outcomes
            .map(|(request, outcome)| ClientReply { request: request.0, outcome })
            .collect(),
        violations: consequences.violations.iter().map(|it| violation(it, language)).collect(),
    }
}

/// A violated property.
#[must_use]
pub(crate) fn violation(violation: &Violation, language: Language) -> PropertyViolation {
    let sentence = explain_violation(violation, language);
    PropertyViolation { property: violation.property.id(), sentence }
}

fn violation_in(
    world: &World,
    record: u64,
    violation: &Violation,
    language: Language,
) -> PropertyViolation {
    let sentence = explain_violation_in(world, record, violation, language);
    PropertyViolation { property: violation.property.id(), sentence }
}

/// The name of a server's role. A server that was removed has none.
#[must_use]
pub(crate) fn role_name(server: &Server) -> &'static str {
    let members = server.node().configuration().0.members();
    let is_out = !members.is_empty() && !members.contains(server.node().id());
    let role = server.role();
    if role == sim::RoleKind::Learner && is_out { "no-member" } else { role.id() }
}

/// The summary of a server.
#[must_use]
pub fn summary(server: &Server) -> ServerSummary {
    let node = server.node();
    ServerSummary {
        id: node.id().to_string(),
        role: role_name(server),
        term: node.current_term().0,
        voted_for: node.voted_for().map(|id| id.to_string()),
        commit_index: node.commit_index().0,
        last_applied: node.last_applied().0,
        last_index: node.log().last_index().0,
    }
}

/// The change of a server's log since it was `before`; none if it did not change.
#[must_use]
pub fn log_change(before: &Log, server: &Server) -> Option<LogChange> {
    let log = server.node().log();
    let differs = |index: &Index| before.term_at(*index) != log.term_at(*index);
    let shared = before.last_index().min(log.last_index());
    // "If two entries … have the same index and term, then the logs are identical in all preceding
    // entries" (§5.3).
    let own = (log.compacted().index.0 + 1..=shared.0).rev().map(Index);
    let first = own.take_while(differs).last().unwrap_or(shared.next());
    let is_same = shared < first && before.last_index() == log.last_index();
    let from = first.max(log.compacted().index.next());
    (!is_same).then(|| LogChange {
        from: from.0,
        entries: log.iter_from(from).map(|(index, it)| entry(server, index, it)).collect(),
    })
}

/// A time in milliseconds.
#[must_use]
#[allow(clippy::float_arithmetic, reason = "JSON and JavaScript count in milliseconds")]
pub fn ms(time: Time) -> f64 {
    time.0 as f64 / 1_000.0
}

fn server(server: &Server) -> ServerState {
    let node = server.node();
    let store = server.running().map(Running::store);
    let text = |(key, value): (&str, &str)| (key.to_owned(), value.to_owned());
    let lines = store.map(|store| store.journal().iter_from(Index(1)).map(str::to_owned));
    let compacted = node.log().compacted().index;
    let entries = node.log().iter_from(compacted.next());
    ServerState {
        id: node.id().to_string(),
        role: server.role().id(),
        frozen: server.is_frozen(),
        term: node.current_term().0,
        voted_for: node.voted_for().map(|id: NodeId| id.to_string()),
        commit_index: node.commit_index().0,
        last_applied: node.last_applied().0,
        log: LogState {
            compacted: compacted.0,
            entries: entries.map(|(index, it)| entry(server, index, it)).collect(),
        },
        store: store.map(|store| store.iter().map(text).collect()).unwrap_or_default(),
        journal: lines.map(Iterator::collect).unwrap_or_default(),
    }
}

fn entry(server: &Server, index: Index, entry: &raft::Entry) -> EntryState {
    let (kind, command) = content(&entry.payload);
    EntryState {
        index: index.0,
        term: entry.term.0,
        kind,
        command,
        committed: index <= server.node().commit_index(),
        durable: index <= server.node().durable_index(),
    }
}

/// The kind of an entry, and its command if it has one.
pub(crate) fn content(payload: &Payload) -> (&'static str, Option<String>) {
    let content = match payload {
        Payload::Noop => return ("noop", None),
        Payload::Configuration(_) => return ("configuration", None),
        Payload::Command(bytes) => EntryContent::decode(bytes),
    };
    let command = content.as_ref().and_then(EntryContent::command).map(ToString::to_string);
    if content.is_some() && command.is_none() { ("session", None) } else { ("command", command) }
}

fn message(flight: &InFlight) -> MessageState {
    MessageState {
        id: flight.id.to_string(),
        from: flight.id.from.to_string(),
        to: flight.id.to.to_string(),
        kind: MessageKind::from(&flight.message.body).id(),
        term: flight.message.term.0,
        sent_at: ms(flight.sent_at),
        arrives_at: ms(flight.arrives_at),
        fate: match flight.delivery {
            Delivery::Arrives => "arrives",
            Delivery::LostHalfway => "lost",
            Delivery::Held => "waits",
        },
    }
}

/// The content of a request, in the words of a scenario: `put x 1`.
#[must_use]
pub fn operation(operation: &ClientOperation) -> String {
    match operation {
        ClientOperation::Command(command) => command.to_string(),
        ClientOperation::Read(key, by) => alloc::format!("read {key} {}", by.id()),
        ClientOperation::Watch(key) => alloc::format!("watch {key}"),
        ClientOperation::Session => "session".to_owned(),
        ClientOperation::Change(_) => "members".to_owned(),
    }
}

fn request(request: &ClientRequest) -> RequestState {
    let (outcome, ended_at) = match &request.status {
        RequestStatus::Pending => ("pending", None),
        RequestStatus::Watching(_) => ("watching", None),
        RequestStatus::Completed { at, outcome } => (outcome_name(outcome), Some(ms(*at))),
    };
    RequestState {
        number: request.id.0,
        client: request.client.to_string(),
        server: request.server.to_string(),
        operation: operation(&request.operation),
        sent_at: ms(request.sent_at),
        outcome,
        completed_at: ended_at,
    }
}

fn sent_message(flight: &Flight) -> SentMessage {
    SentMessage {
        id: flight.id.to_string(),
        kind: flight.kind.id(),
        term: flight.term.0,
        bytes: flight.bytes,
        ends_at: ms(flight.ended_at),
        arrives: flight.arrived,
    }
}

fn conclusion(record: &Record, fired: &Fired, language: Language) -> Conclusion {
    let explained = explain_in(record, fired, language);
    Conclusion {
        rule: fired.rule().id(),
        section: explained.section,
        reason: explained.reason,
        consequence: explained.consequence,
    }
}

const fn kind_name(event: &Event) -> &'static str {
    match event {
        Event::Deliver(_) => "deliver",
        Event::Lose(_) => "lose",
        Event::Hold(_) => "hold",
        Event::Sync(_) => "sync",
        Event::Timeout(..) => "timeout",
        Event::BatchTimeout(_) => "batch",
        Event::ClientTimeout(_) => "patience",
        Event::RandomFault => "trouble",
        Event::Autopilot(_) => "autopilot",
    }
}

/// The message that an event is about.
const fn carried(event: &Event) -> Option<MessageId> {
    match event {
        Event::Deliver(id) | Event::Lose(id) | Event::Hold(id) => Some(*id),
        Event::Sync(_)
        | Event::Timeout(..)
        | Event::BatchTimeout(_)
        | Event::ClientTimeout(_)
        | Event::Autopilot(_)
        | Event::RandomFault => None,
    }
}

/// The name of an outcome: `acknowledged`, `read`, `failed`, `refused`, `unknown` or `closed`.
#[must_use]
pub(crate) const fn outcome_name(outcome: &Outcome) -> &'static str {
    match outcome {
        Outcome::Acknowledged { response: Response::NoSession | Response::TooLong, .. } => "failed",
        Outcome::Acknowledged { .. } => "acknowledged",
        Outcome::Read { .. } => "read",
        Outcome::Failed { .. } => "failed",
        Outcome::Refused => "refused",
        Outcome::Unknown => "unknown",
        Outcome::Closed(_) => "closed",
    }
}
