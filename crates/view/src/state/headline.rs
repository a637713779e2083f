//! The sentence about the cluster, which stays long enough to be read while the run plays.

use crate::text::reading_time;
use crate::text::words::Language;
use playback::internal::{Condition, Health};

/// The health that is shown while the run plays.
#[derive(Clone, Debug)]
pub(crate) struct HeldHealth {
    pub(crate) shown: Health,
    /// True if the cluster has changed since.
    pub(crate) is_outdated: bool,
    /// The real time for which it has been shown, in milliseconds.
    age: f64,
}

impl HeldHealth {
    pub(crate) const fn new(shown: Health) -> Self {
        Self { shown, is_outdated: false, age: 0.0 }
    }

    /// Lets real time pass, and shows the current health once the last one has been read. A violation does not wait.
    pub(crate) fn follow(&mut self, current: Health, ms: f64, language: Language) {
        self.age += ms;
        self.is_outdated = current != self.shown;
        if !self.is_outdated {
            return;
        }
        let is_new_violation =
            matches!(current.main, Condition::Violated { .. }) && current.main != self.shown.main;
        if is_new_violation || reading_time(&self.shown.main.sentence(language)) <= self.age {
            *self = Self::new(current);
        }
    }
}
