//! The speed of a search and of the judgement of histories.
//!
//!     cargo bench -p sim-search

use sim::{Settings, Time};
use sim_search::history::{Effect, Operation, Verdict, check_key};
use sim_search::{FaultMix, Search, SearchSpec};
use std::time::Instant;

/// The number of measurements, of which the median is printed.
const ROUNDS: usize = 5;

fn median(mut measure: impl FnMut() -> u128) -> u128 {
    let mut all: Vec<u128> = (0..ROUNDS).map(|_| measure()).collect();
    all.sort_unstable();
    all[ROUNDS / 2]
}

fn main() {
    let mut seed = 0;
    let rate = median(|| {
        seed += 1;
        let settings = Settings::default();
        let spec = SearchSpec {
            settings,
            property: None,
            varies_settings: true,
            mix: FaultMix::default(),
        };
        let (mut search, begin) = (Search::new(spec, seed), Instant::now());
        let progress = search.advance(2_000_000);
        u128::from(progress.clusters) * 1_000_000 / begin.elapsed().as_micros().max(1)
    });
    println!("{rate} clusters per second on one processor, all rules on");
    let operations: Vec<Operation> = (1..=100_000).map(put).collect();
    let took = median(|| {
        let begin = Instant::now();
        assert_eq!(check_key(&operations, 1_000), Verdict::Linearizable);
        begin.elapsed().as_millis()
    });
    println!("{took} ms for a history of 100,000 operations with distinct values");
}

/// Each begins before the one before it has ended.
fn put(request: u64) -> Operation {
    let (begin, end) = (Time(10 * request), Some(Time(10 * request + 15)));
    let effect = Effect::Put(request.to_string());
    Operation { request, begin, end, effect, answer: None, index: Some(request) }
}
