//! The page: components that draw a `Page`, and the component that
//! owns the lab.
//!
//! Invariant: props go down, and one `Dispatch` goes up.
//! Invariant: an element that a pointer can hit is never rebuilt under it; what moves between two
//! records is moved by hand, in `player/motion.rs`.
//! Invariant: no style attribute, and no inline script but the one before the first paint: the content
//! security policy forbids both.

mod app;
mod dialog;
mod downloads;
mod effects;
mod events;
mod focus;
pub(crate) mod framed;
mod frames;
mod header;
mod inbox;
mod lab;
mod opening;
mod other;
mod panels;
mod saving;
mod stage;
mod stored;
mod tabs;

use crate::screen::{DroppedFile, Screen};
use app::App;
use events::AppMsg;
use std::cell::RefCell;
use view::Lab;
use view::Route;
use web_sys::Element;
use yew::{AppHandle, Renderer};

/// Draws the lab, with this state or with what the address names.
pub(crate) fn open(element: &Element, lab: Option<Box<Lab>>) -> Box<dyn Screen> {
    let props = app::Props { playground: element.clone(), lab: RefCell::new(lab) };
    Box::new(Renderer::<App>::with_root_and_props(element.clone(), props).render())
}

impl Screen for AppHandle<App> {
    fn follow(&self, route: Route) -> bool {
        route.shows_run()
    }

    fn open_files(&self, files: Vec<DroppedFile>) -> Vec<DroppedFile> {
        if !files.is_empty() {
            self.send_message(AppMsg::Dropped(files));
        }
        Vec::new()
    }

    fn close(self: Box<Self>) {
        self.destroy();
    }
}
