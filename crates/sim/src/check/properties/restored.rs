//! State Machine Safety for the state in a snapshot.

use super::{Checks, Property, Violation};
use crate::machine::state::{Asked, StateMachine};
use alloc::sync::Arc;
use alloc::vec::Vec;
use raft::internal::persistent;
use raft::{Entry, Index, Node, Payload, RuleSet};

impl Checks {
    /// Compares a restored state with the one that the committed entries give. It replays them all.
    #[inline(never)]
    pub(crate) fn on_restored(
        &mut self,
        node: &Node,
        state: &StateMachine,
        broken: &mut Vec<Violation>,
    ) {
        let Some(last) = node.snapshot().map(|snapshot| snapshot.last) else { return };
        let index = last.index;
        let off = node.config().off;
        let state = state.encode(off);

        let claimed =
            replay(index, off, &|it| self.snapshot_entry(node.id(), persistent(node), it));
        if claimed != state {
            self.has_diverged = true;
            self.on_erased(node.id(), last);
        }

        let is_known = (1..=index.0).all(|it| self.committed_entry(Index(it)).is_some());
        if is_known && replay(index, off, &|it| self.committed_entry(it)) != state {
            self.unhashed += 1;
            let property = Property::StateMachineSafety;
            broken.push(Violation {
                property,
                server: node.id(),
                other: None,
                term: node.current_term(),
                index,
            });
        }
    }
}

/// The encoded state that the entries up to `last` give.
fn replay(last: Index, off: RuleSet, entry_at: &dyn Fn(Index) -> Option<Entry>) -> Arc<[u8]> {
    let mut machine = StateMachine::default();
    for index in (1..=last.0).map(Index) {
        if let Some(Entry { payload: Payload::Command(bytes), .. }) = entry_at(index)
            && let Some(asked) = Asked::decode(&bytes)
        {
            machine.apply(index, &asked, off, &mut Vec::new());
        }
    }
    machine.encode(off)
}
