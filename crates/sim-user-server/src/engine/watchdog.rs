//! The time limit of a call that QuickJS cannot interrupt.
//!
//! QuickJS looks at the clock every 10,000 steps, and a built-in function is one step however long it takes. Only
//! another thread can notice that, and only the end of the process stops it. The page ends its worker instead.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, Weak};
use std::thread;
use std::time::Duration;

const TICK: Duration = Duration::from_millis(100);
/// The ticks after which a call hangs: twice the limit at which QuickJS ends it. Ticks are counted instead of the
/// time, so that a suspended process does not time out.
const MAX_TICKS: u32 = 30;

/// The threads that have run an interpreter.
static THREADS: Mutex<Vec<WatchedThread>> = Mutex::new(Vec::new());

thread_local! {
    /// The number of starts and ends of this thread's calls, which is odd during a call.
    static COUNTER: Arc<AtomicU64> = register_thread();
}

struct WatchedThread {
    counter: Weak<AtomicU64>,
    /// The counter at the last tick.
    last_count: u64,
    /// The ticks since the running call started.
    ticks: u32,
}

impl WatchedThread {
    fn tick(&mut self) {
        let count = self.counter.upgrade().map_or(0, |counter| counter.load(Ordering::Relaxed));
        let is_in_same_call = count % 2 == 1 && count == self.last_count;
        self.ticks = if is_in_same_call { self.ticks + 1 } else { 0 };
        self.last_count = count;
    }
}

fn register_thread() -> Arc<AtomicU64> {
    let counter = Arc::new(AtomicU64::new(0));
    let mut threads = THREADS.lock().expect("no holder of the lock panics");
    threads.retain(|thread| thread.counter.strong_count() > 0);
    threads.push(WatchedThread { counter: Arc::downgrade(&counter), last_count: 0, ticks: 0 });
    counter
}

/// Makes a call into an interpreter where [`wait_for_hang`] sees it.
pub(super) fn watched<T>(call: impl FnOnce() -> T) -> T {
    COUNTER.with(|counter| {
        counter.fetch_add(1, Ordering::Relaxed);
        let result = call();
        counter.fetch_add(1, Ordering::Relaxed);
        result
    })
}

/// Blocks until a user server hangs in built-in functions, on any thread. The caller must then end the process.
pub fn wait_for_hang() {
    loop {
        thread::sleep(TICK);
        let mut threads = THREADS.lock().expect("no holder of the lock panics");
        threads.iter_mut().for_each(WatchedThread::tick);
        if threads.iter().any(|thread| thread.ticks >= MAX_TICKS) {
            return;
        }
    }
}
