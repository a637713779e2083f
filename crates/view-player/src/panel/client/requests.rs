//! The requests in the client's list.

use crate::panel::clock::duration_text;
use crate::state::player::Player;
use crate::text::words::Language;
use playback::Wait;
use playback::messages::Narrator;
use playback::messages::entry::{change_label, short};
use raft::{LogPosition, NodeId, RequestId};
use scenario::{rows, text};
use sim::quorum::servers_where;
use sim::story::{Attempts, WriteHistory, WriteState, holders};
use sim::{
    Action, CallerAction, ClientId, ClientOperation, ClientRequest, Command, Duration, Outcome,
    ReadMethod, RequestCost, RequestStatus, Response, Target, WatchEvent, WatchState,
};
use std::borrow::Cow;

/// One request.
#[derive(Clone, Debug, PartialEq)]
pub struct RequestView {
    /// The identifier.
    pub id: RequestId,
    /// `put x 2`, and with its answer `get x = 2`.
    pub text: String,
    /// The server that it reached.
    pub server: NodeId,
    /// The state.
    pub state: RequestState,
    /// The state in a word or two.
    pub outcome: String,
    /// An explanation of the state.
    pub hint: Option<String>,
    /// The time until its answer, or until now: `33 ms`.
    pub latency: String,
    /// The entry and the cost, if the request is open in the list.
    pub detail: Option<String>,
    /// The action by which its client retries at the current leader, if that is possible.
    pub retry: Option<Action>,
    /// The action by which its client stops watching, if it watches.
    pub unwatch: Option<Action>,
}

/// The state of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestState {
    /// The request waits for an answer.
    Pending,
    /// The request is an active watch.
    Watching,
    /// The command was acknowledged.
    Acknowledged,
    /// The answer is stale, or may be.
    Stale,
    /// The request was refused, and had no effect.
    Failed,
    /// The outcome is unknown.
    Unknown,
}

/// The number of listed requests; the list scrolls.
const SHOWN: usize = 24;

/// The last requests, newest first.
pub(crate) fn latest(player: &Player) -> Vec<RequestView> {
    let world = player.timeline().world();
    let completed = world.completed_from(world.completed().saturating_sub(SHOWN));
    let mut lives: Vec<&ClientRequest> = completed.chain(world.pending()).collect();

    // A watch continues, and stays in sight.
    let watches = |status: &ClientRequest| matches!(status.status, RequestStatus::Watching(_));
    sim::sort_by_key(&mut lives, |status| (!watches(status), core::cmp::Reverse(status.id)));
    lives.truncate(SHOWN);
    lives.into_iter().map(|status| view(player, status)).collect()
}

pub(crate) fn view(player: &Player, request: &ClientRequest) -> RequestView {
    let language = player.language;
    let world = player.timeline().world();
    let narrator = Narrator::of(&player.playback, language);
    let write = narrator.story.write_of(request.id);
    let attempts = narrator.story.attempts(request.id);

    let mut text = operation_text(request, language);
    let (state, outcome, took) = match &request.status {
        RequestStatus::Pending => {
            // In steps, so that a request that waits is not drawn anew at every frame.
            let waited = player.timeline().now().since(request.sent_at).0;
            let took = duration_text(Duration(waited / STEP * STEP));
            (RequestState::Pending, text!(language, "pending").to_owned(), took)
        }
        RequestStatus::Watching(watched) => {
            text = with_last(text, &request.operation, watched);
            (RequestState::Watching, watch_event_count(watched, language), String::new())
        }
        RequestStatus::Completed { at, outcome } => {
            if let Outcome::Closed(watched) = outcome {
                text = with_last(text, &request.operation, watched);
            }
            if let Outcome::Acknowledged { response, .. } | Outcome::Read { response, .. } = outcome
                && let Some(answer) = answer(response)
            {
                text = format!("{text} {} {answer}", if is_list(response) { "→" } else { "=" });
            }
            let (state, sentence) =
                outcome_text(player, request, outcome, write.as_ref(), &attempts);
            let is_answered = matches!(state, RequestState::Acknowledged | RequestState::Stale);
            let took =
                if is_answered { duration_text(at.since(request.sent_at)) } else { String::new() };
            (state, sentence, took)
        }
    };
    if let ClientOperation::Read(_, by) = request.operation {
        let by = language.part(rows!("choice"), by.id(), 0);
        text = text!(language, "read-by", text = text, by = by);
    }

    let retry: Action = CallerAction::Retry(request.id, Target::Leader).into();
    let retry = if world.allows(&retry).is_ok() { Some(retry) } else { None };
    let unwatch = CallerAction::Unwatch(request.id).into();
    let unwatch = if state == RequestState::Watching { Some(unwatch) } else { None };

    let hint = match write.map(|write| (write, write.state())) {
        _ if state == RequestState::Pending => Some(Wait::of(world, request).phrase(language)),
        Some((_, WriteState::Lost(_) | WriteState::Superseded(_))) => narrator.attempts(&attempts),
        Some(_) if attempts.applied_commits().count() > 1 && !is_read(&request.operation) => {
            narrator.attempts(&attempts)
        }
        Some((write, WriteState::Committed)) if state == RequestState::Unknown => {
            Some(text!(language, "unknown-committed-hint", index = write.entry.index))
        }
        Some((_, WriteState::Appended | WriteState::Committed)) | None => None,
    };

    let id = request.id;
    let server = request.server;
    let opened = player.open_request.as_ref().filter(|opened| opened.id == id);
    let detail = opened.map(|opened| detail(request, opened.cost, language));
    RequestView { id, text, server, state, outcome, hint, latency: took, detail, retry, unwatch }
}

