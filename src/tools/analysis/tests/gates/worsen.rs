//! Derives ever worse outcomes from the copy after a step.

use std::rc::Rc;

use orrery_input::tables::Tables;
use orrery_input::volume::Volume;
use orrery_testing::random::Random;

use super::cluster::{Cluster, Habit};
use super::guide::Read;

/// In each copy, less has been consumed since `before` than in the one that precedes it.
pub fn series(before: &Read, after: &Read, cluster: &Cluster, random: &mut Random) -> Vec<Read> {
    match (before, after) {
        (Read::Tables(before), Read::Tables(after)) => {
            let any = &cluster.groups[random.below(cluster.groups.len() as u64) as usize];
            let behind = cluster.groups.iter().find(|group| group.habit == Habit::Behind);
            let id = &behind.unwrap_or(any).id;
            let stages = [(1, 50), (1, 5), (usize::MAX, 5), (usize::MAX, 0)];
            let stages = random.one_of(&[stages, [(1, 5), (1, 0), (2, 0), (usize::MAX, 0)]]);
            stages.map(|stage| Read::Tables(slowed(before, after, id, stage).into())).into()
        }
        (Read::Volume(before), Read::Volume(after)) => {
            let counts = [1, after.groups.len() / 2 + 1, usize::MAX];
            counts
                .map(|count| Read::Volume(Rc::new(unwritten(before, after, cluster, count))))
                .into()
        }
        _ => unreachable!(),
    }
}

/// In its first `count` partitions, the group has made only `percent` of its progress.
fn slowed(before: &Tables, after: &Tables, id: &str, (count, percent): (usize, u64)) -> Tables {
    let mut after = after.clone();
    if let (Some(old), Some(new)) = (before.groups.get(id), after.groups.get_mut(id)) {
        for row in new.offsets.iter_mut().take(count) {
            let old = old.offsets.iter().find(|old| old.partition == row.partition);
            if let (Some(from), Some(to), Some(end)) =
                (old.and_then(|old| old.committed), row.committed, row.end)
                && (from..=end).contains(&to)
            {
                let committed = from + (to - from) * percent / 100;
                (row.committed, row.lag) = (Some(committed), Some(end - committed));
            }
        }
    }
    after
}

/// The first `count` groups that had records to consume have stored no commit.
fn unwritten(before: &Volume, after: &Volume, cluster: &Cluster, count: usize) -> Volume {
    let mut after = after.clone();
    let is_busy = |id: &str| {
        cluster.groups.iter().any(|group| {
            group.id == id
                && ![Habit::Idle, Habit::Finished, Habit::Abandoned].contains(&group.habit)
        })
    };
    for file in after.groups.iter_mut().filter(|file| is_busy(&file.group_id)).take(count) {
        if let Some(old) = before.file_of(&file.group_id) {
            file.clone_from(old);
        }
    }
    after
}
