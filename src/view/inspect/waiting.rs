//! What a group waits for in its current state.

use super::coordinator::{coordinator_of, live_coordinator, name_list};
use super::pending::deadlines;
use super::{Membership, ResidentState, consumer_group, consumers, reconciliation, session_ends};
use crate::base::cast::u64_of;
use crate::base::messages::{Key, Message, keys};
use crate::base::time::Millis;
use crate::client::{Pause, State};
use crate::sim::Simulation;

/// One sentence on what `group` waits for. Countdowns start at `now`, which may be later than the
/// simulation's last event.
#[must_use]
pub fn waiting_for(simulation: &Simulation, group: &str, now: Millis) -> Message {
    let query = Query {
        simulation,
        group,
        now,
    };
    let Some(broker) = live_coordinator(simulation.system(), group) else {
        return query.failover();
    };
    if let Some(described) = consumer_group(simulation.system(), group) {
        let sessions = session_ends(simulation.system(), group);
        let unresponsive = query.unresponsive_member(|id| sessions.get(id).copied());
        return unresponsive.unwrap_or_else(|| reconciliation::waiting_for(&described));
    }
    let Some(membership) = Membership::of(simulation.system(), group) else {
        return Message::new(keys::INSPECT_WAIT_FIRST_JOIN).with("broker", &*broker);
    };
    let session_end = |id: &str| {
        membership
            .members
            .iter()
            .find(|member| member.id == id)?
            .session_ends
    };
    match membership.state {
        ResidentState::Absent | ResidentState::Empty => Message::new(keys::INSPECT_WAIT_EMPTY),
        ResidentState::Preparing => query.join_phase(&membership, &broker),
        ResidentState::Completing => {
            let leader = membership
                .members
                .iter()
                .find(|member| member.id == membership.leader);
            Message::new(keys::INSPECT_WAIT_SYNC).with(
                "leader",
                leader.map_or(membership.leader, |member| member.client_id),
            )
        }
        _ => query.unresponsive_member(session_end).unwrap_or_else(|| {
            Message::new(keys::INSPECT_WAIT_STABLE)
                .with("generation", membership.generation.to_string())
                .with("members", u64_of(membership.members.len()))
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
        let system = self.simulation.system();
        let coordinator = coordinator_of(system, self.group);
        let election = deadlines(system).into_iter().find_map(|timer| {
            let key = match timer.what {
                "broker-session" if coordinator.as_ref() == Some(&timer.broker) => {
                    keys::INSPECT_WAIT_BROKER_SESSION
                }
                "lease" => keys::INSPECT_WAIT_LEASE,
                _ => return None,
            };
            Some(self.countdown(key, timer.at))
        });
        election.unwrap_or_else(|| Message::new(keys::INSPECT_WAIT_COORDINATOR))
    }

    fn join_phase(&self, membership: &Membership<'_>, broker: &str) -> Message {
        let mut missing: Vec<_> = membership
            .members
            .iter()
            .filter(|member| member.pending_request != Some("JoinGroup"))
            .map(|member| member.client_id)
            .collect();
        missing.sort_unstable();
        let timer = deadlines(self.simulation.system())
            .into_iter()
            .find(|timer| {
                *timer.broker == *broker
                    && timer.group.as_deref() == Some(self.group)
                    && matches!(timer.what, "round" | "initial-delay" | "join-phase")
            });
        match timer {
            None => Message::new(keys::INSPECT_WAIT_NO_DEADLINE),
            Some(timer) if missing.is_empty() => self.countdown(keys::INSPECT_WAIT_JOIN, timer.at),
            Some(timer) => self
                .countdown(keys::INSPECT_WAIT_REJOIN, timer.at)
                .with("members", name_list(&missing)),
        }
    }

    /// The first member whose consumer has stopped or paused to be removed.
    fn unresponsive_member(&self, session_end: impl Fn(&str) -> Option<Millis>) -> Option<Message> {
        let removals = consumers::of_group(self.simulation, self.group)
            .filter(|consumer| matches!(consumer.state(), State::Paused | State::Dead))
            .filter_map(|consumer| {
                let session_end = session_end(consumer.member_id())?;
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
        let tenths = deadline.saturating_sub(self.now).div_ceil(100);
        Message::new(key).with("seconds", format!("{}.{}", tenths / 10, tenths % 10))
    }
}
