//! `raft-lab trace --tla`: a run as a behaviour of the unmodified raft.tla, which TLC can judge.
//!
//! The two differ in granularity. Here a server does in one step what the specification does in
//! several, sends batches and remembers how far a follower is; there a leader learns everything from
//! answers, and every message has at most one entry. [`translate`] finds the steps for each record,
//! and compares the servers after it.

mod deliver;
mod followers;
mod module;
mod run_state;
mod spec;
mod translate;

use crate::Result;
use raft::RuleSet;
use scenario::Scenario;
use sim::{Action, Settings};

/// The module for TLC.
pub(crate) fn behaviour(scenario: &Scenario) -> Result<String> {
    if scenario.script.actions.iter().any(|timed| matches!(timed.action, Action::Edit(_))) {
        return Err(
            "raft.tla has no step for an edit: remove the edit lines to export this run".into()
        );
    }

    let unmet = unmet_requirements(scenario.script.settings);
    if !unmet.is_empty() {
        return Err(format!("raft.tla describes a plain cluster: expected {}", unmet.join(", ")));
    }

    let steps = translate::steps(scenario)?;
    Ok(module::text(scenario, &steps))
}

/// The lines that a scenario with these settings would need to match raft.tla.
fn unmet_requirements(settings: Settings) -> Vec<&'static str> {
    let Settings {
        servers,
        raft,
        start,
        // These change only the timing, or need a setting or a step that is refused.
        election_timeout: _,
        heartbeat: _,
        link: _,
        disk_sync: _,
        disk_tail_ppm: _,
        disk_tail: _,
        disk_blocking: _,
        group_wait: _,
        batch_wait: _,
        clients: _,
        repairs_losses: _,
        slow_start: _,
        transfer_delay: _,
        strict_reconfig: _,
        strict_removal: _,
        strict_promotion: _,
        max_learners: _,
        autopilot: _,
        revision: _,
        manual: _,
        sites: _,
        user_servers: _,
    } = settings;

    let requirements = [
        (usize::from(servers) != spec::SERVERS, "servers 3"),
        (raft.batch != 1, "raft batch 1"),
        (raft.window != 1, "raft window 1"),
        (raft.pre_vote, "raft pre-vote off"),
        (raft.paxos, "raft paxos off"),
        (raft.check_quorum, "raft check-quorum off"),
        (raft.stickiness, "raft stickiness off"),
        (raft.lease_reads, "raft lease-reads off"),
        (raft.snapshot_every != 0, "raft snapshot-every 0"),
        (!raft.leader_noop, "raft leader-noop on"),
        (raft.variants.ignore_stale, "raft ignore-stale off"),
        (raft.variants.back_off, "raft back-off off"),
        (!start.is_empty(), "no log or term lines"),
        (raft.off != RuleSet::NONE, "every rule on"),
    ];
    requirements.into_iter().filter(|(is_unmet, _)| *is_unmet).map(|(_, line)| line).collect()
}
