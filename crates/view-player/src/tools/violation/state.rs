//! The state of a violation's explanation.

use crate::state::msg_class::{CHANGES, MsgClass, RUN, VIEW};

/// A message about the explanation of a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ViolationMsg {
    /// Lists the whole causal chain, or only its story.
    ShowChain(bool),
    /// Closes the explanation, and shows the handler of this record.
    ShowHandler(u64),
    /// The same run once more, as Raft is written.
    Replay,
}

impl ViolationMsg {
    pub(crate) const fn class(self) -> MsgClass {
        match self {
            Self::ShowChain(_) => VIEW,
            Self::ShowHandler(_) => RUN.draft(),
            Self::Replay => CHANGES,
        }
    }
}
