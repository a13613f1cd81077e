//! A cluster of either system, driven by steps of the scenario format one at a time.

use std::collections::{BTreeMap, BTreeSet};

use super::look::group_json;
use super::mail::{Mail, Place, Unresolved};
use super::world::World;
use crate::base::error::ModelError;
use crate::base::json::Json;
use crate::base::messages::{Arg, Message, joined, keys};
use crate::base::time::Millis;
use crate::kaas::cluster::Cluster;
use crate::kafka::cluster as kafka;
use crate::protocol::event::Event;
use crate::protocol::handler::Answer;
use crate::protocol::rules::Verdict;
use crate::scenario::error::{Path, ScenarioError};
use crate::scenario::expand::Start;
use crate::scenario::schema::reference;
use crate::scenario::step::{Action, Request};
use crate::scenario::value::{
    NULL, array, brief, for_javascript, member, members, number, object, string, string_or_null,
    text, text_of, truth,
};
use crate::scenario::{
    ParseOptions, checked, checked_from, command, read_json, wire, with_defaults,
};

/// A cluster that takes one step after the other, as they come.
#[derive(Clone, Debug)]
pub struct Live {
    head: Json,
    /// Every broker that there was, the first one of the head first.
    brokers: Vec<String>,
    /// Requests by name, written out: later ones may take from them.
    named: BTreeMap<String, Json>,
    world: World,
    mail: Mail,
    /// Answers that nobody has taken yet.
    heard: Vec<Answer>,
}

/// Why a step was not taken. Nothing has changed then.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LiveError {
    /// It is no step, or the head no head.
    Form(ScenarioError),
    /// The cluster cannot do that.
    Model(ModelError),
}

impl Live {
    /// Starts a cluster from the head of a scenario, of which everything may be left out.
    ///
    /// # Errors
    /// Every problem found, each with its JSON path, line and column.
    pub fn new(head: &str) -> Result<Self, LiveError> {
        let head = with_defaults(read_json(head)?);
        if let Some(snapshot) = member(&head, "snapshot") {
            let message = Message::new(keys::REQUEST_SNAPSHOT);
            return Err(refusal(&Path::Root.key("snapshot"), snapshot, message));
        }
        let start = checked(&head, ParseOptions::default())?.head;
        Ok(Self {
            world: World::new(&start, start.seed.unwrap_or_default())?,
            brokers: Start::of(&head, &[]).brokers,
            head,
            named: BTreeMap::new(),
            mail: Mail::default(),
            heard: Vec::new(),
        })
    }

    /// Carries out a `cluster` step or sends a `request`; a kaas cluster also takes what only a session has:
    /// `touch`, `read`, `sweep`.
    ///
    /// # Errors
    /// Whatever is wrong with the step, or keeps the cluster from carrying it out.
    pub fn apply(&mut self, step: &str) -> Result<(), LiveError> {
        let source = read_json(step)?;
        let is_request = member(&source, "request").is_some();
        if let World::Kaas(cluster) = &mut self.world
            && !is_request
        {
            return Ok(cluster.apply(&command(step)?)?);
        }
        for field in ["at", "response", "pending"] {
            if let Some(value) = member(&source, field) {
                let message = Message::new(keys::REQUEST_STEP_FIELD).with("field", field);
                return Err(refusal(&Path::Root.key(field), value, message));
            }
        }
        self.hear();
        match self.read(&source)? {
            Some(Action::Request(request)) => self.send(&request, &source),
            Some(Action::Kafka(command)) => Ok(self.world.command(&command)?),
            _ => {
                let message = Message::new(keys::REQUEST_COMMAND_LATER);
                let message = message.with("command", brief(&source));
                Err(refusal(&Path::Root, &source, message))
            }
        }
    }

    fn send(&mut self, request: &Request, source: &Json) -> Result<(), LiveError> {
        let taken = |name: &&String| self.named.contains_key(*name);
        if let Some(name) = request.name.as_ref().filter(taken) {
            let message = Message::new(keys::SCENARIO_NAME_TWICE).with("value", name.as_str());
            return Err(refusal(&Path::Root.key("as"), source, message));
        }
        if let Err(Unresolved(message)) = self.mail.send(request, &mut self.world)? {
            return Err(refusal(&Path::Root, source, message));
        }
        if let Some(name) = &request.name {
            let written_out = self.written_out(name, request);
            self.named.insert(name.clone(), written_out);
        }
        Ok(())
    }

    /// Lets time pass up to a virtual ms.
    ///
    /// # Errors
    /// Time that goes back, or more than the model plays at once.
    pub fn advance_to(&mut self, t: Millis) -> Result<(), LiveError> {
        Ok(self.world.advance_to(t)?)
    }

    /// What happened since the last call, in order.
    pub fn take_events(&mut self) -> Vec<Event> {
        self.world.take_events()
    }

    /// Answers since the last call, in the order in which brokers gave them, as JSON:
    /// `[{request, at, response, rule, source, verdict, inputs}]`.
    pub fn take_answers(&mut self) -> String {
        self.hear();
        let answers = std::mem::take(&mut self.heard);
        let told = answers.iter().map(|answer| self.told(answer));
        array(told).to_text()
    }

    /// Takes in what brokers have answered, for later steps to refer to.
    fn hear(&mut self) {
        self.heard.extend(self.mail.collect(&mut self.world));
    }

