//! The interface between the lab and the components of its tools.

use crate::dispatch::Dispatch;
use crate::screen::DroppedFile;
use std::rc::Rc;
use view::msg::Msg;
use view::tools::{Dialog, DrawerPanel, EditorView};
use view::{Effect, Lab, Page};
use view_player::choice::Theme;
use view_player::geometry::Size;
use view_player::panel::{Header, TimelinePanel};
use view_player::words::Language;
use view_player::{AnyPlayer, Shared};
use yew::Html;

/// A place in which a tool is drawn, with its view model.
#[derive(Clone, Copy)]
pub(crate) enum LabSlot<'a> {
    Drawer(&'a DrawerPanel),
    Dialog(&'a Dialog, &'a DialogContext),
    /// The row above the tracks of the expanded timeline, and the size of its strip.
    Overview(&'a Shared<TimelinePanel>, Size),
    /// The whole page below the header.
    Editor(&'a Rc<EditorView>),
}

/// The parts of the page that dialogs show.
#[derive(PartialEq)]
pub(crate) struct DialogContext {
    pub(crate) header: Rc<Header>,
    pub(crate) theme: Theme,
    /// True if the log of another cluster is shown, to which nothing can be done.
    pub(crate) is_log: bool,
    pub(crate) has_user_code: bool,
    pub(crate) is_manual: bool,
    pub(crate) has_closed_notes: bool,
}

impl DialogContext {
    pub(crate) fn of(player: &AnyPlayer, header: Rc<Header>, theme: Theme) -> Self {
        Self {
            header,
            theme,
            is_log: player.playback.log().is_some(),
            has_user_code: player.code().is_some(),
            is_manual: player.is_manual(),
            has_closed_notes: player.playback.run().is_some_and(|run| run.closed_notes().is_some()),
        }
    }
}

/// The browser's side of a tool. The lab calls it only through this trait, so that it can be downloaded later.
pub(crate) trait LabTool {
    /// Draws a slot, if its contents belong to this tool.
    fn view(&self, slot: LabSlot, language: Language, dispatch: &Dispatch<Msg>) -> Option<Html>;

    /// Performs an effect, if it belongs to this tool.
    fn perform(&self, _: &Effect, _: &Lab, _: &Dispatch<Msg>) {}

    /// Prepares for a changed page, before that is drawn.
    fn prepare(&self, _: &Page, _: &Lab) {}

    /// Reads dropped files.
    fn open_files(&self, _: &[DroppedFile], _: &Dispatch<Msg>) {}
}

/// The tools that have been downloaded, as a component's property.
#[derive(Clone, Default)]
pub(crate) struct LabTools(pub(crate) Vec<Rc<dyn LabTool>>);

impl LabTools {
    pub(crate) fn view(&self, slot: LabSlot, language: Language, dispatch: &Dispatch<Msg>) -> Html {
        self.0.iter().find_map(|tool| tool.view(slot, language, dispatch)).unwrap_or_default()
    }
}

impl PartialEq for LabTools {
    fn eq(&self, other: &Self) -> bool {
        // Tools are only ever added.
        self.0.len() == other.0.len()
    }
}