const fn is_read(operation: &ClientOperation) -> bool {
    matches!(operation, ClientOperation::Command(Command::Get { .. } | Command::Query { .. }))
}

/// The position of the request's entry, and its cost.
fn detail(request: &ClientRequest, spent: Option<RequestCost>, language: Language) -> String {
    let entry = request.entry.map(|LogPosition { term, index }| {
        text!(language, "request-entry", index = index, term = term)
    });
    let cost = spent.map(|RequestCost { messages, bytes, disk_writes, batch_size: together }| {
        let cost = if messages == 0 && disk_writes == 0 {
            text!(language, "request-free").to_owned()
        } else {
            let writes = disk_writes;
            text!(language, "request-cost", messages = messages, bytes = bytes, writes = writes)
        };
        let shared = (1 < together).then(|| text!(language, "request-shared", entries = together));
        [Some(cost), shared].into_iter().flatten().collect::<Vec<_>>().join("; ")
    });
    let lines: Vec<String> = entry.into_iter().chain(cost).collect();
    if !lines.is_empty() {
        return lines.join(" · ");
    }
    match &request.status {
        RequestStatus::Pending => text!(language, "pending").to_owned(),
        RequestStatus::Watching(_)
        | RequestStatus::Completed {
            outcome: Outcome::Failed { .. } | Outcome::Refused | Outcome::Closed(_),
            ..
        } => text!(language, "request-untold").to_owned(),
        RequestStatus::Completed {
            outcome: Outcome::Acknowledged { .. } | Outcome::Read { .. } | Outcome::Unknown,
            ..
        } => text!(language, "request-uncounted").to_owned(),
    }
}

/// The text of a watch with its last change: `watch x = 5`.
fn with_last(text: String, operation: &ClientOperation, watched: &WatchState) -> String {
    let Some(WatchEvent { key, value, .. }) = &watched.last else { return text };
    let value = value.as_deref().unwrap_or("–");
    if matches!(operation, ClientOperation::Watch(watched) if watched.ends_with('*')) {
        format!("{text} → {key}={value}")
    } else {
        format!("{text} = {value}")
    }
}

/// The number of changes that a watching client received, as text.
fn watch_event_count(watched: &WatchState, language: Language) -> String {
    match watched.changes {
        0 => text!(language, "watching.none").to_owned(),
        1 => text!(language, "watching.one").to_owned(),
        changes => text!(language, "watching", changes = changes),
    }
}

/// The request as text: `put x 2`, `C2: get x`, `↻ append x 1`.
fn operation_text(request: &ClientRequest, language: Language) -> String {
    let mut text = match &request.operation {
        ClientOperation::Command(command @ (Command::Get { .. } | Command::Delete { .. })) => {
            short(command)
        }
        ClientOperation::Command(command) => command.to_string(),
        ClientOperation::Read(key, _) => short(&Command::Get { key: key.clone() }),
        ClientOperation::Watch(key) => format!("watch {key}"),
        ClientOperation::Change(change) => change_label(change),
        ClientOperation::Session => text!(language, "wants-session").to_owned(),
    };
    if request.client != ClientId::FIRST {
        text = format!("{}: {text}", request.client);
    }
    if request.retry_of.is_some() {
        text = format!("↻ {text}");
    }
    text
}

