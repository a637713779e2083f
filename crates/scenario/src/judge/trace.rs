//! A run as text to read and compare: time, server, event, and `reason -> consequence`.

use crate::explain::cause::explain_violation_in;
use crate::explain::rules::explain_in;
use crate::language::Language;
use crate::model::moment::Moment;
use crate::model::scenario::{Note, Scenario};
use crate::play::Play;
use crate::syntax::limits::{MAX_RECORDS, RunLimit};
use crate::syntax::verb::ActionText;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::{self, Write};
use raft::{AppendResult, Body, Message, NodeId, RequestId, Timer};
use sim::{
    Action, CallerAction, ClientAction, ClientId, Consequences, Event, LinkAction, MessageAction,
    MessageId, Outcome, Record, Response, WorldInput,
};
use sim::{ClientOperation, Server, ServerAction, Time, WatchEvent, World};

/// The width of the column of times, including brackets.
const TIME_WIDTH: usize = 14;
/// The column of the reasons, after the time and the server.
const REASON_INDENT: usize = TIME_WIDTH + 5;
/// The widths to which reasons and consequences are padded.
const REASON_WIDTH: usize = 50;
const CONSEQUENCE_WIDTH: usize = 35;

/// Writes a violation of the world's last record, or of its initial state.
fn write_violation(text: &mut String, world: &World, violation: &sim::Violation) {
    let sentence = explain_violation_in(world, world.record().number, violation, Language::ENGLISH);
    let _ = writeln!(text, "{:REASON_INDENT$}VIOLATED {}: {sentence}", "", violation.property.id());
}

/// Plays a scenario to its end, and returns its trace.
#[must_use]
pub fn trace(scenario: &Scenario) -> String {
    trace_and_world(scenario).0
}

/// Like [`trace`], with the world in which the run has stopped.
#[must_use]
pub fn trace_and_world(scenario: &Scenario) -> (String, World) {
    let mut text = String::new();
    let mut play = Play::new(&scenario.script, MAX_RECORDS);
    let mut notes = scenario.notes.iter().peekable();
    for (_, violation) in play.world().violations() {
        write_violation(&mut text, play.world(), violation);
    }

    let mut quiet = 0;
    // The messages that `deliver-all` has released, and that have not arrived yet.
    let mut released = Vec::new();
    while play.step(scenario.end).is_some() {
        let record = play.world().record();
        let time = record.time;
        let printed = play.world().printed_in(record.number);
        // A reader who goes to a note sees all that happens at its time done, so that comes first.
        while let Some(note) = notes.next_if(|note| note.moment.at < time) {
            write_skipped(&mut text, &mut quiet);
            write_note(&mut text, note);
        }

        let is_by_hand = is_delivered_by_hand(record, &mut released);
        if is_quiet(record) && printed.is_empty() && !is_by_hand {
            quiet += 1;
        } else {
            write_skipped(&mut text, &mut quiet);
            // Writing into a String cannot fail.
            let _ = write_record(&mut text, play.world());
            for violation in &record.consequences.violations {
                write_violation(&mut text, play.world(), violation);
            }
            for line in printed {
                let _ =
                    writeln!(text, "{} {}console: {}", clock(time), who(line.server), line.value);
            }
            if let Some(fault) = &record.consequences.program_error {
                let _ = writeln!(
                    text,
                    "{:REASON_INDENT$}STOPPED in {}: {}",
                    "", fault.handler, fault.message
                );
            }
        }
    }
    write_skipped(&mut text, &mut quiet);
    for note in notes {
        write_note(&mut text, note);
    }
    if let Some(limit) = RunLimit::reached_by(play.world()) {
        let _ = writeln!(text, "stopped at {limit}, before {}", scenario.end);
    }
    let digest = play.world().digest();
    let number = play.world().record().number;
    let _ = writeln!(text, "digest {digest} after {number} records");
    (text, play.world().clone())
}

fn write_note(text: &mut String, note: &Note) {
    let Moment { at, .. } = note.moment;
    let _ = writeln!(text, "{} # {}", clock(at), note.text.read(Language::ENGLISH));
}

fn write_skipped(text: &mut String, quiet: &mut u64) {
    if 0 < *quiet {
        let records = if *quiet == 1 { "record" } else { "records" };
        let _ = writeln!(text, "{:TIME_WIDTH$} … {quiet} quiet {records}", "");
    }
    *quiet = 0;
}

/// True if the record says nothing new. A refused action is always printed, because the user wrote it.
fn is_quiet(record: &Record) -> bool {
    record.refusal.is_none() && !record.is_notable()
}

