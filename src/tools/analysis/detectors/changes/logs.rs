//! Finds the topics that are lost, and the partitions whose log has lost its end offset, or records.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_measure::answer::{System, then};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::protocol::api::offsets_topic::OFFSETS_TOPIC;

use super::repairs::of_brokers;
use crate::detectors::changes::TableFacts;
use crate::evidence::LAG_MIN;
use crate::evidence::changes::deletions::Proof;
use crate::evidence::changes::progress::paired_rows;
use crate::evidence::changes::topics::LostTopics;
use crate::evidence::replicas::Replicas;
use crate::ignore::{Field, Ignore, Subject};
use crate::problem::{Detail, Problem, Standing};
use crate::remedy::{Known, Remedy, shared, steps_of};
use crate::wording::{listed, listed_partitions};
use crate::{keys, registry};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
enum LogDamage {
    /// The topic has a new id.
    Recreated,
    Truncated,
    Offline,
}

/// One problem for each kind of damage to a topic, however many groups show it.
pub fn problems(facts: TableFacts<'_>, replicas: &Replicas) -> impl Iterator<Item = Problem> {
    let described = replicas.partitions.iter().filter(|one| one.row.leader.is_none());
    let described = described.map(|one| (one.topic.clone(), one.row.index)).into_set();
    let mut damaged = BTreeMap::<_, BTreeSet<u32>>::new();
    let mut offline = Vec::new();
    for group in facts.groups {
        let [Some(old), Some(new)] = facts.judged.map(|tables| tables.groups.get(&group.id)) else {
            continue;
        };
        for (old, new) in paired_rows(old, new) {
            let Some(place) = &new.partition else {
                continue;
            };
            let has_lost_end = old.end.is_some() && new.end.is_none();
            if has_lost_end && !described.contains(place) && !facts.counters.has_lost_records(place)
            {
                // Kafka's tool prints no log end offset for a partition without a leader. Partitions that the topic
                // description shows as offline are skipped here, because a finding reports them.
                offline.push((LogDamage::Offline, place));
            }
        }
    }
    let shorter = facts.counters.damaged_logs().map(|place @ (topic, _)| {
        match facts.counters.is_recreated(topic) {
            true => (LogDamage::Recreated, place),
            false => (LogDamage::Truncated, place),
        }
    });
    for (damage, (topic, partition)) in shorter.chain(offline) {
        let partitions = damaged.entry((damage, topic.clone())).or_default();
        partitions.insert(*partition);
    }
    damaged.into_iter().map(|((damage, topic), partitions)| {
        let (kind, steps) = match damage {
            LogDamage::Recreated => (registry::LOG_TRUNCATED, steps_of(shared::RESEND_RECORDS)),
            LogDamage::Truncated => {
                (registry::LOG_TRUNCATED, registry::LOG_TRUNCATED.step_templates())
            }
            LogDamage::Offline => {
                (registry::PARTITION_OFFLINE, vec![Remedy::StartBrokers(Vec::new()).step()])
            }
        };
        Problem::of(kind, Standing::Worse, keys::WORSE_LOG_REASON)
            .with("code", kind.name)
            .with("topic", &*topic)
            .headed(keys::WORSE_LOG)
            .with("which", <&str>::from(damage))
            .with("items", listed_partitions(partitions.iter().map(|index| (&*topic, *index))))
            .about_each(Field::Topic, [&topic])
            .detailed(Detail::Log)
            .repaired_by(steps)
    })
}

