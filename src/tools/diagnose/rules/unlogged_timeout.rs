//! Reports the timeouts that a client does not log, from how it rejoins: an expired session in Sarama, and a poll
//! timeout in aiokafka.

use orrery_input::log::{ClientLibrary, Field, Program, Signal};

use super::common::MINUTE;
use crate::Confidence::Low;
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Cause;
use crate::timeline::Entry;
use crate::{keys, rivals};

/// A fault this soon before a session ends explains the new member id.
const FAULT_MS: i64 = MINUTE;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    if !group.has(Cause::SessionTimeout) {
        new_member_id(group);
    }
    leave_without_restart(group);
}

fn new_member_id(group: &mut Group<'_>) {
    for ended in group.open(&[Signal::SessionEnded]) {
        let next = group.index.next_of_consumer(&[Signal::SessionEnded, Signal::Started], &ended);
        let is_renamed = |next: &Entry<'_>| {
            next.signal() == Signal::SessionEnded
                && next.writer() == ended.writer()
                && next.member != ended.member
                && next.number(Field::Generation) > ended.number(Field::Generation)
        };
        let has_moved =
            group.findings.iter().any(|finding| finding.before(&ended, FAULT_MS).next().is_some());
        if let Some(next) = next.filter(|next| is_renamed(next) && !has_moved) {
            group.report(
                Finding::new(Cause::SessionTimeout, Low, keys::NEW_MEMBER_ID, vec![ended, next])
                    .rivalled_by(rivals::EVICTION),
            );
        }
    }
}

fn leave_without_restart(group: &mut Group<'_>) {
    for left in group.open(&[Signal::LeftWithoutReason]) {
        let next = group.index.next_of_consumer(&[Signal::Joining, Signal::Started], &left);
        let is_aiokafka =
            left.program == Program::Python && left.client != Some(ClientLibrary::KafkaPython);
        if let Some(next) = next.filter(|next| is_aiokafka && next.signal() == Signal::Joining) {
            group.report(
                Finding::new(Cause::PollTimeout, Low, keys::LEFT_AND_RETURNED, vec![left, next])
                    .rivalled_by(&[Cause::MemberChurn]),
            );
        }
    }
}