/// True if the record delivers one of the `released` messages. Updates that list.
fn is_delivered_by_hand(record: &Record, released: &mut Vec<MessageId>) -> bool {
    if let Some(action) = record.action()
        && let Action::Message(MessageAction::DeliverAll(_)) = action
    {
        released.extend(record.consequences.rerouted.iter().map(|message| message.id));
    }

    let WorldInput::Event(Event::Deliver(id) | Event::Hold(id)) = record.input else {
        return false;
    };
    let Some(position) = released.iter().position(|other| *other == id) else { return false };
    released.swap_remove(position);
    true
}

/// `[ 110.532ms]`: milliseconds, and microseconds only where there are some.
fn clock(time: Time) -> String {
    let ms = time.0 / 1_000;
    let us = time.0 % 1_000;
    let clock = if us == 0 { alloc::format!("{ms}ms") } else { alloc::format!("{ms}.{us:03}ms") };
    alloc::format!("[{clock:>width$}]", width = TIME_WIDTH - 2)
}

/// Writes the last record of a world.
fn write_record(f: &mut String, world: &World) -> fmt::Result {
    let record = world.record();
    write!(f, "{} ", clock(record.time))?;
    write_input(f, world)?;
    if record.refusal.is_some() {
        let text = crate::headline(record, Language::ENGLISH);
        writeln!(f, "{:REASON_INDENT$} {text}", "")?;
    }
    if record.consequences.is_edited {
        writeln!(
            f,
            "{:REASON_INDENT$} {}",
            "",
            crate::text!(Language::ENGLISH, "edited-delivery")
        )?;
    }
    if record.consequences.corrupt.is_some() {
        let text = crate::headline(record, Language::ENGLISH);
        writeln!(f, "{:REASON_INDENT$} {text}", "")?;
    }
    for fired in &record.consequences.rules {
        let explained = explain_in(record, fired, Language::ENGLISH);
        let reason = explained.reason;
        let consequence = explained.consequence;
        let section = explained.section;
        writeln!(
            f,
            "{:REASON_INDENT$}{reason:REASON_WIDTH$} -> {consequence:CONSEQUENCE_WIDTH$} {section}",
            ""
        )?;
    }
    if let Some(session) = record.consequences.session {
        writeln!(
            f,
            "{:REASON_INDENT$}the client registers a session first, request {}",
            "", session.0
        )?;
    }
    for (request, outcome) in &record.consequences.completed {
        write!(f, "{:REASON_INDENT$}reply to request {}: ", "", request.0)?;
        write_outcome(f, outcome)?;
    }
    for (request, WatchEvent { index, key, value }) in &record.consequences.watch_events {
        write!(f, "{:REASON_INDENT$}reply to request {}: ", "", request.0)?;
        match value {
            Some(value) => writeln!(f, "{key} is {value}, index {index}")?,
            None => writeln!(f, "{key} is deleted, index {index}")?,
        }
    }
    if !record.consequences.dropped.is_empty() {
        let ids: Vec<_> = record.consequences.dropped.iter().map(ToString::to_string).collect();
        writeln!(f, "{:REASON_INDENT$}lost in flight: {}", "", ids.join(", "))?;
    }
    Ok(())
}

/// A server at the beginning of a line.
fn who(server: NodeId) -> String {
    alloc::format!("{:4}", server.to_string())
}

