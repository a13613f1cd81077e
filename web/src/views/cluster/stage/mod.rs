//! The figures of the shown runs: the cluster or one group, each with its chart.

mod actions;
mod arrangement;
mod card;
mod cells;
mod chip;
mod cluster;
mod file;
mod grid;
mod group;
mod keyboard;
mod marks;
mod overview;
mod ownership;
mod pins;
mod placement;
mod runs;
mod table;
mod timeline;
mod traced;
mod travel;

use std::ops::{Deref, Range};
use std::sync::Arc;

use orrery_figure::Frame;
use orrery_model::kaas::assignment::Health;
use orrery_scenario::Flavor;
use orrery_session::{Account, Run, Scene, SceneBroker, Session};
use yew::prelude::*;

use self::runs::{Compared, ShownRun};
pub use self::runs::{assuming, complete};
use super::filter::Filter;
use super::selection::{Selected, SelectionChange};
use super::state::{Setting, Shown, ViewOptions};
use super::story::ActionResult;
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, t};
use crate::app::names;
use crate::platform::browser;
use crate::widgets::same::{Same, SameArc};
use crate::widgets::size::use_frame;

#[derive(Clone, PartialEq, Properties)]
pub struct StageProps {
    pub document: Document,
    pub result: Same<ActionResult>,
    pub options: ViewOptions,
    /// The group whose figure is shown.
    pub group: Option<Arc<str>>,
    /// The session after an edit that the user is considering.
    pub preview: Option<Same<Session>>,
    /// How the compared runs differ, as reported to `on_contrast`.
    pub contrast: Option<Same<Account>>,
    pub on_contrast: Callback<Option<Same<Account>>>,
    pub selected: Selected,
    pub filter: Filter,
    pub on_action: Callback<DocumentAction>,
    pub on_select: Callback<(Flavor, SelectionChange)>,
    /// Selects in the system of the selection.
    pub on_change: Callback<SelectionChange>,
    pub on_filter: Callback<Filter>,
    pub on_setting: Callback<Setting>,
    /// Reports which one is shown of a figure and a chart that do not fit together.
    pub on_switch: Callback<Option<Shown>>,
}

impl StageProps {
    /// The time that the answer covers. That of a lab, of designs or of branches is about whole runs.
    fn stretch(&self) -> Option<Range<u64>> {
        let own = || self.result.session.stretch();
        match self.options.comparison {
            _ if self.document.is_live() => None,
            None => Some(own()),
            // Each run ends when it has settled.
            Some(comparison) => comparison.is_of_consumers().then(|| own().start..u64::MAX),
        }
    }
}

/// Renders with every tick of the clock. Most of its children render only when the simulation changes.
#[component]
pub fn Stage(props: &StageProps) -> Html {
    html! {
        if let Some(comparison) = props.options.comparison {
            <Compared key={format!("{comparison:?}")} stage={props.clone()} {comparison} />
        } else {
            <Figures stage={props.clone()} runs={runs::of_document(props)} />
        }
    }
}

#[derive(PartialEq, Properties)]
struct FiguresProps {
    stage: StageProps,
    runs: Vec<ShownRun>,
}

/// The figures of some runs, and their room.
#[derive(Clone, PartialEq, Properties)]
pub struct Stacked {
    stage: StageProps,
    runs: Vec<ShownRun>,
    frame: Frame,
}

#[component]
fn Figures(FiguresProps { stage, runs }: &FiguresProps) -> Html {
    let whole = use_node_ref();
    let content = use_frame(whole.clone()).map(|mut frame| {
        // On a narrow screen the stage is as tall as its content.
        if browser::is_narrow() {
            frame.height = 0;
        }
        let stacked = Stacked { stage: stage.clone(), runs: runs.clone(), frame };
        match stage.group {
            Some(_) => html! { <group::GroupStage ..stacked /> },
            None => html! { <overview::ClusterStage ..stacked /> },
        }
    });
    html! { <div ref={whole} class="cluster-figures" tabindex="-1">{ content }</div> }
}

/// Whether a running broker has loaded another version than that of `assignment.json`.
pub fn is_behind(scene: &Scene, broker: &SceneBroker) -> bool {
    broker.health != Health::Dead && broker.version != scene.file_version
}

pub fn coordinator_name(flavor: Flavor, coordinator: Option<&str>) -> String {
    let name = |id| names::shown(&flavor.broker_name(id));
    coordinator.map_or_else(|| t(keys::CLUSTER_NO_COORDINATOR), name)
}

/// A run that compares equal until its simulation, scene or phase changes.
#[derive(Clone)]
pub struct RunState(Run);

impl RunState {
    pub fn new(run: &Run) -> Self {
        Self(run.clone())
    }

    /// The scene alone, which changes less often.
    pub fn shared_scene(&self) -> SameArc<Scene> {
        SameArc(self.scene().clone())
    }
}

impl PartialEq for RunState {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(self.simulation(), other.simulation())
            && Arc::ptr_eq(self.scene(), other.scene())
            && self.phase().map(std::ptr::from_ref) == other.phase().map(std::ptr::from_ref)
    }
}

impl Deref for RunState {
    type Target = Run;

    fn deref(&self) -> &Run {
        &self.0
    }
}
