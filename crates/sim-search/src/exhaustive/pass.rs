//! One breadth-first search within fixed bounds.

use crate::exhaustive::bounds::Bounds;
use crate::exhaustive::model::pool::Map;
use crate::exhaustive::model::store::Store;
use crate::exhaustive::model::{Head, Model, State, Step};
use alloc::vec::Vec;

/// The result of a slice of work.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Status {
    /// Some states are not expanded yet.
    Open,
    /// No state reaches the goal.
    Exhausted,
    /// A shortest path to the goal.
    Reached(Vec<Step>),
}

/// A search as a value.
#[derive(Clone, Debug)]
pub struct Pass {
    pub(super) model: Model,
    store: Store,
    /// The first states of new terms, without the servers' names.
    anonymous: Map<(Head, Bounds), ()>,
    /// The position of the first state that is not expanded.
    done: usize,
}

impl Pass {
    /// A search that has seen only the first state.
    #[must_use]
    pub fn new(model: Model) -> Self {
        let store = Store::new(model.first(), model.size, model.reductions.covers);
        Self { model, store, anonymous: Map::default(), done: 0 }
    }

    /// The number of states so far.
    #[must_use]
    pub const fn states(&self) -> usize {
        self.store.len()
    }

    /// An estimate of the memory in bytes.
    #[must_use]
    pub(crate) fn bytes(&self) -> usize {
        self.store.bytes() + self.model.tables.bytes() + self.anonymous.allocation_size()
    }

    /// Calls `visit` with each state so far.
    pub fn visit(&self, visit: &mut dyn FnMut(&Model, &State)) {
        let mut state = State::default();
        let mut at = 0;
        while at < self.store.end() {
            at = self.store.read(at, &mut state);
            visit(&self.model, &state);
        }
    }

    /// Expands at most this many states.
    pub fn advance(&mut self, max: usize) -> Status {
        let mut old = State::default();
        let mut new = State::default();
        let mut steps = Vec::new();
        for _ in 0..max {
            if self.done == self.store.end() {
                return Status::Exhausted;
            }

            let next = self.store.read(self.done, &mut old);
            debug_assert!(self.done < next && next <= self.store.end());
            self.model.steps(&old, &mut steps);
            for step in &steps {
                let Some(is_goal) = self.model.next(&old, *step, &mut new) else { continue };
                if is_goal {
                    return Status::Reached(self.path(*step));
                }

                // A state that differs from a known one only in the servers' names shows nothing new.
                if let Some(key) = self.model.anonymous(&old, &new) {
                    let is_known = self.anonymous.insert(key, ()).is_some();
                    if is_known {
                        continue;
                    }
                }
                self.store.add(&new, self.done);
            }
            self.done = next;
        }
        Status::Open
    }

    /// The steps to the state that is being expanded, and then this one. They are found again, not stored.
    fn path(&mut self, last: Step) -> Vec<Step> {
        let [mut old, mut wanted, mut new] = core::array::from_fn(|_| State::default());
        let mut path = Vec::new();
        let mut steps = Vec::new();

        for pair in self.store.path(self.done).windows(2) {
            self.store.read(pair[0], &mut old);
            self.store.read(pair[1], &mut wanted);
            self.model.steps(&old, &mut steps);

            let mut found = None;
            for &step in &steps {
                let is_allowed = self.model.next(&old, step, &mut new).is_some();
                if is_allowed && new == wanted {
                    found = Some(step);
                    break;
                }
            }
            debug_assert!(found.is_some(), "a stored state is no successor of its parent");
            path.extend(found);
        }

        path.push(last);
        path
    }
}
