//! Any combination of disabled rules runs to its end, under every kind of action.

use crate::common::{Dice, any, on, try_something, with_real_mechanisms};
use raft::{Rule, RuleSet};
use sim::{Action, DurationRange, Script, Settings, Timeline};

/// More records than a healthy cluster has in such a run.
const MAX_RECORDS: u64 = 200_000;

fn settings(seed: u64, dice: &mut Dice) -> Settings {
    let mut settings =
        Settings { servers: dice.one_of(&[1, 2, 3, 3, 3, 4, 5]), ..Settings::default() };
    settings.link.in_order = dice.below(2) == 0;
    settings.link.latency = dice.one_of(&[DurationRange::ms(1, 5), DurationRange::ms(5, 90)]);
    settings.disk_sync = dice.one_of(&[DurationRange::ms(1, 3), DurationRange::ms(20, 60)]);
    settings.raft.leader_noop = dice.below(4) > 0;
    settings.repairs_losses = dice.below(4) == 0;
    settings.clients.sessions = dice.one_of(&[0, 4]);

    let raft = &mut settings.raft;
    raft.paxos = dice.below(8) == 0;
    raft.pre_vote = dice.below(4) == 0;
    raft.check_quorum = dice.below(4) == 0;
    raft.eager_commit = dice.below(4) == 0;
    raft.batch = dice.one_of(&[1, 64]);
    raft.snapshot_every = dice.one_of(&[0, 1, 3]);
    raft.snapshot_chunk = dice.one_of(&[8, 16_384, 16_384]);

    let share = dice.one_of(&[1, 2, 4, 12]);
    let switches = Rule::ALL.iter().copied().filter(|rule| rule.can_be_off());
    raft.off = switches.filter(|_| dice.below(share) == 0).collect();
    with_real_mechanisms(settings, seed)
}

#[test]
#[ignore = "slow"]
fn no_combination_of_switches_panics_or_hangs() {
    let verbs: Vec<_> = Action::verbs().collect();
    let mut decided = RuleSet::NONE;
    for seed in 0..test_scale::count(3_000).max(300) {
        let dice = &mut Dice::new(seed);
        let script = Script { settings: settings(seed, dice), seed, actions: Vec::new() };
        let mut timeline = Timeline::new(script);
        for count in 0..80 {
            on(&mut timeline, dice.one_of(&[1, 5, 20, 100]));
            let world = timeline.world();
            let action = if count % 3 == 0 {
                any(dice.one_of(&verbs), world, dice, count)
            } else {
                try_something(world, dice, count)
            };
            timeline.act(action).ok();
            assert!(timeline.record() < MAX_RECORDS, "seed {seed}");
        }

        let world = timeline.world();
        let missed = Rule::ALL.iter().copied().filter(|rule| world.rule_count(*rule).skipped > 0);
        decided = decided.union(missed.collect());
    }

    let figure_2 = ["§5.1", "§5.2", "§5.3", "§7"];
    for rule in Rule::ALL.iter().filter(|rule| figure_2.contains(&rule.section())) {
        assert!(!rule.can_be_off() || decided.contains(*rule), "{} never decided", rule.id());
    }
}
