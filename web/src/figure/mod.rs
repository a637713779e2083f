//! An embed: the root that owns a figure, and its conversation with the page around it.
//!
//! Invariant: it downloads nothing of the lab unless its panels name a tool (`web/tests/downloads.test.mjs`).

pub(crate) mod host;
mod queries;
mod root;
mod view;

use crate::screen::{OpenScreen, Screen};
use ::view::Route;
use root::{FigureRoot, Props};
use web_sys::Element;
use yew::{AppHandle, Callback, Renderer};

/// Draws the figure that the address names.
pub(crate) fn open(element: &Element, _: Callback<OpenScreen>) -> Box<dyn Screen> {
    let props = Props { playground: element.clone() };
    Box::new(Renderer::<FigureRoot>::with_root_and_props(element.clone(), props).render())
}

impl Screen for AppHandle<FigureRoot> {
    fn follow(&self, route: Route) -> bool {
        if route.shows_run() {
            self.send_message(root::Msg::Address);
        }
        route.shows_run()
    }

    fn open_files(&self, _: Vec<crate::screen::DroppedFile>) -> Vec<crate::screen::DroppedFile> {
        // An embed shows only the run of its author.
        Vec::new()
    }

    fn close(self: Box<Self>) {
        self.destroy();
    }
}
