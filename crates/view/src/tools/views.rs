//! The view models of the lab's tools.
//!
//! A tool's view model is computed from the lab, so the lab must not know its type. The functions that compute
//! them are therefore kept apart from the handlers, by whoever draws the page.

use super::table::view::EditorView;
use crate::state::lab::Lab;
use crate::tools::dialog::Dialog;
use crate::tools::drawer::Content;
use std::rc::Rc;

/// The view models of the open tools.
#[derive(Default)]
pub(crate) struct Views {
    pub(crate) drawer: Option<Content>,
    pub(crate) dialog: Option<Dialog>,
    pub(crate) editor: Option<Rc<EditorView>>,
}

impl Views {
    pub(crate) fn set_drawer(&mut self, content: Content) {
        self.drawer = Some(content);
    }
}

/// A function that adds a tool's view model, if the tool is open.
pub(crate) type Viewer = fn(&Lab, &mut Views);

/// The viewers of the tools that a page has. The default has none.
#[derive(Clone, Debug, Default)]
pub struct Viewers {
    pub(crate) player: view_player::tools::Viewers,
    pub(super) lab: Vec<Viewer>,
}

impl Viewers {
    /// Adds the viewers of further tools.
    pub fn extend(&mut self, more: Self) {
        self.player.extend(more.player);
        self.lab.extend(more.lab);
    }

    pub(crate) fn views(&self, lab: &Lab) -> Views {
        let mut views = Views::default();
        for viewer in &self.lab {
            viewer(lab, &mut views);
        }
        views
    }
}
