//! The WebAssembly interface for the player's command and plugins. `web/player/engine/engine.d.ts` has its types.

use crate::embed::{Context, FigureSource, Source};
use js_sys::{Array, Function, Uint8Array};
use wasm_bindgen::prelude::*;

/// Calls a function from a path to a file's bytes or `undefined`.
fn call(read: &Function, path: &str) -> Option<Vec<u8>> {
    let bytes = read.call1(&JsValue::NULL, &path.into()).ok()?;
    Some(bytes.dyn_into::<Uint8Array>().ok()?.to_vec())
}

/// Checks the code block that opens at a line of a Markdown file, and returns its picture, its attributes and
/// its warnings.
#[wasm_bindgen(js_name = renderBlock)]
pub fn render_block(
    info: &str,
    text: &str,
    file: &str,
    line: usize,
    playground: &str,
    language: &str,
    read: &Function,
) -> Result<Array, JsError> {
    let read = |src: &str| {
        if src.starts_with('/') {
            return Ok(None);
        }
        let missing = format!("cannot read {src}; src is relative to the Markdown file");
        call(read, src).map(|bytes| Some((src.to_owned(), bytes))).ok_or(missing)
    };
    let context = Context { playground: Some(playground), language, read: &read };
    let figure =
        FigureSource::new(Source { attributes: &[], info, text }, context).map_err(|errors| {
            let lines: Vec<String> = errors.iter().map(|it| it.located(file, line)).collect();
            JsError::new(&lines.join("\n"))
        })?;
    let pair = |(name, value): (&str, &str)| Array::of2(&name.into(), &value.into());
    let attributes: Array = figure.attributes(&figure.src).into_iter().map(pair).collect();
    let warnings: Array =
        figure.warnings.iter().map(|it| JsValue::from(it.located(file, line))).collect();
    Ok(Array::of3(&figure.picture.as_str().into(), &attributes, &warnings))
}

/// Renders a page of a built site, and returns it with the number of its embeds, their warnings, and the advisory
/// ones among those.
#[wasm_bindgen(js_name = renderPage)]
pub fn render_page(
    html: &[u8],
    site: &str,
    path: &str,
    playground: Option<String>,
    read: &Function,
) -> Result<Array, JsError> {
    let read = |path: &str| call(read, path);
    let page = crate::page::render_page(html, (site, path), playground.as_deref(), &read)
        .map_err(|errors| JsError::new(&errors.join("\n")))?;
    let warnings: Array = page.warnings.iter().map(JsValue::from).collect();
    let advisories: Array = page.advisories.iter().map(JsValue::from).collect();
    Ok(Array::of4(&Uint8Array::from(&page.html[..]), &page.figures.into(), &warnings, &advisories))
}
