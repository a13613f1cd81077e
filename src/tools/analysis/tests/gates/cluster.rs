//! A simulated cluster with seeded groups, and what the simulation knows about it.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use orrery_model::protocol::Cluster as Brokers;
use orrery_model::protocol::event::EventKind;
use orrery_model::sim::Simulation;
use orrery_model::sim::System;
use orrery_scenario::Interpreter;
use orrery_testing::random::Random;
use serde_json::{Value, json};

/// No id is part of another, or of a message, so a report that contains one names that group.
const GROUP_IDS: [&str; 12] = [
    "billing",
    "carts",
    "console-consumer-4711",
    "coupons",
    "flink-enrich",
    "fraud-v2",
    "Ledger.EU",
    "mailer",
    "pricing",
    "shipping",
    "tax_export",
    "订单",
];

/// Offsets by group, topic and partition.
pub type Offsets = BTreeMap<(String, String, i32), i64>;

/// How a group behaves when nothing is wrong.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Habit {
    KeepsUp,
    /// It starts late, at the beginning of its topic.
    CatchesUp,
    /// Its topic gets no records.
    Idle,
    /// It has read all of its topic and stopped.
    Finished,
    NeverCommits,
    /// It has stopped an hour ago, and its topic still grows.
    Abandoned,
    /// It has left without a commit, as a console consumer does.
    Visited,
    /// It has no members, and commits once a minute, as a Flink job does.
    Checkpoints,
    /// It is an hour behind, and consumes half of what arrives.
    Behind,
    /// One of its partitions has been stuck for an hour.
    Poisoned,
}

const UNTIDY: [Habit; 9] = [
    Habit::CatchesUp,
    Habit::Idle,
    Habit::Finished,
    Habit::NeverCommits,
    Habit::Abandoned,
    Habit::Visited,
    Habit::Checkpoints,
    Habit::Behind,
    Habit::Poisoned,
];
const CHECKPOINT_MS: u64 = 60_000;

#[derive(Clone, Debug)]
pub struct Topic {
    pub name: String,
    /// When each partition was created.
    pub created_at: Vec<u64>,
    /// The records that each of its first partitions had then.
    pub backlog: Vec<i64>,
}

#[derive(Clone, Debug)]
pub struct Consumer {
    pub id: String,
    topics: Vec<String>,
}

/// A group and the topics that only it reads.
#[derive(Clone, Debug)]
pub struct Group {
    pub id: String,
    pub topics: Vec<Topic>,
    pub habit: Habit,
    /// The records per second in each partition.
    pub rate: u64,
    /// When its topics stopped growing.
    pub ended_at: Option<u64>,
    pub running: Vec<Consumer>,
    pub next_checkpoint: Option<u64>,
    /// The consumers that start from now on need this many times as long for a record.
    pub slowdown: Option<u64>,
    pub commit_ms: u64,
    settings: Value,
}

pub struct Cluster {
    pub is_kafka: bool,
    /// The brokers that ran when the first copy was taken.
    pub brokers: Vec<String>,
    pub groups: Vec<Group>,
    /// Brokers that run, but cannot be reached.
    pub frozen: BTreeSet<String>,
    /// Offsets beyond which an application in Kafka does not commit, whatever its consumer has fetched.
    pub held: Offsets,
    /// The partitions, by topic, that an application in Kafka owns but never commits.
    pub neglected: BTreeSet<(String, i32)>,
    /// A Kafka broker, and when its replicas of other topics are behind.
    pub lagging: Option<(String, Range<u64>)>,
    /// The `nextBlock` of each kaas broker.
    pub next_blocks: BTreeMap<String, u64>,
    /// The steps that follow after a command has returned, by their time.
    pub scheduled: BTreeMap<u64, Value>,
    /// The brokers whose process has ended.
    pub down: BTreeSet<String>,
    /// Whether an offsets partition of Kafka has had fewer than two replicas on running brokers.
    pub has_refused_writes: bool,
    pub is_shown: bool,
    /// When each file of the volume was last written.
    pub written_at: BTreeMap<String, u64>,
    /// The steps so far, for a failing seed.
    pub steps: Vec<String>,
    interpreter: Interpreter,
    consumers_started: u32,
}

