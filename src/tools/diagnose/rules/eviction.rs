//! Reports the likely cause where a consumer only learned that it is no longer a member: `session-timeout` for
//! `UNKNOWN_MEMBER_ID`, and `poll-timeout` for `CommitFailedException`.

use orrery_input::log::{Program, Signal};

use super::common::{STALL_MS, WORKING, removes_member};
use crate::Confidence::{Low, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Cause;
use crate::{keys, rivals};

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    let mut unknown =
        group.attribute(&[Signal::UnknownMember, Signal::EpochFenced], STALL_MS, removes_member);
    // A log that covers the membership would show a poll timeout or a move. kafkajs and the Go
    // clients have no poll timeout.
    unknown.retain(|entry| {
        matches!(
            entry.program,
            Program::Kafkajs | Program::Sarama | Program::KafkaGo | Program::FranzGo
        ) || group.index.previous(WORKING, entry).is_some()
    });
    let is_covered = unknown.iter().any(|entry| group.index.previous(WORKING, entry).is_some());
    group.report(
        Finding::new(
            Cause::SessionTimeout,
            if is_covered { Medium } else { Low },
            keys::EVICTED,
            unknown,
        )
        .rivalled_by(rivals::EVICTION),
    );

    let rejected = group.attribute(&[Signal::CommitAfterRebalance], STALL_MS, removes_member);
    group.report(
        Finding::new(Cause::PollTimeout, Low, keys::COMMIT_REJECTED, rejected)
            .rivalled_by(rivals::EVICTION),
    );
}
