//! A violation's story blames a rule only where it mattered, and has the events that it needs.

use crate::support::clusters::random_cluster;
use crate::support::{WithRun, at_end, open_any, scenario_of, seek};
use raft::{Rule, RuleSet};
use scenario::{Claim, corpus};
use sim::{Property, Run, Script, Time, Violation};
use std::fmt::Write;
use view::{Lab, Page};
use view_player::PlayerMsg;
use view_player::panel::StepView;
use view_player::tools::ViolationMsg;

/// The rows about the first violation of a property, or of any, the oldest first.
fn story(lab: &mut Lab, property: Option<Property>) -> Vec<StepView> {
    let mut violations = lab.player().timeline().world().violations().iter();
    let first = violations.find(|(_, it)| property.is_none_or(|property| it.property == property));
    lab.dispatch(PlayerMsg::SeekRecord(first.expect("a violation").0));

    let causes = Page::of(lab, false).run().why.causes.clone().expect("an explanation");
    causes.rows.iter().rev().cloned().collect()
}

fn sentences(lines: &str, property: Property) -> Vec<String> {
    story(&mut at_end(lines), Some(property)).into_iter().map(|row| row.headline).collect()
}

/// The rows that blame a rule.
fn blamed(lines: &str) -> Vec<(Rule, String)> {
    let rows = story(&mut at_end(lines), None).into_iter();
    rows.filter_map(|row| Some((row.skipped_rule?.rule, row.headline))).collect()
}

/// `UPDATE=1` rewrites the file. Read the changes before you accept them.
#[test]
fn the_stories_of_the_counterexamples_are_as_reviewed() {
    let mut text = String::new();
    for rule in Rule::ALL.iter().copied().filter(|rule| rule.property().is_some()) {
        let run = corpus::run_without(rule).unwrap();
        let mut lab = open_any(run);
        seek(&mut lab, scenario::parse(run).unwrap().end.0 / 1_000 + 1);

        if lab.player().timeline().world().violations().is_empty() {
            continue;
        }

        writeln!(text, "{}", rule.id()).unwrap();
        let last = scenario::parse(run).unwrap().expectations.last().map(|it| it.claim.clone());
        let harm =
            if let Some(Claim::Violates(_, property)) = last { Some(property) } else { None };
        for row in story(&mut lab, harm) {
            let mark = if row.skipped_rule.is_some() { '!' } else { ' ' };
            writeln!(text, "{mark} {}  {}", row.time, row.headline).unwrap();
            if let Some(skipped_rule) =
                row.skipped_rule.filter(|skipped_rule| !skipped_rule.with.is_empty())
            {
                writeln!(text, "         {}", skipped_rule.with).unwrap();
            }
        }
        text.push('\n');
    }

    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/suite/stories.txt");
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(path, &text).unwrap();
    }
    assert_eq!(text, std::fs::read_to_string(path).unwrap());
}

#[test]
fn a_rule_with_which_the_violation_still_occurs_is_not_blamed() {
    let rows = blamed(
        "servers 3; seed 1; network in-order off; rules off reverts-to-follower counts-acknowledgement; \
         at 0ms timeout S1; at 100ms put x 1; at 125ms delay-all acknowledgement 150ms; at 130ms put x 2; \
         at 600ms timeout S2; end 700ms",
    );
    assert!(!rows.is_empty() && rows.iter().all(|it| it.0 == Rule::RevertsToFollower), "{rows:?}");
}

#[test]
fn a_rule_is_blamed_for_the_elections_that_clash_and_not_for_an_earlier_one() {
    let rows = blamed(
        "servers 4; seed 1; rules off wins-election; at 0ms timeout S1; at 300ms partition S1 S2 | S3 S4; \
         at 300ms timeout S2; at 300ms timeout S3; end 400ms",
    );
    assert!(rows.len() == 2 && rows.iter().all(|it| it.1.contains("won term 2")), "{rows:?}");
}

fn violations(script: &Script, end: Time) -> Vec<(Time, Violation)> {
    let mut run = Run::new(script);
    let mut all = Vec::new();
    while let Some(record) = run.step(script, end).filter(|record| record.number < 5_000) {
        all.extend(record.consequences.violations.iter().map(|it| (record.time, *it)));
    }
    all
}

