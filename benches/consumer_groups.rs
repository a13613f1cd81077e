//! ConsumerGroupHeartbeat: its cost by group size, and the same requests on Kafka's own coordinator.
//!
//! Kafka takes part if `KAFKA_CLASSPATH` is set, as by `cargo xtask record-kafka bench`.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::disallowed_methods,
    clippy::as_conversions
)]

mod support;

use std::io::{BufRead as _, BufReader, Write as _};
use std::process::{Child, Command, ExitCode, Stdio};

use orrery_model::kafka::cluster::{Cluster, Setup};
use orrery_model::protocol::api::consumer_group::{
    ConsumerGroupHeartbeat, ConsumerGroupHeartbeatResponse, LEAVE_EPOCH, TopicPartitions,
};
use orrery_model::protocol::api::{ErrorCode, Request, Response};
use orrery_model::protocol::handler::RequestEnvelope;
use serde_json::{Value, json};
use support::{Contestants, Rounds, millis};

const HEARTBEAT_INTERVAL_MS: u64 = 5_000;
const STEADY_HEARTBEATS: usize = 50_000;
const MODEL: &str = "rolling deployment, model";
const KAFKA: &str = "rolling deployment, Kafka 4.4.0";
const SIZES: [&str; 3] = ["steady, 10 members", "steady, 1,000 members", "steady, 10,000 members"];

struct Bench {
    stable: [Workload; 3],
    deployment: Workload,
    kafka: Option<Kafka>,
}

const CONTESTANTS: &Contestants<Bench> = &[
    (SIZES[0], |bench| bench.stable[0].time_steady_heartbeats()),
    (SIZES[1], |bench| bench.stable[1].time_steady_heartbeats()),
    (SIZES[2], |bench| bench.stable[2].time_steady_heartbeats()),
    (MODEL, |bench| bench.deployment.time_replay()),
];

fn main() -> ExitCode {
    let deployment = Workload::rolling_deployment();
    let mut bench = Bench {
        stable: [10, 1_000, 10_000].map(|members| Workload::stable(1, members)),
        kafka: std::env::var("KAFKA_CLASSPATH")
            .ok()
            .map(|classpath| Kafka::start(&classpath, &deployment)),
        deployment,
    };
    let mut contestants = CONTESTANTS.to_vec();
    if bench.kafka.is_some() {
        contestants.push((KAFKA, |bench| bench.kafka.as_mut().unwrap().time_replay()));
    }
    let rounds = Rounds::play(&mut bench, &contestants);
    let mut ratios = vec![
        rounds.at_most(3.0, "consumer heartbeat, 1,000 members / 10", SIZES[1], SIZES[0]),
        rounds.at_most(3.0, "consumer heartbeat, 10,000 members / 10", SIZES[2], SIZES[0]),
    ];
    if let Some(Kafka(mut process)) = bench.kafka {
        // Waiting closes its standard input, which ends it.
        assert!(process.wait().unwrap().success());
        ratios.push(rounds.at_least(2.0, "requests a second, model / Kafka 4.4.0", KAFKA, MODEL));
    }
    let requests = bench.deployment.sent.len();
    let mut about =
        format!("{STEADY_HEARTBEATS} steady heartbeats; {requests} requests in the deployment");
    for (name, ms) in rounds.medians().skip(SIZES.len()) {
        about += &format!("; {name}: {:.0} a second", requests as f64 / ms * 1e3);
    }
    rounds.report(&about, &ratios)
}

/// A request, its time, and the member epoch in its response.
struct Exchange {
    at: u64,
    request: ConsumerGroupHeartbeat,
    epoch: i32,
}

/// Well-behaved members, and all that they have sent.
struct Workload {
    setup: Setup,
    cluster: Cluster,
    /// The next heartbeat of each member.
    members: Vec<ConsumerGroupHeartbeat>,
    sent: Vec<Exchange>,
}

impl Workload {
    /// Stable groups with three partitions for each member.
    fn stable(groups: usize, size: usize) -> Self {
        let mut setup = Setup::default();
        setup.topics.insert("t".into(), 3 * size as u32);
        setup.config.offsets_topic_num_partitions = 1;
        let mut workload = Self {
            cluster: Cluster::new(&setup).unwrap(),
            setup,
            members: (0..groups * size).map(|number| joining(number / size, number)).collect(),
            sent: Vec::new(),
        };
        workload.run_intervals(6);
        workload
    }

    /// 100 groups each replace their 10 members, one every 30 s.
    fn rolling_deployment() -> Self {
        let (groups, size) = (100, 10);
        let mut workload = Self::stable(groups, size);
        for replaced in 0..size {
            for group in 0..groups {
                let number = group * size + replaced;
                workload.members[number].member_epoch = LEAVE_EPOCH;
                workload.heartbeat(number);
                workload.members[number] = joining(group, groups * size + number);
            }
            workload.run_intervals(6);
        }
        workload
    }

