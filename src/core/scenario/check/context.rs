//! What the head and the earlier steps have declared.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize, io};
use orrery_model::base::json::{Json, Kind};
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::client::GroupProtocol;
use orrery_model::kafka::config::Config;

use super::messages::{flavor_only, no_broker, other_flavor_command};
use crate::check::problems::need;
use crate::error::{Path, Problem};
use crate::fields::{Api, api};
use crate::keys;
use crate::reference::reference;
use crate::step::{Action, Request};
use crate::syntax::{Content, StepSyntax};
use crate::value::unsigned;
use crate::{Flavor, Head};

/// The brokers, topics, requests and clients that the next step may name.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub struct Context {
    pub(crate) flavor: Flavor,
    /// Every broker so far, including removed ones. The first is the default receiver of requests.
    pub(crate) brokers: Vec<String>,
    /// Partition counts by topic.
    pub(crate) topics: BTreeMap<String, u32>,
    /// The partition count of `__consumer_offsets`.
    pub(super) partitions: u64,
    /// The settings that a Kafka broker starts with.
    pub(super) config: Config,
    /// The settings of the Kafka brokers that have restarted.
    pub(super) restarted: BTreeMap<String, Config>,
    pub(super) requests: Arc<BTreeMap<String, Arc<NamedRequest>>>,
    /// The latest expectation about each request's response.
    pub(super) responses: BTreeMap<String, ResponseState>,
    /// The group protocol of each client, or `None` if it has stopped.
    pub(super) clients: BTreeMap<String, Option<GroupProtocol>>,
    /// The clients whose last step was `stop`. They may still be closing, so they can crash.
    pub(super) closing: BTreeSet<String>,
    pub(super) at: Millis,
    /// The number of steps so far that can change state.
    pub(super) mutations: u32,
}

#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(super) struct NamedRequest {
    pub(super) request: Request,
    #[borsh(serialize_with = "save_api", deserialize_with = "restore_api")]
    pub(super) api: &'static Api,
    pub(super) sent_at: Millis,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(super) enum ResponseState {
    Received,
    Lost,
    /// Pending at this time, after this number of mutations.
    Pending(Millis, u32),
}

fn save_api(api: &&Api, writer: &mut impl io::Write) -> io::Result<()> {
    api.name.serialize(writer)
}

fn restore_api(reader: &mut impl io::Read) -> io::Result<&'static Api> {
    api(&String::deserialize_reader(reader)?).ok_or_else(|| io::ErrorKind::InvalidData.into())
}

pub(super) type Checked = Result<(), Problem>;

impl Context {
    pub(crate) fn new(head: &Head) -> Self {
        Self {
            brokers: head.brokers().to_vec(),
            topics: match head.flavor {
                Flavor::Kafka => head.kafka.topics.clone(),
                Flavor::Kaas => head.setup.topics.clone().unwrap_or_default(),
            },
            partitions: head.kafka.config.offsets_topic_num_partitions.into(),
            config: head.kafka.config,
            ..Self::empty(head.flavor)
        }
    }

    pub(crate) fn empty(flavor: Flavor) -> Self {
        Self {
            flavor,
            brokers: Vec::new(),
            topics: BTreeMap::new(),
            partitions: Config::default().offsets_topic_num_partitions.into(),
            config: Config::default(),
            restarted: BTreeMap::new(),
            requests: Arc::default(),
            responses: BTreeMap::new(),
            clients: BTreeMap::new(),
            closing: BTreeSet::new(),
            at: 0,
            mutations: 0,
        }
    }

    /// Checks the next step, which runs at `at`, and records what it declares.
    pub(crate) fn step(
        &mut self,
        step: StepSyntax,
        source: &Json,
        at: Millis,
        path: &Path<'_>,
    ) -> Result<Action, Vec<Problem>> {
        self.advance(at, source, path)?;
        let action = match step.content {
            Content::Request(request) => return self.request_step(*request, source, path),
            Content::OtherFlavor => {
                return Err(other_flavor_command(source, self.flavor, path).into());
            }
            Content::RollingRestart(_) => {
                return Err(path.problem(source, keys::SCENARIO_ROLLING_RESTART.into()).into());
            }
            Content::Action(action) => action,
        };
        need(
            self.is_kaas() || !KAAS_STEPS.contains(&step.kind),
            &path.key(step.kind),
            source,
            || flavor_only(step.kind, "kaas"),
        )?;
        match &action {
            Action::Answer(expected) => self.response(expected, source, path)?,
            Action::Expect(_) => self.expectation(step.kind, source, path)?,
            Action::Client { id, command } => self.client(id, command, source, path)?,
            Action::Kafka(command) => {
                self.cluster(source, path)?;
                self.broker_settings(command, source, path)?;
            }
            _ => self.cluster(source, path)?,
        }
        if matches!(step.kind, "cluster" | "client") {
            self.mutations += 1;
        }
        Ok(action)
    }

