//! Checks of the head: its name, brokers, volume and settings.

use std::collections::BTreeMap;

use orrery_model::base::cast::u64_of;
use orrery_model::base::error::ModelError;
use orrery_model::base::json::Json;
use orrery_model::base::limits::{self, OFFSETS_PARTITIONS_MAX};
use orrery_model::base::messages::Message;
use orrery_model::base::names::is_file_name_of;
use orrery_model::base::time::WallTime;
use orrery_model::kafka::config::Config;
use orrery_model::protocol::api::node_id;

use super::escapes_volume;
use super::messages::{no_broker, no_partition, same_node};
use crate::error::{Path, Problem};
use crate::keys;
use crate::value::{brief, brief_text, member, members, text, text_of, unsigned};
use crate::{Head, ParseOptions};

/// Reports a problem with a field of the head.
type Report<'f> = dyn FnMut(&str, &Json, Message) + 'f;

pub(crate) fn head(file: &Json, head: &Head, options: ParseOptions<'_>, out: &mut Vec<Problem>) {
    let root = Path::Root;
    let mut report =
        |key: &str, value: &Json, message: Message| out.push(root.key(key).problem(value, message));
    if let (Some(stem), Some(name)) = (options.file_stem, member(file, "name"))
        && !head.is_recording
        && !text(name).is_some_and(|name| is_file_name_of(stem, name))
    {
        let message = Message::new(keys::SCENARIO_FILE_NAME).with("value", brief(name));
        report("name", name, message.with("file", format!("{stem}.json")));
    }
    brokers(file, head, &mut report);
    volume(file, head, &mut report);
    if let Some((value, time)) =
        member(file, "startedAt").and_then(|value| Some((value, text(value)?)))
        && WallTime::parse(time).is_none()
    {
        let text = time.to_owned();
        report("startedAt", value, ModelError::BadTime { text }.message());
    }
    if let (Some(config), Some("kafka")) = (member(file, "config"), text_of(file, "flavor")) {
        session_limits(config, &mut report);
        if let Err(message) = consumer_heartbeat(&head.kafka.config) {
            report("config", config, message);
        }
    }
}

fn brokers(file: &Json, head: &Head, report: &mut Report<'_>) {
    let mut numbers = BTreeMap::new();
    for broker in head.brokers() {
        if node_id(broker).parse::<i32>().is_err() {
            let message = Message::new(keys::SCENARIO_NODE_ID_RANGE)
                .with("value", brief_text(broker))
                .with("number", node_id(broker))
                .with("limit", u64::from(i32::MAX.unsigned_abs()));
            report("brokers", member(file, "brokers").unwrap_or(file), message);
        }
        if let Some(other) = numbers.insert(node_id(broker), broker) {
            let brokers = member(file, "brokers").unwrap_or(file);
            report("brokers", brokers, same_node(broker, other));
        }
    }
    if let Some(controller) = member(file, "controller") {
        known("controller", controller, head, report);
    }
    let partitions = member(file, "config")
        .and_then(|config| unsigned(config.get("offsetsTopicNumPartitions")?))
        .unwrap_or(Config::default().offsets_topic_num_partitions.into());
    let limit = OFFSETS_PARTITIONS_MAX.into();
    if let Err(error) = limits::within("offsets partitions", partitions, limit) {
        report("config", member(file, "config").unwrap_or(file), error.message());
    }
    for key in ["offsetsLeaders", "offsetsReplicas"] {
        for entry in member(file, key).map(members).unwrap_or_default() {
            let number = entry.key.parse::<u64>();
            if number.is_ok_and(|number| number >= partitions) {
                report(key, &entry.value, no_partition(&entry.key, partitions));
            }
            for broker in entry.value.as_array().unwrap_or(std::slice::from_ref(&entry.value)) {
                known(key, broker, head, report);
            }
        }
    }
}

fn known(key: &str, broker: &Json, head: &Head, report: &mut Report<'_>) {
    let brokers = head.brokers();
    if let Some(id) = text(broker)
        && brokers.iter().all(|known| known != id)
    {
        report(key, broker, no_broker(id, brokers));
    }
}

fn volume(file: &Json, head: &Head, report: &mut Report<'_>) {
    let volume = member(file, "volume");
    let files = head.setup.volume.iter();
    let bytes = u64_of(files.map(|(path, text)| path.len() + text.len()).sum());
    if bytes > VOLUME_MAX {
        let message =
            Message::new(keys::SCENARIO_VOLUME_SIZE).with("value", bytes).with("limit", VOLUME_MAX);
        report("volume", volume.unwrap_or(file), message);
    }
    let files = volume.map(members).unwrap_or_default().iter();
    for path in files.filter(|path| escapes_volume(&path.key)) {
        let message = Message::new(keys::SCENARIO_PATH).with("value", brief_text(&path.key));
        report("volume", &path.value, message);
    }
}

fn session_limits(config: &Json, report: &mut Report<'_>) {
    let default = Config::default();
    let limit = |key: &str, default: u32| {
        let own = member(config, key).and_then(unsigned);
        own.unwrap_or_else(|| u64::from(default))
    };
    let least = limit("groupMinSessionTimeoutMs", default.group_min_session_timeout_ms);
    let most = limit("groupMaxSessionTimeoutMs", default.group_max_session_timeout_ms);
    if least > most {
        let message =
            Message::new(keys::SCENARIO_SESSION_LIMITS).with("least", least).with("most", most);
        report("config", config, message);
    }
}

/// Kafka does not start unless the heartbeat interval is below the session timeout.
pub(super) fn consumer_heartbeat(config: &Config) -> Result<(), Message> {
    let interval = config.group_consumer_heartbeat_interval_ms;
    let timeout = config.group_consumer_session_timeout_ms;
    if interval < timeout {
        return Ok(());
    }
    Err(Message::new(keys::SCENARIO_CONSUMER_HEARTBEAT)
        .with("value", interval)
        .with("limit", timeout))
}

const VOLUME_MAX: u64 = 16 << 20;
