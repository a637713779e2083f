//! Searches that end soon.

use raft::{Rule, RuleSet};
use sim::{
    Action, ClientAction, Duration, Property, RoleKind, Run, Script, Settings, Target, Time,
    TimedAction,
};
use sim_search::{Counterexample, Fault, FaultMix, Frequency, Search, SearchSpec};

fn without(id: &str) -> SearchSpec {
    let rule = Rule::ALL.iter().copied().find(|rule| rule.id() == id).expect("a rule");
    anything(RuleSet::NONE.with(rule))
}

/// Any failure, under any settings, without these rules.
fn anything(off: RuleSet) -> SearchSpec {
    let mut settings = Settings::default();
    settings.raft.off = off;
    SearchSpec { settings, property: None, varies_settings: true, mix: FaultMix::default() }
}

/// The shortest run after this many slices of work.
fn shortest(spec: SearchSpec, slices: u64, records: u64) -> Option<Counterexample> {
    let mut search = Search::new(spec, 7);
    for _ in 0..slices {
        search.advance(records);
    }
    search.shortest().cloned()
}

/// Five rules of different kinds, each with the most actions that its run may have.
#[test]
#[ignore = "slow"]
fn a_rule_that_is_off_violates_what_it_is_there_for() {
    for (id, max) in [
        ("commits", 1),
        ("counts-itself", 1),
        ("confirms-leadership", 4),
        ("snapshot-holds-sessions", 4),
        ("drops-log", 6),
    ] {
        let found = shortest(without(id), 20, 50_000).unwrap_or_else(|| panic!("{id}: nothing"));
        assert!(found.script.actions.len() <= max, "{id}: {:?}", found.script.actions);
        let property = found.failure.property().expect("a property breaks");
        let breaks = |off: RuleSet| {
            let mut script = found.script.clone();
            script.settings.raft.off = off;
            let mut run = Run::new(&script);
            while run.step(&script, found.at + Duration::ms(1)).is_some() {}
            run.world().violations().iter().any(|(_, violation)| violation.property == property)
        };
        assert!(breaks(found.script.settings.raft.off), "{id}: it breaks again");
        assert!(!breaks(RuleSet::NONE), "{id}: with all rules it holds");
    }
}

/// Each rule without which the algorithm continues without a word. It is counted all the same, and so
/// a search can continue from such a moment.
#[test]
#[ignore = "slow"]
fn a_rule_that_is_passed_over_in_silence_is_counted() {
    for id in [
        "entries-on-disk",
        "counts-itself",
        "commits",
        "both-majorities",
        "leaves-itself-out",
        "vote-on-disk",
        "counts-round",
    ] {
        let mut search = Search::new(without(id), 7);
        while search.shortest().is_none() {
            assert!(search.advance(50_000).records < 20_000_000, "{id}: nothing");
        }
        let Counterexample { script, at, .. } = search.shortest().expect("it is there");
        let mut run = Run::new(script);
        while run.step(script, *at).is_some() {}
        let off = script.settings.raft.off.iter().next().expect("a rule is off");
        assert!(0 < run.world().rule_count(off).skipped, "{id}: {:?}", script.actions);
    }
}

