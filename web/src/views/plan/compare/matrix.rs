//! Group counts by coordinator before and after. Each cell filters the list of groups.

use orrery::analysis::comparison::{Comparison, Load, Location};
use orrery::assignment::Health;
use orrery::base::messages::grouped;
use web_sys::Element;
use yew::prelude::*;

use super::filter::Filter;
use super::summary::{Compared, location_name};
use crate::app::messages::{keys, say, t};
use crate::platform::dom;
use crate::widgets::same::Same;
use crate::widgets::ui;

/// With more brokers, only those that lost or gained groups are shown at first.
const BROKERS_FEW: usize = 24;
/// The limit on rows and columns. Entries can name any number of unlisted brokers.
const LOCATIONS_MAX: usize = 130;

#[derive(PartialEq, Properties)]
pub struct MatrixProps {
    pub compared: Same<Compared>,
    pub filter: Filter,
    pub on_filter: Callback<Filter>,
}

#[component]
pub fn Matrix(props: &MatrixProps) -> Html {
    let comparison = &props.compared.comparison;
    let show_all = use_state(|| false);
    let is_large = comparison.brokers.len() > BROKERS_FEW;
    let rows = axis(comparison, *show_all || !is_large, |load| load.before);
    let columns = axis(comparison, *show_all || !is_large, |load| load.after);
    let tab_stop = match props.filter {
        Filter::Between(from, to) if rows.contains(&from) && columns.contains(&to) => props.filter,
        _ => Filter::MOVED,
    };
    let width = columns.len();
    let total = |location: Option<Location>, side: fn(Load) -> u32| {
        html! { <td>{ location.map(|location| grouped(side(comparison.load(location)).into())) }</td> }
    };
    let is_all = *show_all;
    html! {
        <div class="card plan-scroll">
            <table class="table plan-matrix" role="grid" onkeydown={move |event| { move_focus(&event, width); }}>
                <caption>{ t(keys::PLAN_MATRIX) }</caption>
                <thead><tr>
                    <td />
                    for to in &columns { { heading(comparison, *to, false) } }
                    <th scope="col">{ t(keys::PLAN_TOTAL) }</th>
                </tr></thead>
                <tbody>
                    for from in &rows {
                        <tr>
                            { heading(comparison, *from, true) }
                            for to in &columns { { cell(props, *from, *to, tab_stop) } }
                            { total(*from, |load| load.before) }
                        </tr>
                    }
                    <tr>
                        <th scope="row">{ t(keys::PLAN_TOTAL) }</th>
                        for to in &columns { { total(*to, |load| load.after) } }
                        <td>{ grouped(comparison.groups.len() as u64) }</td>
                    </tr>
                </tbody>
            </table>
            if is_large {
                <button type="button" class="btn small" aria-pressed={is_all.to_string()} onclick={move |_| show_all.set(!is_all)}>
                    { say(keys::PLAN_ALL_BROKERS).count("count", comparison.brokers.len()).text() }
                </button>
            }
        </div>
    }
}

/// The locations to show, then `None` for the sum of moves.
fn axis(comparison: &Comparison, all: bool, groups: fn(Load) -> u32) -> Vec<Option<Location>> {
    let shown = comparison.spots().filter(|location| {
        let load = comparison.load(*location);
        match location {
            Location::Broker(_) => all || load.lost + load.gained > 0,
            _ => groups(load) > 0,
        }
    });
    shown.take(LOCATIONS_MAX).map(Some).chain([None]).collect()
}

fn heading(comparison: &Comparison, location: Option<Location>, is_row: bool) -> Html {
    let (scope, sum) = if is_row {
        ("row", keys::PLAN_GAINED)
    } else {
        ("col", keys::PLAN_LOST)
    };
    let broker = location.and_then(|location| comparison.broker(location));
    let status = match broker.map(|broker| {
        if is_row {
            broker.before.health
        } else {
            broker.after.health
        }
    }) {
        None | Some(Some(Health::Alive)) => Html::default(),
        Some(Some(health)) => ui::health_pill(health),
        Some(None) => html! { <span class="pill">{ t(keys::PLAN_UNLISTED) }</span> },
    };
    let name = location.map_or_else(|| t(sum), |location| location_name(comparison, location));
    html! { <th {scope}><bdi>{ name }</bdi>{ " " }{ status }</th> }
}

fn cell(
    props: &MatrixProps,
    from: Option<Location>,
    to: Option<Location>,
    tab_stop: Filter,
) -> Html {
    let comparison = &props.compared.comparison;
    let count = match (from, to) {
        (Some(from), Some(to)) => comparison.count(from, to) as usize,
        (Some(from), None) => comparison.load(from).lost as usize,
        (None, Some(to)) => comparison.load(to).gained as usize,
        (None, None) => comparison.moves.len(),
    };
    let filter = Filter::Between(from, to);
    let next = filter.toggled(props.filter);
    let is_move = count > 0 && from.zip(to).is_some_and(|(from, to)| from != to);
    html! {
        <td><button type="button" class={classes!(is_move.then_some("plan-moved"), (count == 0).then_some("dim"))}
            tabindex={if filter == tab_stop { "0" } else { "-1" }} aria-pressed={(filter == props.filter).to_string()}
            aria-label={(count > 0).then(|| filter.label(comparison, count))} onclick={props.on_filter.reform(move |_| next)}>
            { grouped(count as u64) }
        </button></td>
    }
}

/// Arrow keys move between cells, Home and End within a row, and with Ctrl to the corners.
fn move_focus(event: &KeyboardEvent, width: usize) -> Option<()> {
    let target = event
        .target_dyn_into::<Element>()
        .filter(|_| !event.alt_key())?;
    let cells = dom::elements(&target.closest("table").ok()??, "button");
    let index = cells.iter().position(|cell| *cell == target)?;
    let row_start = index - index % width;
    let next = match (event.key().as_str(), event.ctrl_key() || event.meta_key()) {
        ("ArrowLeft", _) => index.checked_sub(1)?,
        ("ArrowRight", _) => index + 1,
        ("ArrowUp", _) => index.checked_sub(width)?,
        ("ArrowDown", _) => index + width,
        ("Home", true) => 0,
        ("End", true) => cells.len() - 1,
        ("Home", false) => row_start,
        ("End", false) => row_start + width - 1,
        _ => return None,
    };
    event.prevent_default();
    cells.get(next).map(dom::focus_element)
}
