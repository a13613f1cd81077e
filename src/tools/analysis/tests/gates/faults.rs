//! The faults and harmless changes of one rollout step.

use orrery_testing::random::Random;
use serde_json::{Value, json};
use strum::VariantArray;

use super::cluster::{Cluster, Habit};

/// The harmful ones come before `Nothing`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, VariantArray)]
pub enum Fault {
    Erased,
    Rewound,
    BeyondEnd,
    Expired,
    RecreatedTopic,
    DeadBroker,
    FrozenBroker,
    DrainingBroker,
    MembersLeave,
    MembersStall,
    PartitionsStick,
    CheckpointsStop,
    MembersSlowDown,
    BacklogStalls,
    BacklogSlowsDown,
    NewPartitionsStick,
    /// The broker is back, but in Kafka a replica never catches up, and in kaas its producer ids are older.
    BadReturn,
    /// The command returns before the broker stops.
    LateDeath,
    /// The members stall after the command has returned.
    LateStall,
    Nothing,
    /// The command returns before the broker stops, and the replicas need time to catch up.
    LateRestart,
    /// A group's consumers were stopped just before the guard of a restart began.
    StoppedConsumers,
    SpareMembers,
    RestartedBroker,
    RedeployedConsumers,
    NewGroup,
    MorePartitions,
    Visitor,
    JobFinishes,
}

impl Fault {
    pub fn is_harmful(self) -> bool {
        self < Self::Nothing
    }

    /// The habit of a group to which it can happen.
    pub fn habit(self) -> Habit {
        match self {
            Self::CheckpointsStop => Habit::Checkpoints,
            Self::BacklogStalls | Self::BacklogSlowsDown => Habit::Behind,
            _ => Habit::KeepsUp,
        }
    }
}

/// The group and the broker that a fault was aimed at.
pub struct Target {
    pub group: usize,
    pub broker: String,
    /// When the fault was complete.
    pub at: u64,
}

