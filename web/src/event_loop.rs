//! The parts that every screen needs: the route, the shared shapes, the keys and the animation frames.

use crate::panel::symbols;
use crate::ports::Listener;
use crate::{ports, single_file};
use view::{Location, Route};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Event, KeyboardEvent};
use yew::Callback;

/// The most real time that passes between two frames: a tab that was hidden does not catch up.
const MAX_FRAME_MS: f64 = 100.0;

/// The screen that the address asks for, as far as that shows without reading its run.
pub(crate) fn route() -> Route {
    with_location(Route::parse)
}

/// Calls a function with the facts that decide the route.
pub(crate) fn with_location(route: impl FnOnce(Location<'_>) -> Route) -> Route {
    route(Location {
        fragment: &ports::address().1,
        query: &ports::query(),
        is_framed: ports::is_embedded(),
        size: ports::window_size(),
        has_run: single_file::has_contents() || ports::has_history_state(),
    })
}

/// A screen's connection to the browser. It ends when it is dropped.
pub(crate) struct EventLoop {
    on_frame: Closure<dyn FnMut(f64)>,
    /// The animation frame that was requested, and the time of the last one.
    frame_request: Option<i32>,
    last_frame_ms: Option<f64>,
    _keys: Listener,
}

impl EventLoop {
    /// Calls `on_frame` with the browser's time at each requested frame. `on_key` is called synchronously, so
    /// it can prevent the key's default action.
    pub(crate) fn new(on_frame: Callback<f64>, on_key: Callback<KeyboardEvent>) -> Self {
        symbols::define();
        let on_key = move |event: Event| {
            if let Some(event) = event.dyn_into().ok().filter(|it| !ports::is_for_ime(it)) {
                on_key.emit(event);
            }
        };
        Self {
            on_frame: Closure::new(move |now| on_frame.emit(now)),
            frame_request: None,
            last_frame_ms: None,
            _keys: Listener::new(ports::window().into(), "keydown", on_key),
        }
    }

    /// Requests the next frame while something moves. The time while nothing moves does not count.
    pub(crate) fn animate(&mut self, is_moving: bool) {
        if is_moving {
            self.request_frame();
        } else {
            self.last_frame_ms = None;
        }
    }

    /// Requests the next frame, unless that is done.
    pub(crate) fn request_frame(&mut self) {
        if self.frame_request.is_none() {
            let callback = self.on_frame.as_ref().unchecked_ref();
            self.frame_request = ports::window().request_animation_frame(callback).ok();
        }
    }

    /// Sets the time at which the run was last moved.
    pub(crate) const fn reset_clock(&mut self, then: f64) {
        self.last_frame_ms = Some(then);
    }

    /// Notes a frame, and returns the milliseconds since the one before.
    pub(crate) fn begin_frame(&mut self, now: f64) -> f64 {
        self.frame_request = None;
        let last = self.last_frame_ms.replace(now).unwrap_or(now);
        (now - last).clamp(0.0, MAX_FRAME_MS)
    }
}

impl Drop for EventLoop {
    fn drop(&mut self) {
        if let Some(handle) = self.frame_request {
            // A frame that cannot be cancelled finds no page and does nothing.
            drop(ports::window().cancel_animation_frame(handle));
        }
    }
}
