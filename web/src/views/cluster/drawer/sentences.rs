//! Events, their causes and timers as text.

use std::sync::Arc;

use orrery_model::base::duration::exact_seconds;
use orrery_model::protocol::Timer;
use orrery_model::protocol::api::{ApiKey, ErrorCode};
use orrery_model::protocol::event::{Cause, Event, EventKind as Kind, PartitionOffset};
use orrery_model::protocol::group::GroupState;
use orrery_scenario::Flavor;

use crate::app::messages::{Key, Say, keys, say, t};
use crate::widgets::ui;

/// What happened, without the event's own broker, client and group.
pub fn event_sentence(event: &Event, flavor: Flavor) -> Say {
    let name = |id: &str| flavor.broker_name(id);
    let broker =
        |id: &Option<Arc<str>>| id.as_deref().map_or_else(|| t(keys::EVENT_NO_BROKER), name);
    match &event.what {
        Kind::BrokerStarted | Kind::ClientStarted => say(keys::EVENT_STARTED),
        Kind::BrokerStopped | Kind::ClientEnded => say(keys::EVENT_STOPPED),
        Kind::BrokerDrains => say(keys::EVENT_DRAINING),
        Kind::BrokerDisconnected => say(keys::EVENT_DISCONNECTED),
        Kind::BrokerConnected => say(keys::EVENT_CONNECTED),
        Kind::BrokerIsolated => say(keys::EVENT_ISOLATED),
        Kind::BrokerRejoined => say(keys::EVENT_REJOINED),
        Kind::BrokerRegistered => say(keys::EVENT_REGISTERED),
        Kind::BrokerDeregistered => say(keys::EVENT_DEREGISTERED),
        Kind::ReportsQuiet { groups } => {
            say(keys::EVENT_REPORTS_INCOMPLETE).count("count", groups.len())
        }
        Kind::ReportsTruthful => say(keys::EVENT_REPORTS_COMPLETE),
        Kind::ControllerElected { epoch } => say(keys::EVENT_ELECTED).arg("epoch", epoch),
        Kind::Recomputed { version } => {
            say(keys::EVENT_RECOMPUTED).arg("version", format!("v{version}"))
        }
        Kind::EntryMinted { to, .. } | Kind::EntryRepicked { to, .. } if to.is_empty() => {
            say(keys::EVENT_PIN_EMPTY)
        }
        Kind::EntryRepicked { from, to, .. } if from.is_empty() => {
            say(keys::EVENT_PINNED).name("to", to)
        }
        Kind::EntryRetired { from } if from.is_empty() => say(keys::EVENT_EMPTY_PIN_REMOVED),
        Kind::EntryMinted { to, .. } => say(keys::EVENT_PINNED).name("to", to),
        Kind::EntryRepicked { from, to, .. } => {
            say(keys::EVENT_REPINNED).name("from", from).name("to", to)
        }
        Kind::EntryRetired { from } => say(keys::EVENT_UNPINNED).name("from", from),
        Kind::FileWritten { path } => say(keys::EVENT_WRITTEN).name("path", path),
        Kind::FileWriteFailed { path } => say(keys::EVENT_WRITE_FAILED).name("path", path),
        Kind::FileRemoved { path } => say(keys::EVENT_FILE_REMOVED).name("path", path),
        Kind::WritesFail { path } => say(keys::EVENT_WRITES_FAIL).name("path", path),
        Kind::WritesWork { path } => say(keys::EVENT_WRITES_WORK).name("path", path),
        Kind::AssignmentApplied { version, .. } => {
            say(keys::EVENT_ASSIGNMENT_LOADED).arg("version", format!("v{version}"))
        }
        Kind::AssignmentRefused { reason } => {
            say(keys::EVENT_ASSIGNMENT_IGNORED).arg("reason", reason.as_str())
        }
        Kind::SourceSwapped => say(keys::EVENT_BOOTSTRAP_ENDED),
        Kind::GroupCreated => say(keys::EVENT_GROUP_CREATED),
        Kind::GroupLost { to, .. } => say(keys::EVENT_GROUP_LOST).name("to", &broker(to)),
        Kind::GroupRelinquished { .. } | Kind::GroupUnloaded => say(keys::EVENT_GROUP_DROPPED),
        Kind::GroupGained { from, .. } => say(keys::EVENT_GROUP_GAINED).name("from", &broker(from)),
        Kind::GroupRemoved if event.deletes_group() => say(keys::EVENT_GROUP_DELETED),
        Kind::GroupRemoved => say(keys::EVENT_GROUP_REPLACED),
        Kind::GroupLoaded { state, generation } => {
            say(keys::EVENT_GROUP_LOADED).arg("state", state).arg("generation", generation)
        }
        Kind::OffsetsLeaderChanged { partitions, to } => say(keys::EVENT_PARTITION_LEADER)
            .count("count", partitions.len())
            .name("to", &broker(to)),
        Kind::TopicChanged { topic, partitions } => {
            say(keys::EVENT_TOPIC).name("topic", topic).count("count", *partitions)
        }

        Kind::JoinRefused => response(Some(ApiKey::JoinGroup), ErrorCode::NotCoordinator),
        Kind::Answered { api, error, .. } => response(*api, *error),
        Kind::Parked { api, .. } => say(keys::EVENT_DEFERRED).arg("api", api),
        Kind::RequestForgotten { api, .. } => say(keys::EVENT_REQUEST_DROPPED).arg("api", api),
        Kind::StateChanged { from, to, generation } => say(transition_key(*from, *to))
            .arg("from", from)
            .arg("to", to)
            .arg("generation", generation),
        Kind::MemberIdGiven { member } => say(keys::EVENT_MEMBER_ID).name("member", member),
        Kind::MemberAdded { member } => say(keys::EVENT_MEMBER_ADDED).name("member", member),
        Kind::MemberReplaced { old, member } => {
            say(keys::EVENT_MEMBER_REPLACED).name("old", old).name("member", member)
        }
        Kind::MemberRemoved { member } => say(keys::EVENT_MEMBER_REMOVED).name("member", member),
        Kind::LeaderChosen { member } => say(keys::EVENT_LEADER).name("member", member),
        Kind::ProtocolChosen { protocol } => say(keys::EVENT_PROTOCOL).name("protocol", protocol),
        Kind::JoinPhaseEnds { by } => say(keys::EVENT_JOIN_DEADLINE).arg("time", ui::clock(*by)),
        Kind::RoundWithoutTimer => say(keys::EVENT_NO_DEADLINE),
        Kind::GroupEpochBumped { epoch } => say(keys::EVENT_GROUP_EPOCH).arg("epoch", epoch),
        Kind::TargetAssigned { epoch, assignor } => {
            say(keys::EVENT_TARGET_ASSIGNED).arg("epoch", epoch).arg("assignor", assignor)
        }
        Kind::MemberReconciled { member, revoking, .. } if !revoking.is_empty() => {
            say(keys::EVENT_MUST_REVOKE).name("member", member).count("count", revoking.len())
        }
        Kind::MemberReconciled { member, epoch, state, partitions, .. } => {
            say(keys::EVENT_RECONCILED)
                .name("member", member)
                .arg("epoch", epoch)
                .arg("state", state)
                .count("count", partitions.len())
        }
        Kind::StaticMemberLeft { member } => say(keys::EVENT_STATIC_LEFT).name("member", member),
        Kind::RegexResolved { regex, topics } => {
            say(keys::EVENT_REGEX_RESOLVED).name("regex", regex).count("count", topics.len())
        }
        Kind::GroupConverted { to } => say(keys::EVENT_GROUP_CONVERTED).arg("type", to),
        Kind::OffsetsStored { offsets, producer: None } => {
            with_offsets(keys::EVENT_OFFSETS_STORED, offsets)
        }
        Kind::OffsetsStored { offsets, .. } => with_offsets(keys::EVENT_OFFSETS_PENDING, offsets),
        Kind::OffsetsRemoved { offsets } => {
            say(keys::EVENT_OFFSETS_REMOVED).count("count", offsets.len())
        }
        Kind::OffsetsIgnored => say(keys::EVENT_OFFSETS_IGNORED),
        Kind::OffsetsUnstorable => say(keys::EVENT_OFFSETS_UNSTORABLE),
        Kind::TransactionEnded { .. }
            if event.rule.as_str() == orrery_model::kaas::rules::STAGED_STRANDED.id =>
        {
            say(keys::EVENT_TRANSACTION_STRANDED)
        }
        Kind::TransactionEnded { commit: true, .. } => say(keys::EVENT_TRANSACTION_COMMITTED),
        Kind::TransactionEnded { .. }
            if event.rule.as_str() == orrery_model::kaas::rules::STAGED_MOVED.id =>
        {
            say(keys::EVENT_TRANSACTION_DROPPED)
        }
        Kind::TransactionEnded { .. } => say(keys::EVENT_TRANSACTION_ABORTED),
        Kind::TransactionChanged { transaction, from, to, .. } => {
            say(keys::EVENT_TRANSACTION).name("id", transaction).arg("from", from).arg("to", to)
        }

        Kind::ClientFenced => say(keys::EVENT_FENCED),
        Kind::ClientPaused => say(keys::EVENT_STALLED),
        Kind::ClientResumed => say(keys::EVENT_RESUMED),
        Kind::ClientSubscribed => say(keys::EVENT_SUBSCRIBED),
        Kind::TopicsSeen => say(keys::EVENT_METADATA),
        Kind::CoordinatorFound { by } => {
            say(keys::EVENT_COORDINATOR_FOUND).name("broker", &name(by))
        }
        Kind::CoordinatorLost { by } => say(keys::EVENT_COORDINATOR_LOST).name("broker", &name(by)),
        Kind::ClientCalled { by, .. } => say(keys::EVENT_MUST_REJOIN).name("broker", &name(by)),
        Kind::ClientRefused { by, api, error } => say(keys::EVENT_ERROR_RECEIVED)
            .name("broker", &name(by))
            .arg("api", api)
            .arg("error", error),
        Kind::ClientJoined { generation, leads } => {
            let key = if *leads { keys::EVENT_JOINED_AS_LEADER } else { keys::EVENT_JOINED };
            say(key).arg("generation", generation)
        }
        Kind::ClientStateChanged { from, to, epoch } => {
            say(keys::EVENT_CLIENT_STATE).arg("from", from).arg("to", to).arg("epoch", epoch)
        }
        Kind::ClientMisconfigured { setting, .. } => {
            say(keys::EVENT_MISCONFIGURED).arg("setting", setting)
        }
        Kind::ClientAssignmentRejected { .. } => say(keys::EVENT_UNSUBSCRIBED_ASSIGNMENT),
        Kind::ClientOffsetMissing { .. } => say(keys::EVENT_OFFSET_MISSING),
        Kind::ClientClosing => say(keys::EVENT_CLOSING),
        Kind::ClientLeft => say(keys::EVENT_LEFT),
        Kind::ClientAssigned { partitions } => {
            say(keys::EVENT_ASSIGNED).count("count", partitions.len())
        }
        Kind::PartitionsGivenUp { partitions } => {
            say(keys::EVENT_REVOKED).count("count", partitions.len())
        }
    }
}

