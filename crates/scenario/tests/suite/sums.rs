//! Every sum that is printed is that of the decision, also while members change.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use raft::Rule;
use scenario::{Language, explain_in, parse};
use sim::{Record, Time, Timeline};
use std::fmt::Write;

/// The decisions that print a sum. The sentences about reads have none.
const DECISIONS: [Rule; 4] =
    [Rule::WinsElection, Rule::WinsPreVote, Rule::Commits, Rule::LosesQuorum];

/// Numbers below a bound that look random and are the same each time.
struct Dice(u64);

impl Dice {
    fn below(&mut self, bound: u64) -> u64 {
        self.0 =
            self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % bound
    }
}

/// A cluster whose members change while servers crash and want to lead.
fn storm(seed: u64) -> String {
    let mut dice = Dice(seed);
    let all = 3 + dice.below(3);
    let mut text = format!("raft-scenario 1\nservers {all}\nseed {seed}\n");
    if seed % 2 == 1 {
        text += "raft pre-vote on\nraft check-quorum on\n";
    }
    for step in 0..24 {
        let at = 400 + 45 * step + dice.below(40);
        let mut server = || 1 + dice.below(all);
        let one = server();
        let action = match server() + 2 * (step % 2) {
            1 => format!("members S{one} S{}", one % all + 1),
            2 => format!("crash S{one}"),
            3 => format!("restart S{one}"),
            4 => format!("remove S{one}"),
            _ => format!("timeout S{one}"),
        };
        writeln!(text, "at {at}ms {action}").unwrap();
    }
    text
}

/// The sums of a sentence: `2 of 3 needed`, or `3 votes, a majority is 3`.
fn sums(text: &str) -> Vec<(u32, u32)> {
    let words: Vec<&str> = text.split([' ', ',', ':', '.']).filter(|it| !it.is_empty()).collect();
    let number = |position: usize| words.get(position)?.parse::<u32>().ok();
    let of = |(position, word): (usize, &&str)| {
        if *word == "majority" {
            return Some(((0..position).rev().find_map(number)?, number(position + 2)?));
        }
        (*word == "of")
            .then(|| Some((number(position.checked_sub(1)?)?, number(position + 1)?)))
            .flatten()
    };
    words.iter().enumerate().filter_map(of).collect()
}

/// The sentence with which a record tells of this rule.
fn said(record: &Record, rule: Rule) -> Option<String> {
    let fired = record.consequences.rules.iter().find(|fired| fired.rule() == rule)?;
    Some(explain_in(record, fired, Language::ENGLISH).reason)
}

#[test]
fn a_printed_sum_is_enough_exactly_where_it_decides() {
    let (mut counted, mut joint, mut decided) = (0, 0, Vec::new());
    for seed in 0..150 {
        let text = storm(seed);
        let scenario = parse(&text).unwrap_or_else(|error| panic!("{text}: {error}"));
        let mut timeline = Timeline::new(scenario.script);
        while timeline.now() < Time::ms(1_700) {
            timeline.step_forward();
            let record = timeline.world().record();
            for (counts, wins) in
                [(Rule::CountsVote, Rule::WinsElection), (Rule::CountsPreVote, Rule::WinsPreVote)]
            {
                let Some(text) = said(record, counts) else { continue };
                let counts = sums(&text);
                assert!(!counts.is_empty(), "{text}");
                let is_enough = counts.iter().all(|(agree, needed)| needed <= agree);
                let has_won = record.consequences.rules.iter().any(|fired| fired.rule() == wins);
                assert_eq!(is_enough, has_won, "seed {seed}, {}: {text}", record.time);
                (counted, joint) = (counted + 1, joint + usize::from(1 < counts.len()));
            }
            for rule in DECISIONS {
                let Some(text) = said(record, rule) else { continue };
                let counts = sums(&text);
                let is_enough = counts.iter().all(|(agree, needed)| needed <= agree);
                assert!(!counts.is_empty(), "{text}");
                assert_eq!(is_enough, rule != Rule::LosesQuorum, "seed {seed}: {text}");
                decided.push(rule);
            }
        }
    }
    assert!(DECISIONS.iter().all(|rule| decided.contains(rule)));
    assert!(500 < counted && 5 < joint, "{counted} sums, {joint} of them of two configurations");
}
