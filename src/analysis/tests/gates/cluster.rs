//! A simulated cluster with seeded groups, and what the simulation knows about it.

use std::collections::{BTreeMap, BTreeSet};

use orrery_model::protocol::Cluster as Brokers;
use orrery_model::protocol::event::EventKind;
use orrery_model::sim::Simulation;
use orrery_scenario::Interpreter;
use orrery_testing::random::Random;
use serde_json::{Value, json};

/// No id is part of another, or of a message, so a report that contains one names that group.
const GROUP_IDS: [&str; 10] = [
    "billing",
    "carts",
    "coupons",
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
}

/// A group and the topic that only it reads.
#[derive(Clone, Debug)]
pub struct Group {
    pub id: String,
    pub topic: String,
    pub partitions: u64,
    /// When each partition was created.
    pub created_at: Vec<u64>,
    pub habit: Habit,
    /// The records per second in each partition.
    pub rate: u64,
    /// When its topic stopped growing.
    pub ended_at: Option<u64>,
    pub running: Vec<String>,
    settings: Value,
}

pub struct Cluster {
    pub is_kafka: bool,
    pub brokers: Vec<String>,
    pub groups: Vec<Group>,
    /// Brokers that run, but cannot be reached.
    pub frozen: BTreeSet<String>,
    /// When each file of the volume was last written.
    pub written_at: BTreeMap<String, u64>,
    /// The steps so far, for a failing seed.
    pub steps: Vec<String>,
    interpreter: Interpreter,
    consumers_started: u32,
}

impl Cluster {
    /// Runs until all groups behave as usual. With `expires`, Kafka keeps offsets for a minute.
    pub fn new(random: &mut Random, is_kafka: bool, expires: bool) -> Self {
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
            brokers,
            groups: Vec::new(),
            frozen: BTreeSet::new(),
            written_at: BTreeMap::new(),
            steps: vec![head.to_string()],
            interpreter: Interpreter::new(&head.to_string()).unwrap(),
            consumers_started: 0,
        };
        cluster.add_group(random, Habit::KeepsUp);
        for _ in 0..1 + random.below(6) {
            let rare = [
                Habit::CatchesUp,
                Habit::Idle,
                Habit::Finished,
                Habit::NeverCommits,
            ];
            let habit = match random.below(4) {
                0 => random.one_of(&rare),
                _ => Habit::KeepsUp,
            };
            cluster.add_group(random, habit);
        }
        cluster.wait(20_000);
        for index in 0..cluster.groups.len() {
            match cluster.groups[index].habit {
                Habit::CatchesUp => cluster.start_consumer(index),
                Habit::Finished => {
                    cluster.end_consumers(index, "stop");
                    cluster.groups[index].ended_at = Some(cluster.now());
                }
                _ => {}
            }
        }
        cluster.wait(20_000 + random.below(5_000));
        cluster
    }

    pub fn add_group(&mut self, random: &mut Random, habit: Habit) {
        let is_free = |id: &&str| self.groups.iter().all(|group| group.id != *id);
        let id = random.one_of(&Vec::from_iter(GROUP_IDS.into_iter().filter(is_free)));
        let mut settings = match random.below(if self.is_kafka { 3 } else { 2 }) {
            0 => json!({"assignor": "range"}),
            1 => json!({"assignor": "cooperative-sticky"}),
            _ => json!({"groupProtocol": "consumer"}),
        };
        if habit != Habit::NeverCommits {
            settings["autoCommitIntervalMs"] = json!(random.one_of(&[1_000, 5_000, 5_000]));
        }
        if habit != Habit::CatchesUp {
            settings["autoOffsetReset"] = json!(random.one_of(&["earliest", "latest"]));
        }
        let partitions = 2 + random.below(5);
        let group = Group {
            id: id.to_owned(),
            topic: format!("topic-{}", self.groups.len()),
            partitions,
            created_at: vec![self.now(); partitions as usize],
            habit,
            rate: if habit == Habit::Idle {
                0
            } else {
                random.one_of(&[2, 10, 40, 400])
            },
            ended_at: None,
            running: Vec::new(),
            settings,
        };
        self.apply(
            json!({"cluster": "createTopic", "topic": group.topic, "partitions": group.partitions}),
        );
        let consumers = 1 + random.below(group.partitions.min(3));
        self.groups.push(group);
        for _ in (0..consumers).filter(|_| habit != Habit::CatchesUp) {
            self.start_consumer(self.groups.len() - 1);
            self.wait(random.below(1_500));
        }
    }

    pub fn start_consumer(&mut self, index: usize) {
        self.consumers_started += 1;
        let (id, group) = (
            format!("app{}", self.consumers_started),
            &mut self.groups[index],
        );
        let processed = match group.habit {
            Habit::CatchesUp => group.rate + group.rate.div_ceil(8),
            _ => group.rate * 20,
        };
        let mut step = json!({
            "client": "start", "id": id, "group": group.id, "topics": [group.topic],
            "producedPerSecond": group.rate, "recordsPerSecond": processed,
        });
        let settings = group.settings.as_object().unwrap().clone();
        step.as_object_mut().unwrap().extend(settings);
        group.running.push(id);
        self.apply(step);
    }

    /// Stops or crashes all consumers of a group.
    pub fn end_consumers(&mut self, index: usize, how: &str) {
        for id in std::mem::take(&mut self.groups[index].running) {
            self.apply(json!({"client": how, "id": id}));
        }
    }

    pub fn apply(&mut self, step: Value) {
        self.steps.push(format!("{}: {step}", self.now()));
        let applied = self.interpreter.apply(&step.to_string());
        applied.unwrap_or_else(|error| panic!("{error:?}\n{}", self.steps.join("\n")));
        self.wait(0);
    }

    pub fn wait(&mut self, ms: u64) {
        self.interpreter.advance_to(self.now() + ms).unwrap();
        for event in self.interpreter.take_events() {
            match event.what {
                EventKind::FileWritten { path } => {
                    self.written_at.insert(path.to_string(), event.at)
                }
                EventKind::Recomputed { .. } => self
                    .written_at
                    .insert("assignment.json".to_owned(), event.at),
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
    pub fn end_offset(&self, group: &Group, partition: i32) -> i64 {
        let age = (group.ended_at.unwrap_or(self.now()))
            .saturating_sub(group.created_at[partition as usize]);
        (group.rate * age / 1_000) as i64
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
                    all.insert(
                        (id.clone(), at.topic.to_string(), at.partition),
                        at.offset.unwrap(),
                    );
                }
            }
        }
        all
    }
}
