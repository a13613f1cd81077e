//! The report on a volume: brokers, groups, transactions and findings.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use serde::Serialize;

use crate::analysis::volume::FindingKind;
use crate::analysis::volume::counts::GroupCounts;
use crate::analysis::volume::findings::{Finding, Scanner, Severity};
use crate::analysis::volume::groups::{Group, GroupRef};
use crate::base::cast::u32_of;
use crate::base::json;
use crate::input::volume::{GroupFile, Volume};
use crate::kaas::assignment::Health;
use crate::kaas::offsets::OffsetsFile;
use crate::kaas::ownership::{Tier, View};
use crate::protocol::rules::{Divisor, Rules};

/// The result of [`analyze`].
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Report {
    /// Whether brokers accept `assignment.json`. If not, no group has a coordinator.
    pub assignment_accepted: bool,
    /// Assignment version; serialized as a decimal string from 2^53.
    #[serde(serialize_with = "json::safe_or_null")]
    pub assignment_version: Option<i64>,
    /// Controller epoch; serialized as a decimal string from 2^53.
    #[serde(serialize_with = "json::safe_or_null")]
    pub controller_epoch: Option<i64>,
    /// The controller that wrote the assignment.
    pub controller: Option<String>,
    /// The assignment's `generatedAt`, verbatim.
    pub generated_at: Option<String>,
    /// Brokers in slot order, duplicates included.
    pub brokers: Vec<BrokerReport>,
    /// Every group that has an entry or a file in `__consumer_offsets`, sorted by the bytes of its id.
    pub groups: Vec<GroupReport>,
    /// Every transaction in a slot that kaas reads, sorted by the bytes of its id, then by slot.
    pub transactions: Vec<TransactionReport>,
    /// Findings, sorted by file, line, column and code.
    pub findings: Vec<Finding>,
    /// Counts.
    pub totals: Totals,
}

/// A broker listed in `assignment.json`, with its load.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct BrokerReport {
    /// Broker id.
    pub id: String,
    /// The value of `hash % broker count` that selects this broker.
    pub slot: u32,
    /// Health. If the broker is listed more than once, the last record wins.
    pub health: Health,
    /// The broker's `lastSeen`, verbatim.
    pub last_seen: String,
    /// Groups that it coordinates.
    pub groups: u32,
    /// How many of those groups are pinned by an entry.
    pub explicit: u32,
    /// Transactions that it coordinates.
    pub transactions: u32,
    /// Partitions that it leads.
    pub partitions: u32,
}

/// A consumer group with its coordinator and committed offsets.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct GroupReport {
    /// Group id.
    pub group_id: String,
    /// The coordinator, regardless of its health.
    pub owner: Option<String>,
    /// Whether the coordinator is listed as alive or draining.
    pub served: bool,
    /// Whether an entry or the hash selected the coordinator.
    pub tier: Tier,
    /// Number of entries for this group in `assignment.json`.
    pub entries: u32,
    /// The coordinator that the group would have without an entry.
    pub hash_answer: Option<String>,
    /// The broker that the hash selects when all brokers are alive.
    pub home_broker: Option<String>,
    /// The group's offsets file, if any.
    pub file: Option<FileReport>,
    /// The offsets that OffsetFetch finds, sorted by the bytes of `topic/partition`.
    pub offsets: Vec<OffsetReport>,
    /// Codes of the findings about this group, sorted, each once.
    pub oddities: Vec<&'static str>,
}

/// A summary of an offsets file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct FileReport {
    /// Whether kaas loads the file. If not, both counts are 0.
    pub loads: bool,
    /// Number of distinct keys.
    pub keys_in_file: u32,
    /// Keys under which OffsetFetch finds an offset.
    pub reachable_offsets: u32,
}

/// A committed offset.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct OffsetReport {
    /// Topic.
    pub topic: String,
    /// Partition.
    pub partition: i32,
    /// The offset, decimal.
    pub offset: String,
    /// Metadata committed with it.
    pub metadata: Option<String>,
}

