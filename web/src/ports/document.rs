//! The window and the document: elements, media queries, time and randomness.

use view::first_screen::PRERENDERED_MS;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, Element, Window};

// The layouts of `web/styles/media.css`.
const PHONE: &str = "(max-width: 47.55em)";
const DESKTOP: &str = "(min-width: 80em)";
const WIDE: &str = "(min-width: 106.25em)";
const ONE_COLUMN: &str = "(max-width: 62.49em)";
const NARROW: &str = "(max-width: 560px)";
const LOW: &str = "(max-height: 47.49em)";

/// The window: a page has one.
pub(crate) fn window() -> Window {
    web_sys::window().expect("the page runs in a window")
}

/// The document in it.
pub(crate) fn document() -> Document {
    window().document().expect("a window has a document")
}

/// The first element of the document that is of this kind, if there is one.
pub(crate) fn find(selector: &str) -> Option<Element> {
    document().query_selector(selector).ok()?
}

/// The elements of the document that playgrounds are drawn into.
pub(crate) fn playgrounds() -> Vec<Element> {
    let all = document().get_elements_by_class_name("playground");
    (0..all.length()).filter_map(|place| all.item(place)).collect()
}

/// The element of this name in a playground, if it is there. A document may have several
/// playgrounds, so nothing in one has an id.
pub(crate) fn element(playground: &Element, name: &str) -> Option<Element> {
    playground.query_selector(&format!("[data-name={name}]")).ok()?
}

/// Adds the hidden SVG for the shapes that all playgrounds use by their ids; none if the document has it.
pub(crate) fn new_definitions() -> Option<web_sys::Element> {
    const CLASS: &str = "shapes-of-raft";
    if find(&format!(".{CLASS}")).is_some() {
        return None;
    }

    let element = document().create_element_ns(Some("http://www.w3.org/2000/svg"), "svg").ok()?;
    element.set_attribute("class", CLASS).ok()?;
    element.set_attribute("aria-hidden", "true").ok()?;
    document().body()?.append_child(&element).ok()?;
    Some(element)
}

/// The milliseconds for which the first paint has moved, if it has, and the time now.
pub(crate) fn first_paint_time() -> Option<(f64, f64)> {
    let since = document().document_element()?.get_attribute("data-since")?;
    let since = since.parse::<f64>().ok()?;
    let now = window().performance()?.now();
    Some(((now - since).clamp(0.0, PRERENDERED_MS), now))
}

/// The number of CSS pixels in a tenth of the page's type size.
pub(crate) fn unit() -> f64 {
    // Not the size of the type: a browser may enlarge that alone.
    let size = document().document_element().and_then(|root| {
        window().get_computed_style(&root).ok()??.get_property_value("--rem").ok()
    });
    // The browser reads floats as well as we would, and has the tables for it already.
    let pixels = size.map_or(10.0, |size| js_sys::Number::parse_float(&size));
    if pixels.is_finite() { (pixels / 10.0).max(0.1) } else { 1.0 }
}

/// A seed for a fresh cluster, short enough to cost a link nothing.
pub(crate) fn short_seed() -> u64 {
    seed() >> 48
}

/// A random number after which this tab's ids start. JavaScript's numbers hold all of them exactly.
pub(crate) fn random_id() -> u64 {
    seed() >> 12
}

/// A random seed. Constant where a browser provides no randomness.
pub(crate) fn seed() -> u64 {
    getrandom::u64().unwrap_or_default()
}

/// True if the window is so narrow that the first screen is one column, which scrolls.
pub(crate) fn is_one_column() -> bool {
    media_matches(ONE_COLUMN)
}

/// Shows the page in full screen, or no more. A browser that refuses leaves it in its window.
pub(crate) fn fill_screen(fills: bool) {
    if fills == is_full_screen() {
        return;
    }
    let Some(root) = document().document_element() else { return };
    let (target, name): (JsValue, _) = if fills {
        (root.into(), "requestFullscreen")
    } else {
        (document().into(), "exitFullscreen")
    };
    let asked = js_sys::Reflect::get(&target, &name.into())
        .and_then(|ask| ask.dyn_into::<js_sys::Function>()?.call0(&target));
    if let Ok(answer) = asked.and_then(JsCast::dyn_into::<js_sys::Promise>) {
        wasm_bindgen_futures::spawn_local(async {
            drop(wasm_bindgen_futures::JsFuture::from(answer).await)
        });
    }
}

/// True if the page fills the screen.
pub(crate) fn is_full_screen() -> bool {
    document().fullscreen_element().is_some()
}

/// The number of processors, as far as the browser tells.
pub(crate) fn processors() -> u32 {
    window().navigator().hardware_concurrency() as u32
}

/// True if the window is wider than a phone's.
pub(crate) fn is_wider_than_phone() -> bool {
    !media_matches(PHONE)
}

/// True if the user prefers reduced motion.
pub(crate) fn prefers_reduced_motion() -> bool {
    media_matches("(prefers-reduced-motion: reduce)")
}

/// True if two clusters have room beside each other.
pub(crate) fn fits_two_clusters() -> bool {
    media_matches(WIDE) && !media_matches(LOW)
}

/// True if the lab has three columns.
pub(crate) fn is_desktop() -> bool {
    media_matches(DESKTOP)
}

/// True if an embed has its narrow layout.
pub(crate) fn is_narrow() -> bool {
    media_matches(NARROW)
}

pub(super) fn media_matches(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}

/// The page with its version: a copy in one file may be old.
pub(crate) const VERSION: &str = concat!("Raft Playground ", env!("CARGO_PKG_VERSION"));