impl Cluster {
    /// Runs until all groups behave as usual. The first has this habit. With `expires`, Kafka keeps offsets for a minute.
    pub fn new(random: &mut Random, is_kafka: bool, habit: Habit, expires: bool) -> Self {
        let prefix = if is_kafka { "b" } else { "kaas-" };
        let brokers = Vec::from_iter((0..3 + random.below(3)).map(|n| format!("{prefix}{n}")));
        let mut head = json!({
            "flavor": if is_kafka { "kafka" } else { "kaas" },
            "brokers": brokers, "topics": {}, "elections": "auto",
        });
        if !is_kafka {
            head["clock"] = json!("auto");
        } else if expires {
            head["config"] = json!({"minInsyncReplicas": 2, "offsetsRetentionMinutes": 1, "offsetsRetentionCheckIntervalMs": 10_000});
        } else {
            head["config"] = json!({"minInsyncReplicas": 2});
        }
        let mut cluster = Self {
            is_kafka,
            next_blocks: brokers.iter().map(|id| (id.clone(), 2_000)).collect(),
            neglected: BTreeSet::new(),
            lagging: None,
            scheduled: BTreeMap::new(),
            down: BTreeSet::new(),
            has_refused_writes: false,
            is_shown: false,
            brokers,
            groups: Vec::new(),
            frozen: BTreeSet::new(),
            held: Offsets::new(),
            written_at: BTreeMap::new(),
            steps: vec![head.to_string()],
            interpreter: Interpreter::new(&head.to_string()).unwrap(),
            consumers_started: 0,
        };
        if cluster.brokers.len() > 3 && random.below(6) == 0 {
            let dead = cluster.brokers.remove(1);
            cluster.apply(json!({"cluster": "shutdown", "broker": dead}));
            cluster.wait(20_000);
        }
        cluster.add_group(random, habit);
        for _ in 0..1 + random.below(6) {
            let habit = match random.below(2) {
                0 => random.one_of(&UNTIDY),
                _ => Habit::KeepsUp,
            };
            cluster.add_group(random, habit);
        }
        cluster.wait(20_000);
        for index in 0..cluster.groups.len() {
            cluster.take_up_habit(index);
        }
        cluster.wait(80_000 + random.below(10_000));
        cluster
    }

    fn take_up_habit(&mut self, index: usize) {
        let group = self.groups[index].clone();
        let hour = 3_600 * group.rate as i64;
        match group.habit {
            Habit::CatchesUp => {
                let topics = group.topics.iter().map(|topic| topic.name.clone());
                self.start_consumer(index, topics.collect());
            }
            Habit::Finished | Habit::Abandoned | Habit::Visited => {
                self.end_consumers(index, "stop")
            }
            _ => {}
        }
        match group.habit {
            Habit::Finished => self.groups[index].ended_at = Some(self.now()),
            Habit::Abandoned | Habit::Behind => {
                for topic in &mut self.groups[index].topics {
                    topic.backlog = vec![hour; topic.created_at.len()];
                }
            }
            Habit::Poisoned if self.is_kafka => {
                self.groups[index].topics[0].backlog = vec![hour];
                self.held.insert((group.id, group.topics[0].name.clone(), 0), 0);
            }
            _ => {}
        }
    }

