//! Questions about a table of logs: can it occur, who can be elected, and which entries can be lost?
//!
//! `sim::table::Logs` and `future` reason about terms alone. They assume fixed members, intact disks, and a future
//! that starts with no candidate and no message in flight. `witness` replays their claims on the real core, and
//! `answers` applies them to a run only where the assumptions hold.

pub(crate) mod answers;
mod future;
pub(crate) mod support;
pub(crate) mod witness;
