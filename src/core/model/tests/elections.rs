//! Automatic elections in both systems.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_model::kafka::cluster::{Cluster, Command, Setup};
use orrery_model::kafka::config::Config;
use orrery_model::protocol::Elections;
use orrery_scenario::{self as scenario, Scenario};
use orrery_testing::{files, parse, read, stem, tests};
use serde_json::{Value, json};

#[test]
fn scenarios_pass_and_keep_their_setting_when_written() {
    for file in files("scenarios/elections") {
        let scenario = parse(&file);
        assert_eq!(scenario::run(&scenario, None).to_text(stem(&file)), "");
        let written = Scenario::compose(&scenario.head, &scenario.steps).unwrap();
        assert_eq!(written.head, scenario.head);
    }
}

/// `cargo xtask record-kafka elections` records the file.
#[test]
fn leaders_isrs_and_elrs_are_those_of_a_real_cluster() {
    let recorded: Value =
        serde_json::from_str(&read(&tests().join("cases/kafka-runs/elections.json"))).unwrap();
    let list = |value: &Value| value.as_array().unwrap().clone();
    let broker = |node: &Value| format!("b{node}");
    let replicas = list(&recorded["replicas"]);
    let replicas =
        Vec::from_iter(replicas.iter().map(|own| Vec::from_iter(list(own).iter().map(broker))));
    let mut clusters = Vec::from_iter(list(&recorded["minIsrs"]).iter().map(|min_isr| {
        let setup = Setup {
            brokers: ["b1", "b2", "b3"].map(String::from).into(),
            config: Config {
                offsets_topic_num_partitions: replicas.len() as u32,
                min_insync_replicas: min_isr.as_u64().unwrap() as u32,
                ..Config::default()
            },
            leaders: (0..).zip(replicas.iter().map(|own| own.first().cloned())).collect(),
            replicas: (0..).zip(replicas.clone()).collect(),
            elections: Elections::Auto,
            ..Setup::default()
        };
        Cluster::new(&setup).unwrap()
    }));
    let steps = list(&recorded["steps"]);
    assert_eq!(steps.len(), 48);
    for (number, step) in steps.iter().enumerate() {
        let broker = broker(&step["broker"]);
        // The recording ends before the first imbalance check would be due in virtual time.
        let (command, ms) = match step["action"].as_str().unwrap() {
            "kill" => (Command::Kill { broker }, 9_000),
            "shutdown" => (Command::Shutdown { broker }, 0),
            _ => (Command::Restart { broker, load_ms: 0, config: Vec::new() }, 0),
        };
        let mut partitions = Vec::new();
        for cluster in &mut clusters {
            cluster.apply(&command).unwrap();
            cluster.advance_to(cluster.now() + ms).unwrap();
            partitions.extend(describe(cluster));
        }
        for (index, (real, model)) in list(&step["partitions"]).iter().zip(&partitions).enumerate()
        {
            assert_eq!(real, model, "step {number}, partition {index}");
        }
        assert_eq!(list(&step["partitions"]).len(), partitions.len());
    }
}

/// Each partition's leader, ISR and ELR, as node ids.
fn describe(cluster: &Cluster) -> impl Iterator<Item = Value> {
    let node = |id: &Arc<str>| id[1..].parse::<u32>().unwrap();
    (0..).zip(cluster.offsets_leaders()).map(move |(partition, leader)| {
        let sets = cluster.replica_sets(partition).unwrap();
        let [isr, elr] =
            [&sets.isr, &sets.elr].map(|ids| BTreeSet::from_iter(ids.iter().map(node)));
        json!([leader.as_ref().map(node), isr, elr])
    })
}

#[test]
fn partitions_of_a_stopped_broker_spread_over_the_others() {
    let mut cluster = Cluster::new(&Setup {
        brokers: ["b0", "b1", "b2"].map(String::from).into(),
        ..Setup::default()
    })
    .unwrap();
    let broker = "b0".to_owned();
    cluster.apply(&Command::Shutdown { broker }).unwrap();
    let leaders = cluster.offsets_leaders().iter().flatten();
    let led =
        ["b0", "b1", "b2"].map(|id| leaders.clone().filter(|leader| ***leader == *id).count());
    assert_eq!(led, [0, 26, 24]);
}
