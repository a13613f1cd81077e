//! Redacts the results of assignors.

use std::sync::Arc;

use orrery_model::assignor::{Difference, Report};
use orrery_model::base::pseudonyms::Pseudonyms;

/// Replaces member ids and topics. Assignors sort by them, so this must follow the assignment.
pub fn redact_assignments<'r>(
    reports: impl IntoIterator<Item = &'r mut Report>,
    differences: &mut [Difference],
) {
    let mut pseudonyms = Pseudonyms::default();
    let mut replace = |kind, name: &mut Arc<str>| *name = pseudonyms.of(kind, &**name).clone();
    for report in reports {
        for member in &mut report.members {
            replace("member", &mut member.member_id);
            for owned in &mut member.topics {
                replace("topic", &mut owned.topic);
            }
        }
        for row in &mut report.partitions {
            replace("topic", &mut row.topic);
            for member in row.from.iter_mut().chain([&mut row.to]) {
                replace("member", member);
            }
        }
    }
    for row in differences {
        replace("topic", &mut row.topic);
        for member in row.left.iter_mut().chain(&mut row.right) {
            replace("member", member);
        }
    }
}
