//! `client` steps. docs/SCENARIO.md, Clients.

use std::sync::Arc;

use orrery_model::assignor::{Assignor, Partition};
use orrery_model::base::json::Json;
use orrery_model::base::json::de::{Entries, Envelope, Mismatch, Node};
use orrery_model::client::positions::name;
use orrery_model::client::{Command, GroupProtocol, OffsetReset, Pause, Settings};
use orrery_model::kaas::offsets::parse_key;
use serde::{Deserialize, Serialize};

use super::constraint::report_combination;
use super::types::{
    Assignors, BrokerId, ClientCount, GroupId, InstanceId, Name, NonEmpty, Offset, Offsets,
    Percent, Positive, PositiveOrNull, ShortMs, TopicNames, TransactionalId, Unsigned,
};
use crate::step::Action;
use crate::value::number_of;

/// A `client` step.
#[derive(Serialize, Deserialize, strum::EnumDiscriminants)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
#[strum_discriminants(
    name(ClientCommand),
    derive(strum::EnumString),
    strum(serialize_all = "camelCase")
)]
pub enum ClientStep {
    Start(Box<Start>),
    Stop { id: Name, leave_group: Option<bool> },
    Crash { id: Name },
    Pause { id: Name, what: Option<Paused> },
    Resume { id: Name },
    Commit { id: Name, offsets: Option<Offsets> },
    Subscribe { id: Name, topics: Option<TopicNames>, regex: Option<NonEmpty> },
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Protocol {
    Classic,
    Consumer,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Paused {
    Process,
    Poll,
}

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Start {
    pub id: Name,
    pub group: GroupId,
    pub count: Option<ClientCount>,
    pub topics: Option<TopicNames>,
    pub assignor: Option<Assignors>,
    pub group_instance_id: Option<InstanceId>,
    pub session_timeout_ms: Option<ShortMs>,
    pub heartbeat_interval_ms: Option<Positive>,
    pub max_poll_interval_ms: Option<Positive>,
    pub client_id: Option<Arc<str>>,
    pub bootstrap: Option<BrokerId>,
    pub poll_ms: Option<ShortMs>,
    pub records_per_second: Option<Unsigned>,
    pub auto_commit_interval_ms: Option<PositiveOrNull>,
    pub metadata_max_age_ms: Option<Positive>,
    pub transactional_id: Option<TransactionalId>,
    pub transaction_ms: Option<Positive>,
    pub transaction_timeout_ms: Option<Positive>,
    pub group_protocol: Option<Protocol>,
    pub remote_assignor: Option<NonEmpty>,
    pub regex: Option<NonEmpty>,
    /// The consumer's settings have no field for it, so [`poll_variation_percent`] reads it from the step.
    pub poll_variation_percent: Option<Percent>,
    pub polls_when_idle: Option<bool>,
    pub assign_ms: Option<ShortMs>,
    pub revoke_ms: Option<ShortMs>,
    pub produced_per_second: Option<Unsigned>,
    pub auto_offset_reset: Option<OffsetReset>,
}

/// By how much a `start` step lets the time between two polls vary.
pub fn poll_variation_percent(step: &Json) -> u32 {
    number_of(step, "pollVariationPercent")
}

pub(super) fn parse(node: Node<'_>, envelope: &Envelope<'_>) -> Option<Action> {
    if node.get("topics").is_some() && node.get("regex").is_some() {
        report_combination(node, "topics, regex");
        return None;
    }
    let (Name(id), command) = match node.parse_in(envelope)? {
        ClientStep::Start(start) => start.into_command(),
        ClientStep::Stop { id, leave_group: leaves } => (id, Command::Stop { leaves }),
        ClientStep::Crash { id } => (id, Command::Crash),
        ClientStep::Pause { id, what } => match what {
            Some(Paused::Poll) => (id, Command::Pause(Pause::Poll)),
            Some(Paused::Process) | None => (id, Command::Pause(Pause::Process)),
        },
        ClientStep::Resume { id } => (id, Command::Resume),
        ClientStep::Commit { id, offsets } => (id, Command::Commit(offsets.map(by_partition))),
        ClientStep::Subscribe { id, topics, regex } => match (topics, regex) {
            (Some(topics), _) => (id, Command::Subscribe(topics.0)),
            (_, Some(regex)) => (id, Command::SubscribeRegex(regex.0)),
            (None, None) => {
                node.mismatch(Mismatch::MissingField("topics"));
                return None;
            }
        },
    };
    let command = Box::new(command);
    Some(Action::Client { id, command })
}

impl ClientStep {
    /// The step that gives a consumer this command.
    pub fn new(consumer: &str, command: &Command) -> Self {
        let id = consumer.into();
        let start = |settings, count| {
            let start = Start::new(consumer, settings);
            Self::Start(Box::new(Start { count, ..start }))
        };
        match command {
            Command::Start(settings) => start(settings, None),
            Command::StartAll(settings, count) => start(settings, Some(ClientCount(*count))),
            Command::Stop { leaves } => Self::Stop { id, leave_group: *leaves },
            Command::Crash => Self::Crash { id },
            Command::Pause(pause) => {
                Self::Pause { id, what: (*pause == Pause::Poll).then_some(Paused::Poll) }
            }
            Command::Resume => Self::Resume { id },
            Command::Commit(offsets) => {
                Self::Commit { id, offsets: offsets.as_deref().map(by_name) }
            }
            Command::Subscribe(topics) => {
                Self::Subscribe { id, topics: Some(TopicNames(topics.clone())), regex: None }
            }
            Command::SubscribeRegex(regex) => {
                Self::Subscribe { id, topics: None, regex: Some(NonEmpty(regex.clone())) }
            }
        }
    }
}

impl Start {
    /// Omits the settings that have their default.
    pub fn new(id: &str, settings: &Settings) -> Self {
        let defaults = Settings::new(settings.group.clone());
        let changed = |setting: fn(&Settings) -> u32| {
            Some(setting(settings)).filter(|value| *value != setting(&defaults))
        };
        let common = Self {
            id: id.into(),
            group: GroupId(settings.group.to_string()),
            topics: (settings.topics.clone().map(TopicNames)).filter(|_| settings.regex.is_none()),
            regex: settings.regex.clone().map(NonEmpty),
            group_instance_id: Some(InstanceId(settings.instance.clone())),
            max_poll_interval_ms: changed(|of| of.max_poll_interval_ms).map(Positive),
            client_id: settings.client_id.clone(),
            bootstrap: settings.bootstrap.as_deref().map(BrokerId::from),
            poll_ms: changed(|of| of.poll_ms).map(ShortMs),
            polls_when_idle: settings.polls_when_idle.then_some(true),
            assign_ms: changed(|of| of.assign_ms).map(ShortMs),
            revoke_ms: changed(|of| of.revoke_ms).map(ShortMs),
            records_per_second: changed(|of| of.records_per_second).map(Unsigned),
            produced_per_second: settings.produced_per_second.map(Unsigned),
            auto_offset_reset: Some(settings.auto_offset_reset)
                .filter(|reset| *reset != defaults.auto_offset_reset),
            auto_commit_interval_ms: Some(PositiveOrNull(settings.auto_commit_interval_ms)),
            metadata_max_age_ms: changed(|of| of.metadata_max_age_ms).map(Positive),
            transactional_id: settings.transactional_id.clone().map(TransactionalId),
            transaction_ms: changed(|of| of.transaction_ms).map(Positive),
            transaction_timeout_ms: changed(|of| of.transaction_timeout_ms).map(Positive),
            ..Self::default()
        };
        // The format rejects the settings of the other protocol, as the Java consumer does.
        match settings.group_protocol {
            GroupProtocol::Classic => Self {
                assignor: (settings.assignors != defaults.assignors)
                    .then(|| Assignors::list(&settings.assignors)),
                session_timeout_ms: changed(|of| of.session_timeout_ms).map(ShortMs),
                heartbeat_interval_ms: changed(|of| of.heartbeat_interval_ms).map(Positive),
                ..common
            },
            GroupProtocol::Consumer => Self {
                group_protocol: Some(Protocol::Consumer),
                remote_assignor: settings.remote_assignor.clone().map(NonEmpty),

                ..common
            },
        }
    }

    /// The step with this variation of the time between polls.
    #[must_use]
    pub fn varying(self, percent: u32) -> Self {
        Self { poll_variation_percent: (percent > 0).then_some(Percent(percent)), ..self }
    }

    /// Fills in the defaults of the Java consumer.
    fn into_command(self) -> (Name, Command) {
        let assignors = match self.assignor {
            Some(names) => names.0.into_vec(),
            None => vec!["range".to_owned()],
        };
        let defaults = Settings::new(self.group.0.into());
        let settings = Settings {
            group: defaults.group,
            group_protocol: match self.group_protocol {
                Some(Protocol::Consumer) => GroupProtocol::Consumer,
                Some(Protocol::Classic) | None => GroupProtocol::Classic,
            },
            remote_assignor: self.remote_assignor.map(|name| name.0),
            regex: self.regex.map(|regex| regex.0),
            topics: self.topics.map(|topics| topics.0),
            assignors: assignors.iter().filter_map(|name| Assignor::from_setting(name)).collect(),
            instance: self.group_instance_id.and_then(|id| id.0),
            session_timeout_ms: self
                .session_timeout_ms
                .map_or(defaults.session_timeout_ms, |ms| ms.0),
            heartbeat_interval_ms: self
                .heartbeat_interval_ms
                .map_or(defaults.heartbeat_interval_ms, |ms| ms.0),
            max_poll_interval_ms: self
                .max_poll_interval_ms
                .map_or(defaults.max_poll_interval_ms, |ms| ms.0),
            client_id: self.client_id,
            bootstrap: self.bootstrap.map(|id| id.0.into()),
            poll_ms: self.poll_ms.map_or(defaults.poll_ms, |ms| ms.0),
            polls_when_idle: self.polls_when_idle.unwrap_or(defaults.polls_when_idle),
            assign_ms: self.assign_ms.map_or(defaults.assign_ms, |ms| ms.0),
            revoke_ms: self.revoke_ms.map_or(defaults.revoke_ms, |ms| ms.0),
            records_per_second: self
                .records_per_second
                .map_or(defaults.records_per_second, |rate| rate.0),
            produced_per_second: self.produced_per_second.map(|rate| rate.0),
            auto_offset_reset: self.auto_offset_reset.unwrap_or(defaults.auto_offset_reset),
            auto_commit_interval_ms: self.auto_commit_interval_ms.and_then(|ms| ms.0),
            metadata_max_age_ms: self
                .metadata_max_age_ms
                .map_or(defaults.metadata_max_age_ms, |ms| ms.0),
            transactional_id: self.transactional_id.map(|id| id.0),
            transaction_ms: self.transaction_ms.map_or(defaults.transaction_ms, |ms| ms.0),
            transaction_timeout_ms: self
                .transaction_timeout_ms
                .map_or(defaults.transaction_timeout_ms, |ms| ms.0),
        };
        match self.count {
            Some(count) => (self.id, Command::StartAll(settings, count.0)),
            None => (self.id, Command::Start(settings)),
        }
    }
}

/// Skips partitions and offsets that Kafka cannot represent.
fn by_partition(offsets: Offsets) -> Vec<(Partition, i64)> {
    let offsets = offsets.0.into_iter().filter_map(|(key, offset)| {
        let (topic, partition) = parse_key(&key)?;
        let topic = Arc::from(topic);
        Some((Partition { topic, partition }, offset.0.try_into().ok()?))
    });
    offsets.collect()
}

fn by_name(offsets: &[(Partition, i64)]) -> Offsets {
    let entry = |(partition, offset): &(_, i64)| (name(partition), Offset((*offset).into()));
    Offsets(Entries(offsets.iter().map(entry).collect()))
}
