//! The page's address, and its entries in the browser's history.

use super::document::{document, find, window};
use js_sys::Reflect;
use view::Visit;
use view_figure::embed::EmbedOptions;
use view_player::words::Language;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{History, HtmlElement, Url};

/// The page's address without its fragment, and the fragment without its `#`.
pub(crate) fn address() -> (String, String) {
    let href = window().location().href().unwrap_or_default();
    match href.split_once('#') {
        Some((address, fragment)) => (address.to_owned(), fragment.to_owned()),
        None => (href, String::new()),
    }
}

/// The address to which share links lead: the public playground if the page names one, or else its own.
pub(crate) fn share_address() -> String {
    let root = document().document_element();
    let home = root.and_then(|it| it.get_attribute("data-home")).unwrap_or_default();
    if !home.is_empty() {
        return home;
    }

    // The folders of a file are private, and mean nothing to the recipient.
    let mut address = EmbedOptions::without_foreign_query(&address().0);
    if !address.starts_with("http") {
        let name_start = address.bytes().rposition(|it| it == b'/').map_or(0, |slash| slash + 1);
        address = address.split_off(name_start);
    }
    address
}

/// The query of the page's address.
pub(crate) fn query() -> String {
    window().location().search().unwrap_or_default()
}

/// True if the page is embedded in another. The address is then not its own to change.
pub(crate) fn is_embedded() -> bool {
    let window = window();
    !window.parent().is_ok_and(|parent| parent.is_some_and(|parent| parent == window))
}

/// The visit kept in this entry of the browser's history, if this page put it there.
pub(crate) fn saved_visit() -> Option<Visit> {
    let state = window().history().and_then(|history| history.state()).ok()?;
    serde_wasm_bindgen::from_value(state).ok()
}

/// True if this entry of the browser's history holds anything.
pub(crate) fn has_history_state() -> bool {
    window().history().and_then(|history| history.state()).is_ok_and(|state| state.is_object())
}

/// Puts `visit` into this entry of the browser's history. True if it was kept: a sandboxed frame
/// forbids it, and a browser that was asked too often ignores it without an error.
pub(crate) fn replace_visit(visit: &Visit) -> bool {
    save_visit(visit, History::replace_state_with_url)
}

/// Adds an entry with `visit` to the browser's history. True if it was kept; see [`replace_visit`].
pub(crate) fn push_visit(visit: &Visit) -> bool {
    save_visit(visit, History::push_state_with_url)
}

/// Goes to the previous entry of the browser's history.
pub(crate) fn go_back() {
    drop(window().history().and_then(|history| history.back()));
}

/// Puts a fragment into the address, without a step in the history.
pub(crate) fn replace_fragment(fragment: &str) {
    if let (Ok(history), true) = (window().history(), address().1 != fragment) {
        drop(history.replace_state_with_url(&JsValue::NULL, "", Some(&format!("#{fragment}"))));
    }
}

/// A method of the history that writes an entry.
type WriteEntry = fn(&History, &JsValue, &str, Option<&str>) -> Result<(), JsValue>;

fn save_visit(visit: &Visit, write: WriteEntry) -> bool {
    let Ok(history) = window().history() else { return false };
    let Ok(state) = serde_wasm_bindgen::to_value(visit) else { return false };

    // A random stamp tells whether the entry was written. To read the whole visit back takes much longer.
    let key = JsValue::from_str("stamp");
    let stamp = JsValue::from_f64(js_sys::Math::random());
    drop(Reflect::set(&state, &key, &stamp));
    drop(write(&history, &state, "", Some(&url_of(visit))));
    history.state().and_then(|kept| Reflect::get(&kept, &key)).is_ok_and(|kept| kept == stamp)
}

fn url_of(visit: &Visit) -> String {
    let (address, _) = address();
    if visit.fragment.is_empty() { address } else { format!("{address}#{}", visit.fragment) }
}

/// Goes to an address of the page, as a click on its link does.
pub(crate) fn go_to(fragment: &str) {
    let link = document().create_element("a").ok().and_then(|it| it.dyn_into::<HtmlElement>().ok());
    if let Some(link) = link {
        drop(link.set_attribute("href", &format!("#{fragment}")));
        link.click();
    }
}

/// The address of a file beside the page's.
pub(crate) fn sibling_url(file: &str) -> String {
    let base = document().base_uri().ok().flatten().unwrap_or_default();
    Url::new_with_base(file, &base).map_or_else(|_| file.to_owned(), |url| url.href())
}

/// The address of the program's script, which the loader has as well.
pub(crate) fn program() -> String {
    let script = find("script[data-js]");
    sibling_url(&script.and_then(|it| it.get_attribute("data-js")).unwrap_or_default())
}

/// The folder with the course's static pages in this language, relative to the page; none in a build without them.
pub(crate) fn course_folder(language: Language) -> Option<String> {
    let folder = document().document_element()?.get_attribute("data-course")?;
    Some(format!("{folder}{}/", language.code()))
}

/// The same if the articles can be opened now. They are not cached for offline use.
pub(crate) fn reachable_course(language: Language) -> Option<String> {
    if window().navigator().on_line() { course_folder(language) } else { None }
}
