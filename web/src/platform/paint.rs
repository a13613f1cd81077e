//! A picture in SVG as pixels, by way of a canvas.

use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement};

use crate::app::messages::{keys, t};
use crate::platform::browser;

/// Hands the picture to the person as a PNG with two pixels for each of the drawing.
pub fn save(svg: &str, name: String) -> Result<(), String> {
    let refused = |_: JsValue| t(keys::NO_PICTURE);
    let image = HtmlImageElement::new().map_err(refused)?;
    let drawn = image.clone();
    let paint = Closure::once_into_js(move || {
        let _ = paint(&drawn, name);
    });
    image.set_onload(Some(paint.unchecked_ref()));
    // The page's policy allows pictures that stand in their own address.
    let data = String::from(js_sys::encode_uri_component(svg));
    image.set_src(&format!("data:image/svg+xml;charset=utf-8,{data}"));
    Ok(())
}

fn paint(image: &HtmlImageElement, name: String) -> Result<(), JsValue> {
    let canvas = gloo::utils::document().create_element("canvas")?;
    let canvas: HtmlCanvasElement = canvas.unchecked_into();
    let [width, height] = [image.natural_width(), image.natural_height()].map(|side| side * 2);
    canvas.set_width(width.min(SIDE_MAX));
    canvas.set_height(height.min(SIDE_MAX));
    let context = canvas.get_context("2d")?.ok_or(JsValue::NULL)?;
    let context: CanvasRenderingContext2d = context.unchecked_into();
    let [width, height] = [canvas.width(), canvas.height()].map(f64::from);
    context.draw_image_with_html_image_element_and_dw_and_dh(image, 0.0, 0.0, width, height)?;
    let save = Closure::once_into_js(move |blob: Option<Blob>| {
        if let Some(blob) = blob {
            browser::save_blob(&name, &blob);
        }
    });
    canvas.to_blob(save.unchecked_ref())
}

/// Pixels of a side that every browser can paint.
const SIDE_MAX: u32 = 8192;
