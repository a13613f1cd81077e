//! The unexplained differences between two sets of Apache Kafka's tables.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::tables::{Group, OffsetsPartition, OffsetsTopic, Quorum, Tables};
use orrery_model::base::collect::Collect;
use orrery_model::protocol::api::offsets_topic::OFFSETS_TOPIC;

use super::{Change, Difference, Owner, joined};

/// `brokers` are those with a replica in the first snapshot.
pub fn between(
    tables @ [before, after]: [&Tables; 2],
    [old, new]: [&Extras; 2],
    brokers: &BTreeSet<u32>,
) -> Vec<Difference> {
    let mut found = Vec::new();
    if let [Some(old), Some(new)] = tables.map(|tables| tables.offsets_topic.as_ref()) {
        of_topic(&OFFSETS_TOPIC.into(), [old, new], &mut found);
    }
    if let (Some(old), Some(new)) = (&old.quorum, &new.quorum) {
        of_quorum([old, new], brokers, &mut found);
    }
    for (name, topic) in &new.topics {
        match old.topics.get(name) {
            Some(former) => of_topic(name, [former, topic], &mut found),
            None if old.has_all_topics => {
                Owner::Topic(name.clone()).compare(&mut found).add(Change::New)
            }
            None => {}
        }
    }
    // Without a manifest, a description of several topics may still be filtered. A topic that is known to be gone has a rule.
    for (own, other, is_in_first) in [(old, new, true), (new, old, false)] {
        if !other.has_all_topics && !other.topics.is_empty() {
            for name in own.topics.keys().filter(|name| !other.topics.contains_key(*name)) {
                Owner::Topic(name.clone())
                    .compare(&mut found)
                    .add(Change::DescribedOnce { is_in_first });
            }
        }
    }
    for (id, group) in &after.groups {
        match before.groups.get(id) {
            Some(former) => of_group(id, [former, group], new.are_streams_listed, &mut found),
            None if lists_all(before, old, group) => {
                Owner::Group(id.as_str().into()).compare(&mut found).add(Change::New)
            }
            None => {}
        }
    }
    // A group that is gone with its offsets has a rule.
    for (id, group) in &before.groups {
        let had_offsets = group.offsets.iter().any(|row| row.committed.is_some());
        if !had_offsets && !after.groups.contains_key(id) && lists_all(after, new, group) {
            Owner::Group(id.as_str().into()).compare(&mut found).add(Change::Gone);
        }
    }
    found
}

/// Whether the snapshot would have this group if it existed. Only `kafka-groups` lists those that are no consumer groups.
fn lists_all(tables: &Tables, extras: &Extras, group: &Group) -> bool {
    tables.has_all_groups
        && (extras.are_streams_listed || !group.is_streams() && !group.offsets.is_empty())
}

fn of_topic(name: &Arc<str>, topics @ [old, new]: [&OffsetsTopic; 2], found: &mut Vec<Difference>) {
    let mut topic = Owner::Topic(name.clone()).compare(found);
    let counts = topics.map(|topic| topic.count);
    // More offsets partitions have a rule.
    if !matches!(counts, [Some(old), Some(new)] if old < new && **name == *OFFSETS_TOPIC) {
        topic.keeps_if_shown("PartitionCount", counts);
    }
    if let [Some(old), Some(new)] = topics.map(OffsetsTopic::settings) {
        topic.keeps_each(&[old, new]);
    }
    // The tool derives the factor from the first partition, whose own row says more.
    if old.partition(0).map(|row| &row.replicas) == new.partition(0).map(|row| &row.replicas) {
        topic.keeps_if_shown("ReplicationFactor", topics.map(OffsetsTopic::replication_factor));
    }
    for row in &new.partitions {
        let OffsetsPartition { at: _, index, leader: _, replicas, isr: _, elr: _, min_isr: _ } =
            row;
        let Some(former) = old.partition(*index) else {
            continue;
        };
        let mut partition = Owner::Partition(name.clone(), (*index).into()).compare(found);
        // Fewer replicas have a rule.
        if former.replicas != *replicas && former.replicas.len() <= replicas.len() {
            partition.keeps("Replicas", [&former.replicas, replicas].map(|ids| joined(ids, ",")));
        }
        let observers = topics.map(|topic| joined(&topic.roles(*index)?.observers, ","));
        partition.keeps("Observers", observers);
    }
}

fn of_quorum(
    quorums @ [old, new]: [&Quorum; 2],
    brokers: &BTreeSet<u32>,
    found: &mut Vec<Difference>,
) {
    let mut quorum = Owner::Quorum.compare(found);
    // Fewer voters have a rule.
    if old.voters.len() <= new.voters.len() {
        quorum.keeps("voters", quorums.map(|quorum| joined(quorum.voters.keys(), ",")));
    }
    if let [Some(old), Some(new)] = quorums.map(|quorum| quorum.leader()?.1.end_offset) {
        quorum.rises("LogEndOffset", [old, new]);
    }
    let [known, nodes] = quorums.map(|Quorum { at: _, voters, observers }| {
        let all = voters.iter().chain(observers.iter().map(|(id, node)| (id, node)));
        all.map(|(id, node)| (*id, node.directory.as_ref())).into_set()
    });
    // The leader forgets an observer that is down. A broker with replicas, and a voter, have rules.
    for id in old.observers.iter().map(|(id, _)| id).into_set() {
        if !brokers.contains(id) && nodes.iter().all(|(other, _)| other != id) {
            Owner::Node(id.to_string().into()).compare(found).add(Change::Gone);
        }
    }
    for (id, directory) in nodes.difference(&known) {
        let mut node = Owner::Node(id.to_string().into()).compare(found);
        match known.iter().find(|(other, _)| other == id) {
            Some((_, former)) => node.keeps("DirectoryId", [*former, *directory]),
            None if brokers.contains(id) || new.voters.contains_key(id) => {}
            None => node.add(Change::New),
        }
    }
}

/// `has_types` says whether the second snapshot lists the type of each consumer group.
fn of_group(
    id: &str,
    groups @ [old, new]: [&Group; 2],
    has_types: bool,
    found: &mut Vec<Difference>,
) {
    let Group {
        kind,
        assignor,
        reported_members,
        offsets: _,
        state: _,
        rebalance_warning: _,
        coordinator: _,
        member_rows: _,
        reported_lag: _,
        time_ms: _,
        // These describe the input, and not the group.
        at: _,
        partition: _,
        reported_partition: _,
        is_partial: _,
        lacks_owners: _,
    } = new;
    let mut group = Owner::Group(id.into()).compare(found);
    if old.kind.is_some() && (has_types || kind.is_some()) {
        group.keeps("TYPE", [old.kind.as_ref(), kind.as_ref()]);
    }
    group.keeps_if_shown("ASSIGNMENT-STRATEGY", [old.assignor.as_ref(), assignor.as_ref()]);
    group.keeps_members("#MEMBERS", [old.reported_members, *reported_members]);
    if old.is_stopped() != new.is_stopped() && old.reported_members == *reported_members {
        group.keeps_members("STATE", groups.map(|group| group.state.as_ref()));
    }
    let topics = groups.map(|group| {
        let places = group.offsets.iter().filter_map(|row| row.partition.as_ref());
        places.map(|(topic, _)| &**topic).into_set()
    });
    if !old.offsets.is_empty() && !old.is_partial {
        group.has_no_new_topic(topics.each_ref());
    }
}
