//! Measures our exhaustive search and `stateright` on the same unreduced model, in the same run: three servers, one
//! term and one command. Then measures the time to the counterexample of each rule that the model has,
//! alone in a small cluster, and together with the random search in a cluster of five.
//!
//! Run with `cargo bench -p peers --bench exhaustive`. Each figure is the median of five rounds that take turns.

#[path = "../tests/common/mod.rs"]
mod common;

use ours::{Rule, RuleSet};
use sim::{Script, Settings, Timeline};
use sim_search::{
    Answer, Bound, Bounds, CombinedSearch, ExhaustiveSearch, Goal, Pass, Plan, small_cluster,
};
use std::alloc::{GlobalAlloc, Layout, System};
use std::sync::atomic::AtomicUsize;
use std::sync::atomic::Ordering::Relaxed;
use std::time::{Duration, Instant};

/// The system's allocator, which notes the most bytes in use. Only one thread works at a time.
struct Counting;

static BYTES: AtomicUsize = AtomicUsize::new(0);
static PEAK: AtomicUsize = AtomicUsize::new(0);

fn count(freed: usize, taken: usize) {
    let bytes = (BYTES.load(Relaxed) + taken).saturating_sub(freed);
    BYTES.store(bytes, Relaxed);
    PEAK.store(PEAK.load(Relaxed).max(bytes), Relaxed);
}

// SAFETY: every call goes to the system's allocator as it came.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        count(0, layout.size());
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, place: *mut u8, layout: Layout) {
        count(layout.size(), 0);
        unsafe { System.dealloc(place, layout) }
    }

    unsafe fn realloc(&self, place: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        count(layout.size(), size);
        unsafe { System.realloc(place, layout, size) }
    }
}

#[global_allocator]
static ALLOCATOR: Counting = Counting;

/// The time, the peak memory in bytes, and the result.
fn measure(work: impl FnOnce() -> usize) -> (Duration, usize, usize) {
    let (before, begin) = (BYTES.load(Relaxed), Instant::now());
    PEAK.store(before, Relaxed);
    let result = work();
    (begin.elapsed(), PEAK.load(Relaxed) - before, result)
}

fn print_median(name: &str, mut rounds: Vec<(Duration, usize, usize)>) {
    rounds.sort();
    let (time, bytes, result) = rounds[rounds.len() / 2];
    println!("| {name} | {result} | {} ms | {} MB |", time.as_millis(), bytes.div_ceil(1 << 20));
}

/// The number of actions of the counterexample; none if the model does not have the rule.
fn counterexample(rule: Rule) -> Option<usize> {
    let settings = small_cluster(RuleSet::NONE.with(rule));
    let timeline = Timeline::new(Script { settings, ..Script::default() });
    let mut search =
        ExhaustiveSearch::new(&timeline, Goal::Violation(None), Plan::Increasing, 1 << 30).ok()?;
    while !search.advance(10_000).is_final() {}
    let Answer::Found(example) = &search.report().answer else { panic!("none for {}", rule.id()) };
    Some(example.script.actions.len())
}

/// The search that finds a counterexample with five servers within five seconds, and its time.
fn combined(rule: Rule) -> String {
    let settings = Settings { servers: 5, ..small_cluster(RuleSet::NONE.with(rule)) };
    let (timeline, begin) =
        (Timeline::new(Script { settings, ..Script::default() }), Instant::now());
    let mut search =
        CombinedSearch::new(&timeline, Goal::Violation(None), 1 << 30).expect("it can start");
    while !search.is_final() && begin.elapsed() < Duration::from_secs(5) {
        search.advance();
    }
    let name = if search.report().is_random { "random" } else { "exhaustive" };
    format!(
        "{} | {} ms",
        if search.is_final() { name } else { "none" },
        begin.elapsed().as_millis()
    )
}

fn main() {
    let model =
        || common::model(3, Bounds::default().with(Bound::Terms, 1).with(Bound::Commands, 1));
    let ours = || {
        let mut pass = Pass::new(model());
        pass.advance(usize::MAX);
        pass.states()
    };
    let (ours, theirs) =
        (0..5).map(|_| (measure(ours), measure(|| common::their_states(model())))).unzip();
    println!("| search | states | time | peak memory |");
    print_median("ours", ours);
    print_median("stateright", theirs);
    println!("\n| disabled rule | actions | time | peak memory |");
    let rules: Vec<Rule> = Rule::ALL
        .iter()
        .copied()
        .filter(|it| it.can_be_off() && counterexample(*it).is_some())
        .collect();
    for rule in rules.iter().copied() {
        let round = |_| measure(|| counterexample(rule).unwrap_or(0));
        print_median(&format!("`{}`", rule.id()), (0..5).map(round).collect());
    }
    println!("\n| disabled rule, five servers | found by | time |");
    rules.iter().for_each(|rule| println!("| `{}` | {} |", rule.id(), combined(*rule)));
}
