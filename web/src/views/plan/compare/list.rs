//! The groups of a comparison, with filters, search and export.

use std::sync::Arc;

use orrery::analysis::comparison::{Comparison, GroupComparison};
use yew::prelude::*;

use super::export;
use super::filter::Filter;
use super::summary::{Compared, describe};
use crate::app::commands::{Command, use_commands};
use crate::app::messages::{keys, say, t};
use crate::app::route::{Navigation, Options};
use crate::platform::dom;
use crate::views::plan::parts::{search_field, set_option};
use crate::widgets::rows::{Column, Rows, Sort};
use crate::widgets::same::Same;

pub const COLUMNS: &[Column] = &[
    Column {
        name: keys::PLAN_GROUP,
        class: "plan-wide",
    },
    Column {
        name: keys::PLAN_COORDINATOR,
        class: "plan-medium",
    },
    Column {
        name: keys::PLAN_PLACEMENT,
        class: "plan-placement",
    },
    Column {
        name: keys::PLAN_REASON,
        class: "",
    },
];

#[derive(PartialEq, Properties)]
pub struct GroupListProps {
    pub compared: Same<Compared>,
    pub filter: Filter,
    pub options: Options,
    pub on_filter: Callback<Filter>,
    pub on_navigate: Callback<Navigation>,
    pub on_select: Callback<Arc<str>>,
}

#[component]
pub fn GroupList(props: &GroupListProps) -> Html {
    use_commands(keys::PLAN_GROUPS, || {
        vec![
            Command::new(
                t(keys::PLAN_SEARCH),
                Callback::from(|()| dom::focus("#plan-search")),
            )
            .keys(&["/"]),
        ]
    });
    let search = props.options.get("search").unwrap_or_default();
    // The option is the column's index, after a minus sign for descending order.
    let order = props.options.get("sort").unwrap_or_default();
    let sort: Sort = (
        order.trim_start_matches('-').parse().unwrap_or(1),
        order.starts_with('-'),
    );
    let onsort = set_option(&props.on_navigate, "sort").reform(|(column, descending): Sort| {
        format!("{}{column}", if descending { "-" } else { "" })
    });
    let rows = use_memo(
        (
            props.compared.clone(),
            props.filter,
            search.to_lowercase(),
            sort,
        ),
        |(compared, filter, search, sort)| rows(&compared.comparison, *filter, search, *sort),
    );
    let cells = use_callback(
        (props.compared.clone(), Same(rows.clone())),
        |index: usize, (compared, rows)| {
            let cells = rows
                .get(index)
                .map(|group| describe(&compared.comparison, group));
            html! { for cell in cells.into_iter().flatten() { <td title={cell.clone()}><bdi>{ cell }</bdi></td> } }
        },
    );
    let listed = rows.clone();
    let onselect = props
        .on_select
        .reform(move |index: usize| listed[index].id.clone());
    let shown = say(keys::PLAN_GROUPS_SHOWN)
        .count("shown", rows.len())
        .count("total", props.compared.comparison.groups.len());
    html! {
        <section class="card stack" aria-label={t(keys::PLAN_GROUPS)}>
            <div class="row">
                { filter_buttons(props) }
                { search_field(search, &set_option(&props.on_navigate, "search")) }
                <span class="dim plan-count" role="status">{ shown.text() }</span>
                { export::buttons(&props.compared, &rows) }
            </div>
            <Rows label={t(keys::PLAN_GROUPS)} columns={COLUMNS} count={rows.len()} {cells} {sort} {onsort} selected={None::<usize>} {onselect} />
        </section>
    }
}

fn rows(
    comparison: &Comparison,
    filter: Filter,
    search: &str,
    (column, descending): Sort,
) -> Vec<GroupComparison> {
    let rows = comparison
        .groups
        .iter()
        .filter(|group| filter.includes(group));
    let mut rows: Vec<_> = rows
        .filter(|group| search.is_empty() || group.id.to_lowercase().contains(search))
        .cloned()
        .collect();
    match column {
        0 => {}
        1 => rows.sort_by_key(|group| (group.from, group.to)),
        2 => rows.sort_by_key(|group| (group.was.epoch, group.is.epoch)),
        _ => rows
            .sort_by_cached_key(|group| comparison.move_of(group).map(|moved| moved.reason.key.id)),
    }
    if descending {
        rows.reverse();
    }
    rows
}

/// The standard filters that select any group, and the current one.
fn filter_buttons(props: &GroupListProps) -> Html {
    let comparison = &props.compared.comparison;
    let standard = [
        Filter::MOVED,
        Filter::Pinned,
        Filter::Unpinned,
        Filter::ONLY_BEFORE,
        Filter::ONLY_AFTER,
    ];
    let current = Some(props.filter).filter(|filter| !standard.contains(filter));
    let buttons = standard.into_iter().chain(current).map(|filter| {
        let count = comparison.groups.iter().filter(|group| filter.includes(group)).count();
        let (is_current, next) = (filter == props.filter, filter.toggled(props.filter));
        html! {
            if count > 0 || is_current {
                <button type="button" class="btn small" aria-pressed={is_current.to_string()} onclick={props.on_filter.reform(move |_| next)}>
                    { filter.label(comparison, count) }
                </button>
            }
        }
    });
    buttons.collect()
}
