//! The line that saves correct Raft from a reader's winning moves.

use raft::{Node, Rule};
use scenario::Game;
use sim::replay::step_run;
use sim::{Outcome, Record, RequestStatus, Run, World};
use sim_pseudocode::{LineId, Listing};
use std::rc::Rc;

/// The step in which the level's rule decides against the reader.
#[derive(Clone, Debug)]
pub struct DecisiveStep {
    /// The last move after which the two runs began to differ, from 1.
    pub move_number: usize,
    /// The record in the run of correct Raft. It may belong to an earlier move.
    pub record: Record,
    /// The handler, with its values.
    pub listing: Listing,
    /// The line that the level strikes out.
    pub line: LineId,
}

impl DecisiveStep {
    /// Replays a won game on correct Raft. None if that loses too, or if no step with the rule's line decides.
    #[must_use]
    pub fn of(game: &Game) -> Option<Self> {
        if !game.is_won() {
            return None;
        }

        let mut without_rule = Game::new(Rc::clone(&game.level));
        let mut correct = Game::with_all_rules(Rc::clone(&game.level));
        let mut diverged = None;
        let mut was_alike = true;
        for played in game.moves() {
            without_rule.replay(&[played]);
            correct.replay(&[played]);

            let is_alike = looks_alike(without_rule.world(), correct.world());
            if was_alike && !is_alike {
                diverged = Some(correct.clone());
            }
            was_alike = is_alike;
        }

        if correct.is_won() {
            return None;
        }
        Self::last_decision(&diverged.unwrap_or(correct))
    }

    /// The last step of a game that would have gone differently without the rule.
    fn last_decision(correct: &Game) -> Option<Self> {
        let rule = correct.level.rule;
        let scenario = correct.scenario();
        let mut run = Run::new(&scenario.script);

        let mut last = None;
        while let Some(steps) = step_run(&mut run, &scenario.script, scenario.end) {
            for step in steps.iter().filter(|step| step.depends_on(rule)) {
                if let Ok(listing) = Listing::of(step)
                    && let Some(line) = reached_line(&listing, rule)
                {
                    let record = run.world().record().clone();
                    last = Some(Self { move_number: correct.turns.len(), record, listing, line });
                }
            }
        }
        last
    }
}

/// True if two clusters have the same roles and variables, and their clients the same answers.
fn looks_alike(one: &World, other: &World) -> bool {
    let mut servers = one.servers().iter().zip(other.servers());
    outcomes(one).eq(outcomes(other))
        && servers.all(|(a, b)| a.role() == b.role() && has_same_variables(a.node(), b.node()))
}

fn outcomes(world: &World) -> impl Iterator<Item = &Outcome> {
    world.completed_from(0).filter_map(|request| match &request.status {
        RequestStatus::Completed { outcome, .. } => Some(outcome),
        RequestStatus::Pending | RequestStatus::Watching(_) => None,
    })
}

fn has_same_variables(one: &Node, other: &Node) -> bool {
    one.current_term() == other.current_term()
        && one.voted_for() == other.voted_for()
        && one.leader() == other.leader()
        && one.commit_index() == other.commit_index()
        && one.log() == other.log()
}

fn reached_line(listing: &Listing, rule: Rule) -> Option<LineId> {
    let mut reached = listing.rows.iter().filter(|row| row.state.is_reached());
    let row = reached.find(|row| row.line.can_be_disabled && row.line.rule == rule)?;
    Some(LineId { handler: listing.handler, id: row.line.id })
}
