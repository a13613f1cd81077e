//! Finding, focusing and reading elements.

use gloo::utils::document;
use js_sys::Reflect;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, Event, HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::NodeRef;

/// The first element that matches.
pub fn find(selector: &str) -> Option<Element> {
    document().query_selector(selector).ok()?
}

/// The descendants that match, in document order.
pub fn elements(parent: &Element, selector: &str) -> Vec<Element> {
    let Ok(list) = parent.query_selector_all(selector) else {
        return Vec::new();
    };
    (0..list.length()).filter_map(|index| list.get(index)?.dyn_into().ok()).collect()
}

/// Whether the element or one of its ancestors matches.
pub fn is_within(element: &Element, selector: &str) -> bool {
    matches!(element.closest(selector), Ok(Some(_)))
}

/// Focuses the first element that matches.
pub fn focus(selector: &str) {
    find(selector).iter().for_each(focus_element);
}

/// Focuses a rendered node.
pub fn focus_node(node: &NodeRef) {
    node.cast().iter().for_each(focus_element);
}

/// Focuses an element.
pub fn focus_element(element: &Element) {
    if let Some(element) = element.dyn_ref::<HtmlElement>() {
        let _ = element.focus();
    }
}

/// Returns the focus to the opener of a closing element, unless another element has taken it.
pub fn restore_focus(opener: Option<Element>) {
    // Yew removes the closing element after this call. A microtask runs after that and before the next key.
    wasm_bindgen_futures::spawn_local(async move {
        opener.iter().filter(|_| has_lost_focus()).for_each(focus_element);
        if has_lost_focus() {
            focus("main");
        }
    });
}

/// Whether the focused element has been removed or disabled.
pub fn has_lost_focus() -> bool {
    let active = document().active_element();
    active.is_none_or(|active| is_within(&active, ":disabled") || active.tag_name() == "BODY")
}

/// Scrolls by the least distance that shows the element.
pub fn bring_into_view(element: &Element) {
    let options = ScrollIntoViewOptions::new();
    options.set_block(ScrollLogicalPosition::Nearest);
    options.set_inline(ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&options);
}

/// Whether typed and pasted text belongs to this element. An editor in a shadow root marks its
/// host with `data-types`.
pub fn is_text_field(element: &Element) -> bool {
    let fields = "textarea, select, [contenteditable=true], [data-types], \
        input:not([type=range], [type=checkbox], [type=radio], [type=file])";
    is_within(element, fields)
}

/// The value of the input, textarea or select that fired the event.
pub fn value(event: &Event) -> String {
    let value = event.target().and_then(|target| property(&target, "value").as_string());
    value.unwrap_or_default()
}

/// A property that `web-sys` has no getter for, or `undefined`.
pub fn property(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

/// The index that an arrow key, Home or End moves to in a list that wraps around.
pub fn index_for_key(key: &str, current: usize, count: usize) -> Option<usize> {
    let last = count.checked_sub(1)?;
    match key {
        "ArrowDown" | "ArrowRight" => Some((current + 1) % count),
        "ArrowUp" | "ArrowLeft" => Some((current + last) % count),
        "Home" => Some(0),
        "End" => Some(last),
        _ => None,
    }
}

/// Whether a key belongs to an input method, as the Enter that confirms Chinese text does. Safari
/// ends the composition before that key, and marks it only with the key code 229.
pub fn is_composing(event: &web_sys::KeyboardEvent) -> bool {
    event.is_composing() || event.key_code() == 229
}
