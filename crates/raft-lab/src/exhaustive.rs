//! Running a search from a moment for a given time, and its result as JSON.

use crate::{Result, interrupt};
use scenario::Language;
use serde::Serialize;
use sim::World;
use sim_search::{Answer, Bound, Bounds, Report};
use std::collections::BTreeMap;
use std::time::{Duration, Instant};

/// The default memory limit in megabytes.
pub(crate) const DEFAULT_MEMORY_LIMIT_MB: u16 = 1_024;

/// The result of a search.
#[derive(Debug, Serialize)]
pub(crate) struct Summary {
    found: bool,
    /// `found`, `none`, `not known` or `not finished`.
    answer: &'static str,
    /// The bounds to which the answer applies, and the states within them.
    bounds: Option<BTreeMap<&'static str, u8>>,
    states: Option<usize>,
    /// The bounds that were begun and have no answer.
    #[serde(rename = "unfinished")]
    unfinished_bounds: Option<BTreeMap<&'static str, u8>>,
    /// All bounds that were finished, without those that others include.
    #[serde(rename = "finished")]
    finished_bounds: Vec<BTreeMap<&'static str, u8>>,
    /// `exhaustive` or `random`, if a run was found.
    found_by: Option<&'static str>,
    random_runs: u64,
    assumptions: &'static str,
    /// True if a disk had unfinished writes at the start.
    unfinished_writes: bool,
    seconds: f64,
}

/// Calls `step` until it says that the answer is final, the time is up or the user interrupts. Returns the time taken.
/// Fails only if the handler for Ctrl-C cannot be installed.
pub(crate) fn advance_until_stopped(
    mut step: impl FnMut() -> bool,
    seconds: u64,
) -> Result<Duration> {
    interrupt::install()?;
    let start = Instant::now();
    let limit = Duration::from_secs(seconds);
    while !step() && start.elapsed() < limit && !interrupt::is_requested() {}
    Ok(start.elapsed())
}

impl Summary {
    pub(crate) fn of(result: &Report, took: Duration, world: &World) -> Self {
        let (answer, within) = match result.answer {
            Answer::Found(_) => (
                "found",
                if result.is_random { None } else { Some((result.bounds, result.states)) },
            ),
            Answer::NoneWithin(bounds, states) if world.has_unknown_logs() => {
                ("not known", Some((bounds, states)))
            }
            Answer::NoneWithin(bounds, states) => ("none", Some((bounds, states))),
            Answer::NotFinished => ("not finished", None),
        };

        let found = matches!(result.answer, Answer::Found(_));
        let method = if result.is_random { "random" } else { "exhaustive" };
        let is_unfinished = result.bounds != Bounds::default()
            && within.is_none_or(|(bounds, _)| bounds != result.bounds);
        Self {
            found,
            answer,
            bounds: within.map(|(bounds, _)| by_name(bounds)),
            states: within.map(|(_, states)| states),
            unfinished_bounds: if is_unfinished { Some(by_name(result.bounds)) } else { None },
            finished_bounds: result.finished.iter().copied().map(by_name).collect(),
            found_by: if found { Some(method) } else { None },
            random_runs: result.random_runs,
            assumptions: scenario::text!(Language::ENGLISH, "search-assumes"),
            unfinished_writes: playback::messages::search::is_writing(world),
            seconds: took.as_secs_f64(),
        }
    }
}

fn by_name(bounds: Bounds) -> BTreeMap<&'static str, u8> {
    Bound::ALL.into_iter().map(|bound| (bound.id(), bounds[bound])).collect()
}
