//! State Machine Safety for the state in a snapshot.

use super::{Checks, Property, Violation, violation_by};
use crate::machine::state::{EntryContent, StateMachine};
use alloc::sync::Arc;
use alloc::vec::Vec;
use raft::simulation::persistent;
use raft::{Entry, Index, Node, Payload, RuleSet};

impl Checks {
    /// Compares a restored state with the one that the committed entries give. It replays them all.
    #[inline(never)]
    pub(crate) fn on_restored(
        &mut self,
        node: &Node,
        state: &StateMachine,
        violations: &mut Vec<Violation>,
    ) {
        let Some(last) = node.snapshot().map(|snapshot| snapshot.last) else { return };
        let disabled_rules = node.config().off;
        let restored = state.encode(disabled_rules);

        // The state differs from that of the snapshot's own entries if an edit has erased it.
        let unedited = replay(last.index, disabled_rules, &|index| {
            self.snapshot_entry(node.id(), persistent(node), index)
        });
        if restored != unedited {
            self.has_diverged = true;
            self.on_erased(node.id(), last);
        }

        let knows_all_entries =
            (1..=last.index.0).all(|index| self.committed_entry(Index(index)).is_some());
        if knows_all_entries
            && restored != replay(last.index, disabled_rules, &|index| self.committed_entry(index))
        {
            self.unhashed_violations += 1;
            violations.push(violation_by(node, Property::StateMachineSafety, last.index));
        }
    }
}

/// The encoded state that the entries up to `last` give.
fn replay(
    last: Index,
    disabled_rules: RuleSet,
    entry_at: &dyn Fn(Index) -> Option<Entry>,
) -> Arc<[u8]> {
    let mut machine = StateMachine::default();
    for index in (1..=last.0).map(Index) {
        if let Some(Entry { payload: Payload::Command(bytes), .. }) = entry_at(index)
            && let Some(request) = EntryContent::decode(&bytes)
        {
            machine.apply(index, &request, disabled_rules, &mut Vec::new());
        }
    }
    machine.encode(disabled_rules)
}
