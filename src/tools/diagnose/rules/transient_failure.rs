//! Marks the failures after which a program tries again: as harmless if a recovery follows, and otherwise as
//! unexplained.

use orrery_input::log::Signal;

use super::common::{LASTING_MS, STALL_MS, episodes, has_recovered, removes_member};
use crate::group::{Cluster, Group};
use crate::remark_kind::{Harmless, RemarkKind, Unexplained};
use crate::timeline::{during, span};

pub(super) fn apply<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    let mut failures = group.attribute(&[Signal::Transient], STALL_MS, removes_member);
    // Requests time out before the lines that show why.
    failures.retain(|failure| {
        let mut evidence = group
            .findings
            .iter()
            .map(|finding| during(&finding.evidence, &failure.window(0, LASTING_MS)));
        evidence.all(<[_]>::is_empty)
    });
    for episode in episodes(failures, group) {
        let kind: RemarkKind = match span(&episode) {
            LASTING_MS.. => Unexplained::Repeated.into(),
            _ if has_recovered(&episode, group, cluster) => Harmless::Reconnect.into(),
            _ => Unexplained::NoRecovery.into(),
        };
        group.remark(kind, &episode);
    }
}
