//! Counts groups per coordinator and per ownership tier.

use std::collections::BTreeMap;

use orrery_model::base::cast::{u32_of, usize_of};
use orrery_model::base::limits::BROKERS_MAX;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::View;
use orrery_model::kaas::routing::Brokers;

use crate::evidence::groups::Group;
use crate::problem::ItemList;
use crate::volume::report::{Totals, file_report};

/// Running counts over the groups added so far.
#[derive(Default)]
pub(crate) struct GroupCounts {
    /// Group totals. The transaction and finding counts stay 0.
    pub totals: Totals,
    /// Load per coordinator, including brokers that appear only in entries.
    pub loads: BTreeMap<String, Load>,
    /// Groups pinned to a dead or unlisted broker.
    pub unserved_entries: u32,
    /// Groups placed by hash.
    pub by_hash: ItemList,
    /// Groups placed by hash on a fallback broker, keyed by the slots of (home, fallback).
    pub on_fallback: BTreeMap<(u32, u32), ItemList>,
    /// The projected load of each dead or draining broker once it is alive again.
    pub projections: Vec<ProjectedLoad>,
}

/// The number of groups that one broker coordinates.
#[derive(Clone, Copy, Default)]
pub(crate) struct Load {
    /// All groups.
    pub groups: u32,
    /// Groups pinned by an entry.
    pub explicit: u32,
}

/// The projected load of a dead or draining broker once it is alive again.
pub(crate) struct ProjectedLoad {
    /// Broker id.
    pub broker: String,
    /// Current health.
    pub health: Health,
    /// The broker set with this broker alive.
    brokers: Brokers,
    /// Groups that the broker would coordinate.
    pub groups: u32,
    /// Groups that it would coordinate if no group were pinned.
    by_hash: u32,
}

impl ProjectedLoad {
    /// Whether entries would keep the broker below three quarters of an even share of all groups.
    pub fn is_light(&self, all_groups: u32) -> bool {
        let even = all_groups / u32_of(self.brokers.alive().len()).max(1);
        self.groups < self.by_hash && self.groups < even - even / 4
    }

    fn add(&mut self, group: &str, pinned: Option<&str>) {
        let route = self.brokers.route(group);
        let hashed = route.coordinator.and_then(|at| self.brokers.id(at));
        self.by_hash += u32::from(hashed == Some(&self.broker));
        self.groups += u32::from(pinned.or(hashed) == Some(&self.broker));
    }
}

impl GroupCounts {
    /// Starts with no groups.
    pub fn new(view: Option<&View>) -> Self {
        let ids = view.map(distinct_brokers).unwrap_or_default();
        // Bounded because each projection hashes every group.
        let ids = ids.into_iter().take(usize_of(BROKERS_MAX));
        let projection = ids.filter_map(|id| {
            let view = view?;
            let health = view.health(id).filter(|health| *health != Health::Alive)?;
            Some(ProjectedLoad {
                broker: id.to_owned(),
                health,
                brokers: view.brokers().clone().with_alive(id, true),
                groups: 0,
                by_hash: 0,
            })
        });
        Self { projections: projection.collect(), ..Self::default() }
    }

    /// Counts one more group.
    pub fn add(&mut self, view: Option<&View>, group: &Group<'_>) {
        let totals = &mut self.totals;
        totals.groups += 1;
        totals.entries += group.entries.map_or(0, |entries| entries.count);
        if let Some(file) = group.file {
            totals.files += 1;
            totals.offsets += file_report(file).reachable_offsets;
        }
        let Some(view) = view else {
            totals.unserved += 1;
            return;
        };
        // The entry is known already, which saves a lookup in the view.
        let entries = &view.assignment().consumer_groups;
        let entry = group.entries.and_then(|at| entries.get(usize_of(at.first)));
        let pinned = entry.map(|entry| &*entry.broker);
        let owner = pinned.or_else(|| view.hash_answer(group.id));
        let is_served = owner.is_some_and(|broker| view.serves(broker));
        let is_explicit = pinned.is_some();
        totals.unserved += u32::from(!is_served);
        totals.explicit += u32::from(is_explicit);
        totals.hash += u32::from(!is_explicit && owner.is_some());
        if let Some(broker) = owner {
            let load = match self.loads.get_mut(broker) {
                Some(load) => load,
                None => self.loads.entry(broker.to_owned()).or_default(),
            };
            load.groups += 1;
            load.explicit += u32::from(is_explicit);
        }
        for projection in &mut self.projections {
            projection.add(group.id, pinned);
        }
        if is_explicit {
            self.unserved_entries += u32::from(!is_served);
            return;
        }
        self.by_hash.add_group(group.id);
        let at = |broker| view.brokers().index_of(broker);
        let (home, broker) = (view.home(group.id), owner);
        if home != broker
            && let (Some(home), Some(broker)) = (home.and_then(at), broker.and_then(at))
        {
            let groups = self.on_fallback.entry((home, broker)).or_default();
            groups.add_group(group.id);
        }
    }
}

/// Broker ids in slot order, without duplicates.
pub(crate) fn distinct_brokers(view: &View) -> Vec<&str> {
    let mut ids: Vec<&str> = view.brokers().ids().iter().map(String::as_str).collect();
    ids.dedup();
    ids
}
