//! Adds what a lab has seen of real consumers to a group's state.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_measure::ownership::{Consumption, Observed};
use orrery_model::base::collect::Collect;
use orrery_model::base::duration;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_session::view::inspect::Activity;

use super::state::{Member, PartitionState};
use crate::keys;

/// The lab has only the present lag of a partition, so it is not shown for an earlier time.
const PRESENT_MS: Millis = 3_000;
/// Twice the default of `auto.commit.interval.ms`.
const NOTABLE_WAIT_MS: Millis = 10_000;

pub(super) fn apply(
    observed: &Observed,
    now: Millis,
    members: &mut [Member],
    partitions: &mut [PartitionState],
) {
    let is_present = observed.end <= now + PRESENT_MS;
    let rows: BTreeMap<_, _> =
        observed.rows.iter().map(|row| ((&row.topic, row.partition), row)).into_map();
    let stopped = observed
        .members
        .iter()
        .filter(|member| member.stopped_at.is_some_and(|at| is_present || at <= now));
    let stopped = stopped.map(|member| &member.name).into_set();
    for member in members.iter_mut().filter(|member| stopped.contains(&member.id)) {
        member.activity = Activity::Stopped;
    }
    // The longest wait of each member, and whether it is a stall.
    let mut waits = BTreeMap::<Arc<str>, (bool, Millis)>::new();
    for state in partitions {
        state.owners.retain(|owner| !stopped.contains(owner));
        let Some(row) = rows.get(&(&state.partition.topic, state.partition.partition)) else {
            continue;
        };
        let span = row.spans.iter().rfind(|(start, _)| is_present || *start <= now);
        let consumption = span.map(|(_, consumption)| *consumption);
        state.is_stalled = matches!(consumption, Some(Consumption::Stalled(_)));
        state.lag = is_present.then_some(row.lag);
        for owner in &state.owners {
            let wait = waits.entry(owner.clone()).or_default();
            *wait = (state.is_stalled, if is_present { row.waiting_ms } else { 0 }).max(*wait);
        }
        if matches!(consumption, Some(Consumption::Duplicate(..))) {
            // A fetch does not say which consumer sent it.
            state.owners.push("?".into());
        }
    }
    for member in members.iter_mut().filter(|member| member.activity == Activity::Reading) {
        let (is_stalled, ms) = waits.get(&member.id).copied().unwrap_or_default();
        if is_stalled {
            member.activity = Activity::Stalled;
        }
        if ms >= NOTABLE_WAIT_MS || is_stalled && is_present {
            member.described = Some(
                Message::new(keys::FIGURE_NO_PROGRESS)
                    .with("seconds", duration::seconds_passed(ms)),
            );
        }
    }
}
