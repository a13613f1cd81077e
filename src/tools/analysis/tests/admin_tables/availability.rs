//! On seeded clusters, a plan names the partitions that counting their replicas finds, in every step.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use orrery_analysis::ignore::Ignore;
use orrery_analysis::plan::{KafkaPlanner, PlanOptions};
use orrery_input::tables::{NamedText, Tables};
use orrery_measure::answer::Command;
use orrery_model::base::json;
use orrery_testing::Tally;
use orrery_testing::random::{Random, every_seed};
use serde_json::{Value, json};

const OFFSETS: &str = "__consumer_offsets";
const STATES: [&str; 4] = ["writable", "below-min-isr", "offline", "lost"];

#[derive(Clone)]
struct Partition {
    topic: String,
    index: u64,
    replicas: Vec<u64>,
    /// The replicas that have every record, and so are in sync while they run.
    complete: BTreeSet<u64>,
    min_isr: usize,
}

impl Partition {
    /// An index into [`STATES`].
    fn state(&self, down: &BTreeSet<u64>, removed: &BTreeSet<u64>) -> usize {
        match self.complete.difference(down).count() {
            _ if self.replicas.iter().all(|id| removed.contains(id)) => 3,
            0 => 2,
            count => usize::from(count < self.min_isr.min(self.replicas.len())),
        }
    }

    /// Whether it fails as badly when all replicas are in sync, whichever one stops.
    fn always_fails(&self, state: usize) -> bool {
        let complete = self.replicas.iter().copied().collect();
        let sound = Self { complete, ..self.clone() };
        self.replicas.iter().all(|id| sound.state(&[*id].into(), &[].into()) >= state)
    }
}

fn some_of(mut all: Vec<u64>, count: u64, random: &mut Random) -> Vec<u64> {
    (0..count).map(|_| all.remove(random.below(all.len() as u64) as usize)).collect()
}

/// The offsets topic is on the first three of up to eight brokers.
fn cluster(random: &mut Random) -> (Vec<Partition>, String) {
    let (brokers, may_lag) = (3 + random.below(6), random.below(3) == 0);
    let (mut partitions, mut text) = (Vec::new(), String::new());
    let list = |ids: Vec<&u64>| Vec::from_iter(ids.iter().map(|id| id.to_string())).join(",");
    for number in 0..2 + random.below(4) {
        let (topic, brokers, factor, min_isr) = match number {
            0 => (OFFSETS.to_owned(), 3, 3, 1 + random.below(2)),
            _ => (
                format!("t{number}"),
                brokers,
                1 + random.below(brokers.min(5)),
                1 + random.below(3),
            ),
        };
        let count = 1 + random.below(7);
        let setting = if min_isr > 1 || number == 0 {
            format!("min.insync.replicas={min_isr}")
        } else {
            String::new()
        };
        writeln!(text, "Topic: {topic}\tTopicId: id{number}\tPartitionCount: {count}\tReplicationFactor: {factor}\tConfigs: {setting}").unwrap();
        for index in 0..count {
            let replicas = some_of((0..brokers).collect(), factor, random);
            let mut complete = BTreeSet::from_iter(replicas.clone());
            complete.retain(|id| *id == replicas[0] || !may_lag || random.below(8) > 0);
            let (all, isr) = (list(replicas.iter().collect()), list(complete.iter().collect()));
            writeln!(text, "\tTopic: {topic}\tPartition: {index}\tLeader: {}\tReplicas: {all}\tIsr: {isr}\tElr: \tLastKnownElr: ", replicas[0]).unwrap();
            partitions.push(Partition {
                topic: topic.clone(),
                index,
                replicas,
                complete,
                min_isr: min_isr as usize,
            });
        }
    }
    (partitions, text)
}

