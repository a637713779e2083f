//! The fate of a plan's actions in one trial: which are steps, and which had no effect.

use raft::{Fired, NodeId, RequestId};
use sim::{
    Action, ClientRequest, Duration, MemberAction, Outcome, Refusal, RequestStatus, Response, Time,
    World,
};

/// The fate of the plan's actions so far. Positions and times are those in the plan's script.
#[derive(Default)]
pub(super) struct Progress {
    /// The position of the next action.
    pub(super) next: usize,
    /// The times of the steps of which some action was possible.
    pub(super) steps: Vec<Time>,
    /// True if a server could not be added. Its absence is then a result of the trial, and no reason to skip it.
    pub(super) has_failed_to_add: bool,
    /// The positions of the actions that were impossible, or that the leader rejected or gave up.
    without_effect: Vec<usize>,
    /// The requests of clients and the membership changes, in order, each with its position.
    requests: Vec<(RequestId, usize)>,
    transfer: Option<Transfer>,
    /// The added servers that wait for Autopilot, each with the position and the time of its action.
    joining: Vec<(NodeId, usize, Time)>,
}

/// The longest time that Autopilot takes to promote a healthy server.
pub(super) const PROMOTION_TIME: Duration = Duration::ms(23_000);

/// A leadership transfer that has begun.
#[derive(Clone, Copy)]
struct Transfer {
    position: usize,
    from: Option<NodeId>,
    to: NodeId,
    /// True once the leader has sent TimeoutNow. Without that, the target can only win an ordinary election.
    is_handed_over: bool,
}

impl Progress {
    /// Notes that the next action is impossible.
    pub(super) fn skip(&mut self, action: &Action, refusal: &Refusal) {
        // A transfer to the server that leads has reached its goal, unless that server is handing over.
        if matches!(refusal, Refusal::AlreadyLeader(_)) && self.transfer.is_none() {
            return;
        }
        self.has_failed_to_add |= action.joining_server().is_some();
        self.without_effect.push(self.next);
    }

    /// Notes that the world's last record has performed the next action.
    pub(super) fn on_performed(&mut self, world: &World) {
        let consequences = &world.record().consequences;
        for fired in &consequences.rules {
            if let Fired::RejectsTransfer { .. } = fired {
                self.without_effect.push(self.next);
            } else if let Fired::BeginsTransfer { target } = *fired {
                self.fail_transfer();
                self.transfer = Some(Transfer {
                    position: self.next,
                    from: consequences.server,
                    to: target,
                    is_handed_over: sends_timeout_now(world),
                });
            }
        }

        if let Some(Action::Member(action)) = world.record().action() {
            match *action {
                MemberAction::Add(id) if world.settings().autopilot => {
                    self.joining.push((id, self.next, world.now()));
                }
                MemberAction::Remove(id) => self.joining.retain(|(other, ..)| *other != id),
                MemberAction::Add(_)
                | MemberAction::AddLearner(_)
                | MemberAction::SetMembers(_) => {}
            }
        }

        if let Some(request) = consequences.request {
            self.requests.push((request, self.next));
        }
    }

    /// Takes in the world's last record.
    pub(super) fn update(&mut self, world: &World) {
        self.joining.retain(|(id, ..)| !world.configuration().0.voters.contains(*id));

        let Some(transfer) = &mut self.transfer else { return };
        transfer.is_handed_over |= sends_timeout_now(world);

        let consequences = &world.record().consequences;
        let leader = world.leader();
        let is_aborted =
            consequences.rules.iter().any(|it| matches!(it, Fired::AbortsTransfer { .. }));
        if leader == Some(transfer.to) && transfer.is_handed_over {
            self.transfer = None;
        } else if is_aborted || leader.is_some() && leader != transfer.from {
            self.fail_transfer();
        }
    }

    /// The positions of the actions without effect at the end of the trial.
    pub(super) fn finish(&mut self, world: &World) -> Vec<usize> {
        self.fail_transfer();
        for &(id, position, time) in &self.joining {
            let is_overdue = world.now().since(time) >= PROMOTION_TIME;
            if is_overdue && world.configuration().0.learners.contains(id) {
                self.without_effect.push(position);
            }
        }

        let mut has_effect = vec![false; self.requests.len()];
        for attempt in world.completed_from(0).chain(world.pending()) {
            let first_attempt = attempt.retry_of.unwrap_or(attempt.id);
            if let Ok(position) = self.requests.binary_search_by_key(&first_attempt, |(id, _)| *id)
            {
                has_effect[position] |= has_taken_effect(attempt, world);
            }
        }

        for ((_, position), has_effect) in self.requests.iter().zip(has_effect) {
            if !has_effect {
                self.without_effect.push(*position);
            }
        }
        core::mem::take(&mut self.without_effect)
    }

    fn fail_transfer(&mut self) {
        if let Some(transfer) = self.transfer.take() {
            self.without_effect.push(transfer.position);
        }
    }
}

fn sends_timeout_now(world: &World) -> bool {
    world.record().consequences.rules.iter().any(|it| matches!(it, Fired::SendsTimeoutNow { .. }))
}

/// True if a request was served. One without a reply has had its effect if its entry is committed.
fn has_taken_effect(request: &ClientRequest, world: &World) -> bool {
    let outcome = match &request.status {
        RequestStatus::Watching(_) => return true,
        RequestStatus::Pending => &Outcome::Unknown,
        RequestStatus::Completed { outcome, .. } => outcome,
    };
    match outcome {
        Outcome::Acknowledged { response, .. } => {
            !matches!(response, Response::NoSession | Response::TooLong)
        }
        Outcome::Read { .. } | Outcome::Closed(_) => true,
        Outcome::Failed { .. } | Outcome::Refused => false,
        Outcome::Unknown => world.committed(request).is_some(),
    }
}