/// Names the first offset and counts all of them.
fn with_offsets(key: Key, offsets: &[PartitionOffset]) -> Say {
    let first = offsets
        .first()
        .and_then(|first| Some(format!("{}/{} = {}", first.topic, first.partition, first.offset?)));
    say(key).count("count", offsets.len()).name("first", &first.unwrap_or_default())
}

fn response(api: Option<ApiKey>, error: ErrorCode) -> Say {
    match (api, error) {
        (None, _) => say(keys::EVENT_CONNECTION_CLOSED),
        (Some(api), ErrorCode::None) => say(keys::EVENT_SUCCEEDED).arg("api", api),
        (Some(api), _) => say(keys::EVENT_ERROR_RETURNED).arg("api", api).arg("error", error),
    }
}

/// What triggered an event.
pub fn cause_text(cause: &Cause) -> String {
    match cause {
        Cause::Command => t(keys::EVENT_CAUSE_COMMAND),
        Cause::Recompute { version } | Cause::Applied { version } => {
            say(keys::EVENT_CAUSE_ASSIGNMENT).arg("version", format!("v{version}")).text()
        }
        Cause::AliveSetChanged => t(keys::EVENT_CAUSE_BROKERS),
        Cause::BecameController => t(keys::EVENT_CAUSE_CONTROLLER),
        Cause::TopicEvent => t(keys::EVENT_CAUSE_TOPIC),
        Cause::FileRead => t(keys::EVENT_CAUSE_POLL),
        Cause::Join => t(keys::EVENT_CAUSE_JOIN),
        Cause::Request { request } => {
            say(keys::EVENT_CAUSE_REQUEST).name("request", request).text()
        }
        Cause::Timer { timer } => timer_name(*timer),
    }
}

/// The description of a timer.
pub fn timer_name(timer: Timer) -> String {
    say(keys::EVENT_TIMER).arg("timer", timer).text()
}

/// A duration in seconds, without trailing zeros.
pub fn duration(ms: u64) -> String {
    say(keys::DRAWER_SECONDS).arg("seconds", exact_seconds(ms)).text()
}

/// A transition that only KIP-848 groups have counts epochs, not generations.
fn transition_key(from: GroupState, to: GroupState) -> Key {
    match (from, to) {
        (GroupState::Empty, GroupState::Stable) => keys::PROTOCOL_TRANSITION,
        _ if from.awaits_target() || to.awaits_target() => keys::PROTOCOL_TRANSITION,
        _ => keys::EVENT_STATE,
    }
}
