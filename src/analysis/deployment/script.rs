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
    Assignors, ClientStep, InstanceId, OneOrMany, Protocol, ShortMs, Start, WrittenStep, saturate,
};
use crate::scenario::{self, Flavor, ParseOptions, Scenario, StateQuery};

pub(super) const GROUP: &str = "app";
/// Starts are spread over this time. Consumers in lockstep would rebalance in no time.
pub(super) const SPREAD_MS: Millis = 5_000;
/// Both are odd, so that one run is the median.
const PHASES_MAX: u64 = 9;
const PHASES_MIN: u64 = 3;
const SHORT_HEARTBEATS_MAX: u64 = 10_000;

impl Deployment {
    /// Covers a session timeout and two rounds of rebalancing, with their listeners. The first consumer stops at this
    /// time, and the scenario ends this long after the last start.
    pub(super) fn settling_ms(&self) -> Millis {
        let listener_ms = Millis::from(self.assign_ms) + Millis::from(self.revoke_ms);
        70_000 + 4 * Millis::from(self.poll_ms) + 3 * listener_ms * Millis::from(self.partitions)
    }

    /// The number of runs under each protocol. A long deployment gets fewer.
    pub(super) fn phases(&self) -> u64 {
        let is_short = self.heartbeats() <= SHORT_HEARTBEATS_MAX;
        if is_short { PHASES_MAX } else { PHASES_MIN }
    }

    /// A real poll loop does not divide the heartbeat interval exactly, so each phase changes the
    /// time between polls: by 0, +1, -1, +2 and so on up to -4 %.
    fn poll_ms_in(&self, phase: u64) -> u32 {
        let change = saturate(u64::from(self.poll_ms) * phase.div_ceil(2) / 100);
        match phase % 2 {
            1 => self.poll_ms.saturating_add(change),
            _ => self.poll_ms - change,
        }
    }

    fn ids(&self) -> impl Iterator<Item = String> {
        (0..u64::from(self.consumers)).map(|number| numbered(GROUP, number))
    }

    /// Each consumer with the time at which it stops.
    fn stops(&self, phase: u64) -> impl Iterator<Item = (String, Millis)> {
        let interval = Millis::from(self.downtime_ms) + Millis::from(self.pause_ms);
        self.ids().scan(self.settling_ms(), move |next, id| {
            let stop = *next;
            *next += interval + jitter(&id, phase);
            Some((id, stop))
        })
    }

    fn end(&self, phase: u64) -> Millis {
        let last_stop = self.stops(phase).last().map_or(0, |(_, stop)| stop);
        last_stop + Millis::from(self.downtime_ms) + self.settling_ms()
    }

    fn heartbeats(&self) -> u64 {
        let heartbeat_ms = Millis::from(Settings::new(GROUP.into()).heartbeat_interval_ms);
        u64::from(self.consumers).saturating_mul(self.end(0)) / heartbeat_ms
    }

    pub(super) fn scenario(
        &self,
        protocol: RebalanceProtocol,
        phase: u64,
    ) -> Result<Scenario, ModelError> {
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
        let file = with(head, "steps", array(self.steps(protocol, phase)?));
        scenario::checked(&file, ParseOptions::default()).map_err(|error| {
            ModelError::InvalidRequestStep {
                reason: Message::new(keys::DEPLOYMENT_INVALID).with("reason", error.to_string()),
            }
        })
    }

    fn steps(&self, protocol: RebalanceProtocol, phase: u64) -> Result<Vec<Json>, ModelError> {
        within(
            "consumers",
            u64::from(self.consumers),
            DEPLOYMENT_CONSUMERS_MAX.into(),
        )?;
        within("heartbeats", self.heartbeats(), DEPLOYMENT_HEARTBEATS_MAX)?;
        let mut by_start: Vec<_> = self.ids().collect();
        by_start.shared_sort_by_key(|id| jitter(id, phase));
        let mut steps: Vec<_> = by_start
            .iter()
            .map(|id| self.start_step(jitter(id, phase), id, protocol, phase))
            .collect();
        let ending = match self.kill {
            true => Command::Crash,
            false => Command::Stop { leaves: None },
        };
        for (id, stop) in self.stops(phase) {
            steps.push(WrittenStep::from(ClientStep::new(&id, &ending)).at(stop));
            steps.push(self.start_step(
                stop + Millis::from(self.downtime_ms),
                &id,
                protocol,
                phase,
            ));
        }
        let readers = StateQuery::Readers {
            group: GROUP.to_owned(),
        };
        let recovered = json!({"unread": 0, "maxReaders": 1}).into();
        steps.push(WrittenStep::Expect(readers, recovered).at(self.end(phase)));
        Ok(steps)
    }

    fn start_step(&self, at: Millis, id: &str, protocol: RebalanceProtocol, phase: u64) -> Json {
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
            poll_ms: Some(ShortMs(self.poll_ms_in(phase))),
            polls_when_idle: (self.poll_ms > 0).then_some(true),
            assign_ms: (self.assign_ms > 0).then_some(ShortMs(self.assign_ms)),
            revoke_ms: (self.revoke_ms > 0).then_some(ShortMs(self.revoke_ms)),
            group_instance_id: self.static_members.then(|| InstanceId(Some(id.into()))),
            ..Start::default()
        };
        reordered(WrittenStep::from(step).at(at), START_ORDER)
    }
}

/// How late a consumer first starts, and how much longer the pause after its restart is.
fn jitter(id: &str, phase: u64) -> Millis {
    let key = match phase {
        0 => id.to_owned(),
        _ => format!("{id}/{phase}"),
    };
    xxh64(key.as_bytes()) % SPREAD_MS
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
