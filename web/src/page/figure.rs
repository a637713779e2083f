//! The input of a reader who operates an embedded figure.

use super::app::App;
use crate::ports;
use view::FigureMsg;
use view::msg::Msg;
use yew::Context;

impl App {
    /// Handles a reader's input. In a recording, an action then plays on to its consequence.
    pub(super) fn handle_user_msg(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let earlier_actions = self.store.action_count();
        let mut redraws = self.handle(ctx, msg);
        if let Some(pending_story) = self.store.follow_up(earlier_actions) {
            redraws |= self.play_or_skip(ctx, pending_story);
        }
        redraws
    }

    /// Handles a message that may start playing. A reader who prefers reduced motion sees its end at once.
    pub(super) fn play_or_skip(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let mut redraws = self.handle(ctx, msg);
        if self.store.is_moving() && !self.store.is_seeking() && ports::prefers_reduced_motion() {
            redraws |= self.handle(ctx, Msg::Figure(FigureMsg::Skip));
        }
        redraws
    }
}