/// A transaction.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct TransactionReport {
    /// Transactional id.
    pub transactional_id: String,
    /// The transaction coordinator, selected by hash.
    pub coordinator: Option<String>,
    /// The slot file that stores the transaction.
    pub slot: u32,
    /// The state, by its Kafka name.
    pub state: &'static str,
    /// Producer id, decimal.
    pub producer_id: String,
    /// Producer epoch.
    pub epoch: i16,
    /// Groups whose offsets are part of it.
    pub groups: Vec<String>,
}

/// Counts of a report.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Totals {
    /// Groups.
    pub groups: u32,
    /// Groups pinned by an entry.
    pub explicit: u32,
    /// Groups placed by hash.
    pub hash: u32,
    /// Groups without a running coordinator.
    pub unserved: u32,
    /// Entries in the file, duplicates included.
    pub entries: u32,
    /// Groups with an offsets file.
    pub files: u32,
    /// Offsets that OffsetFetch finds.
    pub offsets: u32,
    /// Transactions.
    pub transactions: u32,
    /// Findings that are errors.
    pub errors: u32,
    /// Findings that are warnings.
    pub warnings: u32,
    /// Informational findings.
    pub infos: u32,
}

/// Analyzes a volume. Never fails: invalid content becomes findings.
#[must_use]
pub fn analyze(volume: &Volume) -> Report {
    let mut analysis = Analysis::new(volume);
    while analysis.step(volume) {}
    let analyzed = analysis.finish(volume);
    let groups = analyzed.groups(volume, 0..analyzed.len()).collect();
    Report {
        groups,
        ..analyzed.report
    }
}

/// An incremental [`analyze`]. Between steps the caller can render progress or cancel.
///
/// Pass the same volume to every call.
pub struct Analysis {
    view: Option<Arc<View>>,
    groups: Vec<GroupRef>,
    /// Whether `groups` has been filled.
    is_listed: bool,
    /// Number of groups scanned.
    scanned: usize,
    /// Whether all per-group and volume-wide checks have run.
    is_scanned: bool,
    counts: GroupCounts,
    scanner: Scanner,
    /// All findings, once sorted.
    findings: Option<Vec<Finding>>,
    /// Finding kinds per group, covering the first `indexed` findings.
    noted: Vec<Vec<&'static FindingKind>>,
    indexed: usize,
}

impl Analysis {
    /// Starts an analysis.
    #[must_use]
    pub fn new(volume: &Volume) -> Self {
        let view = view_of(volume);
        Self {
            groups: Vec::new(),
            is_listed: false,
            scanned: 0,
            is_scanned: false,
            counts: GroupCounts::new(view.as_ref()),
            scanner: Scanner::new(view.as_ref(), GroupRef::count_hint(volume)),
            findings: None,
            noted: Vec::new(),
            indexed: 0,
            view: view.map(Arc::new),
        }
    }

    /// Does the next batch of work and returns whether more remains.
    pub fn step(&mut self, volume: &Volume) -> bool {
        match &self.findings {
            None => self.scan(volume),
            Some(findings) => {
                let next = findings.iter().skip(self.indexed).take(BATCH_SIZE);
                for finding in next {
                    index_finding(volume, &self.groups, &mut self.noted, finding);
                    self.indexed += 1;
                }
                return self.indexed < findings.len();
            }
        }
        true
    }

    fn scan(&mut self, volume: &Volume) {
        if !self.is_listed {
            self.groups = GroupRef::all(volume);
            self.noted = vec![Vec::new(); self.groups.len()];
            self.is_listed = true;
            return;
        }
        if self.is_scanned {
            self.findings = self.scanner.merge_step();
            return;
        }
        let view = self.view.as_deref();
        let next = self.groups.iter().skip(self.scanned).take(BATCH_SIZE);
        for group in next.map(|group| group.resolve(volume)) {
            self.counts.add(view, &group);
            self.scanner.check_group(volume, view, &group);
            self.scanned += 1;
        }
        self.is_scanned = self.scanned == self.groups.len();
        if self.is_scanned {
            let (groups, counts) = (&self.groups, &self.counts);
            self.scanner.check_volume(volume, view, groups, counts);
        }
        self.scanner.sort();
    }

    /// Returns (groups scanned, total groups).
    #[must_use]
    pub fn progress(&self) -> (usize, usize) {
        (self.scanned, self.groups.len())
    }

