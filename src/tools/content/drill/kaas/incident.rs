//! The five incidents, as steps of a scenario.

use orrery_model::base::messages::{Key, Message};
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::protocol::version::Version;
use orrery_scenario::{self as scenario, ParseOptions, Playback};
use serde_json::{Value, json};

use super::KaasCause;
use crate::keys;

/// The release of kaas that every incident has.
/// The hash puts it on `kaas-1`.
pub(super) const GROUP: &str = "billing";
pub(super) const OFFSETS_FILE: &str = "__consumer_offsets/billing.json";
pub(super) const TOPIC: &str = "orders";
pub(super) const PARTITIONS: usize = 2;
/// Each consumer's id, group and commit interval. The first commits after each batch, like those that lost offsets on real kaas.
pub(super) const CONSUMERS: [Consumer; 5] = [
    ("billing-1", GROUP, 1000),
    ("billing-2", GROUP, 5000),
    ("email-1", "email", 5000),
    ("payments-1", "payments", 5000),
    ("search-1", "search", 5000),
];
/// The time of the earlier snapshot.
pub(super) const EARLIER: Millis = 40_000;
/// A pod of real kaas needed this long to start.
pub(super) const POD_START_MS: Millis = 13_000;

/// With these member ids, an erased partition stays with the consumer that commits seldom, so the second snapshot still lacks it.
const SEED: u32 = 2;

pub(super) type Consumer = (&'static str, &'static str, Millis);

pub(super) struct Incident {
    pub cause: KaasCause,
    pub alert: Key,
    /// The time of the second snapshot.
    pub now: Millis,
    fault: fn() -> Vec<Value>,
}

pub(super) const ALL: [Incident; 5] = [
    Incident {
        cause: KaasCause::OffsetLost,
        alert: keys::KAAS_DRILL_ALERT_MISSING,
        now: 70_000,
        fault: || {
            // The broker's cache has only this partition, because the other is first committed elsewhere.
            vec![
                commit(0, "kaas-1", &[(1, 0)]),
                on_broker(0, "disconnect", "kaas-1"),
                on_broker(60_000, "reconnect", "kaas-1"),
            ]
        },
    },
    Incident {
        cause: KaasCause::EntryNamesDeadBroker,
        alert: keys::DRILL_ALERT_COMMITS,
        now: 180_000,
        fault: || {
            let pin =
                json!({"at": 70_500, "cluster": "pin", "groups": [GROUP], "broker": "kaas-2"});
            vec![on_broker(69_000, "kill", "kaas-2"), pin]
        },
    },
    Incident {
        cause: KaasCause::BrokerNotReady,
        alert: keys::DRILL_ALERT_COMMITS,
        now: 180_000,
        fault: || vec![on_broker(70_000, "cut", "kaas-1")],
    },
    Incident {
        cause: KaasCause::OffsetsFileRefused,
        alert: keys::KAAS_DRILL_ALERT_STALLED,
        now: 180_000,
        fault: || {
            let damage = json!({"at": 60_000, "cluster": "putFile", "path": OFFSETS_FILE, "text": r#"{"offsets":{"orders/0":5"#});
            // The restart empties the cache, from which a commit would replace the file.
            let restart = vec![
                damage,
                on_broker(80_000, "shutdown", "kaas-1"),
                on_broker(80_000 + POD_START_MS, "restart", "kaas-1"),
            ];
            let own = || CONSUMERS.into_iter().filter(|own| own.1 == GROUP);
            [stop(50_000, own()), restart, start(120_000, own())].concat()
        },
    },
    Incident {
        cause: KaasCause::KaasNoCurrentController,
        alert: keys::KAAS_DRILL_ALERT_VERSIONS,
        now: 180_000,
        fault: || {
            let holders = (50_000..).step_by(40_000).zip(["kaas-1", "kaas-2", "kaas-1", "kaas-0"]);
            holders.map(|(at, to)| move_lease(at, to)).collect()
        },
    },
];

impl Incident {
    pub fn steps(&self) -> Vec<Value> {
        let mut steps = [(self.fault)(), start(0, CONSUMERS)].concat();
        steps.order_by_key(|step| step["at"].as_u64());
        steps
    }
}

/// A scenario file that ends at `end`.
pub(super) fn file(steps: &[Value], end: Millis) -> Value {
    let last = json!({"at": end, "expectClient": "search-1", "is": {}});
    let steps = [steps, &[last]].concat();
    json!({
        "scenario": 1, "name": "kaas-drill", "title": "A drill on kaas", "flavor": "kaas", "version": Version::default(), "failover": "auto",
        "seed": SEED, "topics": {TOPIC: PARTITIONS}, "steps": steps,
    })
}

pub(super) fn play(steps: &[Value], end: Millis) -> Result<Playback, Message> {
    let failed = |reason: String| Message::new(keys::KAAS_DRILL_INVALID).with("reason", reason);
    let scenario = scenario::checked(&file(steps, end).into(), ParseOptions::default());
    Playback::new(scenario.map_err(|error| failed(error.to_string()))?, end)
        .map_err(|error| failed(error.to_string()))
}

pub(super) fn on_broker(at: Millis, action: &str, broker: &str) -> Value {
    json!({"at": at, "cluster": action, "broker": broker})
}

/// Commits these partitions and offsets of the group without a member, as a reset does.
pub(super) fn commit(at: Millis, broker: &str, offsets: &[(usize, u64)]) -> Value {
    let partition =
        |(index, offset): &_| json!({"partitionIndex": index, "committedOffset": offset});
    let partitions = Vec::from_iter(offsets.iter().map(partition));
    let body = json!({"groupId": GROUP, "topics": [{"name": TOPIC, "partitions": partitions}]});
    json!({"at": at, "request": "OffsetCommit", "broker": broker, "body": body})
}

pub(super) fn move_lease(at: Millis, to: &str) -> Value {
    json!({"at": at, "cluster": "moveController", "to": to})
}

/// They start a second apart, as pods do.
pub(super) fn start(at: Millis, consumers: impl IntoIterator<Item = Consumer>) -> Vec<Value> {
    let step = |(at, (id, group, commit_interval)): (Millis, Consumer)| {
        json!({
            "at": at, "client": "start", "id": id, "group": group, "topics": [TOPIC], "autoCommitIntervalMs": commit_interval,
            "producedPerSecond": 10, "recordsPerSecond": 100, "autoOffsetReset": "latest",
        })
    };
    (at..).step_by(1000).zip(consumers).map(step).collect()
}

pub(super) fn stop(at: Millis, consumers: impl IntoIterator<Item = Consumer>) -> Vec<Value> {
    let step = |(id, ..): Consumer| json!({"at": at, "client": "stop", "id": id});
    consumers.into_iter().map(step).collect()
}
