//! Explains which Kafka broker coordinates a group.

use std::num::NonZeroU32;

use orrery_input::copy::Extras;
use orrery_input::tables::{OffsetsPartition, Tables, UNNAMED_GROUP};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::hash::java_hash_code;
use orrery_model::base::messages::Message;
use orrery_model::base::names::hint;
use orrery_model::localize_fields;
use orrery_model::protocol::api::offsets_topic::partition_for;
use serde::Serialize;

use super::{GroupReport, Lag};
use crate::detectors::kafka::{self, Input};
use crate::evidence::lacking_tables::unread;
use crate::ignore::{Field, Ignore};
use crate::keys;
use crate::tables::Replicas;
use crate::volume::Problem;
use crate::wording::listed;

/// The result of [`explain`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "KafkaLookup"))]
#[serde(rename_all = "camelCase")]
pub struct Explanation {
    /// The group id.
    pub group_id: String,
    /// The answer in one line.
    #[serde(skip)]
    pub headline: Message,
    /// The id of the coordinator; `None` if it is unknown or there is none.
    pub coordinator: Option<String>,
    /// Whether the offsets partition can be written; `None` if the tables do not show it.
    pub served: Option<bool>,
    /// The error that the group's consumers get if the offsets partition cannot be written.
    pub error: Option<&'static str>,
    /// Java's `hashCode` of the id; `None` after redaction, as it would confirm a guessed id.
    pub hash: Option<i32>,
    /// The offsets partition.
    pub partition: u32,
    /// The number of offsets partitions.
    pub partitions: u32,
    /// What the tables say about the group, if they name it.
    pub group: Option<GroupReport>,
    /// Where its lag is.
    pub lag: Option<Lag>,
    /// The calculation.
    pub steps: Vec<ExplanationStep>,
    /// The findings about the group or its offsets partition.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<crate::problem::Finding>"))]
    pub findings: Vec<Problem>,
    /// What would move the group, and whether the tables lack it.
    #[serde(skip)]
    pub notes: Vec<Message>,
    /// What was assumed, ignored or could not be read.
    #[serde(skip)]
    pub unchecked: Vec<Message>,
}

localize_fields!(Explanation: headline, steps, findings, notes, unchecked);

/// One step of the calculation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "KafkaLookupStep"))]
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
pub fn explain(
    tables: &Tables,
    extras: &Extras,
    group: &str,
    partitions: Option<NonZeroU32>,
) -> Explanation {
    Explainer::new(tables, extras).explain(tables, group, partitions)
}

/// Explains many groups of the same tables, with one run of the detectors.
#[derive(Debug)]
pub struct Explainer {
    problems: Vec<Problem>,
    redacted: Option<Tables>,
}

impl Explainer {
    #[must_use]
    pub fn new(tables: &Tables, extras: &Extras) -> Self {
        let input = Input {
            whole: tables,
            judged: tables,
            extras,
            replicas: &Replicas::of(tables, extras),
        };
        Self { problems: kafka::all(input, &mut Ignore::default()), redacted: None }
    }

    /// Its explanations have the pseudonyms of [`Tables::redacted`].
    #[must_use]
    pub fn redacted(tables: &Tables, extras: &Extras) -> Self {
        let [(tables, extras)] = Tables::redacted_copies([(tables, extras)]);
        Self { problems: Self::new(&tables, &extras).problems, redacted: Some(tables) }
    }

    /// `tables` are those that it was made from.
    #[must_use]
    pub fn explain(
        &self,
        tables: &Tables,
        group: &str,
        partitions: Option<NonZeroU32>,
    ) -> Explanation {
        match &self.redacted {
            Some(redacted) => explain_as(
                redacted,
                &self.problems,
                group,
                &tables.group_pseudonyms()(group),
                partitions,
            ),
            None => explain_as(tables, &self.problems, group, group, partitions),
        }
    }
}

