//! The check of a procedure against a limit for its outages. A trial passes only with evidence: it was measured,
//! every line took effect, no property was violated, and no write waited longer than the limit.

use super::plan::Plan;
use super::trial::{Outcome, Trial};
use sim::Span;

/// A way in which a trial fails the check, the mildest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Failure {
    /// The trial measures no outage.
    Skipped,
    /// A line had no effect, so the procedure did not run as written.
    NoEffect,
    /// An outage or a write took this long.
    TooLong(Span),
    /// Writes did not resume.
    Stuck,
    /// A property was violated.
    Violated,
}

impl Failure {
    /// All failures of a trial, the mildest first.
    #[must_use]
    pub fn all(trial: &Trial, plan: &Plan, limit: Span) -> Vec<Self> {
        let mut failures = Vec::new();
        if trial.is_skipped() {
            failures.push(Self::Skipped);
        } else if !plan.lines_without_effect(trial).is_empty() {
            failures.push(Self::NoEffect);
        }

        let longest = trial.wait.length().max(trial.slowest_write.length());
        if trial.outcome == Outcome::Stuck {
            failures.push(Self::Stuck);
        } else if trial.outcome == Outcome::Resumed && longest > limit {
            failures.push(Self::TooLong(longest));
        }

        if trial.violation.is_some() {
            failures.push(Self::Violated);
        }
        failures
    }
}
