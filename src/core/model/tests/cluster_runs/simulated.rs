//! Reads from the model's events what the recorder observed on the real cluster.

use std::collections::{BTreeMap, BTreeSet};

use orrery_model::protocol::api::ErrorCode;
use orrery_model::protocol::event::{Cause, Event, EventKind, PartitionOffset};

use super::Sequences;
use super::recording::Recording;

pub fn sequences(run: &Recording, events: &[Event]) -> Sequences {
    let mut sequences = Sequences::default();
    let mut owned: BTreeMap<&str, BTreeSet<i32>> = BTreeMap::new();
    for event in events {
        let consumer = event.client.as_deref().unwrap_or_default();
        let owned = owned.entry(consumer).or_default();
        match &event.what {
            EventKind::StateChanged { to, generation, .. } => {
                sequences.group_state(to.as_str(), *generation)
            }
            EventKind::ClientStateChanged { from, to, epoch } => {
                sequences.member_state(consumer, from.as_str(), to.as_str(), *epoch)
            }
            EventKind::CoordinatorFound { by } => {
                sequences.coordinator(consumer, **by == run.first_coordinator())
            }
            EventKind::ClientRefused { api, error, .. } => {
                sequences.error(consumer, api.as_str(), error)
            }
            EventKind::ClientCalled { api, .. } => {
                sequences.error(consumer, api.as_str(), "REBALANCE_IN_PROGRESS")
            }
            EventKind::ClientAssigned { partitions } => {
                sequences.partitions(run, consumer, "gains", &(&indexes(partitions) - owned));
                *owned = indexes(partitions);
            }
            // A killed process calls no listener.
            EventKind::PartitionsGivenUp { .. }
                if run.fault == "consumer-crash" && event.because == Cause::Command => {}
            EventKind::PartitionsGivenUp { partitions } => {
                sequences.partitions(run, consumer, "loses", &indexes(partitions));
                *owned = &*owned - &indexes(partitions);
            }
            _ => {}
        }
    }
    sequences
}

pub fn recovery_ms(run: &Recording, events: &[Event]) -> u64 {
    let (before, after) = events.split_at(events.partition_point(|event| event.at < run.fault_at));
    let fault = run.actions.iter().find(|action| action.at == run.fault_at).unwrap();
    let recovered_at = match &fault.consumer {
        Some(consumer) => {
            let own = before.iter().rev().filter(|event| event.client.as_deref() == Some(consumer));
            own.filter_map(assignment)
                .take(1)
                .flatten()
                .map(|partition| reassigned_at(partition, after))
                .max()
        }
        None => run.exchanges.keys().map(|consumer| reconnected_at(run, consumer, after)).max(),
    };
    recovered_at.unwrap() - run.fault_at
}

fn reassigned_at(partition: i32, events: &[Event]) -> u64 {
    let assigns = |event: &&Event| assignment(event).is_some_and(|all| all.contains(&partition));
    events.iter().find(assigns).unwrap().at
}

/// The time of the consumer's first successful heartbeat to the new coordinator.
fn reconnected_at(run: &Recording, consumer: &str, events: &[Event]) -> u64 {
    let succeeds = |event: &&Event| match &event.what {
        EventKind::Answered { request, api: Some(api), error: ErrorCode::None, .. } => {
            api.is_heartbeat()
                && request.split('/').next() == Some(consumer)
                && event.broker != Some(run.first_coordinator().into())
        }
        _ => false,
    };
    events.iter().find(succeeds).unwrap().at
}

fn assignment(event: &Event) -> Option<BTreeSet<i32>> {
    match &event.what {
        EventKind::ClientAssigned { partitions } => Some(indexes(partitions)),
        _ => None,
    }
}

fn indexes(partitions: &[PartitionOffset]) -> BTreeSet<i32> {
    partitions.iter().map(|one| one.partition).collect()
}
