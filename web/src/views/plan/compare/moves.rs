//! The groups that moved, with why: filters, search, order, and a window into thousands of rows.

use std::cmp::Reverse;

use orrery::analysis::comparison::{Comparison, GroupComparison, Location, OwnershipSource};
use orrery::base::messages::grouped;
use orrery::ownership::Tier;
use orrery::protocol::rules::RULES;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::{Found, FoundProps, export};
use crate::app::Shared;
use crate::app::messages::{Key, keys, say, t, tell};
use crate::app::state::{Action, Selected, View};
use crate::views::plan::model::comparison::{Choice, End, Kind, List, Only, Order};
use crate::widgets::ui;

/// The list with its head.
#[component]
pub fn Moves(props: &FoundProps) -> Html {
    let FoundProps { shared, found } = props;
    let list = &shared.state.compare.list;
    let rows = use_memo((found.clone(), list.clone()), |(found, list)| {
        let comparison = &found.0.comparison;
        let rows = list.rows(comparison);
        let index = |pair: &GroupComparison| {
            comparison
                .groups
                .binary_search_by(|other| other.id.cmp(&pair.id))
        };
        rows.into_iter()
            .filter_map(|pair| index(pair).ok())
            .collect::<Vec<usize>>()
    });
    let filters = use_memo(found.clone(), |found| filters(&found.0.comparison));
    let comparison = &found.0.comparison;
    let shown: Vec<&GroupComparison> = rows
        .iter()
        .filter_map(|at| comparison.groups.get(*at))
        .collect();
    let find = {
        let choice = shared.state.compare.clone();
        shared.map(move |event: InputEvent| {
            let input = event.target_dyn_into::<HtmlInputElement>();
            let mut next = choice.clone();
            next.list.find = input.map(|input| input.value()).unwrap_or_default().into();
            Action::Compare(next)
        })
    };
    html! {
        <section class="panel cmv" aria-label={t(keys::COMPARE_MOVES)}>
            <header>
                <h2>{ t(keys::COMPARE_MOVES) }</h2>
                { for filters.iter().map(|(only, count)| filter(shared, only, *count)) }
                { cell_filter(shared, comparison, &filters) }
                <label class="field">
                    { ui::icon("search") }
                    <input id="find" type="search" value={list.find.to_string()} placeholder={t(keys::FIND)} aria-label={t(keys::FIND)} oninput={find} />
                </label>
                <span class="grow"></span>
                { stage_button(shared) }
            </header>
            <Rows shared={shared.clone()} found={found.clone()} rows={rows.clone()} />
            <footer>
                <span class="dim" role="status">{ say(keys::TABLE_CAPTION).count("shown", shown.len() as u64).count("total", comparison.groups.len() as u64).text() }</span>
                <span class="dim lg">{ ui::icon("pin") }{ t(keys::COMPARE_LEGEND) }</span>
                <span class="grow"></span>
                { export::buttons(shared, found, &shown) }
            </footer>
        </section>
    }
}

/// The filters that select some groups and not all, with how many.
fn filters(comparison: &Comparison) -> Vec<(Only, usize)> {
    let mut losers: Vec<(u32, Location)> = comparison
        .spots()
        .map(|spot| (comparison.load(spot).lost, spot))
        .collect();
    losers.sort_by_key(|loser| Reverse(loser.0));
    let from = losers
        .first()
        .map(|(_, spot)| Only::Between(Some(End::of(comparison, *spot)), None));
    let rest = [
        Only::LostEntry,
        Only::GotEntry,
        Only::Between(None, Some(End::Unknown)),
        Only::Between(Some(End::Unknown), None),
    ];
    let count = |only: &Only| {
        let groups = comparison.groups.iter();
        groups.filter(|pair| only.has(comparison, pair)).count()
    };
    let all = comparison.moves.len();
    let some = from.into_iter().chain(rest).map(|only| {
        let count = count(&only);
        (only, count)
    });
    let some = some.filter(|(only, count)| match only {
        Only::Between(_, Some(End::Unknown)) | Only::Between(Some(End::Unknown), _) => *count > 0,
        _ => *count > 0 && *count < all,
    });
    std::iter::once((Only::Moved, all)).chain(some).collect()
}

fn filter(shared: &Shared, only: &Only, count: usize) -> Html {
    let on = shared.state.compare.list.only == *only;
    let label = match only {
        Only::Moved => t(keys::ALL),
        Only::LostEntry => t(keys::COMPARE_LOST_ENTRY),
        Only::GotEntry => t(keys::COMPARE_GOT_ENTRY),
        Only::Between(None, Some(End::Unknown)) => t(keys::COMPARE_ONLY_BEFORE),
        Only::Between(Some(End::Unknown), None) => t(keys::COMPARE_ONLY_AFTER),
        Only::Between(Some(from), None) => say(keys::COMPARE_FROM).name("from", &end(from)).text(),
        Only::Between(None, Some(to)) => say(keys::COMPARE_TO).name("to", &end(to)).text(),
        Only::Between(Some(from), Some(to)) if from == to => say(keys::COMPARE_STAYED_AT)
            .name("broker", &end(from))
            .text(),
        Only::Between(from, to) => {
            let word = |side: &Option<End>| side.as_ref().map_or_else(String::new, end);
            say(keys::COMPARE_FROM_TO)
                .name("from", &word(from))
                .name("to", &word(to))
                .text()
        }
    };
    html! {
        <button type="button" class="toggle" aria-pressed={on.to_string()} onclick={shared.on(Action::Only(only.clone()))}>
            <span>{ label }</span>{ " " }<b>{ grouped(count as u64) }</b>
        </button>
    }
}

