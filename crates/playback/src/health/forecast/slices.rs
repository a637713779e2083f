//! A computation that runs in slices, so that a page can paint between them.
//!
//! It is written as an `async` function, which keeps its place at each [`pause`]. It waits for nothing else, so it
//! needs no executor.

use core::fmt;
use core::future::poll_fn;
use core::pin::Pin;
use core::task::{Context, Poll, Waker};

/// An unfinished computation. Dropping it cancels it.
pub struct Sliced<T>(Pin<Box<dyn Future<Output = T>>>);

impl<T> Sliced<T> {
    /// A computation that has not started.
    pub fn new(computation: impl Future<Output = T> + 'static) -> Self {
        Self(Box::pin(computation))
    }

    /// Runs one slice. It must not be called again after it has returned the result.
    pub fn resume(&mut self) -> Poll<T> {
        self.0.as_mut().poll(&mut Context::from_waker(Waker::noop()))
    }

    /// Runs all slices.
    pub fn finish(mut self) -> T {
        loop {
            if let Poll::Ready(result) = self.resume() {
                return result;
            }
        }
    }
}

impl<T> fmt::Debug for Sliced<T> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("Sliced")
    }
}

/// Ends the current slice.
pub fn pause() -> impl Future<Output = ()> {
    let mut has_paused = false;
    poll_fn(move |_| {
        if has_paused {
            return Poll::Ready(());
        }
        has_paused = true;
        Poll::Pending
    })
}
