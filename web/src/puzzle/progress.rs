//! The reader's moves and solved levels. Each has a key of its own, so that two tabs cannot undo each other's work.

use crate::ports;
use view::puzzle::{Address, LEVELS, Session};

/// The prefixes of the keys, which end with the level.
const MOVES: &str = "raft-playground.puzzle.moves.";
const SOLVED: &str = "raft-playground.puzzle.solved.";

/// Completes an address: with the first unsolved level if it has none, and with the stored moves if it has none.
pub(super) fn resume(mut address: Address) -> Address {
    if address.level.is_empty() {
        let unsolved = LEVELS.iter().find(|level| !is_solved(level.name));
        address.level = unsolved.unwrap_or(&LEVELS[0]).name.to_owned();
    }
    if address.moves.is_empty() && !ports::is_embedded() {
        address.moves = ports::load(&[MOVES, &address.level].concat()).unwrap_or_default();
    }
    address
}

/// Stores a game that the reader has changed. A level stays solved after Undo.
pub(super) fn save(session: &Session) {
    let Some(storage) = ports::storage() else { return };
    let Address { level, moves } = session.address();

    // If the storage is full, the address still has the moves.
    drop(storage.set_item(&[MOVES, &level].concat(), &moves));
    if session.game().is_won() {
        drop(storage.set_item(&[SOLVED, &level].concat(), &moves));
    }
}

pub(super) fn is_solved(level: &str) -> bool {
    ports::load(&[SOLVED, level].concat()).is_some()
}
