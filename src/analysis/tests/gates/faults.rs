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
    Nothing,
    RestartedBroker,
    RedeployedConsumers,
    NewGroup,
    MorePartitions,
}

impl Fault {
    pub fn is_harmful(self) -> bool {
        self < Self::Nothing
    }
}

/// The group and the broker that a fault was aimed at.
pub struct Target {
    pub group: usize,
    pub broker: String,
}

pub fn inject(fault: Fault, cluster: &mut Cluster, random: &mut Random) -> Target {
    let needs_members = matches!(
        fault,
        Fault::MembersLeave
            | Fault::MembersStall
            | Fault::RedeployedConsumers
            | Fault::MorePartitions
    );
    let is_eligible = |index: &usize| match cluster.groups[*index].habit {
        Habit::NeverCommits => false,
        Habit::Finished => !needs_members,
        _ => true,
    };
    let index = random.one_of(&Vec::from_iter(
        (0..cluster.groups.len()).filter(is_eligible),
    ));
    let broker = match random.below(2) {
        0 => cluster.coordinator(index),
        _ => cluster.brokers[random.below(cluster.brokers.len() as u64) as usize].clone(),
    };
    let group = cluster.groups[index].clone();
    let at_broker = |command: &str| json!({"cluster": command, "broker": broker});
    match fault {
        Fault::Erased => with_consumers_stopped(cluster, index, random, erase),
        Fault::Rewound => {
            with_consumers_stopped(cluster, index, random, |cluster, index, random| {
                let offset = random.below(1 + cluster.end_offset(&group, 0) as u64);
                commit(cluster, index, 1 + random.below(group.partitions), offset);
            })
        }
        Fault::BeyondEnd => with_consumers_stopped(cluster, index, random, |cluster, index, _| {
            commit(cluster, index, group.partitions, 1_000_000);
        }),
        // kaas never expires offsets, so there the group only stops.
        Fault::Expired => cluster.end_consumers(index, "stop"),
        Fault::RecreatedTopic => {
            with_consumers_stopped(cluster, index, random, |cluster, index, random| {
                cluster.apply(json!({"cluster": "deleteTopic", "topic": group.topic}));
                cluster.wait(random.below(5_000));
                cluster.apply(json!({"cluster": "createTopic", "topic": group.topic, "partitions": group.partitions}));
                let now = cluster.now();
                cluster.groups[index].created_at.fill(now);
            })
        }
        Fault::DeadBroker => cluster.apply(at_broker(random.one_of(&["kill", "shutdown"]))),
        Fault::FrozenBroker => {
            cluster.apply(at_broker("cut"));
            if cluster.is_kafka {
                cluster.apply(at_broker("isolate"));
            }
            cluster.frozen.insert(broker.clone());
        }
        Fault::DrainingBroker => {
            cluster.apply(at_broker(if cluster.is_kafka { "demote" } else { "drain" }))
        }
        Fault::MembersLeave => cluster.end_consumers(index, random.one_of(&["stop", "crash"])),
        Fault::MembersStall => {
            let count = 1 + random.below(group.running.len() as u64) as usize;
            for id in &group.running[..count] {
                cluster.apply(json!({"client": "pause", "id": id, "what": "poll"}));
            }
        }
        Fault::Nothing => {}
        Fault::RestartedBroker => restart(cluster, &broker, random),
        Fault::RedeployedConsumers => {
            for id in &group.running {
                cluster
                    .apply(json!({"client": random.one_of(&["stop", "stop", "crash"]), "id": id}));
                cluster.groups[index].running.remove(0);
                cluster.wait(random.below(5_000));
                cluster.start_consumer(index);
                cluster.wait(random.below(10_000));
            }
        }
        Fault::NewGroup => cluster.add_group(random, Habit::KeepsUp),
        Fault::MorePartitions => {
            let now = cluster.now();
            cluster.groups[index].partitions += 1;
            cluster.groups[index].created_at.push(now);
            cluster.apply(json!({"cluster": "addPartitions", "topic": group.topic, "partitions": group.partitions + 1}));
            // The leader of a classic group would notice them only after five minutes.
            cluster.end_consumers(index, "stop");
            cluster.start_consumer(index);
        }
    }
    Target {
        group: index,
        broker,
    }
}

/// Kafka's tools change the offsets only of a group without members. Its consumers may start again.
fn with_consumers_stopped(
    cluster: &mut Cluster,
    index: usize,
    random: &mut Random,
    change: impl FnOnce(&mut Cluster, usize, &mut Random),
) {
    let count = cluster.groups[index].running.len();
    cluster.end_consumers(index, "stop");
    cluster.wait(1_000);
    change(cluster, index, random);
    for _ in 0..count * random.below(2) as usize {
        cluster.start_consumer(index);
    }
}

fn erase(cluster: &mut Cluster, index: usize, random: &mut Random) {
    let group = cluster.groups[index].clone();
    match random.below(3) {
        0 => request(
            cluster,
            index,
            "DeleteGroups",
            json!({"groupsNames": [group.id]}),
        ),
        // The loss that `plan` warns of: a commit reaches a coordinator that has not loaded the group.
        1 if !cluster.is_kafka => {
            restart(cluster, &cluster.coordinator(index), random);
            commit(cluster, index, 1, cluster.end_offset(&group, 0) as u64);
        }
        _ => {
            let partitions = [json!({"partitionIndex": random.below(group.partitions)})];
            let topics = [json!({"name": group.topic, "partitions": partitions})];
            request(
                cluster,
                index,
                "OffsetDelete",
                json!({"groupId": group.id, "topics": topics}),
            );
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
fn commit(cluster: &mut Cluster, index: usize, partitions: u64, offset: u64) {
    let group = &cluster.groups[index];
    let partitions =
        (0..partitions).map(|at| json!({"partitionIndex": at, "committedOffset": offset}));
    let topics = [json!({"name": group.topic, "partitions": Vec::from_iter(partitions)})];
    request(
        cluster,
        index,
        "OffsetCommit",
        json!({"groupId": group.id, "topics": topics}),
    );
}

fn request(cluster: &mut Cluster, index: usize, api: &str, body: Value) {
    cluster.apply(json!({"request": api, "broker": cluster.coordinator(index), "body": body}));
}
