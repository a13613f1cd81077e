//! Members that were removed from the group, or that share an id.

use std::collections::BTreeMap;

use orrery_input::log::{Field, Program, Signal};
use orrery_model::base::messages::Message;

use super::{MINUTE, SECOND, STALL_MS, WORKING};
use crate::Confidence::{High, Low, Medium};
use crate::finding::Finding;
use crate::group::Group;
use crate::incident::{Cause, Detail};
use crate::keys;
use crate::timeline::Entry;

/// How long after a coordinator's failure sessions may still expire.
const FAILOVER_MS: i64 = 2 * MINUTE;

/// Whether a finding can have cost the consumer of `symptom` its membership.
pub(super) fn removes_member<'a>(
    finding: &Finding<'a>,
    line: &Entry<'a>,
    symptom: &Entry<'a>,
) -> bool {
    match finding.cause {
        Cause::MetadataChanged
        | Cause::MemberChurn
        | Cause::OffsetsExpired
        | Cause::OffsetsDeleted => false,
        // These end no membership, but a consumer that fails with them logs further errors.
        Cause::OffsetOutOfRange
        | Cause::TopicMissing
        | Cause::PoisonRecord
        | Cause::UnstableOffsets
        | Cause::GroupIdShared => {
            !symptom.signal().ends_membership() && symptom.at - line.at <= FAILOVER_MS
        }
        _ if finding.affects_whole_group() => symptom.at - line.at <= FAILOVER_MS,
        _ => line.may_share_consumer(symptom),
    }
}

pub(super) fn timeouts(group: &mut Group<'_>) {
    for (signal, cause, confidence, summary) in [
        (
            Signal::SyncTimeout,
            Cause::SyncTimeout,
            High,
            keys::SYNC_TIMEOUT,
        ),
        (
            Signal::RejoinTimeout,
            Cause::RebalanceTimeout,
            High,
            keys::REJOIN_TIMEOUT,
        ),
        (
            Signal::SessionExpired,
            Cause::SessionTimeout,
            High,
            keys::SESSION_EXPIRED,
        ),
        (
            Signal::HeartbeatTimeout,
            Cause::SessionTimeout,
            Medium,
            keys::HEARTBEAT_TIMEOUT,
        ),
    ] {
        let evidence = group.attribute(&[signal], STALL_MS, |finding, line, symptom| {
            let is_other_member = line
                .member
                .zip(symptom.member)
                .is_some_and(|(one, other)| one != other);
            removes_member(finding, line, symptom)
                && (finding.affects_whole_group() || !is_other_member)
        });
        let is_streams = evidence
            .iter()
            .any(|entry| entry.pattern.text.contains("Streams member"));
        let finding = Finding::new(cause, confidence, summary, evidence);
        group.report(towards_one_broker(
            finding.detailed(is_streams.then_some(Detail::StreamsProtocol)),
        ));
    }
}

