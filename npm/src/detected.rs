//! The fields of a volume's results, for results on Apache Kafka's tables.
//!
//! A call without `flavor` has been declared to return the types of a volume since before tables were read.
//! Programs rely on that, so such a result has every field of those types. detected.js merges them in.
//! What the tables do not show is `null`, never a value that reads as healthy.

use std::collections::{BTreeMap, BTreeSet};

use orrery::analysis::tables::{Explanation, Report};
use orrery::input::tables::{OffsetsPartition, Tables};
use orrery::volume::report::OffsetReport;
use serde::Serialize;
use serde_json::{Value, json};

#[derive(Serialize)]
pub struct ReportFields<'a> {
    report: Value,
    totals: Value,
    brokers: Vec<Value>,
    groups: Vec<GroupFields<'a>>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct GroupFields<'a> {
    tier: &'static str,
    entries: u32,
    hash_answer: Option<&'a str>,
    home_broker: Option<String>,
    file: (),
    offsets: Vec<OffsetReport>,
    offsets_known: bool,
    oddities: BTreeSet<&'static str>,
    kinds: BTreeSet<&'static str>,
}

pub fn of_report<'a>(
    tables: &Tables,
    report: &'a Report,
    running: BTreeSet<u32>,
) -> ReportFields<'a> {
    let mut by_group = BTreeMap::<&str, Vec<_>>::new();
    for finding in &report.findings {
        for group in &finding.groups {
            by_group.entry(group).or_default().push(finding.kind);
        }
    }
    let groups = report.groups.iter().zip(tables.groups.values());
    let groups = Vec::from_iter(groups.map(|(reported, group)| {
        let rows = group.offsets.iter().filter_map(|row| {
            let (topic, partition) = row.partition.as_ref()?;
            Some(OffsetReport {
                topic: topic.to_string(),
                partition: (*partition).try_into().ok()?,
                offset: row.committed?.to_string(),
                metadata: None,
            })
        });
        let mut offsets = Vec::from_iter(rows);
        offsets.sort_by_cached_key(|own| format!("{}/{}", own.topic, own.partition));
        let kinds = by_group.remove(&*reported.group_id).unwrap_or_default();
        GroupFields {
            tier: "hash",
            entries: 0,
            hash_answer: reported.coordinator.as_deref(),
            home_broker: preferred_leader(tables, &reported.group_id),
            file: (),
            offsets,
            offsets_known: group.has_known_offsets(tables),
            oddities: kinds.iter().map(|kind| kind.name).collect(),
            kinds: kinds.iter().map(|kind| kind.name).collect(),
        }
    }));
    let health = health(tables, running);
    let brokers = report.brokers.iter().enumerate().map(|(slot, broker)| {
        json!({
            "slot": slot, "health": health(&broker.id), "lastSeen": "",
            "explicit": 0, "transactions": 0, "partitions": broker.leaders,
        })
    });
    let served = || report.groups.iter().map(|group| group.served);
    let is_writable = |row: &OffsetsPartition| row.is_writable() == Some(true);
    let unserved = total(
        served().filter(|served| *served == Some(false)).count(),
        (tables.has_all_groups && served().all(|served| served.is_some()))
            || (tables.whole_topic().is_some() && tables.partitions().iter().all(is_writable)),
    );
    let offsets = total(
        groups.iter().map(|group| group.offsets.len()).sum(),
        tables.has_all_groups && groups.iter().all(|group| group.offsets_known),
    );
    ReportFields {
        report: json!({
            "snapshotTime": null, "transactionSlots": null, "assignmentAccepted": false, "assignmentVersion": null,
            "controllerEpoch": null, "controller": null, "generatedAt": null, "transactions": [],
        }),
        totals: json!({
            "explicit": 0, "hash": groups.len(), "unserved": unserved, "entries": 0, "files": 0,
            "offsets": offsets, "transactions": 0,
        }),
        brokers: brokers.collect(),
        groups,
    }
}

pub fn of_explanation(tables: &Tables, group: &str, explanation: &Explanation) -> Value {
    let coordinator = explanation.coordinator.as_deref();
    json!({
        "tier": "hash", "health": coordinator.and_then(health(tables, tables.running_brokers())), "hashCoordinator": coordinator,
        "agrees": true, "slot": null, "homeBroker": preferred_leader(tables, group), "assignmentVersion": "",
        "step": {"code": "kafka-lookup", "args": {}, "rule": "find"}, "counterfactual": [], "counterfactualSearched": false,
    })
}

fn preferred_leader(tables: &Tables, group: &str) -> Option<String> {
    Some(
        tables
            .offsets_partition(group)?
            .replicas
            .first()?
            .to_string(),
    )
}

/// A count above 0 is a lower bound at worst. A count of 0 means nothing unless everything was counted.
fn total(count: usize, is_complete: bool) -> Option<usize> {
    (count > 0 || is_complete).then_some(count)
}

/// Without a list of brokers or the whole offsets topic, only the in-sync replicas are known to run.
fn health(tables: &Tables, running: BTreeSet<u32>) -> impl Fn(&str) -> Option<&'static str> {
    let is_complete = !tables.listed_brokers.is_empty() || tables.whole_topic().is_some();
    let online = tables
        .partitions()
        .iter()
        .filter(|row| row.leader.is_some());
    let running = match is_complete {
        true => running,
        false => online.flat_map(|row| row.isr.iter().copied()).collect(),
    };
    move |broker| match broker.parse().is_ok_and(|id| running.contains(&id)) {
        true => Some("alive"),
        false => is_complete.then_some("dead"),
    }
}
