//! Other ways to restart the brokers.

use orrery_analysis::plan::{Order, WrittenStep};
use orrery_measure::plan::{Cost, Plan};
use orrery_model::base::messages::grouped;
use yew::prelude::*;

use super::request::{Request, steps};
use crate::app::messages::{Key, keys, t, tell};
use crate::app::progress::{Task, TaskResult};
use crate::app::route::{Navigation, Options, View};
use crate::platform::dom;
use crate::tools::plan::parts::progress;
use crate::views::background::{StepCounter, use_background};
use crate::widgets::ui;

const METRICS: [Key; 4] =
    [keys::PLAN_MOVES, keys::PLAN_GROUP_MOVES, keys::PLAN_PEAK, keys::PLAN_FINAL_LOAD];

struct Results {
    restarts: Vec<(Key, Options, Cost)>,
    order: Option<Order>,
}

#[derive(PartialEq, Properties)]
pub struct AlternativesProps {
    pub request: Request,

    pub on_navigate: Callback<Navigation>,
}

#[component]
pub fn Alternatives(props: &AlternativesProps) -> Html {
    let (results, is_pending) = use_background(props.request.clone(), evaluate);
    html! {
        <>
            if let Some(Err(error)) = &results { <p>{ error }</p> }
            if let Some(Ok(results)) = &results {
                if let Some(order) = &results.order { <p>{ tell(&order.text) }</p> }
                <div class="plan-scroll"><table class="table">
                    <thead><tr>
                        <th scope="col">{ t(keys::CLUSTER_RESTART) }</th>
                        for key in METRICS { <th scope="col" class="number">{ t(key) }</th> }
                    </tr></thead>
                    <tbody>for restart in &results.restarts { { row(restart, &props.on_navigate) } }</tbody>
                </table></div>
            }
            { progress(is_pending) }
        </>
    }
}

async fn evaluate(request: &Request, task: &Task) -> TaskResult<Results> {
    let counter = StepCounter::new(task);
    let rollout = request.plan(request.plan_options()?, &counter).await?.plan.rollout;
    let usual = request.with_steps(&[]).forecast(&counter).await;
    let mut candidates =
        usual.map(|usual| standard_restarts(&usual.plan.rollout.plan)).unwrap_or_default();
    if let Some(order) = &rollout.order {
        let mut steps = steps(&request.options);
        steps[0].value = order.brokers.join(",");
        candidates.push((keys::PLAN_ORDER_BEST, steps));
    }
    let mut restarts = Vec::new();
    for (label, steps) in candidates {
        let request = request.with_steps(&steps);
        if let Ok(planned) = request.forecast(&counter).await {
            restarts.push((label, request.options, planned.plan.rollout.plan.cost()));
        }
    }
    task.check()?;
    Ok(Results { restarts, order: rollout.order })
}

/// Variations of the default rolling restart, whose plan is `usual`.
fn standard_restarts(usual: &Plan) -> Vec<(Key, Vec<WrittenStep>)> {
    let starts = usual.steps.iter().filter(|step| step.code == "plan-back");
    let reversed: Vec<_> = starts.rev().flat_map(|step| step.brokers.clone()).collect();
    let restart = |brokers: &str, how: &str, batch: &str| {
        vec![WrittenStep {
            how: how.to_owned(),
            batch: batch.to_owned(),
            ..WrittenStep::restart(brokers)
        }]
    };
    vec![
        (keys::PLAN_ORDER_DESCENDING, restart("all", "", "")),
        (keys::PLAN_ORDER_ASCENDING, restart(&reversed.join(","), "", "")),
        (keys::PLAN_ORDER_PAIRS, restart("all", "", "2")),
        (keys::PLAN_HOW_REPLACE, restart("all", "replace", "")),
        (keys::PLAN_HOW_DRAIN, restart("all", "drain", "")),
    ]
}

fn row((label, options, cost): &(Key, Options, Cost), on_navigate: &Callback<Navigation>) -> Html {
    let options = options.clone();
    let onclick = on_navigate.reform(move |_| {
        dom::find(".plan h1").inspect(dom::bring_into_view);
        Navigation::Options(View::Plan, options.clone())
    });
    let (most, fewest) = cost.end;
    html! {
        <tr>
            <th scope="row"><button type="button" class="link" {onclick}>{ t(*label) }</button></th>
            <td class="number">{ grouped(cost.moves.into()) }</td>
            <td class="number">{ grouped(cost.max_group_moves.into()) }</td>
            <td class="number">if let Some((broker, groups)) = &cost.fullest { { ui::name(broker) }{ ": " }{ grouped((*groups).into()) } }</td>
            <td class="number">{ grouped(fewest.into()) }{ "–" }{ grouped(most.into()) }</td>
        </tr>
    }
}
