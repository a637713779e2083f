//! The difference that is being chosen for a second run.

use scenario::Change;

/// The difference that is being chosen.
#[derive(Clone, Debug)]
pub(crate) struct Choosing {
    pub(crate) change: Change,
    pub(crate) is_from_start: bool,
    /// The invalid value that was typed.
    pub(crate) wrong: Option<String>,
}

impl Choosing {
    /// The difference from now on, or from the beginning if a running cluster cannot change so.
    pub(crate) fn of(change: Change) -> Self {
        Self { change, is_from_start: !change.is_live(), wrong: None }
    }
}
