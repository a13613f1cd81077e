//! Checks of transactions, producer id blocks and producer fences.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use orrery_input::volume::{BrokerFile, Content, SlotFile, StrayKind, Volume};
use orrery_model::base::collect::Collect;
use orrery_model::base::json::{Path, Pos};
use orrery_model::kaas::acks::RESEND_MS;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::command::Config;
use orrery_model::kaas::ownership::View;
use orrery_model::kaas::routing::txn_slot;
use orrery_model::kaas::transaction_files::{
    Fences, ProducerIds, TopicPartitions, Transaction, TransactionState, places, slice_of,
};
use orrery_model::kaas::transactions::BLOCK;
use orrery_model::protocol::api::node_id;
use orrery_model::protocol::version::Behaviour;

use crate::evidence::clock::Clock;
use crate::evidence::slots::SlotCount;
use crate::evidence::view_of;
use crate::keys;
use crate::problem::{NO_BROKER, Problem};
use crate::registry::*;
use crate::wording::age;

/// No id reaches a broker that is not alive, so the search must end.
const SUFFIX_MAX: u32 = 10_000;

pub(super) fn findings(
    volume: &Volume,
    view: Option<&View>,
    clock: &Clock,
    slots: SlotCount,
) -> Vec<Problem> {
    let context = Context {
        volume,
        view,
        clock,
        slots,
        ordinals: ordinals(volume, view),
        blocks: volume.producer_ids.iter().map(|file| (file.broker.as_str(), file)).into_map(),
    };
    let mut found = Vec::from_iter(context.check_unread_slots());
    for file in &volume.slots {
        // A file that does not load has no entries that could have corrected an inferred count.
        let may_be_read =
            slots.is_inferred && !matches!(file.content, Content::Loaded(_) | Content::Empty);
        if file.slot < slots.count.get() || may_be_read {
            found.extend(context.check_slot(file));
        }
    }
    found.extend(context.check_shared_ids());
    // A partial snapshot may lack files that the volume has.
    if volume.unread.is_empty() {
        found.extend(context.check_missing_blocks());
    }
    found.extend(volume.producer_ids.iter().filter_map(check_block));
    for fences in &volume.fences {
        found.extend(context.check_fences(fences));
    }
    found
}

struct Context<'a> {
    volume: &'a Volume,
    view: Option<&'a View>,
    clock: &'a Clock,
    slots: SlotCount,
    /// Node id -> broker id.
    ordinals: BTreeMap<i64, &'a str>,
    /// Broker id -> its block file.
    blocks: BTreeMap<&'a str, &'a BrokerFile<ProducerIds>>,
}

/// A transaction and the slot file that stores it.
#[derive(Clone, Copy)]
pub(super) struct SlotEntry<'a> {
    pub file: &'a SlotFile,
    pub id: &'a str,
    pub state: &'a Transaction,
}

impl<'a> Context<'a> {
    fn check_slot(&self, file: &'a SlotFile) -> Vec<Problem> {
        let new_finding =
            |kind: &'static Kind| Problem::new(kind, &file.path).with("slot", file.slot);
        match &file.content {
            Content::Loaded(slot) => slot
                .entries
                .iter()
                .flat_map(|(id, state)| self.check_transaction(SlotEntry { file, id, state }))
                .collect(),
            Content::Empty => vec![new_finding(SLOT_EMPTY)],
            Content::Refused(error) => vec![new_finding(SLOT_REFUSED).with_error(error)],
            Content::Unreadable(reason) => {
                vec![new_finding(FILE_UNREADABLE).with("reason", reason.as_str())]
            }
            Content::Directory => {
                vec![new_finding(SLOT_REFUSED).with_reason(keys::FILE_IS_A_DIRECTORY)]
            }
        }
    }

