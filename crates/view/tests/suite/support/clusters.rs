//! Random faulty clusters, and an oracle for whether one works.

use super::{play, put};
use proptest::prelude::RngExt;
use proptest::test_runner::{RngAlgorithm, TestRng};
use sim::{Outcome, RequestStatus, Target, World};

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Truth {
    Works,
    Unstable,
    Stuck,
}

/// Sends 30 writes in 100 election timeouts. The cluster works if one leader commits the last ten.
pub(crate) fn truth(world: &World) -> Truth {
    let mut world = world.clone();
    let timeout_ms = (world.settings().election_timeout.max.0 / 1_000).max(300);
    let mut writes = Vec::new();
    for _ in 0..30 {
        writes.push(world.step(put(Target::Leader, "truth")).consequences.request);
        play(&mut world, timeout_ms * 10 / 3);
    }
    play(&mut world, 3 * timeout_ms);

    let terms = writes.iter().map(|id| {
        let request = world.completed_from(0).find(|it| Some(it.id) == *id)?;
        let RequestStatus::Completed { outcome: Outcome::Acknowledged { .. }, .. } = request.status
        else {
            return None;
        };
        Some(request.entry.map(|entry| entry.term))
    });
    let terms: Vec<_> = terms.collect();
    if terms.iter().all(Option::is_none) {
        Truth::Stuck
    } else if terms[20..].iter().all(|term| term.is_some() && *term == terms[20]) {
        Truth::Works
    } else {
        Truth::Unstable
    }
}

/// Faults of every kind. A, B and N stand for two servers and a new one.
const FAULTS: &str = "crash A, crash A, crash A, pause A, partition A, partition A B, cut A<->all, \
    cut A<->B, cut A->B, cut all->A, cut A->all, disk A slow, disk A stalled, disk A full, clock A 10%, \
    clock A 50%, clock A 200%, clock A 1000%, jump A 200ms, set network loss 10%, set network loss 30%, \
    set network loss 80%, set network latency 50ms..100ms, set network latency 200ms..400ms, \
    set network bandwidth 500, set network bandwidth 5000, set network twice 30%, \
    set network in-order off, link A<->all network loss 60%, link all->A network latency 400ms, \
    crash A+wipe A+restart A, crash A+corrupt A 1, remove A, members A B, add N, add N learner, \
    transfer A, snapshot A, set heartbeat 400ms, set election timeout 20ms..40ms, \
    set disk sync 100ms..200ms, put y 1, put y 2 to A, edit A members A B, edit A currentTerm 9, \
    edit A votedFor B, edit A->B term 7, crash A+edit A lastLogIndex 1+restart A";

pub(crate) fn random_cluster(seed: u64) -> String {
    let mut rng = TestRng::from_seed(RngAlgorithm::ChaCha, &[seed.to_le_bytes(); 4].concat());
    let servers = [3, 3, 4, 5, 5, 7][rng.random_range(0..6)];
    let mut lines = format!("servers {servers}; seed {seed}; ");
    for (extension, fraction) in
        [("pre-vote", 0.25), ("check-quorum", 0.25), ("stickiness", 0.15), ("paxos", 0.06)]
    {
        if rng.random_bool(fraction) {
            lines += &format!("raft {extension} on; ");
        }
    }

    match seed % 7 {
        2 => lines += "raft polling on; raft fast-step-down on; ",
        3 | 5 => lines += "raft back-off on; ",
        4 => lines += "disk blocking on; ",
        6 => lines += "disk blocking on; disk tail 10%; disk tail-length 60ms; ",
        _ => {}
    }
    if seed % 5 == 3 {
        let rest: Vec<String> = (3..=servers).map(|number| format!("S{number}")).collect();
        let round_trip = [2, 20, 60][rng.random_range(0..3)];
        lines +=
            &format!("site a S1; site b S2; site c {}; rtt all {round_trip}ms; ", rest.join(" "));
    }

    lines += "at 0ms timeout S1; at 300ms put x 1; ";
    let faults: Vec<&str> = FAULTS.split(", ").collect();
    let mut ms = 500;
    for _ in 0..rng.random_range(1..=5) {
        let one = rng.random_range(0..servers);
        let other = (one + rng.random_range(1..servers)) % servers;
        let mut fault = faults[rng.random_range(0..faults.len())].to_owned();
        for (letter, place) in [('A', one), ('B', other), ('N', servers)] {
            fault = fault.replace(letter, &format!("S{}", place + 1));
        }
        for action in fault.split('+') {
            lines += &format!("at {ms}ms {action}; ");
        }
        ms += [20, 200, 700][rng.random_range(0..3)];
    }
    format!("{lines}end {}ms", ms + rng.random_range(0..3_000))
}
