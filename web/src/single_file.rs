//! The page and a run in one file, which opens without a network.

use crate::ports;
use view::tools::PageFile;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Blob, FileReader, Response};

#[wasm_bindgen]
extern "C" {
    /// The page as it was before it started, which the loader keeps.
    #[wasm_bindgen(thread_local_v2, js_name = pageAsBuilt)]
    static PAGE: Option<String>;
}

/// True if this file was saved with a run or a log.
pub(crate) fn has_contents() -> bool {
    let root = ports::document().document_element();
    let has =
        |name| root.as_ref().and_then(|it| it.get_attribute(name)).is_some_and(|it| !it.is_empty());
    has("data-run") || has("data-log")
}

/// The log of another cluster that this file holds, with its name.
pub(crate) fn log() -> Option<(String, String)> {
    let root = ports::document().document_element()?;
    let log = root.get_attribute("data-log").filter(|log| !log.is_empty())?;
    Some((root.get_attribute("data-log-name").unwrap_or_default(), log))
}

/// Saves the page as one file, or calls `fail` if a part of it does not arrive.
pub(crate) fn save(file: &PageFile, fail: impl FnOnce() + 'static) {
    let PageFile { name, run, home, log } = file.clone();
    spawn_local(async move {
        let page = compose(&run, &home).await;
        let page = page.map(|page| match &log {
            Some((name, log)) => view::portable::with_log(page, name, log),
            None => page,
        });
        match page {
            Ok(page) => ports::save(&name, &page, "text/html"),
            Err(_) => fail(),
        }
    });
}

async fn compose(run: &str, home: &str) -> Result<String, JsValue> {
    let page = PAGE.with(Clone::clone).ok_or(JsValue::UNDEFINED)?;
    let mut contents = Vec::new();
    for file in view::portable::files(&page) {
        contents.push((file.to_owned(), data_address(file).await?));
    }
    let page = view::portable::page(&page, &contents, run, home);

    // A page that is one file already has its licences.
    if contents.is_empty() {
        return Ok(page);
    }
    let mut licenses = String::new();
    for file in view::portable::LICENSES {
        let text = JsFuture::from(fetch(file).await?.text()?).await?;
        licenses += &text.as_string().unwrap_or_default();
    }
    Ok(view::portable::with_licenses(&page, &licenses))
}

async fn fetch(file: &str) -> Result<Response, JsValue> {
    let response =
        JsFuture::from(ports::window().fetch_with_str(&ports::sibling_url(file))).await?;
    let response: Response = response.dyn_into()?;
    if response.ok() { Ok(response) } else { Err(response.into()) }
}

/// The address that has all of a file in it.
async fn data_address(file: &str) -> Result<String, JsValue> {
    let blob: Blob = JsFuture::from(fetch(file).await?.blob()?).await?.dyn_into()?;
    let reader = FileReader::new()?;
    let read = js_sys::Promise::new(&mut |done, failed| {
        reader.set_onload(Some(&done));
        reader.set_onerror(Some(&failed));
    });
    reader.read_as_data_url(&blob)?;
    JsFuture::from(read).await?;
    reader.result()?.as_string().ok_or(JsValue::UNDEFINED)
}