    fn check_transaction(&self, txn: SlotEntry<'_>) -> Vec<Problem> {
        let mut found = Vec::new();
        let expected_slot = txn_slot(txn.id, self.slots.count);
        if expected_slot != txn.file.slot {
            let finding = new_finding(TRANSACTION_IN_WRONG_SLOT, txn);
            found.push(
                finding
                    .with("slot", txn.file.slot)
                    .with("right", expected_slot)
                    .with("slots", self.slots.count.get()),
            );
        }
        found.extend(self.check_ongoing(txn));
        found.extend(self.check_prepared(txn));
        found.extend(self.check_group_coordinators(txn));
        found.extend(self.check_allocation(txn));
        let ends_early = self.volume.version.may_have(Behaviour::FencesLikeKafka);
        if txn.state.epoch >= i16::MAX - i16::from(ends_early) {
            found.push(
                new_finding(PRODUCER_EPOCH_AT_LIMIT, txn)
                    .with("epoch", txn.state.epoch.to_string()),
            );
        }
        found
    }

    fn check_ongoing(&self, txn: SlotEntry<'_>) -> Option<Problem> {
        let Transaction { state, ongoing_since_ms: since_ms, timeout_ms, .. } = *txn.state;
        if state != TransactionState::Ongoing {
            return None;
        }
        if timeout_ms <= 0 || since_ms == 0 {
            let missing = if timeout_ms <= 0 { "timeout" } else { "start" };
            return Some(new_finding(TRANSACTION_WITHOUT_TIMEOUT, txn).with("missing", missing));
        }
        let age_ms = self.clock.age_ms(since_ms);
        let reaper_ms = i64::try_from(Config::default().reaper_ms).unwrap_or(i64::MAX);
        let is_overdue = age_ms > Some(i64::from(timeout_ms).saturating_add(reaper_ms));
        let kind = if is_overdue { TRANSACTION_OVERDUE } else { TRANSACTION_ONGOING };
        let finding = new_finding(kind, txn)
            .with("age", age_ms.map_or_else(|| "unknown".to_owned(), seconds))
            .with("duration", age_ms.map_or_else(Vec::new, |ms| age(ms.max(0).unsigned_abs())))
            .with("timeout", seconds(i64::from(timeout_ms)))
            .with_coordinator(self.coordinator(txn.id));
        let mut groups = txn.state.groups.iter();
        let together = groups.len() > 0
            && self.view.is_none_or(|view| groups.all(|id| elsewhere(txn, id, view).is_none()));
        Some(finding.with("groups", if together { "same" } else { "none" }))
    }

    fn check_prepared(&self, txn: SlotEntry<'_>) -> Option<Problem> {
        if !txn.state.is_prepared() {
            return None;
        }
        let owed = self.volume.owed(txn.id, txn.state);
        if txn.state.sequence > 0 && self.is_completing(txn, &owed) {
            return None;
        }
        let pending = Vec::from_iter(owed.iter().map(|(topic, index)| format!("{topic}/{index}")));
        let is_completed = (self.volume.version).surely(Behaviour::ResolvesOffsetsFirst);
        let kind = if pending.is_empty() && !is_completed {
            TRANSACTION_STUCK_PREPARED
        } else {
            TRANSACTION_OWES_MARKERS
        };
        let finding = new_finding(kind, txn)
            .with("state", txn.state.state.as_str())
            .with_coordinator(self.coordinator(txn.id));
        Some(finding.items(&pending))
    }

    /// Whether a transaction that waits for acknowledgements has all of them, or its first markers are on their way.
    fn is_completing(&self, txn: SlotEntry<'_>, owed: &[(&str, i32)]) -> bool {
        let is_young =
            self.clock.age_ms(txn.state.ongoing_since_ms).is_some_and(|ms| ms < RESEND_MS);
        if txn.state.markers_sent_ms == 0 {
            return is_young;
        }
        let is_alive = |id| self.view.is_some_and(|view| view.health(id) == Some(Health::Alive));
        let inboxes = self.volume.markers.iter().filter(|file| is_alive(&file.broker));
        let queued = inboxes.filter_map(|file| file.content.loaded());
        let queued =
            queued.filter(|own| txn.state.awaits(own)).flat_map(|own| places(&own.partitions));
        let queued = queued.into_set();
        owed.iter().all(|place| is_young && queued.contains(place))
    }

