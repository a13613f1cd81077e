//! A long list of equally high rows that follows the playback position.

use gloo::utils::document_element;
use web_sys::Element;
use yew::prelude::*;

use crate::platform::dom;

/// Rows are mounted in blocks of this size, so that scrolling rarely renders.
const BLOCK: usize = 10;

#[derive(PartialEq, Properties)]
pub struct ListProps {
    pub label: AttrValue,
    pub count: usize,
    /// The row to scroll into view whenever this value changes.
    #[prop_or_default]
    pub current: usize,
    /// Renders the content of a row, starting with a `button.drawer-row` that is no tab stop.
    pub row: Callback<usize, Html>,
    /// Shown when there are no rows.
    pub empty: AttrValue,
}

/// Mounts only the rows near the visible ones. Arrow keys move between them.
#[component]
pub fn List(props: &ListProps) -> Html {
    let frame = use_node_ref();
    let row_px = use_state_eq(|| 28);
    let block = use_state_eq(|| 0);
    let measure = {
        let (frame, row_px, block) = (frame.clone(), row_px.setter(), block.setter());
        move |reveal: Option<usize>| {
            let frame = frame.cast::<Element>()?;
            let height = frame.query_selector("li").ok()??.client_height().max(1);
            if let Some(top) = reveal.map(|row| row as i32 * height) {
                frame.set_scroll_top(
                    frame.scroll_top().max(top + height - frame.client_height()).min(top),
                );
            }
            row_px.set(height as usize);
            block.set((frame.scroll_top() / height).max(0) as usize / BLOCK);
            Some(())
        }
    };
    use_effect_with((props.current, props.count, *row_px), {
        let measure = measure.clone();
        move |(current, ..)| {
            measure(Some(*current));
        }
    });
    let window_px = use_memo(*block, |_| document_element().client_height() as usize);
    let mounted = *window_px / 2 / *row_px + 4 * BLOCK;
    let first = (block.saturating_sub(1) * BLOCK).min(props.count.saturating_sub(mounted));
    let end = props.count.min(first + mounted);
    // The content security policy forbids style attributes, but an SVG has a height attribute.
    let gap = |rows: usize| html! { <svg width="1" height={(rows * *row_px).to_string()} aria-hidden="true" /> };
    html! {
        <div ref={&frame} class="drawer-list" tabindex="0" role="group" aria-label={&props.label}
            onscroll={move |_| { measure(None); }} onkeydown={|event: KeyboardEvent| { move_focus(&event); }}>
            if props.count == 0 { <p class="drawer-empty">{ &props.empty }</p> }
            { gap(first) }
            <ol>
                for index in first..end {
                    <li key={index} aria-setsize={props.count.to_string()} aria-posinset={(index + 1).to_string()}>{ props.row.emit(index) }</li>
                }
            </ol>
            { gap(props.count - end) }
        </div>
    }
}

fn move_focus(event: &KeyboardEvent) -> Option<()> {
    let offset = match event.key().as_str() {
        "ArrowDown" => 1,
        "ArrowUp" => -1,
        _ => return None,
    };
    event.prevent_default();
    let target = event.target_dyn_into::<Element>()?;
    let frame = target.closest(".drawer-list").ok()??;
    let rows = dom::elements(&frame, "button.drawer-row");
    let top = |element: &Element| element.get_bounding_client_rect().top();
    let next = match rows.iter().position(|row| *row == target) {
        Some(index) => rows.get(index.checked_add_signed(offset)?),
        None => rows.iter().find(|row| top(row) >= top(&frame)),
    };
    next.map(dom::focus_element)
}
