//! The evidence that a level needs its moves and its disabled rule, and that its par is not too high.

use super::game::Game;
use super::level::Level;
use crate::judge::attempt::MAX_TURN_RECORDS;
use crate::judge::solutions::TaskError;
use crate::language::Language;
use crate::model::puzzle::Move;
use crate::model::scenario::Scenario;
use crate::syntax::error::ParseError;
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;

/// The number of turns without a move in which the goal must not be reached.
const IDLE_TURNS: usize = 10;
/// The length of the longest sequences among which `check` looks for a shorter solution.
pub const CHECKED_MOVES: usize = 3;
/// The number of records after which that search gives up.
const MAX_SEARCHED_RECORDS: u64 = 5_000_000;

/// A level that has passed its check.
#[derive(Clone, Debug)]
pub struct SolvedLevel {
    /// The game of the author's solution.
    pub solved: Game,
    /// The length up to which no sequence of moves wins.
    pub searched: usize,
}

/// The result of a search among the sequences of one length.
enum Search {
    Won(Vec<Move>),
    NoWin,
    GaveUp,
}

impl SolvedLevel {
    /// Checks a puzzle, and searches for a shorter solution of up to `max_moves`.
    ///
    /// # Errors
    /// The first check that fails.
    pub fn of(scenario: &Scenario, max_moves: usize) -> Result<Self, TaskError> {
        Self::check(scenario, max_moves).map_err(|mut flaw| {
            let turn = scenario.end.since(scenario.last_named());
            if scenario.script.settings.election_timeout.min.0 < IDLE_TURNS as u64 * turn.0 {
                flaw.found += "; servers also time out by themselves here, unless you write election timeout 60s..120s";
            }
            flaw
        })
    }

    fn check(scenario: &Scenario, max_moves: usize) -> Result<Self, TaskError> {
        let level = Rc::new(Level::new(scenario.clone()).map_err(invalid_level)?);
        check_idle_turns(&level)?;
        let solved = play_solution(&level)?;
        check_rule_matters(&level)?;

        let start = Game::new(Rc::clone(&level));
        let mut records_left = MAX_SEARCHED_RECORDS;
        let mut searched = 0;
        for length in 1..=max_moves.min(level.par() - 1) {
            match search(&start, length, &mut records_left) {
                Search::Won(moves) => return Err(shorter_solution(&level, &moves)),
                Search::NoWin => searched = length,
                Search::GaveUp => break,
            }
        }
        Ok(Self { solved, searched })
    }

    /// The par, and the extent of the search for a shorter solution.
    #[must_use]
    pub fn summary(&self) -> String {
        let par = self.solved.level.par();
        let searched = self.searched;
        if searched + 1 == par {
            return format!("par {par}; no shorter sequence wins");
        }
        format!(
            "par {par}; no sequence of up to {searched} moves wins, and longer ones were not tried"
        )
    }
}

fn invalid_level(error: ParseError) -> TaskError {
    let mut found = error.found(Language::ENGLISH);
    if let Some(hint) = error.hint(Language::ENGLISH) {
        found = format!("{found}; {hint}");
    }
    TaskError::new(error.line, error.expected(Language::ENGLISH), found)
}

fn check_idle_turns(level: &Level) -> Result<(), TaskError> {
    let mut idle = level.start.clone();
    for _ in 0..IDLE_TURNS {
        idle.play_turn();
    }

    if idle.is_cut_short {
        let expected = format!("turns of at most {MAX_TURN_RECORDS} events");
        return Err(TaskError::new(
            level.lines.moves_line.0,
            expected,
            "a longer one; write an earlier end",
        ));
    }
    if idle.won_after.is_some() {
        let found =
            "that waiting reaches it; change the when lines, or the actions before the goal";
        return Err(TaskError::new(
            level.scenario.lesson.goals[0].lines[0].line.0,
            "a goal that needs a move",
            found,
        ));
    }
    Ok(())
}

fn play_solution(level: &Rc<Level>) -> Result<Game, TaskError> {
    let line = level.lines.solution_line.0;
    let mut game = Game::new(Rc::clone(level));
    for &next in &level.lines.solution {
        if game.is_won() {
            return Err(shorter_solution(level, &game.moves()));
        }
        if let Err(bad) = game.play(next) {
            let expected = format!("move {} of the solution to be offered", bad.number);
            let found = format!("\"{next}\"; the offered moves are: {}", Move::list(&bad.offered));
            return Err(TaskError::new(line, expected, found));
        }
    }
    if game.is_won() {
        return Ok(game);
    }

    let attempt = &game.attempt;
    let obstacle = match attempt.conditions_held.iter().position(|has_held| !has_held) {
        Some(position) => format!("\"{}\" never holds", attempt.goal.lines[position].condition),
        None => "its conditions never hold together".into(),
    };
    let found = format!(
        "that {obstacle}; follow the moves with raft-lab puzzle, or write a later end for longer turns"
    );
    Err(TaskError::new(line, "a solution that reaches the goal", found))
}

fn check_rule_matters(level: &Rc<Level>) -> Result<(), TaskError> {
    let mut correct = Game::with_all_rules(Rc::clone(level));
    correct.replay(&level.lines.solution);
    if !correct.is_won() {
        return Ok(());
    }

    let found = format!(
        "that the solution also wins with all rules; ask for something that {} prevents",
        level.rule.id()
    );
    Err(TaskError::new(
        level.scenario.lesson.goals[0].lines[0].line.0,
        "a goal that needs the disabled rule",
        found,
    ))
}

fn shorter_solution(level: &Level, moves: &[Move]) -> TaskError {
    let found = format!(
        "a shorter one: {}; make that the solution, or offer fewer moves",
        Move::list(moves)
    );
    TaskError::new(level.lines.solution_line.0, "the shortest solution", found)
}

/// Tries every sequence of so many further moves, depth first.
fn search(game: &Game, length: usize, records_left: &mut u64) -> Search {
    if game.is_won() {
        return Search::Won(game.moves());
    }
    if length == 0 {
        return Search::NoWin;
    }

    for next in game.offered() {
        if *records_left == 0 {
            return Search::GaveUp;
        }
        let mut pending_story = game.clone();
        pending_story.replay(&[next]);
        let records = pending_story.world().record().number - game.world().record().number;
        *records_left = records_left.saturating_sub(records);

        match search(&pending_story, length - 1, records_left) {
            Search::NoWin => {}
            result @ (Search::Won(_) | Search::GaveUp) => return result,
        }
    }
    Search::NoWin
}