    fn advance(&mut self, at: Millis, source: &Json, path: &Path<'_>) -> Checked {
        let not_before = |key, time: Millis, limit: Millis| {
            need(time >= limit, &path.key(key), field(source, key), || {
                Message::new(keys::SCENARIO_TIME_BACK).with("value", time).with("limit", limit)
            })
        };
        not_before("at", at, self.at)?;
        self.at = at;
        let until = source.get("until").and_then(unsigned);
        not_before("until", until.unwrap_or(at), at)
    }

    pub(super) fn is_kaas(&self) -> bool {
        self.flavor == Flavor::Kaas
    }

    pub(super) fn broker(&self, id: Option<&str>, path: &Path<'_>, value: &Json) -> Checked {
        match id {
            Some(id) if !self.brokers.iter().any(|known| known == id) => {
                Err(path.problem(value, no_broker(id, &self.brokers)))
            }
            _ => Ok(()),
        }
    }

    /// Checks a reference. With `needs_response`, its request must not be pending.
    pub(super) fn reference(&self, value: &Json, path: &Path<'_>, needs_response: bool) -> Checked {
        let text = value.as_str().unwrap_or_default();
        let Some((name, rest)) = reference(text) else {
            return Ok(());
        };
        if let Some(named) = self.requests.get(name) {
            let version = named.request.version;
            need(named.api.has_response_path(rest, version), path, value, || {
                Message::new(keys::SCENARIO_REFERENCE_FIELD)
                    .with("value", text)
                    .with("request", &*named.api.name)
                    .with("version", version)
            })?;
            return need(!needs_response || !self.is_pending(name), path, value, || {
                Message::new(keys::SCENARIO_PENDING).with("value", name)
            });
        }
        need(self.clients.contains_key(name), path, value, || {
            Message::new(keys::SCENARIO_REFERENCE_UNKNOWN).with("value", text)
        })?;
        let is_known = CLIENT_FIELDS.contains(&rest.trim_start_matches('.'));
        need(is_known, path, value, || {
            Message::new(keys::SCENARIO_REFERENCE_CLIENT)
                .with("value", text)
                .with("known", CLIENT_FIELDS.join(", "))
        })
    }

    /// Whether the file expects the request to be pending and nothing has happened since.
    pub(super) fn is_pending(&self, name: &str) -> bool {
        self.responses.get(name) == Some(&ResponseState::Pending(self.at, self.mutations))
    }
}

/// The value to point at for a problem with a field: the field or, if it is omitted, the step.
pub(super) fn field<'j>(step: &'j Json, key: &str) -> &'j Json {
    step.get(key).unwrap_or(step)
}

/// Calls `check` with the name, path and value of each reference in `value`.
pub(super) fn each_reference(
    value: &Json,
    path: &Path<'_>,
    check: &dyn Fn(&str, &Path<'_>, &Json) -> Checked,
) -> Checked {
    match &value.kind {
        Kind::String(text) => reference(text).map_or(Ok(()), |(name, _)| check(name, path, value)),
        Kind::Array(items) => items
            .iter()
            .enumerate()
            .try_for_each(|(index, item)| each_reference(item, &path.index(index), check)),
        Kind::Object(fields) => fields
            .iter()
            .try_for_each(|field| each_reference(&field.value, &path.key(&field.key), check)),
        _ => Ok(()),
    }
}

const KAAS_STEPS: &[&str] = &["expectEntry", "expectApplied", "expectFile", "expectLog"];

const CLIENT_FIELDS: &[&str] = &["memberId", "generationId", "coordinator"];