    pub fn add_group(&mut self, random: &mut Random, habit: Habit) {
        let is_free = |id: &&str| self.groups.iter().all(|group| group.id != *id);
        let id = random.one_of(&Vec::from_iter(GROUP_IDS.into_iter().filter(is_free)));
        let mut settings = match random.below(if self.is_kafka { 3 } else { 2 }) {
            0 => json!({"assignor": "range"}),
            1 => json!({"assignor": "cooperative-sticky"}),
            _ => json!({"groupProtocol": "consumer"}),
        };
        if ![Habit::NeverCommits, Habit::Visited].contains(&habit) {
            settings["autoCommitIntervalMs"] =
                json!(random.one_of(&[1_000, 5_000, 5_000, 5_000, 30_000, 60_000]));
        }
        if habit != Habit::CatchesUp {
            settings["autoOffsetReset"] = json!(random.one_of(&["earliest", "latest"]));
        }
        let index = self.groups.len();
        let topic = |number| Topic {
            name: format!("topic-{index}-{number}"),
            created_at: vec![self.now(); 2 + random.below(5) as usize],
            backlog: Vec::new(),
        };
        let count = [1, 1, 2, 3][index % 4];
        let topics = Vec::from_iter((0..count).map(topic));
        for Topic { name, created_at, .. } in &topics {
            self.apply(
                json!({"cluster": "createTopic", "topic": name, "partitions": created_at.len()}),
            );
        }
        let names = Vec::from_iter(topics.iter().map(|topic| topic.name.clone()));
        self.groups.push(Group {
            id: id.to_owned(),
            topics,
            habit,
            rate: if habit == Habit::Idle { 0 } else { random.one_of(&[2, 10, 40, 400]) },
            ended_at: None,
            running: Vec::new(),
            next_checkpoint: (habit == Habit::Checkpoints)
                .then(|| self.now() + 1 + random.below(CHECKPOINT_MS)),
            slowdown: None,
            commit_ms: match habit {
                Habit::Checkpoints => CHECKPOINT_MS,
                _ => settings["autoCommitIntervalMs"].as_u64().unwrap_or(0),
            },
            settings,
        });
        // A group has a listener for each topic, or consumers of all. It may have more than partitions.
        let subscriptions = match random.below(3) {
            _ if [Habit::CatchesUp, Habit::Checkpoints].contains(&habit) => Vec::new(),
            0 => Vec::from_iter(names.into_iter().map(|name| vec![name])),
            _ => vec![names; 1 + random.below(3) as usize],
        };
        for topics in subscriptions {
            self.start_consumer(index, topics);
            self.wait(random.below(1_500));
        }
    }

    /// Starts a consumer in place of one that has ended.
    pub fn replace(&mut self, index: usize, old: &Consumer) {
        self.start_consumer(index, old.topics.clone());
    }

    fn start_consumer(&mut self, index: usize, topics: Vec<String>) {
        self.consumers_started += 1;
        let (id, group) = (format!("app{}", self.consumers_started), &mut self.groups[index]);
        let mut processed = match group.habit {
            Habit::CatchesUp => group.rate + group.rate.div_ceil(8),
            Habit::Behind => group.rate / 2,
            _ => group.rate * 20,
        };
        if let Some(slowdown) = group.slowdown {
            processed = processed.min(group.rate) / slowdown;
        }
        let mut step = json!({
            "client": "start", "id": id, "group": group.id, "topics": topics,
            "producedPerSecond": group.rate, "recordsPerSecond": processed,
        });
        let settings = group.settings.as_object().unwrap().clone();
        step.as_object_mut().unwrap().extend(settings);
        group.running.push(Consumer { id, topics });
        self.apply(step);
    }

    /// Stops or crashes all consumers of a group.
    pub fn end_consumers(&mut self, index: usize, how: &str) {
        for Consumer { id, .. } in std::mem::take(&mut self.groups[index].running) {
            self.apply(json!({"client": how, "id": id}));
        }
    }

    pub fn apply(&mut self, step: Value) {
        self.steps.push(format!("{}: {step}", self.now()));
        match (step["cluster"].as_str(), step["broker"].as_str()) {
            (Some("kill" | "shutdown"), Some(id)) => _ = self.down.insert(id.to_owned()),
            (Some("restart"), Some(id)) => {
                self.down.remove(id);
                *self.next_blocks.get_mut(id).unwrap() += 1_000;
            }
            _ => {}
        }
        let applied = self.interpreter.apply(&step.to_string());
        applied.unwrap_or_else(|error| panic!("{error:?}\n{}", self.steps.join("\n")));
        self.has_refused_writes |= self.refuses_writes();
        self.wait(0);
    }

    pub fn refuses_writes(&self) -> bool {
        let System::Kafka(kafka) = self.simulation().system() else {
            return false;
        };
        (0..kafka.offsets_leaders().len() as u32).any(|index| {
            let replicas = kafka.replicas(index).iter();
            replicas.filter(|id| !self.down.contains(&***id)).count() < 2
        })
    }

    pub fn wait(&mut self, ms: u64) {
        let end = self.now() + ms;
        while let Some(next) = self.scheduled.first_entry().filter(|next| *next.key() <= end) {
            let (at, step) = next.remove_entry();
            self.run_until(at);
            self.apply(step);
        }
        self.run_until(end);
    }

