//! The work of one thread, and the messages between it and the page.

use playback::failover::{Options, Study, Trial};
use scenario::Scenario;
use serde::{Deserialize, Serialize};

/// The trials that a study still lacks, or one thread's share of them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TrialTask {
    number: u32,
    scenario: String,
    words: Vec<String>,
    /// The number of trials that each series has.
    played: Vec<usize>,
    worker: usize,
    workers: usize,
}

/// Consecutive trials of one series.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TrialBatch {
    /// The number of the task.
    pub(super) number: u32,
    pub(super) series: usize,
    /// The position of the first trial.
    pub(super) first: usize,
    pub(super) trials: Vec<Trial>,
}

impl TrialTask {
    pub(super) fn new(number: u32, study: &Study) -> Self {
        let mut scenario = Scenario { script: study.original.clone(), ..Scenario::default() };
        scenario.end = scenario.default_end();
        Self {
            number,
            scenario: scenario::print(&scenario),
            words: study.options.words(),
            played: study.series.iter().map(|series| series.trials.len()).collect(),
            worker: 0,
            workers: 1,
        }
    }

    /// The share of one of so many threads.
    #[must_use]
    pub fn share(&self, worker: usize, workers: usize) -> Self {
        Self { worker, workers, ..self.clone() }
    }

    /// Plays the trials, until `send` returns false. False if the task cannot be read.
    pub fn run(&self, send: &mut dyn FnMut(TrialBatch) -> bool) -> bool {
        let (options, _) = Options::from_words(&self.words);
        let seeds = options.seeds as usize;
        let Ok(scenario) = scenario::parse(&self.scenario) else { return false };
        let Ok(study) = Study::new(&scenario, options) else { return false };

        for (position, (series, played)) in study.series.iter().zip(&self.played).enumerate() {
            let size = batch_size(series.plan.estimated_events());
            for first in (played + self.worker * size..seeds).step_by(self.workers * size) {
                let trials =
                    (first..seeds).take(size).map(|it| series.plan.play(it, true)).collect();
                if !send(TrialBatch { number: self.number, series: position, first, trials }) {
                    return true;
                }
            }
        }
        true
    }
}

/// The number of trials in about a tenth of a second. The page is redrawn after each batch.
fn batch_size(events_per_trial: u64) -> usize {
    const EVENTS: u64 = 60_000;
    (EVENTS / events_per_trial.max(1)).clamp(1, 125) as usize
}
