//! The broker lifecycle: start, stop, drain, add and remove.

use std::sync::Arc;

use super::Cluster;
use crate::base::cast::u64_of;
use crate::base::collect::Collect;
use crate::base::error::ModelError;
use crate::base::limits::{BROKERS_MAX, within};
use crate::kaas::acks::advertise;
use crate::kaas::command::Config;
use crate::kaas::coordinator::{Broker, ReportFilter};
use crate::kaas::rules;
use crate::protocol::event::{Cause, EventKind};
use crate::protocol::rules::RuleId;

impl Cluster {
    /// Returns the ids of the running brokers, sorted.
    #[must_use]
    pub fn live(&self) -> Vec<Arc<str>> {
        self.brokers.values().filter(|b| b.up).map(|b| b.id.clone()).collect()
    }

    /// Returns whether a broker is running and whether it is draining, or `None` for an unknown id.
    #[must_use]
    pub fn process(&self, broker: &str) -> Option<(bool, bool)> {
        self.brokers.get(broker).map(|b| (b.up, b.draining))
    }

    /// Returns the ids of all registered or running brokers, sorted.
    #[must_use]
    pub fn broker_ids(&self) -> Vec<Arc<str>> {
        self.brokers.keys().cloned().collect()
    }

    pub(super) fn kill(&mut self, broker: &str) -> Result<(), ModelError> {
        let id = self.require_running(broker)?;
        self.stop(&id);
        Ok(())
    }

    pub(super) fn shut_down(&mut self, broker: &str) -> Result<(), ModelError> {
        let id = self.require_running(broker)?;
        self.release_lease(&id);
        self.stop(&id);
        Ok(())
    }

    pub(super) fn restart(&mut self, broker: &str) -> Result<(), ModelError> {
        if self.removed.contains(broker) {
            self.admit(broker, false)?;
        }
        let id = self.require_broker(broker)?;
        self.stop(&id);
        self.start(&id);
        Ok(())
    }

    /// Restarts a broker with setting overrides.
    pub(super) fn reconfigure(
        &mut self,
        broker: &str,
        config: &[(String, u64)],
    ) -> Result<(), ModelError> {
        self.restart(broker)?;
        let id = self.require_broker(broker)?;
        let changed = config
            .iter()
            .fold(self.config_of(&id), |config, (key, value)| config.with(key, *value));
        self.config_overrides.insert(id, changed);
        Ok(())
    }

    /// Returns a broker's effective settings.
    pub(super) fn config_of(&self, broker: &str) -> Config {
        self.config_overrides.get(broker).copied().unwrap_or(self.config)
    }

    pub(super) fn drain(&mut self, broker: &str) -> Result<(), ModelError> {
        let id = self.require_running(broker)?;
        let drain = |broker: &mut Broker| !std::mem::replace(&mut broker.draining, true);
        self.alter(&id, drain, EventKind::BrokerDrains);
        Ok(())
    }

    pub(super) fn add(&mut self, broker: &str) -> Result<(), ModelError> {
        if self.brokers.contains_key(broker) {
            return Err(ModelError::BrokerExists { broker: broker.to_owned() });
        }
        let id = self.admit(broker, true)?;
        self.emit_external(Some(broker), EventKind::BrokerRegistered);
        self.start(&id);
        Ok(())
    }

    pub(super) fn remove(&mut self, broker: &str) -> Result<(), ModelError> {
        let id = self.require_broker(broker)?;
        self.release_lease(&id);
        self.stop(&id);
        let deregister = |broker: &mut Broker| std::mem::take(&mut broker.registered);
        self.alter(&id, deregister, EventKind::BrokerDeregistered);
        self.brokers.remove(&id);
        self.removed.insert(id);
        Ok(())
    }

    pub(super) fn set_report_filter(
        &mut self,
        broker: &str,
        groups: Option<&[String]>,
    ) -> Result<(), ModelError> {
        let names = groups.unwrap_or_default().iter();
        let names: Vec<Arc<str>> = names.map(|group| Arc::from(group.as_str())).collect();
        let report_filter = match groups {
            None => ReportFilter::OmitAll,
            Some(_) => ReportFilter::Omit(Arc::new(names.iter().cloned().into_set())),
        };
        let what = EventKind::ReportsQuiet { groups: names };
        self.change(broker, move |b| b.set_report_filter(report_filter), what)?;
        Ok(())
    }

    /// Applies `change` to a broker and emits the event if it returns `true`.
    pub(super) fn change(
        &mut self,
        broker: &str,
        change: impl FnOnce(&mut Broker) -> bool,
        what: EventKind,
    ) -> Result<Arc<str>, ModelError> {
        let id = self.require_broker(broker)?;
        self.alter(&id, change, what);
        Ok(id)
    }

    fn alter(&mut self, id: &Arc<str>, change: impl FnOnce(&mut Broker) -> bool, what: EventKind) {
        self.remember_report(id);
        if self.brokers.get_mut(id).is_some_and(change) {
            self.emit(Some(id), None, what, &Cause::Command, RuleId::Outside);
        }
    }

    pub(super) fn stop(&mut self, id: &Arc<str>) {
        let stop = |broker: &mut Broker| {
            let was_up = broker.up;
            if was_up {
                broker.stop();
            }
            was_up
        };
        self.alter(id, stop, EventKind::BrokerStopped);
        self.cancel_timers(id);
        self.out.close_connections(self.now, id, &Cause::Command, rules::CLOSED);
    }

    /// Starts a broker process, which reads `assignment.json` before it knows the lease epoch.
    fn start(&mut self, id: &Arc<str>) {
        let Some(broker) = self.brokers.get_mut(id) else {
            return;
        };
        broker.start();
        advertise(&mut self.files, id, self.design);
        self.emit_external(Some(id), EventKind::BrokerStarted);
        if self.lease.holder.as_ref() == Some(id) {
            // A restarted controller keeps its lease and epoch, reloads its state from the file and
            // recomputes at its next liveness check.
            self.load_controller_state();
        }
        self.read(id, false);
    }

    /// Adds a stopped broker to the cluster.
    fn admit(&mut self, broker: &str, registered: bool) -> Result<Arc<str>, ModelError> {
        within("brokers", u64_of(self.brokers.len()) + 1, BROKERS_MAX.into())?;
        let id: Arc<str> = Arc::from(broker);
        self.removed.remove(&id);
        let mut fresh = Broker::fresh(id.clone());
        fresh.registered = registered;
        fresh.stop();
        self.brokers.insert(id.clone(), fresh);
        Ok(id)
    }

    pub(super) fn require_broker(&self, broker: &str) -> Result<Arc<str>, ModelError> {
        let found = self.brokers.get_key_value(broker).map(|(id, _)| id.clone());
        found.ok_or_else(|| ModelError::UnknownBroker {
            broker: broker.to_owned(),
            known: self.brokers.keys().map(ToString::to_string).collect(),
        })
    }

    pub(super) fn require_running(&self, broker: &str) -> Result<Arc<str>, ModelError> {
        let id = self.require_broker(broker)?;
        if self.is_up(&id) {
            return Ok(id);
        }
        Err(ModelError::BrokerDown { broker: broker.to_owned() })
    }

    pub(super) fn all_running(&self, brokers: &[String]) -> Result<Vec<Arc<str>>, ModelError> {
        brokers.iter().map(|id| self.require_running(id)).collect()
    }

    pub(super) fn is_up(&self, id: &str) -> bool {
        self.brokers.get(id).is_some_and(|b| b.up)
    }
}
