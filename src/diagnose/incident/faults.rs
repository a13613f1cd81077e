//! The steps that produce each cause, and the symptom that they should lead to.

use serde_json::json;

use super::parameters::{CLIENT_ASSIGNORS, MINUTE, Setting};
use super::run::Symptom;
use super::script::{FAULT_AT, Script, assignor_field};
use super::{Cause, Detail, Fix, Protocol};
use crate::assignor::Assignor;
use crate::base::messages::{Key, Message, keys};
use crate::base::time::Millis;
use crate::scenario::Flavor;

/// A fault that has been added to a script.
pub(super) struct Fault {
    /// The message that describes it.
    pub(super) description: Key,
    pub(super) symptom: Symptom,
    /// The time until the group can recover. It is the same with a fix, so that runs are comparable.
    pub(super) length: Millis,
}

impl Script<'_> {
    /// Adds the consumers and the fault, or says why the incident cannot be simulated.
    pub(super) fn add_fault(&mut self) -> Result<Fault, Message> {
        let incident = self.incident;
        let is_classic = incident.protocol() == Protocol::Classic;
        let is_kafka = incident.flavor() == Flavor::Kafka;
        let duration = incident.duration().unwrap_or(0);
        match incident.facts.detail {
            Some(Detail::UnsupportedProtocol) if !is_kafka => {
                return Ok(self.bad_settings(Symptom::Error("UNSUPPORTED_VERSION")));
            }
            Some(
                Detail::UnsupportedProtocol
                | Detail::MalformedResponse
                | Detail::MissingOffsetsTopic
                | Detail::WriteRejected
                | Detail::ClassicSettings
                | Detail::PollBelowSession,
            ) => return Err(Message::new(keys::REPLAY_NOT_MODELLED)),
            _ if !incident.cause.applies_to(incident.flavor()) || !(is_kafka || is_classic) => {
                return Err(Message::new(keys::REPLAY_NOT_APPLICABLE));
            }
            _ => {}
        }
        Ok(match incident.cause {
            Cause::PollTimeout => self.slow_poll(duration),
            Cause::SessionTimeout => self.freeze(duration),
            Cause::MemberChurn => self.churn(duration),
            Cause::CoordinatorMoved => self.failover(),
            Cause::CoordinatorUnavailable => self.outage(),
            Cause::RebalanceTimeout => self.ignored_rebalance(duration),
            Cause::CoordinatorLoading => self.slow_load(duration),
            Cause::MetadataChanged => self.metadata_change(),
            Cause::OffsetsExpired => self.idle_group(duration),
            Cause::DuplicateInstanceId => self.duplicate_instance(),
            Cause::ProtocolMismatch if is_kafka => self.foreign_assignor(),
            Cause::InvalidSessionTimeout if is_classic => {
                self.bad_settings(Symptom::Error("INVALID_SESSION_TIMEOUT"))
            }
            Cause::ConflictingSettings if is_classic => {
                self.bad_settings(Symptom::CannotJoin(self.member.clone()))
            }
            Cause::SyncTimeout if is_classic => self.missing_sync(),
            Cause::GroupFull => self.full_group(),
            Cause::DuplicateMemberId => self.reused_member_id(),
            Cause::NotAuthorized => return Err(Message::new(keys::REPLAY_NOT_MODELLED)),
            Cause::ProtocolMismatch
            | Cause::InvalidSessionTimeout
            | Cause::ConflictingSettings
            | Cause::SyncTimeout => return Err(Message::new(keys::REPLAY_NOT_APPLICABLE)),
        })
    }

    fn slow_poll(&mut self, duration: Millis) -> Fault {
        self.start_group(0);
        self.step(
            FAULT_AT,
            json!({"client": "pause", "id": self.member, "what": "poll"}),
        );
        self.member_step(FAULT_AT + self.batch_time(duration), "resume");
        fault(keys::FAULT_POLL, Symptom::PollTimeout, duration)
    }

    fn batch_time(&self, duration: Millis) -> Millis {
        match self.incident.has(Fix::SmallerBatches) {
            true => self.incident.value(Setting::MaxPoll) / 10,
            false => duration,
        }
    }

    fn freeze(&mut self, duration: Millis) -> Fault {
        self.start_group(0);
        self.member_step(FAULT_AT, "pause");
        self.member_step(FAULT_AT + duration, "resume");
        fault(
            keys::FAULT_FREEZE,
            Symptom::RemovedBy(&["session"]),
            duration,
        )
    }

    fn churn(&mut self, period: Millis) -> Fault {
        const ROUNDS: u64 = 4;
        self.start_peers();
        self.start_member(FAULT_AT);
        if !self.incident.has(Fix::KeepRunning) {
            for at in (1..=ROUNDS).map(|round| FAULT_AT + round * period) {
                self.step(
                    at - period / 2,
                    json!({"client": "stop", "id": self.member, "leaveGroup": true}),
                );
                self.start_member(at);
            }
        }
        fault(keys::FAULT_CHURN, Symptom::RepeatedJoins, ROUNDS * period)
    }

    fn failover(&mut self) -> Fault {
        let is_orderly =
            self.incident.is(Detail::BrokerShutdown) || self.incident.has(Fix::ControlledShutdown);
        let broker = self.coordinator.clone();
        self.start_group(0);
        let (description, action) = match (is_orderly, self.incident.flavor()) {
            (false, _) => (keys::FAULT_CRASH, "kill"),
            (true, Flavor::Kaas) => (keys::FAULT_SHUTDOWN, "shutdown"),
            // A Kafka broker keeps responding for a while after it has handed over its partitions.
            (true, Flavor::Kafka) => {
                self.step(
                    FAULT_AT + 6_000,
                    json!({"cluster": "shutdown", "broker": broker}),
                );
                (keys::FAULT_SHUTDOWN, "demote")
            }
        };
        self.step(FAULT_AT, json!({"cluster": action, "broker": broker}));
        fault(description, Symptom::CoordinatorOtherThan(broker), 0)
    }

    fn outage(&mut self) -> Fault {
        let incident = self.incident;
        let coordinator = vec![self.coordinator.clone()];
        let (description, action, brokers) =
            if incident.flavor() == Flavor::Kaas || incident.is(Detail::Unreachable) {
                self.configure_consumers(json!({"bootstrap": self.followers.first()}));
                (keys::FAULT_UNREACHABLE, "cut", coordinator)
            } else if incident.is(Detail::BelowMinIsr) {
                self.configure("minInsyncReplicas", 2);
                (keys::FAULT_MIN_ISR, "kill", self.followers.clone())
            } else {
                self.configure("offsetsTopicReplicationFactor", 1);
                (keys::FAULT_OFFLINE, "kill", coordinator)
            };
        self.start_group(0);
        for broker in brokers {
            self.step(FAULT_AT, json!({"cluster": action, "broker": broker}));
            if incident.has(Fix::RestartBrokers) {
                self.step(REPAIR_AT, json!({"cluster": "heal"}));
                self.step(REPAIR_AT, json!({"cluster": "restart", "broker": broker}));
            }
        }
        let newcomer = self.newcomer();
        self.start(REPAIR_AT + 1_000, &newcomer);
        fault(description, Symptom::CannotJoin(newcomer), MINUTE)
    }

    /// A Java consumer that stops polling leaves before the coordinator would remove it. Dropping
    /// its heartbeat responses gives a member that stays but does not react.
    fn ignored_rebalance(&mut self, duration: Millis) -> Fault {
        let rpc = match self.incident.protocol() {
            Protocol::Classic => "Heartbeat",
            Protocol::Consumer => "ConsumerGroupHeartbeat",
        };
        // As the only member, it has partitions to revoke under either protocol.
        self.start_member(0);
        self.lose("answer", rpc);
        for id in self.peers((self.incident.members() - 1).max(1)) {
            self.start(FAULT_AT, &id);
        }
        self.step(
            FAULT_AT + self.batch_time(duration),
            json!({"cluster": "heal"}),
        );
        fault(
            keys::FAULT_REBALANCE,
            Symptom::RemovedBy(&["join", "round", "rebalance"]),
            duration,
        )
    }

    fn lose(&mut self, what: &str, rpc: &str) {
        self.step(FAULT_AT, json!({"cluster": "lose", "what": what, "id": self.member, "rpc": rpc, "times": 100_000}));
    }

    fn slow_load(&mut self, duration: Millis) -> Fault {
        let load = if self.incident.has(Fix::CompactOffsets) {
            0
        } else {
            duration
        };
        let (from, to) = (&self.coordinator, self.followers.first());
        self.step(
            FAULT_AT,
            json!({"cluster": "leader", "from": from, "broker": to, "loadMs": load}),
        );
        self.start_group(0);
        self.member_step(FAULT_AT, "commit");
        fault(
            keys::FAULT_LOADING,
            Symptom::Error("COORDINATOR_LOAD_IN_PROGRESS"),
            duration,
        )
    }

    fn metadata_change(&mut self) -> Fault {
        let (topic, partitions) = (self.incident.topic(), self.incident.partitions());
        self.configure_consumers(json!({"metadataMaxAgeMs": 30_000}));
        self.start_group(0);
        if self.incident.is(Detail::SubscriptionChanged) {
            let second = format!("{topic}-2");
            self.step(0, json!({"cluster": "createTopic", "topic": second}));
            self.step(
                FAULT_AT,
                json!({"client": "subscribe", "id": self.member, "topics": [topic, second]}),
            );
            return fault(keys::FAULT_SUBSCRIPTION, Symptom::Rebalance, 0);
        }
        self.step(
            FAULT_AT,
            json!({"cluster": "addPartitions", "topic": topic, "partitions": 2 * partitions}),
        );
        fault(keys::FAULT_PARTITIONS, Symptom::Rebalance, 0)
    }

    fn idle_group(&mut self, duration: Millis) -> Fault {
        let retention = self.incident.original(Setting::Retention) * MINUTE;

        // Few checks suffice, if one falls between the expiry and the consumers' return.
        let interval = (duration.abs_diff(retention) / 4).max(duration / 2_000);
        self.configure(
            "offsetsRetentionCheckIntervalMs",
            interval.clamp(1_000, 24 * 60 * MINUTE),
        );
        self.start_group(0);
        for id in self.group() {
            self.step(
                FAULT_AT,
                json!({"client": "stop", "id": id, "leaveGroup": true}),
            );
        }
        self.start_group(FAULT_AT + duration);
        fault(keys::FAULT_IDLE, Symptom::OffsetsRemoved, duration)
    }

    fn duplicate_instance(&mut self) -> Fault {
        let incident = self.incident;
        let (member, newcomer) = (self.member.clone(), self.newcomer());
        let instance = incident.facts.instance_id.as_ref().unwrap_or(&member);
        let shared = json!({"groupInstanceId": instance});
        self.start_with(0, &member, shared.clone());
        for id in self.peers(incident.members() - 1) {
            self.start(0, &id);
        }
        let symptom = Symptom::Error(match incident.protocol() {
            Protocol::Classic => "FENCED_INSTANCE_ID",
            Protocol::Consumer => "UNRELEASED_INSTANCE_ID",
        });
        if incident.is(Detail::RestartAfterCrash) {
            let session = incident.original(Setting::Session);
            let delay = if incident.has(Fix::DelayRestart) {
                session
            } else {
                0
            };
            self.member_step(FAULT_AT, "crash");
            self.start_with(FAULT_AT + delay + 1_000, &member, shared);
            return fault(keys::FAULT_INSTANCE_CRASH, symptom, session);
        }
        let fields = match incident.has(Fix::UniqueInstanceIds) {
            true => json!({"groupInstanceId": format!("{instance}-2")}),
            false => shared,
        };
        self.start_with(FAULT_AT, &newcomer, fields);
        fault(keys::FAULT_INSTANCE, symptom, 0)
    }

    fn foreign_assignor(&mut self) -> Fault {
        let (fields, error) = match self.incident.protocol() {
            Protocol::Consumer => (json!({"remoteAssignor": "custom"}), "UNSUPPORTED_ASSIGNOR"),
            Protocol::Classic => {
                let mut own = self.incident.known_assignors();
                if own.is_empty() {
                    own.push(Assignor::CooperativeSticky);
                }
                let other = CLIENT_ASSIGNORS
                    .into_iter()
                    .find(|each| !own.contains(each));
                self.configure_consumers(assignor_field(&[other.unwrap_or(Assignor::Range)]));
                (assignor_field(&own), "INCONSISTENT_GROUP_PROTOCOL")
            }
        };
        self.start_peers();
        if !self.incident.has(Fix::CommonAssignor) {
            self.configure_consumers(fields);
        }
        self.start_member(FAULT_AT);
        fault(keys::FAULT_ASSIGNOR, Symptom::Error(error), 0)
    }

    fn bad_settings(&mut self, symptom: Symptom) -> Fault {
        self.start_group(FAULT_AT);
        fault(keys::FAULT_SETTINGS, symptom, 0)
    }

    fn missing_sync(&mut self) -> Fault {
        let timeout = self.incident.original(Setting::MaxPoll);
        let length = timeout + 2 * self.incident.original(Setting::Heartbeat);
        self.start_group(0);
        self.lose("request", "SyncGroup");
        self.start(FAULT_AT, &self.newcomer());
        let mut healed_at = FAULT_AT + length;
        if self.incident.has(Fix::RestartConsumer) {
            healed_at = REPAIR_AT.min(FAULT_AT + timeout / 2);
            self.restart_member(healed_at);
        }
        self.step(healed_at, json!({"cluster": "heal"}));
        fault(keys::FAULT_SYNC, Symptom::RemovedBy(&["sync"]), length)
    }

    fn restart_member(&mut self, at: Millis) {
        self.member_step(at, "stop");
        self.start_member(at + 1_000);
    }

    fn full_group(&mut self) -> Fault {
        self.start_peers();
        self.start_member(FAULT_AT);
        fault(
            keys::FAULT_FULL,
            Symptom::Error("GROUP_MAX_SIZE_REACHED"),
            0,
        )
    }

    /// Pauses fix the order in which the consumers reach the new coordinator.
    fn reused_member_id(&mut self) -> Fault {
        self.configure("firstMemberId", 0);
        self.start_group(0);
        self.step(
            FAULT_AT,
            json!({"cluster": "kill", "broker": self.coordinator}),
        );
        for id in self.group() {
            let pause = if id == self.member { 5_500 } else { 5_000 };
            self.step(FAULT_AT, json!({"client": "pause", "id": id}));
            self.step(FAULT_AT + pause, json!({"client": "resume", "id": id}));
        }
        if self.incident.has(Fix::RestartConsumer) {
            self.restart_member(REPAIR_AT);
        }
        fault(keys::FAULT_MEMBER_ID, Symptom::SharedMemberId, MINUTE)
    }
}

const fn fault(description: Key, symptom: Symptom, length: Millis) -> Fault {
    Fault {
        description,
        symptom,
        length,
    }
}

/// When an operator intervenes.
const REPAIR_AT: Millis = FAULT_AT + 20_000;
