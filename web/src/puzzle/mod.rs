//! The puzzles: a `PuzzleView` drawn with Yew, with the lab's ring and log table.

mod board;
mod progress;
mod screen;
mod side;

pub(crate) use board::ring;

use crate::screen::{OpenScreen, Screen};
use screen::{Props, Puzzle};
use view::Route;
use web_sys::Element;
use yew::{AppHandle, Callback, Renderer};

/// Draws the puzzle that the address names.
pub(crate) fn open(element: &Element, _: Callback<OpenScreen>) -> Box<dyn Screen> {
    let props = Props { playground: element.clone() };
    Box::new(Renderer::<Puzzle>::with_root_and_props(element.clone(), props).render())
}

impl Screen for AppHandle<Puzzle> {
    fn follow(&self, _: Route) -> bool {
        // Each address of a puzzle opens anew.
        false
    }

    fn close(self: Box<Self>) {
        self.destroy();
    }
}
