//! Reports a failed assignor, a fenced producer, a commit during a rebalance and stalled processing, unless an
//! earlier fault has removed the member.

use orrery_input::log::{Kind, Signal};

use super::common::{STALL_MS, removes_member};
use crate::Confidence::{High, Low, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Cause;
use crate::keys;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    for (signal, cause, confidence, summary) in [
        (Signal::AssignorFailed, Cause::AssignorFailed, High, keys::ASSIGNOR_FAILED),
        (Signal::ProducerFenced, Cause::ProducerFenced, High, keys::PRODUCER_FENCED),
        (Signal::CommitInRebalance, Cause::CommitDuringRebalance, High, keys::COMMIT_IN_REBALANCE),
        (Signal::ProcessingStalled, Cause::ProcessingStalled, Medium, keys::PROCESSING_STALLED),
    ] {
        let evidence = group.attribute(&[signal], STALL_MS, removes_member);
        // One slow batch is enough for Sarama and Connect to log a stall.
        let is_single = signal == Signal::ProcessingStalled
            && evidence.len() < 3
            && !evidence.iter().any(|entry| entry.kind() == Some(Kind::Unacknowledged));
        let confidence = if is_single || evidence.iter().all(|entry| entry.is_mention()) {
            Low
        } else {
            confidence
        };
        group.report(Finding::new(cause, confidence, summary, evidence));
    }
}
