//! Reports the causes that a single line states, such as an expired poll timeout or a fenced instance id.
//!
//! Other rules read these signals too. A message that only has to be reported belongs in `stated_case`.

use orrery_input::log::{ClientLibrary, Field, Kind, Signal};
use orrery_model::base::messages::Key;

use super::common::{MINUTE, WORKING, subscribes};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::{Case, Cause, Detail};
use crate::timeline::Entry;
use crate::{Confidence, keys};

/// A crashed member's session expires within this time after its successor was refused.
const EXPIRY_MS: i64 = MINUTE;

#[rustfmt::skip]
const STATED: &[(Signal, Cause, Option<Detail>, Key)] = &[
    (Signal::PollTimeout, Cause::PollTimeout, None, keys::POLL_TIMEOUT),
    (Signal::InstanceFenced, Cause::DuplicateInstanceId, None, keys::INSTANCE_FENCED),
    (Signal::InstanceUnreleased, Cause::DuplicateInstanceId, None, keys::INSTANCE_UNRELEASED),
    (Signal::InconsistentProtocol, Cause::ProtocolMismatch, None, keys::INCONSISTENT_PROTOCOL),
    (Signal::MigrationRefused, Cause::ProtocolMismatch, Some(Detail::MigrationRefused), keys::MIGRATION_REFUSED),
    (Signal::ForeignTopics, Cause::GroupIdShared, None, keys::FOREIGN_TOPICS),
    (Signal::OffsetOutOfRange, Cause::OffsetOutOfRange, None, keys::OUT_OF_RANGE),
    (Signal::LogTruncated, Cause::OffsetOutOfRange, Some(Detail::Truncated), keys::LOG_TRUNCATED),
    (Signal::TopicMissing, Cause::TopicMissing, None, keys::TOPIC_MISSING),
    (Signal::AuthenticationFailed, Cause::BrokerUnreachable, Some(Detail::Authentication), keys::AUTHENTICATION_FAILED),
    (Signal::UnsupportedProtocol, Cause::ProtocolMismatch, Some(Detail::UnsupportedProtocol), keys::UNSUPPORTED_PROTOCOL),
    (Signal::UnsupportedAssignor, Cause::ProtocolMismatch, Some(Detail::UnsupportedAssignor), keys::UNSUPPORTED_ASSIGNOR),
    (Signal::MalformedResponse, Cause::ProtocolMismatch, Some(Detail::MalformedResponse), keys::MALFORMED_RESPONSE),
    (Signal::WriteRejected, Cause::CoordinatorUnavailable, Some(Detail::WriteRejected), keys::ASSIGNMENT_NOT_STORED),
    (Signal::CommitTooLarge, Cause::CommitTooLarge, None, keys::COMMIT_TOO_LARGE),
    (Signal::MissingCodec, Cause::MissingCodec, None, keys::MISSING_CODEC),
    (Signal::MultiThreadedAccess, Cause::MultiThreadedAccess, None, keys::MULTI_THREADED_ACCESS),
    (Signal::GroupFull, Cause::GroupFull, None, keys::GROUP_FULL),
    (Signal::InvalidSessionTimeout, Cause::InvalidSessionTimeout, None, keys::SESSION_REJECTED),
    (Signal::NotAuthorized, Cause::NotAuthorized, None, keys::NOT_AUTHORIZED),
    (Signal::TopicNotAuthorized, Cause::NotAuthorized, Some(Detail::TopicAccess), keys::TOPIC_NOT_AUTHORIZED),
    (Signal::WrongAssignCall, Cause::ProtocolMismatch, Some(Detail::AssignCall), keys::WRONG_ASSIGN_CALL),
    (Signal::HeartbeatAboveSession, Cause::ConflictingSettings, None, keys::SETTINGS_REJECTED),
    (Signal::PollBelowSession, Cause::ConflictingSettings, Some(Detail::PollBelowSession), keys::SETTINGS_REJECTED),
    (Signal::ClassicSettings, Cause::ConflictingSettings, Some(Detail::ClassicSettings), keys::CLASSIC_SETTINGS),
];

