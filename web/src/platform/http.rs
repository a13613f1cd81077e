//! Requests to the page's own server. They fail unless `kaas-orrery open` serves a volume or `kaas-orrery lab` serves the page.

use js_sys::{JSON, Promise};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::Response;

#[wasm_bindgen]
extern "C" {
    fn fetch(url: &str, options: &JsValue) -> Promise;
}

/// Sends a GET request, or a POST request if there is a body. Returns the status and the text.
pub async fn request(url: &str, body: Option<&str>) -> Result<(u16, String), JsValue> {
    // The policy of the hosted site lets the page reach its server, which must get nothing from a link.
    super::dom::find("html[data-serves]").ok_or(JsValue::NULL)?;
    let options = serde_json::json!({"method": body.map_or("GET", |_| "POST"), "body": body});
    let response = fetch(url, &JSON::parse(&options.to_string())?);
    let response: Response = JsFuture::from(response).await?.dyn_into()?;
    let text = JsFuture::from(response.text()?).await?;
    Ok((response.status(), text.try_into()?))
}
