//! Applies scenario steps to a simulation one at a time. This is the package's `Cluster`.

use orrery_model::base::error::ModelError;
use orrery_model::base::json::Json;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::kaas::cluster::Cluster;
use orrery_model::protocol::api::ErrorCode;
use orrery_model::protocol::event::{Event, Inputs};
use orrery_model::protocol::handler::ResponseEnvelope;
use orrery_model::protocol::rules::Verdict;
use orrery_model::protocol::version::Version;
use orrery_model::sim::{Retention, Simulation};
use serde::Serialize;

use super::journal::Journal;
use crate::error::{Path, ScenarioError};
use crate::keys;
use crate::read::without_steps;
use crate::step::Action;
use crate::value::{ForJavaScript, brief, member, of_script};
use crate::written::ClusterCommand;
use crate::{StepParser, command_from_json, read_json, wire};

/// A [`Simulation`] with input and output in the JSON of the scenario format.
#[derive(Clone, Debug)]
pub struct Interpreter {
    parser: StepParser,
    simulation: Simulation,
    journal: Journal,
}

/// Why a head or a step was rejected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunError {
    /// The text breaks a rule of the format.
    Format(ScenarioError),
    /// The simulation rejects it.
    Model(ModelError),
}

/// A response, with the rule that decided it.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ClusterAnswer {
    /// The name of the request, or its number.
    request: String,
    /// The request's API, such as `JoinGroup`.
    api: &'static str,
    /// The virtual time in ms at which the broker answered.
    at: Millis,
    /// It has Kafka's field names for the request's version. Error codes are names.
    #[cfg_attr(feature = "typescript", ts(type = "Record<string, unknown>"))]
    response: ForJavaScript,
    /// The first error code in the response, such as that of a refused commit. It is absent if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional, type = "string"))]
    error: Option<ErrorCode>,
    /// docs/RULES.md has its source.
    #[cfg_attr(feature = "typescript", ts(type = "RuleId"))]
    rule: &'static str,
    /// The file, and for Kafka the method, in the source of the real system.
    source: &'static str,
    /// What to think of a behaviour that surprises. `None` for others.
    verdict: Option<Verdict>,
    /// The values on which the rule decided.
    #[cfg_attr(feature = "typescript", ts(type = "MessageArgs"))]
    inputs: Inputs,
}

impl Interpreter {
    /// Starts a cluster from a scenario head in which every field is optional.
    ///
    /// # Errors
    /// Every problem found, each with its JSON path, line and column.
    pub fn new(head: &str) -> Result<Self, RunError> {
        Self::on_volume(head, &[], Version::default())
    }

    /// Like [`Self::new`], with the path below `__cluster` and the content of each file of a volume.
    /// `version` is that of the volume, which the head can replace.
    pub fn on_volume(
        head: &str,
        files: &[(String, String)],
        version: Version,
    ) -> Result<Self, RunError> {
        let start = without_steps(of_script(read_json(head)?, version), files)?;
        let mut simulation = start.start(None)?;
        simulation.set_retention(Retention::Events);
        Ok(Self { parser: StepParser::new(&start.head), simulation, journal: Journal::new(start) })
    }

    /// Applies a `cluster`, `client` or `request` step now. kaas also accepts `touch`.
    ///
    /// # Errors
    /// The step is invalid or the simulation rejects it. The state is then unchanged.
    pub fn apply(&mut self, step: &str) -> Result<(), RunError> {
        self.apply_parsed(read_json(step)?, step.len())
    }

    /// Like [`Self::apply`], for a step that the product has made. It can have any size.
    pub fn apply_own(&mut self, step: Json) -> Result<(), RunError> {
        self.apply_parsed(step, 0)
    }

