//! The interface between the root and the screens, each of which is a download of its own.

use view::Route;
use wasm_bindgen::JsValue;
use web_sys::Element;
use yew::Callback;

/// A dropped file, and its entry in the file system if the browser gives one.
pub(crate) type DroppedFile = (JsValue, JsValue);

/// A function that draws a screen into an element.
pub(crate) type OpenScreen = Box<dyn FnOnce(&Element) -> Box<dyn Screen>>;

/// A function that draws a screen as the address asks. The screen can replace itself through the callback.
pub(crate) type Entry = fn(&Element, Callback<OpenScreen>) -> Box<dyn Screen>;

/// The first screen, the lab or an exercise.
pub(crate) trait Screen {
    /// Follows a change of the address. False if another screen must be opened for it.
    fn follow(&self, route: Route) -> bool;

    /// Shows dropped files, or gives them back if this screen cannot.
    fn open_files(&self, files: Vec<DroppedFile>) -> Vec<DroppedFile> {
        files
    }

    fn close(self: Box<Self>);
}
