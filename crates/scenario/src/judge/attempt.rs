//! A reader's clicks on the buttons of a goal.
//!
//! `Attempt` plays a click's whole turn ahead, judges the goal after every record, and the wrong choices at its
//! end. `raft-lab check` tries all short sequences of clicks with it (`Solutions`). An embed keeps one, and lets
//! its timeline catch up (`view-figure/src/frame/turns.rs`).
//!
//! The buttons are HTML outside the iframe, so they work before the player has loaded and keep the focus.
//! `render-embed/src/task.rs` renders them, and `web/element/task.js`, which `embed.js` loads on demand, updates them from
//! the `task` event. A task's link and its author's preview draw them in the page instead, from a `TaskPlayer`
//! (`view-figure/src/task.rs`).
//!
//! At any click rate, the run equals the plain scenario of its clicks (`view/tests/suite/figures.rs`).
//!
//! Invariant: one click plays one whole turn, so the run depends only on the order of the clicks. The player and
//! `check` both play their turns here.

use crate::judge::progress::progress;
use crate::language::Language;
use crate::model::button::WrongChoice;
use crate::model::lesson::Goal;
use crate::model::scenario::Scenario;
use crate::syntax::limits::MAX_RECORDS;
use alloc::vec::Vec;
use sim::{Action, Duration, Refusal, Run, Script, Time, TimedAction, World};

/// The number of records at which a turn is cut short, so that a click cannot freeze the page.
pub(crate) const MAX_TURN_RECORDS: u64 = 20_000;

/// The number of further clicks within which a task must be winnable, or else is at a dead end.
const CLICKS_AHEAD: usize = 3;

/// A task at its start, or at the end of a turn.
#[derive(Clone, Debug)]
pub struct Attempt {
    /// The task.
    pub goal: Goal,
    /// The positions of the buttons that were clicked.
    pub clicks: Vec<usize>,
    /// The number of clicks after which the goal first held.
    pub won_after: Option<usize>,
    /// The time and the record at which it did.
    pub won_at: Option<(Time, u64)>,
    /// For each condition of the goal, true if it has held at some time.
    pub(crate) conditions_held: Vec<bool>,
    /// True if a turn reached the limit of records.
    pub(crate) is_cut_short: bool,
    pub(crate) script: Script,
    turn: Duration,
    run: Run,
}

/// The reason why a button does nothing.
#[derive(Clone, Debug, PartialEq)]
pub enum Obstacle {
    /// Its request was sent already.
    AlreadyUsed,
    /// All its actions are impossible. This is why the first is.
    Refused(Refusal),
}

impl Attempt {
    /// The start of a scenario's task; none unless it is operated by buttons.
    #[must_use]
    pub fn start(scenario: &Scenario) -> Option<Self> {
        if scenario.is_interactive() { Self::at_goal(scenario) } else { None }
    }

    /// The run at the scenario's first goal.
    pub(crate) fn at_goal(scenario: &Scenario) -> Option<Self> {
        let goal = scenario.lesson.goals.first()?.clone();
        let script = scenario.script.clone();

        let mut run = Run::new(&script);
        while run.step(&script, goal.moment.at).is_some_and(|record| record.number < MAX_RECORDS) {}

        Some(Self {
            clicks: Vec::new(),
            won_after: None,
            won_at: None,
            conditions_held: alloc::vec![false; goal.lines.len()],
            is_cut_short: run.world().now() < goal.moment.at,
            turn: scenario.end.since(goal.moment.at),
            goal,
            script,
            run,
        })
    }

    /// The cluster.
    #[must_use]
    pub const fn world(&self) -> &World {
        self.run.world()
    }

    /// The first wrong choice whose conditions hold after the last turn; none at the start, and after a win.
    #[must_use]
    pub fn wrong_choice(&self) -> Option<&WrongChoice> {
        if self.clicks.is_empty() || self.won_after.is_some() {
            return None;
        }
        self.goal.wrong_choices.iter().find(|choice| {
            let mut conditions = choice.conditions.iter();
            conditions.all(|it| progress(it, self.world(), Language::ENGLISH).is_reached)
        })
    }

    /// True if no few further clicks win.
    #[must_use]
    pub fn is_dead_end(&self) -> bool {
        self.continuations(CLICKS_AHEAD)
            .iter()
            .all(|pending_story| pending_story.won_after.is_none())
    }

    /// The reason why the button at this position does nothing now.
    #[must_use]
    pub fn obstacle(&self, position: usize) -> Option<Obstacle> {
        let actions = &self.goal.buttons.get(position)?.actions;
        // Repeated writes would scroll the logs.
        if self.clicks.contains(&position) && actions.iter().any(|action| action.is_request()) {
            return Some(Obstacle::AlreadyUsed);
        }
        if actions.iter().any(|action| self.world().allows(action).is_ok()) {
            return None;
        }

        let first = actions.first()?;
        Some(Obstacle::Refused(self.world().allows(first).err()?))
    }

    /// Performs the possible actions of a button, and plays a turn. Returns those actions; none if the button does nothing.
    pub fn click(&mut self, position: usize) -> Option<Vec<Action>> {
        if self.obstacle(position).is_some() {
            return None;
        }
        let actions = self.goal.buttons.get(position)?.actions.clone();
        Some(self.take_turn(position, actions))
    }

    /// Counts a click, performs those of its actions that are possible, and plays a turn. Returns those actions.
    pub(crate) fn take_turn(&mut self, position: usize, actions: Vec<Action>) -> Vec<Action> {
        self.clicks.push(position);

        let mut performed = Vec::new();
        for action in actions {
            if self.world().allows(&action).is_ok() {
                let (at, after) = self.run.moment();
                self.script.actions.push(TimedAction {
                    at,
                    events_before: after,
                    action: action.clone(),
                });
                self.step(at);
                performed.push(action);
            }
        }

        self.play_turn();
        performed
    }

    /// Every sequence of up to so many further clicks, the shortest first. None continues after a win.
    #[must_use]
    pub fn continuations(&self, max_clicks: usize) -> Vec<Self> {
        let mut all = Vec::from([self.clone()]);
        let mut next = 0;
        while let Some(attempt) = all.get(next).cloned() {
            next += 1;
            let has_clicks_left = attempt.clicks.len() < self.clicks.len() + max_clicks;
            if !has_clicks_left || attempt.won_after.is_some() || attempt.is_cut_short {
                continue;
            }

            for position in 0..self.goal.buttons.len() {
                let mut pending_story = attempt.clone();
                if pending_story.click(position).is_some() {
                    all.push(pending_story);
                }
            }
        }
        all
    }

    pub(crate) fn play_turn(&mut self) {
        let end = self.world().now() + self.turn;
        self.judge();
        for _ in 0..MAX_TURN_RECORDS {
            if !self.step(end) {
                return;
            }
        }

        // The player rests after all events of a moment.
        self.is_cut_short = true;
        while self.step(self.world().now()) {}
    }

    /// Plays the next record up to this time, and judges the goal. False if there is none.
    fn step(&mut self, until: Time) -> bool {
        let has_record = self.run.step(&self.script, until).is_some();
        self.judge();
        has_record
    }

    fn judge(&mut self) {
        let mut is_reached = true;
        for (condition, has_held) in self.goal.conditions().zip(&mut self.conditions_held) {
            let holds = progress(condition, self.run.world(), Language::ENGLISH).is_reached;
            *has_held |= holds;
            is_reached &= holds;
        }

        if is_reached && self.won_after.is_none() {
            self.won_after = Some(self.clicks.len());
            self.won_at = Some((self.world().now(), self.world().record().number));
        }
    }
}
