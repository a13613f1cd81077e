//! The lab's own producer, and the record ids in its values.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::base::cast::{u64_of, usize_of};
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_scenario::value::brief_text;

use super::backend::Backend;
use super::batch::Batch;
use super::limits::{self, RECORD_RATE, RECORD_VALUE_BYTES};
use super::records::PartitionKey;
use crate::keys;

const TICK_MS: Millis = 100;
/// A process that was suspended does not make up for more than this.
const CATCH_UP_MS: Millis = 1_000;
const ID_PREFIX: &str = "orrery:";
const GROUP_PREFIX: &str = "orrery-group:";
const PLACEHOLDER: &str = "{id}";
const DEFAULT_VALUE: &str = r#"{"id":"{id}"}"#;

#[derive(Default)]
pub(super) struct Producer {
    topics: BTreeMap<Arc<str>, Stream>,
    value: String,
    last_at: Millis,
}

struct Stream {
    rate: u32,
    /// In thousandths of a record.
    owed: u64,
    next_partition: usize,
}

impl Producer {
    pub(super) fn due(&self) -> Option<Millis> {
        (!self.topics.is_empty()).then_some(self.last_at + TICK_MS)
    }
}

impl Backend {
    /// Replaces the rates, in records per second.
    pub(super) fn set_rates(
        &mut self,
        rates: &BTreeMap<String, u32>,
        value: Option<&str>,
    ) -> Result<(), Message> {
        let value = value.unwrap_or(DEFAULT_VALUE);
        if value.len() > RECORD_VALUE_BYTES || value.matches(PLACEHOLDER).count() > 1 {
            return Err(limits::exceeded(keys::LAB_RECORD_VALUE, RECORD_VALUE_BYTES)
                .with("placeholder", PLACEHOLDER));
        }
        let mut topics = BTreeMap::new();
        for (topic, &rate) in rates {
            if !self.simulation().cluster().partition_counts().contains_key(topic.as_str()) {
                return Err(Message::new(keys::LAB_NO_TOPIC).with("name", brief_text(topic)));
            }
            if rate > RECORD_RATE {
                return Err(Message::new(keys::LAB_RATE).with("limit", RECORD_RATE));
            }
            topics.extend(
                (rate > 0)
                    .then(|| (topic.as_str().into(), Stream { rate, owed: 0, next_partition: 0 })),
            );
        }
        self.observer.set_goals(topics.is_empty().then_some(&self.records));
        self.producer =
            Producer { topics, value: value.to_owned(), last_at: self.simulation().now() };
        Ok(())
    }

    /// Writes the records that are due to the partitions in turn. One without a running leader gets none.
    pub(super) fn produce(&mut self) {
        let now = self.simulation().now();
        if self.producer.due().is_none_or(|due| due > now) {
            return;
        }
        let elapsed = (now - std::mem::replace(&mut self.producer.last_at, now)).min(CATCH_UP_MS);
        for (topic, stream) in &mut self.producer.topics {
            let Some(partitions @ 1..) =
                self.topology.topics.get(topic).map(|own| own.partitions.len())
            else {
                continue;
            };
            stream.owed += u64::from(stream.rate) * elapsed;
            let count = usize_of(u32::try_from(stream.owed / 1_000).unwrap_or_default());
            stream.owed -= u64_of(count) * 1_000;
            for turn in 0..count.min(partitions) {
                let index = (stream.next_partition + turn) % partitions;
                let key = (topic.clone(), index.try_into().unwrap_or_default());
                let offsets = (self.records.log(&key).end..i64::MAX)
                    .take((count - turn).div_ceil(partitions));
                let records = Vec::from_iter(offsets.map(|offset| {
                    let id = format!("{ID_PREFIX}{topic}:{index}:{offset}");
                    [format!("key-{index}"), self.producer.value.replace(PLACEHOLDER, &id)]
                        .map(String::into_bytes)
                }));
                if self.topology.leader(&key).is_some_and(|leader| leader.up)
                    && let Some(batch) = Batch::of_records(&records, self.records.timestamp(now))
                {
                    self.records.store(&key, batch, now);
                    self.observer.written.insert(key);
                }
            }
            stream.next_partition = (stream.next_partition + count) % partitions;
        }
        self.trim_records();
    }
}

/// The records whose ids are in a text.
pub(super) fn records_in(text: &str) -> impl Iterator<Item = (PartitionKey, i64)> {
    text.split(ID_PREFIX).skip(1).filter_map(|rest| {
        let mut parts = rest.splitn(3, ':');
        let key = (parts.next()?.into(), parts.next()?.parse().ok()?);
        let offset = parts.next()?.split(|ch: char| !ch.is_ascii_digit()).next()?;
        Some((key, offset.parse().ok()?))
    })
}

/// The group that a text names as the one that has processed its records.
pub(super) fn group_in(text: &str) -> Option<&str> {
    let (_, rest) = text.split_once(GROUP_PREFIX)?;
    rest.split(|ch: char| ch.is_whitespace() || ch == '"').next()
}