/// One problem for each group and topic with records that were deleted unread. A changed setting `has_reset` steps of its own.
pub fn deleted_records(
    facts: TableFacts<'_>,
    replicas: &Replicas,
    has_reset: bool,
) -> impl Iterator<Item = Problem> {
    let [before, _] = facts.judged;
    let unread =
        facts.deletions.unread().filter(|((group, _), ..)| before.groups.contains_key(&**group));
    unread.map(move |((group, topic), proof, partitions)| {
        let standing = if proof == Proof::Old { Standing::Known } else { Standing::Worse };
        let key = if proof == Proof::Pace {
            keys::WORSE_BACKLOG_DELETED
        } else {
            keys::WORSE_DELETED_REASON
        };
        let leaders =
            partitions.keys().map(|index| new_leader(facts.extras, topic, *index)).into_set();
        let leader = leaders.first().copied().flatten().filter(|_| leaders.len() == 1);
        let cause = leader.map(|id| {
            then(
                Message::new(keys::WORSE_DELETED_BY).with("broker", id.to_string()),
                keys::WORSE_REPLICAS_CUT.into(),
            )
        });
        let suspect = leader.filter(|_| !has_reset);
        let rebuild = of_brokers(shared::REBUILD_IF_CUT, suspect.as_slice(), true, replicas);
        Problem::of(registry::RECORDS_DELETED, standing, key)
            .with("group", &**group)
            .with("count", partitions.values().copied().fold(0, u64::saturating_add))
            .with("items", listed_partitions(partitions.keys().map(|index| (&**topic, *index))))
            .headed(keys::WORSE_DELETED)
            .followed_by(cause)
            .repaired_by([steps_of(shared::READ_REST), rebuild].concat())
            .about([Subject::of(Field::Group, group.clone()).with(Field::Topic, topic.clone())])
    })
}

/// The leader of a partition, if the first snapshot has another.
fn new_leader(extras: [&Extras; 2], topic: &str, index: u32) -> Option<u32> {
    let [old, new] = extras.map(|extras| {
        extras.topics.get(topic)?.partitions.iter().find(|row| row.index == index)?.leader
    });
    new.filter(|_| old.is_some() && old != new)
}

/// The limit of a pass if a group had a backlog, and the snapshots do not show whether that was deleted.
pub fn unseen_deletions(facts: TableFacts<'_>) -> Option<Message> {
    let [before, _] = facts.judged;
    let mut rows = before.groups.values().flat_map(|group| &group.offsets);
    rows.any(|row| {
        row.lag >= Some(LAG_MIN)
            && row.partition.as_ref().is_some_and(|place| !facts.deletions.covers(place))
    })
    .then(|| keys::WORSE_NO_LOG_STARTS.into())
}

/// A topic that groups read and that was created again is a problem of its logs, unless the cluster was wiped.
pub fn lost_topics(facts: TableFacts<'_>, ignore: &mut Ignore) -> Option<Problem> {
    let lost = LostTopics::of(facts.whole, facts.extras);
    let (mut names, is_wiped) = (lost.deleted, lost.is_wiped);
    let read = facts.counters.damaged_logs().map(|(topic, _)| topic).into_set();
    names.extend(lost.recreated.into_iter().filter(|name| is_wiped || !read.contains(name)));
    names.extend(is_wiped.then(|| OFFSETS_TOPIC.into()));
    unless_exempt(names, is_wiped, System::Kafka, ignore)
}

/// One problem for the lost topics that are not exempt.
pub fn unless_exempt(
    mut names: BTreeSet<Arc<str>>,
    is_wiped: bool,
    system: System,
    ignore: &mut Ignore,
) -> Option<Problem> {
    let subject = Subject::of(Field::Code, registry::TOPIC_LOST.name);
    names.retain(|name| !ignore.exempt(&subject.clone().with(Field::Topic, name.clone())));
    let steps =
        Known { system: Some(system), ..Known::default() }.steps(registry::TOPIC_LOST.steps);
    let problem = Problem::of(registry::TOPIC_LOST, Standing::Worse, keys::WORSE_TOPICS_REASON)
        .with("which", system.variant())
        .with("count", u32_of(names.len()))
        .with("items", listed(&names))
        .with("wiped", u32::from(is_wiped));
    (!names.is_empty()).then(|| {
        problem.headed(keys::WORSE_TOPICS).about_each(Field::Topic, &names).repaired_by(steps)
    })
}
