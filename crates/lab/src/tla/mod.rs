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

use crate::Outcome;
use raft::RuleSet;
use scenario::Scenario;

/// The module for TLC.
pub(crate) fn behaviour(scenario: &Scenario) -> Outcome<String> {
    if scenario.script.acts.iter().any(|timed| sim::internal::Edit::of(&timed.act).is_some()) {
        return Err(
            "raft.tla has no step for an edit: remove the edit lines to export this run".into()
        );
    }

    let settings = &scenario.script.settings;
    let raft = &settings.raft;
    let wrong = [
        (usize::from(settings.servers) != spec::SERVERS, "servers 3"),
        (raft.batch != 1, "raft batch 1"),
        (raft.window != 1, "raft window 1"),
        (raft.pre_vote, "raft pre-vote off"),
        (raft.paxos, "raft paxos off"),
        (raft.check_quorum, "raft check-quorum off"),
        (raft.stickiness, "raft stickiness off"),
        (raft.lease_reads, "raft lease-reads off"),
        (raft.snapshot_every != 0, "raft snapshot-every 0"),
        (!settings.leader_noop, "raft leader-noop on"),
        (settings.ignore_stale, "raft ignore-stale off"),
        (!settings.start.is_empty(), "no log or term lines"),
        (raft.off != RuleSet::NONE, "every rule on"),
    ];
    let wrong: Vec<&str> = wrong.iter().filter(|(wrong, _)| *wrong).map(|(_, it)| *it).collect();
    if !wrong.is_empty() {
        return Err(format!("raft.tla describes a plain cluster: expected {}", wrong.join(", ")));
    }
    translate::steps(scenario).map(|steps| module::text(scenario, &steps))
}
