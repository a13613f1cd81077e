//! Reports a member's sync, rebalance or session timeout, unless an earlier fault has removed that member.

use orrery_input::log::{Kind, Signal};
use orrery_model::base::messages::Message;

use super::common::{STALL_MS, removes_member};
use crate::Confidence::{High, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::{Cause, Detail};
use crate::keys;
use crate::timeline::Entry;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    for (signal, cause, confidence, summary) in [
        (Signal::SyncTimeout, Cause::SyncTimeout, High, keys::SYNC_TIMEOUT),
        (Signal::RejoinTimeout, Cause::RebalanceTimeout, High, keys::REJOIN_TIMEOUT),
        (Signal::SessionExpired, Cause::SessionTimeout, High, keys::SESSION_EXPIRED),
        (Signal::HeartbeatTimeout, Cause::SessionTimeout, Medium, keys::HEARTBEAT_TIMEOUT),
    ] {
        let evidence = group.attribute(&[signal], STALL_MS, |finding, line, symptom| {
            let is_other_member =
                line.member.zip(symptom.member).is_some_and(|(one, other)| one != other);
            removes_member(finding, line, symptom)
                && (finding.affects_whole_group() || !is_other_member)
        });
        let is_streams = evidence.iter().any(|entry| entry.kind() == Some(Kind::Streams));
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
