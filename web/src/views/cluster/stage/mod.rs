//! The figures of the shown runs: the cluster or one group, each with its chart, above the timeline.

mod actions;
mod card;
mod cells;
mod chip;
mod cluster;
mod grid;
mod group;
mod keyboard;
mod marks;
mod placement;
mod runs;
mod table;
mod timeline;
mod travel;

use std::ops::Deref;
use std::rc::Rc;
use std::sync::Arc;

use orrery::assignment::Health;
use orrery::figure::Frame;
use orrery::scenario::Flavor;
use orrery::session::{Headline, Run, Scene, SceneBroker, Session};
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
use crate::widgets::same::{Same, SameArc};
use crate::widgets::size::use_frame;

/// The style sheet extends the stage by as much.
const SCROLL_BAR_WIDTH: i32 = 12;

#[derive(Clone, PartialEq, Properties)]
pub struct StageProps {
    pub document: Document,
    /// The answer at the position.
    pub told: Rc<Option<Headline>>,
    pub options: ViewOptions,
    /// The group whose figure is shown.
    pub group: Option<Arc<str>>,
    /// The session after an edit that the user is considering.
    pub preview: Option<Same<Session>>,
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

/// The figures of some runs, which scroll, and the timeline below them.
#[derive(Clone, PartialEq, Properties)]
pub struct Stacked {
    stage: StageProps,
    runs: Vec<ShownRun>,
    /// The room for both.
    frame: Frame,
}

#[component]
fn Figures(FiguresProps { stage, runs }: &FiguresProps) -> Html {
    let whole = use_node_ref();
    let content = use_frame(whole.clone()).map(|mut frame| {
        // On a narrow screen the stage is as tall as its content. Elsewhere it leaves room for its scroll bar.
        match browser::prefers("(max-width: 760px)") {
            true => frame.height = 0,
            false => frame.width -= SCROLL_BAR_WIDTH,
        }
        let stacked = Stacked {
            stage: stage.clone(),
            runs: runs.clone(),
            frame,
        };
        match stage.group {
            Some(_) => html! { <group::GroupStage ..stacked /> },
            None => html! { <placement::ClusterStage ..stacked /> },
        }
    });
    html! { <div ref={whole} class="cluster-figures" tabindex="-1">{ content }</div> }
}

fn stacked(upper: Html, lower: Html) -> Html {
    html! { <><div class="cluster-stage">{ upper }</div><div class="cluster-dock">{ lower }</div></> }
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
