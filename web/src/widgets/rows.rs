//! A virtual table: only the visible rows are rendered.

use std::cmp::Ordering;

use gloo::events::EventListener;
use orrery_model::base::sort::Sort as _;
use web_sys::Element;
use yew::prelude::*;

use crate::app::messages::{Key, t};
use crate::widgets::ui;

/// A column.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Column {
    /// Its heading.
    pub name: Key,
    /// Class that gives it a width.
    pub class: &'static str,
}

/// The sort column, and whether the order is descending.
pub type Sort = (usize, bool);

/// Props of [`Rows`].
#[derive(Clone, PartialEq, Properties)]
pub struct RowsProps {
    /// What the rows are, for screen readers.
    pub label: AttrValue,
    /// The columns.
    pub columns: &'static [Column],
    /// Number of rows.
    pub count: usize,
    /// Draws the cells of the row at this index. A new callback draws all of them again.
    pub cells: Callback<usize, Html>,
    /// The current order.
    #[prop_or_default]
    pub sort: Sort,
    /// Receives the requested order. Without it, the headings are plain text.
    #[prop_or_default]
    pub onsort: Option<Callback<Sort>>,
    /// The chosen row.
    pub selected: Option<usize>,
    /// Receives the index of an activated row.
    pub onselect: Callback<usize>,
}

/// The table. All rows are equally high; arrow keys, `Home`, `End` and the page keys walk through them.
#[component]
pub fn Rows(props: &RowsProps) -> Html {
    let id = ui::use_id();
    let frame = use_node_ref();
    let viewport = use_state_eq(Viewport::default);
    let active = use_state_eq(|| props.selected.unwrap_or_default());
    let measure = {
        let (frame, height, viewport) = (frame.clone(), viewport.height, viewport.setter());
        move || {
            if let Some(now) = Viewport::of(&frame, height) {
                viewport.set(now);
            }
        }
    };
    use_effect(measure.clone());
    use_effect_with(viewport.height.to_bits(), {
        let measure = measure.clone();
        move |_| {
            let resized = EventListener::new(&gloo::utils::window(), "resize", move |_| measure());
            move || drop(resized)
        }
    });
    let height = viewport.height;
    // Another order or other rows: back to the chosen one, else to the start.
    use_effect_with((props.sort, props.count), {
        let (frame, active) = (frame.clone(), active.setter());
        let at = props.selected.unwrap_or_default();
        move |_| {
            active.set(at);
            reveal(&frame, height, at);
        }
    });
    use_effect_with(props.selected, {
        let (frame, active) = (frame.clone(), active.setter());
        move |selected| {
            if let Some(at) = *selected {
                active.set(at);
                reveal(&frame, height, at);
            }
        }
    });
    let first = viewport.first.min(props.count);
    let last = (first + viewport.rows).min(props.count);
    let onkeydown = {
        let (frame, active) = (frame.clone(), active.clone());
        let (count, page, onselect) = (props.count, viewport.page, props.onselect.clone());
        Callback::from(move |event: KeyboardEvent| {
            let to = match event.key().as_str() {
                "ArrowDown" => *active + 1,
                "ArrowUp" => active.saturating_sub(1),
                "PageDown" => *active + page,
                "PageUp" => active.saturating_sub(page),
                "Home" => 0,
                "End" => usize::MAX,
                "Enter" | " " if count > 0 => {
                    onselect.emit(*active);
                    *active
                }
                _ => return,
            };
            // These keys mean something else to the page.
            event.prevent_default();
            event.stop_propagation();
            let to = to.min(count.saturating_sub(1));
            active.set(to);
            reveal(&frame, height, to);
        })
    };
    let descendant = (first..last).contains(&*active).then(|| format!("{id}-{}", *active));
    html! {
        <div class="virtual-rows" ref={frame} onscroll={Callback::from(move |_: Event| measure())}>
            <table class="table" role="grid" tabindex="0" aria-label={props.label.clone()} aria-rowcount={(props.count + 1).to_string()} aria-activedescendant={descendant} {onkeydown}>
                <colgroup>{ for props.columns.iter().map(|column| html! { <col key={column.name.id} class={column.class} /> }) }</colgroup>
                <thead><tr aria-rowindex="1">{ for props.columns.iter().enumerate().map(|(at, column)| heading(props, at, column)) }</tr></thead>
                <tbody>
                    { gap("above", first, viewport.height, props.columns.len()) }
                    { for (first..last).map(|at| row(props, &id, at, at == *active)) }
                    { gap("below", props.count - last, viewport.height, props.columns.len()) }
                </tbody>
            </table>
        </div>
    }
}

