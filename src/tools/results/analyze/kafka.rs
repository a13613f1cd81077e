//! The report on Apache Kafka's admin tables.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::take;
use std::rc::Rc;

use orrery_analysis::problem::Problem;
use orrery_analysis::tables::{Analysis, BrokerReport, GroupReport, Lag, Totals};
use orrery_analysis::volume::report::OffsetReport;
use orrery_input::copy::Extras;
use orrery_input::tables::{Group, Tables};
use orrery_model::base::collect::Collect;
use orrery_model::base::list::List;
use orrery_model::base::sort::Sort;
use orrery_model::kaas::assignment::Health;
use orrery_scenario::Flavor;
use serde::Serialize;

use super::{AnalyzeOptions, Assessment};
use crate::layout::report::{Details, Table};
use crate::{keys, layout};

/// The report on an Apache Kafka cluster. A value is null if the tables do not show it.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct KafkaReport {
    #[cfg_attr(feature = "typescript", ts(type = "\"kafka\""))]
    system: Flavor,
    #[serde(flatten)]
    pub assessment: Assessment,
    pub totals: KafkaTotals,
    /// Where the lag is.
    pub lag: Option<Lag>,
    /// The files that were read.
    pub files: Vec<String>,
    pub brokers: Vec<KafkaBrokerReport>,
    #[cfg_attr(feature = "typescript", ts(as = "Vec<KafkaGroupReport>"))]
    pub groups: List<KafkaGroupReport>,
}

/// The counts of a report.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct KafkaTotals {
    #[serde(flatten)]
    pub counts: Totals,
    /// The groups without a working coordinator. Above 0, it can be a lower bound.
    pub unserved: Option<usize>,
}

/// A broker of Apache Kafka.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct KafkaBrokerReport {
    #[serde(flatten)]
    pub load: BrokerReport,
    pub health: Option<Health>,
}

/// A group of Apache Kafka.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct KafkaGroupReport {
    #[serde(flatten)]
    pub state: GroupReport,
    /// Sorted by the bytes of `topic/partition`.
    pub offsets: Vec<OffsetReport>,
    /// False if the tables may lack some of its offsets.
    pub offsets_known: bool,
    /// The `code` of each finding that names it, sorted.
    #[cfg_attr(feature = "typescript", ts(type = "FindingCode[]"))]
    pub kinds: Vec<&'static str>,
}

pub(super) fn report(
    tables: &Rc<Tables>,
    extras: &Extras,
    mut analysis: Analysis<'_>,
    options: &AnalyzeOptions,
) -> KafkaReport {
    let judged = options.fail_on.judge_tables(&analysis);
    let totals = KafkaTotals {
        counts: analysis.report.totals,
        unserved: unserved(tables, &analysis.report.groups),
    };
    let states = List::from(take(&mut analysis.report.groups));
    let report = &analysis.report;
    let kinds = report.findings.chunk_by(|one, next| one.kind == next.kind);
    let details = Details {
        overview: if tables.offsets_topic.is_some() || states.is_empty() {
            Table::Brokers
        } else {
            Table::Groups
        },
        kinds: kinds.map(|findings| findings.to_vec().into()).collect(),
        counts: [report.totals.errors, report.totals.warnings],
        pseudonyms: options.redact.then_some(keys::KAFKA_REDACTED),
        tables: layout::kafka::tables(report.lag.clone(), report.brokers.clone(), states.clone()),
    };
    let health = health(tables, analysis.replicas.running.clone());
    let broker =
        |load: &BrokerReport| KafkaBrokerReport { health: health(&load.id), load: load.clone() };
    KafkaReport {
        system: Flavor::Kafka,
        assessment: Assessment::new((judged, report.verdict.clone()), extras, details, options),
        totals,
        lag: report.lag.clone(),
        files: report.files.clone(),
        brokers: report.brokers.iter().map(broker).collect(),
        groups: groups(tables.clone(), &states, &report.findings),
    }
}

fn groups(
    tables: Rc<Tables>,
    states: &List<GroupReport>,
    findings: &[Problem],
) -> List<KafkaGroupReport> {
    let mut kinds = BTreeMap::<String, BTreeSet<_>>::new();
    for finding in findings {
        for id in &finding.groups {
            kinds.entry(id.clone()).or_default().insert(finding.kind.name);
        }
    }
    states.map(move |state| {
        let group = tables.groups.get(&state.group_id);
        KafkaGroupReport {
            offsets: group.map(offsets).unwrap_or_default(),
            offsets_known: group.is_some_and(|group| group.has_known_offsets(&tables)),
            kinds: kinds.get(&state.group_id).into_iter().flatten().copied().collect(),
            state,
        }
    })
}

fn offsets(group: &Group) -> Vec<OffsetReport> {
    let mut offsets = Vec::from_iter(group.offsets.iter().filter_map(|row| {
        let (topic, partition) = row.partition.as_ref()?;
        Some(OffsetReport {
            topic: topic.to_string(),
            partition: (*partition).try_into().ok()?,
            offset: row.committed?.to_string(),
            metadata: None,
        })
    }));
    offsets.order_by_cached_key(|own| format!("{}/{}", own.topic, own.partition));
    offsets
}

/// A count of 0 means nothing unless everything was counted.
fn unserved(tables: &Tables, groups: &[GroupReport]) -> Option<usize> {
    let count = groups.iter().filter(|group| group.served == Some(false)).count();
    let is_writable = tables.whole_topic().is_some()
        && tables.partitions().iter().all(|row| row.is_writable() == Some(true));
    let is_complete = tables.has_all_groups && groups.iter().all(|group| group.served.is_some());
    (count > 0 || is_complete || is_writable).then_some(count)
}

/// Without a list of brokers or the whole offsets topic, only the in-sync replicas are known to run.
fn health(tables: &Tables, running: BTreeSet<u32>) -> impl Fn(&str) -> Option<Health> {
    let is_complete = !tables.listed_brokers.is_empty() || tables.whole_topic().is_some();
    let online = tables.partitions().iter().filter(|row| row.leader.is_some());
    let running = if is_complete {
        running
    } else {
        online.flat_map(|row| row.isr.iter().copied()).into_set()
    };
    move |broker| match broker.parse().is_ok_and(|id| running.contains(&id)) {
        true => Some(Health::Alive),
        false => is_complete.then_some(Health::Dead),
    }
}
