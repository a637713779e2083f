//! The state of the Compare tool.

use super::trials::state::TrialsState;
use scenario::Change;
use view_player::{CHANGES, MsgClass, RUN};

#[derive(Clone, Debug, Default)]
pub(crate) struct CompareState {
    /// The open form, if a difference is being chosen.
    pub(crate) draft: Option<ChangeDraft>,
    pub(crate) trials: TrialsState,
}

/// The difference that is being chosen.
#[derive(Clone, Debug)]
pub(crate) struct ChangeDraft {
    pub(crate) change: Change,
    pub(crate) is_from_start: bool,
    /// The invalid value that was typed.
    pub(crate) invalid: Option<String>,
}

impl ChangeDraft {
    /// The difference from the beginning, where the runs have had time to diverge.
    pub(crate) fn of(change: Change) -> Self {
        Self { change, is_from_start: true, invalid: None }
    }
}

/// A message to the Compare tab.
#[derive(Clone, Debug, PartialEq)]
pub enum CompareMsg {
    /// Choose this difference for a second run, or no more.
    Choose(Change),
    /// The value of the setting there, as typed.
    TypeValue(String),
    /// True if the runs differ from the beginning.
    SetFromStart(bool),
    /// Play the second run beside this one.
    Start,
}

impl CompareMsg {
    pub(crate) const fn class(&self) -> MsgClass {
        match self {
            Self::Choose(_) | Self::TypeValue(_) | Self::SetFromStart(_) => RUN,
            Self::Start => CHANGES,
        }
    }
}
