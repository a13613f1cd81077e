//! The numbers of each step, as a table and as charts.

use std::collections::BTreeSet;

use orrery::base::messages::grouped;
use orrery::plan::impact::Impact;
use orrery::plan::{Forecast, Load, Plan, PlanStep};
use yew::prelude::*;

use crate::app::messages::{Key, keys, t, tell};
use crate::views::plan::parts::{select, translated};
use crate::widgets::chart::{self, Bar};
use crate::widgets::same::Same;
use crate::widgets::ui;

const METRICS: [Key; 4] = [
    keys::PLAN_MOVES,
    keys::PLAN_REBALANCES,
    keys::PLAN_ERRORS,
    keys::PLAN_UNCONSUMED,
];
const CHARTS: &[(&str, Key)] = &[
    ("moves", keys::PLAN_CHART_MOVES),
    ("unconsumed", keys::PLAN_CHART_UNCONSUMED),
    ("load", keys::PLAN_CHART_LOAD),
];

pub fn table(plan: &Plan) -> Html {
    let loads = plan
        .steps
        .iter()
        .flat_map(|step| &step.load)
        .chain(&plan.load);
    let peak = loads
        .clone()
        .map(Load::groups)
        .max()
        .unwrap_or_default()
        .max(1);
    let brokers: BTreeSet<&str> = loads.map(|load| &*load.broker).collect();
    let load_cells = |load: &[Load], done: &[PlanStep]| -> Html {
        let cell = |broker: &&str| match groups_on(load, broker) {
            0 if is_stopped(done, broker) => html! { <td class="number dim">{ "–" }</td> },
            groups => {
                html! { <td class="number" data-shade={(groups * 4).div_ceil(peak).to_string()}>{ grouped(groups.into()) }</td> }
            }
        };
        brokers.iter().map(cell).collect()
    };
    html! {
        <div class="card plan-scroll" role="region" tabindex="0" aria-label={t(keys::PLAN_STEPS)}>
            <table class="table plan-steps">
                <thead>
                    <tr>
                        <th scope="col" rowspan="2">{ t(keys::PLAN_STEP) }</th>
                        for key in METRICS { <th scope="col" rowspan="2" class="number">{ t(key) }</th> }
                        <th scope="colgroup" colspan={brokers.len().to_string()}>{ t(keys::PLAN_LOAD) }</th>
                    </tr>
                    <tr>for broker in &brokers { <th scope="col" class="number">{ ui::name(broker) }</th> }</tr>
                </thead>
                <tbody>
                    <tr><th scope="row">{ t(keys::PLAN_START) }</th><td colspan="4" />{ load_cells(&plan.load, &[]) }</tr>
                    for (index, step) in plan.steps.iter().enumerate() {
                        <tr>
                            <th scope="row">{ step_label(index, step) }</th>
                            { metric_cells(step.moved.len() as u64, &step.bill) }
                            { load_cells(&step.load, &plan.steps[..=index]) }
                        </tr>
                    }
                </tbody>
                <tfoot><tr><th scope="row">{ t(keys::PLAN_TOTAL) }</th>{ metric_cells(plan.moves.into(), &plan.bill) }</tr></tfoot>
            </table>
        </div>
    }
}

pub fn step_label(index: usize, step: &PlanStep) -> String {
    format!("{}. {}", index + 1, tell(&step.action))
}

fn metric_cells(moves: u64, impact: &Impact) -> Html {
    let errors = impact.refusals.iter().map(|errors| errors.count).sum();
    let unconsumed = match (impact.unmeasured_rebalances, impact.unowned_seconds) {
        (0, seconds) => grouped(seconds),
        (_, 0) => t(keys::PLAN_UNKNOWN),
        (_, seconds) => format!("≥ {}", grouped(seconds)),
    };
    let cells = [
        grouped(moves),
        grouped(impact.rebalances.into()),
        grouped(errors),
        unconsumed,
    ];
    html! { for cell in cells { <td class="number">{ cell }</td> } }
}

fn groups_on(load: &[Load], broker: &str) -> u32 {
    load.iter()
        .find(|load| *load.broker == *broker)
        .map_or(0, Load::groups)
}

/// Whether these steps leave the broker down, draining or removed.
fn is_stopped(steps: &[PlanStep], broker: &str) -> bool {
    let last = steps
        .iter()
        .rfind(|step| step.brokers.iter().any(|id| id == broker));
    last.is_some_and(|step| matches!(step.code, "plan-drain" | "plan-down" | "plan-remove"))
}

#[derive(PartialEq, Properties)]
pub struct ChartsProps {
    pub forecast: Same<Forecast>,
}

#[component]
pub fn Charts(props: &ChartsProps) -> Html {
    let chosen = use_state(String::new);
    let (name, title) = *CHARTS
        .iter()
        .find(|(name, _)| *name == *chosen)
        .unwrap_or(&CHARTS[0]);
    let plan = &props.forecast.plan;
    let per_step = |value: fn(&PlanStep) -> u64| {
        let bar = |step: &PlanStep| Bar {
            label: tell(&step.action),
            value: value(step),
            hatched: step.code == "plan-back",
        };
        plan.steps.iter().map(bar).collect()
    };
    let bars: Vec<Bar> = match name {
        "moves" => per_step(|step| step.moved.len() as u64),
        "unconsumed" => per_step(|step| step.bill.unowned_seconds),
        _ => load_bars(plan),
    };
    html! {
        <>
            <div>{ select(t(keys::PLAN_CHART), translated(CHARTS), name, Callback::from(move |name| chosen.set(name))) }</div>
            { chart::bars(&t(title), &bars) }
        </>
    }
}

fn load_bars(plan: &Plan) -> Vec<Bar> {
    let end = plan.steps.last().map_or(&plan.load, |step| &step.load);
    let pair = |load: &Load| {
        [
            Bar {
                label: load.broker.to_string(),
                value: groups_on(&plan.load, &load.broker).into(),
                hatched: true,
            },
            Bar {
                label: String::new(),
                value: load.groups().into(),
                hatched: false,
            },
        ]
    };
    end.iter().flat_map(pair).collect()
}
