//! One HTML file with the page and a document. It has no size limit and opens from disk.

use js_sys::{Array, Promise};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};
use wasm_bindgen_futures::JsFuture;
use web_sys::Blob;

use crate::app::document::Document;
use crate::app::file_list;
use crate::app::messages::{keys, t};
use crate::app::open::handover::{INPUT_ELEMENT, RECORD_ELEMENT};
use crate::app::progress::{Task, TaskResult};
use crate::app::record::{self, VolumeFiles};
use crate::app::route::{Navigation, Route};
use crate::platform::browser;

#[wasm_bindgen]
extern "C" {
    /// The text of `orrery.html`, or a promise of it. See web/standalone.js.
    #[wasm_bindgen(js_name = standalonePage)]
    fn standalone_page() -> JsValue;
}

/// The document goes into data elements, which leave the hashes of the content security policy valid.
pub async fn page(document: &Document, route: &Route, task: &Task) -> TaskResult<Blob> {
    // Its reader has not seen the earlier steps.
    let route = match route.step {
        Some(_) => route.after(Navigation::Step(1)).after(Navigation::EditStep(false)),
        None => route.clone(),
    };
    let snapshots = document.shared_snapshots();
    let record = record::write(document, &snapshots, &route, VolumeFiles::Separate);
    let record = file_list::script_safe(&record);
    let mut elements = vec![(RECORD_ELEMENT, record.into())];
    if document.volume().is_some() {
        elements.push((INPUT_ELEMENT, file_list::write(&snapshots, task).await?.into()));
    }
    let page = JsFuture::from(Promise::resolve(&standalone_page())).await;
    let page = page.and_then(String::try_from).map_err(|_| t(keys::SHARE_HTML_UNAVAILABLE))?;
    let (before, after) = page.split_at(page.rfind("</body>").unwrap_or(page.len()));
    let parts = Array::of1(&before.into());
    for (id, json) in elements {
        parts.push(&format!(r#"<script type="application/json" id="{id}">"#).into());
        parts.push(&json);
        parts.push(&"</script>".into());
    }
    parts.push(&after.into());
    Ok(browser::blob(&parts)?)
}
