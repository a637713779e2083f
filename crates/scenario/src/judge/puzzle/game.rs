//! A reader's moves in a level.

use super::level::Level;
use crate::judge::attempt::{Attempt, Obstacle};
use crate::language::Language;
use crate::model::condition::Condition;
use crate::model::puzzle::{MAX_MOVES, Move, MoveKind};
use crate::model::scenario::Scenario;
use crate::syntax::error::ParseError;
use crate::syntax::verb;
use crate::syntax::words::{Words, half_width};
use crate::text;
use alloc::boxed::Box;
use alloc::format;
use alloc::rc::Rc;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use raft::NodeId;
use sim::{Action, DiskState, RoleKind, Time, Violation, World};

/// A level at its start, or at the end of a turn.
#[derive(Clone, Debug)]
pub struct Game {
    /// The level.
    pub level: Rc<Level>,
    /// The run and its goal. It is boxed because a world is large, and the page has a small stack.
    pub attempt: Box<Attempt>,
    /// The moves so far.
    pub turns: Vec<Turn>,
}

/// A move, and the time that passes after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Turn {
    /// The move.
    pub chosen_move: Move,
    /// The time of the move, and the last record before it.
    pub start: (Time, u64),
    /// True if a replay found the move impossible.
    pub is_skipped: bool,
}

/// A move that is unknown, or is not offered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadMove {
    /// Its place in the game, from 1.
    pub number: usize,
    /// Its text.
    pub found: String,
    /// The moves that were offered.
    pub offered: Vec<Move>,
}

impl Game {
    /// The start of a level.
    #[must_use]
    pub fn new(level: Rc<Level>) -> Self {
        Self { attempt: level.start.clone(), level, turns: Vec::new() }
    }

    /// The start of a level on correct Raft.
    #[must_use]
    pub fn with_all_rules(level: Rc<Level>) -> Self {
        Self { attempt: level.correct_start.clone(), level, turns: Vec::new() }
    }

    /// The cluster.
    #[must_use]
    pub const fn world(&self) -> &World {
        self.attempt.world()
    }

    /// True if all `when` lines have held together.
    #[must_use]
    pub const fn is_won(&self) -> bool {
        self.attempt.won_after.is_some()
    }

    /// The moves so far.
    #[must_use]
    pub fn moves(&self) -> Vec<Move> {
        self.turns.iter().map(|turn| turn.chosen_move).collect()
    }

    /// The moves that can come next; none after a win, and at the limit.
    #[must_use]
    pub fn offered(&self) -> Vec<Move> {
        if self.is_won() || self.turns.len() >= MAX_MOVES {
            return Vec::new();
        }
        self.level.moves.iter().copied().filter(|next| self.is_possible(*next)).collect()
    }

    /// Plays a move and its turn.
    ///
    /// # Errors
    /// The move is not offered.
    pub fn play(&mut self, next: Move) -> Result<(), BadMove> {
        if !self.offered().contains(&next) {
            return Err(self.bad_move(&next.to_string()));
        }
        self.replay(&[next]);
        Ok(())
    }

    /// Plays a list such as `isolate S1, write S1`, or a link's `isolate.S1,write.S1`, up to a win.
    ///
    /// # Errors
    /// The first move that is unknown or not offered. Those before it have been played.
    pub fn play_list(&mut self, list: &str) -> Result<(), BadMove> {
        let list: String = list.chars().map(half_width).collect();
        for text in list.split([',', ';', '\n']).map(str::trim).filter(|text| !text.is_empty()) {
            if self.is_won() {
                break;
            }
            let next = self.parse_move(text).map_err(|_| self.bad_move(text))?;
            self.play(next)?;
        }
        Ok(())
    }

    /// Plays the moves of another game. An impossible one is skipped, and its turn still passes.
    pub fn replay(&mut self, moves: &[Move]) {
        for &played in moves {
            let Some(position) = self.level.moves.iter().position(|it| *it == played) else {
                continue;
            };
            let is_skipped = !self.is_possible(played);
            let actions = if is_skipped { Vec::new() } else { self.actions(played) };

            let start = (self.world().now(), self.world().record().number);
            self.turns.push(Turn { chosen_move: played, start, is_skipped });
            self.attempt.take_turn(position, actions);
        }
    }

    /// The run so far as a scenario without a task.
    #[must_use]
    pub fn scenario(&self) -> Scenario {
        Scenario {
            title: self.level.scenario.title.clone(),
            script: self.attempt.script.clone(),
            end: self.world().now(),
            ..Scenario::default()
        }
    }

