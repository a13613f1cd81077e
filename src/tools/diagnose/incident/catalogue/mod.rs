//! Everything that is known about each cause, one constant per cause.

mod brokers;
mod cases;
mod members;
mod records;
mod settings;
mod stated;

use Condition::{NoVariant, Not, Variant};
use orrery_analysis::registry::Kind;
use orrery_analysis::remedy::shared;
use orrery_model::base::messages::Key;
use orrery_scenario::Flavor;

use super::instruction::Purpose::{
    Action, Alternative, AlternativeReset, Precaution, Remark, Reset, ResetMethod,
};
use super::instruction::{Condition, Instruction, Tool};
use super::{Cause, ClientLibrary, Detail, Protocol};
use crate::keys;

pub(crate) use self::cases::Case;
pub(crate) use self::stated::{Ending, STATEMENTS};

pub(super) struct Entry {
    pub kind: Kind,
    pub confirmation: Key,

    /// What the runbook finds it by.
    pub error_texts: &'static [&'static str],
    pub remedies: Remedies,
}

/// Each remedy with the conditions under which it applies, most useful first.
pub(super) type Remedies = &'static [Instruction];

pub(super) const fn entry(cause: Cause) -> &'static Entry {
    match cause {
        Cause::PollTimeout => &members::POLL_TIMEOUT,
        Cause::SessionTimeout => &members::SESSION_TIMEOUT,
        Cause::MemberChurn => &members::MEMBER_CHURN,
        Cause::CoordinatorMoved => &brokers::COORDINATOR_MOVED,
        Cause::CoordinatorUnavailable => &brokers::COORDINATOR_UNAVAILABLE,
        Cause::RebalanceTimeout => &members::REBALANCE_TIMEOUT,
        Cause::CoordinatorLoading => &brokers::COORDINATOR_LOADING,
        Cause::MetadataChanged => &records::METADATA_CHANGED,
        Cause::OffsetsExpired => &records::OFFSETS_EXPIRED,
        Cause::DuplicateInstanceId => &members::DUPLICATE_INSTANCE_ID,
        Cause::ProtocolMismatch => &settings::PROTOCOL_MISMATCH,
        Cause::NotAuthorized => &settings::NOT_AUTHORIZED,
        Cause::InvalidSessionTimeout => &settings::INVALID_SESSION_TIMEOUT,
        Cause::ConflictingSettings => &settings::CONFLICTING_SETTINGS,
        Cause::SyncTimeout => &members::SYNC_TIMEOUT,
        Cause::GroupFull => &settings::GROUP_FULL,
        Cause::DuplicateMemberId => &members::DUPLICATE_MEMBER_ID,
        Cause::OffsetOutOfRange => &records::OFFSET_OUT_OF_RANGE,
        Cause::OffsetsDeleted => &records::OFFSETS_DELETED,
        Cause::UnstableOffsets => &records::UNSTABLE_OFFSETS,
        Cause::UncleanShutdown => &members::UNCLEAN_SHUTDOWN,
        Cause::CommitDuringRebalance => &members::COMMIT_DURING_REBALANCE,
        Cause::RebalanceLoop => &members::REBALANCE_LOOP,
        Cause::PoisonRecord => &records::POISON_RECORD,
        Cause::ProcessingStalled => &records::PROCESSING_STALLED,
        Cause::TopicMissing => &records::TOPIC_MISSING,
        Cause::BrokerUnreachable => &brokers::BROKER_UNREACHABLE,
        Cause::AssignorFailed => &settings::ASSIGNOR_FAILED,
        Cause::GroupIdShared => &settings::GROUP_ID_SHARED,
        Cause::ProducerFenced => &records::PRODUCER_FENCED,
        Cause::RecordSkipped => &records::RECORD_SKIPPED,
        Cause::MissingCodec => &settings::MISSING_CODEC,
        Cause::CommitTooLarge => &settings::COMMIT_TOO_LARGE,
        Cause::MultiThreadedAccess => &members::MULTI_THREADED_ACCESS,
    }
}

/// What confirms a variant that the confirmation of its cause does not fit.
pub(super) const fn confirmation(detail: Detail) -> Option<Key> {
    Some(match detail {
        Detail::BlockedListener => keys::REBALANCE_TIMEOUT_CONFIRMATION_LISTENER,
        Detail::Unreachable => keys::COORDINATOR_UNAVAILABLE_CONFIRMATION_SILENT,
        Detail::StaleEpoch => keys::COMMIT_DURING_REBALANCE_CONFIRMATION_STALE,
        Detail::TopicAccess => keys::NOT_AUTHORIZED_CONFIRMATION_TOPIC,
        Detail::MalformedResponse => keys::PROTOCOL_MISMATCH_CONFIRMATION_MALFORMED,
        _ => return None,
    })
}

const JAVA: Condition = Condition::Java;
/// The Java client without a framework.
const PLAIN_JAVA: Condition = Condition::Client(ClientLibrary::Java);
const GO: Condition = Condition::Go;
const LIBRDKAFKA: Condition = Condition::Client(ClientLibrary::Librdkafka);
const KAFKAJS: Condition = Condition::Client(ClientLibrary::Kafkajs);
const SARAMA: Condition = Condition::Client(ClientLibrary::Sarama);
const KAFKA_GO: Condition = Condition::Client(ClientLibrary::KafkaGo);
const FRANZ_GO: Condition = Condition::Client(ClientLibrary::FranzGo);
const KAFKA_PYTHON: Condition = Condition::Client(ClientLibrary::KafkaPython);
const AIOKAFKA: Condition = Condition::Client(ClientLibrary::Aiokafka);
const SPRING: Condition = Condition::Client(ClientLibrary::Spring);
const STREAMS: Condition = Condition::Client(ClientLibrary::Streams);
const WORKER: Condition = Condition::Client(ClientLibrary::ConnectWorker);
const TASK: Condition = Condition::Client(ClientLibrary::ConnectTask);
const SMALLRYE: Condition = Condition::Client(ClientLibrary::SmallRye);
const CLASSIC: Condition = Condition::Protocol(Protocol::Classic);
const CONSUMER: Condition = Condition::Protocol(Protocol::Consumer);
const KAFKA: Condition = Condition::System(Flavor::Kafka);
const KAAS: Condition = Condition::System(Flavor::Kaas);
const UNKNOWN_SYSTEM: Condition = Condition::UnknownSystem;
const UNKNOWN_CLIENT: Condition = Condition::UnknownClient;
const KEEPS_OFFSETS: Condition = Condition::KeepsOffsets;
const GAVE_UP: Condition = Condition::GaveUp;
