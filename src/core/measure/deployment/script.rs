//! Writes a deployment as a scenario. The times are the same under every protocol.

use orrery_model::base::cast::{u64_of, usize_of};
use orrery_model::base::error::ModelError;
use orrery_model::base::hash::xxh64;
use orrery_model::base::json::Json;
use orrery_model::base::limits::{DEPLOYMENT_CONSUMERS_MAX, DEPLOYMENT_HEARTBEATS_MAX, within};
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::client::{Command, Settings, numbered};
use orrery_model::protocol::version::Version;
use orrery_scenario::value::{array, reordered, with, without};
use orrery_scenario::written::{
    Assignors, ClientStep, InstanceId, OneOrMany, Positive, PositiveOrNull, Protocol, ShortMs,
    Start, Unsigned, WrittenStep, saturate,
};
use orrery_scenario::{self as scenario, Flavor, ParseOptions, Scenario, StateQuery};
use serde_json::json;

use super::{Deployment, Options, RebalanceProtocol, Restart};
use crate::keys;

/// The id of the deployed group.
pub const GROUP: &str = "app";
/// Starts are spread over this time. Consumers in lockstep would rebalance in no time.
pub(super) const SPREAD_MS: Millis = 5_000;
/// The most and the fewest runs per protocol. Both numbers are odd, so that one run is the median.
const PHASES_MAX: u64 = 9;
const PHASES_MIN: u64 = 3;
const SHORT_HEARTBEATS_MAX: u64 = 10_000;
/// The Java consumer's `auto.commit.interval.ms`.
pub(super) const AUTO_COMMIT_MS: u32 = 5_000;
/// The most offsets that the run that counts records may commit.
const OFFSETS_MAX: u64 = 500_000;

/// Whether the topic has end offsets, so that records can be counted. That makes a run slower.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Records {
    Uncounted,
    Counted,
}

impl Deployment {
    /// Covers a session timeout and two rounds of rebalancing with their listeners. The first
    /// restart is at this time, and the scenario ends this long after the last.
    pub(super) fn settling_ms(&self) -> Millis {
        let listener_ms = Millis::from(self.assign_ms) + Millis::from(self.revoke_ms);
        let heartbeats_ms =
            5 * Millis::from(self.heartbeat_interval_ms.unwrap_or_default().max(5_000));
        let poll_ms = Millis::from(self.poll_ms);
        // Each step of a rebalance can take a poll.
        Millis::from(self.session_timeout_ms)
            + (heartbeats_ms + 4 * poll_ms).max(16 * poll_ms)
            + 3 * listener_ms * Millis::from(self.partitions)
    }

    /// The deployment with each membership that is compared.
    pub(super) fn memberships(&self) -> Vec<Self> {
        if self.compare_static {
            [false, true].map(|static_members| Self { static_members, ..*self }).into()
        } else {
            vec![*self]
        }
    }

    pub(super) fn check(&self) -> Result<(), ModelError> {
        within("consumers", self.consumers.into(), DEPLOYMENT_CONSUMERS_MAX.into())?;
        let heartbeats = self.heartbeats() * u64_of(self.memberships().len());
        within("heartbeats", heartbeats, DEPLOYMENT_HEARTBEATS_MAX)
    }

    pub(super) fn can_count_repeats(&self) -> bool {
        let commits = self.end(0) / Millis::from(AUTO_COMMIT_MS);
        self.workload.produced > 0 && commits * u64::from(self.partitions) <= OFFSETS_MAX
    }

    /// The number of runs under each protocol. A long deployment gets fewer.
    pub(super) fn phases(&self) -> u64 {
        if self.is_long() { PHASES_MIN } else { PHASES_MAX }
    }

    /// The phases that run again with other batches: a third of all, from the middle and the extremes of the poll intervals.
    /// There are none if the consumers poll continuously.
    pub(super) fn opposite_variation_phases(&self) -> Vec<u64> {
        let (all, has_batches) = (self.phases(), self.poll_ms > 0);
        let phases = [0, all - 2, all - 1].into_iter().zip(0..all / 3);
        phases.filter_map(|(phase, _)| has_batches.then_some(phase)).collect()
    }

