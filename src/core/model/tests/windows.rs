//! Computes how long a change in a kaas cluster affects clients, in virtual time.
//!
//! `cargo xtask bless` regenerates the table in `docs/MODEL.md`.

use std::sync::Arc;

use orrery_model::kaas::cluster::Cluster;
use orrery_model::kaas::command::{Clock, Command, Setup};
use orrery_model::protocol::api::{
    ErrorCode, Heartbeat, Identity, InitProducerId, JoinGroup, Producer, Request, Response, Topic,
};
use orrery_model::protocol::handler::RequestEnvelope;
use orrery_testing as support;
use support::golden_table;

#[test]
fn documented_disruption_times_match_the_model() {
    let mut table = String::new();
    for (what, effect, measure) in WINDOWS {
        // Place the event on, next to and between the ticks of the 1 s, 2 s and 10 s periodic
        // tasks.
        let phases =
            [0, 1, 500, 999, 1_000, 1_001, 1_999, 2_000, 2_001, 5_555, 8_999, 9_000, 9_001, 9_999];
        let windows = phases.map(|phase| measure(20_000 + phase));
        let seconds = |ms: &u64| format!("{}.{:03}", ms / 1000, ms % 1000);
        let (least, most) = (windows.iter().min().unwrap(), windows.iter().max().unwrap());
        table += &format!("\n| {what} | {effect} | {} to {} s |", seconds(least), seconds(most));
    }
    golden_table("MODEL.md", START, &table);
}

/// An event, its effect on clients, and a function from the event's time to the effect's duration
/// in ms.
type Window = (&'static str, &'static str, fn(u64) -> u64);

const WINDOWS: &[Window] = &[
    (
        "The coordinator crashes",
        "Connections close, FindCoordinator returns the dead broker and other brokers return NOT_COORDINATOR",
        |at| {
            let mut cluster = served(at);
            cluster.apply(&Command::Kill { broker: HOME.to_owned() }).unwrap();
            until(&mut cluster, |cluster| !cluster.claimants(GROUP).is_empty())
        },
    ),
    (
        "The first JoinGroup reaches the new coordinator",
        "The response waits for the initial delay",
        |at| {
            let mut cluster = served(at);
            cluster.apply(&Command::Kill { broker: HOME.to_owned() }).unwrap();
            until(&mut cluster, |cluster| !cluster.claimants(GROUP).is_empty());
            let broker = cluster.claimants(GROUP)[0].to_string();
            send(&mut cluster, &broker, join());
            until(&mut cluster, |cluster| !cluster.take_responses().is_empty())
        },
    ),
    (
        "The crashed coordinator restarts",
        "The fallback keeps serving, then returns NOT_COORDINATOR and the group is rebuilt again",
        |at| {
            let mut cluster = served(at);
            cluster.apply(&Command::Kill { broker: HOME.to_owned() }).unwrap();
            cluster.advance_to(at + 5_000).unwrap();
            cluster.apply(&Command::Restart { broker: HOME.to_owned() }).unwrap();
            until(&mut cluster, |cluster| cluster.claimants(GROUP) == [Arc::from(HOME)])
        },
    ),
    (
        "The coordinator announces its shutdown",
        "It keeps serving, then returns NOT_COORDINATOR",
        |at| {
            let mut cluster = served(at);
            cluster.apply(&Command::Drain { broker: HOME.to_owned() }).unwrap();
            until(&mut cluster, |cluster| {
                let who = Identity::default();
                let group_id = Arc::from(GROUP);
                send(cluster, HOME, Request::Heartbeat(Heartbeat { group_id, who }));
                let answers = cluster.take_responses();
                answers.last().map(|answer| answer.response.error())
                    == Some(ErrorCode::NotCoordinator)
            })
        },
    ),
    ("A transaction times out", "It stays open, then requests fail with PRODUCER_FENCED", |at| {
        let mut cluster = cluster();
        cluster.advance_to(at).unwrap();
        let producer = Producer {
            transactional_id: Arc::from("pay-0"),
            producer_id: 1 << 40,
            producer_epoch: 0,
        };
        let init = InitProducerId {
            transactional_id: Some(producer.transactional_id.clone()),
            transaction_timeout_ms: 1_000,
            claim: (-1, -1),
        };
        let partition = Topic { name: Arc::from("t"), partitions: vec![0] };
        send(&mut cluster, "kaas-0", Request::InitProducerId(init));
        send(
            &mut cluster,
            "kaas-0",
            Request::AddPartitionsToTxn(producer.clone(), vec![partition]),
        );
        cluster.advance_to(at + 1_000).unwrap();
        cluster.take_responses();
        until(&mut cluster, |cluster| {
            send(cluster, "kaas-0", Request::AddOffsetsToTxn(producer.clone(), Arc::from("g")));
            let answers = cluster.take_responses();
            answers.last().map(|answer| answer.response.clone())
                == Some(Response::AddOffsetsToTxn(ErrorCode::ProducerFenced))
        })
    }),
];

/// Returns a cluster at time `at` with the group on its preferred broker.
fn served(at: u64) -> Cluster {
    let mut cluster = cluster();
    send(&mut cluster, HOME, join());
    cluster.advance_to(at).unwrap();
    cluster.take_responses();
    cluster
}

fn cluster() -> Cluster {
    let setup = Setup { clock: Clock::Auto, ..Setup::default() };
    Cluster::new(&setup).unwrap()
}

fn join() -> Request {
    Request::JoinGroup(JoinGroup {
        group_id: Arc::from(GROUP),
        session_timeout_ms: 60_000,
        rebalance_timeout_ms: 60_000,
        member_id: Arc::default(),
        group_instance_id: None,
        protocol_type: Arc::from("consumer"),
        protocols: Arc::from([]),
    })
}

fn send(cluster: &mut Cluster, broker: &str, request: Request) {
    let message = RequestEnvelope {
        broker: broker.into(),
        name: None,
        version: 3,
        client_id: "c".into(),
        request,
        delay_ms: 0,
    };
    cluster.send(message).unwrap();
}

/// Advances time until the condition holds. Returns the elapsed ms.
fn until(cluster: &mut Cluster, condition: impl Fn(&mut Cluster) -> bool) -> u64 {
    let start = cluster.now();
    while !condition(cluster) {
        assert!(cluster.now() < start + 60_000, "the condition did not hold within 60 s");
        cluster.advance_to(cluster.now() + 1).unwrap();
    }
    cluster.now() - start
}

const GROUP: &str = "search";
const HOME: &str = "kaas-1";
const START: &str = "| Event | Effect on clients | Duration |\n|---|---|---|";
