//! The sizes of elements.

use super::document::{unit, window};
use gloo_timers::callback::Interval;
use std::rc::Rc;
use view_player::geometry::Size;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, ResizeObserver, ResizeObserverEntry};

/// The time between two measurements without the observer, in milliseconds.
const POLL_MS: u32 = 250;

/// A function that takes an element with its width and its height in pixels.
type Report = Rc<dyn Fn(&Element, f64, f64)>;

/// Reports the sizes of some elements until it is dropped.
pub(crate) struct SizeObserver {
    observer: Option<ResizeObserver>,
    _callback: Closure<dyn FnMut(js_sys::Array)>,
}

impl SizeObserver {
    /// Calls `measured` now, and whenever one of the elements changes its size.
    pub(crate) fn new(elements: &[Element], measured: impl Fn(&Element, Size) + 'static) -> Self {
        let report: Report = Rc::new(move |element, width, height| {
            // Hidden elements keep their size: they are drawn as they will be seen.
            if width >= 1.0 {
                let unit = unit();
                measured(element, Size { width: width / unit, height: height / unit });
            }
        });

        let mut poll = None;
        if super::is_embedded() {
            poll = Some(poll_sizes(elements.to_vec(), Rc::clone(&report)));
        }

        let callback = Closure::new(move |entries: js_sys::Array| {
            drop(poll.take());
            for entry in entries.iter().filter_map(|it| it.dyn_into::<ResizeObserverEntry>().ok()) {
                let area = entry.content_rect();
                report(&entry.target(), area.width(), area.height());
            }
        });

        let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok();
        if let Some(observer) = &observer {
            for element in elements {
                observer.observe(element);
            }
        }
        Self { observer, _callback: callback }
    }
}

/// The size of the window or the frame, in pixels.
pub(crate) fn window_size() -> Size {
    let window = window();
    let pixels =
        |value: Result<JsValue, JsValue>| value.ok().and_then(|it| it.as_f64()).unwrap_or_default();
    Size { width: pixels(window.inner_width()), height: pixels(window.inner_height()) }
}

/// Measures the elements until the observer takes over. A frame of another origin runs no observer while it is out
/// of sight, but must have its height when the page is printed.
fn poll_sizes(elements: Vec<Element>, report: Report) -> Interval {
    let mut known = vec![(0, 0); elements.len()];
    Interval::new(POLL_MS, move || {
        for (element, known) in elements.iter().zip(&mut known) {
            let size = (element.client_width(), element.client_height());
            if size != *known {
                *known = size;
                report(element, size.0.into(), size.1.into());
            }
        }
    })
}

impl Drop for SizeObserver {
    fn drop(&mut self) {
        if let Some(observer) = &self.observer {
            observer.disconnect();
        }
    }
}
