//! The frame around a player: the run that was opened, its options, and what its reader has done since.

mod dispatch;
mod options;
pub(crate) mod state;
mod turns;
