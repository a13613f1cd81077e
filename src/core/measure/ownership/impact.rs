//! The records that a run has repeated and skipped, and its unconsumed time.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::base::collect::Collect;
use orrery_model::base::time::Millis;
use orrery_model::client::Impact;
use orrery_model::client::ownership_log::{Entry, OwnershipLog};
use orrery_model::sim::Simulation;
use orrery_scenario::Scenario;
use serde::Serialize;

use super::{Ownership, RecordCounts};

/// The impact on all simulated consumers so far.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct RunImpact {
    /// The virtual time up to which it is counted.
    pub counted_until_ms: Millis,
    #[serde(flatten)]
    pub total: Harm,
    /// Sorted by id.
    pub groups: Vec<GroupImpact>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct GroupImpact {
    pub group_id: Arc<str>,
    #[serde(flatten)]
    pub harm: Harm,
}

/// Records are counted only where they are [simulated](Ownership::workload), and the history is whole.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "ImpactTotals"))]
#[serde(rename_all = "camelCase")]
pub struct Harm {
    pub repeated_records: Option<u64>,
    pub skipped_records: Option<u64>,
    /// Further records that a consumer's crash may have skipped.
    pub records_at_risk: Option<u64>,
    /// The time without a consumer, summed over all partitions.
    pub unconsumed_ms: Millis,
}

impl RunImpact {
    /// Continues a run that has reached its last step, so that the impact of that step is counted too.
    pub fn of_run(scenario: &Scenario, last: &mut Simulation) -> Self {
        // If the simulation stops at a limit, the impact is counted up to that time.
        _ = last.advance_to(scenario.settled_end().max(last.now()));
        Self::of(last)
    }

    pub fn of(simulation: &Simulation) -> Self {
        let log = simulation.clients().ownership_log();
        let has_records = log.entries().any(
            |(_, entry)| matches!(entry, Entry::Owned(_, owned) if owned.status.rates.is_some()),
        );
        let is_counted = has_records && log.truncated_at().is_none();
        let histories = Ownership::of_groups(simulation, |_| is_counted);
        let counts = histories.filter_map(|(id, one)| Some((id, record_counts(&one)?))).into_map();
        let group = |(group_id, impact): (Arc<str>, Impact)| {
            let counts = counts.get(&group_id);
            let harm = Harm {
                repeated_records: counts.map(|counts| counts.repeated),
                skipped_records: counts.map(|counts| counts.skipped),
                records_at_risk: counts.map(|counts| counts.at_risk),
                unconsumed_ms: impact.partitions.values().map(|stats| stats.unread_ms).sum(),
            };
            GroupImpact { group_id, harm }
        };
        let groups = Vec::from_iter(simulation.impact().into_iter().map(group));
        let sum = |of: fn(&Harm) -> Option<u64>| {
            groups.iter().try_fold(0, |sum: u64, group| Some(sum.saturating_add(of(&group.harm)?)))
        };
        let total = Harm {
            repeated_records: sum(|harm| harm.repeated_records),
            skipped_records: sum(|harm| harm.skipped_records),
            records_at_risk: sum(|harm| harm.records_at_risk),
            unconsumed_ms: groups.iter().map(|group| group.harm.unconsumed_ms).sum(),
        };
        Self { counted_until_ms: simulation.now(), total, groups }
    }
}

fn record_counts(history: &Ownership) -> Option<RecordCounts> {
    history.workload?;
    let rows = history.rows.iter();
    let counts = rows.filter_map(|row| history.record_counts(row, history.end));
    Some(counts.fold(RecordCounts::default(), RecordCounts::plus))
}

/// The entries that concern each group, so that no replay visits those of all others.
pub(super) fn by_group(log: &OwnershipLog) -> BTreeMap<&str, Vec<&(Millis, Entry)>> {
    let (mut all, mut topics) = (BTreeMap::<&str, Vec<_>>::new(), None);
    let mut last_groups = BTreeMap::new();
    for logged in log.entries() {
        let (consumer, group) = match &logged.1 {
            Entry::Topics(_) => {
                topics = Some(logged);
                all.values_mut().for_each(|entries| entries.push(logged));
                continue;
            }
            Entry::Subscribed(group, ..) => (None, &**group),
            Entry::Owned(id, owned) => (Some((&**id, true)), &*owned.group),
            Entry::Reads(id, reads) => (Some((&**id, false)), &*reads.group),
        };
        // A consumer that restarts in another group ends its entry of this kind in the former one.
        let former = consumer.and_then(|key| last_groups.insert(key, group));
        for group in former.filter(|former| *former != group).into_iter().chain([group]) {
            all.entry(group).or_insert_with(|| Vec::from_iter(topics)).push(logged);
        }
    }
    all
}
