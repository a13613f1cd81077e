//! Finds the kaas brokers that are Ready, but refuse writes, act on an old assignment or do not answer.

use std::collections::BTreeMap;

use orrery_input::copy::Extras;
use orrery_input::volume::{Content, Volume};
use orrery_model::kaas::offsets::Fence;
use orrery_model::kaas::ownership::View;

use super::assignment::broker_finding;
use super::offsets::{current_fence, format_fence};
use crate::evidence::clock::Clock;
use crate::problem::Problem;
use crate::registry::{BROKER_NOT_ANSWERING, BROKER_ON_OLD_ASSIGNMENT, BROKER_WITHOUT_HEARTBEATS};

/// A broker refuses writes after 3 s without a heartbeat. A shorter gap than this is usual while the controller changes.
const HEARTBEAT_MS_MAX: u64 = 10_000;
/// A broker looks for a new assignment every second, and a shared volume may show it late.
const LOAD_MS_MAX: i64 = 60_000;

pub(super) fn findings(
    volume: &Volume,
    view: &View,
    clock: &Clock,
    extras: &Extras,
) -> Vec<Problem> {
    let Some(Content::Loaded(file)) = &volume.assignment else {
        return Vec::new();
    };
    let cut_off = extras.healthz.iter().filter_map(|(id, health)| {
        let state = match health.heartbeat_age_ms {
            // The first heartbeat arrives seconds before a pod is Ready, and only Ready pods are asked.
            None => "never",
            Some(..=HEARTBEAT_MS_MAX) => return None,
            Some(_) => "stale",
        };
        let finding = broker_finding(file, BROKER_WITHOUT_HEARTBEATS, id).with("state", state);
        Some(finding.with_coordinator(Some(&view.assignment().controller)))
    });
    let current = current_fence(view);
    let behind = loaded_assignments(volume, view, clock, extras)
        .into_iter()
        .filter(|(_, loaded)| *loaded < current)
        .map(|(id, loaded)| {
            broker_finding(file, BROKER_ON_OLD_ASSIGNMENT, id)
                .with("stamp", format_fence(loaded))
                .with("assignment", format_fence(current))
        });
    let silent = (extras.silent_brokers.iter())
        .filter(|_| !extras.may_block_healthz())
        .map(|id| broker_finding(file, BROKER_NOT_ANSWERING, id));
    cut_off.chain(behind).chain(silent).collect()
}

/// The assignment that each broker had, long after the present one was written: by its `/healthz`, or else by its latest commits.
fn loaded_assignments<'a>(
    volume: &'a Volume,
    view: &'a View,
    clock: &Clock,
    extras: &'a Extras,
) -> BTreeMap<&'a str, Fence> {
    let mut loaded = BTreeMap::new();
    let written_ms = clock.written_ms(volume.assignment_modified_ms).max(clock.assignment_ms);
    let Some(due_ms) = written_ms
        .map(|ms| ms.saturating_add(LOAD_MS_MAX))
        .filter(|ms| Some(*ms) <= clock.snapshot_ms)
    else {
        return loaded;
    };
    // A restored file has an old fence and a new time too, but it is seldom the only one of its broker, or written just now.
    for file in volume.groups.iter().filter(|file| {
        clock.written_ms(file.modified_ms) >= Some(due_ms) && clock.is_recent(file.modified_ms)
    }) {
        if let (Some(content), Some(id)) = (
            file.content.loaded().filter(|content| content.fence_at.is_some()),
            view.coordinator(&file.group_id),
        ) {
            let highest = loaded.entry(id).or_insert(content.fence);
            *highest = content.fence.max(*highest);
        }
    }
    loaded.extend(extras.healthz.iter().filter_map(|(id, health)| {
        let fence = Fence {
            controller_epoch: health.controller_epoch?,
            assignment_version: health.assignment_version?,
        };
        Some((&**id, fence))
    }));
    loaded
}
