//! Whether a cluster is at rest, so that an action's window holds nothing of the start or of an earlier action.

use orrery_model::base::collect::Collect;
use orrery_model::client::{Consumer, State};
use orrery_model::sim::Simulation;

fn running(simulation: &Simulation) -> impl Iterator<Item = &Consumer> {
    let consumers = simulation.clients().iter().map(|(_, consumer)| consumer);
    consumers.filter(|consumer| !matches!(consumer.state(), State::Dead | State::Fenced))
}

/// Whether a group's members are its running consumers, and these are stable and consume all its partitions.
#[must_use]
pub fn is_stable(simulation: &Simulation, group: &str) -> bool {
    let own =
        Vec::from_iter(running(simulation).filter(|consumer| *consumer.settings().group == *group));
    let members =
        simulation.cluster().resident_group(group).map_or(0, |group| group.member_count());
    members == own.len()
        && own.iter().all(|consumer| consumer.state() == State::Stable)
        && (own.is_empty() || simulation.clients().unconsumed(group) == 0)
}

/// Whether every group whose consumers commit by themselves has done so. Until then, a new owner starts where `auto.offset.reset` says.
#[must_use]
pub fn has_committed(simulation: &Simulation) -> bool {
    let committing = running(simulation).filter(|consumer| {
        // A stable member without partitions has nothing to commit.
        let is_idle =
            consumer.state() == State::Stable && consumer.positions().partitions().next().is_none();
        consumer.settings().auto_commit_interval_ms.is_some() && !is_idle
    });
    let groups = committing.map(|consumer| &consumer.settings().group).into_set();
    // During a move no coordinator has the group, and only its consumers know of their commits.
    let knowing = running(simulation).filter(|own| own.positions().commits().next().is_some());
    let known = knowing.map(|consumer| &consumer.settings().group).into_set();
    groups.difference(&known).all(|id| {
        simulation.cluster().resident_group(id).is_some_and(|group| !group.offsets().is_empty())
    })
}