/// The filter that a cell of the matrix set, unless it is one of the others.
fn cell_filter(shared: &Shared, comparison: &Comparison, others: &[(Only, usize)]) -> Html {
    let only = &shared.state.compare.list.only;
    if others.iter().any(|(other, _)| other == only) {
        return Html::default();
    }
    let groups = comparison.groups.iter();
    let count = groups.filter(|pair| only.has(comparison, pair)).count();
    filter(shared, only, count)
}

fn end(end: &End) -> String {
    match end {
        End::Broker(id) => id.to_string(),
        End::Nobody => t(keys::NOBODY),
        End::Unknown => t(keys::COMPARE_NOT_THERE),
    }
}

/// Brings what is compared to the stage: the step after, or the other rules.
fn stage_button(shared: &Shared) -> Html {
    let between = &shared.state.compare.between;
    let key = match between.kind {
        Kind::Versions => keys::COMPARE_OPEN_IN_STAGE,
        Kind::Rules => keys::COMPARE_PLAY_RULES,
        Kind::Snapshots => return Html::default(),
    };
    let onclick = {
        let shared = shared.clone();
        Callback::from(move |_: MouseEvent| {
            let state = &shared.state;
            let between = &state.compare.between;
            if between.kind == Kind::Rules {
                let [before, after] = between.rules_of(&state.model);
                let other = if between.rules_first { before } else { after };
                for rule in RULES {
                    if let Some(variant) = other
                        .get(rule.id)
                        .filter(|variant| state.model.rules().get(rule.id) != Some(variant))
                    {
                        shared.dispatch.dispatch(Action::Rule(rule.id, variant));
                    }
                }
            }
            show_stage(&shared, None);
        })
    };
    html! { <button type="button" class="btn sm" {onclick}>{ ui::icon("stage") }{ t(key) }</button> }
}

/// Opens the stage at the step after, with a group selected.
fn show_stage(shared: &Shared, group: Option<std::sync::Arc<str>>) {
    let state = &shared.state;
    let between = &state.compare.between;
    if between.kind == Kind::Versions {
        let [_, after] = between.steps_of(&state.model);
        if after != state.model.cursor() {
            shared.dispatch.dispatch(Action::Seek(after));
        }
    }
    if let Some(group) = group {
        let selected = Some(Selected::Group(group));
        shared.dispatch.dispatch(Action::Select(selected));
    }
    shared.dispatch.dispatch(Action::Show(View::Stage));
}

#[derive(PartialEq, Properties)]
struct RowsProps {
    shared: Shared,
    found: Found,
    /// Places of the groups.
    rows: std::rc::Rc<Vec<usize>>,
}

/// The rows in sight, between two that are as high as those that are not.
#[component]
fn Rows(props: &RowsProps) -> Html {
    let RowsProps {
        shared,
        found,
        rows,
    } = props;
    let scrolled = use_state(|| Window {
        top: 0,
        row: ROW_HEIGHT,
    });
    let onscroll = {
        let scrolled = scrolled.setter();
        Callback::from(move |event: Event| {
            if let Some(frame) = event.target_dyn_into::<Element>() {
                scrolled.set(Window::of(&frame));
            }
        })
    };
    let comparison = &found.0.comparison;
    let first = (scrolled.top / scrolled.row)
        .saturating_sub(AROUND)
        .min(rows.len());
    let last = (first + IN_SIGHT).min(rows.len());
    let space = |rows: usize| {
        if rows == 0 {
            return Html::default();
        }
        html! { <tr class="sp" aria-hidden="true" height={(rows * scrolled.row).to_string()}><td colspan="4"></td></tr> }
    };
    html! {
        <div class="gs" tabindex="0" role="region" aria-label={t(keys::COMPARE_MOVES)} {onscroll}>
            <table class="gtbl mvt" aria-rowcount={(rows.len() + 1).to_string()}>
                <thead><tr aria-rowindex="1">
                    { column(shared, Order::Group, keys::COLUMN_GROUP) }
                    { column(shared, Order::Coordinator, keys::COLUMN_COORDINATOR) }
                    { column(shared, Order::Tier, keys::COLUMN_TIER) }
                    { column(shared, Order::Reason, keys::COMPARE_REASON) }
                </tr></thead>
                <tbody>
                    { space(first) }
                    { for rows.get(first..last).unwrap_or_default().iter().enumerate().filter_map(|(at, place)| {
                        Some(row(shared, comparison, comparison.groups.get(*place)?, first + at + 2))
                    }) }
                    { space(rows.len() - last) }
                </tbody>
            </table>
            if rows.is_empty() { <p class="empty">{ t(keys::COMPARE_NO_ROWS) }</p> }
        </div>
    }
}

