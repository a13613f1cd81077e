//! The planner and the simulation leave the same offsets partitions unwritable.

use orrery_analysis::plan::{KafkaPlanner, PlanOptions};
use orrery_measure::plan::Active;
use orrery_model::base::json;
use orrery_model::kafka::cluster::{Cluster, Command, Setup};
use orrery_model::kafka::config::Config;
use orrery_model::protocol::Elections;
use orrery_testing::Tally;
use orrery_testing::random::{Random, every_seed};
use serde_json::json;

const PARTITIONS: u32 = 12;
const BROKERS: [&str; 4] = ["b0", "b1", "b2", "b3"];

#[test]
fn the_planner_agrees_with_the_simulation() {
    const RULE: &str = "the same groups are unserved";
    let tally = Tally::new(&[RULE]);
    every_seed(60, |seed, _| {
        let mut random = Random::new(seed);
        let min_isr = random.one_of(&[1, 2, 3]);
        let mut cluster = Cluster::new(&Setup {
            brokers: BROKERS.map(String::from).into(),
            config: Config {
                offsets_topic_num_partitions: PARTITIONS,
                min_insync_replicas: min_isr,
                ..Config::default()
            },
            elections: Elections::Auto,
            ..Setup::default()
        })
        .unwrap();
        let groups = Vec::from_iter((0..40).map(|number| format!("g{number}")));
        let tables = super::read(&describe(&cluster, min_isr));
        let (mut changes, mut expected) = (Vec::new(), Vec::new());
        for _ in 0..8 {
            let (id, kills) = (random.one_of(&BROKERS), random.one_of(&[false, true]));
            let broker = id.to_owned();
            let stop = if kills { Command::Kill { broker } } else { Command::Shutdown { broker } };
            let start = Command::Restart { broker: id.to_owned(), load_ms: 0, config: Vec::new() };
            let is_down = kills && random.below(3) > 0;
            changes.push(match is_down {
                true => json!({"down": id}),
                false => json!({"restart": [id], "how": if kills { "kill" } else { "crash" }}),
            });
            for command in [stop, start].into_iter().take(if is_down { 1 } else { 2 }) {
                // A plan may stop a broker that is down already.
                if matches!(command, Command::Restart { .. })
                    || cluster.live().any(|live| **live == *id)
                {
                    cluster.apply(&command).unwrap();
                }
                cluster.advance_to(cluster.now() + 10_000).unwrap();
                let is_unserved = |group: &&String| {
                    let sets = cluster.replica_sets(cluster.partition(group)).unwrap();
                    cluster.leader(group).is_none() || sets.isr.len() < min_isr as usize
                };
                expected.push(groups.iter().filter(is_unserved).count() as u32);
            }
        }
        let changes = json!(changes).to_string();
        let options = PlanOptions {
            active: Active::These(groups.iter().map(|id| id.as_str().into()).collect()),
            ..PlanOptions::default()
        };
        let planner = KafkaPlanner::new(&tables, &json::parse(&changes).unwrap()).unwrap();
        let plan = planner.rollout(&options, false).unwrap().plan;
        tally.count_if(RULE, expected.iter().any(|count| *count > 0));
        assert_eq!(
            Vec::from_iter(plan.steps.iter().map(|step| step.unserved)),
            expected,
            "{min_isr} {changes}"
        );
    });
}

#[test]
fn removing_the_only_eligible_replica_makes_no_other_eligible() {
    let tables = super::read(
        "Topic: __consumer_offsets\tTopicId: x\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: min.insync.replicas=1\n\
         \tTopic: __consumer_offsets\tPartition: 0\tLeader: none\tReplicas: 1,2\tIsr: \tElr: 2\tLastKnownElr: 2\n",
    );
    let changes = json::parse(r#"[{"remove": "2"}, {"restart": ["1"]}]"#).unwrap();
    let options =
        PlanOptions { active: Active::These(["g".into()].into()), ..PlanOptions::default() };
    let planner = KafkaPlanner::new(&tables, &changes).unwrap();
    let plan = planner.rollout(&options, false).unwrap().plan;
    assert_eq!(plan.steps.last().unwrap().unserved, 1);
}

/// The output of `kafka-topics.sh --describe` for a cluster in which every replica is in sync.
fn describe(cluster: &Cluster, min_isr: u32) -> String {
    let rows = (0..PARTITIONS).map(|index| {
        let nodes = Vec::from_iter(cluster.replicas(index).iter().map(|id| &id[1..]));
        let (leader, all) = (nodes[0], nodes.join(","));
        format!("\tTopic: __consumer_offsets\tPartition: {index}\tLeader: {leader}\tReplicas: {all}\tIsr: {all}\tElr: \tLastKnownElr: \n")
    });
    format!(
        "Topic: __consumer_offsets\tTopicId: x\tPartitionCount: {PARTITIONS}\tReplicationFactor: 3\tConfigs: min.insync.replicas={min_isr}\n{}",
        String::from_iter(rows)
    )
}
