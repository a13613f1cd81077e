//! Reports `offsets-deleted` if a group with offsets is deleted on request. Offsets that are missing at any later
//! time are its consequences.

use orrery_input::log::Field;
use orrery_input::log::Signal::{Added, DeletedOnRequest, GroupDeleted, Joined, NoOffset};

use super::common::MINUTE;
use crate::Confidence::{High, Low};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Cause;
use crate::keys;
use crate::remark_kind::Harmless;

/// About 25 days, which is longer than any log.
const ANY_TIME_MS: i64 = 25 * 24 * 60 * MINUTE;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    for deleted in group.open(&[DeletedOnRequest]) {
        let returned = group
            .index
            .next(&[NoOffset], &deleted)
            .or_else(|| group.index.next(&[Added, Joined], &deleted));
        if deleted.number(Field::Count) == Some(0) {
            group.remark(Harmless::Deleted, &[deleted]);
        } else {
            let evidence = [deleted].into_iter().chain(returned).collect();
            let confidence = if returned.is_some() { High } else { Low };
            group.report(Finding::new(
                Cause::OffsetsDeleted,
                confidence,
                keys::DELETED_ON_REQUEST,
                evidence,
            ));
        }
    }
    group.attribute(&[NoOffset, GroupDeleted], ANY_TIME_MS, |finding, _, _| {
        finding.cause == Cause::OffsetsDeleted
    });
}