    /// Reports the groups of an open transaction that have another coordinator, unless their files show stranded offsets.
    fn check_group_coordinators(&self, txn: SlotEntry<'_>) -> Vec<Problem> {
        let is_open = txn.state.state == TransactionState::Ongoing || txn.state.is_prepared();
        let Some(view) = self.view.filter(|_| is_open) else {
            return Vec::new();
        };
        let is_stranded = |group: &&String| {
            let file = self.volume.file_of(group).and_then(|file| file.content.loaded());
            file.is_some_and(|file| file.staged().any(|(own, _)| own == txn.state.producer_id))
        };
        let groups = txn.state.groups.iter().filter(|group| !is_stranded(group));
        groups.filter_map(|group| elsewhere(txn, group, view)).collect()
    }

    /// Reports a producer id that its broker's block file shows as not yet allocated.
    fn check_allocation(&self, txn: SlotEntry<'_>) -> Option<Problem> {
        let (ordinal, number) = slice_of(txn.state.producer_id)?;
        let broker = self.broker_of(ordinal);
        let file = self.blocks.get(broker.as_str())?;
        let block = file.content.loaded()?;
        (number >= block.next_block).then(|| {
            new_finding(PRODUCER_ID_BEYOND_BLOCK, txn)
                .with("number", number.to_string())
                .with_broker(&broker)
                .with("blockfile", file.path.as_str())
                .with("comes", block.next_block.to_string())
        })
    }

    fn check_shared_ids(&self) -> Vec<Problem> {
        let mut by_id: BTreeMap<i64, Vec<SlotEntry<'_>>> = BTreeMap::new();
        for txn in transactions(self.volume, self.slots) {
            by_id.entry(txn.state.producer_id).or_default().push(txn);
        }
        let mut found = Vec::new();
        for (producer_id, txn) in by_id {
            let names: BTreeSet<&str> = txn.iter().map(|txn| txn.id).into_set();
            if names.len() > 1
                && let Some(last) = txn.last()
            {
                let names: Vec<String> = names.into_iter().map(|id| format!("\"{id}\"")).collect();
                let finding = new_finding(PRODUCER_ID_SHARED, *last)
                    .with("producer", producer_id.to_string());
                found.push(finding.items(&names));
            }
        }
        found
    }

    /// Reports each broker that has no block file although a producer id from its range is in use.
    fn check_missing_blocks(&self) -> Vec<Problem> {
        let mut missing: BTreeMap<String, &str> = BTreeMap::new();
        for txn in transactions(self.volume, self.slots) {
            let Some((ordinal, _)) = slice_of(txn.state.producer_id) else {
                continue;
            };
            let broker = self.broker_of(ordinal);
            if !self.blocks.contains_key(broker.as_str()) {
                missing.entry(broker).or_insert(txn.id);
            }
        }
        let finding = |(broker, transaction): (String, &str)| {
            let path = format!("producer_ids/{broker}.json");
            Problem::new(PRODUCER_IDS_MISSING, &path)
                .with("blockfile", path.as_str())
                .with_broker(&broker)
                .with_transaction(transaction)
        };
        missing.into_iter().map(finding).collect()
    }

