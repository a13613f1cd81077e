//! The groups on which brokers disagree while some have kaas' rules and others those of a design.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_model::base::cast::u32_of;
use orrery_model::kaas::assignment::{Assignment, Health};
use orrery_model::kaas::ownership::View;
use orrery_model::protocol::design::Rules;

/// How many of the groups get two different coordinators at some point of a rolling upgrade.
///
/// Each broker is down in turn. Its pins are then removed, as kaas' controller would do.
pub(crate) fn disputed_groups(
    assignment: &Assignment,
    groups: &BTreeSet<Arc<str>>,
    design: Rules,
) -> u32 {
    let alive = assignment.brokers.iter().filter(|row| row.health == Health::Alive);
    let mut disputed = BTreeSet::new();
    for down in alive.map(|row| Some(row.id.as_str())).chain([None]) {
        let mut file = assignment.clone();
        let rows = file.brokers.iter_mut().filter(|row| Some(row.id.as_str()) == down);
        rows.for_each(|row| row.health = Health::Dead);
        file.consumer_groups.retain(|entry| Some(&*entry.broker) != down);
        let file = Arc::new(file);
        let [old, new] = [design.released(), design].map(|design| View::new(file.clone(), &design));
        disputed.extend(groups.iter().filter(|id| old.coordinator(id) != new.coordinator(id)));
    }
    u32_of(disputed.len())
}
