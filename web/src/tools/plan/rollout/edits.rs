//! A plan as edits, for a walkthrough or for both systems.

use orrery_measure::plan::PlanStep;
use orrery_session::Edit;

use super::request::{Request, steps};
use super::start_of;
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, t};
use crate::app::open;
use crate::app::progress::{Task, TaskResult};
use crate::app::route::Options;
use crate::views::background::StepCounter;

pub async fn of(document: &Document, options: Options, task: &Task) -> TaskResult<Vec<Edit>> {
    let start = start_of(document, task).await?;
    let start = start.ok_or_else(|| t(keys::PLAN_KAAS_ONLY))?;
    let written = steps(&options);
    let kills = written.iter().any(|step| step.kind == "down" || step.how == "kill");
    let stops = written
        .iter()
        .any(|step| step.is_restart() && !["kill", "drain"].contains(&step.how.as_str()));
    // A forecast does not say how each of its brokers stops.
    if (kills && stops) || written.iter().any(|step| step.how == "replace") {
        return Err(t(keys::PRESENT_NO_PLAN).into());
    }
    let request = Request { planner: start, copy: document.copy(), options };
    let forecast = request.forecast(&StepCounter::new(task)).await?.plan.rollout;
    let edits = forecast.plan.steps.iter().map(|step| of_step(step, document, kills));
    Ok(edits.collect::<Option<Vec<_>>>().ok_or_else(|| t(keys::PRESENT_NO_PLAN))?.concat())
}

/// The document at the end of the edits, each of which starts when the last has settled.
/// A plan starts from the present state, so the actions after it are left out.
pub async fn applied(
    mut document: Document,
    edits: Vec<Edit>,
    task: &Task,
) -> TaskResult<Document> {
    if document.actions_started() < document.actions().len() {
        document = open::computed(document.apply(DocumentAction::DropLaterActions)?, task).await?;
    }
    for edit in edits {
        let edited = open::computed(document.apply(edit.into())?, task).await?;
        document = edited.apply(DocumentAction::Finish)?;
    }
    Ok(document)
}

/// `None` for a step that no edit simulates. Kafka's tables name a broker by its number alone.
fn of_step(step: &PlanStep, document: &Document, kills: bool) -> Option<Vec<Edit>> {
    let edit = |id: &String| {
        let id =
            if document.tables().is_some() { format!("broker-{id}") } else { id.clone() }.into();
        Some(match step.code {
            "plan-down" if kills => Edit::Kill(id),
            "plan-down" => Edit::Stop(id),
            "plan-drain" => Edit::Drain(id),
            "plan-back" => Edit::Start(id),
            "plan-add" => Edit::AddBroker(Some(id)),
            "plan-remove" => Edit::RemoveBroker(id),
            _ => return None,
        })
    };
    step.brokers.iter().map(edit).collect::<Option<Vec<_>>>().filter(|edits| !edits.is_empty())
}
