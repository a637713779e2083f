//! The story of a run: its actions, elections, writes and overwrites, as data.
//!
//! Events are only appended, and rows are computed for a moment. Turning points, such as a crash or a
//! won election, divide the events into chapters. Within a chapter, an event replaces the one that it
//! continues, as a commit does an append, and many events of a kind fold into one row. Nothing folds
//! across a turning point, so a cause stays before its effect.
//!
//! | Stage | Place | Result |
//! | --- | --- | --- |
//! | observe | `sim/src/play/observer`, `log-reader/src/cluster/story.rs` | events, from each new record and the server's previous state |
//! | store | `History::add_event` | the branch's events, and the timeline's marks |
//! | fold | `sim/src/records/story` | the rows up to a moment, by binary search |
//! | word | `playback/src/messages/story` | sentences and reasons, for Why and `raft-lab` |
//!
//! `WriteHistory` (`sim/src/records/story/write.rs`) reads one entry's events: appended, committed, acknowledged,
//! overwritten or lost. `Attempts` beside it joins those of a request and its retries. The story, the Client panel
//! and `raft-lab run` word that with `Narrator::attempts`, and a violation words its one entry. The forecast
//! continues the story in a `PendingStory`, and reads the same types. A bare `Run` has no observer, so searches do not
//! pay for a story.
//!
//! Its elections, commits, overwrites and lost writes equal those that an oracle derives from full copies of the
//! states (`sim/tests/suite/story.rs`). A write has as many effects as the state machines show
//! (`sim/tests/suite/retries.rs`).
//!
//! Invariant: the rows at a moment do not depend on later events (`tests/suite/story.rs`).

pub(crate) mod attempts;
pub(crate) mod defeat;
pub(crate) mod event;
pub(crate) mod index;
mod lane;
pub(crate) mod rows;
pub(crate) mod split;
pub(crate) mod write;