    fn check_fences(&self, file: &BrokerFile<Fences>) -> Vec<Problem> {
        let mut found = Vec::new();
        let new_finding =
            |kind: &'static Kind| Problem::new(kind, &file.path).with_broker(&file.broker);
        if self.view.is_some_and(|view| view.health(&file.broker).is_none()) {
            found.push(new_finding(FENCES_OF_UNKNOWN_BROKER));
        }
        match &file.content {
            Content::Refused(error) => found.push(new_finding(FENCES_REFUSED).with_error(error)),
            Content::Unreadable(reason) => {
                found.push(new_finding(FILE_UNREADABLE).with("reason", reason.as_str()));
            }
            Content::Loaded(fences) => {
                let invalid = fences.epochs.iter().filter(|(key, _)| key.parse::<i64>().is_err());
                let invalid: Vec<(&str, Pos)> =
                    invalid.map(|(key, (_, at))| (key.as_str(), *at)).collect();
                if let Some((first, at)) = invalid.iter().min_by_key(|(_, at)| *at) {
                    let keys: Vec<&str> = invalid.iter().map(|(key, _)| *key).collect();
                    let path = Path::root().member(first);
                    found.push(new_finding(FENCE_KEY_NOT_A_NUMBER).at(&path, *at).items(&keys));
                }
            }
            Content::Empty | Content::Directory => {}
        }
        found
    }

    fn coordinator(&self, transactional_id: &str) -> Option<&str> {
        self.view?.transaction_owner(transactional_id).broker
    }

    /// Reports slot files that are misnamed or beyond the number of slots.
    fn check_unread_slots(&self) -> impl Iterator<Item = Problem> {
        let last = self.slots.count.get() - 1;
        let beyond = self.volume.slots.iter().filter(move |file| file.slot > last);
        let misnamed = self
            .volume
            .strays
            .iter()
            .filter(|stray| stray.kind == StrayKind::NoSlot && stray.problem.is_none());
        let paths = beyond.map(|file| &file.path).chain(misnamed.map(|stray| &stray.path));
        paths.map(move |path| Problem::new(SLOT_NEVER_READ, path).with("last", last))
    }

    /// The broker id for a node id. An unknown broker gets the name prefix of the known ones.
    fn broker_of(&self, ordinal: i64) -> String {
        match self.ordinals.get(&ordinal) {
            Some(id) => (*id).to_owned(),
            None => {
                let first = self.ordinals.first_key_value();
                let stem = first.map_or("broker-", |(_, id)| {
                    id.trim_end_matches(|ch: char| ch.is_ascii_digit())
                });
                format!("{stem}{ordinal}")
            }
        }
    }
}

/// The problem of a group that has another coordinator than a transactional id that commits for it.
fn elsewhere(txn: SlotEntry<'_>, group: &str, view: &View) -> Option<Problem> {
    let (coordinator, owner) = (view.transaction_owner(txn.id).broker, view.coordinator(group));
    (coordinator != owner).then(|| {
        new_finding(TRANSACTION_GROUP_ELSEWHERE, txn)
            .with_group(group)
            .with_coordinator(coordinator)
            .with("owner", owner.unwrap_or(NO_BROKER))
            .with_suffix(suffix_for(&[txn.id], group, view))
    })
}

/// The lowest N for which each id `ID-N` has the group's coordinator. `None` if the ids themselves have it.
pub(super) fn suffix_for(ids: &[&str], group: &str, view: &View) -> Option<u32> {
    let fits = |id: &str| view.transaction_owner(id).broker == view.coordinator(group);
    let mut numbers = (1..=SUFFIX_MAX).take_while(|_| !ids.iter().all(|id| fits(id)));
    numbers.find(|number| ids.iter().all(|id| fits(&format!("{id}-{number}"))))
}

/// The groups that a move has separated from a transactional id. Only an earlier snapshot may show that they belong together.
pub(crate) fn separated(pairs: &BTreeSet<(String, String)>, volume: &Volume) -> Vec<Problem> {
    let Some(view) = (!pairs.is_empty()).then(|| view_of(volume)).flatten() else {
        return Vec::new();
    };
    let all = transactions(volume, SlotCount::of(volume, None)).map(|txn| (txn.id, txn)).into_map();
    let found = pairs.iter().filter_map(|(id, group)| elsewhere(*all.get(&**id)?, group, &view));
    found.map(|one| one.in_version(volume.version)).collect()
}

