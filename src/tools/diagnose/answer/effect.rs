//! What each cause does to the consumers of its group.

use orrery_model::base::duration::approximate;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::{Key, Message};
use orrery_scenario::Flavor;

use crate::incident::{Cause, ClientLibrary, Detail, Facts};
use crate::{DiagnosedCause, keys};

pub(super) fn of(found: &DiagnosedCause) -> Message {
    let diagnosis = &found.diagnosis;
    let group = match &diagnosis.group_id {
        Some(id) => Message::new(keys::EFFECT_GROUP).with("name", name(id)),
        None => Message::new(keys::EFFECT_UNNAMED_GROUP),
    };
    let named = |key, id: &str| Message::new(key).with("name", name(id));
    let who = match &found.affected {
        Some((id, 0)) => named(keys::EFFECT_CONSUMER, id),
        Some((id, others)) => named(keys::EFFECT_CONSUMERS, id).with("count", *others),
        None => Message::new(keys::EFFECT_UNNAMED_CONSUMER),
    };
    if let (Some(record), None) = (&found.failed_record, found.case) {
        return Message::new(keys::EFFECT_STUCK)
            .with("group", vec![group])
            .with("partition", name(&format!("{}-{}", record.topic, record.partition)))
            .with("offset", record.offset.to_string());
    }
    let key = match (found.case, diagnosis.cause) {
        (Some(case), _) => case.effect,
        // A volume or table shows the present, and a log the past.
        (_, Cause::CoordinatorUnavailable) if diagnosis.events.is_empty() => keys::EFFECT_UNSERVED,
        (_, cause) => key(cause, &diagnosis.facts),
    };
    let topic = diagnosis.facts.topic.as_deref().unwrap_or_default();
    let effect = Message::new(key).with("group", vec![group]).with("cause", diagnosis.cause.id());
    let time = Vec::from_iter(diagnosis.facts.duration_ms.map(approximate));
    effect.with("who", vec![who]).with("topic", name(topic)).with("time", time)
}

/// Backticks mark code in the answer, so one in a name is written as JSON's escape.
pub(super) fn name(name: &str) -> String {
    quoted(name).replace('`', "\\u0060")
}

fn key(cause: Cause, facts: &Facts) -> Key {
    let is = |detail| facts.detail == Some(detail);
    let has_no_records =
        is(Detail::NoRecords) || facts.client == Some(ClientLibrary::ConnectWorker);
    match cause {
        Cause::PollTimeout | Cause::SessionTimeout if has_no_records => keys::EFFECT_MEMBER_LOST,
        Cause::PollTimeout => keys::EFFECT_DROPPED_OUT,
        Cause::SessionTimeout => keys::EFFECT_TIMED_OUT,
        Cause::UncleanShutdown => keys::EFFECT_PAUSED,
        Cause::MemberChurn | Cause::RebalanceLoop => keys::EFFECT_REBALANCES,
        Cause::MetadataChanged => keys::EFFECT_REBALANCE,
        Cause::RebalanceTimeout | Cause::SyncTimeout => keys::EFFECT_SLOW_REBALANCE,
        Cause::CoordinatorMoved if facts.flavor == Some(Flavor::Kaas) && !has_no_records => {
            keys::EFFECT_MOVED_IN_KAAS
        }
        Cause::CoordinatorMoved => keys::EFFECT_MOVED,
        Cause::CoordinatorUnavailable | Cause::CoordinatorLoading => keys::EFFECT_NO_COORDINATOR,
        Cause::BrokerUnreachable => keys::EFFECT_NO_BROKER,
        Cause::OffsetsExpired | Cause::OffsetsDeleted => keys::EFFECT_OFFSETS_LOST,
        Cause::OffsetOutOfRange => keys::EFFECT_POSITION_LOST,
        Cause::CommitDuringRebalance => keys::EFFECT_COMMIT_FAILED,
        Cause::DuplicateMemberId => keys::EFFECT_DUPLICATES,
        Cause::RecordSkipped => keys::EFFECT_RECORD_SKIPPED,
        Cause::MissingCodec => keys::EFFECT_UNREAD_BATCH,
        Cause::CommitTooLarge => keys::EFFECT_CANNOT_COMMIT,
        Cause::MultiThreadedAccess => keys::EFFECT_TWO_THREADS,
        Cause::ProducerFenced => keys::EFFECT_ABORTED,
        Cause::NotAuthorized if is(Detail::TopicAccess) => keys::EFFECT_NO_TOPIC,
        Cause::TopicMissing => keys::EFFECT_NO_TOPIC,
        Cause::ProtocolMismatch if is(Detail::AssignCall) || is(Detail::MalformedResponse) => {
            keys::EFFECT_CANNOT_CONSUME
        }
        Cause::NotAuthorized => keys::EFFECT_NOT_AUTHORIZED,
        Cause::DuplicateInstanceId => keys::EFFECT_SHUT_OUT,
        Cause::ProtocolMismatch | Cause::InvalidSessionTimeout | Cause::GroupFull => {
            keys::EFFECT_CANNOT_JOIN
        }
        Cause::ConflictingSettings if is(Detail::IgnoredSetting) => keys::EFFECT_SETTING_IGNORED,
        Cause::ConflictingSettings => keys::EFFECT_CANNOT_STAY,
        Cause::UnstableOffsets => keys::EFFECT_CANNOT_RESUME,
        Cause::PoisonRecord => keys::EFFECT_BLOCKED,
        Cause::ProcessingStalled => keys::EFFECT_BEHIND,
        Cause::AssignorFailed => keys::EFFECT_NO_ASSIGNMENT,
        Cause::GroupIdShared => keys::EFFECT_SHARED,
    }
}
