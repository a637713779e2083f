//! Running a search from a moment for a given time, and its result as JSON.

use crate::{Outcome, interrupt};
use explore::internal::{Answer, Bound, Bounds, Report};
use scenario::Language;
use serde::Serialize;
use sim::World;
use std::collections::BTreeMap;
use std::time::{Duration, Instant};

/// The default memory limit in megabytes.
pub(crate) const DEFAULT_MB: u16 = 1_024;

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
    unfinished: Option<BTreeMap<&'static str, u8>>,
    /// All bounds that were finished, without those that others include.
    finished: Vec<BTreeMap<&'static str, u8>>,
    /// `exhaustive` or `random`, if a run was found.
    found_by: Option<&'static str>,
    random_runs: u64,
    assumptions: &'static str,
    /// True if a disk had unfinished writes at the start.
    unfinished_writes: bool,
    seconds: f64,
}

/// Calls `turn` until it says that the answer is final, the time is up or the user interrupts. Returns the time taken.
pub(crate) fn advance(mut turn: impl FnMut() -> bool, seconds: u64) -> Outcome<Duration> {
    interrupt::install()?;
    let begin = Instant::now();
    let length = Duration::from_secs(seconds);
    while !turn() && begin.elapsed() < length && !interrupt::is_asked() {}
    Ok(begin.elapsed())
}

impl Summary {
    pub(crate) fn of(result: &Report, took: Duration, world: &World) -> Self {
        let named =
            |bounds: Bounds| Bound::ALL.into_iter().map(|it| (it.id(), bounds[it])).collect();
        let (answer, within) = match result.answer {
            Answer::Found(_) => (
                "found",
                if result.is_random { None } else { Some((result.bounds, result.states)) },
            ),
            Answer::NoneWithin(bounds, states) if sim::internal::has_unknown_logs(world) => {
                ("not known", Some((bounds, states)))
            }
            Answer::NoneWithin(bounds, states) => ("none", Some((bounds, states))),
            Answer::NotFinished => ("not finished", None),
        };
        Self {
            found: matches!(result.answer, Answer::Found(_)),
            answer,
            bounds: within.map(|it| named(it.0)),
            states: within.map(|it| it.1),
            unfinished: (within.is_none_or(|it| it.0 != result.bounds)
                && result.bounds != Bounds::default())
            .then(|| named(result.bounds)),
            finished: result.finished.iter().copied().map(named).collect(),
            found_by: (answer == "found").then_some(if result.is_random {
                "random"
            } else {
                "exhaustive"
            }),
            random_runs: result.random_runs,
            assumptions: scenario::say!(Language::ENGLISH, "search-assumes"),
            unfinished_writes: playback::internal::search::is_writing(world),
            seconds: took.as_secs_f64(),
        }
    }
}
