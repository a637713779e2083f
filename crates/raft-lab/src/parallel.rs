//! Numbered tasks on several threads, with their progress on the standard error.

use crate::{Context, Result};
use indicatif::{ProgressBar, ProgressFinish};
use rayon::prelude::*;
use rayon::{ThreadPool, ThreadPoolBuilder};

/// A number of threads, and the progress of all the tasks that they will be given.
pub(crate) struct Workers {
    pool: ThreadPool,
    /// The progress, which only a terminal shows.
    progress: ProgressBar,
}

impl Workers {
    pub(crate) fn new(jobs: usize, total: usize) -> Result<Self> {
        let pool = ThreadPoolBuilder::new().num_threads(jobs.clamp(1, total.max(1))).build();
        Ok(Self {
            pool: pool.context("could not start the threads of --jobs")?,
            progress: ProgressBar::new(total as u64).with_finish(ProgressFinish::AndClear),
        })
    }

    /// The results of the tasks from 0 to `count`, in that order.
    pub(crate) fn map<T: Send>(&self, count: usize, task: impl Fn(usize) -> T + Sync) -> Vec<T> {
        // Tasks differ much in length, so each is handed out by itself.
        let results = (0..count).into_par_iter().with_max_len(1).map(&task);
        self.pool.install(|| results.inspect(|_| self.progress.inc(1)).collect())
    }
}
