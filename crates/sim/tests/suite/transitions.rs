//! The transitions against an oracle that reads only states, actions and messages, and no fired rule.

use crate::story::random_run_with;
use raft::{Body, NodeId};
use sim::RoleKind::{Candidate, Down, Follower, Leader, Learner, PreCandidate};
use sim::{RoleKind, Run, Server, Transition, Trigger, World};
use std::collections::{BTreeMap, BTreeSet};

fn role(server: &Server) -> RoleKind {
    if server.role() == Learner { Follower } else { server.role() }
}

/// True if the states before and after the world's last record bear out a transition's trigger.
fn is_true(transition: &Transition, before: &Server, world: &World) -> bool {
    let Transition { server, from, to, trigger, .. } = *transition;
    let record = world.record();
    let node = world.server(server).expect("a server").node();
    let old_term = before.node().current_term();
    let keeps_term = node.current_term() == old_term;
    let message = record.consequences.message.as_ref();
    let body = message.map(|message| &message.body);
    let verb = record
        .action()
        .or(record.injected_fault.as_ref())
        .map(|action| action.verb_and_operands().expect("a verb").0.name);
    let is_timer = verb == Some("timeout") || verb.is_none() && message.is_none();
    let is_voter = node.configuration().0.is_voter(server);

    match (trigger, from, to) {
        (Trigger::Restart, Down, Follower) => verb == Some("restart"),
        (Trigger::Recovery, Down, Follower) => verb == Some("force-recovery"),
        (Trigger::Crash, _, Down) => verb == Some("crash"),
        (Trigger::Edit, Candidate, Leader) => verb == Some("edit"),
        (Trigger::Timeout, _, PreCandidate) => is_timer && world.settings().raft.pre_vote,
        (Trigger::Timeout, _, Candidate) => is_timer && !keeps_term,
        (Trigger::PreVotes, PreCandidate, Candidate) => {
            !keeps_term && matches!(body, None | Some(Body::PreVoteResponse { .. }))
        }
        (Trigger::Transfer, _, Candidate) => matches!(body, Some(Body::TimeoutNow)),
        (Trigger::Votes, Candidate, Leader) => verb != Some("edit") && node.current_term().0 > 0,
        (Trigger::HigherTerm, _, Follower) => message.is_some_and(|it| it.term > old_term),
        (Trigger::CurrentLeader, PreCandidate | Candidate, Follower) => {
            keeps_term && node.leader() == transition.sender
        }
        (Trigger::GrantedVote, _, Follower) => keeps_term && node.voted_for() == transition.sender,
        (Trigger::LostQuorum, Leader, Follower) => {
            keeps_term && is_timer && world.settings().raft.check_quorum
        }
        (Trigger::Removal, Leader, Follower) => keeps_term && !is_voter,
        _ => false,
    }
}

#[test]
#[ignore = "slow"]
fn every_box_balances_after_every_record_and_every_trigger_fits_the_states() {
    let mut seen = BTreeSet::new();
    for seed in 0..test_scale::count(600).max(220) {
        let timeline = random_run_with(seed, |settings| {
            settings.raft.pre_vote = seed % 3 == 0;
            settings.raft.check_quorum = seed % 7 < 3;
            settings.raft.stickiness = seed % 11 < 3;
            if seed % 13 == 0 {
                settings.raft.off = settings.raft.off.with(raft::Rule::RemovedLeaderStepsDown);
            }
        });
        let script = timeline.branch().script();
        let all = timeline.branch().history().transitions();

        let mut run = Run::new(script);
        let mut first_roles: BTreeMap<NodeId, RoleKind> = BTreeMap::new();
        loop {
            let before = run.world().servers().to_vec();
            let mut boxes = [0; 6];
            for server in &before {
                boxes[*first_roles.entry(server.node().id()).or_insert(role(server)) as usize] += 1;
                boxes[role(server) as usize] -= 1;
            }
            let number = run.world().record().number;
            for kind in all.counts(number) {
                boxes[kind.latest.to as usize] += kind.count as i64;
                boxes[kind.latest.from as usize] -= kind.count as i64;
            }
            assert_eq!(boxes, [0; 6], "seed {seed}, record {number}");

            if number == timeline.record() {
                break;
            }
            run.step(script, timeline.now()).unwrap();
            for transition in &all.up_to(number + 1)[all.up_to(number).len()..] {
                let old = before.iter().find(|it| it.node().id() == transition.server).unwrap();
                let world = run.world();
                assert!(is_true(transition, old, world), "{transition:?} in {:?}", world.record());
                seen.insert(transition.trigger);
            }
        }
    }
    assert!(seen.len() >= 11, "{seen:?}");
}
