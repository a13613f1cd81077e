//! The report on a cluster: its verdict, brokers, groups and findings.

use std::borrow::Cow;

use orrery_input::tables::{Group, Tables};
use orrery_model::base::cast::u32_of;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;
use orrery_model::localize_fields;
use serde::Serialize;

use super::checks::{remaining, tally};
use super::lag::{Lag, most_lagging, without_commits};
use super::{listed, unchecked};
use crate::coverage::Conclusion;
use crate::ignore::Ignore;
use crate::keys;
use crate::volume::report::{Status, Verdict, coverage};
use crate::volume::{Finding, Severity, prepend_counts, worst_problem};

/// The result of [`analyze`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "system", rename = "kafka", rename_all = "camelCase")]
pub struct Report {
    /// The overall result.
    pub verdict: Verdict,
    /// The counts.
    pub totals: Totals,
    /// Where the lag is; `None` if no table shows any.
    pub lag: Option<Lag>,
    /// The files that were read.
    pub files: Vec<String>,
    /// The brokers by id.
    pub brokers: Vec<BrokerReport>,
    /// The groups by id.
    pub groups: Vec<GroupReport>,
    /// The findings, worst first.
    pub findings: Vec<Finding>,
}

localize_fields!(Report: verdict, findings);

/// The number of groups, and of findings by severity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Totals {
    /// Groups that the tables name.
    pub groups: u32,
    /// Errors.
    pub errors: u32,
    /// Warnings.
    pub warnings: u32,
    /// Notes.
    pub infos: u32,
}

/// A broker. A count is `None` without the table that shows it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct BrokerReport {
    /// The broker id.
    pub id: String,
    /// The groups that it coordinates.
    pub groups: Option<u32>,
    /// The offsets partitions that it leads.
    pub leaders: Option<u32>,
    /// Those of which it is the preferred leader.
    pub preferred: Option<u32>,
    /// Those of which it holds a replica.
    pub replicas: Option<u32>,
    /// The online ones for which it is in sync.
    pub in_sync: Option<u32>,
}

/// A group. A value is `None` without the table that shows it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct GroupReport {
    /// The group id.
    pub group_id: String,
    /// Its offsets partition.
    pub partition: Option<u32>,
    /// The id of its coordinator.
    pub coordinator: Option<String>,
    /// The same, under the name that it has in the report on a volume.
    pub owner: Option<String>,
    /// Whether its offsets partition can be written.
    pub served: Option<bool>,
    /// `Classic` or `Consumer`.
    #[serde(rename = "type")]
    pub kind: Option<String>,
    /// Its state.
    pub state: Option<String>,
    /// Its assignor.
    pub assignor: Option<String>,
    /// The number of members.
    pub members: Option<u32>,
    /// The total lag in records.
    pub lag: Option<u64>,
    /// The partitions of unknown lag. If there are any, `lag` is a lower bound.
    pub partitions_without_lag: u32,
    /// Whether some of its rows could not be read, which also makes `lag` a lower bound.
    pub is_partial: bool,
}

/// Checks a cluster, and says which checks its tables do not allow.
#[must_use]
pub fn analyze(tables: &Tables) -> Report {
    analyze_ignoring(tables, &Ignore::default()).0
}

/// Like [`analyze`], without what is exempt. Also returns the tables that conditions are to judge.
#[must_use]
#[doc(hidden)]
pub fn analyze_ignoring<'t>(tables: &'t Tables, ignore: &Ignore) -> (Report, Cow<'t, Tables>) {
    let [judged] = ignore.filtered([tables]);
    let findings = remaining(tables, &judged, ignore);
    let judged = ignore.without_lag(judged);
    let count = |severity| {
        u32_of(
            findings
                .iter()
                .filter(|finding| finding.kind.severity == severity)
                .count(),
        )
    };
    let totals = Totals {
        groups: u32_of(tables.groups.len()),
        errors: count(Severity::Error),
        warnings: count(Severity::Warning),
        infos: count(Severity::Info),
    };
    let groups = tables.groups.iter();
    let lag = Lag::of(&tables.groups);
    let report = Report {
        verdict: match ignore.is_empty() {
            true => verdict(tables, totals, &findings, lag.as_ref()),
            false => verdict(&judged, totals, &findings, Lag::of(&judged.groups).as_ref()),
        },
        totals,
        lag,
        files: tables.files.iter().map(|file| file.path.clone()).collect(),
        brokers: brokers(tables),
        groups: groups
            .map(|(id, group)| GroupReport::new(tables, id, group))
            .collect(),
        findings,
    };
    (report, judged)
}

impl GroupReport {
    pub(super) fn new(tables: &Tables, id: &str, group: &Group) -> Self {
        let row = tables.offsets_partition_of(group);
        let coordinator = tables.coordinator_of(group).map(|id| id.to_string());
        Self {
            group_id: id.to_owned(),
            partition: row.map(|row| row.index).or(group.reported_partition),
            owner: coordinator.clone(),
            coordinator,
            served: row.and_then(|row| row.is_writable()),
            kind: group.kind.clone(),
            state: group.state.clone(),
            assignor: group.assignor.clone(),
            members: group.member_count(),
            lag: group.lag(),
            partitions_without_lag: group.partitions_without_lag(),
            is_partial: group.is_partial,
        }
    }
}

