//! The figures of the shown runs: the cluster, or one group with its ownership chart.

mod actions;
mod card;
mod cells;
mod chip;
mod cluster;
mod grid;
mod group;
mod keyboard;
mod marks;
mod runs;
mod table;
mod travel;

use std::ops::Deref;
use std::rc::Rc;
use std::sync::Arc;

use orrery::assignment::Health;
use orrery::scenario::Flavor;
use orrery::session::{Outcome, Run, Scene, SceneBroker};
use yew::prelude::*;

pub use self::runs::complete;
use self::runs::{Compared, ShownRun};
use super::filter::Filter;
use super::selection::{Selected, SelectionChange};
use super::state::{Setting, ViewOptions};
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, t};
use crate::app::names;
use crate::platform::browser;
use crate::widgets::same::SameArc;
use crate::widgets::size::use_frame;

#[derive(Clone, PartialEq, Properties)]
pub struct StageProps {
    pub document: Document,
    /// Of the last action in each shown system.
    pub outcomes: Rc<Vec<Option<Outcome>>>,
    pub options: ViewOptions,
    /// The group whose figure is shown.
    pub group: Option<Arc<str>>,
    pub selected: Selected,
    pub filter: Filter,
    pub on_action: Callback<DocumentAction>,
    pub on_select: Callback<(Flavor, SelectionChange)>,
    pub on_setting: Callback<Setting>,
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

#[component]
fn Figures(FiguresProps { stage, runs }: &FiguresProps) -> Html {
    let room = use_node_ref();
    let (stage, runs) = (stage.clone(), runs.clone());
    let content = use_frame(room.clone()).map(|mut frame| {
        // On a narrow screen the stage is as tall as its content.
        if browser::prefers("(max-width: 760px)") {
            frame.height = 0;
        }
        match stage.group.clone() {
            Some(group) => html! { <group::GroupFigures {stage} {runs} {frame} {group} /> },
            None => html! { <cluster::ClusterFigures {stage} {runs} {frame} /> },
        }
    });
    html! { <div class="cluster-stage" tabindex="-1"><div ref={room} class="cluster-room">{ content }</div></div> }
}

/// Whether a running broker has loaded another version than that of `assignment.json`.
pub fn is_behind(scene: &Scene, broker: &SceneBroker) -> bool {
    broker.health != Health::Dead && broker.version != scene.file_version
}

pub fn coordinator_name(coordinator: Option<&str>) -> String {
    coordinator.map_or_else(|| t(keys::CLUSTER_NO_COORDINATOR), names::shown)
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