    fn run_intervals(&mut self, count: u32) {
        for _ in 0..count {
            (0..self.members.len()).for_each(|number| self.heartbeat(number));
            self.cluster.advance_to(self.cluster.now() + HEARTBEAT_INTERVAL_MS).unwrap();
        }
    }

    fn heartbeat(&mut self, number: usize) {
        let request = self.members[number].clone();
        let response = send(&mut self.cluster, envelope(&request));
        self.members[number] = ConsumerGroupHeartbeat {
            group_id: request.group_id.clone(),
            member_id: request.member_id.clone(),
            member_epoch: response.member_epoch,
            topic_partitions: response.assignment,
            ..ConsumerGroupHeartbeat::default()
        };
        self.sent.push(Exchange { at: self.cluster.now(), request, epoch: response.member_epoch });
    }

    fn time_steady_heartbeats(&mut self) -> f64 {
        let requests: Vec<_> =
            self.members.iter().cycle().take(STEADY_HEARTBEATS).map(envelope).collect();
        millis(|| {
            for request in requests {
                assert!(send(&mut self.cluster, request).assignment.is_none());
            }
        })
    }

    fn time_replay(&self) -> f64 {
        let mut cluster = Cluster::new(&self.setup).unwrap();
        let requests: Vec<_> = self.sent.iter().map(|sent| envelope(&sent.request)).collect();
        millis(|| {
            for (sent, request) in self.sent.iter().zip(requests) {
                if sent.at > cluster.now() {
                    cluster.advance_to(sent.at).unwrap();
                }
                assert_eq!(send(&mut cluster, request).member_epoch, sent.epoch);
            }
        })
    }
}

fn joining(group: usize, member: usize) -> ConsumerGroupHeartbeat {
    ConsumerGroupHeartbeat {
        group_id: format!("group-{group}").into(),
        member_id: format!("member-{member}").into(),
        rebalance_timeout_ms: Some(300_000),
        subscribed_topic_names: Some(vec!["t".into()]),
        topic_partitions: Some(TopicPartitions::new()),
        ..ConsumerGroupHeartbeat::default()
    }
}

fn envelope(request: &ConsumerGroupHeartbeat) -> RequestEnvelope {
    RequestEnvelope {
        broker: "b0".into(),
        name: None,
        version: 1,
        client_id: "client".into(),
        request: Request::ConsumerGroupHeartbeat(request.clone()),
        delay_ms: 0,
    }
}

fn send(cluster: &mut Cluster, request: RequestEnvelope) -> ConsumerGroupHeartbeatResponse {
    cluster.send(request).unwrap();
    cluster.take_events();
    match cluster.take_responses().pop().unwrap().response {
        Response::ConsumerGroupHeartbeat(response) if response.error_code == ErrorCode::None => {
            response
        }
        other => panic!("unexpected {other:?}"),
    }
}

/// A JVM that runs Benchmark.java of `tests/reference`.
struct Kafka(Child);

impl Kafka {
    fn start(classpath: &str, workload: &Workload) -> Self {
        let file = concat!(env!("CARGO_TARGET_TMPDIR"), "/heartbeats.json");
        let steps: Vec<_> = workload.sent.iter().map(step).collect();
        let sequence = json!({"topics": workload.setup.topics, "config": {"offsetsTopicNumPartitions": 1}, "steps": steps});
        std::fs::write(file, sequence.to_string()).unwrap();
        eprintln!("Warming up Kafka's coordinator for 20 s");
        let java = Command::new("java")
            .args(["-Xms1g", "-Dlog4j2.level=OFF", "orrery.coordinator.Main", "bench", file])
            .env("CLASSPATH", classpath)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn();
        Self(java.expect("java starts"))
    }

    fn time_replay(&mut self) -> f64 {
        writeln!(self.0.stdin.as_mut().unwrap()).unwrap();
        let line = BufReader::new(self.0.stdout.as_mut().unwrap()).lines().next();
        line.expect("Kafka responds as the model does").unwrap().parse().unwrap()
    }
}

fn step(Exchange { at, request, epoch }: &Exchange) -> Value {
    let owned = request.topic_partitions.as_ref().map(|topics| {
        let topics = topics
            .iter()
            .map(|(id, partitions)| json!({"topicId": id.to_string(), "partitions": partitions}));
        topics.collect::<Vec<_>>()
    });
    let body = json!({
        "groupId": request.group_id,
        "memberId": request.member_id,
        "memberEpoch": request.member_epoch,
        "rebalanceTimeoutMs": request.rebalance_timeout_ms.unwrap_or(-1),
        "subscribedTopicNames": request.subscribed_topic_names,
        "topicPartitions": owned,
    });
    json!({"at": at, "body": body, "epoch": epoch})
}
