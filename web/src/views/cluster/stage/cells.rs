//! Groups as dots or pixels: a list box over the figure's cells.

use orrery_figure::Area;
use orrery_figure::cluster::Cells;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::chip;
use super::cluster::GroupDisplay;
use super::grid::Grid;
use crate::platform::dom;
use crate::views::cluster::selection::SelectionChange;
use crate::widgets::figure::{Placed, use_area};
use crate::widgets::ui;

#[derive(Clone, PartialEq, Properties)]
pub struct CellListProps {
    pub area: Area,
    pub cells: Cells,
    pub groups: GroupDisplay,
    pub label: AttrValue,
    pub children: Html,
}

/// Dragging, or Shift with the arrow keys, selects a rectangle of groups.
#[component]
pub fn CellList(props: &CellListProps) -> Html {
    let CellListProps { cells, groups, .. } = props;
    let (node, grid, id) = (use_area(props.area), Grid::of(cells), ui::use_id());
    let state = use_state_eq(Cursor::default);
    let cursor = state.within(grid);
    let group = &groups.run.scene().groups[cells.groups[cursor.cell]];
    use_effect_with(
        (cursor.is_shown.then(|| group.id.clone()), groups.on_point.clone()),
        |(pointed, on_point)| {
            let on_point = pointed.is_some().then(|| on_point.clone());
            on_point.iter().for_each(|on_point| on_point.emit(pointed.clone()));
            move || on_point.iter().for_each(|on_point| on_point.emit(None))
        },
    );
    let facts = chip::describe(groups, group, cells.is_stale);
    let option_id = format!("{id}-{}", cursor.cell);
    let ((x1, y1), (x2, y2)) =
        (cells.corner(cursor.anchor.unwrap_or(cursor.cell)), cells.corner(cursor.cell));
    let outline = Area::new(
        x1.min(x2),
        y1.min(y2),
        (x2 - x1).abs() + cells.side,
        (y2 - y1).abs() + cells.side,
    );
    let input = Input { props: props.clone(), node: node.clone(), grid, state };
    html! {
        <div ref={node} class="figure-part cluster-plot" role="listbox" tabindex="0" aria-label={&props.label} aria-multiselectable="true"
            aria-activedescendant={option_id.clone()}
            onkeydown={input.handler(Input::key)} onpointerdown={input.handler(Input::press)} onpointermove={input.handler(Input::point)}
            onpointerup={input.handler(Input::release)} onpointerleave={input.handler(Input::leave)} onblur={input.handler(Input::leave)}
            onfocus={input.handler(|_, cursor, _| Cursor { is_shown: true, ..cursor })}>
            <span id={option_id} class="visually-hidden" role="option" aria-selected={groups.selected.has_group(&group.id).to_string()}
                aria-posinset={(cursor.cell + 1).to_string()} aria-setsize={grid.count.to_string()}>{ facts.join(", ") }</span>
            { props.children.clone() }
            if cursor.is_shown {
                <Placed area={outline} class="cluster-cursor">{ "" }</Placed>
                <Tip {facts} top={f64::from(y2 + cells.side)} scrolls={cursor.by_key} />
            }
        </div>
    }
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
    props: CellListProps,
    node: NodeRef,
    grid: Grid,
    state: UseStateHandle<Cursor>,
}

impl Input {
    fn handler<E: 'static>(&self, handle: fn(&Self, Cursor, &E) -> Cursor) -> Callback<E> {
        let input = self.clone();
        Callback::from(move |event| {
            input.state.set(handle(&input, input.state.within(input.grid), &event))
        })
    }

    fn key(&self, cursor: Cursor, event: &KeyboardEvent) -> Cursor {
        if event.key() == "Enter" {
            event.prevent_default();
            return self.select(cursor, event.shift_key());
        }
        let has_modifier = event.ctrl_key() || event.meta_key() || event.alt_key();
        let Some(cell) = self.grid.after_key(cursor.cell, &event.key()).filter(|_| !has_modifier)
        else {
            return cursor;
        };
        event.prevent_default();
        Cursor {
            cell,
            anchor: event.shift_key().then_some(cursor.anchor.unwrap_or(cursor.cell)),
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
        Cursor { anchor: Some(cursor.cell), ..cursor }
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
        Cursor { cell: cursor.cell, ..Cursor::default() }
    }

    fn select(&self, cursor: Cursor, extends: bool) -> Cursor {
        let CellListProps { groups, cells: list, .. } = &self.props;
        let scene = groups.run.scene();
        let cells = self.grid.rectangle(cursor.anchor.unwrap_or(cursor.cell), cursor.cell);
        let ids: Vec<_> = cells.map(|cell| scene.groups[list.groups[cell]].id.clone()).collect();
        groups.on_select.emit(match ids.as_slice() {
            [id] if extends => SelectionChange::Toggle(id.clone()),
            _ => SelectionChange::Groups(ids),
        });
        Cursor { anchor: None, ..cursor }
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
    use_effect_with((node.clone(), props.top, props.scrolls), |(node, top, scrolls)| {
        let Some(tip) = node.cast::<HtmlElement>() else {
            return;
        };
        let _ = tip.style().set_property("top", &format!("{top}px"));
        if *scrolls {
            dom::bring_into_view(&tip);
        }
    });
    html! { <p ref={node} class="cluster-tooltip" aria-hidden="true">{ props.facts.join(" · ") }</p> }
}
