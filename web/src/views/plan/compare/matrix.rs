//! Coordinators before and after, as a table whose cells filter the list of groups.

use orrery::analysis::comparison::{BrokerStatus, Comparison, Load, Location};
use orrery::assignment::Health;
use orrery::base::messages::grouped;
use web_sys::Element;
use yew::prelude::*;

use super::Found;
use crate::app::messages::{Key, Say, keys, say, t};
use crate::app::state::{Action, State};
use crate::views::plan::model::comparison::{End, Only};
use crate::widgets::ui;

/// What the table gets: not the whole state, as thousands of cells take a while to draw.
#[derive(PartialEq, Properties)]
pub struct MatrixProps {
    /// What differs.
    pub found: Found,
    /// What the list shows.
    pub only: Only,
    /// Where actions go.
    pub dispatch: UseReducerDispatcher<State>,
}

/// The table with its caption.
#[component]
pub fn Matrix(props: &MatrixProps) -> Html {
    let all = use_state(|| false);
    let table = use_node_ref();
    let found = &props.found.0;
    let comparison = &found.comparison;
    let shown = Shown::new(comparison, *all);
    use_effect_with((props.found.clone(), *all), {
        let (table, first) = (table.clone(), shown.first_moved(comparison));
        move |_| stop_at(&table, &first)
    });
    let grid = Grid {
        props,
        comparison,
        most: shown.most(comparison),
    };
    let onkeydown = {
        let table = table.clone();
        let last = (shown.rows.len(), shown.columns.len());
        Callback::from(move |event: KeyboardEvent| walk(&event, &table, last))
    };
    let onfocusin = {
        let table = table.clone();
        Callback::from(move |event: FocusEvent| {
            let cell = event.target_dyn_into::<Element>();
            if let Some(cell) = cell.and_then(|cell| cell.get_attribute("data-cell")) {
                stop_at(&table, &cell);
            }
        })
    };
    let [before, after] = &found.names;
    html! {
        <>
            <div class="mxs">
                <table ref={table} class="ftt" role="grid" aria-label={t(keys::COMPARE_MATRIX)} {onkeydown} {onfocusin}>
                    <thead><tr>
                        <th class="cn"><span>{ t(keys::COMPARE_BEFORE) }</span><span>{ t(keys::COMPARE_AFTER) }</span></th>
                        { for shown.columns.iter().map(|(spot, _)| grid.head(*spot, false)) }
                        <th scope="col" class="s">{ t(keys::COMPARE_TOTAL) }</th>
                        <th scope="col" class="s">{ t(keys::COMPARE_LOST) }</th>
                    </tr></thead>
                    <tbody>{ for shown.rows.iter().enumerate().map(|(at, row)| grid.row(at, *row, &shown.columns)) }</tbody>
                    { grid.foot(&shown) }
                </table>
            </div>
            <p class="cap">
                { say(keys::COMPARE_CAPTION).name("before", before).name("after", after).text() }
                if shown.left_out > 0 || *all {
                    { " " }
                    <button type="button" class="btn sm" aria-pressed={all.to_string()} onclick={
                        let (all, on) = (all.setter(), !*all);
                        Callback::from(move |_: MouseEvent| all.set(on))
                    }>{ say(keys::COMPARE_ALL_BROKERS).count("count", comparison.brokers.len() as u64).text() }</button>
                }
            </p>
        </>
    }
}

/// The rows and columns that are shown, each with what it had, has, lost and gained.
struct Shown {
    rows: Vec<(Location, Load)>,
    columns: Vec<(Location, Load)>,
    left_out: usize,
}

impl Shown {
    fn new(comparison: &Comparison, all: bool) -> Self {
        let brokers = comparison.brokers.len();
        let loads = comparison.spots().map(|spot| (spot, comparison.load(spot)));
        let loads: Vec<(Location, Load)> = loads.collect();
        let broker = |spot: &Location| matches!(spot, Location::Broker(_));
        // In a large cluster most brokers have nothing to tell, unless somebody asks for them.
        let quiet = |load: &Load| load.lost == 0 && load.gained == 0;
        let few = brokers <= BROKERS_FEW || all || comparison.moves.is_empty();
        let side = |count: fn(&Load) -> u32| {
            let shown = loads.iter().filter(|(spot, load)| {
                if broker(spot) {
                    few || !quiet(load)
                } else {
                    count(load) > 0
                }
            });
            shown.take(BROKERS_MAX).copied().collect::<Vec<_>>()
        };
        let rows = side(|load| load.before);
        Self {
            columns: side(|load| load.after),
            left_out: brokers - rows.iter().filter(|(spot, _)| broker(spot)).count(),
            rows,
        }
    }

