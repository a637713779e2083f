//! The result of a step that did not fail.

/// The outcome of a step.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Verdict {
    /// The check holds.
    Passed,
    /// The step could not run, which is no failure of its own.
    NotRun(String),
}
