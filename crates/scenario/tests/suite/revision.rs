//! Texts get the corrected simulator, and stored runs keep their revision.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use scenario::{Game, Level};
use sim::{Property, Settings, World};
use std::rc::Rc;

const LONG_LATENCY: &str = "\
servers 3
network latency 3600s
at 1ms timeout S1
at 1ms timeout S2
at 10ms drop-all all
at 10ms set network latency 10ms..20ms
end 10s
";

const SECOND_VOTE: &str = "\
servers 3
election timeout 60s
heartbeat 60s
network latency 60s
disk sync 0us
raft pre-vote on
rules off keeps-vote
at 10ms timeout S1
at 20ms timeout S2
at 30ms deliver S1->S2 #1
at 40ms deliver S2->S1 #1
at 50ms deliver S2->S1 #2
at 60ms deliver S1->S2 #2
at 70ms deliver S1->S3 #2
at 80ms deliver S3->S1 #1
at 90ms timeout S1 heartbeat
at 100ms timeout S3
at 110ms deliver S1->S3 #4
at 120ms deliver S2->S3 #2
at 130ms deliver S3->S2 #2
expect at 130ms election-safety breaks
";

fn played(revision: u32, lines: &str) -> World {
    let text = format!("raft-scenario 1\nrevision {revision}\n{lines}");
    scenario::play(&scenario::parse(&text).unwrap()).world
}

#[test]
fn a_dropped_message_delays_no_later_one() {
    assert!(played(1, LONG_LATENCY).leader().is_some());
    assert!(played(0, LONG_LATENCY).leader().is_none(), "older links keep their run");
}

#[test]
fn a_blocked_link_is_no_liveness_violation() {
    assert_eq!(played(0, LONG_LATENCY).violations(), []);
}

#[test]
fn a_second_vote_is_sent_whichever_server_it_is_for() {
    let swapped = SECOND_VOTE.replace("S1", "SX").replace("S2", "S1").replace("SX", "S2");
    let has_two_leaders = |revision| {
        [SECOND_VOTE, &swapped].map(|it| {
            played(revision, it)
                .violations()
                .iter()
                .any(|(_, it)| it.property == Property::ElectionSafety)
        })
    };
    assert_eq!(has_two_leaders(1), [true, true]);
    assert_eq!(has_two_leaders(0), [true, false], "older links keep their run");
}

#[test]
fn a_text_without_a_revision_has_the_fixes() {
    let scenario = scenario::parse(&format!("raft-scenario 1\n{LONG_LATENCY}")).unwrap();
    assert!(scenario::play(&scenario).world.leader().is_some());
    assert!(!scenario::print(&scenario).contains("revision"));
}

/// The link to a built-in puzzle holds only its moves, and the first ones were played in revision 0.
#[test]
fn every_game_of_a_built_in_puzzle_has_its_digest_of_revision_zero() {
    for puzzle in &scenario::LEVELS {
        let games = [0, Settings::REVISION].map(|revision| {
            let mut scenario = scenario::parse(puzzle.text).unwrap();
            scenario.script.settings.revision = revision;
            Game::new(Rc::new(Level::new(scenario).unwrap()))
        });

        for seed in 0..test_scale::count(300) {
            let [mut old, mut new] = games.clone();
            let mut chance = crate::common::Chance::new(seed);
            while !old.offered().is_empty() && old.turns.len() < 8 {
                let next = chance.of(&old.offered());
                old.play(next).unwrap();
                new.play(next).unwrap();
            }
            assert_eq!(old.world().digest(), new.world().digest(), "{:?}", old.moves());
        }
    }
}
