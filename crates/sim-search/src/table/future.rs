//! The search for a future that removes an entry from every log.

use alloc::vec::Vec;
use raft::{NodeId, NodeSet};
use sim::table::{Leadership, Logs, key, row};

/// The leaders that remove the last entry of `prefix` from the logs of `up`; none if none were found.
pub(super) fn plan_loss(logs: &Logs, prefix: &[u64], up: NodeSet) -> Option<Vec<Leadership>> {
    let mut logs = logs.clone();
    let mut plan = Vec::new();

    loop {
        if let Some(overwriter) = overwriting_leader(&logs, prefix, up) {
            plan.push(overwriter);
            return Some(plan);
        }
        plan.extend(let_older_logs_win(&mut logs, up)?);
    }
}

/// A leader that can be elected without the entry, and then overwrites all its copies.
fn overwriting_leader(logs: &Logs, prefix: &[u64], up: NodeSet) -> Option<Leadership> {
    let leader = logs.electable(up).iter().find(|id| !logs.of(*id).starts_with(prefix))?;

    // Only a conflict truncates a log, so the leader needs an entry of its own.
    let length = logs.of(leader).len() + 1;
    let holders = up.iter().filter(|id| logs.of(*id).starts_with(prefix));
    let copies = holders.map(|id| (id, length)).collect();
    Some(Leadership { term: 0, leader, appends: 1, copies, commits: 0 })
}

/// Lets two rival leaders truncate the more up-to-date half of the logs to one entry past their fork. Returns
/// these leaders, or none if that would make no older log electable.
fn let_older_logs_win(logs: &mut Logs, up: NodeSet) -> Option<Vec<Leadership>> {
    let mut by_up_to_dateness: Vec<NodeId> = up.iter().collect();
    sim::sort_by_key(&mut by_up_to_dateness, |id| key(logs.of(*id)));
    let newer = by_up_to_dateness.split_off(up.len().min(logs.0.len() / 2));

    // The last term and the length of the least up-to-date log that can win now.
    let threshold = logs.min_winning_key(up);
    let fork = logs.prefix_from(threshold, up).len();

    let term_after_fork = |id: &NodeId| logs.of(*id).get(fork).copied();
    let final_leader = newer.iter().copied().min_by_key(term_after_fork)?;
    let final_term = term_after_fork(&final_leader)?;
    let rival = newer.iter().copied().find(|id| term_after_fork(id) != Some(final_term))?;

    // The truncated logs would end like this. Unless that is below the threshold, no further log becomes electable.
    if (final_term, fork + 1) >= threshold {
        return None;
    }

    let mut leaders = Vec::new();

    // Only a conflict truncates a log, so the rival goes first, and truncates the logs that agree with the final
    // leader.
    for leader in [rival, final_leader] {
        let replicated = logs.of(leader).get(..=fork)?.to_vec();
        let mut copies = Vec::new();
        for &follower in &newer {
            if follower != final_leader && !logs.of(follower).starts_with(&replicated) {
                logs.0[row(follower)].clone_from(&replicated);
                copies.push((follower, fork + 1));
            }
        }
        leaders.push(Leadership { term: 0, leader, appends: 0, copies, commits: 0 });
    }
    Some(leaders)
}