    fn apply_parsed(&mut self, source: Json, bytes: usize) -> Result<(), RunError> {
        let action = self.parse(&source)?;
        action
            .apply(crate::written::poll_variation_percent(&source), &mut self.simulation, None)
            .map_err(|error| match error {
            ModelError::InvalidRequestStep { reason } => invalid(&Path::Root, &source, reason),
            error => error.into(),
        })?;
        self.journal.push(self.simulation.now(), source.clone(), bytes);
        if let Action::Request(request) = &action {
            self.parser.remember(request);
        } else if let Action::Client { id, command } = &action {
            self.parser.remember_client(id, command, &source)?;
        } else {
            let cluster = self.simulation.cluster();
            let topics = cluster.partition_counts().iter();
            self.parser.add_brokers(cluster.all_brokers());
            self.parser.set_topics(topics.map(|(topic, count)| (topic, *count)));
        }
        Ok(())
    }

    fn parse(&self, source: &Json) -> Result<Action, RunError> {
        let is_for_clients = ["request", "client"].iter().any(|key| member(source, key).is_some())
            || matches!(
                ClusterCommand::of(source),
                Some(
                    ClusterCommand::Lose
                        | ClusterCommand::Delay
                        | ClusterCommand::Fail
                        | ClusterCommand::Cut
                        | ClusterCommand::Heal
                )
            );
        if self.kaas().is_some() && !is_for_clients {
            return Ok(Action::Cluster(command_from_json(source)?));
        }
        for field in ["at", "response", "pending"] {
            if let Some(value) = member(source, field) {
                let message = Message::new(keys::REQUEST_STEP_FIELD).with("field", field);
                return Err(invalid(&Path::Root.key(field), value, message));
            }
        }
        match self.parser.parse(source)? {
            Action::Expect(_) | Action::Answer(_) => {
                let message =
                    Message::new(keys::REQUEST_COMMAND_LATER).with("command", brief(source));
                Err(invalid(&Path::Root, source, message))
            }
            action => Ok(action),
        }
    }

    /// Runs everything that is due up to and including `time`.
    ///
    /// # Errors
    /// As [`Simulation::advance_to`].
    pub fn advance_to(&mut self, time: Millis) -> Result<(), RunError> {
        Ok(self.simulation.advance_to(time)?)
    }

    /// Takes the events since the last call, in order.
    pub fn take_events(&mut self) -> Vec<Event> {
        self.simulation.drain_events()
    }

    /// Takes the responses since the last call, in order.
    pub fn take_responses(&mut self) -> Vec<ClusterAnswer> {
        let responses = self.simulation.drain_responses().into_iter();
        responses.map(|each| self.explained(each)).collect()
    }

    fn explained(&self, envelope: ResponseEnvelope) -> ClusterAnswer {
        let sent = self.simulation.network().request(envelope.request);
        let name = sent.and_then(|sent| sent.name.as_deref());
        let version = sent.map_or(u64::MAX, |sent| sent.version.unsigned_abs().into());
        let response = wire::response(&envelope.response, version, false);
        ClusterAnswer {
            request: name.map_or_else(|| envelope.request.to_string(), str::to_owned),
            api: envelope.response.name(),
            at: envelope.at,
            response: ForJavaScript(response),
            error: Some(envelope.response.error()).filter(|error| *error != ErrorCode::None),
            rule: envelope.rule.id,
            source: envelope.rule.source,
            verdict: envelope.rule.verdict,
            inputs: envelope.inputs,
        }
    }

    pub const fn simulation(&self) -> &Simulation {
        &self.simulation
    }

    pub const fn journal(&self) -> &Journal {
        &self.journal
    }

    /// The cluster, if the system is kaas.
    #[must_use]
    pub fn kaas(&self) -> Option<&Cluster> {
        self.simulation.system().kaas().ok().map(|cluster| &**cluster)
    }
}

fn invalid(path: &Path<'_>, value: &Json, message: Message) -> RunError {
    ScenarioError::of(path.problem(value, message)).into()
}

impl From<ScenarioError> for RunError {
    fn from(error: ScenarioError) -> Self {
        Self::Format(error)
    }
}

impl From<ModelError> for RunError {
    fn from(error: ModelError) -> Self {
        Self::Model(error)
    }
}
