//! The plan of a rollout: its answer, its steps and the form that defines it.

mod alternatives;
pub mod edits;
pub mod export;
mod form;
mod moves;
mod request;
mod steps;
mod systems;

use orrery_analysis::plan::{PlanStart, Rollout};
use orrery_measure::answer::{Command, Costs};

use orrery_results::plan;
use orrery_scenario::Flavor;
use yew::prelude::*;

use self::alternatives::Alternatives;
use self::moves::Moves;
use self::request::Request;
use super::{PlanProps, baseline, parts};
use crate::app::document::Document;
use crate::app::messages::{Key, Say, keys, say, t};
use crate::app::progress::{Task, TaskResult};
use crate::app::route::{Navigation, Options, View};
use crate::tools::design::quoted_labels;
use crate::tools::diagnose::{Verdict, how_to_copy, ignore_list, pair};
use crate::tools::evidence::logs::Logs;
use crate::tools::evidence::tables::PASTED_FILE;
use crate::tools::loss::erasure_link;
use crate::views::background::{StepCounter, use_background};
use crate::widgets::answer::{self, Additions};
use crate::widgets::report::report;
use crate::widgets::same::Same;
use crate::widgets::summary::Line;

use crate::widgets::ui;

#[component]
pub fn RolloutView(props: &PlanProps) -> Html {
    let document = &props.document;
    let (start, is_pending) =
        use_background(document.clone(), async |document: &Document, task: &Task| {
            let start = start_of(document, task).await?;
            let start = start.map(|start| (start, document.clone()));
            Ok((pair::hold(document, task).await?, start))
        });
    let verdict = html! { <Verdict document={document.clone()} is_heading=false /> };
    let held = |reason: Html, next: Key| {
        let onclick = props.on_navigate.reform(|_| Navigation::Show(View::Diagnose));
        let next = html! { <p class="card row">{ t(next) }<button type="button" class="btn primary" {onclick}>{ t(keys::STORY_COPY_STEPS) }</button></p> };
        report(Html::default(), reason, next)
    };
    if let Some(reason) = Logs::supersede(document) {
        return held(parts::heading(reason), keys::PLAN_SUPERSEDED);
    }
    match start.as_ref().map(|start| start.as_deref()) {
        Some(Ok((Some(hold), _))) => {
            held(answer::answer(hold, "h1", Additions::default()), keys::PLAN_HELD)
        }
        Some(Ok((_, Some((start, document))))) => {
            let request = Request {
                planner: start.clone(),
                copy: document.copy(),
                options: props.options.clone(),
            };
            let compared = (document.runs().len() > 1).then(|| document.clone());
            html! { <Planner {verdict} is_simulated={!document.is_real_cluster()} {request} {compared} paths={paths(document)} title={document.title()} on_navigate={&props.on_navigate} /> }
        }
        Some(Ok(_)) if !is_pending => match document.run(Flavor::Kaas) {
            None => parts::kaas_only(&props.on_action),
            Some(_) => {
                report(Html::default(), parts::heading(t(keys::PLAN_NO_ASSIGNMENT)), verdict)
            }
        },
        Some(Err(error)) if !is_pending => {
            report(Html::default(), parts::heading(error.clone()), Html::default())
        }
        _ => report(Html::default(), parts::working(), parts::progress(true)),
    }
}

/// Stands for a path that the page does not know, as in the command's usage line.
const PLACEHOLDER: &str = "VOLUME";

/// The files for which the command line gives the same plan.
fn paths(document: &Document) -> Option<Vec<String>> {
    let tables = document.tables().map(|opened| opened.paths());
    let volume = || Some(document.volume()?.path().unwrap_or(PLACEHOLDER).to_owned());
    tables.or_else(|| Some(vec![volume()?]))
}

/// The commands of a snapshot's plan act on a real cluster, so nothing that was simulated may change it.
async fn start_of(document: &Document, task: &Task) -> TaskResult<Option<Same<plan::Planner>>> {
    let planner = match document.copy() {
        Some(copy) => plan::Planner::new(
            copy.snapshot(),
            ignore_list(),
            Vec::from_iter(copy.path().map(str::to_owned)),
            false,
        )
        .ok(),
        None => {
            let document = baseline(document, task).await?;
            let start = document
                .run(Flavor::Kaas)
                .and_then(|run| PlanStart::of_simulation(run.simulation()));
            start.map(plan::Planner::of_simulation)
        }
    };
    Ok(planner.map(Same::new))
}

#[derive(PartialEq, Properties)]
struct PlannerProps {
    verdict: Html,
    /// Whether the plan starts from no copy of a real cluster.
    is_simulated: bool,
    request: Request,
    title: String,
    /// The document, if it shows both systems.
    compared: Option<Document>,
    /// The opened files, if the plan starts from a snapshot.
    paths: Option<Vec<String>>,
    on_navigate: Callback<Navigation>,
}