    fn told(&self, answer: &Answer) -> Json {
        let name = self.mail.name(answer.request);
        let version = self.mail.version(answer.request);
        let response = wire::response(&answer.response, version.unwrap_or(u64::MAX), false);
        let inputs = answer.inputs.0.iter().map(|(name, value)| {
            let value = match value {
                Arg::Text(text) => string(&**text),
                Arg::Count(count) => number(count),
                Arg::Sentences(sentences) => string(joined(sentences, Message::text)),
            };
            (*name, value)
        });
        object([
            (
                "request",
                name.map_or_else(|| string(answer.request.to_string()), string),
            ),
            ("at", number(answer.at)),
            ("response", for_javascript(&response)),
            ("rule", string(answer.rule.id)),
            ("source", string(answer.rule.source)),
            (
                "verdict",
                string_or_null(answer.rule.verdict.map(Verdict::as_str)),
            ),
            ("inputs", object(inputs)),
        ])
    }

    /// The cluster, if it is one of kaas.
    #[must_use]
    pub fn kaas(&self) -> Option<&Cluster> {
        match &self.world {
            World::Kaas(cluster) => Some(cluster),
            World::Kafka(_) => None,
        }
    }

    /// A Kafka cluster as it is, as JSON: `{at, brokers, groups, next}`, where `next` is what will happen if
    /// nobody speaks.
    #[must_use]
    pub fn state(&self) -> String {
        match &self.world {
            World::Kafka(cluster) => self.state_of(cluster).to_text(),
            World::Kaas(_) => "null".to_owned(),
        }
    }

    fn state_of(&self, cluster: &kafka::Cluster) -> Json {
        let live: Vec<_> = cluster.live().collect();
        let brokers = cluster.broker_ids().map(|id| {
            let is_up = truth(live.contains(&id));
            object([("id", string(&**id)), ("up", is_up)])
        });
        let groups = self.world.group_ids().into_iter().map(|id| {
            let coordinator = cluster.leader(&id);
            let own = cluster.group(&id, None).map(|group| group_json(&group));
            let place = [
                ("id".to_owned(), string(&*id)),
                (
                    "coordinator".to_owned(),
                    string_or_null(coordinator.map(|id| &**id)),
                ),
                ("partition".to_owned(), number(cluster.partition(&id))),
            ];
            let own = own.as_ref().map(members).unwrap_or_default().iter();
            object(
                place
                    .into_iter()
                    .chain(own.map(|field| (field.key.clone(), field.value.clone()))),
            )
        });
        let next = cluster.deadlines().map(|due| {
            object([
                ("at", number(due.at)),
                ("broker", string(&*due.broker)),
                ("what", string(due.what)),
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

    /// Reads a step as the last one of a file that starts with the cluster as it is now, and with the requests
    /// that the step takes from.
    fn read(&mut self, step: &Json) -> Result<Option<Action>, LiveError> {
        let mut needed = BTreeSet::new();
        needs(step, &mut needed);
        let earlier = needed.iter().filter_map(|name| self.named.get(name));
        let mut steps: Vec<Json> = earlier.cloned().collect();
        let place = format!("$.steps[{}]", steps.len());
        steps.push(step.clone());
        let head = members(&self.head)
            .iter()
            .filter(|field| field.key != "steps");
        let head = head.map(|field| (field.key.clone(), field.value.clone()));
        let file = object(head.chain([("steps".to_owned(), array(steps))]));
        let mut start = Start::of(&file, &[]);
        for id in self.world.broker_ids() {
            if !self.brokers.iter().any(|known| **known == *id) {
                self.brokers.push(id.to_string());
            }
        }
        start.brokers.clone_from(&self.brokers);
        let topics = self.world.topics().iter();
        start.topics = topics
            .map(|(topic, partitions)| (topic.to_string(), (*partitions).into()))
            .collect();
        let mut scenario =
            checked_from(&file, start, ParseOptions::default()).map_err(|mut error| {
                for problem in &mut error.problems {
                    if let Some(rest) = problem.path.strip_prefix(&place) {
                        problem.path = format!("${rest}");
                    }
                }
                error
            })?;
        Ok(scenario.steps.pop().map(|step| step.action))
    }

    /// A request that was sent, as a step that takes from no other.
    fn written_out(&self, name: &str, request: &Request) -> Json {
        let body = self.mail.resolved(&request.body, Place::Pattern);
        object([
            ("as", string(name)),
            ("request", string(&*request.rpc)),
            ("apiVersion", number(request.version)),
            ("clientId", string(&*request.client_id)),
            ("broker", string(&*request.broker)),
            ("body", for_javascript(&body.unwrap_or(NULL))),
        ])
    }
}

fn refusal(path: &Path<'_>, value: &Json, message: Message) -> LiveError {
    ScenarioError::of(path.problem(value, message)).into()
}

/// Names of the requests that a step takes from.
pub(crate) fn needs(value: &Json, names: &mut BTreeSet<String>) {
    names.extend(text_of(value, "member").map(str::to_owned));
    if let Some((name, _)) = text(value).and_then(reference) {
        names.insert(name.to_owned());
    }
    for item in value.as_array().unwrap_or_default() {
        needs(item, names);
    }
    for field in members(value) {
        needs(&field.value, names);
    }
}

impl From<ScenarioError> for LiveError {
    fn from(error: ScenarioError) -> Self {
        Self::Form(error)
    }
}

impl From<ModelError> for LiveError {
    fn from(error: ModelError) -> Self {
        Self::Model(error)
    }
}
