//! Builds the group, broker and transaction sections of a report.

use std::collections::BTreeMap;

use orrery_input::copy::Extras;
use orrery_input::volume::{GroupFile, Volume};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::sort::Sort;
use orrery_model::kaas::offsets::OffsetsFile;
use orrery_model::kaas::ownership::{Tier, View};
use orrery_model::protocol::design::Divisor;

use super::{BrokerReport, FileReport, GroupReport, OffsetReport, Totals, TransactionReport};
use crate::detectors::kaas::counts::GroupCounts;
use crate::detectors::kaas::list::FindingList;
use crate::evidence::clock::Clock;
use crate::evidence::groups::Group;
use crate::evidence::slots::SlotCount;
use crate::volume::Severity;
use crate::wording::utc_time;

pub(super) fn group_report(
    volume: &Volume,
    clock: &Clock,
    view: Option<&View>,
    group: &Group<'_>,
    kinds: Vec<&'static str>,
) -> GroupReport {
    let ownership = view.map(|view| view.owner(group.id));
    let owner = ownership.and_then(|ownership| ownership.broker);
    GroupReport {
        group_id: group.id.to_owned(),
        coordinator: owner.map(str::to_owned),
        served: view.zip(owner).is_some_and(|(view, owner)| view.serves(owner)),
        tier: ownership.map_or(Tier::None, |ownership| ownership.tier),
        entries: group.entries.map_or(0, |entries| entries.count),
        hash_coordinator: ownership.and_then(|ownership| ownership.hash_broker).map(str::to_owned),
        preferred: view.and_then(|view| view.home(group.id)).map(str::to_owned),
        file: group.file.map(file_report),
        offsets: group.file.map(offset_reports).unwrap_or_default(),
        offsets_known: group
            .file
            .map_or_else(|| volume.has_all_offsets_files(), |file| file.content.loaded().is_some()),
        last_commit_at: group.file.and_then(|file| utc_time(clock.written_ms(file.modified_ms)?)),
        kinds,
    }
}

pub(crate) fn file_report(file: &GroupFile) -> FileReport {
    let offsets = file.content.loaded();
    FileReport {
        path: file.path.clone(),
        loads: offsets.is_some(),
        keys_in_file: offsets.map_or(0, OffsetsFile::keys_in_file),
        reachable_offsets: offsets.map_or(0, OffsetsFile::reachable_offsets),
    }
}

fn offset_reports(file: &GroupFile) -> Vec<OffsetReport> {
    let offsets =
        file.content.loaded().map(|offsets| offsets.offsets.as_slice()).unwrap_or_default();
    let report = |committed: &orrery_model::kaas::offsets::Committed| {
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

pub(super) fn transaction_reports(
    volume: &Volume,
    view: Option<&View>,
    slots: SlotCount,
) -> Vec<TransactionReport> {
    let mut reports = Vec::new();
    for file in slots.files(volume) {
        for (id, state) in file.content.loaded().into_iter().flat_map(|slot| &slot.entries) {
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
    reports.order_by(|left, right| {
        (&left.transactional_id, left.slot).cmp(&(&right.transactional_id, right.slot))
    });
    reports
}

pub(super) fn broker_reports(
    view: &View,
    extras: &Extras,
    counts: &GroupCounts,
    transactions: &[TransactionReport],
) -> Vec<BrokerReport> {
    let coordinators =
        transactions.iter().flat_map(|transaction| transaction.coordinator.as_deref());
    let coordinators = count_by_broker(coordinators);
    let leaders = view.assignment().partitions.iter();
    let leaders = count_by_broker(leaders.map(|row| row.broker.as_str()));
    debug_assert_eq!(view.brokers().divisor(), Divisor::FullBrokerSet);
    // If a broker is listed more than once, the last record wins.
    let rows = view.assignment().brokers.iter();
    let rows: BTreeMap<&str, _> = rows.map(|row| (row.id.as_str(), row)).into_map();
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
            pod_ready: extras.is_ready(id),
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

pub(super) fn totals(
    groups: Totals,
    transactions: &[TransactionReport],
    findings: &FindingList,
) -> Totals {
    let found = |severity| {
        let kinds = findings.kinds();
        u32_of(kinds.filter(|kind| kind.severity == severity).count())
    };
    Totals {
        transactions: u32_of(transactions.len()),
        errors: found(Severity::Error),
        warnings: found(Severity::Warning),
        infos: found(Severity::Info),
        ..groups
    }
}