#[component]
fn Planner(props: &PlannerProps) -> Html {
    let request = &props.request;
    // A folded form would hide the settings that a link has brought.
    let has_settings = *use_state(|| request.options != Options::default());
    let (result, is_pending) =
        use_background(request.clone(), async |request: &Request, task: &Task| {
            let planned = request.forecast(&StepCounter::new(task)).await?.plan;
            let (mut forecast, answer) = (planned.rollout, planned.answer);
            if let Some(start) = request.kaas() {
                let changes = request.changes(start)?;
                forecast.plan.label_rules(&changes, quoted_labels);
            }
            Ok((Same::new(forecast), answer))
        });
    let show_findings = |command: &Command| {
        let onclick = props.on_navigate.reform(|_| Navigation::Show(View::Diagnose));
        (*command == Command::Analyze).then(|| html! { <button type="button" class="btn" {onclick}>{ t(keys::PLAN_SHOW_FINDINGS) }</button> })
    };
    let version = request.kaas().map(|start| start.version.simulated()).unwrap_or_default();
    let (answer, body) = match &result {
        None => (parts::working(), Html::default()),
        Some(Err(error)) => (
            html! { <><h1>{ t(keys::PLAN_INVALID) }</h1><p class="callout err" role="alert">{ error }</p></> },
            Html::default(),
        ),
        Some(Ok(planned)) => {
            let (forecast, answer) = &**planned;
            (
                answer::answer(
                    answer,
                    "h1",
                    Additions {
                        figure: figure(props, forecast),
                        link: erasure_link(answer, version),
                        controls: Some(&show_findings),
                    },
                ),
                details(props, forecast, &answer.costs),
            )
        }
    };
    let copy = (result.and_then(Result::ok).filter(|_| !is_pending))
        .map(|_| html! { <export::CopyPlan request={request.clone()} /> });
    let details = html! {
        <>
            <div class="stack" aria-busy={is_pending.to_string()}>{ body }</div>
            { props.verdict.clone() }
            { parts::progress(is_pending) }
        </>
    };
    html! {
        <>
            <div class="summary plan-settings">
                <Line title={t(keys::PLAN_EDIT)} detail={lead(request, &props.title).text()} open={has_settings}>{ form::form(request, &props.on_navigate) }</Line>
            </div>
            { report(copy.unwrap_or_default(), answer, details) }
        </>
    }
}

fn figure(props: &PlannerProps, forecast: &Same<Rollout>) -> Html {
    let draining = props.request.kaas().map(|start| start.cluster.draining()).unwrap_or_default();
    html! {
        <>
            if let Some(document) = props.compared.clone() {
                <systems::BothSystems {document} options={props.request.options.clone()} />
            } else {
                <steps::PlanFigure forecast={forecast.clone()} {draining} />
            }
            if props.is_simulated { <div class="card summary"><Line title={t(keys::PLAN_OWN_CLUSTER)}>{ how_to_copy() }</Line></div> }
        </>
    }
}

fn details(props: &PlannerProps, forecast: &Same<Rollout>, costs: &Costs) -> Html {
    let command_hint = if props.paths.iter().flatten().any(|path| path == PASTED_FILE) {
        keys::TABLES_PLAN_COMMAND
    } else if props.paths.iter().flatten().any(|path| path == PLACEHOLDER) {
        keys::PLAN_COMMAND_PLACEHOLDER
    } else if props.paths.is_some() {
        keys::PLAN_COMMAND_SAME
    } else {
        keys::PLAN_COMMAND_OWN
    };
    html! {
        <div class="card summary">
            <Line title={t(keys::PLAN_STEPS)}><steps::StepTable forecast={forecast.clone()} costs={costs.clone()} /></Line>
            <Line title={t(keys::PLAN_ALL_MOVES)}><Moves forecast={forecast.clone()} on_navigate={&props.on_navigate} /></Line>
            if props.request.kaas().is_some() {
                <Line title={t(keys::PLAN_ALTERNATIVES)}><Alternatives request={props.request.clone()}  on_navigate={&props.on_navigate} /></Line>
            }
            <Line title={t(keys::PLAN_COMMAND)}>
                <p class="hint">{ t(command_hint) }</p>
                { ui::command(&props.request.command(props.paths.as_deref().unwrap_or(&["/data".to_owned()]))) }
            </Line>
        </div>
    }
}

/// Says what is planned, and for which cluster.
fn lead(request: &Request, title: &str) -> Say {
    let Some(start) = request.kaas() else {
        return say(keys::TABLES_PLAN_LEAD);
    };
    let sentence = match request::steps(&request.options).as_slice() {
        [step] if step.restarts_all() => say(keys::PLAN_LEAD_RESTART),
        [step] if step.is_restart() => {
            say(keys::PLAN_LEAD_RESTART_SOME).name("brokers", step.value.trim())
        }
        _ => say(keys::PLAN_LEAD),
    };
    sentence.name("title", title).arg("version", start.cluster.assignment.assignment_version)
}
