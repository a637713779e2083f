//! Tasks with buttons outside an embed: the screen of a task's link, and the parts that an author's preview shares.

pub(crate) mod figure;
mod screen;

use crate::panel::symbols;
use crate::screen::{OpenScreen, Screen};
use screen::TaskScreen;
use view::Route;
use web_sys::Element;
use yew::{AppHandle, Callback, Renderer};

/// Draws the task that the address holds.
pub(crate) fn open(element: &Element, _: Callback<OpenScreen>) -> Box<dyn Screen> {
    symbols::define();
    Box::new(Renderer::<TaskScreen>::with_root(element.clone()).render())
}

impl Screen for AppHandle<TaskScreen> {
    fn follow(&self, _: Route) -> bool {
        // Each address of a task opens anew.
        false
    }

    fn close(self: Box<Self>) {
        self.destroy();
    }
}
