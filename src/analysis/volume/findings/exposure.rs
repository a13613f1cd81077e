//! The groups whose consumers must stop before a finding's steps restart a broker.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::kaas::ownership::View;

use super::{Finding, Source};

/// With more groups, a step describes them, because each finding would repeat the list.
const GROUPS_MAX: usize = 200;

/// By the broker that restarts.
#[derive(Default)]
pub(super) struct Exposure(BTreeMap<Arc<str>, Arc<[String]>>);

impl Exposure {
    pub fn of(findings: &[Finding], source: Source<'_>) -> Self {
        let restarts = findings.iter().filter(|one| one.kind.restarts_broker());
        let brokers = BTreeSet::from_iter(restarts.filter_map(Finding::acted_on));
        let view = source.view.filter(|_| source.has_all_groups);
        let of_broker = |id: &Arc<str>| {
            let groups = source
                .groups
                .iter()
                .map(|group| group.resolve(source.volume).id);
            Some((id.clone(), exposed_groups(view?, id, groups)?.into()))
        };
        Self(brokers.into_iter().filter_map(of_broker).collect())
    }

    pub fn added_to(&self, mut finding: Finding) -> Finding {
        let broker = finding
            .acted_on()
            .filter(|_| finding.kind.restarts_broker());
        if let Some(groups) = broker.and_then(|id| self.0.get(id)) {
            finding.set_exposed(groups.clone());
        }
        finding
    }
}

/// The broker's own groups move away. A deleted pod can also leave the broker list, which moves any group without a pin.
/// `None` without any, or with too many.
fn exposed_groups<'v>(
    view: &View,
    broker: &str,
    groups: impl Iterator<Item = &'v str>,
) -> Option<Vec<String>> {
    let exposed = groups.filter(|id| view.entry(id).is_none_or(|pinned| pinned == broker));
    let exposed = Vec::from_iter(exposed.take(GROUPS_MAX + 1).map(str::to_owned));
    (1..=GROUPS_MAX).contains(&exposed.len()).then_some(exposed)
}