    /// The highest count of moved groups in a cell.
    fn most(&self, comparison: &Comparison) -> u32 {
        let pairs = self.rows.iter().flat_map(|(from, _)| {
            let others = self.columns.iter().filter(move |(to, _)| to != from);
            others.map(move |(to, _)| comparison.count(*from, *to))
        });
        pairs.max().unwrap_or_default()
    }

    /// The first cell that holds moved groups, else the first of all.
    fn first_moved(&self, comparison: &Comparison) -> String {
        for (row, (from, _)) in self.rows.iter().enumerate() {
            for (column, (to, _)) in self.columns.iter().enumerate() {
                if from != to && comparison.count(*from, *to) > 0 {
                    return cell_name(row, column);
                }
            }
        }
        cell_name(0, 0)
    }
}

struct Grid<'a> {
    props: &'a MatrixProps,
    comparison: &'a Comparison,
    /// The highest count of moved groups in a cell.
    most: u32,
}

impl Grid<'_> {
    /// The head of a row (before) or of a column (after).
    fn head(&self, spot: Location, before: bool) -> Html {
        let scope = if before { "row" } else { "col" };
        let Some(place) = self.comparison.broker(spot) else {
            let key = match spot {
                Location::Unknown => keys::COMPARE_NOT_THERE,
                _ => keys::NOBODY,
            };
            return html! { <th {scope} class="un"><span class="bn">{ t(key) }</span></th> };
        };
        let BrokerStatus { slot, health } = if before { place.before } else { place.after };
        let mark = match health {
            Some(Health::Alive) => Html::default(),
            Some(Health::Draining) => {
                html! { <>{ ui::icon_as("half", "wa") }<span class="vh">{ " " }{ ui::health_word(Health::Draining) }</span></> }
            }
            Some(Health::Dead) => {
                html! { <>{ ui::icon_as("x", "er") }<span class="vh">{ " " }{ ui::health_word(Health::Dead) }</span></> }
            }
            None => html! { <span class="vh">{ " " }{ t(keys::NO_ROW) }</span> },
        };
        html! {
            <th {scope} title={place.id.to_string()}>
                { ui::slot_number(slot, "xs") }<span class="bn">{ ui::name(&place.id) }</span>{ mark }
            </th>
        }
    }

    fn row(&self, at: usize, (from, load): (Location, Load), columns: &[(Location, Load)]) -> Html {
        let lost = self.end(from, None, load.lost, false, cell_name(at, columns.len()));
        html! {
            <tr>
                { self.head(from, true) }
                { for columns.iter().enumerate().map(|(column, (to, _))| self.cell(from, *to, cell_name(at, column))) }
                <td class="s">{ grouped(load.before.into()) }</td>
                { lost }
            </tr>
        }
    }

    fn foot(&self, shown: &Shown) -> Html {
        let all = self.comparison.groups.len() as u64;
        html! {
            <tfoot>
                <tr>
                    <th scope="row">{ t(keys::COMPARE_TOTAL) }</th>
                    { for shown.columns.iter().map(|(_, load)| html! { <td class="s">{ grouped(load.after.into()) }</td> }) }
                    <td class="s"><b>{ grouped(all) }</b></td><td></td>
                </tr>
                <tr>
                    <th scope="row">{ t(keys::COMPARE_GAINED) }</th>
                    { for shown.columns.iter().enumerate().map(|(column, (to, load))| {
                        self.end(*to, Some(*to), load.gained, true, cell_name(shown.rows.len(), column))
                    }) }
                    <td></td><td class="s m"><b>{ grouped(self.comparison.moves.len() as u64) }</b></td>
                </tr>
            </tfoot>
        }
    }

    /// Groups that were at one spot and are at another.
    fn cell(&self, from: Location, to: Location, name: String) -> Html {
        let count = self.comparison.count(from, to);
        let kind = match (from == to, count) {
            (true, 0) => "dg z",
            (true, _) => "dg",
            (false, 0) => "z",
            _ if from == Location::Unknown || to == Location::Unknown => "on",
            _ => "mv",
        };
        if count == 0 {
            return html! { <td class={kind} data-cell={name} tabindex="-1">{ "0" }</td> };
        }
        let only = Only::Between(
            Some(End::of(self.comparison, from)),
            Some(End::of(self.comparison, to)),
        );
        let label = if from == to {
            self.name(say(keys::COMPARE_STAYED), "broker", from)
        } else {
            self.name(self.name(say(keys::COMPARE_CELL), "from", from), "to", to)
        };
        let size = match f64::from(count) / f64::from(self.most.max(1)) {
            share if share > 0.6 => "d4",
            share if share > 0.3 => "d3",
            share if share > 0.1 => "d2",
            _ => "d1",
        };
        let text = html! { <b class={size}>{ grouped(count.into()) }</b> };
        self.filter(only, kind, label.count("count", count).text(), text, name)
    }

    /// All that one broker lost or gained.
    fn end(
        &self,
        spot: Location,
        to: Option<Location>,
        count: u32,
        gained: bool,
        name: String,
    ) -> Html {
        if count == 0 {
            return html! { <td class="s m" data-cell={name} tabindex="-1">{ "0" }</td> };
        }
        let end = Some(End::of(self.comparison, spot));
        let (only, key, sign) = if gained && to.is_some() {
            (Only::Between(None, end), keys::COMPARE_ALL_GAINED, "+")
        } else {
            (Only::Between(end, None), keys::COMPARE_ALL_LOST, "−")
        };
        let label = self
            .name(say(key), "broker", spot)
            .count("count", count)
            .text();
        let text = html! { {format!("{sign}{}", grouped(count.into()))} };
        self.filter(only, "s m", label, text, name)
    }

    /// A cell that filters the list, or shows all again.
    fn filter(
        &self,
        only: Only,
        class: &'static str,
        label: String,
        text: Html,
        name: String,
    ) -> Html {
        let on = self.props.only == only;
        let dispatch = self.props.dispatch.clone();
        let onclick =
            Callback::from(move |_: MouseEvent| dispatch.dispatch(Action::Only(only.clone())));
        html! {
            <td {class} aria-selected={on.to_string()}>
                <button type="button" data-cell={name} tabindex="-1" aria-label={label.clone()} title={label} aria-pressed={on.to_string()} {onclick}>{ text }</button>
            </td>
        }
    }

    fn name(&self, sentence: Say, arg: &'static str, spot: Location) -> Say {
        let word: Key = match (spot, self.comparison.broker(spot)) {
            (_, Some(place)) => return sentence.name(arg, &place.id),
            (Location::Unknown, _) => keys::COMPARE_NOT_THERE,
            _ => keys::NOBODY,
        };
        sentence.name(arg, &t(word))
    }
}