/// Sorts row indices stably.
pub fn ordered(
    indices: Vec<usize>,
    descending: bool,
    compare: impl Fn(usize, usize) -> Ordering,
) -> Vec<usize> {
    let mut indices = indices;
    indices.order_by(|left, right| {
        let order = compare(*left, *right);
        if descending { order.reverse() } else { order }
    });
    indices
}

fn heading(props: &RowsProps, at: usize, column: &Column) -> Html {
    let Some(onsort) = &props.onsort else {
        return html! { <th key={column.name.id} scope="col" class={column.class}>{ t(column.name) }</th> };
    };
    let (sorted, descending) = props.sort;
    let is_sorted = sorted == at;
    let direction = match (is_sorted, descending) {
        (false, _) => None,
        (true, false) => Some("ascending"),
        (true, true) => Some("descending"),
    };
    let onclick = onsort.reform(move |_: MouseEvent| (at, is_sorted && !descending));
    // Keys on a heading are not for the rows.
    let onkeydown = Callback::from(|event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.stop_propagation();
        }
    });
    html! {
        <th key={column.name.id} scope="col" class={column.class} aria-sort={direction}>
            <button type="button" {onclick} {onkeydown}>
                { t(column.name) }
                if is_sorted { { ui::icon_as("sortd", if descending { "" } else { "up" }) } }
            </button>
        </th>
    }
}

fn row(props: &RowsProps, id: &str, at: usize, is_active: bool) -> Html {
    let is_selected = props.selected == Some(at);
    let onclick = props.onselect.reform(move |_: MouseEvent| at);
    html! {
        <tr key={at} id={format!("{id}-{at}")} aria-rowindex={(at + 2).to_string()} aria-selected={is_selected.to_string()}
            class={classes!(is_selected.then_some("selected"), is_active.then_some("active"))} {onclick}>
            { props.cells.emit(at) }
        </tr>
    }
}

/// Room for the rows that are not in the document.
fn gap(key: &'static str, rows: usize, height: f64, columns: usize) -> Html {
    let height = ui::decimal(rows as f64 * height);
    html! {
        <tr {key} class="gap" aria-hidden="true">
            if rows > 0 { <td colspan={columns.to_string()}><svg width="1" {height}></svg></td> }
        </tr>
    }
}

/// Brings a row into view.
fn reveal(frame: &NodeRef, height: f64, at: usize) {
    let (Some(viewport), Some(frame)) = (Viewport::of(frame, height), frame.cast::<Element>())
    else {
        return;
    };
    let top = (at as f64 * viewport.height) as i32;
    let bottom = top + viewport.height.ceil() as i32;
    let room = frame.client_height() - viewport.head;
    if top < frame.scroll_top() {
        frame.set_scroll_top(top);
    } else if bottom > frame.scroll_top() + room {
        frame.set_scroll_top(bottom - room);
    }
}

/// The rendered range of rows.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Viewport {
    /// First row in the document.
    first: usize,
    /// Rows in the document.
    rows: usize,
    /// Rows that a page key goes.
    page: usize,
    /// Height of a row.
    height: f64,
    /// Height of the headings, which are sticky.
    head: i32,
}

impl Viewport {
    /// The height is the last one known: there may be no row to measure. `None`: no table.
    fn of(frame: &NodeRef, height: f64) -> Option<Self> {
        let frame = frame.cast::<Element>()?;
        let find = |selector| frame.query_selector(selector).ok().flatten();
        let row = find("tbody tr[id]").map(|row| row.get_bounding_client_rect().height());
        let height = row.filter(|height| *height >= 1.0).unwrap_or(height);
        let rows = |pixels: i32| (f64::from(pixels) / height) as usize;
        let page = rows(frame.client_height()).max(1);
        // In steps, so that most scrolling draws nothing.
        let first = rows(frame.scroll_top()).saturating_sub(MARGIN) / STEP * STEP;
        Some(Self {
            first,
            rows: page + 2 * MARGIN + STEP,
            page,
            height,
            head: find("thead").map_or(0, |head| head.client_height()),
        })
    }
}

impl Default for Viewport {
    fn default() -> Self {
        Self { first: 0, rows: 2 * MARGIN, page: 1, height: 32.0, head: 0 }
    }
}

/// Rows in the document above and below the visible ones.
const MARGIN: usize = 24;
const STEP: usize = 12;
