//! The rows of the story in Why, their reasons, and the walkthrough.

pub(crate) mod player;
pub(crate) mod state;
mod update;
pub(crate) mod view;
mod walkthrough;

use super::views::Views;
use crate::state::effect::Effect;
use crate::state::msg::Msg;
use crate::state::store::{Handler, Store};
use crate::state::tool_id::ToolId;
use std::rc::Rc;
use view::StoryView;

#[derive(Debug)]
pub(super) struct Story;

impl Handler for Story {
    fn id(&self) -> ToolId {
        ToolId::Story
    }

    fn handle(&self, store: &mut Store, msg: Msg) -> Option<Effect> {
        if let Msg::Story(msg) = msg {
            return store.handle_story_msg(msg);
        }
        store.control_walkthrough(msg)
    }
}

pub(super) fn add_view(store: &Store, views: &mut Views) {
    if store.has_why() {
        views.story = StoryView::of(store).map(Rc::new);
    }
}
