//! The Plan view: what a rollout will move and cost, and what differs between two states.

mod background;
mod compare;
mod parts;
mod rollout;

use yew::prelude::*;

use self::compare::{CompareView, Kind};
use self::rollout::RolloutView;
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{Key, keys, t};
use crate::app::progress::{Task, TaskResult};
use crate::app::route::{Navigation, Options, View};
use crate::widgets::tabs::Segmented;

#[derive(Clone, PartialEq, Properties)]
pub struct PlanProps {
    pub document: Document,
    pub options: Options,
    pub on_action: Callback<DocumentAction>,
    pub on_navigate: Callback<Navigation>,
}

/// The value of the option `compare`, the label and the comparison of each mode.
const MODES: [(Option<&str>, Key, Option<Kind>); 4] = [
    (None, keys::PLAN_MODE_ROLLOUT, None),
    (
        Some("versions"),
        keys::PLAN_MODE_VERSIONS,
        Some(Kind::Versions),
    ),
    (Some("rules"), keys::PLAN_MODE_RULES, Some(Kind::Rules)),
    (
        Some("snapshots"),
        keys::PLAN_MODE_SNAPSHOTS,
        Some(Kind::Snapshots),
    ),
];

/// The index in [`MODES`].
fn selected_mode(options: &Options) -> usize {
    let mode = options.get("compare");
    MODES
        .iter()
        .position(|(name, ..)| *name == mode)
        .unwrap_or_default()
}

#[derive(Clone, Copy)]
pub enum Report {
    Markdown,
    Csv,
}

/// The plan or comparison that the view shows with these options.
pub async fn export(
    report: Report,
    document: &Document,
    options: Options,
    task: &Task,
) -> TaskResult<String> {
    match MODES[selected_mode(&options)].2 {
        Some(kind) => compare::export::write(report, kind, document, &options, task).await,
        None => rollout::export::write(report, document, options, task).await,
    }
}

#[component]
pub fn PlanView(props: &PlanProps) -> Html {
    let selected = selected_mode(&props.options);
    let options = compare::reset(props.options.clone()).without("compare");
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
    html! {
        <div class="page plan">
            <Segmented label={t(keys::PLAN_MODE)} options={MODES.map(|(_, label, _)| t(label)).to_vec()} {selected} {on_select} />
            if let Some(kind) = MODES[selected].2 {
                <CompareView {kind} view={props.clone()} />
            } else {
                <RolloutView ..props.clone() />
            }
        </div>
    }
}