/// Maps node ids to broker ids, from the assignment first and then from block files.
fn ordinals<'a>(volume: &'a Volume, view: Option<&'a View>) -> BTreeMap<i64, &'a str> {
    let rows = view.map(|view| view.brokers().ids()).unwrap_or_default();
    let ids = rows.iter().chain(volume.producer_ids.iter().map(|file| &file.broker));
    let mut ordinals = BTreeMap::new();
    for id in ids {
        let number = node_id(id).parse().unwrap_or_default();
        ordinals.entry(number).or_insert(id.as_str());
    }
    ordinals
}

fn check_block(file: &BrokerFile<ProducerIds>) -> Option<Problem> {
    let new_finding =
        |kind: &'static Kind| Problem::new(kind, &file.path).with_broker(&file.broker);
    match &file.content {
        Content::Loaded(block) if block.next_block % BLOCK != 0 => {
            let finding = new_finding(PRODUCER_IDS_UNEVEN)
                .at(&Path::root().member("nextBlock"), block.at)
                .with("comes", block.next_block.to_string())
                .with("block", BLOCK.to_string());
            Some(finding)
        }
        Content::Loaded(_) => None,
        Content::Refused(error) => Some(new_finding(PRODUCER_IDS_REFUSED).with_error(error)),
        Content::Empty => Some(new_finding(PRODUCER_IDS_REFUSED).with_reason(keys::JSON_EMPTY)),
        Content::Directory => {
            Some(new_finding(PRODUCER_IDS_REFUSED).with_reason(keys::FILE_IS_A_DIRECTORY))
        }
        Content::Unreadable(reason) => {
            Some(new_finding(FILE_UNREADABLE).with("reason", reason.as_str()))
        }
    }
}

fn new_finding(kind: &'static Kind, txn: SlotEntry<'_>) -> Problem {
    let mut finding = Problem::new(kind, &txn.file.path);
    // A group on another broker gets a finding of its own, which lists no other group.
    if kind != TRANSACTION_GROUP_ELSEWHERE {
        finding.groups.clone_from(&txn.state.groups);
    }
    finding.at(&Path::root().member(txn.id), txn.state.at).with_transaction(txn.id)
}

/// Lists partitions as `topic/partition`.
pub(super) fn partitions(topics: &[TopicPartitions]) -> Vec<String> {
    places(topics).map(|(topic, index)| format!("{topic}/{index}")).collect()
}

/// Each transactional id with each group of its present transaction, if one broker coordinates both.
/// One that is past its timeout is about to be aborted anyway.
pub(crate) fn staged_offsets(volume: &Volume, clock: &Clock) -> Vec<(String, String)> {
    let open = transactions(volume, SlotCount::of(volume, None)).filter(|txn| {
        let age_ms = clock.age_ms(txn.state.ongoing_since_ms).unwrap_or(0);
        txn.state.state == TransactionState::Ongoing && age_ms < txn.state.timeout_ms.into()
            || txn.state.is_prepared() && txn.state.sequence > 0
    });
    let view = LazyCell::new(|| view_of(volume));
    let pairs = open.flat_map(|txn| txn.state.groups.iter().map(move |group| (txn.id, group)));
    let together = pairs.filter(|(id, group)| {
        (view.as_ref())
            .is_some_and(|view| view.transaction_owner(id).broker == view.coordinator(group))
    });
    together.map(|(id, group)| (id.to_owned(), group.clone())).collect()
}

/// Every transaction in a slot that kaas reads.
pub(super) fn transactions(
    volume: &Volume,
    slots: SlotCount,
) -> impl Iterator<Item = SlotEntry<'_>> {
    slots.files(volume).flat_map(|file| {
        let slot = file.content.loaded();
        let entries = slot.into_iter().flat_map(|slot| slot.entries.iter());
        entries.map(move |(id, state)| SlotEntry { file, id, state })
    })
}

/// Whole seconds, as text.
fn seconds(ms: i64) -> String {
    ms.div_euclid(1_000).to_string()
}
