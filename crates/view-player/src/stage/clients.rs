//! The clients above the stage: what each server was asked, and what it replied.

use super::cluster::Stage;
use super::focus;
use super::lane::Lane;
use super::step::Step;
use crate::panel::RequestState;
use crate::panel::client::requests;
use crate::state::player::Player;
use crate::text::words::parts;
use raft::{NodeId, RequestId};
use scenario::text;
use sim::{ClientOperation, ClientRequest, Outcome, RequestStatus, Response, Violation};

/// The row of the clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Clients {
    /// `Client`.
    pub name: String,
    /// The line below the name.
    pub caption: String,
    /// The requests, from left to right.
    pub cards: Vec<ClientCard>,
    /// The text in the place of the cards while there are none.
    pub idle: &'static str,
}

impl Clients {
    pub(super) fn of(
        player: &Player,
        stage: &Stage,
        step: Step,
        violation: Option<Violation>,
    ) -> Self {
        let language = player.language;
        let [name, caption] = parts(text!(language, "stage-client-lane"));
        let is_all_down = stage.servers.iter().all(|it| it.lane == Lane::Down);
        let focus = focus::current(player);

        // That nobody can be asked may be the answer to a question.
        let idle = if is_all_down && !step.is_asking {
            text!(language, "stage-no-server")
        } else if focus.is_some_and(|focus| focus.has_unsent_request) {
            text!(language, "stage-unsent")
        } else {
            text!(language, "stage-no-request")
        };

        let cards = match focus {
            Some(focus) => focused_cards(player, stage, step, &focus.requests),
            None => cards(player, stage, step, violation),
        };
        Self { name, caption, cards, idle }
    }
}

/// The requests to one server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientCard {
    /// The server.
    pub server: NodeId,
    /// `put x 2`, or `8 requests`.
    pub request: String,
    /// `acknowledged`, or `3 acknowledged`.
    pub outcome: String,
    /// The state; of several requests, that of the first one that was not acknowledged.
    pub state: RequestState,
}

/// One card for each server with a request that waits, has ended in this step, or is concerned by its violation.
fn cards(
    player: &Player,
    stage: &Stage,
    step: Step,
    violation: Option<Violation>,
) -> Vec<ClientCard> {
    let world = player.timeline().world();
    let needs_earlier = violation.is_some() || step.reveals_second_run;
    let first = if needs_earlier { 0 } else { world.completed_before(step.start()) };
    let completed = world.completed_from(first);
    let all: Vec<&ClientRequest> =
        completed.chain(world.pending()).filter(|it| is_of_data(it)).collect();

    let mut cards = Vec::new();
    for server in stage.servers.iter().map(|stage_server| stage_server.id) {
        let mut shown: Vec<&ClientRequest> = Vec::new();
        let mut last = None;
        for &request in all.iter().filter(|it| it.server == server) {
            let is_current = match request.status {
                RequestStatus::Pending | RequestStatus::Watching(_) => true,
                RequestStatus::Completed { at, .. } => step.contains(at),
            };
            let is_concerned =
                violation.zip(request.entry).is_some_and(|(a, b)| a.index == b.index);
            if is_current || is_concerned {
                // Requests share a card only while they overlap.
                let has_ended_before = |earlier: &&ClientRequest| matches!(earlier.status, RequestStatus::Completed { at, .. } if at < request.sent_at);
                if shown.iter().all(has_ended_before) {
                    shown.clear();
                }
                shown.push(request);
            }
            last = Some(request);
        }
        // The reader has not watched the second run, so the earlier replies of both can be compared here.
        if shown.is_empty() && step.reveals_second_run {
            shown.extend(last);
        }
        cards.extend(card(player, server, &shown));
    }
    cards
}

/// The cards of a walkthrough's step: its own requests, or without any, those that have no reply.
fn focused_cards(player: &Player, stage: &Stage, step: Step, own: &[RequestId]) -> Vec<ClientCard> {
    let world = player.timeline().world();
    let mut requests: Vec<&ClientRequest> = world.pending().collect();
    if own.is_empty() {
        let recent = world.completed_from(world.completed_before(step.start()));
        requests.extend(recent.filter(|it| {
            matches!(it.status, RequestStatus::Completed { outcome: Outcome::Unknown, .. })
        }));
    } else {
        requests.extend(world.completed_from(0));
        requests.retain(|request| own.binary_search(&request.id).is_ok());
    }

    let mut cards = Vec::new();
    for server in &stage.servers {
        let mut shown = requests.clone();
        shown.retain(|request| request.server == server.id);
        cards.extend(card(player, server.id, &shown));
    }
    cards
}

/// False for the requests of operators and of a client's library.
const fn is_of_data(request: &ClientRequest) -> bool {
    !matches!(request.operation, ClientOperation::Change(_) | ClientOperation::Session)
}

/// True for a command that was committed but changed nothing, such as a failed compare-and-set.
fn has_failed(request: &ClientRequest) -> bool {
    let RequestStatus::Completed { outcome, .. } = &request.status else { return false };
    matches!(outcome, Outcome::Acknowledged { response, .. } if response.is_failure())
}

/// True for a read that was answered.
const fn has_value(request: &ClientRequest) -> bool {
    let RequestStatus::Completed { outcome, .. } = &request.status else { return false };
    matches!(
        outcome,
        Outcome::Read { .. } | Outcome::Acknowledged { response: Response::Value(_), .. }
    )
}

fn card(player: &Player, server: NodeId, requests: &[&ClientRequest]) -> Option<ClientCard> {
    let mut views: Vec<_> = requests.iter().map(|it| requests::view(player, it)).collect();
    if views.len() <= 1 {
        let mut view = views.pop()?;
        if view.state == RequestState::Acknowledged && has_failed(requests[0]) {
            view.state = RequestState::Failed;
            view.outcome = text!(player.language, "stage-no-effect").to_owned();
        }
        let state = view.state;
        return Some(ClientCard { server, request: view.text, outcome: view.outcome, state });
    }

    // A read's result is what a reader looks for, so other requests are only counted beside it.
    if let Some(position) = requests.iter().rposition(|request| has_value(request)) {
        let read = views.swap_remove(position);
        let outcome = text!(
            player.language,
            "stage-with-others",
            outcome = read.outcome,
            count = views.len()
        );
        return Some(ClientCard { server, request: read.text, outcome, state: read.state });
    }

    let done = views.iter().filter(|it| it.state == RequestState::Acknowledged).count();
    let not_done = views.iter().find(|it| it.state != RequestState::Acknowledged);
    Some(ClientCard {
        server,
        request: text!(player.language, "stage-requests", count = views.len()),
        outcome: text!(player.language, "stage-requests-done", count = done),
        state: not_done.map_or(RequestState::Acknowledged, |it| it.state),
    })
}
