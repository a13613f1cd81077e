//! Keeps the keyboard's focus in a list whose controls come and go.

use yew::prelude::*;

use crate::platform::dom;

/// Focuses `successor` if a redraw removes or disables the focused element within `container`. Both are selectors.
#[hook]
pub fn use_kept_focus(container: &'static str, successor: &'static str) {
    let had_focus = dom::find(&format!("{container} :focus")).is_some();
    use_effect(move || {
        if had_focus {
            // The successor may belong to a child that is drawn after this effect.
            wasm_bindgen_futures::spawn_local(async { dom::restore_focus(dom::find(successor)) });
        }
    });
}
