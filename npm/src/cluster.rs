//! The package's `Cluster`.

use std::sync::Arc;

use orrery_analysis::plan::PlanStart;
use orrery_analysis::volume::{File, Gap, Volume};
use orrery_measure::offset_rows::stored_offsets;
use orrery_measure::ownership::impact::RunImpact;
use orrery_model::base::time::Millis;
use orrery_results::simulation::{Edited, Impact};
use orrery_scenario::state::State;
use orrery_scenario::value::{of_script, version_of};
use orrery_scenario::{Interpreter, read_json};
use orrery_session::scripted::{BrokerSet, ClusterEdit, Editor};
use orrery_session::{ScenarioAnswer, interpret_volume};
use wasm_bindgen::prelude::*;

use crate::convert::{to_js, to_json};
use crate::error::in_argument;
use crate::events::events_json;
use crate::files::{JsFile, accepted_assignment};
use crate::impact::no_failover;
use crate::output::answer;

/// A simulation that takes scenario steps one at a time.
#[wasm_bindgen]
pub struct Cluster {
    interpreter: Interpreter,
    editor: Editor,
    /// What the volume that it started on lacks.
    gaps: Vec<Gap>,
}

#[wasm_bindgen]
impl Cluster {
    /// Starts a cluster from a scenario head.
    #[wasm_bindgen(constructor)]
    pub fn new(head: &str) -> Result<Self, JsValue> {
        let interpreter = Interpreter::new(head).map_err(in_argument("head"))?;
        Ok(Self { interpreter, editor: Editor::default(), gaps: Vec::new() })
    }

    /// Starts a kaas cluster on the files of a volume.
    #[wasm_bindgen(js_name = onVolume)]
    pub fn on_volume(head: &str, files: Vec<JsFile>) -> Result<Self, JsValue> {
        let files = Vec::from_iter(files.into_iter().map(File::from));
        let volume = Volume::read(files.clone());
        accepted_assignment(&volume, "volume")?;
        let active = PlanStart::of_volume(&volume)
            .map(|start| start.cluster.active_groups())
            .unwrap_or_default();
        let fits = volume.version.simulated();
        let named = read_json(head).ok().and_then(|head| version_of(&of_script(head, fits)));
        let version = named.unwrap_or(fits);
        let texts = Vec::from_iter(volume.texts(&files, version));
        let editor = Editor::on_volume(active.iter().map(|id| id.as_str().into()).collect());
        let interpreter =
            interpret_volume(head, &texts, version, active).map_err(in_argument("head"))?;
        Ok(Self { interpreter, editor, gaps: volume.gaps() })
    }

    /// Applies a step.
    pub fn apply(&mut self, command: &str) -> Result<(), JsValue> {
        self.interpreter.apply(command).map_err(in_argument("command"))
    }

    /// Makes the page's edits, and returns their result as JSON. `pins` is JSON: a list of groups, each with its broker.
    pub fn edit(
        &mut self,
        count: Option<u32>,
        brokers: Option<Vec<String>>,
        alive: Option<Vec<String>>,
        pins: &str,
        assignment: Option<String>,
        language: &str,
    ) -> Result<String, JsValue> {
        let ids = |all: Vec<String>| Vec::from_iter(all.into_iter().map(Arc::from));
        let edit = ClusterEdit {
            assignment,
            brokers: count.map(BrokerSet::Count).or(brokers.map(ids).map(BrokerSet::Ids)),
            alive: alive.map(ids),
            pins: serde_json::from_str(pins).map_err(|error| error.to_string())?,
        };
        let edited = self.editor.edit(&mut self.interpreter, &edit);
        let mut edited = edited.map_err(|error| in_argument("changes")(error.0))?;
        edited.answer.limits.extend(self.gaps.iter().map(Gap::message));
        to_json(&Edited {
            moved: edited.moved,
            swept: edited.swept,
            answer: answer(edited.answer, language),
        })
    }

    /// Advances virtual time.
    #[wasm_bindgen(js_name = advanceTo)]
    pub fn advance_to(&mut self, ms: Millis) -> Result<(), JsValue> {
        self.interpreter.advance_to(ms).map_err(in_argument("ms"))
    }

    /// Takes the events since the last call, as JSON.
    pub fn events(&mut self) -> Result<String, JsValue> {
        events_json(self.interpreter.take_events())
    }

    /// Takes the responses since the last call, as JSON.
    pub fn answers(&mut self) -> Result<String, JsValue> {
        to_json(&self.interpreter.take_responses())
    }

    /// The impact on the simulated consumers so far, as JSON.
    pub fn impact(&self) -> Result<String, JsValue> {
        let simulation = self.interpreter.simulation();
        to_json(&Impact {
            no_failover: no_failover(simulation, "cluster"),
            impact: RunImpact::of(simulation),
        })
    }

    /// The answer for the steps so far.
    pub fn answer(&self, language: &str) -> Result<JsValue, JsValue> {
        let mut own = ScenarioAnswer::of_steps(&self.interpreter);
        own.limits.extend(self.gaps.iter().map(Gap::message));
        to_js(&answer(own, language))
    }

    /// The present `assignment.json`, if there is one that brokers can read.
    pub fn assignment(&self) -> Option<String> {
        Some(self.interpreter.kaas()?.file_view()?.assignment().to_text())
    }

    /// A group's stored offsets, as JSON.
    pub fn offsets(&self, group: &str) -> Result<String, JsValue> {
        to_json(&stored_offsets(self.interpreter.simulation(), group))
    }

    /// The current state, as JSON.
    pub fn state(&self) -> Result<String, JsValue> {
        to_json(&State::of(self.interpreter.simulation().system()))
    }
}
