//! The steps that produce each cause, and the symptom that they should lead to.

use orrery_model::assignor::Assignor;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::time::Millis;
use orrery_model::client::{Command, Pause};
use orrery_model::protocol::Timer;
use orrery_scenario::written::{
    Assignors, BrokerOrNull, ClientStep, ClusterStep, Filter, Lose, Positive, ShortMs, saturate,
};
use orrery_scenario::{Flavor, Lost};

use super::parameters::{CLIENT_ASSIGNORS, MINUTE, Setting};
use super::run::Symptom;
use super::script::{FAULT_AT, Script};
use super::{Cause, Detail, Fix, Protocol};
use crate::keys;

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
                | Detail::NoBrokerAlive
                | Detail::IgnoredSetting
                | Detail::RefusedValue
                | Detail::StreamsProtocol
                | Detail::WriteRejected
                | Detail::ClassicSettings
                | Detail::PollBelowSession
                | Detail::MigrationRefused
                | Detail::SameBrokerRefuses
                | Detail::LoadFailed
                | Detail::TopicAccess
                | Detail::AssignCall
                | Detail::NoRecords
                | Detail::BlockedListener
                | Detail::StaleEpoch,
            ) => return Err(Message::new(keys::REPLAY_NOT_MODELLED)),
            _ if !incident.cause.applies_to(incident.flavor()) || !(is_kafka || is_classic) => {
                return Err(Message::new(keys::REPLAY_NOT_APPLICABLE));
            }
            _ => {}
        }
        Ok(match incident.cause {
            Cause::PollTimeout => self.slow_poll(duration),
            Cause::SessionTimeout => self.freeze(duration),
            Cause::UncleanShutdown => self.unclean_restart(),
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
            Cause::ProtocolMismatch
            | Cause::InvalidSessionTimeout
            | Cause::ConflictingSettings
            | Cause::SyncTimeout => return Err(Message::new(keys::REPLAY_NOT_APPLICABLE)),
            _ => return Err(Message::new(keys::REPLAY_NOT_MODELLED)),
        })
    }

    fn slow_poll(&mut self, duration: Millis) -> Fault {
        self.start_group(0);
        self.member_step(FAULT_AT, &Command::Pause(Pause::Poll));
        self.member_step(FAULT_AT + self.batch_time(duration), &Command::Resume);
        fault(keys::FAULT_POLL, Symptom::PollTimeout, duration)
    }

    fn batch_time(&self, duration: Millis) -> Millis {
        if self.incident.has(Fix::SmallerBatches) {
            self.incident.value(Setting::MaxPoll) / 10
        } else {
            duration
        }
    }

    fn freeze(&mut self, duration: Millis) -> Fault {
        self.start_group(0);
        self.member_step(FAULT_AT, &FREEZE);
        self.member_step(FAULT_AT + duration, &Command::Resume);
        fault(keys::FAULT_FREEZE, Symptom::RemovedBy(&[Timer::Session]), duration)
    }

    fn unclean_restart(&mut self) -> Fault {
        let ending = if self.incident.has(Fix::CloseConsumer) { LEAVE } else { Command::Crash };
        self.start_group(0);
        self.member_step(FAULT_AT, &ending);
        self.start_member(FAULT_AT + 1_000);
        let session = self.incident.original(Setting::Session);
        fault(keys::FAULT_UNCLEAN, Symptom::RemovedBy(&[Timer::Session]), session)
    }

    fn churn(&mut self, period: Millis) -> Fault {
        const ROUNDS: u64 = 4;
        self.start_peers();
        self.start_member(FAULT_AT);
        if !self.incident.has(Fix::KeepRunning) {
            for at in (1..=ROUNDS).map(|round| FAULT_AT + round * period) {
                self.member_step(at - period / 2, &LEAVE);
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
        let on = || broker.as_str().into();
        let (description, step) = match (is_orderly, self.incident.flavor()) {
            (false, _) => (keys::FAULT_CRASH, ClusterStep::Kill(on())),
            (true, Flavor::Kaas) => (keys::FAULT_SHUTDOWN, ClusterStep::Shutdown(on())),
            // A Kafka broker keeps responding for a while after it has handed over its partitions.
            (true, Flavor::Kafka) => {
                self.step(FAULT_AT + 6_000, ClusterStep::Shutdown(on()));
                (keys::FAULT_SHUTDOWN, ClusterStep::Demote(on()))
            }
        };
        self.step(FAULT_AT, step);
        fault(description, Symptom::CoordinatorOtherThan(broker), 0)
    }

    fn outage(&mut self) -> Fault {
        let incident = self.incident;
        let coordinator = vec![self.coordinator.clone()];
        let (description, action, brokers): (_, fn(&str) -> ClusterStep, _) =
            if incident.flavor() == Flavor::Kaas || incident.is(Detail::Unreachable) {
                self.consumer.bootstrap = self.followers.first().map(|id| id.as_str().into());
                (keys::FAULT_UNREACHABLE, cut, coordinator)
            } else if incident.is(Detail::BelowMinIsr) {
                self.configure("minInsyncReplicas", 2);
                (keys::FAULT_MIN_ISR, kill, self.followers.clone())
            } else {
                self.configure("offsetsTopicReplicationFactor", 1);
                (keys::FAULT_OFFLINE, kill, coordinator)
            };
        self.start_group(0);
        for broker in brokers {
            self.step(FAULT_AT, action(&broker));
            if incident.has(Fix::RestartBrokers) {
                self.heal(REPAIR_AT);
                self.step(REPAIR_AT, ClusterStep::restart(&broker));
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
        self.lose(Lost::Answer, rpc);
        for id in self.peers((self.incident.members() - 1).max(1)) {
            self.start(FAULT_AT, &id);
        }
        self.heal(FAULT_AT + self.batch_time(duration));
        fault(
            keys::FAULT_REBALANCE,
            Symptom::RemovedBy(&[
                Timer::JoinPhase,
                Timer::JoinTimeout,
                Timer::Round,
                Timer::RebalanceTimeout,
            ]),
            duration,
        )
    }

    fn lose(&mut self, what: Lost, rpc: &str) {
        let step = Lose {
            what,
            id: Some(self.member.as_str().into()),
            broker: None,
            rpc: Some(rpc.into()),
            times: Some(Positive(100_000)),
        };
        self.step(FAULT_AT, ClusterStep::Lose(step));
    }

    fn heal(&mut self, at: Millis) {
        self.step(at, ClusterStep::Heal(Filter::default()));
    }

    fn slow_load(&mut self, duration: Millis) -> Fault {
        let load = if self.incident.has(Fix::CompactOffsets) { 0 } else { duration };
        let step = ClusterStep::Leader {
            partition: None,
            from: Some(self.coordinator.as_str().into()),
            broker: BrokerOrNull(self.followers.first().cloned()),
            load_ms: Some(ShortMs(saturate(load))),
        };
        self.step(FAULT_AT, step);
        self.start_group(0);
        self.member_step(FAULT_AT, &Command::Commit(None));
        fault(keys::FAULT_LOADING, Symptom::Error("COORDINATOR_LOAD_IN_PROGRESS"), duration)
    }

    fn metadata_change(&mut self) -> Fault {
        let (topic, partitions) = (self.incident.topic(), self.incident.partitions());
        self.consumer.metadata_max_age_ms = Some(Positive(30_000));
        self.start_group(0);
        if self.incident.is(Detail::SubscriptionChanged) {
            let second = format!("{topic}-2");
            let create =
                ClusterStep::CreateTopic { topic: second.as_str().into(), partitions: None };
            self.step(0, create);
            let topics = vec![topic.into(), second.into()];
            self.member_step(FAULT_AT, &Command::Subscribe(topics));
            return fault(keys::FAULT_SUBSCRIPTION, Symptom::Rebalance, 0);
        }
        self.step(FAULT_AT, ClusterStep::add_partitions(topic, saturate(2 * partitions)));
        fault(keys::FAULT_PARTITIONS, Symptom::Rebalance, 0)
    }

    fn idle_group(&mut self, duration: Millis) -> Fault {
        let retention = self.incident.original(Setting::Retention) * MINUTE;

        // Few checks suffice, if one falls between the expiry and the consumers' return.
        let interval = (duration.abs_diff(retention) / 4).max(duration / 2_000);
        self.configure("offsetsRetentionCheckIntervalMs", interval.clamp(1_000, 24 * 60 * MINUTE));
        self.start_group(0);
        for id in self.group() {
            self.step(FAULT_AT, ClientStep::new(&id, &LEAVE));
        }
        self.start_group(FAULT_AT + duration);
        fault(keys::FAULT_IDLE, Symptom::OffsetsRemoved, duration)
    }

    fn duplicate_instance(&mut self) -> Fault {
        let incident = self.incident;
        let (member, newcomer) = (self.member.clone(), self.newcomer());
        let instance = incident.facts.instance_id.as_ref().unwrap_or(&member);
        self.start_as(0, &member, Some(instance));
        for id in self.peers(incident.members() - 1) {
            self.start(0, &id);
        }
        let symptom = Symptom::Error(match incident.protocol() {
            Protocol::Classic => "FENCED_INSTANCE_ID",
            Protocol::Consumer => "UNRELEASED_INSTANCE_ID",
        });
        if incident.is(Detail::RestartAfterCrash) {
            let session = incident.original(Setting::Session);
            let delay = if incident.has(Fix::DelayRestart) { session } else { 0 };
            self.member_step(FAULT_AT, &Command::Crash);
            self.start_as(FAULT_AT + delay + 1_000, &member, Some(instance));
            return fault(keys::FAULT_INSTANCE_CRASH, symptom, session);
        }
        let second = if incident.has(Fix::UniqueInstanceIds) {
            format!("{instance}-2")
        } else {
            instance.clone()
        };
        self.start_as(FAULT_AT, &newcomer, Some(&second));
        fault(keys::FAULT_INSTANCE, symptom, 0)
    }

    fn foreign_assignor(&mut self) -> Fault {
        let mut foreign = self.consumer.clone();
        let error = match self.incident.protocol() {
            Protocol::Consumer => {
                foreign.remote_assignor = Some("custom".into());
                "UNSUPPORTED_ASSIGNOR"
            }
            Protocol::Classic => {
                let mut assignors = self.incident.known_assignors();
                if assignors.is_empty() {
                    assignors.push(Assignor::CooperativeSticky);
                }
                let other =
                    CLIENT_ASSIGNORS.into_iter().find(|assignor| !assignors.contains(assignor));
                self.consumer.assignor = Some(Assignors::list(&[other.unwrap_or(Assignor::Range)]));
                foreign.assignor = Some(Assignors::list(&assignors));
                "INCONSISTENT_GROUP_PROTOCOL"
            }
        };
        self.start_peers();
        if !self.incident.has(Fix::CommonAssignor) {
            self.consumer = foreign;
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
        self.lose(Lost::Request, "SyncGroup");
        self.start(FAULT_AT, &self.newcomer());
        let mut healed_at = FAULT_AT + length;
        if self.incident.has(Fix::RestartConsumer) {
            healed_at = REPAIR_AT.min(FAULT_AT + timeout / 2);
            self.restart_member(healed_at);
        }
        self.heal(healed_at);
        fault(
            keys::FAULT_SYNC,
            Symptom::RemovedBy(&[Timer::SyncDeadline, Timer::SyncTimeout]),
            length,
        )
    }

    fn restart_member(&mut self, at: Millis) {
        self.member_step(at, &Command::Stop { leaves: None });
        self.start_member(at + 1_000);
    }

    fn full_group(&mut self) -> Fault {
        self.start_peers();
        self.start_member(FAULT_AT);
        fault(keys::FAULT_FULL, Symptom::Error("GROUP_MAX_SIZE_REACHED"), 0)
    }

    /// Pauses fix the order in which the consumers reach the new coordinator.
    fn reused_member_id(&mut self) -> Fault {
        self.configure("firstMemberId", 0);
        self.start_group(0);
        self.step(FAULT_AT, kill(&self.coordinator));
        for id in self.group() {
            let pause = if id == self.member { 5_500 } else { 5_000 };
            self.step(FAULT_AT, ClientStep::new(&id, &FREEZE));
            self.step(FAULT_AT + pause, ClientStep::new(&id, &Command::Resume));
        }
        if self.incident.has(Fix::RestartConsumer) {
            self.restart_member(REPAIR_AT);
        }
        fault(keys::FAULT_MEMBER_ID, Symptom::SharedMemberId, MINUTE)
    }
}

fn kill(broker: &str) -> ClusterStep {
    ClusterStep::Kill(broker.into())
}

fn cut(broker: &str) -> ClusterStep {
    ClusterStep::Cut(Filter { broker: Some(broker.into()), ..Filter::default() })
}

const fn fault(description: Key, symptom: Symptom, length: Millis) -> Fault {
    Fault { description, symptom, length }
}

/// When an operator intervenes.
const REPAIR_AT: Millis = FAULT_AT + 20_000;
const FREEZE: Command = Command::Pause(Pause::Process);
const LEAVE: Command = Command::Stop { leaves: Some(true) };
