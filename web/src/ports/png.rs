//! PNG export. The browser rasterises the SVG, so the page needs no renderer and no fonts of its own.

use super::document::window;
use super::files::{download, svg_address};
use js_sys::{Array, Object, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, future_to_promise};
use web_sys::{
    ClipboardItem, HtmlImageElement, OffscreenCanvas, OffscreenCanvasRenderingContext2d, Url,
};

/// The PNG's pixels per CSS pixel.
const SCALE: u32 = 2;

/// Returns a promise of the picture as a PNG `Blob`.
fn rasterise(svg: &str) -> Promise {
    let url = svg_address(svg);
    future_to_promise(async move {
        let image = HtmlImageElement::new()?;
        image.set_src(&url);
        JsFuture::from(image.decode()).await?;
        let (width, height) = (SCALE * image.natural_width(), SCALE * image.natural_height());
        let canvas = OffscreenCanvas::new(width, height)?;
        let context: OffscreenCanvasRenderingContext2d =
            canvas.get_context("2d")?.ok_or(JsValue::NULL)?.unchecked_into();
        let (width, height) = (f64::from(width), f64::from(height));
        context
            .draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)?;
        JsFuture::from(canvas.convert_to_blob()?).await
    })
}

/// Downloads the picture as a PNG file.
pub(crate) async fn save_png(name: &str, svg: &str) -> Result<(), JsValue> {
    let blob = JsFuture::from(rasterise(svg)).await?;
    download(name, &Url::create_object_url_with_blob(blob.unchecked_ref())?);
    Ok(())
}

/// Starts to copy the picture as a PNG. Safari allows that only while a click is handled, so the clipboard gets a promise.
pub(crate) fn copy_png(svg: &str) -> Result<JsFuture, JsValue> {
    let clipboard = window().navigator().clipboard();
    if clipboard.is_undefined() {
        return Err(JsValue::UNDEFINED);
    }
    let formats = Object::new();
    Reflect::set(&formats, &"image/png".into(), &rasterise(svg))?;
    let item = ClipboardItem::new_with_record_from_str_to_blob_promise(formats.unchecked_ref())?;
    Ok(JsFuture::from(clipboard.write(&Array::of1(&item)).unchecked_into::<Promise>()))
}
