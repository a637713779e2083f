//! Numbered tasks on several threads, with their progress on the standard error.

use std::io::{IsTerminal, Write, stderr};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

/// The time between two updates in a terminal, and between two lines in a log.
const TERMINAL_INTERVAL: Duration = Duration::from_millis(100);
const LOG_INTERVAL: Duration = Duration::from_secs(5);

/// A number of threads, and the progress of all the tasks that they will be given.
pub(crate) struct Workers {
    jobs: usize,
    total: usize,
    done: AtomicUsize,
    last_shown: Mutex<Instant>,
    is_terminal: bool,
    /// True if progress is also written to a file or a pipe.
    logs_progress: bool,
}

impl Workers {
    pub(crate) fn new(jobs: usize, total: usize) -> Self {
        Self {
            jobs,
            total,
            done: AtomicUsize::new(0),
            last_shown: Mutex::new(Instant::now()),
            is_terminal: stderr().is_terminal(),
            logs_progress: false,
        }
    }

    /// Reports progress outside a terminal too.
    pub(crate) const fn logging(mut self) -> Self {
        self.logs_progress = true;
        self
    }

    /// The results of the tasks from 0 to `count`, in that order. A single job runs on the calling thread.
    pub(crate) fn map<T: Send>(&self, count: usize, task: impl Fn(usize) -> T + Sync) -> Vec<T> {
        let next = AtomicUsize::new(0);
        let results = Mutex::new(Vec::from_iter((0..count).map(|_| None)));

        thread::scope(|scope| {
            for _ in 1..self.jobs.min(count) {
                // The threads that did start do all the work.
                let spawned = thread::Builder::new()
                    .spawn_scoped(scope, || self.work(count, &next, &task, &results));
                if spawned.is_err() {
                    break;
                }
            }
            self.work(count, &next, &task, &results);
        });

        let results = results.into_inner().unwrap_or_else(PoisonError::into_inner);
        results.into_iter().map_while(|result| result).collect()
    }

    /// Takes the next task and stores its result, until all `count` tasks are taken.
    fn work<T>(
        &self,
        count: usize,
        next: &AtomicUsize,
        task: impl Fn(usize) -> T,
        results: &Mutex<Vec<Option<T>>>,
    ) {
        loop {
            let position = next.fetch_add(1, Ordering::Relaxed);
            if position >= count {
                return;
            }

            let result = task(position);
            results.lock().unwrap_or_else(PoisonError::into_inner)[position] = Some(result);
            self.report_finished_task();
        }
    }

    /// Counts a task, and shows the progress if an update is due.
    fn report_finished_task(&self) {
        let done = self.done.fetch_add(1, Ordering::Relaxed) + 1;
        // If another thread is showing the progress, this one need not wait to do the same.
        let Ok(mut last_shown) = self.last_shown.try_lock() else { return };

        if self.is_terminal && last_shown.elapsed() >= TERMINAL_INTERVAL {
            // Progress that cannot be shown is no error.
            let _ = write!(stderr(), "\r{done}/{} ", self.total);
        } else if self.logs_progress && last_shown.elapsed() >= LOG_INTERVAL {
            note!("{done}/{} runs", self.total);
        } else {
            return;
        }
        *last_shown = Instant::now();
    }
}

impl Drop for Workers {
    fn drop(&mut self) {
        if self.is_terminal {
            let _ = write!(stderr(), "\r\x1b[K");
        }
    }
}
