//! The interface between the lab and a tool's components.

use crate::dispatch::Dispatch;
use crate::screen::DroppedFile;
use std::rc::Rc;
use view::choice::Theme;
use view::geometry::Size;
use view::panel::{BranchView, Header, MenuView, TimelinePanel};
use view::store::Store;
use view::tools::{AlgorithmView, CardView, EditorView, StoryView, ViolationView};
use view::tools::{Dialog, DrawerPanel};
use view::words::Language;
use view::{Effect, Page};
use yew::Html;

/// A place in which a tool is drawn, with its view model.
#[derive(Clone, Copy)]
pub(crate) enum Slot<'a> {
    Drawer(&'a DrawerPanel),
    Dialog(&'a Dialog, &'a DialogContext),
    Card(&'a Rc<CardView>, &'a Html),
    /// The rows of Why, and the text above them.
    Story(&'a StoryView, &'a Html),
    /// The handlers in Why, and the sentences that follow them or stand in for them.
    Algorithm(&'a AlgorithmView, &'a Html),
    Violation(&'a ViolationView),
    Recoveries(&'a MenuView),
    /// The row above the tracks of the expanded timeline, and the size of its strip.
    Overview(&'a Rc<TimelinePanel>, Size),
    /// The whole page below the header.
    Editor(&'a Rc<EditorView>),
}

/// The parts of the page that dialogs show.
#[derive(PartialEq)]
pub(crate) struct DialogContext {
    pub(crate) branches: Vec<BranchView>,
    pub(crate) header: Rc<Header>,
    pub(crate) theme: Theme,
    /// True if the log of another cluster is shown, to which nothing can be done.
    pub(crate) is_log: bool,
    pub(crate) has_user_code: bool,
    pub(crate) is_manual: bool,
    pub(crate) has_closed_notes: bool,
}

/// The browser's side of a tool. The lab calls it only through this trait, so that it can be downloaded later.
pub(crate) trait Tool {
    /// Draws a slot, if its contents belong to this tool.
    fn view(&self, slot: Slot, language: Language, dispatch: &Dispatch) -> Option<Html>;

    /// Performs an effect, if it belongs to this tool.
    fn perform(&self, _: &Effect, _: &Store, _: &Dispatch) {}

    /// Prepares for a changed page, before that is drawn.
    fn prepare(&self, _: &Page, _: &Store) {}

    /// Reads dropped files.
    fn open_files(&self, _: &[DroppedFile], _: &Dispatch) {}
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
