//! The flight of the servers from the stage to their seats in the lab's ring.

use crate::ports;
use gloo_timers::callback::Timeout;
use view_player::geometry::Round;
use view_player::stage::StageSize;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, HtmlElement};

/// The time after which a circle is removed; `.flyer` in the styles has faded by then.
const LIFETIME_MS: u32 = 600;

/// Leaves a circle in the place of each server on the stage, which flies when the ring is there.
pub(crate) fn begin() {
    if ports::prefers_reduced_motion() {
        return;
    }
    let flyers: Vec<HtmlElement> = (0..StageSize::MAX_COLUMNS).map_while(ghost).collect();
    // The ring has its size one frame after it was drawn.
    next_frame(move || next_frame(move || land(flyers)));
}

fn ghost(position: usize) -> Option<HtmlElement> {
    let server = ports::find(&format!(".front-column.at-{position} .front-server"))?;
    let flyer: HtmlElement = ports::document().create_element("span").ok()?.unchecked_into();
    flyer.set_class_name(&server.class_name().replace("front-server", "flyer"));
    flyer.set_attribute("data-server", &format!("S{}", position + 1)).ok()?;
    flyer.set_attribute("aria-hidden", "true").ok()?;
    cover(&flyer, &server);
    ports::document().body()?.append_child(&flyer).ok()?;
    Some(flyer)
}

fn land(flyers: Vec<HtmlElement>) {
    for (flyer, number) in flyers.iter().zip(1..) {
        match ports::find(&format!("[data-name=server-S{number}] .track")) {
            Some(seat) => cover(flyer, &seat),
            None => flyer.remove(),
        }
        drop(flyer.style().set_property("opacity", "0"));
    }
    Timeout::new(LIFETIME_MS, move || flyers.iter().for_each(|it| it.remove())).forget();
}

/// Gives the circle the place and the size of an element.
fn cover(flyer: &HtmlElement, element: &Element) {
    let place = element.get_bounding_client_rect();
    for (name, pixels) in [("left", place.x()), ("top", place.y()), ("width", place.width())] {
        // A circle that cannot be moved fades where it is.
        drop(flyer.style().set_property(name, &format!("{}px", pixels.px())));
    }
}

fn next_frame(then: impl FnOnce() + 'static) {
    drop(ports::window().request_animation_frame(Closure::once_into_js(then).unchecked_ref()));
}
