//! The reader's moves and solved levels. Each has a key of its own, so that two tabs cannot undo each other's work.

use crate::ports;
use view_figure::puzzle::{Address, LEVELS, Session};

/// The key of a level's `moves`, or of those that have `solved` it.
fn key(part: &str, level: &str) -> String {
    format!("{}{part}.{level}", ports::PUZZLE)
}

/// Completes an address: with the first unsolved level if it has none, and with the stored moves if it has none.
pub(super) fn resume(mut address: Address) -> Address {
    if address.level.is_empty() {
        let unsolved = LEVELS.iter().find(|level| !is_solved(level.name));
        address.level = unsolved.unwrap_or(&LEVELS[0]).name.to_owned();
    }
    if address.moves.is_empty() && !ports::is_embedded() {
        address.moves = ports::load(&key("moves", &address.level)).unwrap_or_default();
    }
    address
}

/// Stores a game that the reader has changed. A level stays solved after Undo.
pub(super) fn save(session: &Session) {
    let Address { level, moves } = session.address();

    // If the storage is full, the address still has the moves.
    ports::store(&key("moves", &level), &moves);
    if session.game().is_won() {
        ports::store(&key("solved", &level), &moves);
    }
}

pub(super) fn is_solved(level: &str) -> bool {
    ports::load(&key("solved", level)).is_some()
}
