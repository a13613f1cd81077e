//! What a volume says: every group, every transaction, every finding.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use serde::Serialize;

use crate::analysis::volume::findings::{Finding, Search, Severity};
use crate::analysis::volume::groups::{Group, Known};
use crate::analysis::volume::tally::Tally;
use crate::analysis::volume::{FindingKind, GroupFile, Volume};
use crate::base::cast::u32_of;
use crate::base::json;
use crate::kaas::assignment::Health;
use crate::kaas::offsets::OffsetsFile;
use crate::kaas::ownership::{Tier, View};
use crate::protocol::rules::{Divisor, Rules};

/// The report on a volume; in JSON all names are camelCase.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Report {
    /// Whether brokers accept `assignment.json`. If not, nobody coordinates anything.
    pub assignment_accepted: bool,
    /// Its version; a decimal string beyond 2^53.
    #[serde(serialize_with = "json::safe_or_null")]
    pub assignment_version: Option<i64>,
    /// Its controller epoch; a decimal string beyond 2^53.
    #[serde(serialize_with = "json::safe_or_null")]
    pub controller_epoch: Option<i64>,
    /// The broker that wrote it.
    pub controller: Option<String>,
    /// When it was written, as it stands in the file.
    pub generated_at: Option<String>,
    /// Broker rows in slot order, duplicates included.
    pub brokers: Vec<BrokerReport>,
    /// Every group that has an entry or a file in `__consumer_offsets`, sorted by the bytes of its id.
    pub groups: Vec<GroupReport>,
    /// Every transaction in a slot that kaas reads, sorted by the bytes of its id, then by slot.
    pub transactions: Vec<TransactionReport>,
    /// What was found, sorted by file, line, column and code.
    pub findings: Vec<Finding>,
    /// Counts.
    pub totals: Totals,
}

/// A broker row.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct BrokerReport {
    /// Broker id.
    pub id: String,
    /// Its slot: hash mod number of rows.
    pub slot: u32,
    /// Health of the broker (of its last row).
    pub health: Health,
    /// As it stands in the file.
    pub last_seen: String,
    /// Groups that it coordinates.
    pub groups: u32,
    /// Those of them with an entry.
    pub explicit: u32,
    /// Transactions that it coordinates.
    pub transactions: u32,
    /// Partitions that it leads.
    pub partitions: u32,
}

/// A group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct GroupReport {
    /// Group id.
    pub group_id: String,
    /// The broker that the rules name, whatever its health.
    pub owner: Option<String>,
    /// Whether that broker has a row and is alive or draining.
    pub served: bool,
    /// The tier that named it.
    pub tier: Tier,
    /// Entries of this group in the file.
    pub entries: u32,
    /// What the hash alone says.
    pub hash_answer: Option<String>,
    /// Where the hash points when everybody is alive.
    pub home_broker: Option<String>,
    /// Its offsets file; none if it has none.
    pub file: Option<FileReport>,
    /// The offsets that OffsetFetch finds, sorted by the bytes of `topic/partition`.
    pub offsets: Vec<OffsetReport>,
    /// Codes of the findings about this group, sorted, each once.
    pub oddities: Vec<&'static str>,
}

/// An offsets file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct FileReport {
    /// Whether kaas loads it. If not, it has no keys for kaas.
    pub loads: bool,
    /// Keys, each once.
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
    /// The broker that the hash names.
    pub coordinator: Option<String>,
    /// The slot that it stands in.
    pub slot: u32,
    /// Kafka's name of its state.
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
    /// Groups with an entry.
    pub explicit: u32,
    /// Groups on the hash tier.
    pub hash: u32,
    /// Groups that nobody serves.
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
    /// Findings that are information.
    pub infos: u32,
}

/// Reports on a volume. Works for any content.
#[must_use]
pub fn analyze(volume: &Volume) -> Report {
    let mut analysis = Analysis::new(volume);
    while analysis.step(volume) {}
    let known = analysis.finish(volume);
    let groups = known.groups(volume, 0..known.len()).collect();
    Report {
        groups,
        ..known.report
    }
}

/// A report in the making, some hundred groups at a call: in between a caller can paint, or give up.
///
/// Every call takes the same volume.
pub struct Analysis {
    view: Option<Arc<View>>,
    groups: Vec<Known>,
    /// Whether the groups are there.
    is_listed: bool,
    /// How many groups have been looked at.
    done: usize,
    /// All of them have been, and what concerns none of them.
    is_whole: bool,
    tally: Tally,
    search: Search,
    /// All of them, once they are in order.
    findings: Option<Vec<Finding>>,
    /// What was found about each group, of so many findings.
    noted: Vec<Vec<&'static FindingKind>>,
    read: usize,
}

impl Analysis {
    /// Begins.
    #[must_use]
    pub fn new(volume: &Volume) -> Self {
        let view = view_of(volume);
        Self {
            groups: Vec::new(),
            is_listed: false,
            done: 0,
            is_whole: false,
            tally: Tally::new(view.as_ref()),
            search: Search::new(view.as_ref(), Known::about(volume)),
            findings: None,
            noted: Vec::new(),
            read: 0,
            view: view.map(Arc::new),
        }
    }

