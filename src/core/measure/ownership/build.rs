//! Turns the clients' log into one row per partition.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::assignor::Partition;
use orrery_model::base::cast::{u32_of, usize_of};
use orrery_model::base::names::natural_key;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::client::impact::{START_UP_MS, UNASSIGNED_TRACKED_MAX, is_deleted};
use orrery_model::client::ownership_log::{Cursors, Entry, OwnedPartitions, OwnershipLog};
use orrery_model::client::{DatedTopics, partitions_of};

use super::records::{Lifetime, LoggedCursor};
use super::{Consumption, Owner, Ownership, Row, Span, Workload};

#[derive(Default)]
struct Builder<'l> {
    topics: Arc<DatedTopics>,
    /// Each subscribed topic, and the time after which a new partition of it is meant to be read whole.
    subscribed: BTreeMap<&'l Arc<str>, Millis>,
    /// Whether a consumer's `auto.offset.reset` is not `latest`.
    may_start_earlier: bool,
    start: Option<Millis>,
    truncated_at: Option<Millis>,
    consumers: Vec<Arc<str>>,
    /// Each consumer's index and partitions.
    owned: BTreeMap<&'l str, (u32, &'l OwnedPartitions)>,
    /// Each consumer's last positions.
    reads: BTreeMap<&'l str, &'l Cursors>,
    /// The different rates of the consumers.
    rates: BTreeSet<Option<(u32, u32)>>,
    rows: BTreeMap<Partition, OpenRow>,
}

#[derive(Default)]
struct OpenRow {
    spans: Vec<Span>,
    cursors: Vec<LoggedCursor>,
    lifetimes: Vec<Lifetime>,
    unsafe_batches: Vec<(Millis, u32)>,
    owners: Vec<Owner>,
    was_assigned: bool,
}

pub(super) fn replay(log: &OwnershipLog, group: &str, end: Millis) -> Ownership {
    replay_entries(log.entries(), log.truncated_at(), group, end)
}

pub(super) fn replay_entries<'l>(
    entries: impl Iterator<Item = &'l (Millis, Entry)>,
    truncated_at: Option<Millis>,
    group: &str,
    end: Millis,
) -> Ownership {
    let mut builder = Builder { truncated_at, ..Builder::default() };
    let nothing = OwnedPartitions::default();
    for (at, entry) in entries {
        match entry {
            Entry::Topics(topics) => builder.set_topics(topics, *at),
            Entry::Subscribed(id, topics, since) if **id == *group => {
                builder.start.get_or_insert(*at);
                for topic in topics {
                    builder
                        .subscribed
                        .entry(topic)
                        .or_insert(truncated_at.unwrap_or_default().max(*since));
                }
                builder.add_rows(*at);
            }
            Entry::Owned(id, owned) if *owned.group == *group => {
                builder.rates.insert(owned.status.rates);
                builder.may_start_earlier |= !owned.status.starts_at_end;
                builder.set_owned(id, owned, *at);
            }
            Entry::Reads(id, reads) => {
                builder.set_reads(id, Some(&**reads).filter(|reads| *reads.group == *group), *at)
            }
            // The consumer has restarted in another group.
            Entry::Owned(id, _) if builder.owned.contains_key(&**id) => {
                builder.set_owned(id, &nothing, *at);
            }
            Entry::Subscribed(..) | Entry::Owned(..) => {}
        }
    }
    let row = |(partition, row): (Partition, OpenRow)| Row {
        partition,
        spans: row.spans,
        cursors: row.cursors,
        lifetimes: row.lifetimes,
        unsafe_batches: row.unsafe_batches,
        commits: Vec::new(),
    };
    let mut rows: Vec<_> = builder.rows.into_iter().map(row).collect();
    rows.order_by_cached_key(|row| natural_key(&row.partition.topic));
    Ownership {
        start: builder.start.unwrap_or(end),
        end,
        is_truncated: builder.start.is_some() && builder.start == truncated_at,
        consumers: builder.consumers,
        rows,
        workload: workload(&builder.rates),
        starts_at_end: !builder.may_start_earlier,
        ..Ownership::default()
    }
}

/// The rates of the slowest consumer, if all agree on the end offsets.
fn workload(rates: &BTreeSet<Option<(u32, u32)>>) -> Option<Workload> {
    let ((produced, processed), (most, _)) = (*rates.first()?).zip(*rates.last()?)?;
    (produced == most).then_some(Workload { produced, processed })
}

