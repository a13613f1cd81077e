//! Finds the kaas brokers that are not in service, and a rollout that can stop further ones.

use std::collections::BTreeMap;

use orrery_input::copy::Extras;
use orrery_input::volume::Volume;
use orrery_model::kaas::assignment::{Assignment, Health};
use orrery_model::kaas::ownership::View;
use orrery_model::protocol::api::node_id;

use super::rollback::WaitingUpgrade;
use crate::problem::{Detail, Problem, Standing};
use crate::remedy::Remedy;
use crate::{keys, registry};

pub fn states(volume: &Volume, view: Option<&View>, extras: &Extras) -> Vec<Problem> {
    let mut all = Vec::new();
    if let Some(view) = view {
        let (missing, _) = unlisted(volume, view, extras);
        all.extend(out_of_service(view.assignment()));
        all.extend(missing.iter().map(|id| not_back(id, None)));
    }
    // A broker that a scale-down has removed stays listed as dead until the next assignment.
    all.retain(|one| one.broker().is_some_and(|id| !extras.is_scaled_away(id)));
    if let Some(upgrade) = WaitingUpgrade::of(extras) {
        for one in all.iter_mut().filter(|one| one.broker().is_some_and(|id| upgrade.waits_for(id)))
        {
            one.repair = Some(upgrade.steps(false));
        }
    }
    let rollout =
        Problem::of(registry::ROLLOUT_UNFINISHED, Standing::Known, keys::PLAN_UNFINISHED_ROLLOUT);
    let rollout = rollout.headed(keys::WORSE_ROLLOUT).repaired_by([Remedy::AwaitRollout.step()]);
    all.extend(extras.rollout.as_ref().is_some_and(|one| !one.is_finished()).then_some(rollout));
    all
}

/// The brokers that are listed as dead or draining. Of several rows of one broker, the last counts.
pub fn out_of_service(assignment: &Assignment) -> Vec<Problem> {
    let mut rows = BTreeMap::new();
    rows.extend(assignment.brokers.iter().map(|row| (&row.id, row.health)));
    rows.into_iter()
        .filter(|(_, health)| *health != Health::Alive)
        .map(|(id, health)| not_back(id, Some(health)))
        .collect()
}

fn not_back(id: &str, health: Option<Health>) -> Problem {
    Problem::of(registry::BROKER_NOT_BACK, Standing::Known, keys::WORSE_KAAS_BROKER)
        .with_broker(id)
        .with("state", health.map_or("gone", |health| health.as_str()))
        .headed(keys::WORSE_BROKER)
        .detailed(Detail::KaasBroker { health, is_leaving: false })
        .repaired_by([Remedy::CheckPods.step()])
}

/// The brokers that have run but are not listed: those that are missing, and those that a
/// scale-down may have removed, as they have the highest ordinals.
pub fn unlisted(volume: &Volume, view: &View, extras: &Extras) -> (Vec<String>, Vec<String>) {
    let ordinal = |id: &str| node_id(id).parse::<u32>().ok();
    let highest = view.brokers().ids().iter().filter_map(|id| ordinal(id)).max();
    // Every broker writes its producer id block at startup.
    let started = volume.producer_ids.iter().map(|file| file.broker.clone());
    let (mut missing, mut removed): (Vec<_>, Vec<_>) = started
        .filter(|id| view.health(id).is_none() && ordinal(id).is_some())
        .partition(|id| ordinal(id) < highest);
    removed.retain(|id| !extras.is_scaled_away(id));
    // The StatefulSet still wants these.
    missing.extend(removed.extract_if(.., |id| extras.rollout.is_some() && !extras.is_leaving(id)));
    (missing, removed)
}