/// The line of the record: a server's begins with its name.
fn write_input(f: &mut String, world: &World) -> fmt::Result {
    let record = world.record();
    let message = record.consequences.message.as_ref();
    let lost = |f: &mut String, id: &MessageId, how: &str, lost: &Message| {
        writeln!(f, "{:4}{how}: {} {id}, term {}", "", lost.body.name(), lost.term)
    };
    match &record.input {
        WorldInput::Event(event) => match (event, message) {
            (Event::Deliver(_), Some(message)) => write_delivery(f, message, &record.consequences),
            (Event::Hold(_), Some(message)) => write_hold(f, message),
            (Event::Hold(id), None) => writeln!(f, "{:4}hold {id}", ""),
            (Event::Lose(id), Some(message)) => lost(f, id, "lost", message),
            (Event::Deliver(id), None) => writeln!(f, "{:4}deliver {id}", ""),
            (Event::Lose(id), None) => writeln!(f, "{:4}lose {id}", ""),
            (Event::Sync(server), _) => writeln!(f, "{}disk completes a write", who(*server)),
            (Event::RandomFault, _) => match &record.injected_fault {
                Some(action) => writeln!(f, "{:4}random fault: {}", "", ActionText(action)),
                None => writeln!(f, "{:4}random fault skipped", ""),
            },
            (Event::Autopilot(server), _) => match record.consequences.server {
                Some(leader) => writeln!(f, "{}Autopilot promotes {server}", who(leader)),
                None => writeln!(f, "{:4}Autopilot checks {server}", ""),
            },
            (Event::BatchTimeout(server), _) => {
                writeln!(f, "{}handles a batch of client requests", who(*server))
            }
            (Event::ClientTimeout(request), _) => {
                write_client_timeout(f, *request, &record.consequences)
            }
            (Event::Timeout(server, timer), _) => write_timeout(f, *server, *timer),
        },
        WorldInput::Action(action) => match (action, message) {
            (Action::Server(to), _) => write_server_action(f, action, to),
            (Action::Message(MessageAction::Drop(id)), Some(message)) => {
                lost(f, id, "dropped", message)
            }
            (Action::Message(MessageAction::Deliver(_)), Some(message)) => {
                writeln!(f, "{:4}{}", "", ActionText(action))?;
                write!(f, "{} ", clock(record.time))?;

                let is_received = record.consequences.server.is_some();
                if world.server(message.to).is_some_and(Server::is_frozen) && !is_received {
                    write_hold(f, message)
                } else {
                    write_delivery(f, message, &record.consequences)
                }
            }
            (Action::Link(LinkAction::Partition(groups)), _) => {
                let groups: Vec<_> = groups.iter().map(ToString::to_string).collect();
                let rest = if groups.len() == 1 { " | the others" } else { "" };
                writeln!(f, "{:4}network partition: {}{rest}", "", groups.join(" | "))
            }
            (Action::Link(LinkAction::Heal()), _) => writeln!(f, "{:4}the network heals", ""),
            (
                Action::RandomFaults(_)
                | Action::Setting(_)
                | Action::Message(_)
                | Action::Disk(_)
                | Action::Clock(_)
                | Action::Link(_)
                | Action::Recovery(_)
                | Action::Edit(_),
                _,
            ) => writeln!(f, "{:4}{}", "", ActionText(action)),
            (Action::Client(request), _) => write_request(f, None, request, &record.consequences),
            (Action::Caller(CallerAction::AsClient(client, request)), _) => {
                write_request(f, Some(*client), request, &record.consequences)
            }
            (Action::Caller(CallerAction::Retry(request, _)), _) => {
                write_retry(f, *request, &record.consequences)
            }
            (Action::Caller(CallerAction::Unwatch(request)), _) => {
                writeln!(f, "{:4}the client of request {} stops watching", "", request.0)
            }
            (Action::Member(_), _) => write_change(f, action, &record.consequences),
        },
    }
}

fn write_delivery(f: &mut String, message: &Message, consequences: &Consequences) -> fmt::Result {
    let verb = if consequences.server.is_some() { "receives" } else { "is down and misses" };
    write!(f, "{}{verb} {} from {}", who(message.to), message.body.name(), message.from)?;
    write_message(f, message)
}

fn write_hold(f: &mut String, message: &Message) -> fmt::Result {
    let name = message.body.name();
    writeln!(f, "{}is frozen and queues {name} from {}", who(message.to), message.from)
}

fn write_server_action(f: &mut String, action: &Action, to: &ServerAction) -> fmt::Result {
    match to {
        ServerAction::Crash(server) => writeln!(f, "{}crashes", who(*server)),
        ServerAction::Restart(server) => writeln!(f, "{}restarts", who(*server)),
        ServerAction::Pause(_)
        | ServerAction::Resume(_)
        | ServerAction::Wipe(_)
        | ServerAction::CrashTorn(_)
        | ServerAction::Compact(_)
        | ServerAction::Transfer(_) => writeln!(f, "{:4}{}", "", ActionText(action)),
        ServerAction::ElectionTimeout(server) => write_timeout(f, *server, Timer::Election),
        ServerAction::HeartbeatTimeout(server) => write_timeout(f, *server, Timer::Heartbeat),
    }
}

fn write_client_timeout(
    f: &mut String,
    request: RequestId,
    consequences: &Consequences,
) -> fmt::Result {
    write!(f, "{:4}the client of request {} times out", "", request.0)?;
    match consequences.request {
        Some(original) => writeln!(f, ", and retries as request {}", original.0),
        None => writeln!(f),
    }
}

fn write_request(
    f: &mut String,
    client: Option<ClientId>,
    client_action: &ClientAction,
    consequences: &Consequences,
) -> fmt::Result {
    let server = consequences.server.map_or("nobody".to_string(), |server| server.to_string());
    let number = consequences.request.map_or(0, |request| request.0);
    let client = client.map_or("a client".to_string(), |client| client.to_string());
    write!(f, "{server:<3} receives request {number} from {client}: ")?;
    match client_action.operation() {
        ClientOperation::Read(_, by) => writeln!(f, "{}, {}", client_action.command(), by.id()),
        ClientOperation::Watch(key) => writeln!(f, "watch {key}"),
        ClientOperation::Command(_) | ClientOperation::Session | ClientOperation::Change(_) => {
            writeln!(f, "{}", client_action.command())
        }
    }
}

