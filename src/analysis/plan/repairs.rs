//! The files of a volume that must be repaired before its brokers restart.

use std::collections::BTreeMap;

use orrery_model::base::messages::Arg;

use super::health::PRODUCER_ID_REUSE;
use crate::volume::Finding;

const UNLOADED_OFFSETS: [&str; 2] = ["offsets-file-refused", "offsets-in-old-shape"];

/// Each repair has the code of the finding that describes it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Repairs {
    /// The groups whose offsets a new coordinator would not load.
    pub(crate) offsets: Vec<(String, &'static str)>,
    /// The brokers that would assign producer ids again.
    pub(crate) producer_ids: Vec<(String, &'static str)>,
    /// The number of findings that the repairs resolve.
    pub(super) findings: u32,
}

impl Repairs {
    /// Picks them from the findings of a volume.
    #[must_use]
    pub fn of(findings: &[Finding]) -> Self {
        let (mut offsets, mut producer_ids, mut count) = (BTreeMap::new(), BTreeMap::new(), 0);
        for finding in findings {
            let (repairs, name) = match finding.code() {
                code if UNLOADED_OFFSETS.contains(&code) => (&mut offsets, finding.groups.first()),
                code if PRODUCER_ID_REUSE.contains(&code) => (&mut producer_ids, broker(finding)),
                _ => continue,
            };
            repairs.extend(name.map(|name| (name.clone(), finding.code())));
            count += 1;
        }
        Self {
            offsets: Vec::from_iter(offsets),
            producer_ids: Vec::from_iter(producer_ids),
            findings: count,
        }
    }
}

fn broker(finding: &Finding) -> Option<&String> {
    finding.message.args.iter().find_map(|arg| match arg {
        ("broker", Arg::Text(broker)) => Some(broker),
        _ => None,
    })
}
