//! The consumers of a lab that are not simulated. Only their coordinator's view of them is known.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::base::collect::Collect;
use orrery_model::base::time::Millis;
use orrery_model::client::State;
use orrery_model::protocol::group::GroupState;
use orrery_model::sim::Simulation;

use super::{ConsumerCounts, ConsumerStatus};
use crate::view::inspect::Activity;

/// The members whose process a running lab has seen end, each with the time.
pub(super) type Stopped = BTreeMap<Arc<str>, Millis>;

/// A group of either protocol.
struct Group {
    /// The generation or group epoch.
    generation: i32,
    /// Each member with its client id.
    members: Vec<(Arc<str>, ConsumerStatus)>,
}

/// A group's members apart from the `simulated` ones, and how they have changed since `before`.
pub(super) fn of_group(
    before: &Simulation,
    now: &Simulation,
    group: &str,
    simulated: &[ConsumerStatus],
    stopped: &Stopped,
) -> Option<(Vec<ConsumerStatus>, ConsumerCounts)> {
    let current = Group::of(now, group).or_else(|| Group::last_known(before, now, group))?;
    let simulated: BTreeSet<_> = simulated
        .iter()
        .filter_map(|status| now.clients().get(&status.id))
        .map(|client| client.settings().client_id.as_ref().unwrap_or(client.id()))
        .into_set();
    let members = current.members.into_iter();
    let real = members.filter(|(client_id, _)| !simulated.contains(client_id));
    let statuses = Vec::from_iter(real.map(|(_, status)| match stopped.get(&status.id) {
        Some(at) if *at <= now.now() => ConsumerStatus {
            state: State::Dead,
            reading: false,
            activity: Activity::Stopped,
            ..status
        },
        _ => status,
    }));
    let mut counts = ConsumerCounts::default();
    if let Some(earlier) = Group::of(before, group) {
        let has_moved = before.cluster().coordinator(group) != now.cluster().coordinator(group);
        let reading = statuses.iter().filter(|status| status.reading).count();
        counts.rejoining = statuses
            .iter()
            .filter(|status| !status.reading && status.activity != Activity::Stopped)
            .count();
        // kaas keeps no members when a group moves, and its generations start again.
        if earlier.generation != current.generation || (has_moved && now.system().kaas().is_ok()) {
            counts.rejoined = reading;
        } else if has_moved {
            counts.carried_on = reading;
        }
    }
    (!statuses.is_empty()).then_some((statuses, counts))
}

impl Group {
    /// The members from `before`, while the group has no running coordinator.
    fn last_known(before: &Simulation, now: &Simulation, id: &str) -> Option<Self> {
        let mut group = Self::of(before, id)?;
        for (_, status) in &mut group.members {
            (status.state, status.reading) = (State::Rediscovering, false);
            status.activity = Activity::FindingCoordinator;
        }
        let cluster = now.cluster();
        let is_served = cluster
            .coordinator_of(id)
            .is_some_and(|broker| cluster.live_brokers().contains(&broker));
        (!is_served).then_some(group)
    }

    fn of(simulation: &Simulation, id: &str) -> Option<Self> {
        let group = simulation.cluster().resident_group(id)?;
        let members = if let Some(group) = group.consumer_group() {
            let members = group.members.iter().map(|member| {
                let is_reconciled = member.member_epoch == group.assignment_epoch
                    && member.assignment == member.target_assignment;
                member_status(
                    &member.client_id,
                    &member.member_id,
                    is_reconciled,
                    member.assignment.is_empty(),
                )
            });
            members.collect()
        } else {
            let is_stable = group.state() == GroupState::Stable;
            let (members, assigned) = (group.members().into_iter(), group.assigned_partitions());
            members
                .map(|member| {
                    member_status(
                        member.client_id,
                        member.id,
                        is_stable,
                        assigned.get(member.id).is_some_and(Vec::is_empty),
                    )
                })
                .collect()
        };
        Some(Self { generation: group.generation(), members })
    }
}

fn member_status(
    client_id: &str,
    id: &str,
    reading: bool,
    is_idle: bool,
) -> (Arc<str>, ConsumerStatus) {
    let (state, activity) = match (reading, is_idle) {
        (true, false) => (State::Stable, Activity::Reading),
        (true, true) => (State::Stable, Activity::Idle),
        (false, _) => (State::Rebalancing, Activity::Joining),
    };
    let id = id.into();
    (client_id.into(), ConsumerStatus { id, state, reading, activity })
}