/// `group` is the name that the group with this id has in the tables.
fn explain_as(
    tables: &Tables,
    problems: &[Problem],
    id: &str,
    group: &str,
    partitions: Option<NonZeroU32>,
) -> Explanation {
    let topic = tables.offsets_topic.as_ref();
    let described = topic.and_then(|topic| topic.count);
    let count = described.or(partitions).unwrap_or(tables.partition_count());
    let known = tables.groups.get_key_value(group);
    let by_hash = partition_for(id, count);
    let reported = known.and_then(|(_, known)| known.reported_partition);
    let partition = reported.unwrap_or(by_hash);
    let row = topic
        .filter(|_| described.or(partitions).is_some() && id != UNNAMED_GROUP)
        .and_then(|topic| topic.partition(partition));
    let coordinator = row.map_or_else(|| known?.1.coordinator, |row| row.leader);
    let coordinator = coordinator.map(|id| id.to_string());
    let served = row.and_then(OffsetsPartition::is_writable);
    let hash = (!tables.is_redacted).then(|| java_hash_code(id));
    let shown =
        |number: Option<i32>| number.map_or_else(|| "…".to_owned(), |number| number.to_string());
    let say = |key| {
        Message::new(key)
            .with("group", group)
            .with("hash", shown(hash))
            .with("absolute", shown(hash.map(|hash| hash.checked_abs().unwrap_or(0))))
            .with("partition", partition)
            .with("count", count.to_string())
            .with("broker", coordinator.clone().unwrap_or_default())
            .with("replicas", listed(row.iter().flat_map(|row| &row.replicas)))
            .with("isr", listed(row.iter().flat_map(|row| &row.isr)))
    };
    let absence = unknown_group(tables, group);
    let (headline, last_step) = match (&coordinator, row) {
        (Some(_), Some(row)) if row.is_unwritable() => {
            (keys::TABLES_EXPLAIN_UNWRITABLE, keys::TABLES_STEP_LEADER)
        }
        (Some(_), Some(_)) if absence.is_some() => {
            (keys::TABLES_EXPLAIN_ABSENT, keys::TABLES_STEP_LEADER)
        }
        (Some(_), Some(_)) => (keys::TABLES_EXPLAIN_SERVED, keys::TABLES_STEP_LEADER),
        (Some(_), None) => (keys::TABLES_EXPLAIN_SERVED, keys::TABLES_STEP_REPORTED),
        (None, Some(_)) => (keys::TABLES_EXPLAIN_OFFLINE, keys::TABLES_STEP_OFFLINE),
        (None, None) => (keys::TABLES_EXPLAIN_UNKNOWN, keys::TABLES_STEP_UNKNOWN),
    };
    let steps = if partition == by_hash {
        vec![keys::TABLES_STEP_HASH, keys::TABLES_STEP_PARTITION, last_step]
    } else {
        vec![keys::TABLES_STEP_RPK, last_step]
    };
    let mut unchecked = Vec::new();
    if described.or(partitions).is_none() && reported.is_none() {
        unchecked.push(say(keys::TABLES_ASSUMED_PARTITIONS));
    }
    if partitions.is_some_and(|given| given != count) {
        unchecked.push(say(keys::TABLES_IGNORED_PARTITIONS));
    }
    if row.is_none() {
        unchecked.push(Message::new(keys::TABLES_NEEDS_TOPIC));
    } else if let Some(topic) = topic {
        unchecked.extend(topic.missing_min_isr());
    }
    unchecked.extend(unread(tables));
    Explanation {
        group_id: group.to_owned(),
        headline: say(headline),
        steps: steps.into_iter().map(|key| ExplanationStep { text: say(key) }).collect(),
        coordinator,
        served,
        error: (served == Some(false)).then_some("COORDINATOR_NOT_AVAILABLE"),
        hash,
        partition,
        partitions: count.get(),
        group: known.map(|(_, known)| GroupReport::new(tables, group, known)),
        lag: Lag::of(known),
        findings: findings(tables, problems, group, row),
        notes: [absence, row.and_then(failover), row.and_then(preferred_leader)]
            .into_iter()
            .flatten()
            .collect(),
        unchecked,
    }
}

/// Says that the tables name groups, but not this one.
pub(super) fn unknown_group(tables: &Tables, group: &str) -> Option<Message> {
    (!tables.groups.is_empty() && !tables.groups.contains_key(group)).then(|| {
        let similar = tables.groups.keys().filter(|_| !tables.is_redacted);
        Message::new(keys::TABLES_UNKNOWN_GROUP)
            .with("group", group)
            .with("hint", hint(group, similar.map(String::as_str)))
    })
}

fn failover(row: &OffsetsPartition) -> Option<Message> {
    let key = match row.successor() {
        None => keys::TABLES_FAILOVER_NONE,
        Some(_) if Some(u32_of(row.isr.len())) <= row.min_isr => keys::TABLES_FAILOVER_UNWRITABLE,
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

/// The findings that bear on the group or on its offsets partition, even if no table names the group.
fn findings(
    tables: &Tables,
    problems: &[Problem],
    group: &str,
    row: Option<&OffsetsPartition>,
) -> Vec<Problem> {
    let rows = tables.groups.get(group).into_iter().flat_map(|group| &group.offsets);
    let read = rows.filter_map(|row| Some(&*row.partition.as_ref()?.0)).into_set();
    let of_group =
        |finding: &Problem| match row.filter(|row| finding.partitions().contains(&row.index)) {
            Some(row) => {
                let mut finding = finding.clone();
                finding.at.iter_mut().for_each(|at| at.line = row.at.line);
                finding.groups = vec![group.to_owned()];
                Some(finding)
            }
            None => {
                let is_of_topic = || {
                    finding.subjects().iter().any(|one| {
                        one.get(Field::Group).is_none()
                            && one.get(Field::Topic).is_some_and(|topic| read.contains(topic))
                    })
                };
                let bears = finding.has_file()
                    && finding.partitions().is_empty()
                    && (finding.bears_on(group) || is_of_topic());
                bears.then(|| finding.clone())
            }
        };
    problems.iter().filter_map(of_group).collect()
}
