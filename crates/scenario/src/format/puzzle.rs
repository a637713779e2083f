//! The `moves`, `hint` and `solution` lines of a puzzle.

use crate::format::reading::{
    add_text, duplicate_error, read_language, too_many_error, turn_error,
};
use crate::language::phrase::phrase;
use crate::language::text::Text;
use crate::model::expect::SourceLine;
use crate::model::puzzle::{MAX_MOVES, Move, MoveKind, PuzzleLines};
use crate::model::scenario::Scenario;
use crate::syntax::error::ParseError;
use crate::syntax::words::Words;
use alloc::vec::Vec;
use raft::NodeSet;

const MAX_HINTS: usize = 10;

/// The kinds of these lines.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum PuzzleLine {
    Moves,
    Hint,
    Solution,
}

/// The lines that were read so far.
#[derive(Default)]
pub(crate) struct PuzzleReader {
    lines: PuzzleLines,
    /// An error that points at the first of them, for problems that only later lines reveal.
    error: Option<ParseError>,
}

impl PuzzleReader {
    pub(crate) const fn is_empty(&self) -> bool {
        self.error.is_none()
    }

    /// Records the line that disables rules. It comes before anything shows that the scenario is a puzzle.
    pub(crate) const fn set_rules_line(&mut self, line: u32) {
        self.lines.rules_line = SourceLine(line);
    }

    /// Reads the rest of a line.
    pub(crate) fn read(
        &mut self,
        kind: PuzzleLine,
        words: Words<'_>,
        servers: NodeSet,
    ) -> Result<(), ParseError> {
        if self.is_empty() {
            let error = words.error(words.beginning().peek(), phrase!("wants-moves"));
            self.error = Some(error.with_found(phrase!("found-none")));
        }

        let list = words.without_commas();
        match kind {
            PuzzleLine::Moves => self.read_kinds(words.respelled(&list)),
            PuzzleLine::Hint => self.read_hint(words),
            PuzzleLine::Solution => self.read_solution(words.respelled(&list), servers),
        }
    }

    fn read_kinds(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        if !self.lines.kinds.is_empty() {
            return Err(duplicate_error(&words, "moves"));
        }
        self.lines.moves_line = SourceLine(words.line());

        let mut kinds = Vec::new();
        while kinds.is_empty() || words.peek().is_some() {
            let kind = MoveKind::parse(&mut words)?;
            if !kinds.contains(&kind) {
                kinds.push(kind);
            }
        }
        self.lines.kinds = kinds;
        Ok(())
    }

    /// Reads a hint. The lines of each language count separately, so the second Korean one translates the second hint.
    fn read_hint(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        let language = read_language(&mut words);
        let hints = &mut self.lines.hints;
        let position = hints.iter().take_while(|hint| hint.get(language).is_some()).count();
        if position == MAX_HINTS {
            return Err(too_many_error(&words, phrase!("wants-hints", max = MAX_HINTS)));
        }

        if position == hints.len() {
            hints.push(Text::default());
        }
        add_text(&mut hints[position], language, &words)
    }

    fn read_solution(&mut self, mut words: Words<'_>, servers: NodeSet) -> Result<(), ParseError> {
        if !self.lines.solution.is_empty() {
            return Err(duplicate_error(&words, "solution"));
        }
        self.lines.solution_line = SourceLine(words.line());

        let mut moves = Vec::new();
        while moves.is_empty() || words.peek().is_some() {
            if moves.len() == MAX_MOVES {
                return Err(too_many_error(&words, phrase!("wants-actions", max = MAX_MOVES)));
            }
            moves.push(Move::parse(&mut words, servers)?);
        }
        self.lines.solution = moves;
        Ok(())
    }

    /// Gives the lines to the scenario's goal. Returns the error of an incomplete puzzle.
    pub(crate) fn finish(self, scenario: &mut Scenario) -> Option<ParseError> {
        let error = self.error?;
        if self.lines.moves_line.0 == 0 {
            return Some(error);
        }
        if self.lines.solution_line.0 == 0 {
            return Some(error.with_expected(phrase!("wants-solution")));
        }

        if let Some(goal) = scenario.lesson.goals.last_mut() {
            goal.puzzle = Some(self.lines);
        }
        turn_error(scenario, error)
    }
}
