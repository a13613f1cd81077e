//! Writes a deployment as a scenario. The times are the same under every protocol.

use serde_json::json;

use super::{Deployment, RebalanceProtocol};
use crate::assignor::Assignor;
use crate::base::error::ModelError;
use crate::base::hash::xxh64;
use crate::base::json::Json;
use crate::base::limits::{DEPLOYMENT_CONSUMERS_MAX, DEPLOYMENT_HEARTBEATS_MAX, within};
use crate::base::messages::{Message, keys};
use crate::base::sort::SharedSort as _;
use crate::base::time::Millis;
use crate::client::{Command, Settings, numbered};
use crate::scenario::value::{array, reordered, with, without};
use crate::scenario::written::{
    Assignors, ClientStep, InstanceId, OneOrMany, Protocol, ShortMs, Start, WrittenStep,
};
use crate::scenario::{self, Flavor, ParseOptions, Scenario, StateQuery};

pub(super) const GROUP: &str = "app";
/// Starts are spread over this time. Consumers in lockstep would rebalance in no time.
pub(super) const SPREAD_MS: Millis = 5_000;

impl Deployment {
    /// Covers a session timeout and two rounds of rebalancing. The first consumer stops at this
    /// time, and the scenario ends this long after the last start.
    pub(super) fn settling_ms(&self) -> Millis {
        70_000 + 4 * Millis::from(self.poll_ms)
    }

    pub(super) fn scenario(&self, protocol: RebalanceProtocol) -> Result<Scenario, ModelError> {
        let name = protocol.as_str();
        let mut head = Json::from(json!({
            "scenario": 1,
            "name": format!("deployment-{name}"),
            "title": Message::new(keys::DEPLOYMENT_TITLE).with("protocol", name).text(),
            "flavor": self.flavor.as_str(),
            "clock": "auto",
            "seed": 0,
            "topics": {"events": self.partitions},
        }));
        if self.flavor == Flavor::Kafka {
            head = without(&head, &["clock"]);
        }
        let file = with(head, "steps", array(self.steps(protocol)?));
        scenario::checked(&file, ParseOptions::default()).map_err(|error| {
            ModelError::InvalidRequestStep {
                reason: Message::new(keys::DEPLOYMENT_INVALID).with("reason", error.to_string()),
            }
        })
    }

    fn steps(&self, protocol: RebalanceProtocol) -> Result<Vec<Json>, ModelError> {
        let count = u64::from(self.consumers);
        within("consumers", count, DEPLOYMENT_CONSUMERS_MAX.into())?;
        let ids = || (0..count).map(|number| numbered(GROUP, number));
        let jitter = |id: &str| xxh64(id.as_bytes()) % SPREAD_MS;
        let mut by_start: Vec<_> = ids().collect();
        by_start.shared_sort_by_key(|id| jitter(id));
        let mut steps: Vec<_> = by_start
            .iter()
            .map(|id| self.start_step(jitter(id), id, protocol))
            .collect();
        let ending = match self.kill {
            true => Command::Crash,
            false => Command::Stop { leaves: None },
        };
        let (mut stop, mut start) = (self.settling_ms(), 0);
        for id in ids() {
            start = stop + Millis::from(self.downtime_ms);
            steps.push(WrittenStep::from(ClientStep::new(&id, &ending)).at(stop));
            steps.push(self.start_step(start, &id, protocol));
            stop = start + Millis::from(self.pause_ms) + jitter(&id);
        }
        let end = start + self.settling_ms();
        let heartbeat_ms = Millis::from(Settings::new(GROUP.into()).heartbeat_interval_ms);
        within(
            "heartbeats",
            count * end / heartbeat_ms,
            DEPLOYMENT_HEARTBEATS_MAX,
        )?;
        let readers = StateQuery::Readers {
            group: GROUP.to_owned(),
        };
        let recovered = json!({"unread": 0, "maxReaders": 1}).into();
        steps.push(WrittenStep::Expect(readers, recovered).at(end));
        Ok(steps)
    }

    fn start_step(&self, at: Millis, id: &str, protocol: RebalanceProtocol) -> Json {
        let assignor = match protocol {
            RebalanceProtocol::Eager => Some(Assignor::Range),
            RebalanceProtocol::Cooperative => Some(Assignor::CooperativeSticky),
            RebalanceProtocol::Consumer => None,
        };
        let step = Start {
            id: id.into(),
            group: GROUP.into(),
            assignor: assignor.map(|one| Assignors(OneOrMany::One(one.as_str().to_owned()))),
            group_protocol: assignor.is_none().then_some(Protocol::Consumer),
            poll_ms: Some(ShortMs(self.poll_ms)),
            group_instance_id: self.static_members.then(|| InstanceId(Some(id.into()))),
            ..Start::default()
        };
        reordered(WrittenStep::from(step).at(at), START_ORDER)
    }
}

/// The order of a `start` step's fields in the exported scenarios.
const START_ORDER: &[&str] = &[
    "at",
    "client",
    "id",
    "group",
    "assignor",
    "groupProtocol",
    "pollMs",
];
