//! Downloads, the clipboard, local storage and scheduling.

use gloo::timers::callback::Timeout;
use gloo::utils::{document, window};
use js_sys::{Array, Promise};
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Blob, BlobPropertyBag, HtmlAnchorElement, Storage, Url};

use crate::app::messages::{keys, t};
use crate::app::notice;

/// Delay with which long work yields to the event loop. Not 0: Yew continues an unfinished render with
/// a zero-delay timer, and the browser tests wait for those.
pub const YIELD_MS: u32 = 1;

/// The most wall time that one frame counts, so that a hidden or stalled page skips nothing.
pub const FRAME_MAX_MS: f64 = 250.0;

/// Lets the browser handle input and paint.
pub async fn yield_now() {
    sleep(YIELD_MS).await;
}

pub async fn sleep(ms: u32) {
    let timer = Promise::new(&mut |resolve, _| {
        let _ = window().set_timeout_with_callback_and_timeout_and_arguments_0(&resolve, ms as i32);
    });
    let _ = JsFuture::from(timer).await;
}

/// Waits for the next frame, and returns its time.
pub async fn next_frame() -> f64 {
    let frame = Promise::new(&mut |resolve, _| {
        let _ = window().request_animation_frame(&resolve);
    });
    let time = JsFuture::from(frame).await.ok();
    time.and_then(|time| time.as_f64()).unwrap_or_default()
}

/// Calls `run` after the next frame is on the screen.
pub fn after_paint(run: impl FnOnce() + 'static) {
    let before_paint = Closure::once_into_js(move || {
        Timeout::new(YIELD_MS, run).forget();
    });
    let _ = window().request_animation_frame(before_paint.unchecked_ref());
}

/// Whether a media query matches.
pub fn prefers(query: &str) -> bool {
    let media = window().match_media(query).ok().flatten();
    media.is_some_and(|media| media.matches())
}

/// Whether the window has the layout of a phone. The style sheets use the same width.
pub fn is_narrow() -> bool {
    prefers("(max-width: 760px)")
}

/// Saves text as a file.
pub fn download(name: &str, mime: &str, text: &str) {
    let options = BlobPropertyBag::new();
    options.set_type(mime);
    if let Ok(blob) = Blob::new_with_str_sequence_and_options(&Array::of1(&text.into()), &options) {
        download_blob(name, &blob);
    }
}

/// Saves a blob as a file.
pub fn download_blob(name: &str, blob: &Blob) {
    let (Ok(url), Ok(link)) =
        (Url::create_object_url_with_blob(blob), document().create_element("a"))
    else {
        return;
    };
    let link: HtmlAnchorElement = link.unchecked_into();
    link.set_href(&url);
    link.set_download(name);
    link.click();
    // No event tells when the download has started.
    Timeout::new(10_000, move || drop(Url::revoke_object_url(&url))).forget();
}

/// Copies text to the clipboard and reports the result in a notice.
pub fn copy(text: String) {
    spawn_local(async move {
        match write_clipboard(&text).await {
            true => notice::confirm(t(keys::COMMON_COPIED)),
            false => notice::error(t(keys::COMMON_COPY_FAILED)),
        }
    });
}

/// Copies text to the clipboard. Returns `false` if the browser denies access.
pub async fn write_clipboard(text: &str) -> bool {
    let clipboard = window().navigator().clipboard();
    !clipboard.is_undefined() && JsFuture::from(clipboard.write_text(text)).await.is_ok()
}

/// `localStorage`, unless it is disabled.
pub fn local_storage() -> Option<Storage> {
    window().local_storage().ok()?
}

/// Reads a setting.
pub fn stored(key: &str) -> Option<String> {
    local_storage()?.get_item(key).ok()?
}

/// Stores a setting if the browser allows it.
pub fn store(key: &str, text: &str) {
    if let Some(storage) = local_storage() {
        let _ = storage.set_item(key, text);
    }
}

/// Joins strings and blobs.
pub fn blob(parts: &Array) -> Result<Blob, String> {
    Blob::new_with_blob_sequence(parts).map_err(describe)
}

/// The message of a JavaScript error.
pub fn describe(error: JsValue) -> String {
    let message = super::dom::property(&error, "message").as_string();
    message.filter(|message| !message.is_empty()).unwrap_or_else(|| t(keys::COMMON_BROWSER_ERROR))
}
