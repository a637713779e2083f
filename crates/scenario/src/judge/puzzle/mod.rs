//! Puzzles: with one rule of Raft disabled, the reader must reach a goal by moves on the servers.
//!
//! A `Level` is a scenario with a `moves` line. A `Game` turns each move into one click of an `Attempt`, so a run
//! depends only on the order of its moves. `Proof` is the level's part of `check`.

pub(crate) mod game;
pub(crate) mod level;
pub(crate) mod proof;
