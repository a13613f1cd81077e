//! The numbers of each step, as a table and as a figure.

use std::collections::BTreeMap;

use orrery_analysis::plan::Rollout;
use orrery_measure::answer::Costs;
use orrery_measure::plan::impact::{Amount, Impact};
use orrery_measure::plan::{Load, Plan, PlanStep};
use orrery_model::base::messages::grouped;
use orrery_model::base::names::natural_key;
use orrery_model::base::sort::Sort;
use yew::prelude::*;

use crate::app::messages::{Key, keys, t, tell};
use crate::widgets::same::Same;
use crate::widgets::{figure, ui};

pub const METRICS: [Key; 5] = [
    keys::PLAN_MOVES,
    keys::PLAN_REBALANCES,
    keys::PLAN_UNSERVED_COLUMN,
    keys::PLAN_ERRORS,
    keys::PLAN_UNCONSUMED,
];

#[derive(PartialEq, Properties)]
pub struct StepTableProps {
    pub forecast: Same<Rollout>,
    /// Those of its answer.
    pub costs: Costs,
}

#[component]
pub fn StepTable(props: &StepTableProps) -> Html {
    let plan = &props.forecast.plan;
    let peak = loads(plan).map(Load::groups).fold(1, u32::max);
    let brokers = brokers(plan);
    let load_cells = |load: &[Load]| -> Html {
        let cell = |broker: &&str| {
            let shade = (groups_on(load, broker) * 4).div_ceil(peak);
            html! { <td class="number" data-shade={shade.to_string()}>{ load_text(load, broker) }</td> }
        };
        brokers.iter().map(|(id, _)| id).map(cell).collect()
    };
    html! {
        <div class="plan-scroll" role="region" tabindex="0" aria-label={t(keys::PLAN_STEPS)}>
            <table class="table plan-steps">
                <thead>
                    <tr>
                        <th scope="col" rowspan="2">{ t(keys::PLAN_STEP) }</th>
                        for key in METRICS { <th scope="col" rowspan="2" class="number">{ t(key) }</th> }
                        <th scope="colgroup" colspan={brokers.len().to_string()}>{ t(keys::PLAN_LOAD) }</th>
                    </tr>
                    <tr>for (broker, is_listed) in &brokers {
                        <th scope="col" class="number">if !*is_listed { <div class="hint">{ t(keys::PLAN_UNLISTED) }</div> }{ ui::name(broker) }</th>
                    }</tr>
                </thead>
                <tbody>
                    <tr><th scope="row">{ t(keys::PLAN_START) }</th><td colspan={METRICS.len().to_string()} />{ load_cells(&plan.load) }</tr>
                    for step in &plan.steps {
                        <tr>
                            <th scope="row">{ tell(&step.action) }</th>
                            { metric_cells(step.moved.len() as u64, step.unserved, &step.bill, &props.costs) }
                            { load_cells(&step.load) }
                        </tr>
                        { explanation_row(step, 1 + METRICS.len() + brokers.len()) }
                    }
                </tbody>
                <tfoot><tr><th scope="row">{ t(keys::PLAN_TOTAL) }</th>{ metric_cells(plan.moves.into(), plan.unserved(), &plan.bill, &props.costs) }</tr></tfoot>
            </table>
            <p class="hint">{ t(keys::PLAN_LOAD_LEGEND) }</p>
        </div>
    }
}

pub fn explanation(step: &PlanStep) -> String {
    let causes: Vec<_> = step.delay().iter().chain(&step.explanation()).map(tell).collect();
    causes.join(" ")
}

fn explanation_row(step: &PlanStep, columns: usize) -> Html {
    let text = explanation(step);
    html! { if !text.is_empty() { <tr class="plan-causes"><td colspan={columns.to_string()}><p class="hint">{ text }</p></td></tr> } }
}

fn metric_cells(moves: u64, unserved: u32, impact: &Impact, costs: &Costs) -> Html {
    html! { for cell in metrics(moves, unserved, impact, costs) { <td class={classes!("number", (unserved > 0).then_some("error-text"))}>{ cell }</td> } }
}

/// The values of [`METRICS`].
pub fn metrics(moves: u64, unserved: u32, impact: &Impact, costs: &Costs) -> [String; 5] {
    let text = |amount| match amount {
        Amount::Exact(count) => grouped(count),
        Amount::AtLeast(count) => format!("≥ {}", grouped(count)),
        Amount::Unknown => t(keys::PLAN_UNKNOWN),
    };
    impact.figures(moves, unserved, costs).map(text)
}

fn groups_on(load: &[Load], broker: &str) -> u32 {
    load.iter().find(|load| *load.broker == *broker && load.is_alive).map_or(0, Load::groups)
}

fn loads(plan: &Plan) -> impl Iterator<Item = &Load> {
    plan.steps.iter().flat_map(|step| &step.load).chain(&plan.load)
}

/// Every coordinator in the plan, and whether it is ever in the broker list.
pub fn brokers(plan: &Plan) -> Vec<(&str, bool)> {
    let mut brokers = BTreeMap::<&str, bool>::new();
    for load in loads(plan) {
        *brokers.entry(&load.broker).or_default() |= load.is_listed;
    }
    let mut brokers = Vec::from_iter(brokers);
    brokers.order_by_cached_key(|(id, _)| natural_key(id));
    brokers
}

/// The number of a broker's groups. Out of service, it is in brackets, or a dash for none.
pub fn load_text(load: &[Load], broker: &str) -> String {
    load.iter()
        .find(|load| *load.broker == *broker)
        .filter(|load| load.is_alive || load.groups() > 0)
        .map_or_else(
            || "–".to_owned(),
            |load| match load.is_alive {
                true => grouped(load.groups().into()),
                false => format!("({})", grouped(load.groups().into())),
            },
        )
}

#[derive(PartialEq, Properties)]
pub struct ForecastProps {
    pub forecast: Same<Rollout>,
    /// The brokers that are draining at the start.
    #[prop_or_default]
    pub draining: Vec<String>,
}

#[component]
pub fn PlanFigure(props: &ForecastProps) -> Html {
    figure::use_drawing(
        (props.forecast.clone(), props.draining.clone()),
        |frame, (forecast, draining)| {
            orrery_pictures::plan::draw_from(frame, &forecast.plan, draining)
        },
        &|_, _| None,
    )
}
