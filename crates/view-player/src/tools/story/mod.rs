//! The rows of the story in Why, their reasons, and the walkthrough.

pub(crate) mod state;
mod update;
pub(crate) mod view;

use crate::state::msg::PlayerMsg;
use crate::state::player::{AnyPlayer, Handler, Player};
use playback::OpenLog;

#[derive(Debug)]
pub(super) struct Story;

impl Handler for Story {
    fn handle(&self, player: &mut Player, msg: PlayerMsg) {
        handle(player, &msg);
    }

    fn handle_in_log(&self, player: &mut Player<OpenLog>, msg: PlayerMsg) {
        handle(player, &msg);
    }
}

fn handle(player: &mut AnyPlayer, msg: &PlayerMsg) {
    if let PlayerMsg::Story(msg) = msg {
        player.handle_story_msg(*msg);
    }
}
