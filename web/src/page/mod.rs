//! The page: components that draw slices of a `Page`, and the root that
//! owns the store.
//!
//! Invariant: props go down, and one `Dispatch` goes up.
//! Invariant: an element that a pointer can hit is never rebuilt under it; what moves between two
//! records is moved by hand, in `motion`.
//! Invariant: no style attribute, and no inline script but the one before the first paint: the content
//! security policy forbids both.

mod app;
mod course;
mod dialog;
mod effects;
mod embed;
mod events;
mod flight;
mod header;
mod host;
mod keys;
mod lab;
mod motion;
mod notice;
mod opening;
mod other;
mod panels;
mod panes;
mod png;
mod root;
mod share;
mod stage;
mod tabs;

use crate::{finder, own, ports, rest, workers};

/// Starts every playground of the document; in a worker, its task.
pub fn run() {
    rest::offer();
    if workers::run(finder::work, own::work) {
        return;
    }
    for playground in ports::playgrounds() {
        root::keep(&playground);
    }
}
