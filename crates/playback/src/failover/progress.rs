//! The fate of a plan's actions in one trial: which are steps, and which had no effect.

use raft::{Fired, NodeId, RequestId};
use sim::internal::ActKind;
use sim::{Act, Outcome, Time, World};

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
    /// The membership changes that are not known to have succeeded or failed, each with its position.
    changes: Vec<(RequestId, usize)>,
    transfer: Option<Transfer>,
}

/// A leadership transfer that has begun.
#[derive(Clone, Copy)]
struct Transfer {
    position: usize,
    from: Option<NodeId>,
    to: NodeId,
}

impl Progress {
    /// Notes that the next action is impossible.
    pub(super) fn leave_out(&mut self, act: &Act) {
        self.has_failed_to_add |= act.joins().is_some();
        self.without_effect.push(self.next);
    }

    /// Notes that the world's last record has performed the next action.
    pub(super) fn on_performed(&mut self, act: &Act, world: &World) {
        let followed = &world.record().followed;
        for fired in &followed.rules {
            if let Fired::RefusesTransfer { .. } = fired {
                self.without_effect.push(self.next);
            } else if let Fired::BeginsTransfer { target } = *fired {
                self.fail_transfer();
                self.transfer =
                    Some(Transfer { position: self.next, from: followed.server, to: target });
            }
        }

        if let ActKind::Member(_) = ActKind::of(act)
            && let Some(request) = followed.request
        {
            self.changes.push((request, self.next));
        }
    }

    /// Takes in the world's last record.
    pub(super) fn update(&mut self, world: &World) {
        let followed = &world.record().followed;
        for (request, outcome) in &followed.settled {
            self.on_reply(*request, outcome);
        }

        let Some(transfer) = self.transfer else { return };
        let leader = world.leader();
        let is_aborted = followed.rules.iter().any(|it| matches!(it, Fired::AbortsTransfer { .. }));
        if leader == Some(transfer.to) {
            self.transfer = None;
        } else if is_aborted || leader.is_some() && leader != transfer.from {
            self.fail_transfer();
        }
    }

    /// The positions of the actions without effect at the end of the trial. A change without a reply has had its
    /// effect if its entry is committed.
    pub(super) fn finish(&mut self, world: &World) -> Vec<usize> {
        self.fail_transfer();
        for (id, position) in &self.changes {
            let request = world.ended_from(0).find(|request| request.id == *id);
            if request.is_none_or(|request| world.committed(request).is_none()) {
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

    fn on_reply(&mut self, request: RequestId, outcome: &Outcome) {
        let Some(place) = self.changes.iter().position(|(id, _)| *id == request) else { return };
        if *outcome == Outcome::Unknown {
            return;
        }

        let (_, position) = self.changes.swap_remove(place);
        if matches!(outcome, Outcome::Refused | Outcome::Failed { .. }) {
            self.without_effect.push(position);
        }
    }
}
