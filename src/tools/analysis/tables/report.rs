//! The report on a cluster: its verdict, brokers, groups and findings.

use std::borrow::Cow;

use orrery_input::copy::Extras;
use orrery_input::tables::{Group, Tables};
use orrery_model::base::cast::u32_of;
use orrery_model::localize_fields;
use serde::Serialize;

use crate::assessment::{Assessment, Conditions, Verdict};
use crate::compose::Situation;
use crate::detectors::kafka::lag::Lag;
use crate::detectors::kafka::{self, Input};
use crate::evidence::replicas::Replicas;
use crate::evidence::tally;
use crate::ignore::Ignore;
use crate::tables::unseen;
use crate::volume::{Problem, Severity};
use orrery_measure::answer::Answer;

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
    pub findings: Vec<Problem>,
}

localize_fields!(Report: verdict, findings);

/// The number of groups, and of findings by severity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "KafkaCounts"))]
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
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "KafkaBrokerLoad"))]
#[serde(rename_all = "camelCase")]
pub struct BrokerReport {
    /// The broker id.
    pub id: String,
    /// The groups that it coordinates.
    pub groups: Option<u32>,
    /// The offsets partitions that it leads.
    pub leaders: Option<u32>,
    /// The offsets partitions of which it is the preferred leader.
    pub preferred: Option<u32>,
    /// The offsets partitions of which it holds a replica.
    pub replicas: Option<u32>,
    /// The online offsets partitions that have it in their ISR.
    pub in_sync: Option<u32>,
}

/// A group. A value is `None` without the table that shows it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "KafkaGroupState"))]
#[serde(rename_all = "camelCase")]
pub struct GroupReport {
    /// The group id.
    pub group_id: String,
    /// Its offsets partition.
    pub partition: Option<u32>,
    /// The id of its coordinator.
    pub coordinator: Option<String>,
    /// Whether its offsets partition can be written.
    pub served: Option<bool>,
    /// `Classic`, `Consumer` or `Streams`.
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
    Analysis::new(tables, &mut Ignore::default()).report
}

/// One analysis, which gives the report, the gate and the answer.
pub struct Analysis<'t> {
    pub report: Report,
    /// The tables that a gate judges: those given, without the exempt groups, topics and lags.
    pub judged: Cow<'t, Tables>,
    /// The replicas of all topics, and the brokers that are not presumed to be down.
    pub replicas: Replicas,
    pub(crate) assessment: Assessment,
}

impl<'t> Analysis<'t> {
    /// Like [`analyze`], without what is exempt.
    #[must_use]
    pub fn new(tables: &'t Tables, ignore: &mut Ignore) -> Self {
        Self::of_copy(tables, &Extras::default(), ignore)
    }

    /// Like [`Self::new`], with what the copy shows beside its tables.
    #[must_use]
    pub fn of_copy(tables: &'t Tables, extras: &Extras, ignore: &mut Ignore) -> Self {
        let [judged] = ignore.filtered([tables]);
        let replicas = Replicas::of(tables, extras);
        let all = kafka::all(
            Input { whole: tables, judged: &judged, extras, replicas: &replicas },
            ignore,
        );
        let (findings, states): (Vec<_>, Vec<_>) = all.into_iter().partition(|one| one.has_file());
        let judged = ignore.without_lag(judged);
        let count = |severity| {
            let kinds = findings.iter().map(|finding| finding.kind);
            u32_of(kinds.filter(|kind| kind.severity == severity).count())
        };
        let totals = Totals {
            groups: u32_of(tables.groups.len()),
            errors: count(Severity::Error),
            warnings: count(Severity::Warning),
            infos: count(Severity::Info),
        };
        let groups = tables.groups.iter();
        let lag = Lag::of(&tables.groups);
        let judged_lag = match &judged {
            Cow::Borrowed(_) => lag.clone(),
            Cow::Owned(filtered) => Lag::of(&filtered.groups),
        };
        let unseen = unseen::all(tables, extras);
        let assessment = Assessment::of_tables(&judged, extras, totals.groups, judged_lag, states)
            .assuming(unseen);
        let report = Report {
            verdict: assessment.verdict(&findings),
            totals,
            lag,
            files: tables.files.iter().map(|file| file.path.clone()).collect(),
            brokers: brokers(tables, &replicas),
            groups: groups.map(|(id, group)| GroupReport::new(tables, id, group)).collect(),
            findings,
        };
        Self { report, judged, replicas, assessment }
    }

    /// All problems: the findings, worst first, and then the lag.
    pub fn problems(&self) -> impl Iterator<Item = Problem> {
        self.report.findings.iter().chain(&self.assessment.states).cloned()
    }

    /// What the tables do not show.
    #[must_use]
    pub fn unchecked(&self) -> &[super::Unchecked] {
        &self.assessment.unchecked
    }

    /// The answer of `analyze` without conditions. To hide its names, analyze [redacted](Tables::redacted) tables.
    #[must_use]
    pub fn answer(&self) -> Answer {
        self.situation().compose()
    }

    /// What that answer is made from.
    #[must_use]
    pub fn situation(&self) -> Situation {
        Conditions::default().judge_tables(self).situation
    }
}

impl GroupReport {
    pub(super) fn new(tables: &Tables, id: &str, group: &Group) -> Self {
        let row = tables.offsets_partition_of(group);
        let coordinator = tables.coordinator_of(group).map(|id| id.to_string());
        Self {
            group_id: id.to_owned(),
            partition: row.map(|row| row.index).or(group.reported_partition),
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

fn brokers(tables: &Tables, replicas: &Replicas) -> Vec<BrokerReport> {
    let rows = || tables.partitions().iter();
    let groups = tally(tables.groups.values().filter_map(|group| tables.coordinator_of(group)));
    let counts = [
        tally(rows().filter_map(|row| row.leader)),
        tally(rows().filter_map(|row| row.replicas.first().copied())),
        tally(rows().flat_map(|row| row.replicas.clone())),
        tally(rows().filter(|row| row.leader.is_some()).flat_map(|row| row.isr.clone())),
    ];
    let has_groups = (tables.has_all_groups || !tables.groups.is_empty())
        && (tables.whole_topic().is_some()
            || tables.groups.keys().all(|id| tables.coordinator(id).is_some()));
    let report = |id: u32| {
        let [leaders, preferred, replicas, in_sync] = counts.each_ref().map(|counts| {
            tables.whole_topic().map(|_| counts.get(&id).copied().unwrap_or_default())
        });
        let groups = has_groups.then(|| groups.get(&id).copied().unwrap_or_default());
        BrokerReport { id: id.to_string(), groups, leaders, preferred, replicas, in_sync }
    };
    replicas.brokers.iter().copied().map(report).collect()
}
