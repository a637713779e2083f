//! The task of a figure, which the page around the player shows: its requests and its event.

use crate::frame::state::Frame;
use crate::msg::FigureMsg;
use scenario::typography::join;
use scenario::{Attempt, Language, Obstacle, text};
use serde::Serialize;
use view_player::Player;

/// The message for a click on the button at this position, or the reason why there is none.
pub(super) fn click(frame: &Frame, player: &Player, position: &str) -> Result<FigureMsg, String> {
    let position = position.parse().unwrap_or(usize::MAX);
    let Some(task) = TaskView::of(frame, player).filter(|it| position < it.buttons.len()) else {
        return Err(text!(player.language, "task-no-button").to_owned());
    };
    let Some(attempt) = frame.clickable_attempt(player) else {
        return Err(text!(player.language, "task-playing").to_owned());
    };

    match attempt.obstacle(position) {
        None => Ok(FigureMsg::Click(position)),
        // At a dead end, one button's own reason does not help.
        Some(_) if task.stuck => Err(task.status),
        Some(Obstacle::AlreadyUsed) => Err(text!(player.language, "task-used").to_owned()),
        Some(Obstacle::Refused(error)) => Err(playback::refusal(&error, player.language)),
    }
}

/// The task and its buttons. The default says that the run has none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(tag = "event", rename = "task")]
pub struct TaskView {
    /// The task.
    pub goal: String,
    /// The closing sentence; may be empty.
    pub conclusion: String,
    /// The text that is shown: one of those two, or the sentence about a wrong choice.
    #[serde(rename = "says")]
    pub status: String,
    /// True from the end of a winning turn to the next click.
    pub won: bool,
    /// True if `status` is about a wrong choice or a dead end.
    pub missed: bool,
    /// True if no three further clicks win, so that the reader should start again.
    pub stuck: bool,
    /// True during a turn.
    pub playing: bool,
    /// The number of clicks since the start.
    pub clicks: u32,
    /// The positions of the buttons that were clicked since the start.
    #[serde(rename = "pressed")]
    pub clicked: Vec<u32>,
    /// The buttons.
    pub buttons: Vec<ButtonView>,
    /// The label of Start again.
    #[serde(rename = "again")]
    pub restart_label: &'static str,
}

/// One button.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ButtonView {
    /// The label.
    pub label: String,
    /// True if it does nothing at the end of the current turn.
    pub disabled: bool,
}

impl TaskView {
    /// The task of an embed; none if its run has no buttons.
    #[must_use]
    pub fn of(frame: &Frame, player: &Player) -> Option<Self> {
        let task = frame.task.as_ref()?;
        let attempt = &task.attempt;
        let language = player.language;
        let goal = attempt.goal.text.read(language);
        let conclusion = attempt.goal.explanation.read(language);

        let clicks = attempt.clicks.len();
        let playing = clicks > 0 && player.playback.now() < attempt.world().now();
        let won = !playing && attempt.won_after.is_some();
        let stuck = !playing && task.is_stuck;
        let wrong_choice = if playing { None } else { attempt.wrong_choice() };

        let mut sentence = match wrong_choice.map(|choice| choice.text.read(language)) {
            Some(text) if stuck => join([text, text!(language, "task-again")]),
            Some(text) => text.to_owned(),
            None if stuck => {
                join([text!(language, "task-dead-end"), text!(language, "task-again")])
            }
            None if won && !conclusion.is_empty() => conclusion.to_owned(),
            None => goal.to_owned(),
        };
        // Otherwise the turn would seem to undo the win.
        if task.has_restarted && !won {
            sentence = text!(language, "task-restarted", sentence = sentence);
        }

        Some(Self {
            goal: goal.to_owned(),
            conclusion: conclusion.to_owned(),
            status: sentence,
            won,
            missed: stuck || wrong_choice.is_some(),
            stuck,
            playing,
            clicks: clicks as u32,
            clicked: attempt.clicks.iter().map(|position| *position as u32).collect(),
            buttons: buttons(attempt, frame.clickable_attempt(player), language),
            restart_label: text!(language, "start-again"),
        })
    }
}

fn buttons(attempt: &Attempt, clickable: Option<&Attempt>, language: Language) -> Vec<ButtonView> {
    let mut buttons = Vec::new();
    for (position, button) in attempt.goal.buttons.iter().enumerate() {
        let label = button.label.read(language).to_owned();
        let disabled = clickable.is_none_or(|it| it.obstacle(position).is_some());
        buttons.push(ButtonView { label, disabled });
    }
    buttons
}
