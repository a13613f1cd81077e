//! Finds the partitions in which a running group has committed nothing for 75 s, although records wait.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::volume::Volume;
use orrery_model::base::collect::Collect;
use orrery_model::base::duration;
use orrery_model::base::messages::Message;

use crate::detectors::changes::groups_phrase;
use crate::evidence::LAG_MIN;
use crate::evidence::changes::progress::{
    COMMIT_MS_MAX, Change, GroupPair, MARKER_LAG, WAITING_MIN,
};
use crate::evidence::positions::{Positions, committed};
use crate::evidence::replicas::Replicas;
use crate::ignore::{Field, Ignore, Subject};
use crate::problem::{Detail, Problem, Standing};
use crate::remedy::Remedy;
use crate::wording::listed_partitions;
use crate::{keys, registry};

/// A partition that has been stuck for longer, while its leader serves others, is an old fault of its application.
const RECENT_MS: u64 = 1_800_000;

#[derive(Default)]
struct Halted {
    /// Each group, topic and partition.
    places: BTreeSet<(Arc<str>, Arc<str>, u32)>,
    /// The leader of all these partitions, if no group advances in any that it leads.
    broker: Option<u32>,
    ms: u64,
}

impl Halted {
    fn problem(self) -> Option<Problem> {
        let Self { places, broker, ms } = self;
        if places.is_empty() || ms < COMMIT_MS_MAX {
            return None;
        }
        let pairs = places.iter().map(|(group, topic, _)| (group, topic)).into_set();
        let partitions = places.iter().map(|(_, topic, index)| (&**topic, *index)).into_set();
        let mut problem =
            Problem::of(registry::CONSUMPTION_STOPPED, Standing::Worse, keys::WORSE_HALTED_REASON)
                .with("rest", vec![groups_phrase(pairs.iter().map(|(group, _)| group).into_set())])
                .with("items", listed_partitions(partitions))
                .with("time", vec![duration::approximate(ms - ms % 1_000)])
                .headed(keys::WORSE_HALTED)
                .followed_by(broker.map(|id| {
                    Message::new(keys::WORSE_HALTED_LEADER).with("broker", id.to_string())
                }))
                .about(pairs.into_iter().map(|(group, topic)| subject(group, topic)));
        problem.repair = broker.map(|id| vec![Remedy::CheckListener(id).step()]);
        Some(problem.detailed(Detail::Halted))
    }
}

fn subject(group: &str, topic: &str) -> Subject {
    Subject::of_group(group, registry::CONSUMPTION_STOPPED).with(Field::Topic, topic)
}

/// An aborted transaction can leave records for good, so a lag that does not grow counts only if the leader explains it,
/// or if it is large and the whole group stands still.
pub fn in_tables<'c>(pairs: &[GroupPair<'c>], replicas: &Replicas) -> Option<Problem> {
    let leaders = replicas.partitions.iter().map(|one| (one.place(), one.row.leader)).into_map();
    let leader = |change: &Change<'c>| *leaders.get(&(&**change.topic, change.partition))?;
    let pairs = pairs.iter().filter(|pair| pair.interval_ms.is_some_and(|ms| ms >= COMMIT_MS_MAX));
    let ms = pairs.clone().filter_map(|pair| pair.interval_ms).min()?;
    let changes = pairs.flat_map(|pair| pair.changes.iter().map(|change| (pair.id, change)));
    let serving = changes
        .clone()
        .filter(|(_, change)| change.consumed > 0)
        .filter_map(|(_, change)| leader(change))
        .into_set();
    let has_backlog =
        |change: &Change<'_>| change.before >= LAG_MIN && change.flow().is_old(Some(ms));
    let advancing = changes.clone().filter(|(_, change)| change.consumed > 0);
    let committing = advancing.clone().map(|(id, _)| id).into_set();
    let busy = advancing
        .filter(|(_, change)| has_backlog(change))
        .map(|(id, change)| (id, &change.new.member))
        .into_set();
    let mut waiting = Vec::from_iter(changes.filter(|(id, change)| {
        // A consumer takes partitions with a backlog in turns.
        let awaits_turn = has_backlog(change) && busy.contains(&(id, &change.new.member));
        change.new.member.is_some()
            && change.consumed == 0
            && change.before > MARKER_LAG + 1
            && !awaits_turn
    }));
    let mut by_leader = BTreeMap::<_, BTreeSet<_>>::new();
    for (_, change) in &waiting {
        by_leader.entry(leader(change)).or_default().insert((change.topic, change.partition));
    }
    let is_silent = |id: &u32| !serving.is_empty() && !serving.contains(id);
    let broker = by_leader
        .iter()
        .filter(|(_, partitions)| partitions.len() > 1)
        .find_map(|(id, _)| id.filter(is_silent));
    waiting.retain(|(id, change)| match broker {
        Some(_) => leader(change) == broker,
        None if change.produced > 0 => {
            let is_recent = change.flow().arriving(RECENT_MS, Some(ms)) > Some(change.before);
            change.after >= WAITING_MIN && is_recent
        }
        None => change.after >= LAG_MIN && !committing.contains(id),
    });
    let places =
        waiting.iter().map(|(id, change)| ((*id).into(), change.topic.clone(), change.partition));

    Halted { places: places.into_set(), broker, ms }.problem()
}

/// A volume shows no lag, but another group's offset proves that records wait. A group runs if it advances in the same topic.
pub fn in_volumes(
    [before, after]: [&Volume; 2],
    [first, last]: [&Positions<'_>; 2],
    ignore: &mut Ignore,
) -> Option<Problem> {
    let mut halted = Halted { ms: last.ms_since(first)?, ..Halted::default() };
    for file in &after.groups {
        let files = [before.file_of(&file.group_id), Some(file)].map(|file| file?.content.loaded());
        let [Some(old), Some(new)] = files else {
            continue;
        };
        let former =
            committed(old).map(|(topic, index, offset)| ((topic, index), offset)).into_map();
        let pairs = Vec::from_iter(committed(new).filter_map(|(topic, index, offset)| {
            Some((topic, index, *former.get(&(topic, index))?, offset))
        }));
        let running =
            pairs.iter().filter(|(.., old, new)| old < new).map(|(topic, ..)| *topic).into_set();
        for (topic, index, old, new) in pairs {
            let lag = |positions: &Positions<'_>| {
                positions.get(topic, index).unwrap_or(0).saturating_sub(new)
            };
            // A consumer takes partitions with a backlog in turns.
            if old == new
                && running.contains(topic)
                && lag(first) < LAG_MIN
                && lag(last) >= lag(first) + LAG_MIN
                && !ignore.exempt(&subject(&file.group_id, topic))
            {
                halted.places.insert((file.group_id.as_str().into(), topic.into(), index));
            }
        }
    }
    halted.problem()
}