    /// Builds the report. Call it after [`Self::step`] has returned `false`.
    #[must_use]
    pub fn finish(self, volume: &Volume) -> Analyzed {
        let view = self.view.as_deref();
        let findings = self.findings.unwrap_or_default();
        let transactions = transaction_reports(volume, view);
        let assignment = volume.accepted();
        let brokers = view.map(|view| broker_reports(view, &self.counts, &transactions));
        Analyzed {
            report: Report {
                assignment_accepted: assignment.is_some(),
                assignment_version: assignment.map(|assignment| assignment.assignment_version),
                controller_epoch: assignment.map(|assignment| assignment.controller_epoch),
                controller: assignment.map(|assignment| assignment.controller.clone()),
                generated_at: assignment.map(|assignment| assignment.generated_at.clone()),
                brokers: brokers.unwrap_or_default(),
                groups: Vec::new(),
                totals: totals(self.counts.totals, &transactions, &findings),
                transactions,
                findings,
            },
            view: self.view,
            groups: self.groups,
            noted: self.noted,
        }
    }
}

/// A report that builds each [`GroupReport`] on demand, because together they need far more memory
/// than the volume.
pub struct Analyzed {
    /// The report, with `groups` left empty.
    pub report: Report,
    /// The accepted assignment under the default rules.
    pub view: Option<Arc<View>>,
    /// Sorted by group id.
    pub(crate) groups: Vec<GroupRef>,
    /// Finding kinds per group, sorted by code.
    pub noted: Vec<Vec<&'static FindingKind>>,
}

impl Analyzed {
    /// Number of groups.
    #[must_use]
    pub fn len(&self) -> usize {
        self.groups.len()
    }

    /// Whether there is no group.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.groups.is_empty()
    }

    /// Builds the reports for a range of groups, in id order. `volume` must be the analyzed one.
    pub fn groups<'a>(
        &'a self,
        volume: &'a Volume,
        range: Range<usize>,
    ) -> impl Iterator<Item = GroupReport> + 'a {
        let groups = self.groups.iter().zip(&self.noted);
        let groups = groups.skip(range.start).take(range.len());
        groups.map(|(group, noted)| {
            let mut oddities: Vec<_> = noted.iter().map(|kind| kind.code()).collect();
            oddities.dedup();
            group_report(self.view.as_deref(), &group.resolve(volume), oddities)
        })
    }
}

/// The routing view of the accepted assignment under the default rules.
#[must_use]
pub fn view_of(volume: &Volume) -> Option<View> {
    volume
        .accepted()
        .map(|assignment| View::new(assignment.clone(), &Rules::default()))
}

/// Ids of all groups with an entry or a file, sorted by their bytes, each once.
#[must_use]
pub fn group_ids(volume: &Volume) -> Vec<&str> {
    let groups = GroupRef::all(volume).into_iter();
    groups.map(|group| group.resolve(volume).id).collect()
}