impl<'l> Builder<'l> {
    fn set_reads(&mut self, id: &'l str, after: Option<&'l Cursors>, at: Millis) {
        let Some(consumer) = self.owned.get(id).map(|(index, _)| usize_of(*index)) else {
            return;
        };
        for (partition, _) in self.reads.remove(id).into_iter().flat_map(|before| &before.cursors) {
            let mut cursors = self.row(partition, at).cursors.iter_mut();
            if let Some(logged) = cursors.rfind(|logged| logged.consumer == consumer) {
                logged.end = Some(at);
            }
        }
        self.reads.extend(after.map(|after| (id, after)));
        for (partition, cursor) in after.into_iter().flat_map(|after| &after.cursors) {
            let logged = LoggedCursor { consumer, cursor: *cursor, start: at, end: None };
            self.row(partition, at).cursors.push(logged);
        }
    }

    fn set_topics(&mut self, topics: &Arc<DatedTopics>, at: Millis) {
        self.topics = topics.clone();
        for (partition, row) in &mut self.rows {
            if row.is_deleted() != is_deleted(partition, &topics.counts) {
                let since = self.subscribed.get(&partition.topic).copied();
                row.set_created(topics.created_at(partition), since, at);
            }
        }
        self.add_rows(at);
    }

    fn add_rows(&mut self, at: Millis) {
        let topics = self.topics.clone();
        let subscribed = Vec::from_iter(self.subscribed.keys().copied());
        let partitions =
            subscribed.into_iter().flat_map(|topic| partitions_of(topic, &topics.counts));
        for partition in partitions.take(UNASSIGNED_TRACKED_MAX) {
            self.row(&partition, at);
        }
    }

    fn row(&mut self, partition: &Partition, at: Millis) -> &mut OpenRow {
        let row = self.rows.entry(partition.clone()).or_default();
        if row.spans.is_empty() {
            let since = self.subscribed.get(&partition.topic).copied();
            row.set_created(self.topics.created_at(partition), since, at);
        }
        row
    }

    fn set_owned(&mut self, id: &'l Arc<str>, after: &'l OwnedPartitions, at: Millis) {
        let known = self.owned.get(&**id).copied();
        let consumer = known.map_or(u32_of(self.consumers.len()), |(index, _)| index);
        self.consumers.extend(known.is_none().then(|| id.clone()));
        self.owned.insert(id, (consumer, after));
        let owner = Owner { consumer, status: after.status };
        if let Some((_, before)) = known {
            let revoked_by = after.status.revokes_cleanly.then_some(owner);
            for partition in before.difference(after) {
                let row = self.row(partition, at);
                row.owners.retain(|owner| owner.consumer != consumer);
                row.start_span(at, revoked_by);
                let batch_ms = Some(after.status.unsafe_batch_ms).filter(|ms| *ms > 0);
                row.unsafe_batches.extend(batch_ms.map(|ms| (at, ms)));
            }
        }
        let first_start = self.start.filter(|start| Some(*start) != self.truncated_at);
        let is_starting = first_start.is_some_and(|start| at <= start + START_UP_MS);

        for partition in &after.partitions {
            self.row(partition, at).assign(owner, at, is_starting);
        }
    }
}

impl OpenRow {
    fn is_deleted(&self) -> bool {
        (self.lifetimes.last()).is_none_or(|last| last.deleted_at.is_some())
    }

    /// `None` deletes the partition. `since` is when the group subscribed to its topic.
    fn set_created(&mut self, created_at: Option<Millis>, since: Option<Millis>, at: Millis) {
        if let Some(last) = self.lifetimes.last_mut() {
            last.deleted_at.get_or_insert(at);
        }
        self.lifetimes.extend(created_at.map(|created_at| Lifetime {
            created_at,
            deleted_at: None,
            is_new: since.is_some_and(|since| since < created_at),
        }));
        self.start_span(at, None);
    }

    fn assign(&mut self, owner: Owner, at: Millis, is_starting: bool) {
        if !self.was_assigned && is_starting {
            for span in &mut self.spans {
                span.consumption = Consumption::Starting;
            }
        }
        self.was_assigned = true;
        match self.owners.iter_mut().find(|known| known.consumer == owner.consumer) {
            Some(known) if *known == owner => return,
            Some(known) => *known = owner,
            None => self.owners.push(owner),
        }
        self.start_span(at, None);
    }

    fn start_span(&mut self, start: Millis, revoked_by: Option<Owner>) {
        let (consumption, owners) = match *self.owners.as_slice() {
            _ if self.is_deleted() => (Consumption::Deleted, [None; 2]),
            [] => (Consumption::Unconsumed, [None; 2]),
            [one] if one.status.is_processing => {
                (Consumption::Consumed(one.index()), [Some(one), None])
            }
            [one] => (Consumption::Stalled(one.index()), [Some(one), None]),
            [first, .., last] => {
                (Consumption::Duplicate(first.index(), last.index()), [Some(first), Some(last)])
            }
        };
        self.spans.push(Span {
            start,
            consumption,
            owners,
            revoked_by: revoked_by.map(|owner| owner.consumer),
            commits_on_close: revoked_by.is_some_and(|owner| owner.status.commits_on_close),
        });
    }
}
