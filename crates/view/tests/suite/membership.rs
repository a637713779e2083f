//! The names of servers that join and leave, and the sites that are cut off.

use crate::support::{WithRun, at_end, headline, run_view, server};
use playback::{ServerState, removed_servers};
use proptest::prelude::RngExt;
use proptest::test_runner::{RngAlgorithm, TestRng};
use raft::{NodeSet, Payload};
use sim::World;
use view::{Lab, Page};
use view_player::PlayerMsg;
use view_player::words::Language;

/// A run with two or three sites, in which servers join as voters and as learners, leave, and fail.
fn random_run(seed: u64) -> String {
    let mut rng = TestRng::from_seed(RngAlgorithm::ChaCha, &[seed.to_le_bytes(); 4].concat());
    let sites = ["site a S1 S2; site b S3 S4 S5", "site a S1 S2; site b S3; site c S4 S5"];
    let mut lines =
        format!("{}; rtt all 10ms; seed {seed}; at 0us timeout S1; ", sites[seed as usize % 2]);

    let actions = "add N, add N, add N learner, add A learner, add A, crash A, crash A, crash all, restart A, \
        restart all, isolate a, isolate b, partition A, heal, put x 1, remove A, remove A, members A S1 S3";
    let actions: Vec<&str> = actions.split(", ").collect();
    let has_removals = !seed.is_multiple_of(3);
    let mut ms = 300;
    let mut next = 6;
    for _ in 0..rng.random_range(2..8) {
        let action = actions[rng.random_range(0..actions.len() - if has_removals { 0 } else { 3 })];
        let one = [2, 4, 5][rng.random_range(0..3)];
        let line = action.replace('A', &format!("S{one}")).replace('N', &format!("S{next}"));
        next += usize::from(action.contains('N'));
        lines += &format!("at {ms}ms {line}; ");
        ms += [1, 15, 100, 600][rng.random_range(0..4)];
    }
    format!("{lines}end {ms}ms")
}

/// The servers that some log shows as members at one committed index, and not at the last.
fn removed_by_logs(world: &World) -> NodeSet {
    let longest = world.servers().iter().max_by_key(|it| it.last_commit_index());
    let longest = longest.expect("a server");
    let mut former = NodeSet::first(5);
    let mut latest = former;
    for (index, entry) in longest.node().log().iter_from(raft::Index(1)) {
        if let Payload::Configuration(configuration) = &entry.payload
            && index <= world.committed_through()
        {
            latest = configuration.members();
            former = former.union(latest);
        }
    }
    former.without(latest)
}

/// The name of a server in the ring and in its card.
fn names(lab: &mut Lab, number: u8) -> [String; 2] {
    lab.dispatch(PlayerMsg::Select(server(number)));
    let page = Page::of(lab, false);
    let shown =
        page.run().cluster.servers.iter().find(|it| it.id == server(number)).expect("a server");
    let in_ring = run_view(lab).cluster.state_name(shown, Language::ENGLISH);
    [in_ring.to_owned(), page.run().card.inspector.clone().expect("a card").state]
}

#[test]
fn nobody_is_removed_without_a_committed_removal_and_each_server_has_one_name() {
    let mut seen = Vec::new();
    for seed in 0..test_scale::count(400).max(80) {
        let lines = random_run(seed);
        let mut lab = at_end(&lines);
        let shown = headline(&mut lab);
        let world = lab.player().timeline().world().clone();

        let removed = removed_servers(&world);
        assert!(removed.without(removed_by_logs(&world)).is_empty(), "{lines}");
        let says_removed = format!("{} {}", shown.sentence, shown.detail).contains("removed");
        assert!(!says_removed || !removed.is_empty(), "{lines}: {shown:?}");

        for it in world.servers() {
            let state = ServerState::of(&world, it);
            let name = state.name(Language::ENGLISH);
            assert_eq!(names(&mut lab, it.node().id().number()), [name, name], "{lines}");
            seen.push(state);
        }

        // The sentence and the picture agree about the site that has a majority.
        let sites = run_view(&lab).cluster.sites.clone();
        if let Some(position) = sites.majority {
            let servers = sites.settings.among(world.all_servers())[position].servers();
            let is_majority =
                |voters: NodeSet| 2 * voters.intersection(servers).len() > voters.len();
            let mut voters = world.servers().iter().map(|it| it.node().configuration().0.voters);
            assert!(voters.any(is_majority), "{lines}");
        }
    }
    for state in [ServerState::Removed, ServerState::Joining, ServerState::NotMember] {
        assert!(seen.contains(&state), "{state:?}");
    }
}

#[test]
fn a_power_cut_while_a_server_joins_removes_nobody() {
    let mut lab = at_end(
        "servers 3; at 0us timeout S1; at 300ms add S4; at 301ms crash all; at 400ms restart S1; end 2s",
    );
    assert_eq!(lab.player().timeline().world().members(), NodeSet::first(3));
    assert_eq!(names(&mut lab, 2), ["Down", "Down"]);
}

#[test]
fn a_removal_that_was_overwritten_is_none() {
    let lab = at_end(
        "at 0us timeout S1; at 300ms isolate S1; at 310ms remove S5; at 320ms crash S1; \
         at 1.5s put x 1; at 2s crash all; end 2.1s",
    );
    assert_eq!(removed_servers(lab.player().timeline().world()), NodeSet::EMPTY);
}

#[test]
fn a_server_is_joining_until_its_own_log_gives_it_a_vote() {
    let lines =
        "servers 3; at 0us timeout S1; at 300ms add S4; at 300ms pause S4; at 500ms add S5 learner";
    let mut lab = at_end(&format!("{lines}; end 1s"));
    assert_eq!(names(&mut lab, 4), ["Joining", "Joining"]);
}

#[test]
fn only_voters_decide_which_site_is_cut_off() {
    for change in ["remove S4; at 800ms remove S5", "add S4 learner; at 800ms add S5 learner"] {
        for site in ["a", "b"] {
            let lab = at_end(&format!(
                "site a S1 S2; site b S3 S4 S5; rtt a b 10ms; at 0us timeout S1; at 500ms {change}; \
                 at 1.2s isolate {site}; end 3s"
            ));
            assert_eq!(run_view(&lab).cluster.sites.majority, Some(0), "{change}");
        }
    }
}

#[test]
fn a_write_waits_for_either_of_two_sites_that_are_equally_far() {
    let sites = "site a S1; site b S2; site c S3; rtt all 20ms; at 0us timeout S1";
    for (fault, awaited) in [("put x 1", "b or c,"), ("crash S2", "c,")] {
        let lab = at_end(&format!("{sites}; at 500ms {fault}; end 1s"));
        let health = playback::Health::of(lab.player().timeline().world());
        let last = health.conditions.last().expect("a condition").sentence(Language::ENGLISH);
        assert!(last.starts_with(&format!("Every write waits for {awaited}")), "{last}");
    }
}
