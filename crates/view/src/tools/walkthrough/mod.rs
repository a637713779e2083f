//! Watch what happened: the story of a run as the steps of a lesson, on a player of its own.

mod lab;
pub(crate) mod state;
mod update;

use crate::state::effect::Effect;
use crate::state::lab::{Handler, Lab};
use crate::state::msg::Msg;
use state::WalkthroughMsg;

#[derive(Debug)]
pub(super) struct Guide;

impl Handler for Guide {
    fn handle(&self, lab: &mut Lab, msg: Msg) -> Option<Effect> {
        match msg {
            Msg::Walkthrough(WalkthroughMsg::Watch(plays)) => lab.watch(0, plays),
            Msg::Walkthrough(WalkthroughMsg::ResumeWatching(step)) => lab.watch(step, false),
            Msg::Walkthrough(WalkthroughMsg::TurnIntoNotes) => lab.turn_steps_into_notes(),
            Msg::Player(msg) => lab.control_walkthrough(msg),
            _ => None,
        }
    }
}
