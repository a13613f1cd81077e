//! The head against the volume and the brokers.

use std::collections::BTreeMap;

use super::sentences::{no_broker, no_partition, same_node};
use super::{leaves, node_id, offsets_partitions};
use crate::base::error::ModelError;
use crate::base::json::Json;
use crate::base::limits::{self, OFFSETS_PARTITIONS_MAX};
use crate::base::messages::{Message, keys};
use crate::base::time::WallTime;
use crate::kafka::config::Config;
use crate::scenario::ParseOptions;
use crate::scenario::error::{Path, Problem};
use crate::scenario::expand::Start;
use crate::scenario::value::{brief, brief_text, member, members, text, text_of, unsigned};

/// Says that the value of a field is wrong.
type Say<'f> = dyn FnMut(&str, &Json, Message) + 'f;

pub(super) fn head(file: &Json, start: &Start, options: ParseOptions<'_>, out: &mut Vec<Problem>) {
    let root = Path::Root;
    let mut say =
        |key: &str, value: &Json, message: Message| out.push(root.key(key).problem(value, message));
    if let (Some(stem), Some(name)) = (options.file_stem, member(file, "name"))
        && text(name) != Some(stem)
    {
        let message = Message::new(keys::SCENARIO_FILE_NAME).with("value", brief(name));
        say("name", name, message.with("file", format!("{stem}.json")));
    }
    brokers(file, start, &mut say);
    volume(file, start, &mut say);
    if let Some((value, time)) =
        member(file, "startedAt").and_then(|value| Some((value, text(value)?)))
        && WallTime::parse(time).is_none()
    {
        let text = time.to_owned();
        say("startedAt", value, ModelError::BadTime { text }.message());
    }
    if let (Some(config), Some("kafka")) = (member(file, "config"), text_of(file, "flavor")) {
        session_limits(config, &mut say);
    }
}

fn brokers(file: &Json, start: &Start, say: &mut Say<'_>) {
    let mut numbers = BTreeMap::new();
    for broker in &start.brokers {
        if node_id(broker).parse::<i32>().is_err() {
            let message = Message::new(keys::SCENARIO_NODE_ID_RANGE)
                .with("value", brief_text(broker))
                .with("number", node_id(broker))
                .with("limit", u64::from(i32::MAX.unsigned_abs()));
            say("brokers", member(file, "brokers").unwrap_or(file), message);
        }
        if let Some(other) = numbers.insert(node_id(broker), broker) {
            let brokers = member(file, "brokers").unwrap_or(file);
            say("brokers", brokers, same_node(broker, other));
        }
    }
    if let Some(controller) = member(file, "controller") {
        known("controller", controller, start, say);
    }
    let partitions = offsets_partitions(file);
    let limit = OFFSETS_PARTITIONS_MAX.into();
    if let Err(error) = limits::within("offsets partitions", partitions, limit) {
        say(
            "config",
            member(file, "config").unwrap_or(file),
            error.message(),
        );
    }
    let leaders = member(file, "offsetsLeaders").map(members);
    for leader in leaders.unwrap_or_default() {
        let number = leader.key.parse::<u64>();
        if number.is_ok_and(|number| number >= partitions) {
            let message = no_partition(&leader.key, partitions);
            say("offsetsLeaders", &leader.value, message);
        }
        known("offsetsLeaders", &leader.value, start, say);
    }
}

fn known(key: &str, broker: &Json, start: &Start, say: &mut Say<'_>) {
    if let Some(id) = text(broker).filter(|id| !start.has_broker(id)) {
        let known: Vec<_> = start.brokers.iter().map(String::as_str).collect();
        say(key, broker, no_broker(id, &known));
    }
}

fn volume(file: &Json, start: &Start, say: &mut Say<'_>) {
    let volume = member(file, "volume");
    if start.volume_bytes > VOLUME_MAX {
        let message = Message::new(keys::SCENARIO_VOLUME_SIZE)
            .with("value", start.volume_bytes)
            .with("limit", VOLUME_MAX);
        say("volume", volume.unwrap_or(file), message);
    }
    let files = volume.map(members).unwrap_or_default().iter();
    for path in files.filter(|path| leaves(&path.key)) {
        let message = Message::new(keys::SCENARIO_PATH).with("value", brief_text(&path.key));
        say("volume", &path.value, message);
    }
}

fn session_limits(config: &Json, say: &mut Say<'_>) {
    let usual = Config::default();
    let limit = |key: &str, usual: u32| {
        let own = member(config, key).and_then(unsigned);
        own.unwrap_or_else(|| u64::from(usual))
    };
    let least = limit(
        "groupMinSessionTimeoutMs",
        usual.group_min_session_timeout_ms,
    );
    let most = limit(
        "groupMaxSessionTimeoutMs",
        usual.group_max_session_timeout_ms,
    );
    if least > most {
        let message = Message::new(keys::SCENARIO_SESSION_LIMITS)
            .with("least", least)
            .with("most", most);
        say("config", config, message);
    }
}

const VOLUME_MAX: u64 = 16 << 20;