pub(super) fn apply<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    for &(signal, cause, detail, summary) in STATED {
        let evidence = group.open(&[signal]);
        // A consumer that changes its own subscription during a join gets one outdated assignment.
        if let (Signal::ForeignTopics, [line]) = (signal, &*evidence)
            && subscribes(line, MINUTE, 0, group)
            && group.index.next_of_consumer(WORKING, line).is_some()
        {
            continue;
        }
        let confidence = match signal {
            _ if evidence.iter().all(|entry| entry.is_mention()) => Confidence::Low,
            Signal::MalformedResponse if !cluster.is_kaas => Confidence::Medium,
            Signal::WriteRejected | Signal::ForeignTopics => Confidence::Medium,
            _ => Confidence::High,
        };
        let has_crashed = signal == Signal::InstanceUnreleased
            && evidence.iter().any(|entry| owner_expired(group, entry));
        let was_member = signal == Signal::NotAuthorized
            && evidence.iter().any(|entry| has_worked(group, entry));
        let has_no_records =
            signal == Signal::PollTimeout && evidence.iter().any(is_of_other_protocol);
        let is_of_worker = |entry: &Entry<'_>| entry.client == Some(ClientLibrary::ConnectWorker);
        let summary = if signal == Signal::PollTimeout
            && (has_no_records || evidence.iter().any(is_of_worker))
        {
            keys::MEMBER_POLL_TIMEOUT
        } else {
            summary
        };
        let detail = detail
            .or(has_no_records.then_some(Detail::NoRecords))
            .or(has_crashed.then_some(Detail::RestartAfterCrash))
            .or(was_member.then_some(Detail::HasWorked));
        let finding = match signal {
            Signal::ForeignTopics => Finding::of_case(&Case::FOREIGN_TOPICS, confidence, evidence),
            Signal::AuthenticationFailed
                if evidence.iter().any(|line| may_have_expired(group, line)) =>
            {
                Finding::of_case(&Case::CREDENTIALS_EXPIRED, confidence, evidence)
            }
            _ => Finding::new(cause, confidence, summary, evidence),
        };
        group.report(finding.detailed(detail));
    }
}

/// Whether a Java member is neither a consumer nor a Connect worker, as in `[Schema registry clientId=…]`.
fn is_of_other_protocol(entry: &Entry<'_>) -> bool {
    let name = || {
        let (before, _) = entry.excerpt.as_deref()?.split_once(" clientId=")?;
        Some(before.rsplit_once('[')?.1)
    };
    name().is_some_and(|name| {
        name.starts_with(char::is_uppercase)
            && name.chars().all(|mark| mark.is_alphabetic() || mark == ' ')
            && !["Consumer", "Worker"].contains(&name)
    })
}

/// Whether the member that held the instance id turned out to be dead.
fn owner_expired(group: &Group<'_>, refusal: &Entry<'_>) -> bool {
    let mut expired = group.index.within(&[Signal::SessionExpired], refusal.window(0, EXPIRY_MS));
    expired.any(|entry| entry.member == refusal.get(Field::Member))
}

/// Whether a failed authentication names an expiry, or its consumer has worked since it last started.
fn may_have_expired(group: &Group<'_>, failure: &Entry<'_>) -> bool {
    use Signal::{Joined, Joining, Left, Stable, Started};
    if let Some(reason) = failure.kind() {
        return reason == Kind::Expiry;
    }
    let signals = [Joined, Stable, Started, Joining, Left];
    let last = group.index.previous(&signals, failure);
    last.is_some_and(|line| {
        WORKING.contains(&line.signal())
            && !line.is_from_broker()
            && line.is_about_consumer_of(failure)
    })
}

/// Whether a refused consumer has joined or committed before.
fn has_worked(group: &Group<'_>, refusal: &Entry<'_>) -> bool {
    let earlier =
        group.index.previous(&[Signal::Joined, Signal::Stable, Signal::OffsetFound], refusal);
    earlier.is_some_and(|line| line.may_share_consumer(refusal))
        || refusal.says(&["ffset commit", "commit of offsets", "OffsetCommit"])
}
