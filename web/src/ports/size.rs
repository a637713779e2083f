//! The sizes of elements.

use super::document::unit;
use view::geometry::Size;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, ResizeObserver, ResizeObserverEntry};

/// Reports the sizes of some elements until it is dropped.
pub(crate) struct SizeObserver {
    observer: Option<ResizeObserver>,
    _callback: Closure<dyn FnMut(js_sys::Array)>,
}

impl SizeObserver {
    /// Calls `measured` now, and whenever one of the elements changes its size.
    pub(crate) fn new(elements: &[Element], measured: impl Fn(&Element, Size) + 'static) -> Self {
        let callback = Closure::new(move |entries: js_sys::Array| {
            let unit = unit();
            for entry in entries.iter().filter_map(|it| it.dyn_into::<ResizeObserverEntry>().ok()) {
                // Hidden elements keep their size: they are drawn as they will be seen.
                let area = entry.content_rect();
                if area.width() >= 1.0 {
                    let size = Size { width: area.width() / unit, height: area.height() / unit };
                    measured(&entry.target(), size);
                }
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

impl Drop for SizeObserver {
    fn drop(&mut self) {
        if let Some(observer) = &self.observer {
            observer.disconnect();
        }
    }
}