/// The outcome in a word or two.
fn outcome_text(
    player: &Player,
    request: &ClientRequest,
    outcome: &Outcome,
    write: Option<&WriteHistory<'_>>,
    attempts: &Attempts<'_>,
) -> (RequestState, String) {
    let language = player.language;
    let state = write.map(WriteHistory::state);
    let is_undone = matches!(state, Some(WriteState::Lost(_) | WriteState::Superseded(_)))
        && attempts.applied_commits().next().is_none();
    let is_local = matches!(request.operation, ClientOperation::Read(_, ReadMethod::Local));
    let is_proven_stale = player.timeline().world().is_stale_read(request);
    let (state, text) = match outcome {
        Outcome::Acknowledged { response: Response::NoSession, .. } => {
            (RequestState::Failed, text!(language, "no-session"))
        }
        Outcome::Acknowledged { response: Response::TooLong, .. } => {
            (RequestState::Failed, text!(language, "refused"))
        }
        Outcome::Read { is_stale: true, .. } => {
            (RequestState::Stale, text!(language, "read-stale"))
        }
        Outcome::Acknowledged { .. } | Outcome::Read { .. } if is_proven_stale => {
            (RequestState::Stale, text!(language, "read-stale"))
        }
        Outcome::Read { .. } if is_local => (RequestState::Stale, text!(language, "read-local")),
        Outcome::Acknowledged { .. } if write.is_some_and(|it| is_in_one_history(player, it)) => {
            (RequestState::Stale, text!(language, "acknowledged-diverged"))
        }
        Outcome::Acknowledged { .. } if is_undone => {
            (RequestState::Failed, text!(language, "acknowledged-lost"))
        }
        Outcome::Acknowledged { .. } | Outcome::Read { .. } => {
            (RequestState::Acknowledged, text!(language, "acknowledged"))
        }
        Outcome::Failed { leader: Some(leader) } => {
            return (RequestState::Failed, text!(language, "not-leader", leader = leader));
        }
        Outcome::Failed { leader: None } => {
            (RequestState::Failed, text!(language, "not-leader.none"))
        }
        Outcome::Closed(_) => (RequestState::Unknown, text!(language, "watch-closed")),
        Outcome::Refused => (RequestState::Failed, text!(language, "refused")),
        Outcome::Unknown if state == Some(WriteState::Committed) => {
            (RequestState::Unknown, text!(language, "unknown-committed"))
        }
        Outcome::Unknown => (RequestState::Unknown, text!(language, "unknown")),
    };
    (state, text.to_owned())
}

/// True if a forced recovery or an edit has split the cluster, a running server has committed the write, and
/// another history continues without it.
fn is_in_one_history(player: &Player, write: &WriteHistory<'_>) -> bool {
    let world = player.timeline().world();
    if !world.past_departures().may_be_split() {
        return false;
    }

    let index = write.entry.index;
    let committers = servers_where(world, |server| {
        server.running().is_some() && server.node().commit_index() >= index
    });
    let holders = holders(world, write.entry);
    let has_rival = write.superseded.is_some() || !committers.without(holders).is_empty();
    has_rival && !committers.intersection(holders).is_empty()
}

/// The precision at which a waiting time is shown, in microseconds.
const STEP: u64 = 10_000;

/// True if the response lists several things, each with its name.
const fn is_list(response: &Response) -> bool {
    matches!(response, Response::Found { .. } | Response::Line(_))
}

/// The store's response, unless it only confirms the command.
fn answer(response: &Response) -> Option<Cow<'_, str>> {
    Some(match response {
        Response::Done
        | Response::Deleted(true)
        | Response::Compared(true)
        | Response::NoSession => return None,
        Response::Value(Some(value)) => Cow::from(&**value),
        Response::Value(None) | Response::Deleted(false) => "–".into(),
        Response::Compared(false) => "≠".into(),
        Response::TooLong => "…".into(),
        Response::Found { pairs, .. } if pairs.is_empty() => "–".into(),
        Response::Found { .. } => response.pairs_text().into(),
        Response::Line(line) => line.to_string().into(),
    })
}
