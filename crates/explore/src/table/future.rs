//! The search for a future that removes an entry from every log.

use alloc::vec::Vec;
use raft::{NodeId, NodeSet};
use sim::internal::table::{Leadership, Logs, key, row};

/// The leaders that remove the last entry of `prefix` from the logs of `up`; none if none were found.
pub(super) fn plan_loss(logs: &Logs, prefix: &[u64], up: NodeSet) -> Option<Vec<Leadership>> {
    let mut logs = logs.clone();
    let mut future = Vec::new();
    let mut add = |leader, appends, copies| {
        future.push(Leadership { term: 0, leader, appends, copies, commits: 0 })
    };

    loop {
        let has = |id: &NodeId| logs.of(*id).starts_with(prefix);
        if let Some(leader) = logs.electable(up).iter().find(|id| !has(id)) {
            // Only a conflict truncates a log, so the leader needs an entry of its own.
            let length = logs.of(leader).len() + 1;
            add(leader, 1, up.iter().filter(has).map(|id| (id, length)).collect());
            return Some(future);
        }

        // Two rivals truncate the more up-to-date half to one entry past their fork, so that older logs can win.
        let mut upper: Vec<NodeId> = up.iter().collect();
        sim::ascend(&mut upper, |id| key(logs.of(*id)));
        let upper = upper.split_off(up.len().min(logs.0.len() / 2));
        let fork = logs.prefix_from(logs.bar(up), up).len();
        let after_fork = |id: &NodeId| logs.of(*id).get(fork).copied();
        let low = upper.iter().copied().min_by_key(after_fork)?;
        let rival = upper.iter().copied().find(|id| after_fork(id) != after_fork(&low))?;
        if logs.bar(up) <= (after_fork(&low)?, fork + 1) {
            return None;
        }

        for leader in [rival, low] {
            let copy = logs.of(leader).get(..=fork)?.to_vec();
            let lacks = |id: &NodeId| *id != low && !logs.of(*id).starts_with(&copy);
            let copies: Vec<_> =
                upper.iter().copied().filter(lacks).map(|id| (id, fork + 1)).collect();
            for (id, _) in &copies {
                logs.0[row(*id)].clone_from(&copy);
            }
            add(leader, 0, copies);
        }
    }
}
