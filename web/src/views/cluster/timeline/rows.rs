//! A long list of which only the rows around the visible ones are in the page.

use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::app::messages::{keys, t};
use crate::app::shell::keyboard;

/// What [`Rows`] gets.
#[derive(Clone, PartialEq, Properties)]
pub struct RowsProps {
    /// Class of the list.
    pub class: &'static str,
    /// What it lists.
    pub label: String,
    /// Number of rows.
    pub count: usize,
    /// Rows from here on have been undone, and stand in a list of their own.
    pub undone: usize,
    /// The row that is kept in view while nobody scrolls.
    pub at: usize,
    /// Draws a row: a `li` with its key, and a button if it does something.
    pub row: Callback<usize, Html>,
}

/// A long list.
#[component]
pub fn Rows(props: &RowsProps) -> Html {
    let frame = use_node_ref();
    let scrolled = use_state_eq(|| None::<usize>);
    let sight = use_state_eq(|| (ROW_PX, SEEN));
    use_effect_with((props.at, props.count), {
        let (frame, scrolled, sight) = (frame.clone(), scrolled.setter(), sight.clone());
        move |(at, _)| {
            let Some(frame) = frame.cast::<Element>() else {
                return;
            };
            scrolled.set(None);
            let row = frame.query_selector("li").ok().flatten();
            let row = row.and_then(|row| wasm_bindgen::JsCast::dyn_into::<HtmlElement>(row).ok());
            let px = row.map_or(sight.0, |row| row.offset_height()).max(1);
            // A part of what is visible comes after it, and the first visible row is whole.
            let visible = frame.client_height() / px;
            sight.set((px, usize::try_from(visible).unwrap_or_default()));
            let top = i32::try_from(*at).unwrap_or(i32::MAX / px - 1);
            frame.set_scroll_top(px * (top + 1 - visible * 3 / 4));
        }
    });
    let (count, undone) = (props.count, props.undone.min(props.count));
    let (height, visible) = *sight;
    let room = visible + 2 * MARGIN;
    let top = scrolled.unwrap_or((props.at + 1).saturating_sub(visible * 3 / 4));
    let first = top.saturating_sub(MARGIN).min(count.saturating_sub(room));
    let last = count.min(first + room);
    let onscroll = {
        let (frame, scrolled, px) = (frame.clone(), scrolled.setter(), height);
        Callback::from(move |_: Event| {
            let Some(frame) = frame.cast::<Element>() else {
                return;
            };
            let row = |px_down: i32| usize::try_from(px_down / px).unwrap_or_default();
            let top = row(frame.scroll_top());
            let bottom = top + row(frame.client_height());
            let above = top < first + MARGIN / 2 && first > 0;
            if above || (bottom + MARGIN / 2 > last && last < count) {
                scrolled.set(Some(top));
            }
        })
    };
    let rows = |from: usize, to: usize| (from..to).map(|at| props.row.emit(at));
    html! {
        <div class="rows" ref={frame} tabindex="0" role="group" aria-label={props.label.clone()} {onscroll}
            onkeydown={Callback::from(|event: KeyboardEvent| keyboard::along(&event))}>
            { gap(first, height) }
            <ol class={props.class}>{ for rows(first, last.min(undone)) }</ol>
            if last > undone {
                <ol class="later" aria-label={t(keys::LOG_UNDONE)}>{ for rows(first.max(undone), last) }</ol>
            }
            { gap(count - last, height) }
        </div>
    }
}

/// Stands for rows that are not there. A picture, because its height is no style.
fn gap(rows: usize, px: i32) -> Html {
    if rows == 0 {
        return Html::default();
    }
    let height = rows.saturating_mul(usize::try_from(px).unwrap_or_default());
    html! { <svg class="gap" width="1" height={height.to_string()} aria-hidden="true" /> }
}

/// Rows that are there before they are seen, above and below.
const MARGIN: usize = 12;
/// Height of a row, and rows in sight, until they were measured.
const ROW_PX: i32 = 22;
const SEEN: usize = 16;