    /// Looks at some more groups, and then at what was found. False: there is no more.
    pub fn step(&mut self, volume: &Volume) -> bool {
        match &self.findings {
            None => self.look(volume),
            Some(findings) => {
                let next = findings.iter().skip(self.read).take(STEP);
                for finding in next {
                    note(volume, &self.groups, &mut self.noted, finding);
                    self.read += 1;
                }
                return self.read < findings.len();
            }
        }
        true
    }

    fn look(&mut self, volume: &Volume) {
        if !self.is_listed {
            self.groups = Known::all(volume);
            self.noted = vec![Vec::new(); self.groups.len()];
            self.is_listed = true;
            return;
        }
        if self.is_whole {
            self.findings = self.search.found();
            return;
        }
        let view = self.view.as_deref();
        let next = self.groups.iter().skip(self.done).take(STEP);
        for group in next.map(|group| group.of(volume)) {
            self.tally.add(view, &group);
            self.search.look(volume, view, &group);
            self.done += 1;
        }
        self.is_whole = self.done == self.groups.len();
        if self.is_whole {
            let (groups, tally) = (&self.groups, &self.tally);
            self.search.look_around(volume, view, groups, tally);
        }
        self.search.sort();
    }

    /// How many groups have been looked at, and how many there are.
    #[must_use]
    pub fn progress(&self) -> (usize, usize) {
        (self.done, self.groups.len())
    }

    /// The report, after the last step.
    #[must_use]
    pub fn finish(self, volume: &Volume) -> Analyzed {
        let view = self.view.as_deref();
        let findings = self.findings.unwrap_or_default();
        let transactions = transaction_reports(volume, view);
        let assignment = volume.accepted();
        let brokers = view.map(|view| broker_reports(view, &self.tally, &transactions));
        Analyzed {
            report: Report {
                assignment_accepted: assignment.is_some(),
                assignment_version: assignment.map(|assignment| assignment.assignment_version),
                controller_epoch: assignment.map(|assignment| assignment.controller_epoch),
                controller: assignment.map(|assignment| assignment.controller.clone()),
                generated_at: assignment.map(|assignment| assignment.generated_at.clone()),
                brokers: brokers.unwrap_or_default(),
                groups: Vec::new(),
                totals: totals(self.tally.totals, &transactions, &findings),
                transactions,
                findings,
            },
            view: self.view,
            groups: self.groups,
            noted: self.noted,
        }
    }
}

/// A report whose groups are made when they are asked for: a hundred thousand of them take far more room than the volume.
pub struct Analyzed {
    /// All but the groups.
    pub report: Report,
    /// The accepted assignment, prepared under the real rules.
    pub view: Option<Arc<View>>,
    /// By the bytes of their ids.
    pub(crate) groups: Vec<Known>,
    /// What was found about each group, sorted by code.
    pub noted: Vec<Vec<&'static FindingKind>>,
}

impl Analyzed {
    /// How many groups there are.
    #[must_use]
    pub fn len(&self) -> usize {
        self.groups.len()
    }

    /// Whether there is no group.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.groups.is_empty()
    }

    /// The groups with these places in the order of their ids; the volume is the one that was analysed.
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
            group_report(self.view.as_deref(), &group.of(volume), oddities)
        })
    }
}

/// The accepted assignment, prepared under the real rules.
#[must_use]
pub fn view_of(volume: &Volume) -> Option<View> {
    volume
        .accepted()
        .map(|assignment| View::new(assignment.clone(), &Rules::default()))
}

/// Ids of all groups with an entry or a file, sorted by their bytes, each once.
#[must_use]
pub fn group_ids(volume: &Volume) -> Vec<&str> {
    let groups = Known::all(volume).into_iter();
    groups.map(|group| group.of(volume).id).collect()
}

/// Adds a finding to those of its group, which are sorted by code.
fn note(
    volume: &Volume,
    groups: &[Known],
    noted: &mut [Vec<&'static FindingKind>],
    finding: &Finding,
) {
    let Some(id) = finding.group.as_deref() else {
        return;
    };
    let at = groups.binary_search_by(|group| group.of(volume).id.cmp(id));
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
    tally: &Tally,
    transactions: &[TransactionReport],
) -> Vec<BrokerReport> {
    let count = |brokers: &mut dyn Iterator<Item = &str>| {
        let mut counts: BTreeMap<String, u32> = BTreeMap::new();
        for broker in brokers {
            *counts.entry(broker.to_owned()).or_default() += 1;
        }
        counts
    };
    let coordinators = transactions
        .iter()
        .flat_map(|one| one.coordinator.as_deref());
    let coordinators = count(&mut { coordinators });
    let leaders = view.assignment().partitions.iter();
    let leaders = count(&mut leaders.map(|row| row.broker.as_str()));
    debug_assert_eq!(view.brokers().divisor(), Divisor::FullBrokerSet);
    // Of several rows of a broker the last one stays.
    let rows = view.assignment().brokers.iter();
    let rows: BTreeMap<&str, _> = rows.map(|row| (row.id.as_str(), row)).collect();
    let mut reports = Vec::new();
    for (slot, id) in (0..).zip(view.brokers().ids()) {
        let Some(row) = rows.get(id.as_str()) else {
            continue;
        };
        let load = tally.loads.get(id.as_str()).copied().unwrap_or_default();
        let number = |of: &BTreeMap<String, u32>| of.get(id.as_str()).copied().unwrap_or_default();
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

/// Groups that one call looks at: some milliseconds.
const STEP: usize = 500;