fn brokers(tables: &Tables) -> Vec<BrokerReport> {
    let rows = || tables.partitions().iter();
    let groups = tally(
        tables
            .groups
            .values()
            .filter_map(|group| tables.coordinator_of(group)),
    );
    let counts = [
        tally(rows().filter_map(|row| row.leader)),
        tally(rows().filter_map(|row| row.replicas.first().copied())),
        tally(rows().flat_map(|row| row.replicas.clone())),
        tally(
            rows()
                .filter(|row| row.leader.is_some())
                .flat_map(|row| row.isr.clone()),
        ),
    ];
    let has_groups = (tables.has_all_groups || !tables.groups.is_empty())
        && (tables.whole_topic().is_some()
            || tables
                .groups
                .keys()
                .all(|id| tables.coordinator(id).is_some()));
    let report = |id: u32| {
        let [leaders, preferred, replicas, in_sync] = counts.each_ref().map(|counts| {
            tables
                .whole_topic()
                .map(|_| counts.get(&id).copied().unwrap_or_default())
        });
        let groups = has_groups.then(|| groups.get(&id).copied().unwrap_or_default());
        BrokerReport {
            id: id.to_string(),
            groups,
            leaders,
            preferred,
            replicas,
            in_sync,
        }
    };
    tables.brokers().into_iter().map(report).collect()
}

fn verdict(tables: &Tables, totals: Totals, findings: &[Finding], lag: Option<&Lag>) -> Verdict {
    let unchecked = unchecked(tables).into_iter();
    let unchecked = Vec::from_iter(unchecked.map(|check| (check.severity(), check.message())));
    let lagging = most_lagging(tables).map(|(id, group, lag)| {
        Message::new(keys::TABLES_LAGGING)
            .with("group", id)
            .with("lag", lag)
            .with("unknown", u32::from(group.may_lag_more()))
    });
    let has_fault = totals.errors > 0 || totals.warnings > 0;
    let status = match coverage(totals.groups, &unchecked).conclude(has_fault) {
        Conclusion::Failed if totals.errors > 0 => Status::Errors,
        Conclusion::Failed => Status::Warnings,
        Conclusion::Unknown => Status::Incomplete,
        Conclusion::Passed(_) if lagging.is_some() => Status::Inconclusive,
        Conclusion::Passed(_) => Status::Healthy,
    };
    let mut summary = summary(tables, lag);
    if matches!(status, Status::Errors | Status::Warnings) {
        prepend_counts(&mut summary, totals.errors, totals.warnings);
    }
    summary.extend(
        lagging
            .is_some()
            .then(|| Message::new(keys::TABLES_NO_TREND)),
    );
    let without_problem = match status {
        Status::Healthy => keys::TABLES_HEALTHY,
        _ if !tables.unread.is_empty() => keys::TABLES_DAMAGED,
        _ if !tables.failures.is_empty() => keys::TABLES_FAILED,
        _ => keys::TABLES_INCOMPLETE,
    };
    let unknown = listed(without_commits(tables).map(|id| quoted(id)));
    let unknown = Message::new(keys::TABLES_LAG_UNKNOWN).naming("items", unknown);

    let is_whole = tables.unread.is_empty() && tables.failures.is_empty();
    let headline = worst_problem(findings, &[])
        .map(|worst| worst.message())
        .or(lagging);
    let headline = headline.map(|own| match is_whole || totals.errors > 0 {
        true => own,
        false => Message::new(keys::TABLES_FROM_INCOMPLETE).with("headline", vec![own]),
    });
    let headline = match unknown {
        Some(unknown) if status == Status::Healthy => {
            summary.push(Message::new(keys::TABLES_NO_COMMITS));
            Some(unknown)
        }
        _ => headline,
    };
    Verdict {
        status,
        headline: headline.unwrap_or_else(|| Message::new(without_problem)),
        summary,
        unchecked_severity: unchecked.iter().map(|(severity, _)| *severity).min(),
        unchecked: unchecked.into_iter().map(|(_, message)| message).collect(),
    }
}

fn summary(tables: &Tables, lag: Option<&Lag>) -> Vec<Message> {
    let groups =
        Message::new(keys::TABLES_SUMMARY_GROUPS).with("count", u32_of(tables.groups.len()));
    let topic = tables.offsets_topic.as_ref().map(|topic| {
        let minimum = match topic.min_isr {
            Some(minimum) => Message::new(keys::TABLES_MIN_ISR).with("minimum", minimum),
            None => Message::new(keys::TABLES_MIN_ISR_UNKNOWN),
        };
        Message::new(keys::TABLES_SUMMARY_TOPIC)
            .with("count", u32_of(topic.partitions.len()))
            .with("brokers", u32_of(tables.brokers().len()))
            .with("minimum", vec![minimum])
    });
    let brokers = (topic.is_none() && !tables.listed_brokers.is_empty()).then(|| {
        Message::new(keys::TABLES_SUMMARY_BROKERS)
            .with("count", u32_of(tables.listed_brokers.len()))
    });
    let lines = [
        Some(groups),
        lag.map(Lag::summary),
        topic,
        brokers,
        skipped(tables),
    ];
    lines.into_iter().flatten().collect()
}

/// Names the lines outside tables, which count as prose.
pub(crate) fn skipped(tables: &Tables) -> Option<Message> {
    let lines = Message::new(keys::TABLES_SKIPPED).with("count", u32_of(tables.skipped.len()));
    Some(tables.skipped.first()?.describe(lines))
}
