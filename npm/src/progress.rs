//! Reports the progress of work that blocks.

use js_sys::Function;
use wasm_bindgen::JsValue;

/// Calls the function, if there is one, with what is done and the total. It must not throw.
pub fn report(on_progress: Option<&Function>, done: u64, total: u64) {
    let [done, total] = [done, total].map(|number| JsValue::from_f64(number as f64));
    let _ = on_progress.map(|function| function.call2(&JsValue::NULL, &done, &total));
}
