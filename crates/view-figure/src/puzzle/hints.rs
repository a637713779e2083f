//! Hints about the present position: the next move of a known win, or the way back to one.
//!
//! At first the known win is the level's solution. A game that has left it starts a bounded search for another: a few
//! free moves, and then an end of the solution. The win that is found is kept, so that following the hints always wins.

use core::task::Poll;
use playback::{Sliced, pause};
use raft::NodeId;
use scenario::{Game, Level, Move};
use std::rc::Rc;

/// The number of events after which the search from the present position gives up.
const MAX_RECORDS: u64 = 100_000;
/// The number of events after which it gives way to the page.
const SLICE_RECORDS: u64 = 2_000;

/// The way from a position towards a known win.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hint {
    /// Play this move.
    Next(Move),
    /// Take back so many moves.
    Undo(usize),
}

/// The known win of a visit, and the search for a nearer one.
#[derive(Debug)]
pub(super) struct HintSearch {
    win: Vec<Move>,
    state: State,
}

/// The work on the present position.
#[derive(Debug)]
enum State {
    Idle,
    Searching(Sliced<Option<Vec<Move>>>),
    Done,
}

impl HintSearch {
    pub(super) fn new(level: &Level) -> Self {
        Self { win: level.lines.solution.clone(), state: State::Idle }
    }

    /// Starts to consider this position, unless that has begun.
    pub(super) fn consider(&mut self, game: &Game) {
        if matches!(self.state, State::Idle) {
            let moves = game.moves();

            // A detour's win would lead a player who has undone it into the same detour again.
            let solution = &game.level.lines.solution;
            if solution.starts_with(&moves) {
                self.win.clone_from(solution);
            }

            let shared = shared_length(&moves, &self.win);
            let search = nearest_win(Rc::clone(&game.level), moves, shared);
            self.state = State::Searching(Sliced::new(search));
            self.work();
        }
    }

    /// Runs a slice of the search.
    pub(super) fn work(&mut self) {
        if let State::Searching(search) = &mut self.state
            && let Poll::Ready(found) = search.resume()
        {
            if let Some(win) = found {
                self.win = win;
            }
            self.state = State::Done;
        }
    }

    /// Drops the work on a position that the game has left.
    pub(super) fn forget_position(&mut self) {
        self.state = State::Idle;
    }

    pub(super) const fn is_searching(&self) -> bool {
        matches!(self.state, State::Searching(_))
    }

    /// The advice for the position that was considered; none until the search has ended.
    pub(super) fn hint(&self, game: &Game) -> Option<Hint> {
        if !matches!(self.state, State::Done) {
            return None;
        }

        let moves = game.moves();
        let shared = shared_length(&moves, &self.win);
        if shared < moves.len() {
            return Some(Hint::Undo(moves.len() - shared));
        }
        self.win.get(shared).copied().map(Hint::Next)
    }
}

fn shared_length(one: &[Move], other: &[Move]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}

/// A win that begins with as many of these moves as possible, and with more than `shared`.
async fn nearest_win(level: Rc<Level>, moves: Vec<Move>, shared: usize) -> Option<Vec<Move>> {
    let start = Game::new(level);
    let endings = endings(&start);
    for length in (shared + 1..moves.len() + 1).rev() {
        let mut position = start.clone();
        position.replay(&moves[..length]);

        // An earlier position gets only the endings, so that a long game is answered soon.
        let budget = if length == moves.len() { MAX_RECORDS } else { 0 };
        if let Some(win) = win_from(&position, &endings, budget).await {
            return Some(win);
        }
        pause().await;
    }
    None
}

/// Tries each ending after ever longer sequences of free moves, until it has played `budget` events.
async fn win_from(start: &Game, endings: &[Vec<Move>], budget: u64) -> Option<Vec<Move>> {
    let mut openings: Vec<Vec<Move>> = vec![Vec::new()];
    let mut tried = 0;
    let mut records = 0;
    let mut paused_at = 0;

    while let Some(opening) = openings.get(tried).cloned() {
        tried += 1;
        let Some(position) = after(start, &opening) else { continue };
        for ending in endings {
            let game = after(&position, ending);
            let reached = game.as_ref().unwrap_or(&position);
            if reached.is_won() {
                return Some(reached.moves());
            }

            records += 1 + reached.world().record().number - start.world().record().number;
            if records > paused_at + SLICE_RECORDS {
                paused_at = records;
                pause().await;
            }
        }
        if records > budget {
            break;
        }

        for next in position.offered() {
            let mut longer = opening.clone();
            longer.push(next);
            openings.push(longer);
        }
    }
    None
}

/// The game after as many of these moves as are offered in turn; none if the level names a dead end on the way.
fn after(start: &Game, moves: &[Move]) -> Option<Game> {
    let mut game = start.clone();
    let mut moves = moves.iter();
    while game.attempt.wrong_choice().is_none() {
        if moves.next().is_none_or(|next| game.play(*next).is_err()) {
            return Some(game);
        }
    }
    None
}

/// Every end of the level's solution, the shortest first, as it is and with any two of its servers exchanged.
fn endings(game: &Game) -> Vec<Vec<Move>> {
    let solution = &game.level.lines.solution;
    let servers = game.world().all_servers();

    let mut endings = Vec::new();
    for start in (0..solution.len()).rev() {
        for one in servers.iter() {
            for other in servers.iter() {
                let ending =
                    solution[start..].iter().map(|it| exchanged(*it, one, other)).collect();
                if !endings.contains(&ending) {
                    endings.push(ending);
                }
            }
        }
    }
    endings
}

fn exchanged(played: Move, one: NodeId, other: NodeId) -> Move {
    match played {
        Move::On(kind, server) if server == one => Move::On(kind, other),
        Move::On(kind, server) if server == other => Move::On(kind, one),
        Move::On(..) | Move::Button(_) => played,
    }
}
