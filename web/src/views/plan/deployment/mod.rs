//! One rolling deployment of consumers under the eager, cooperative and consumer protocols.

pub mod export;
mod form;

use gloo::utils::document_element;
use orrery::analysis::deployment::{DeploymentComparison, GROUP, Outcome, compare_with_progress};
use orrery::base::messages::grouped;
use orrery::figure::{Figure, Frame, Subject, chart};
use yew::prelude::*;

use super::parts;
use crate::app::document::Document;
use crate::app::messages::{Key, keys, say, t, tell};
use crate::app::progress::{Task, TaskResult};
use crate::app::route::{Navigation, Options, Route};
use crate::app::{Open, notice};
use crate::views::background::{StepCounter, use_background};
use crate::views::cluster::state::{Setting, group_route};
use crate::widgets::callback::filter_map;
use crate::widgets::figure::{self, Placed};
use crate::widgets::same::Same;
use crate::widgets::size::use_frame;
use crate::widgets::ui;

/// The height of the header, the headline and the form.
const ABOVE_FIGURE: i32 = 250;

type Metric = fn(&Outcome) -> String;

const METRICS: [(Key, Metric); 6] = [
    (keys::DEPLOYMENT_UNCONSUMED, |outcome| {
        grouped(outcome.unconsumed_seconds())
    }),
    (keys::DEPLOYMENT_RANGE, |outcome| {
        outcome.unconsumed_range().map(grouped).join("–")
    }),
    (keys::DEPLOYMENT_WORST, |outcome| {
        grouped(outcome.worst_partition_seconds())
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
            { form::form(&props.options, &props.on_navigate) }
            <div class="stack" aria-busy={is_pending.to_string()}>{ body }</div>
            { parts::progress(is_pending) }
        </>
    }
}

async fn compare(options: &Options, task: &Task) -> TaskResult<DeploymentComparison> {
    compare_with_progress(&form::parse(options)?, &StepCounter::new(task)).await
}

fn details(comparison: &Same<DeploymentComparison>, props: &DeploymentProps) -> Html {
    html! {
        <>
            for warning in &comparison.warnings { <p class="callout warn">{ tell(warning) }</p> }
            <Runs comparison={comparison.clone()} on_open={&props.on_open} />
            { table(&comparison.outcomes) }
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

#[derive(PartialEq, Properties)]
struct RunsProps {
    comparison: Same<DeploymentComparison>,
    on_open: Callback<Open>,
}

/// The ownership chart of each outcome.
#[component]
fn Runs(
    RunsProps {
        comparison,
        on_open,
    }: &RunsProps,
) -> Html {
    let room = use_node_ref();
    let height = (document_element().client_height() - ABOVE_FIGURE)
        .max(140 * comparison.outcomes.len() as i32);
    let frame = use_frame(room.clone()).map(|frame| Frame { height, ..frame });
    let drawn = use_memo((comparison.clone(), frame), |(comparison, frame)| {
        frame.map(|frame| Same::new(chart::draw_deployment(frame, comparison, true)))
    });
    let links = |part: &Figure, area| match part.subject {
        Subject::OpenRun(index) => Some(html! {
            <Placed key={format!("open {index}")} {area} class="figure-controls">{ open_button(&comparison.outcomes[index], comparison, on_open) }</Placed>
        }),
        _ => None,
    };
    html! { <div ref={room}>{ Option::as_ref(&drawn).map(|drawn| figure::drawing(drawn, &links)) }</div> }
}

fn table(outcomes: &[Outcome]) -> Html {
    html! {
        <div class="card plan-scroll" role="region" tabindex="0" aria-label={t(keys::PLAN_IMPACT)}>
            <table class="table plan-protocols">
                <thead>
                    <tr>
                        <th scope="col">{ t(keys::PLAN_IMPACT) }</th>
                        for outcome in outcomes { <th scope="col" class="number">{ tell(&outcome.title()) }</th> }
                    </tr>
                </thead>
                <tbody>
                    for (label, metric) in METRICS {
                        <tr>
                            <th scope="row">{ t(label) }</th>
                            for outcome in outcomes { <td class="number">{ cell(outcome, metric) }</td> }
                        </tr>
                    }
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

fn open_button(
    outcome: &Outcome,
    comparison: &DeploymentComparison,
    on_open: &Callback<Open>,
) -> Html {
    let (scenario, workload) = (outcome.scenario.clone(), comparison.deployment.workload);
    let route = group_route(&Route::default(), GROUP)
        .after(Setting::Produced(Some(workload.produced)).into())
        .after(Setting::Processed(Some(workload.processed)).into());
    let onclick = filter_map(on_open, move |_: MouseEvent| {
        let document = Document::of_text(&scenario).map_err(notice::error).ok()?;
        Some(Open {
            document,
            route: route.clone(),
        })
    });
    let label = say(keys::DEPLOYMENT_OPEN_PROTOCOL)
        .arg("protocol", tell(&outcome.title()))
        .text();
    html! { <button type="button" class="btn small" aria-label={label} {onclick}>{ t(keys::DEPLOYMENT_OPEN) }</button> }
}
