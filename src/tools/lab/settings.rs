//! The settings of topics, and those of brokers that concern only records.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_scenario::value::brief_text;
use serde_json::{Map, Value};

use super::codec::camel_case;
use super::limits::{BATCH_BYTES, FRAME_BYTES, PARTITIONS};
use crate::keys;

const VALUE_BYTES_MAX: usize = 1_000;
const LONG_MAX: &str = "9223372036854775807";
const MAX_COMPACTION_LAG: &str = "max.compaction.lag.ms";
const MIN_COMPACTION_LAG: &str = "min.compaction.lag.ms";
const REMOTE_STORAGE: &str = "remote.storage.enable";
const MAX_MESSAGE_BYTES: &str = "max.message.bytes";
const MIN_ISR: &str = "min.insync.replicas";
const TIMESTAMP_TYPE: &str = "message.timestamp.type";

/// The values that a setting accepts.
#[derive(Clone, Copy)]
pub(super) enum Kind {
    Flag,
    /// With its least value.
    Int(i64),
    /// A compression level from the first value to the second, or the default.
    Level(i32, i32),
    Long(i64),
    Ratio,
    OneOf(&'static str),
    List(&'static str),
    /// `*`, or a list of `PARTITION:BROKER`.
    Replicas,
}

/// Each topic setting with its default. Source: Apache Kafka 4.4.0, LogConfig.java.
pub(super) const TOPIC_SETTINGS: [(&str, &str, Kind); 37] = [
    ("cleanup.policy", "delete", Kind::List("compact delete")),
    ("compression.gzip.level", "-1", Kind::Level(1, 9)),
    ("compression.lz4.level", "9", Kind::Level(1, 17)),
    ("compression.type", "producer", Kind::OneOf("uncompressed zstd lz4 snappy gzip producer")),
    ("compression.zstd.level", "3", Kind::Level(-131_072, 22)),
    ("delete.retention.ms", "86400000", Kind::Long(0)),
    ("errors.deadletterqueue.group.enable", "false", Kind::Flag),
    ("file.delete.delay.ms", "60000", Kind::Long(0)),
    ("flush.messages", LONG_MAX, Kind::Long(1)),
    ("flush.ms", LONG_MAX, Kind::Long(0)),
    ("follower.replication.throttled.replicas", "", Kind::Replicas),
    ("index.interval.bytes", "4096", Kind::Int(0)),
    ("leader.replication.throttled.replicas", "", Kind::Replicas),
    ("local.retention.bytes", "-2", Kind::Long(-2)),
    ("local.retention.ms", "-2", Kind::Long(-2)),
    (MAX_COMPACTION_LAG, LONG_MAX, Kind::Long(1)),
    ("max.decompressed.message.bytes", "2147483639", Kind::Int(1)),
    (MAX_MESSAGE_BYTES, "", Kind::Int(0)),
    ("message.timestamp.after.max.ms", "3600000", Kind::Long(0)),
    ("message.timestamp.before.max.ms", LONG_MAX, Kind::Long(0)),
    (TIMESTAMP_TYPE, "CreateTime", Kind::OneOf("CreateTime LogAppendTime")),
    ("min.cleanable.dirty.ratio", "0.5", Kind::Ratio),
    (MIN_COMPACTION_LAG, "0", Kind::Long(0)),
    (MIN_ISR, "", Kind::Int(1)),
    ("preallocate", "false", Kind::Flag),
    ("remote.copy.lag.bytes", "-1", Kind::Long(-1)),
    ("remote.copy.lag.ms", "0", Kind::Long(-1)),
    ("remote.log.copy.disable", "false", Kind::Flag),
    ("remote.log.delete.on.disable", "false", Kind::Flag),
    (REMOTE_STORAGE, "false", Kind::Flag),
    ("retention.bytes", "-1", Kind::Long(i64::MIN)),
    ("retention.ms", "604800000", Kind::Long(-1)),
    ("segment.bytes", "1073741824", Kind::Int(1 << 20)),
    ("segment.index.bytes", "10485760", Kind::Int(4)),
    ("segment.jitter.ms", "0", Kind::Long(0)),
    ("segment.ms", "604800000", Kind::Long(1)),
    ("unclean.leader.election.enable", "false", Kind::Flag),
];

/// The settings of a lab that a scenario does not have.
pub(super) const BROKER_SETTINGS: [&str; 3] =
    ["auto.create.topics.enable", "message.max.bytes", "num.partitions"];

/// The settings that a client has given a topic.
pub(super) type Overrides = BTreeMap<&'static str, String>;

pub(super) struct Settings {
    pub(super) creates_topics: bool,
    pub(super) partitions: i32,
    batch_bytes: usize,
    pub(super) min_isr: usize,
    pub(super) topics: BTreeMap<Arc<str>, Overrides>,
}

impl Settings {
    /// Removes [`BROKER_SETTINGS`] from the user's settings, and applies them.
    pub(super) fn take_from(config: &mut Map<String, Value>) -> Result<Self, Message> {
        let [creates, bytes, partitions] = BROKER_SETTINGS.map(|name| {
            let key = config.keys().find(|key| camel_case(key) == camel_case(name))?.clone();
            let value = config.shift_remove(&key)?;
            Some((name, value.as_str().map_or_else(|| value.to_string(), str::to_owned)))
        });
        let invalid = |key, (name, value): &(&str, String)| {
            Message::new(key).with("name", *name).with("value", brief_text(value))
        };
        let number = |given: Option<(&str, String)>, default, most: usize| {
            given.map_or(Ok(default), |given| {
                let number = given.1.parse().ok().filter(|number| (1..=most).contains(number));
                number.ok_or_else(|| {
                    invalid(keys::LAB_SETTING_NUMBER, &given).with("limit", u64_of(most))
                })
            })
        };
        let flag = |given: (&str, String)| {
            given.1.parse().map_err(|_| invalid(keys::LAB_SETTING_FLAG, &given))
        };
        Ok(Self {
            creates_topics: creates.map_or(Ok(true), flag)?,
            partitions: number(partitions, 1, PARTITIONS)?.try_into().unwrap_or(1),
            batch_bytes: number(bytes, BATCH_BYTES, FRAME_BYTES)?,
            min_isr: 1,
            topics: BTreeMap::new(),
        })
    }

    /// The settings that DescribeConfigs gives for a broker.
    pub(super) fn of_broker(&self) -> [(&'static str, String); 4] {
        let [creates, bytes, partitions] = BROKER_SETTINGS;
        [
            (creates, self.creates_topics.to_string()),
            (bytes, self.batch_bytes.to_string()),
            (MIN_ISR, self.min_isr.to_string()),
            (partitions, self.partitions.to_string()),
        ]
    }

    /// The value for a topic that does not set it.
    pub(super) fn default_of(&self, name: &str) -> String {
        match name {
            MAX_MESSAGE_BYTES => self.batch_bytes.to_string(),
            MIN_ISR => self.min_isr.to_string(),
            _ => find(name).map_or("", |(_, default, _)| default).to_owned(),
        }
    }

    pub(super) fn own(&self, topic: &str, name: &str) -> Option<&str> {
        self.topics.get(topic)?.get(name).map(String::as_str)
    }

    pub(super) fn batch_bytes(&self, topic: &str) -> usize {
        self.number(topic, MAX_MESSAGE_BYTES).unwrap_or(self.batch_bytes)
    }

    pub(super) fn min_isr(&self, topic: &str) -> usize {
        self.number(topic, MIN_ISR).unwrap_or(self.min_isr)
    }

    pub(super) fn stamps_records(&self, topic: &str) -> bool {
        self.own(topic, TIMESTAMP_TYPE) == Some("LogAppendTime")
    }

    fn number(&self, topic: &str, name: &str) -> Option<usize> {
        self.own(topic, name)?.parse().ok()
    }
}

pub(super) fn find(name: &str) -> Result<(&'static str, &'static str, Kind), Message> {
    let found = TOPIC_SETTINGS.iter().find(|(known, ..)| *known == name);
    found
        .copied()
        .ok_or_else(|| Message::new(keys::LAB_TOPIC_SETTING_UNKNOWN).with("name", brief_text(name)))
}

/// Checks a topic's setting.
pub(super) fn checked(name: &str, value: Option<&str>) -> Result<(&'static str, String), Message> {
    let (name, default, kind) = find(name)?;
    let is_among = |words: &str, word: &str| words.split(' ').any(|own| own == word);
    let is_valid = |value: &&str| match kind {
        _ if value.len() > VALUE_BYTES_MAX => false,
        Kind::Flag => is_among("true false", &value.to_lowercase()),
        Kind::Int(least) => value.parse::<i32>().is_ok_and(|number| i64::from(number) >= least),
        Kind::Level(least, most) => {
            *value == default || value.parse().is_ok_and(|level| (least..=most).contains(&level))
        }
        Kind::Long(least) => value.parse::<i64>().is_ok_and(|number| number >= least),
        Kind::Ratio => value.parse::<f64>().is_ok_and(|ratio| (0.0..=1.0).contains(&ratio)),
        Kind::OneOf(words) => is_among(words, value),
        Kind::List(words) => items(value).all(|item| is_among(words, item)),
        Kind::Replicas => *value == "*" || items(value).all(is_replica),
    };
    let valid = value.map(str::trim).filter(is_valid);
    valid.map(|value| (name, value.to_owned())).ok_or_else(|| {
        Message::new(keys::LAB_TOPIC_SETTING_VALUE)
            .with("name", name)
            .with("value", value.map_or_else(|| "null".to_owned(), brief_text))
    })
}

fn is_replica(item: &str) -> bool {
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    item.split_once(':')
        .is_some_and(|(partition, broker)| is_number(partition) && is_number(broker))
}

/// Checks what only a topic's settings together, or the broker's, can show.
pub(super) fn check_together(overrides: &Overrides) -> Result<(), Message> {
    let number = |name| overrides.get(name)?.parse::<i64>().ok();
    let lags = number(MIN_COMPACTION_LAG).zip(number(MAX_COMPACTION_LAG));
    if lags.is_some_and(|(least, most)| least > most) {
        return Err(keys::LAB_TOPIC_COMPACTION_LAG.into());
    }
    let remote = overrides.get(REMOTE_STORAGE);
    if remote.is_some_and(|value| value.eq_ignore_ascii_case("true")) {
        return Err(keys::LAB_TOPIC_REMOTE_STORAGE.into());
    }
    Ok(())
}

/// The items of a setting that is a list.
pub(super) fn items(value: &str) -> impl Iterator<Item = &str> {
    value.split(',').map(str::trim).filter(|item| !item.is_empty())
}
