//! The end of a user server's run: faults stop, and a new command must commit.

use crate::judge::MAX_WAITING;
use crate::liveness::{Liveness, LivenessWatch, is_idle};
use crate::random::attempt::Attempt;
use raft::NodeSet;
use sim::{ClientAction, DiskAction, DiskState, LinkAction, ServerAction, Target, Time, World};

/// Heals the cluster, leaves exactly these servers running, and checks that they make progress. A
/// thorough check also waits to see that the leader lasts.
pub(crate) fn probe(attempt: &mut Attempt, running: NodeSet, is_thorough: bool) {
    if attempt.is_over() {
        return;
    }

    attempt.max_records += MAX_WAITING;
    attempt.perform(LinkAction::Heal());
    for id in attempt.run.world().all_servers().iter() {
        attempt.perform(DiskAction::SetState(id, DiskState::Healthy));
        let action =
            if running.contains(id) { ServerAction::Restart(id) } else { ServerAction::Crash(id) };
        attempt.perform(action);
    }

    // The cluster must first have an idle leader, and then commit one more write.
    watch(attempt, is_idle);
    let is_sent = attempt.perform(ClientAction::Put("x".into(), "last".into(), Target::Leader));
    if is_sent {
        watch(attempt, if is_thorough { |_| false } else { is_idle });
    }
}

/// Plays on until the check has a result, or until `is_enough`.
fn watch(attempt: &mut Attempt, is_enough: fn(&World) -> bool) {
    let mut watch = LivenessWatch::new(&attempt.script, attempt.run.world());
    while !attempt.is_over() && !is_enough(attempt.run.world()) {
        match watch.observe(attempt.run.world()) {
            Some(Liveness::Stalled(_)) => return attempt.stall(),
            Some(Liveness::Live | Liveness::Unknown) => return,
            None => {}
        }

        let has_stepped = attempt.step(Time::NEVER).is_some();
        if !has_stepped {
            return;
        }
    }
}
