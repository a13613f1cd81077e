//! The simulated consumers of one group.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::base::names::natural_key;
use orrery_model::base::sort::Sort;
use orrery_model::client::{Consumer, MemberState, Pause, Settings, State, TrafficFilter};
use orrery_model::protocol::api::ErrorCode;
use orrery_model::sim::Simulation;

use super::{Activity, CoordinatorView, client_ids};

/// One simulated consumer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsumerDetail {
    /// Its id in the simulation.
    pub id: Arc<str>,
    /// What it is doing.
    pub activity: Activity,
    /// The partitions that it owns, by topic.
    pub partitions: BTreeMap<Arc<str>, Vec<i32>>,
    /// Its configuration.
    pub settings: Settings,
    /// The filter that selects all of its traffic.
    pub traffic: TrafficFilter,
    /// Whether a network fault with that filter is active.
    pub has_fault: bool,
    /// Set if it is out of the group and cannot rejoin yet. It has then lost its `partitions`.
    pub departure: Option<Departure>,
    /// The error of the ConsumerGroupHeartbeat that stopped it.
    pub fatal_error: Option<ErrorCode>,
}

/// How a paused or disconnected consumer lost its membership.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Departure {
    /// It did not poll within `max.poll.interval.ms`.
    PollTimeout,
    /// The coordinator has removed it, or never knew it.
    Removed,
}

/// The consumers of `group`, with `orders-2` before `orders-10`.
#[must_use]
pub fn consumers(simulation: &Simulation, group: &str) -> Vec<ConsumerDetail> {
    let members = client_ids(simulation.system(), group);
    let coordinator = CoordinatorView::new(simulation.system(), group);
    let detail = |consumer: &Consumer| {
        let mut partitions: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for owned in consumer.positions().partitions() {
            partitions.entry(owned.topic.clone()).or_default().push(owned.partition);
        }
        let traffic =
            TrafficFilter { client: Some(consumer.id().to_string()), ..TrafficFilter::default() };
        let has_fault = has_fault(simulation, &traffic);
        let is_stuck = has_fault || consumer.state() == State::Paused;
        ConsumerDetail {
            departure: is_stuck
                .then(|| departure(consumer, members.as_ref(), simulation.now()))
                .flatten(),
            fatal_error: consumer
                .last_error()
                .filter(|_| consumer.member_state() == Some(MemberState::Fatal)),
            id: consumer.id().clone(),
            activity: coordinator.activity(consumer),
            partitions,
            settings: consumer.settings().clone(),
            has_fault,
            traffic,
        }
    };
    let mut details: Vec<_> = of_group(simulation, group).map(detail).collect();
    details.order_by_cached_key(|detail| natural_key(&detail.id));
    details
}

/// Whether a network fault with exactly this filter is active, so that healing the filter ends it.
#[must_use]
pub fn has_fault(simulation: &Simulation, traffic: &TrafficFilter) -> bool {
    simulation.clients().active_faults().any(|fault| fault.between == *traffic)
}

/// Formats ascending partition numbers as `0–2, 5`.
#[must_use]
pub fn ranges<N: Copy + Into<i64>>(numbers: &[N]) -> String {
    let numbers: Vec<i64> = numbers.iter().map(|number| (*number).into()).collect();
    let runs = numbers.chunk_by(|left, right| left + 1 == *right).filter_map(|run| match run {
        [first, .., last] => Some(format!("{first}–{last}")),
        single => single.first().map(i64::to_string),
    });
    runs.collect::<Vec<_>>().join(", ")
}

pub(super) fn of_group<'s>(
    simulation: &'s Simulation,
    group: &str,
) -> impl Iterator<Item = &'s Consumer> {
    let all = simulation.clients().iter().map(|(_, consumer)| consumer);
    all.filter(move |consumer| *consumer.settings().group == *group)
}

fn departure(
    consumer: &Consumer,
    members: Option<&BTreeMap<Arc<str>, Arc<str>>>,
    now: u64,
) -> Option<Departure> {
    let id: &str = consumer.member_id();
    if let Some((Pause::Poll, since)) = consumer.paused()
        && (id.is_empty() || consumer.member_state() == Some(MemberState::Stale))
        && now >= since + u64::from(consumer.settings().max_poll_interval_ms)
    {
        return Some(Departure::PollTimeout);
    }
    let is_member = members?.contains_key(id);
    (!is_member && consumer.assignments_received() > 0).then_some(Departure::Removed)
}
