//! Checks of `cluster` and `client` steps.

use orrery_model::base::cast::u64_of;
use orrery_model::base::json::Json;
use orrery_model::base::limits::CLIENTS_MAX;
use orrery_model::base::messages::Message;
use orrery_model::base::re2;
use orrery_model::client::{Command, GroupProtocol, numbered};
use orrery_model::kafka::cluster as kafka;
use orrery_model::protocol::api::node_id;

use super::context::{Checked, Context, field};
use super::escapes_volume;
use super::head::consumer_heartbeat;
use super::messages::{name_taken, no_client, no_partition, same_node};
use crate::check::problems::need;
use crate::error::Path;
use crate::keys;
use crate::syntax;
use crate::value::{brief_text, integer, list, member, text, text_of};
use crate::written::ClusterCommand::{
    self, Add, AddPartitions, CreateTopic, DeleteTopic, Leader, Restart,
};

impl Context {
    pub(super) fn cluster(&mut self, step: &Json, path: &Path<'_>) -> Checked {
        let command = ClusterCommand::of(step);
        let field = |key: &str| member(step, key);
        if let (Some(Add), Some(value), Some(id)) =
            (command, field("broker"), text_of(step, "broker"))
        {
            let same =
                self.brokers.iter().find(|other| **other != id && node_id(other) == node_id(id));
            if let Some(other) = same {
                return Err(path.key("broker").problem(value, same_node(id, other)));
            }
            self.brokers.push(id.to_owned());
        }
        for key in ["broker", "to", "from"] {
            if let Some(value) = field(key) {
                self.broker(text(value), &path.key(key), value)?;
            }
        }
        let readers = field("apply").and_then(list).unwrap_or_default();
        for (at, value) in readers.iter().enumerate() {
            self.broker(text(value), &path.key("apply").index(at), value)?;
        }
        if let (Some(Leader), Some(value)) = (command, field("partition")) {
            self.offsets_partition(value, &path.key("partition"))?;
        }
        self.topic(command, step, path)?;
        if let (Some(Restart), Some(config)) = (command, field("config")) {
            let problems = syntax::config(config, self.flavor, &path.key("config")).err();
            if let Some(problem) = problems.into_iter().flatten().next() {
                return Err(problem);
            }
        }
        if let (Some(value), Some(id)) = (field("id"), text_of(step, "id")) {
            need(self.clients.contains_key(id), &path.key("id"), value, || no_client(id))?;
        }
        volume_path(step, path)
    }

    /// Checks the settings of a restart together with those that the broker keeps.
    pub(super) fn broker_settings(
        &mut self,
        command: &kafka::Command,
        step: &Json,
        path: &Path<'_>,
    ) -> Checked {
        match command {
            kafka::Command::Restart { broker, config, .. } => {
                let mut merged = self.restarted.get(broker).copied().unwrap_or(self.config);
                for (key, value) in config {
                    merged.set(key, value);
                }
                consumer_heartbeat(&merged).map_err(|message| {
                    path.key("config").problem(field(step, "config"), message)
                })?;
                self.restarted.insert(broker.clone(), merged);
            }
            kafka::Command::Remove { broker } => {
                self.restarted.remove(broker);
            }
            _ => {}
        }
        Ok(())
    }

    /// One partition of the offsets topic, or a list of them.
    fn offsets_partition(&self, value: &Json, path: &Path<'_>) -> Checked {
        let all = list(value).unwrap_or(std::slice::from_ref(value)).iter();
        for (one, number) in all.filter_map(|one| Some((one, integer(one)?))) {
            need(number < self.partitions.into(), path, one, || {
                no_partition(&number.to_string(), self.partitions)
            })?;
        }
        Ok(())
    }

    fn topic(&mut self, command: Option<ClusterCommand>, step: &Json, path: &Path<'_>) -> Checked {
        let (Some(value), Some(topic)) = (member(step, "topic"), text_of(step, "topic")) else {
            return Ok(());
        };
        let path = path.key("topic");
        let partitions =
            member(step, "partitions").and_then(|count| u32::try_from(integer(count)?).ok());
        let known = self.topics.get(topic).copied();
        match (command, known) {
            (Some(CreateTopic), Some(_)) => {
                return Err(path.problem(
                    value,
                    Message::new(keys::SCENARIO_TOPIC_EXISTS).with("value", brief_text(topic)),
                ));
            }
            (Some(AddPartitions | DeleteTopic), None) => {
                return Err(path.problem(
                    value,
                    Message::new(keys::SCENARIO_TOPIC_UNKNOWN).with("value", brief_text(topic)),
                ));
            }
            (Some(AddPartitions), Some(had)) if partitions.is_none_or(|total| total <= had) => {
                let message =
                    Message::new(keys::SCENARIO_TOPIC_SHRINKS).with("value", brief_text(topic));
                return Err(path.problem(value, message.with("limit", had)));
            }
            (Some(DeleteTopic), Some(_)) => {
                self.topics.remove(topic);
            }
            _ => {
                self.topics.insert(topic.to_owned(), partitions.unwrap_or(1));
            }
        }
        Ok(())
    }