    #[must_use]
    pub fn is_long(&self) -> bool {
        self.heartbeats() > SHORT_HEARTBEATS_MAX
    }

    /// How long a recovered group must stay unchanged for all of its timers to have run.
    pub(super) fn quiet_ms(&self) -> Millis {
        // Two batches in a row can exceed the poll interval at any time.
        if self.poll_ms > self.max_poll_interval_ms / 5 {
            return self.settling_ms();
        }
        Self { partitions: 0, ..*self }.settling_ms()
    }

    /// A real poll loop does not divide the heartbeat interval exactly, so the phases change the
    /// time between polls in equal steps from -4 to +4 %.
    fn poll_ms_in(&self, phase: u64) -> u32 {
        let percent = phase.div_ceil(2) * 4 / (self.phases() / 2);
        let change = saturate(u64::from(self.poll_ms) * percent / 100);
        match phase % 2 {
            1 => self.poll_ms.saturating_add(change),
            _ => self.poll_ms - change,
        }
    }

    fn ids(&self) -> impl Iterator<Item = String> {
        (0..u64::from(self.consumers)).map(|number| numbered(GROUP, number))
    }

    pub(super) fn restarts(&self, phase: u64) -> Vec<Restart> {
        let (downtime, ids) = (Millis::from(self.downtime_ms), Vec::from_iter(self.ids()));
        let (mut restarts, mut at) = (Vec::new(), self.settling_ms());
        for batch in ids.chunks(usize_of(self.batch.max(1))) {
            for old in batch.iter().cloned() {
                let new = numbered(GROUP, u64_of(ids.len() + restarts.len()));
                restarts.push(if self.surge {
                    Restart { old, new, start: at, stop: at + downtime }
                } else {
                    Restart { new: old.clone(), old, stop: at, start: at + downtime }
                });
            }
            let late = batch.first().map_or(0, |id| jitter(id, phase));
            at += downtime + Millis::from(self.pause_ms) + late;
        }
        restarts
    }

    fn end(&self, phase: u64) -> Millis {
        let last = self.restarts(phase).pop();
        last.map_or(0, |last| last.start.max(last.stop)) + self.settling_ms()
    }

    fn heartbeats(&self) -> u64 {
        let default = Settings::new(GROUP.into()).heartbeat_interval_ms;
        let interval = Millis::from(self.heartbeat_interval_ms.unwrap_or(default).max(1));
        u64::from(self.consumers).saturating_mul(self.end(0)) / interval
    }

    /// The broker's settings for the consumer protocol, if they are not the defaults.
    fn broker_config(&self) -> Option<Json> {
        let settings = [
            ("groupConsumerSessionTimeoutMs", self.custom_session_timeout_ms()),
            ("groupConsumerHeartbeatIntervalMs", self.heartbeat_interval_ms),
        ];
        let set =
            settings.into_iter().filter_map(|(key, value)| Some((key.to_owned(), json!(value?))));
        let config: serde_json::Map<_, _> = set.collect();
        (!config.is_empty()).then(|| serde_json::Value::from(config).into())
    }

    fn custom_session_timeout_ms(&self) -> Option<u32> {
        Some(self.session_timeout_ms).filter(|ms| *ms != Self::default().session_timeout_ms)
    }

    pub(super) fn scenario(
        &self,
        protocol: RebalanceProtocol,
        phase: u64,
        options: &Options,
        records: Records,
    ) -> Result<Scenario, ModelError> {
        let name = protocol.as_str();
        let mut head = Json::from(json!({
            "scenario": 1,
            "name": format!("deployment-{name}"),
            "title": Message::new(keys::DEPLOYMENT_TITLE).with("protocol", name).text(),
            "flavor": self.flavor.as_str(),
            "version": Version::default(),
            "clock": "auto",
            "seed": 0,
            "topics": {"events": self.partitions},
        }));
        if self.flavor == Flavor::Kafka {
            head = without(&head, &["clock", "version"]);
            if let Some(config) = self.broker_config().filter(|_| protocol.assignor().is_none()) {
                head = with(head, "config", config);
            }
        }
        let file = with(head, "steps", array(self.steps(protocol, phase, options, records)));
        scenario::checked(&file, ParseOptions::default()).map_err(|error| {
            ModelError::InvalidRequestStep {
                reason: Message::new(keys::DEPLOYMENT_INVALID).with("reason", error.to_string()),
            }
        })
    }

