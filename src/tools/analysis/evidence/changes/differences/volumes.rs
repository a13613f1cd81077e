//! The unexplained differences between two snapshots of a kaas volume.

use std::collections::BTreeMap;

use orrery_input::copy::{Extras, Rollout};
use orrery_input::volume::{StrayKind, Volume};
use orrery_model::base::collect::Collect;
use orrery_model::kaas::assignment::{Assignment, BrokerRow, Extra, PartitionEntry};
use orrery_model::kaas::offsets::{Fence, OffsetsFile};
use orrery_model::kaas::transaction_files::Transaction;

use super::{Change, Comparison, Difference, Owner};

pub fn between(
    volumes @ [before, after]: [&Volume; 2],
    extras @ [old, _]: [&Extras; 2],
) -> Vec<Difference> {
    let mut found = Vec::new();
    // A file that one snapshot lacks may only not have been copied.
    let are_whole = volumes.iter().all(|volume| volume.gaps().is_empty());
    if let [Some(former), Some(assignment)] = volumes.map(Volume::accepted) {
        of_assignment([former, assignment], old, &mut found);
    }
    if let [Some(old), Some(new)] = extras.map(|extras| extras.rollout.as_ref()) {
        of_rollout([old, new], &mut found);
    }
    for file in after.groups.iter().chain(&after.nested_groups) {
        let mut group = Owner::Group(file.group_id.as_str().into()).compare(&mut found);
        match (
            before.file_of(&file.group_id).map(|old| old.content.loaded()),
            file.content.loaded(),
        ) {
            (Some(Some(old)), Some(new)) => of_offsets([old, new], &mut group),
            (None, _) if are_whole => group.add(Change::New),
            _ => {}
        }
    }
    of_transactions(volumes, are_whole, &mut found);
    of_fences(volumes, are_whole, &mut found);
    let [old, new] = volumes.map(|volume| {
        let lasting = volume
            .strays
            .iter()
            .filter(|file| matches!(file.kind, StrayKind::NoSlot | StrayKind::Other));
        lasting.map(|file| file.path.as_str()).filter(|_| are_whole).into_set()
    });
    for path in old.symmetric_difference(&new) {
        let change = if new.contains(path) { Change::New } else { Change::Gone };
        Owner::File((*path).into()).compare(&mut found).add(change);
    }
    found
}

fn of_assignment(
    assignments @ [old, new]: [&Assignment; 2],
    old_extras: &Extras,
    found: &mut Vec<Difference>,
) {
    let Assignment {
        controller_epoch,
        assignment_version,
        generated_at,
        controller: _,
        brokers,
        partitions: _,
        consumer_groups: _,
        extra,
    } = new;
    let mut file = Owner::File("assignment.json".into()).compare(found);
    file.rises("controllerEpoch", [old.controller_epoch, *controller_epoch]);
    file.rises("assignmentVersion", [old.assignment_version, *assignment_version]);
    file.advances("generatedAt", [&old.generated_at, generated_at]);
    file.keeps_unknown([&old.extra, extra]);
    for BrokerRow { id, health: _, last_seen, extra } in brokers {
        let mut broker = Owner::Node(id.as_str().into()).compare(found);
        if let Some(former) = old.brokers.iter().find(|row| row.id == *id) {
            broker.advances("lastSeen", [&former.last_seen, last_seen]);
            broker.keeps_unknown([&former.extra, extra]);
        } else if !old_extras.pods.iter().any(|pods| pods.contains_key(id)) {
            broker.add(Change::New);
        }
    }
    of_topics(assignments, found);
}

/// A topic with fewer partitions has a rule.
fn of_topics(assignments: [&Assignment; 2], found: &mut Vec<Difference>) {
    let [old, new] = assignments.map(|assignment| {
        let mut topics = BTreeMap::<&str, BTreeMap<_, _>>::new();
        for row in &assignment.partitions {
            topics.entry(&row.topic).or_default().insert(row.partition, row);
        }
        topics
    });
    for (name, rows) in new {
        let mut topic = Owner::Topic(name.into()).compare(found);
        let Some(former) = old.get(name) else {
            topic.add(Change::New);
            continue;
        };
        let has_grown = former.len() < rows.len();
        if has_grown {
            topic.keeps("partitions", [Some(former.len()), Some(rows.len())]);
        }
        for PartitionEntry { topic: _, partition: index, broker: _, epoch, role, extra } in
            rows.into_values()
        {
            let mut partition = Owner::Partition(name.into(), (*index).into()).compare(found);
            match former.get(index) {
                Some(former) => {
                    partition.rises("epoch", [former.epoch, *epoch]);
                    partition.keeps("role", [Some(&former.role), Some(role)]);
                    partition.keeps_unknown([&former.extra, extra]);
                }
                None if has_grown => {}
                None => partition.add(Change::New),
            }
        }
    }
}

