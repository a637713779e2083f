//! Files and the clipboard.

use super::document::{document, window};
use gloo_timers::callback::Timeout;
use js_sys::Promise;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Blob, BlobPropertyBag, DragEvent, Event, File, FileReader, HtmlElement, Url};

/// The time for which a download's address stays valid, in milliseconds.
const REVOKE_MS: u32 = 60_000;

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
    if let Some(url) = address_of(text, kind) {
        download(name, &url);
    }
}

/// Saves bytes as a file of this name and type.
pub(crate) fn save_bytes(name: &str, bytes: &[u8], kind: &str) {
    let options = BlobPropertyBag::new();
    options.set_type(kind);
    let parts = js_sys::Array::of1(&js_sys::Uint8Array::from(bytes));
    let blob = Blob::new_with_u8_array_sequence_and_options(&parts, &options);
    if let Ok(url) = blob.and_then(|blob| Url::create_object_url_with_blob(&blob)) {
        download(name, &url);
    }
}

/// Saves the blob at an object URL as a file, and later revokes the URL.
pub(super) fn download(name: &str, url: &str) {
    let link = document().create_element("a").ok().and_then(|it| it.dyn_into::<HtmlElement>().ok());
    if let Some(link) = link {
        drop(link.set_attribute("href", url));
        drop(link.set_attribute("download", name));
        link.click();
    }

    // Safari may start to read the blob only after the click has returned.
    let url = url.to_owned();
    Timeout::new(REVOKE_MS, move || drop(Url::revoke_object_url(&url))).forget();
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

/// The text of a file; none if it cannot be read. The browser honours a byte-order mark, and otherwise
/// assumes UTF-8.
pub(crate) async fn read_text(file: &Blob) -> Option<String> {
    let reader = FileReader::new().ok()?;
    let ended = Promise::new(&mut |resolve, _| reader.set_onloadend(Some(&resolve)));
    reader.read_as_text(file).ok()?;
    JsFuture::from(ended).await.ok()?;
    reader.result().ok()?.as_string()
}

/// Reads a file's text, and then calls `done`. A file that cannot be read is as if none had been
/// chosen.
pub(crate) fn read(file: &File, done: impl FnOnce(String) + 'static) {
    let file = file.clone();
    spawn_local(async move {
        if let Some(text) = read_text(&file).await {
            done(text);
        }
    });
}

/// The files of a drop, each with its entry in the file system. They can be read only while the event is handled.
pub(crate) fn dropped_files(event: &Event) -> Vec<(JsValue, JsValue)> {
    let get = |object: &JsValue, name: &str| js_sys::Reflect::get(object, &name.into()).ok();
    let call = |item: &JsValue, name| {
        get(item, name)?.dyn_into::<js_sys::Function>().ok()?.call0(item).ok()
    };
    let file = |item: JsValue| {
        let file = call(&item, "getAsFile").filter(JsValue::is_object)?;
        Some((file, call(&item, "webkitGetAsEntry").unwrap_or_default()))
    };
    let items = get(event, "dataTransfer").and_then(|it| get(&it, "items"));
    items.map(|it| js_sys::Array::from(&it).iter().filter_map(file).collect()).unwrap_or_default()
}

/// True if files are dragged over the page, and not a text.
pub(crate) fn carries_files(event: &Event) -> bool {
    let carried = event.dyn_ref::<DragEvent>().and_then(DragEvent::data_transfer);
    carried.is_some_and(|carried| carried.types().includes(&"Files".into(), 0))
}
