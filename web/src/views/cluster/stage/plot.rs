//! Groups as dots or pixels: a list box on a canvas.

use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{Element, HtmlElement, ResizeObserver};
use yew::prelude::*;

use super::grid::Grid;
use super::paint::{Cell, paint};
use super::{GroupDisplay, GroupList, Mark, chip};
use crate::platform::{browser, dom};
use crate::views::cluster::selection::SelectionChange;
use crate::widgets::ui;

#[derive(Clone, PartialEq, Properties)]
pub struct PlotProps {
    pub groups: GroupDisplay,
    /// Must not be empty.
    pub list: GroupList,
    pub label: AttrValue,
}

/// Dragging, or Shift with the arrow keys, selects a rectangle of groups.
#[component]
pub fn Plot(props: &PlotProps) -> Html {
    let GroupDisplay {
        run,
        options,
        selected,
        ..
    } = &props.groups;
    let scene = run.scene();
    let indexes = props.list.indexes(scene);
    let node = use_node_ref();
    let width = use_width(node.clone());
    let grid = Grid::new(
        options.density,
        indexes.len(),
        f64::from(width),
        gloo::utils::window().device_pixel_ratio(),
    );
    let canvas = use_canvas(props.clone(), (width > 0).then_some(grid));
    let state = use_state_eq(Cursor::default);
    let cursor = state.within(grid);
    let selected_cells = use_memo(
        (run.shared_scene(), props.list, selected.groups.clone()),
        |_| {
            let cells = (0..indexes.len())
                .filter(|cell| selected.has_group(&scene.groups[indexes[*cell]].id));
            cells.take(MAX_OUTLINES).collect::<Vec<_>>()
        },
    );
    let group = &scene.groups[indexes[cursor.cell]];
    let facts = chip::describe(run, group, props.list.is_stale());
    let option_id = format!("group-{:?}-{:?}-{}", run.flavor(), props.list, cursor.cell);
    let input = Input {
        props: props.clone(),
        node: node.clone(),
        grid,
        state,
    };
    html! {
        <div ref={node} class="cluster-plot" role="listbox" tabindex="0" aria-label={&props.label} aria-multiselectable="true" aria-activedescendant={option_id.clone()}
            onkeydown={input.handler(Input::key)} onpointerdown={input.handler(Input::press)} onpointermove={input.handler(Input::point)}
            onpointerup={input.handler(Input::release)} onpointerleave={input.handler(Input::leave)} onblur={input.handler(Input::leave)}
            onfocus={input.handler(|_, cursor, _| Cursor { is_shown: true, ..cursor })}>
            <span id={option_id} class="visually-hidden" role="option" aria-selected={selected.has_group(&group.id).to_string()}
                aria-posinset={(cursor.cell + 1).to_string()} aria-setsize={indexes.len().to_string()}>{ facts.join(", ") }</span>
            <canvas ref={canvas} height="0" aria-hidden="true"></canvas>
            <svg aria-hidden="true">
                { for selected_cells.iter().map(|cell| outline(grid, *cell, *cell)) }
                if cursor.is_shown { { outline(grid, cursor.anchor.unwrap_or(cursor.cell), cursor.cell) } }
            </svg>
            if cursor.is_shown { <Tip {facts} top={grid.corner(cursor.cell)[1] + grid.side()} scrolls={cursor.by_key} /> }
        </div>
    }
}

/// The element's width in CSS pixels, or 0 before its first layout.
#[hook]
fn use_width(node: NodeRef) -> i32 {
    let width = use_state_eq(|| 0);
    use_effect_with((node, width.setter()), |(node, width)| {
        let element = node.cast::<Element>();
        let (node, width) = (node.clone(), width.clone());
        let measure = move || {
            width.set(
                node.cast::<Element>()
                    .map_or(0, |element| element.client_width()),
            )
        };
        measure();
        // Resizing the canvas within the observer's callback would be reported as a loop.
        let on_resize = Closure::<dyn Fn()>::new(move || browser::after_paint(measure.clone()));
        let observer = ResizeObserver::new(on_resize.as_ref().unchecked_ref()).ok();
        if let Some((observer, element)) = observer.as_ref().zip(element) {
            observer.observe(&element);
        }
        move || {
            observer.iter().for_each(ResizeObserver::disconnect);
            drop(on_resize);
        }
    });
    *width
}

/// Returns the reference for a canvas that is repainted when its content changes.
#[hook]
fn use_canvas(props: PlotProps, grid: Option<Grid>) -> NodeRef {
    let canvas = use_node_ref();
    let PlotProps { groups, list, .. } = props;
    let density = groups.options.density;
    use_effect_with(
        (
            canvas.clone(),
            groups.run.shared_scene(),
            groups.matches,
            grid,
            list,
            groups.theme,
        ),
        move |(canvas, scene, matches, ..)| {
            let Some((canvas, grid)) = canvas.cast().zip(grid) else {
                return;
            };
            let cell = |&index: &usize| Cell {
                mark: if list.is_stale() {
                    Mark::Stale
                } else {
                    Mark::of_dot(&scene.groups[index])
                },
                matches: matches[index],
            };
            let cells: Vec<_> = list.indexes(scene).iter().map(cell).collect();
            // A new theme reaches the style sheet in an ancestor's effect, which runs after this one.
            wasm_bindgen_futures::spawn_local(async move {
                paint(&canvas, &cells, grid, density);
            });
        },
    );
    canvas
}

