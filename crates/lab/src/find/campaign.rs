//! A search on several processors.

use crate::{Outcome, interrupt};
use explore::internal::{half_shortened, is_at_limit};
use explore::{Found, Reached, Search, Wanted};
use sim::{Script, Time};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError, mpsc};
use std::thread;
use std::time::{Duration, Instant};

/// The number of records after which a thread looks whether it should stop.
const SLICE: u64 = 1_000;

/// The time after which it looks whether the user wants it to end.
const GLANCE: Duration = Duration::from_millis(20);

/// A search on several processors, and perhaps on several machines.
#[derive(Clone, Debug)]
pub(crate) struct Campaign {
    pub(crate) wanted: Wanted,
    /// The run that each one goes on from, and the moment; none if each begins anew.
    pub(crate) begin: Option<(Script, Time)>,
    /// The time after which it ends.
    pub(crate) length: Duration,
    /// The number of records after which each thread ends.
    pub(crate) records: u64,
    pub(crate) seed: u64,
    /// The part of a larger search: its number, from 0, and the number of all.
    pub(crate) shard: (u64, u64),
    pub(crate) jobs: usize,
}

/// The result of a search.
#[derive(Debug, Default)]
pub(crate) struct Result {
    pub(crate) shortest: Option<Found>,
    /// The time until the first run was found.
    pub(crate) first: Option<Duration>,
    pub(crate) worlds: u64,
    pub(crate) records: u64,
    pub(crate) took: Duration,
    /// The rules that decided in some cluster.
    pub(crate) reached: Reached,
}

/// The length of a run. The seed decides a tie, so that the order in which threads report does not.
fn length(found: &Found) -> (usize, u8, (u64, u64)) {
    explore::internal::run_length(&found.script, (found.at.0, found.script.seed))
}

impl Campaign {
    /// Searches, and passes on each run that is shorter than the last one.
    pub(crate) fn run(&self, mut notify: impl FnMut(&Found) -> Outcome) -> Outcome<Result> {
        let begin = Instant::now();
        let stops = AtomicBool::new(false);
        let worlds = AtomicU64::new(0);
        let records = AtomicU64::new(0);
        let reached = Mutex::new(Reached::default());
        let (sender, finds) = mpsc::channel();
        let (mut shortest, mut first): (Option<Found>, _) = (None, None);
        let result = thread::scope(|scope| {
            for job in 0..self.jobs as u64 {
                let sender = sender.clone();
                let seed = self.seed_of(job);
                let stops = &stops;
                let worlds = &worlds;
                let records = &records;
                let reached = &reached;
                scope.spawn(move || {
                    let (Some(mut search), mut last) = (self.search(seed), (0, 0)) else { return };
                    while (last.1 == 0 || !stops.load(Ordering::Relaxed))
                        && last.1 < self.records
                        && !is_at_limit(&search)
                    {
                        let progress = search.advance(SLICE.min(self.records - last.1));
                        worlds.fetch_add(progress.worlds - last.0, Ordering::Relaxed);
                        records.fetch_add(progress.records - last.1, Ordering::Relaxed);
                        last = (progress.worlds, progress.records);
                        if let Some(found) = search.shortest()
                            && progress.is_shorter
                        {
                            // The receiver is gone only after an output error.
                            drop(sender.send(found.clone()));
                        }
                    }
                    if let Some(found) = half_shortened(&search) {
                        drop(sender.send(found.clone()));
                    }
                    let mut all = reached.lock().unwrap_or_else(PoisonError::into_inner);
                    *all = all.or(search.reached());
                });
            }
            // Once the last thread has ended, there is nothing to wait for.
            drop(sender);
            let mut result = Ok(());
            // A thread may find a run in its last slice, so the loop ends only when all threads have.
            loop {
                if self.length <= begin.elapsed() || interrupt::is_asked() {
                    stops.store(true, Ordering::Relaxed);
                }
                let found = match finds.recv_timeout(GLANCE) {
                    Ok(found) => found,
                    Err(mpsc::RecvTimeoutError::Timeout) => continue,
                    Err(mpsc::RecvTimeoutError::Disconnected) => break,
                };
                if shortest.as_ref().is_none_or(|last| length(&found) < length(last)) {
                    first.get_or_insert_with(|| begin.elapsed());
                    result = notify(&found);
                    shortest = Some(found);
                }
                if result.is_err() {
                    break;
                }
            }
            stops.store(true, Ordering::Relaxed);
            result
        });
        result?;
        let worlds = worlds.into_inner();
        let records = records.into_inner();
        let reached = reached.into_inner().unwrap_or_else(PoisonError::into_inner);
        Ok(Result { shortest, first, worlds, records, took: begin.elapsed(), reached })
    }

    /// A search with this seed; none if nothing can go on from the moment.
    pub(crate) fn search(&self, seed: u64) -> Option<Search> {
        match &self.begin {
            Some((script, at)) => Search::after(self.wanted, script.clone(), *at, seed),
            None => Some(Search::new(self.wanted, seed)),
        }
    }

    /// The seed of one thread: no two threads of any shard have the same.
    const fn seed_of(&self, job: u64) -> u64 {
        let (shard, shards) = self.shard;
        let place = job * shards + shard;
        self.seed.wrapping_add(place.wrapping_mul(0x9e37_79b9_7f4a_7c15))
    }
}
