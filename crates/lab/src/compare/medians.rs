//! The figures of a scenario as it is written, over many seeds.

use super::pair;
use crate::Result;
use crate::parallel::Workers;
use crate::table::aligned;
use playback::internal::failover::{Options, percentile_rank};
use scenario::{Comparison, Scenario};
use sim::internal::Edit;
use sim::{Baseline, Figures, Script, Span, Time, Timeline};

/// A row of the table.
struct Figure {
    name: &'static str,
    value: fn(&Figures) -> u64,
    is_time: bool,
}

const FIGURES: [Figure; 5] = [
    Figure { name: "without a leader", value: |run| run.leaderless.0, is_time: true },
    Figure { name: "elections", value: |run| run.elections as u64, is_time: false },
    Figure { name: "messages", value: |run| run.messages, is_time: false },
    Figure { name: "bytes", value: |run| run.bytes, is_time: false },
    Figure { name: "requests answered", value: |run| run.answered as u64, is_time: false },
];

/// The medians and the 95th percentiles of each variant.
pub(super) fn table(scenario: &Scenario, options: &Options, workers: &Workers) -> Result<String> {
    let end = options.until.unwrap_or(scenario.end);
    let replays = workers.map(options.seeds as usize, |position| {
        let seed = scenario.script.seed.wrapping_add(position as u64);
        replay(Script { seed, ..scenario.script.clone() }, end, options)
    });
    let replays: Vec<Vec<Figures>> = replays.into_iter().collect::<Result<_>>()?;

    let mut heads = vec![format!("{} seeds", options.seeds)];
    heads.push(options.original_name(&scenario.script.settings));
    heads.extend(options.changes.iter().map(ToString::to_string));

    let mut rows = vec![heads];
    for figure in &FIGURES {
        let mut row = vec![figure.name.to_owned()];
        for variant in 0..=options.changes.len() {
            row.push(figure.cell(replays.iter().map(|variants| &variants[variant])));
        }
        rows.push(row);
    }

    let mut text = aligned(&rows) + "\nmedians, and 95th percentiles in parentheses";
    if scenario.script.acts.iter().any(|timed| Edit::of(&timed.act).is_some()) {
        text += "\nmodified Raft: each run makes the scenario's edits where it can";
    }
    Ok(text)
}

/// The figures of the original and of each variant, with one seed.
fn replay(script: Script, end: Time, options: &Options) -> Result<Vec<Figures>> {
    if options.changes.is_empty() {
        let mut timeline = Timeline::new(script);
        timeline.seek(end);
        return Ok(vec![Figures::of(timeline.branch(), timeline.world(), &Baseline::default())]);
    }

    let mut figures = Vec::new();
    for &change in &options.changes {
        let comparison = Comparison { from: options.from, change };
        let (mut timeline, since) = pair::play(script.clone(), end, &comparison)?;
        if figures.is_empty() {
            figures.push(Figures::of(timeline.branch(), timeline.world(), &since));
        }
        // A turn switches to the changed run.
        timeline.turn();
        figures.push(Figures::of(timeline.branch(), timeline.world(), &since));
    }
    Ok(figures)
}

impl Figure {
    fn cell<'a>(&self, runs: impl Iterator<Item = &'a Figures>) -> String {
        let mut values: Vec<u64> = runs.map(self.value).collect();
        values.sort_unstable();

        let [median, p95] = [50, 95].map(|percent| values[percentile_rank(values.len(), percent)]);
        if self.is_time {
            format!("{} ({})", Span(median), Span(p95))
        } else {
            format!("{median} ({p95})")
        }
    }
}
