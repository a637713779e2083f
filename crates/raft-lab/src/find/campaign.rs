//! A search on several processors.

use crate::{Result, interrupt};
use sim::{Script, Time};
use sim_search::{Counterexample, RuleCoverage, Search, SearchSpec, half_shortened, is_at_limit};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError, mpsc};
use std::thread;
use std::time::{Duration, Instant};

/// The number of records after which a thread checks whether it should stop.
const RECORDS_PER_SLICE: u64 = 1_000;

/// The interval at which the main thread checks the time limit and for an interrupt.
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// A search on several processors, and perhaps on several machines.
#[derive(Clone, Debug)]
pub(crate) struct Campaign {
    pub(crate) spec: SearchSpec,
    /// The run and the moment that every random run continues; none if each starts a new cluster.
    pub(crate) continues_from: Option<(Script, Time)>,
    /// The time after which it ends.
    pub(crate) time_limit: Duration,
    /// The number of records after which each thread ends.
    pub(crate) records: u64,
    pub(crate) seed: u64,
    /// The part of a larger search: its number, from 0, and the number of all.
    pub(crate) shard: (u64, u64),
    pub(crate) jobs: usize,
}

/// The result of a search.
#[derive(Debug, Default)]
pub(crate) struct SearchResult {
    pub(crate) shortest: Option<Counterexample>,
    /// The time until the first run was found.
    pub(crate) first: Option<Duration>,
    pub(crate) worlds: u64,
    pub(crate) records: u64,
    pub(crate) took: Duration,
    /// The rules that decided in some cluster.
    pub(crate) coverage: RuleCoverage,
}

/// The state that the threads of a search share.
#[derive(Default)]
struct Shared {
    must_stop: AtomicBool,
    worlds: AtomicU64,
    records: AtomicU64,
    coverage: Mutex<RuleCoverage>,
}

/// The length of a run. The seed decides a tie, so that the order in which threads report does not.
fn shortness_key(found: &Counterexample) -> (usize, u8, (u64, u64)) {
    sim_search::run_length(&found.script, (found.at.0, found.script.seed))
}

impl Campaign {
    /// Searches, and passes on each run that is shorter than the last one.
    pub(crate) fn run(
        &self,
        mut notify: impl FnMut(&Counterexample) -> Result<()>,
    ) -> Result<SearchResult> {
        let start = Instant::now();
        let shared = Shared::default();
        let (sender, finds) = mpsc::channel();
        let mut result = SearchResult::default();

        thread::scope(|scope| {
            for job in 0..self.jobs as u64 {
                let sender = sender.clone();
                let shared = &shared;
                scope.spawn(move || self.work(job, shared, &sender));
            }
            // The channel now closes when the last thread ends.
            drop(sender);

            // A thread may find a run in its last slice, so the loop waits for all of them.
            loop {
                if start.elapsed() >= self.time_limit || interrupt::is_requested() {
                    shared.must_stop.store(true, Ordering::Relaxed);
                }
                let found = match finds.recv_timeout(POLL_INTERVAL) {
                    Ok(found) => found,
                    Err(mpsc::RecvTimeoutError::Timeout) => continue,
                    Err(mpsc::RecvTimeoutError::Disconnected) => return Ok(()),
                };

                let is_shorter = result
                    .shortest
                    .as_ref()
                    .is_none_or(|last| shortness_key(&found) < shortness_key(last));
                if is_shorter {
                    result.first.get_or_insert_with(|| start.elapsed());
                    if let Err(why) = notify(&found) {
                        shared.must_stop.store(true, Ordering::Relaxed);
                        return Err(why);
                    }
                    result.shortest = Some(found);
                }
            }
        })?;

        Ok(SearchResult {
            worlds: shared.worlds.into_inner(),
            records: shared.records.into_inner(),
            coverage: shared.coverage.into_inner().unwrap_or_else(PoisonError::into_inner),
            took: start.elapsed(),
            ..result
        })
    }

    /// Searches on one thread, and sends each run that is shorter than its previous one.
    fn work(&self, job: u64, shared: &Shared, finds: &mpsc::Sender<Counterexample>) {
        let Some(mut search) = self.search(self.seed_of(job)) else { return };
        let mut worlds = 0;
        let mut records = 0;

        while records < self.records && !is_at_limit(&search) {
            // Each thread plays at least one slice, even with no time left.
            if records > 0 && shared.must_stop.load(Ordering::Relaxed) {
                break;
            }

            let progress = search.advance(RECORDS_PER_SLICE.min(self.records - records));
            shared.worlds.fetch_add(progress.clusters - worlds, Ordering::Relaxed);
            shared.records.fetch_add(progress.records - records, Ordering::Relaxed);
            worlds = progress.clusters;
            records = progress.records;
            if progress.is_shorter
                && let Some(found) = search.shortest()
            {
                // Nobody receives after an output error.
                drop(finds.send(found.clone()));
            }
        }

        // A run whose shrinking was interrupted is still a finding.
        if let Some(found) = half_shortened(&search) {
            drop(finds.send(found.clone()));
        }
        let mut reached = shared.coverage.lock().unwrap_or_else(PoisonError::into_inner);
        *reached = reached.union(search.coverage());
    }

    /// A search with this seed; none if the run cannot be continued from its moment.
    pub(crate) fn search(&self, seed: u64) -> Option<Search> {
        match &self.continues_from {
            Some((script, at)) => Search::continuing(self.spec, script.clone(), *at, seed),
            None => Some(Search::new(self.spec, seed)),
        }
    }

    /// The seed of one thread: no two threads of any shard have the same.
    const fn seed_of(&self, job: u64) -> u64 {
        let (shard, shards) = self.shard;
        let thread_number = job * shards + shard;
        self.seed.wrapping_add(thread_number.wrapping_mul(0x9e37_79b9_7f4a_7c15))
    }
}
