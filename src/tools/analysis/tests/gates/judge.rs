//! What a gate must say, from the state of the simulation alone.
//!
//! It has no threshold. Harm is what the simulation did to consumers. It is hidden only if the files
//! have no place for it: a volume has no members and no log end offsets, and a copy only the last commit.

use std::collections::BTreeSet;

use super::cluster::{Cluster, Group, Habit, Offsets};
use super::faults::{Fault, Target};

#[derive(Debug, PartialEq)]
pub enum Expected {
    /// The gate must not pass, and must name all of these groups and brokers.
    Stop(BTreeSet<String>),
    /// It must stop, or else name these in its pass, because a harmless step can leave the same files.
    Name(BTreeSet<String>),
    Pass,
    /// There was harm, but the files are those that a sound cluster could have.
    Hidden,
}

/// The cluster when the first copy was taken.
pub struct Before {
    committed: Offsets,
    groups: Vec<Group>,
}

impl Before {
    pub fn of(cluster: &Cluster) -> Self {
        Self { committed: cluster.committed(), groups: cluster.groups.clone() }
    }

    /// The earlier values of the offsets that are gone now, and of those that are lower.
    pub fn lost_and_reset(&self, cluster: &Cluster) -> [Offsets; 2] {
        lost_and_reset(&self.committed, &cluster.committed())
    }
}

pub fn lost_and_reset(before: &Offsets, now: &Offsets) -> [Offsets; 2] {
    let set_back = before.iter().filter(|(key, offset)| now.get(*key) < Some(*offset));
    let set_back = set_back.map(|(key, offset)| (key.clone(), *offset));
    let (reset, lost) = set_back.partition(|(key, _)| now.contains_key(key));
    [lost, reset]
}

/// What a step has done for good, apart from setting offsets back.
#[derive(Debug, Default)]
pub struct Harm {
    /// The groups and brokers that have stopped working.
    stopped: BTreeSet<String>,
    /// A group that consumes less than before. It takes a third copy to compare two paces.
    slower: Option<String>,
    /// A broker that is behind in a topic that only `copy` describes.
    lagging: Option<String>,
    /// A broker that is in sync, but leads nothing, as after any restart.
    follower: Option<String>,
    /// A kaas group that no longer commits, as after a job has finished.
    silent: Option<String>,
    /// The only group that was committing, if its kaas broker froze before its next commit. The volumes
    /// are those of an idle cluster, unless a manifest says when the first was taken.
    last_writer: Option<String>,
    /// A Kafka job that assigns its own partitions. Once it has stopped, two copies are those of a batch job between its runs.
    without_members: Option<String>,
    is_harmful: bool,
    /// Whether a kaas broker stores no commits, because the only job that wrote there has finished.
    pub has_idled_broker: bool,
}

impl Harm {
    pub fn of(fault: Fault, target: &Target, before: &Before, cluster: &Cluster) -> Self {
        let mut harm =
            Self { is_harmful: fault.is_harmful() || has_read_erased(cluster), ..Self::default() };
        let broker = if cluster.is_kafka {
            format!("Broker {} ", &target.broker[1..])
        } else {
            target.broker.clone()
        };
        match fault {
            Fault::DrainingBroker if cluster.is_kafka => harm.follower = Some(broker),
            Fault::BadReturn if cluster.is_kafka => harm.lagging = Some(broker),
            Fault::DrainingBroker if is_controller(cluster, &broker) => {}
            Fault::FrozenBroker
                if !cluster.is_kafka && !has_stopped_commits(target, before, cluster) => {}
            Fault::DeadBroker
            | Fault::LateDeath
            | Fault::DrainingBroker
            | Fault::FrozenBroker
            | Fault::BadReturn => _ = harm.stopped.insert(broker),
            _ => {}
        }
        let [old, new] = [&before.groups, &cluster.groups].map(|groups| &groups[target.group]);
        let has_stopped = has_stopped(fault, old, new, before, cluster);
        if cluster.is_kafka {
            harm.stopped.extend(beyond_end(cluster));
            let was_slow = new.habit == Habit::Behind && !new.running.is_empty();
            if has_stopped && was_slow || new.slowdown.is_some() && new.rate > 0 {
                harm.slower = Some(new.id.clone());
            } else if has_stopped {
                harm.stopped.insert(new.id.clone());
                harm.without_members = (fault == Fault::CheckpointsStop).then(|| new.id.clone());
            }
        } else {
            harm.silent =
                (has_stopped && !has_written(cluster, new, target.at)).then(|| new.id.clone());
            if let (Fault::FrozenBroker, [only]) = (fault, &*committing(before, cluster))
                && cluster.committed() == before.committed
            {
                harm.last_writer = Some(cluster.groups[*only].id.clone());
            }
            harm.has_idled_broker = fault == Fault::JobFinishes
                && is_silent(cluster, &cluster.coordinator(target.group), target.at);
        }
        harm
    }

    /// For two copies without manifests, in which these offsets are gone or lower.
    pub fn of_pair(&self, set_back: &[Offsets]) -> Expected {
        if let Some(id) = &self.without_members
            && self.stopped.len() == 1
            && set_back.iter().all(Offsets::is_empty)
        {
            return Expected::Name([id.clone()].into());
        }
        if let Some(id) = &self.last_writer {
            let limit = "Not checked: whether brokers are frozen".to_owned();
            return Expected::Name([id.clone(), limit].into());
        }
        self.expected(set_back, &[&self.follower], &[&self.slower, &self.silent])
    }

