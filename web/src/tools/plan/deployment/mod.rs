//! One rolling deployment of consumers under the eager, cooperative and consumer protocols.

pub mod export;
mod form;

use orrery_figure::{Figure, Frame, Subject, chart};
use orrery_measure::deployment::{DeploymentComparison, GROUP, Outcome, compare_options};
use yew::prelude::*;

use super::parts;
use crate::app::document::Document;
use crate::app::messages::{keys, locale, say, t, tell};
use crate::app::progress::{Task, TaskResult};
use crate::app::route::{Navigation, Options, Route};
use crate::app::{Open, notice};
use crate::views::background::{StepCounter, use_background};
use crate::views::cluster::state::{Setting, group_route};
use crate::widgets::answer::{self, Additions};
use crate::widgets::callback::filter_map;
use crate::widgets::figure::{self, Placed};
use crate::widgets::report::report;
use crate::widgets::same::Same;
use crate::widgets::size::use_frame;
use crate::widgets::ticket::CopyMarkdown;
use crate::widgets::ui;

/// The height of the figure's axis and legend, and that of each protocol in it.
const BASE_HEIGHT: i32 = 100;
const PROTOCOL_HEIGHT: i32 = 280;

#[derive(PartialEq, Properties)]
pub struct DeploymentProps {
    pub options: Options,
    pub on_navigate: Callback<Navigation>,
    pub on_open: Callback<Open>,
}

#[component]
pub fn DeploymentView(props: &DeploymentProps) -> Html {
    let (result, is_pending) =
        use_background(props.options.clone(), async |options: &Options, task: &Task| {
            let comparison = compare(options, task).await?;
            Ok((comparison.answer(), Same::new(comparison)))
        });
    let (head, body) = match &result {
        None => (html! { <h1>{ t(keys::PLAN_WORKING) }</h1> }, Html::default()),
        Some(Err(error)) => (
            html! { <h1>{ t(keys::PLAN_INVALID) }</h1> },
            html! { <p class="callout err" role="alert">{ error }</p> },
        ),
        Some(Ok(result)) => {
            let (answer, comparison) = &**result;
            let figure = html! { <><p class="hint">{ t(keys::DEPLOYMENT_LEAD) }</p><Runs comparison={comparison.clone()} on_open={&props.on_open} /></> };
            (
                answer::answer(answer, "h1", Additions { figure, ..Additions::default() }),
                details(comparison),
            )
        }
    };
    let copy = html! { if let Some(Ok(result)) = result { <CopyMarkdown write={Callback::from(move |()| (*result).0.markdown(2, locale()))} /> } };
    let details = html! { <div class="stack" aria-busy={is_pending.to_string()}>{ body }{ parts::progress(is_pending) }</div> };
    html! {
        <>
            { form::form(&props.options, &props.on_navigate) }
            <div class="plan-decider">{ form::takeover(&props.options, &props.on_navigate) }</div>
            { report(copy, head, details) }
        </>
    }
}

async fn compare(options: &Options, task: &Task) -> TaskResult<DeploymentComparison> {
    compare_options(&form::parse(options)?, &StepCounter::new(task), &|_, _| {}).await
}

fn details(comparison: &DeploymentComparison) -> Html {
    html! { <div class="card field"><p class="hint">{ t(keys::PLAN_COMMAND_SAME) }</p>{ ui::command(&form::command(&comparison.options())) }</div> }
}

#[derive(PartialEq, Properties)]
struct RunsProps {
    comparison: Same<DeploymentComparison>,
    on_open: Callback<Open>,
}

/// The ownership chart of each outcome.
#[component]
fn Runs(RunsProps { comparison, on_open }: &RunsProps) -> Html {
    let room = use_node_ref();
    let height = BASE_HEIGHT + PROTOCOL_HEIGHT * comparison.outcomes.len() as i32;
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
        Some(Open { document, route: route.clone() })
    });
    let label = say(keys::DEPLOYMENT_OPEN_PROTOCOL).arg("protocol", tell(&outcome.title())).text();
    html! { <button type="button" class="btn small" aria-label={label} {onclick}>{ t(keys::DEPLOYMENT_OPEN) }</button> }
}
