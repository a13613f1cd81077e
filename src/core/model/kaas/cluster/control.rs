//! Controller election, and the triggers that make the controller write a new assignment.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::Cluster;
use crate::base::error::ModelError;
use crate::base::time::{Millis, TimerId};
use crate::kaas::assignment::Assignment;
use crate::kaas::command::{Apply, Clock, Command};
use crate::kaas::controller::{self, ControllerView, Decision, Inputs};
use crate::kaas::coordinator::Broker;
use crate::kaas::files::{ASSIGNMENT, Content};
use crate::protocol::design::FailoverPin;
use crate::protocol::event::{Cause, EventKind};
use crate::protocol::rules::RuleId;

#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(super) struct Lease {
    pub(super) holder: Option<Arc<str>>,
    pub(super) epoch: i64,
    /// While the holder is down: the time from which another broker can acquire the lease.
    pub(super) free_at: Option<Millis>,
    /// The timer of the pending automatic election.
    pub(super) election: Option<TimerId>,
}

/// The controller's in-memory state.
#[derive(Clone, Debug, Default, BorshSerialize, BorshDeserialize)]
pub(super) struct Controller {
    pub(super) previous: Option<Arc<Assignment>>,
    pub(super) version: i64,
    /// The brokers that were alive at the last recompute.
    pub(super) alive: BTreeSet<Arc<str>>,
    /// The groups that each broker reported last before it disconnected. Only `failoverPin: fallback` keeps them.
    pub(super) last_reports: BTreeMap<Arc<str>, Arc<BTreeSet<Arc<str>>>>,
}

impl Cluster {
    /// Returns the lease holder and the controller epoch, which counts lease transitions.
    #[must_use]
    pub fn lease(&self) -> (Option<Arc<str>>, i64) {
        (self.lease.holder.clone(), self.lease.epoch)
    }

    /// Returns the decisions of the last recompute.
    #[must_use]
    pub fn decisions(&self) -> &Arc<[Decision]> {
        &self.decisions
    }

    /// Returns the command that writes a new assignment now, or `None` if all brokers are down.
    ///
    /// A draining controller keeps the lease. If the controller is down, the lease moves to the
    /// lowest broker that is not draining, which then recomputes.
    pub fn refresh_command(&self) -> Option<Command> {
        if self.lease.holder.as_ref().is_some_and(|id| self.is_up(id)) && self.controller.is_some()
        {
            return Some(Command::Recompute { apply: None });
        }
        let running = self.brokers.values().filter(|broker| broker.up);
        let to = running.min_by_key(|broker| broker.draining)?.id.to_string();
        Some(Command::MoveController { to, apply: None })
    }

    pub(super) fn recompute_now(
        &mut self,
        apply: Option<&Apply>,
        coalesced: bool,
    ) -> Result<(), ModelError> {
        let readers = self.readers(apply)?;
        // A topic change immediately before this command has already written the same assignment.
        if !coalesced {
            self.recompute(&Cause::Command)?;
        }
        self.read_all(&readers);
        Ok(())
    }

    pub(super) fn crash_controller(
        &mut self,
        to: Option<&str>,
        apply: Option<&Apply>,
    ) -> Result<(), ModelError> {
        let old = self.lease.holder.clone().ok_or(ModelError::NoController)?;
        let to = match to {
            Some(to) => self.require_running(to)?,
            None => {
                let mut others = self.live().into_iter().filter(|id| *id != old);
                others.next().ok_or(ModelError::NoController)?
            }
        };
        if to == old {
            return Err(ModelError::BrokerDown { broker: to.to_string() });
        }
        let mut readers = self.readers(apply)?;
        readers.retain(|id| *id != old);
        self.stop(&old);
        self.elect(&to)?;
        self.read_all(&readers);
        Ok(())
    }

    pub(super) fn move_controller(
        &mut self,
        to: &str,
        apply: Option<&Apply>,
    ) -> Result<(), ModelError> {
        let to = self.require_running(to)?;
        let readers = self.readers(apply)?;
        self.elect(&to)?;
        self.read_all(&readers);
        Ok(())
    }

    pub(super) fn elect_first(&mut self, apply: Option<&Apply>) -> Result<(), ModelError> {
        let readers = self.readers(apply)?;
        self.elect(self.live().first().ok_or(ModelError::NoController)?)?;
        self.read_all(&readers);
        Ok(())
    }

    fn elect(&mut self, to: &Arc<str>) -> Result<(), ModelError> {
        self.acquire_lease(to, &Cause::Command);
        self.load_controller_state();
        self.recompute(&Cause::BecameController)
    }

