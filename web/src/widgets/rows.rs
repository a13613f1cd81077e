//! A table of any length: only the rows in sight are in the document.

use std::cmp::Ordering;

use gloo::events::EventListener;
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

/// Column that orders the rows, and whether from its end.
pub type Sort = (usize, bool);

/// What [`Rows`] gets.
#[derive(Clone, PartialEq, Properties)]
pub struct RowsProps {
    /// What the rows are, for screen readers.
    pub label: AttrValue,
    /// The columns.
    pub columns: &'static [Column],
    /// Number of rows.
    pub count: usize,
    /// Draws the cells of the row at this place. A new callback draws all of them again.
    pub cells: Callback<usize, Html>,
    /// The present order.
    pub sort: Sort,
    /// Somebody wants another one.
    pub onsort: Callback<Sort>,
    /// The chosen row.
    pub selected: Option<usize>,
    /// Somebody chooses a row.
    pub onselect: Callback<usize>,
}

/// The table. All rows are equally high; arrow keys, `Home`, `End` and the page keys walk through them.
#[component]
pub fn Rows(props: &RowsProps) -> Html {
    let frame = use_node_ref();
    let sight = use_state_eq(Sight::default);
    let active = use_state_eq(|| props.selected.unwrap_or_default());
    let look = {
        let (frame, height, sight) = (frame.clone(), sight.height, sight.setter());
        move || {
            if let Some(now) = Sight::of(&frame, height) {
                sight.set(now);
            }
        }
    };
    use_effect(look.clone());
    use_effect_with(sight.height.to_bits(), {
        let look = look.clone();
        move |_| {
            let resized = EventListener::new(&gloo::utils::window(), "resize", move |_| look());
            move || drop(resized)
        }
    });
    let height = sight.height;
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
    let first = sight.first.min(props.count);
    let last = (first + sight.rows).min(props.count);
    let onkeydown = {
        let (frame, active) = (frame.clone(), active.clone());
        let (count, page, onselect) = (props.count, sight.page, props.onselect.clone());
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
    let descendant = (first..last).contains(&*active).then(|| id_of(*active));
    html! {
        <div class="vrows" ref={frame} onscroll={Callback::from(move |_: Event| look())}>
            <table class="gtbl" role="grid" tabindex="0" aria-label={props.label.clone()} aria-rowcount={(props.count + 1).to_string()} aria-activedescendant={descendant} {onkeydown}>
                <colgroup>{ for props.columns.iter().map(|column| html! { <col key={column.name.id} class={column.class} /> }) }</colgroup>
                <thead><tr aria-rowindex="1">{ for props.columns.iter().enumerate().map(|(at, column)| heading(props, at, column)) }</tr></thead>
                <tbody>
                    { gap("above", first, sight.height, props.columns.len()) }
                    { for (first..last).map(|at| row(props, at, at == *active)) }
                    { gap("below", props.count - last, sight.height, props.columns.len()) }
                </tbody>
            </table>
        </div>
    }
}

/// The places of rows in the order that a person asked for; equal ones stay as they were.
pub fn ordered(
    places: Vec<usize>,
    from_end: bool,
    compare: impl Fn(usize, usize) -> Ordering,
) -> Vec<usize> {
    let mut places = places;
    places.sort_by(|left, right| {
        let order = compare(*left, *right);
        if from_end { order.reverse() } else { order }
    });
    places
}

fn heading(props: &RowsProps, at: usize, column: &Column) -> Html {
    let (sorted, from_end) = props.sort;
    let is_sorted = sorted == at;
    let direction = match (is_sorted, from_end) {
        (false, _) => None,
        (true, false) => Some("ascending"),
        (true, true) => Some("descending"),
    };
    let onclick = props
        .onsort
        .reform(move |_: MouseEvent| (at, is_sorted && !from_end));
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
                if is_sorted { { ui::icon_as("sortd", if from_end { "" } else { "up" }) } }
            </button>
        </th>
    }
}

fn row(props: &RowsProps, at: usize, is_active: bool) -> Html {
    let is_selected = props.selected == Some(at);
    let onclick = props.onselect.reform(move |_: MouseEvent| at);
    html! {
        <tr key={at} id={id_of(at)} aria-rowindex={(at + 2).to_string()} aria-selected={is_selected.to_string()}
            class={classes!(is_selected.then_some("sel"), is_active.then_some("at"))} {onclick}>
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

fn id_of(at: usize) -> String {
    format!("row-{at}")
}

/// Brings a row into sight, if it is not there.
fn reveal(frame: &NodeRef, height: f64, at: usize) {
    let (Some(sight), Some(frame)) = (Sight::of(frame, height), frame.cast::<Element>()) else {
        return;
    };
    let top = (at as f64 * sight.height) as i32;
    let bottom = top + sight.height.ceil() as i32;
    let room = frame.client_height() - sight.head;
    if top < frame.scroll_top() {
        frame.set_scroll_top(top);
    } else if bottom > frame.scroll_top() + room {
        frame.set_scroll_top(bottom - room);
    }
}

/// What of the rows can be seen.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Sight {
    /// First row in the document.
    first: usize,
    /// Rows in the document.
    rows: usize,
    /// Rows that a page key goes.
    page: usize,
    /// Height of a row.
    height: f64,
    /// Height of the headings, which stay in sight.
    head: i32,
}

impl Sight {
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

impl Default for Sight {
    fn default() -> Self {
        Self {
            first: 0,
            rows: 2 * MARGIN,
            page: 1,
            height: 28.0,
            head: 0,
        }
    }
}

/// Rows in the document above and below those in sight.
const MARGIN: usize = 24;
const STEP: usize = 12;
