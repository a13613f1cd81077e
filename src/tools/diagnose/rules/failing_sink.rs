//! Reports `processing-stalled` for a Connect sink that cannot write or flush its records, unless it soon recovers.

use orrery_input::log::{ClientLibrary, Kind, Signal};

use super::common::{LASTING_MS, episodes, has_recovered};
use crate::Confidence::{Low, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Case;
use crate::timeline::span;

pub(super) fn apply<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    let mut ends = group.open(&[Signal::GaveUp]);
    ends.retain(|line| {
        group.findings.is_empty()
            && line.client == Some(ClientLibrary::ConnectTask)
            && cluster.has_outage_at(line)
    });
    group.report(Finding::of_case(&Case::FAILING_SINK, Medium, ends));

    let mut failures = group.open(&[Signal::Transient]);
    failures.retain(|line| line.kind() == Some(Kind::Outage));
    let confidence = if failures.len() > 1 { Medium } else { Low };
    for episode in episodes(failures, group) {
        if span(&episode) >= LASTING_MS || !has_recovered(&episode, group, cluster) {
            group.report(Finding::of_case(&Case::FAILING_SINK, confidence, episode));
        }
    }
}
