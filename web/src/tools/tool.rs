//! The interface between a player's panels and the components of its tools.

use crate::dispatch::Dispatch;
use std::rc::Rc;
use view_player::panel::MenuView;
use view_player::tools::{AlgorithmView, CardView, StoryView, ViolationView};
use view_player::words::Language;
use yew::Html;

/// A place in which a tool is drawn, with its view model.
#[derive(Clone, Copy)]
pub(crate) enum Slot<'a> {
    Card(&'a Rc<CardView>, &'a Html),
    /// The rows of Why, and the text above them.
    Story(&'a StoryView, &'a Html),
    /// The handlers in Why, and the sentences that follow them or stand in for them.
    Algorithm(&'a AlgorithmView, &'a Html),
    Violation(&'a ViolationView),
    Recoveries(&'a MenuView),
}

/// The browser's side of a tool. A panel calls it only through this trait, so that it can be downloaded later.
pub(crate) trait Tool {
    /// Draws a slot, if its contents belong to this tool.
    fn view(&self, slot: Slot, language: Language, dispatch: &Dispatch) -> Option<Html>;
}

/// The tools that have been downloaded, as a component's property.
#[derive(Clone, Default)]
pub(crate) struct Tools(pub(crate) Vec<Rc<dyn Tool>>);

impl Tools {
    pub(crate) fn view(&self, slot: Slot, language: Language, dispatch: &Dispatch) -> Html {
        self.0.iter().find_map(|tool| tool.view(slot, language, dispatch)).unwrap_or_default()
    }
}

impl PartialEq for Tools {
    fn eq(&self, other: &Self) -> bool {
        // Tools are only ever added.
        self.0.len() == other.0.len()
    }
}