/// The oracle replays the whole script with one rule on.
#[test]
#[ignore = "slow"]
fn a_rule_is_blamed_in_random_runs_only_if_the_violation_needs_it() {
    let switches: Vec<Rule> = Rule::ALL.iter().copied().filter(|it| it.can_be_off()).collect();
    let mut stories = 0;
    let mut innocent = 0;
    for seed in 0..test_scale::count(4_000).max(300) {
        let pick = |step: usize| switches[(seed as usize * step + step) % switches.len()];
        let off: RuleSet = [1, 3, 7, 11, 13, 17].map(pick).into_iter().collect();
        let names: Vec<&str> = off.iter().map(Rule::id).collect();
        let switch = format!("rules off {}; at 0ms", names.join(" "));
        let lines = random_cluster(seed).replacen("at 0ms", &switch, 1);

        let scenario = scenario_of(&lines);
        let Some(&first) = violations(&scenario.script, scenario.end).first() else { continue };
        let occurs_with = |off: RuleSet| {
            let mut script = scenario.script.clone();
            script.settings.raft.off = off;
            violations(&script, first.0).contains(&first)
        };

        let mut lab = open_any(&crate::support::text_of(&lines));
        seek(&mut lab, first.0.0 / 1_000 + 1);
        let rows = story(&mut lab, None);
        let blamed: RuleSet =
            rows.iter().filter_map(|it| Some(it.skipped_rule.as_ref()?.rule)).collect();

        let needed: RuleSet = off.iter().filter(|rule| !occurs_with(off.without(*rule))).collect();
        if !needed.is_empty() || occurs_with(RuleSet::NONE) {
            assert_eq!(needed.union(blamed), needed, "{lines}");
        }

        // Only an edit, a damaged disk or bad timing can violate a property of correct Raft.
        let is_otherwise_safe = !["edit", "wipe", "corrupt"].iter().any(|it| lines.contains(it));
        if is_otherwise_safe && !first.1.property.is_liveness() {
            assert!(!blamed.is_empty(), "{lines}");
        }

        let skipped =
            off.iter().filter(|rule| lab.player().timeline().world().rule_count(*rule).skipped > 0);
        innocent += skipped.filter(|rule| !blamed.contains(*rule)).count();
        stories += 1;
    }
    assert!(stories > 20 && innocent > 5, "{stories} {innocent}");
}

#[test]
fn a_second_vote_is_one_violation_and_its_story_has_both_votes() {
    let lines = "servers 3; rules off one-vote-per-term; manual on; step timeout S1; step timeout S2; \
        step deliver S1->S2";
    let lab = at_end(lines);
    let [(_, violation)] = lab.player().timeline().world().violations() else {
        panic!("not one violation")
    };
    let sentence = scenario::explain_violation(violation, scenario::Language::ENGLISH);
    assert_eq!(sentence, "S2 voted twice in term 1.");

    let rows = sentences(lines, Property::OneVotePerTerm);
    assert_eq!(rows, ["S2 started an election for term 1.", "S2 voted for S1."]);
}

#[test]
fn a_story_keeps_the_first_of_many_edits_and_the_events_around_them() {
    let edits: String =
        (2..16).map(|term| format!("at 400ms edit S3 currentTerm {term}; ")).collect();
    let lines = format!(
        "servers 3; at 0ms timeout S1; at 100ms put x 1; at 300ms partition S1 S2 | S3; at 310ms put x 2; {edits}\
         at 410ms edit S3 members S3; at 420ms timeout S3; end 500ms"
    );
    let rows = sentences(&lines, Property::LeaderCompleteness);
    assert!(rows.iter().any(|row| row.contains("committed x = 2")), "{rows:#?}");
    assert_eq!(rows.iter().filter(|row| row.contains("currentTerm")).count(), 14, "{rows:#?}");
}

#[test]
fn every_vote_of_a_wrong_majority_is_blamed_if_no_single_one_decides() {
    let rows = blamed(
        "servers 5; seed 11; rules off up-to-date-log stale-response; at 730ms timeout S3; at 750ms timeout S4; \
         at 795ms timeout S3; end 830ms",
    );
    for voter in ["S2", "S5"] {
        assert!(rows.iter().any(|it| it.1.starts_with(&format!("{voter} voted"))), "{rows:?}");
    }
}

#[test]
fn the_replay_enables_the_blamed_rule_and_leaves_the_others_off() {
    let mut lab = at_end(
        "servers 3; seed 1; network in-order off; rules off reverts-to-follower counts-acknowledgement; \
         at 0ms timeout S1; at 100ms put x 1; at 125ms delay-all acknowledgement 150ms; at 130ms put x 2; \
         at 600ms timeout S2; end 700ms",
    );
    let rows = story(&mut lab, None);
    let mistake = rows.iter().find(|row| row.skipped_rule.is_some()).expect("a mistake");

    lab.dispatch(PlayerMsg::Violation(ViolationMsg::Replay));
    let world = lab.player().timeline().world();
    assert_eq!(world.settings().raft.off, RuleSet::NONE.with(Rule::CountsAcknowledgement));
    assert_eq!(world.record().number, mistake.record);
}

#[test]
fn a_rule_that_only_shifts_timers_is_not_blamed_for_a_stale_read() {
    let blamed = blamed(
        "servers 5; seed 92; rules off refusal-keeps-timer confirms-leadership; network in-order off; \
        at 150ms crash S5; at 230ms partition leader; at 310ms restart all; at 460ms timeout S5; \
        at 463ms heal; at 543ms partition leader; at 693ms read x read-index to S3; at 718ms put x 1; \
        at 721ms timeout S5; at 724ms timeout S4; at 804ms crash S3; at 884ms duplicate-all all; \
        at 1034ms restart all; at 1074ms put x 2 to S5; at 1084ms get x to S4; at 1109ms put x 3; \
        at 1259ms read y read-index to S5; end 1859ms",
    );
    let rules: Vec<&str> = blamed.iter().map(|(rule, _)| rule.id()).collect();
    assert_eq!(rules, ["confirms-leadership"]);
}
