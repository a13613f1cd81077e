//! How the coordinators grow: cost of a heartbeat with many members in the broker, and of a round of joins.
//!
//! `cargo bench --bench coordinators` prints it; `-- --json` prints one JSON object instead. Exit 1 if a limit is missed.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::disallowed_methods,
    clippy::as_conversions
)]

#[allow(dead_code, reason = "the other benchmark has lower limits, too")]
mod support;

use std::process::ExitCode;
use std::sync::Arc;

use orrery_model::kaas::{cluster, command};
use orrery_model::kafka;
use orrery_model::protocol::api::{
    ErrorCode, Heartbeat, Identity, JoinGroup, Protocol, Request, Response,
};
use orrery_model::protocol::handler::{RequestEnvelope, ResponseEnvelope};
use support::{Contestants, Rounds, millis};

fn main() -> ExitCode {
    let mut bench = Bench {
        few: Kafka::with_members(10, 10),
        more: Kafka::with_members(1_000, 100),
        many: Kafka::with_members(100_000, 100),
        kaas: Kaas::with_members(100_000, 100),
    };
    let rounds = Rounds::play(&mut bench, CONTESTANTS);
    let ratios = [
        rounds.at_most(
            3.0,
            "heartbeat, 1,000 members / 10",
            "Kafka, heartbeats, 1,000 members",
            "Kafka, heartbeats, 10 members",
        ),
        rounds.at_most(
            3.0,
            "heartbeat, 100,000 members / 10",
            "Kafka, heartbeats, 100,000 members",
            "Kafka, heartbeats, 10 members",
        ),
        // n log n: 10 times the members may cost 20 times as much from 10 to 100, and 15 times from 100 to 1,000.
        rounds.at_most(
            20.0,
            "Kafka, joins, 100 members / 10",
            "Kafka, joins of 100 members",
            "Kafka, joins of 10 members",
        ),
        rounds.at_most(
            15.0,
            "Kafka, joins, 1,000 members / 100",
            "Kafka, joins of 1,000 members",
            "Kafka, joins of 100 members",
        ),
        rounds.at_most(
            15.0,
            "kaas, joins, 1,000 members / 100",
            "kaas, joins of 1,000 members",
            "kaas, joins of 100 members",
        ),
    ];
    rounds.report(&format!("{HEARTBEATS} heartbeats, {ROUNDS} rounds of joins"), &ratios)
}

struct Bench {
    few: Kafka,
    more: Kafka,
    many: Kafka,
    kaas: Kaas,
}

const CONTESTANTS: &Contestants<Bench> = &[
    ("Kafka, heartbeats, 10 members", |bench| bench.few.heartbeats()),
    ("Kafka, heartbeats, 1,000 members", |bench| bench.more.heartbeats()),
    ("Kafka, heartbeats, 100,000 members", |bench| bench.many.heartbeats()),
    ("kaas, heartbeats, 100,000 members", |bench| bench.kaas.heartbeats()),
    ("Kafka, joins of 10 members", |_| joins::<Kafka>(10)),
    ("Kafka, joins of 100 members", |_| joins::<Kafka>(100)),
    ("Kafka, joins of 1,000 members", |_| joins::<Kafka>(1_000)),
    ("kaas, joins of 100 members", |_| joins::<Kaas>(100)),
    ("kaas, joins of 1,000 members", |_| joins::<Kaas>(1_000)),
];

/// Some rounds in which so many members join a new group.
fn joins<System: Coordinator>(members: u64) -> f64 {
    let mut systems: Vec<System> = (0..ROUNDS).map(|_| System::start()).collect();
    millis(|| {
        for system in &mut systems {
            let joined = join(system, "g", members);
            assert_eq!(joined.len() as u64, members);
        }
    })
}