    fn run_until(&mut self, end: u64) {
        let due = |(index, group): (usize, &Group)| {
            Some((group.next_checkpoint.filter(|at| *at <= end)?, index))
        };
        while let Some((at, index)) = self.groups.iter().enumerate().filter_map(due).min() {
            self.advance_to(at);
            self.groups[index].next_checkpoint = Some(at + CHECKPOINT_MS);
            self.checkpoint(index);
        }
        self.advance_to(end);
    }

    /// It fails while the coordinator is down.
    fn checkpoint(&mut self, index: usize) {
        let group = &self.groups[index];
        let Some(broker) = self.serving_broker(group) else {
            return;
        };
        let topic = |topic: &Topic| {
            let partitions = (0..topic.created_at.len() as i32)
                .map(|at| json!({"partitionIndex": at, "committedOffset": self.end_offset(group, &topic.name, at)}));
            json!({"name": topic.name, "partitions": Vec::from_iter(partitions)})
        };
        let body =
            json!({"groupId": group.id, "topics": Vec::from_iter(group.topics.iter().map(topic))});
        self.apply(json!({"request": "OffsetCommit", "broker": broker, "body": body}));
    }

    fn serving_broker(&self, group: &Group) -> Option<&str> {
        let is_up = |id: &&str| !self.frozen.contains(*id) && !self.down.contains(*id);
        self.model().coordinator(&group.id).filter(is_up)
    }

    /// The groups whose coordinator does not answer.
    pub fn unserved_groups(&self) -> BTreeSet<String> {
        let groups = self.groups.iter().filter(|group| self.serving_broker(group).is_none());
        groups.map(|group| group.id.clone()).collect()
    }

    /// The brokers that are not in sync for all topics.
    pub fn unsynced_brokers(&self) -> BTreeSet<&String> {
        let lagging = self.lagging.iter().filter(|(_, time)| time.contains(&self.now()));
        lagging.map(|(id, _)| id).chain(&self.down).chain(&self.frozen).collect()
    }

    fn advance_to(&mut self, at: u64) {
        self.interpreter.advance_to(at).unwrap();
        for event in self.interpreter.take_events() {
            match event.what {
                EventKind::FileWritten { path } => {
                    self.written_at.insert(path.to_string(), event.at)
                }
                EventKind::Recomputed { .. } => {
                    self.written_at.insert("assignment.json".to_owned(), event.at)
                }
                _ => None,
            };
        }
    }

    pub fn simulation(&self) -> &Simulation {
        self.interpreter.simulation()
    }

    pub fn model(&self) -> &dyn Brokers {
        self.simulation().cluster()
    }

    pub fn now(&self) -> u64 {
        self.model().now()
    }

    pub fn coordinator(&self, index: usize) -> String {
        let id = &self.groups[index].id;
        self.model().coordinator(id).unwrap().to_owned()
    }

    /// The log end offset of a partition of a group's topic.
    pub fn end_offset(&self, group: &Group, topic: &str, partition: i32) -> i64 {
        let (topic, at) =
            (group.topics.iter().find(|own| own.name == topic).unwrap(), partition as usize);
        let age = (group.ended_at.unwrap_or(self.now())).saturating_sub(topic.created_at[at]);
        (group.rate * age / 1_000) as i64 + topic.backlog.get(at).unwrap_or(&0)
    }

    /// The offsets that would survive a restart of all brokers.
    pub fn committed(&self) -> Offsets {
        let mut all = Offsets::new();
        for Group { id, .. } in &self.groups {
            if let Some(kaas) = self.interpreter.kaas() {
                let text = kaas.file_text(&format!("__consumer_offsets/{id}.json"));
                let file: Value = serde_json::from_str(text.as_deref().unwrap_or("{}")).unwrap();
                for (key, offset) in file["offsets"].as_object().into_iter().flatten() {
                    let (topic, partition) = key.split_once('/').unwrap();
                    let key = (id.clone(), topic.to_owned(), partition.parse().unwrap());
                    all.insert(key, offset.as_i64().unwrap());
                }
            } else if let Some(group) = self.model().resident_group(id) {
                for at in group.offsets() {
                    let key = (id.clone(), at.topic.to_string(), at.partition);
                    let offset = self.held.get(&key).copied().or(at.offset);
                    all.insert(key, offset.unwrap());
                }
            }
        }
        all.retain(|(_, topic, at), _| {
            !self.neglected.iter().any(|own| (&own.0, own.1) == (topic, *at))
        });
        all
    }
}