/// Arrow keys between cells, `Home` and `End` within a row, with `Ctrl` to the corners.
fn walk(event: &KeyboardEvent, table: &NodeRef, (rows, columns): (usize, usize)) {
    let cell = event.target_dyn_into::<Element>();
    let name = cell.and_then(|cell| cell.get_attribute("data-cell"));
    let place = name.as_deref().and_then(|name| name.split_once(':'));
    let Some((Ok(row), Ok(column))) = place.map(|(row, column)| (row.parse(), column.parse()))
    else {
        return;
    };
    let (row, column): (usize, usize) = (row, column);
    let control = event.ctrl_key() || event.meta_key();
    // What a broker lost stands behind its row, what it gained below its column.
    let (row, column) = match event.key().as_str() {
        "ArrowUp" => (row.saturating_sub(1), column),
        "ArrowDown" => (
            (row + 1).min(if column < columns {
                rows
            } else {
                rows.saturating_sub(1)
            }),
            column,
        ),
        "ArrowLeft" => (row, column.saturating_sub(1)),
        "ArrowRight" => (
            row,
            (column + 1).min(if row < rows {
                columns
            } else {
                columns.saturating_sub(1)
            }),
        ),
        "Home" if control => (0, 0),
        "End" if control => (rows.saturating_sub(1), columns),
        "Home" => (row, 0),
        "End" => (
            row,
            if row < rows {
                columns
            } else {
                columns.saturating_sub(1)
            },
        ),
        _ => return,
    };
    event.prevent_default();
    let selector = format!("[data-cell=\"{}\"]", cell_name(row, column));
    let next = table
        .cast::<Element>()
        .and_then(|table| table.query_selector(&selector).ok()?);
    if let Some(next) = next {
        ui::focus_element(&next);
    }
}

/// The Tab key stops at one cell: the last one that had the focus.
fn stop_at(table: &NodeRef, name: &str) {
    let find = |selector: &str| table.cast::<Element>()?.query_selector(selector).ok()?;
    if let Some(cell) = find("[data-cell][tabindex=\"0\"]") {
        let _ = cell.set_attribute("tabindex", "-1");
    }
    if let Some(cell) = find(&format!("[data-cell=\"{name}\"]")) {
        let _ = cell.set_attribute("tabindex", "0");
    }
}

fn cell_name(row: usize, column: usize) -> String {
    format!("{row}:{column}")
}

/// Up to so many brokers, all have a row.
const BROKERS_FEW: usize = 24;
/// Rows and columns at most: more cells than these take longer than a person waits.
const BROKERS_MAX: usize = 130;
