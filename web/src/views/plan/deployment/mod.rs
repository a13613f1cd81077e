//! One rolling deployment of consumers under the eager, cooperative and consumer protocols.

pub mod export;
mod form;

use orrery::analysis::deployment::{DeploymentComparison, Outcome, compare_with_progress};
use orrery::base::messages::grouped;
use yew::prelude::*;

use super::background::{StepCounter, use_background};
use super::parts;
use crate::app::document::Document;
use crate::app::messages::{Key, keys, say, t, tell};
use crate::app::progress::{Task, TaskResult};
use crate::app::route::{Navigation, Options, Route};
use crate::app::{Open, notice};
use crate::widgets::callback::filter_map;
use crate::widgets::ui;

type Metric = fn(&Outcome) -> String;

const METRICS: [(Key, Metric); 6] = [
    (keys::DEPLOYMENT_UNCONSUMED, |outcome| {
        grouped(outcome.unconsumed_seconds())
    }),
    (keys::DEPLOYMENT_RANGE, |outcome| {
        outcome.unconsumed_range().map(grouped).join("–")
    }),
    (keys::DEPLOYMENT_WORST, |outcome| {
        grouped((outcome.worst_partition_ms + 500) / 1000)
    }),
    (keys::DEPLOYMENT_REBALANCES, |outcome| {
        grouped(outcome.rebalances)
    }),
    (keys::DEPLOYMENT_REVOKED, |outcome| grouped(outcome.revoked)),
    (keys::DEPLOYMENT_MOVED, |outcome| grouped(outcome.moved)),
];

#[derive(PartialEq, Properties)]
pub struct DeploymentProps {
    pub options: Options,
    pub on_navigate: Callback<Navigation>,
    pub on_open: Callback<Open>,
}

#[component]
pub fn DeploymentView(props: &DeploymentProps) -> Html {
    let (result, is_pending) = use_background(
        props.options.clone(),
        async |options: &Options, task: &Task| compare(options, task).await,
    );
    let (headline, body) = match &result {
        None => (t(keys::PLAN_WORKING), Html::default()),
        Some(Err(error)) => (
            t(keys::PLAN_INVALID),
            html! { <p class="callout err" role="alert">{ error }</p> },
        ),
        Some(Ok(comparison)) => (tell(&comparison.headline), details(comparison, props)),
    };
    html! {
        <>
            <div>
                <h1 aria-live="polite">{ headline }</h1>
                <p class="lead">{ t(keys::DEPLOYMENT_LEAD) }</p>
            </div>
            <div class="plan-columns">
                { form::form(&props.options, &props.on_navigate) }
                <div class="stack" aria-busy={is_pending.to_string()}>{ body }</div>
            </div>
            { parts::progress(is_pending) }
        </>
    }
}

async fn compare(options: &Options, task: &Task) -> TaskResult<DeploymentComparison> {
    compare_with_progress(&form::parse(options)?, &StepCounter::new(task)).await
}

fn details(comparison: &DeploymentComparison, props: &DeploymentProps) -> Html {
    html! {
        <>
            for warning in &comparison.warnings { <p class="callout warn">{ tell(warning) }</p> }
            { table(&comparison.outcomes, &props.on_open) }
            <section class="card stack">
                <h2>{ t(keys::PLAN_ASSUMPTIONS) }</h2>
                <ul class="plan-list">for assumption in &comparison.assumptions { <li>{ tell(assumption) }</li> }</ul>
                if let Ok(deployment) = form::parse(&props.options) {
                    <div class="field">
                        <p class="hint">{ t(keys::PLAN_COMMAND_SAME) }</p>
                        { ui::command(&form::command(&deployment)) }
                    </div>
                }
            </section>
        </>
    }
}

fn table(outcomes: &[Outcome], on_open: &Callback<Open>) -> Html {
    html! {
        <div class="card plan-scroll" role="region" tabindex="0" aria-label={t(keys::PLAN_IMPACT)}>
            <table class="table plan-protocols">
                <thead>
                    <tr>
                        <th scope="col">{ t(keys::PLAN_IMPACT) }</th>
                        for outcome in outcomes { <th scope="col" class="number">{ outcome.protocol.as_str() }</th> }
                    </tr>
                </thead>
                <tbody>
                    for (label, metric) in METRICS {
                        <tr>
                            <th scope="row">{ t(label) }</th>
                            for outcome in outcomes { <td class="number">{ cell(outcome, metric) }</td> }
                        </tr>
                    }
                    <tr>
                        <th scope="row">{ t(keys::DEPLOYMENT_IN_CLUSTER) }</th>
                        for outcome in outcomes { <td class="number">{ open_button(outcome, on_open) }</td> }
                    </tr>
                </tbody>
            </table>
        </div>
    }
}

fn cell(outcome: &Outcome, metric: Metric) -> String {
    match outcome.recovered {
        true => metric(outcome),
        false => t(keys::DEPLOYMENT_FAILED),
    }
}

fn open_button(outcome: &Outcome, on_open: &Callback<Open>) -> Html {
    let scenario = outcome.scenario.clone();
    let onclick = filter_map(on_open, move |_: MouseEvent| {
        let document = Document::of_text(&scenario).map_err(notice::error).ok()?;
        Some(Open {
            document,
            route: Route::default(),
        })
    });
    let label = say(keys::DEPLOYMENT_OPEN_PROTOCOL)
        .arg("protocol", outcome.protocol.as_str())
        .text();
    html! { <button type="button" class="btn small" aria-label={label} {onclick}>{ t(keys::DEPLOYMENT_OPEN) }</button> }
}
