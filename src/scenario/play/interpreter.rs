//! Applies scenario steps to a simulation one at a time. This is the package's `Cluster`.

use std::borrow::Cow;

use orrery_model::base::error::ModelError;
use orrery_model::base::json::Json;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::kaas::cluster::Cluster;
use orrery_model::kafka::cluster as kafka;
use orrery_model::protocol::Cluster as _;
use orrery_model::protocol::api::ErrorCode;
use orrery_model::protocol::event::{Event, Inputs};
use orrery_model::protocol::handler::ResponseEnvelope;
use orrery_model::protocol::rules::Verdict;
use orrery_model::sim::{Simulation, System};
use serde::Serialize;
use serde_json::value::RawValue;

use super::journal::Journal;
use super::query::group_fields;
use crate::error::{Path, ScenarioError};
use crate::keys;
use crate::read::without_steps;
use crate::step::Action;
use crate::value::{
    array, brief, for_javascript, member, number, object, string, string_or_null, truth,
};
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

/// A response with the rule that decided it.
#[derive(Serialize)]
struct ExplainedResponse<'a> {
    request: Cow<'a, str>,
    at: Millis,
    response: Option<Box<RawValue>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<ErrorCode>,
    rule: &'a str,
    source: &'a str,
    verdict: Option<&'a str>,
    inputs: &'a Inputs,
}

impl Interpreter {
    /// Starts a cluster from a scenario head in which every field is optional.
    ///
    /// # Errors
    /// Every problem found, each with its JSON path, line and column.
    pub fn new(head: &str) -> Result<Self, RunError> {
        Self::on_volume(head, &[])
    }

    /// Like [`Self::new`], with the path below `__cluster` and the content of each file of a volume.
    pub fn on_volume(head: &str, files: &[(String, String)]) -> Result<Self, RunError> {
        let start = without_steps(read_json(head)?, files)?;
        Ok(Self {
            parser: StepParser::new(&start.head),
            simulation: start.start(None)?,
            journal: Journal::new(start),
        })
    }

    /// Applies a `cluster`, `client` or `request` step now. kaas also accepts `touch`.
    ///
    /// # Errors
    /// The step is invalid or the simulation rejects it. The state is then unchanged.
    pub fn apply(&mut self, step: &str) -> Result<(), RunError> {
        let source = read_json(step)?;
        let action = self.parse(&source)?;
        action
            .apply(
                crate::written::poll_variation_percent(&source),
                &mut self.simulation,
                None,
            )
            .map_err(|error| match error {
                ModelError::InvalidRequestStep { reason } => invalid(&Path::Root, &source, reason),
                error => error.into(),
            })?;
        self.journal.push(self.simulation.now(), step);
        if let Action::Request(request) = &action {
            self.parser.remember(request);
        } else if let Action::Client { id, command } = &action {
            self.parser.remember_client(id, command, &source)?;
        } else {
            let cluster = self.simulation.cluster();
            let topics = cluster.partition_counts().iter();
            self.parser.add_brokers(cluster.all_brokers());
            self.parser
                .set_topics(topics.map(|(topic, count)| (topic, *count)));
        }
        Ok(())
    }

    fn parse(&self, source: &Json) -> Result<Action, RunError> {
        let is_for_clients = ["request", "client"]
            .iter()
            .any(|key| member(source, key).is_some())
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

    /// Takes the responses since the last call, in order, as JSON:
    /// `[{request, at, response, rule, source, verdict, inputs}]`.
    pub fn take_responses(&mut self) -> String {
        let responses = self.simulation.drain_responses();
        let responses: Vec<_> = responses.iter().map(|each| self.explained(each)).collect();
        // Every key is a string, so serializing cannot fail.
        serde_json::to_string(&responses).unwrap_or_default()
    }

    fn explained<'a>(&'a self, envelope: &'a ResponseEnvelope) -> ExplainedResponse<'a> {
        let sent = self.simulation.network().request(envelope.request);
        let name = sent.and_then(|sent| sent.name.as_deref());
        let version = sent.map_or(u64::MAX, |sent| sent.version.unsigned_abs().into());
        let response = wire::response(&envelope.response, version, false);
        ExplainedResponse {
            request: name.map_or_else(|| envelope.request.to_string().into(), Cow::from),
            at: envelope.at,
            response: RawValue::from_string(for_javascript(&response).to_text()).ok(),
            error: Some(envelope.response.error()).filter(|error| *error != ErrorCode::None),
            rule: envelope.rule.id,
            source: envelope.rule.source,
            verdict: envelope.rule.verdict.map(Verdict::as_str),
            inputs: &envelope.inputs,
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
        self.simulation
            .system()
            .kaas()
            .ok()
            .map(|cluster| &**cluster)
    }

    /// The state of a Kafka cluster as JSON, `{at, brokers, groups, next}`; `null` for kaas.
    #[must_use]
    pub fn state(&self) -> String {
        match self.simulation.system() {
            System::Kafka(cluster) => kafka_state(cluster).to_text(),
            System::Kaas(_) => "null".to_owned(),
        }
    }
}

fn kafka_state(cluster: &kafka::Cluster) -> Json {
    let live: Vec<_> = cluster.live().collect();
    let brokers = cluster.broker_ids().map(|id| {
        let is_up = truth(live.contains(&id));
        object([("id", string(&**id)), ("up", is_up)])
    });
    let groups = cluster.group_ids().into_iter().map(|id| {
        let location = [
            ("id", string(&*id)),
            ("coordinator", string_or_null(cluster.coordinator(&id))),
            ("partition", number(cluster.partition(&id))),
        ];
        let group = cluster.resident_group(&id);
        let fields = group.map(|group| group_fields(&*group)).unwrap_or_default();
        object(location.into_iter().chain(fields))
    });
    let next = cluster.timers().map(|due| {
        object([
            ("at", number(due.at)),
            ("broker", string(&*due.broker)),
            ("what", string(due.what.as_str())),
            ("group", string_or_null(due.group.as_deref())),
            ("member", string_or_null(due.member.as_deref())),
        ])
    });
    object([
        ("at", number(cluster.now())),
        ("brokers", array(brokers)),
        ("groups", array(groups)),
        ("next", array(next)),
    ])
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
