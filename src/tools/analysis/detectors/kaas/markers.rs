//! Checks of queued transaction markers.
//!
//! Without acknowledgements, a coordinator completes a transaction as soon as its markers are queued, and a broker drops
//! those for partitions that it does not lead.

use std::collections::BTreeMap;

use orrery_input::volume::{BrokerFile, Content, StrayKind, Volume};
use orrery_model::base::collect::Collect;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::View;
use orrery_model::kaas::transaction_files::{Marker, Transaction, places};

use super::transactions::{partitions, transactions};
use crate::evidence::slots::SlotCount;
use crate::problem::Problem;
use crate::problem::facts::MarkerType::{Abort, Commit};
use crate::registry::*;

pub(super) fn findings(volume: &Volume, view: Option<&View>, slots: SlotCount) -> Vec<Problem> {
    let states: BTreeMap<_, _> = transactions(volume, slots)
        .map(|txn| ((txn.id, txn.state.producer_id), txn.state))
        .into_map();
    let mut found = Vec::new();
    for file in &volume.markers {
        match &file.content {
            Content::Loaded(marker) => {
                let state =
                    states.get(&(marker.transactional_id.as_str(), marker.producer_id)).copied();
                if state.is_some_and(|state| is_spent(volume, &file.broker, marker, state)) {
                    continue;
                }
                found.extend(view.and_then(|view| check_recipient(file, marker, view, state)));
                found.extend(state.and_then(|state| check_epoch(file, marker, state)));
            }
            Content::Empty => found.push(new_finding(MARKER_EMPTY, file)),
            Content::Refused(error) => {
                found.push(new_finding(MARKER_REFUSED, file).with_error(error))
            }
            Content::Unreadable(reason) => {
                found.push(new_finding(FILE_UNREADABLE, file).with("reason", reason.as_str()));
            }
            Content::Directory => {}
        }
    }
    let set_aside = (volume.strays.iter()).filter(|file| file.kind == StrayKind::SetAside);
    found.extend(set_aside.map(|file| Problem::new(MARKER_SET_ASIDE, &file.path)));
    found
}

/// Whether another copy of the marker has been applied, so that its broker would only delete this one.
fn is_spent(volume: &Volume, broker: &str, marker: &Marker, state: &Transaction) -> bool {
    let is_owed = || {
        let owed = volume.owed(&marker.transactional_id, state);
        state.awaits(marker) && places(&marker.partitions).any(|own| owed.contains(&own))
    };
    (1..=state.sequence).contains(&marker.sequence)
        && volume.ackers.iter().any(|ackers| ackers.contains(broker))
        && !is_owed()
}

fn check_recipient(
    file: &BrokerFile<Marker>,
    marker: &Marker,
    view: &View,
    state: Option<&Transaction>,
) -> Option<Problem> {
    let finding = match view.health(&file.broker) {
        Some(Health::Alive) => return None,
        Some(health) => new_finding(MARKER_FOR_DOWN_BROKER, file).with("health", health.as_str()),
        None => new_finding(MARKER_FOR_UNKNOWN_BROKER, file),
    };
    let is_resent =
        state.is_some_and(|state| state.is_prepared() && state.epoch == marker.producer_epoch);
    let mut finding = finding
        .with_transaction(&marker.transactional_id)
        .with_marker(if marker.commit { Commit } else { Abort }, is_resent);
    finding.set_coordinator(view.transaction_owner(&marker.transactional_id).broker);
    Some(finding.items(&partitions(&marker.partitions)))
}

fn check_epoch(file: &BrokerFile<Marker>, marker: &Marker, state: &Transaction) -> Option<Problem> {
    (state.epoch > marker.producer_epoch).then(|| {
        new_finding(MARKER_SUPERSEDED, file)
            .with_transaction(&marker.transactional_id)
            .with("epoch", marker.producer_epoch.to_string())
            .with("present", state.epoch.to_string())
    })
}

fn new_finding(kind: &'static Kind, file: &BrokerFile<Marker>) -> Problem {
    Problem::new(kind, &file.path).with_broker(&file.broker)
}
