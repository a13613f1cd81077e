//! Builds a cluster from its setup and initial volume.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

use super::control::{Controller, Lease};
use super::{Cluster, topics_of};
use crate::base::cast::u64_of;
use crate::base::collect::Collect;
use crate::base::error::ModelError;
use crate::base::limits::{BROKERS_MAX, within};
use crate::base::time::WallTime;
use crate::kaas::acks::advertise;
use crate::kaas::assignment::{Assignment, Health};
use crate::kaas::command::{Setup, Start};
use crate::kaas::coordinator::{Broker, OwnershipSource};
use crate::kaas::files::{ASSIGNMENT, Files};
use crate::kaas::ownership::View;
use crate::protocol::design::Bootstrap;
use crate::protocol::event::Cause;
use crate::protocol::handler::Outbox;

impl Cluster {
    /// Creates a cluster.
    ///
    /// # Errors
    /// Fails on an invalid `startedAt`, too many brokers, a duplicate broker id or an unknown
    /// controller.
    pub fn new(setup: &Setup) -> Result<Self, ModelError> {
        let design = setup.rules;
        let mut cluster = Self {
            now: 0,
            started_at: WallTime::default(),
            clock: setup.clock,
            elections: setup.elections,
            topics: Arc::default(),
            out: Outbox::new(setup.seed),
            recorded_states: None,
            groups: OnceLock::new(),
            config: setup.config,
            config_overrides: BTreeMap::new(),
            design,
            brokers: BTreeMap::new(),
            removed: BTreeSet::new(),
            files: Files::new(&setup.volume, design),
            lease: Lease { holder: None, epoch: 1, free_at: None, election: None },
            controller: None,
            decisions: Arc::from([]),
            topic_event: None,
            last_periodic_time: None,
        };
        let view = cluster.file_view().cloned();
        let file = view.as_deref().map(|view| &**view.assignment());
        let ids = start_ids(setup, file)?;
        cluster.started_at = start_time(setup, file)?;
        cluster.brokers = start_brokers(ids)?;
        cluster.topics = Arc::new(start_topics(setup, file));
        match setup.start {
            Start::Bootstrap => cluster.start_bootstrap(),
            Start::Running => cluster.start_running(setup, view)?,
        }
        for id in cluster.live() {
            advertise(&mut cluster.files, &id, design);
        }
        cluster.schedule_election();
        cluster.out.events.clear();
        Ok(cluster)
    }

    fn start_bootstrap(&mut self) {
        let source = match self.design.bootstrap {
            Bootstrap::AlwaysTrueUntilSwap => OwnershipSource::AlwaysTrue,
            Bootstrap::None => OwnershipSource::Cluster { swapped: false },
        };
        for broker in self.brokers.values_mut() {
            broker.source = source;
        }
    }

    fn start_running(&mut self, setup: &Setup, view: Option<Arc<View>>) -> Result<(), ModelError> {
        let Some(holder) = self.first_holder(setup, view.as_deref())? else {
            return Ok(());
        };
        self.lease.holder = Some(holder);
        let Some(view) = view else {
            self.controller = Some(Controller::default());
            // If the file exists but is invalid, brokers have no assignment until the next write.
            if !setup.volume.contains_key(ASSIGNMENT) {
                self.recompute(&Cause::BecameController)?;
                self.read_all(&self.live());
            }
            return Ok(());
        };
        let file = view.assignment();
        self.lease.epoch = file.controller_epoch;
        for row in &file.brokers {
            if let Some(broker) = self.brokers.get_mut(row.id.as_str()) {
                // If a broker is listed twice, its last occurrence applies.
                match view.health(&row.id) {
                    Some(Health::Alive) | None => {}
                    Some(Health::Draining) => broker.draining = true,
                    Some(Health::Dead) => broker.stop(),
                }
            }
        }
        for broker in self.brokers.values_mut().filter(|b| b.up) {
            broker.applied = Some(view.clone());
            broker.first_read = false;
        }
        self.controller = Some(Controller {
            version: file.assignment_version,
            previous: Some(file.clone()),
            alive: self.controller_view().alive(),
            ..Controller::default()
        });
        Ok(())
    }

    /// Returns the initial controller: the setup's, or else the file's, or else the lowest broker
    /// id.
    fn first_holder(
        &self,
        setup: &Setup,
        view: Option<&View>,
    ) -> Result<Option<Arc<str>>, ModelError> {
        if let Some(named) = &setup.controller {
            return self.require_broker(named).map(Some);
        }
        let named = view.map(|view| view.assignment().controller.as_str());
        let named = named.and_then(|id| self.brokers.get_key_value(id));
        let holder = named.or_else(|| self.brokers.first_key_value());
        Ok(holder.map(|(id, _)| id.clone()))
    }
}

/// The broker ids used when neither the setup nor the volume lists any.
pub const DEFAULT_BROKERS: [&str; 3] = ["kaas-0", "kaas-1", "kaas-2"];

/// Returns the initial broker ids, or fails if there are more than [`BROKERS_MAX`].
fn start_ids(setup: &Setup, file: Option<&Assignment>) -> Result<Vec<String>, ModelError> {
    let ids = match file {
        _ if !setup.brokers.is_empty() => setup.brokers.clone(),
        // A broker listed twice is still one process.
        Some(file) if !file.brokers.is_empty() => {
            let ids: BTreeSet<&str> = file.brokers.iter().map(|row| row.id.as_str()).into_set();
            ids.into_iter().map(ToOwned::to_owned).collect()
        }
        _ => DEFAULT_BROKERS.map(ToOwned::to_owned).to_vec(),
    };
    within("brokers", u64_of(ids.len()), BROKERS_MAX.into())?;
    Ok(ids)
}

fn start_brokers(ids: Vec<String>) -> Result<BTreeMap<Arc<str>, Broker>, ModelError> {
    let mut brokers = BTreeMap::new();
    for broker in ids {
        let id: Arc<str> = Arc::from(broker.as_str());
        if brokers.insert(id.clone(), Broker::fresh(id)).is_some() {
            return Err(ModelError::BrokerExists { broker });
        }
    }
    Ok(brokers)
}

fn start_time(setup: &Setup, file: Option<&Assignment>) -> Result<WallTime, ModelError> {
    if let Some(text) = &setup.started_at {
        return WallTime::parse(text).ok_or_else(|| ModelError::BadTime { text: text.clone() });
    }
    let written = file.and_then(|file| WallTime::parse(&file.generated_at));
    Ok(written.unwrap_or_default())
}

fn start_topics(setup: &Setup, file: Option<&Assignment>) -> BTreeMap<Arc<str>, u32> {
    if let Some(topics) = &setup.topics {
        return topics.iter().map(|(name, count)| (Arc::from(name.as_str()), *count)).into_map();
    }
    let rows = file.map(|file| file.partitions.as_slice()).unwrap_or_default();
    let rows = rows.iter().filter_map(|row| {
        let partition = u64::try_from(row.partition).ok()?;
        Some((row.topic.as_str(), partition))
    });
    topics_of(rows)
        .into_iter()
        .map(|(topic, count)| (Arc::from(topic), u32::try_from(count).unwrap_or(u32::MAX)))
        .into_map()
}