    pub(super) fn acquire_lease(&mut self, to: &Arc<str>, because: &Cause) {
        // The first controller has epoch 1. Each later election increments it.
        if self.lease.holder.is_some() {
            self.lease.epoch = self.lease.epoch.saturating_add(1);
        }
        self.lease.holder = Some(to.clone());
        self.controller = None;
        let epoch = self.lease.epoch;
        let what = EventKind::ControllerElected { epoch };
        self.emit(Some(to), None, what, because, RuleId::Lease);
    }

    /// Initializes the controller's state from `assignment.json`. A missing or invalid file counts
    /// as version 0.
    pub(super) fn load_controller_state(&mut self) {
        let previous = self.file_view().map(|view| view.assignment().clone());
        self.controller = Some(Controller {
            version: previous.as_ref().map_or(0, |previous| previous.assignment_version),
            previous,
            ..Controller::default()
        });
    }

    /// Lets the controller keep a connected broker's report, in case the broker disconnects now.
    pub(super) fn remember_report(&mut self, id: &Arc<str>) {
        let is_kept = self.design.failover_pin == FailoverPin::Fallback;
        let broker = self.brokers.get(id).filter(|b| is_kept && b.reaches_controller());
        let report = broker.map(|broker| self.controller_view().report_of(broker));
        if let (Some(controller), Some(report)) = (&mut self.controller, report) {
            controller.last_reports.insert(id.clone(), Arc::new(report));
        }
    }

    /// Recomputes after a topic change (clock `auto` only).
    pub(super) fn on_topic_change(&mut self) {
        // Without a controller the change is not queued, because the next controller reads all
        // topics.
        if self.clock == Clock::Auto && self.recompute(&Cause::TopicEvent).is_ok() {
            self.topic_event = Some(self.now);
        }
    }

    /// Returns the controller's view of the brokers.
    pub(super) fn controller_view(&self) -> ControllerView<'_> {
        ControllerView {
            brokers: &self.brokers,
            controller: self.lease.holder.as_ref(),
            reports_are_fresh: self.clock == Clock::Manual,
        }
    }

    pub(super) fn recompute(&mut self, because: &Cause) -> Result<(), ModelError> {
        let holder = self.lease.holder.clone().filter(|id| self.is_up(id));
        let (Some(holder), Some(memory)) = (holder, &self.controller) else {
            return Err(ModelError::NoController);
        };
        let (alive, inputs) = self.inputs(&holder, memory);
        let version = inputs.version;
        let last_reports = memory.last_reports.clone();
        let computed = controller::recompute(inputs, &self.design);
        let what = EventKind::Recomputed { version };
        self.emit(Some(&holder), None, what, because, RuleId::Report);
        let caused = Cause::Recompute { version };
        for decision in &computed.decisions {
            if let Some(what) = decision.what() {
                let group = Some(&decision.group_id);
                self.emit(Some(&holder), group, what, &caused, decision.rule);
            }
        }
        let assignment = Arc::new(computed.assignment);
        self.decisions = Arc::from(computed.decisions);
        self.controller =
            Some(Controller { previous: Some(assignment.clone()), version, alive, last_reports });
        let content = Content::Assignment(assignment);
        self.write(&holder, ASSIGNMENT, content, &caused);
        Ok(())
    }

    /// Returns the alive brokers and the inputs of a recompute.
    fn inputs<'a>(
        &self,
        holder: &Arc<str>,
        memory: &'a Controller,
    ) -> (BTreeSet<Arc<str>>, Inputs<'a>) {
        let known = self.controller_view();
        let alive = known.alive();
        let now = self.started_at.after(self.now);
        let previous = memory.previous.as_deref();
        let partitions = previous.map_or_else(Vec::new, |previous| {
            let kept = previous.partitions.iter();
            kept.filter(|row| self.topics.contains_key(row.topic.as_str())).cloned().collect()
        });
        let mut reported = known.reported();
        for (id, groups) in &memory.last_reports {
            if !self.brokers.get(id).is_some_and(Broker::reaches_controller) {
                reported.extend(groups.iter().cloned());
            }
        }
        let inputs = Inputs {
            previous,
            rows: controller::rows(
                &known.registered(),
                &alive,
                &known.draining(),
                previous,
                &now,
                &self.design,
            ),
            reported,
            partitions,
            controller_epoch: self.lease.epoch,
            version: memory.version.saturating_add(1),
            generated_at: now,
            controller: holder.to_string(),
        };
        (alive, inputs)
    }
}
