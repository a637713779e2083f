//! Full copies of the entries that each state machine and each snapshot was made from, for oracles.

use raft::{Body, Entry, Index, LogPosition, NodeId, Payload, RuleSet, Snapshot};
use sim::{EntryContent, StateMachine, World};
use std::collections::BTreeMap;

/// The entry at each index from 1 on; none where an edited snapshot has erased it.
pub(crate) type History = Vec<Option<Entry>>;

/// The histories of a run without automatic snapshots, which would hide entries in the record that applies them.
#[derive(Default)]
pub(crate) struct Histories {
    pub(crate) machines: BTreeMap<NodeId, History>,
    snapshots: BTreeMap<(NodeId, LogPosition), History>,
    /// The snapshot on top of which each server has applied the entries of the last record.
    pub(crate) bases: BTreeMap<NodeId, Option<Snapshot>>,
    /// The state after the previous record.
    previous: Option<World>,
}

impl Histories {
    /// Follows a record. Returns the entries that servers have applied in it.
    pub(crate) fn observe(&mut self, world: &World) -> Vec<(NodeId, Index, Entry)> {
        let previous = self.previous.replace(world.clone());
        if let Some(before) = &previous
            && let Some(id) = recovered(before)
        {
            self.bases.insert(id, before.server(id).and_then(|it| it.node().snapshot().cloned()));
        }

        let mut applied = Vec::new();
        for server in world.servers() {
            let node = server.node();
            let id = node.id();
            let machine = self.machines.remove(&id);
            if server.running().is_none() {
                continue;
            }

            let before = previous.as_ref().and_then(|it| it.server(id));
            let has_new_snapshot = before.is_some_and(|it| it.node().snapshot() != node.snapshot());
            let is_recovered = recovered(world) == Some(id);
            let mut history = match (machine, snapshot_sender(world)) {
                _ if is_recovered => self.restore(
                    id,
                    id,
                    before.and_then(|it| it.disk().durable().snapshot.as_deref()),
                ),
                (Some(_), Some(sender)) if has_new_snapshot => {
                    let sent = self.restore(id, sender, node.snapshot());
                    let off = node.config().off;
                    let state = server.running().map(|it| it.machine().encode(off));
                    let is_intact = Some(replay(None, &sent, off).0.encode(off)) == state
                        || !has_data_edit(world);
                    if is_intact { sent } else { vec![None; sent.len()] }
                }
                (Some(machine), _) if machine.len() as u64 <= node.last_applied().0 => machine,
                _ => self.restore(id, id, node.snapshot()),
            };

            for index in (history.len() as u64 + 1..=node.last_applied().0).map(Index) {
                let entry = node.log().entry(index).cloned();
                applied.extend(entry.clone().map(|entry| (id, index, entry)));
                history.push(entry);
            }
            if let Some(snapshot) = node.snapshot()
                && (has_new_snapshot || is_recovered)
            {
                self.snapshots.insert(
                    (id, snapshot.last),
                    history[..snapshot.last.index.0 as usize].to_vec(),
                );
            }
            self.machines.insert(id, history);
        }
        applied
    }

    fn restore(&mut self, id: NodeId, owner: NodeId, snapshot: Option<&Snapshot>) -> History {
        self.bases.insert(id, snapshot.cloned());
        self.of_snapshot(owner, snapshot)
    }

    pub(crate) fn of_snapshot(&self, id: NodeId, snapshot: Option<&Snapshot>) -> History {
        snapshot.map_or(Vec::new(), |snapshot| self.snapshots[&(id, snapshot.last)].clone())
    }
}

/// The state that a history gives on top of a snapshot, and whether its last command was executed.
pub(crate) fn replay(
    base: Option<&Snapshot>,
    history: &[Option<Entry>],
    off: RuleSet,
) -> (StateMachine, bool) {
    let mut machine = base.and_then(|it| StateMachine::decode(&it.state)).unwrap_or_default();
    let mut executed = false;
    for (index, entry) in
        (1..).map(Index).zip(history).skip(base.map_or(0, |it| it.last.index.0 as usize))
    {
        if let Some(request) = entry.as_ref().and_then(request_in) {
            executed = machine.apply(index, &request, off, &mut Vec::new()).executed;
        }
    }
    (machine, executed)
}

pub(crate) fn request_in(entry: &Entry) -> Option<EntryContent> {
    let Payload::Command(bytes) = &entry.payload else { return None };
    EntryContent::decode(bytes)
}

/// The server that the last record has recovered by force.
pub(crate) fn recovered(world: &World) -> Option<NodeId> {
    let past = world.recoveries().last()?;
    (past.record == world.record().number).then_some(past.recovery.server)
}

pub(crate) fn has_data_edit(world: &World) -> bool {
    world.edits().iter().any(|it| it.edit.field.name() == "data")
}

fn snapshot_sender(world: &World) -> Option<NodeId> {
    let message = world.record().consequences.message.as_ref()?;
    matches!(message.body, Body::InstallSnapshotRequest { .. }).then_some(message.from)
}