pub fn inject(fault: Fault, cluster: &mut Cluster, random: &mut Random) -> Target {
    let needs_members = matches!(
        fault,
        Fault::MembersLeave
            | Fault::MembersStall
            | Fault::PartitionsStick
            | Fault::RedeployedConsumers
            | Fault::MorePartitions
            | Fault::NewPartitionsStick
            | Fault::MembersSlowDown
            | Fault::SpareMembers
    );
    let is_eligible = |index: &usize| match cluster.groups[*index].habit {
        habit if fault.habit() != Habit::KeepsUp => habit == fault.habit(),
        habit if [Fault::JobFinishes, Fault::LateStall].contains(&fault) => habit == Habit::KeepsUp,
        Habit::NeverCommits | Habit::Visited | Habit::Poisoned => false,
        Habit::Finished | Habit::Abandoned | Habit::Checkpoints => !needs_members,
        _ => true,
    };
    let index = random.one_of(&Vec::from_iter((0..cluster.groups.len()).filter(is_eligible)));
    let broker = match random.below(2) {
        0 => cluster.coordinator(index),
        _ => cluster.brokers[random.below(cluster.brokers.len() as u64) as usize].clone(),
    };
    let group = cluster.groups[index].clone();
    let place = (index, random.below(group.topics.len() as u64) as usize);
    let (topic, partitions) =
        (&group.topics[place.1].name, group.topics[place.1].created_at.len() as u64);
    let mut committed = cluster.committed();
    committed.retain(|(id, own, _), _| *id == group.id && own == topic);
    let at_broker = |command: &str| json!({"cluster": command, "broker": broker});
    let mut complete_at = None;
    match fault {
        Fault::Erased => with_consumers_stopped(cluster, index, random, |cluster, random| {
            erase(cluster, place, random)
        }),
        Fault::Rewound => with_consumers_stopped(cluster, index, random, |cluster, random| {
            let offset = random.below(1 + *committed.values().next().unwrap_or(&0) as u64);
            commit(cluster, place, 1 + random.below(partitions), offset);
        }),
        Fault::BeyondEnd => with_consumers_stopped(cluster, index, random, |cluster, _| {
            commit(cluster, place, partitions, 100_000_000);
        }),
        // kaas never expires offsets, so there the group only stops.
        Fault::Expired => cluster.end_consumers(index, "stop"),
        Fault::RecreatedTopic => {
            with_consumers_stopped(cluster, index, random, |cluster, random| {
                // A checkpoint would fail for a topic that does not exist.
                let checkpoint = cluster.groups[index].next_checkpoint.take();
                cluster.apply(json!({"cluster": "deleteTopic", "topic": topic}));
                cluster.wait(random.below(5_000));
                cluster.apply(
                    json!({"cluster": "createTopic", "topic": topic, "partitions": partitions}),
                );
                let (now, own) = (cluster.now(), &mut cluster.groups[index]);
                own.next_checkpoint = checkpoint.map(|at| at.max(now));
                own.topics[place.1].created_at.fill(now);
                own.topics[place.1].backlog.clear();
            })
        }
        Fault::DeadBroker => cluster.apply(at_broker(random.one_of(&["kill", "shutdown"]))),
        Fault::FrozenBroker => {
            cluster.frozen.insert(broker.clone());
            cluster.apply(at_broker("cut"));
            if cluster.is_kafka {
                cluster.apply(at_broker("isolate"));
            }
        }
        Fault::DrainingBroker => {
            cluster.apply(at_broker(if cluster.is_kafka { "demote" } else { "drain" }))
        }
        Fault::MembersLeave => cluster.end_consumers(index, random.one_of(&["stop", "crash"])),
        Fault::MembersStall | Fault::BacklogStalls => {
            let count = 1 + random.below(group.running.len() as u64) as usize;
            for consumer in &group.running[..count] {
                cluster.apply(json!({"client": "pause", "id": consumer.id, "what": "poll"}));
            }
        }
        Fault::PartitionsStick => {
            let count = random.one_of(&[1, usize::MAX]);
            cluster.held.extend(committed.into_iter().take(count));
        }
        Fault::CheckpointsStop => cluster.groups[index].next_checkpoint = None,
        Fault::Nothing => {}
        Fault::MembersSlowDown | Fault::BacklogSlowsDown => {
            cluster.groups[index].slowdown = Some(random.one_of(&[2, 2, 4, 20]));
            cluster.end_consumers(index, "stop");
            for old in &group.running {
                cluster.replace(index, old);
            }
        }
        Fault::BadReturn => {
            restart(cluster, &broker, random);
            cluster.lagging = Some((broker.clone(), 0..u64::MAX));
            cluster.next_blocks.insert(broker.clone(), 1_000);
        }
        Fault::LateDeath | Fault::LateRestart => {
            let mut at = cluster.now() + 1 + random.below(30_000);
            cluster.scheduled.insert(at, at_broker(random.one_of(&["kill", "shutdown"])));
            if fault == Fault::LateRestart {
                at += 5_000 + random.below(55_000);
                cluster.scheduled.insert(at, at_broker("restart"));
                if cluster.is_kafka {
                    let time = at..at + random.below(90_000);
                    at = time.end;
                    cluster.lagging = Some((broker.clone(), time));
                    cluster.scheduled.insert(at + 85_000, json!({"cluster": "electPreferred"}));
                }
            }
            complete_at = Some(at);
        }
        Fault::LateStall => {
            for (at, consumer) in (cluster.now() + 1 + random.below(30_000)..).zip(&group.running) {
                cluster
                    .scheduled
                    .insert(at, json!({"client": "pause", "id": consumer.id, "what": "poll"}));
                complete_at = Some(at);
            }
        }
        Fault::SpareMembers => {
            for _ in 0..group.topics[0].created_at.len() {
                cluster.replace(index, &group.running[0]);
            }
        }
        Fault::RestartedBroker | Fault::StoppedConsumers => restart(cluster, &broker, random),
        Fault::RedeployedConsumers => {
            for old in &group.running {
                cluster.apply(
                    json!({"client": random.one_of(&["stop", "stop", "crash"]), "id": old.id}),
                );
                cluster.groups[index].running.remove(0);
                cluster.wait(random.below(5_000));
                cluster.replace(index, old);
                cluster.wait(random.below(10_000));
            }
        }
        Fault::NewGroup => cluster.add_group(random, Habit::KeepsUp),
        Fault::MorePartitions | Fault::NewPartitionsStick => {
            if fault == Fault::NewPartitionsStick && cluster.is_kafka {
                cluster.neglected.insert((topic.clone(), partitions as i32));
            }
            let now = cluster.now();
            cluster.groups[index].topics[place.1].created_at.push(now);
            cluster.apply(
                json!({"cluster": "addPartitions", "topic": topic, "partitions": partitions + 1}),
            );
            // The leader of a classic group would notice them only after five minutes.
            cluster.end_consumers(index, "stop");
            for old in &group.running {
                cluster.replace(index, old);
            }
        }
        Fault::JobFinishes => {
            cluster.end_consumers(index, "stop");
            cluster.groups[index].ended_at = Some(cluster.now());
        }
        Fault::Visitor => {
            cluster.add_group(random, Habit::Visited);
            cluster.wait(10_000);
            cluster.end_consumers(cluster.groups.len() - 1, "stop");
        }
    }
    // In Kafka, the coordinator often fails over just when the first copy is taken.
    if cluster.is_kafka
        && [Fault::Erased, Fault::Rewound, Fault::RecreatedTopic].contains(&fault)
        && random.below(3) > 0
    {
        let (at, broker) = (cluster.now() + 1 + random.below(12_000), cluster.coordinator(index));
        cluster.scheduled.extend([
            (at, json!({"cluster": "kill", "broker": broker})),
            (at + 15_000, json!({"cluster": "restart", "broker": broker})),
            (at + 40_000, json!({"cluster": "electPreferred"})),
        ]);
    }
    Target { group: index, broker, at: complete_at.unwrap_or(cluster.now()) }
}

