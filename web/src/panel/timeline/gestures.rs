//! The gestures on the tracks: seeking, panning and zooming.

use crate::dispatch::Dispatch;
use crate::ports::{self, Listener};
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use view_player::PlayerMsg;
use view_player::geometry::Scale;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, WheelEvent};
use yew::prelude::*;

/// The distance beyond an edge at which a drag scrolls fastest, and the share of the window that it then moves per frame.
const MAX_OVERSHOOT: f64 = 60.0;
const MAX_SCROLL: f64 = 0.08;

/// A phase of a pointer's contact.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Phase {
    Down,
    Move,
    Up,
}

/// The pointers on the tracks, and their gesture.
#[derive(Default)]
pub(super) struct Pointers {
    /// The pointers that are down, with their horizontal positions.
    down: Vec<(i32, f64)>,
    /// True if they started on the axis, where they pan.
    pans: bool,
    /// The distance by which a seeking pointer is beyond an edge; negative at the left.
    overshoot: f64,
    /// True while a frame is requested for scrolling.
    is_scrolling: bool,
}

impl Pointers {
    /// The message for a pointer's move to `x`: one pointer seeks, or pans on the axis; two pinch.
    fn on_move(&mut self, pointer: i32, x: f64, scale: Scale) -> Option<PlayerMsg> {
        let position = self.down.iter().position(|(id, _)| *id == pointer)?;
        let before = core::mem::replace(&mut self.down[position].1, x);
        self.overshoot = 0.0;
        match self.down[..] {
            [_] if self.pans => Some(PlayerMsg::Pan((before - x) / scale.width.max(1.0))),
            [_] => {
                // A click beside the tracks only goes to their edge.
                if (x - before).abs() > 0.0 || self.is_scrolling {
                    self.overshoot = x - x.clamp(scale.left, scale.right());
                }
                Some(PlayerMsg::Seek(scale.time(x)))
            }
            [(_, one), (_, other)] => {
                let anchor = if position == 0 { other } else { one };
                let old_distance = (before - anchor).abs().max(8.0);
                let new_distance = (x - anchor).abs().max(8.0);
                Some(PlayerMsg::ZoomAt(old_distance / new_distance, scale.time(anchor)))
            }
            _ => None,
        }
    }
}

pub(super) fn pointer_handler(
    phase: Phase,
    surface: &NodeRef,
    pointers: &Rc<RefCell<Pointers>>,
    scale: Scale,
    width: f64,
    dispatch: &Dispatch,
) -> Callback<PointerEvent> {
    let surface = surface.clone();
    let pointers = pointers.clone();
    let dispatch = dispatch.clone();

    Callback::from(move |event: PointerEvent| {
        let Some(surface) = surface.cast::<Element>() else { return };
        let pointer = event.pointer_id();
        let x = pointer_x(&event, &surface, width);
        let shared = Rc::downgrade(&pointers);
        let mut pointers = pointers.borrow_mut();

        if phase == Phase::Up {
            pointers.down.retain(|(id, _)| *id != pointer);
            pointers.overshoot = 0.0;
            return;
        }
        if phase == Phase::Down {
            if is_within(&event, ".marker") || event.button() != 0 {
                return;
            }
            // A pointer that is gone cannot be captured, and need not be.
            drop(surface.set_pointer_capture(pointer));
            pointers.down.retain(|(id, _)| *id != pointer);
            pointers.down.push((pointer, x));
            pointers.pans = is_within(&event, ".axis-hit");
        }

        let msg = pointers.on_move(pointer, x, scale);
        if pointers.overshoot != 0.0 {
            if !core::mem::replace(&mut pointers.is_scrolling, true) {
                scroll_in_next_frame(shared, dispatch.clone());
            }
            return;
        }

        drop(pointers);
        if let Some(msg) = msg {
            dispatch.emit(msg);
        }
    })
}

/// Scrolls in each frame for as long as the pointer is beyond an edge, even if it rests there.
fn scroll_in_next_frame(shared: Weak<RefCell<Pointers>>, dispatch: Dispatch) {
    let on_frame = Closure::once_into_js(move || {
        let Some(pointers) = shared.upgrade() else { return };
        let overshoot = pointers.borrow().overshoot;
        if overshoot == 0.0 {
            pointers.borrow_mut().is_scrolling = false;
            return;
        }

        let speed = (overshoot / MAX_OVERSHOOT).clamp(-1.0, 1.0);
        dispatch.emit(PlayerMsg::SeekPastEdge(MAX_SCROLL * speed));
        scroll_in_next_frame(shared, dispatch);
    });
    drop(ports::window().request_animation_frame(on_frame.unchecked_ref()));
}

/// True if the event's target is inside an element that matches the selector.
fn is_within(event: &PointerEvent, selector: &str) -> bool {
    let Some(target) = event.target_dyn_into::<Element>() else { return false };
    matches!(target.closest(selector), Ok(Some(_)))
}

/// The pointer's horizontal position in the drawing's own units. With larger type, the page is
/// drawn larger than it is measured.
pub(crate) fn pointer_x(event: &MouseEvent, surface: &Element, width: f64) -> f64 {
    let drawn = surface.get_bounding_client_rect();
    (f64::from(event.client_x()) - drawn.left()) / (drawn.width() / width).max(0.01)
}

/// The wheel pans the timeline; with Ctrl, as a pinch comes, it zooms where the pointer is.
#[hook]
pub(super) fn use_wheel(surface: Option<&NodeRef>, scale: Scale, width: f64, dispatch: &Dispatch) {
    let latest = use_mut_ref(|| (scale, width));
    *latest.borrow_mut() = (scale, width);
    use_effect_with((surface.cloned(), dispatch.clone()), move |(surface, dispatch)| {
        let dispatch = dispatch.clone();
        let surface = surface.as_ref().and_then(|surface| surface.cast::<Element>());
        let listener = surface.map(|surface| {
            Listener::new(surface.clone().into(), "wheel", move |event| {
                let Some(event) = event.dyn_ref::<WheelEvent>() else { return };
                event.prevent_default();
                let (scale, width) = *latest.borrow();
                dispatch.emit(if event.ctrl_key() {
                    let at = scale.time(pointer_x(event, &surface, width));
                    PlayerMsg::ZoomAt(1.0 + (event.delta_y() / 300.0).clamp(-0.5, 1.0), at)
                } else {
                    PlayerMsg::Pan((event.delta_x() + event.delta_y()) / scale.width.max(1.0))
                });
            })
        });
        move || drop(listener)
    });
}