/// How far a list is scrolled, and how high its rows are.
#[derive(Clone, Copy, PartialEq)]
struct Window {
    top: usize,
    row: usize,
}

impl Window {
    fn of(frame: &Element) -> Self {
        let row = frame.query_selector("tr.r").ok().flatten();
        let row = row.map_or(0.0, |row| row.get_bounding_client_rect().height());
        let size = |pixels: f64| pixels.max(0.0).round() as usize;
        Self {
            // Rendering again is worth it only when some rows have passed.
            top: size(f64::from(frame.scroll_top())) / STEP * STEP,
            row: match size(row) {
                0 => ROW_HEIGHT,
                row => row,
            },
        }
    }
}

/// The head of a column, which sorts.
fn column(shared: &Shared, order: Order, label: Key) -> Html {
    let choice = &shared.state.compare;
    let on = choice.list.order == order;
    let reversed = on && choice.list.reversed;
    let sort = match (on, reversed) {
        (false, _) => "none",
        (true, false) => "ascending",
        (true, true) => "descending",
    };
    let next = Choice {
        between: choice.between.clone(),
        list: List {
            order,
            reversed: on && !reversed,
            ..choice.list.clone()
        },
    };
    html! {
        <th scope="col" aria-sort={sort}>
            <button type="button" onclick={shared.on(Action::Compare(next))}>{ t(label) }{ ui::icon(if on { "sortd" } else { "sort" }) }</button>
        </th>
    }
}

fn row(shared: &Shared, comparison: &Comparison, pair: &GroupComparison, index: usize) -> Html {
    let selected = matches!(&shared.state.selected, Some(Selected::Group(id)) if *id == pair.id);
    let name = ui::name(&pair.id);
    let name = if on_stage(shared) {
        let (shared, id) = (shared.clone(), pair.id.clone());
        let onclick = Callback::from(move |_: MouseEvent| show_stage(&shared, Some(id.clone())));
        html! { <button type="button" title={t(keys::COMPARE_OPEN_IN_STAGE)} {onclick}>{ name }</button> }
    } else {
        name
    };
    let reason = match comparison.move_of(pair) {
        Some(moved) => tell(&moved.reason),
        None if pair.from == Location::Unknown => t(keys::COMPARE_ONLY_AFTER),
        None if pair.to == Location::Unknown => t(keys::COMPARE_ONLY_BEFORE),
        None => t(keys::COMPARE_SAME),
    };
    html! {
        <tr key={format!("c:{}", pair.id)} class={classes!("r", selected.then_some("sel"))} aria-rowindex={index.to_string()}>
            <td class="g">{ name }</td>
            <td class="ft">{ place(comparison, pair.from, true) }{ ui::icon_as("arrow", "ar") }{ place(comparison, pair.to, false) }</td>
            <td class="ti">{ tier(pair.was, pair.from) }{ ui::icon_as("chevr", "ar") }{ tier(pair.is, pair.to) }</td>
            <td class="rs"><span title={reason.clone()}>{ reason }</span></td>
        </tr>
    }
}

/// Whether the stage can show what is compared.
fn on_stage(shared: &Shared) -> bool {
    let between = &shared.state.compare.between;
    between.kind != Kind::Snapshots || between.sources_of(&shared.state).contains(&None)
}

fn place(comparison: &Comparison, spot: Location, before: bool) -> Html {
    let Some(place) = comparison.broker(spot) else {
        let key = match spot {
            Location::Unknown => keys::COMPARE_NOT_THERE,
            _ => keys::NOBODY,
        };
        return html! { <span class="un">{ t(key) }</span> };
    };
    let row = if before { place.before } else { place.after };
    let name = ui::name(&place.id);
    html! { <>{ ui::slot_number(row.slot, "xs") }{ if before { name } else { html! { <b>{ name }</b> } } }</> }
}

/// "e2" with a pin for an entry of epoch 2, "hash" with its sign.
fn tier(held: OwnershipSource, spot: Location) -> Html {
    if spot == Location::Unknown {
        return html! { <span class="dim">{ "–" }</span> };
    }
    let (class, icon) = ui::tier_mark(held.tier);
    let text = match (held.tier, held.epoch) {
        (Tier::Explicit, Some(epoch)) => {
            let title = say(keys::TIER_ENTRY)
                .name("epoch", &epoch.to_string())
                .text();
            html! { <abbr {title}>{ format!("e{epoch}") }</abbr> }
        }
        (Tier::Explicit, None) => html! { {t(keys::TIER_ENTRY_PLAIN)} },
        (Tier::Hash, _) => html! { {t(keys::COMPARE_HASH)} },
        (Tier::None, _) => html! { {t(keys::NOBODY)} },
    };
    html! { <span {class}>{ ui::icon(icon) }{ text }</span> }
}

/// What a row measures before one has been measured.
const ROW_HEIGHT: usize = 28;
/// Rows above the sight that are there already.
const AROUND: usize = 20;
/// Rows that are there at once.
const IN_SIGHT: usize = 90;
/// Pixels between two renderings.
const STEP: usize = 140;
