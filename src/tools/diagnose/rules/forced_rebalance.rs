//! Reports `rebalance-loop` for a Connect worker that forces rebalances, because it cannot catch up with the config
//! topic.

use orrery_input::log::Signal;

use crate::Confidence::{High, Low};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::{Cause, Detail};
use crate::keys;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    let forced = group.open(&[Signal::ForcedRebalance]);
    let confidence = if forced.len() > 1 { High } else { Low };
    let finding = Finding::new(Cause::RebalanceLoop, confidence, keys::FORCED_REBALANCES, forced);
    group.report(finding.detailed(Detail::ConfigTopicBehind));
}
