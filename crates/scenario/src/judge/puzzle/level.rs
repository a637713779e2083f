//! A scenario that can be played as a puzzle.

use crate::judge::attempt::Attempt;
use crate::language::phrase::phrase;
use crate::model::expect::SourceLine;
use crate::model::puzzle::{Move, MoveKind, PuzzleLines};
use crate::model::scenario::Scenario;
use crate::syntax::error::ParseError;
use alloc::boxed::Box;
use alloc::vec::Vec;
use raft::{Rule, RuleSet};

/// A puzzle before its first move.
#[derive(Clone, Debug)]
pub struct Level {
    /// The set-up and the texts.
    pub scenario: Scenario,
    /// The moves, the hints and the solution.
    pub lines: PuzzleLines,
    /// The rule that is disabled.
    pub rule: Rule,
    pub(super) start: Box<Attempt>,
    /// The same with that rule.
    pub(super) correct_start: Box<Attempt>,
    /// Every move that it may offer: the buttons, then those of each server.
    pub(super) moves: Vec<Move>,
}

impl Level {
    /// Plays a scenario up to its goal.
    ///
    /// # Errors
    /// It has no moves, or does not disable exactly one rule of the built-in Raft.
    pub fn new(scenario: Scenario) -> Result<Self, ParseError> {
        let no_moves = ParseError::new(1, 1, phrase!("wants-moves"), phrase!("found-none"));
        let lines = match scenario.lesson.puzzle() {
            Some(lines) if scenario.is_puzzle() => lines.clone(),
            Some(_) | None => return Err(no_moves),
        };
        let rule = disabled_rule(&scenario, &lines)?;

        let mut correct = scenario.clone();
        correct.script.settings.raft.off = RuleSet::NONE;
        let starts =
            Attempt::at_goal(&scenario).map(Box::new).zip(Attempt::at_goal(&correct).map(Box::new));
        let (start, correct_start) = starts.ok_or(no_moves)?;

        let moves = all_moves(&start, &lines.kinds);
        Ok(Self { scenario, lines, rule, start, correct_start, moves })
    }

    /// The length of the author's solution.
    #[must_use]
    pub const fn par(&self) -> usize {
        self.lines.solution.len()
    }
}

fn disabled_rule(scenario: &Scenario, lines: &PuzzleLines) -> Result<Rule, ParseError> {
    let disabled: Vec<Rule> = scenario.script.settings.raft.off.iter().collect();
    let error =
        |line: SourceLine, found| ParseError::new(line.0, 1, phrase!("wants-one-rule"), found);
    match disabled[..] {
        _ if !scenario.program.is_empty() => {
            Err(error(lines.moves_line, ParseError::quote("program")))
        }
        [rule] => Ok(rule),
        [] => Err(error(lines.moves_line, phrase!("found-none"))),
        [_, _, ..] => {
            Err(error(lines.rules_line, phrase!("found-second"))
                .with_hint(phrase!("hint-one-rule")))
        }
    }
}

fn all_moves(start: &Attempt, written: &[MoveKind]) -> Vec<Move> {
    let mut kinds = written.to_vec();
    for inverse in written.iter().filter_map(|kind| kind.inverse()) {
        if !kinds.contains(&inverse) {
            kinds.push(inverse);
        }
    }

    let added = start
        .goal
        .buttons
        .iter()
        .flat_map(|button| &button.actions)
        .filter_map(sim::Action::joining_server);
    let servers = start.world().all_servers().union(added.collect());

    let mut moves: Vec<Move> = (0..start.goal.buttons.len()).map(Move::Button).collect();
    for server in servers.iter() {
        moves.extend(kinds.iter().map(|kind| Move::On(*kind, server)));
    }
    moves
}
