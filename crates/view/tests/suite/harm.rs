//! The counterexample of a safety rule ends where a client is harmed, and its story leads there from the mistake.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use crate::support::{WithRun, open};
use crate::walkthrough::watch;
use raft::{Guarantee, Rule, RuleSet};
use scenario::{Claim, corpus};
use sim::{Duration, Property, Script, Time, Timeline};
use sim_search::history::{self, Verdict};
use view::Page;
use view::msg::Msg;
use view::tools::SettingsMsg;
use view_player::PlayerMsg;
use view_player::words::Language;

/// The rules whose run ends at an internal property. `docs/rules.md` says what each shows.
const WITHOUT_HARM: [&str; 2] = ["current-term-only", "drops-log"];

/// Each rule that protects an internal property, with the time and the kind of its harm.
fn harms() -> Vec<(Rule, Time, Property)> {
    let mut harms = Vec::new();
    for &rule in Rule::ALL {
        let is_internal = rule
            .property()
            .is_some_and(|it| !matches!(it, Guarantee::Liveness | Guarantee::Linearizability));
        if !is_internal || WITHOUT_HARM.contains(&rule.id()) {
            continue;
        }

        let scenario = scenario::parse(corpus::run_without(rule).unwrap()).unwrap();
        let Claim::Violates(at, property) = scenario.expectations.last().unwrap().claim else {
            panic!("{}: it expects no violation", rule.id());
        };
        harms.push((rule, at, property));
    }
    assert_eq!(harms.len(), 29);
    harms
}

fn verdict(script: Script, end: Time) -> Verdict {
    let mut timeline = Timeline::new(script);
    timeline.seek(end);
    history::check_all(timeline.world(), 100_000)
}

/// The linearizability checker sees only the clients' history, and shares no code with the checks of the properties.
#[test]
fn no_order_explains_what_the_clients_saw_unless_the_rule_is_on() {
    for (rule, at, property) in harms() {
        let text = corpus::run_without(rule).unwrap();
        let (actions, _) = text.split_once("\nexpect ").unwrap();
        let end = at + Duration::ms(3_000);

        // A client notices a lost write when it next reads.
        let later = at + Duration::ms(1);
        let read = at + Duration::ms(2_000);
        let ending = if property == Property::WriteDurability {
            format!("at {later} restart all\nat {read} get x")
        } else {
            String::new()
        };

        let mut script = scenario::parse(&format!("{actions}\n{ending}\n")).unwrap().script;
        assert!(matches!(verdict(script.clone(), end), Verdict::Impossible(_)), "{}", rule.id());
        script.settings.raft.off = RuleSet::NONE;
        assert_eq!(verdict(script, end), Verdict::Linearizable, "{}", rule.id());
    }
}

#[test]
fn it_plays_to_the_harm_at_once_and_tells_a_short_story_with_the_mistake() {
    for (rule, at, property) in harms() {
        let mut store = open("");
        store.dispatch(Msg::Settings(SettingsMsg::RunWithout(rule)));
        while store.player().is_moving() && store.player().timeline().now() <= at {
            store.dispatch(PlayerMsg::Tick(100.0));
        }
        assert_eq!(store.player().timeline().now(), at, "{}", rule.id());

        // Only the run's first violation takes precedence over the harm.
        let world = store.player().timeline().world();
        let chain = store.player().timeline().causal_chain(world.record().number).unwrap();
        let is_first = world.violations()[0] == (chain.record, chain.violation);
        assert!(chain.violation.property == property || is_first, "{}", rule.id());

        let rows = Page::of(&store, false).run().why.causes.clone().unwrap().rows.clone();
        let mut skipped = rows.iter().filter_map(|row| row.skipped_rule.as_ref());
        let names_write = rows.iter().any(|row| row.headline.contains(" was acknowledged at "));
        assert!(names_write, "{}: {rows:#?}", rule.id());
        assert!(rows.len() <= 8 && skipped.any(|it| it.rule == rule), "{}: {rows:#?}", rule.id());
    }
}

#[test]
fn its_walkthrough_has_the_mistake_once_and_ends_with_the_harm_alone() {
    for (rule, at, _) in test_scale::sample(harms()) {
        let mut store = open("");
        store.dispatch(Msg::Settings(SettingsMsg::RunWithout(rule)));
        store.dispatch(PlayerMsg::Seek(at));
        let notes = watch(&mut open(&store.link().unwrap()));

        let instead = Language::ENGLISH.part(scenario::rows!("off"), rule.id(), 0);
        let mistake = notes.iter().find(|note| note.starts_with("The mistake: S"));
        assert_eq!(mistake.map(|it| it.matches(instead).count()), Some(1), "{notes:#?}");

        let last = notes.last().unwrap();
        assert_eq!(last.matches("Violated: ").count(), 1, "{last}");
        assert!(last.contains("The outcome: ") && !last.contains("Writes can commit"), "{last}");
    }
}

#[test]
fn the_client_marks_each_read_that_misses_a_write_and_no_other() {
    for (rule, at, property) in harms() {
        let mut store = open("");
        store.dispatch(Msg::Settings(SettingsMsg::RunWithout(rule)));
        store.dispatch(PlayerMsg::Seek(at));

        let requests = Page::of(&store, false).run().client.requests.clone();
        let stale = requests.iter().filter(|it| it.outcome == "stale").count();
        assert_eq!(stale, usize::from(property == Property::LinearizableReads), "{requests:#?}");
    }
}

#[test]
fn a_forgotten_vote_is_blamed_on_the_first_vote_and_the_crash() {
    let mut store = open("");
    store.dispatch(Msg::Settings(SettingsMsg::RunWithout(Rule::VoteOnDisk)));
    store.dispatch(PlayerMsg::Seek(Time::ms(240)));

    let rows = Page::of(&store, false).run().why.causes.clone().unwrap().rows.clone();
    let mistake = rows.iter().find(|row| row.skipped_rule.is_some()).unwrap();
    assert_eq!(mistake.headline, "S2 voted for S3 in term 1.");
    assert!(rows.iter().any(|row| row.headline.starts_with("S2 crashed")), "{rows:#?}");
}