/// Names the broker if a consumer's sessions time out repeatedly, and always towards it.
fn towards_one_broker(mut finding: Finding<'_>) -> Finding<'_> {
    let lines = &finding.evidence;
    let broker = lines.first().and_then(|first| first.node());
    let is_same =
        |line: &Entry<'_>| line.signal() == Signal::HeartbeatTimeout && line.node() == broker;
    let Some(broker) = broker.filter(|_| lines.len() > 1 && lines.iter().all(is_same)) else {
        return finding;
    };
    finding.summary = Message::new(keys::HEARTBEAT_TIMEOUT_ONE_BROKER)
        .with("count", lines.iter().map(|line| line.count).sum::<u64>())
        .with("broker", broker.to_string());
    finding.detailed(Detail::OneBroker)
}

/// Finds the likely cause where a consumer only learned that it is no longer a member.
pub(super) fn evictions(group: &mut Group<'_>) {
    let mut unknown = group.attribute(
        &[Signal::UnknownMember, Signal::EpochFenced],
        STALL_MS,
        removes_member,
    );
    // A log that covers the membership would show a poll timeout or a move. kafkajs and the Go
    // clients have no poll timeout.
    unknown.retain(|entry| {
        matches!(
            entry.program,
            Program::Kafkajs | Program::Sarama | Program::KafkaGo | Program::FranzGo
        ) || group.index.previous(WORKING, entry).is_some()
    });
    let is_covered = unknown
        .iter()
        .any(|entry| group.index.previous(WORKING, entry).is_some());
    group.report(Finding::new(
        Cause::SessionTimeout,
        if is_covered { Medium } else { Low },
        keys::EVICTED,
        unknown,
    ));

    let rejected = group.attribute(&[Signal::CommitAfterRebalance], STALL_MS, removes_member);
    group.report(Finding::new(
        Cause::PollTimeout,
        Low,
        keys::COMMIT_REJECTED,
        rejected,
    ));
}

/// Under the consumer protocol, a process keeps its member id, and gives no reason when it leaves.
pub(super) fn returns(group: &mut Group<'_>) {
    let mut left = BTreeMap::new();
    let mut evidence = Vec::new();
    for entry in group.open(&[Signal::Left, Signal::Added]) {
        if entry.signal() == Signal::Left
            && entry.is_from_broker()
            && entry.pattern.is_consumer_protocol
        {
            left.insert(entry.member, entry);
        } else if entry.signal() == Signal::Added
            && let Some(leave) = left.remove(&entry.member)
        {
            evidence.extend([leave, entry]);
        }
    }
    group.report(Finding::new(
        Cause::PollTimeout,
        Low,
        keys::LEFT_AND_RETURNED,
        evidence,
    ));
}

/// Each kaas broker numbers members from 0, so after a move an old id can be given out again.
pub(super) fn shared_ids(group: &mut Group<'_>) {
    for joined in group
        .open(&[Signal::Joined])
        .into_iter()
        .filter(|entry| entry.has_kaas_member_id())
    {
        let (confidence, summary, other) =
            match (same_join(group, &joined), kept_id(group, &joined)) {
                (Some(other), _) => (High, keys::SHARED_ID, other),
                (None, Some(other)) => (Medium, keys::KEPT_ID, other),
                (None, None) => continue,
            };
        group.report(Finding::new(
            Cause::DuplicateMemberId,
            confidence,
            summary,
            vec![other, joined],
        ));
    }
}

/// The line in which another consumer joined the same generation with the same id.
fn same_join<'a>(group: &Group<'a>, joined: &Entry<'a>) -> Option<Entry<'a>> {
    // A new coordinator repeats generations too, but only after its initial delay of 3 s.
    group
        .index
        .within(&[Signal::Joined], joined.window(2 * SECOND, 0))
        .find(|other| {
            let is_copy = other.at == joined.at && other.client() == joined.client();
            other.writer() != joined.writer()
                && !is_copy
                && other.member == joined.member
                && other.get(Field::Generation) == joined.get(Field::Generation)
        })
}

/// The line that shows a new coordinator knowing the id that the previous one gave out.
fn kept_id<'a>(group: &Group<'a>, joined: &Entry<'a>) -> Option<Entry<'a>> {
    let signals = [
        Signal::IllegalGeneration,
        Signal::UnknownMember,
        Signal::Joined,
    ];
    let own = group
        .index
        .within(&signals, joined.window(MINUTE, 0))
        .filter(|entry| entry.writer() == joined.writer() && entry.id < joined.id);
    let own: Vec<_> = own.collect();
    let refusal = *own.iter().max_by_key(|entry| entry.id)?;
    let moved = group
        .findings
        .iter()
        .find(|finding| finding.cause == Cause::CoordinatorMoved)?;
    let arrival = moved
        .before(&refusal, MINUTE)
        .find(|line| line.id < refusal.id)?;
    let is_first_answer = own
        .iter()
        .all(|entry| entry.id < arrival.id || entry.signal() == Signal::IllegalGeneration);
    (is_first_answer && refusal.member == joined.member).then_some(refusal)
}