    fn steps(
        &self,
        protocol: RebalanceProtocol,
        phase: u64,
        options: &Options,
        records: Records,
    ) -> Vec<Json> {
        let poll_ms = self.poll_ms_in(phase);
        let start_step = |at, id: &str| {
            let percent = options.poll_variation_percent * u32::from(self.poll_ms > 0);
            let mut step = self.consumer(id, protocol, poll_ms).varying(percent);
            step.auto_commit_interval_ms =
                (!options.manual_commits).then_some(PositiveOrNull(Some(AUTO_COMMIT_MS)));
            if records == Records::Counted {
                step.records_per_second = Some(Unsigned(self.workload.processed));
                step.produced_per_second = Some(Unsigned(self.workload.produced));
            }
            reordered(WrittenStep::from(step).at(at), START_ORDER)
        };
        let mut by_start: Vec<_> = self.ids().collect();
        by_start.order_by_cached_key(|id| jitter(id, phase));
        let mut steps: Vec<_> =
            by_start.iter().map(|id| start_step(jitter(id, phase), id)).collect();
        let ending = if self.kill { Command::Crash } else { Command::Stop { leaves: None } };
        let mut changes = Vec::new();
        for Restart { old, new, stop, start } in self.restarts(phase) {
            let mut pair = [
                (stop, WrittenStep::from(ClientStep::new(&old, &ending)).at(stop)),
                (start, start_step(start, &new)),
            ];
            pair.rotate_left(self.surge.into());
            changes.extend(pair);
        }
        changes.order_by_key(|(at, _)| *at);
        steps.extend(changes.into_iter().map(|(_, step)| step));
        let readers = StateQuery::Readers { group: GROUP.to_owned() };
        let recovered = json!({"unread": 0, "maxReaders": 1}).into();
        steps.push(WrittenStep::Expect(readers, recovered).at(self.end(phase)));
        steps
    }

    fn consumer(&self, id: &str, protocol: RebalanceProtocol, poll_ms: u32) -> Start {
        let assignor = protocol.assignor();
        let is_classic = assignor.is_some();
        Start {
            id: id.into(),
            group: GROUP.into(),
            assignor: assignor.map(|one| Assignors(OneOrMany::One(one.as_str().to_owned()))),
            group_protocol: assignor.is_none().then_some(Protocol::Consumer),
            poll_ms: Some(ShortMs(poll_ms)),
            polls_when_idle: (self.poll_ms > 0).then_some(true),
            // A poll that has records returns before the responses of a classic rebalance arrive.
            records_per_second: (self.poll_ms > 0 && self.workload.produced > 0)
                .then_some(Unsigned(self.workload.processed)),
            assign_ms: (self.assign_ms > 0).then_some(ShortMs(self.assign_ms)),
            revoke_ms: (self.revoke_ms > 0).then_some(ShortMs(self.revoke_ms)),
            group_instance_id: self.static_members.then(|| InstanceId(Some(id.into()))),
            session_timeout_ms: self
                .custom_session_timeout_ms()
                .filter(|_| is_classic)
                .map(ShortMs),
            heartbeat_interval_ms: self.heartbeat_interval_ms.filter(|_| is_classic).map(Positive),
            max_poll_interval_ms: Some(self.max_poll_interval_ms)
                .filter(|ms| *ms != Self::default().max_poll_interval_ms)
                .map(Positive),
            ..Start::default()
        }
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
const START_ORDER: &[&str] =
    &["at", "client", "id", "group", "assignor", "groupProtocol", "pollMs", "pollVariationPercent"];