/// The changes, and the steps that they stand for. Some brokers fail or are removed, and all others may restart.
fn changes(mut running: Vec<u64>, random: &mut Random) -> (Value, Vec<(&'static str, Vec<u64>)>) {
    let (mut changes, mut steps) = (Vec::new(), Vec::new());
    let count = random.one_of(&[0, 0, 1, 2]).min(running.len() as u64 - 1);
    for id in some_of(running.clone(), count, random) {
        let kind = random.one_of(&["down", "remove"]);
        changes.push(json!({kind: id.to_string()}));
        steps.push((kind, vec![id]));
        running.retain(|other| *other != id);
    }
    if count == 0 || random.below(2) == 0 {
        let batch = random.one_of(&[1, 1, 2, 3]);
        changes.push(json!({"restart": "all", "batch": batch}));
        running.reverse();
        steps.extend(
            running
                .chunks(batch)
                .flat_map(|ids| ["stop", "start"].map(|kind| (kind, ids.to_vec()))),
        );
    }
    (changes.into(), steps)
}

#[test]
fn a_plan_agrees_with_a_count_of_replicas_in_every_step() {
    let (states, verdicts) = (Tally::new(&STATES[1..]), Tally::new(&["Go", "Hold", "No-go"]));
    every_seed(300, |seed, _| {
        let random = &mut Random::new(seed);
        let (mut partitions, text) = cluster(random);
        let running = BTreeSet::from_iter(partitions.iter().flat_map(|one| one.complete.clone()));
        let (changes, steps) = changes(Vec::from_iter(running), random);
        let files = vec![
            NamedText::new("topic.txt", &text),
            NamedText::new("list.txt", "GROUP STATE\nbilling Stable\n"),
        ];
        let (tables, extras) = Tables::read_texts(files, false).unwrap();
        // The conditions are accepted, so that only a no-go fails.
        let conditions = Ignore::parse(["code=too-few-replicas", "code=replicas-left"]);
        let (changes, ignore) = (changes.to_string(), &mut conditions.unwrap());
        let options = PlanOptions::default();
        let planner =
            KafkaPlanner::of_copy(&tables, &extras, &json::parse(&changes).unwrap(), ignore);
        let planned = orrery_model::sim::complete(planner.unwrap().answered(
            &options,
            false,
            &orrery_model::sim::Uninterrupted,
        ))
        .unwrap();
        assert_eq!(planned.unavailable.len(), steps.len(), "{text}{changes}");

        let is_lagging = partitions.iter().any(|one| one.complete.len() < one.replicas.len());
        let mut verdict = if is_lagging { "Hold" } else { "Go" };
        let (mut down, mut removed) = (BTreeSet::new(), BTreeSet::new());
        for ((kind, ids), named) in steps.iter().zip(&planned.unavailable) {
            let before = Vec::from_iter(partitions.iter().map(|one| one.state(&down, &removed)));
            down.extend(ids);
            down.retain(|id| *kind != "start" || !ids.contains(id));
            removed.extend(ids.iter().filter(|_| *kind == "remove"));
            let mut expected = Vec::new();
            for (one, before) in partitions.iter_mut().zip(before) {
                if *kind == "start" && one.state(&down, &removed) < 2 {
                    one.complete.extend(ids.iter().filter(|id| one.replicas.contains(id)));
                }
                let state = one.state(&down, &removed);
                if state > before {
                    states.count(STATES[state]);
                    expected.push(
                        json!({"topic": one.topic, "partition": one.index, "state": STATES[state]}),
                    );
                }
                if state > 0 && one.topic == OFFSETS
                    || state > before && !(*kind == "stop" && one.always_fails(state))
                {
                    verdict = "No-go";
                }
            }
            assert_eq!(json!(named), json!(expected), "{text}{changes}\n{kind} {ids:?}");
        }
        verdicts.count(verdict);
        let conclusion = planned.answer.conclusion.text();
        let stated = ["Hold", "No-go"].into_iter().find(|word| conclusion.starts_with(word));
        assert_eq!(
            (planned.gate.unwrap().exit_code, stated.unwrap_or("Go")),
            (u8::from(verdict != "Go"), verdict),
            "{text}{changes}"
        );
        let restarts = planned
            .answer
            .steps
            .iter()
            .any(|step| matches!(step.command, Some(Command::Guarded(_))));
        assert_eq!(
            restarts,
            verdict == "Go" && steps.iter().any(|(kind, _)| *kind == "stop"),
            "{text}{changes}"
        );
    });
}
