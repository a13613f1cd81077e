//! The list of every move in a plan.

use orrery_analysis::plan::Rollout;
use orrery_measure::plan::Plan;
use orrery_model::base::names::natural_key;
use orrery_model::base::sort::Sort as _;
use orrery_model::kaas::movement::Move;
use yew::prelude::*;

use crate::app::messages::{keys, say, t, tell};
use crate::app::route::{Navigation, Selection};
use crate::app::share::csv::Table;
use crate::tools::plan::parts::{download_button, search_field, select};
use crate::widgets::rows::{Column, Rows, Sort};
use crate::widgets::same::Same;
use crate::widgets::ui;

const COLUMNS: &[Column] = &[
    Column { name: keys::PLAN_STEP, class: "plan-medium" },
    Column { name: keys::CLUSTER_COLUMN_GROUP, class: "plan-wide" },
    Column { name: keys::CLUSTER_COLUMN_COORDINATOR, class: "plan-medium" },
    Column { name: keys::PLAN_REASON, class: "" },
];

/// A move and the index of its step.
type Row = (usize, Move);

#[derive(PartialEq, Properties)]
pub struct MovesProps {
    pub forecast: Same<Rollout>,
    pub on_navigate: Callback<Navigation>,
}

#[component]
pub fn Moves(props: &MovesProps) -> Html {
    let plan = &props.forecast.plan;
    let step = use_state(String::new);
    let search = use_state(String::new);
    let sort = use_state(Sort::default);
    let only = step.parse::<usize>().ok().filter(|index| *index < plan.steps.len());
    let rows = use_memo(
        (props.forecast.clone(), only, search.to_lowercase(), *sort),
        |(forecast, only, search, sort)| rows(&forecast.plan, *only, search, *sort),
    );
    let cells = use_callback(
        (Same(rows.clone()), props.forecast.clone()),
        |index: usize, (rows, forecast)| {
            rows.get(index).map(|row| cells(&forecast.plan, row)).unwrap_or_default()
        },
    );
    let listed = rows.clone();
    let onselect = props.on_navigate.reform(move |index: usize| {
        Navigation::Inspect(Selection::Group(listed[index].1.group_id.clone()))
    });
    let steps =
        plan.steps.iter().enumerate().map(|(index, step)| (index.to_string(), tell(&step.action)));
    let steps = [(String::new(), t(keys::PLAN_ALL_STEPS))].into_iter().chain(steps);
    let chosen = only.map(|index| index.to_string()).unwrap_or_default();
    let (count, forecast) = (rows.len(), props.forecast.clone());
    let (set_search, set_sort) = (search.setter(), sort.setter());
    html! {
        <>
            <div class="row">
                { select(t(keys::PLAN_STEP), steps, chosen, Callback::from(move |index| step.set(index))) }
                { search_field(&search, &Callback::from(move |text| set_search.set(text))) }
                <span class="dim plan-count" role="status">{ say(keys::PLAN_MOVES_SHOWN).count("shown", count).count("total", plan.moves).text() }</span>
                { download_button("CSV", "plan.csv", "text/csv", move || csv(&forecast.plan, &rows)) }
            </div>
            <Rows label={t(keys::PLAN_ALL_MOVES)} columns={COLUMNS} {count} {cells} selected={None::<usize>} {onselect}
                sort={*sort} onsort={Callback::from(move |sort| set_sort.set(sort))} />
        </>
    }
}

fn rows(plan: &Plan, only: Option<usize>, search: &str, (column, descending): Sort) -> Vec<Row> {
    let matches = |moved: &&Move| {
        let mut names = [&moved.group_id].into_iter().chain(&moved.from).chain(&moved.to);
        search.is_empty() || names.any(|name| name.to_lowercase().contains(search))
    };
    let steps =
        plan.steps.iter().enumerate().filter(|(index, _)| only.is_none_or(|only| only == *index));
    let rows = steps.flat_map(|(index, step)| {
        step.moved.iter().filter(matches).map(move |moved| (index, moved.clone()))
    });
    let mut rows: Vec<Row> = rows.collect();
    match column {
        0 => {}
        1 => rows.order_by_cached_key(|(_, moved)| natural_key(&moved.group_id)),
        2 => rows.order_by_cached_key(|(_, moved)| {
            [&moved.from, &moved.to].map(|id| id.as_deref().map(natural_key))
        }),
        _ => rows.order_by_key(|(_, moved)| moved.reason.key.id),
    }
    if descending {
        rows.reverse();
    }
    rows
}

fn cells(plan: &Plan, (step, moved): &Row) -> Html {
    let broker = |id: Option<&str>| id.map_or_else(|| t(keys::PLAN_NONE).into(), ui::name);
    let reason = tell(&moved.reason);
    html! {
        <>
            <td>{ tell(&plan.steps[*step].action) }</td>
            <td>{ ui::name(&moved.group_id) }</td>
            <td>{ broker(moved.from.as_deref()) }{ " → " }{ broker(moved.to.as_deref()) }</td>
            <td title={reason.clone()}>{ reason }</td>
        </>
    }
}

pub fn all_as_csv(plan: &Plan) -> String {
    csv(plan, &rows(plan, None, "", Sort::default()))
}

fn csv(plan: &Plan, rows: &[Row]) -> String {
    let mut table = Table::new(&["step", "action", "groupId", "from", "to", "rule", "reason"]);
    for (index, moved) in rows {
        table.row(&[
            &(index + 1).to_string(),
            &tell(&plan.steps[*index].action),
            &moved.group_id,
            moved.from.as_deref().unwrap_or_default(),
            moved.to.as_deref().unwrap_or_default(),
            moved.rule.as_str(),
            &tell(&moved.reason),
        ]);
    }
    table.finish()
}
