//! The story in Why.

mod rows;

use super::tool::{Slot, Tool};
use crate::dispatch::Dispatch;
use view_player::words::Language;
use yew::Html;

pub(super) struct Story;

impl Tool for Story {
    fn view(&self, slot: Slot, language: Language, dispatch: &Dispatch) -> Option<Html> {
        let Slot::Story(story, preface) = slot else { return None };
        Some(rows::draw(story, preface.clone(), language, dispatch))
    }
}
