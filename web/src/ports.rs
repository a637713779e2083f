//! The browser, as far as the page needs it: address, storage, clipboard, preferences, listeners.
//!
//! Invariant: nothing here fails. Where storage or the clipboard is forbidden, the page goes on
//! without.

use crate::rest;
use js_sys::Uint8Array;
use view::choice::Theme;
use view::frame::Frame;
use view::learned::Learned;
use view::start::PAINTED_MS;
use view::visit::Visit;
use view::words::{self, Language};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    AddEventListenerOptions, Blob, BlobPropertyBag, Document, DragEvent, Element, Event,
    EventTarget, File, HtmlElement, HtmlInputElement, Storage, SvgElement, Url, Window,
};

const LANGUAGE: &str = "raft-playground.language";
const THEME: &str = "raft-playground.theme";
const LEARNED: &str = "raft-playground.lessons";
/// The screen that was left last, which the page asks for before it draws anything.
const PLACE: &str = "raft-playground.place";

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

/// Makes shapes known to the document, once for all its playgrounds, to be used by their ids.
pub(crate) fn define(shapes: &[&str]) {
    const DEFINED: &str = "shapes-of-raft";
    let made = document().create_element_ns(Some("http://www.w3.org/2000/svg"), "svg");
    if let (Ok(element), Some(body)) = (made, document().body())
        && find(&format!(".{DEFINED}")).is_none()
    {
        // Every name is one that the browser accepts.
        drop(element.set_attribute("class", DEFINED));
        drop(element.set_attribute("aria-hidden", "true"));
        element.set_inner_html(&shapes.concat());
        drop(body.append_child(&element));
    }
}

/// The milliseconds for which the first paint has moved, if it has, and the time now.
pub(crate) fn painted() -> Option<(f64, f64)> {
    let since = document().document_element()?.get_attribute("data-since")?;
    let (since, now) = (view::decimal(&since, 0)? as f64, window().performance()?.now());
    Some(((now - since).clamp(0.0, PAINTED_MS), now))
}

/// The page's address without its fragment, and the fragment without its `#`.
pub(crate) fn address() -> (String, String) {
    let href = window().location().href().unwrap_or_default();
    match href.split_once('#') {
        Some((address, fragment)) => (address.to_owned(), fragment.to_owned()),
        None => (href, String::new()),
    }
}