/// Records a finding's kind under its group, keeping the list sorted by code.
fn index_finding(
    volume: &Volume,
    groups: &[GroupRef],
    noted: &mut [Vec<&'static FindingKind>],
    finding: &Finding,
) {
    let Some(id) = finding.group.as_deref() else {
        return;
    };
    let at = groups.binary_search_by(|group| group.resolve(volume).id.cmp(id));
    if let Some(noted) = at.ok().and_then(|at| noted.get_mut(at)) {
        let at = noted.partition_point(|kind| kind.code() <= finding.code());
        noted.insert(at, finding.kind);
    }
}

fn group_report(
    view: Option<&View>,
    group: &Group<'_>,
    oddities: Vec<&'static str>,
) -> GroupReport {
    let ownership = view.map(|view| view.owner(group.id));
    let owner = ownership.and_then(|ownership| ownership.broker);
    GroupReport {
        group_id: group.id.to_owned(),
        owner: owner.map(str::to_owned),
        served: view
            .zip(owner)
            .is_some_and(|(view, owner)| view.serves(owner)),
        tier: ownership.map_or(Tier::None, |ownership| ownership.tier),
        entries: group.entries.map_or(0, |entries| entries.count),
        hash_answer: ownership
            .and_then(|ownership| ownership.hash_broker)
            .map(str::to_owned),
        home_broker: view.and_then(|view| view.home(group.id)).map(str::to_owned),
        file: group.file.map(file_report),
        offsets: group.file.map(offset_reports).unwrap_or_default(),
        oddities,
    }
}

pub(crate) fn file_report(file: &GroupFile) -> FileReport {
    let offsets = file.content.loaded();
    FileReport {
        loads: offsets.is_some(),
        keys_in_file: offsets.map_or(0, OffsetsFile::keys_in_file),
        reachable_offsets: offsets.map_or(0, OffsetsFile::reachable_offsets),
    }
}

fn offset_reports(file: &GroupFile) -> Vec<OffsetReport> {
    let offsets = file
        .content
        .loaded()
        .map(|offsets| offsets.offsets.as_slice())
        .unwrap_or_default();
    let report = |committed: &crate::kaas::offsets::Committed| {
        let (topic, partition) = committed.place()?;
        Some(OffsetReport {
            topic: topic.to_owned(),
            partition,
            offset: committed.offset.to_string(),
            metadata: committed.metadata.clone(),
        })
    };
    offsets.iter().filter_map(report).collect()
}

fn transaction_reports(volume: &Volume, view: Option<&View>) -> Vec<TransactionReport> {
    let mut reports = Vec::new();
    for file in &volume.slots {
        for (id, state) in file
            .content
            .loaded()
            .into_iter()
            .flat_map(|slot| &slot.entries)
        {
            let coordinator = view.and_then(|view| view.transaction_owner(id).broker);
            reports.push(TransactionReport {
                transactional_id: id.clone(),
                coordinator: coordinator.map(str::to_owned),
                slot: file.slot,
                state: state.state.as_str(),
                producer_id: state.producer_id.to_string(),
                epoch: state.epoch,
                groups: state.groups.clone(),
            });
        }
    }
    reports.sort_by(|left, right| {
        (&left.transactional_id, left.slot).cmp(&(&right.transactional_id, right.slot))
    });
    reports
}

fn broker_reports(
    view: &View,
    counts: &GroupCounts,
    transactions: &[TransactionReport],
) -> Vec<BrokerReport> {
    let coordinators = transactions
        .iter()
        .flat_map(|one| one.coordinator.as_deref());
    let coordinators = count_by_broker(coordinators);
    let leaders = view.assignment().partitions.iter();
    let leaders = count_by_broker(leaders.map(|row| row.broker.as_str()));
    debug_assert_eq!(view.brokers().divisor(), Divisor::FullBrokerSet);
    // If a broker is listed more than once, the last record wins.
    let rows = view.assignment().brokers.iter();
    let rows: BTreeMap<&str, _> = rows.map(|row| (row.id.as_str(), row)).collect();
    let mut reports = Vec::new();
    for (slot, id) in (0..).zip(view.brokers().ids()) {
        let Some(row) = rows.get(id.as_str()) else {
            continue;
        };
        let load = counts.loads.get(id.as_str()).copied().unwrap_or_default();
        let number = |of: &BTreeMap<&str, u32>| of.get(id.as_str()).copied().unwrap_or_default();
        reports.push(BrokerReport {
            id: id.clone(),
            slot,
            health: row.health,
            last_seen: row.last_seen.clone(),
            groups: load.groups,
            explicit: load.explicit,
            transactions: number(&coordinators),
            partitions: number(&leaders),
        });
    }
    reports
}

fn count_by_broker<'a>(brokers: impl Iterator<Item = &'a str>) -> BTreeMap<&'a str, u32> {
    let mut counts = BTreeMap::new();
    for broker in brokers {
        *counts.entry(broker).or_default() += 1;
    }
    counts
}

fn totals(groups: Totals, transactions: &[TransactionReport], findings: &[Finding]) -> Totals {
    let found = |severity| {
        let findings = findings.iter();
        u32_of(findings.filter(|one| one.kind.severity == severity).count())
    };
    Totals {
        transactions: u32_of(transactions.len()),
        errors: found(Severity::Error),
        warnings: found(Severity::Warning),
        infos: found(Severity::Info),
        ..groups
    }
}

/// Groups or findings processed per step.
const BATCH_SIZE: usize = 500;