/// A cluster that hangs because its servers are down or cut off says nothing about a rule.
#[test]
#[ignore = "slow"]
fn without_the_found_fault_the_servers_of_a_cluster_that_hangs_agree() {
    for id in ["steps-back", "refusal-keeps-timer", "removed-leader-steps-down"] {
        let found = shortest(without(id), 10, 50_000).unwrap_or_else(|| panic!("{id}: nothing"));
        let mut script = found.script;
        script.settings.raft.off = RuleSet::NONE;
        let mut run = Run::new(&script);
        while run.step(&script, found.at).is_some() {}
        let leader = run.world().leader().and_then(|id| run.world().server(id)).expect("a leader");
        let (members, commit) =
            (leader.node().configuration().0.members(), leader.node().commit_index());
        for server in run.world().servers() {
            assert_ne!(server.role(), RoleKind::Down, "{id}: {:?}", script.actions);
            let is_member = members.contains(server.node().id());
            assert!(
                !is_member || server.node().commit_index() == commit,
                "{id}: {:?}",
                script.actions
            );
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_same_start_finds_the_same_run_however_it_is_sliced() {
    let all_at_once = shortest(without("up-to-date-log"), 1, 600_000);
    assert!(all_at_once.is_some());
    let mut search = Search::new(without("up-to-date-log"), 7);
    let mut found = Vec::new();
    while search.advance(1_000).records < 900_000 {
        found.extend(search.shortest().cloned());
    }
    assert!(found.contains(&all_at_once.expect("it is there")));
}

/// A short search. `cargo xtask test planted` asks for a longer one, with a fault in the algorithm.
#[test]
fn with_all_rules_on_nothing_fails() {
    let records = test_scale::count(1_000_000);
    let mut search = Search::new(anything(RuleSet::NONE), 7);
    while search.shortest().is_none() && search.advance(50_000).records < records {}
    assert_eq!(search.shortest(), None);
}

/// Rules that decide in no cluster of a search: a correct one never gets there, or only with more
/// bytes or requests than it has, or with elections as in Paxos.
const UNREACHED: [&str; 9] = [
    "conflicts-with-committed",
    "lost-its-identity",
    "not-in-paxos",
    "promises-entries",
    "replaces-entries",
    "snapshot-too-long",
    "takes-over-entries",
    "too-many-reads",
    "too-much-uncommitted",
];

/// A rule that never decides is not searched.
#[test]
fn every_rule_decides_in_some_cluster_of_a_search() {
    let mut search = Search::new(anything(RuleSet::NONE), 7);
    let missing = |search: &Search| -> Vec<&str> {
        let missing = search.coverage().missing().map(Rule::id);
        missing.filter(|id| !UNREACHED.contains(id)).collect()
    };
    while !missing(&search).is_empty() && search.advance(50_000).records < 10_000_000 {}
    assert_eq!(missing(&search), [""; 0]);
}

/// A run continues from a moment: what was before it stays, and the found actions are after it.
#[test]
fn a_search_goes_on_from_a_moment_of_a_run() {
    let write = ClientAction::Put("x".into(), "1".into(), Target::Leader);
    let before = TimedAction { at: Time::ms(300), events_before: 0, action: write.clone().into() };
    let later = TimedAction { at: Time::ms(900), events_before: 0, action: write.into() };
    let script = Script { seed: 5, actions: vec![before.clone(), later], ..Script::default() };
    let (spec, at) = (without("up-to-date-log"), Time::ms(500));
    let mut search = Search::continuing(spec, script.clone(), at, 7).expect("nothing broke");
    while search.shortest().is_none() {
        assert!(search.advance(50_000).records < 5_000_000);
    }
    search.advance(500_000);
    let found = search.shortest().expect("it is there").script.clone();
    assert_eq!((found.seed, &found.settings, &found.actions[0]), (5, &script.settings, &before));
    assert!(found.actions[1..].iter().all(|cue| at <= cue.at), "{:?}", found.actions);
    assert!(matches!(found.actions[1].action, Action::Setting(_)), "the rule is off from then on");
}

#[test]
fn a_search_for_another_property_goes_on_past_a_violation() {
    // A follower acknowledges the leader's no-op before it is on disk, which harms no client yet.
    let mut spec = without("entries-on-disk");
    spec.settings.servers = 3;
    spec.settings.disk_sync = sim::DurationRange::ms(20, 60);
    let script = Script { seed: 19, settings: spec.settings, ..Script::default() };
    let at = Time::ms(400);
    let mut timeline = sim::Timeline::new(script.clone());
    timeline.seek(at);
    let (_, earlier) = timeline.world().violations()[0];
    let asking =
        |property| Search::continuing(SearchSpec { property, ..spec }, script.clone(), at, 1);
    assert!(asking(None).is_none() && asking(Some(earlier.property)).is_none());

    let mut search = asking(Some(Property::WriteDurability)).expect("no write is lost yet");
    while search.shortest().is_none() {
        assert!(search.advance(50_000).records < 5_000_000);
    }
    let found = search.shortest().expect("it is there");
    assert_eq!(found.failure.property(), Some(Property::WriteDurability));
    assert!(found.script.actions.iter().all(|timed| timed.at >= at));
}

#[test]
fn a_search_for_any_violation_does_not_go_on_after_one() {
    let mut script = Script { seed: 1, ..Script::default() };
    script.settings = Settings { servers: 2, ..without("commits").settings };
    assert!(Search::continuing(without("commits"), script, Time::ms(900), 1).is_none());
}

#[test]
#[ignore = "slow"]
fn only_what_may_go_wrong_does() {
    let mut spec = without("up-to-date-log");
    let breaks = |spec: SearchSpec| shortest(spec, 20, 50_000).expect("a run that breaks");
    let cuts = |found: &Counterexample| {
        found.script.actions.iter().any(|cue| matches!(cue.action, Action::Link(_)))
    };
    for fault in Fault::ALL {
        spec.mix = spec.mix.with(fault, Frequency::Never);
    }
    // Of the faults are left timeouts at the wrong moment.
    assert!(!cuts(&breaks(spec)));
}
