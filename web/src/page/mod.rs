//! The page: components that draw a `Page`, and the component that
//! owns the store.
//!
//! Invariant: props go down, and one `Dispatch` goes up.
//! Invariant: an element that a pointer can hit is never rebuilt under it; what moves between two
//! records is moved by hand, in `motion`.
//! Invariant: no style attribute, and no inline script but the one before the first paint: the content
//! security policy forbids both.

mod app;
mod deferred;
mod dialog;
mod downloads;
mod effects;
mod embed;
mod events;
mod figure;
mod focus;
mod frames;
mod header;
pub(crate) mod host;
mod inbox;
mod keys;
mod lab;
pub(crate) mod motion;
mod notice;
mod opening;
mod other;
mod panels;
pub(crate) mod panes;
mod queries;
mod saving;
mod stage;
pub(crate) mod stage_parts;
mod stored;
mod tabs;
mod texts;
mod waiting;

pub(crate) use opening::{needs_lessons, route};

use crate::screen::{DroppedFile, Screen};
use app::App;
use events::AppMsg;
use std::cell::RefCell;
use view::Route;
use view::store::Store;
use web_sys::Element;
use yew::{AppHandle, Renderer};

/// Draws the lab, with this state or with what the address names.
pub(crate) fn open(element: &Element, store: Option<Box<Store>>) -> Box<dyn Screen> {
    let props = app::Props { playground: element.clone(), store: RefCell::new(store) };
    Box::new(Renderer::<App>::with_root_and_props(element.clone(), props).render())
}

impl Screen for AppHandle<App> {
    fn follow(&self, route: Route) -> bool {
        route == Route::Lab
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
