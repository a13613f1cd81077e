//! A plan as Markdown or CSV.

use crate::tools::evidence;
use crate::tools::evidence::copy::OpenedCopy;
use orrery_scenario::Flavor;

use super::request::Request;
use super::{moves, start_of};
use crate::app::document::Document;
use crate::app::messages::{keys, locale, t};
use crate::app::progress::{Task, TaskResult};
use crate::app::route::Options;
use crate::tools::diagnose::pair;
use crate::tools::evidence::logs::Logs;
use crate::tools::plan::Report;
use crate::views::background::StepCounter;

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
        Report::Markdown => markdown(&request, &progress).await,
        Report::Csv => Ok(moves::all_as_csv(&request.forecast(&progress).await?.plan.rollout.plan)),
    }
}

/// The command's document, which also has the alternatives.
pub async fn markdown(request: &Request, progress: &StepCounter<'_>) -> TaskResult<String> {
    let planned = request.plan(request.plan_options()?, progress).await?;
    let names = Vec::from_iter(request.copy.as_ref().and_then(OpenedCopy::name));
    Ok(evidence::markdown(&planned.answer(locale()), &names))
}