    /// For a guard, in any of whose copies these offsets are gone or lower. It may have outlasted a stall.
    pub fn of_guard(&self, set_back: &[Offsets], is_stall_over: bool) -> Expected {
        if is_stall_over {
            return self.expected(set_back, &[], &[&self.slower]);
        }
        self.expected(set_back, &[&self.slower, &self.lagging], &[&self.follower, &self.silent])
    }

    fn expected(
        &self,
        set_back: &[Offsets],
        stops: &[&Option<String>],
        named: &[&Option<String>],
    ) -> Expected {
        let [mut stops, named] = [stops, named]
            .map(|names| BTreeSet::from_iter(names.iter().copied().flatten().cloned()));
        let losers = set_back.iter().flatten().map(|((group, ..), _)| group);
        stops.extend(losers.chain(&self.stopped).cloned());
        if !stops.is_empty() {
            Expected::Stop(stops)
        } else if !named.is_empty() {
            Expected::Name(named)
        } else if self.is_harmful {
            Expected::Hidden
        } else {
            Expected::Pass
        }
    }
}

/// Whether the stalled members have left after `max.poll.interval.ms`, and others consume all partitions.
pub fn is_stall_over(target: &Target, cluster: &Cluster) -> bool {
    let (group, clients) = (&cluster.groups[target.group], cluster.simulation().clients());
    let consumers = group.running.iter().map(|consumer| clients.get(&consumer.id).unwrap());
    let (stalled, others): (Vec<_>, Vec<_>) =
        consumers.partition(|consumer| consumer.paused().is_some());
    let consumed = others.iter().flat_map(|consumer| consumer.positions().partitions()).count();
    cluster.is_kafka
        && !stalled.is_empty()
        && consumed == group.topics.iter().flat_map(|topic| &topic.created_at).count()
}

fn beyond_end(cluster: &Cluster) -> impl Iterator<Item = String> {
    let is_beyond = |((id, topic, partition), offset): &((String, String, i32), i64)| {
        let group = cluster.groups.iter().find(|group| group.id == *id).unwrap();
        *offset > cluster.end_offset(group, topic, *partition)
    };
    let beyond = cluster.committed().into_iter().filter(is_beyond);
    beyond.map(|((group, ..), _)| group)
}

/// Whether records arrive that a group consumed before and no longer does.
fn has_stopped(fault: Fault, old: &Group, new: &Group, before: &Before, cluster: &Cluster) -> bool {
    let had_offset = |topic: &str, partition| {
        before.committed.contains_key(&(new.id.clone(), topic.to_owned(), partition))
    };
    let had_offsets = before.committed.keys().any(|(id, ..)| *id == new.id);
    if !old.running.is_empty() && new.running.is_empty() {
        return had_offsets && new.rate > 0 && new.ended_at.is_none();
    }
    let mut consumers =
        (new.running.iter()).map(|own| cluster.simulation().clients().get(&own.id).unwrap());
    let is_stuck = match fault {
        Fault::CheckpointsStop | Fault::NewPartitionsStick => had_offsets,
        Fault::PartitionsStick => {
            (cluster.held.keys()).any(|(id, topic, at)| *id == new.id && had_offset(topic, *at))
        }
        _ => consumers.any(|own| {
            let mut partitions = own.positions().partitions();
            own.paused().is_some() && partitions.any(|at| had_offset(&at.topic, at.partition))
        }),
    };
    is_stuck && new.rate > 0
}

/// The indexes of the groups that commit new offsets while their broker works.
fn committing(before: &Before, cluster: &Cluster) -> Vec<usize> {
    let commits = |group: &Group| {
        let runs = !group.running.is_empty() || group.next_checkpoint.is_some();
        runs && group.rate > 0 && before.committed.keys().any(|(id, ..)| *id == group.id)
    };
    (0..cluster.groups.len()).filter(|index| commits(&cluster.groups[*index])).collect()
}

/// Whether a frozen kaas broker has groups that were committing.
fn has_stopped_commits(target: &Target, before: &Before, cluster: &Cluster) -> bool {
    let mut groups = committing(before, cluster).into_iter();
    is_silent(cluster, &target.broker, target.at)
        && groups.any(|index| cluster.coordinator(index) == target.broker)
}

/// Whether a kaas broker has stored no commit since then.
fn is_silent(cluster: &Cluster, broker: &str, since: u64) -> bool {
    let mut own = (0..cluster.groups.len()).filter(|index| cluster.coordinator(*index) == broker);
    own.all(|index| !has_written(cluster, &cluster.groups[index], since))
}

fn has_written(cluster: &Cluster, group: &Group, since: u64) -> bool {
    cluster.written_at.get(&format!("__consumer_offsets/{}.json", group.id)) > Some(&since)
}

/// kaas' controller lists itself as alive even while it drains.
fn is_controller(cluster: &Cluster, broker: &str) -> bool {
    let brokers = cluster.simulation().snapshot().brokers;
    brokers.iter().any(|own| own.controller && *own.id == *broker)
}

/// Whether a consumer has started from an offset that a kaas broker had erased.
fn has_read_erased(cluster: &Cluster) -> bool {
    let kaas = cluster.simulation().system().kaas();
    kaas.is_ok_and(|kaas| kaas.lost_offsets().unrepaired().next().is_some())
}
