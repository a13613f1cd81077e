//! Collects the names in a volume that need a pseudonym.

use super::text::FIELDS;
use crate::volume::Volume;
use crate::volume::report::group_ids;

pub(super) fn brokers(volume: &Volume) -> Vec<String> {
    let mut names: Vec<&str> = Vec::new();
    if let Some(assignment) = volume.accepted() {
        names.push(&assignment.controller);
        names.extend(assignment.brokers.iter().map(|row| &*row.id));
        names.extend(assignment.partitions.iter().map(|row| &*row.broker));
        names.extend(assignment.consumer_groups.iter().map(|entry| &*entry.broker));
    }
    names.extend(volume.producer_ids.iter().map(|file| file.broker.as_str()));
    names.extend(volume.fences.iter().map(|file| file.broker.as_str()));
    names.extend(volume.markers.iter().map(|file| file.broker.as_str()));
    names.extend(volume.strays.iter().filter_map(|stray| broker_of(&stray.path)));
    names.into_iter().map(str::to_owned).collect()
}

/// The broker id in the path of a stray file.
fn broker_of(path: &str) -> Option<&str> {
    let (folder, rest) = path.split_once('/')?;
    let name = rest.split_once('/').map_or(rest, |(inbox, _)| inbox);
    let stem = || name.split_once(".json").map_or(name, |(stem, _)| stem);
    match folder {
        "producer_ids" => Some(stem()),
        "producer_fences" => Some(stem().trim_start_matches("from-")),
        "marker_queue" => Some(name.trim_start_matches("to-")),
        _ => None,
    }
}

pub(super) fn groups(volume: &Volume) -> Vec<String> {
    let mut names = group_ids(volume);
    names.extend(
        volume.nested_groups.iter().chain(&volume.hidden_groups).map(|file| file.group_id.as_str()),
    );
    let slots = volume.slots.iter().filter_map(|slot| slot.content.loaded());
    let transactions = slots.flat_map(|slot| slot.entries.values());
    names.extend(transactions.flat_map(|transaction| &transaction.groups).map(String::as_str));
    names.into_iter().map(str::to_owned).collect()
}

pub(super) fn topics(volume: &Volume) -> Vec<String> {
    let mut names: Vec<&str> = Vec::new();
    if let Some(assignment) = volume.accepted() {
        names.extend(assignment.partitions.iter().map(|row| &*row.topic));
    }
    for file in volume.groups.iter().chain(&volume.nested_groups) {
        let Some(offsets) = file.content.loaded() else {
            continue;
        };
        for committed in &offsets.offsets {
            let place = committed.place();
            names.push(place.map_or_else(|| topic_of(&committed.key), |(topic, _)| topic));
        }
        // Keys that kaas does not load as offsets can still contain topic names.
        let unloaded = offsets.anomalies.iter().flat_map(|anomaly| &anomaly.items);
        names.extend(unloaded.map(|item| topic_of(item)));
    }
    for slot in volume.slots.iter().filter_map(|slot| slot.content.loaded()) {
        let partitions = slot.entries.values().flat_map(|transaction| &transaction.partitions);
        names.extend(partitions.map(|partitions| partitions.topic.as_str()));
    }
    for marker in volume.markers.iter().filter_map(|file| file.content.loaded()) {
        names.extend(marker.partitions.iter().map(|partitions| partitions.topic.as_str()));
    }
    names.into_iter().filter(|name| !FIELDS.contains(name)).map(str::to_owned).collect()
}

pub(super) fn transactions(volume: &Volume) -> Vec<String> {
    let slots = volume.slots.iter().filter_map(|slot| slot.content.loaded());
    let markers = volume.markers.iter().filter_map(|file| file.content.loaded());
    let markers = markers.map(|marker| &marker.transactional_id);
    slots.flat_map(|slot| slot.entries.keys()).chain(markers).cloned().collect()
}

/// Names of stray and outside files, which may reveal deleted groups.
pub(super) fn files(volume: &Volume) -> Vec<String> {
    let strays = volume.strays.iter().map(|stray| stray.path.as_str());
    let names = strays.filter_map(|path| path.strip_prefix("__consumer_offsets/"));
    let stem = |name: &str| {
        let name = name.strip_suffix(".tmp").unwrap_or(name);
        name.strip_suffix(".json").unwrap_or(name).to_owned()
    };
    names.map(stem).chain(volume.outside.iter().cloned()).collect()
}

/// The topic part of a key. Kafka topic names contain no slash.
fn topic_of(key: &str) -> &str {
    key.split(['/', '=']).next().unwrap_or(key)
}