fn outline(grid: Grid, first: usize, second: usize) -> Html {
    let ([x1, y1], [x2, y2]) = (grid.corner(first), grid.corner(second));
    let [x, y] = [x1.min(x2), y1.min(y2)].map(ui::decimal);
    let [width, height] =
        [x2 - x1, y2 - y1].map(|distance| ui::decimal(distance.abs() + grid.side()));
    html! { <rect {x} {y} {width} {height} /> }
}

/// The group under the pointer or the keyboard focus.
#[derive(Clone, Copy, Default, PartialEq)]
struct Cursor {
    cell: usize,
    /// The opposite corner of the rectangle being selected.
    anchor: Option<usize>,
    is_shown: bool,
    by_key: bool,
}

impl Cursor {
    /// The list may have shrunk since the cursor was set.
    fn within(self, grid: Grid) -> Self {
        Self {
            cell: self.cell.min(grid.last()),
            anchor: self.anchor.map(|cell| cell.min(grid.last())),
            ..self
        }
    }
}

/// The event handlers. Each returns the next cursor.
#[derive(Clone)]
struct Input {
    props: PlotProps,
    node: NodeRef,
    grid: Grid,
    state: UseStateHandle<Cursor>,
}

impl Input {
    fn handler<E: 'static>(&self, handle: fn(&Self, Cursor, &E) -> Cursor) -> Callback<E> {
        let input = self.clone();
        Callback::from(move |event| {
            input
                .state
                .set(handle(&input, input.state.within(input.grid), &event))
        })
    }

    fn key(&self, cursor: Cursor, event: &KeyboardEvent) -> Cursor {
        if event.key() == "Enter" {
            event.prevent_default();
            return self.select(cursor, event.shift_key());
        }
        let has_modifier = event.ctrl_key() || event.meta_key() || event.alt_key();
        let Some(cell) = self
            .grid
            .after_key(cursor.cell, &event.key())
            .filter(|_| !has_modifier)
        else {
            return cursor;
        };
        event.prevent_default();
        Cursor {
            cell,
            anchor: event
                .shift_key()
                .then_some(cursor.anchor.unwrap_or(cursor.cell)),
            is_shown: true,
            by_key: true,
        }
    }

    fn point(&self, cursor: Cursor, event: &PointerEvent) -> Cursor {
        let Some(plot) = self.node.cast::<Element>() else {
            return cursor;
        };
        let bounds = plot.get_bounding_client_rect();
        let cell = self.grid.nearest(
            f64::from(event.client_x()) - bounds.left(),
            f64::from(event.client_y()) - bounds.top(),
        );
        Cursor {
            cell,
            anchor: cursor.anchor.filter(|_| !cursor.by_key),
            is_shown: true,
            by_key: false,
        }
    }

    fn press(&self, cursor: Cursor, event: &PointerEvent) -> Cursor {
        let Some(plot) = self.node.cast::<Element>().filter(|_| event.button() == 0) else {
            return cursor;
        };
        let _ = plot.set_pointer_capture(event.pointer_id());
        let cursor = self.point(cursor, event);
        Cursor {
            anchor: Some(cursor.cell),
            ..cursor
        }
    }

    fn release(&self, cursor: Cursor, event: &PointerEvent) -> Cursor {
        match cursor.anchor {
            Some(_) => self.select(
                self.point(cursor, event),
                event.shift_key() || event.ctrl_key() || event.meta_key(),
            ),
            None => cursor,
        }
    }

    fn leave<E>(&self, cursor: Cursor, _: &E) -> Cursor {
        Cursor {
            cell: cursor.cell,
            ..Cursor::default()
        }
    }

    fn select(&self, cursor: Cursor, extends: bool) -> Cursor {
        let PlotProps { groups, list, .. } = &self.props;
        let scene = groups.run.scene();
        let cells = self
            .grid
            .rectangle(cursor.anchor.unwrap_or(cursor.cell), cursor.cell);
        let ids: Vec<_> = cells
            .map(|cell| scene.groups[list.indexes(scene)[cell]].id.clone())
            .collect();
        groups.on_select.emit(match ids.as_slice() {
            [id] if extends => SelectionChange::Toggle(id.clone()),
            _ => SelectionChange::Groups(ids),
        });
        Cursor {
            anchor: None,
            ..cursor
        }
    }
}

#[derive(PartialEq, Properties)]
struct TipProps {
    facts: Vec<String>,
    /// The distance from the top of the plot in CSS pixels.
    top: f64,
    scrolls: bool,
}

/// Describes the group under the cursor.
#[component]
fn Tip(props: &TipProps) -> Html {
    let node = use_node_ref();
    use_effect_with(
        (node.clone(), props.top, props.scrolls),
        |(node, top, scrolls)| {
            let Some(tip) = node.cast::<HtmlElement>() else {
                return;
            };
            let _ = tip.style().set_property("top", &format!("{top}px"));
            if *scrolls {
                dom::bring_into_view(&tip);
            }
        },
    );
    html! { <p ref={node} class="cluster-tooltip" aria-hidden="true">{ props.facts.join(" · ") }</p> }
}

/// The number of selected groups that a plot outlines.
const MAX_OUTLINES: usize = 500;