fn write_retry(f: &mut String, original: RequestId, consequences: &Consequences) -> fmt::Result {
    let server = consequences.server.map_or("nobody".to_string(), |server| server.to_string());
    let number = consequences.request.map_or(0, |request| request.0);
    writeln!(f, "{server:<3} receives request {number}, a retry of request {}", original.0)
}

fn write_change(f: &mut String, action: &Action, consequences: &Consequences) -> fmt::Result {
    let leader = consequences.server.map_or("nobody".to_string(), |server| server.to_string());
    let number = consequences.request.map_or(0, |request| request.0);
    writeln!(
        f,
        "{leader:<3} receives request {number}, a membership change: {}",
        ActionText(action)
    )
}

fn write_timeout(f: &mut String, server: NodeId, timer: Timer) -> fmt::Result {
    let timer = match timer {
        Timer::Election => "election",
        Timer::Heartbeat => "heartbeat",
    };
    writeln!(f, "{:4}{timer} timeout", server.to_string())
}

fn write_message(f: &mut String, message: &Message) -> fmt::Result {
    write!(f, ", term {}: ", message.term)?;
    match &message.body {
        Body::RequestVoteRequest { last, .. } | Body::PreVoteRequest { last } => {
            writeln!(f, "log ends at {last}")
        }
        Body::RequestVoteResponse { granted } | Body::PreVoteResponse { granted } => {
            writeln!(f, "{}", if *granted { "granted" } else { "denied" })
        }
        Body::AppendEntriesRequest { previous, entries, leader_commit, .. } => {
            let count = entries.len();
            let plural = if count == 1 { "entry" } else { "entries" };
            writeln!(f, "{count} {plural} after {previous}, commit {leader_commit}")
        }
        Body::AppendEntriesResponse { result: AppendResult::Success { match_index }, .. } => {
            writeln!(f, "success, match {match_index}")
        }
        Body::AppendEntriesResponse {
            result: AppendResult::Rejected { previous, conflict },
            ..
        } => {
            write!(f, "rejected at {previous}, ")?;
            match conflict.term {
                Some(term) => writeln!(f, "term {term} begins at {}", conflict.first),
                None => writeln!(f, "next index {}", conflict.first),
            }
        }
        Body::InstallSnapshotRequest { about, offset, done, .. } => {
            let end = if *done { ", the last" } else { "" };
            writeln!(f, "up to {}, chunk at byte {offset}{end}", about.last)
        }
        Body::InstallSnapshotResponse { last, offset } => {
            writeln!(f, "up to {last}, wants byte {offset}")
        }
        Body::ReadIndexRequest { id } => writeln!(f, "read {}", id.0),
        Body::ReadIndexResponse { id, index: Some(index) } => {
            writeln!(f, "read {} at index {index}", id.0)
        }
        Body::ReadIndexResponse { id, index: None } => writeln!(f, "read {} rejected", id.0),
        Body::TimeoutNow => writeln!(f, "start an election now"),
        Body::PaxosVoteRequest { commit_index, .. } => {
            writeln!(f, "commit {commit_index}")
        }
        Body::PaxosVoteResponse { granted: false, .. } => writeln!(f, "denied"),
        Body::PaxosVoteResponse { entries, .. } => {
            writeln!(f, "granted, with {} of its entries", entries.len())
        }
    }
}

fn write_outcome(f: &mut String, outcome: &Outcome) -> fmt::Result {
    match outcome {
        Outcome::Acknowledged { index, response } => {
            writeln!(f, "{}, index {index}", response_text(response))
        }
        Outcome::Read { as_of, response, is_stale } => {
            let value = response_text(response);
            writeln!(f, "{value}, as of index {as_of}{}", if *is_stale { ", stale" } else { "" })
        }
        Outcome::Failed { leader: Some(leader) } => writeln!(f, "redirected to {leader}"),
        Outcome::Failed { leader: None } => writeln!(f, "no leader is known"),
        Outcome::Refused => writeln!(f, "rejected"),
        Outcome::Closed(watched) => writeln!(f, "watch closed after {} changes", watched.changes),
        Outcome::Unknown => writeln!(f, "unknown, it may still be committed"),
    }
}

/// A state machine's response in English, such as `deleted` or the value that was read.
#[must_use]
pub fn response_text(response: &Response) -> String {
    let text = match response {
        Response::Found { .. } => return response.pairs_text(),
        Response::Line(line) => return format!("line {line}"),
        Response::Done => "done",
        Response::Value(Some(value)) => value,
        Response::Value(None) | Response::Deleted(false) => "no such key",
        Response::Deleted(true) => "deleted",
        Response::Compared(true) => "as expected, and set",
        Response::Compared(false) => "not as expected",
        Response::NoSession => "not executed, the session is not known",
        Response::TooLong => "too long, not added",
    };
    text.into()
}
