//! The comparison from both sides: it accepts the listings of random runs, and rejects planted errors.

#[path = "../../sim/tests/common/mod.rs"]
mod common;

use crate::listing::{Listing, NoListing};
use crate::text::{Handler, LineId};
use crate::walk::PLANTED;
use common::{Dice, any, try_something};
use raft::Rule;
use sim::replay::{ServerStep, step_run};
use sim::{Action, Duration, Run, Script, Settings, Timeline};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Level {
    Plain,
    Extended,
    /// With a disabled rule, edits and forced recoveries too.
    Broken,
}

fn settings(level: Level, seed: u64, dice: &mut Dice) -> Settings {
    let mut settings =
        Settings { servers: dice.one_of(&[1, 2, 3, 3, 3, 4, 5, 5]), ..Settings::default() };
    settings.link.loss_ppm = dice.one_of(&[0, 0, 100_000]);
    settings.link.latency.max = Duration::ms(dice.one_of(&[15, 60]));
    settings.disk_sync.max = Duration::ms(dice.one_of(&[5, 40]));
    settings.raft.batch = dice.one_of(&[1, 2, 64]);
    settings.raft.fast_backtracking = dice.below(2) == 0;
    settings.raft.leader_noop = dice.below(4) > 0;

    if level >= Level::Extended {
        let raft = &mut settings.raft;
        for switch in [
            &mut raft.pre_vote,
            &mut raft.check_quorum,
            &mut raft.stickiness,
            &mut raft.eager_commit,
            &mut raft.parallel_disk,
        ] {
            *switch = dice.below(2) == 0;
        }
        raft.lease_reads = raft.stickiness;
        raft.snapshot_every = dice.one_of(&[0, 3]);
        raft.snapshot_chunk = dice.one_of(&[8, 16_384]);
        raft.catch_up_rounds = dice.one_of(&[0, 0, 3]);
        settings.clients.sessions = dice.one_of(&[0, 5]);
        settings = common::with_real_mechanisms(settings, seed);
    }
    if level == Level::Broken {
        let switches: Vec<_> = Rule::ALL.iter().filter(|rule| rule.can_be_off()).collect();
        settings.raft.off = settings.raft.off.with(*switches[seed as usize % switches.len()]);
    }
    settings
}

fn random_steps(level: Level, seed: u64) -> Vec<ServerStep> {
    let excluded: &[&str] = match level {
        Level::Plain => &[
            "edit",
            "force-recovery",
            "set",
            "add",
            "remove",
            "members",
            "snapshot",
            "transfer",
            "trouble",
        ],
        Level::Extended => &["edit", "force-recovery"],
        Level::Broken => &[],
    };
    let verbs: Vec<_> = Action::verbs().collect();
    let dice = &mut Dice::new(seed);
    let mut timeline =
        Timeline::new(Script { settings: settings(level, seed, dice), seed, actions: Vec::new() });
    for count in 0..120 {
        timeline.seek(timeline.now() + Duration::ms(dice.one_of(&[1, 5, 20, 150])));
        let world = timeline.world();
        let action = if count % 3 == 0 {
            any(dice.one_of(&verbs), world, dice, count)
        } else {
            try_something(world, dice, count)
        };
        let verb = verbs.iter().find(|verb| verb.number == action.to_parts().0).expect("a verb");
        if !excluded.contains(&verb.name) {
            timeline.act(action).ok();
        }
    }

    let script = timeline.branch().script();
    let mut run = Run::new(script);
    let mut steps = Vec::new();
    while run.world().record().number < timeline.record() {
        steps.extend(step_run(&mut run, script, timeline.now()).expect("a record"));
    }
    assert_eq!(run.world().digest(), timeline.world().digest(), "a capture changes nothing");
    steps
}

/// The numbers of rejected listings and of all.
fn rejections(level: Level) -> (usize, usize) {
    let mut rejected = BTreeMap::<_, usize>::new();
    let mut all = 0;
    for seed in 0..test_scale::count(300).max(35) {
        for step in random_steps(level, seed) {
            let Some(handler) = Handler::of(&step) else { continue };
            all += 1;
            if let Err(NoListing::Differs(subject)) = Listing::of(&step) {
                *rejected.entry((handler.id(), subject)).or_default() += 1;
            }
        }
    }

    let count = rejected.values().sum();
    println!("{count} of {all} rejected: {rejected:?}");
    assert!(all > 10_000);
    (count, all)
}

#[test]
fn plain_raft_always_has_its_listing() {
    assert_eq!(rejections(Level::Plain).0, 0);
}

#[test]
fn extensions_and_broken_raft_lose_under_three_percent() {
    for level in [Level::Extended, Level::Broken] {
        let (rejected, all) = rejections(level);
        assert!(rejected * 100 < all * 3);
    }
}

/// Inverts each condition, and adds one to each computed number.
#[test]
#[ignore = "slow"]
fn an_error_that_is_planted_in_a_line_is_caught() {
    const TRIES: usize = 40;
    let mut tries = BTreeMap::<String, usize>::new();
    let mut caught = BTreeSet::new();
    let mut missed = BTreeSet::new();
    let steps = |seed| random_steps(Level::Broken, seed).into_iter().map(move |it| (seed, it));
    for (seed, step) in (0..1_000).flat_map(steps) {
        // Only one seed in about fifty reaches the line of a disabled rule.
        if seed >= 100 && missed.is_subset(&caught) {
            break;
        }

        let Ok(right) = Listing::of(&step) else { continue };
        for row in right.rows.iter().filter(|row| row.state.is_reached()) {
            let name = LineId { handler: right.handler, id: row.line.id }.to_string();
            let count =
                tries.entry(format!("{name} {:?} {}", row.state, right.changes.len())).or_default();
            *count += 1;
            if *count > TRIES {
                continue;
            }

            PLANTED.set(row.line.id);
            match Listing::of(&step) {
                Err(_) => caught.insert(name),
                Ok(wrong) => wrong.rows != right.rows && missed.insert(name),
            };
            PLANTED.set("");
        }
    }

    println!("caught in {} lines; sometimes without a consequence in {missed:?}", caught.len());
    assert!(caught.len() > 90);
    assert!(missed.is_subset(&caught), "{:?}", &missed - &caught);
}

#[test]
fn every_line_has_a_name_of_its_own() {
    let names: BTreeSet<_> = LineId::all().map(|line| line.to_string()).collect();
    assert_eq!(names.len(), LineId::all().count());
    assert_eq!(LineId::from_name(" Append-Entries.Truncate").map(|line| line.id), Some("truncate"));
    assert_eq!(LineId::from_name("append-entries"), None);
}

/// A server that keeps either variable counts the votes of an earlier term, or acknowledges another leader's entries.
#[test]
fn each_line_that_takes_a_role_resets_the_variable_of_that_role() {
    let resets = [
        ("become follower", "matched ← 0"),
        ("become pre-candidate", "votes ← {self}"),
        ("become candidate", "votes ← ∅"),
    ];
    for (role, reset) in resets {
        let lines = Handler::ALL.into_iter().flat_map(|handler| handler.lines(true));
        let lines: Vec<_> = lines.filter(|line| line.text.contains(role)).collect();
        assert!(!lines.is_empty(), "{role}");
        for line in lines {
            assert!(line.text.contains(reset), "{}", line.text);
        }
    }
}
