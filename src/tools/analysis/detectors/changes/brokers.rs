//! Finds the brokers that have not come back after a step.

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_measure::answer::Step;
use orrery_model::base::collect::Collect;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::View;

use crate::detectors::changes::change;
use crate::evidence::replicas::Replicas;
use crate::evidence::tally;
use crate::ignore::Ignore;
use crate::problem::{Detail, Problem, Standing};
use crate::remedy::Remedy;
use crate::wording::listed;
use crate::{keys, registry};

/// The kaas brokers that are not alive, or have no Ready pod. Removing a dead broker from the list is no problem,
/// and a scale-down is only a change.
pub fn of_views(
    old: &View,
    new: &View,
    extras: [&Extras; 2],
    repair: impl Fn(&str) -> Option<Vec<Step>>,
    ignore: &mut Ignore,
) -> Vec<Problem> {
    let rows = [old, new].map(|view| &view.assignment().brokers);
    let [old_extras, new_extras] = extras;
    let pods = &new_extras.pods;
    let mut ids = rows.into_iter().flatten().map(|row| row.id.clone()).into_set();
    ids.extend(pods.iter().flatten().map(|(id, _)| id.clone()));
    let (mut problems, mut removed) = (Vec::new(), Vec::new());
    for id in ids {
        let health = new.health(&id);
        let has_pod = pods.as_ref().is_some_and(|pods| pods.contains_key(&id));
        let [was_ready, is_ready] = extras.map(|extras| extras.is_ready(&id) != Some(false));
        let was_removed = old_extras.is_scaled_away(&id);
        let is_removed = new_extras.is_scaled_away(&id) && health != Some(Health::Alive);
        let is_leaving = new_extras.is_leaving(&id) && !was_removed;
        let status = match (old.health(&id), health) {
            (_, Some(Health::Alive)) if is_ready => continue,
            _ if was_removed && is_removed => continue,
            // The step has added this broker.
            _ if was_removed => Standing::Worse,
            (Some(Health::Dead), None) if !has_pod => continue,
            (Some(Health::Dead), _) => Standing::Known,
            _ if is_leaving => Standing::Unknown,
            (_, Some(Health::Alive)) if was_ready => Standing::Worse,
            (was, is) if was == is => Standing::Known,
            _ => Standing::Worse,
        };
        let problem = Problem::of(registry::BROKER_NOT_BACK, status, keys::WORSE_KAAS_BROKER)
            .with_broker(&id)
            .with("state", health.map_or("gone", |health| health.as_str()))
            .detailed(Detail::KaasBroker { health, is_leaving });
        let problem = match is_leaving {
            true => problem
                .worded(keys::WORSE_BROKER_LEAVING)
                .headed(keys::WORSE_ROLLOUT)
                .repaired_by(registry::ROLLOUT_UNFINISHED.step_templates()),
            false => problem
                .headed(keys::WORSE_BROKER)
                .repaired_by(repair(&id).unwrap_or_else(|| vec![Remedy::CheckPods.step()])),
        };
        if !is_removed {
            problems.push(problem);
        } else if !ignore.exempt_all(&problem.subjects()) {
            removed.push(id);
        }
    }
    problems.extend(change(
        registry::BROKERS_REMOVED,
        keys::WORSE_BROKERS_REMOVED,
        Some(listed(removed)),
    ));
    problems
}

/// The Kafka brokers that are no longer in sync for any partition, or no longer lead an offsets partition.
///
/// If the second snapshot describes only some topics, a broker that leads nothing counts as not back, because its other replicas
/// may still be catching up. If it `shows_all_topics`, such a broker is no problem, and is returned in the second list.
pub fn of_tables(
    tables @ [before, after]: [&Tables; 2],
    [old, new]: [&Replicas; 2],
    shows_all_topics: bool,
) -> (Vec<Problem>, Vec<u32>) {
    if before.whole_topic().is_none() || after.whole_topic().is_none() {
        return Default::default();
    }
    let [led, leads] =
        tables.map(|tables| tally(tables.partitions().iter().filter_map(|row| row.leader)));
    let rows = after.partitions().iter();
    let preferred = tally(rows.filter_map(|row| row.replicas.first().copied()));
    let mut brokers = new.brokers.clone();
    // kcat also lists the brokers that hold no replica.
    if !after.listed_brokers.is_empty() {
        brokers.extend(&before.listed_brokers);
    }
    let (mut problems, mut followers) = (Vec::new(), Vec::new());
    for id in brokers {
        let preferred = preferred.get(&id).copied().unwrap_or_default();
        let is_unsynced = old.running.contains(&id) && !new.running.contains(&id);
        let only_follows = preferred > 0 && led.contains_key(&id) && !leads.contains_key(&id);
        if only_follows && !is_unsynced && shows_all_topics {
            followers.push(id);
        } else if is_unsynced || only_follows {
            let remedy =
                if is_unsynced { Remedy::StartBrokers(vec![id]) } else { Remedy::ElectLeaders };
            let problem =
                Problem::of(registry::BROKER_NOT_BACK, Standing::Worse, keys::WORSE_KAFKA_BROKER)
                    .with_broker(&id.to_string())
                    .with("state", if is_unsynced { "unsynced" } else { "follower" })
                    .with("count", preferred)
                    .with_out_of_sync(Vec::from_iter(is_unsynced.then_some(id)), Vec::new());
            problems.push(
                problem
                    .headed(keys::WORSE_BROKER)
                    .detailed(Detail::KafkaBroker { is_unsynced })
                    .repaired_by([remedy.step()]),
            );
        }
    }
    (problems, followers)
}