/// Lets members join a group and waits for their answers.
fn join(system: &mut impl Coordinator, group: &str, members: u64) -> Vec<Identity> {
    for _ in 0..members {
        system.ask(Request::JoinGroup(JoinGroup {
            group_id: Arc::from(group),
            session_timeout_ms: 1_000_000,
            rebalance_timeout_ms: 1_000,
            member_id: Arc::default(),
            group_instance_id: None,
            protocol_type: Arc::from("consumer"),
            protocols: Arc::from([Protocol { name: Arc::from("range"), metadata: Arc::default() }]),
        }));
    }
    system.wait(3_000);
    let joined = system.answers().into_iter().filter_map(|answer| match answer.response {
        Response::JoinGroup(joined) if joined.error_code == ErrorCode::None => Some(Identity {
            member_id: joined.member_id,
            group_instance_id: None,
            generation_id: joined.generation_id,
        }),
        _ => None,
    });
    joined.collect()
}

trait Coordinator: Sized {
    fn start() -> Self;
    fn ask(&mut self, request: Request);
    fn wait(&mut self, ms: u64);
    fn answers(&mut self) -> Vec<ResponseEnvelope>;
    fn members(&mut self) -> &mut Vec<(Arc<str>, Identity)>;

    /// So many members, in groups of a size.
    fn with_members(members: u64, each: u64) -> Self {
        let mut system = Self::start();
        for group in 0..members / each {
            let id = format!("g{group}");
            let joined = join(&mut system, &id, each);
            let id: Arc<str> = Arc::from(id);
            system.members().extend(joined.into_iter().map(|who| (id.clone(), who)));
        }
        system
    }

    /// Members spread over all groups say that they are there.
    fn heartbeats(&mut self) -> f64 {
        let members = self.members().clone();
        let asked = (0..HEARTBEATS).map(|number| members[number * 7_919 % members.len()].clone());
        let requests: Vec<_> =
            asked.map(|(group_id, who)| Request::Heartbeat(Heartbeat { group_id, who })).collect();
        let millis = millis(|| requests.into_iter().for_each(|request| self.ask(request)));
        assert_eq!(self.answers().len(), HEARTBEATS);
        millis
    }
}

struct Kafka(kafka::cluster::Cluster, Vec<(Arc<str>, Identity)>);

impl Coordinator for Kafka {
    fn start() -> Self {
        let cluster = kafka::cluster::Cluster::new(&kafka::cluster::Setup::default()).unwrap();
        Self(cluster, Vec::new())
    }

    fn ask(&mut self, request: Request) {
        self.0.send(message("b0", request)).unwrap();
    }

    fn wait(&mut self, ms: u64) {
        self.0.advance_to(self.0.now() + ms).unwrap();
    }

    fn answers(&mut self) -> Vec<ResponseEnvelope> {
        self.0.take_events();
        self.0.take_responses()
    }

    fn members(&mut self) -> &mut Vec<(Arc<str>, Identity)> {
        &mut self.1
    }
}

struct Kaas(cluster::Cluster, Vec<(Arc<str>, Identity)>);

impl Coordinator for Kaas {
    fn start() -> Self {
        let setup = command::Setup { brokers: vec!["kaas-0".to_owned()], ..Default::default() };
        Self(cluster::Cluster::new(&setup).unwrap(), Vec::new())
    }

    fn ask(&mut self, request: Request) {
        self.0.send(message("kaas-0", request)).unwrap();
    }

    fn wait(&mut self, ms: u64) {
        self.0.advance_to(self.0.now() + ms).unwrap();
    }

    fn answers(&mut self) -> Vec<ResponseEnvelope> {
        self.0.take_events();
        self.0.take_responses()
    }

    fn members(&mut self) -> &mut Vec<(Arc<str>, Identity)> {
        &mut self.1
    }
}

fn message(broker: &str, request: Request) -> RequestEnvelope {
    RequestEnvelope {
        broker: broker.into(),
        name: None,
        version: 3,
        client_id: "c".into(),
        request,
        delay_ms: 0,
    }
}

const HEARTBEATS: usize = 20_000;
const ROUNDS: u64 = 5;
