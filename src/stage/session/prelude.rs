//! The state and the steps from which a lab starts.

use orrery_model::base::json::Json;
use orrery_model::base::time::Millis;
use orrery_model::kaas::file_names::is_secret;
use orrery_model::sim::Simulation;
use orrery_scenario::value::{members, object, string, text_of, with, without};
use orrery_scenario::written::{ClusterCommand, ClusterStep, WrittenStep};
use orrery_scenario::{Flavor, Head, head_json};
use serde_json::json;

use super::action::is_automatic;
use super::origin::{Files, Origin};
use super::projection::project;
use super::{Session, SessionError};

/// The fields of a head that describe its file and not its cluster.
const DESCRIPTION: [&str; 8] =
    ["$schema", "name", "title", "about", "notes", "evidence", "verified", "tags"];

/// A cluster at time 0.
pub struct InitialState {
    /// A scenario head without its volume.
    pub head: Json,
    files: Files,
}

/// What happens in a lab before clients connect.
pub struct Prelude {
    pub flavor: Flavor,
    pub initial: InitialState,
    /// The time and the steps of each action.
    pub actions: Vec<(Millis, Vec<Json>)>,
    pub end: Millis,
}

impl InitialState {
    /// Starts the cluster. The returned head has no volume.
    pub fn start(&self) -> Result<(Head, Simulation), SessionError> {
        let mut origin = Origin::new(self.head.clone(), self.files.clone())?;
        origin.head.setup.volume.clear();
        Ok((origin.head, origin.start))
    }

    /// The head and the files as a JSON array.
    pub fn to_text(&self) -> String {
        format!("[{},{}]", self.head.to_text(), json!(self.files))
    }

    /// The head of a scenario file with this name.
    pub fn file_head(&self, name: &str) -> Json {
        let mut head = Json::from(
            json!({"scenario": 1, "name": name, "title": "Lab recording", "recording": true}),
        );
        for field in members(&self.head) {
            head = with(head, &field.key, field.value.clone());
        }
        if self.files.is_empty() {
            return head;
        }
        with(head, "volume", object(self.files.iter().map(|(path, text)| (path, string(text)))))
    }
}

impl Prelude {
    pub fn empty(flavor: Flavor, head: Json) -> Self {
        Self {
            flavor,
            initial: InitialState { head, files: Files::new() },
            actions: Vec::new(),
            end: 0,
        }
    }

    /// The actions of a session, in its own system or the given one.
    pub fn of(session: &Session, flavor: Option<Flavor>) -> Result<Self, SessionError> {
        let origin = &session.history.origin;
        let flavor = flavor.unwrap_or(origin.head.flavor);
        let (scenario, projection) = project(origin, &session.script, flavor)?;
        let head = if flavor == origin.head.flavor {
            without(&origin.source, &DESCRIPTION)
        } else {
            without(&head_json(&scenario.head), &DESCRIPTION)
        };
        let setup = 0..projection.steps.first().map_or(scenario.steps.len(), |steps| steps.start);
        let actions = std::iter::once(setup).chain(projection.steps).filter_map(|range| {
            let steps = scenario.steps.get(range)?;
            let sources = steps.iter().map(|step| without(&step.source, &["at"]));
            Some((steps.first()?.at, sources.collect()))
        });
        let actions = actions.collect();
        let mut files = scenario.head.setup.volume;
        files.retain(|path, _| !is_secret(path));
        Ok(Self { flavor, initial: InitialState { head, files }, actions, end: session.end() })
    }

    /// The steps that switch on the clock and the elections, if these are manual at the end.
    pub fn mode_switches(&self) -> Vec<Json> {
        let is_manual = |switch: &ClusterStep| {
            let mode = ClusterCommand::from(switch);
            // The head's field has the name of the command.
            let initially = text_of(&self.initial.head, mode.into()) == Some("auto");
            let steps = self.actions.iter().flat_map(|(_, steps)| steps);
            !is_automatic(mode, steps).unwrap_or(initially)
        };
        let clock = (self.flavor == Flavor::Kaas).then_some(ClusterStep::AUTO_CLOCK);
        let switches = clock.into_iter().chain([ClusterStep::AUTO_ELECTIONS]);
        let needed = switches.filter(is_manual).map(WrittenStep::from);
        needed.map(WrittenStep::into_json).collect()
    }
}
