//! A plan as Markdown or CSV.

use crate::tools::evidence;
use crate::tools::evidence::copy::OpenedCopy;
use orrery_results::plan::Planned;
use orrery_scenario::Flavor;
use yew::prelude::*;

use super::request::Request;
use super::{moves, start_of};
use crate::app::document::Document;
use crate::app::messages::{keys, locale, t};
use crate::app::progress::{Task, TaskResult};
use crate::app::route::Options;
use crate::tools::diagnose::pair;
use crate::tools::evidence::logs::Logs;
use crate::tools::plan::Report;
use crate::views::background::{StepCounter, use_background};
use crate::widgets::ticket::CopyMarkdown;

pub async fn write(
    report: Report,
    document: &Document,
    options: Options,
    task: &Task,
) -> TaskResult<String> {
    if let Some(reason) = Logs::supersede(document) {
        return Err(reason.into());
    }
    if let (Report::Markdown, Some(hold)) = (report, pair::hold(document, task).await?) {
        return Ok(hold.markdown(2, locale()));
    }
    let start = start_of(document, task).await?;
    let start = start.ok_or_else(|| match document.run(Flavor::Kaas) {
        Some(_) => t(keys::PLAN_NO_ASSIGNMENT),
        None => t(keys::PLAN_KAAS_ONLY),
    })?;
    let (request, progress) =
        (Request { planner: start, copy: document.copy(), options }, StepCounter::new(task));
    match report {
        Report::Markdown => Ok(markdown(&request, &whole(&request, &progress).await?)),
        Report::Csv => Ok(moves::all_as_csv(&request.forecast(&progress).await?.plan.rollout.plan)),
    }
}

#[derive(PartialEq, Properties)]
pub struct CopyPlanProps {
    pub request: Request,
}

/// A click must write to the clipboard at once, so the button is disabled until the alternatives have been planned.
#[component]
pub fn CopyPlan(CopyPlanProps { request }: &CopyPlanProps) -> Html {
    let (planned, is_pending) = use_background(request.clone(), async |request: &Request, task| {
        whole(request, &StepCounter::new(task)).await
    });
    let request = request.clone();
    let planned = planned.and_then(Result::ok).filter(|_| !is_pending);
    let write = planned.map(|planned| Callback::from(move |()| markdown(&request, &planned)));
    html! { <CopyMarkdown {write} /> }
}

/// The command's plan, which also has the alternatives.
async fn whole(request: &Request, progress: &StepCounter<'_>) -> TaskResult<Planned> {
    request.plan(request.plan_options()?, progress).await
}

fn markdown(request: &Request, planned: &Planned) -> String {
    let names = Vec::from_iter(request.copy.as_ref().and_then(OpenedCopy::name));
    evidence::markdown(&planned.answer(locale()), &names)
}
