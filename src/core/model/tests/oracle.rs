//! What kaas derives for its files, written a second time as the oracle, and what holds for any text beside it.

use std::collections::BTreeMap;

use orrery_model::kaas::assignment as ours;
use orrery_model::kaas::transaction_files::Slot;
use serde::Deserialize;

/// Accepted by whom serde accepts it, as the same, and written in forms that are read as the same again. An error names a
/// place in the text.
pub fn reads_assignment(text: &str) {
    let theirs = serde_json::from_str::<Assignment>(text);
    let ours = ours::Assignment::parse(text);
    assert_eq!(ours.is_ok(), theirs.is_ok(), "{text}: {ours:?} / {theirs:?}");
    if let (Ok(ours), Ok(theirs)) = (&ours, theirs) {
        assert_eq!(of(ours), theirs);
        let again = ours::Assignment::parse(&ours.to_text()).unwrap();
        assert_eq!(&again, ours);
        assert_eq!(again.to_text(), ours.to_text());
        assert_eq!(&ours::Assignment::parse(&ours.to_pretty()).unwrap(), ours);
    }
    if let Err(error) = ours {
        let (lines, column) = (text.split('\n').count(), usize::try_from(error.column).unwrap());
        let line = usize::try_from(error.line).unwrap();
        assert!((1..=lines).contains(&line), "{error}");
        let length = text.split('\n').nth(line - 1).unwrap().chars().count();
        assert!((1..=length + 1).contains(&column), "{error}");
        assert!(error.path.starts_with('$'));
    }
}

/// Loaded by whom serde loads it, as the same.
pub fn reads_offsets(text: &str) {
    let theirs = serde_json::from_str::<OffsetsFile>(text);
    let ours = orrery_model::kaas::offsets::OffsetsFile::parse(text);
    assert_eq!(ours.is_ok(), theirs.is_ok(), "{text}: {ours:?} / {theirs:?}");
    if let (Ok(ours), Ok(theirs)) = (ours, theirs) {
        assert_eq!(of_offsets(&ours), theirs);
    }
}

/// Read by whom serde reads it, as the same, and written in a form that is read again.
pub fn reads_slot(text: &str) {
    let theirs = serde_json::from_str::<BTreeMap<String, Transaction>>(text);
    let ours = Slot::parse(text);
    assert_eq!(ours.is_ok(), theirs.is_ok(), "{text}: {ours:?} / {theirs:?}");
    if let (Ok(slot), Ok(theirs)) = (ours, theirs) {
        let again = Slot::parse(&slot.to_text()).unwrap();
        assert_eq!(again.to_text(), slot.to_text());
        let ours = slot.entries.into_iter().map(|(id, entry)| {
            (
                id,
                entry.producer_id,
                entry.epoch,
                entry.groups,
                entry.ongoing_since_ms,
                entry.timeout_ms,
            )
        });
        let theirs = theirs.into_iter().map(|(id, entry)| {
            (
                id,
                entry.pid,
                entry.epoch,
                entry.groups,
                entry.ongoing_since_ms,
                entry.transaction_timeout_ms,
            )
        });
        assert_eq!(ours.collect::<Vec<_>>(), theirs.collect::<Vec<_>>());
    }
}

#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Assignment {
    controller_epoch: i64,
    assignment_version: i64,
    generated_at: String,
    controller: String,
    brokers: Vec<Broker>,
    partitions: Vec<Partition>,
    #[serde(default)]
    consumer_groups: Vec<Group>,
}

#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Broker {
    id: String,
    health: Health,
    last_seen: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Health {
    Alive,
    Draining,
    Dead,
}

#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Partition {
    topic: String,
    partition: i32,
    broker: String,
    epoch: u32,
    role: String,
}

#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Group {
    group_id: String,
    broker: String,
    epoch: u32,
}

#[derive(Clone, Debug, PartialEq, Deserialize)]
pub struct OffsetsFile {
    #[serde(default)]
    offsets: BTreeMap<String, i64>,
    #[serde(default)]
    metadata: BTreeMap<String, String>,
    #[serde(default)]
    fence: Fence,
}

#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
pub struct Fence {
    #[serde(default)]
    controller_epoch: i64,
    #[serde(default)]
    assignment_version: i64,
}

#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Transaction {
    pub pid: i64,
    pub epoch: i16,
    #[serde(default)]
    partitions: Vec<TopicPartitions>,
    #[serde(default)]
    pub ongoing_since_ms: i64,
    #[serde(default)]
    pub transaction_timeout_ms: i32,
    #[serde(default)]
    state: State,
    #[serde(default)]
    pub groups: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Deserialize)]
pub struct TopicPartitions {
    topic: String,
    partitions: Vec<i32>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Deserialize)]
pub enum State {
    #[default]
    #[serde(rename = "")]
    Empty,
    Ongoing,
    PrepareCommit,
    PrepareAbort,
    CompleteCommit,
    CompleteAbort,
}

#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Marker {
    transactional_id: String,
    producer_id: i64,
    producer_epoch: i16,
    commit: bool,
    coordinator_epoch: i32,
    partitions: Vec<TopicPartitions>,
}

#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ProducerIds {
    next_block: i64,
}

pub fn of_offsets(file: &orrery_model::kaas::offsets::OffsetsFile) -> OffsetsFile {
    let with_offset = file.offsets.iter();
    let metadata = with_offset
        .clone()
        .filter_map(|committed| Some((committed.key.clone(), committed.metadata.clone()?)));
    OffsetsFile {
        offsets: with_offset.map(|committed| (committed.key.clone(), committed.offset)).collect(),
        metadata: metadata.chain(file.stray_metadata.iter().cloned()).collect(),
        fence: Fence {
            controller_epoch: file.fence.controller_epoch,
            assignment_version: file.fence.assignment_version,
        },
    }
}

pub fn of(assignment: &ours::Assignment) -> Assignment {
    let broker = |row: &ours::BrokerRow| Broker {
        id: row.id.clone(),
        health: match row.health {
            ours::Health::Alive => Health::Alive,
            ours::Health::Draining => Health::Draining,
            ours::Health::Dead => Health::Dead,
        },
        last_seen: row.last_seen.clone(),
    };
    let partition = |row: &ours::PartitionEntry| Partition {
        topic: row.topic.clone(),
        partition: row.partition,
        broker: row.broker.to_string(),
        epoch: row.epoch,
        role: row.role.clone(),
    };
    let group = |row: &ours::GroupEntry| Group {
        group_id: row.group_id.to_string(),
        broker: row.broker.to_string(),
        epoch: row.epoch,
    };
    Assignment {
        controller_epoch: assignment.controller_epoch,
        assignment_version: assignment.assignment_version,
        generated_at: assignment.generated_at.clone(),
        controller: assignment.controller.clone(),
        brokers: assignment.brokers.iter().map(broker).collect(),
        partitions: assignment.partitions.iter().map(partition).collect(),
        consumer_groups: assignment.consumer_groups.iter().map(group).collect(),
    }
}