/// The query of the page's address.
pub(crate) fn query() -> String {
    window().location().search().unwrap_or_default()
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

/// True if the page is embedded in another. The address is then not its own to change.
pub(crate) fn is_embedded() -> bool {
    let window = window();
    !window.parent().is_ok_and(|parent| parent.is_some_and(|parent| parent == window))
}

/// The visit kept in this entry of the browser's history, if this page put it there.
pub(crate) fn kept_visit() -> Option<Visit> {
    let state = window().history().and_then(|history| history.state()).ok()?;
    serde_wasm_bindgen::from_value(state).ok()
}

/// True if this entry of the browser's history holds anything.
pub(crate) fn has_kept() -> bool {
    window().history().and_then(|history| history.state()).is_ok_and(|state| state.is_object())
}

/// Puts `visit` into this entry of the browser's history. True if it was kept: a sandboxed frame
/// forbids it, and a browser that was asked too often ignores it without an error.
pub(crate) fn replace_visit(visit: &Visit) -> bool {
    let url = url_of(visit);
    let replaced = serde_wasm_bindgen::to_value(visit)
        .map_err(Into::into)
        .and_then(|state| window().history()?.replace_state_with_url(&state, "", Some(&url)));
    replaced.is_ok() && is_kept(visit)
}

/// Adds an entry with `visit` to the browser's history. True if it was kept; see [`replace_visit`].
pub(crate) fn push_visit(visit: &Visit) -> bool {
    let url = url_of(visit);
    let pushed = serde_wasm_bindgen::to_value(visit)
        .map_err(Into::into)
        .and_then(|state| window().history()?.push_state_with_url(&state, "", Some(&url)));
    pushed.is_ok() && is_kept(visit)
}

/// Puts a fragment into the address, without a step in the history.
pub(crate) fn replace_fragment(fragment: &str) {
    if let (Ok(history), true) = (window().history(), address().1 != fragment) {
        drop(history.replace_state_with_url(&JsValue::NULL, "", Some(&format!("#{fragment}"))));
    }
}

fn is_kept(visit: &Visit) -> bool {
    kept_visit().as_ref() == Some(visit)
}

fn url_of(visit: &Visit) -> String {
    let (address, _) = address();
    if visit.fragment.is_empty() { address } else { format!("{address}#{}", visit.fragment) }
}

/// A seed for a fresh cluster, short enough to cost a link nothing.
pub(crate) fn short_seed() -> u64 {
    seed() >> 48
}

/// A random seed. Constant where a browser provides no randomness.
pub(crate) fn seed() -> u64 {
    getrandom::u64().unwrap_or_default()
}

/// The language chosen at the last visit, or the browser's first one. Its texts are there then.
pub(crate) fn language() -> Language {
    let preferred: Vec<String> =
        window().navigator().languages().iter().filter_map(|code| code.as_string()).collect();
    let remembered = recall(LANGUAGE);
    let codes = remembered.iter().chain(&preferred).map(String::as_str);
    let language = words::of_codes(codes).unwrap_or_default();
    if rest::speaks(language) { language } else { Language::ENGLISH }
}

/// The colour theme chosen at the last visit, or the system's.
pub(crate) fn theme() -> Theme {
    match recall(THEME).as_deref() {
        Some("light") => Theme::Light,
        Some("dark") => Theme::Dark,
        Some(_) | None => Theme::System,
    }
}

/// Keeps both for the next visit.
pub(crate) fn remember(language: Language, theme: Theme) {
    if let Some(storage) = storage() {
        // A full or forbidden storage forgets, and that is all.
        drop(storage.set_item(LANGUAGE, language.code()));
        drop(storage.set_item(THEME, theme_name(theme)));
    }
}

/// Keeps which screen is shown: whoever leaves the page from the laboratory begins there.
pub(crate) fn keep_place(is_lab: bool) {
    if let Some(storage) = storage().filter(|_| !is_embedded()) {
        drop(storage.set_item(PLACE, if is_lab { "lab" } else { "" }));
    }
}

/// The progress in the course and the reader's own lessons.
pub(crate) fn learned() -> Learned {
    let kept = recall(LEARNED).and_then(|text| js_sys::JSON::parse(&text).ok());
    kept.and_then(|kept| serde_wasm_bindgen::from_value(kept).ok()).unwrap_or_default()
}

/// Keeps both for the next visit.
pub(crate) fn keep_learned(learned: &Learned) {
    let value = serde_wasm_bindgen::to_value(learned).ok();
    let text = value.and_then(|value| js_sys::JSON::stringify(&value).ok());
    if let (Some(storage), Some(text)) = (storage(), text) {
        drop(storage.set_item(LEARNED, &String::from(text)));
    }
}

/// The address of a picture that is there already.
pub(crate) fn svg_address(svg: &str) -> String {
    format!("data:image/svg+xml,{}", js_sys::encode_uri_component(svg))
}

/// An address for a text of this type, until it is revoked.
pub(crate) fn address_of(text: &str, kind: &str) -> Option<String> {
    let options = BlobPropertyBag::new();
    options.set_type(kind);
    let parts = js_sys::Array::of1(&JsValue::from(text));
    let blob = Blob::new_with_str_sequence_and_options(&parts, &options).ok()?;
    Url::create_object_url_with_blob(&blob).ok()
}

/// Saves a text as a file of this name and type.
pub(crate) fn save(name: &str, text: &str, kind: &str) {
    let address = address_of(text, kind);
    let link = document().create_element("a").ok().and_then(|it| it.dyn_into::<HtmlElement>().ok());
    if let (Some(address), Some(link)) = (address, link) {
        drop(link.set_attribute("href", &address));
        drop(link.set_attribute("download", name));
        link.click();
        drop(Url::revoke_object_url(&address));
    }
}

/// Sets the document's language, colour theme and title.
pub(crate) fn dress(frame: &Frame) {
    const PAGE: &str = "Raft Playground";
    wear(frame.language, frame.theme);
    match frame.header.title.as_str() {
        "" => document().set_title(PAGE),
        title => document().set_title(&format!("{title} · {PAGE}")),
    }
}

/// Sets the document's language and colour theme.
pub(crate) fn wear(language: Language, theme: Theme) {
    if let Some(root) = document().document_element() {
        // The two names are valid, so neither can be refused.
        drop(root.set_attribute("lang", language.code()));
        drop(root.set_attribute("data-theme", theme_name(theme)));
    }
}

/// The colours that are not shown now: the system's own where they are the same.
pub(crate) fn other_theme(theme: Theme) -> Theme {
    let system_is_dark = media_matches("(prefers-color-scheme: dark)");
    let becomes_dark = match theme {
        Theme::System => !system_is_dark,
        Theme::Light => true,
        Theme::Dark => false,
    };
    match becomes_dark {
        _ if becomes_dark == system_is_dark => Theme::System,
        true => Theme::Dark,
        false => Theme::Light,
    }
}

/// True if the first screen is one column, which is higher than its window.
pub(crate) fn scrolls() -> bool {
    !media_matches("(min-width: 1000px)")
}

/// Goes to an address of the page, as a press on its link does.
pub(crate) fn go_to(fragment: &str) {
    let link = document().create_element("a").ok().and_then(|it| it.dyn_into::<HtmlElement>().ok());
    if let Some(link) = link {
        drop(link.set_attribute("href", &format!("#{fragment}")));
        link.click();
    }
}

/// Shows the page in full screen, or no more. A browser that refuses leaves it in its window.
pub(crate) fn fill_screen(fills: bool) {
    let Some(root) = document().document_element().filter(|_| fills != is_full_screen()) else {
        return;
    };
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

/// The address of a file beside the page's.
pub(crate) fn beside(file: &str) -> String {
    let base = document().base_uri().ok().flatten().unwrap_or_default();
    Url::new_with_base(file, &base).map_or_else(|_| file.to_owned(), |url| url.href())
}

/// The address of the program's script, which the loader has as well.
pub(crate) fn program() -> String {
    let script = find("script[data-js]");
    beside(&script.and_then(|it| it.get_attribute("data-js")).unwrap_or_default())
}

/// True if the window is wider than a phone's.
pub(crate) fn has_room() -> bool {
    media_matches("(min-width: 760px)")
}

/// True if the person prefers reduced motion.
pub(crate) fn prefers_stillness() -> bool {
    media_matches("(prefers-reduced-motion: reduce)")
}

/// Moves the focus to this element, and selects its text if it is an input. True if it has the
/// focus now: an element behind a dialog takes none.
pub(crate) fn focus(element: &Element) -> bool {
    match element.dyn_ref::<HtmlElement>() {
        Some(html) => drop(html.focus()),
        None => drop(element.dyn_ref::<SvgElement>().map(|svg| svg.focus())),
    }
    if let Some(input) = element.dyn_ref::<HtmlInputElement>() {
        input.select();
    }
    document().active_element().is_some_and(|focused| focused == *element)
}

/// True if the focus is in an element that matches `selector`.
pub(crate) fn focus_is_within(selector: &str) -> bool {
    let focused = document().active_element();
    focused.is_some_and(|element| element.closest(selector).ok().flatten().is_some())
}

/// The possible state of a select element.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Choosing {
    /// Yes: without the focus it would close.
    Goes,
    /// Something was chosen.
    Ended,
    /// The person left it.
    Left,
}

/// Removes the lines of Why that have no room from the order of focus. They are in a hidden column
/// beside the list.
pub(crate) fn skip_what_is_out_of_sight(playground: &Element) {
    let Ok(Some(list)) = playground.query_selector(".why ol") else { return };
    let right = list.get_bounding_client_rect().right();
    let lines = list.children();
    for line in (0..lines.length()).filter_map(|place| lines.item(place)) {
        let is_seen = line.get_bounding_client_rect().left() < right - 1.0;
        // The name is valid, so it cannot be refused.
        drop(line.toggle_attribute_with_force("inert", !is_seen));
    }
}

/// Removes the focus from a pressed control, unless text is typed there or a dialog holds it.
pub(crate) fn release_focus(choosing: Choosing) {
    let keeps = match choosing {
        Choosing::Goes => "input:not([type=range]), textarea, dialog, select",
        Choosing::Ended => "input:not([type=range]), textarea, dialog",
        Choosing::Left => "dialog",
    };
    let Some(element) = document().active_element().filter(|_| !focus_is_within(keeps)) else {
        return;
    };
    // An element that lost the focus already loses nothing.
    match element.dyn_into::<HtmlElement>() {
        Ok(element) => drop(element.blur()),
        Err(element) => drop(element.dyn_into::<SvgElement>().map(|element| element.blur())),
    }
}

/// Puts `text` into the clipboard, and then calls `done`; where that is forbidden, `refused`.
pub(crate) fn copy(text: &str, done: impl Fn() + 'static, refused: impl Fn() + 'static) {
    let clipboard = window().navigator().clipboard();
    if clipboard.is_undefined() {
        refused();
        return;
    }
    let done = Closure::once_into_js(move |_: JsValue| done());
    let failed = Closure::once_into_js(move |_: JsValue| refused());
    let written = clipboard.write_text(text);
    // Both callbacks are functions, made the line before.
    drop(js_sys::Reflect::get(&written, &"then".into()).and_then(|then| {
        let then: js_sys::Function = then.dyn_into()?;
        then.call2(&written, &done, &failed)
    }));
}

/// Reads a file's bytes, and then calls `done`. A file that cannot be read is as if none had been
/// chosen.
pub(crate) fn read(file: &File, done: impl Fn(Vec<u8>) + 'static) {
    let done = Closure::once(move |buffer: JsValue| done(Uint8Array::new(&buffer).to_vec()));
    let read = file.array_buffer().then(&done);
    // The function is called once, whenever that is.
    done.forget();
    drop(read);
}

/// True if two clusters have room beside each other.
pub(crate) fn has_room_for_two() -> bool {
    media_matches("(min-width: 106.25em) and (min-height: 50em)")
}

/// True if files are dragged over the page, and not a text.
pub(crate) fn carries_files(event: &Event) -> bool {
    let carried = event.dyn_ref::<DragEvent>().and_then(DragEvent::data_transfer);
    carried.is_some_and(|carried| carried.types().includes(&"Files".into(), 0))
}

/// Listens until it is dropped.
pub(crate) struct Listener {
    target: EventTarget,
    name: &'static str,
    callback: Closure<dyn FnMut(Event)>,
}

impl Listener {
    /// Calls `callback` at each event of this name. It may prevent the browser's default action.
    pub(crate) fn new(
        target: EventTarget,
        name: &'static str,
        callback: impl FnMut(Event) + 'static,
    ) -> Self {
        let callback = Closure::new(callback);
        let options = AddEventListenerOptions::new();
        options.set_passive(false);
        let added = target.add_event_listener_with_callback_and_add_event_listener_options(
            name,
            callback.as_ref().unchecked_ref(),
            &options,
        );
        // The browser knows every event that the page listens to.
        drop(added);
        Self { target, name, callback }
    }
}

impl Drop for Listener {
    fn drop(&mut self) {
        let callback = self.callback.as_ref().unchecked_ref();
        drop(self.target.remove_event_listener_with_callback(self.name, callback));
    }
}

const fn theme_name(theme: Theme) -> &'static str {
    match theme {
        Theme::System => "system",
        Theme::Light => "light",
        Theme::Dark => "dark",
    }
}

fn media_matches(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}

/// The browser's storage, unless it is forbidden.
pub(crate) fn storage() -> Option<Storage> {
    window().local_storage().ok().flatten()
}

/// The value that the storage has under this key.
pub(crate) fn recall(key: &str) -> Option<String> {
    storage()?.get_item(key).ok().flatten()
}
