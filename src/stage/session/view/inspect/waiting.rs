//! What a group waits for in its current state.

use std::cell::LazyCell;

use orrery_model::base::cast::u64_of;
use orrery_model::base::duration::seconds_left;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::natural_key;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::client::{Pause, State};
use orrery_model::protocol::Timer;
use orrery_model::protocol::api::ApiKey;
use orrery_model::protocol::group::{GroupState, Member};
use orrery_model::sim::Simulation;
use orrery_scenario::Flavor;

use super::coordinator::{live_coordinator, name_list};
use super::{consumers, reconciliation, session_ends};
use crate::keys;

/// One sentence on what `group` waits for. Countdowns start at `now`, which may be later than the
/// simulation's last event.
#[must_use]
pub fn waiting_for(simulation: &Simulation, group: &str, now: Millis) -> Message {
    let query = Query { simulation, group, now };
    let Some(broker) = live_coordinator(simulation.system(), group) else {
        return query.failover();
    };
    let Some(group) = simulation.cluster().resident_group(group) else {
        let broker = Flavor::of(simulation.system()).broker_name(&broker);
        return Message::new(keys::INSPECT_WAIT_FIRST_JOIN).with("broker", broker);
    };
    if let Some(described) = group.consumer_group() {
        let unresponsive = query.unresponsive_member();
        return unresponsive.unwrap_or_else(|| reconciliation::waiting_for(&described));
    }
    match group.state() {
        GroupState::Empty => Message::new(keys::INSPECT_WAIT_EMPTY),
        GroupState::PreparingRebalance => query.join_phase(&group.members()),
        GroupState::CompletingRebalance => {
            let (id, members) = (group.leader().unwrap_or_default(), group.members());
            let leader = members.iter().find(|member| **member.id == *id);
            Message::new(keys::INSPECT_WAIT_SYNC)
                .with("leader", leader.map_or(id, |member| member.client_id))
        }
        _ => query.unresponsive_member().unwrap_or_else(|| {
            Message::new(keys::INSPECT_WAIT_STABLE)
                .with("generation", group.generation().to_string())
                .with("members", u64_of(group.member_count()))
        }),
    }
}

struct Query<'s> {
    simulation: &'s Simulation,
    group: &'s str,
    now: Millis,
}

impl Query<'_> {
    fn failover(&self) -> Message {
        let cluster = self.simulation.cluster();
        let coordinator = cluster.coordinator(self.group);
        let election = cluster.timers().find_map(|timer| {
            let key = match timer.what {
                Timer::BrokerSession if coordinator == Some(&*timer.broker) => {
                    keys::INSPECT_WAIT_BROKER_SESSION
                }
                Timer::Lease => keys::INSPECT_WAIT_LEASE,
                _ => return None,
            };
            Some(self.countdown(key, timer.at))
        });
        election.unwrap_or_else(|| Message::new(keys::INSPECT_WAIT_COORDINATOR))
    }

    fn join_phase(&self, members: &[Member<'_>]) -> Message {
        let mut missing: Vec<_> = members
            .iter()
            .filter(|member| member.pending_request != Some(ApiKey::JoinGroup))
            .map(|member| &**member.client_id)
            .collect();
        missing.order_by_cached_key(|id| natural_key(id));
        let timers = self.simulation.cluster().group_timers(self.group);
        match timers.iter().find(|timer| timer.what.ends_join_phase()) {
            None => Message::new(keys::INSPECT_WAIT_NO_DEADLINE),
            Some(timer) if missing.is_empty() => self.countdown(keys::INSPECT_WAIT_JOIN, timer.at),
            Some(timer) => self
                .countdown(keys::INSPECT_WAIT_REJOIN, timer.at)
                .with("members", name_list(&missing)),
        }
    }

    /// A countdown to the next removal of a member whose consumer has stopped or paused.
    fn unresponsive_member(&self) -> Option<Message> {
        // Most groups have no such consumer, and their timers need not be searched.
        let sessions = LazyCell::new(|| session_ends(self.simulation.system(), self.group));
        let removals = consumers::of_group(self.simulation, self.group)
            .filter(|consumer| matches!(consumer.state(), State::Paused | State::Dead))
            .filter_map(|consumer| {
                let session_end = *sessions.get(consumer.member_id())?;
                let poll_deadline = match (consumer.state(), consumer.paused()) {
                    (State::Paused, Some((Pause::Poll, last_poll))) => {
                        Some(last_poll + Millis::from(consumer.settings().max_poll_interval_ms))
                    }
                    _ => None,
                };
                Some(match poll_deadline.filter(|at| *at > self.now) {
                    Some(at) => (at, keys::INSPECT_WAIT_POLL, consumer.id()),
                    None => (session_end, keys::INSPECT_WAIT_SESSION, consumer.id()),
                })
            });
        let (at, key, id) = removals.min()?;
        Some(self.countdown(key, at).with("consumer", &**id))
    }

    fn countdown(&self, key: Key, deadline: Millis) -> Message {
        let left = seconds_left(deadline.saturating_sub(self.now));
        Message::new(key).with("seconds", left)
    }
}
