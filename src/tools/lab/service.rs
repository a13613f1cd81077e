//! What a test of a service needs: steady records, faults by role, and the verdict.

use std::collections::BTreeMap;

use orrery_measure::arguments::ArgumentError;
use orrery_measure::ownership::Observed;
use orrery_model::base::json::{Json, quoted};
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;

use super::backend::fault_label;
use super::producer::{group_in, records_in};
use super::verdict::Reporter;
use super::{Conditions, Fault, Lab, Limits, ProblemCode, Report};
use crate::keys;

/// A fault between [`Lab::begin`] and [`Lab::finish`].
pub(super) struct RunningFault {
    finish: Option<Json>,
    members: usize,
    affects_instances: bool,
    /// The notice for a fault that no request meets, and the number of earlier hits.
    unused: Option<(Message, u64)>,
}

impl Lab {
    /// Writes this many records per second to each topic from now on, and none to the others.
    /// In `value`, `{id}` stands for the record's id.
    ///
    /// # Errors
    /// A topic does not exist, or a rate or the value is beyond its limit.
    pub fn produce(
        &mut self,
        rates: &BTreeMap<String, u32>,
        value: Option<&str>,
    ) -> Result<(), ArgumentError> {
        Ok(self.backend.set_rates(rates, value)?)
    }

    /// Notes that a record has been processed: by this group, or by any that has fetched it.
    pub fn processed(&mut self, group: Option<&str>, topic: &str, partition: i32, offset: i64) {
        self.backend.observer.process(
            Reporter { group, gives_offsets: true },
            &(topic.into(), partition),
            offset,
            self.backend.simulation().now(),
        );
    }

    /// Like [`Lab::processed`], for each record id in a text. Returns whether there was any.
    /// Without `group`, `orrery-group:ID` in the text names it.
    pub fn processed_in(&mut self, group: Option<&str>, text: &str) -> bool {
        let reporter = Reporter { group: group.or_else(|| group_in(text)), gives_offsets: false };
        let mut has_any = false;
        for (key, offset) in records_in(text) {
            has_any = true;
            self.backend.observer.process(reporter, &key, offset, self.backend.simulation().now());
        }
        has_any
    }

    /// Notes that an instance of the service has ended by itself, with this exit code or signal.
    pub fn exited(&mut self, instance: u32, status: &str) {
        let text = Message::new(keys::LAB_PROBLEM_EXITED).with("status", status);
        self.add_exit(ProblemCode::Exited, text.with("instance", instance));
    }

    /// Notes that an instance that was told to stop has ended with this error or, without one, had
    /// to be killed.
    pub fn stopped_uncleanly(&mut self, instance: u32, status: Option<&str>) {
        let text = match status {
            Some(status) => Message::new(keys::LAB_PROBLEM_FAILED_STOP).with("status", status),
            None => Message::new(keys::LAB_PROBLEM_KILLED),
        };
        self.add_exit(ProblemCode::UncleanStop, text.with("instance", instance));
    }

    fn add_exit(&mut self, code: ProblemCode, text: Message) {
        let notice = Message::new(keys::LAB_PROBLEM_NOTICE).with("reason", vec![text.clone()]);
        self.backend.notices.push(notice);
        self.backend.observer.add_exit(code, text);
    }

    /// Starts a fault and the measurement of the recovery. Returns its name in the report.
    /// `group` is the one whose coordinator is meant if the fault names none. A group has recovered
    /// only when it has as many members again, up to `members`.
    ///
    /// # Errors
    /// The fault has no target now, or an earlier one has not finished.
    pub fn begin(
        &mut self,
        fault: &Fault,
        group: Option<&str>,
        members: usize,
    ) -> Result<String, ArgumentError> {
        if self.fault.is_some() {
            return Err(Message::new(keys::LAB_FAULT_RUNNING).into());
        }
        let (steps, now) = (fault.steps(&self.backend, group)?, self.simulation().now());
        self.backend.command(&Vec::from_iter(steps.begin))?;
        if let Some(label) = &steps.label {
            self.backend.observer.add_fault(label, members, now);
            self.backend.observer.has_crashes |= fault.is_crash();
            if fault.affects_instances() {
                self.backend.observer.require_members_after(Millis::MAX);
            }
            self.backend.observer.suspend_deadlines_until(now + fault.lasts_ms.unwrap_or(0));
        }
        let notice = Message::new(keys::LAB_FAULT_UNUSED).with("fault", quoted(&fault.text));
        self.fault = Some(RunningFault {
            finish: steps.finish,
            members,
            affects_instances: fault.affects_instances(),
            unused: fault.affects_requests().then_some((notice, self.backend.network.hits)),
        });
        self.settle();
        Ok(steps.label.unwrap_or_else(|| fault.text.clone()))
    }

    /// Ends the fault: starts its broker again, or heals the network.
    ///
    /// # Errors
    /// The cluster rejects that step.
    pub fn finish(&mut self) -> Result<(), ArgumentError> {
        let Some(fault) = self.fault.take() else {
            return Ok(());
        };
        let unused = fault.unused.filter(|(_, hits)| *hits == self.backend.network.hits);
        if let Some((notice, _)) = unused {
            self.backend.notices.push(notice.clone());
            self.backend.observer.untested.get_or_insert(notice);
        }
        if fault.affects_instances {
            self.backend.observer.require_members_after(self.backend.simulation().now());
        }
        let steps = Vec::from_iter(fault.finish);
        self.backend.command(&steps)?;
        if let Some(label) = fault_label(&steps) {
            self.backend.observer.add_fault(&label, fault.members, self.backend.simulation().now());
        }
        self.settle();
        Ok(())
    }

    /// Notes that a fault was left out, so that the verdict cannot pass.
    pub fn omit(&mut self, fault: &str) {
        let reason = Message::new(keys::LAB_FAULT_OMITTED).with("fault", quoted(fault));
        self.backend.notices.push(reason.clone());
        self.backend.observer.untested.get_or_insert(reason);
    }

    /// The limits of the verdict.
    #[must_use]
    pub const fn limits(&self) -> Limits {
        self.backend.observer.limits
    }

    /// The verdict on each group with real members.
    pub fn report(&mut self, conditions: &Conditions) -> Report {
        self.backend.check_groups();
        self.backend.observer.report(conditions, &self.backend.state())
    }

    /// The recent past of a group's real consumers, for figures.
    #[must_use]
    pub fn observed(&self, group: &str) -> Option<Observed> {
        self.backend.observer.observed(group, &self.backend.state())
    }
}