/// A scaling shows in the brokers.
fn of_rollout([old, new]: [&Rollout; 2], found: &mut Vec<Difference>) {
    let Rollout {
        generation,
        observed_generation,
        partition,
        desired_replicas: _,
        replicas: _,
        updated_replicas: _,
        ready_replicas: _,
        current_revision: _,
        update_revision: _,
    } = new;
    let mut set = Owner::StatefulSet.compare(found);
    set.rises("generation", [old.generation, *generation]);
    set.rises("observedGeneration", [old.observed_generation, *observed_generation]);
    set.keeps("partition", [old.partition, *partition]);
}

fn of_offsets(files @ [old, new]: [&OffsetsFile; 2], group: &mut Comparison<'_>) {
    let OffsetsFile {
        offsets,
        fence: Fence { controller_epoch, assignment_version },
        stray_metadata: _,
        fence_at: _,
        pending: _,
        anomalies: _,
    } = new;
    group.rises("controller_epoch", [old.fence.controller_epoch, *controller_epoch]);
    group.rises("assignment_version", [old.fence.assignment_version, *assignment_version]);
    let mut has_new_key = false;
    for entry in offsets {
        let at = old.offsets.binary_search_by(|former| former.key.cmp(&entry.key));
        match at.ok().and_then(|at| old.offsets.get(at)) {
            Some(former) if former.offset == entry.offset => {
                group.keeps("metadata", [former.metadata.as_ref(), entry.metadata.as_ref()]);
            }
            Some(_) => {}
            None => has_new_key = true,
        }
    }
    if has_new_key {
        let topics = files
            .map(|file| file.offsets.iter().filter_map(|entry| Some(entry.place()?.0)).into_set());
        group.has_no_new_topic(topics.each_ref());
    }
}

/// A transactional id that is gone, or whose epoch has fallen, has a rule.
fn of_transactions(volumes: [&Volume; 2], are_whole: bool, found: &mut Vec<Difference>) {
    let [old, new] = volumes.map(|volume| {
        let slots = volume.slots.iter().filter_map(|file| file.content.loaded());
        slots.flat_map(|slot| &slot.entries).into_map()
    });
    for (id, entry) in new {
        let Transaction {
            producer_id,
            timeout_ms,
            epoch: _,
            partitions: _,
            ongoing_since_ms: _,
            state: _,
            groups: _,
            last_producer_id: _,
            last_epoch: _,
            sequence: _,
            markers_sent_ms: _,
            has_unknown_field: _,
            at: _,
        } = entry;
        let mut transaction = Owner::Transaction(id.as_str().into()).compare(found);
        match old.get(id) {
            Some(former) => {
                transaction.keeps("pid", [Some(former.producer_id), Some(*producer_id)]);
                transaction
                    .keeps("transactionTimeoutMs", [Some(former.timeout_ms), Some(*timeout_ms)]);
            }
            None if are_whole => transaction.add(Change::New),
            None => {}
        }
    }
}

/// Each file has the epoch to which its broker has fenced a producer id.
fn of_fences([before, after]: [&Volume; 2], are_whole: bool, found: &mut Vec<Difference>) {
    for old in &before.fences {
        let mut file = Owner::File(old.path.as_str().into()).compare(found);
        let new = after.fences.iter().find(|new| new.path == old.path);
        match (old.content.loaded(), new.map(|new| new.content.loaded())) {
            (Some(old), Some(Some(new))) => {
                for (producer, (former, _)) in &old.epochs {
                    match new.epochs.get(producer) {
                        Some((epoch, _)) => file.rises(producer, [former, epoch]),
                        None => file.keeps(producer, [Some(former), None]),
                    }
                }
            }
            (_, None) if are_whole => file.add(Change::Gone),
            _ => {}
        }
    }
}

impl Comparison<'_> {
    /// Compares the fields that kaas does not know.
    fn keeps_unknown(&mut self, fields: [&Extra; 2]) {
        self.keeps_each(
            &fields.map(|fields| {
                fields.iter().map(|(name, value)| (name, value.to_text())).into_map()
            }),
        );
    }
}
