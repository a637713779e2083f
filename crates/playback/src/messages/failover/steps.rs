//! The table of the steps that the original's outages follow.

use super::notes::Example;
use super::numbers::{grouped, rounded_bound, rounded_time};
use super::sentence::QUOTED_LINES;
use crate::failover::{Plan, Series, percentile_rank};
use scenario::{Language, text};
use sim::Time;

const MAX_ROWS: usize = 5;
/// The length of an outage that has not ended.
const ENDLESS: u64 = u64::MAX;

/// One step, or the outages that follow none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepRow {
    /// `crash S2 at 25s`.
    pub name: String,
    /// The number of trials with such an outage, their median, and the longest.
    pub cells: [String; 3],
    /// The longest outage.
    pub worst: Example,
}

/// The heads of the name and the cells.
#[must_use]
pub fn step_columns(language: Language) -> [&'static str; 4] {
    [
        text!(language, "trials-column-step"),
        text!(language, "trials-column-runs"),
        text!(language, "trials-column-median"),
        text!(language, "trials-column-longest"),
    ]
}

/// The outages after one step.
struct Group {
    step: Option<u64>,
    /// The longest of each trial, with the position of that trial.
    lengths: Vec<(u64, usize)>,
    longest: u64,
    worst: Example,
}

/// The worst steps, the worst first. None if there is only one, which the answer names.
pub(super) fn rows(original: &Series, language: Language) -> Vec<StepRow> {
    let mut groups = groups(original);
    if groups.len() < 2 {
        return Vec::new();
    }

    sim::sort_by_key(&mut groups, |group| ENDLESS - group.longest);
    groups.into_iter().take(MAX_ROWS).map(|group| group.row(&original.plan, language)).collect()
}

fn groups(original: &Series) -> Vec<Group> {
    let mut groups: Vec<Group> = Vec::new();
    for (position, trial) in original.trials.iter().enumerate() {
        for (number, outage) in trial.outages.iter().enumerate() {
            let length = if outage.is_open { ENDLESS } else { outage.period.length().0 };
            let example = Example { outage: Some(number), ..Example::of(0, position) };

            let step = outage.step;
            match groups.binary_search_by_key(&step, |group| group.step) {
                Ok(place) => groups[place].add(length, example),
                Err(place) => {
                    let lengths = vec![(length, position)];
                    groups.insert(place, Group { step, lengths, longest: length, worst: example });
                }
            }
        }
    }
    groups
}

impl Group {
    fn add(&mut self, length: u64, example: Example) {
        match self.lengths.last_mut() {
            Some((known, trial)) if *trial == example.trial => *known = length.max(*known),
            Some(_) | None => self.lengths.push((length, example.trial)),
        }

        if length > self.longest {
            self.longest = length;
            self.worst = example;
        }
    }

    fn row(mut self, plan: &Plan, language: Language) -> StepRow {
        self.lengths.sort_unstable();
        let (median, _) = self.lengths[percentile_rank(self.lengths.len(), 50)];
        let cell = |length, rounded: fn(u64) -> String| match length {
            ENDLESS => text!(language, "trials-cell-stuck").to_owned(),
            length => rounded(length),
        };

        let count = grouped(self.lengths.len());
        let cells = [count, cell(median, rounded_time), cell(self.longest, rounded_bound)];
        StepRow { name: self.name(plan, language), cells, worst: self.worst }
    }

    fn name(&self, plan: &Plan, language: Language) -> String {
        let Some(time) = self.step.map(Time) else {
            return text!(language, "trials-row-no-step").to_owned();
        };

        let actions = plan.step_text(time, QUOTED_LINES);
        if plan.adds_fault && time == plan.last_step {
            text!(language, "trials-row-added", acts = actions, time = time)
        } else {
            text!(language, "trials-row-step", acts = actions, time = time)
        }
    }
}
