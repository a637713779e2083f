//! The cost of a forced recovery, computed before it happens.

use crate::check::violation::Property;
use crate::client::request::{ClientOperation, ClientRequest, Outcome, RequestStatus};
use crate::cluster::recovery::{Recovery, replay, snapshot_index};
use crate::cluster::refusal::Refusal;
use crate::machine::command::Command;
use crate::machine::key_values::is_write;
use crate::machine::session::Serial;
use crate::play::world::World;
use alloc::vec::Vec;
use raft::Index;

/// A command that changes the state machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AffectedWrite {
    /// The index of its entry.
    pub index: Index,
    /// The command.
    pub command: Command,
}

/// The effects of a forced recovery on clients' writes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecoveryCost {
    /// The last index that the recovered log keeps.
    pub kept_through: Index,
    /// The first and the last committed entry that the new cluster lacks.
    pub lost_entries: Option<(Index, Index)>,
    /// The acknowledged writes that the new cluster lacks, in log order.
    pub lost: Vec<AffectedWrite>,
    /// The uncommitted, and therefore unacknowledged, writes that take effect.
    pub forced: Vec<AffectedWrite>,
}

/// The reason why a forced recovery has no cost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CostError {
    /// The recovery is not possible, even if the server stops first.
    Refused(Refusal),
    /// This property was violated, so an index and a term no longer identify one history.
    Diverged(Property),
}

/// The identity that all attempts of a request in a session share.
const fn identity(serial: Serial) -> (Index, u64) {
    (serial.session, serial.number)
}

impl Recovery {
    /// The cost of this recovery now. A running server counts as if it crashed first.
    ///
    /// # Errors
    /// The recovery is impossible, or its cost cannot be known.
    pub fn cost(self, world: &World) -> Result<RecoveryCost, CostError> {
        let server = world.cluster.check_survivor(self.server).map_err(CostError::Refused)?;
        let mut violated = world.violations().iter().map(|(_, it)| it.property);
        let diverges =
            |it: &Property| Property::FIGURE_3.contains(it) && *it != Property::LeaderCompleteness;
        violated.find(diverges).map_or(Ok(()), |it| Err(CostError::Diverged(it)))?;

        let checks = &world.cluster.checks;
        let disk = server.disk.durable();
        let kept_through = server.recovered_index(self.style);
        let shared = checks.committed_prefix(&disk.log, kept_through);
        let committed = checks.committed_through();
        let mut forced = Vec::new();
        if shared.max(snapshot_index(disk)) < kept_through {
            let off = world.settings().raft.off;
            replay(disk, kept_through, off, &mut |index, request, applied| {
                let is_forced = shared < index && applied.executed;
                let command = request.command().filter(|it| is_write(it, &applied.response));
                let write = if is_forced { command.cloned() } else { None };
                let serial = request.serial().map(identity);
                forced.extend(write.map(|command| (serial, AffectedWrite { index, command })));
            });
        }

        let mut lost: Vec<AffectedWrite> = Vec::new();
        for request in world.completed_from(0) {
            let Some((index, command)) = acknowledged_write(request) else { continue };
            // A retry is acknowledged at its own index, but may have taken effect at an earlier one.
            let serial = request.serial.map(identity);
            let index =
                request.serial.and_then(|it| checks.exactly_once.effect(it)).unwrap_or(index);
            if index <= shared {
                continue;
            }
            match forced.iter().position(|(other, _)| serial.is_some() && *other == serial) {
                Some(earlier_attempt) => drop(forced.remove(earlier_attempt)),
                None => {
                    let position = lost.partition_point(|it| it.index < index);
                    lost.insert(position, AffectedWrite { index, command: command.clone() });
                }
            }
        }
        Ok(RecoveryCost {
            kept_through,
            lost_entries: (shared < committed).then_some((shared.next(), committed)),
            lost,
            forced: forced.into_iter().map(|(_, write)| write).collect(),
        })
    }
}

/// The index and the command of a request, if it is an acknowledged write.
fn acknowledged_write(request: &ClientRequest) -> Option<(Index, &Command)> {
    let ClientOperation::Command(command) = &request.operation else { return None };
    let RequestStatus::Completed { outcome: Outcome::Acknowledged { index, response }, .. } =
        &request.status
    else {
        return None;
    };
    is_write(command, response).then_some((*index, command))
}
