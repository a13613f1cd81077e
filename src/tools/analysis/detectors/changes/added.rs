//! Finds the groups that have begun to consume further partitions of a topic, perhaps after a skip, and those that have not.

use orrery_input::tables::Tables;
use orrery_input::volume::Volume;
use orrery_model::base::collect::Collect;

use crate::detectors::changes::maybe_skipped;
use crate::ignore::Ignore;
use crate::problem::Problem;
use crate::{keys, registry};

pub fn in_tables([before, after]: [&Tables; 2]) -> Option<Problem> {
    problem(after.groups.iter().filter_map(|(id, new)| {
        let (old, new) = (&before.groups.get(id)?.offsets, &new.offsets);
        let committed = new.iter().filter(|row| row.committed.is_some_and(|offset| offset > 0));
        let known = old.iter().filter_map(|row| row.partition.clone());
        (new.len() > old.len()
            && has_more(known, committed.filter_map(|row| row.partition.clone())))
        .then_some(id)
    }))
}

/// The groups that read a topic which has grown, and have no row for one of its new partitions.
pub fn unread_in_tables([before, after]: [&Tables; 2]) -> Option<Problem> {
    let grown = after.topics.iter().filter_map(|(topic, count)| {
        let added = *before.topics.get(topic)?..*count;
        (!added.is_empty()).then_some((topic, added))
    });
    let grown = Vec::from_iter(grown);
    let groups = after.groups.iter().filter(|(_, group)| {
        grown.iter().any(|(topic, added)| {
            let places = group.offsets.iter().filter_map(|row| row.partition.as_ref());
            let own =
                places.filter(|(name, _)| **name == ***topic).map(|(_, index)| *index).into_set();
            !own.is_empty() && added.clone().any(|index| !own.contains(&index))
        })
    });
    unread(groups.map(|(id, _)| id))
}

/// The groups that read a topic which has grown, and have no offset in one of its new partitions.
pub fn unread_in_volumes(
    volumes @ [before, after]: [&Volume; 2],
    ignore: &Ignore,
) -> Option<Problem> {
    let [old, new] = volumes.map(|volume| {
        let rows = volume.accepted().into_iter().flat_map(|assignment| &assignment.partitions);
        rows.map(|row| (row.topic.as_str(), row.partition)).into_set()
    });
    let added = Vec::from_iter(new.difference(&old).filter(|(topic, _)| old.contains(&(topic, 0))));
    let files = after.groups.iter().filter(|_| !added.is_empty());
    unread(files.filter_map(|file| {
        let own =
            file.content.loaded()?.offsets.iter().filter_map(|entry| entry.place()).into_set();
        let topics = own.iter().map(|(topic, _)| topic).into_set();
        (before.file_of(&file.group_id).is_some()
            && added.iter().any(|place| topics.contains(&place.0) && !own.contains(place))
            && !ignore.covers_group(&file.group_id))
        .then_some(&file.group_id)
    }))
}

fn unread<'a>(ids: impl Iterator<Item = &'a String>) -> Option<Problem> {
    maybe_skipped(
        registry::PARTITIONS_UNREAD,
        keys::WORSE_UNREAD_PARTITIONS,
        ids.map(String::as_str),
    )
}

pub fn in_volumes([before, after]: [&Volume; 2], ignore: &Ignore) -> Option<Problem> {
    problem(after.groups.iter().filter_map(|file| {
        let (id, new) = (&file.group_id, &file.content.loaded()?.offsets);
        let old = &before.file_of(id)?.content.loaded()?.offsets;
        let committed = new.iter().filter(|entry| entry.offset > 0);
        let known = old.iter().filter_map(|entry| entry.place());
        (new.len() > old.len()
            && has_more(known, committed.filter_map(|entry| entry.place()))
            && !ignore.covers_group(id))
        .then_some(id)
    }))
}

/// Whether `new` has a further partition of a topic in `old`.
fn has_more<T: Ord, P: Ord>(
    old: impl Iterator<Item = (T, P)>,
    mut new: impl Iterator<Item = (T, P)>,
) -> bool {
    let old = old.into_set();
    let topics = old.iter().map(|(topic, _)| topic).into_set();
    new.any(|partition| topics.contains(&partition.0) && !old.contains(&partition))
}

fn problem<'a>(ids: impl Iterator<Item = &'a String>) -> Option<Problem> {
    maybe_skipped(registry::PARTITIONS_ADDED, keys::WORSE_ADDED_PARTITIONS, ids.map(String::as_str))
}
