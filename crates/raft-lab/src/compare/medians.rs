//! The figures of a scenario as it is written, over many seeds.

use super::pair;
use crate::Result;
use crate::parallel::Workers;
use crate::records::seek_within_limit;
use crate::table::aligned;
use playback::failover::{Options, percentile_rank};
use scenario::{Comparison, Scenario};
use sim::{Action, Baseline, Duration, LEADER, Mark, Refusal, RunStats, Script, Time, Timeline};
use std::sync::OnceLock;

/// A row of the table.
struct Statistic {
    name: &'static str,
    value: fn(&RunStats) -> u64,
    is_time: bool,
}

const STATISTICS: [Statistic; 5] = [
    Statistic { name: "without a leader", value: |run| run.leaderless.0, is_time: true },
    Statistic { name: "elections", value: |run| run.elections as u64, is_time: false },
    Statistic { name: "messages", value: |run| run.messages, is_time: false },
    Statistic { name: "bytes", value: |run| run.bytes, is_time: false },
    Statistic { name: "requests answered", value: |run| run.answered as u64, is_time: false },
];

/// One variant with one seed.
struct Replay {
    stats: RunStats,
    /// True if an action was impossible, other than a client's request or a transfer to the leader.
    skips_action: bool,
    /// True if no leader was ever elected, or an action needed one before the first election.
    lacks_leader: bool,
}

/// The runs of a scenario as it is written.
pub(super) struct Replays {
    /// The name of each variant, and its run with each seed.
    variants: Vec<(String, Vec<Replay>)>,
    seeds: usize,
    has_edits: bool,
}

impl Replays {
    pub(super) fn play(
        scenario: &Scenario,
        options: &Options,
        end: Time,
        workers: &Workers,
    ) -> Result<Self> {
        let script = &scenario.script;
        let seeds = options.seeds as usize;
        // After one run has reached the limit of records, the others are not played.
        let failure = OnceLock::new();
        let by_seed = workers.map(seeds, |position| {
            if let Some(why) = failure.get() {
                return Err(String::clone(why));
            }
            let seed = script.seed.wrapping_add(position as u64);
            let replays = replay(Script { seed, ..script.clone() }, end, options);
            replays.map_err(|why| failure.get_or_init(|| why).clone())
        });

        let mut variants = vec![(options.original_name(&script.settings), Vec::new())];
        variants.extend(options.changes.iter().map(|change| (change.to_string(), Vec::new())));
        for replays in by_seed {
            for ((_, runs), replay) in variants.iter_mut().zip(replays?) {
                runs.push(replay);
            }
        }

        let has_edits = script.actions.iter().any(|timed| matches!(timed.action, Action::Edit(_)));
        Ok(Self { variants, seeds, has_edits })
    }

    /// True if the typical run of some variant had no leader to measure.
    pub(super) fn lack_leader(&self) -> bool {
        let mut variants = self.variants.iter();
        variants
            .any(|(_, runs)| 2 * runs.iter().filter(|run| run.lacks_leader).count() >= self.seeds)
    }

    /// The medians and the 95th percentiles of each variant.
    pub(super) fn table(&self) -> String {
        let mut heads = vec![format!("{} seeds", self.seeds)];
        heads.extend(self.variants.iter().map(|(name, _)| name.clone()));

        let mut rows = vec![heads];
        for figure in &STATISTICS {
            let mut row = vec![figure.name.to_owned()];
            for (_, runs) in &self.variants {
                row.push(figure.cell(runs.iter().map(|run| &run.stats)));
            }
            rows.push(row);
        }

        let mut text = aligned(&rows) + "\nmedians, and 95th percentiles in parentheses";
        for (name, runs) in &self.variants {
            let count = runs.iter().filter(|run| run.skips_action).count();
            if count > 0 {
                text += &format!("\n{name}: an action was impossible in {count} of these runs");
            }
        }
        if self.has_edits {
            text += "\nmodified Raft: each run makes the scenario's edits where it can";
        }
        text
    }
}

/// The runs of the original and of each variant, with one seed.
fn replay(script: Script, end: Time, options: &Options) -> Result<Vec<Replay>> {
    if options.changes.is_empty() {
        let mut timeline = Timeline::new(script);
        seek_within_limit(&mut timeline, end)?;
        return Ok(vec![Replay::of(&timeline, &Baseline::default())]);
    }

    let mut replays = Vec::new();
    for &change in &options.changes {
        let comparison = Comparison { from: options.from, change };
        let (mut timeline, since) = pair::play(script.clone(), end, &comparison)?;
        if replays.is_empty() {
            replays.push(Replay::of(&timeline, &since));
        }
        // A turn switches to the changed run.
        timeline.swap_compared();
        replays.push(Replay::of(&timeline, &since));
    }
    Ok(replays)
}

impl Replay {
    fn of(timeline: &Timeline, since: &Baseline) -> Self {
        let history = timeline.branch().history();
        let mut skipped =
            history.skipped_actions().iter().filter(|it| it.action.client_request().is_none());
        let election = history.markers().iter().find(|it| matches!(it.mark, Mark::Election(..)));
        let lacks_leader = match election {
            Some(election) => {
                skipped.clone().any(|it| it.time <= election.time && needs_leader(&it.refusal))
            }
            None => timeline.world().leader().is_none(),
        };

        Self {
            stats: RunStats::of(timeline.branch(), timeline.world(), since),
            skips_action: skipped.any(|it| !matches!(it.refusal, Refusal::AlreadyLeader(_))),
            lacks_leader,
        }
    }
}

fn needs_leader(refusal: &Refusal) -> bool {
    [Refusal::NoLeader, Refusal::NoSuchServer(LEADER)].contains(refusal)
}

impl Statistic {
    fn cell<'a>(&self, runs: impl Iterator<Item = &'a RunStats>) -> String {
        let mut values: Vec<u64> = runs.map(self.value).collect();
        values.sort_unstable();

        let [median, p95] = [50, 95].map(|percent| values[percentile_rank(values.len(), percent)]);
        if self.is_time {
            format!("{} ({})", Duration(median), Duration(p95))
        } else {
            format!("{median} ({p95})")
        }
    }
}
