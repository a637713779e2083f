//! The steps at which a disabled rule caused a violation.
//!
//! A run is deterministic, so nothing is inferred from the rules that fired. A copy of the run continues with the
//! rule on, and either has the violation or does not.

use crate::check::violation::Violation;
use crate::play::replay::run_before;
use crate::play::run::Run;
use crate::play::timeline::Timeline;
use crate::play::world::World;
use crate::records::record::Record;
use crate::time::Time;
use alloc::vec::Vec;
use raft::{Guarantee, Rule, RuleSet};

/// The most records that are replayed for one violation. Beyond that, no further step is blamed.
const MAX_REPLAYED: u64 = 1_000_000;

/// A step that caused the violation, alone or together with others that skip the same rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SkippedRule {
    /// The disabled rule.
    pub rule: Rule,
    /// The record that the same state makes of the same input with that rule on.
    pub corrected: Record,
}

/// The replays that find the mistakes behind one violation.
pub(super) struct Blame<'a> {
    timeline: &'a Timeline,
    violation: Violation,
    /// The number of violations like it, up to its record.
    occurrences: usize,
    /// Its time.
    time: Time,
    /// The end of each replay. A violation that a rule only delays a little is still the same.
    until: Time,
    /// The number of records that may still be replayed.
    budget: u64,
}

impl<'a> Blame<'a> {
    /// The replays for a violation in the last record of this world.
    pub(super) fn new(timeline: &'a Timeline, world: &World, violation: Violation) -> Self {
        Self {
            timeline,
            violation,
            occurrences: occurrences(world, &violation),
            time: world.now(),
            until: world.now() + world.settings().longest_timeout(),
            budget: MAX_REPLAYED,
        }
    }

    /// The mistakes, each with the number of its record. `skips` are the records in which a disabled rule changed a
    /// step, and `suspects` those of them that concern the violation.
    pub(super) fn skipped_rules(
        mut self,
        skips: &[(u64, RuleSet)],
        suspects: &[u64],
    ) -> Vec<(u64, SkippedRule)> {
        let skipped = skips.iter().fold(RuleSet::NONE, |all, (_, rules)| all.union(*rules));
        let mut skipped_rules = Vec::new();

        // A rule that only delays the violation counts if no rule averts it.
        for until in [self.until, self.time] {
            self.until = until;
            for rule in skipped.iter() {
                self.add_skipped_rules(
                    RuleSet::NONE.with(rule),
                    skips,
                    suspects,
                    &mut skipped_rules,
                );
            }
            if !skipped_rules.is_empty() || skipped.iter().count() < 2 {
                self.drop_mere_timing(&mut skipped_rules);
                return skipped_rules;
            }
        }

        // Each of several rules may cause the violation alone.
        self.add_skipped_rules(skipped, skips, suspects, &mut skipped_rules);
        skipped_rules
    }

    /// Drops the rules of liveness from the mistakes behind a violation of safety, if it has others. Such a rule
    /// shifts the timers, so that a replay misses the violation by chance.
    fn drop_mere_timing(&self, mistakes: &mut Vec<(u64, SkippedRule)>) {
        let is_timing =
            |mistake: &SkippedRule| mistake.rule.property() == Some(Guarantee::Liveness);
        let has_other = mistakes.iter().any(|(_, mistake)| !is_timing(mistake));
        if has_other && !self.violation.property.is_liveness() {
            mistakes.retain(|(_, mistake)| !is_timing(mistake));
        }
    }

    /// Adds the steps at which these rules caused the violation, if it does not occur with them.
    fn add_skipped_rules(
        &mut self,
        rules: RuleSet,
        skips: &[(u64, RuleSet)],
        suspects: &[u64],
        skipped_rules: &mut Vec<(u64, SkippedRule)>,
    ) {
        let mut own_skips = Vec::new();
        for (record, skipped) in skips {
            if let Some(rule) = skipped.iter().find(|rule| rules.contains(*rule)) {
                own_skips.push((*record, rule));
            }
        }

        // The violation may need any one of several steps. The last step from which the rules avert it is then a
        // mistake, although correcting it alone changes nothing.
        let mut averted = 0;
        let mut too_late = own_skips.len();
        let Some(mut corrected) = self.avert(own_skips[0].0, rules, u64::MAX) else { return };
        while too_late - averted > 1 {
            let middle = averted.midpoint(too_late);
            match self.avert(own_skips[middle].0, rules, u64::MAX) {
                Some(record) => {
                    averted = middle;
                    corrected = record;
                }
                None => too_late = middle,
            }
        }
        let (record, rule) = own_skips[averted];
        skipped_rules.push((record, SkippedRule { rule, corrected }));

        // If that step decides alone, another one is a mistake only if it does too. Otherwise they decide together.
        let decides_alone = self.avert(record, rules, record).is_some();
        if self.budget == 0 {
            return;
        }
        for &(other, rule) in own_skips.iter().rev() {
            if other == record || !suspects.contains(&other) {
                continue;
            }

            let corrected = if !decides_alone {
                self.corrected(other, rules)
            } else if other < record {
                self.avert(other, rules, other)
            } else {
                None
            };
            skipped_rules
                .extend(corrected.map(|corrected| (other, SkippedRule { rule, corrected })));
        }
    }

    /// A record as it would be with these rules on.
    fn corrected(&self, record: u64, rules: RuleSet) -> Option<Record> {
        let mut run = run_before(self.timeline, record);
        enable(&mut run, rules);
        run.step(self.timeline.branch().script(), self.until).cloned()
    }

    /// Replays the run with these rules on from record `first` to record `last`. Returns the first of those records
    /// if the violation then does not occur.
    fn avert(&mut self, first: u64, rules: RuleSet, last: u64) -> Option<Record> {
        let script = self.timeline.branch().script();
        let mut run = run_before(self.timeline, first);
        let off = run.world().settings().raft.off;
        enable(&mut run, rules);
        let corrected = run.step(script, self.until)?.clone();

        run.world.cluster.verifies_skips = false;
        let mut known_violations = 0;
        loop {
            self.budget = self.budget.checked_sub(1)?;

            let world = run.world();
            if world.violations().len() > known_violations {
                known_violations = world.violations().len();
                if occurrences(world, &self.violation) >= self.occurrences {
                    return None;
                }
            }

            // An action of the script may disable the rules again.
            let record = world.record();
            if record.number == last {
                run.world.set_disabled_rules(off);
            } else if record.number < last && record.action().is_some() {
                enable(&mut run, rules);
            }

            if run.step(script, self.until).is_none() {
                return Some(corrected);
            }
        }
    }
}

fn enable(run: &mut Run, rules: RuleSet) {
    let off = run.world().settings().raft.off;
    run.world.set_disabled_rules(off.iter().filter(|rule| !rules.contains(*rule)).collect());
}

/// The number of violations so far that are the same as this one, whichever servers commit them.
fn occurrences(world: &World, violation: &Violation) -> usize {
    let is_same = |other: &Violation| {
        let has_same_subject = other.term == violation.term && other.index == violation.index;
        other.property == violation.property && (has_same_subject || other.property.is_liveness())
    };
    world.violations().iter().filter(|(_, other)| is_same(other)).count()
}
