//! Automatic failover: the field that switches it on, and the groups that wait for it in vain.

use std::borrow::Cow;
use std::sync::Arc;

use orrery_model::base::collect::Collect;
use orrery_model::base::json::{Json, Kind, Member};
use orrery_model::base::time::Millis;
use orrery_model::kaas::command::Clock;
use orrery_model::protocol::{Cluster, Elections};
use orrery_model::sim::{Simulation, System};
use orrery_model::{kaas, kafka};

use crate::error::ScenarioError;
use crate::value::{array, string, text_of};
use crate::{Flavor, syntax};

const FIELD: &str = "failover";
/// A failover needs a second replica, and Kafka's default is a single broker.
const KAFKA_BROKERS: [&str; 3] = ["b0", "b1", "b2"];
/// How far to look ahead. The first span is enough unless a periodic task has a long interval.
const LOOKAHEAD_MS: [Millis; 2] = [60_000, 3_600_000];

/// The groups of simulated consumers whose coordinator is down, and that get no other without a further step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoFailover {
    /// Sorted by id, and never empty.
    pub groups: Vec<Arc<str>>,
    /// Whether automatic failover would give all of them a coordinator.
    pub is_switched_off: bool,
}

impl NoFailover {
    /// Lets time pass on a copy of the brokers. Returns `None` if every group has a coordinator or gets one.
    #[must_use]
    pub fn of(simulation: &Simulation) -> Option<Self> {
        let consumers = simulation.clients().iter();
        let groups = consumers.map(|(_, own)| own.settings().group.clone()).into_set();
        Self::among(simulation, Vec::from_iter(groups))
    }

    /// Like [`Self::of`], for these groups in this order, whether they have consumers or not.
    #[must_use]
    pub fn among(simulation: &Simulation, groups: Vec<Arc<str>>) -> Option<Self> {
        let groups = without_coordinator(simulation.cluster(), groups);
        let waiting = |groups: Vec<_>, switch_on| match groups.is_empty() {
            true => groups,
            false => still_waiting(&mut *copy(simulation.system(), switch_on), groups),
        };
        let groups = waiting(groups, false);
        (!groups.is_empty())
            .then(|| Self { is_switched_off: waiting(groups.clone(), true).is_empty(), groups })
    }
}

fn copy(system: &System, switch_on: bool) -> Box<dyn Cluster> {
    let mode = Elections::Auto;
    // Switching a mode cannot fail.
    match system.clone() {
        System::Kaas(cluster) => {
            let mut cluster = Arc::unwrap_or_clone(cluster);
            if switch_on {
                _ = cluster.apply(&kaas::command::Command::Clock { mode: Clock::Auto });
                _ = cluster.apply(&kaas::command::Command::Elections { mode });
            }
            Box::new(cluster)
        }
        System::Kafka(cluster) => {
            let mut cluster = Arc::unwrap_or_clone(cluster);
            if switch_on {
                _ = cluster.apply(&kafka::cluster::Command::Elections { mode });
            }
            Box::new(cluster)
        }
    }
}

fn still_waiting(cluster: &mut dyn Cluster, mut groups: Vec<Arc<str>>) -> Vec<Arc<str>> {
    let start = cluster.now();
    for span in LOOKAHEAD_MS {
        if groups.is_empty() || cluster.advance_to(start + span).is_err() {
            break;
        }
        groups = without_coordinator(cluster, groups);
    }
    groups
}

fn without_coordinator(cluster: &dyn Cluster, mut groups: Vec<Arc<str>>) -> Vec<Arc<str>> {
    let live = cluster.live_brokers();
    // A cluster that is bootstrapping names no coordinator either, but it has lost none.
    let has_lost_broker = live.is_empty() || live != cluster.all_brokers();
    groups.retain(|group| match cluster.coordinator(group) {
        Some(broker) => live.iter().all(|id| **id != *broker),
        None => has_lost_broker,
    });
    groups
}

/// Replaces the field `failover` by the fields of a scenario's head that it stands for. Those that are given stay.
pub(crate) fn expand(file: &Json) -> Result<Cow<'_, Json>, ScenarioError> {
    let Some(value) = file.get(FIELD) else {
        return Ok(Cow::Borrowed(file));
    };
    let mut head = file.clone();
    let defaults = match syntax::mode(value, FIELD)? {
        Elections::Auto if text_of(&head, "flavor") == Some(Flavor::Kafka.as_str()) => {
            vec![("elections", string("auto")), ("brokers", array(KAFKA_BROKERS.map(string)))]
        }
        Elections::Auto if text_of(&head, "flavor") == Some(Flavor::Kaas.as_str()) => {
            vec![("elections", string("auto")), ("clock", string("auto"))]
        }
        _ => Vec::new(),
    };
    let at = value.at;
    if let Kind::Object(fields) = &mut head.kind {
        fields.retain(|field| field.key != FIELD);
        for (key, value) in defaults {
            if fields.iter().all(|field| field.key != key) {
                let key = key.to_owned();
                fields.push(Member { key, at, value });
            }
        }
    }
    Ok(Cow::Owned(head))
}