    /// The violation that has won the game, with its record: one that the goal names, or else the last before the win.
    #[must_use]
    pub fn winning_violation(&self) -> Option<&(u64, Violation)> {
        let (_, won_in) = self.attempt.won_at?;
        let goal = &self.attempt.goal;
        let violations = self.world().violations();

        let named = violations.iter().find(|(_, it)| {
            goal.conditions().any(|condition| *condition == Condition::Violated(it.property))
        });
        named.or_else(|| violations.iter().rfind(|(record, _)| *record <= won_in))
    }

    /// An unused button that worked at the start and no longer does, with the reason. The level may be lost.
    #[must_use]
    pub fn lost_button(&self) -> Option<(Move, Obstacle)> {
        let played = self.moves();
        for position in 0..self.attempt.goal.buttons.len() {
            if !played.contains(&Move::Button(position))
                && self.level.start.obstacle(position).is_none()
                && let Some(obstacle) = self.attempt.obstacle(position)
            {
                return Some((Move::Button(position), obstacle));
            }
        }
        None
    }

    fn parse_move(&self, text: &str) -> Result<Move, ParseError> {
        let text = text.replace('.', " ");
        let mut words = Words::new(1, &text);
        let parsed = Move::parse(&mut words, self.world().all_servers())?;
        words.end()?;
        Ok(parsed)
    }

    fn bad_move(&self, text: &str) -> BadMove {
        BadMove { number: self.turns.len() + 1, found: text.into(), offered: self.offered() }
    }

    fn is_possible(&self, next: Move) -> bool {
        let applies = match next {
            Move::On(kind, server) => applies_to(kind, server, self.world()),
            Move::Button(_) => self.turns.iter().all(|turn| turn.chosen_move != next),
        };
        applies && self.actions(next).iter().any(|action| self.world().allows(action).is_ok())
    }

    fn actions(&self, next: Move) -> Vec<Action> {
        let (kind, server) = match next {
            Move::On(kind, server) => (kind, server),
            Move::Button(position) => return self.attempt.goal.buttons[position].actions.clone(),
        };

        let lines = match kind {
            MoveKind::Timeout | MoveKind::Crash | MoveKind::Restart | MoveKind::Remove => {
                next.to_string()
            }
            MoveKind::Write => format!("put x {} to {server}", self.next_value()),
            MoveKind::Read => format!("read x read-index to {server}"),
            MoveKind::Isolate => format!("partition {server}"),
            MoveKind::Reconnect => "heal".into(),
            MoveKind::Stall => format!("disk {server} stalled"),
            MoveKind::Unstall => format!("disk {server} fine"),
            MoveKind::Reboot => format!("crash {server}\nrestart {server}"),
        };
        lines
            .lines()
            .filter_map(|line| verb::parse_action(line, self.world().all_servers()).ok())
            .collect()
    }

    /// The value of the next write. The first is 2, because a set-up usually writes 1.
    fn next_value(&self) -> usize {
        let writes = self
            .turns
            .iter()
            .filter(|turn| matches!(turn.chosen_move, Move::On(MoveKind::Write, _)));
        writes.count() + 2
    }
}

/// True if a server is in a state for this kind of move.
fn applies_to(kind: MoveKind, id: NodeId, world: &World) -> bool {
    let Some(server) = world.server(id) else { return false };
    let is_up = server.role() != RoleKind::Down;
    let is_leader = server.role() == RoleKind::Leader;
    let is_isolated = world.groups().iter().any(|group| group.len() == 1 && group.contains(id));
    let is_stalled = server.disk().state() == DiskState::Stalled;

    match kind {
        MoveKind::Timeout => is_up && !is_leader,
        MoveKind::Write | MoveKind::Read => is_leader,
        MoveKind::Crash | MoveKind::Reboot => is_up,
        MoveKind::Restart => !is_up,
        MoveKind::Isolate => !is_isolated,
        MoveKind::Reconnect => is_isolated,
        MoveKind::Stall => !is_stalled,
        MoveKind::Unstall => is_stalled,
        MoveKind::Remove => world.leader().is_some() && world.members().contains(id),
    }
}

impl BadMove {
    /// The mistake with its place, and the moves that would work.
    #[must_use]
    pub fn text(&self, language: Language) -> String {
        let number = self.number;
        let found = ParseError::quote(&self.found).text(language);
        if self.offered.is_empty() {
            return text!(
                language,
                "puzzle-no-move",
                number = number,
                found = found,
                max = MAX_MOVES
            );
        }
        text!(
            language,
            "puzzle-bad-move",
            number = number,
            offered = Move::list(&self.offered),
            found = found
        )
    }
}
