//! The algorithm in Why: the handler that ran, with its values. The crate `sim-pseudocode` evaluates it.

mod event;
mod facts;
pub(crate) mod names;
pub(crate) mod player;
mod search;
pub(crate) mod state;
mod update;
pub(crate) mod view;

use crate::state::msg::PlayerMsg;
use crate::state::player::{Handler, Player};
use crate::tools::algorithm::view::AlgorithmView;

#[derive(Debug)]
pub(super) struct Algorithm;

impl Handler for Algorithm {
    fn handle(&self, player: &mut Player, msg: PlayerMsg) {
        if let PlayerMsg::Algorithm(msg) = msg {
            player.handle_algorithm_msg(msg);
        }
    }

    fn after_message(&self, player: &mut Player) {
        player.hold_listing();
    }
}

pub(super) fn view(player: &Player) -> Option<AlgorithmView> {
    if player.shows_algorithm() { Some(AlgorithmView::of(player)) } else { None }
}
