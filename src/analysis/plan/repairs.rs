//! The files of a volume that must be repaired before its brokers restart.

use std::collections::BTreeMap;

use crate::volume::{Finding, FindingKind};

/// Each repair has the kind of the finding that describes it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Repairs {
    /// The groups whose offsets a new coordinator would not load.
    pub(crate) offsets: Vec<(String, &'static FindingKind)>,
    /// The brokers that would assign producer ids again.
    pub(crate) producer_ids: Vec<(String, &'static FindingKind)>,
    /// The number of findings that the repairs resolve.
    pub(super) findings: u32,
}

impl Repairs {
    /// Picks them from the findings of a volume.
    #[must_use]
    pub fn of(findings: &[Finding]) -> Self {
        let (mut offsets, mut producer_ids, mut count) = (BTreeMap::new(), BTreeMap::new(), 0);
        for finding in findings {
            let (repairs, name) = if finding.kind.has_unloadable_offsets() {
                (&mut offsets, finding.group())
            } else if finding.kind.reuses_producer_ids() {
                (&mut producer_ids, finding.broker())
            } else {
                continue;
            };
            repairs.extend(name.map(|name| (name.to_owned(), finding.kind)));
            count += 1;
        }
        Self {
            offsets: Vec::from_iter(offsets),
            producer_ids: Vec::from_iter(producer_ids),
            findings: count,
        }
    }
}
