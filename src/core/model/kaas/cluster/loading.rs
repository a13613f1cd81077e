//! How a broker loads `assignment.json`: read it, validate it, switch to it and sweep.

use std::sync::Arc;

use super::Cluster;
use crate::base::error::ModelError;
use crate::base::time::Millis;
use crate::kaas::command::{Apply, ApplyWord, Clock};
use crate::kaas::coordinator::{MoveDirection, OwnershipSource};
use crate::kaas::files::AssignmentFile;
use crate::kaas::{rules, sweep};
use crate::protocol::design::Sweep;
use crate::protocol::event::{Cause, EventKind, RejectionReason};
use crate::protocol::rules::RuleId;
use crate::protocol::version::Behaviour;

impl Cluster {
    /// Returns the brokers that read the file immediately after a write.
    pub(super) fn readers(&self, apply: Option<&Apply>) -> Result<Vec<Arc<str>>, ModelError> {
        match apply {
            None if self.clock == Clock::Auto => Ok(Vec::new()),
            None | Some(Apply::Word(ApplyWord::All)) => Ok(self.live()),
            Some(Apply::Word(ApplyWord::None)) => Ok(Vec::new()),
            Some(Apply::Brokers(ids)) => self.all_running(ids),
        }
    }

    pub(super) fn read_now(&mut self, brokers: Option<&[String]>) -> Result<(), ModelError> {
        let readers = match brokers {
            None => self.live(),
            Some(ids) => self.all_running(ids)?,
        };
        self.read_all(&readers);
        Ok(())
    }

    pub(super) fn read_all(&mut self, readers: &[Arc<str>]) {
        for id in readers {
            self.read(id, false);
        }
    }

    pub(super) fn hot_swap(&mut self, broker: &str) -> Result<(), ModelError> {
        let id = self.require_running(broker)?;
        if let Some(broker) = self.brokers.get_mut(&id) {
            broker.source = OwnershipSource::Cluster { swapped: true };
        }
        self.emit(Some(&id), None, EventKind::SourceSwapped, &Cause::Command, RuleId::Bootstrap);
        self.read(&id, false);
        Ok(())
    }

    /// Makes a broker poll the volume. If it accepts the assignment, it switches to it before
    /// sweeping.
    pub(super) fn read(&mut self, id: &Arc<str>, sweep_later: bool) {
        // A broker that acknowledges markers polls for them far more often than for the assignment.
        if self.clock == Clock::Manual
            || self.design.version.has(Behaviour::AcknowledgesMarkers)
            || self.now.is_multiple_of(MARKER_POLL_MS)
        {
            self.with_broker(id, Cause::FileRead, |broker, context| broker.take_markers(context));
        }
        let Some(broker) = self.brokers.get_mut(id).filter(|b| b.reads()) else {
            return;
        };
        let verdict = match &self.files.assignment {
            AssignmentFile::Missing => Err(RejectionReason::Missing),
            AssignmentFile::Unreadable => Err(RejectionReason::Unreadable),
            AssignmentFile::Read(view) => {
                broker.accepts_file(view.assignment(), self.lease.epoch).map(|()| view.clone())
            }
        };
        match verdict {
            Err(reason) => self.reject_assignment(id, reason),
            Ok(view) => {
                let assignment = view.assignment();
                let what = EventKind::AssignmentApplied {
                    epoch: assignment.controller_epoch,
                    version: assignment.assignment_version,
                };
                let is_own = |group: &str| view.coordinator(group) == Some(&**id);
                broker.offsets.on_assignment(self.design, is_own);
                broker.swap(view);
                self.emit(Some(id), None, what, &Cause::FileRead, RuleId::Acceptance);
                if !sweep_later {
                    self.sweep(id);
                }
            }
        }
    }

    /// Records a rejected file. Emits an event only when the reason changes, and none for the file that the broker has.
    fn reject_assignment(&mut self, id: &Arc<str>, reason: RejectionReason) {
        let Some(broker) = self.brokers.get_mut(id) else {
            return;
        };
        broker.first_read = false;
        let has_it = || match (&self.files.assignment, &broker.applied) {
            (AssignmentFile::Read(file), Some(own)) => {
                Arc::ptr_eq(file, own) || file.assignment() == own.assignment()
            }
            _ => false,
        };
        if broker.rejection == Some(reason) || reason == RejectionReason::NotNewer && has_it() {
            return;
        }
        broker.rejection = Some(reason);
        let what = EventKind::AssignmentRefused { reason };
        self.emit(Some(id), None, what, &Cause::FileRead, RuleId::Acceptance);
    }

    pub(super) fn sweep(&mut self, id: &Arc<str>) {
        let Some(broker) = self.brokers.get_mut(id) else {
            return;
        };
        let (Some(previous), Some(next)) = (broker.unswept.take(), broker.applied.clone()) else {
            return;
        };
        let version = next.assignment().assignment_version;
        let taken =
            sweep::sweep(id, broker.resident.keys(), previous.as_deref(), &next, &self.design);
        let because = Cause::Applied { version };
        // The older sweep does not log lost groups.
        let logs = self.design.sweep == Sweep::Resident;
        for (group, to) in taken.lost {
            let what = if logs {
                EventKind::GroupLost { to: to.clone(), version }
            } else {
                EventKind::GroupRelinquished { version }
            };
            if let Some(broker) = self.brokers.get_mut(id).filter(|_| logs) {
                broker.log_line(MoveDirection::Away, &group, Some(id.clone()), to, version);
            }
            self.emit(Some(id), Some(&group), what, &because, RuleId::Sweep);
            self.with_broker(id, because.clone(), |broker, context| {
                broker.relinquish(context, &group, rules::RELINQUISH);
            });
        }
        // The older sweep does not log gained groups either.
        for (group, from) in taken.gained.into_iter().filter(|_| logs) {
            if let Some(broker) = self.brokers.get_mut(id) {
                broker.log_line(
                    MoveDirection::Here,
                    &group,
                    from.clone(),
                    Some(id.clone()),
                    version,
                );
            }
            let what = EventKind::GroupGained { from, version };
            self.emit(Some(id), Some(&group), what, &because, RuleId::ExplicitEntryWins);
        }
    }
}

const MARKER_POLL_MS: Millis = 2000;