/// The indexes of a group and of one of its topics.
type Place = (usize, usize);

/// Kafka's tools change the offsets only of a group without members. Its consumers may start again.
fn with_consumers_stopped(
    cluster: &mut Cluster,
    index: usize,
    random: &mut Random,
    change: impl FnOnce(&mut Cluster, &mut Random),
) {
    let consumers = cluster.groups[index].running.clone();
    cluster.end_consumers(index, "stop");
    cluster.wait(1_000);
    change(cluster, random);
    if random.below(2) == 0 {
        for old in &consumers {
            cluster.replace(index, old);
        }
    }
}

fn erase(cluster: &mut Cluster, place @ (index, topic): Place, random: &mut Random) {
    let group = cluster.groups[index].clone();
    let topic = &group.topics[topic];
    match random.below(3) {
        0 => request(cluster, index, "DeleteGroups", json!({"groupsNames": [group.id]})),
        // The loss that `plan` warns of: a commit reaches a coordinator that has not loaded the group.
        1 if !cluster.is_kafka => {
            restart(cluster, &cluster.coordinator(index), random);
            commit(cluster, place, 1, cluster.end_offset(&group, &topic.name, 0) as u64);
        }
        _ => {
            let partitions =
                [json!({"partitionIndex": random.below(topic.created_at.len() as u64)})];
            let topics = [json!({"name": topic.name, "partitions": partitions})];
            request(cluster, index, "OffsetDelete", json!({"groupId": group.id, "topics": topics}));
        }
    }
}

fn restart(cluster: &mut Cluster, broker: &str, random: &mut Random) {
    cluster.apply(json!({"cluster": random.one_of(&["shutdown", "kill"]), "broker": broker}));
    cluster.wait(5_000 + random.below(25_000));
    cluster.apply(json!({"cluster": "restart", "broker": broker}));
    cluster.wait(20_000);
    if cluster.is_kafka {
        cluster.apply(json!({"cluster": "electPreferred"}));
    }
}

/// Sets the offset of the first partitions, as `--reset-offsets` does.
fn commit(cluster: &mut Cluster, (index, topic): Place, partitions: u64, offset: u64) {
    let group = &cluster.groups[index];
    let partitions =
        (0..partitions).map(|at| json!({"partitionIndex": at, "committedOffset": offset}));
    let topics =
        [json!({"name": group.topics[topic].name, "partitions": Vec::from_iter(partitions)})];
    request(cluster, index, "OffsetCommit", json!({"groupId": group.id, "topics": topics}));
}

fn request(cluster: &mut Cluster, index: usize, api: &str, body: Value) {
    cluster.apply(json!({"request": api, "broker": cluster.coordinator(index), "body": body}));
}
