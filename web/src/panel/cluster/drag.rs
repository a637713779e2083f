//! Dragging a server: onto another one, whose group it joins, or away from all.

use super::server::id_of;
use crate::dispatch::Dispatch;
use raft::NodeId;
use scenario::text;
use std::cell::RefCell;
use std::rc::Rc;
use view_player::PlayerMsg;
use view_player::geometry::{Point, Ring, text_width, translate};
use view_player::words::Language;
use wasm_bindgen::JsCast;
use web_sys::{Element, PointerEvent};
use yew::prelude::*;

/// A pointer that went down on a server.
struct Drag {
    element: Element,
    id: NodeId,
    /// The position at which the pointer went down, in the document's units.
    from: (f64, f64),
    original_transform: String,
    /// True if it moved far enough to be more than a click.
    has_moved: bool,
}

thread_local! {
    // A document has one pointer that drags; what is dragged is no state of a playground.
    static DRAG: RefCell<Option<Drag>> = const { RefCell::new(None) };
}

/// The distance from which a click becomes a drag.
const MIN_DRAG_PX: f64 = 8.0;

pub(super) fn begin(event: PointerEvent) {
    let Some(target) = event.target_dyn_into::<Element>() else { return };
    let Ok(Some(element)) = target.closest(".server") else { return };
    let Some(id) = id_of(&element) else { return };
    if event.button() != 0 || !event.is_primary() {
        return;
    }

    let from = (f64::from(event.client_x()), f64::from(event.client_y()));
    let original_transform = element.get_attribute("transform").unwrap_or_default();
    DRAG.set(Some(Drag { element, id, from, original_transform, has_moved: false }));
}

/// The hint about the consequence of letting go.
pub(super) const HINT: &str = "drop-hint";

pub(super) fn on_move(ring: Rc<Ring>, language: Language) -> Callback<PointerEvent> {
    Callback::from(move |event: PointerEvent| {
        DRAG.with_borrow_mut(|drag| {
            if let Some(drag) = drag {
                follow(drag, &event);
                if drag.has_moved {
                    show_hint(drag, &event, &ring, language);
                }
            }
        });
    })
}

/// Moves the server with the pointer.
fn follow(drag: &mut Drag, event: &PointerEvent) {
    let (x, y) = offset(drag, event);
    drag.has_moved |= x.hypot(y) > MIN_DRAG_PX;
    if drag.has_moved {
        let scale = scale(&drag.element);
        let moved = Point::new(x / scale, y / scale);
        // The elements below shall get the pointer when it comes up.
        let transform = format!("{} {}", drag.original_transform, translate(moved));
        drop(drag.element.set_attribute("transform", &transform));
        drop(drag.element.set_attribute("pointer-events", "none"));
    }
}

/// Shows above the pointer what letting go does.
fn show_hint(drag: &Drag, event: &PointerEvent, ring: &Ring, language: Language) {
    let Some((position, onto)) = drop_target(drag, event, ring) else { return };
    let label = match onto {
        Some(other) => text!(language, "drop-together", server = drag.id, other = other),
        None => text!(language, "drop-alone", server = drag.id),
    };

    if let Some(hint) = hint(drag) {
        let x = ring.inside(position.x, text_width(&label, HINT_SIZE));
        let above = Point::new(x, position.y - ring.radius - HINT_GAP);
        drop(hint.set_attribute("transform", &translate(above)));
        hint.set_text_content(Some(&label));
    }
}

/// The size of the hint's letters, which are bold.
const HINT_SIZE: f64 = 14.0;
/// The distance of the hint above a server.
const HINT_GAP: f64 = 10.0;

fn hint(drag: &Drag) -> Option<Element> {
    let svg = drag.element.closest("svg").ok()??;
    svg.query_selector(&format!("[data-name={HINT}]")).ok()?
}

/// The position of the dragged server, and the server under it.
fn drop_target(drag: &Drag, event: &PointerEvent, ring: &Ring) -> Option<(Point, Option<NodeId>)> {
    let (x, y) = offset(drag, event);
    let scale = scale(&drag.element);
    let origin = ring.position(drag.id)?;
    let position = Point::new(origin.x + x / scale, origin.y + y / scale);

    let mut others = ring.positions().iter().filter(|(id, _)| *id != drag.id);
    let target = others.find(|(_, centre)| centre.distance(position) < 1.6 * ring.radius);
    Some((position, target.map(|(id, _)| *id)))
}

pub(super) fn end(ring: Rc<Ring>, dispatch: &Dispatch) -> Callback<PointerEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: PointerEvent| {
        let Some(drag) = DRAG.take() else { return };
        restore_elements(&drag);

        if !drag.has_moved {
            return;
        }
        if let Some((_, onto)) = drop_target(&drag, &event, &ring) {
            dispatch.emit(PlayerMsg::Drag(drag.id, onto));
        }
    })
}

pub(super) fn cancel(_: PointerEvent) {
    if let Some(drag) = DRAG.take() {
        restore_elements(&drag);
    }
}

fn restore_elements(drag: &Drag) {
    if let Some(hint) = hint(drag) {
        hint.set_text_content(None);
    }
    drop(drag.element.set_attribute("transform", &drag.original_transform));
    drop(drag.element.remove_attribute("pointer-events"));
}

fn offset(drag: &Drag, event: &PointerEvent) -> (f64, f64) {
    let x = f64::from(event.client_x());
    let y = f64::from(event.client_y());
    (x - drag.from.0, y - drag.from.1)
}

/// The number of pixels in one unit of the drawing.
fn scale(element: &Element) -> f64 {
    let svg = element.closest("svg").ok().flatten();
    let Some(svg) = svg.and_then(|it| it.dyn_into::<web_sys::SvgElement>().ok()) else {
        return 1.0;
    };

    // The browser parses the number, because Rust's parser would add its tables to the download.
    let view_box_width = svg
        .get_attribute("viewBox")
        .and_then(|it| it.split(' ').nth(2).map(js_sys::Number::parse_float));
    let drawn = svg.get_bounding_client_rect().width();
    match view_box_width {
        Some(width) if width > 0.0 => (drawn / width).max(0.1),
        Some(_) | None => 1.0,
    }
}
