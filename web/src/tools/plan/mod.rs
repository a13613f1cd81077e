//! The Plan view: what a rollout or a deployment will move and cost.

mod deployment;
mod parts;
mod rollout;

use orrery_session::Edit;
use yew::prelude::*;

use self::deployment::DeploymentView;
use self::rollout::RolloutView;
pub use self::rollout::edits::applied;
use crate::app::Open;
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{Key, keys, t};
use crate::app::open;
use crate::app::progress::{Task, TaskResult};
use crate::app::route::{Navigation, Options, View};
use crate::widgets::tabs::Segmented;

#[derive(Clone, PartialEq, Properties)]
pub struct PlanProps {
    pub document: Document,
    pub options: Options,
    pub on_action: Callback<DocumentAction>,
    pub on_navigate: Callback<Navigation>,
    pub on_open: Callback<Open>,
}

#[derive(Clone, Copy)]
enum Mode {
    Rollout,
    Deployment,
}

/// The value of the option `compare` and the label of each mode.
const MODES: [(Option<&str>, Key, Mode); 2] = [
    (None, keys::PLAN_MODE_ROLLOUT, Mode::Rollout),
    (Some("protocols"), keys::DEPLOYMENT_MODE, Mode::Deployment),
];

/// The index in [`MODES`].
fn selected_mode(options: &Options) -> usize {
    let mode = options.get("compare");
    MODES.iter().position(|(name, ..)| *name == mode).unwrap_or_default()
}

#[derive(Clone, Copy)]
pub enum Report {
    Markdown,
    Csv,
}

/// The simulation that a plan starts from: a snapshot as it was opened, or else the document at the same position under
/// the rules and timers of its release.
pub async fn baseline(document: &Document, task: &Task) -> TaskResult<Document> {
    if let Some(reopened) = document.reopened() {
        let shown = reopened?.apply(DocumentAction::Show(document.systems()))?;
        return open::computed(shown, task).await;
    }
    let design = document.timed_design();
    if design == design.released() {
        return Ok(document.clone());
    }
    let released = document.apply(DocumentAction::Redesign(design.released()))?;
    let released = open::computed(released, task).await?;
    Ok(match document.is_at_end() {
        true => released,
        false => released.apply(DocumentAction::SeekStep(document.step_here().into()))?,
    })
}

/// The plan or deployment that the view shows with these options.
pub async fn export(
    report: Report,
    document: &Document,
    options: Options,
    task: &Task,
) -> TaskResult<String> {
    match MODES[selected_mode(&options)].2 {
        Mode::Deployment => deployment::export::write(report, &options, task).await,
        Mode::Rollout => rollout::export::write(report, document, options, task).await,
    }
}

/// The steps of the rollout that the view shows, as edits of a [`baseline`]. Empty for a deployment.
pub async fn edits(document: &Document, options: Options, task: &Task) -> TaskResult<Vec<Edit>> {
    match MODES[selected_mode(&options)].2 {
        Mode::Rollout => rollout::edits::of(document, options, task).await,
        Mode::Deployment => Ok(Vec::new()),
    }
}

#[component]
pub fn PlanView(props: &PlanProps) -> Html {
    let selected = selected_mode(&props.options);
    let options = props.options.clone().without("compare");
    let on_select = props.on_navigate.reform(move |index: usize| {
        let options = options.clone();
        Navigation::Options(
            View::Plan,
            match MODES[index].0 {
                Some(name) => options.with("compare", name),
                None => options,
            },
        )
    });
    let content = match MODES[selected].2 {
        Mode::Rollout => html! { <RolloutView ..props.clone() /> },
        Mode::Deployment => {
            html! { <DeploymentView options={props.options.clone()} on_navigate={&props.on_navigate} on_open={&props.on_open} /> }
        }
    };
    html! {
        <div class="report plan">
            <Segmented label={t(keys::PLAN_MODE)} options={MODES.map(|(_, label, _)| t(label)).to_vec()} {selected} {on_select} />
            { content }
        </div>
    }
}