    pub(crate) fn client(
        &mut self,
        id: &str,
        command: &Command,
        step: &Json,
        path: &Path<'_>,
    ) -> Checked {
        let fail = |message| Err(path.key("id").problem(field(step, "id"), message));
        let (started, settings) = match (command, self.running_protocol(id)) {
            (Command::Start(settings), _) => (vec![id.to_owned()], settings),
            (Command::StartAll(settings, count), _) => {
                let ids = (0..*count).map(|number| numbered(id, number.into()));
                (ids.collect(), settings)
            }
            (Command::Crash, None) if self.closing.remove(id) => return Ok(()),
            (_, None) => return fail(Message::new(keys::SCENARIO_CLIENT_DOWN).with("value", id)),
            (Command::Stop { .. } | Command::Crash, _) => {
                self.clients.insert(id.to_owned(), None);
                if *command != Command::Crash {
                    self.closing.insert(id.to_owned());
                }
                return Ok(());
            }
            (_, Some(protocol)) => return protocol_fields(protocol, step, path),
        };
        for id in started {
            if self.running_protocol(&id).is_some() || self.requests.contains_key(&id) {
                return fail(name_taken(&id));
            }
            self.closing.remove(&id);
            self.clients.insert(id, Some(settings.group_protocol));
        }
        protocol_fields(settings.group_protocol, step, path)?;
        if let Some(value) = member(step, "bootstrap") {
            self.broker(text(value), &path.key("bootstrap"), value)?;
        }
        let count = u64_of(self.clients.len());
        if count > CLIENTS_MAX {
            return fail(
                Message::new(keys::SCENARIO_CONSUMERS)
                    .with("count", count)
                    .with("limit", CLIENTS_MAX),
            );
        }
        Ok(())
    }

    fn running_protocol(&self, client: &str) -> Option<GroupProtocol> {
        self.clients.get(client).copied().flatten()
    }
}

/// Checks that a client step has no setting of the other group protocol.
fn protocol_fields(protocol: GroupProtocol, step: &Json, path: &Path<'_>) -> Checked {
    let (other, fields): (_, &[&str]) = match protocol {
        GroupProtocol::Classic => (GroupProtocol::Consumer, &["remoteAssignor"]),
        GroupProtocol::Consumer => {
            (GroupProtocol::Classic, &["assignor", "sessionTimeoutMs", "heartbeatIntervalMs"])
        }
    };
    let Some(&name) = fields.iter().find(|name| member(step, name).is_some()) else {
        return client_pattern(protocol, step, path);
    };
    let message = Message::new(keys::SCENARIO_CLIENT_PROTOCOL)
        .with("field", name)
        .with("protocol", other.as_str());
    Err(path.key(name).problem(field(step, name), message))
}

/// A classic consumer compiles its own pattern. Under the consumer protocol, the coordinator rejects an invalid one.
fn client_pattern(protocol: GroupProtocol, step: &Json, path: &Path<'_>) -> Checked {
    let is_invalid = |regex: &&str| protocol == GroupProtocol::Classic && !re2::is_valid(regex);
    let Some(regex) = text_of(step, "regex").filter(is_invalid) else {
        return Ok(());
    };
    let message = Message::new(keys::SCENARIO_CLIENT_PATTERN).with("value", brief_text(regex));
    Err(path.key("regex").problem(field(step, "regex"), message))
}

/// Checks that the `path` of a step, if any, stays inside `__cluster`.
pub(crate) fn volume_path(step: &Json, path: &Path<'_>) -> Checked {
    let Some(file) = text_of(step, "path").filter(|file| escapes_volume(file)) else {
        return Ok(());
    };
    let message = Message::new(keys::SCENARIO_PATH).with("value", brief_text(file));
    Err(path.key("path").problem(field(step, "path"), message))
}
