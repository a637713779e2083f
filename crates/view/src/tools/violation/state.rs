//! The state of a violation's explanation.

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
