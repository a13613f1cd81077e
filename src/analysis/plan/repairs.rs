//! The files of a volume that must be repaired before its brokers restart.

use std::collections::{BTreeMap, BTreeSet};

use crate::answer::Fix;
use crate::registry;
use crate::volume::Problem;

/// The groups and brokers whose files are damaged.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Repairs {
    /// The groups whose offsets a new coordinator would not load.
    pub(crate) offsets: Vec<(String, Option<Fix>)>,
    /// The brokers that would assign producer ids again.
    pub(crate) producer_ids: Vec<String>,
    /// The groups whose commits may not reach their files.
    pub(super) unstored: Vec<String>,
    /// The number of findings that the repairs resolve.
    pub(super) findings: u32,
}

impl Repairs {
    /// Collects the necessary repairs from the findings of a volume.
    #[must_use]
    pub fn of(findings: &[Problem]) -> Self {
        let (mut offsets, mut producer_ids, mut count) = (BTreeMap::new(), BTreeSet::new(), 0);
        let mut unstored = BTreeSet::new();
        for finding in findings {
            if finding.kind.has_unloadable_offsets() {
                let fix = finding.facts().fix;
                offsets.extend(finding.group().map(|id| (id.to_owned(), fix)));
            } else if finding.kind.reuses_producer_ids() {
                producer_ids.extend(finding.broker().map(str::to_owned));
            } else {
                let is_unstored = finding.kind.is_like(registry::GROUP_ID_IS_A_PATH)
                    || finding.kind == registry::DIRECTORY_NAMED_LIKE_GROUP;
                unstored.extend(finding.group().filter(|_| is_unstored).map(str::to_owned));
                continue;
            }
            count += 1;
        }
        Self {
            offsets: Vec::from_iter(offsets),
            producer_ids: Vec::from_iter(producer_ids),
            unstored: Vec::from_iter(unstored),
            findings: count,
        }
    }
}
