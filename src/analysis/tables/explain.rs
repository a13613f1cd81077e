//! Explains which Kafka broker coordinates a group.

use std::num::NonZeroU32;

use serde::Serialize;

use super::{GroupReport, group_findings, listed};
use crate::analysis::volume::{Finding, describe_offsets_topic};
use crate::base::cast::u32_of;
use crate::base::hash::java_hash_code;
use crate::base::messages::{Message, keys, localize_fields};
use crate::base::names::hint;
use crate::input::tables::{OffsetsPartition, Tables};
use crate::protocol::api::offsets_topic::partition_for;

/// The result of [`explain`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "system", rename = "kafka", rename_all = "camelCase")]
pub struct Explanation {
    /// The group id.
    pub group_id: String,
    /// The answer in one line.
    #[serde(serialize_with = "Message::as_text")]
    pub headline: Message,
    /// The id of the coordinator; `None` if it is unknown or there is none.
    pub coordinator: Option<String>,
    /// Whether the offsets partition can be written; `None` if it is not described.
    pub served: Option<bool>,
    /// The error that the group's consumers get if it cannot.
    pub error: Option<&'static str>,
    /// Java's `hashCode` of the id.
    pub hash: i32,
    /// The offsets partition.
    pub partition: u32,
    /// The number of offsets partitions.
    pub partitions: u32,
    /// What the tables say about the group, if they name it.
    pub group: Option<GroupReport>,
    /// The calculation.
    pub steps: Vec<ExplanationStep>,
    /// The findings about the group or its offsets partition.
    pub findings: Vec<Finding>,
    /// What would move the group, and whether the tables lack it.
    #[serde(serialize_with = "Message::as_texts")]
    pub notes: Vec<Message>,
    /// What was assumed for lack of a table.
    #[serde(serialize_with = "Message::as_texts")]
    pub unchecked: Vec<Message>,
    /// The command that shows the partition's current leader.
    pub command: String,
}

localize_fields!(Explanation: headline, steps, findings, notes, unchecked);

/// One step of the calculation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ExplanationStep {
    /// The step as a sentence.
    #[serde(serialize_with = "Message::as_text")]
    pub text: Message,
}

localize_fields!(ExplanationStep: text);

/// Finds a group's offsets partition and, if the tables show it, its coordinator.
///
/// `partitions` is `offsets.topic.num.partitions`. A description of the topic overrides it.
#[must_use]
pub fn explain(tables: &Tables, group: &str, partitions: Option<NonZeroU32>) -> Explanation {
    let row = tables.offsets_partition(group);
    let count = partitions
        .filter(|_| row.is_none())
        .unwrap_or(tables.partition_count());
    let (hash, partition) = (java_hash_code(group), partition_for(group, count));
    let coordinator = tables.coordinator(group).map(|id| id.to_string());
    let served = row.map(OffsetsPartition::is_writable);
    let say = |key| {
        Message::new(key)
            .with("group", group)
            .with("hash", hash.to_string())
            .with("absolute", hash.checked_abs().unwrap_or(0).to_string())
            .with("partition", partition)
            .with("count", count.to_string())
            .with("broker", coordinator.clone().unwrap_or_default())
            .with("replicas", listed(row.iter().flat_map(|row| &row.replicas)))
            .with("isr", listed(row.iter().flat_map(|row| &row.isr)))
    };
    let (headline, last_step) = match (&coordinator, served) {
        (Some(_), Some(true)) if unknown_group(tables, group).is_some() => {
            (keys::TABLES_EXPLAIN_ABSENT, keys::TABLES_STEP_LEADER)
        }
        (Some(_), Some(true)) => (keys::TABLES_EXPLAIN_SERVED, keys::TABLES_STEP_LEADER),
        (Some(_), Some(false)) => (keys::TABLES_EXPLAIN_UNWRITABLE, keys::TABLES_STEP_LEADER),
        (Some(_), None) => (keys::TABLES_EXPLAIN_SERVED, keys::TABLES_STEP_REPORTED),
        (None, Some(_)) => (keys::TABLES_EXPLAIN_OFFLINE, keys::TABLES_STEP_OFFLINE),
        (None, None) => (keys::TABLES_EXPLAIN_UNKNOWN, keys::TABLES_STEP_UNKNOWN),
    };
    let steps = [
        keys::TABLES_STEP_HASH,
        keys::TABLES_STEP_PARTITION,
        last_step,
    ];
    let assumed = partitions
        .is_none()
        .then(|| say(keys::TABLES_ASSUMED_PARTITIONS));
    let unchecked = assumed
        .into_iter()
        .chain([Message::new(keys::TABLES_NEEDS_TOPIC)]);
    Explanation {
        group_id: group.to_owned(),
        headline: say(headline),
        steps: steps.map(|key| ExplanationStep { text: say(key) }).into(),
        coordinator,
        served,
        error: (served == Some(false)).then_some("COORDINATOR_NOT_AVAILABLE"),
        hash,
        partition,
        partitions: count.get(),
        group: tables
            .groups
            .get(group)
            .map(|known| GroupReport::new(tables, group, known)),
        findings: group_findings(tables, group),
        notes: [
            unknown_group(tables, group),
            row.and_then(failover),
            row.and_then(preferred_leader),
        ]
        .into_iter()
        .flatten()
        .collect(),
        unchecked: unchecked.filter(|_| row.is_none()).collect(),
        command: format!(
            "{} | grep -w \"Partition: {partition}\"",
            describe_offsets_topic()
        ),
    }
}

/// Says that the tables name groups, but not this one.
pub(super) fn unknown_group(tables: &Tables, group: &str) -> Option<Message> {
    (!tables.groups.is_empty() && !tables.groups.contains_key(group)).then(|| {
        Message::new(keys::TABLES_UNKNOWN_GROUP)
            .with("group", group)
            .with(
                "hint",
                hint(group, tables.groups.keys().map(String::as_str)),
            )
    })
}

fn failover(row: &OffsetsPartition) -> Option<Message> {
    let key = match row.successor() {
        None => keys::TABLES_FAILOVER_NONE,
        Some(_) if u32_of(row.isr.len()) <= row.min_isr => keys::TABLES_FAILOVER_UNWRITABLE,
        Some(_) => keys::TABLES_FAILOVER,
    };
    let message = Message::new(key).with("broker", row.leader?.to_string());
    Some(message.with("next", listed(row.successor())))
}

fn preferred_leader(row: &OffsetsPartition) -> Option<Message> {
    let preferred = *row.replicas.first()?;
    (preferred != row.leader?)
        .then(|| Message::new(keys::TABLES_PREFERRED).with("broker", preferred.to_string()))
}
