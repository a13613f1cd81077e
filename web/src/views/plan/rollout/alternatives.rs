//! Other ways to restart the brokers, and the plan under each faulty rule variant.

use orrery::base::messages::grouped;
use orrery::plan::{self, Cost, Order, VariantOutcome};
use yew::prelude::*;

use super::request::{Request, Step, steps, with_steps};
use crate::app::messages::{Key, keys, t, tell};
use crate::app::route::{Navigation, Options, View};
use crate::platform::dom;
use crate::views::plan::parts::{progress, use_deferred};
use crate::widgets::ui;

const METRICS: [Key; 4] = [
    keys::PLAN_MOVES,
    keys::PLAN_GROUP_MOVES,
    keys::PLAN_PEAK,
    keys::PLAN_FINAL_LOAD,
];

struct Results {
    restarts: Vec<(Key, Options, Cost)>,
    order: Option<Order>,
    variants: Vec<VariantOutcome>,
}

#[derive(PartialEq, Properties)]
pub struct AlternativesProps {
    pub request: Request,
    pub on_navigate: Callback<Navigation>,
}

#[component]
pub fn Alternatives(props: &AlternativesProps) -> Html {
    let (results, is_pending) = use_deferred(props.request.clone(), evaluate);
    html! {
        <>
            if let Some(Some(results)) = results.as_deref() {
                if let Some(order) = &results.order { <p>{ tell(&order.text) }</p> }
                <div class="plan-scroll"><table class="table">
                    <thead><tr>
                        <th scope="col">{ t(keys::PLAN_KIND_RESTART) }</th>
                        for key in METRICS { <th scope="col" class="number">{ t(key) }</th> }
                    </tr></thead>
                    <tbody>for restart in &results.restarts { { row(restart, &props.on_navigate) } }</tbody>
                </table></div>
                <h3>{ t(keys::PLAN_VARIANTS) }</h3>
                { super::list(results.variants.iter().map(|variant| &variant.text)) }
            }
            { progress(is_pending) }
        </>
    }
}

fn evaluate(request: &Request) -> Option<Results> {
    let (changes, options) = request.arguments().ok()?;
    let rollout = plan::rollout(&request.start, &changes, &options).ok()?;
    let forecast = |options: &Options| {
        Request {
            options: options.clone(),
            ..request.clone()
        }
        .forecast()
        .ok()
    };
    let base = request.options.clone().without("how").without("batch");
    let usual = with_steps(&base, &[]);
    let usual_forecast = forecast(&usual)?;
    let reversed = usual_forecast
        .plan
        .steps
        .iter()
        .rev()
        .filter(|step| step.code == "plan-back");
    let reversed: Vec<_> = reversed.flat_map(|step| step.brokers.clone()).collect();
    let best = rollout.order.as_ref().map(|order| {
        let mut steps = steps(&request.options);
        steps[0] = Step::restart(&order.brokers.join(","));
        (keys::PLAN_ORDER_BEST, with_steps(&request.options, &steps))
    });
    let restarts = [
        (keys::PLAN_ORDER_DESCENDING, usual.clone()),
        (
            keys::PLAN_ORDER_ASCENDING,
            with_steps(&base, &[Step::restart(&reversed.join(","))]),
        ),
        (keys::PLAN_ORDER_PAIRS, usual.clone().with("batch", 2)),
        (keys::PLAN_HOW_REPLACE, usual.clone().with("how", "replace")),
        (keys::PLAN_HOW_DRAIN, usual.with("how", "drain")),
    ];
    let restarts = restarts
        .into_iter()
        .chain(best)
        .filter_map(|(label, options)| {
            let cost = forecast(&options)?.plan.cost();
            Some((label, options, cost))
        });
    Some(Results {
        restarts: restarts.collect(),
        order: rollout.order,
        variants: rollout.wrong,
    })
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
